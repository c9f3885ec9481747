//! The pictures at the cursor.

use super::Playback;
use netsplit_base::RunSide;
use netsplit_drawing::annotation::{self, annotate};
use netsplit_drawing::geometry::Point;
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::scene::{Role, Scene, Shape};
use netsplit_drawing::text::shortened;
use netsplit_judge::Model;
use netsplit_toolkit::past::Past;
use netsplit_toolkit::{ViewInput, entry, views_of};
use netsplit_view::history::{HistoryView, Position};
use netsplit_view::space_time;
use netsplit_words as words;

/// The font size of the sentence that stands in for a missing view.
const PLACEHOLDER_SIZE: f64 = 14.0;

impl Playback {
    /// The picture of a view at the cursor; `None` if no run has such a view.
    pub fn scene(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        if self.hides_answers() {
            return self.bare_scene(view, options);
        }
        if let Some(place) = self.walkthrough() {
            return if place.off_route { self.bare_scene(view, options) } else { self.route_scene(&place, view, options) };
        }
        if let Some(scene) = self.dwelling_scene(view, options) {
            return Some(scene);
        }
        let caption = match self.caption_on_picture() {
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

    /// The picture without the lesson's caption.
    #[doc(hidden)]
    pub fn bare_scene(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        let span = options.span.or_else(|| self.default_span(view));
        let options = &ViewOptions { span, ..options.clone() };
        let mut scene = self.view_scene(view, options)?;
        if options.naming == Naming::Full
            && let Some(fault) = self.shared_fault_text()
        {
            scene.label += &format!(" {}.", self.on_all_links(&fault));
        }
        Some(scene)
    }

    /// Draws the view with this id: one that all systems share, one of the focused run's system, or one of the other run's.
    /// `None` if neither run has such a view.
    fn view_scene(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        if self.lacks_view(view) {
            return Some(self.borrowed_view(view, options).unwrap_or_else(|| self.missing_view(view, options)));
        }
        match view {
            "cluster" => Some(self.cluster_scene(options)),
            "space-time" => Some(self.space_time_scene(&space_time::DiagramOptions::plain(options))),
            _ if !views_of(self.session.run()).contains(&view) => None,
            "history" => Some(self.history_scene(Model::Linearizable, Position::Evidence, options)),
            _ => self.system_view(view, options),
        }
    }

    /// Draws one of the system's own views, with the run's trace if the view reads it.
    fn system_view(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        let system = entry(self.row_context().names.system)?;
        let declared = system.views.iter().find(|known| known.id == view)?;
        let with_past = self.controls().draw_past.iter().find(|(id, _)| *id == view);
        Some(self.beneath_chips(options, |options| match (self.question_scene(view, options), with_past) {
            (Some(scene), _) => scene,
            (None, Some((_, draw))) => draw(&self.view_input(options), Past::of(self)),
            (None, None) => (declared.draw)(&self.view_input(options)),
        }))
    }

    /// Whether only the other run of a pair has this view.
    #[doc(hidden)]
    pub fn lacks_view(&self, view: &str) -> bool {
        !views_of(self.session.run()).contains(&view) && self.views().contains(&view)
    }

    /// The focused run in a view of the other run's system, if that system can draw it.
    fn borrowed_view(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        let owner = entry(self.other_run().info().id)?;
        let system = self.row_context().names.system;
        // The owner lists such a painter as `VIEW:SYSTEM`.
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
            scene.push(
                Shape::text(middle, shortened(&text, PLACEHOLDER_SIZE, options.width), PLACEHOLDER_SIZE).filled(Role::Muted),
            );
            scene
        })
    }

    /// The history up to the cursor, judged by one model.
    /// In a pair, the other run's history is placed beside it.
    pub fn history(&self, model: Model) -> HistoryView<'_> {
        let lang = self.row_context().lang;
        let focused = HistoryView::of_run(self.judged_run(), model, self.playing, lang).with_answers(self.answers);
        if !self.is_pair() {
            return focused;
        }
        let other = HistoryView::of_run(self.other_run(), model, self.playing, lang).with_answers(self.answers);
        focused.beside(other, self.focus() == RunSide::First)
    }

    /// The History view for any model and position.
    pub fn history_scene(&self, model: Model, position: Position, options: &ViewOptions) -> Scene {
        self.beneath_chips(options, |options| self.history(model).scene(position, options))
    }

    pub(super) fn view_input<'a>(&'a self, options: &'a ViewOptions) -> ViewInput<'a> {
        ViewInput { run: self.session.run(), names: self.row_context().names, now_us: self.now_us(), options }
    }
}
