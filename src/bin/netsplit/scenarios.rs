//! `netsplit scenarios`: lists the built-in scenarios.

use super::{Done, Language, json_line};
use netsplit_scenario::diagnostic::nearest;
use netsplit_scenario::{Card, Diagnostic, library};
use netsplit_shared_views::rows;
use netsplit_toolkit as toolkit;
use netsplit_words::Lang;
use std::io::Write;

#[derive(clap::Args)]
pub(super) struct Arguments {
    /// List only the scenarios that match all these words: a system, a kind such as `lesson`, or a subject such as `fencing`
    words: Vec<String>,
    /// Print one JSON object per line
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    lang: Language,
}

pub(super) fn run(arguments: &Arguments, out: &mut impl Write) -> Done {
    let mut cards = rows::cards(arguments.lang.lang);
    if !arguments.json {
        cards = in_teaching_order(&cards);
    }
    let words = arguments.words.join(" ");
    cards.retain(|card| is_about(card, &words));
    if cards.is_empty() {
        return Err(
            Diagnostic::at("", format!("no scenario matches `{words}`"), "try fewer words, or a system such as `raft`").into()
        );
    }
    let width = cards.iter().map(|card| card.id.len()).max().unwrap_or(0);
    for card in &cards {
        if arguments.json {
            json_line(out, "scenario", card)?;
        } else {
            let number = match card.lesson {
                Some(n) => format!(" ({} {n})", card.kind),
                None if card.parent.is_some() => String::new(),
                None => format!(" ({})", card.kind),
            };
            writeln!(out, "{:width$}  {}{number}\n{:width$}  Look for: {}", card.id, card.title, "", card.looks_for)?;
        }
    }
    Ok(())
}

/// Whether a card matches each of the words. The id of a system matches only that system's cards.
fn is_about(card: &Card, words: &str) -> bool {
    let keywords = card.keywords.join(" ");
    let text = [card.id, card.system_name, card.kind, card.title, card.looks_for, keywords.as_str()].join(" ").to_lowercase();
    let has = |word: &str| if toolkit::info(word).is_some() { card.system == word } else { text.contains(word) };
    words.to_lowercase().split_whitespace().all(has)
}

/// The system with the most scenarios on a subject, such as `2pc`.
pub(super) fn system_about(subject: &str) -> Option<&'static str> {
    let mut cards = rows::cards(Lang::En);
    cards.retain(|card| is_about(card, &subject.replace(['-', '_'], " ")));
    cards.iter().map(|card| card.system).max_by_key(|system| cards.iter().filter(|card| card.system == *system).count())
}

/// The hint for a name that is no scenario's id.
pub(super) fn hint(name: &str) -> String {
    if toolkit::info(name).is_some() {
        return format!("run `netsplit scenarios {name}` for the scenarios of this system");
    }
    let ids = Vec::from_iter(library::all().iter().chain(library::playgrounds()).map(|scenario| scenario.id.as_str()));
    let mut meant = Vec::from_iter(nearest(name, ids.iter().copied()).filter(|_| name.contains('/')));
    if meant.is_empty() {
        let near = nearest(without_system(name), ids.iter().copied().map(without_system));
        meant.extend(ids.iter().copied().filter(|id| Some(without_system(id)) == near));
    }
    if meant.is_empty() {
        meant.extend(nearest(name, ids.iter().copied()));
    }
    if meant.is_empty() {
        return "run `netsplit scenarios WORD` to search the list, or give a file name ending in .toml".to_owned();
    }
    format!("did you mean `{}`?", meant.join("` or `"))
}

fn without_system(id: &str) -> &str {
    id.rsplit('/').next().unwrap_or(id)
}

/// Each track's lessons by number, each followed by its variants, and then the track's challenge and incidents.
fn in_teaching_order(cards: &[Card]) -> Vec<Card> {
    let number = |id: &str| cards.iter().find(|card| card.id == id)?.lesson;
    let tracks = rows::course(Lang::En).tracks;
    let mut ordered = cards.to_vec();
    ordered.sort_by_cached_key(|card| {
        let track = tracks.iter().position(|track| track.id == card.track);
        (track, number(card.parent.unwrap_or(card.id)).unwrap_or(u32::MAX), card.parent.is_some(), card.kind)
    });
    ordered
}
