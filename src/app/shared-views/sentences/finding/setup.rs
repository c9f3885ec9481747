//! The phrases that describe a finding's cluster, broken rules, settings and environment.

use super::super::world::action_title;
use super::record::Record;
use crate::rows::RowContext;
use netsplit_contract::inspect::SettingInfo;
use netsplit_sim::plan::{Action, Channel, ChannelPatch, ChannelRule, ClockAct, DiskSettings, Plan, Selector, Setting};
use netsplit_words::{self as words, Lang, render};

/// The phrases that tell the setup of a finding: the cluster's size, the broken rules, and the settings, network, clocks and
/// disks that differ from the defaults. Faults and requests are left to the story.
pub(super) fn phrases(lang: Lang, plan: &Plan, record: &Record) -> Vec<String> {
    let counted = |key, n: u16| words::format(lang, key, &[("n", &n.to_string())]);
    let mut phrases = vec![counted("finding.servers", plan.cluster.servers)];
    if plan.cluster.clients > 0 {
        phrases.push(counted("group.clients", plan.cluster.clients));
    }
    for mutant in &record.broken {
        phrases.push(words::broken_rule(lang, record.info.id, mutant.id));
    }
    phrases.extend(settings(lang, plan, record));
    for action in environment(plan) {
        phrases.push(action_title(lang, &action, &record.names));
    }
    phrases.extend(disks(lang, plan.disk));
    phrases
}

/// A phrase for each setting that differs from its default, and for each override at a node or a link.
fn settings(lang: Lang, plan: &Plan, record: &Record) -> Vec<String> {
    let mut phrases = Vec::new();
    for setting in &plan.settings {
        if let Some(info) = setting_info(setting, record)
            && setting.value != info.default
        {
            phrases.push(label_and_value(lang, info, setting.value, record));
        }
    }
    for own in &plan.nodes {
        let node = words::node_name(lang, own.node, record.names.nodes);
        phrases.extend(overrides(lang, &node, &own.settings, record));
    }
    for own in &plan.pairs {
        let from = words::node_name(lang, own.from, record.names.nodes);
        let to = words::node_name(lang, own.to, record.names.nodes);
        phrases.extend(overrides(lang, &format!("{from} → {to}"), &own.settings, record));
    }
    phrases
}

/// A phrase for each setting that applies only to `owner`, which is the name of a node or a link.
fn overrides(lang: Lang, owner: &str, settings: &[Setting], record: &Record) -> Vec<String> {
    let mut phrases = Vec::new();
    for setting in settings {
        let Some(info) = setting_info(setting, record) else { continue };
        let change = label_and_value(lang, info, setting.value, record);
        phrases.push(words::format(lang, "change.of", &[("change", &change), ("owner", owner)]));
    }
    phrases
}

fn setting_info(setting: &Setting, record: &Record) -> Option<&'static SettingInfo> {
    record.info.settings.iter().find(|info| info.name == setting.name)
}

fn label_and_value(lang: Lang, setting: &'static SettingInfo, value: i64, record: &Record) -> String {
    let context = RowContext { lang, names: record.names };
    let row = context.setting(record.info, setting);
    format!("{}: {}", row.label, context.setting_value(&row, value))
}

/// The plan's network and clocks as the actions that would set them up, so that the titles of actions can describe them.
fn environment(plan: &Plan) -> Vec<Action> {
    let mut actions = Vec::new();
    let set = difference_from_default(plan.network.default);
    if set != ChannelPatch::default() {
        actions.push(Action::Channel(ChannelRule { select: Selector::default(), set }));
    }
    for rule in &plan.network.rules {
        actions.push(Action::Channel(rule.clone()));
    }
    for clock in &plan.clocks {
        if clock.wall_offset_us != 0 {
            actions.push(Action::Clock { node: clock.node, act: ClockAct::Jump(clock.wall_offset_us) });
        }
        if clock.rate_ppm != 0 {
            actions.push(Action::Clock { node: clock.node, act: ClockAct::Rate(clock.rate_ppm) });
        }
    }
    actions
}

/// The delays and the chances of faults in which a channel differs from the default one.
fn difference_from_default(channel: Channel) -> ChannelPatch {
    let usual = Channel::default();
    let mut patch = ChannelPatch::default();
    if channel.delay_us_min != usual.delay_us_min || channel.delay_us_max != usual.delay_us_max {
        patch.delay_us = Some((channel.delay_us_min, channel.delay_us_max));
    }
    if channel.loss_ppm > 0 {
        patch.loss_ppm = Some(channel.loss_ppm);
    }
    if channel.duplicate_ppm > 0 {
        patch.duplicate_ppm = Some(channel.duplicate_ppm);
    }
    if channel.reorder_ppm > 0 {
        patch.reorder_ppm = Some(channel.reorder_ppm);
    }
    patch
}

/// A phrase for each disk setting that differs from its default.
fn disks(lang: Lang, own: DiskSettings) -> Vec<String> {
    let usual = DiskSettings::default();
    let mut phrases = Vec::new();
    if own.fsync_us_min != usual.fsync_us_min || own.fsync_us_max != usual.fsync_us_max {
        let min = words::duration(lang, own.fsync_us_min);
        let max = words::duration(lang, own.fsync_us_max);
        // Two durations that round to the same text are shown as one.
        let key = if min == max { "finding.fsync.fixed" } else { "finding.fsync" };
        phrases.push(words::format(lang, key, &[("min", &min), ("max", &max)]));
    }
    if own.lose_unsynced_ppm != usual.lose_unsynced_ppm {
        phrases.push(chance_phrase(lang, "finding.lose-unsynced", own.lose_unsynced_ppm));
    }
    if own.torn_tail_ppm != usual.torn_tail_ppm {
        phrases.push(chance_phrase(lang, "finding.torn-tail", own.torn_tail_ppm));
    }
    phrases
}

fn chance_phrase(lang: Lang, key: &'static str, ppm: u32) -> String {
    words::format(lang, key, &[("chance", &render::per_cent(lang, ppm.into()))])
}
