//! Decides whether a partly failed read shows the lasting state of a cluster, or a temporary failure. A kube-apiserver
//! that is starting answers 403 until it has loaded its roles, and one that is stopping lets lists time out.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::inventory::observed::Observed;
use crate::inventory::read_gap::{ReadFault, ReadGap, Resource};

/// How often the cluster is read again after a request has newly got a 403. With the pauses in between, that takes about
/// eight seconds.
const RETRIES_AFTER_REFUSAL: u32 = 5;
/// The pause before the cluster is read again after a failure. It doubles with each further failure.
pub(super) const FIRST_PAUSE: Duration = Duration::from_millis(250);
/// The pause before the cluster is read again if the very first read got a 403.
pub(super) const FIRST_READ_RETRY_PAUSE: Duration = Duration::from_secs(1);

/// Remembers which requests failed in the previous read of a cluster, so that a read with a new failure is repeated
/// instead of being reported.
#[derive(Default)]
pub(crate) struct ReadFailureHistory {
    /// The requests that were forbidden or failed temporarily in the last accepted read of the cluster; `None` before the
    /// first.
    known_failures: Option<BTreeSet<(RetryableFailure, String)>>,
    retries: u32,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum RetryableFailure {
    Refused,
    Temporary,
}

pub(super) struct RereadReason {
    pub(super) why: String,
    /// Whether a request failed because the API server did not accept the credential.
    pub(super) is_unauthorized: bool,
}

impl ReadFailureHistory {
    /// Why `observed` should be discarded and the cluster read again: a request has newly failed. `None` if it is
    /// accepted. The first read of a run is repeated only once, and only for a 403, because there is no earlier result to
    /// show in its place.
    pub(super) fn reason_to_read_again(&mut self, observed: &Observed) -> Option<RereadReason> {
        let lists = observed.unread().into_iter().filter_map(|gap| match gap {
            ReadGap::Failed {
                resource,
                namespace,
                fault,
                ..
            } => Some((list_name(resource, namespace.as_deref()), fault)),
            _ => None,
        });
        let others = observed
            .extras
            .failed
            .iter()
            .map(|(list, fault)| (format!("{list:?}"), fault.clone()));
        let failed: Vec<((RetryableFailure, String), ReadFault)> = lists
            .chain(others)
            .filter_map(|(read, fault)| Some(((classify_if_retryable(&fault)?, read), fault)))
            .collect();
        // A report can often do without the list of DaemonSets, so its failure delays no first read, and no later one for long.
        let daemon_sets = list_name(Resource::DaemonSets, None);
        let is_doubted = |read: &(RetryableFailure, String)| match (&self.known_failures, read.0) {
            (None, _) if read.1 == daemon_sets => false,
            (Some(_), _) if read.1 == daemon_sets && self.retries >= RETRIES_AFTER_REFUSAL => false,
            (None, RetryableFailure::Refused) => self.retries == 0,
            (None, RetryableFailure::Temporary) => false,
            (Some(known_failures), RetryableFailure::Refused) => {
                !known_failures.contains(read) && self.retries < RETRIES_AFTER_REFUSAL
            }
            (Some(known_failures), RetryableFailure::Temporary) => !known_failures.contains(read),
        };
        if let Some(((kind, read), fault)) = failed
            .iter()
            .filter(|(read, _)| is_doubted(read))
            .max_by_key(|it| it.0.0)
        {
            self.retries += u32::from(*kind == RetryableFailure::Refused || *read == daemon_sets);
            return Some(RereadReason {
                why: match kind {
                    RetryableFailure::Refused => {
                        "a read is forbidden, as it is while kube-apiserver starts".to_owned()
                    }
                    RetryableFailure::Temporary => format!("a read failed: {fault}"),
                },
                is_unauthorized: matches!(fault, ReadFault::Status { code: 401, .. }),
            });
        }
        *self = Self {
            known_failures: Some(failed.into_iter().map(|(read, _)| read).collect()),
            retries: 0,
        };
        None
    }

    /// The pause before the cluster is read again if a request for `observed` has newly got a 403, else `None`. This is
    /// for callers that read periodically without a [`ClusterFollower`](super::ClusterFollower).
    #[cfg(feature = "server")]
    pub(crate) fn retry_pause_if_newly_forbidden(&mut self, observed: &Observed) -> Option<Duration> {
        let asked = self.retries;
        self.reason_to_read_again(observed)?;
        // Any other failure is the result of this read.
        (self.retries > asked).then(|| {
            if self.is_before_first_accepted_read() {
                FIRST_READ_RETRY_PAUSE
            } else {
                FIRST_PAUSE * 2_u32.pow(asked)
            }
        })
    }

    pub(super) const fn is_before_first_accepted_read(&self) -> bool {
        self.known_failures.is_none()
    }

    /// Forgets which requests have failed temporarily, so that the same failure counts as new again. After the cluster was
    /// unreachable, only a read without such failures is up to date.
    pub(super) fn forget_temporary_failures(&mut self) {
        if let Some(known_failures) = &mut self.known_failures {
            known_failures.retain(|(kind, _)| *kind == RetryableFailure::Refused);
        }
    }
}

fn list_name(resource: Resource, namespace: Option<&str>) -> String {
    format!("{resource:?} {namespace:?}")
}

/// Classifies a failed request as forbidden (403) or as a temporary failure; `None` if a retry would not change it.
const fn classify_if_retryable(fault: &ReadFault) -> Option<RetryableFailure> {
    match fault {
        ReadFault::Status { code: 403, .. } => Some(RetryableFailure::Refused),
        ReadFault::Status {
            code: 401 | 429 | 500..,
            ..
        }
        | ReadFault::Cut
        | ReadFault::TimedOut(_)
        | ReadFault::RunTimedOut(_)
        | ReadFault::Expired(_)
        | ReadFault::NoConnection { .. } => Some(RetryableFailure::Temporary),
        ReadFault::Status { .. }
        | ReadFault::NotKubernetes { .. }
        | ReadFault::OtherServer { .. }
        | ReadFault::Garbled { .. } => None,
    }
}
