//! A press: one intent in, and one result out.
//!
//! `intent` has what a reader can ask for, `resolve` finds its actions, and `limits` decides whether they are allowed. `prepare`
//! makes all refusals. `step` and `undo` have the rules of those two buttons. This file takes the actions, words the caption and
//! decides whether to play on.

mod intent;
mod limits;
mod prepare;
mod resolve;
mod step;
mod undo;

pub use intent::{Chosen, Intent, NodeVerb, named_node};
pub use limits::Limits;
pub use step::DueStep;

use crate::board::controls::SystemControls;
use crate::call_rows::{Acted, ActedThere, RunWithLesson};
use crate::compare::ActedInBoth;
use crate::narrator::Cued;
use crate::playback::Playback;
use crate::playground::famous_failures::FamousFailures;
use netsplit_base::NodeId;
use netsplit_scenario::famous_failure::FamousFailureRun;
use netsplit_share::{Origin, SavedRun};
use netsplit_shared_views::problem::Problem;
use netsplit_shared_views::rows::EventRow;
use netsplit_sim::plan::{Action, Plan};
use netsplit_words as words;
use prepare::Prepared;
use serde::Serialize;

/// What the page knows about a press or a cue, and the run does not.
#[derive(Clone, Debug, Default)]
pub struct Context {
    pub limits: Limits,
    /// The node from which a request should come.
    pub selected: Option<NodeId>,
    /// Whether an embed's host page presses. Playback then stays as it is.
    pub is_by_host: bool,
    /// Whether the reader has paused on purpose, or wants no motion.
    pub stays_paused: bool,
    /// Whether playback stops where a lesson's step is due.
    pub waits_for_steps: bool,
    /// Whether a lesson's step is refused unless it is the open one.
    pub keeps_step_order: bool,
    /// Whether a playground's routine events leave the caption of a press alone, as in a figure.
    pub keeps_caption: bool,
    /// Whether the reader has yet to make the lesson's prediction.
    pub asks_prediction: bool,
    /// Whether a class makes that prediction, so that the performance of all steps waits for it.
    pub asks_class: bool,
    /// The real time in milliseconds, which decides how long a caption stays.
    pub now_ms: f64,
}

/// What a press has done.
#[derive(Default, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Pressed {
    /// What to tell the reader; empty if nothing has happened yet.
    pub caption: String,
    /// The actions that were applied.
    pub actions: Vec<Action>,
    /// The event of the last of them.
    pub event: Option<EventRow>,
    /// Whether a new branch began, because the cursor was in the past.
    pub branched: bool,
    /// Whether playback was asked to go on, to show their effect.
    pub plays: bool,
    /// Whether the fault's moment has yet to come, so that the press must be repeated then.
    pub is_early: bool,
    /// What the page should show.
    pub cued: Cued,
    /// The plan of the run that the press asks for, for `Lab.open`. This run stays as it is.
    pub opens: Option<RunWithLesson>,
    /// The steps and the result of the famous failure that it opens.
    pub famous_failure: Option<FamousFailureRun>,
}

/// Resolves, checks and performs the reader's presses.
pub struct Presser<'a> {
    pub(crate) playback: &'a mut Playback,
}

