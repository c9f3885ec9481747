//! The call `still` of a lab, of a trace's diagram and of a history file.

use super::answers::{Fallible, answer, row};
use super::arguments::{Arguments, is_absent};
use super::diagram_calls::look_of;
#[cfg(feature = "tools")]
use super::foreign_diagram::TraceDiagram;
#[cfg(feature = "tools")]
use super::history_file::HistoryFile;
use super::lab::{Lab, OpenLab};
use super::lab_drawing::{view_options, wants_algorithm};
use super::lab_history::HistoryLook;
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::scene::Scene;
use netsplit_drawing::still::{Still, cropped, stage_size};
use netsplit_json::{Map, Value};
use netsplit_lab::inspect::system::SystemGuide;
use netsplit_lab::playback::Playback;
use netsplit_lab::stills::StillCaption;
use netsplit_shared_views::space_time::DiagramOptions;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
impl Lab {
    /// A view as a picture for a slide or for paper, with the card and the caption. It chooses its own size and colors.
    #[wasm_bindgen(unchecked_return_type = "Result<Still>")]
    pub fn still(
        &self,
        #[wasm_bindgen(unchecked_param_type = "ViewName")] view: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "(Partial<PaintOptions> | Partial<SpaceTimeLook>) & AlgorithmOption")]
        options: JsValue,
    ) -> JsValue {
        answer(self.with(|opened, read| {
            let view = opened.view_named(read, &view)?;
            let options = with_size(read, &options)?;
            let still = match view {
                "space-time" => opened.diagram_still(read, &options)?,
                _ => opened.view_still(read, view, &options)?,
            };
            match still {
                Some(still) => Ok(row(&still)),
                None => Err(read.problem(
                    "bad-choice",
                    "view",
                    &[("choices", &SystemGuide::of(opened.playback.run()).views().join(", "))],
                )),
            }
        }))
    }
}

#[cfg(feature = "tools")]
#[wasm_bindgen]
impl TraceDiagram {
    /// The diagram's window as a picture for a slide or for paper. It chooses its own size and colors.
    #[wasm_bindgen(unchecked_return_type = "Result<Still>")]
    pub fn still(&self, #[wasm_bindgen(unchecked_optional_param_type = "Partial<SpaceTimeLook>")] look: JsValue) -> JsValue {
        answer(self.diagram(|read, graph, diagram, now, texts| {
            let look = diagram_look(read, &with_size(read, &look)?)?;
            let (width, height) = stage_size(graph.lanes().len().saturating_sub(look.hidden.len()), &[]);
            let look = DiagramOptions { width, height, ..look };
            diagram.prepare(graph, &look, &mut || false);
            Ok(row(&Still::of(cropped(diagram.scene(graph, &look, now, texts), &[], ""))))
        }))
    }
}

#[cfg(feature = "tools")]
#[wasm_bindgen]
impl HistoryFile {
    /// The same operations as in `figure`, on white and cropped, for a slide or for paper.
    #[wasm_bindgen(unchecked_return_type = "Result<Still>")]
    pub fn still(&self, #[wasm_bindgen(unchecked_param_type = "PaintOptions")] options: JsValue) -> JsValue {
        answer(self.view(|view, read| {
            let position = HistoryLook::read(read, &options)?.position;
            let (options, ..) = view_options(read, &options, Naming::Full)?;
            Ok(row(&Still::of(cropped(view.figure(position, &options), &[], ""))))
        }))
    }
}

impl OpenLab {
    fn view_still(&mut self, read: Arguments, view: &str, options: &JsValue) -> Fallible<Option<Still>> {
        let history = HistoryLook::read(read, options)?;
        let span = self.span_for(read, view, options)?;
        let mut stills = self.playback.stills().with_algorithm(wants_algorithm(read, options)?);
        let options = ViewOptions { span, ..view_options(read, options, Naming::Full)?.0 };
        if view == "history" {
            return Ok(stills.of_history(history.model, history.position, &options, StillCaption::Drawn));
        }
        Ok(stills.of_view(view, &options, StillCaption::Drawn))
    }

    fn diagram_still(&mut self, read: Arguments, look: &JsValue) -> Fallible<Option<Still>> {
        // The options of `svg` select a shape by its id, which means nothing to the diagram.
        if read.property(look, "selected", "options")?.is_string() {
            let _ = js_sys::Reflect::set(look, &JsValue::from_str("selected"), &JsValue::NULL);
        }
        let mut stills = self.playback.stills().with_algorithm(wants_algorithm(read, look)?);
        let look = diagram_look(read, look)?;
        let draw = |lab: &mut Playback, stage: &ViewOptions| diagram_scene(lab, &look, stage);
        Ok(stills.drawn_by("space-time", &ViewOptions::default(), StillCaption::Drawn, &draw))
    }
}

fn diagram_scene(lab: &mut Playback, look: &DiagramOptions, stage: &ViewOptions) -> Option<Scene> {
    if lab.run().is_pair() {
        return lab.stage().side_by_side("space-time", stage, &|half| Some(lab.stage().space_time_scene(&on_stage(look, half))));
    }
    let look = on_stage(look, stage);
    lab.space_time().read_through(u32::MAX);
    lab.space_time().with_diagram(|graph, diagram, now, texts| {
        diagram.prepare(graph, &look, &mut || false);
        Some(diagram.scene(graph, &look, Some(now), texts))
    })
}

fn on_stage(look: &DiagramOptions, stage: &ViewOptions) -> DiagramOptions {
    DiagramOptions { width: stage.width, height: stage.height, ..look.clone() }
}

fn diagram_look(read: Arguments, look: &JsValue) -> Fallible<DiagramOptions> {
    Ok(DiagramOptions { minimap: false, chips: true, spoken: true, ..look_of(read, look)?.0 })
}

/// A copy of the options with a still's usual size, and without those that it ignores.
pub(super) fn with_size(read: Arguments, options: &JsValue) -> Fallible<JsValue> {
    let given = if is_absent(options) { Value::Object(Map::new()) } else { read.untyped(options, "options")? };
    let Value::Object(mut fields) = given else {
        return Err(read.problem("bad-data", "options", &[("why", "not an object")]));
    };
    for ignored in ["dpr", "theme", "hover", "focus"] {
        fields.insert(ignored.to_owned(), Value::Null);
    }
    let (width, height) = stage_size(0, &[]);
    fields.insert("width".to_owned(), width.into());
    fields.insert("height".to_owned(), height.into());
    Ok(row(&Value::Object(fields)))
}
