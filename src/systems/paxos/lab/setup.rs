//! Turns a plan into a [`Config`], and refuses clusters that cannot work.

use super::core::config::{Config, Mode, Settings};
use super::core::rules::{Mutant, Rules};
use netsplit_contract::inspect::SettingInfo;
use netsplit_contract::settings::{self, HOUR_US, OneOf, SettingOf, setting};
use netsplit_contract::validate::OpenError;
use netsplit_raft::core as raft;
use netsplit_replicated::quorum::majority;
use netsplit_sim::plan::Plan;
use std::sync::Arc;

/// The greatest quorum size that can be named. Larger clusters use majorities.
const QUORUM_MAX: i64 = 99;

pub(super) const SETTINGS: &[SettingOf<Settings>] = &[
    setting("mode", 0..=1, |all| &mut all.mode),
    setting("prepare_quorum", 0..=QUORUM_MAX, |all| &mut all.prepare_quorum),
    setting("accept_quorum", 0..=QUORUM_MAX, |all| &mut all.accept_quorum),
    setting("learners", 0..=9, |all| &mut all.learners),
    setting("retries", 0..=1, |all| &mut all.retries),
    setting("ballot_timeout_us", 1..=HOUR_US, |all| &mut all.ballot_timeout_us),
    setting("backoff_us", 1..=HOUR_US, |all| &mut all.backoff_us),
    setting("election_timeout_us_min", 1..=HOUR_US, |all| &mut all.election_timeout_us_min),
    setting("election_timeout_us_max", 1..=HOUR_US, |all| &mut all.election_timeout_us_max),
    setting("heartbeat_us", 1..=HOUR_US, |all| &mut all.heartbeat_us),
    setting("client_retry_us", 1..=HOUR_US, |all| &mut all.client_retry_us),
    setting("client_backoff_us", 1..=HOUR_US, |all| &mut all.client_backoff_us),
    setting("client_deadline_us", 1..=HOUR_US, |all| &mut all.client_deadline_us),
];

pub(super) const CHOICES: &[(&str, &[&str])] = &[("mode", &["single", "multi"])];

impl OneOf for Mode {
    const ALL: &'static [Mode] = &[Mode::Single, Mode::Multi];
}

pub(super) fn catalog() -> &'static [SettingInfo] {
    settings::catalog(SETTINGS)
}

pub(super) fn config(plan: &Plan) -> Result<Config, OpenError> {
    let mut settings = settings::config(SETTINGS, plan);
    if settings.mode == Mode::Multi {
        settings.learners = 0;
    }
    let acceptors = plan.cluster.servers.saturating_sub(settings.learners);
    if acceptors == 0 {
        let hint = format!("at most {} learners, or more servers", plan.cluster.servers.saturating_sub(1));
        return Err(OpenError::new("settings.learners", "bad-value", "the learners leave no server to be an acceptor", hint));
    }
    let rules = Rules::named(&plan.mutants);
    check_quorums(&settings, acceptors, rules)?;
    let client = Arc::new(timers(&settings)?);
    Ok(Config { settings, rules, acceptors, clients: plan.cluster.clients, client })
}

/// Sizes that need not overlap are refused, unless the broken rule asks for them.
fn check_quorums(settings: &Settings, acceptors: u16, rules: Rules) -> Result<(), OpenError> {
    let size = |name: &str, size: u16| match size {
        0 => Ok(majority(acceptors) as u16),
        _ if size <= acceptors => Ok(size),
        _ => {
            let message = format!("a quorum of {size} is larger than the {acceptors} acceptors");
            Err(OpenError::new(format!("settings.{name}"), "bad-value", message, format!("at most {acceptors}; 0 is a majority")))
        }
    };
    let (prepare, accept) = (size("prepare_quorum", settings.prepare_quorum)?, size("accept_quorum", settings.accept_quorum)?);
    if prepare + accept > acceptors || rules.has(Mutant::DisjointQuorums) {
        return Ok(());
    }
    let message = format!("{prepare} promises and {accept} votes need not share one of the {acceptors} acceptors");
    let hint = format!("make the two sizes add up to {} or more, or switch on the broken rule disjoint_quorums", acceptors + 1);
    Err(OpenError::new("settings", "no-overlap", message, hint))
}

/// The timers that the multi mode shares with Raft, validated as Raft does.
fn timers(settings: &Settings) -> Result<raft::Config, OpenError> {
    let timers = raft::Config {
        election_timeout_us_min: settings.election_timeout_us_min,
        election_timeout_us_max: settings.election_timeout_us_max,
        heartbeat_us: settings.heartbeat_us,
        client_retry_us: settings.client_retry_us,
        client_backoff_us: settings.client_backoff_us,
        client_deadline_us: settings.client_deadline_us,
        ..raft::Config::default()
    };
    timers.validate().map_err(|error| OpenError::new("settings", "bad-value", error.to_string(), "change one of them"))?;
    Ok(timers)
}
