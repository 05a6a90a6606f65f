//! Turns the collected objects into [`Observed`], and adds the gaps that only show when all inputs were read.

use super::clusters::reject_distant_server_versions;
use super::collector::ObjectCollector;
use super::kind::SupportedKind;
use crate::collect::dump::DumpSource;
use crate::collect::dump::error::{DumpError, Escaped, InputPosition};
use crate::inventory::extras::Extras;
use crate::inventory::labels::COMPUTE_TYPE;
use crate::inventory::observed::{Cut, Listing, Observed, Origin};
use crate::inventory::read_gap::{ReadGap, Sample, UnreadableObject};
use crate::inventory::{k0s, unlisted};

impl ObjectCollector<'_> {
    /// Builds the observed cluster after all inputs were read, and adds the warnings, positions and capture time to
    /// `source`.
    pub(in crate::collect::dump) fn into_observed_and_source(
        mut self,
        mut source: DumpSource,
    ) -> Result<(Observed, DumpSource), DumpError> {
        if self.nodes_and_pods == 0 && self.saved.is_none() {
            if let Some(at) = self.report {
                let found =
                    "a report of kubectl skew, which is not a dump: write one with kubectl skew save FILE";
                return Err(DumpError::NotObjects { at, found });
            }
            if let Some((first, at)) = &self.first_manifest {
                self.warnings.push(format!(
                    "skipped as manifests, which were not read from a cluster: {} ({} at {at} …)",
                    self.manifests,
                    Escaped(first)
                ));
            }
            return Err(DumpError::NoObjects {
                files: source.files.join(", "),
                notes: self.warnings,
            });
        }
        let has_rows = !self.rows.is_empty();
        let has_table_rows = self.warn_and_tell_if_any_node_is_table_only();
        let has_table = self.add_table_only_nodes_and_tell_if_needed()?;
        self.report_skipped_input_as_missing_data(has_rows, has_table);
        let hosted = self.request.hosted.clone();
        let told_version = self.request.server_version.clone();
        let saved = self.saved.take();
        self.clusters.reject_two_clusters()?;
        self.nodes.reject_conflicting_uids()?;
        self.pods.reject_conflicting_uids()?;
        if let Some((first, at)) = &self.first_manifest {
            let first = Escaped(first);
            self.warnings.push(match self.manifests {
                1 => format!("{first} ({at}) has no status, node and creation time: it is a manifest and was skipped"),
                count => format!(
                    "{count} Nodes and Pods have no status, node and creation time ({first} at {at} …): they are \
                     manifests and were skipped"
                ),
            });
        }
        if told_version.is_none() {
            let snapshot = saved
                .as_ref()
                .map(|(saved, at)| (saved.server_git_versions(), at));
            let snapshot = snapshot.as_ref().map(|(versions, at)| (versions.as_slice(), *at));
            reject_distant_server_versions(&self.versions, snapshot)?;
            self.record_conflicting_server_versions(snapshot);
        }
        for repeated in [
            self.nodes.duplicates_warning(),
            self.pods.duplicates_warning(),
            self.leases.duplicates_warning(),
            self.operators.duplicates_warning(),
            self.control_nodes.duplicates_warning(),
        ]
        .into_iter()
        .flatten()
        {
            self.warnings.push(repeated);
        }
        let found_kinds = self.found_kinds;
        source.places.extend(self.nodes.locations());
        source.places.extend(self.pods.locations());
        source.places.sort();
        source.captured_at = self
            .captured_at
            .max(saved.as_ref().and_then(|(saved, _)| saved.captured_at));
        source.warnings.append(&mut self.warnings);
        let nodes = self.nodes.into_sorted_objects();
        let pods = self.pods.into_sorted_objects();
        // EKS Auto Mode needs no pod in kube-system, so there the other namespaces show that pods were read.
        if !nodes.is_empty()
            && nodes
                .iter()
                .all(|node| node.meta.label(COMPUTE_TYPE) == Some("auto"))
        {
            self.passed_over += self.elsewhere;
        }
        let [broken_nodes, broken_pods, broken_leases, broken_operators] = self.broken;
        let page = |place| Some(Cut::OnePage(Some(place)));
        let mut observed = Observed {
            outside_earlier: std::collections::BTreeSet::new(),
            origin: Origin::Files,
            hosted,
            versions: self.versions.into_iter().map(|(answer, _)| answer).collect(),
            connections: None,
            told_version,
            nodes: listing_if_kind_in_input(
                found_kinds[SupportedKind::Node as usize],
                nodes,
                0,
                self.page_of_nodes.and_then(page),
                broken_nodes,
            ),
            pods: listing_if_kind_in_input(
                found_kinds[SupportedKind::Pod as usize],
                pods,
                self.passed_over,
                self.page_of_pods.and_then(page),
                broken_pods,
            ),
            leases: listing_if_kind_in_input(
                found_kinds[SupportedKind::Lease as usize],
                self.leases.into_sorted_objects(),
                0,
                None,
                broken_leases,
            ),
            operators: listing_if_kind_in_input(
                found_kinds[SupportedKind::Operator as usize],
                self.operators.into_sorted_objects(),
                0,
                None,
                broken_operators,
            ),
            kubectl: None,
            gaps: self.gaps,
            extras: Extras::default(),
        };
        if let Some((saved, _)) = saved {
            saved.merge_into_observed(&mut observed);
            update_missing_nodes_after_loading_saved_file(&mut observed);
        }
        observed.extras.has_table_rows |= has_table_rows;
        let controllers = self.control_nodes.into_sorted_objects().into_iter();
        self.k0s
            .extend(controllers.map(|it| k0s::K0sObject::ControlNode(it.controller)));
        k0s::set_k0s_controllers_from_objects(&mut observed.extras, self.k0s);
        Ok((observed, source))
    }

    /// Reports missing data if the input has several different server versions, as one cluster may have during an upgrade.
    fn record_conflicting_server_versions(
        &mut self,
        saved_file_versions: Option<(&[String], &InputPosition)>,
    ) {
        if self.versions.is_empty() {
            return;
        }
        let own = self
            .versions
            .iter()
            .map(|(answer, at)| (answer.git_version.clone(), at));
        let mut told: Vec<(String, &InputPosition)> = own.collect();
        if let Some((versions, at)) = saved_file_versions {
            told.extend(versions.iter().map(|version| (version.clone(), at)));
        }
        told.sort();
        told.dedup_by(|one, other| one.0 == other.0);
        if told.len() > 1 {
            let answers = told
                .into_iter()
                .map(|(version, at)| (Some(version), Some(at.to_file_place())));
            self.gaps.push(ReadGap::SeveralServerVersions {
                answers: answers.collect(),
            });
        }
    }
}

