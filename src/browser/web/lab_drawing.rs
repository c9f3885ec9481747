//! Lab calls for pictures: canvas painting, SVG and hit testing.

use super::answers::{Fallible, answer, row, targets};
use super::arguments::{Arguments, is_absent};
use super::lab::{Lab, OpenLab};
use super::lab_history::HistoryLook;
use netsplit_base::NodeId;
use netsplit_canvas_painter::{self as canvas_painter, Ground};
use netsplit_drawing::geometry::Point;
use netsplit_drawing::layout::{Camera, LOGS, LayoutKind, LogPart, Naming, ViewOptions};
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::Scene;
use netsplit_drawing::svg::to_svg;
use netsplit_lab::inspect::system::SystemGuide;
use netsplit_lab::playback::Playback;
use netsplit_lab::pointing::{NamesRow, Pointer};
use netsplit_lab::stage::chips::Chips;
use netsplit_toolkit as toolkit;
use netsplit_toolkit::Axis;
use serde::Deserialize;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

/// Largest canvas, pixels a side.
pub(super) const SIDE_MAX: f64 = 16_384.0;

/// Display options for a picture.
#[derive(Deserialize)]
struct PaintOptions {
    width: f64,
    height: f64,
    #[serde(default)]
    dpr: Option<f64>,
    #[serde(default)]
    theme: Option<String>,
    #[serde(default)]
    selected: Option<String>,
    #[serde(default)]
    hover: Option<String>,
    #[serde(default)]
    deciding: Option<NodeId>,
    #[serde(default)]
    beside_algorithm: bool,
    #[serde(default)]
    focus: Option<String>,
    #[serde(default)]
    islands: Option<Vec<Vec<NodeId>>>,
    #[serde(default)]
    cut_line: Option<Vec<f64>>,
    #[serde(default)]
    layout: Option<String>,
    #[serde(default)]
    moved: Vec<(NodeId, f64, f64)>,
    #[serde(default)]
    chosen: Vec<NodeId>,
    #[serde(default)]
    choices: Vec<(NodeId, String)>,
    #[serde(default)]
    camera: Option<(f64, f64, f64)>,
    #[serde(default)]
    log_first: Option<u64>,
    #[serde(default)]
    log_row: u32,
    #[serde(default)]
    reduced_motion: bool,
    #[serde(default)]
    verdicts_elsewhere: bool,
    #[serde(default)]
    callout_elsewhere: bool,
    #[serde(default)]
    without_logs: bool,
}

/// A picture and how to paint it.
pub(super) struct Picture {
    pub(super) scene: Scene,
    pub(super) theme: Theme,
    pub(super) dpr: f64,
}

#[wasm_bindgen]
impl Lab {
    /// The left and right end of the chips for broken rules, at the top of a picture of this width that is painted with
    /// `verdicts_elsewhere`; null if no rule is broken.
    #[wasm_bindgen(js_name = brokenRuleChips, unchecked_return_type = "[number, number] | null")]
    pub fn broken_rule_chips(&self, #[wasm_bindgen(unchecked_param_type = "number")] width: JsValue) -> JsValue {
        let width = width.as_f64().filter(|width| (1.0..=SIDE_MAX).contains(width));
        self.get(JsValue::NULL, |opened| Chips::of(&opened.playback.stage()).broken_rules_extent(width?))
    }

    /// Paints a view onto a canvas, whose bitmap is made to fit.
    #[wasm_bindgen(unchecked_return_type = "Result<null>")]
    pub fn paint(
        &self,
        #[wasm_bindgen(unchecked_param_type = "HTMLCanvasElement")] canvas: JsValue,
        #[wasm_bindgen(unchecked_param_type = "ViewName")] view: JsValue,
        #[wasm_bindgen(unchecked_param_type = "PaintOptions")] options: JsValue,
    ) -> JsValue {
        answer(self.with(|opened, read| {
            let is_transparent = read.property(&options, "transparent", "options")?.is_truthy();
            let ground = if is_transparent { Ground::Transparent } else { Ground::Paper };
            opened.picture(read, &view, &options, Naming::None)?.paint_on(ground, read, &canvas)?;
            Ok(JsValue::NULL)
        }))
    }

