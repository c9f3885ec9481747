//! The single mode's part of the time bar: a phase for each attempt, and the moments at which values are chosen.

use crate::checks::votes::Round;
use crate::journal::ballots::Attempt;
use crate::views::ballots::decisions;
use crate::{Paxos, show};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::controls::{Overlay, Phase};
use netsplit_words::{self as words, Lang};

/// The number of latest attempts that are shown.
const ATTEMPTS_MAX: usize = 500;

pub(crate) fn overlay(run: &dyn Run, lang: Lang) -> Option<Overlay> {
    let live = CheckedWorld::<Paxos>::of(run).filter(|live| live.world().deployment().config.is_single())?;
    let (attempts, names) = (&live.checks().ballots.attempts, run.naming());
    let phase = |attempt: &Attempt| {
        let (node, n) = (words::node_name(lang, attempt.proposer, names), attempt.ballot.to_string());
        let labels = vec![words::format(lang, "paxos.ballots.attempt", &[("node", &node), ("n", &n)]), n];
        Phase { from_us: attempt.began_us, to_us: attempt.ended_us, hue: Some(((attempt.ballot - 1) % 4 + 1) as u8), labels }
    };
    let moment = |round: &Round| {
        let ((at_us, _), value) = (round.chosen?, show::label(round.proposal.value));
        let labels = vec![words::format(lang, "paxos.ballots.chosen", &[("value", &value)]), format!("✓ {value}")];
        Some(Phase { from_us: at_us, to_us: Some(at_us), hue: None, labels })
    };
    let phases = attempts.iter_from(attempts.len().saturating_sub(ATTEMPTS_MAX)).map(phase);
    let moments = decisions(&live.checks().votes).into_iter().flatten().filter_map(moment);
    Some(Overlay { phases: phases.chain(moments).collect(), ..Overlay::default() })
}
