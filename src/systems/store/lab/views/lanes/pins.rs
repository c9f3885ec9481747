//! The requests at a replica, with their answers.

use super::Frame;
use super::bands::LaneBands;
use super::record::{Request, Transfer, writes};
use crate::core::config::Mode;
use crate::core::cp::Body;
use crate::core::request::{Op, Response};
use crate::journal::copies::Content;
use crate::show::response_text;
use netsplit_base::NodeId;
use netsplit_contract::keys;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::lanes::chart::{CONTEXT, Pin, PinKind};
use netsplit_drawing::scene::Role;
use netsplit_node::Outcome;
use netsplit_words::{self as words, operations, render};

impl Frame<'_> {
    pub(super) fn pins(&self, replica: NodeId, bands: &LaneBands) -> Vec<Pin> {
        let own = self.record.requests.iter().filter(|request| request.replica == replica);
        let pin = |request: &Request<'_>| {
            let pin = if request.is_write() { self.write_pin(request) } else { self.read_pin(request, bands) };
            // The way back to the client is no wait of interest.
            let is_prompt = !self.is_calm
                && request.response().is_some()
                && request.at_us > request.operation.invoked.0
                && self.is_prompt(request);
            let answered_us = if is_prompt { Some(request.at_us) } else { request.returned_us() };
            let kind = if request.is_lost { self.discarded("request-lost") } else { pin.kind.clone() };
            let is_context = request.is_write() && self.is_context(request.id());
            let pin =
                if is_context { Pin::new(request.at_us, kind, CONTEXT, pin.short) } else { Pin { answered_us, kind, ..pin } };
            Pin { message: request.message, event: request.operation.invoked.1, ..pin }
        };
        own.map(pin).collect()
    }

    /// Whether the answer took hardly longer than the request.
    fn is_prompt(&self, request: &Request<'_>) -> bool {
        request
            .returned_us()
            .is_some_and(|at_us| at_us.saturating_sub(request.at_us) < 2 * (request.at_us - request.operation.invoked.0))
    }

    /// The word for a kind of write, and the value that it writes, adds or removes.
    pub(super) fn describe_write(&self, request: &Request<'_>) -> (&'static str, String) {
        let element = |element: u64| operations::element(self.lang(), "store", &element.to_string()).to_owned();
        match request.operation.request.op {
            Op::Put(value) | Op::Resolve(value) => ("write", value.to_string()),
            Op::Assign(field, value) => ("write", format!("{field}: {value}")),
            Op::Add(amount) => ("add", amount.to_string()),
            Op::Insert(number) => ("add", element(number)),
            Op::Subtract(amount) => ("subtract", amount.to_string()),
            Op::Remove(number) => ("remove", element(number)),
            Op::Unassign(field) => ("remove", field.to_string()),
            _ => ("delete", keys::name(self.record.key)),
        }
    }

    /// The long and the short wording of a request.
    fn wordings(&self, request: &Request<'_>, verb: &str, value: &str) -> [String; 2] {
        let args = [("client", &*self.name(request.id().client)), ("value", value)];
        [verb.to_owned(), format!("{verb}.short")].map(|key| render::capital(self.say(&key, &args)))
    }

    fn write_pin(&self, request: &Request<'_>) -> Pin {
        let (verb, value) = self.describe_write(request);
        let [text, short] = self.wordings(request, verb, &value);
        let answer = match request.response().and(request.returned_us()) {
            Some(at_us) if self.is_calm => self.say("done-in", &[("time", &self.duration(at_us - request.operation.invoked.0))]),
            _ => self.outcome(request),
        };
        let kind = self.discard_reason(request).map_or(PinKind::Write, |key| self.discarded(key));
        Pin { short, answer, ..Pin::new(request.at_us, kind, self.hue(request.id()), text) }
    }

    fn discarded(&self, reason_key: &str) -> PinKind {
        PinKind::Discarded { reason: self.word(reason_key), short: self.short_word(reason_key) }
    }

    /// The reason for which a write that has arrived was never stored.
    fn discard_reason(&self, request: &Request<'_>) -> Option<&'static str> {
        if self.config().mode == Mode::Cp {
            let mut copies = self.record.copies.iter().flatten().filter_map(|(.., held)| held.value.as_ref()?.cp());
            let is_stored = copies.any(|tagged| tagged.value == request.value());
            let is_confirmation = |it: &Transfer<'_>| {
                it.is_delivered && matches!(it.content, Content::Phase(id, Body::UpdateOk) if *id == request.id())
            };
            return (!is_stored && self.record.transfers.iter().any(is_confirmation)).then_some("old-tag");
        }
        let is_handled = self.record.copies[request.replica.index()].iter().any(|(at_us, ..)| *at_us == request.at_us);
        let [_, after] = self.record.around(request.replica, request.at_us);
        (self.resolves_by_clock() && is_handled && after.is_some() && !writes(after).contains(&request.id())).then_some("lower")
    }

    /// A read has the hue of the value that it returns.
    fn read_pin(&self, request: &Request<'_>, bands: &LaneBands) -> Pin {
        let Some(response) = request.response() else {
            let [text, short] = self.wordings(request, "read", "");
            return Pin { short, answer: self.outcome(request), ..Pin::new(request.at_us, PinKind::Read, Role::Ink, text) };
        };
        let value = self.returned_text(response);
        let hue = bands.showing(response).map_or(Role::Ink, |band| band.hue);
        // After a lost write, the card says what the read has missed.
        let has_loss = self.record.requests.iter().any(|other| self.is_dropped(other.id()));
        let answer =
            if !has_loss && self.live.checks().reads().is_stale(request.id()) { self.word("stale") } else { String::new() };
        Pin { answer, ..Pin::new(request.at_us, PinKind::Read, hue, self.say("returns", &[("value", &value)])) }
    }

    /// The result of a read in the reader's language.
    fn returned_text(&self, response: &Response) -> String {
        let siblings = |values: &[u64]| values.iter().map(u64::to_string).collect::<Vec<_>>().join(", ");
        match response {
            Response::Values(values) | Response::Members(values) if values.is_empty() => self.word("no-value"),
            Response::Fields(fields) if fields.is_empty() => self.word("no-value"),
            Response::Values(values) => siblings(values),
            Response::ValuesAndTombstone(values) => siblings(values) + ", " + &self.word("deleted"),
            Response::Members(_) => self.cart_text(&format!("{{{}}}", response_text(response))),
            Response::OtherType => words::word(self.lang(), "result.other-type").to_owned(),
            Response::Done | Response::Sum(_) | Response::Fields(_) => response_text(response),
        }
    }

    fn outcome(&self, request: &Request<'_>) -> String {
        let key = match &request.operation.returned {
            None => "result.pending",
            Some((.., Outcome::Ok(_))) => "result.acknowledged",
            Some((.., Outcome::Fail)) => "store.result.fail",
            Some((.., Outcome::Unknown)) => "result.unknown",
        };
        words::word(self.lang(), key).to_owned()
    }
}
