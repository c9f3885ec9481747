//! The texts that a picture must keep at every size: the figure of the lesson's ending, and those in `decisive/SYSTEM.txt`.
//!
//! A line there is `scenario | moment | English | German`. Texts are separated by `;`, and the moment `all` stands for every one.

use crate::support::scenes::text_of;
use netsplit_base::RunSide;
use netsplit_drawing::scene::Scene;
use netsplit_lab::playback::Playback;
use netsplit_scenario::library;
use netsplit_words::Lang;

/// The moments that a scenario's lines name, each with one text.
pub(super) fn listed(id: &str, lang: Lang) -> Vec<(String, String)> {
    let (system, name) = id.split_once('/').expect("an id");
    let table = std::fs::read_to_string(format!("{}/tests/course/legibility/decisive/{system}.txt", env!("CARGO_MANIFEST_DIR")));
    let mut texts = Vec::new();
    for line in table.expect("each system has a table").lines() {
        let [scenario, moment, english, german] = line.split('|').map(str::trim).collect::<Vec<_>>()[..] else {
            panic!("four columns: {line}");
        };
        let listed_id = format!("{system}/{scenario}");
        assert!(library::all().iter().any(|it| *it.id == *listed_id), "no such scenario: {line}");
        let column = if lang == Lang::En { english } else { german };
        texts.extend(column.split(';').filter(|_| scenario == name).map(|text| (moment.to_owned(), text.trim().to_owned())));
    }
    texts
}

/// The number that the story shows and the index of its run, if the cursor is at its ending. The story measures it without the view.
pub(super) fn figure(lab: &mut Playback) -> Option<(String, usize)> {
    let ending = lab.story()?.ending.filter(|ending| (ending.event, ending.at_us) == (lab.cursor().event, lab.cursor().at_us))?;
    let figure = &netsplit_json::json!(ending)["figure"];
    let run = RunSide::BOTH.iter().position(|run| netsplit_json::json!(run) == figure["run"])?;
    Some((figure["text"].as_str()?.to_owned(), run))
}

/// Whether a scenario's file gives its story a figure.
pub(super) fn has_figure(id: &str) -> bool {
    let path = format!("{}/src/systems/{}.toml", env!("CARGO_MANIFEST_DIR"), id.replace('/', "/scenarios/"));
    let file = std::fs::read_to_string(path).expect("each scenario has a file");
    file.split("\n[").any(|table| table.starts_with("story]") && table.contains("\nfigure = "))
}

/// Whether a picture has these words in a row, on one line or several. With `in_bold` an axis or a remark does not count.
pub(super) fn shows(scene: &Scene, wanted: &str, in_bold: bool) -> bool {
    let texts = scene.shapes.iter().filter_map(text_of).filter(|text| text.bold || !in_bold);
    let (shown, wanted): (Vec<&str>, Vec<&str>) =
        (texts.flat_map(|text| words(&text.content)).collect(), words(wanted).collect());
    shown.windows(wanted.len()).any(|run| run == wanted)
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| c.is_whitespace() || c == '/')
        .map(|word| word.trim_end_matches([',', '.', ':', ';']))
        .filter(|it| !it.is_empty())
}
