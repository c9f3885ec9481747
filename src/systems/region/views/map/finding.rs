//! The finding below the map: the first of the kinds in [`Finding::of`] that the run has.

use super::state::{self, FAULT, MAIN};
use super::tiles::{self, Style, Tile};
use super::{Frame, answers, values};
use crate::base::time::MS;
use crate::contract::keys;
use crate::drawing::frame::ViewFrame;
use crate::systems::region::checks::ledger::{Fate, Write};
use crate::systems::region::core::config::Mode;
use crate::systems::router::core::config::Regions;
use crate::systems::store::core::ap::{Conflicts, Content, Dot};
use crate::words::render;

/// The most writes that a finding lists.
const LISTED: usize = 6;

/// One thing that happened, as tiles side by side.
#[derive(Default)]
pub(super) struct Finding {
    pub(super) title: String,
    pub(super) remark: String,
    pub(super) tiles: Vec<Tile>,
    /// The keys that the cards should show, the most important one first.
    pub(super) keys: Vec<u32>,
    /// The regions that should have cards.
    pub(super) regions: Regions,
    /// The lasting writes to the first key.
    pub(super) winners: Vec<Dot>,
    /// The latest lost write.
    pub(super) lost: Option<Write>,
    /// Whether the copies differ for good, so that a write can be lost in one region and kept in another.
    pub(super) is_divergence: bool,
}

impl Finding {
    pub(super) fn of(frame: &Frame<'_>) -> Finding {
        let kinds = [divergence, loss, answers::unsaved, siblings, answers::refusal, outage, new_writer, latest_write];
        let nothing = || Finding { title: frame.word("no-write"), remark: rule(frame), ..Finding::default() };
        kinds.iter().find_map(|kind| kind(frame)).unwrap_or_else(nothing)
    }

    /// A finding on writes to one key.
    pub(super) fn on_key(frame: &Frame<'_>, title: &str, key: u32, remark: String) -> Finding {
        Finding { title: frame.say(title, &[("key", &frame.key_name(key))]), remark, keys: vec![key], ..Finding::default() }
    }

    /// Adds a write's tile, with where and when it was written and how long its user waited.
    pub(super) fn add(&mut self, frame: &Frame<'_>, write: &Write, style: Style, badge: &str) {
        let (is_seat, time) = (keys::is_seat(write.key), frame.time(write.written_us));
        let args =
            [("region", &*frame.region_name(write.region)), ("time", &time), ("user", &frame.name(write.version.op.client))];
        let is_named = !is_seat && frame.short_name(write.version.op.client).is_none();
        let wordings = ["written.by", "written", "written.short"];
        let written = wordings[usize::from(!is_named)..].iter().map(|key| frame.say(key, &args)).chain([time.clone()]).collect();
        let value = match (frame.value(write.key, &write.version), frame.config.settings.conflicts) {
            (share, Conflicts::Crdt) if !write.version.is_register() => frame.say("share", &[("value", &share)]),
            (name, _) if is_seat => name,
            (value, _) => format!("{} = {value}", keys::name(write.key)),
        };
        let acknowledged = write
            .acknowledged
            .map_or_else(|| vec![frame.word("unacknowledged")], |(from_us, to_us)| after(frame, "acknowledged", to_us - from_us));
        let badge = state::badge(frame.word(badge), if style == Style::Lasts { MAIN } else { FAULT });
        self.tiles.push(Tile { value, badge: Some(badge), lines: vec![written, acknowledged], style });
        self.regions = self.regions.set(write.region, true);
        self.winners.extend((style == Style::Lasts).then_some(write.version.dot));
    }
}

pub(super) fn is_booking(write: &Write) -> bool {
    keys::is_seat(write.key) && matches!(write.version.content, Content::Value(_))
}

/// The wordings of a wait.
pub(super) fn after(frame: &Frame<'_>, key: &str, us: u64) -> Vec<String> {
    vec![frame.lasting(key, us), frame.lasting("after", us)]
}

/// The sentence on what a write waits for.
pub(super) fn rule(frame: &Frame<'_>) -> String {
    frame.word(match frame.mode() {
        Mode::MultiActive => "rule.alone",
        Mode::Strong => "rule.strong",
        Mode::OneWriter => "rule.writer",
        Mode::HomeRegion => "rule.home",
    })
}

