//! Gathers what the cluster view shows at the cursor, for a ring of peers or for a system's own diagram.

use super::Stage;
use super::chips::Chips;
use crate::board::controls::SystemControls;
use crate::pair::tally::Tallies;
use crate::playground::famous_failures::FamousFailures;
use netsplit_base::{Level, NodeId, RunSide};
use netsplit_contract::cost::Cost;
use netsplit_contract::holds::faulty_links;
use netsplit_contract::inspect::{LinkView, Verdict, ViolationEvidence};
use netsplit_contract::shared_fault;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::layout::{Camera, LOGS, LayoutKind, ViewOptions};
use netsplit_drawing::scene::Scene;
use netsplit_drawing::sides::sides_of;
use netsplit_shared_views::cluster::{ClusterInput, Context, run_scene};
use netsplit_toolkit::diagram::DiagramInput;
use netsplit_toolkit::past::Past;
use netsplit_toolkit::{ViewInput, entry, pictures_of};
use netsplit_words::{self as words, Lang};

/// The duration of the pulse animation after a role change, in milliseconds of real time.
const PULSE_MS: f64 = 240.0;

/// The largest cluster, in nodes, for which each picture lists every cut link.
const LISTED_LINKS: usize = 60;

/// The largest cluster, in nodes, in which the labels of messages show their content.
const LABELED_NODES: usize = 12;

/// The number of latest story events that can cause a pulse.
const PULSE_EVENTS_MAX: usize = 8;

/// Gathers the input of the cluster view, and hands it to the painter of a ring or of a diagram.
#[derive(Clone, Copy)]
pub(crate) struct ClusterView<'a> {
    stage: &'a Stage<'a>,
}

