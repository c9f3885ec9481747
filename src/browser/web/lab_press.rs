//! The Lab's calls for a reader's presses, and for the page's playback and captions.

use super::answers::{Fallible, answer, row, set};
use super::arguments::{Arguments, is_absent};
use super::lab::{Lab, OpenLab};
use super::lab_time::TICK_MS;
use super::promises::{now_ms, stopwatch};
use netsplit_base::{Level, NodeId};
use netsplit_json::Value;
use netsplit_lab::narrator::{Cue, Cued, Frame, PageCaption, Presenting, StopsRow};
use netsplit_lab::playground::famous_failures::FamousFailures;
use netsplit_lab::press::{Chosen, Context, Intent, Limits, named_node};
use netsplit_lab::rows::FamousFailurePhase;
use netsplit_sim::plan::Action;
use std::rc::Rc;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};

/// Longest work within one frame that is recorded, milliseconds.
const RECORDED_TICK_MS: f64 = 1000.0;

#[wasm_bindgen]
impl Lab {
    /// Does what a reader asks for with one press, such as `"crash leader"`, `"split"`, `"put x 7"`, `{ step: 0 }` or `"undo"`.
    /// The result has the caption and what changed. Playback goes on if that shows the effect.
    #[wasm_bindgen(unchecked_return_type = "Result<Pressed & { backup?: Backup }>")]
    pub fn press(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Intent")] intent: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "PressOptions")] options: JsValue,
    ) -> JsValue {
        answer(self.with(|opened, read| {
            let intent = opened.read_intent(&read.untyped(&intent, "intent")?)?;
            let backs_up = read.property(&options, "backs_up", "options")?.is_truthy();
            let mut pressed = opened.playback.presser().press(intent, &context(read, &options)?)?;
            if let Some(opens) = &mut pressed.opens {
                opens.lesson = opened.own_text().map(str::to_owned);
            }
            opened.remember_plan();
            let result = row(&pressed);
            if backs_up && pressed.opens.is_none() {
                set(result.unchecked_ref(), "backup", &opened.backup());
            }
            Ok(result)
        }))
    }

    /// Gives the error with which `press` would refuse an intent at the cursor, and changes nothing.
    #[wasm_bindgen(js_name = checkPress, unchecked_return_type = "Result<null>")]
    pub fn check_press(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Intent")] intent: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "PressOptions")] options: JsValue,
    ) -> JsValue {
        answer(self.with(|opened, read| {
            let intent = opened.read_intent(&read.untyped(&intent, "intent")?)?;
            opened.playback.presser().check_press(intent, &context(read, &options)?)?;
            Ok(JsValue::NULL)
        }))
    }

    /// What the page keeps outside the wasm, to reopen the run after a trap or a reload.
    #[wasm_bindgen(unchecked_return_type = "Backup")]
    pub fn backup(&self) -> JsValue {
        let backup = self.with(|opened, _| {
            opened.remember_plan();
            Ok(opened.backup())
        });
        backup.unwrap_or(JsValue::NULL)
    }

    /// Plays, pauses or chooses a caption for a reader. A number plays to the end of the step with that index.
    #[wasm_bindgen(unchecked_return_type = "Cued")]
    pub fn cue(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Cue")] cue: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "CueOptions")] options: JsValue,
    ) -> JsValue {
        let cued = self
            .with(|opened, read| Ok(opened.playback.narrator().cue(read_cue(read, &cue, &options)?, &context(read, &options)?)));
        row(&cued.unwrap_or_default())
    }

    /// Makes a sentence of the page the caption.
    #[wasm_bindgen(js_name = showCaption, unchecked_return_type = "Cued")]
    pub fn show_caption(&self, #[wasm_bindgen(unchecked_param_type = "PageCaption")] caption: JsValue) -> JsValue {
        let cued = self.with(|opened, read| Ok(opened.playback.narrator().show(read_caption(read, &caption)?, now_ms())));
        row(&cued.unwrap_or_default())
    }

