//! The legends of a system's views and the glossary of its terms.

use netsplit_contract::inspect::SystemInfo;
use netsplit_words::{self as words, Lang};
use serde::Serialize;

/// What Help explains about a system.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct HelpText {
    /// The symbols of all views except a ring of nodes, whose legend depends on the run.
    pub legend: Vec<LegendRow>,
    /// The system's terms, basic ones first.
    pub glossary: Vec<GlossaryRow>,
}

/// A symbol of a view, from the text with the key `legend.<view>.<symbol>`, or with `<system>.` before it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct LegendRow {
    /// The id of the view.
    #[cfg_attr(feature = "ts", ts(type = "ViewName"))]
    pub view: &'static str,
    /// A shape that the page can draw, such as `dashed-bar`.
    pub symbol: &'static str,
    /// What the shape means in this view.
    pub text: &'static str,
}

/// A term of a system, from the text `glossary.<system>.<id>`, which reads `Term: Definition.`
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct GlossaryRow {
    /// The term.
    pub term: &'static str,
    /// The definition.
    pub text: &'static str,
}

impl HelpText {
    pub fn of_rows(legend: Vec<LegendRow>, glossary: Vec<GlossaryRow>) -> HelpText {
        HelpText { legend, glossary }
    }

    /// Collects a system's help from the catalog of sentences.
    pub fn new(lang: Lang, info: &SystemInfo) -> HelpText {
        let legend = info.views.iter().flat_map(|&view| {
            let own = words::with_prefix(lang, &format!("{}.legend.{view}.", info.id));
            let texts = if own.is_empty() { words::with_prefix(lang, &format!("legend.{view}.")) } else { own };
            texts.into_iter().map(move |(symbol, text)| LegendRow { view, symbol, text })
        });
        let entries = words::with_prefix(lang, &format!("glossary.{}.", info.id));
        let glossary = entries.into_iter().filter_map(|(_, entry)| entry.split_once(": "));
        HelpText { legend: legend.collect(), glossary: glossary.map(|(term, text)| GlossaryRow { term, text }).collect() }
    }
}
