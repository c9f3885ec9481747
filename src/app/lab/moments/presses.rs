//! Which actions of one instant came from one press.
//!
//! Links of earlier versions do not store that. There, a press is recognized as one that the board offered at that moment.

use crate::run::OpenRun;
use netsplit_sim::plan::Intervention;
use netsplit_timeline::player::Player;

/// The number of actions at the start of `script` that came from one press. `before` is the run just before them.
pub(crate) fn press_length(open: &OpenRun, before: &Player, script: &[Intervention]) -> usize {
    let Some(first) = script.first() else { return 0 };
    let at_once = Vec::from_iter(script.iter().take_while(|done| done.at.at_us == first.at.at_us));
    if at_once.len() == 1 {
        return 1;
    }
    let grouped = at_once.iter().take_while(|done| done.shares_press(first)).count();
    // An earlier version's repartition is guessed, and may be only the start of a press.
    if at_once.get(grouped).is_none_or(|next| next.press.is_some()) {
        return grouped;
    }
    let actions = Vec::from_iter(at_once.iter().map(|done| done.action.clone()));
    let offered = open.board().offered_presses(before.run(), first.action.node());
    let matching = offered.iter().filter(|press| actions.starts_with(&press.actions));
    let length = matching.map(|press| press.actions.len()).fold(grouped, usize::max);
    // Messages that are lost with a fault belong to it.
    length + actions[length..].iter().take_while(|action| action.emptied_link().is_some()).count()
}
