//! Reads a history file in chunks, judges it and draws it.

use super::answers::{Fallible, answer, row};
use super::arguments::{Arguments, is_absent};
use super::foreign::chunk;
use super::lab_drawing::{Picture, view_options};
use super::lab_history::HistoryLook;
use super::panic;
use netsplit_drawing::layout::Naming;
use netsplit_drawing::svg::to_svg;
use netsplit_import::histories::{Annotations, Limits, Options, Reader, looks_like_history};
use netsplit_import::traces::Finding;
use netsplit_json::SAFE_INTEGER_MAX;
use netsplit_judge::{Budget, DataType, History, Isolation, Labels, Model};
use netsplit_lab::call_rows::HistoryContents;
use netsplit_shared_views::history::{Check, HistoryView, Judged};
use netsplit_shared_views::problem::Problem;
use netsplit_shared_views::trace_report::FindingRow;
use netsplit_toolkit::given::Answers;
use netsplit_words::Lang;
use std::cell::{Cell, RefCell};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// A history that another system recorded. `begin`, `push` its bytes, `finish`, `judge`; then it can be drawn.
#[wasm_bindgen]
pub struct HistoryFile {
    state: RefCell<State>,
    answers: Cell<Answers>,
    lang: Lang,
}

#[derive(Default)]
enum State {
    Reading(Box<Reader>),
    Unusable(Finding),
    Read(History, Box<Labels>, Annotations),
    Judged(Box<Judged>, Annotations),
    #[default]
    Freed,
}

/// The check that each model's name selects.
fn checks() -> Vec<(&'static str, Check)> {
    let models = Model::ALL.map(|model| (model.name(), Check::Model(model)));
    let levels = Isolation::names().filter(|name| models.iter().all(|(model, _)| model != name));
    let levels = levels.filter_map(|name| Some((name, Check::Isolation(Isolation::parse(name).ok()?))));
    models.into_iter().chain([("eventual", Check::Eventual), ("kafka", Check::Kafka)]).chain(levels).collect()
}

/// The error for a call at the wrong step.
fn out_of_turn(read: Arguments) -> Problem {
    read.problem("history-step", "", &[])
}

#[wasm_bindgen]
impl HistoryFile {
    /// Whether a file that starts with these bytes is a history.
    pub fn recognizes(#[wasm_bindgen(unchecked_param_type = "Uint8Array")] start: JsValue) -> bool {
        chunk(Arguments { lang: Lang::En }, &start).is_ok_and(|start| looks_like_history(&start))
    }

    /// Begins to read a file.
    #[wasm_bindgen(unchecked_return_type = "Result<HistoryFile>")]
    pub fn begin(#[wasm_bindgen(unchecked_optional_param_type = "HistoryOptions")] options: JsValue) -> JsValue {
        answer(HistoryFile::open(&options).map(JsValue::from))
    }

    /// Takes the next bytes, 4 MB at most. The value is false once the file is unusable; `finish` then says why.
    #[wasm_bindgen(unchecked_return_type = "Result<boolean>")]
    pub fn push(&self, #[wasm_bindgen(unchecked_param_type = "Uint8Array")] bytes: JsValue) -> JsValue {
        answer(self.with(|state, read| {
            match state {
                State::Reading(reader) => {
                    if let Err(finding) = reader.push(&chunk(read, &bytes)?) {
                        *state = State::Unusable(finding);
                    }
                }
                State::Unusable(_) => {}
                _ => return Err(out_of_turn(read)),
            }
            Ok(matches!(state, State::Reading(_)).into())
        }))
    }

    /// Marks the end of the file, and returns its data type and findings.
    #[wasm_bindgen(unchecked_return_type = "Result<HistoryContents>")]
    pub fn finish(&self) -> JsValue {
        answer(self.with(|state, read| {
            let loaded = match std::mem::take(state) {
                State::Reading(reader) => reader.finish(),
                State::Unusable(finding) => Err(finding),
                other => {
                    *state = other;
                    return Err(out_of_turn(read));
                }
            };
            let (data_type, findings) = match loaded {
                Ok(loaded) => {
                    let data_type = loaded.type_name();
                    *state = State::Read(loaded.history, Box::new(loaded.labels), loaded.annotations);
                    (Some(data_type), loaded.notices)
                }
                Err(finding) => {
                    *state = State::Unusable(finding.clone());
                    (None, vec![finding])
                }
            };
            Ok(row(&HistoryContents {
                data_type,
                findings: findings.iter().map(|each| FindingRow::new(read.lang, each)).collect(),
            }))
        }))
    }

