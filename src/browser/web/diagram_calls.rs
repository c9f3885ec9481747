//! The calls that show a space-time diagram, the same for a run and for a trace of another program.

use super::answers::{Fallible, answer, row, targets};
use super::arguments::{Arguments, is_absent};
#[cfg(feature = "tools")]
use super::foreign_diagram::TraceDiagram;
use super::lab::Lab;
use super::lab_drawing::SIDE_MAX;
use super::promises::stopwatch;
use netsplit_base::Level;
use netsplit_base::sorted;
use netsplit_canvas_painter as canvas_painter;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::svg::to_svg;
use netsplit_lab::call_rows::{
    SpaceTimeBetween, SpaceTimeEvent, SpaceTimeFound, SpaceTimeHit, SpaceTimeLane, SpaceTimePainted, SpaceTimeSearch,
    SpaceTimeWhere,
};
use netsplit_shared_views::space_time::{Detail, DiagramOptions, Hit, SearchState, Way};
use netsplit_timeline::causal_graph::cone::Cones;
use netsplit_timeline::causal_graph::motif::Motif;
use netsplit_timeline::causal_graph::{Axis, LaneKind, NONE, chain};
use serde::Deserialize;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

/// Longest work within one call, milliseconds.
pub(super) const SLICE_MS: f64 = 6.0;

/// Display options for a diagram.
#[derive(Deserialize)]
struct LookRow {
    width: f64,
    height: f64,
    #[serde(default)]
    dpr: Option<f64>,
    #[serde(default)]
    theme: Option<String>,
    #[serde(default)]
    axis: Option<String>,
    #[serde(default)]
    from: Option<f64>,
    #[serde(default)]
    to: Option<f64>,
    #[serde(default)]
    scroll: Option<f64>,
    #[serde(default)]
    hidden: Vec<u16>,
    #[serde(default)]
    collapsed: bool,
    #[serde(default)]
    level: Option<Level>,
    #[serde(default)]
    selected: Option<u32>,
    #[serde(default)]
    other: Option<u32>,
    #[serde(default)]
    hover: Option<u32>,
    #[serde(default)]
    lane: Option<u16>,
    #[serde(default)]
    found: Vec<u32>,
    #[serde(default)]
    minimap: Option<bool>,
    #[serde(default)]
    chips: Option<bool>,
}

/// A search for words or for a pattern.
#[derive(Deserialize)]
struct SoughtRow {
    #[serde(default)]
    words: Option<String>,
    #[serde(default)]
    lanes: Vec<u16>,
    #[serde(default)]
    messages: Vec<(usize, usize)>,
}

