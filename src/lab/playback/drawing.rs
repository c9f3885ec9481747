//! The pictures at the cursor.

use super::Playback;
use super::annotation::annotate;
use crate::base::{Level, NodeId, RunSide};
use crate::contract::holds::faulty_links;
use crate::contract::inspect::{LinkView, Status};
use crate::contract::shared_fault;
use crate::drawing::geometry::Point;
use crate::drawing::layout::{Camera, LayoutKind, Naming, STRIP, ViewOptions};
use crate::drawing::scene::{Role, Scene, Shape};
use crate::drawing::sides::sides_of;
use crate::drawing::text::shortened;
use crate::judge::Model;
use crate::sim::plan::Action;
use crate::systems::diagram::DiagramInput;
use crate::systems::past::Past;
use crate::systems::{ViewInput, entry, own_cluster, views_of};
use crate::view::cluster::{Chip, ChipRow, ClusterInput, Context, draw_chips, run_scene};
use crate::view::history::{HistoryView, Position};
use crate::view::rows::RowContext;
use crate::view::space_time;
use crate::words;

/// The duration of the pulse animation after a role change, in milliseconds of real time.
const PULSE_MS: f64 = 240.0;
/// The largest cluster, in nodes, for which each picture lists every cut link.
const LISTED_LINKS: usize = 60;
/// The largest cluster, in nodes, in which the labels of messages show their content.
const LABELED_NODES: usize = 12;

impl Playback {
    /// The picture of a view at the cursor; `None` if no run has such a view.
    pub fn scene(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        if let Some(place) = self.walkthrough() {
            return if place.off_route { self.bare_scene(view, options) } else { self.route_scene(&place, view, options) };
        }
        let caption = match self.caption_on_picture() {
            Some(caption) if options.draft.is_none() => caption,
            _ => return self.bare_scene(view, options),
        };
        // The subject, and a callout of the view's own, are found by their ids.
        let naming = if options.naming == Naming::None { Naming::Ids } else { options.naming };
        let mut scene = self.bare_scene(view, &ViewOptions { naming, ..options.clone() })?;
        annotate(&mut scene, &caption.text, &caption.subject);
        Some(scene)
    }

    /// The picture without the lesson's caption.
    pub(crate) fn bare_scene(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        let span = options.span.or_else(|| self.default_span(view));
        let options = &ViewOptions { span, ..options.clone() };
        let mut scene = self.view_scene(view, options)?;
        if options.naming == Naming::Full {
            scene.label.extend(self.shared_fault_text().map(|fault| format!(" {}.", self.on_all_links(&fault))));
        }
        Some(scene)
    }

    fn view_scene(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        match view {
            _ if self.lacks_view(view) => self.borrowed_view(view, options).or_else(|| Some(self.missing_view(view, options))),
            "cluster" => Some(self.cluster(options)),
            "space-time" => Some(self.space_time_scene(&space_time::DiagramOptions::plain(options))),
            _ if !views_of(self.session.run()).contains(&view) => None,
            "history" => Some(self.history_scene(Model::Linearizable, Position::Evidence, options)),
            _ => {
                let own = entry(self.row_context().names.system)?.views.iter().find(|own| own.id == view)?;
                Some(self.beneath_chips(options, |options| match self.controls().draw_past.iter().find(|(id, _)| *id == view) {
                    Some((_, draw)) => draw(&self.view_input(options), Past::of(self)),
                    None => (own.draw)(&self.view_input(options)),
                }))
            }
        }
    }

    /// Whether only the other run of a pair has this view.
    pub(crate) fn lacks_view(&self, view: &str) -> bool {
        !views_of(self.session.run()).contains(&view) && self.views().contains(&view)
    }

    /// The focused run in a view of the other run's system, if that system can draw it.
    fn borrowed_view(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        let (owner, system) = (entry(self.session.part(self.focus().other()).info().id)?, self.row_context().names.system);
        let (_, draw) = owner.controls.draw_past.iter().find(|(id, _)| id.split_once(':') == Some((view, system)))?;
        Some(self.beneath_chips(options, |options| draw(&self.view_input(options), Past::of(self))))
    }

