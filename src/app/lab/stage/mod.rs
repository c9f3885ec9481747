//! The pictures at the cursor.

pub mod axis;
pub(crate) mod callouts;
pub mod chips;
mod cluster_view;
mod pair;
mod past;
mod still;
pub mod summary;

pub(crate) use callouts::MomentCallout;
pub(crate) use still::StillFrame;

use crate::algorithm::hue_of;
use crate::given::StartingPoint;
use crate::inspect::system::SystemGuide;
use crate::lesson::walkthrough::Walkthrough;
use crate::run::OpenRun;
use axis::LessonAxis;
use callouts::Callouts;
use chips::Chips;
use cluster_view::ClusterView;
use netsplit_base::RunSide;
use netsplit_drawing::annotation;
use netsplit_drawing::annotation::annotate;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::scene::{Role, Scene, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::text::shortened;
use netsplit_judge::Model;
use netsplit_shared_views::history::{HistoryView, Position};
use netsplit_shared_views::space_time;
use netsplit_toolkit::given::Answers;
use netsplit_toolkit::past::Past;
use netsplit_toolkit::replicated::log_grid::{log_rows, log_window};
use netsplit_toolkit::{self as toolkit, ViewInput, entry, pictures_of, views_of};
use netsplit_words as words;
use serde::Serialize;

/// The font size of the sentence that stands in for a missing view.
const PLACEHOLDER_SIZE: f64 = 14.0;

/// The visible part of the log grid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "LogPart"))]
pub struct LogPartRow {
    /// The first visible log index.
    pub first: u64,
    /// The last visible log index.
    pub last: u64,
    /// The value of `first` when the view shows the newest entries.
    pub newest: u64,
    /// The number of rows scrolled out at the top.
    pub row: usize,
    /// The number of visible rows.
    pub rows: usize,
    /// The total number of rows.
    pub of: usize,
}

/// A run, and all else on which its pictures depend. It chooses the painter of a view. The chips, the callouts, the
/// time axis of a lesson and the cluster view each have a type that borrows it.
#[derive(Clone, Copy)]
pub struct Stage<'a> {
    pub(crate) run: &'a OpenRun,
    /// Only a paused picture has a lesson's callouts, and evidence.
    pub(crate) playing: bool,
    /// In virtual microseconds per real millisecond.
    pub(crate) speed: f64,
    /// The end of time axes, microseconds.
    pub(crate) shown_end_us: u64,
    /// Whether the run shows an action that the reader has moved in time.
    pub(crate) is_moved: bool,
    /// Whether the picture is for a slide or for paper.
    pub(crate) is_still: bool,
    pub(crate) callout: Option<&'a MomentCallout>,
}