/// Defines the diagram calls for a handle. Its method `diagram` must pass the argument reader, the graph, the diagram, the cursor
/// and the texts to a closure.
macro_rules! diagram_calls {
    ($handle:ident) => {
        #[wasm_bindgen]
        impl $handle {
            /// The lanes of the diagram, by number.
            #[wasm_bindgen(js_name = spaceTimeLanes, unchecked_return_type = "SpaceTimeLane[]")]
            pub fn space_time_lanes(&self) -> JsValue {
                self.diagram(|_, graph, _, _, _| {
                    Ok({
                        let lane = |lane: &netsplit_timeline::causal_graph::Lane| {
                            let kind = match lane.kind {
                                LaneKind::Server => "server",
                                LaneKind::Client => "client",
                                LaneKind::Process => "process",
                            };
                            row(&SpaceTimeLane { name: &lane.name, kind, events: lane.events().len() })
                        };
                        graph.lanes().iter().map(lane).collect::<js_sys::Array>().into()
                    })
                })
                .unwrap_or_else(|_| js_sys::Array::new().into())
            }

            /// Paints the events read so far onto a canvas.
            #[wasm_bindgen(js_name = spaceTimePaint, unchecked_return_type = "Result<SpaceTimePainted>")]
            pub fn space_time_paint(
                &self,
                #[wasm_bindgen(unchecked_param_type = "HTMLCanvasElement")] canvas: JsValue,
                #[wasm_bindgen(unchecked_param_type = "SpaceTimeLook")] look: JsValue,
            ) -> JsValue {
                answer(self.diagram(|read, graph, diagram, now, texts| {
                    let wrong = || read.problem("bad-canvas", "canvas", &[]);
                    let canvas: &HtmlCanvasElement = canvas.dyn_ref().ok_or_else(wrong)?;
                    let (look, theme, dpr) = look_of(read, &look)?;
                    let context = canvas.get_context("2d").ok().flatten().ok_or_else(wrong)?;
                    let context: &CanvasRenderingContext2d = context.dyn_ref().ok_or_else(wrong)?;
                    let (width, height) = ((look.width * dpr).round() as u32, (look.height * dpr).round() as u32);
                    if (canvas.width(), canvas.height()) != (width, height) {
                        canvas.set_width(width);
                        canvas.set_height(height);
                    }
                    let whole = diagram.prepare(graph, &look, &mut stopwatch(SLICE_MS));
                    let (scene, painted) = {
                        let scene = diagram.scene(graph, &look, now, texts);
                        let (from, to) = diagram.span(graph, &look);
                        let detail = match diagram.detail(graph, &look) {
                            Detail::Single => "single",
                            Detail::Marks => "marks",
                            Detail::Density => "density",
                        };
                        let by_time = look.axis == Axis::Time && graph.has_times();
                        let (left, right) = diagram.plot(graph, &look);
                        (scene, SpaceTimePainted { from, to, left, right, by_time, detail, whole })
                    };
                    canvas_painter::paint(context, &scene, theme.palette(), dpr).map_err(|_| wrong())?;
                    Ok(row(&painted))
                }))
            }

            /// The visible part of the diagram as SVG.
            #[wasm_bindgen(js_name = spaceTimeSvg, unchecked_return_type = "Result<string>")]
            pub fn space_time_svg(&self, #[wasm_bindgen(unchecked_param_type = "SpaceTimeLook")] look: JsValue) -> JsValue {
                answer(self.diagram(|read, graph, diagram, now, texts| {
                    let (look, theme, _) = look_of(read, &look)?;
                    let look = DiagramOptions { spoken: true, ..look };
                    diagram.prepare(graph, &look, &mut || false);
                    let scene = diagram.scene(graph, &look, now, texts);
                    Ok(to_svg(&scene, theme.palette()).into())
                }))
            }

            /// The interactive shapes in the window, each with its label and bounding box.
            #[wasm_bindgen(js_name = spaceTimeTargets, unchecked_return_type = "Target[]")]
            pub fn space_time_targets(&self, #[wasm_bindgen(unchecked_param_type = "SpaceTimeLook")] look: JsValue) -> JsValue {
                self.diagram(|read, graph, diagram, now, texts| {
                    let (look, ..) = look_of(read, &look)?;
                    let look = DiagramOptions { spoken: true, ..look };
                    let scene = diagram.scene(graph, &look, now, texts);
                    Ok(targets(&scene.targets()))
                })
                .unwrap_or_else(|_| js_sys::Array::new().into())
            }

            /// The event, message, lane or position under a point of the diagram.
            #[wasm_bindgen(js_name = spaceTimeHit, unchecked_return_type = "Result<SpaceTimeHit>")]
            pub fn space_time_hit(
                &self,
                #[wasm_bindgen(unchecked_param_type = "number")] x: JsValue,
                #[wasm_bindgen(unchecked_param_type = "number")] y: JsValue,
                #[wasm_bindgen(unchecked_param_type = "SpaceTimeLook")] look: JsValue,
            ) -> JsValue {
                answer(self.diagram(|read, graph, diagram, _, texts| {
                    let (look, ..) = look_of(read, &look)?;
                    let finite = |value: &JsValue| value.as_f64().filter(|number| number.is_finite()).unwrap_or(-1.0);
                    let (x, y) = (finite(&x), finite(&y));
                    Ok({
                        let nothing =
                            SpaceTimeHit { kind: "place", event: None, lane: None, place: None, n: None, text: String::new() };
                        row(&match diagram.hit(graph, &look, x, y) {
                            Hit::Event(event) => SpaceTimeHit {
                                kind: "event",
                                event: Some(event),
                                lane: graph.lane_of(event),
                                text: texts.event(event),
                                ..nothing
                            },
                            Hit::Message(number) => match graph.edges().get(number) {
                                Some(edge) => SpaceTimeHit {
                                    kind: "message",
                                    event: Some(edge.to),
                                    text: [
                                        texts.message_type(edge.to).unwrap_or_else(|| texts.message(edge.label)),
                                        texts.event(edge.to),
                                    ]
                                    .join(": "),
                                    ..nothing
                                },
                                None => nothing,
                            },
                            Hit::Lane(lane) => SpaceTimeHit {
                                kind: "lane",
                                lane: Some(lane),
                                text: graph.lanes().get(lane as usize).map(|lane| lane.name.clone()).unwrap_or_default(),
                                ..nothing
                            },
                            Hit::Minimap(place) => SpaceTimeHit { kind: "minimap", place: Some(place), ..nothing },
                            Hit::Place(place, n) => SpaceTimeHit { place: Some(place), n: Some(n), ..nothing },
                        })
                    })
                }))
            }

            /// The next event that is shown, from an event: along its lane (`later`, `earlier`), along a message (`effect`, `cause`), or
            /// on the lane `above` or `below`; null if there is none.
            #[wasm_bindgen(js_name = spaceTimeWalk, unchecked_return_type = "number | null")]
            pub fn space_time_walk(
                &self,
                #[wasm_bindgen(unchecked_param_type = "number")] event: JsValue,
                #[wasm_bindgen(unchecked_param_type = "SpaceTimeWay")] way: JsValue,
                #[wasm_bindgen(unchecked_param_type = "SpaceTimeLook")] look: JsValue,
            ) -> JsValue {
                const WAYS: [(&str, Way); 6] = [
                    ("later", Way::Later),
                    ("earlier", Way::Earlier),
                    ("effect", Way::Effect),
                    ("cause", Way::Cause),
                    ("above", Way::Above),
                    ("below", Way::Below),
                ];
                let to = self.diagram(|read, graph, diagram, _, _| {
                    let event = read.whole(&event, "event", NONE.into())? as u32;
                    let way = read.choice(&way, "way", &WAYS)?;
                    let (look, ..) = look_of(read, &look)?;
                    Ok(diagram.walk(graph, &look, event, way))
                });
                to.ok().flatten().map_or(JsValue::NULL, |event| f64::from(event).into())
            }

            /// An event's position along the axis and in the picture; null if there is no such event.
            #[wasm_bindgen(js_name = spaceTimeWhere, unchecked_return_type = "SpaceTimeWhere | null")]
            pub fn space_time_where(
                &self,
                #[wasm_bindgen(unchecked_param_type = "number")] event: JsValue,
                #[wasm_bindgen(unchecked_param_type = "SpaceTimeLook")] look: JsValue,
            ) -> JsValue {
                let found = self.diagram(|read, graph, diagram, _, _| {
                    let event = read.whole(&event, "event", NONE.into())? as u32;
                    let (look, ..) = look_of(read, &look)?;
                    if event >= graph.len() {
                        return Ok(JsValue::NULL);
                    }
                    let point = diagram.point(graph, &look, event);
                    let place = diagram.place(graph, &look, event);
                    Ok(row(&SpaceTimeWhere { place, x: point.map(|point| point.x), y: point.map(|point| point.y) }))
                });
                found.unwrap_or(JsValue::NULL)
            }

            /// An event with its vector timestamp, the sizes of its causal past and future, and the events that it received from
            /// and sent to; null if there is no such event.
            #[wasm_bindgen(js_name = spaceTimeEvent, unchecked_return_type = "SpaceTimeEvent | null")]
            pub fn space_time_event(
                &self,
                #[wasm_bindgen(unchecked_param_type = "number")] event: JsValue,
                #[wasm_bindgen(unchecked_param_type = "SpaceTimeLook")] look: JsValue,
            ) -> JsValue {
                let found = self.diagram(|read, graph, diagram, _, texts| {
                    let event = read.whole(&event, "event", NONE.into())? as u32;
                    let (look, ..) = look_of(read, &look)?;
                    Ok({
                        if event >= graph.len() {
                            return Ok(JsValue::NULL);
                        }
                        let cones = Cones::of(graph, event);
                        let (past, future) = cones.as_ref().map_or((0, 0), |cones| cones.sizes(graph));
                        let edge = |number: usize| graph.edges().get(number);
                        let mut sent: Vec<u32> = graph.edges().outgoing(event).filter_map(edge).map(|edge| edge.to).collect();
                        sorted::sort_by(&mut sent, Ord::cmp);
                        row(&SpaceTimeEvent {
                            n: event,
                            lane: graph.lane_of(event),
                            text: texts.event(event),
                            place: diagram.place(graph, &look, event),
                            stamp: cones.map(|cones| cones.stamp(graph)).unwrap_or_default(),
                            past,
                            future,
                            heard: graph.edges().incoming(event).filter_map(edge).map(|edge| edge.from).collect(),
                            sent,
                        })
                    })
                });
                found.unwrap_or(JsValue::NULL)
            }

            /// The causal relation between two events, and the chain with the fewest messages between them. It fails for
            /// an event that is not in the diagram.
            #[wasm_bindgen(js_name = spaceTimeBetween, unchecked_return_type = "Result<SpaceTimeBetween>")]
            pub fn space_time_between(
                &self,
                #[wasm_bindgen(unchecked_param_type = "number")] a: JsValue,
                #[wasm_bindgen(unchecked_param_type = "number")] b: JsValue,
            ) -> JsValue {
                for event in [&a, &b].into_iter().filter_map(JsValue::as_f64) {
                    self.read_through(event as u32);
                }
                answer(self.diagram(|read, graph, diagram, _, texts| {
                    let a = read.whole(&a, "a", NONE.into())? as u32;
                    let b = read.whole(&b, "b", NONE.into())? as u32;
                    let missing =
                        |place: &str, event: u32| read.problem("not-in-diagram", place, &[("event", &event.to_string())]);
                    let cones = Cones::of(graph, b).ok_or_else(|| missing("b", b))?;
                    let relation = cones.relation(graph, a).ok_or_else(|| missing("a", a))?.name();
                    let chain = chain::shortest(graph, a.min(b), a.max(b)).unwrap_or_default();
                    let messages = chain.iter().filter(|link| link.message.is_some()).count();
                    let text = diagram.order(graph, [a, b], texts, read.lang);
                    Ok(row(&SpaceTimeBetween { relation, chain: chain.iter().map(|link| link.event).collect(), messages, text }))
                }))
            }

            /// Starts a search for `{words}` in the events' sentences, or for a pattern `{lanes, messages}`; null ends the
            /// search.
            #[wasm_bindgen(js_name = spaceTimeSearch, unchecked_return_type = "Result<null>")]
            pub fn space_time_search(
                &self,
                #[wasm_bindgen(unchecked_param_type = "SpaceTimeSought | null")] sought: JsValue,
            ) -> JsValue {
                answer(self.diagram(|read, _, diagram, _, _| {
                    let sought = if is_absent(&sought) { SearchState::default() } else { sought_of(read, &sought)? };
                    diagram.sought = sought;
                    Ok(JsValue::NULL)
                }))
            }

            /// Continues the search for a few milliseconds. Call it until `done`.
            #[wasm_bindgen(js_name = spaceTimeSearchOn, unchecked_return_type = "Result<SpaceTimeSearch>")]
            pub fn space_time_search_on(&self) -> JsValue {
                answer(self.diagram(|_, graph, diagram, _, texts| {
                    let mut spent = stopwatch(SLICE_MS);
                    Ok({
                        let done = diagram.sought.look_on(graph, texts, &mut spent);
                        let (read, found) = (diagram.sought.read(), diagram.sought.hits().len());
                        let undecided = diagram.sought.undecided();
                        row(&SpaceTimeSearch { read, all: graph.len(), found, undecided, done })
                    })
                }))
            }

            /// The next or previous match from an event (or the first match), wrapping around; null if nothing was found.
            #[wasm_bindgen(js_name = spaceTimeFound, unchecked_return_type = "SpaceTimeFound | null")]
            pub fn space_time_found(
                &self,
                #[wasm_bindgen(unchecked_param_type = "number | null")] from: JsValue,
                #[wasm_bindgen(unchecked_param_type = "boolean")] back: JsValue,
            ) -> JsValue {
                let found = self.diagram(|read, graph, diagram, _, texts| {
                    let from = if is_absent(&from) { None } else { Some(read.whole(&from, "from", NONE.into())? as u32) };
                    let back = read.flag(&back, "back")?;
                    Ok({
                        let found = diagram.sought.step(graph, from, back);
                        found.map_or(JsValue::NULL, |found| {
                            let text = found.events.first().map(|event| texts.event(*event)).unwrap_or_default();
                            row(&SpaceTimeFound { index: found.index, events: found.events, text })
                        })
                    })
                });
                found.unwrap_or(JsValue::NULL)
            }
        }
    };
}

