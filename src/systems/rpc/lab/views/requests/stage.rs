//! What the diagram and the summary share: texts, the time axis, the lanes' names, faults and violations.

use super::{Circumstances, RequestsInput};
use crate::core::message::Request;
use crate::lab::checks::property;
use crate::requests::ServerView;
use crate::show::request_text;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{NodeStatus, Verdict};
use netsplit_drawing::actors::Actors;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::lanes::faults::{Lanes, Mark};
use netsplit_drawing::lanes::{Columns, TimeAxis};
use netsplit_drawing::scene::{Anchor, Role, Scene};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_words as words;

/// The room right of the time axis for the outcome of a call that has just ended, pixels.
const TAIL: f64 = 26.0;

/// The room at the end of a fault's band that its name leaves free, pixels.
const BURST_ROOM: f64 = 13.0;

/// A picture under construction.
pub(super) struct Stage<'a> {
    pub(super) input: &'a RequestsInput<'a>,
    pub(super) circumstances: Circumstances,
    pub(super) columns: Columns,
    pub(super) sheet: Sheet,
    pub(super) actors: Actors<'a>,
    /// The places of the nodes, once the rifts are drawn.
    pub(super) lanes: Option<Lanes>,
    /// The rifts, which get their names last.
    pub(super) rifts: Vec<Mark>,
}

impl ViewFrame for Stage<'_> {
    const WORDS: &'static str = "requests.";

    fn actors(&self) -> Actors<'_> {
        self.actors
    }
}

