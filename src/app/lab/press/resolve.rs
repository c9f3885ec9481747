//! Finds the actions for an intent on the board.

use super::{Chosen, Context, Intent, NodeVerb, Presser};
use crate::board::Press;
use netsplit_base::NodeId;
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::{Action, Cut};
use netsplit_words as words;

impl From<Press> for Chosen {
    fn from(Press { actions, caption }: Press) -> Chosen {
        Chosen { actions, caption, note: String::new() }
    }
}

impl Presser<'_> {
    /// The actions of an intent, if the reader may take them at the cursor.
    pub(super) fn resolve(&mut self, intent: Intent, context: &Context) -> Result<Chosen, Problem> {
        let chosen = match intent {
            Intent::Button(id) => self.button(&id, context)?,
            Intent::Switch(kind, node) => self.flip(&kind, node)?,
            Intent::Node(verb, node) => self.act_on_node(verb, node),
            Intent::Split(side) => match self.playback.run.board().split(side) {
                Ok(cut) => self.partition(cut, context),
                Err(caption) => Chosen { caption, ..Chosen::default() },
            },
            Intent::Partition(cut) => self.partition(cut, context),
            Intent::Heal => self.playback.run.board().heal().into(),
            Intent::Ask(client, operation) => self.playback.run.board().ask(client, context.selected, operation).into(),
            Intent::Actions(chosen) => chosen,
            Intent::Step(_) | Intent::FamousFailure(..) | Intent::StartOver | Intent::Undo | Intent::UndoExperiment => {
                Chosen::default()
            }
        };
        if chosen.actions.is_empty() {
            let refusal = self.refusal("cannot-now");
            return Err(if chosen.caption.is_empty() { refusal } else { Problem { message: chosen.caption, ..refusal } });
        }
        self.admit(&chosen.actions, context)?;
        Ok(chosen)
    }

    fn button(&mut self, id: &str, context: &Context) -> Result<Chosen, Problem> {
        let press = self.playback.run.board().quick_press(id, context.selected).ok_or_else(|| self.refusal("no-such-control"))?;
        let mut chosen = Chosen::from(press);
        if id == "repair" {
            return Ok(self.allowed_repairs(chosen, context));
        }
        // The last action of a fault is the fault itself, which an embed may allow without the preparations.
        if id == "fault" && chosen.actions.len() > 1 && self.admit(&chosen.actions, context).is_err() {
            return Ok(Vec::from_iter(chosen.actions.pop()).into());
        }
        Ok(chosen)
    }

    /// An embed may have planned faults that its reader is not allowed to repair, and some faults have no repair.
    fn allowed_repairs(&self, mut all: Chosen, context: &Context) -> Chosen {
        let lang = self.playback.run.lang();
        let mut allowed = all.actions.clone();
        allowed.retain(|action| context.limits.offers(action.name()));
        if !allowed.is_empty() && allowed.len() < all.actions.len() {
            all = Chosen { caption: words::word(lang, "press.repairs-some").to_owned(), ..allowed.into() };
        }
        let faults = self.playback.run.board().fault_board(None).map(|board| board.faults).unwrap_or_default();
        if let Some(lasting) = faults.iter().find(|fault| fault.repair.actions.is_empty()) {
            all.caption = words::format(lang, "press.lasting", &[("fault", &lasting.text)]);
        }
        all
    }

    fn flip(&self, kind: &str, node: NodeId) -> Result<Chosen, Problem> {
        let switch = self.playback.run.board().switch(kind, node).ok_or_else(|| self.refusal("no-such-control"))?;
        Ok(switch.press.into())
    }

    /// The board knows what belongs to a fault, such as a write that waits for its paused sender. Where it has no switch to flip,
    /// the bare action is taken or refused.
    fn act_on_node(&self, verb: NodeVerb, node: NodeId) -> Chosen {
        let (kind, turns_on, bare) = match verb {
            NodeVerb::Crash => ("down", true, Some(Action::Crash(node))),
            NodeVerb::Restart => ("down", false, Some(Action::Restart { node, empty: false })),
            NodeVerb::Pause => ("paused", true, Some(Action::Pause(node))),
            NodeVerb::Resume => ("paused", false, Some(Action::Resume(node))),
            NodeVerb::CutOff => ("cut-off", true, None),
            NodeVerb::Reconnect => ("cut-off", false, None),
        };
        if let Some(switch) = self.playback.run.board().switch(kind, node).filter(|switch| switch.on != turns_on) {
            return switch.press.into();
        }
        if let Some(action) = bare {
            return vec![action].into();
        }
        let key = if turns_on { "press.is-cut-off" } else { "press.is-connected" };
        Chosen {
            caption: words::format(self.playback.run.lang(), key, &[("node", &self.playback.run.labels().node_name(node))]),
            ..Chosen::default()
        }
    }

    /// Where the reader may not heal the earlier partition, the new one adds to it.
    fn partition(&mut self, cut: Cut, context: &Context) -> Chosen {
        let mut actions = self.playback.run.board().partition(cut);
        if actions.len() == 1 || self.admit(&actions, context).is_ok() {
            return actions.into();
        }
        let note = words::word(self.playback.run.lang(), "press.partition-stays").to_owned();
        Chosen { note, ..Vec::from_iter(actions.pop()).into() }
    }
}
