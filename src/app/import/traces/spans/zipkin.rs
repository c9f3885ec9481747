//! The fields of a Zipkin span, in versions 2 and 1 of its API.

use super::fields::{Read, array, object, skip, value, values};
use super::{Span, common};
use crate::time::Unit;
use netsplit_base::json_reader::Json;

/// The kinds of span in version 1, with the annotations for their start and end.
const SIDES: [(&str, &str, &str); 4] =
    [("client", "cs", "cr"), ("server", "sr", "ss"), ("producer", "ms", "ws"), ("consumer", "mr", "")];
/// The binary annotations whose endpoint is the remote client, server or broker.
const ADDRESSES: [&str; 3] = ["ca", "sa", "ma"];

/// A value with a time, or in version 1 a tag. Only version 1 gives it a service.
#[derive(Default)]
struct Annotation {
    key: String,
    value: String,
    at_us: Option<u64>,
    service: String,
}

/// Reads a record. In version 1, it can hold the spans of both a client and its server.
pub(super) fn read(mut span: Span, json: &mut Json<'_>) -> Read<Vec<Span>> {
    let (mut timed, mut binary, mut shared) = (Vec::new(), Vec::new(), false);
    common::read(&mut span, json, Unit::US, &mut |span, json, key| {
        match key {
            "kind" => span.kind = kind(&value(json)?),
            "shared" => shared = value(json)? == "true",
            "localendpoint" if json.peek() == Some(b'{') => span.service = endpoint(json)?,
            "localendpointservicename" => span.service = value(json)?,
            "remoteendpoint" => span.tags.add_given("peer.service", &endpoint(json)?),
            "tags" => object(json, &mut |json, key| value(json).map(|value| span.tags.add(key, &value)))?,
            "annotations" => timed = annotations(json)?,
            "binaryannotations" => binary = annotations(json)?,
            // Elasticsearch's index has this time even for a part of a span.
            "timestampmillis" => skip(json)?,
            _ => return Ok(false),
        }
        Ok(true)
    })?;
    if span.id.is_empty() {
        return Ok(Vec::new());
    }
    if shared && span.kind.is_empty() {
        span.kind = "server".to_owned();
    }
    annotate(&mut span, &timed, binary);
    let sides: Vec<Span> = SIDES.iter().filter_map(|marks| side(&span, &timed, *marks)).collect();
    Ok(if sides.is_empty() { vec![span] } else { sides })
}

/// The kind that is written as `SERVER`, or as protobuf's number.
fn kind(written: &str) -> String {
    let numbered = written.parse().ok().and_then(|number: usize| SIDES.get(number.checked_sub(1)?));
    numbered.map_or(written, |(kind, ..)| kind).to_ascii_lowercase()
}

/// Reads an endpoint's service name, or else its address.
fn endpoint(json: &mut Json<'_>) -> Read<String> {
    let names = values(json, ["serviceName", "service_name", "ipv4", "ipv6"])?;
    Ok(names.into_iter().find(|name| !name.is_empty()).unwrap_or_default())
}

fn annotations(json: &mut Json<'_>) -> Read<Vec<Annotation>> {
    let mut all = Vec::new();
    array(json, &mut |json| {
        let mut one = Annotation::default();
        object(json, &mut |json, key| match key {
            "key" => value(json).map(|key| one.key = key),
            "value" => value(json).map(|value| one.value = value),
            "timestamp" => value(json).map(|time| one.at_us = Unit::US.read(&time)),
            "endpoint" | "host" => endpoint(json).map(|service| one.service = service),
            _ => skip(json),
        })?;
        all.push(one);
        Ok(())
    })?;
    Ok(all)
}

/// Adds annotations as tags, and takes the service from them if the span has none.
fn annotate(span: &mut Span, timed: &[Annotation], binary: Vec<Annotation>) {
    let mut local = timed.iter().chain(&binary).filter(|each| !ADDRESSES.contains(&each.key.as_str()));
    if let Some(named) = local.find(|each| span.service.is_empty() && !each.service.is_empty()) {
        span.service.clone_from(&named.service);
    }
    span.tags.add_given("events", &timed.iter().map(|each| each.value.as_str()).collect::<Vec<_>>().join(", "));
    for Annotation { key, value, service, .. } in binary {
        if ADDRESSES.contains(&key.as_str()) { span.tags.add_given(&key, &service) } else { span.tags.add(&key, &value) }
    }
}

/// The span of one kind that a record of version 1 holds, if any.
fn side(record: &Span, timed: &[Annotation], (kind, first, last): (&str, &str, &str)) -> Option<Span> {
    let find = |mark: &str| timed.iter().find(|each| each.value == mark && !each.service.is_empty());
    let (start, end) = (find(first), find(last));
    // A client also writes `ws`, so that mark alone makes no producer.
    let service = start.or(end.filter(|_| kind != "producer"))?.service.clone();
    let start_us = start.and_then(|start| start.at_us);
    let duration_us = end.and_then(|end| end.at_us?.checked_sub(start_us?));
    Some(Span { kind: kind.to_owned(), service, start_us, duration_us, ..record.clone() })
}
