//! The languages, and where their texts come from.

use netsplit_base::linked::{self, Linked};
use std::collections::HashMap;
use std::sync::OnceLock;

/// A language of the catalog.
///
/// English is compiled in. Every other language has a file `words.<code>.json` in this crate and in each system's.
/// The build merges them with the page's own. The page loads the result on demand and passes its `lab` part to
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

/// The code and the text of each file `words.<code>.json` of a crate.
pub struct Translations(pub &'static [(&'static str, &'static str)]);

impl Linked for Translations {}

/// The translations of all texts that belong to no system.
pub static TRANSLATIONS: Translations = Translations(&[("de", include_str!("words.de.json"))]);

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

    /// The contents of the language's linked files.
    pub fn files(self) -> Vec<&'static str> {
        let all = linked::all::<Translations>().flat_map(|translations| translations.0);
        all.filter(|(code, _)| *code == self.code()).map(|(_, text)| *text).collect()
    }

    /// The texts that were learned, or else those in the language's files.
    fn texts(self) -> Option<&'static Texts> {
        #[derive(serde::Deserialize)]
        struct File {
            lab: Texts,
        }
        if !cfg!(feature = "translations") {
            return LEARNT[self as usize].get();
        }
        // Tests read every file: at run time it cannot fail.
        let read = |text: &str| serde_json::from_str::<File>(text).map(|file| file.lab).unwrap_or_default();
        Some(LEARNT[self as usize].get_or_init(|| self.files().into_iter().flat_map(read).collect()))
    }
}

/// Registers a language's texts. Later calls for the same language are ignored.
pub fn learn(lang: Lang, texts: HashMap<String, String>) {
    let _ = LEARNT[lang as usize].set(texts);
}

/// The translation with this key; `None` for English.
pub fn text(lang: Lang, key: &str) -> Option<&'static str> {
    if lang == Lang::En {
        return None;
    }
    lang.texts()?.get(key).map(String::as_str)
}
