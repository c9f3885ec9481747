//! What all replicas store, by key and in words. Both stores fill the same table.

use crate::base::NodeId;
use crate::contract::keys;
use crate::contract::system::CheckedWorld;
use crate::systems::ViewInput;
use crate::systems::store::Store;
use crate::systems::store::core::ap::{self, Content, Object, Version};
use crate::systems::store::core::config::Config;
use crate::systems::store::core::cp::Tagged;
use crate::words;
use std::collections::BTreeMap;

pub(crate) struct Key {
    pub(crate) name: String,
    /// Whether all replicas that the key belongs on have the same versions and have seen the same writes, and no stand-in has any.
    pub(crate) agreed: bool,
    pub(crate) holders: Vec<Holder>,
}

/// A server that the key belongs on, or that keeps a copy for another.
pub(crate) struct Holder {
    pub(crate) node: NodeId,
    pub(crate) values: Vec<Value>,
}

#[derive(Default, PartialEq)]
pub(crate) struct Value {
    pub(crate) text: String,
    /// Its version, and whether it is a sibling or a hint.
    pub(crate) about: String,
    /// Whether it is struck through.
    pub(crate) deleted: bool,
    pub(crate) sibling: bool,
    pub(crate) hint: bool,
}

/// All keys that any server stores; `None` if the run is not a store's.
pub(super) fn keys(look: &ViewInput<'_>) -> Option<Vec<Key>> {
    let world = CheckedWorld::<Store>::of(look.run)?.world();
    let config = world.deployment().config();
    let servers = || (0..config.replicas).map(NodeId);
    let mut table: BTreeMap<u32, Vec<Holder>> = BTreeMap::new();
    for node in servers() {
        let mut add = |key: u32, values: Vec<Value>| {
            let holders = table.entry(key).or_insert_with(|| servers().map(|node| Holder { node, values: Vec::new() }).collect());
            holders[node.index()].values.extend(values);
        };
        if let Some(replica) = world.core(node).cp_replica() {
            replica.entries().for_each(|(key, tagged)| add(key, vec![tagged_value(look, tagged)]));
        }
        if let Some(replica) = world.core(node).ap().and_then(ap::Node::replica) {
            replica.objects().for_each(|(key, object)| add(key, values(look, config, object, None)));
            replica.hints().for_each(|(home, key, object)| add(key, values(look, config, object, Some(home))));
        }
    }
    let ring = ap::Ring::new(config);
    let key = |(key, mut holders): (u32, Vec<Holder>)| {
        let is_home = |holder: &Holder| world.core(holder.node).ap().is_none() || ring.is_home(holder.node, key);
        holders.retain(|holder| is_home(holder) || !holder.values.is_empty());
        let object = |holder: &Holder| world.core(holder.node).ap()?.replica()?.object(key);
        let agree = |pair: &[Holder]| pair[0].values == pair[1].values && object(&pair[0]) == object(&pair[1]);
        let agreed = holders.iter().all(is_home) && holders.windows(2).all(agree);
        Key { name: keys::name(key), agreed, holders }
    };
    Some(table.into_iter().map(key).collect())
}

fn name(look: &ViewInput<'_>, node: NodeId) -> String {
    words::node_name(look.options.lang, node, look.names.nodes)
}

/// A value, or a tombstone if there is no text.
fn value(look: &ViewInput<'_>, text: Option<String>, about: String) -> Value {
    let tombstone = || words::word(look.options.lang, "store.replicas.tombstone").to_owned();
    Value { deleted: text.is_none(), text: text.unwrap_or_else(tombstone), about, ..Value::default() }
}

fn tagged_value(look: &ViewInput<'_>, tagged: Tagged) -> Value {
    let (n, writer) = (tagged.tag.counter.to_string(), name(look, tagged.tag.writer));
    let about = words::format(look.options.lang, "store.replicas.tag", &[("n", &n), ("node", &writer)]);
    value(look, tagged.value.map(|value| value.to_string()), about)
}

/// Each version of a register, then the whole counter, set or map. `home` is the replica that a hint is for.
fn values(look: &ViewInput<'_>, config: &Config, object: &Object, home: Option<NodeId>) -> Vec<Value> {
    let lang = look.options.lang;
    let hint = home.map(|home| words::format(lang, "store.replicas.hint", &[("node", &name(look, home))]));
    let described = |content: &Content, versions: &[&Version], sibling: bool| {
        let marks = hint.clone().into_iter().chain(sibling.then(|| words::word(lang, "store.replicas.sibling").to_owned()));
        let about: Vec<String> = marks.chain(versions.iter().map(|version| version_text(look, config, version))).collect();
        let text =
            (*content != Content::Deleted).then(|| words::operations::named_sets(lang, look.names.system, &content.to_string()));
        Value { sibling, hint: home.is_some(), ..value(look, text, about.join(", ")) }
    };
    let (registers, parts): (Vec<&Version>, Vec<&Version>) = object.versions.iter().partition(|version| version.is_register());
    let siblings = registers.iter().map(|version| described(&version.content, &[version], registers.len() > 1));
    let merged = object.contents().into_iter().filter(|content| !matches!(content, Content::Value(_)));
    siblings.chain(merged.map(|content| described(&content, &parts, false))).collect()
}

/// What the conflict rule compares: a timestamp, or else the dot.
fn version_text(look: &ViewInput<'_>, config: &Config, version: &Version) -> String {
    let (lang, coordinator, stamp) = (look.options.lang, version.dot.actor.node, version.stamp);
    if !config.ap.conflicts.by_clock() {
        return format!("{} #{}", name(look, coordinator), version.dot.n);
    }
    let node = name(look, if config.ap.client_timestamps { version.op.client } else { coordinator });
    let time = words::stage::timestamp(lang, (stamp.wall_us, stamp.count), words::time);
    words::format(lang, "store.replicas.stamp", &[("time", &time), ("node", &node)])
}
