//! The English sentences about the stores. `words/common.rs` says how they are written.

mod ap;
mod cp;
mod help;

use super::core::join;

/// Keys and templates.
pub(super) static TEXTS: &[(&str, &str)] = join!(SHARED, cp::TEXTS, ap::TEXTS, help::TEXTS);

const SHARED: &[(&str, &str)] = &[
    ("system.store", "Stores"),
    ("shelf.stores", "Replicated stores"),
    ("store.label.cp", "Reads and writes need {needs} of {of} {of|replica|replicas}."),
    ("store.label.ap", "Reads need {r} of {n} {n|replica|replicas}, writes {w}."),
    ("store.role.replica", "replica"),
    ("store.role.client", "client"),
    ("store.field.value", "x (value or size)"),
    ("store.field.read", "last read (value or size)"),
    ("store.result.fail", "refused"),
    ("store.unanswered", "An AP client keeps asking this replica until it times out. A CP client always asks all replicas."),
    ("store.ask.quorum", "AP quorum (0: as set)"),
    ("store.ask.amount", "Amount"),
    ("store.ask.field", "Field"),
    ("store.setting.mode", "Store"),
    (
        "store.setting.mode.about",
        "During a partition, CP refuses requests without a majority. AP answers and lets copies diverge.",
    ),
    ("store.setting.mode.cp", "CP (consistent)"),
    ("store.setting.mode.ap", "AP (available)"),
    ("store.setting.continents", "Three continents"),
    (
        "store.setting.continents.about",
        "Spreads replicas and clients over Virginia, Ireland and Tokyo, with delays measured by CloudPing (April 2022).",
    ),
    ("store.setting.timeout_us", "Request timeout"),
    ("store.setting.timeout_us.about", "How long a client waits before it gives up on a request."),
    ("refused.n-above-replicas", "N must not exceed the number of replicas: each copy needs its own."),
    ("refused.r-above-n", "R must not exceed N: a read cannot wait for more copies than exist."),
    ("refused.w-above-n", "W must not exceed N: a write cannot wait for more copies than exist."),
];