impl<'a> ClusterView<'a> {
    pub(crate) fn of(stage: &'a Stage<'a>) -> ClusterView<'a> {
        ClusterView { stage }
    }

    /// The cluster view, in the system's own layout if it has one. A paused picture highlights the evidence of a violation.
    pub(crate) fn scene(&self, options: &ViewOptions) -> Scene {
        let run = self.stage.run.session().run();
        let verdicts = if run.violation_count() > 0 && !self.stage.playing { run.verdicts() } else { Vec::new() };
        let evidence = self.latest_evidence(&verdicts);
        let links = &self.shown_links();
        let view_input = self.stage.view_input(options);
        // An enlarged ring needs the strip's room.
        if self.stage.run.run_kind().is_live()
            && options.camera.zoom() <= 1.0
            && options.shows(LOGS)
            && let Some(strip) = (pictures_of(view_input.run).below_ring)(&view_input)
        {
            let context = Context { has_strip: true, ..self.context(options) };
            return with_strip(strip, options, |rest| self.peers_scene(links, evidence, context, rest));
        }
        let Some(draw) = (pictures_of(view_input.run).cluster)(&view_input) else {
            return self.peers_scene(links, evidence, self.context(options), options);
        };
        let shows_all = self.shows_all_nodes(options);
        let input = DiagramInput { view_input, evidence, shows_all, links, sides: &view_input.actors().sides(run) };
        Chips::of(self.stage).draw_above(options, &|beneath| draw_diagram(draw, &input, beneath))
    }

    /// The evidence of the most recent violation, which is also the one that the caption tells.
    fn latest_evidence<'b>(&self, verdicts: &'b [Verdict]) -> Option<&'b ViolationEvidence> {
        let mut latest = None;
        let mut latest_order = (0, None);
        for verdict in verdicts {
            let Some(evidence) = &verdict.evidence else { continue };
            // In a search's result, several violations may share one instant, so the index of the event breaks ties.
            let violation = self.stage.run.session().log().violated().iter().find(|(property, _)| *property == verdict.property);
            let order = (evidence.at_us, violation.map(|(_, position)| *position));
            if order >= latest_order {
                latest = Some(evidence);
                latest_order = order;
            }
        }
        latest
    }

    /// Whether the view gets a partition as its sides instead of its cut links, of which a large cluster has too many for one
    /// frame. A run of the reader's program is excluded, because its partitions exist only as links.
    fn summarizes_partitions(&self) -> bool {
        let run = self.stage.run.session().run();
        run.cluster().nodes() > LISTED_LINKS && run.program().is_none()
    }

    /// The links that the picture marks as faulty, without the fault that a chip names for all links.
    fn shown_links(&self) -> Vec<LinkView> {
        let run = self.stage.run.session().run();
        let links = if self.summarizes_partitions() {
            run.links_beside_cuts()
        } else if self.stage.run.is_recording() {
            // The latency of a recording is no fault.
            run.links().into_iter().filter(|link| link.cut).map(|link| LinkView { delay_us: None, ..link }).collect()
        } else if SystemControls::of(self.stage.run).declared().delivers_by_hand || run.is_stepped() {
            // All links may hold their messages so that the reader or a search can choose the order. That is no fault.
            faulty_links(run)
        } else {
            run.links()
        };
        if Chips::of(self.stage).names_shared_fault() { shared_fault::remove(run, links) } else { links }
    }

    /// The cluster view of a system without a layout of its own. A chain stands in a row instead of a ring.
    fn peers_scene(
        &self,
        links: &[LinkView],
        evidence: Option<&ViolationEvidence>,
        context: Context<'_>,
        options: &ViewOptions,
    ) -> Scene {
        let run = self.stage.run.session().run();
        let chips = Chips::of(self.stage).all(options);
        let cuts = run.cuts();
        let sides =
            if self.summarizes_partitions() { Some(sides_of(run.cluster().nodes(), &run.cut_links(), &cuts)) } else { None };
        let layout = if run.is_chain() && options.layout == LayoutKind::Ring { LayoutKind::Row } else { options.layout };
        let options = &ViewOptions { layout, ..options.clone() };
        let input = ClusterInput {
            nodes: &run.brief_nodes(),
            messages: &if run.cluster().nodes() <= LABELED_NODES { run.messages() } else { run.brief_messages() },
            links,
            cuts: &cuts,
            islands: sides.as_deref(),
            names: self.stage.run.row_context().names,
            now_us: self.stage.run.now_us(),
            chips: &chips,
            pulses: &self.pulses(options),
            evidence,
            options,
        };
        run_scene(&input, Some(run), Past::of(self.stage), context)
    }

    /// An ending explains the cause of a violation, which its evidence may not name. *Show evidence* selects a node, and still dims.
    fn shows_all_nodes(&self, options: &ViewOptions) -> bool {
        let is_ending = self.stage.run.story().is_at_ending() || FamousFailures::of(self.stage.run).ended().is_some();
        is_ending && options.selected.is_none()
    }

    /// The facts from beyond the run that choose the picture's headline and emphasis: the other run, the lesson and the playback.
    fn context(&self, options: &ViewOptions) -> Context<'_> {
        let rival_costs = self.rival_costs();
        let cost = if rival_costs.is_none() { self.cost_headline(options.lang) } else { None };
        let mut is_ending = false;
        let mut is_compared = false;
        if let Some(lesson) = self.stage.run.lesson() {
            // At the ending, the picture hides routine activity beside the lesson's conclusion.
            let has_conclusion = !lesson.takeaway.is_empty() && !lesson.is_walkthrough();
            is_ending = has_conclusion && !self.stage.playing && self.stage.run.story().is_at_ending();
            // A lesson compares the decisive number (`figure`) of its second run, the fix, with that of its first run. The
            // headline must then show even a count of zero.
            is_compared = lesson.is_fix && !lesson.story.written.figure.is_empty();
        }
        Context {
            rival_costs,
            cost,
            is_compared,
            is_playing: self.stage.playing,
            shows_all: self.shows_all_nodes(options),
            is_ending,
            has_strip: false,
        }
    }

    /// The costs of the focused run and of the other, if they are of two systems that solve the same problem.
    fn rival_costs(&self) -> Option<[&'a Cost; 2]> {
        let ours = Tallies::of(self.stage.run).cost_of(self.stage.run.focus())?;
        let theirs = Tallies::of(self.stage.run).cost_of(self.stage.run.focus().other())?;
        // Systems in one section of the catalog solve the same problem.
        let section = |run| entry(self.stage.run.session().part(run).info().id).map(|entry| entry.shelf.id);
        if section(RunSide::First) == section(RunSide::Second) { Some([ours, theirs]) } else { None }
    }

    /// The headline for comparing two systems: the number of messages per decision, and the words after it, which give the time
    /// per decision. Both are empty before the first decision. `None` unless the run is paired with another system.
    fn cost_headline(&self, lang: Lang) -> Option<(String, String)> {
        let cost = Tallies::of(self.stage.run).cost_of(self.stage.run.focus())?;
        let messages = Tallies::of(self.stage.run).messages_per_decision("tally.messages", cost.for_requests, cost);
        if messages.value.is_none() {
            return Some(Default::default());
        }
        let words = words::format(lang, "headline.cost", &[("time", &Tallies::of(self.stage.run).decision_time(cost).text)]);
        Some((messages.text, words))
    }

    /// The nodes whose role just changed, each with the fraction of its pulse that has passed. A pulse lasts the virtual time
    /// that passes in [`PULSE_MS`] at the current speed, so the picture depends only on run, cursor and speed.
    fn pulses(&self, options: &ViewOptions) -> Vec<(NodeId, f64)> {
        let mut pulses = Vec::new();
        if !self.stage.playing || options.reduced_motion {
            return pulses;
        }
        let now_us = self.stage.run.session().cursor().moment.at_us;
        let pulse_us = PULSE_MS * self.stage.speed;
        for n in self.stage.run.session().log().recent(Level::Story, PULSE_EVENTS_MAX).into_iter().rev() {
            let Some(event) = self.stage.run.session().log().event(n) else { continue };
            let Some(node) = event.node() else { continue };
            let Some(age_us) = now_us.checked_sub(event.at_us) else { continue };
            let fraction = age_us as f64 / pulse_us;
            let is_shown = fraction < 1.0 && event.id.which() == self.stage.run.focus();
            if is_shown && self.stage.run.session().log().notes(n).iter().any(|note| note.kind.role.is_some()) {
                pulses.push((node, fraction));
            }
        }
        pulses
    }
}

