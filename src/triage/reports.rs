//! The reports on one state of a cluster. A report on thousands of nodes takes longer than a frame, so those that the
//! next key may need are made in the background.

use std::sync::{Arc, OnceLock, Weak};

use super::host::{Ask, Judging};
use super::tables::Tables;
use crate::inventory::assumption::Assumption;
use crate::policy::question::Target;
use crate::report::TargetKind;

/// Identifies a report.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Wanted {
    pub(super) target: Option<Target>,
    pub(super) assume: Vec<Assumption>,
    /// How many steps of the plan count as done.
    pub(super) steps: usize,
}

pub(super) struct Reports {
    judge: Judging,
    entries: Vec<Arc<Entry>>,
}

struct Entry {
    wanted: Wanted,
    /// With finished steps, the report that has their plan.
    base: Option<Arc<Entry>>,
    tables: OnceLock<Result<Arc<Tables>, String>>,
}

impl Reports {
    pub(super) fn new(judge: Judging) -> Self {
        Self {
            judge,
            entries: Vec::new(),
        }
    }

    /// Returns a report: at once if it is prepared, else when it is made.
    pub(super) fn get(&mut self, wanted: Wanted) -> Result<Arc<Tables>, String> {
        self.entry(wanted).tables(&self.judge)
    }

    /// Prepares these reports in this order, and drops all others.
    pub(super) fn prepare(&mut self, wanted: Vec<Wanted>) {
        let known = self.entries.len();
        let mut kept: Vec<Arc<Entry>> = Vec::new();
        for wanted in wanted {
            if kept.iter().all(|entry| entry.wanted != wanted) {
                kept.push(self.entry(wanted));
            }
        }
        if self.entries.len() == known && kept.len() == known {
            return;
        }
        // An entry that is dropped before its turn is not made.
        let queue: Vec<_> = kept.iter().map(Arc::downgrade).collect();
        let (old, judge) = (
            std::mem::replace(&mut self.entries, kept),
            Arc::clone(&self.judge),
        );
        std::thread::spawn(move || {
            drop(old);
            for entry in queue.iter().filter_map(Weak::upgrade) {
                let _ = entry.tables(&judge);
            }
        });
    }

    fn entry(&mut self, wanted: Wanted) -> Arc<Entry> {
        if let Some(entry) = self.entries.iter().find(|entry| entry.wanted == wanted) {
            return Arc::clone(entry);
        }
        let base = (wanted.steps > 0).then(|| {
            self.entry(Wanted {
                steps: 0,
                ..wanted.clone()
            })
        });
        let entry = Arc::new(Entry {
            wanted,
            base,
            tables: OnceLock::new(),
        });
        self.entries.push(Arc::clone(&entry));
        entry
    }
}

impl Entry {
    fn tables(&self, judge: &Judging) -> Result<Arc<Tables>, String> {
        self.tables.get_or_init(|| self.make(judge)).clone()
    }

    fn make(&self, judge: &Judging) -> Result<Arc<Tables>, String> {
        let base = self.base.as_ref().map(|base| base.tables(judge)).transpose()?;
        let plan = base.as_ref().and_then(|base| base.report.plan.as_ref());
        let steps = plan.map_or(&[][..], |plan| &plan.steps);
        let done = &steps[..self.wanted.steps.min(steps.len())];
        let ask = Ask {
            target: self.wanted.target.clone(),
            assume: &self.wanted.assume,
            done,
        };
        let mut report = judge(&ask)?;
        // After the last hop the control plane already runs the target, so only that day's state is judged.
        if !done.is_empty()
            && report
                .target
                .as_ref()
                .is_some_and(|asked| asked.kind == TargetKind::Refused)
        {
            report = judge(&Ask { target: None, ..ask })?;
        }
        let mut tables = Tables::new(report);
        // The new report has a plan of its own, which starts at 1 again. The screen lists the first one.
        if let Some(base) = &base {
            for pool in &mut tables.pools {
                let steps = base
                    .pool(pool.row.name.as_deref())
                    .into_iter()
                    .flat_map(|it| &it.row.steps);
                pool.row.steps = steps.copied().filter(|step| *step > self.wanted.steps).collect();
            }
        }
        Ok(Arc::new(tables))
    }
}