    /// A view as SVG.
    #[wasm_bindgen(unchecked_return_type = "Result<string>")]
    pub fn svg(
        &self,
        #[wasm_bindgen(unchecked_param_type = "ViewName")] view: JsValue,
        #[wasm_bindgen(unchecked_param_type = "PaintOptions & AlgorithmOption")] options: JsValue,
    ) -> JsValue {
        answer(self.with(|opened, read| {
            let Picture { mut scene, theme, .. } = opened.picture(read, &view, &options, Naming::Full)?;
            if wants_algorithm(read, &options)? {
                opened.playback.stills().with_algorithm(true).add_algorithm(&mut scene);
            }
            Ok(to_svg(&scene, theme.palette()).into())
        }))
    }

    /// Id of what is at a point of a view: `node:0`, `message:n0>n1#3`, `link:0:1`, `entry:0:5`; null if nothing is.
    #[wasm_bindgen(unchecked_return_type = "string | null")]
    pub fn hit(
        &self,
        #[wasm_bindgen(unchecked_param_type = "ViewName")] view: JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] x: JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] y: JsValue,
        #[wasm_bindgen(unchecked_param_type = "PaintOptions")] options: JsValue,
    ) -> JsValue {
        let hit = self.with(|opened, read| {
            let scene = opened.picture(read, &view, &options, Naming::Ids)?.scene;
            let point = x.as_f64().zip(y.as_f64()).filter(|(x, y)| x.is_finite() && y.is_finite());
            Ok(point.and_then(|(x, y)| scene.hit(x, y).map(JsValue::from)))
        });
        hit.ok().flatten().unwrap_or(JsValue::NULL)
    }

    /// Everything in a view that can be pointed at, with its box.
    #[wasm_bindgen(unchecked_return_type = "Target[]")]
    pub fn targets(
        &self,
        #[wasm_bindgen(unchecked_param_type = "ViewName")] view: JsValue,
        #[wasm_bindgen(unchecked_param_type = "PaintOptions")] options: JsValue,
    ) -> JsValue {
        self.list(|opened, read| Ok(targets(&opened.picture(read, &view, &options, Naming::Full)?.scene.targets())))
    }

    /// Where the nodes stand in a view, with ids such as `stand:0`. A box is a point or a lane. Empty if a line cannot cut the view.
    #[wasm_bindgen(unchecked_return_type = "Target[]")]
    pub fn stands(
        &self,
        #[wasm_bindgen(unchecked_param_type = "ViewName")] view: JsValue,
        #[wasm_bindgen(unchecked_param_type = "PaintOptions")] options: JsValue,
    ) -> JsValue {
        self.list(|opened, read| Ok(targets(&opened.picture(read, &view, &options, Naming::Ids)?.scene.stands())))
    }

    /// The names that a page's text can use for this run.
    #[wasm_bindgen(unchecked_return_type = "Names")]
    pub fn names(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| NamesRow::of(opened.playback.run()))
    }

    /// What each of these words would ring as the option `pointed`; null while that is nothing.
    #[wasm_bindgen(unchecked_return_type = "(Pointed | null)[]")]
    pub fn pointed(
        &self,
        #[wasm_bindgen(unchecked_param_type = "ViewName")] view: JsValue,
        #[wasm_bindgen(unchecked_param_type = "PaintOptions")] options: JsValue,
        #[wasm_bindgen(unchecked_param_type = "string[]")] words: JsValue,
    ) -> JsValue {
        self.list(|opened, read| {
            let all: Vec<String> = read.typed(&read.untyped(&words, "words")?, "words")?;
            let scene = opened.picture(read, &view, &options, Naming::Ids)?.scene;
            let which = opened.run_in(read, &options)?;
            let run = opened.playback.run();
            let rows = js_sys::Array::new();
            for words in &all {
                rows.push(&row(&run.with_focus(which, || Pointer::of(run).row(&scene, words))));
            }
            Ok(rows.into())
        })
    }
}