impl<'a> Stage<'a> {
    pub(super) fn new(input: &'a RequestsInput<'a>, circumstances: Circumstances) -> Stage<'a> {
        let actors = Actors { names: input.names, now_us: circumstances.now_us as f64, options: input.options };
        Stage {
            actors,
            input,
            circumstances,
            columns: Columns::new(input.options, true),
            sheet: Sheet::new(input.options),
            lanes: None,
            rifts: Vec::new(),
        }
    }

    pub(super) fn request(&self, request: &Request) -> String {
        words::operations::request(self.input.options.lang, self.input.names.system, &request_text(request))
    }

    /// A text whose only argument is the number `n`.
    pub(super) fn counted(&self, key: &str, n: impl TryInto<u64>) -> String {
        self.numbered(key, n.try_into().unwrap_or(u64::MAX))
    }

    /// A text whose only argument is a duration, `length`.
    pub(super) fn timed(&self, key: &str, length_us: u64) -> String {
        self.say(key, &[("length", &self.duration(length_us))])
    }

    /// A font size, which is smaller on a low or narrow stage.
    pub(super) fn size(&self, wide: f64) -> f64 {
        if self.columns.is_narrow { 12.0 } else { wide.min((self.columns.plot.height / 18.0).floor()) }
    }

    /// The font size of a large number. In a playground it stays below that of what the client gets.
    pub(super) fn number_size(&self, wanted: f64) -> f64 {
        let largest = if self.columns.is_narrow { 16.0 } else { 20.0 };
        if self.circumstances.is_playground { wanted.min(largest) } else { wanted }
    }

    pub(super) fn tiers(&self) -> u16 {
        self.input.names.cluster.servers
    }

    pub(super) fn worker(&self) -> NodeId {
        NodeId(self.tiers().saturating_sub(1))
    }

    /// The number of calls that clients wait for.
    pub(super) fn open_calls(&self) -> usize {
        let is_client = |node| self.input.names.cluster.is_client(node);
        self.input.requests.clients.iter().filter(|caller| is_client(caller.node)).map(|client| client.open).sum()
    }

    /// A linear axis over the requested span, or else from just before the first call to the cursor. Once nothing is open, it ends just after `last_us`.
    pub(super) fn axis(&self, first_us: u64, last_us: Option<u64>) -> TimeAxis {
        let Circumstances { now_us, least_us, .. } = self.circumstances;
        let (first, now) = (first_us as f64, now_us as f64);
        let last = last_us.map_or(now, |last_us| now.min(last_us as f64 + (last_us as f64 - first) * 0.08));
        let length = (last - first).max(least_us.max(10_000) as f64);
        let lead = (length * 0.06).min(least_us as f64 / 4.0);
        let plot = Area { width: (self.columns.plot.width - TAIL).max(1.0), ..self.columns.plot };
        TimeAxis::new(plot, self.input.options.span.unwrap_or(((first - lead).max(0.0), first + length)))
    }

    /// Writes a label at the first free place that does not reach into the figures' column.
    pub(super) fn label_in_plot(&mut self, label: &Label, places: &[(Point, Anchor)]) -> Option<Area> {
        let plot = self.columns.plot.inset(-4.0);
        self.sheet.label_inside(Area { left: 0.0, width: plot.right(), ..plot }, label, places)
    }

    /// The same, and clear of the lanes' names too. Returns whether there was a place.
    pub(super) fn label_in_lanes(&mut self, label: &Label, places: &[(Point, Anchor)]) -> bool {
        self.sheet.label_inside(self.columns.plot.inset(-2.0), label, places).is_some()
    }

    /// Writes a lane's name. Its area selects the node.
    pub(super) fn name_lane(&mut self, node: NodeId, lane: Area) {
        let about = match status(self.input, node) {
            Some(status) => status.to_owned(),
            None if self.input.options.is_short() => String::new(),
            None if self.input.names.cluster.is_client(node) => self.word("lane.client"),
            None => self.word(if node == self.worker() { "lane.worker" } else { "lane.relay" }),
        };
        let name = words::render::capital(self.name(node));
        self.columns.name(&mut self.sheet, lane, (&name, &about), Role::Ink);
        self.describe_node(node, lane);
    }

    /// Makes the left end of a lane the target for a node.
    pub(super) fn describe_node(&mut self, node: NodeId, lane: Area) {
        let area = self.name_area(lane);
        self.actors.describe_lane(&mut self.sheet, area, Selectable::Node(node).id(), || node_text(self.input, node));
    }

    /// The left end of a lane, which has its name.
    pub(super) fn name_area(&self, lane: Area) -> Area {
        Area { left: 2.0, width: (self.columns.plot.left - 4.0).max(56.0), ..lane }
    }

    /// Draws a node's pauses and crashes, and the last tier's slowdown, across a strip.
    pub(super) fn draw_faults(&mut self, axis: &TimeAxis, node: NodeId, strip: Area) {
        let now_us = self.circumstances.now_us;
        let outages = self.circumstances.outages.iter().filter(|outage| outage.node == node).map(|outage| {
            (outage.from_us, outage.to_us.unwrap_or(now_us), if outage.is_pause { "status.paused" } else { "status.crashed" })
        });
        let slowdown = self.circumstances.slowdown.filter(|_| node == self.worker());
        let slow = slowdown.map(|slow| (slow.at_us, slow.at_us.saturating_add(slow.for_us).min(now_us), "requests.slow"));
        for (from_us, to_us, key) in outages.chain(slow).collect::<Vec<_>>() {
            let Some(bar) = axis.bar((from_us as f64, to_us as f64), strip.middle().y, strip.height) else { continue };
            self.sheet.fault_band(bar, Some(to_us));
            let label = Label::new(words::word(self.lang(), key), self.size(14.0), Role::Ink).bold();
            let mut inside = Point::new(bar.middle().x, bar.middle().y.min(bar.top + 24.0));
            let outside = [bar.bottom() + 9.0, bar.top - 9.0].map(|y| (Point::new(inside.x, y), Anchor::Middle));
            // The burst that follows a fault reaches into its band.
            inside.x = inside.x.min(bar.right() - BURST_ROOM - label.width() / 2.0);
            let first = if label.width() < bar.width { (inside, Anchor::Middle) } else { outside[1] };
            self.label_in_plot(&label, &[first, outside[1], outside[0]]);
        }
    }

    pub(super) fn is_violated(&self, property: &str) -> bool {
        self.circumstances.violations.iter().any(|verdict| verdict.property == property)
    }

    /// Marks each violation at its time, at the height that `y_of` gives for its node. A repeated charge has its own figure.
    pub(super) fn draw_violations(&mut self, axis: &TimeAxis, y_of: impl Fn(NodeId) -> f64) {
        let is_charged_twice = self.is_violated(property::EffectOnce);
        for Verdict { property, evidence, .. } in self.circumstances.violations.clone() {
            let Some(evidence) = evidence else { continue };
            let name = words::text(self.input.options.lang, &format!("requests.violated.{property}"));
            let Some(name) = name.filter(|_| !(is_charged_twice && property == property::OkMeansDone)) else { continue };
            let Some(node) = evidence.nodes.first().filter(|_| axis.shows(evidence.at_us as f64)) else { continue };
            let label = Label::new(name, self.size(15.0), Role::Violated).bold();
            let at = Point::new(axis.x(evidence.at_us as f64), y_of(*node));
            let signs = [0.0, 11.0, 22.0, 33.0, 44.0, 66.0, 88.0].map(|down| at.by(0.0, down));
            for at in signs {
                let sides = [(at.by(15.0, 0.0), Anchor::Start), (at.by(-15.0, 0.0), Anchor::End)];
                if self.sheet.is_free(Area::around(at, 10.0, 10.0))
                    && let Some(area) = self.label_in_plot(&label, &sides)
                {
                    self.sheet.panel(area, Fill::Solid(Role::Paper));
                    self.sheet.reserve(Area { width: area.width + 12.0, ..area });
                    self.sheet.violation_sign(at);
                    self.sheet.reserve(Area::around(at, 10.0, 10.0));
                    break;
                }
            }
        }
    }

    /// Draws the time axis and, while a call is open, the cursor's line.
    pub(super) fn draw_axis(&mut self, axis: &TimeAxis) {
        axis.draw(&mut self.sheet, self.input.options.lang);
        if self.open_calls() > 0 {
            axis.draw_cursor(&mut self.sheet, self.actors.now_us);
            axis.reserve_cursor(&mut self.sheet, self.actors.now_us);
        }
    }

    /// The finished scene, whose label ends with the figures' texts.
    pub(super) fn finish(mut self, figure: &str) -> Scene {
        let size = self.size(14.0);
        for rift in self.rifts.iter().rev() {
            self.sheet.name_rift(rift, size);
        }
        let (waiting, late) = self.input.requests.server.as_ref().map_or((0, 0), |server| server.waiting);
        let counts = [self.open_calls(), waiting, late].map(|count| count.to_string());
        let state = self.say("label", &[("open", &counts[0]), ("waiting", &counts[1]), ("late", &counts[2])]);
        self.sheet.finish(format!("{state} {figure}"))
    }
}

