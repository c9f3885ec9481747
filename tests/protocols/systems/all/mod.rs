//! The tests that cover several systems.

mod answers;
mod broken_rules;
mod consistency;
mod key_names;
mod lost_data;
mod no_effect;
mod node_kinds;
mod plan_parts;
mod possible;
mod sentences;
mod topology;
