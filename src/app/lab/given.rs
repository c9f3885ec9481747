//! The starting point that a reader has typed, and the answer to its question.

use crate::run::OpenRun;
use netsplit_base::RunSide;
use netsplit_contract::pair::part;
use netsplit_drawing::layout::ViewOptions;
use netsplit_shared_views::problem::Problem;
use netsplit_shared_views::rows::RowContext;
use netsplit_sim::plan::Plan;
use netsplit_timeline::player::Player;
use netsplit_toolkit::given::{Answers, GivenAnswer, Mistake, Question};
use netsplit_toolkit::past::Past;
use netsplit_toolkit::{self as toolkit, ViewInput};
use netsplit_words::{self as words, Lang};
use serde::Serialize;

/// The longest text that is read, in characters.
const TEXT_MAX: usize = 20_000;

/// A starting point that the reader types, such as given logs or a diagram, and the question that it poses.
#[derive(Clone, Copy)]
pub struct StartingPoint<'a> {
    run: &'a OpenRun,
}

/// The form for a system's starting point: given logs, or a given diagram.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Given"))]
#[non_exhaustive]
pub struct GivenRow {
    /// The form's heading.
    pub title: &'static str,
    /// A line on how to write the text.
    pub hint: &'static str,
    /// A text to begin with.
    pub example: &'static str,
    /// This run's starting point, if it has one.
    pub text: Option<String>,
    /// The view that shows the question.
    #[cfg_attr(feature = "ts", ts(type = "ViewName"))]
    pub view: &'static str,
    /// The time at which this run's whole question is in the picture.
    pub start_us: u64,
}

impl<'a> StartingPoint<'a> {
    pub fn of(run: &'a OpenRun) -> StartingPoint<'a> {
        StartingPoint { run }
    }

    pub(crate) fn question(&self) -> Option<&'static Question> {
        toolkit::question(self.run.session().run().info().id)
    }

    /// The form for a starting point; `None` if the system has none.
    pub fn form(&self) -> Option<GivenRow> {
        let plan = &self.run.plans()[0];
        let question = toolkit::question(&plan.system)?;
        let word = |part: &str| words::text(self.run.lang(), &format!("{}.given.{part}", plan.system)).unwrap_or_default();
        let text = (question.text)(plan);
        let start_us = if text.is_some() { (question.start_us)(plan) } else { 0 };
        Some(GivenRow {
            title: word("title"),
            hint: word("hint"),
            example: question.example,
            text,
            view: question.view,
            start_us,
        })
    }

    /// The text of a starting point that depends only on the seed; `None` if the system has none.
    pub fn random_text(&self, seed: u64) -> Option<String> {
        Some((self.question()?.random)(seed))
    }

    /// The plan of a playground that starts from this text. An error's place is `text`, or `text:LINE`.
    pub fn plan_from(&self, text: &str) -> Result<Plan, Problem> {
        let lang = self.run.lang();
        let question =
            toolkit::question(&self.run.plans()[0].system).ok_or_else(|| Problem::new(lang, "nothing-given", "", &[]))?;
        if text.chars().count() > TEXT_MAX {
            return Err(Problem::new(lang, "given-too-long", "text", &[("max", &TEXT_MAX.to_string())]));
        }
        let plan = (question.read)(text, lang).map_err(|mistake| problem_of(lang, mistake))?;
        toolkit::open(&plan).map_err(|error| Problem::of_plan(lang, error))?;
        Ok(plan)
    }

    /// The answer at the cursor, for the shape with this id; `None` without a starting point, or once the run has left it behind.
    pub fn answer(&self, selected: Option<&str>) -> Option<GivenAnswer> {
        let options = ViewOptions { selected: selected.map(str::to_owned), lang: self.run.lang(), ..ViewOptions::default() };
        (self.question()?.answer)(&self.run.view_input(&options), self.run.answers())
    }

    /// The question that the first run poses at another moment, or its answer.
    pub(crate) fn question_at(&self, player: &Player, answers: Answers) -> Option<GivenAnswer> {
        let RowContext { lang, names } = *self.run.context_of(RunSide::First);
        let options = &ViewOptions { lang, ..ViewOptions::default() };
        let input = ViewInput {
            run: part(player.run(), RunSide::First),
            names,
            now_us: player.moment().at_us as f64,
            options,
            past: Past::default(),
        };
        (Question::of(&self.run.plans()[0])?.answer)(&input, answers)
    }
}

fn problem_of(lang: Lang, Mistake { line, message }: Mistake) -> Problem {
    let (place, message) = match line {
        Some(line) => {
            (format!("text:{line}"), words::format(lang, "given.in-line", &[("line", &line.to_string()), ("why", &message)]))
        }
        None => ("text".to_owned(), message),
    };
    Problem { code: "bad-given", place, message, hint: String::new() }
}
