//! The conditions under which this system's settings, broken rules and faults take effect.

use super::core::config::Mode;
use crate::contract::requirements::Condition::{Above, Is};
use crate::contract::requirements::Subject::{Disks, Messages, Rules, Settings, WallClocks};
use crate::contract::requirements::{Condition, Requirement, all_nodes};
use crate::sim::plan::Cluster;

const SINGLE: Condition = Is("mode", Mode::Single as i64);
const MULTI: Condition = Is("mode", Mode::Multi as i64);

pub(super) const ALL: &[Requirement] = &[
    WallClocks(all_nodes).need(&[]),
    Disks(Cluster::is_client).need(&[SINGLE]),
    Settings(&["learners", "retries", "ballot_timeout_us", "backoff_us"]).need(&[SINGLE]),
    Settings(&["ballot_timeout_us", "backoff_us"]).need(&[Is("retries", 1)]),
    Settings(&["election_timeout_us_min", "election_timeout_us_max", "heartbeat_us"]).need(&[MULTI]),
    Settings(&["client_retry_us", "client_backoff_us", "client_deadline_us"]).need(&[MULTI]),
    Rules(&["last_used_ballot", "longest_backoff_us"]).need(&[SINGLE]),
    Rules(&["longest_backoff_us"]).need(&[Is("retries", 1)]),
    Rules(&["may_rejoin", "value_for_hole", "notice_covers"]).need(&[MULTI]),
    Messages(&["Heartbeat", "Fetch", "ClientRequest", "ClientResponse", "ClientRedirect"]).need(&[MULTI]),
    Messages(&["Chosen"]).need(&[MULTI, Above("learners", 0)]),
];
