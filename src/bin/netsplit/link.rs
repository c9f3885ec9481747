//! `netsplit link`: a link that opens a scenario, with its lesson, in any copy of the page.

use super::{Done, Failure, duration, load_changed, programs};
use netsplit_lab::playback::{Goals, Playback};
use netsplit_scenario::schema::Scenario;
use netsplit_scenario::verify::{ends_us, with_steps};
use netsplit_scenario::{Diagnostic, OriginKind, file, library, write};
use netsplit_share::link::{Attachments, OLD_LINKS};
use netsplit_share::{Link, Origin, link_text};
use netsplit_timeline::Session;
use netsplit_words::Lang;
use std::io::Write;
use std::path::PathBuf;

#[derive(clap::Args)]
pub(super) struct Arguments {
    /// A TOML file, `-` for standard input, or a built-in scenario
    scenario: PathBuf,
    /// URL of the page that should open it (default: print only the `#v1.…` part)
    #[arg(long, value_name = "URL")]
    base: Option<String>,
    /// Simulated time at which the link opens, such as `3.2s` (default: the scenario's start)
    #[arg(long, value_parser = duration)]
    at: Option<u64>,
    /// Link to a challenge's solution, at its goal
    #[arg(long)]
    solution: bool,
}

pub(super) fn run(arguments: &Arguments, out: &mut impl Write) -> Done {
    let mut story = Scenario::default();
    let (scenario, _) = load_changed(&arguments.scenario, |text| story = text.clone())?;
    let (plan, opens_us) = if arguments.solution {
        let missing = || Diagnostic::at("--solution", "this scenario has no solution", "add `[challenge.solution]`");
        let solution = scenario.solution().ok_or_else(missing)?;
        (with_steps(&solution)?, ends_us(&solution)?)
    } else {
        (scenario.plan.clone(), scenario.lesson.start_us)
    };
    let session = Session::open(plan, Default::default(), netsplit_toolkit::open)?;
    let mut playback = Playback::new(session, Lang::En, Goals::default(), 1.0);
    // A link to a later moment holds the fingerprint of the run so far.
    let plan = playback.run().session().plan();
    let at_us = arguments.at.unwrap_or(if programs::needs_engine(&plan) { 0 } else { opens_us });
    if at_us > 0 {
        programs::refuse(&plan)?;
        playback.seek_time(at_us);
        playback.work(&mut |_| false);
    }
    let built_in = arguments.scenario.to_str().and_then(library::find);
    let lesson = built_in.is_none().then(|| write::lesson(&story));
    let origin = Some(Origin::default().stating(&OriginKind::in_lesson(&scenario, &plan), &plan));
    let link = playback.run_mut().link(built_in.map(|built_in| built_in.id.as_str()));
    let packed = link.pack_all(Attachments { lesson, engine: None, origin })?;
    Ok(writeln!(out, "{}", url(arguments.base.as_deref(), &packed))?)
}

/// The text of a packed link, after the URL of a page if one is given.
pub(super) fn url(base: Option<&str>, packed: &[u8]) -> String {
    let page = base.and_then(|base| base.split('#').next()).unwrap_or_default();
    format!("{page}{}", link_text::text_of(packed))
}

/// Whether a text is meant as a link to a run: `#v1.…`, also within a URL or without the `#`.
pub(super) fn is_link(text: &str) -> bool {
    let fragment = text.rsplit('#').next().unwrap_or(text).trim_start();
    fragment.strip_prefix('v').and_then(|rest| rest.split_once('.')).is_some_and(|(version, _)| version.parse::<u32>().is_ok())
}

/// A link with what it carries.
pub(super) struct ReadLink {
    pub(super) link: Link,
    /// Its lesson, if that is not built in.
    pub(super) lesson: Option<Scenario>,
    pub(super) origin: Origin,
}

/// Reads a link that the command line can replay.
pub(super) fn read(text: &str) -> Result<ReadLink, Failure> {
    let (link, Attachments { lesson, origin, .. }) = Link::unpack_by(&link_text::packed_of(text)?, Some(OLD_LINKS))?;
    programs::refuse(&link.plan)?;
    let lesson = lesson.map(|text| file::read("the link's lesson", &text)).transpose().map_err(Failure::Unusable)?;
    Ok(ReadLink { link, lesson: lesson.map(|(scenario, _)| scenario), origin: origin.unwrap_or_default() })
}