/// The option `algorithm` of a picture or a deck.
pub(super) fn wants_algorithm(read: Arguments, options: &JsValue) -> Fallible<bool> {
    read.flag_or_not(&read.property(options, "algorithm", "options")?, "options.algorithm")
}

/// Longer than any run: about thirty years, in microseconds.
const NEVER_US: f64 = 1e15;

/// The option `span`: the part of the time that is in view; `None` if it is left out, empty, or where no run comes to.
fn span_of(read: Arguments, options: &JsValue) -> Fallible<Option<(f64, f64)>> {
    let span = read.property(options, "span", "options")?;
    let span: Option<(f64, f64)> = if is_absent(&span) { None } else { Some(read.data(&span, "options.span")?) };
    Ok(span.filter(|(from_us, to_us)| *from_us > -NEVER_US && *to_us < NEVER_US && to_us - from_us >= 1.0))
}

impl Picture {
    /// Paints it onto a canvas, whose bitmap is made to fit.
    pub(super) fn paint(&self, read: Arguments, canvas: &JsValue) -> Fallible<()> {
        self.paint_on(Ground::Paper, read, canvas)
    }

    fn paint_on(&self, ground: Ground, read: Arguments, canvas: &JsValue) -> Fallible<()> {
        let wrong = || read.problem("bad-canvas", "canvas", &[]);
        let canvas: &HtmlCanvasElement = canvas.dyn_ref().ok_or_else(wrong)?;
        let context = canvas.get_context("2d").ok().flatten().ok_or_else(wrong)?;
        let context: &CanvasRenderingContext2d = context.dyn_ref().ok_or_else(wrong)?;
        let Picture { scene, theme, dpr } = self;
        let (width, height) = ((scene.width * dpr).round() as u32, (scene.height * dpr).round() as u32);
        if (canvas.width(), canvas.height()) != (width, height) {
            canvas.set_width(width);
            canvas.set_height(height);
        }
        canvas_painter::paint_on(ground, context, scene, theme.palette(), *dpr).map_err(|_| wrong())
    }
}

impl OpenLab {
    pub(super) fn view_named(&self, read: Arguments, view: &JsValue) -> Fallible<&'static str> {
        let views = SystemGuide::of(self.playback.run()).views();
        let choices: Vec<(&str, &str)> = views.iter().map(|view| (*view, *view)).collect();
        read.choice(view, "view", &choices)
    }

    /// The option `span`, if this view has a time axis.
    pub(super) fn span_for(&self, read: Arguments, view: &str, options: &JsValue) -> Fallible<Option<(f64, f64)>> {
        let timed = |own: &toolkit::View| own.id == view && matches!(own.axis, Axis::Time(_) | Axis::Ahead | Axis::CloseUp);
        let entries = self.playback.run().session().systems().0.map(|info| toolkit::entry(info.id));
        let takes_span = entries.iter().flatten().any(|entry| entry.pictures.views.iter().any(timed));
        if takes_span { span_of(read, options) } else { Ok(None) }
    }

    pub(super) fn picture(&mut self, read: Arguments, view: &JsValue, options: &JsValue, naming: Naming) -> Fallible<Picture> {
        let view = self.view_named(read, view)?;
        let there = read.flag_or_not(&read.property(options, "there", "options")?, "options.there")?;
        let both = read.flag_or_not(&read.property(options, "both", "options")?, "options.both")?;
        let run = self.run_in(read, options)?;
        let span = self.span_for(read, view, options)?;
        let history = (view == "history").then(|| HistoryLook::read(read, options)).transpose()?;
        let pointed = read.property(options, "pointed", "options")?.as_string();
        // A ring finds its node by the id.
        let naming = if pointed.is_some() && naming == Naming::None { Naming::Ids } else { naming };
        let (options, theme, dpr) = view_options(read, options, naming)?;
        let options = ViewOptions { span, ..options };
        let draw = |lab: &Playback, options: &ViewOptions| match &history {
            Some(_) if SystemGuide::of(lab.run()).lacks_view(view) => lab.scene(view, options),
            Some(look) if look.lanes_only => Some(lab.stage().history(look.model).lanes(look.position, options)),
            Some(look) => Some(lab.stage().history_scene(look.model, look.position, options)),
            None => lab.scene(view, options),
        };
        let draw = |lab: &Playback, options: &ViewOptions| {
            let mut scene = draw(lab, options)?;
            if let Some(words) = &pointed {
                Pointer::of(lab.run()).ring(&mut scene, words);
            }
            Some(scene)
        };
        let draw = |lab: &mut Playback| {
            if both {
                lab.stage().side_by_side(view, &options, &|half| draw(lab, half))
            } else {
                lab.run().with_focus(run, || draw(lab, &options))
            }
        };
        let scene = if there { self.playback.comparison().on_other(draw).flatten() } else { draw(&mut self.playback) };
        let scene = scene.ok_or_else(|| {
            read.problem("bad-choice", "view", &[("choices", &SystemGuide::of(self.playback.run()).views().join(", "))])
        })?;
        Ok(Picture { scene, theme, dpr })
    }
}

