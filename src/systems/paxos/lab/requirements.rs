//! The conditions under which this system's settings, broken rules and faults take effect.

use super::core::config::Mode;
use super::core::message::Message;
use super::core::rules::Rules;
use super::setup::config;
use netsplit_base::rule;
use netsplit_contract::requirements::Condition::{Above, Is, Own};
use netsplit_contract::requirements::Subject::{self, Disks, Settings, WallClocks};
use netsplit_contract::requirements::{Condition, Fact, Requirement, all_nodes};
use netsplit_sim::plan::Cluster;

const SINGLE: Condition = Is("mode", Mode::Single as i64);
const MULTI: Condition = Is("mode", Mode::Multi as i64);

const EVEN_ACCEPTORS: Condition = Own(&Fact {
    key: "paxos.needs.even-acceptors",
    hint: "use an even number of acceptors",
    is_true: |plan| config(plan).is_ok_and(|config| config.acceptors.is_multiple_of(2)),
});
const SPARE_ACCEPTOR: Condition = Own(&Fact {
    key: "paxos.needs.spare-acceptor",
    hint: "use more acceptors than `accept_quorum`",
    is_true: |plan| config(plan).is_ok_and(|config| config.accept_quorum() < usize::from(config.acceptors)),
});
const TWO_PROPOSERS: Condition = Own(&Fact {
    key: "paxos.needs.two-proposers",
    hint: "use at least two proposers",
    is_true: |plan| config(plan).is_ok_and(|config| if config.is_single() { config.clients > 1 } else { config.acceptors > 1 }),
});
const TWO_PROMISES: Condition = Own(&Fact {
    key: "paxos.needs.two-promises",
    hint: "use at least two acceptors, and a `prepare_quorum` other than 1",
    is_true: |plan| config(plan).is_ok_and(|config| config.acceptors > 1 && config.settings.prepare_quorum != 1),
});

pub(super) const ALL: &[Requirement] = &[
    WallClocks(all_nodes).need(&[]),
    Disks(Cluster::is_client).need(&[SINGLE]),
    Settings(&["learners", "retries", "ballot_timeout_us", "backoff_us"]).need(&[SINGLE]),
    Settings(&["ballot_timeout_us", "backoff_us"]).need(&[Is("retries", 1)]),
    Settings(&["election_timeout_us_min", "election_timeout_us_max", "heartbeat_us"]).need(&[MULTI]),
    Settings(&["client_retry_us", "client_backoff_us", "client_deadline_us"]).need(&[MULTI]),
    Subject::Rules(&[rule!(last_used_ballot), rule!(longest_backoff_us)]).need(&[SINGLE]),
    Subject::Rules(&[rule!(longest_backoff_us)]).need(&[Is("retries", 1)]),
    Subject::Rules(&[rule!(may_rejoin), rule!(value_for_hole), rule!(notice_covers)]).need(&[MULTI]),
    Subject::Rules(&[rule!(next_ballot)]).need(&[TWO_PROPOSERS]),
    Subject::Rules(&[rule!(replaces_reported_vote)]).need(&[TWO_PROMISES]),
    Subject::Rules(&[rule!(majority)]).need(&[EVEN_ACCEPTORS]),
    Subject::Rules(&[rule!(majority)]).need(&[Is("prepare_quorum", 0), Is("accept_quorum", 0)]),
    Subject::Rules(&[rule!(prepare_quorum)]).need(&[SPARE_ACCEPTOR]),
    Subject::messages::<Message>(&["Heartbeat", "Fetch", "ClientRequest", "ClientResponse", "ClientRedirect"]).need(&[MULTI]),
    Subject::messages::<Message>(&["Chosen"]).need(&[MULTI, Above("learners", 0)]),
];
