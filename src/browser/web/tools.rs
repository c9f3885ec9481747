//! The tools that ordinary Lab calls may need. A small module has none, because it lacks the feature `tools`.

use super::answers::Fallible;
use netsplit_contract::run::Run;
use netsplit_contract::validate::OpenError;
use netsplit_json::Value;
use netsplit_scenario::overrides::Overrides;
use netsplit_scenario::predicate::actual::role_hint;
use netsplit_scenario::schema::Scenario;
use netsplit_scenario::verify::with_steps;
use netsplit_scenario::{Compiled, Diagnostic, file, written_action};
use netsplit_share::Link;
use netsplit_share::link::{Attachments, OLD_LINKS, OldLinks};
use netsplit_share::saved::{FIRST_LESSONS, FirstLessons};
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::{Action, Plan};
use netsplit_timeline::Predicate;

/// The readers of old links and of written actions, the player of a lesson's steps, and conveniences that the page does not use.
#[derive(Debug)]
pub struct Tools {
    old_links: OldLinks,
    pub(super) first_lessons: FirstLessons,
    pub(super) with_steps: fn(&Compiled) -> Result<Plan, OpenError>,
    pub(super) apply_overrides: fn(&Overrides, Plan) -> Result<Plan, Diagnostic>,
    pub(super) read_action: fn(&Value, &dyn Run) -> Result<Action, Diagnostic>,
    pub(super) role_hint: fn(&Predicate, &dyn Run) -> Option<String>,
}

type ReadLesson = Result<(Scenario, Compiled), Vec<Diagnostic>>;

pub(super) fn tools() -> Option<&'static Tools> {
    if !cfg!(feature = "tools") {
        return None;
    }
    Some(&Tools {
        old_links: OLD_LINKS,
        first_lessons: FIRST_LESSONS,
        with_steps,
        apply_overrides: Overrides::apply,
        read_action: written_action::read,
        role_hint,
    })
}

/// Reads a link that is the argument `place`.
pub(super) fn unpack_link(packed: &[u8], place: &str) -> Fallible<(Link, Attachments)> {
    Link::unpack_by(packed, tools().map(|tools| tools.old_links)).map_err(|error| Problem::of_link(place, &error))
}

/// Reads the text of a lesson that is not built in.
pub(super) fn read_lesson(text: &str) -> ReadLesson {
    if !cfg!(feature = "lessons") {
        return Err(vec![Diagnostic::at("", "this module reads no scenario files", "")]);
    }
    file::read("lesson", text)
}