/// Two copies that have received the same writes and still differ. Only a broken rule causes them.
fn divergence(frame: &Frame<'_>) -> Option<Finding> {
    if frame.run.fallen() == 0 {
        return None;
    }
    let is_drained = frame.mode() == Mode::MultiActive && frame.checks.ledger.longest_lag(frame.now_us).is_none();
    frame.latest_writes().find_map(|&Write { key, region, .. }| {
        let copy = |region: u8| Some((region, frame.checks.saved(region).get(&key)?));
        let own = copy(region)?;
        let mut copies = frame.config.regions().iter().filter_map(copy);
        let other = copies.find(|(_, it)| (is_drained || it.seen == own.1.seen) && it.versions != own.1.versions)?;
        let mut finding = Finding::on_key(frame, "differ", key, frame.word("differ.why"));
        for (region, object) in [own, other] {
            finding.tiles.push(Tile::figure(values::texts(frame, key, object).join(" | "), frame.naming("in", region)));
            finding.regions = finding.regions.set(region, true);
        }
        Some(Finding { is_divergence: true, ..finding })
    })
}

/// The latest loss. Every run with a lost write has this finding, so the later kinds may say that none is lost.
fn loss(frame: &Frame<'_>) -> Option<Finding> {
    let lost = frame.latest_lost().next()?;
    let finding = match lost.fate {
        Fate::Discarded { winner } | Fate::Overwritten { winner } => conflict(frame, lost, frame.checks.ledger.get(winner)),
        _ => stranded(frame)?,
    };
    Some(Finding { lost: Some(lost.clone()), ..finding })
}

fn conflict(frame: &Frame<'_>, lost: &Write, winner: &Write) -> Finding {
    let older_wins = winner.written_us < lost.written_us;
    let remark = match (older_wins, winner.acknowledged) {
        (true, _) => frame.lasting("conflict.older", lost.written_us - winner.written_us),
        (_, Some(_)) => frame.word("conflict.both"),
        (_, None) => frame.word("conflict.later"),
    };
    let mut finding = Finding::on_key(frame, "conflict", lost.key, remark);
    finding.add(frame, lost, Style::Lost, "lost");
    finding.add(frame, winner, Style::Lasts, "wins");
    for (tile, write) in finding.tiles.iter_mut().zip([lost, winner]).filter(|_| older_wins) {
        tile.lines[1] = timestamp(frame, write);
    }
    finding
}

/// The wordings of a write's timestamp, with its distance from the true time.
fn timestamp(frame: &Frame<'_>, write: &Write) -> Vec<String> {
    let wall_us = write.version.stamp.wall_us;
    let time = format!("{}{}", if wall_us < 0 { "-" } else { "" }, frame.time(wall_us.unsigned_abs()));
    let plain = frame.say("timestamp", &[("time", &time)]);
    // Both times are shown in whole milliseconds, and the offset must be their difference.
    let offset_us = (wall_us / 1_000 - (write.written_us / MS).cast_signed()).saturating_mul(1_000);
    let offset = (offset_us != 0).then(|| format!("{plain} ({})", render::signed_duration(frame.options.lang, offset_us)));
    offset.into_iter().chain([plain]).collect()
}

/// The acknowledged writes that were lost with the latest old writer or lost disk.
fn stranded(frame: &Frame<'_>) -> Option<Finding> {
    let rpo = frame.checks.ledger.stranded_span(frame.now_us)?;
    let count = rpo.writes.waiting;
    let is_meant =
        |write: &&Write| write.fate == Fate::Stranded && Some(write.version.dot.actor) == frame.checks.ledger.last_stranded;
    let mut writes: Vec<&Write> = frame.latest_lost().filter(is_meant).take(LISTED.min(count as usize)).collect();
    writes.reverse();
    let remark = if frame.has_lost_disk(rpo.region) { "gone.disk" } else { "gone.failover" };
    let title = frame.numbered("gone", count);
    Some(Finding { title, remark: frame.naming(remark, rpo.region), ..listing(frame, rpo.region, &writes, count) })
}

/// A finding with a tile for each of some lost writes, which are among `count` in all.
fn listing(frame: &Frame<'_>, region: u8, writes: &[&Write], count: u64) -> Finding {
    let tile = |write: &&Write| {
        let value = format!("{} = {}", keys::name(write.key), frame.short_value(write.key, &write.version));
        let badge = Some(state::badge(frame.word("lost"), FAULT));
        Tile { badge, style: Style::Lost, ..Tile::figure(value, frame.time(write.written_us)) }
    };
    let mut tiles: Vec<Tile> = writes.iter().map(tile).collect();
    let room = tiles::room(frame.options).clamp(2, LISTED - 1);
    if count > room as u64 {
        tiles.drain(..tiles.len().saturating_sub(room - 1));
        let earlier = Tile::figure(format!("+{}", count - tiles.len() as u64), frame.word("earlier"));
        tiles.insert(0, Tile { style: Style::Faint, ..earlier });
    }
    Finding {
        tiles,
        keys: writes.iter().rev().map(|write| write.key).collect(),
        regions: Regions::only(region),
        ..Finding::default()
    }
}

