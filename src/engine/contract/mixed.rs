//! Message kinds and timers in a pair of two different systems, each of which numbers its own.
//!
//! A plan uses the first system's numbers. A message kind that only the second system has is `SECOND_KINDS` plus its number there.
//! The second run gets the kind or timer of the same name, or a number that matches nothing.
//!
//! No other module translates these numbers. An event is described with the names of the run that it belongs to, and everything
//! else with the names of the run that has the focus.

use super::inspect::SystemInfo;
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, RunSide};
use netsplit_node::MessageKind;
use netsplit_sim::plan::{Action, ChannelRule, Plan};

const SECOND_KINDS: u8 = 128;
/// The number of no message kind and of no timer.
const NOTHING: u8 = u8::MAX;

/// The systems of the first and the second run. They are the same one unless the second run names its own.
#[derive(Clone, Copy)]
pub struct Systems<'a>(pub [&'a SystemInfo; 2]);

impl<'a> Systems<'a> {
    pub fn of(self, which: RunSide) -> &'a SystemInfo {
        self.0[which.index()]
    }

    fn first(self) -> &'a SystemInfo {
        self.of(RunSide::First)
    }

    fn second(self) -> &'a SystemInfo {
        self.of(RunSide::Second)
    }

    pub fn differ(self) -> bool {
        self.first().id != self.second().id
    }

    /// The id of the system, or both ids with "or", for messages.
    pub fn either(self) -> String {
        if self.differ() { format!("{} or {}", self.first().id, self.second().id) } else { self.first().id.to_owned() }
    }

    /// The items of both systems, the first one's first, without repetitions.
    pub fn union<T: PartialEq>(self, items: impl Fn(&'a SystemInfo) -> Vec<T>) -> Vec<T> {
        let mut all = items(self.first());
        let others: Vec<T> = items(self.second()).into_iter().filter(|item| !all.contains(item)).collect();
        all.extend(others);
        all
    }

    /// The views that either system has.
    pub fn views(self) -> Vec<&'static str> {
        self.union(|info| info.views.to_vec())
    }

    /// The properties that either system has.
    pub fn properties(self) -> Vec<&'static str> {
        self.union(|info| info.properties.to_vec())
    }

    /// The message kinds of both systems, each with the number that plans use for it. A kind that both have is listed once, with
    /// the first system's number.
    pub fn kinds(self) -> impl Iterator<Item = (u8, &'static MessageKind)> + Clone {
        let first = self.first().messages;
        let of_first = (0..SECOND_KINDS).zip(first);
        let of_second = (SECOND_KINDS..NOTHING).zip(self.second().messages);
        let only_of_second = of_second.filter(move |(_, kind)| number_of(kind, first).is_none());
        of_first.chain(only_of_second)
    }

    /// The only run that has the kind of message which a rule selects; `None` if the rule reaches both.
    pub fn only_run(self, rule: &ChannelRule) -> Option<RunSide> {
        let kind = rule.select.kind?;
        if !self.differ() {
            return None;
        }
        if kind >= SECOND_KINDS {
            Some(RunSide::Second)
        } else if self.kind_in_second(kind) == NOTHING {
            Some(RunSide::First)
        } else {
            None
        }
    }

    /// A copy of the plan without the channel rules for message kinds that only the run `which` has, so that the other run can be
    /// opened alone.
    pub fn without_rules_of(self, which: RunSide, plan: &Plan) -> Plan {
        let mut plan = plan.clone();
        plan.network.rules.retain(|rule| self.only_run(rule) != Some(which));
        plan.faults.retain(|planned| !self.is_rule_only_for(which, &planned.action));
        plan.interventions.retain(|done| !self.is_rule_only_for(which, &done.action));
        plan
    }

    fn is_rule_only_for(self, which: RunSide, action: &Action) -> bool {
        let Action::Channel(rule) = action else { return false };
        self.only_run(rule) == Some(which)
    }

    /// The second system's number for a plan's message kind, or [`NOTHING`] if that system lacks the kind.
    fn kind_in_second(self, kind: u8) -> u8 {
        let is_only_in_second = kind >= SECOND_KINDS;
        if is_only_in_second {
            return kind - SECOND_KINDS;
        }
        let Some(in_first) = self.first().messages.get(usize::from(kind)) else { return NOTHING };
        number_of(in_first, self.second().messages).unwrap_or(NOTHING)
    }

    fn timer_in_second(self, timer: EventId) -> EventId {
        let name = self.first().timers.get(timer.n() as usize);
        let n = self.second().timers.iter().position(|known| Some(known) == name).unwrap_or(NOTHING.into());
        EventId::new(timer.place(), n as u32)
    }

    /// A user's action with the second system's numbers. An action on a single timer has them already.
    pub fn action_in_second(self, action: &Action) -> Action {
        let mut action = action.in_run(RunSide::First);
        if let Action::Channel(rule) = &mut action {
            self.renumber(rule);
        }
        action
    }

    /// Like [`Plan::alone`], with the numbers of that run's system.
    pub fn plan_alone(self, plan: &Plan, which: RunSide) -> Plan {
        let mut plan = plan.alone(which);
        if which == RunSide::First {
            return plan;
        }
        for rule in &mut plan.network.rules {
            self.renumber(rule);
        }
        for planned in &mut plan.faults {
            match &mut planned.action {
                Action::Channel(rule) => self.renumber(rule),
                Action::Choose(item) if self.differ() && item.place().kind() == PlaceKind::Timer => {
                    *item = self.timer_in_second(*item);
                }
                _ => {}
            }
        }
        for done in &mut plan.interventions {
            done.action = self.action_in_second(&done.action);
        }
        plan
    }

    fn renumber(self, rule: &mut ChannelRule) {
        if self.differ() {
            rule.select.kind = rule.select.kind.map(|kind| self.kind_in_second(kind));
        }
    }
}

/// The number that another system gives a message kind. Two systems share no type, so their kinds correspond by name.
fn number_of(kind: &MessageKind, others: &[MessageKind]) -> Option<u8> {
    let number = others.iter().position(|other| other.name == kind.name)?;
    Some(number as u8)
}
