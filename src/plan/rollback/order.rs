//! Finds the order in which nodes and kube-proxies go back before the kube-apiservers, so that no state breaks a new
//! rule.
//!
//! A roll never makes an update impossible, or the reverse: after both halves of a pair have gone back, they run the
//! same minor. So in each round everything that is allowed is done.

use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::plan::cluster::Cluster;
use crate::plan::pieces::{Follows, Member, Unit};
use crate::plan::violations::{Moment, Skew, Violations};
use crate::policy::skew_policy::Policy;

/// Results are cached for this many minors around the target.
const WIDEST: u16 = 63;

/// The moments of [`Going::skew`]: today, and after all kube-apiservers have gone back. In between, nothing is newer
/// than the target, and nothing is further behind than today.
const TODAY: usize = 0;
const BACK: usize = 1;

/// Nodes that run the same versions, and whether they have gone back.
pub(super) struct Group<'a> {
    pub(super) member: &'a Member,
    /// Its kube-proxy workloads, as indexes in [`Going::units`], with the minor on these nodes.
    pods: Vec<(usize, Minor)>,
    /// The minor that it was rolled to.
    pub(super) place: Option<Minor>,
}

/// Everything that may go back, and what has gone back already.
pub(super) struct Going<'a> {
    skew: Skew<'a>,
    moments: [Moment; 2],
    pub(super) target: Minor,
    /// The minor for everything newer than the target: the target, or the minor of the oldest kube-apiserver if that is
    /// older.
    pub(super) to: Minor,
    pub(super) groups: Vec<Group<'a>>,
    /// The workloads by name, and whether each has gone back.
    pub(super) units: Vec<(&'a Unit, bool)>,
    pub(super) unplanned: &'a [usize],
}

pub(super) enum Move {
    /// Nodes are rolled; indexes in [`Going::groups`].
    Roll(Vec<usize>),
    /// A workload is updated; an index in [`Going::units`].
    Update(usize),
}

pub(super) struct Deadlock<'a> {
    pub(super) member: &'a Member,
    pub(super) component: Component,
    pub(super) minor: Minor,
}

impl Deadlock<'_> {
    pub(super) fn is_kubelet(&self) -> bool {
        self.component == Component::Kubelet
    }
}

impl Group<'_> {
    /// Whether the kubelet and the static kube-proxies go back together with their own kube-apiserver.
    pub(super) fn is_bound_above(&self, target: Minor) -> bool {
        let runs = &self.member.runs;
        let Follows::Apiserver(own) = runs.follows else {
            return false;
        };
        own > target
            && runs.kubelet == Some(own)
            && !runs.is_unsure
            && runs.statics.iter().all(|&minor| minor == own)
    }

    /// The newest component newer than `target` that a roll moves: the kubelet, else a static kube-proxy.
    pub(super) fn newer_than(&self, target: Minor) -> Option<(Component, Minor)> {
        let runs = &self.member.runs;
        let is_newer = |minor: &Minor| *minor > target;
        let kubelet = runs.kubelet.filter(is_newer);
        let statics = runs.statics.iter().copied().filter(is_newer).max();
        let kubelet = kubelet.map(|minor| (Component::Kubelet, minor));
        kubelet.or(statics.map(|minor| (Component::KubeProxy, minor)))
    }
}

