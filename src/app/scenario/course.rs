//! The course: the built-in lessons in teaching order. Each section of the catalog is a track.
//!
//! A released walkthrough keeps its actions, because links carry them. Other actions need a walkthrough with a new id. The old
//! one then becomes an unlisted variant, whose progress counts for the new one.

use super::library;
use super::schema::Scenario;
use netsplit_base::sorted;
use netsplit_toolkit::{entries, entry};

/// The ids of all tracks, in teaching order.
pub fn tracks() -> Vec<&'static str> {
    let mut systems = Vec::from_iter(entries());
    sorted::sort_by_key(&mut systems, |entry| entry.teaching_order);
    let mut tracks = Vec::new();
    for entry in systems {
        if !tracks.contains(&entry.shelf.id) {
            tracks.push(entry.shelf.id);
        }
    }
    tracks
}

/// The id of a built-in scenario's track.
pub(super) fn track_of(scenario: &Scenario) -> &'static str {
    entry(&scenario.system).map_or("", |entry| entry.category_of(&scenario.id).id)
}

/// The ids of a few lessons across the tracks.
pub fn tour() -> Vec<&'static str> {
    numbered(|scenario| scenario.start)
}

/// The ids of a track's lessons.
pub fn lessons(track: &str) -> Vec<&'static str> {
    numbered(|scenario| scenario.lesson.filter(|_| track_of(scenario) == track))
}

/// The id of the walkthrough with which a system's lessons begin.
pub fn walkthrough(system: &str) -> Option<&'static str> {
    let current = walkthroughs().find(|scenario| scenario.system == system && scenario.lesson.is_some())?;
    Some(&current.id)
}

/// The ids of released walkthroughs whose successor, their `parent`, has another plan.
pub fn replaced() -> Vec<&'static str> {
    walkthroughs().filter(|scenario| scenario.parent.is_some()).map(|scenario| scenario.id.as_str()).collect()
}

/// The ids of the scenarios that only their addresses lead to.
pub fn unlisted() -> Vec<&'static str> {
    let mut ids = replaced();
    ids.extend(entries().flat_map(|entry| entry.unlisted));
    ids
}

fn walkthroughs() -> impl Iterator<Item = &'static Scenario> {
    library::all().iter().filter(|scenario| scenario.story.as_ref().is_some_and(|story| story.walkthrough))
}

/// The id of the challenge that ends a track.
pub fn challenge(track: &str) -> Option<&'static str> {
    let found = library::all().iter().find(|scenario| scenario.challenge.is_some() && track_of(scenario) == track);
    found.map(|scenario| scenario.id.as_str())
}

/// The ids of the scenarios that have a number, in its order.
fn numbered(number: impl Fn(&Scenario) -> Option<u32>) -> Vec<&'static str> {
    let mut found: Vec<_> =
        library::all().iter().filter_map(|scenario| Some((number(scenario)?, scenario.id.as_str()))).collect();
    netsplit_base::sorted::sort_by(&mut found, Ord::cmp);
    found.into_iter().map(|(_, id)| id).collect()
}
