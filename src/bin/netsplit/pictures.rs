//! `netsplit pictures`: draws a thumbnail of each scenario's key moment (for cards) and its opening moment (for embeds before
//! Play), and writes the captions.

use super::{Done, Failure, compile};
use netsplit::drawing::layout::ViewOptions;
use netsplit::drawing::palette::Theme;
use netsplit::drawing::scene::Scene;
use netsplit::drawing::svg::to_svg;
use netsplit::drawing::thumbnail::{teaser, thumbnail};
use netsplit::lab::playback::{Goals, Playback};
use netsplit::scenario::diagnostic::did_you_mean;
use netsplit::scenario::schema::Scenario;
use netsplit::scenario::verify::{ends_us, with_steps};
use netsplit::scenario::{Compiled, Diagnostic, library};
use netsplit::timeline::Session;
use netsplit::view::rows::ScenarioText;
use netsplit::words::Lang;
use serde_json::json;
use std::fs;
use std::path::{Path, PathBuf};

#[derive(clap::Args)]
pub(super) struct Arguments {
    /// Output folder. Files are named like `raft-leader-crash.light.svg`, `raft-leader-crash.dark.svg` and, in German,
    /// `raft-leader-crash.de.light.svg`. Pictures of the opening moment start with `raft-leader-crash.opening`, and a
    /// lesson's thumbnail without its result with `raft-leader-crash.teaser`.
    /// `raft-leader-crash.json` has the title, the question and a description of the opening picture in every language
    folder: PathBuf,
    /// Ids of the scenarios to draw (default: all)
    scenarios: Vec<String>,
    /// Width in logical pixels; the default suits a scenario card
    #[arg(long, default_value_t = 288, value_parser = clap::value_parser!(u32).range(64..=16_384))]
    width: u32,
    /// Height in logical pixels
    #[arg(long, default_value_t = 180, value_parser = clap::value_parser!(u32).range(64..=16_384))]
    height: u32,
}

pub(super) fn run(arguments: &Arguments) -> Done {
    let scenarios = match &arguments.scenarios[..] {
        [] => library::all().iter().collect(),
        ids => ids.iter().map(|id| find(id)).collect::<Result<Vec<_>, _>>()?,
    };
    fs::create_dir_all(&arguments.folder)?;
    let (width, height) = (f64::from(arguments.width), f64::from(arguments.height));
    // The embed's caption names the violated property. The picture itself names the broken rule.
    let embed = ViewOptions { verdicts_elsewhere: true, ..ViewOptions::sized(EMBED.0, EMBED.1) };
    let stage = ViewOptions::sized(width * STAGE, height * STAGE);
    for scenario in scenarios {
        let compiled = compile(scenario).map_err(Failure::Unusable)?;
        let name = arguments.folder.join(scenario.id.replace('/', "-"));
        let mut opening = opened(&compiled)?;
        fs::write(name.with_added_extension("json"), words(&compiled, &opening, &embed))?;
        draw(&name.with_added_extension("opening"), &compiled, &mut opening, &embed, |scene| scene)?;
        // The end of a challenge would give its solution away.
        let mut key_moment = if scenario.challenge.is_some() { opening } else { ended(&compiled)? };
        let is_pair = compiled.plan.second.is_some();
        draw(&name, &compiled, &mut key_moment, &stage, |scene| thumbnail(scene, is_pair, width, height))?;
        if scenario.lesson.is_some() {
            let name = name.with_added_extension("teaser");
            draw(&name, &compiled, &mut key_moment, &stage, |scene| teaser(scene, is_pair, width, height))?;
        }
    }
    Ok(())
}

fn find(id: &str) -> Result<&'static Scenario, Diagnostic> {
    let ids = library::all().iter().map(|scenario| scenario.id.as_str());
    library::find(id).ok_or_else(|| Diagnostic::at(id, "unknown scenario", did_you_mean(id, ids)))
}

/// Width and height of the stage in an embed of the usual size, logical pixels.
const EMBED: (f64, f64) = (640.0, 300.0);
/// How many times larger than a thumbnail its view is drawn. At the default size, views then have their full layout.
const STAGE: f64 = 1.95;

/// Draws the current state in every language and theme, into files whose names start with `name`.
fn draw(
    name: &Path,
    scenario: &Compiled,
    playback: &mut Playback,
    options: &ViewOptions,
    finish: impl Fn(Scene) -> Scene,
) -> Done {
    let view = &scenario.lesson.view;
    for lang in Lang::ALL {
        let options = ViewOptions { lang, ..options.clone() };
        // Its chips are rows of the lab.
        playback.set_lang(lang);
        let unknown = || Diagnostic::at(&scenario.lesson.id, format!("unknown view `{view}`"), "use one of the system's views");
        let scene = finish(playback.whole_scene(view, &options).ok_or_else(unknown)?);
        for (kind, theme) in [("light", Theme::Light), ("dark", Theme::Dark)] {
            let ending = if lang == Lang::En { kind.to_owned() } else { format!("{}.{kind}", lang.code()) };
            fs::write(name.with_added_extension(format!("{ending}.svg")), to_svg(&scene, theme.palette()))?;
        }
    }
    Ok(())
}

/// A picture's captions by language, as JSON.
fn words(scenario: &Compiled, playback: &Playback, options: &ViewOptions) -> String {
    let mut by_lang = serde_json::Map::new();
    for lang in Lang::ALL {
        let ScenarioText { title, question, view, .. } = ScenarioText::new(lang, &scenario.lesson);
        let options = ViewOptions { lang, ..options.clone() };
        let picture = playback.whole_scene(&view, &options).map_or_else(String::new, |scene| scene.label);
        by_lang.insert(lang.code().to_owned(), json!({ "picture": picture, "question": question, "title": title }));
    }
    by_lang.sort_keys();
    serde_json::Value::Object(by_lang).to_string()
}

/// A run at the moment with which it opens.
fn opened(scenario: &Compiled) -> Result<Playback, Failure> {
    let lesson = &scenario.lesson;
    let session = Session::open(scenario.plan.clone(), Default::default(), netsplit::systems::open).map_err(Failure::from)?;
    let mut playback = Playback::of_lesson(session, Lang::En, scenario.clone());
    playback.seek_time(lesson.start_us);
    playback.work(&mut |_| false);
    Ok(playback)
}

/// A run at the moment at which a reader has performed the steps and reached the goal.
fn ended(scenario: &Compiled) -> Result<Playback, Failure> {
    let mut session = Session::open(with_steps(scenario)?, Default::default(), netsplit::systems::open)?;
    session.seek_time_begin(ends_us(scenario)?);
    session.finish();
    Ok(Playback::new(session, Lang::En, Goals::default(), scenario.lesson.pace_us_per_ms as f64))
}
