//! The slides of a walkthrough: one for each stop, and the takeaway.

use super::scripted::{Performance, ScriptedDeck, Shot};
use super::{DeckOptions, Storyboard};
use crate::lesson::walkthrough::Walkthrough;
use crate::run::OpenRun;
use netsplit_shared_views::problem::Problem;
use netsplit_shared_views::rows::{ScenarioText, lesson_text};
use netsplit_sim::plan::Plan;

/// `None` if the run is no walkthrough, has another plan or other actions, or hides its answers. It is then told as a played run.
pub(super) fn storyboard(open: &OpenRun, options: &DeckOptions) -> Result<Option<Box<dyn Storyboard>>, Problem> {
    let Some((scenario, route)) = Walkthrough::of(open).scripted_route() else { return Ok(None) };
    let has_other_actions = route.shared(open.interventions()) < open.interventions().len();
    if has_other_actions || !scenario.has_plan_of(open.session()) || open.hides_answers() || route.stops.is_empty() {
        return Ok(None);
    }
    let lang = open.lang();
    let lesson = &scenario.lesson;
    let texts = ScenarioText::new(lang, lesson);
    let plan = Plan { interventions: route.actions.clone(), ..scenario.plan.clone() };
    let mut first_pass = Performance::new(open, scenario, plan.clone())?;
    let mut deck = ScriptedDeck::new(texts.title, texts.sentences, Performance::new(open, scenario, plan)?, options);
    let last = lesson.steps.len();
    for (stop, &at) in route.stops.iter().enumerate() {
        first_pass.play_to(at, &mut |_| false);
        let shot = Shot { at, view: lesson.view_at(stop).to_owned() };
        let text = Walkthrough::of(&first_pass.open).stop_text(scenario, stop).unwrap_or_default();
        if stop == 0 {
            deck.add_setting(&shot, &texts.question, &[&text]);
        } else if !options.summary || stop == last / 2 || stop == last {
            deck.add(&shot, &texts.steps[stop - 1], &[&text]);
        }
        if stop == last {
            deck.add_conclusion(&shot, lesson_text(lang, lesson, "takeaway", &lesson.takeaway), lesson);
        }
    }
    Ok(Some(Box::new(deck)))
}
