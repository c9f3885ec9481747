//! The key moments of every lesson, incident and challenge in small windows: each text can be read, and the decisive ones are there.
//! `splits` and `endings` check the playgrounds.
//!
//! `NETSPLIT_SHEETS=FOLDER cargo test legibility` also writes a contact sheet for each moment and language.
//! `NETSPLIT_SCENARIO=ID` draws only that scenario.

mod decisive;
mod definition;
mod endings;
mod moments;
mod predictions;
mod splits;
mod subjects;
mod variants;
mod walkthroughs;

use crate::support::legibility::text_faults;
use crate::support::scenarios::{built_in, is_walkthrough};
use netsplit_base::RunSide;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::Scene;
use netsplit_drawing::svg::to_svg;
use netsplit_lab::playback::Playback;
use netsplit_lab::stage::axis::LessonAxis;
use netsplit_registry::SYSTEMS;
use netsplit_scenario::schema::{Scenario, Story};
use netsplit_scenario::{Lesson, library};
use netsplit_toolkit::{Axis, entry};
use netsplit_words::Lang;
use std::collections::BTreeMap;

/// The sizes of the picture in one window of the page, in logical pixels. A presentation is enlarged by 5/3.
struct Window {
    name: &'static str,
    whole: (f64, f64),
    /// The size for each run of a pair. Its height is that of every picture below a run's title.
    of_pair: (f64, f64),
    /// The width beside a traitor's form.
    beside_form: f64,
}

const WINDOWS: [Window; 4] = [
    Window { name: "laptop", whole: (1026.0, 434.0), of_pair: (512.0, 402.0), beside_form: 1026.0 },
    Window { name: "projector", whole: (768.0, 317.0), of_pair: (384.0, 288.0), beside_form: 461.0 },
    Window { name: "embed", whole: (640.0, 288.0), of_pair: (640.0, 260.0), beside_form: 384.0 },
    Window { name: "phone", whole: (360.0, 280.0), of_pair: (360.0, 280.0), beside_form: 360.0 },
];

/// The picture of each run, as the page asks for it.
fn pictures(lab: &Playback, lesson: &Lesson, window: &Window, lang: Lang) -> Vec<Scene> {
    let (width, height) = match lab.stage().summaries().len() {
        0 if lab.run().inspector().turn().is_some_and(|turn| turn.waits) => (window.beside_form, window.whole.1),
        0 => window.whole,
        1 => (window.whole.0, window.of_pair.1),
        _ => window.of_pair,
    };
    let view = entry(&lesson.system).and_then(|entry| entry.pictures.views.iter().find(|view| view.id == lesson.view));
    let span = match view.map(|view| view.axis) {
        Some(Axis::Time(least_us @ 1..)) if LessonAxis::of(&lab.stage()).span(&lesson.view).is_none() => {
            Some((0.0, lab.cursor().at_us.max(least_us) as f64))
        }
        _ => None,
    };
    let options = ViewOptions { lang, span, verdicts_elsewhere: true, ..ViewOptions::sized(width, height) };
    let runs = RunSide::BOTH.into_iter().take(1 + usize::from(lab.run().is_pair()));
    runs.map(|run| lab.run().with_focus(run, || lab.scene(&lesson.view, &options)).expect("the view exists")).collect()
}

/// A picture that is too small to read still has finite coordinates.
fn assert_finite_when_tiny(lab: &Playback, lesson: &Lesson, id: &str) {
    for size in [(1.0, 1.0), (320.0, 160.0)] {
        let window = Window { name: "tiny", whole: size, of_pair: size, beside_form: size.0 };
        for shape in pictures(lab, lesson, &window, Lang::En).iter().flat_map(|scene| &scene.shapes) {
            let form = format!("{:?}", shape.form);
            assert!(![": NaN", ": inf", ": -inf"].iter().any(|number| form.contains(number)), "{id} at {size:?}: {form}");
        }
    }
}

