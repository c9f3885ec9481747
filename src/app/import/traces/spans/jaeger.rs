//! The fields of a Jaeger span: as its UI and its stores write them, and in the JSON of its protobuf and Thrift models.

use super::fields::{Read, array, object, plain, skip, value};
use super::otlp::service;
use super::{Span, Tags, common};
use crate::time::Unit;
use netsplit_base::json_reader::Json;
use std::collections::HashMap;

/// Reads a span; `None` for a store's other documents.
pub(super) fn read(mut span: Span, json: &mut Json<'_>) -> Read<Option<Span>> {
    common::read(&mut span, json, Unit::US, &mut |span, json, key| {
        match key {
            "processid" => span.process = value(json)?,
            "tags" if json.peek() == Some(b'[') => array(json, &mut |json| tag(json, &mut span.tags))?,
            // Elasticsearch gets an @ for each dot in a key.
            "tags" | "tag" => {
                object(json, &mut |json, key| value(json).map(|value| span.tags.add(&key.replace('@', "."), &value)))?
            }
            _ => return Ok(false),
        }
        Ok(true)
    })?;
    span.kind = span.tags.get("span.kind").unwrap_or_default().to_owned();
    span.duration_us.get_or_insert(0);
    Ok((!span.id.is_empty() || span.start_us.is_some()).then_some(span))
}

/// Reads a tag. Protobuf has a member for each type, such as `vStr`, and writes either all zero values or none.
fn tag(json: &mut Json<'_>, into: &mut Tags) -> Read<()> {
    let (mut name, mut content, mut zero) = (String::new(), None, "");
    object(json, &mut |json, key| {
        let value = value(json)?;
        match (&*plain(key), &*value) {
            ("key", _) => name = value,
            ("vtype" | "valuetype", "BOOL" | "bool" | "1") => zero = "false",
            ("vtype" | "valuetype", "INT64" | "int64" | "FLOAT64" | "float64" | "LONG" | "DOUBLE" | "2" | "3") => zero = "0",
            ("vtype" | "valuetype", _) | (_, "") => {}
            ("value" | "vstr" | "valuestring", _) => content = Some(value),
            (key, written) if key.starts_with('v') && !matches!(written, "0" | "0.0" | "false") => content = Some(value),
            _ => {}
        }
        Ok(())
    })?;
    into.add(&name, content.as_deref().unwrap_or(zero));
    Ok(())
}

/// Reads a trace's service names by process id: an object, or protobuf's array of pairs.
pub(super) fn processes(json: &mut Json<'_>) -> Read<HashMap<String, String>> {
    let mut services = HashMap::new();
    if json.peek() == Some(b'{') {
        object(json, &mut |json, id| service(json).map(|service| _ = services.insert(id.to_owned(), service)))?;
        return Ok(services);
    }
    array(json, &mut |json| {
        let (mut id, mut name) = (String::new(), None);
        object(json, &mut |json, key| match &*plain(key) {
            "processid" => value(json).map(|value| id = value),
            "process" => service(json).map(|service| name = Some(service)),
            _ => skip(json),
        })?;
        services.extend(name.map(|name| (id, name)));
        Ok(())
    })?;
    Ok(services)
}
