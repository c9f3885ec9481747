//! The Intervals view: physical clocks against the true time.
//!
//! Each mode has its picture of the latest thing that happened: `commits` for TrueTime, `exchanges` for clock synchronization,
//! `hybrid` for hybrid clocks, and `wall_clocks` for the algorithms that read no clock. The axis fits itself to that,
//! except in a lesson on commits.

mod cards;
mod commits;
mod exchanges;
mod hybrid;
mod picture;
mod wall_clocks;

use crate::Clocks;
use crate::core::config::Config;
use crate::journal::readings::Readings;
use netsplit_base::NodeId;
use netsplit_contract::inspect::Status;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_sim::World;
use netsplit_sim::kernel::Process;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::partitions::{self, Partition};
use netsplit_toolkit::past::{Flight, Past};
use netsplit_toolkit::{Axis, Tab, View};
use netsplit_words as words;

pub(crate) const VIEW: View = View { id: "intervals", tab: Tab::Second, axis: Axis::CloseUp, draw };

/// Draws the view.
fn draw(input: &ViewInput<'_>) -> Scene {
    let Some(run) = CheckedWorld::<Clocks>::of(input.run) else {
        return Scene::new(input.options.width, input.options.height, "");
    };
    let world = run.world();
    let now_us = (input.now_us as u64).max(world.kernel().now_us());
    let partitions = partitions::since(0, input.past, input.run.cluster().servers.into(), input.options.lang, input.names);
    let moment = &Moment { input, past: input.past, world, config: &world.deployment().config, now_us, partitions };
    match run.checks().readings() {
        Readings::Commits(commits) => commits::draw(moment, commits),
        Readings::Estimates(estimates) => exchanges::draw(moment, estimates),
        Readings::Hybrid(events) => hybrid::draw(moment, events),
        Readings::Unused => wall_clocks::draw(moment),
    }
}

/// The run at the cursor, and the words for it.
struct Moment<'a> {
    input: &'a ViewInput<'a>,
    past: Past<'a>,
    world: &'a World<Clocks>,
    config: &'a Config,
    now_us: u64,
    /// The partitions among the servers.
    partitions: Vec<Partition>,
}

impl ViewFrame for Moment<'_> {
    const WORDS: &'static str = "intervals.";

    fn actors(&self) -> Actors<'_> {
        self.input.actors()
    }
}

impl Moment<'_> {
    fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.config.servers).map(NodeId)
    }

    /// A node's wall clock at the cursor, microseconds.
    fn reading_us(&self, node: NodeId) -> i64 {
        self.world.kernel().node(node).map_or(0, |state| state.clock.read(self.now_us).wall_us)
    }

    /// The time by which a node's wall clock is ahead of the true time, microseconds.
    fn skew_us(&self, node: NodeId) -> i64 {
        self.reading_us(node).saturating_sub_unsigned(self.now_us)
    }

    fn is_running(&self, node: NodeId) -> bool {
        self.world.process(node) == Process::Running
    }

    /// The messages that ended within these times, and those in flight.
    fn flights(&self, from_us: u64, to_us: u64) -> Vec<Flight> {
        self.past.flights(self.input.run, from_us..=to_us)
    }

    fn is_violated(&self, property: &str) -> bool {
        let run = self.input.run;
        run.violation_count() > 0
            && run.verdicts().iter().any(|verdict| verdict.property == property && verdict.status == Status::Violated)
    }

    /// The text with the key `intervals.KEY`, whose only argument is a duration in microseconds.
    fn say_time(&self, key: &str, us: u64) -> String {
        self.say(key, &[("time", &self.duration(us))])
    }

    /// A clock reading in milliseconds, without a unit: the whole part, and the decimals if there are any.
    fn milliseconds(&self, us: i64) -> (String, String) {
        let whole = format!("{}{}", if us < 0 { "-" } else { "" }, us.unsigned_abs() / 1_000);
        match us.unsigned_abs() % 1_000 {
            0 => (whole, String::new()),
            rest => (whole, format!("{}{rest:03}", words::word(self.lang(), "number.point"))),
        }
    }

    /// A clock reading in milliseconds with all its digits, without a unit.
    fn exact(&self, us: i64) -> String {
        let (whole, decimals) = self.milliseconds(us);
        whole + &decimals
    }

    /// A server's skew in words, or its status if it does not run.
    fn state(&self, node: NodeId) -> String {
        let status = self.input.run.status(node).filter(|_| !self.is_running(node));
        status.map_or_else(|| self.skew(self.skew_us(node)), |status| words::status(self.lang(), status).to_owned())
    }

    /// A skew in words: `clock 6 ms ahead`.
    fn skew(&self, us: i64) -> String {
        match us {
            0 => self.word("clock-exact"),
            1.. => self.say_time("clock-ahead", us.unsigned_abs()),
            _ => self.say_time("clock-behind", us.unsigned_abs()),
        }
    }
}

/// The hue of a server's physical clock.
fn hue(node: NodeId) -> Role {
    Role::epoch(u64::from(node.0) + 1)
}