/// Puts a strip at the foot of the stage or, if it is narrower, at its right. Draws a picture in the rest.
fn with_strip(strip: Scene, stage: &ViewOptions, draw: impl FnOnce(&ViewOptions) -> Scene) -> Scene {
    let mut rest = stage.clone();
    let corner = if strip.width < stage.width {
        rest.narrow_to(stage.width - strip.width);
        Point::new(rest.width, 0.0)
    } else {
        rest.height -= strip.height;
        let stretch = stage.height / rest.height;
        rest.convert_heights(&|y| y * stretch);
        Point::new(0.0, rest.height)
    };
    let mut scene = Scene { width: stage.width, height: stage.height, ..draw(&rest) };
    scene.shapes.extend(strip.shapes.into_iter().map(|shape| shape.moved(corner.x, corner.y)));
    if !strip.label.is_empty() {
        scene.label += &format!(" {}", strip.label);
    }
    scene
}

/// Draws a system's own cluster view on the stage of these options. It zooms by drawing on a larger stage, of which the
/// camera shows a part.
fn draw_diagram(draw: fn(&DiagramInput<'_>) -> Scene, input: &DiagramInput<'_>, stage: &ViewOptions) -> Scene {
    let ViewOptions { width, height, camera, .. } = *stage;
    let zoom = camera.zoom();
    let options = ViewOptions { width: width * zoom, height: height * zoom, camera: Camera::default(), ..stage.clone() };
    let whole = draw(&DiagramInput { view_input: ViewInput { options: &options, ..input.view_input }, ..*input });
    let corner = camera.look(Point::default(), width, height);
    let shapes = whole.shapes.into_iter().map(|shape| shape.moved(corner.x, corner.y)).collect();
    Scene { width, height, shapes, label: whole.label }
}
