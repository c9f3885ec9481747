//! The bracket and the card: the wait of the last write in a calm run, and otherwise what remains of the writes.

use super::Frame;
use super::bands::{Writers, is_set};
use super::record::{Request, is_same, writes};
use crate::core::ap::{Content, Ring};
use crate::core::config::Mode;
use crate::journal::copies::{Value, held};
use netsplit_base::NodeId;
use netsplit_contract::inspect::Status;
use netsplit_contract::keys;
use netsplit_drawing::figure::Figure;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::lanes::chart::Bracket;
use netsplit_toolkit::lanes;
use netsplit_words as words;

impl Frame<'_> {
    pub(super) fn bracket(&self) -> Option<Bracket> {
        match self.config().mode {
            Mode::Cp => self.wait(self.last_write().filter(|write| self.is_calm || write.response().is_none())?),
            Mode::Ap => self.concurrent_writes().or_else(|| self.lag(self.last_write().filter(|_| self.is_calm)?)),
        }
    }

    /// The time between the last two writes, if the second one's replica did not have the first.
    fn concurrent_writes(&self) -> Option<Bracket> {
        let mut all = self.record.requests.iter().rev().filter(|request| request.is_write() && !request.is_lost);
        let (later, earlier) = (all.next()?, all.next()?);
        let [before, _] = self.record.around(later.replica, later.at_us);
        if later.replica == earlier.replica || later.at_us <= earlier.at_us || writes(before).contains(&earlier.id()) {
            return None;
        }
        let [(verb, second), (other_verb, first)] = [later, earlier].map(|request| self.describe_write(request));
        let key =
            if verb == other_verb && matches!(verb, "write" | "add") { format!("after.{verb}") } else { "apart".to_owned() };
        let [from, to] = [earlier, later].map(|request| Some((self.lane_of(request.replica)?, request.at_us)));
        Some(lanes::bracket(self, &key, &[("second", &second), ("first", &first)], from?, to?))
    }

    /// The time until all home replicas had a write, including those without a lane.
    fn lag(&self, write: &Request<'_>) -> Option<Bracket> {
        let arrival = |replica: NodeId| {
            let copies = &self.record.copies[replica.index()];
            Some((replica, copies.iter().find(|(.., held)| writes(held.value.as_ref()).contains(&write.id()))?.0))
        };
        let arrivals: Option<Vec<(NodeId, u64)>> = Ring::new(self.config()).homes(self.record.key).map(arrival).collect();
        let (last, at_us) = arrivals?.into_iter().max_by_key(|(replica, at_us)| (*at_us, self.lane_of(*replica)))?;
        let lane = self.lane_of(write.replica).filter(|_| at_us >= write.at_us)?;
        Some(lanes::bracket(self, "lag", &[], (lane, write.at_us), (self.lane_of(last).unwrap_or(lane), at_us)))
    }

    fn wait(&self, write: &Request<'_>) -> Option<Bracket> {
        let (lane, rounds) = (self.lane_of(write.replica)?, self.phases(write));
        let until_us = write.returned_us().unwrap_or(self.input.now_us as u64);
        let text = match write.response() {
            Some(_) if write.at_us >= self.record.span_us.0 => self.numbered("round-trips", rounds),
            _ => self.say("waits", &[("time", &self.duration(until_us.saturating_sub(write.at_us)))]),
        };
        Some(Bracket { from: (lane, write.at_us), to: (lane, until_us), texts: vec![text] })
    }

    pub(super) fn card(&self) -> Option<Figure> {
        let mut card = match self.last_write().filter(|_| self.is_calm) {
            Some(write) => self.wait_card(write),
            None => self.value_card()?,
        };
        let run = self.input.run;
        let verdicts = if run.violation_count() > 0 && !card.is_violated { run.verdicts() } else { Vec::new() };
        let violated = verdicts.iter().filter(|verdict| verdict.status == Status::Violated);
        if let Some(verdict) = violated.rev().max_by_key(|verdict| verdict.evidence.as_ref().map(|evidence| evidence.at_us)) {
            (card.finding, card.is_violated) = (words::violated_properties(self.lang(), &[verdict.property]), true);
        }
        Some(card)
    }

    fn stale_reads(&self) -> u64 {
        self.record.requests.iter().filter(|request| self.live.checks().reads().is_stale(request.id())).count() as u64
    }

    fn wait_card(&self, write: &Request<'_>) -> Figure {
        let until_us = write.returned_us().unwrap_or(self.input.now_us as u64);
        let finding = match self.stale_reads() {
            0 if write.returned_us().is_none() => words::word(self.lang(), "result.pending").to_owned(),
            0 => String::new(),
            stale => self.numbered("stale-reads", stale),
        };
        let title = self.say("wait-of", &[("client", &self.name(write.id().client))]);
        Figure { title, value: self.duration(until_us.saturating_sub(write.operation.invoked.0)), finding, ..Figure::default() }
    }

    /// The different values that the replicas hold at the cursor.
    fn present_values(&self) -> Vec<Value> {
        let mut values: Vec<Value> = Vec::new();
        for replica in (0..self.config().replicas).map(NodeId) {
            let value = held(self.live.world().core(replica), self.record.key).value;
            values.extend(value.filter(|value| !values.iter().any(|other| is_same(Some(value), Some(other)))));
        }
        values
    }

    fn value_card(&self) -> Option<Figure> {
        let (values, key) = (self.present_values(), keys::name(self.record.key));
        let mut texts: Vec<String> = values.iter().map(|value| self.value_text(value)).collect();
        texts.dedup();
        let object = values.first()?.ap();
        let title = match object.map(|object| object.contents()).as_deref() {
            Some([Content::Set(items)]) if texts.len() == 1 => self.numbered("cart-with", items.len() as u64),
            _ if is_set(&values[0]) => self.word("cart"),
            _ => self.say("value-of", &[("key", &key)]),
        };
        let [value] = &texts[..] else {
            let value = self.numbered("versions", texts.len() as u64);
            return Some(Figure { title, value, finding: self.word("differ"), ..Figure::default() });
        };
        let card = Figure { title, value: value.clone(), ..Figure::default() };
        let is_lost = |request: &&Request<'_>| self.is_dropped(request.id()) && !writes(values.first()).contains(&request.id());
        Some(match (self.record.requests.iter().rfind(is_lost), self.stale_reads()) {
            (Some(lost), _) => {
                let (verb, struck) = self.describe_write(lost);
                let finding = self.word(if lost.response().is_some() { "acknowledged-lost" } else { "write-lost" });
                Figure {
                    struck: if matches!(verb, "write" | "add") { struck } else { String::new() },
                    finding,
                    is_violated: true,
                    ..card
                }
            }
            (None, 0) if object.is_some_and(|object| object.has_conflict()) => {
                Figure { finding: self.numbered("kept", object.map_or(0, |object| object.sibling_texts().len() as u64)), ..card }
            }
            (None, 0) if self.record.requests.iter().any(Request::is_write) && self.writers(&values[0]) == Writers::Several => {
                Figure { finding: self.word("all-merged"), ..card }
            }
            (None, 0) => card,
            (None, stale) => Figure { finding: self.numbered("stale-reads", stale), is_violated: true, ..card },
        })
    }
}