/// Writes pictures in rows into one file, if sheets are asked for.
pub(crate) fn write_sheet(name: &str, scenes: &[Scene]) {
    const WIDTH: f64 = 1880.0;
    let Ok(folder) = std::env::var("NETSPLIT_SHEETS") else { return };
    let (mut at, mut bottom, mut body) = (Point::default(), 0.0_f64, String::new());
    for scene in scenes {
        if at.x + scene.width > WIDTH {
            at = Point::new(0.0, bottom + 6.0);
        }
        body += &format!(r#"<g transform="translate({} {})">{}</g>"#, at.x, at.y, to_svg(scene, Theme::default().palette()));
        (at, bottom) = (at.by(scene.width + 6.0, 0.0), bottom.max(at.y + scene.height));
    }
    let size = format!(r#"width="{WIDTH}" height="{bottom}""#);
    let sheet = format!(r#"<svg xmlns="http://www.w3.org/2000/svg" {size}><rect {size} fill="gray"/>{body}</svg>"#);
    std::fs::create_dir_all(&folder)
        .and_then(|()| std::fs::write(format!("{folder}/{name}.svg"), sheet))
        .expect("a writable folder");
}

/// The fault of a window that lacks a callout that a caption asks for, or that the laptop has. The page tells the reason of a brief one.
fn callout_fault(moment: &str, scenes: &[Scene], laptop: &[Scene]) -> Option<String> {
    let text =
        |scene: &Scene| scene.find("callout").or(scene.find("callout-brief")).filter(|it| it.bounds().2 > 1.0)?.label.clone();
    let wanted = laptop.iter().find_map(text).or_else(|| moment.starts_with("caption-").then(|| moment.to_owned()))?;
    scenes.iter().all(|scene| text(scene).is_none()).then(|| format!("the callout `{wanted}` is missing"))
}

/// A scenario's faults, each with the pictures that have it.
fn faults_of(id: &str) -> BTreeMap<String, Vec<String>> {
    let scenario = built_in(id);
    let (mut found, mut unseen) = (BTreeMap::<String, Vec<String>>::new(), decisive::listed(id, Lang::En));
    moments::walk(&scenario, |moment, lab| {
        let is_now = |(at, _): &(String, String)| at == moment || at == "all";
        if matches!(moment, "ending" | "fix") && unseen.iter().all(|(at, _)| at != moment) {
            found.entry("no decisive text is listed".to_owned()).or_default().push(moment.to_owned());
        }
        assert_finite_when_tiny(lab, &scenario.lesson, id);
        unseen.retain(|line| !is_now(line));
        for (lang, code) in [(Lang::En, "en"), (Lang::De, "de")] {
            lab.run_mut().set_lang(lang);
            let wanted = Vec::from_iter(decisive::listed(id, lang).into_iter().filter(is_now).map(|(_, text)| text));
            let figure = decisive::figure(lab);
            if moment == "ending" && figure.is_none() && decisive::has_figure(id) {
                found.entry("the story has no figure".to_owned()).or_default().push(moment.to_owned());
            }
            let mut sheet = Vec::new();
            for window in &WINDOWS {
                let scenes = pictures(lab, &scenario.lesson, window, lang);
                let texts = wanted.iter().filter(|text| !scenes.iter().any(|it| decisive::shows(it, text, false)));
                let figure = figure.iter().filter(|(text, run)| !decisive::shows(&scenes[*run], text, true));
                let missing = texts.map(|text| format!("the text `{text}` is missing"));
                let missing = missing.chain(figure.map(|(text, _)| format!("the figure `{text}` is missing")));
                let missing = missing.chain(callout_fault(moment, &scenes, &sheet[..sheet.len().min(scenes.len())]));
                for fault in scenes.iter().flat_map(text_faults).chain(missing) {
                    found.entry(fault).or_default().push(format!("{moment} {} {code}", window.name));
                }
                sheet.extend(scenes);
            }
            write_sheet(&format!("{}.{moment}.{code}", id.replace('/', ".")), &sheet);
        }
    });
    found.extend(unseen.into_iter().map(|(at, text)| (format!("`{text}` is listed for a moment that does not exist"), vec![at])));
    found
}

/// Whether a scenario's story says more than the order of its answers.
fn has_texts(scenario: &Scenario) -> bool {
    let mut story = scenario.story.clone().unwrap_or_default();
    story.prediction_shuffle = None;
    story != Story::default()
}

fn check(system: &str) {
    let own = library::all().iter().filter(|it| it.id.split('/').next() == Some(system) && !is_walkthrough(it));
    let taught = own.filter(|it| it.parent.is_none() || has_texts(it) || it.challenge.is_some() || it.incident.is_some());
    let mut lines = Vec::new();
    for scenario in taught.filter(|it| it.id.contains(&std::env::var("NETSPLIT_SCENARIO").unwrap_or_default())) {
        let line = |(fault, at): (String, Vec<String>)| format!("{}: {fault} ({} in all; {})", scenario.id, at.len(), at[0]);
        lines.extend(faults_of(&scenario.id).into_iter().map(line));
    }
    assert!(lines.is_empty(), "{}", lines.join("\n"));
}

macro_rules! systems {
    ($($system:ident)*) => {
        $(#[test]
        fn $system() {
            check(stringify!($system));
        })*

        mod ending {
            $(#[test]
            fn $system() {
                super::endings::check(stringify!($system));
            })*
        }

        mod split {
            $(#[test]
            fn $system() {
                super::splits::check(stringify!($system));
            })*
        }

        #[test]
        fn every_system_is_drawn() {
            assert_eq!([$(stringify!($system)),*].len(), SYSTEMS.iter().filter(|entry| !entry.runs_programs).count());
        }
    };
}

systems!(bus clock commit hotstuff lock paxos pbft raft region router rpc store);
