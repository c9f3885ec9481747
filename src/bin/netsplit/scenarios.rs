//! `netsplit scenarios`: lists the built-in scenarios.

use super::{Done, Language, json_line};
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
    let cards = rows::cards(arguments.lang.lang);
    let width = cards.iter().map(|card| card.id.len()).max().unwrap_or(0);
    for card in &cards {
        if arguments.json {
            json_line(out, "scenario", card)?;
        } else {
            writeln!(out, "{:width$}  {}\n{:width$}  Look for: {}", card.id, card.title, "", card.looks_for)?;
        }
    }
    Ok(())
}
