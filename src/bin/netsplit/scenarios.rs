//! `netsplit scenarios`: lists the built-in scenarios.

use super::{Done, Language, json_line};
use netsplit::scenario::Card;
use netsplit::view::rows;
use netsplit::words::Lang;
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
