//! Results that must not change unnoticed. Other tests show that a plan is legal and the least. This one holds the rest:
//! reasons, notes, commands, the steps of the search, and what the check says about wrong plans.
//!
//! Each line of `results.txt` is a case that tells a mutant from the real code: what is run, the number of the case, a
//! summary, and a hash of the whole result. `--nocapture` prints the whole results; compare them before and after a
//! change, then record it with `UPDATE_RESULTS=1`.

pub(crate) mod case;

use case::{Case, Dice};
use kubectl_skew::plan::steps::{Cause, Plan, Planned, Reason, StepKind};
use kubectl_skew::plan::{Budget, Work, check, path, plan, plan_within, rollback};
use kubectl_skew::policy::evaluate;
use kubectl_skew::policy::question::{Question, Target};
use sha2::{Digest, Sha256};

/// A summary, and the whole result.
type Outcome = (String, String);

#[test]
fn results_are_as_recorded() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/plan/recorded/results.txt");
    let updates = std::env::var_os("UPDATE_RESULTS").is_some();
    let mut lines = Vec::new();
    for recorded in std::fs::read_to_string(file).unwrap().lines() {
        let (line, whole) = run(recorded);
        println!("{line}\n{whole}");
        assert!(updates || line == recorded, "\n{recorded}\nis now\n{line}");
        lines.push(line + "\n");
    }
    assert!(!lines.is_empty());
    if updates {
        std::fs::write(file, lines.concat()).unwrap();
    }
}

/// Runs the case of a line, and returns the line as it is now.
pub(crate) fn run(line: &str) -> Outcome {
    let words: Vec<&str> = line.split(' ').collect();
    let (what, seed) = (words[0], words[1].parse().expect("a number"));
    let dice = &mut Dice::new(seed, 0);
    let (summary, whole) = match what {
        "judge" => judged(dice),
        "short" => searched(&Case::new(dice, &[0, 1, 1, 2, 3]), [50_000; 3]),
        "long" => searched(&Case::new(dice, &[4, 6, 8]), [50_000; 3]),
        "limited" => searched(
            &Case::new(dice, &[1, 3, 5]),
            [3_000, 2_000, 9_000].map(|most| dice.below(most)),
        ),
        "back" => shown(&planned(&Case::new(dice, &[-1]), true)),
        "check" => checked(seed, &[0, 1, 1, 2]),
        "check-back" => checked(seed, &[-1]),
        other => panic!("{other} is unknown"),
    };
    let hash = u32::from_be_bytes(Sha256::digest(&whole).as_chunks().0[0]);
    (format!("{what} {seed} {summary} #{hash:08x}"), whole)
}

pub(crate) fn planned(case: &Case, is_back: bool) -> Planned {
    if is_back {
        rollback::plan(&case.inventory, &case.policy, case.target)
    } else {
        plan(&case.inventory, &case.policy, case.target, &case.options)
    }
}

fn shown(planned: &Planned) -> Outcome {
    let cause = planned.obstacle().map(|obstacle| &obstacle.cause);
    assert!(!matches!(cause, Some(Cause::Refused { .. })), "{cause:?}");
    let summary = match planned {
        Planned::None(why) => format!("{why:?}"),
        Planned::Plan(it) => format!(
            "hops={} rolls={} windows={} updates={} proved={}",
            it.hops, it.node_rolls, it.windows, it.kube_proxy_updates, it.proved
        ),
    };
    (summary, format!("{planned:?}"))
}

fn searched(case: &Case, limits: [usize; 3]) -> Outcome {
    let [least, any, tables] = limits.map(|steps| Work::new(steps as u64));
    let budget = Budget {
        least,
        any,
        tables,
        ..Budget::default()
    };
    let (summary, whole) = shown(&plan_within(
        &budget,
        &case.inventory,
        &case.policy,
        case.target,
        &case.options,
    ));
    let left = budget.least.left() + budget.any.left() + budget.tables.left();
    (
        format!("{summary} work={}", limits.iter().sum::<usize>() as u64 - left),
        whole,
    )
}

fn judged(dice: &mut Dice) -> Outcome {
    let is_back = dice.one_in(3);
    let case = Case::new(
        dice,
        if is_back {
            &[-2, -1, -1, 0]
        } else {
            &[-1, 0, 1, 2, 4]
        },
    );
    let question = Question {
        target: (!dice.one_in(6)).then_some(Target::Minor(case.target)),
        rollout: case.options.rollout.clone(),
        finish_nodes: dice.one_in(3),
        allow_incomplete: dice.one_in(3),
        rollback: is_back,
        ..Question::default()
    };
    let found = evaluate(&case.inventory, &case.policy, &question);
    let path = path::path(
        &case.inventory,
        &case.policy,
        &question,
        &found,
        planned(&case, is_back).obstacle(),
    );
    let named: Vec<_> = found
        .findings
        .iter()
        .map(|it| (it.evidence.nodes(), it.evidence.versions(), it.citations()))
        .collect();
    (
        format!("{:?} findings={}", found.verdict, named.len()),
        format!("{found:?}\n{named:?}\n{path:?}"),
    )
}

/// Checks a plan against similar clusters, and similar plans against its cluster.
fn checked(seed: u64, hops: &[i16]) -> Outcome {
    let (dice, is_back) = (&mut Dice::new(seed, 0), hops[0] < 0);
    let case = Case::new(dice, hops);
    let made = planned(&case, is_back).plan().unwrap_or_default();
    let check = |case: &Case, plan: &Plan| {
        if is_back {
            check::check_rollback(&case.inventory, &case.policy, case.target, plan)
        } else {
            check::check(&case.inventory, &case.policy, case.target, &case.options, plan)
        }
    };
    let similar = (0..=dice.thrown).map(|odd| Case::new(&mut Dice::new(seed, odd), hops));
    let mut answers: Vec<_> = similar.map(|case| check(&case, &made)).collect();
    answers.extend((0..made.steps.len() * 20).map(|_| check(&case, &changed(made.clone(), dice))));
    let refused = answers.iter().filter(|answer| answer.is_err()).count();
    (
        format!("refused={refused}/{}", answers.len()),
        format!("{answers:?}"),
    )
}

fn changed(mut plan: Plan, dice: &mut Dice) -> Plan {
    let [at, other] = [plan.steps.len(); 2].map(|steps| dice.below(steps));
    let copy = plan.steps[other].clone();
    let step = &mut plan.steps[at];
    match dice.below(12) {
        0 => step.to = dice.of(&[step.to.next(), step.to.older_by(1), step.from]),
        1 => step.from = dice.of(&[step.from.next(), step.from.older_by(1)]),
        2 => step.window = dice.below(4).checked_sub(1),
        3 => step.nodes = step.nodes.iter().skip(1).cloned().collect(),
        4 => (step.nodes, step.kube_proxy_of) = (copy.nodes, copy.kube_proxy_of),
        5 => step.kind = dice.of(&[StepKind::Hop, StepKind::Emulation]),
        6 => step.reason = Reason::MakesWay { step: copy.number },
        7 => plan.lower_bound = Some(plan.node_rolls + dice.below(2)),
        8 => plan.steps.swap(at, other),
        9 => plan.steps.insert(at, copy),
        10 => plan.steps.truncate(at),
        _ => drop(plan.steps.remove(at)),
    }
    for (number, step) in (1..).zip(&mut plan.steps) {
        step.number = number;
    }
    plan
}