/// Options as the page gives them: how the viewer wants it, the theme, and bitmap pixels for each logical pixel.
pub(super) fn view_options(read: Arguments, options: &JsValue, naming: Naming) -> Fallible<(ViewOptions, Theme, f64)> {
    let options: PaintOptions = read.data(options, "options")?;
    let dpr = options.dpr.unwrap_or(1.0);
    let size = |side: f64| (1.0..=SIDE_MAX).contains(&side) && (0.0..=SIDE_MAX).contains(&(side * dpr));
    if !size(options.width) || !size(options.height) || dpr <= 0.0 {
        return Err(read.problem("bad-size", "options", &[("max", "16384")]));
    }
    let theme = match options.theme.as_deref() {
        None => Theme::default(),
        Some(name) => {
            Theme::from_name(name).ok_or_else(|| read.problem("bad-choice", "options.theme", &[("choices", "light, dark")]))?
        }
    };
    let layout = match options.layout.as_deref() {
        None => LayoutKind::default(),
        Some(name) => LayoutKind::from_name(name)
            .ok_or_else(|| read.problem("bad-choice", "options.layout", &[("choices", "ring, row, two-sites")]))?,
    };
    let options = ViewOptions {
        width: options.width,
        height: options.height,
        selected: options.selected,
        hover: options.hover,
        deciding: options.deciding,
        beside_algorithm: options.beside_algorithm,
        is_playground: false,
        focus: options.focus,
        draft: options.islands,
        cut_line: match options.cut_line.as_deref() {
            Some(&[x1, y1, x2, y2]) if [x1, y1, x2, y2].iter().all(|it| it.abs() < 100.0) => {
                Some((Point::new(x1, y1), Point::new(x2, y2)))
            }
            _ => None,
        },
        layout,
        moved: options.moved,
        chosen: options.chosen,
        choices: options.choices,
        hueless: theme == Theme::Forced,
        camera: options.camera.map_or_else(Camera::default, |(zoom, x, y)| Camera::new(zoom, x, y)),
        log: LogPart { first: options.log_first, row: options.log_row as usize },
        span: None,
        naming,
        reduced_motion: options.reduced_motion,
        verdicts_elsewhere: options.verdicts_elsewhere,
        callout_elsewhere: options.callout_elsewhere,
        withheld: if options.without_logs { vec![LOGS.to_owned()] } else { Vec::new() },
        lang: read.lang,
    };
    Ok((options, theme, dpr))
}
