//! PBFT's part of the time bar: a phase for each view. The phases are gray, because a hue stands for a request.

use crate::contract::run::Run;
use crate::contract::system::CheckedWorld;
use crate::systems::controls::{Overlay, Phase};
use crate::systems::pbft::Pbft;
use crate::words::{self, Lang};

/// The number of latest views that are shown.
const VIEWS_MAX: usize = 500;

pub(crate) fn overlay(run: &dyn Run, lang: Lang) -> Option<Overlay> {
    let live = CheckedWorld::<Pbft>::of(run)?;
    let later = &live.checks().chronicle.views;
    let skipped = later.len().saturating_sub(VIEWS_MAX);
    let starts: Vec<(u64, u64)> = (skipped == 0).then_some((0, 0)).into_iter().chain(later.iter_from(skipped).copied()).collect();
    let phase = |(index, &(view, from_us)): (usize, &(u64, u64))| {
        let node = words::node_name(lang, live.world().deployment().config.primary(view), run.naming());
        let long = words::format(lang, "pbft.picture.primary-of", &[("node", &node), ("n", &view.to_string())]);
        let labels = vec![long, words::epoch(lang, "pbft", view), view.to_string()];
        Phase { from_us, to_us: starts.get(index + 1).map(|(_, at_us)| *at_us), hue: None, labels }
    };
    Some(Overlay { phases: starts.iter().enumerate().map(phase).collect(), ..Overlay::default() })
}
