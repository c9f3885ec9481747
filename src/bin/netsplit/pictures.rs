//! `netsplit pictures`: draws each scenario at its key moment (for lists) and at its opening moment (for embeds before Play), and
//! writes the captions.

use super::{Done, Failure, compile};
use netsplit::contract::inspect::Status;
use netsplit::drawing::layout::ViewOptions;
use netsplit::drawing::palette::Theme;
use netsplit::drawing::svg::to_svg;
use netsplit::lab::playback::Playback;
use netsplit::scenario::{Compiled, Diagnostic, library};
use netsplit::sim::plan::Action;
use netsplit::timeline::Session;
use netsplit::view::rows::ScenarioText;
use netsplit::words::Lang;
use serde_json::json;
use std::fs;
use std::path::{Path, PathBuf};

#[derive(clap::Args)]
pub(super) struct Arguments {
    /// Output folder. Files are named like `raft-leader-crash.light.svg`, `raft-leader-crash.dark.svg` and, in German,
    /// `raft-leader-crash.de.light.svg`. Pictures of the opening moment start with `raft-leader-crash.opening`.
    /// `raft-leader-crash.json` has the title, the question and a description of the opening picture in every language
    folder: PathBuf,
    /// Width in logical pixels; the default fits a scenario card without scaling down
    #[arg(long, default_value_t = 288, value_parser = clap::value_parser!(u32).range(64..=16_384))]
    width: u32,
    /// Height in logical pixels
    #[arg(long, default_value_t = 180, value_parser = clap::value_parser!(u32).range(64..=16_384))]
    height: u32,
}

pub(super) fn run(arguments: &Arguments) -> Done {
    fs::create_dir_all(&arguments.folder)?;
    // The caption names the violated property. The picture itself names the broken rule.
    let sized = |(width, height)| ViewOptions { verdicts_elsewhere: true, ..ViewOptions::sized(width, height) };
    for scenario in library::all() {
        let compiled = compile(scenario).map_err(Failure::Unusable)?;
        let name = arguments.folder.join(scenario.id.replace('/', "-"));
        let mut opening = opened(&compiled)?;
        fs::write(name.with_added_extension("json"), words(&compiled, &opening, &sized(EMBED)))?;
        draw(&name.with_added_extension("opening"), &compiled, &mut opening, &sized(EMBED))?;
        draw(&name, &compiled, &mut telling(&compiled)?, &sized((arguments.width.into(), arguments.height.into())))?;
    }
    Ok(())
}

/// Width and height of the stage in an embed of the usual size, logical pixels.
const EMBED: (f64, f64) = (640.0, 300.0);

/// Draws the current state in every language and theme, into files whose names start with `name`.
fn draw(name: &Path, scenario: &Compiled, playback: &mut Playback, options: &ViewOptions) -> Done {
    let view = &scenario.lesson.view;
    for lang in Lang::ALL {
        let options = ViewOptions { lang, ..options.clone() };
        // Its chips are rows of the lab.
        playback.set_lang(lang);
        let unknown = || Diagnostic::at(&scenario.lesson.id, format!("unknown view `{view}`"), "use one of the system's views");
        let scene = playback.whole_scene(view, &options).ok_or_else(unknown)?;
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

/// Performs the steps and plays until the goal is reached and, with a broken rule, until its property is violated.
fn telling(scenario: &Compiled) -> Result<Playback, Failure> {
    let lesson = &scenario.lesson;
    let mut playback = opened(scenario)?;
    let mut offered = 0;
    while playback.cursor().at_us < lesson.end_us && !(playback.goal_reached() && shows_violation(&playback, scenario)) {
        let done = playback.steps_done().iter().take_while(|done| **done).count();
        if done >= offered {
            offered = done + 1;
            let actions = lesson.actions(done, 0, playback.session().run());
            // Healing would hide why two runs gave different answers.
            if matches!(actions.first(), Some(Action::Heal(_))) && playback.session().difference().is_some() {
                break;
            }
            if !actions.is_empty() {
                // Skip a step that is not possible right now; `verify` reports those.
                let _ = playback.act_all(actions);
            }
        }
        if playback.step().is_none() {
            break;
        }
    }
    Ok(playback)
}

/// Whether the broken rules have violated their properties, as far as checkers cover them.
fn shows_violation(playback: &Playback, scenario: &Compiled) -> bool {
    let run = playback.session().run();
    run.info().falls_with(&scenario.plan.mutants).is_empty()
        || run.verdicts().iter().any(|verdict| verdict.status == Status::Violated)
}
