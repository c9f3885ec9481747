//! The playground's controls.

use netsplit_sim::plan::Plan;
use netsplit_toolkit::playground::{Control, Options, Setup, TRAFFIC, Target, set, setting_value};

pub(super) static SETUP: Setup = Setup {
    tabs: &[],
    omitted: |_| &[],
    controls: &[
        Control::size(&[3, 4, 5, 6, 7], Target::Servers { others: 0 }),
        TRAFFIC,
        Control::setting("mode", Options::Named(&[0, 1])),
        Control { id: "votes", options: Options::Named(&[0, 2]), target: Target::Custom { read: votes, write: set_votes } },
    ],
    adjust: fit_plan,
};

fn votes(plan: &Plan) -> i64 {
    setting_value(plan, "accept_quorum")
}

/// Fewer votes need more promises, so that the two quorums overlap. 0 stands for a majority.
fn set_votes(plan: &mut Plan, votes: i64) {
    let acceptors = i64::from(plan.cluster.servers) - setting_value(plan, "learners");
    set(plan, "accept_quorum", votes);
    set(plan, "prepare_quorum", if votes == 0 { 0 } else { acceptors + 1 - votes });
}

fn fit_plan(plan: &mut Plan) {
    if votes(plan) == 2 {
        set_votes(plan, 2);
    }
    fit_requests(plan);
}

/// Each mode has requests of its own.
fn fit_requests(plan: &mut Plan) {
    let is_single = setting_value(plan, "mode") == 0;
    plan.workload.operations.retain(|planned| (planned.operation.verb == "propose") == is_single);
    if let Some(generator) = &mut plan.workload.generator {
        let verb = if is_single { "propose" } else { "put" };
        generator.mix = vec![(verb.to_owned(), 1)];
    }
}