    /// Performs a lesson's steps for Play or a clicker. The result is null if the clicker can go no further in its direction.
    #[wasm_bindgen(unchecked_return_type = "Cued | null")]
    pub fn present(
        &self,
        #[wasm_bindgen(unchecked_param_type = "'play' | 'forward' | 'back'")] way: JsValue,
        #[wasm_bindgen(unchecked_param_type = "PressOptions")] options: JsValue,
    ) -> JsValue {
        let cued = self.with(|opened, read| {
            let choices = [("play", Presenting::Play), ("forward", Presenting::Forward), ("back", Presenting::Back)];
            let way = read.choice(&way, "way", &choices)?;
            let mut spent = stopwatch(TICK_MS);
            Ok(opened.playback.narrator().present(way, &context(read, &options)?, &mut |_| spent()))
        });
        row(&cued.unwrap_or_default())
    }

    /// The step that `present` has reached.
    #[wasm_bindgen(js_name = stepProgress, unchecked_return_type = "StepProgress")]
    pub fn step_progress(&self, #[wasm_bindgen(unchecked_param_type = "PressOptions")] options: JsValue) -> JsValue {
        let progress = self.with(|opened, read| Ok(opened.playback.narrator().progress(&context(read, &options)?)));
        row(&progress.unwrap_or_default())
    }

    /// Like `tick`, with the stops and the captions of `cue`, and the steps of `present`. It plays no further than `limit_us`.
    /// `asks_class` replaces the option that `present` got. With `clock_ms`, the frame is recorded: that clock times the captions in
    /// place of the real one, and a slow machine plays as far as a fast one.
    #[wasm_bindgen(unchecked_return_type = "Cued")]
    pub fn advance(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] elapsed_ms: JsValue,
        #[wasm_bindgen(unchecked_param_type = "Microseconds")] limit_us: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "boolean")] asks_class: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "number")] clock_ms: JsValue,
    ) -> JsValue {
        let clock_ms = clock_ms.as_f64();
        let limit_us = limit_us.as_f64().map_or(u64::MAX, |limit_us| limit_us as u64);
        let frame = Frame {
            elapsed_ms: elapsed_ms.as_f64().unwrap_or(0.0),
            now_ms: clock_ms.unwrap_or_else(now_ms),
            limit_us,
            asks_class: asks_class.is_truthy(),
        };
        self.get(row(&Cued::default()), |opened| {
            let mut spent = stopwatch(if clock_ms.is_some() { RECORDED_TICK_MS } else { TICK_MS });
            let panic_context = Rc::clone(&opened.panic_context);
            opened.playback.narrator().advance(frame, &mut |event| {
                panic_context.event.set(event);
                spent()
            })
        })
    }

    /// What the playback of `cue` waits for.
    #[wasm_bindgen(unchecked_return_type = "Stops")]
    pub fn stops(&self) -> JsValue {
        self.get(row(&StopsRow::default()), |opened| opened.playback.narrator().stops())
    }

    /// Whether there is a move or a press to undo within an embed's limits.
    #[wasm_bindgen(js_name = canUndo)]
    pub fn can_undo(&self, #[wasm_bindgen(unchecked_param_type = "PressOptions")] options: JsValue) -> bool {
        self.with(|opened, read| Ok(opened.playback.presser().can_undo(&context(read, &options)?.limits))).unwrap_or(false)
    }

    /// Whether a press may take these actions. With `at_us`, it only asks the embed's limits, for that time.
    pub fn admits(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Action[]")] actions: JsValue,
        #[wasm_bindgen(unchecked_param_type = "PressOptions")] options: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "Microseconds")] at_us: JsValue,
    ) -> bool {
        let admits = self.with(|opened, read| {
            let actions = opened.read_actions(&read.untyped(&actions, "actions")?)?;
            let context = context(read, &options)?;
            let branch = opened.playback.run().session().cursor().branch;
            Ok(match at_us.as_f64() {
                Some(at_us) => {
                    context.limits.allow(&actions, at_us as u64, opened.playback.run().session().branch_tree().script_on(branch))
                }
                None => opened.playback.presser().admit(&actions, &context).is_ok(),
            })
        });
        admits.unwrap_or(false)
    }

    /// The step whose button takes its actions now; null if there is none.
    #[wasm_bindgen(js_name = dueStep, unchecked_return_type = "DueStep | null")]
    pub fn due_step(&self, #[wasm_bindgen(unchecked_param_type = "PressOptions")] options: JsValue) -> JsValue {
        self.with(|opened, read| Ok(row(&opened.playback.presser().due_step(&context(read, &options)?)))).unwrap_or(JsValue::NULL)
    }

    /// Whether the run has only one branch, which is a famous failure.
    #[wasm_bindgen(js_name = isFamousFailure)]
    pub fn is_famous_failure(&self) -> bool {
        self.with(|opened, _| Ok(FamousFailures::of(opened.playback.run()).is_untouched())).unwrap_or(false)
    }

    /// Where the cursor is in the famous failure with which the run opened; null if there is none, or the current branch has
    /// left it early.
    #[wasm_bindgen(js_name = famousFailurePhase, unchecked_return_type = "'playing' | 'ended' | null")]
    pub fn famous_failure_phase(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| FamousFailurePhase::of(opened.playback.run()))
    }

    /// The famous failure or shown solution that the run came from; null if there is none.
    #[wasm_bindgen(unchecked_return_type = "Origin | null")]
    pub fn origin(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.run().origin())
    }
}

