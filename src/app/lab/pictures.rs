//! The still pictures of a scenario. The build draws the embeds' posters, and the page draws the cards.

use super::cards::illustration;
use super::playback::Playback;
use netsplit_contract::validate::OpenError;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_drawing::thumbnail::thumbnail;
use netsplit_scenario::Compiled;
use netsplit_scenario::verify::{ends_us, with_steps};
use netsplit_shared_views::rows::ScenarioText;
use netsplit_sim::plan::Plan;
use netsplit_timeline::Session;
use netsplit_toolkit as toolkit;
use netsplit_words::Lang;

/// Width and height of a card's picture, logical pixels.
pub const CARD: (u32, u32) = (288, 180);
/// Width and height of the stage in an embed of the usual size, logical pixels.
const EMBED: (f64, f64) = (640.0, 288.0);
/// How many times larger than a thumbnail its view is drawn. At the size of a card, views then have their full layout.
const STAGE: f64 = 1.95;

/// The kinds of pictures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Kind {
    /// The opening moment, as an embed shows it before Play.
    Opening,
    /// A thumbnail of the key moment.
    Thumbnail,
    /// The illustration on the scenario's card: its situation, without the result.
    Teaser,
}

/// The illustration on a scenario's card, which needs no run. `None` if it is malformed. The size is in logical pixels.
pub fn teaser(Compiled { lesson, .. }: &Compiled, lang: Lang, (width, height): (u32, u32)) -> Option<Scene> {
    illustration(&lesson.id, ScenarioText::new(lang, lesson).question, (f64::from(width), f64::from(height)))
}

/// A scenario's run at one of the moments that have pictures.
pub struct Still<'a> {
    scenario: &'a Compiled,
    playback: Playback,
}

impl<'a> Still<'a> {
    /// The run at the moment that this kind of picture shows.
    pub fn of(scenario: &'a Compiled, kind: Kind) -> Result<Self, OpenError> {
        match kind {
            Kind::Opening | Kind::Teaser => Still::opening(scenario),
            Kind::Thumbnail => Still::key_moment(scenario),
        }
    }

    /// The run at the moment with which it opens.
    pub fn opening(scenario: &'a Compiled) -> Result<Self, OpenError> {
        Still::at(scenario, scenario.plan.clone(), scenario.lesson.start_us)
    }

    /// The run after the reader has performed the steps and reached the goal.
    pub fn key_moment(scenario: &'a Compiled) -> Result<Self, OpenError> {
        // The end of a challenge would give its solution away, and that of an exercise depends on the reader's code.
        if scenario.lesson.challenge.is_some() || scenario.lesson.exercise.is_some() {
            return Still::opening(scenario);
        }
        Still::at(scenario, with_steps(scenario)?, ends_us(scenario)?)
    }

    fn at(scenario: &'a Compiled, plan: Plan, at_us: u64) -> Result<Self, OpenError> {
        let session = Session::open(plan, Default::default(), toolkit::open)?;
        let mut playback = Playback::of_lesson(session, Lang::En, scenario.clone());
        playback.seek_time(at_us);
        playback.work(&mut |_| false);
        Ok(Still { scenario, playback })
    }

    /// A picture; `None` if the view is unknown or the illustration malformed. All but the opening get `size`, in logical pixels.
    pub fn scene(&mut self, kind: Kind, lang: Lang, size: (u32, u32)) -> Option<Scene> {
        let (width, height) = (f64::from(size.0), f64::from(size.1));
        let options = match kind {
            // The embed's caption names the violated property. The picture itself names the broken rule.
            Kind::Opening => ViewOptions { verdicts_elsewhere: true, ..ViewOptions::sized(EMBED.0, EMBED.1) },
            Kind::Thumbnail => ViewOptions::sized(width * STAGE, height * STAGE),
            Kind::Teaser => return teaser(self.scenario, lang, size),
        };
        // The picture's chips are rows of the lab.
        self.playback.run_mut().set_lang(lang);
        let scene = self.playback.stage().whole_scene(&self.scenario.lesson.view, &ViewOptions { lang, ..options })?;
        let is_pair = self.scenario.plan.second.is_some();
        Some(if kind == Kind::Thumbnail { thumbnail(scene, is_pair, width, height) } else { scene })
    }
}
