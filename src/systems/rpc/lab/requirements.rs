//! The conditions under which this system's settings, broken rules and faults take effect.

use super::core::rules::Rules;
use netsplit_base::rule;
use netsplit_contract::requirements::Condition::{Above, Is};
use netsplit_contract::requirements::Subject::{self, Disks, Settings, WallClocks};
use netsplit_contract::requirements::{Requirement, all_nodes};
use netsplit_sim::plan::Cluster;

const BUDGET: &[&str] = &[
    "budget_retry_mtok",
    "budget_timeout_mtok",
    "budget_retry_all",
    "budget_failure_mtok",
    "budget_failure_all",
    "budget_success_mtok",
    "budget_returns",
    "budget_call_mtok",
    "budget_floor_mtok",
];

pub(super) const ALL: &[Requirement] = &[
    WallClocks(all_nodes).need(&[]),
    Disks(Cluster::is_client).need(&[]),
    Settings(&["tier_margin_us"]).need(&[Above("tiers", 1)]),
    Subject::Rules(&[rule!(attempts_between), rule!(waits_behind_us)]).need(&[Above("tiers", 1)]),
    Settings(&["backoff_base_us", "backoff_throttled_us", "backoff_cap_us"]).need(&[Above("backoff", 0)]),
    Settings(BUDGET).need(&[Above("budget_capacity_mtok", 0)]),
    Subject::Rules(&[rule!(may_spend), rule!(shares_budget), rule!(copy_costs), rule!(needs_token)])
        .need(&[Above("budget_capacity_mtok", 0)]),
    Subject::Rules(&[rule!(copy_costs)]).need(&[Above("hedge_us", 0), Above("hedge_percentile", 0)]),
    Settings(&["breaker_least", "breaker_window_us", "breaker_rest_us", "breaker_probes"]).need(&[Above("breaker_percent", 0)]),
    Subject::Rules(&[rule!(lets_through), rule!(half_opens)]).need(&[Above("breaker_percent", 0)]),
    Subject::Rules(&[rule!(may_join)]).need(&[Is("collapse", 1)]),
    Settings(&["codel_target_us", "codel_interval_us"]).need(&[Is("queue", 2)]),
    Settings(&["trigger_at_us", "trigger_factor"]).need(&[Above("trigger_for_us", 0)]),
];
