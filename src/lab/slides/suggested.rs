//! Recognizes the run of a playground's suggestion by its plan, so that its slides get the author's words.

use crate::run::{OpenRun, Spent};
use netsplit_scenario::library;
use netsplit_scenario::schema::{Scenario, Suggestion};
use netsplit_scenario::suggestion::{Rehearsal, first_step_us, rehearse, suggestions, translated};

/// The suggestions that a run may show. Each takes a rehearsal to rule out.
pub(super) struct Candidates(Vec<Candidate>);

struct Candidate {
    playground: &'static Scenario,
    suggestion: &'static Suggestion,
    with_remedy: bool,
}

pub(super) struct Suggested {
    pub(super) title: String,
    pub(super) demo: Rehearsal,
}

impl Candidates {
    pub(super) fn of(run: &OpenRun) -> Candidates {
        let mut candidates = Vec::new();
        if let (Some(origin), Some(first)) = (run.kind.origin(), run.interventions.first())
            && first.at.at_us == first_step_us(&origin.lesson)
            && let Some(playground) = library::find(&origin.lesson.id)
        {
            for suggestion in suggestions(playground) {
                candidates.push(Candidate { playground, suggestion, with_remedy: false });
                if suggestion.remedy.is_some() {
                    candidates.push(Candidate { playground, suggestion, with_remedy: true });
                }
            }
        }
        Candidates(candidates)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Rules out candidates until one is the run, none is left, or the time budget is spent.
    pub(super) fn find(&mut self, run: &OpenRun, spent: Spent<'_>) -> Option<Suggested> {
        let lang = run.lang();
        while let Some(Candidate { playground, suggestion, with_remedy }) = self.0.pop() {
            if let Ok(demo) = rehearse(playground, suggestion, with_remedy, lang)
                && demo.plan == run.session.plan()
            {
                self.0.clear();
                let mut title = translated(lang, playground, suggestion, "title", &suggestion.title).to_owned();
                if with_remedy && let Some(remedy) = &suggestion.remedy {
                    title = format!("{title}. {}", translated(lang, playground, suggestion, "remedy", &remedy.label));
                }
                return Some(Suggested { title, demo });
            }
            if spent(0) {
                break;
            }
        }
        None
    }
}

impl Suggested {
    /// The sentence of the step whose actions happen at this time.
    pub(super) fn step_at(&self, at_us: u64) -> Option<&str> {
        let step = self.demo.steps.iter().find(|step| step.at_us == at_us)?;
        Some(&step.text)
    }
}
