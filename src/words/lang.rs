//! The languages, and where their texts come from.

use std::collections::HashMap;
use std::sync::OnceLock;

/// A language of the catalog.
///
/// English is compiled in. Every other language has a file for the page, `www/data/words/<code>.json`, and one in each system's
/// folder, `words.<code>.json`. The build merges them. The page loads the result on demand and passes its `lab` part to
/// [`learn`]; the command line embeds all languages. Texts that are missing or not yet loaded fall back to English.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Lang {
    /// English.
    #[default]
    En,
    /// German.
    De,
}

/// Texts by their keys.
type Texts = HashMap<String, String>;

static LEARNT: [OnceLock<Texts>; Lang::ALL.len()] = [const { OnceLock::new() }; Lang::ALL.len()];

impl Lang {
    /// Every supported language.
    pub const ALL: [Lang; 2] = [Lang::En, Lang::De];

    /// The language with this code: `en`.
    pub fn from_code(code: &str) -> Option<Lang> {
        Lang::ALL.into_iter().find(|lang| lang.code() == code)
    }

    /// The language's code, as in HTML's `lang` attribute.
    pub fn code(self) -> &'static str {
        match self {
            Lang::En => "en",
            Lang::De => "de",
        }
    }

    /// The contents of the language's files: the page's, and one per system.
    #[cfg(any(test, feature = "cli"))]
    pub(crate) fn files(self) -> Vec<&'static str> {
        const SYSTEMS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/languages.rs"));
        const PAGE: &[(&str, &str)] = &[("de", include_str!("../../www/data/words/de.json"))];
        PAGE.iter().chain(SYSTEMS).filter(|(code, _)| *code == self.code()).map(|(_, text)| *text).collect()
    }

    /// The texts in the language's files.
    #[cfg(any(test, feature = "cli"))]
    fn built_in(self) -> Option<&'static Texts> {
        #[derive(serde::Deserialize)]
        struct File {
            lab: Texts,
        }
        // Tests read every file: at run time it cannot fail.
        let read = |text: &str| serde_json::from_str::<File>(text).map(|file| file.lab).unwrap_or_default();
        Some(LEARNT[self as usize].get_or_init(|| self.files().into_iter().flat_map(read).collect()))
    }

    #[cfg(not(any(test, feature = "cli")))]
    fn built_in(self) -> Option<&'static Texts> {
        LEARNT[self as usize].get()
    }
}

/// Registers a language's texts. Later calls for the same language are ignored.
pub fn learn(lang: Lang, texts: HashMap<String, String>) {
    let _ = LEARNT[lang as usize].set(texts);
}

/// The translation with this key; `None` for English.
pub(crate) fn text(lang: Lang, key: &str) -> Option<&'static str> {
    if lang == Lang::En {
        return None;
    }
    lang.built_in()?.get(key).map(String::as_str)
}