    /// Judges the history, and can be called again. It blocks: the default budget of 400 million steps can take a few seconds.
    #[wasm_bindgen(unchecked_return_type = "Result<HistoryReport>")]
    pub fn judge(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "{ model?: HistoryModel, steps?: number }")] options: JsValue,
    ) -> JsValue {
        answer(self.with(|state, read| {
            let name = read.property(&options, "model", "options")?;
            let check = if is_absent(&name) { Check::Promised } else { read.choice(&name, "options.model", &checks())? };
            let steps = read.property(&options, "steps", "options")?;
            let steps = read.whole_or(&steps, "options.steps", SAFE_INTEGER_MAX, Budget::default().steps)?;
            let ((history, labels), annotations) = match std::mem::take(state) {
                State::Read(history, labels, annotations) => ((history, *labels), annotations),
                State::Judged(judged, annotations) => (judged.into_parts(), annotations),
                other => {
                    *state = other;
                    return Err(out_of_turn(read));
                }
            };
            let judged = Judged::of(history, labels, &annotations, check, Budget { steps });
            let report = row(&judged.report(read.lang));
            *state = State::Judged(Box::new(judged), annotations);
            Ok(report)
        }))
    }

    /// Leaves only the operations and a question in pictures and pages, or brings the judgment back.
    #[wasm_bindgen(js_name = hideAnswers, unchecked_return_type = "Result<null>")]
    pub fn hide_answers(&self, #[wasm_bindgen(unchecked_param_type = "boolean")] on: JsValue) -> JsValue {
        answer(self.with(|_, read| {
            self.answers.set(if read.flag(&on, "on")? { Answers::Hidden } else { Answers::Shown });
            Ok(JsValue::NULL)
        }))
    }

    /// Paints the last judgment onto a canvas, and resizes its bitmap to fit.
    #[wasm_bindgen(unchecked_return_type = "Result<null>")]
    pub fn paint(
        &self,
        #[wasm_bindgen(unchecked_param_type = "HTMLCanvasElement")] canvas: JsValue,
        #[wasm_bindgen(unchecked_param_type = "PaintOptions")] options: JsValue,
    ) -> JsValue {
        let painted =
            self.picture(&options, Naming::None).and_then(|picture| picture.paint(Arguments { lang: self.lang }, &canvas));
        answer(painted.map(|()| JsValue::NULL))
    }

    /// The last judgment as SVG.
    #[wasm_bindgen(unchecked_return_type = "Result<string>")]
    pub fn svg(&self, #[wasm_bindgen(unchecked_param_type = "PaintOptions")] options: JsValue) -> JsValue {
        answer(self.picture(&options, Naming::Full).map(|picture| to_svg(&picture.scene, picture.theme.palette()).into()))
    }

    /// The lanes that are drawn with these options and `lanes_only`, as SVG with the verdict above them.
    #[wasm_bindgen(unchecked_return_type = "Result<string>")]
    pub fn figure(&self, #[wasm_bindgen(unchecked_param_type = "PaintOptions")] options: JsValue) -> JsValue {
        answer(self.view(|view, read| {
            let (size, theme, _) = view_options(read, &options, Naming::Full)?;
            Ok(to_svg(&view.figure(HistoryLook::read(read, &options)?.position, &size), theme.palette()).into())
        }))
    }

    /// The operations that are drawn with these options and `lanes_only`.
    #[wasm_bindgen(unchecked_return_type = "Result<HistoryPage>")]
    pub fn page(&self, #[wasm_bindgen(unchecked_param_type = "PaintOptions")] options: JsValue) -> JsValue {
        answer(self.view(|view, read| {
            let (size, ..) = view_options(read, &options, Naming::None)?;
            Ok(row(&view.page(HistoryLook::read(read, &options)?.position, &size)))
        }))
    }

    /// Frees the history's memory.
    pub fn free(&self) {
        if let Ok(mut state) = self.state.try_borrow_mut() {
            *state = State::Freed;
        }
    }
}

impl HistoryFile {
    fn open(options: &JsValue) -> Fallible<HistoryFile> {
        let read = Arguments { lang: Lang::En };
        if panic::stopped() {
            return Err(read.problem("stopped", "", &[]));
        }
        let option = |key: &str| read.property(options, key, "options");
        let lang = read.lang(&option("lang")?, "options.lang")?;
        let name = option("data_type")?;
        let types = [&DataType::ALL.map(|each| (each.name(), each))[..], &[("kafka", DataType::Queue)]].concat();
        let data_type = if is_absent(&name) { None } else { Some(read.choice(&name, "options.data_type", &types)?) };
        let initial = read.text_or_none(&option("initial")?, "options.initial")?;
        let keyed = read.flag_or_not(&option("keyed")?, "options.keyed")?;
        let by_time = read.flag_or_not(&option("by_time")?, "options.by_time")?;
        let reader = Reader::new(Options { data_type, keyed, initial, by_time, limits: Limits::PAGE });
        Ok(HistoryFile { state: RefCell::new(State::Reading(Box::new(reader))), answers: Cell::default(), lang })
    }

    fn with<T>(&self, work: impl FnOnce(&mut State, Arguments) -> Fallible<T>) -> Fallible<T> {
        let read = Arguments { lang: self.lang };
        if panic::stopped() {
            return Err(read.problem("stopped", "", &[]));
        }
        match self.state.try_borrow_mut().as_deref_mut() {
            Err(_) => Err(read.problem("busy", "", &[])),
            Ok(State::Freed) => Err(read.problem("freed", "", &[])),
            Ok(state) => work(state, read),
        }
    }

    pub(super) fn view<T>(&self, work: impl FnOnce(HistoryView<'_>, Arguments) -> Fallible<T>) -> Fallible<T> {
        self.with(|state, read| match state {
            State::Judged(judged, _) => work(judged.view(read.lang).with_answers(self.answers.get()), read),
            _ => Err(out_of_turn(read)),
        })
    }

    fn picture(&self, options: &JsValue, naming: Naming) -> Fallible<Picture> {
        self.view(|view, read| {
            let (look, (options, theme, dpr)) = (HistoryLook::read(read, options)?, view_options(read, options, naming)?);
            let scene = if look.lanes_only { view.lanes(look.position, &options) } else { view.scene(look.position, &options) };
            Ok(Picture { scene, theme, dpr })
        })
    }
}
