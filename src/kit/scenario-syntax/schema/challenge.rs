//! The rules of a challenge, and the parts of its goal.

use super::Step;
use crate::grammar::Shape::{List, Text};
use crate::grammar::{CONDITION, MEASURE, tables};

tables! {
    /// What the reader may do in a challenge, besides moving its switches.
    #[derive(Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct Challenge {
        /// The allowed actions, named as after `do`, or the system's own verbs. Default: none.
        optional may: Vec<String> = List(&Text("crash")),
        /// Further actions, each of which is allowed a single time.
        optional once: Vec<String> = List(&Text("restart-empty")),
        /// The greatest number of actions. Default: any.
        optional actions: Option<u32>,
        /// The greatest number of switches that the reader may move. Default: all.
        optional changes: Option<u32>,
        /// Hints, which the reader opens one by one.
        optional hints: Vec<String>,
        /// One solution, which `netsplit verify` checks. Links leave it out.
        optional solution: Option<Solution>,
        /// The parts of the goal, which the result lists one by one.
        optional parts: Vec<GoalPart>,
    }

    /// A part of a challenge's goal. It is judged at the moment at which the attempt is decided.
    #[derive(Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct GoalPart {
        /// What the reader must achieve.
        required text: String,
        /// The condition under which it is met.
        required condition as "if": String = CONDITION,
        /// Its number.
        optional figure: String = MEASURE,
        /// The words after that number.
        optional figure_label: String,
        /// Why it was met or missed. The first one that applies is shown.
        optional reasons: Vec<PartReason>,
    }

    /// Why a part of a challenge's goal was met or missed.
    #[derive(Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct PartReason {
        /// The label of one option for each switch, or `*` for any. Default: all positions.
        optional options: Vec<String> = List(&Text("on")),
        /// Its condition. Default: always.
        optional condition as "if": String = CONDITION,
        /// A sentence or two.
        required text: String,
        /// A number that replaces the part's.
        optional figure: String = MEASURE,
        /// The words after that number.
        optional figure_label: String,
    }

    /// A solution of a challenge.
    #[derive(Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct Solution {
        /// The label of one option for each switch. Default: the plan's positions.
        optional options: Vec<String> = List(&Text("on")),
        /// The actions, as the steps of a lesson.
        optional steps: Vec<Step>,
    }
}