fn siblings(frame: &Frame<'_>) -> Option<Finding> {
    let (key, object) = frame.latest_writes().find_map(|write| {
        Some((write.key, frame.checks.saved(write.region).get(&write.key).filter(|object| object.has_conflict())?))
    })?;
    let mut finding = Finding::on_key(frame, "conflict", key, frame.numbered("conflict.siblings", object.versions.len() as u64));
    for number in object.versions.iter().filter_map(|version| frame.checks.ledger.find(key, version.dot)).take(3) {
        finding.add(frame, frame.checks.ledger.get(number), Style::Lasts, "kept");
    }
    Some(finding)
}

/// The latest outage: its length, and the writes that it has kept apart.
fn outage(frame: &Frame<'_>) -> Option<Finding> {
    let (ledger, outage) = (&frame.checks.ledger, frame.checks.outages.latest_failure()?);
    let (region, end_us) = (outage.region, outage.until_us.unwrap_or(frame.now_us));
    let peers = frame.config.regions().set(region, false);
    let length = Tile::figure(frame.duration(end_us - outage.since_us), frame.word("outage.length"));
    let counted = |key, n: u64| Tile {
        style: if n == 0 { Style::Zero } else { Style::Plain },
        ..Tile::figure(render::count(frame.lang(), n), frame.numbered(key, n))
    };
    let inward = || peers.iter().map(|peer| ledger.lag(peer, region, frame.now_us));
    let (title, remark, mut tiles) = if outage.until_us.is_none() {
        let only_there = counted("outage.only-there", ledger.only_in(region, frame.now_us).waiting);
        let missed = counted("outage.missed", inward().map(|lag| lag.waiting).sum());
        let title = if frame.works(region) { "outage.cut-off" } else { "outage.down" };
        (title, "none-lost", vec![length, only_there, missed])
    } else {
        let latest = (0..ledger.writes().len() as u32).rev().map(|number| ledger.get(number));
        let during = latest.take_while(|write| write.written_us >= outage.since_us).filter(|write| write.written_us <= end_us);
        let (all, open) = during
            .filter(|write| write.fate != Fate::Stranded)
            .fold((0, 0), |(all, open), write| (all + 1, open + u64::from(write.reached != frame.config.regions())));
        let (remark, writes) = match open {
            0 => ("outage.caught-up", counted("outage.meanwhile", all)),
            _ => ("outage.catching-up", counted("outage.open", open)),
        };
        ("outage.back", remark, vec![length, writes])
    };
    tiles.extend(answers::read_since(frame, outage.since_us));
    Some(Finding {
        title: frame.naming(title, region),
        remark: frame.word(remark),
        tiles,
        regions: Regions::only(region),
        ..Finding::default()
    })
}

/// A change of the writer that has lost nothing.
fn new_writer(frame: &Frame<'_>) -> Option<Finding> {
    let writer = frame.writer().filter(|writer| frame.core(*writer).is_some_and(|core| core.assignment().epoch > 1))?;
    let (title, remark) = (frame.naming("new-writer", writer), frame.word("none-lost"));
    Some(Finding { title, remark, ..latest_write(frame).unwrap_or_default() })
}

/// The latest write, beside a write to the same key from another region that it has not met yet.
fn latest_write(frame: &Frame<'_>) -> Option<Finding> {
    let write = frame.latest_writes().find(|write| write.acknowledged.is_some())?;
    let is_rival = |other: &&Write| {
        other.key == write.key
            && other.region != write.region
            && other.fate == Fate::Current
            && !other.reached.has(write.region)
            && !write.reached.has(other.region)
    };
    let rival = frame.latest_writes().find(is_rival).filter(|_| frame.mode() == Mode::MultiActive);
    let title = if rival.is_some() { "rivals" } else { "latest" };
    let mut finding = Finding::on_key(frame, title, write.key, rule(frame));
    for write in rival.into_iter().chain([write]) {
        finding.add(frame, write, Style::Lasts, if is_booking(write) { "booked" } else { "stored" });
    }
    finding.tiles.extend(answers::read_since(frame, write.written_us));
    // Under load the latest key changes all the time, and the cards should not follow it.
    Some(Finding { tiles: finding.tiles, title: finding.title, remark: finding.remark, ..Finding::default() })
}
