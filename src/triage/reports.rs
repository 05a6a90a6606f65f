//! The reports on one state of a cluster. A report on thousands of nodes takes longer than a frame, so those that the
//! next key may need are made in the background.

use std::sync::{Arc, OnceLock, Weak};

use super::host::{ReportFn, ReportRequest};
use super::tables::ReportTables;
use crate::inventory::assumption::Assumption;
use crate::policy::question::Target;
use crate::report::TargetKind;

/// The key of a cached report: the target, the assumed versions, and how many plan steps count as done.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct ReportKey {
    pub(super) target: Option<Target>,
    pub(super) assume: Vec<Assumption>,
    /// How many steps of the plan count as done.
    pub(super) steps: usize,
}

pub(super) struct ReportCache {
    judge: ReportFn,
    entries: Vec<Arc<CachedReport>>,
}

struct CachedReport {
    wanted: ReportKey,
    /// For a report that simulates plan steps, the report whose plan has those steps: it has the same target and assumed
    /// versions. `None` if no step is simulated.
    base: Option<Arc<CachedReport>>,
    tables: OnceLock<Result<Arc<ReportTables>, String>>,
}

impl ReportCache {
    pub(super) fn new(report_function: ReportFn) -> Self {
        Self {
            judge: report_function,
            entries: Vec::new(),
        }
    }

    /// Returns the report for this key: from the cache, or else after it has been computed.
    pub(super) fn get_or_compute(&mut self, key: ReportKey) -> Result<Arc<ReportTables>, String> {
        self.find_or_add_entry(key).get_or_compute_report(&self.judge)
    }

    /// Computes these reports in the background, in this order, and drops all others from the cache.
    pub(super) fn prefetch_and_drop_others(&mut self, wanted: Vec<ReportKey>) {
        let known = self.entries.len();
        let mut kept: Vec<Arc<CachedReport>> = Vec::new();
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
                let _ = entry.get_or_compute_report(&judge);
            }
        });
    }

    fn find_or_add_entry(&mut self, wanted: ReportKey) -> Arc<CachedReport> {
        if let Some(entry) = self.entries.iter().find(|entry| entry.wanted == wanted) {
            return Arc::clone(entry);
        }
        let base = (wanted.steps > 0).then(|| {
            self.find_or_add_entry(ReportKey {
                steps: 0,
                ..wanted.clone()
            })
        });
        let entry = Arc::new(CachedReport {
            wanted,
            base,
            tables: OnceLock::new(),
        });
        self.entries.push(Arc::clone(&entry));
        entry
    }
}

impl CachedReport {
    fn get_or_compute_report(&self, report_function: &ReportFn) -> Result<Arc<ReportTables>, String> {
        self.tables
            .get_or_init(|| self.compute_report(report_function))
            .clone()
    }

    fn compute_report(&self, report_function: &ReportFn) -> Result<Arc<ReportTables>, String> {
        let base = self
            .base
            .as_ref()
            .map(|base| base.get_or_compute_report(report_function))
            .transpose()?;
        let plan = base.as_ref().and_then(|base| base.report.plan.as_ref());
        let steps = plan.map_or(&[][..], |plan| &plan.steps);
        let done = &steps[..self.wanted.steps.min(steps.len())];
        let ask = ReportRequest {
            target: self.wanted.target.clone(),
            assume: &self.wanted.assume,
            done,
        };
        let mut report = report_function(&ask)?;
        // After its last upgrade the control plane already runs the target, so that state is judged without a target.
        if !done.is_empty()
            && report
                .target
                .as_ref()
                .is_some_and(|asked| asked.kind == TargetKind::Refused)
        {
            report = report_function(&ReportRequest { target: None, ..ask })?;
        }
        let mut tables = ReportTables::new(report);
        // The new report has a plan of its own, which starts at 1 again. The screen lists the steps of the original plan.
        if let Some(base) = &base {
            for pool in &mut tables.pools {
                let steps = base
                    .find_pool(pool.row.name.as_deref())
                    .into_iter()
                    .flat_map(|it| &it.row.steps);
                pool.row.steps = steps.copied().filter(|step| *step > self.wanted.steps).collect();
            }
        }
        Ok(Arc::new(tables))
    }
}