/// Updates which Nodes are reported as missing after a file of `kubectl skew save` was loaded. A Node that the file
/// records as missing no longer counts if any input has it. Fewer Nodes than the file says were listed count as missing
/// data.
fn update_missing_nodes_after_loading_saved_file(observed: &mut Observed) {
    let Listing::Read {
        items,
        listed,
        broken,
        ..
    } = &observed.nodes
    else {
        return;
    };
    let is_read = |name: &str| {
        items
            .binary_search_by(|node| node.meta.name.as_str().cmp(name))
            .is_ok()
    };
    observed.gaps.retain_mut(|gap| {
        !matches!(gap, ReadGap::SavedNodesLost { .. })
            && unlisted::drop_nodes_and_check_gap_remains(gap, is_read)
    });
    let (listed, held) = (*listed, items.len().saturating_add(broken.total()));
    if held < listed {
        observed.gaps.push(ReadGap::SavedNodesLost { listed, held });
    }
}

/// The result of listing one kind, whose total includes the ignored and the unreadable objects. It is `NotAsked` if the
/// input had no list or object of the kind.
fn listing_if_kind_in_input<T>(
    is_kind_in_input: bool,
    items: Vec<T>,
    ignored_count: usize,
    why_incomplete: Option<Cut>,
    unreadable: Sample<UnreadableObject>,
) -> Listing<T> {
    if is_kind_in_input {
        Listing::Read {
            listed: items.len() + ignored_count + unreadable.total(),
            items,
            cut: why_incomplete,
            broken: unreadable,
        }
    } else {
        Listing::NotAsked
    }
}
