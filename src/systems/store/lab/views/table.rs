//! What all replicas store, by key and in words. Both stores fill the same table.

use crate::Store;
use crate::core::ap::{self, Content, Object, Version};
use crate::core::config::Config;
use crate::core::cp::Tagged;
use netsplit_base::NodeId;
use netsplit_contract::keys;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::World;
use netsplit_toolkit::ViewInput;
use netsplit_words as words;
use std::collections::BTreeMap;

pub struct Key {
    pub name: String,
    /// Whether all replicas that the key belongs on have the same versions and have seen the same writes, and no stand-in has any.
    pub agreed: bool,
    pub holders: Vec<Holder>,
}

/// A server that the key belongs on, or that keeps a copy for another.
pub struct Holder {
    pub node: NodeId,
    pub values: Vec<Value>,
}

#[derive(Default, PartialEq)]
pub struct Value {
    pub text: String,
    /// Its version, and whether it is a sibling or a hint.
    pub about: String,
    /// Whether it is struck through.
    pub deleted: bool,
    pub sibling: bool,
    pub hint: bool,
}

/// The rows of the table of replicas: each stored key with every replica's values and hints, and whether they agree. `None` if
/// the run is not a store's.
pub(super) fn keys(input: &ViewInput<'_>) -> Option<Vec<Key>> {
    let world = CheckedWorld::<Store>::of(input.run)?.world();
    let config = world.deployment().config();
    let mut table = Table { replicas: config.replicas, rows: BTreeMap::new() };
    for node in (0..config.replicas).map(NodeId) {
        if let Some(replica) = world.core(node).cp_replica() {
            for (key, tagged) in replica.entries() {
                table.cell(key, node).push(tagged_value(input, tagged));
            }
        }
        if let Some(replica) = world.core(node).ap().and_then(ap::Node::replica) {
            for (key, object) in replica.objects() {
                table.cell(key, node).extend(values(input, config, object, None));
            }
            for (home, key, object) in replica.hints() {
                table.cell(key, node).extend(values(input, config, object, Some(home)));
            }
        }
    }
    let ring = ap::Ring::new(config);
    Some(table.rows.into_iter().map(|(key, holders)| compare_holders(world, &ring, key, holders)).collect())
}

/// The stored values, with a row for each key and a cell for each replica.
struct Table {
    replicas: u16,
    rows: BTreeMap<u32, Vec<Holder>>,
}

impl Table {
    /// A replica's values of a key. A new key gets a row of empty cells.
    fn cell(&mut self, key: u32, node: NodeId) -> &mut Vec<Value> {
        let empty_cells = (0..self.replicas).map(|n| Holder { node: NodeId(n), values: Vec::new() });
        let row = self.rows.entry(key).or_insert_with(|| empty_cells.collect());
        &mut row[node.index()].values
    }
}

/// A key's table row, with the replicas that the key belongs on or that have a copy of it. They do not count as agreed while a
/// stand-in still holds a copy.
fn compare_holders(world: &World<Store>, ring: &ap::Ring, key: u32, mut holders: Vec<Holder>) -> Key {
    // In the CP store, every key belongs on every replica.
    let is_home = |holder: &Holder| world.core(holder.node).ap().is_none() || ring.is_home(holder.node, key);
    holders.retain(|holder| is_home(holder) || !holder.values.is_empty());
    let agreed = holders.iter().all(is_home) && holders.windows(2).all(|pair| agree(world, key, &pair[0], &pair[1]));
    Key { name: keys::name(key), agreed, holders }
}

/// Whether two replicas have the same copy. Objects with equal values can still differ in the writes that they have seen.
fn agree(world: &World<Store>, key: u32, one: &Holder, other: &Holder) -> bool {
    one.values == other.values && object_at(world, one.node, key) == object_at(world, other.node, key)
}

fn object_at(world: &World<Store>, node: NodeId, key: u32) -> Option<&Object> {
    world.core(node).ap()?.replica()?.object(key)
}

fn name(input: &ViewInput<'_>, node: NodeId) -> String {
    words::node_name(input.options.lang, node, input.names.nodes)
}

/// A value, or a tombstone if there is no text.
fn value(input: &ViewInput<'_>, text: Option<String>, about: String) -> Value {
    let tombstone = || words::word(input.options.lang, "store.replicas.tombstone").to_owned();
    Value { deleted: text.is_none(), text: text.unwrap_or_else(tombstone), about, ..Value::default() }
}

/// A value of the CP store, with its tag.
fn tagged_value(input: &ViewInput<'_>, tagged: Tagged) -> Value {
    let n = tagged.tag.counter.to_string();
    let writer = name(input, tagged.tag.writer);
    let about = words::format(input.options.lang, "store.replicas.tag", &[("n", &n), ("node", &writer)]);
    value(input, tagged.value.map(|value| value.to_string()), about)
}

/// The entries of an object's table cell: one for each version of a register, then one for a counter, set or map, whose versions
/// merge. `home` is the replica that a hint is for.
fn values(input: &ViewInput<'_>, config: &Config, object: &Object, home: Option<NodeId>) -> Vec<Value> {
    let (registers, parts): (Vec<&Version>, Vec<&Version>) = object.versions.iter().partition(|version| version.is_register());
    let mut values = Vec::new();
    for &version in &registers {
        let origin = Origin { versions: &[version], is_sibling: registers.len() > 1, hint_for: home };
        values.push(versioned_value(input, config, &version.content, &origin));
    }
    let merged = Origin { versions: &parts, is_sibling: false, hint_for: home };
    for content in object.contents() {
        if !matches!(content, Content::Value(_)) {
            values.push(versioned_value(input, config, &content, &merged));
        }
    }
    values
}

/// Where a value of the AP store comes from.
struct Origin<'a> {
    versions: &'a [&'a Version],
    is_sibling: bool,
    hint_for: Option<NodeId>,
}

/// A value of the AP store, with a remark that lists its versions and says whether it is a hint or a sibling.
fn versioned_value(input: &ViewInput<'_>, config: &Config, content: &Content, origin: &Origin<'_>) -> Value {
    let lang = input.options.lang;
    let mut about = Vec::new();
    if let Some(home) = origin.hint_for {
        about.push(words::format(lang, "store.replicas.hint", &[("node", &name(input, home))]));
    }
    if origin.is_sibling {
        about.push(words::word(lang, "store.replicas.sibling").to_owned());
    }
    for version in origin.versions {
        about.push(version_text(input, config, version));
    }
    let text = match content {
        Content::Deleted => None,
        _ => Some(words::operations::named_sets(lang, input.names.system, &content.to_string())),
    };
    Value { sibling: origin.is_sibling, hint: origin.hint_for.is_some(), ..value(input, text, about.join(", ")) }
}

/// What the conflict rule compares: a timestamp, or else the dot.
fn version_text(input: &ViewInput<'_>, config: &Config, version: &Version) -> String {
    let lang = input.options.lang;
    let coordinator = version.dot.actor.node;
    let stamp = version.stamp;
    if !config.ap.conflicts.by_clock() {
        return format!("{} #{}", name(input, coordinator), version.dot.n);
    }
    let node = name(input, if config.ap.client_timestamps { version.op.client } else { coordinator });
    let time = words::stage::timestamp(lang, (stamp.wall_us, stamp.count), words::time);
    words::format(lang, "store.replicas.stamp", &[("time", &time), ("node", &node)])
}
