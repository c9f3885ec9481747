//! The Members view: the voters that decide the latest change, and below them its course over time.

mod course;
mod groups;
mod writes;

use crate::contract::run::Run;
use crate::contract::system::CheckedWorld;
use crate::drawing::actors::Actors;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Area;
use crate::drawing::label::Label;
use crate::drawing::layout::NARROW;
use crate::drawing::scene::{Anchor, Role, Scene};
use crate::drawing::sheet::Sheet;
use crate::sim::World;
use crate::systems::raft::checks::changes::{ChangeRecord, Step};
use crate::systems::raft::core::Rules;
use crate::systems::raft::{Raft, members};
use crate::systems::replicated::quorum::NodeSet;
use crate::systems::{Axis, View, ViewInput};
use crate::words::{self, render};
use std::borrow::Cow;

pub(in crate::systems::raft) const VIEW: View = View { id: "members", axis: Axis::None, draw };

/// The hues of the old and of the new voters.
const OLD: Role = Role::Ink;
const NEW: Role = Role::Epoch(2);
/// The hue of a confirmed entry and of an acknowledged write.
const CONFIRMED: Role = Role::Epoch(0);

/// The run at the cursor.
struct Frame<'a> {
    actors: Actors<'a>,
    run: &'a dyn Run,
    world: &'a World<Raft>,
    /// The latest change. Before the first one, it has no steps.
    change: Cow<'a, ChangeRecord>,
    now_us: u64,
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "raft.members.";

    fn actors(&self) -> Actors<'_> {
        self.actors
    }
}

fn draw(input: &ViewInput<'_>) -> Scene {
    let mut sheet = Sheet::new(input.options);
    let Some(frame) = Frame::of(input) else { return sheet.finish(String::new()) };
    let stage = Area { left: 0.0, top: 0.0, width: input.options.width, height: input.options.height };
    let (top, rest) = stage.split_top((stage.height * 0.42).min(stage.width * 0.36).min(240.0));
    let (line, bottom) = rest.split_top(if frame.is_narrow() { 32.0 } else { (stage.height * 0.075).min(44.0) });
    groups::draw(&mut sheet, &frame, top.inset(if frame.is_narrow() { 2.0 } else { 4.0 }));
    let status = frame.status();
    let size = if frame.is_narrow() { 12.0 } else { (line.height * 0.55).floor().min(17.0) };
    sheet.write(&Label::new(&status, size, Role::Ink).bold().flowed(line.width - 12.0), line.middle(), Anchor::Middle);
    course::draw(&mut sheet, &frame, bottom);
    sheet.finish(status)
}

/// A change without steps, whose newcomers are the servers that do not vote.
fn no_change(world: &World<Raft>, now_us: u64) -> Option<ChangeRecord> {
    let server = members::leader(world).or_else(|| members::servers(world).max_by_key(|server| server.log().last_index()))?;
    let mut change = ChangeRecord::new(now_us, server.voters().clone(), server);
    change.newcomers = NodeSet::first(world.plan().cluster.servers).difference(&change.old);
    if members::leader(world).is_some() {
        change.measure_logs(now_us, world);
    }
    Some(change)
}

impl<'a> Frame<'a> {
    fn of(input: &'a ViewInput<'_>) -> Option<Frame<'a>> {
        let (checked, now_us) = (CheckedWorld::<Raft>::of(input.run)?, input.now_us as u64);
        let world = checked.world();
        let change = match checked.checks().change(input.run.executed()) {
            Some(change) => Cow::Borrowed(change),
            None => Cow::Owned(no_change(world, now_us)?),
        };
        let actors = Actors { names: input.names, now_us: input.now_us, options: input.options };
        Some(Frame { actors, run: input.run, world, change, now_us })
    }

    fn is_narrow(&self) -> bool {
        self.actors.options.width < NARROW
    }

    fn rules(&self) -> Rules {
        self.world.deployment().config.rules
    }

    /// The sets of voters whose majorities commit a step. The second one is empty without joint consensus.
    fn electorates(&self, step: &Step) -> [NodeSet; 2] {
        self.rules().electorates(step.membership.voters(), step.membership.outgoing())
    }

    fn names(&self, servers: &NodeSet) -> String {
        render::nodes(self.lang(), &Vec::from_iter(servers.iter()), self.actors.names.nodes)
    }

    /// A text and then its short form, if it has one.
    fn wordings(&self, key: &str, args: &[(&str, &str)]) -> Vec<String> {
        let keys = [key.to_owned(), format!("{key}.short")].into_iter();
        keys.filter(|key| words::text(self.lang(), &[Self::WORDS, key].concat()).is_some())
            .map(|key| self.say(&key, args))
            .collect()
    }

    fn share(&self, count: usize, voters: &NodeSet) -> String {
        self.say("share", &[("n", &count.to_string()), ("all", &voters.len().to_string())])
    }

    /// The sentence that says what the change waits for, or how it ended.
    fn status(&self) -> String {
        let change = &self.change;
        let Some(last) = change.steps.last() else { return self.word("status.none") };
        let step = change.bridge().filter(|_| change.is_settled()).unwrap_or(last);
        let [voters, outgoing] = self.electorates(step);
        let before = change.steps.iter().rfind(|it| it.is_committed && it.index < step.index);
        let before = before.map_or(&change.old, |it| it.membership.voters());
        let key = match change.is_settled() {
            _ if change.is_paused() => "status.paused",
            _ if change.old == change.new => "status.learners",
            _ if *last.membership.target() != change.new => "status.canceled",
            true if !outgoing.is_empty() => "status.done-joint",
            true if step.membership.is_joint() => "status.done-union",
            true if voters.len() > before.len() => "status.added",
            true => "status.removed",
            false if !outgoing.is_empty() => "status.joint",
            false if (last.is_committed || voters == change.old) && !last.membership.joining().is_empty() => "status.copying",
            false => "status.entry",
        };
        let args = [
            ("n", step.index.to_string()),
            ("needed", self.share(self.rules().majority(voters.len()), &voters)),
            ("count", step.confirmed.intersection(&voters).len().to_string()),
            ("voters", self.names(&last.membership.all_voters())),
            ("changed", self.names(&voters.difference(before).union(&before.difference(&voters)))),
            ("joining", self.names(&last.membership.joining())),
        ];
        self.say(key, &args.each_ref().map(|(name, value)| (*name, value.as_str())))
    }
}

/// Texts in the form that a box takes them.
fn borrowed(texts: &[String]) -> Vec<&str> {
    texts.iter().map(String::as_str).collect()
}