impl Presser<'_> {
    /// Does what the reader asks for. All of its actions are undone, moved and told together.
    pub fn press(&mut self, intent: Intent, context: &Context) -> Result<Pressed, Problem> {
        self.playback.narrator().begin_cue(context.now_ms);
        let pressed = self.press_within_cue(intent, context)?;
        Ok(Pressed { cued: self.playback.narrator().end_cue(), ..pressed })
    }

    /// Presses for the narrator, whose cue or frame is under way.
    pub(crate) fn press_within_cue(&mut self, intent: Intent, context: &Context) -> Result<Pressed, Problem> {
        let prepared = self.prepare(intent, context)?;
        self.perform(prepared, context)
    }

    /// Says why a press would be refused at the cursor, and changes nothing.
    pub fn check_press(&mut self, intent: Intent, context: &Context) -> Result<(), Problem> {
        self.prepare(intent, context).map(drop)
    }

    fn perform(&mut self, prepared: Prepared, context: &Context) -> Result<Pressed, Problem> {
        let is_request = matches!(prepared, Prepared::Request(_));
        let chosen = match prepared {
            Prepared::Actions(chosen) | Prepared::Request(chosen) => chosen,
            Prepared::LaterPartition(at_us, cut) => {
                self.playback.seek_time(at_us);
                self.playback.work(&mut |_| false);
                self.resolve(Intent::Partition(cut), context)?
            }
            Prepared::Early(caption) => {
                self.playback.narrator().say(caption.clone());
                return Ok(Pressed { caption, is_early: true, ..Pressed::default() });
            }
            Prepared::Step(step) => return self.press_step(step, context),
            Prepared::Undo => return self.press_undo(),
            Prepared::UndoExperiment => return self.press_undo_experiment(),
            Prepared::FamousFailure(id, with_remedy) => return self.open_famous_failure(&id, with_remedy),
            Prepared::StartOver => return self.start_over(),
        };
        let mut pressed = self.take(chosen, context)?;
        if is_request && !pressed.plays && !context.is_by_host && self.answer_needs_play() {
            pressed.add(words::word(self.playback.run.lang(), "press.needs-play"));
        }
        self.show_actions(&pressed, context);
        Ok(pressed)
    }

    /// Tells the actions of a press, and plays on if that shows their effect.
    fn show_actions(&mut self, pressed: &Pressed, context: &Context) {
        self.playback.narrator().tell_press(pressed);
        if context.keeps_caption && self.playback.run.run_kind().is_live() {
            self.playback.narrator().hold_caption(pressed);
        }
        // The action may have ended a step, and the next one's moment is now.
        if self.playback.transport.playing && self.playback.narrator().is_waiting() {
            self.playback.narrator().pause();
        }
        if pressed.plays {
            self.playback.narrator().play(context);
        }
    }

    /// Applies actions that are allowed, and words their caption.
    fn take(&mut self, Chosen { actions, caption, note }: Chosen, context: &Context) -> Result<Pressed, Problem> {
        let lang = self.playback.run.lang();
        let parent = self.playback.run.session().cursor().branch;
        let shows_effect = self.is_free() && !matches!(&actions[..], [only] if is_on_one_item(only));
        let count = actions.len();
        // A link's later actions have no flags yet, so they must not follow the reader's. A lesson's steps may.
        let are_steps = self.playback.run.lesson().is_some() && self.playback.run.session().lesson().has_only_steps_ahead();
        self.playback.run.session_mut().keep_later_actions(are_steps);
        let acted = self.act_everywhere(actions);
        self.playback.run.session_mut().keep_later_actions(true);
        let acted = acted?;
        let script = self.playback.run.interventions();
        let mut pressed = Pressed {
            actions: script[script.len() - acted.done.min(script.len())..].iter().map(|done| done.action.clone()).collect(),
            event: acted.event.clone(),
            branched: acted.branched,
            plays: shows_effect && self.may_play(context),
            ..Pressed::default()
        };
        if let Some(event) = &mut pressed.event {
            if !caption.is_empty() && acted.done == count {
                event.text = caption;
            }
            if !self.playback.run.hides_answers() {
                pressed.caption = event.text.clone();
            }
        }
        if acted.branched {
            pressed.add(&words::format(lang, "press.branched", &[("branch", &self.playback.run.branch_list().name(parent))]));
        }
        pressed.add(&self.refusals_in_comparison(&acted));
        if acted.done == count {
            pressed.add(&note);
        } else if acted.refused.is_none() {
            pressed.add(&words::format(lang, "press.partly", &[("done", &acted.done.to_string()), ("n", &count.to_string())]));
        }
        Ok(pressed)
    }

    /// Acts on the current and the compared branch. Success on either one counts as success.
    pub fn act_everywhere(&mut self, actions: Vec<Action>) -> Result<Acted, Problem> {
        let (here, there) = if self.playback.run.session().compared().is_some() {
            let ActedInBoth { here, there } =
                self.playback.comparison().act_in_both(actions).map_err(|error| self.playback.run.problem(&error))?;
            (here, Some(there))
        } else {
            (self.playback.act_and_complete(actions), None)
        };
        let (done, refused) = match here {
            Ok(done) => (done, None),
            Err(error) if matches!(there, Some(Ok(_))) => (Vec::new(), Some(self.playback.run.problem(&error).message)),
            Err(error) => return Err(self.playback.run.problem(&error)),
        };
        let there = there.map(|there| match there {
            Ok(acted) => ActedThere { branched: acted.iter().any(|acted| acted.branched), refused: None },
            Err(error) => ActedThere { branched: false, refused: Some(self.playback.run.problem(&error).message) },
        });
        Ok(Acted {
            done: done.len(),
            branched: done.iter().any(|acted| acted.branched),
            branch: self.playback.run.session().cursor().branch.0,
            event: done.last().and_then(|acted| self.playback.run.event_log().row(acted.position)),
            refused,
            there,
        })
    }

    /// Says on which of two compared branches the actions were refused; empty if on neither.
    fn refusals_in_comparison(&self, acted: &Acted) -> String {
        let Some(compared) = self.playback.run.session().compared() else { return String::new() };
        let (key, why) = match (&acted.refused, acted.there.as_ref().and_then(|there| there.refused.as_ref())) {
            (Some(why), _) => ("press.only-there", why),
            (None, Some(why)) => ("press.only-here", why),
            (None, None) => return String::new(),
        };
        let (here, there) = (
            self.playback.run.branch_list().name(self.playback.run.session().cursor().branch),
            self.playback.run.branch_list().name(compared),
        );
        words::format(self.playback.run.lang(), key, &[("here", &here), ("there", &there), ("why", &sentence(why.clone()))])
    }

    /// Whether no step is left to follow: the run has no lesson, or its cursor has reached the lesson's ending.
    fn is_free(&mut self) -> bool {
        let position = self.playback.cursor().event;
        self.playback.run.run_kind().plays_after_actions()
            || self.playback.story().and_then(|story| story.ending).is_some_and(|ending| position >= ending.event)
    }

    fn may_play(&self, context: &Context) -> bool {
        let is_held = context.stays_paused || context.is_by_host || self.playback.cursor().at_us >= context.limits.to_us;
        !is_held && !self.waits_for_reader() && self.playback.run.session().compared().is_none()
    }

    /// Whether the reader delivers the messages, or must take a traitor's turn.
    fn waits_for_reader(&self) -> bool {
        SystemControls::of(&self.playback.run).by_hand() == Some(true) || self.playback.waits_for_turn()
    }

    fn answer_needs_play(&mut self) -> bool {
        !self.playback.transport.playing && !self.waits_for_reader() && self.playback.run.challenge().is_none()
    }

    fn open_famous_failure(&self, id: &str, with_remedy: bool) -> Result<Pressed, Problem> {
        let (famous_failure, origin) = FamousFailures::of(&self.playback.run).prepare(id, with_remedy)?;
        Ok(Pressed {
            opens: Some(opening(famous_failure.plan.clone(), Some(origin))),
            famous_failure: Some(famous_failure),
            ..Pressed::default()
        })
    }

    fn start_over(&self) -> Result<Pressed, Problem> {
        let plan = FamousFailures::of(&self.playback.run).own_plan().ok_or_else(|| self.refusal("no-playground"))?;
        let follows_famous_failure = self.playback.run.origin().is_some_and(|origin| origin.famous_failure.is_some());
        let key = if follows_famous_failure { "press.starts-over.own" } else { "press.starts-over" };
        Ok(Pressed {
            caption: words::word(self.playback.run.lang(), key).to_owned(),
            opens: Some(opening(plan, None)),
            ..Pressed::default()
        })
    }
}

impl Pressed {
    /// Appends a sentence to the caption.
    fn add(&mut self, sentence: &str) {
        if !self.caption.is_empty() && !sentence.is_empty() {
            self.caption.push(' ');
        }
        self.caption.push_str(sentence);
    }
}

fn opening(plan: Plan, origin: Option<Origin>) -> RunWithLesson {
    RunWithLesson { run: SavedRun::new(plan), lesson: None, engine: None, origin }
}

/// Whether an action concerns one message or timer, which the reader does while going through a run event by event.
fn is_on_one_item(action: &Action) -> bool {
    matches!(action, Action::Choose(_) | Action::Message { .. })
}

/// Ends a text with a period, unless it has an ending.
pub(crate) fn sentence(text: String) -> String {
    if text.ends_with(['.', '?']) { text } else { text + "." }
}
