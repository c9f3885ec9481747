//! The texts of the algorithms. A small module of the page lacks them, and learns a system's when the reader opens it.

use netsplit_base::linked;
use netsplit_toolkit::algorithm::Sources;
use netsplit_words::{self as words, Lang};
use serde::Serialize;
use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};

/// The texts that were learned, by language and key.
static LEARNED: Mutex<Vec<(Lang, HashMap<String, String>)>> = Mutex::new(Vec::new());

/// All that the page loads for one system's algorithm, apart from the functions' code.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct AlgorithmTexts {
    /// Pairs of a key and its text.
    pub texts: Vec<(String, &'static str)>,
    #[cfg_attr(feature = "ts", ts(inline))]
    pub sources: Vec<SourceRow>,
}

/// Where a line comes from.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SourceRow {
    pub line: &'static str,
    /// The functions that run it. Each is `FILE#NAME`, with a path from the system's `core/`.
    pub rust: Vec<&'static str>,
    /// The translated citation.
    pub paper: String,
}

/// The texts and sources of a system's algorithm, in a program that links them.
pub fn of_system(lang: Lang, system: &str) -> Option<AlgorithmTexts> {
    let lines = linked::all::<Sources>().find(|sources| sources.system == system)?.lines;
    let prefix = format!("algorithm.{system}.");
    let mut all = AlgorithmTexts { texts: Vec::new(), sources: Vec::new() };
    for (rest, text) in words::with_prefix(lang, &prefix) {
        all.texts.push((format!("{prefix}{rest}"), text));
    }
    for source in lines {
        let rust = source.rust.split(' ').collect();
        all.sources.push(SourceRow { line: source.line, rust, paper: words::source(lang, source.paper) });
    }
    Some(all)
}

/// Adds texts that [`of_system`] has given in another module.
pub fn learn(lang: Lang, texts: HashMap<String, String>) {
    LEARNED.lock().unwrap_or_else(PoisonError::into_inner).push((lang, texts));
}

/// A text of a system's algorithm. The parts of its key follow `algorithm.SYSTEM`.
pub(super) fn text(lang: Lang, system: &str, parts: &[&str]) -> Option<String> {
    let key = format!("algorithm.{system}.{}", parts.join("."));
    for (learned_lang, texts) in LEARNED.lock().unwrap_or_else(PoisonError::into_inner).iter() {
        if let Some(text) = texts.get(&key).filter(|_| *learned_lang == lang) {
            return Some(text.clone());
        }
    }
    words::text(lang, &key).map(str::to_owned)
}
