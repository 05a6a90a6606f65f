//! Whether a read that failed in part is the state of a followed cluster, or only a bad moment. A kube-apiserver that
//! is starting answers 403 until it has loaded its roles, and one that is stopping lets lists time out.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::inventory::daemon_set::reported_gaps;
use crate::inventory::observed::Observed;
use crate::inventory::read_gap::{ReadFault, ReadGap};

/// How often a new refusal is asked about again. With the pauses between them, that takes about eight seconds.
const ASKED_AGAIN: u32 = 5;
/// The pause after the first failure. It doubles with each further one.
pub(super) const FIRST_PAUSE: Duration = Duration::from_millis(250);
/// The pause before a first read that was refused is repeated.
pub(super) const ASK_AGAIN: Duration = Duration::from_secs(1);

#[derive(Default)]
pub(crate) struct Doubts {
    /// The reads that were refused or that failed in the last result that was passed on; `None` before the first.
    known: Option<BTreeSet<(Failure, String)>>,
    asked_again: u32,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Failure {
    Refused,
    Passing,
}

pub(super) struct Doubt {
    pub(super) why: String,
    /// Whether the server did not accept the credential.
    pub(super) is_unauthorized: bool,
}

impl Doubts {
    /// Why a result is not passed on yet. The first one is held back once, and only for a refusal: there is no earlier
    /// one to show in its place.
    pub(super) fn of(&mut self, observed: &Observed) -> Option<Doubt> {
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
            .filter_map(|(read, fault)| Some(((failure(&fault)?, read), fault)))
            .collect();
        let is_doubted = |read: &(Failure, String)| match (&self.known, read.0) {
            (None, Failure::Refused) => self.asked_again == 0,
            (None, Failure::Passing) => false,
            (Some(known), Failure::Refused) => !known.contains(read) && self.asked_again < ASKED_AGAIN,
            (Some(known), Failure::Passing) => !known.contains(read),
        };
        if let Some(((kind, _), fault)) = failed
            .iter()
            .filter(|(read, _)| is_doubted(read))
            .max_by_key(|it| it.0.0)
        {
            self.asked_again += u32::from(*kind == Failure::Refused);
            return Some(Doubt {
                why: match kind {
                    Failure::Refused => {
                        "a read is forbidden, as it is while kube-apiserver starts".to_owned()
                    }
                    Failure::Passing => format!("a read failed: {fault}"),
                },
                is_unauthorized: matches!(fault, ReadFault::Status { code: 401, .. }),
            });
        }
        *self = Self {
            known: Some(failed.into_iter().map(|(read, _)| read).collect()),
            asked_again: 0,
        };
        None
    }

    /// For a caller that lists by itself: the pause before it asks again, if the result has a new refusal.
    #[cfg(feature = "server")]
    pub(crate) fn pause_after(&mut self, observed: &Observed) -> Option<Duration> {
        let asked = self.asked_again;
        self.of(observed)?;
        // Any other failure is the result of this read.
        (self.asked_again > asked).then(|| {
            if self.is_first() {
                ASK_AGAIN
            } else {
                FIRST_PAUSE * 2_u32.pow(asked)
            }
        })
    }

    pub(super) const fn is_first(&self) -> bool {
        self.known.is_none()
    }

    /// After the cluster was out of reach, only a result without such failures is up to date.
    pub(super) fn lost_cluster(&mut self) {
        if let Some(known) = &mut self.known {
            known.retain(|(kind, _)| *kind == Failure::Refused);
        }
    }
}

/// `None` for what asking again would not change.
const fn failure(fault: &ReadFault) -> Option<Failure> {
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
        | ReadFault::NoConnection { .. } => Some(Failure::Passing),
        ReadFault::Status { .. }
        | ReadFault::NotKubernetes { .. }
        | ReadFault::OtherServer { .. }
        | ReadFault::Garbled { .. } => None,
    }
}