fn context(read: Arguments, options: &JsValue) -> Fallible<Context> {
    if is_absent(options) {
        return Ok(Context { now_ms: now_ms(), ..Context::default() });
    }
    let options = read.untyped(options, "options")?;
    let time = |key: &str| read.typed::<Option<u64>>(&options[key], &format!("options.{key}"));
    let limits = Limits {
        from_us: time("from_us")?.unwrap_or(0),
        to_us: time("to_us")?.unwrap_or(u64::MAX),
        actions: read.typed(&options["actions"], "options.actions")?,
    };
    Ok(Context {
        limits,
        selected: read.typed(&options["selected"], "options.selected")?,
        is_by_host: options["is_by_host"] == true,
        stays_paused: options["stays_paused"] == true,
        waits_for_steps: options["waits_for_steps"] == true,
        keeps_step_order: options["keeps_step_order"] == true,
        keeps_caption: options["keeps_caption"] == true,
        asks_prediction: options["asks_prediction"] == true,
        asks_class: options["asks_class"] == true,
        now_ms: time("clock_ms")?.map_or_else(now_ms, |clock_ms| clock_ms as f64),
    })
}

fn read_cue(read: Arguments, cue: &JsValue, options: &JsValue) -> Fallible<Cue> {
    if let Some(step) = cue.as_f64() {
        return Ok(Cue::PlayToStep(step as usize));
    }
    let property = read.property(options, "property", "options")?.as_string();
    let text = read.property(options, "text", "options")?.as_string();
    Ok(match read.text(cue, "cue")?.as_str() {
        "reset" => Cue::Reset,
        "play" => Cue::Play,
        "resume" => Cue::Resume,
        "play-to-event" => {
            Cue::PlayToEvent(read.whole(&read.property(options, "event", "options")?, "options.event", u64::MAX)?)
        }
        "play-on" => Cue::PlayOn,
        "hurry" => Cue::Hurry,
        "pause" => Cue::Pause,
        "end-performance" => Cue::EndPerformance,
        "before-step" => Cue::BeforeStep,
        "stepped" => Cue::Stepped,
        "quiet" => Cue::Quiet,
        "story" => Cue::Latest(Level::Story),
        "everything" => Cue::Latest(Level::Everything),
        "picture" => Cue::Picture,
        "linked-moment" => Cue::LinkedMoment,
        "violation" => Cue::Violation { property, text },
        "new-violation" => Cue::NewViolation,
        "skip-violations" => Cue::SkipViolations,
        "retell" => Cue::Retell,
        _ => return Err(read.problem("bad-data", "cue", &[("why", "unknown cue")])),
    })
}

