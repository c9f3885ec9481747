//! `netsplit pictures`: draws each scenario's illustration (for cards), its opening moment (for embeds before Play) and a
//! thumbnail of its key moment, and writes the captions.

use super::files::Folder;
use super::{Done, Failure, compile, programs};
use netsplit_drawing::palette::Theme;
use netsplit_drawing::svg::to_browser_svg;
use netsplit_json::json;
use netsplit_lab::pictures::{CARD, Kind, Still};
use netsplit_scenario::diagnostic::did_you_mean;
use netsplit_scenario::schema::Scenario;
use netsplit_scenario::{Compiled, Diagnostic, library};
use netsplit_shared_views::rows::ScenarioText;
use netsplit_words::Lang;
use std::path::PathBuf;

#[derive(clap::Args)]
pub(super) struct Arguments {
    /// Output folder. Files are named like `raft-leader-crash.light.svg`, `raft-leader-crash.dark.svg` and, in German,
    /// `raft-leader-crash.de.light.svg`. Pictures of the opening moment start with `raft-leader-crash.opening`, and a
    /// card's illustration with `raft-leader-crash.teaser`.
    /// `raft-leader-crash.json` has the title, the question and a description of the opening picture in every language
    folder: PathBuf,
    /// Ids of the scenarios to draw (default: all)
    scenarios: Vec<String>,
    /// Width in logical pixels; the default suits a scenario card
    #[arg(long, default_value_t = CARD.0, value_parser = clap::value_parser!(u32).range(64..=16_384))]
    width: u32,
    /// Height in logical pixels
    #[arg(long, default_value_t = CARD.1, value_parser = clap::value_parser!(u32).range(64..=16_384))]
    height: u32,
}

pub(super) fn run(arguments: &Arguments) -> Done {
    let scenarios = match &arguments.scenarios[..] {
        [] => library::all().iter().collect(),
        ids => ids.iter().map(|id| find(id)).collect::<Result<Vec<_>, _>>()?,
    };
    let folder = &mut Folder::open("pictures", "", &arguments.folder)?;
    let size = (arguments.width, arguments.height);
    let mut unplayed = Vec::new();
    for scenario in scenarios {
        let compiled = compile(scenario).map_err(Failure::Unusable)?;
        let name = scenario.id.replace('/', "-");
        let mut opening = Still::opening(&compiled)?;
        folder.write(&format!("{name}.json"), |out| out.write_all(words(&compiled, &mut opening).as_bytes()))?;
        draw(folder, &format!("{name}.opening"), &compiled, Kind::Opening, size)?;
        draw(folder, &name, &compiled, Kind::Thumbnail, size)?;
        if scenario.challenge.is_none() {
            draw(folder, &format!("{name}.teaser"), &compiled, Kind::Teaser, size)?;
        }
        unplayed.extend(programs::needs_engine(&compiled.plan).then_some(compiled.lesson.id));
    }
    programs::notice("drew only the card and the opening moment of", &unplayed);
    Ok(())
}

fn find(id: &str) -> Result<&'static Scenario, Diagnostic> {
    let ids = library::all().iter().map(|scenario| scenario.id.as_str());
    library::find(id).ok_or_else(|| Diagnostic::at(id, "unknown scenario", did_you_mean(id, ids)))
}

/// Draws a picture in every language and theme, into files whose names start with `name`.
fn draw(folder: &mut Folder<'_>, name: &str, scenario: &Compiled, kind: Kind, size: (u32, u32)) -> Done {
    let view = &scenario.lesson.view;
    let mut still = Still::of(scenario, kind)?;
    for lang in Lang::ALL {
        let unknown = || match kind {
            Kind::Teaser => Diagnostic::at(&scenario.lesson.id, "malformed illustration", "correct the system's cards.txt"),
            _ => Diagnostic::at(&scenario.lesson.id, format!("unknown view `{view}`"), "use one of the system's views"),
        };
        let scene = still.scene(kind, lang, size).ok_or_else(unknown)?;
        for (shade, theme) in [("light", Theme::Light), ("dark", Theme::Dark)] {
            let ending = if lang == Lang::En { shade.to_owned() } else { format!("{}.{shade}", lang.code()) };
            let svg = to_browser_svg(&scene, theme.palette());
            folder.write(&format!("{name}.{ending}.svg"), |out| out.write_all(svg.as_bytes()))?;
        }
    }
    Ok(())
}

/// The opening picture's captions by language, as JSON.
fn words(scenario: &Compiled, opening: &mut Still<'_>) -> String {
    let mut by_lang = netsplit_json::Map::new();
    for lang in Lang::ALL {
        let ScenarioText { title, question, .. } = ScenarioText::new(lang, &scenario.lesson);
        let picture = opening.scene(Kind::Opening, lang, CARD).map_or_else(String::new, |scene| scene.label);
        by_lang.insert(lang.code().to_owned(), json!({ "picture": picture, "question": question, "title": title }));
    }
    by_lang.sort_keys();
    netsplit_json::Value::Object(by_lang).to_string()
}
