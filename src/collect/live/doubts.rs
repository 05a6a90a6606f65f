//! Decides whether a partly failed read shows the lasting state of a cluster, or a temporary failure. A kube-apiserver
//! that is starting answers 403 until it has loaded its roles, and one that is stopping lets lists time out.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::inventory::daemon_set::reported_gaps;
use crate::inventory::observed::Observed;
use crate::inventory::read_gap::{ReadFault, ReadGap};

/// How often a read is repeated after a new 403. With the pauses in between, that takes about eight seconds.
const RETRIES_AFTER_REFUSAL: u32 = 5;
/// The pause after the first failed read. It doubles with each further one.
pub(super) const FIRST_PAUSE: Duration = Duration::from_millis(250);
/// The pause before a first read that was refused is repeated.
pub(super) const FIRST_READ_RETRY_PAUSE: Duration = Duration::from_secs(1);

/// Remembers which reads have failed before, so that a result with a new failure is held back and read again.
#[derive(Default)]
pub(crate) struct Doubts {
    /// The reads that were refused or that failed in the last result that was passed on; `None` before the first.
    known_failures: Option<BTreeSet<(Failure, String)>>,
    retries: u32,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Failure {
    Refused,
    Temporary,
}

pub(super) struct Doubt {
    pub(super) why: String,
    /// Whether the server did not accept the credential.
    pub(super) is_unauthorized: bool,
}

impl Doubts {
    /// The reason to hold back a result and read again; `None` if the result is passed on. The first result of a run is
    /// held back only once, and only for a 403, because there is no earlier result to show in its place.
    pub(super) fn reason_to_withhold_result(&mut self, observed: &Observed) -> Option<Doubt> {
        let lists = reported_gaps(observed).into_iter().filter_map(|gap| match gap {
            ReadGap::Failed {
                resource,
                namespace,
                fault,
                ..
            } => Some((format!("{resource:?} {namespace:?}"), fault)),
            _ => None,
        });
        let others = observed
            .extras
            .failed
            .iter()
            .map(|(list, fault)| (format!("{list:?}"), fault.clone()));
        let failed: Vec<((Failure, String), ReadFault)> = lists
            .chain(others)
            .filter_map(|(read, fault)| Some(((classify_fault(&fault)?, read), fault)))
            .collect();
        let is_doubted = |read: &(Failure, String)| match (&self.known_failures, read.0) {
            (None, Failure::Refused) => self.retries == 0,
            (None, Failure::Temporary) => false,
            (Some(known_failures), Failure::Refused) => {
                !known_failures.contains(read) && self.retries < RETRIES_AFTER_REFUSAL
            }
            (Some(known_failures), Failure::Temporary) => !known_failures.contains(read),
        };
        if let Some(((kind, _), fault)) = failed
            .iter()
            .filter(|(read, _)| is_doubted(read))
            .max_by_key(|it| it.0.0)
        {
            self.retries += u32::from(*kind == Failure::Refused);
            return Some(Doubt {
                why: match kind {
                    Failure::Refused => {
                        "a read is forbidden, as it is while kube-apiserver starts".to_owned()
                    }
                    Failure::Temporary => format!("a read failed: {fault}"),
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

    /// The pause before the cluster is read again if the result has a new 403, else `None`. This is for callers that use
    /// no [`Follower`](super::Follower).
    #[cfg(feature = "server")]
    pub(crate) fn pause_before_retry(&mut self, observed: &Observed) -> Option<Duration> {
        let asked = self.retries;
        self.reason_to_withhold_result(observed)?;
        // Any other failure is the result of this read.
        (self.retries > asked).then(|| {
            if self.has_no_result_yet() {
                FIRST_READ_RETRY_PAUSE
            } else {
                FIRST_PAUSE * 2_u32.pow(asked)
            }
        })
    }

    pub(super) const fn has_no_result_yet(&self) -> bool {
        self.known_failures.is_none()
    }

    /// Forgets the known temporary failures. After the cluster was unreachable, only a result without such failures is up
    /// to date.
    pub(super) fn forget_temporary_failures(&mut self) {
        if let Some(known_failures) = &mut self.known_failures {
            known_failures.retain(|(kind, _)| *kind == Failure::Refused);
        }
    }
}

/// Classifies a fault as a refusal or as temporary; `None` if a retry would not change it.
const fn classify_fault(fault: &ReadFault) -> Option<Failure> {
    match fault {
        ReadFault::Status { code: 403, .. } => Some(Failure::Refused),
        ReadFault::Status {
            code: 401 | 429 | 500..,
            ..
        }
        | ReadFault::Cut
        | ReadFault::TimedOut(_)
        | ReadFault::RunTimedOut(_)
        | ReadFault::Expired(_)
        | ReadFault::NoConnection { .. } => Some(Failure::Temporary),
        ReadFault::Status { .. }
        | ReadFault::NotKubernetes { .. }
        | ReadFault::OtherServer { .. }
        | ReadFault::Garbled { .. } => None,
    }
}
