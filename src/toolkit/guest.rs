//! A system from a user's own crate, which a test adds to those of the registry.

use super::board::BoardSpec;
use super::node_kinds::NodeKinds;
use super::registry::{Hooks, Package};
use super::{Entry, IDS, entry, live};
use netsplit_base::linked;
use netsplit_contract::system::System;
use netsplit_words::index::Texts;
use std::any::type_name;
use std::sync::{Mutex, PoisonError};

/// The id and the type of each system that was added.
static GUESTS: Mutex<Vec<(&str, &str)>> = Mutex::new(Vec::new());

/// Lets plans name this system for the rest of the process, with the texts of the first call. Returns its id as the error if another system has that id.
pub fn add<S: System>(texts: &'static [(&'static str, &'static str)]) -> Result<(), &'static str> {
    let id = S::info().id;
    let mut guests = GUESTS.lock().unwrap_or_else(PoisonError::into_inner);
    if guests.contains(&(id, type_name::<S>())) {
        return Ok(());
    }
    if IDS.contains(&id) || entry(id).is_some() {
        return Err(id);
    }
    let hooks = Hooks { board: |run, _| BoardSpec::usual::<S>(run), node_kinds: &NodeKinds::ANY, ..Hooks::NONE };
    let entry = Box::leak(Box::new(Entry::new(id, S::info, live::<S>)));
    linked::add(Package { entry, scenarios: &[], free_play: &[], hooks });
    linked::add(Texts(texts));
    guests.push((id, type_name::<S>()));
    Ok(())
}
