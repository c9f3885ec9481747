//! The run of a suggestion, which *Show me* plays. It is recognized by its plan, so that a link or a slide has its ending too.

use super::library;
use super::schema::{Remedy, Scenario, Suggestion};
use super::suggestion::{Rehearsal, compiled, first_step_us, rehearse, suggestions, translated};
use crate::Lesson;
use netsplit_sim::plan::{Intervention, Plan};
use netsplit_words::Lang;

#[derive(Clone)]
pub struct Film {
    playground: &'static Scenario,
    suggestion: &'static Suggestion,
    remedy: Option<&'static Remedy>,
    pub actions: Vec<Intervention>,
    /// The time of the frame that proves its result.
    pub end_us: u64,
}

impl Film {
    /// The film of this built-in playground that has exactly this plan.
    pub fn of(origin: &Lesson, plan: &Plan) -> Option<Film> {
        if plan.interventions.first()?.at.at_us != first_step_us(origin) {
            return None;
        }
        let playground = library::find(&origin.id)?;
        for suggestion in suggestions(playground) {
            let film = Film::matching(playground, suggestion, None, plan);
            let film = film.or_else(|| Film::matching(playground, suggestion, Some(suggestion.remedy.as_ref()?), plan));
            if film.is_some() {
                return film;
            }
        }
        None
    }

    fn matching(
        playground: &'static Scenario,
        suggestion: &'static Suggestion,
        remedy: Option<&'static Remedy>,
        plan: &Plan,
    ) -> Option<Film> {
        // A rehearsal is costly, and other settings rule most of them out.
        if compiled(playground, suggestion, remedy.is_some()).ok()?.plan.settings != plan.settings {
            return None;
        }
        let Rehearsal { plan: rehearsed, end_us, .. } = rehearse(playground, suggestion, remedy.is_some(), Lang::En).ok()?;
        (rehearsed == *plan).then_some(Film { playground, suggestion, remedy, actions: rehearsed.interventions, end_us })
    }

    pub fn id(&self) -> &'static str {
        &self.suggestion.id
    }

    pub fn has_remedy(&self) -> bool {
        self.remedy.is_some()
    }

    pub fn rehearsal(&self, lang: Lang) -> Option<Rehearsal> {
        rehearse(self.playground, self.suggestion, self.remedy.is_some(), lang).ok()
    }

    pub fn title(&self, lang: Lang) -> String {
        let title = self.text(lang, "title", &self.suggestion.title);
        match self.remedy {
            Some(remedy) => format!("{title}. {}", self.text(lang, "remedy", &remedy.label)),
            None => title.to_owned(),
        }
    }

    /// The callout on its last frame, and that callout's subject.
    pub fn callout(&self, lang: Lang) -> (&'static str, &'static str) {
        match self.remedy {
            Some(remedy) => (self.text(lang, "remedy.callout", &remedy.callout), &remedy.callout_at),
            None => (self.text(lang, "callout", &self.suggestion.callout), &self.suggestion.callout_at),
        }
    }

    fn text(&self, lang: Lang, part: &str, english: &'static str) -> &'static str {
        translated(lang, self.playground, self.suggestion, part, english)
    }
}
