//! `netsplit svg`: the picture of a moment.

use super::link::ReadLink;
use super::selection::shape_id;
use super::{Done, Failure, Language, Source, duration};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::svg::to_svg;
use netsplit_lab::given::StartingPoint;
use netsplit_lab::inspect::system::SystemGuide;
use netsplit_lab::lesson::walkthrough::Walkthrough;
use netsplit_lab::playback::{self, Playback};
use netsplit_scenario::Diagnostic;
use netsplit_scenario::diagnostic::did_you_mean;
use netsplit_scenario::verify::{ends_us, with_steps};
use netsplit_shared_views::notices::old_version;
use netsplit_timeline::Session;
use std::io::Write;

/// Playback speed without a scenario, as on the page: virtual microseconds per real millisecond.
const PACE: u64 = 33;

#[derive(clap::Args)]
pub(super) struct Arguments {
    #[command(flatten)]
    source: Source,
    /// Simulated time to draw, such as `3.2s` (default: where the page opens)
    #[arg(long, value_parser = duration)]
    at: Option<u64>,
    /// Perform the lesson's steps, and draw the moment at which it ends
    #[arg(long, conflicts_with = "link")]
    steps: bool,
    /// Like --steps, for the lesson's fix
    #[arg(long, conflicts_with_all = ["link", "seed"])]
    fix: bool,
    /// Draw this stop of a walkthrough, from 1
    #[arg(long, conflicts_with_all = ["link", "at", "steps", "fix"], value_parser = clap::value_parser!(u16).range(1..))]
    stop: Option<u16>,
    /// View to draw, such as cluster or log (default: the scenario's)
    #[arg(long)]
    view: Option<String>,
    /// Select this node, or this event of a given diagram
    #[arg(long, value_name = "NAME")]
    select: Option<String>,
    /// Draw only the question: a history, clocks or given logs without their answers
    #[arg(long)]
    hide_answers: bool,
    /// Add the system's algorithm as a column, with the deciding line lit. The picture grows by that column
    #[arg(long)]
    algorithm: bool,
    /// Color theme: light or dark
    #[arg(long, default_value = "light", value_parser = theme)]
    theme: Theme,
    /// Width in logical pixels
    #[arg(long, default_value_t = 960, value_parser = clap::value_parser!(u32).range(64..=16_384))]
    width: u32,
    /// Height in logical pixels
    #[arg(long, default_value_t = 600, value_parser = clap::value_parser!(u32).range(64..=16_384))]
    height: u32,
    #[command(flatten)]
    lang: Language,
}

