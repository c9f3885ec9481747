//! A lesson's texts that depend on how the run went, and a playground's famous failures.

use super::{FixPlan, Step, Time};
use crate::grammar::Shape::{List, Number, Text, TextOrTable};
use crate::grammar::{CONDITION, Key, MEASURE, NODE, Shape, Written, tables};

tables! {
    /// A lesson's texts that depend on how the run went. They may contain measures in braces, and are judged at its ending.
    #[derive(Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct Story {
        /// Whether the reader may take the steps at any time, without a pause. Default: false.
        optional any_time: bool,
        /// The condition for showing the explanation, takeaway and answer.
        typical happened_if: String = CONDITION,
        /// A short explanation. The reader can expand `happened` below it.
        optional summary: String,
        /// What the model leaves out. The ending shows it below the explanation.
        optional leaves_out: String,
        without_keys {
            /// The number of the step before which the prediction is asked; 1 by default. A file has it as `prediction.step`.
            prediction_step: Option<u32>,
            /// Whether the answers are shown in another order. A file has it as `prediction.shuffle`.
            prediction_shuffle: Option<bool>,
        }
        /// The measure that the ending highlights.
        optional figure: String = MEASURE,
        /// The words after that number.
        optional figure_label: String,
        /// The parts of that number.
        optional bars: Vec<Bar>,
        /// The captions at the start and after each step. Default: the latest event.
        optional captions: Vec<String> = List(&CAPTION),
        without_keys {
            /// The subject of each caption, up to the last that has one; empty for none. A file has it in the caption, as `about`.
            subjects: Vec<String>,
            /// Likewise the condition that `verify` checks at each caption, its `claim`.
            claims: Vec<String>,
            /// Likewise the `view` of each stop.
            views: Vec<String>,
        }
        /// Whether the captions are stops, with Next and Back between them. Default: false.
        optional walkthrough: bool,
        /// The ways in which any run can end. The first one that holds is shown.
        optional outcomes: Vec<StoryOutcome>,
        /// Explanations for other positions of the switches.
        optional results: Vec<StoryResult>,
        /// The action that the ending invites the reader to move to another time.
        optional what_if: Option<WhatIf>,
        /// For a built-in playground: its famous failures. Other files do not offer them.
        optional famous_failures as "suggestions": Vec<FamousFailure>,
    }

    /// A failure that a playground can show with one press.
    #[derive(Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct FamousFailure {
        /// Its name in calls and translations.
        required id: String = Text("minority"),
        /// Its name in the menu.
        required title: String,
        /// What to do, and what to look for.
        required question: String,
        /// The lesson on the same subject.
        required lesson: String = Text("raft/leader-crash"),
        /// The keys of the plan that differ.
        optional plan: FixPlan,
        /// Whether the steady traffic is off. Default: false.
        optional by_hand: bool,
        /// Whether only its address opens it, and no button. Default: false.
        optional unlisted: bool,
        /// The view that shows it. Default: the playground's.
        optional view: String = Text("cluster"),
        /// The steps that the page performs.
        required steps: Vec<Step>,
        /// What the run shows after the last step. It may contain measures.
        required result: String,
        /// The condition under which that is true.
        required claim: String = CONDITION,
        /// The callout on the last frame, which says what that frame proves.
        optional callout: String,
        /// The node or shape at which that callout points.
        optional callout_at: String = Text("S1"),
        /// The same steps with other settings or rules.
        optional remedy: Option<Remedy>,
    }

    /// The second run of a [`FamousFailure`].
    #[derive(Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct Remedy {
        /// The text of its button.
        required label: String = Text("Again with pre-vote"),
        /// The keys that differ from the famous failure's plan.
        required plan: FixPlan,
        /// What the run shows after the last step. It may contain measures.
        required result: String,
        /// The condition under which that is true.
        required claim: String = CONDITION,
        /// The measure that it must lower.
        required harm: String = MEASURE,
        /// Its ending, if that differs from the last step's.
        optional until: String = Text("after 300 ms"),
        /// The callout on the last frame, which says what that frame proves.
        optional callout: String,
        /// The node or shape at which that callout points.
        optional callout_at: String = Text("S1"),
    }

    /// An invitation to move a step's action to another time.
    #[derive(Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct WhatIf {
        /// The number of the step with that action, from 1.
        required step: u32,
        /// The words before the list of outcomes.
        required lead: String,
        /// The ways in which a moved run can end. The first true one is shown. Default: the story's.
        optional outcomes: Vec<WhatIfOutcome>,
        /// The earliest ending of a moved run with incomplete steps. The time axis includes it.
        optional end: Option<Time>,
    }

    /// One way in which a run with a moved action can end.
    #[derive(Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct WhatIfOutcome {
        /// Its condition. Default: always.
        optional condition as "if": String = CONDITION,
        /// Its name, in a few words.
        required verdict: String,
        /// Whether it is red. Default: false.
        optional harm: bool,
        /// The words for the time at which it begins.
        optional border: String,
        /// A time of the action at which `verify` expects it.
        optional example: Option<Time>,
    }

    /// A part of a lesson's decisive number.
    #[derive(Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct Bar {
        /// Its length.
        required of: String = MEASURE,
        /// Its hue. Default: gray.
        optional hue: Option<u8> = Number(1, 4),
    }

    /// One way in which a run of a lesson can end.
    #[derive(Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct StoryOutcome {
        /// Its condition. Default: always.
        optional condition as "if": String = CONDITION,
        /// A few words for the verdict chip.
        optional verdict: String,
        /// Whether the chip is red. Default: false.
        optional harm: bool,
        /// One sentence on what was measured.
        required measured: String,
    }

    /// The explanation for a position of a lesson's switches.
    #[derive(Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct StoryResult {
        /// The label of one option for each switch, or `*` for any.
        typical options: Vec<String> = List(&Text("on")),
        /// The condition for showing its texts.
        required condition as "if": String = CONDITION,
        /// Its explanation.
        required summary: String,
        /// Its conclusion. Default: the lesson's.
        optional takeaway: String,
        /// The differences from the lesson's steps.
        optional steps: Vec<StepChange>,
        /// The step that ends this run. Default: the lesson's last.
        optional last_step: Option<u32>,
    }

    /// Another text or condition for one of a lesson's steps.
    #[derive(Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct StepChange {
        /// The step's number, from 1.
        required step: u32,
        /// Its instruction. Default: the lesson's.
        optional text: String,
        /// Its condition. Default: the lesson's.
        optional until: String = CONDITION,
    }
}

const CAPTION: Shape = TextOrTable(&[
    Key::required("text", &String::SHAPE, "The caption. Without other keys, write just the string."),
    Key::optional("about", &NODE, "The node, role or shape at which the picture shows it as a callout. Default: none."),
    Key::optional(
        "claim",
        &CONDITION,
        "The condition that `netsplit verify` checks at its moment. A walkthrough's stop needs one.",
    ),
    Key::optional("view", &Text("log"), "The view until the next caption. Default: the scenario's."),
]);

impl Story {
    /// The keys of a caption in a file, besides its text, each with the field that lists its values.
    pub const CAPTION_KEYS: [(&'static str, &'static str); 3] = [("about", "subjects"), ("claim", "claims"), ("view", "views")];
}