impl<'a> Going<'a> {
    pub(super) fn new(cluster: &'a Cluster, policy: &'a Policy, target: Minor) -> Self {
        let today = cluster.today;
        let moments = [
            Moment {
                lo: today.lo,
                hi: today.hi,
                min_compatibility: cluster.min_compatibility,
            },
            Moment {
                lo: today.lo.min(target),
                hi: today.hi.min(target),
                min_compatibility: None,
            },
        ];
        let mut units: Vec<(usize, usize, &Unit)> = Vec::new();
        for (part, of) in cluster.parts.iter().enumerate() {
            units.extend(
                of.units
                    .iter()
                    .enumerate()
                    .map(|(place, unit)| (part, place, unit)),
            );
        }
        units.sort_by(|(.., one), (.., other)| one.workload.cmp(&other.workload));
        let mut groups = Vec::new();
        for (part, of) in cluster.parts.iter().enumerate() {
            let mut place = vec![0; of.units.len()];
            let own = units.iter().enumerate().filter(|(_, (other, ..))| *other == part);
            for (index, (_, unit, _)) in own {
                place[*unit] = index;
            }
            for member in of.pieces.iter().flat_map(|piece| &piece.members) {
                groups.push(Group {
                    member,
                    pods: member
                        .runs
                        .pods
                        .iter()
                        .map(|&(unit, minor)| (place[unit], minor))
                        .collect(),
                    place: None,
                });
            }
        }
        Self {
            moments,
            skew: Skew::new(
                policy,
                moments.to_vec(),
                target.older_by(WIDEST),
                target.newer_by(WIDEST),
            ),
            target,
            to: target.min(today.lo),
            groups,
            units: units.into_iter().map(|(.., unit)| (unit, false)).collect(),
            unplanned: &cluster.unplanned,
        }
    }

    /// The rules that a group breaks after a roll to `place`, if `unit` has also gone back.
    fn judge(
        &self,
        group: &Group<'_>,
        place: Option<Minor>,
        unit: Option<usize>,
        moment: usize,
    ) -> Violations {
        let runs = &group.member.runs;
        let statics = runs.statics.iter().map(|&own| place.unwrap_or(own));
        let kubelet = runs.kubelet.map(|own| place.unwrap_or(own));
        self.skew
            .judge(kubelet, statics.chain(self.pods(group, unit)), moment)
    }

    /// The minors of a group's kube-proxies in workloads, if `unit` has also gone back.
    fn pods(&self, group: &Group<'_>, unit: Option<usize>) -> impl Iterator<Item = Minor> {
        let pods = group.pods.iter();
        pods.map(move |&(of, own)| {
            let has_gone = self.units[of].1 || unit == Some(of);
            if has_gone { self.to } else { own }
        })
    }

    fn may_roll(&self, group: &Group<'_>) -> bool {
        let before = self.judge(group, None, None, TODAY);
        !self.judge(group, Some(self.to), None, TODAY).add_to(before)
    }

    fn may_update(&self, unit: usize) -> bool {
        let on = self
            .groups
            .iter()
            .filter(|group| group.pods.iter().any(|&(of, _)| of == unit));
        on.into_iter().all(|group| {
            let before = self.judge(group, group.place, None, TODAY);
            !self.judge(group, group.place, Some(unit), TODAY).add_to(before)
        })
    }

    fn must_update(&self, unit: usize) -> bool {
        let (unit, has_gone) = self.units[unit];
        !has_gone && unit.span.is_some_and(|(_, newest)| newest > self.target)
    }

    fn must_roll(&self, group: &Group<'_>) -> bool {
        group.place.is_none() && !group.is_bound_above(self.target) && group.newer_than(self.target).is_some()
    }

