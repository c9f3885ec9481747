//! A system from a user's own crate, which a test adds to those of the registry.

use super::board::BoardSpec;
use super::registry::Package;
use super::{Entry, Playground, entry, known_ids};
use netsplit_base::linked;
use netsplit_contract::run::Run;
use netsplit_contract::system::{CheckedWorld, System};
use netsplit_contract::validate::OpenError;
use netsplit_sim::plan::Plan;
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
    if known_ids().contains(&id) || entry(id).is_some() {
        return Err(id);
    }
    let playground = Playground { board: |run, _| BoardSpec::usual::<S>(run), ..Playground::NONE };
    let entry = Entry { playground, ..Entry::new(id, S::info, open::<S>) };
    linked::add(Package { entry: Box::leak(Box::new(entry)), scenarios: &[], free_play: &[] });
    linked::add(Texts(texts));
    guests.push((id, type_name::<S>()));
    Ok(())
}

/// Opens a run in which a panic of the user's code is a violation.
fn open<S: System>(plan: &Plan) -> Result<Box<dyn Run>, OpenError> {
    let mut run = CheckedWorld::<S>::open(plan)?;
    run.world_mut().catch_panics();
    Ok(Box::new(run))
}