diagram_calls!(Lab);
#[cfg(feature = "tools")]
diagram_calls!(TraceDiagram);

fn sought_of(read: Arguments, sought: &JsValue) -> Fallible<SearchState> {
    let sought: SoughtRow = read.data(sought, "sought")?;
    if let Some(words) = sought.words {
        return Ok(SearchState::words(&words));
    }
    let motif = Motif::new(sought.lanes, sought.messages);
    motif
        .map(SearchState::pattern)
        .map_err(|why| read.problem("bad-data", "sought", &[("why", &format!("invalid pattern: {why:?}"))]))
}

pub(super) fn look_of(read: Arguments, look: &JsValue) -> Fallible<(DiagramOptions, Theme, f64)> {
    let look: LookRow = read.data(look, "look")?;
    let dpr = look.dpr.unwrap_or(1.0);
    let size = |side: f64| (1.0..=SIDE_MAX).contains(&side) && (0.0..=SIDE_MAX).contains(&(side * dpr));
    if !size(look.width) || !size(look.height) || dpr <= 0.0 {
        return Err(read.problem("bad-size", "look", &[("max", "16384")]));
    }
    let choice = |place: &str, choices: &str| read.problem("bad-choice", place, &[("choices", choices)]);
    let theme = match look.theme.as_deref() {
        None => Theme::default(),
        Some(name) => Theme::from_name(name).ok_or_else(|| choice("look.theme", "light, dark, forced"))?,
    };
    let axis = match look.axis.as_deref() {
        None | Some("time") => Axis::Time,
        Some("order") => Axis::Order,
        Some(_) => return Err(choice("look.axis", "time, order")),
    };
    let finite = |value: Option<f64>| value.filter(|value| value.is_finite()).unwrap_or_default().clamp(-1e15, 1e15);
    let look = DiagramOptions {
        width: look.width,
        height: look.height,
        axis,
        window: (finite(look.from), finite(look.to)),
        scroll: finite(look.scroll),
        hidden: look.hidden,
        collapsed: look.collapsed,
        level: look.level.unwrap_or(Level::Everything),
        selected: look.selected,
        other: look.other,
        hover: look.hover,
        lane: look.lane,
        found: look.found,
        minimap: look.minimap.unwrap_or(true),
        chips: look.chips.unwrap_or(true),
        spoken: false,
        lang: read.lang,
    };
    Ok((look, theme, dpr))
}