    fn missing_view(&self, view: &str, options: &ViewOptions) -> Scene {
        let lang = self.row_context().lang;
        let name = words::name(lang, &format!("view.{view}.name"), view);
        let text = words::format(lang, "pair.no-view", &[("run", &self.run_name(self.focus())), ("view", name)]);
        self.beneath_chips(options, |options| {
            let mut scene = Scene::new(options.width, options.height, text.clone());
            let middle = Point::new(options.width / 2.0, options.height / 2.0);
            scene.push(Shape::text(middle, shortened(&text, 14.0, options.width), 14.0).filled(Role::Muted));
            scene
        })
    }

    /// The history up to the cursor, judged by one model.
    pub fn history(&self, model: Model) -> HistoryView<'_> {
        let view = |run| HistoryView::of_run(run, model, self.playing, self.row_context().lang);
        let (own, focus) = (view(self.judged_run()), self.focus());
        if self.is_pair() { own.beside(view(self.session.part(focus.other())), focus == RunSide::First) } else { own }
    }

    /// The History view for any model and position.
    pub fn history_scene(&self, model: Model, position: Position, options: &ViewOptions) -> Scene {
        self.beneath_chips(options, |options| self.history(model).scene(position, options))
    }

    pub(super) fn view_input<'a>(&'a self, options: &'a ViewOptions) -> ViewInput<'a> {
        ViewInput { run: self.session.run(), names: self.row_context().names, now_us: self.now_us(), options }
    }

    /// Draws a view below the strip of chips.
    fn beneath_chips(&self, options: &ViewOptions, draw: impl FnOnce(&ViewOptions) -> Scene) -> Scene {
        let ChipRow { chips, short_texts } = self.stage_chips(options);
        let lower = if chips.is_empty() { 0.0 } else { STRIP };
        let mut scene = draw(&ViewOptions { height: options.height - lower, ..options.clone() });
        scene.lower(lower);
        draw_chips(&mut scene.shapes, &chips, &short_texts, Point::new(12.0, STRIP / 2.0), options.width);
        scene
    }

    /// The height of the strip of status chips in pixels; 0 if there are no chips.
    pub(super) fn strip_above(&self, options: &ViewOptions) -> f64 {
        if self.stage_chips(options).chips.is_empty() { 0.0 } else { STRIP }
    }

    /// The left and right x, in pixels, of the chips for broken rules on a stage of this width without verdict chips.
    pub fn broken_rule_chips(&self, width: f64) -> Option<(f64, f64)> {
        let ChipRow { chips, short_texts } = self.run_chips(&ViewOptions { verdicts_elsewhere: true, ..ViewOptions::default() });
        let first = chips.iter().position(|chip| !chip.violated)?;
        let end = |chips: &[Chip]| draw_chips(&mut Vec::new(), chips, &short_texts, Point::new(12.0, 0.0), width);
        Some((end(&chips[..first]), end(&chips).min(width)))
    }

    /// The status chips shown in every view.
    pub(in crate::lab) fn stage_chips(&self, options: &ViewOptions) -> ChipRow {
        let mut chips = self.run_chips(options);
        if let Some(fault) = self.shared_fault_text() {
            let text = self.on_all_links(&fault);
            chips.push(Chip { text, violated: false }, &fault);
        }
        chips
    }

    /// Whether a fault on all links gets a chip. A chip moves the picture, so the brief planned faults of a program's tests,
    /// and those between only two nodes, get none.
    fn names_shared_fault(&self) -> bool {
        let is_readers = || self.interventions.iter().any(|done| matches!(done.action, Action::Channel(_)));
        let run = self.session.run();
        !self.is_recording() && (run.program().is_none() && run.cluster().nodes() > 2 || is_readers())
    }

    /// `All links: 30 % lost`.
    fn on_all_links(&self, fault: &str) -> String {
        words::format(self.row_context().lang, "chip.all-links", &[("fault", fault)])
    }

    /// The fault that all links have: `30 % lost`.
    fn shared_fault_text(&self) -> Option<String> {
        if !self.names_shared_fault() {
            return None;
        }
        let RowContext { lang, names } = *self.row_context();
        Some(words::link_fault(lang, &shared_fault::of(self.session.run())?, &names))
    }

    /// The chips for a mismatch with the opened link, violations and broken rules.
    fn run_chips(&self, options: &ViewOptions) -> ChipRow {
        let RowContext { lang, names } = *self.row_context();
        let mut chips = ChipRow::default();
        if self.provenance().is_some_and(|provenance| provenance.matches == Some(false)) {
            chips.push(Chip { text: words::format(lang, "chip.not-sent", &[]), violated: true }, "");
        }
        let backdated = Past::of(self).backdated();
        if !options.verdicts_elsewhere && (self.session.run().fallen() > 0 || backdated.is_some()) {
            let verdicts = if backdated.is_some() { self.shown_verdicts() } else { self.session.run().verdicts() };
            let violated = verdicts.iter().filter(|verdict| verdict.status == Status::Violated);
            let properties: Vec<&str> = violated.map(|verdict| verdict.property).collect();
            let short = if let [only] = properties[..] { words::property_name(lang, only) } else { "" };
            chips.push(Chip { text: words::violated_properties(lang, &properties), violated: true }, short);
        }
        // The word "broken" would answer the prediction beside the picture.
        let state = if options.verdicts_elsewhere && self.is_outcome_open() { "changed" } else { "broken" };
        let mutants = self.mutants();
        if mutants.len() > 2 {
            let text = words::format(lang, &format!("chip.rules-{state}"), &[("n", &mutants.len().to_string())]);
            chips.push(Chip { text, violated: false }, "");
            return chips;
        }
        for mutant in mutants {
            let name = words::mutant_name(lang, names.system, mutant);
            chips.push(
                Chip { text: words::format(lang, &format!("chip.rule-{state}"), &[("mutant", name)]), violated: false },
                name,
            );
        }
        chips
    }

    /// Whether the lesson has a prediction that its run has not answered yet.
    fn is_outcome_open(&self) -> bool {
        let asks = self.scenario.as_ref().is_some_and(|scenario| scenario.lesson.prediction.is_some());
        asks && self.session.completed_at().is_none() && self.session.run().fallen() == 0
    }

    fn cluster(&self, options: &ViewOptions) -> Scene {
        let run = self.session.run();
        let verdicts = if run.fallen() > 0 && !self.playing { run.verdicts() } else { Vec::new() };
        let ChipRow { chips, short_texts } = self.stage_chips(options);
        // Show the most recent violation, as the caption does. In a search's result, several may share one instant.
        let position = |property: &str| self.session.violated().iter().find(|(id, _)| *id == property).map(|(_, n)| *n);
        let witnesses = verdicts.iter().filter_map(|verdict| Some((verdict.witness.as_ref()?, position(verdict.property))));
        let evidence = witnesses.max_by_key(|(evidence, position)| (evidence.at_us, *position)).map(|(evidence, _)| evidence);
        // In a large cluster, a partition has too many links to process in one frame. That of a program has no other form.
        let cuts = run.cuts();
        let large = run.cluster().nodes() > LISTED_LINKS && run.program().is_none();
        let links = match large {
            true => run.links_beside_cuts(),
            // The latency of a recording is no fault.
            false if self.is_recording() => {
                run.links().into_iter().filter(|link| link.cut).map(|link| LinkView { delay_us: None, ..link }).collect()
            }
            false if self.controls().delivers_by_hand || run.is_stepped() => faulty_links(run),
            false => run.links(),
        };
        let links = &if self.names_shared_fault() { shared_fault::remove(run, links) } else { links };
        if let Some(draw) = own_cluster(&self.view_input(options)) {
            let look = self.view_input(options);
            let shows_all = self.shows_all_nodes(options);
            let input = DiagramInput { look, past: Past::of(self), evidence, shows_all, links, sides: &look.actors().sides(run) };
            return self.beneath_chips(options, |beneath| draw_diagram(draw, &input, beneath.height));
        }
        let sides = large.then(|| sides_of(run.cluster().nodes(), &run.cut_links(), &cuts));
        let layout = if run.is_chain() && options.layout == LayoutKind::Ring { LayoutKind::Row } else { options.layout };
        let options = &ViewOptions { layout, ..options.clone() };
        let input = ClusterInput {
            nodes: &run.node_sketches(),
            messages: &if run.cluster().nodes() <= LABELED_NODES { run.messages() } else { run.message_sketches() },
            links,
            cuts: &cuts,
            islands: sides.as_deref(),
            names: self.row_context().names,
            now_us: self.now_us(),
            chips: &chips,
            pulses: &self.pulses(options),
            witness: evidence,
            options,
        };
        run_scene(&input, &short_texts, Some(run), Past::of(self), self.cluster_context(options))
    }

    /// An ending explains the cause of a violation, which its evidence may not name. *Show evidence* selects a node, and still dims.
    fn shows_all_nodes(&self, options: &ViewOptions) -> bool {
        self.session.completed_at() == Some(self.session.point()) && options.selected.is_none()
    }

    fn cluster_context(&self, options: &ViewOptions) -> Context<'_> {
        let runs = [self.focus(), self.focus().other()];
        // Systems in one section of the catalog solve the same problem.
        let section = |run| entry(self.session.part(run).info().id).map(|entry| entry.shelf.id);
        let rivals = self.session.pair().filter(|_| section(runs[0]) == section(runs[1]));
        let rival_costs = rivals.and_then(|pair| Some([pair.cost(runs[0])?, pair.cost(runs[1])?]));
        let cost = self.session.pair().and_then(|pair| pair.cost(self.focus())).filter(|_| rival_costs.is_none()).map(|cost| {
            let [messages, _, time] = self.costs(cost);
            let words = words::format(options.lang, "headline.cost", &[("time", &time.text)]);
            messages.value.map(|_| (messages.text, words)).unwrap_or_default()
        });
        let is_lesson = self.scenario.as_ref().is_some_and(|it| !it.lesson.takeaway.is_empty() && !it.lesson.is_walkthrough());
        let is_ending = is_lesson && !self.playing && self.session.completed_at() == Some(self.session.point());
        let is_compared = self.scenario.as_ref().is_some_and(|it| it.lesson.is_fix && !it.lesson.story.written.figure.is_empty());
        Context { rival_costs, cost, is_compared, is_playing: self.playing, shows_all: self.shows_all_nodes(options), is_ending }
    }

    /// The nodes whose role just changed, each with the fraction of its pulse that has passed. A pulse lasts the virtual time
    /// that passes in [`PULSE_MS`] at the current speed, so the picture depends only on run, cursor and speed.
    fn pulses(&self, options: &ViewOptions) -> Vec<(NodeId, f64)> {
        const MOST: usize = 8;
        if !self.playing || options.reduced_motion {
            return Vec::new();
        }
        let moment = self.session.cursor().moment;
        let whole = PULSE_MS * self.speed;
        let pulse = |n: u64| {
            let event = self.session.event(n)?;
            let part = moment.at_us.checked_sub(event.at_us)? as f64 / whole;
            let node = event.node().filter(|_| part < 1.0 && event.id.which() == self.focus())?;
            self.session.notes(n).iter().any(|note| note.kind.role.is_some()).then_some((node, part))
        };
        self.session.recent(Level::Story, MOST).into_iter().rev().filter_map(pulse).collect()
    }
}

/// Draws a system's own cluster view in the lowest `height` pixels of the stage. It zooms by drawing on a larger stage, of which the
/// camera shows a part.
fn draw_diagram(draw: fn(&DiagramInput<'_>) -> Scene, input: &DiagramInput<'_>, height: f64) -> Scene {
    let stage = input.look.options;
    let ViewOptions { width, camera, .. } = *stage;
    let zoom = camera.zoom();
    let mut options = ViewOptions { width: width * zoom, height: height * zoom, camera: Camera::default(), ..stage.clone() };
    for (_, _, y) in &mut options.moved {
        *y = 1.0 - (1.0 - *y) * stage.height / height.max(1.0);
    }
    let whole = draw(&DiagramInput { look: ViewInput { options: &options, ..input.look }, ..*input });
    let corner = camera.look(Point::default(), width, height);
    let shapes = whole.shapes.into_iter().map(|shape| shape.moved(corner.x, corner.y)).collect();
    Scene { width, height, shapes, label: whole.label }
}