fn status(input: &RequestsInput<'_>, node: NodeId) -> Option<&'static str> {
    let status = input.nodes.get(node.index()).map(|node| node.status).filter(|status| *status != NodeStatus::Running)?;
    Some(words::status(input.options.lang, status))
}

/// A node's state for screen readers.
fn node_text(input: &RequestsInput<'_>, node: NodeId) -> String {
    let (lang, name) = (input.options.lang, words::node_name(input.options.lang, node, input.names.nodes));
    let caller = input.requests.clients.iter().find(|caller| caller.node == node);
    let state = match (caller, &input.requests.server) {
        (Some(caller), _) => {
            words::format_sentence(lang, "requests.client", &[("client", &name), ("open", &caller.open.to_string())])
        }
        (None, Some(server)) => server_text(input, server, &name),
        (None, None) => name,
    };
    let breaker = caller.and_then(|caller| caller.breaker).map(|key| words::word(lang, key));
    breaker.into_iter().chain(status(input, node)).fold(state, |text, remark| format!("{text} ({remark})"))
}

fn server_text(input: &RequestsInput<'_>, server: &ServerView, name: &str) -> String {
    let twice = input.requests.effects.iter().filter(|effect| effect.times > 1).count();
    let numbers = [
        ("waiting", server.waiting.0),
        ("late", server.waiting.1),
        ("capacity", server.capacity),
        ("progress", server.known.0),
        ("done", server.known.1),
        ("twice", twice),
        ("count", server.set_aside.1),
    ];
    let numbers = numbers.map(|(name, number)| (name, number.to_string()));
    let args: Vec<(&str, &str)> = numbers.iter().map(|(name, number)| (*name, &**number)).chain([("server", name)]).collect();
    let keys = [if server.working.is_some() { "requests.works" } else { "requests.idle" }, "requests.queue", "requests.effects"];
    let keys = keys.into_iter().chain((server.set_aside.1 > 0).then_some("requests.aside"));
    keys.map(|key| words::format_sentence(input.options.lang, key, &args)).collect::<Vec<_>>().join(" ")
}
