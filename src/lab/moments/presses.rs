//! Which actions of one instant came from one press.
//!
//! A link does not store that. So a press is also recognized by what it does: it is one that the board offered at that moment.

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
    // A link's groups are guessed from its partitions, and may be shorter than the press.
    let groups = open.groups.on(open.session.cursor().branch);
    let group = groups.iter().find(|group| group.contains(&first.n));
    let grouped = group.map_or(1, |group| at_once.iter().take_while(|done| group.contains(&done.n)).count());
    let actions = Vec::from_iter(at_once.iter().map(|done| done.action.clone()));
    let offered = open.offered_presses(before.run(), first.action.node());
    let matching = offered.iter().filter(|press| actions.starts_with(&press.actions));
    let length = matching.map(|press| press.actions.len()).fold(grouped, usize::max);
    // Messages that are lost with a fault belong to it.
    length + actions[length..].iter().take_while(|action| action.emptied_link().is_some()).count()
}
