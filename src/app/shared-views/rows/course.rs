//! Rows for the course: its tracks and the playgrounds.

use super::system::system_name;
use netsplit_base::sorted;
use netsplit_scenario::{course, library};
use netsplit_toolkit::{Entry, entries};
use netsplit_words::{self as words, Lang};
use serde::Serialize;

/// The built-in lessons in teaching order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Course"))]
#[non_exhaustive]
pub struct CourseRow {
    /// The ids of a few lessons across the tracks, for a short introduction. The page does not list them.
    pub tour: Vec<&'static str>,
    /// The tracks, in teaching order.
    pub tracks: Vec<TrackRow>,
    /// The systems' playgrounds, the featured ones first.
    pub playgrounds: Vec<PlaygroundEntry>,
    /// The ids of the scenarios that lists leave out. They still open.
    pub unlisted: Vec<&'static str>,
    /// The ids of former walkthroughs. Finishing one counts for its card's `parent`.
    pub replaced: Vec<&'static str>,
}

/// A playground in a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct PlaygroundEntry {
    /// The id of its scenario.
    pub id: &'static str,
    /// The id of its system.
    pub system: &'static str,
    /// Its name among the other playgrounds.
    pub name: &'static str,
    /// Whether a short list shows it.
    pub featured: bool,
    /// The id of its system's walkthrough.
    pub walkthrough: Option<&'static str>,
}

/// A few lessons on one subject, and a challenge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Track"))]
#[non_exhaustive]
pub struct TrackRow {
    /// The track's id, as used in URLs.
    pub id: &'static str,
    /// The display name.
    pub name: &'static str,
    /// The question that its lessons answer.
    pub question: &'static str,
    /// The ids of its lessons, in teaching order.
    pub lessons: Vec<&'static str>,
    /// The id of its challenge.
    pub challenge: Option<&'static str>,
}

/// The course in a language.
pub fn course(lang: Lang) -> CourseRow {
    let track = |id: &'static str| TrackRow {
        id,
        name: words::name(lang, &format!("category.{id}"), id),
        question: words::name(lang, &format!("category.{id}.question"), ""),
        lessons: course::lessons(id),
        challenge: course::challenge(id),
    };
    CourseRow {
        tour: course::tour(),
        tracks: course::tracks().into_iter().map(track).collect(),
        playgrounds: playgrounds(lang),
        unlisted: course::unlisted(),
        replaced: course::replaced(),
    }
}

fn playgrounds(lang: Lang) -> Vec<PlaygroundEntry> {
    // The playground for programs is empty until it gets a file, so the page has another way to it.
    let mut systems = Vec::from_iter(entries().filter(|entry| !entry.runs_programs));
    // The others keep the order of the registry.
    sorted::sort_by_key(&mut systems, |entry| if entry.playground.is_featured { entry.teaching_order } else { u8::MAX });
    systems.into_iter().filter_map(|entry| playground_of(lang, entry)).collect()
}

fn playground_of(lang: Lang, entry: &Entry) -> Option<PlaygroundEntry> {
    let system = entry.id;
    let scenario = library::find(&format!("{system}/play"))?;
    Some(PlaygroundEntry {
        id: &scenario.id,
        system,
        name: words::name(lang, &format!("system.{system}.playground"), system_name(lang, system)),
        featured: entry.playground.is_featured,
        walkthrough: course::walkthrough(system),
    })
}
