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
pub(super) struct ReportKey {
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
    wanted: ReportKey,
    /// The report whose plan has the finished steps; `None` if no step counts as done.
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
    pub(super) fn get(&mut self, wanted: ReportKey) -> Result<Arc<Tables>, String> {
        self.find_or_add_entry(wanted).get_or_make_tables(&self.judge)
    }

    /// Prepares these reports in this order, and drops all others.
    pub(super) fn prefetch_and_drop_others(&mut self, wanted: Vec<ReportKey>) {
        let known = self.entries.len();
        let mut kept: Vec<Arc<Entry>> = Vec::new();
        for wanted in wanted {
            if kept.iter().all(|entry| entry.wanted != wanted) {
                kept.push(self.find_or_add_entry(wanted));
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
                let _ = entry.get_or_make_tables(&judge);
            }
        });
    }

    fn find_or_add_entry(&mut self, wanted: ReportKey) -> Arc<Entry> {
        if let Some(entry) = self.entries.iter().find(|entry| entry.wanted == wanted) {
            return Arc::clone(entry);
        }
        let base = (wanted.steps > 0).then(|| {
            self.find_or_add_entry(ReportKey {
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
    fn get_or_make_tables(&self, judge: &Judging) -> Result<Arc<Tables>, String> {
        self.tables.get_or_init(|| self.make_tables(judge)).clone()
    }

    fn make_tables(&self, judge: &Judging) -> Result<Arc<Tables>, String> {
        let base = self
            .base
            .as_ref()
            .map(|base| base.get_or_make_tables(judge))
            .transpose()?;
        let plan = base.as_ref().and_then(|base| base.report.plan.as_ref());
        let steps = plan.map_or(&[][..], |plan| &plan.steps);
        let done = &steps[..self.wanted.steps.min(steps.len())];
        let ask = Ask {
            target: self.wanted.target.clone(),
            assume: &self.wanted.assume,
            done,
        };
        let mut report = judge(&ask)?;
        // After its last upgrade the control plane already runs the target, so that state is judged without a target.
        if !done.is_empty()
            && report
                .target
                .as_ref()
                .is_some_and(|asked| asked.kind == TargetKind::Refused)
        {
            report = judge(&Ask { target: None, ..ask })?;
        }
        let mut tables = Tables::new(report);
        // The new report has a plan of its own, which starts at 1 again. The screen lists the steps of the original plan.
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