fn read_caption(read: Arguments, caption: &JsValue) -> Fallible<PageCaption> {
    let field = |key: &str| read.property(caption, key, "caption");
    Ok(PageCaption {
        text: field("text")?.as_string().unwrap_or_default(),
        event: field("event")?.as_f64().map(|n| n as u64),
        property: field("property")?.as_string(),
        at_us: field("at_us")?.as_f64().map(|at_us| at_us as u64),
        is_result: field("is_result")?.is_truthy(),
    })
}

impl OpenLab {
    /// It shares the plan with the panic report, so call `remember_plan` first.
    fn backup(&mut self) -> JsValue {
        let backup = js_sys::Object::new();
        set(&backup, "plan", &self.panic_context.plan.borrow());
        set(&backup, "link", &self.link().unwrap_or(JsValue::NULL));
        set(&backup, "link_there", &self.link_there());
        set(&backup, "compared", &row(&self.playback.run().session().compared().map(|branch| branch.0)));
        let branches = self.playback.run().branch_list();
        set(&backup, "branches", &row(&branches.rows(|_| false)));
        set(&backup, "twins", &row(&branches.twins()));
        backup.into()
    }

    fn read_intent(&self, intent: &Value) -> Fallible<Intent> {
        let read = self.read();
        let text = |key: &str| intent[key].as_str().map(str::to_owned);
        if let Some(words) = intent.as_str() {
            return Intent::from_words(words, self.playback.run());
        }
        if let Some(step) = intent["step"].as_u64() {
            return Ok(Intent::Step(usize::try_from(step).unwrap_or(usize::MAX)));
        }
        if let Some(id) = text("button") {
            return Ok(Intent::Button(id));
        }
        if let Some(kind) = text("switch") {
            return Ok(Intent::Switch(kind, self.read_node(&intent["node"], "intent.node")?));
        }
        if let Some(cut) = intent.get("partition") {
            return Ok(Intent::Partition(read.typed(cut, "intent.partition")?));
        }
        if let Some(id) = text("famous_failure") {
            return Ok(Intent::FamousFailure(id, intent["remedy"] == true));
        }
        if intent["undo"] == "experiment" {
            return Ok(Intent::UndoExperiment);
        }
        if let Some(operation) = intent.get("ask") {
            let client = self.read_node(&intent["client"], "intent.client")?;
            return Ok(Intent::Ask(Some(client), read.typed(operation, "intent.ask")?));
        }
        if let Some(actions) = intent.get("actions") {
            let [caption, note] = ["caption", "note"].map(|key| text(key).unwrap_or_default());
            return Ok(Intent::Actions(Chosen { actions: self.read_actions(actions)?, caption, note }));
        }
        Ok(Intent::Actions(vec![self.read_action(intent, "intent")?].into()))
    }

    fn read_node(&self, node: &Value, place: &str) -> Fallible<NodeId> {
        match node.as_str() {
            Some(name) => named_node(name, self.playback.run()),
            None => self.read().typed(node, place),
        }
    }

    pub(super) fn read_actions(&self, written: &Value) -> Fallible<Vec<Action>> {
        let Value::Array(written) = written else {
            return Err(self.read().problem("bad-data", "actions", &[("why", "not a list")]));
        };
        let mut actions = Vec::new();
        for (n, action) in written.iter().enumerate() {
            actions.push(self.read_action(action, &format!("actions[{n}]"))?);
        }
        Ok(actions)
    }
}
