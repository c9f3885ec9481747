//! The copies between AP replicas, and the round trips of a CP write between regions.

use super::Frame;
use super::bands::{Writers, is_set};
use super::record::{Request, Transfer, is_same, writes};
use crate::core::ap::Object;
use crate::core::config::Mode;
use crate::core::cp::Body;
use crate::journal::copies::{Content, Value};
use netsplit_base::NodeId;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::lanes::chart::{Arrow, ArrowEnd, ArrowKind};
use netsplit_drawing::scene::Role;
use std::sync::Arc;

/// Only this many of the newest copies are drawn.
const COPIES_MAX: usize = 40;

impl<'a> Frame<'a> {
    pub(super) fn arrows(&self) -> Vec<Arrow> {
        match self.config().mode {
            Mode::Ap => self.copies(),
            Mode::Cp => self.last_write().filter(|_| self.has_regions()).map(|write| self.round_trips(write)).unwrap_or_default(),
        }
    }

    pub(super) fn last_write(&self) -> Option<&Request<'a>> {
        self.record.requests.iter().rfind(|request| request.is_write())
    }

    fn arrow(&self, transfer: &Transfer<'_>, [from, to]: [NodeId; 2], hue: Role) -> Option<Arrow> {
        let arrow = Arrow::new((self.lane_of(from)?, transfer.sent_us), (self.lane_of(to)?, transfer.end_us), hue);
        Some(Arrow {
            end: if transfer.is_lost { ArrowEnd::Lost } else { ArrowEnd::Arrives },
            message: Some(transfer.id),
            ..arrow
        })
    }

    /// Whether a replica has sent a copy that changed another one.
    pub(super) fn has_passed_news(&self, replica: NodeId) -> bool {
        let own = self.record.transfers.iter().filter(|it| it.from == replica && it.is_delivered && it.request().is_none());
        own.map(|transfer| self.record.around(transfer.to, transfer.end_us)).any(|[before, after]| !is_same(before, after))
    }

    /// The copies that differ from their receivers'. Of those that fail in the same way on one link, only the first is drawn.
    fn copies(&self) -> Vec<Arrow> {
        let mut drawn: Vec<(Arrow, Value)> = Vec::new();
        for transfer in &self.record.transfers {
            let Content::Copy(object) = transfer.content else { continue };
            let (value, [before, after]) = (Value::Ap(object.clone()), self.record.around(transfer.to, transfer.end_us));
            let writers = self.new_writers(object, before);
            let hue = self.hue_of_writers(writers);
            let is_routine = self.is_calm && writers == Writers::None && self.last_write().is_some();
            if is_routine || is_same(Some(&value), before) {
                continue;
            }
            let Some(mut arrow) = self.arrow(transfer, [transfer.from, transfer.to], hue) else { continue };
            if transfer.is_delivered {
                self.explain(&mut arrow, &value, before, after);
            }
            if drawn.iter().rev().take(COPIES_MAX).any(|(other, _)| (&other.label, other.hue) == (&arrow.label, arrow.hue)) {
                arrow.label.clear();
            }
            let is_repeated = |(other, carried): &(Arrow, Value)| {
                (other.from.0, other.to.0, other.end) == (arrow.from.0, arrow.to.0, arrow.end)
                    && is_same(Some(carried), Some(&value))
            };
            if arrow.end == ArrowEnd::Arrives || !drawn.iter().rev().take(COPIES_MAX).any(is_repeated) {
                drawn.push((arrow, value));
            }
        }
        drawn.drain(drawn.len().saturating_sub(COPIES_MAX)..).map(|(arrow, _)| arrow).collect()
    }

    /// The clients whose writes a copy brings to a replica that holds `before`. They decide the hue of the copy's arrow. If the
    /// copy has siblings, only the versions that the replica lacks count.
    fn new_writers(&self, object: &Object, before: Option<&Value>) -> Writers {
        let known = if object.has_conflict() { writes(before) } else { Vec::new() };
        let versions = object.versions.iter().filter(|version| !known.contains(&version.op)).cloned().collect();
        self.writers(&Value::Ap(Arc::new(Object { versions, ..Object::default() })))
    }

    /// Says what the receiver made of a copy, unless it simply took a newer value.
    fn explain(&self, arrow: &mut Arrow, carried: &Value, before: Option<&Value>, after: Option<&Value>) {
        let latest = |value: Option<&Value>| Some(value?.ap()?.latest());
        let (ours, kept) = (writes(before), writes(after));
        let key = if is_same(before, after) {
            arrow.end = ArrowEnd::Discarded;
            match self.resolves_by_clock() {
                true if latest(Some(carried)) < latest(before) => "lower",
                true if latest(Some(carried)) == latest(before) => "equal",
                _ => "ignored",
            }
        } else if ours.iter().any(|write| self.is_dropped(*write) && !kept.contains(write)) {
            match self.resolves_by_clock() {
                true if is_set(carried) => "replaces-cart",
                true if latest(after) > latest(before) => "higher",
                _ => "replaces",
            }
        } else if after.and_then(Value::ap).is_some_and(|object| object.has_conflict()) {
            "siblings"
        } else if !is_same(Some(carried), after) || (kept.len() > ours.len() && self.writers(carried) == Writers::Several) {
            "merged"
        } else {
            return;
        };
        arrow.label = self.word(key);
        arrow.short = self.short_word(key);
    }

    /// The number of phases that a CP request has begun. A retry within a phase is none.
    pub(super) fn phases(&self, request: &Request<'_>) -> u64 {
        let own = self.record.transfers.iter().filter(|it| it.request() == Some(request.id()) && it.from == request.id().client);
        let mut phases: Vec<bool> = own.map(is_update).collect();
        phases.dedup();
        phases.len() as u64
    }

    /// The messages between a client's region and the others, except repeated ones and those that came too late to count.
    fn round_trips(&self, write: &Request<'_>) -> Vec<Arrow> {
        let client = write.id().client;
        let own = self.record.transfers.iter().filter(|it| it.request() == Some(write.id()) && it.replica() != write.replica);
        let updates_from_us = own.clone().find(|transfer| is_update(transfer)).map(|transfer| transfer.sent_us);
        let mut arrows: Vec<Arrow> = Vec::new();
        for (index, transfer) in own.clone().enumerate() {
            let peers = |it: &&Transfer<'_>| it.replica() == transfer.replica() && is_update(it) == is_update(transfer);
            let end_of_phase = updates_from_us.filter(|_| !is_update(transfer)).or(write.response().and(write.returned_us()));
            let is_in_time =
                |end_us| own.clone().filter(peers).any(|it| it.to == client && it.is_delivered && it.end_us <= end_us);
            let is_repeated =
                own.clone().take(index).filter(peers).any(|it| it.to == transfer.to && it.is_lost == transfer.is_lost);
            let ends = [transfer.from, transfer.to].map(|node| if node == client { write.replica } else { node });
            let arrow =
                self.arrow(transfer, ends, self.hue(write.id())).filter(|_| !is_repeated && end_of_phase.is_none_or(is_in_time));
            let Some(mut arrow) = arrow else { continue };
            let label = self.word(if is_update(transfer) { "update" } else { "query" });
            if transfer.to == client {
                arrow.kind = ArrowKind::Reply;
            } else if !transfer.is_lost && arrows.iter().all(|other| other.label != label) {
                arrow.label = label;
            }
            arrows.push(arrow);
        }
        arrows
    }
}

/// Whether a CP message belongs to the second phase.
fn is_update(transfer: &Transfer<'_>) -> bool {
    matches!(transfer.content, Content::Phase(_, Body::Update(_) | Body::UpdateOk))
}
