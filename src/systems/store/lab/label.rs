//! The heading of a store's run.

use super::core::config::{Config, Mode};
use netsplit_base::{Note, note_kinds};

note_kinds! {
    /// The CP store's quorum.
    CP = "store.label.cp", ["needs": Int, "of": Int];
    /// The AP store's R, W and N.
    AP = "store.label.ap", ["r": Int, "w": Int, "n": Int];
    /// The AP store without quorums.
    AP_ANY = "store.label.ap-any", [];
}

pub(super) fn of(config: &Config) -> (&'static str, Note) {
    let needs = config.rules.majority_of(config.replicas.into(), None) as u64;
    match config.mode {
        Mode::Cp => ("CP", Note::new(&CP, [needs, config.replicas.into()])),
        Mode::Ap if (config.ap.r, config.ap.w, config.ap.sessions) == (1, 1, false) => ("AP", Note::new(&AP_ANY, [])),
        Mode::Ap => ("AP", Note::new(&AP, [config.ap.r, config.ap.w, config.ap.n].map(u64::from))),
    }
}
