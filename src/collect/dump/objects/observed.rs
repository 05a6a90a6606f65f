//! Turns the collected objects into [`Observed`], and adds the gaps that only show when all inputs were read.

use super::clusters::reject_distant_server_versions;
use super::collector::ObjectCollector;
use super::kind::Kind;
use crate::collect::dump::DumpSource;
use crate::collect::dump::error::{At, DumpError, Escaped};
use crate::inventory::extras::Extras;
use crate::inventory::labels::COMPUTE_TYPE;
use crate::inventory::observed::{Cut, Listing, Observed, Origin};
use crate::inventory::read_gap::{ReadGap, Sample, UnreadableObject};
use crate::inventory::{k0s, unlisted};

impl ObjectCollector<'_> {
    /// The result after all inputs were read.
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
        let has_table_rows = self.warn_and_return_whether_rows_become_nodes();
        let has_table = self.add_rows_and_return_whether_table_is_used()?;
        self.add_gaps_for_unread_text(has_rows, has_table);
        let hosted = self.request.hosted.clone();
        let told_version = self.request.server_version.clone();
        let saved = self.saved.take();
        self.clusters.reject_two_clusters()?;
        self.nodes.check_uids()?;
        self.pods.check_uids()?;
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
            let snapshot = saved.as_ref().map(|(saved, at)| (saved.git_versions(), at));
            let snapshot = snapshot.as_ref().map(|(versions, at)| (versions.as_slice(), *at));
            reject_distant_server_versions(&self.versions, snapshot)?;
            self.add_gap_for_several_versions(snapshot);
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
        let nodes = self.nodes.into_objects();
        let pods = self.pods.into_objects();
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
            origin: Origin::Files,
            hosted,
            versions: self.versions.into_iter().map(|(answer, _)| answer).collect(),
            connections: None,
            told_version,
            nodes: listing_or_not_asked(
                found_kinds[Kind::Node as usize],
                nodes,
                0,
                self.page_of_nodes.and_then(page),
                broken_nodes,
            ),
            pods: listing_or_not_asked(
                found_kinds[Kind::Pod as usize],
                pods,
                self.passed_over,
                self.page_of_pods.and_then(page),
                broken_pods,
            ),
            leases: listing_or_not_asked(
                found_kinds[Kind::Lease as usize],
                self.leases.into_objects(),
                0,
                None,
                broken_leases,
            ),
            operators: listing_or_not_asked(
                found_kinds[Kind::Operator as usize],
                self.operators.into_objects(),
                0,
                None,
                broken_operators,
            ),
            kubectl: None,
            gaps: self.gaps,
            extras: Extras::default(),
        };
        if let Some((saved, _)) = saved {
            saved.restore(&mut observed);
            update_saved_node_gaps(&mut observed);
        }
        observed.extras.has_table_rows |= has_table_rows;
        let controllers = self.control_nodes.into_objects().into_iter();
        self.k0s
            .extend(controllers.map(|it| k0s::K0sObject::ControlNode(it.controller)));
        k0s::add_controllers_from_objects(&mut observed.extras, self.k0s);
        Ok((observed, source))
    }

    /// Adds a gap for several server versions that one cluster may have during an upgrade.
    fn add_gap_for_several_versions(&mut self, snapshot: Option<(&[String], &At)>) {
        if self.versions.is_empty() {
            return;
        }
        let own = self
            .versions
            .iter()
            .map(|(answer, at)| (answer.git_version.clone(), at));
        let mut told: Vec<(String, &At)> = own.collect();
        if let Some((versions, at)) = snapshot {
            told.extend(versions.iter().map(|version| (version.clone(), at)));
        }
        told.sort();
        told.dedup_by(|one, other| one.0 == other.0);
        if told.len() > 1 {
            let answers = told
                .into_iter()
                .map(|(version, at)| (Some(version), Some(at.place())));
            self.gaps.push(ReadGap::SeveralServerVersions {
                answers: answers.collect(),
            });
        }
    }
}

/// Updates the gaps about missing Nodes after a saved file was restored: compares what the file records with the Nodes
/// that were read, from it or from another input.
fn update_saved_node_gaps(observed: &mut Observed) {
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
        !matches!(gap, ReadGap::SavedNodesLost { .. }) && unlisted::remove_settled_nodes(gap, is_read)
    });
    let (listed, held) = (*listed, items.len().saturating_add(broken.total()));
    if held < listed {
        observed.gaps.push(ReadGap::SavedNodesLost { listed, held });
    }
}

/// The listing of one kind: the kept `items` and the number of ignored objects. It is `NotAsked` if the input had no
/// list or object of the kind.
fn listing_or_not_asked<T>(
    is_kind_in_input: bool,
    items: Vec<T>,
    ignored_count: usize,
    cut: Option<Cut>,
    broken: Sample<UnreadableObject>,
) -> Listing<T> {
    if is_kind_in_input {
        Listing::Read {
            listed: items.len() + ignored_count + broken.total(),
            items,
            cut,
            broken,
        }
    } else {
        Listing::NotAsked
    }
}
