//! `netsplit scenarios`: lists the built-in scenarios.

use super::{Done, Language, json_line};
use netsplit::scenario::Card;
use netsplit::systems::SYSTEMS;
use netsplit::view::rows;
use std::io::Write;

#[derive(clap::Args)]
pub(super) struct Arguments {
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
    let width = cards.iter().map(|card| card.id.len()).max().unwrap_or(0);
    for card in &cards {
        if arguments.json {
            json_line(out, "scenario", card)?;
        } else {
            let number = card.lesson.map_or(String::new(), |n| format!(" (lesson {n})"));
            writeln!(out, "{:width$}  {}{number}\n{:width$}  Look for: {}", card.id, card.title, "", card.looks_for)?;
        }
    }
    Ok(())
}

/// Each system's lessons by number, each followed by its variants.
fn in_teaching_order(cards: &[Card]) -> Vec<Card> {
    let number = |id: &str| cards.iter().find(|card| card.id == id)?.lesson;
    let mut ordered = cards.to_vec();
    ordered.sort_by_cached_key(|card| {
        let system = SYSTEMS.iter().position(|entry| entry.id == card.system);
        (system, number(card.parent.unwrap_or(card.id)), card.parent.is_some())
    });
    ordered
}
