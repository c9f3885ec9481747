//! What a test opens: a built-in scenario, the text of a scenario file, or a link.

use super::links::with_current_rules;
use super::recovery::{finish_of, without_finish};
use super::{Failure, Tested};
use netsplit_contract::program_file::name_in;
use netsplit_scenario::diagnostic::nearest;
use netsplit_scenario::{Compiled, Diagnostic, OriginKind, file, library, toml, write};
use netsplit_share::link::{Link, LinkError, OLD_LINKS};
use netsplit_share::link_text;
use netsplit_shared_views::notices::old_version;
use netsplit_sim::plan::{Moment, Plan};
use netsplit_toolkit as toolkit;
use netsplit_words::Lang;

/// The name of a scenario file in its diagnostics.
const FILE: &str = "scenario";

/// The run of a test, before its options.
#[derive(Debug)]
pub(super) struct Source {
    pub(super) plan: Plan,
    /// A link may have none.
    pub(super) scenario: Option<Compiled>,
    /// The text of a scenario that is not built in, for links.
    pub(super) own_text: Option<String>,
    /// A link is one run, so it has no other seeds.
    pub(super) link: Option<Link>,
    /// Only a link can be another run than a plain one.
    pub(super) origin: OriginKind,
}

impl Source {
    pub(super) fn read(written: &str) -> Tested<Source> {
        let trimmed = written.trim();
        let first_word = trimmed.split_whitespace().next().unwrap_or_default();
        let fragment = first_word.rsplit('#').next().unwrap_or_default();
        if fragment.strip_prefix('v').is_some_and(|rest| rest.starts_with(|next: char| next.is_ascii_digit())) {
            // A terminal may have wrapped it.
            Source::of_link(&String::from_iter(trimmed.split_whitespace()))
        } else if trimmed != first_word && trimmed.contains(['=', '\n']) {
            Source::of_file(written).and_then(refuse_old_rules)
        } else {
            Source::built_in(if trimmed == first_word { fragment } else { trimmed })
        }
    }

    fn built_in(id: &str) -> Tested<Source> {
        let Some(compiled) = library::compiled(id) else { return Err(unknown_scenario(id)) };
        let scenario = compiled.map_err(diagnosed)?;
        check_linked(scenario.plan.other_system().unwrap_or_default())?;
        Ok(Source {
            plan: Plan { seed: 1, ..scenario.plan.clone() },
            scenario: Some(scenario),
            own_text: None,
            link: None,
            origin: OriginKind::Plain,
        })
    }

    fn of_file(text: &str) -> Tested<Source> {
        if let (Some(draft), _) = toml::draft(FILE, text) {
            check_linked(&draft.system)?;
            check_linked(&draft.plan.second.and_then(|second| second.system).unwrap_or_default())?;
        }
        let (written, mut scenario) = file::read(FILE, text).map_err(diagnosed)?;
        // An id would select the texts and the address of a built-in scenario.
        scenario.lesson.id.clear();
        Ok(Source {
            plan: scenario.plan.clone(),
            scenario: Some(scenario),
            own_text: Some(write::lesson(&written)),
            link: None,
            origin: OriginKind::Plain,
        })
    }

    fn of_link(text: &str) -> Tested<Source> {
        let unreadable = |error: LinkError| Failure::from(error.diagnostic);
        let packed = link_text::packed_of(text).map_err(unreadable)?;
        let (link, attached) = Link::unpack_by(&packed, Some(OLD_LINKS)).map_err(unreadable)?;
        check_linked(&link.plan.system)?;
        check_linked(link.plan.other_system().unwrap_or_default())?;
        let origin = attached.origin.unwrap_or_default();
        let scenario = match (&attached.lesson, &link.scenario) {
            (Some(text), _) => Source::of_file(text)?.scenario,
            (None, Some(id)) => Source::built_in(id)?.scenario.filter(|scenario| origin.keeps_lesson(scenario, &link.plan)),
            (None, None) => None,
        };
        let plan = without_finish(with_current_rules(&link));
        let origin = origin.kind(&plan, scenario.as_ref());
        Ok(Source { plan, scenario, own_text: attached.lesson, link: Some(link), origin })
    }

    /// The id of a built-in scenario.
    pub(super) fn id(&self) -> Option<&str> {
        self.scenario.as_ref().filter(|_| self.own_text.is_none()).map(|scenario| scenario.lesson.id.as_str())
    }

    /// Its name in messages.
    pub(super) fn name(&self) -> String {
        match self.id() {
            Some(id) => id.to_owned(),
            None if name_in(&self.plan).is_some() => "your node".to_owned(),
            None => format!("your run of {}", self.plan.system),
        }
    }

    /// The moment at which the test takes over. All recorded actions come before it, also if a link was made after a rewind.
    pub(super) fn start(&self) -> Moment {
        if let Some(finish) = self.link.as_ref().and_then(|link| finish_of(&link.plan)) {
            return finish.at;
        }
        let end_of = |at_us| Moment { at_us, executed: u32::MAX };
        let opening = match &self.link {
            Some(link) => link.cursor,
            None => end_of(self.scenario.as_ref().map_or(0, |scenario| scenario.lesson.start_us)),
        };
        match self.plan.interventions.last() {
            Some(last) if last.at >= opening => end_of(last.at.at_us),
            _ => opening,
        }
    }
}

/// A file that was saved from an old link keeps its rules, and a test of those says nothing about the current ones.
fn refuse_old_rules(source: Source) -> Tested<Source> {
    match old_version(&source.plan, Lang::En) {
        Some(notice) => Err(Failure::mistake(&notice.text, &notice.hint)),
        None => Ok(source),
    }
}

/// Fails for a system whose feature is off.
fn check_linked(system: &str) -> Tested<()> {
    if !toolkit::is_left_out(system) {
        return Ok(());
    }
    let hint = format!("Add its feature with `cargo add --dev netsplit-testing --features {system}`");
    Err(Failure::mistake(&format!("The system `{system}` is not linked into this test"), &hint))
}

fn unknown_scenario(id: &str) -> Failure {
    if let Err(failure) = check_linked(id.split('/').next().unwrap_or(id)) {
        return failure;
    }
    let all = library::all().iter().chain(library::all_playgrounds());
    let hint = match nearest(id, all.map(|scenario| scenario.id.as_str())) {
        _ if id.to_ascii_lowercase().ends_with(".toml") => "Pass the text of a scenario file, and not its path".to_owned(),
        Some(meant) => format!("Did you mean `{meant}`?"),
        None => "Pass an id such as `raft/play`, a link, or the text of a scenario file".to_owned(),
    };
    Failure::mistake(&format!("There is no scenario `{id}`"), &hint)
}

/// All errors of a file, as the command line prints them.
fn diagnosed(errors: Vec<Diagnostic>) -> Failure {
    Failure { message: Vec::from_iter(errors.iter().map(Diagnostic::to_string)).join("\n"), is_mistake: true }
}