impl<'a> Stage<'a> {
    /// The stage of a run that nobody plays.
    pub(crate) fn paused(run: &'a OpenRun) -> Stage<'a> {
        let shown_end_us = run.session().branch_tree().end_us_on(run.session().cursor().branch);
        Stage { run, playing: false, speed: run.usual_speed(), shown_end_us, is_moved: false, is_still: false, callout: None }
    }

    /// The picture of a view at the cursor; `None` if no run has such a view.
    pub fn scene(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        if self.run.hides_answers() {
            return self.bare_scene(view, options);
        }
        if let Some(place) = Walkthrough::of(self.run).place() {
            return if place.off_route {
                self.bare_scene(view, options)
            } else {
                Callouts::of(self).route_scene(&place, view, options)
            };
        }
        if let Some(scene) =
            Callouts::of(self).famous_failure_ending(view, options).or_else(|| Callouts::of(self).callout_scene(view, options))
        {
            return Some(scene);
        }
        let caption = match Callouts::of(self).caption_on_picture() {
            Some(caption) if options.draft.is_none() => caption,
            _ => return self.bare_scene(view, options),
        };
        // The subject, and a callout of the view's own, are found by their ids.
        let naming = if options.naming == Naming::None { Naming::Ids } else { options.naming };
        let mut scene = self.bare_scene(view, &ViewOptions { naming, ..options.clone() })?;
        if self.is_still && options.callout_elsewhere {
            annotation::mark(&mut scene, &[caption.subject]);
        } else {
            annotate(&mut scene, &caption.text, &caption.subject);
        }
        Some(scene)
    }

    /// The text of a callout for which a paused picture of this stage has too little room, so that the caption must have it.
    pub fn left_out_callout(&self, scene: &Scene) -> Option<String> {
        if self.playing { None } else { Callouts::of(self).left_out(scene) }
    }

    /// The picture without the lesson's caption.
    pub fn bare_scene(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        let span = options.span.or_else(|| LessonAxis::of(self).default_span(view));
        // The deciding node is found by its id.
        let naming = if options.deciding.is_some() && options.naming == Naming::None { Naming::Ids } else { options.naming };
        let is_playground = self.run.run_kind().is_live() && self.run.session().run().program().is_none();
        let options = &ViewOptions { span, naming, is_playground, ..options.clone() };
        let mut scene = self.view_scene(view, options)?;
        if let Some(node) = options.deciding {
            annotation::ring(&mut scene, &Selectable::Node(node).id(), hue_of(self.run, node));
        }
        if options.naming == Naming::Full
            && let Some(fault) = Chips::of(self).shared_fault_text()
        {
            scene.label += &format!(" {}.", Chips::of(self).on_all_links(&fault));
        }
        Some(scene)
    }

    /// Draws the view with this id: one that all systems share, one of the focused run's system, or one of the other run's.
    /// `None` if neither run has such a view.
    fn view_scene(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        if SystemGuide::of(self.run).lacks_view(view) {
            return Some(self.borrowed_view(view, options).unwrap_or_else(|| self.missing_view(view, options)));
        }
        match view {
            "cluster" => Some(ClusterView::of(self).scene(options)),
            "space-time" => Some(self.space_time_scene(&space_time::DiagramOptions::plain(options))),
            _ if !views_of(self.run.session().run()).contains(&view) => None,
            "history" => Some(self.history_scene(Model::Linearizable, Position::Evidence, options)),
            _ => self.system_view(view, options),
        }
    }

    /// The input of a view, with the run's trace.
    fn view_input<'b>(&'b self, options: &'b ViewOptions) -> ViewInput<'b> {
        ViewInput { past: Past::of(self), ..self.run.view_input(options) }
    }

    /// Draws one of the system's own views.
    fn system_view(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        let declared = pictures_of(self.run.session().run()).views.iter().find(|known| known.id == view)?;
        Some(Chips::of(self).draw_above(options, &|options| match self.question_scene(view, options) {
            Some(scene) => scene,
            None => (declared.draw)(&self.view_input(options)),
        }))
    }

    /// The focused run in a view of the other run's system, if that system can draw it.
    fn borrowed_view(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        let system = self.run.row_context().names.system;
        let mut lent = pictures_of(self.run.other_run()).lent_views.iter();
        let (_, declared) = lent.find(|(borrower, known)| *borrower == system && known.id == view)?;
        Some(Chips::of(self).draw_above(options, &|options| (declared.draw)(&self.view_input(options))))
    }

    fn missing_view(&self, view: &str, options: &ViewOptions) -> Scene {
        let lang = self.run.lang();
        let name = words::name(lang, &format!("view.{view}.name"), view);
        let text = words::format(lang, "pair.no-view", &[("run", &self.run.labels().run_name(self.run.focus())), ("view", name)]);
        Chips::of(self).draw_above(options, &|options| {
            let mut scene = Scene::new(options.width, options.height, text.clone());
            let middle = Point::new(options.width / 2.0, options.height / 2.0);
            scene.push(
                Shape::text(middle, shortened(&text, PLACEHOLDER_SIZE, options.width), PLACEHOLDER_SIZE).filled(Role::Muted),
            );
            scene
        })
    }

    /// The history up to the cursor, judged by one model.
    /// In a pair, the other run's history is placed beside it.
    pub fn history(&self, model: Model) -> HistoryView<'a> {
        let lang = self.run.lang();
        let focused =
            HistoryView::of_run(self.run.checks().judged_run(), model, self.playing, lang).with_answers(self.run.answers());
        if !self.run.is_pair() {
            return focused;
        }
        let other = HistoryView::of_run(self.run.other_run(), model, self.playing, lang).with_answers(self.run.answers());
        focused.beside(other, self.run.focus() == RunSide::First)
    }

    /// The History view for any model and position.
    pub fn history_scene(&self, model: Model, position: Position, options: &ViewOptions) -> Scene {
        Chips::of(self).draw_above(options, &|options| self.history(model).scene(position, options))
    }

    /// The same, or a note that only the other run of a pair has a history.
    pub(crate) fn history_or_note(&self, model: Model, position: Position, options: &ViewOptions) -> Option<Scene> {
        if SystemGuide::of(self.run).lacks_view("history") {
            self.scene("history", options)
        } else {
            Some(self.history_scene(model, position, options))
        }
    }

    /// The views of this run that can hide their answers. The system's own comes first.
    pub fn question_views(&self) -> Vec<&'static str> {
        let known = SystemGuide::of(self.run).views();
        [self.own_question_view(), Some("history")].into_iter().flatten().filter(|view| known.contains(view)).collect()
    }

    fn own_question_view(&self) -> Option<&'static str> {
        let question = toolkit::question(self.run.session().run().info().id)?;
        if (question.text)(&self.run.plans()[self.run.focus().index()]).is_some() {
            return Some(question.view);
        }
        // Some views pose their question about any run.
        let options = ViewOptions::sized(960.0, 600.0);
        let posed = (question.draw)(&self.view_input(&options), Answers::Hidden);
        posed.is_some().then_some(question.view)
    }

    /// The visible part of the log view. If the system has a scrolling table instead, the table's visible rows.
    pub fn log_part(&self, options: &ViewOptions) -> LogPartRow {
        let nodes = self.run.session().run().brief_nodes();
        let options = &ViewOptions { height: options.height - Chips::of(self).height(options), ..options.clone() };
        if let Some(system) = entry(self.run.row_context().names.system)
            && let Some((rows, of)) = (system.pictures.table_rows)(&self.run.view_input(options))
        {
            return LogPartRow { first: 1, last: 1, newest: 1, row: rows.start, rows: rows.len(), of };
        }
        let window = log_window(&nodes, options.log.first, options);
        let newest = log_window(&nodes, None, options);
        let rows = log_rows(&nodes, options);
        LogPartRow {
            first: window.first,
            last: window.last,
            newest: newest.first,
            row: rows.start,
            rows: rows.len(),
            of: nodes.iter().filter(|node| node.log.is_some()).count(),
        }
    }

    /// The picture that replaces a view's usual one.
    fn question_scene(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        let question = StartingPoint::of(self.run).question().filter(|question| question.view == view)?;
        (question.draw)(&self.view_input(options), self.run.answers())
    }
}
