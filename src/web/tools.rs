//! The tools that opening a run may need. A small module has none; `modules/link` leaves out the calls of all other tools.

use super::answers::Fallible;
use crate::base::linked::replaceable;
use crate::contract::validate::OpenError;
use crate::scenario::schema::Scenario;
use crate::scenario::verify::with_steps;
use crate::scenario::{Compiled, Diagnostic, file};
use crate::share::Link;
use crate::share::link::{Attachments, OLD_LINKS, OldLinks};
use crate::sim::plan::Plan;
use crate::view::problem::Problem;

/// The readers of old links and of scenario files, and the player of a lesson's steps, which may include a search.
#[derive(Debug)]
pub struct Tools {
    old_links: OldLinks,
    lesson: fn(&str) -> ReadLesson,
    pub(super) with_steps: fn(&Compiled) -> Result<Plan, OpenError>,
}

type ReadLesson = Result<(Scenario, Compiled), Vec<Diagnostic>>;

replaceable! {
    pub(super) fn tools() -> Option<&'static Tools> {
        NETSPLIT_TOOLS = Some(&Tools { old_links: OLD_LINKS, lesson: |text| file::read("lesson", text), with_steps })
    }
}

/// Reads a link that is the argument `place`.
pub(super) fn unpack_link(packed: &[u8], place: &str) -> Fallible<(Link, Attachments)> {
    Link::unpack_by(packed, tools().map(|tools| tools.old_links)).map_err(|error| Problem::of_link(place, &error))
}

/// Reads the text of a lesson that is not built in.
pub(super) fn read_lesson(text: &str) -> ReadLesson {
    tools().map_or_else(|| Err(vec![Diagnostic::at("", "this module reads no scenario files", "")]), |tools| (tools.lesson)(text))
}
