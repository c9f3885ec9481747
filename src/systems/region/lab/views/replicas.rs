//! The Replicas view: under each key, the copy of every region, in the store's table.

use super::frame::Frame;
use crate::checks::ledger::{Fate, Write};
use netsplit_base::sorted;
use netsplit_contract::keys;
use netsplit_drawing::frame::ViewFrame;
use netsplit_router::core::config::Regions;
use netsplit_store::core::ap::{Content, Object, Version};
use netsplit_store::views::replicas;
use netsplit_store::views::table::{Holder, Key, Value};
use netsplit_toolkit::{Axis, Tab, View, ViewInput};
use netsplit_words as words;
use std::ops::Range;

/// The view.
pub(crate) const VIEW: View =
    View { id: "copies", tab: Tab::First, axis: Axis::Positions, draw: |input| replicas::draw(input, &keys(input)) };

/// The mark of an acknowledged write that is lost.
const LOST: &str = "lost";

/// The visible rows and the number of all rows.
pub(crate) fn rows(input: &ViewInput<'_>) -> Option<(Range<usize>, usize)> {
    Some(replicas::visible_rows(input, &keys(input)))
}

fn keys(input: &ViewInput<'_>) -> Vec<Key> {
    let Some(frame) = &Frame::new(input) else { return Vec::new() };
    let stored = frame.config.regions().iter().flat_map(|region| frame.checks.saved(region).keys().copied());
    let mut keys: Vec<u64> = stored.chain(frame.latest_lost().map(|write| write.key)).map(u64::from).collect();
    sorted::sort(&mut keys);
    keys.dedup();
    keys.into_iter().map(|key| copies(frame, key as u32)).collect()
}

fn copies(frame: &Frame<'_>, key: u32) -> Key {
    let copy = |region: u8| frame.checks.saved(region).get(&key);
    let holder = |region: u8| {
        let values = values(frame, region, key, &copy(region).cloned().unwrap_or_default());
        Holder { node: frame.config.node(region), values }
    };
    let versions = |region: u8| copy(region).map_or(&[][..], |object| &object.versions);
    let agreed = frame.config.regions().iter().all(|region| versions(region) == versions(0));
    Key { name: keys::name(key), agreed, holders: frame.config.regions().iter().map(holder).collect() }
}

/// The values of a copy, and then the region's latest lost write to the key unless the copy still has it.
fn values(frame: &Frame<'_>, region: u8, key: u32, object: &Object) -> Vec<Value> {
    let ledger = &frame.checks.ledger;
    let stale =
        ledger.missing(key, object).any(|write| matches!(write.fate, Fate::Current | Fate::Superseded)).then_some("stale");
    let register = |version: &Version| {
        let write = ledger.get(ledger.find(key, version.dot)?);
        let is_alone = write.reached == Regions::only(region) && frame.config.region_count() > 1;
        let mark = if write.is_lost() { Some(LOST) } else { is_alone.then_some("only-here").or(stale) };
        Some(Value { sibling: object.has_conflict(), ..value(frame, write, mark) })
    };
    let merged = |text| Value { text, about: stale.map(|key| frame.word(key)).unwrap_or_default(), ..Value::default() };
    let mut values: Vec<Value> = if object.versions.iter().all(Version::is_register) {
        object.versions.iter().filter_map(register).collect()
    } else {
        object.texts().into_iter().map(merged).collect()
    };
    let lost = frame.latest_lost().find(|write| write.key == key && write.region == region);
    values.extend(lost.filter(|write| !object.has(write.version.dot)).map(|write| value(frame, write, Some(LOST))));
    values
}

/// A write with its origin, after a mark such as `stale`.
fn value(frame: &Frame<'_>, write: &Write, mark: Option<&str>) -> Value {
    let text = match write.version.content {
        Content::Deleted => words::word(frame.lang(), "store.replicas.tombstone").to_owned(),
        _ => frame.value(write.key, &write.version),
    };
    let origin = frame.say("origin", &[("region", &frame.region_name(write.region)), ("time", &frame.time(write.written_us))]);
    let about = mark.map_or_else(String::new, |key| format!("{}, ", frame.word(key))) + &origin;
    Value { text, about, deleted: mark == Some(LOST), ..Value::default() }
}