    /// All moves in their order, or the first object that cannot go back.
    pub(super) fn order(&mut self) -> Result<Vec<Move>, Deadlock<'a>> {
        let stays = |group: &&Group<'_>| !group.member.runs.is_planned && self.must_roll(group);
        if let Some(stuck) = self.groups.iter().find(stays).and_then(|group| self.stuck(group)) {
            return Err(stuck);
        }
        let mut moves = Vec::new();
        loop {
            let done = moves.len();
            for unit in 0..self.units.len() {
                if self.must_update(unit) && self.may_update(unit) {
                    self.units[unit].1 = true;
                    moves.push(Move::Update(unit));
                }
            }
            let rolled: Vec<usize> = (0..self.groups.len())
                .filter(|&index| {
                    let group = &self.groups[index];
                    self.must_roll(group) && self.may_roll(group)
                })
                .collect();
            for &index in &rolled {
                self.groups[index].place = Some(self.to);
            }
            if !rolled.is_empty() {
                moves.push(Move::Roll(rolled));
            }
            if moves.len() == done {
                break;
            }
        }
        self.waiting().map_or(Ok(moves), Err)
    }

    /// The first object that must still go back.
    fn waiting(&self) -> Option<Deadlock<'a>> {
        let group = self.groups.iter().find(|group| self.must_roll(group));
        let of_group = group.and_then(|group| self.stuck(group));
        of_group.or_else(|| {
            let is_held = |&(unit, minor): &(usize, Minor)| self.must_update(unit) && minor > self.target;
            self.groups.iter().find_map(|group| {
                let (_, minor) = *group.pods.iter().find(|pod| is_held(pod))?;
                Some(Deadlock {
                    member: group.member,
                    component: Component::KubeProxy,
                    minor,
                })
            })
        })
    }

    fn stuck(&self, group: &Group<'a>) -> Option<Deadlock<'a>> {
        let (component, minor) = group.newer_than(self.target)?;
        Some(Deadlock {
            member: group.member,
            component,
            minor,
        })
    }

    /// The minor of a group at the end. Bound nodes have gone back with their kube-apiserver.
    fn end(&self, group: &Group<'_>) -> Option<Minor> {
        group
            .place
            .or_else(|| group.is_bound_above(self.target).then_some(self.target))
    }

    /// The rules that a group breaks at the end; if nothing was done, those that it breaks today.
    pub(super) fn left(&self, group: &Group<'_>, is_stopped: bool) -> Violations {
        if is_stopped {
            let runs = &group.member.runs;
            let pods = group.pods.iter().map(|&(_, minor)| minor);
            self.skew
                .judge(runs.kubelet, runs.statics.iter().copied().chain(pods), TODAY)
        } else {
            self.judge(group, self.end(group), None, BACK)
        }
    }

    /// The first nodes that the hop itself would put out of policy, which takes a policy that is stricter at the older
    /// minor. The component is the one that would be too far behind; `None` if a pair would be too far apart.
    pub(super) fn stranded(&self) -> Option<(&'a Member, Option<(Component, Minor)>)> {
        let before = |group: &Group<'_>| self.judge(group, group.place, None, TODAY);
        let mut groups = self.groups.iter();
        let group = groups.find(|group| self.left(group, false).add_to(before(group)))?;
        let runs = &group.member.runs;
        let kubelet = runs.kubelet.map(|minor| (Component::Kubelet, minor));
        let proxies = runs.statics.iter().copied().chain(self.pods(group, None));
        let mut all = kubelet
            .into_iter()
            .chain(proxies.map(|minor| (Component::KubeProxy, minor)));
        let behind = all.find(|&(component, minor)| {
            self.moments
                .map(|at| at.is_behind(self.skew.policy(), component, minor))
                == [false, true]
        });
        Some((group.member, behind))
    }

    /// Whether a manager is too new and whether it is too old at the end, as in [`Self::left`].
    pub(super) fn judge_manager(&self, component: Component, own: Minor, is_stopped: bool) -> (bool, bool) {
        let at = self.moments[if is_stopped { TODAY } else { BACK }];
        let policy = self.skew.policy();
        (
            at.is_newer(policy, component, own),
            at.is_behind(policy, component, own),
        )
    }

    /// Whether anything of a group is below the target at the end.
    pub(super) fn is_below_target(&self, group: &Group<'_>) -> bool {
        let runs = &group.member.runs;
        let end = self.end(group);
        let own = runs.kubelet.into_iter().chain(runs.statics.iter().copied());
        let own = own.map(|minor| end.unwrap_or(minor));
        own.chain(self.pods(group, None)).any(|minor| minor < self.target)
    }
}