pub(super) fn run(arguments: &Arguments, out: &mut impl Write) -> Done {
    let mut asks_only = arguments.source.link.as_deref().is_some_and(hides_answers);
    let read = arguments.source.link()?;
    let is_link = read.is_some();
    // A scenario file stores no origin.
    let origin = read.as_ref().map(|read| read.origin.clone()).unwrap_or_default();
    let (plan, start, mut own_view, scenario) = match read {
        Some(ReadLink { link, lesson, .. }) => {
            asks_only |= lesson.as_ref().is_some_and(|own| own.hide_answers);
            old_version(&link.plan, arguments.lang.lang).iter().for_each(|notice| super::warn(&notice.text));
            (link.plan, Err(link.cursor), lesson.map(|own| own.view).filter(|view| !view.is_empty()), None)
        }
        None => {
            let (scenario, _) = arguments.source.load_changed(|_| ())?;
            asks_only |= scenario.lesson.hides_answers;
            let scenario = if arguments.fix { super::fix_of(scenario)? } else { scenario };
            let (plan, at_us) = if arguments.steps || arguments.fix {
                (with_steps(&scenario)?, ends_us(&scenario)?)
            } else {
                if arguments.stop.is_none() {
                    super::notices::mention_steps(&scenario);
                }
                (scenario.plan.clone(), scenario.lesson.start_us)
            };
            (plan, Ok(at_us), Some(scenario.lesson.view.clone()), Some(scenario))
        }
    };
    let (session, lang) =
        (Session::open(plan, Default::default(), netsplit_toolkit::open).map_err(Failure::from)?, arguments.lang.lang);
    let mut playback = match scenario {
        Some(scenario) if !scenario.is_only_playground() => Playback::of_lesson(session, lang, scenario),
        playground => {
            let kind = origin.kind(&session.plan(), playground.as_ref());
            playback::open(session, lang, playground, kind)
        }
    };
    if is_link {
        playback.set_speed(PACE as f64);
    }
    match arguments.at.map_or(start, Ok) {
        Ok(at_us) => playback.seek_time(at_us),
        Err(moment) => playback.seek_moment(moment),
    };
    playback.work(&mut |_| false);
    if let Some(given) = StartingPoint::of(playback.run()).form().filter(|given| given.text.is_some()) {
        own_view.get_or_insert(given.view.to_owned());
    }
    if let Some(number) = arguments.stop {
        own_view = Some(go_to_stop(&mut playback, number)?);
    }
    if arguments.hide_answers || (asks_only && !playback.stage().question_views().is_empty()) {
        own_view = Some(question_view(&playback, arguments.view.as_deref(), own_view.as_deref())?.to_owned());
        playback.hide_answers(true);
    }
    let views: Vec<&str> = SystemGuide::of(playback.run()).description().view_texts.iter().map(|view| view.id).collect();
    let view = arguments.view.clone().or(own_view).unwrap_or_else(|| views.first().copied().unwrap_or_default().to_owned());
    let selected = arguments.select.as_ref().map(|name| shape_id(&playback, &view, name)).transpose()?;
    let options = ViewOptions { lang, selected, ..ViewOptions::sized(arguments.width.into(), arguments.height.into()) };
    let mut scene = playback
        .stage()
        .whole_scene(&view, &options)
        .ok_or_else(|| Diagnostic::at("--view", format!("unknown view `{view}`"), did_you_mean(&view, views.iter().copied())))?;
    if arguments.algorithm {
        if !playback.algorithm().exists() {
            return Err(Diagnostic::at("--algorithm", "this system has no algorithm to show", "leave the option out").into());
        }
        playback.stills().add_algorithm(&mut scene);
    }
    out.write_all(to_svg(&scene, arguments.theme.palette()).as_bytes())?;
    Ok(())
}

/// Whether the query of a link's address has `answers=0`.
fn hides_answers(link: &str) -> bool {
    let (address, _) = link.split_once('#').unwrap_or_default();
    address.split(['?', '&']).any(|parameter| parameter == "answers=0")
}

/// The view to draw without answers: the one that was `asked` for, the scenario's `own`, or else the first that can hide them.
fn question_view(playback: &Playback, asked: Option<&str>, own: Option<&str>) -> Result<&'static str, Diagnostic> {
    let views = playback.stage().question_views();
    if let Some(view) = views.iter().copied().find(|view| Some(*view) == asked.or(own)) {
        return Ok(view);
    }
    let (message, hint) = match (views.first().copied(), asked) {
        (Some(first), None) => return Ok(first),
        (Some(_), Some(view)) => {
            (format!("the view `{view}` cannot hide its answers"), format!("use --view {}", views.join(" or ")))
        }
        (None, _) => ("no view of this run can hide its answers".to_owned(), "leave the option out".to_owned()),
    };
    Err(Diagnostic::at("--hide-answers", message, hint))
}

/// Moves to the stop with this number, and returns its view.
fn go_to_stop(playback: &mut Playback, number: u16) -> Result<String, Diagnostic> {
    let Some(place) = Walkthrough::of(playback.run()).place() else {
        return Err(Diagnostic::at("--stop", "this scenario is not a walkthrough", "use --at or --steps"));
    };
    let index = usize::from(number) - 1;
    if !playback.go_to_stop(index).unwrap_or(false) {
        return Err(Diagnostic::at("--stop", format!("the run reaches no stop {number}"), format!("1 to {}", place.views.len())));
    }
    Ok(place.views[index].clone())
}

fn theme(name: &str) -> Result<Theme, String> {
    Theme::from_name(name).ok_or_else(|| format!("unknown theme `{name}`: use light or dark"))
}
