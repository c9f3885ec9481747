//! A request and its result in words.

use super::frame::{Frame, Request};
use crate::Store;
use crate::core::request::{Op, Response};
use crate::requests::as_heeded;
use netsplit_contract::keys;
use netsplit_contract::system::System;
use netsplit_drawing::frame::ViewFrame;
use netsplit_node::Outcome;
use netsplit_words::{self as words, render};

/// The request in words, longest first: `write x = 2`.
pub(super) fn request(frame: &Frame<'_>, request: &Request<'_>) -> Vec<String> {
    let asked = as_heeded(frame.config(), request.operation.request);
    let typed = Store::request_text(&asked);
    let long = match asked.op {
        Op::Get if asked.quorum.is_none() => frame.say("get", &[("key", &keys::name(asked.key))]),
        Op::Put(value) if asked.quorum.is_none() => {
            frame.say("put", &[("key", &keys::name(asked.key)), ("value", &value.to_string())])
        }
        _ => words::operations::request(frame.lang(), frame.input.names.system, &typed),
    };
    if let Some(at_us) = request.outdated_us {
        let ago = words::stage::ago(frame.lang(), at_us, frame.input.now_us as u64);
        return vec![format!("{long}, {ago}"), ago, typed];
    }
    // Between continents, the wait is the point.
    let waited_us = request.operation.returned.as_ref().map(|(at_us, ..)| at_us - request.operation.invoked.0);
    let timed = waited_us.filter(|_| frame.run.world().deployment().continents).map(|us| frame.duration(us));
    let timed = timed.into_iter().flat_map(|time| [format!("{long}: {time}"), format!("{}: {time}", asked.op.verb())]);
    timed.chain([long.clone(), typed, asked.op.verb().to_owned()]).collect()
}

/// The outcome in a word or two, for a request that returned no value.
pub(super) fn outcome(frame: &Frame<'_>, request: &Request<'_>) -> String {
    let key = match &request.operation.returned {
        None => "result.pending",
        Some((.., Outcome::Ok(Response::Done))) => "result.ok",
        Some((.., Outcome::Ok(Response::OtherType))) => "result.other-type",
        Some((.., Outcome::Ok(_))) => "result.nothing",
        Some((.., Outcome::Unknown)) => "store.cluster.unknown",
        // Only a request that the CP store does not support fails at once.
        Some((at_us, ..)) if *at_us == request.operation.invoked.0 => "result.unsupported",
        Some(_) => "store.result.fail",
    };
    render::capital(words::word(frame.lang(), key).to_owned())
}

/// The word for a stale read or a lost write.
pub(super) fn harm(frame: &Frame<'_>, request: &Request<'_>) -> Option<String> {
    let (checks, op) = (frame.run.checks(), request.operation.op);
    let is_lost = request.response().is_some() && Store::is_lost(checks, op);
    (is_lost || Store::is_stale(checks, op)).then(|| frame.word(if is_lost { "lost" } else { "stale" }))
}

/// `Returns 4`, or else the outcome.
pub(super) fn result(frame: &Frame<'_>, request: &Request<'_>) -> String {
    let values = Vec::from_iter(frame.result(request).into_iter().map(|value| value.text));
    if values.is_empty() { outcome(frame, request) } else { frame.say("returns", &[("value", &values.join(" | "))]) }
}

/// The request in a sentence for screen readers.
pub(super) fn sentence(frame: &Frame<'_>, request: &Request<'_>) -> String {
    let values = Vec::from_iter(frame.result(request).into_iter().map(|value| value.text));
    let result = if values.is_empty() { outcome(frame, request) } else { values.join(", ") };
    let result = Vec::from_iter([result].into_iter().chain(harm(frame, request))).join(", ");
    let replied = Vec::from_iter(request.replied.iter().map(|replica| frame.name(*replica))).join(", ");
    let args =
        [("client", frame.name(request.client)), ("request", self::request(frame, request).swap_remove(0)), ("result", result)];
    let args = [&args.each_ref().map(|(name, text)| (*name, text.as_str()))[..], &[("replicas", &replied)]].concat();
    render::capital(frame.say(if replied.is_empty() { "says" } else { "says.counted" }, &args))
}
