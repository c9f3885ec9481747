//! Rows for the course: its tour and its tracks.

use crate::scenario::course;
use crate::words::{self, Lang};
use serde::Serialize;

/// The built-in lessons in teaching order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Course"))]
#[non_exhaustive]
pub struct CourseRow {
    /// The ids of the lessons that a newcomer sees first.
    pub tour: Vec<&'static str>,
    /// The tracks, in teaching order.
    pub tracks: Vec<TrackRow>,
}

/// A few lessons on one subject, and a challenge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Track"))]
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
        name: words::name(lang, &format!("shelf.{id}"), id),
        question: words::name(lang, &format!("shelf.{id}.question"), ""),
        lessons: course::lessons(id),
        challenge: course::challenge(id),
    };
    CourseRow { tour: course::tour(), tracks: course::tracks().into_iter().map(track).collect() }
}
