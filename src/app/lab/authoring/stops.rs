//! Where a made lesson stops between its actions, how its steps are named, and what its captions say.

use crate::branches::presses::Presses;
use crate::given::StartingPoint;
use crate::inspect::availability::{Availability, OutageRow};
use crate::moments::{KeyMoment, KeyMomentSearch, MomentKind};
use crate::run::OpenRun;
use netsplit_base::RunSide;
use netsplit_base::sorted::sort_few;
use netsplit_scenario::measure::as_template;
use netsplit_scenario::write::played::PlayedRun;
use netsplit_shared_views::problem::Problem;
use netsplit_timeline::player::Player;
use netsplit_timeline::steps::Point;
use netsplit_toolkit::given::Answers;
use netsplit_words as words;

/// The most stops for key events, and likewise for a run's outages. A longer run keeps a sample, and its longest outages.
const STOPS_MAX: usize = 50;

/// A run that becomes a lesson, with its key moments.
pub(super) struct Account {
    /// A copy of the run at its end. It knows its outages, which not every kind of run records.
    pub(super) replica: OpenRun,
    moments: Vec<(Point, KeyMoment)>,
}

impl Account {
    pub(super) fn of(open: &OpenRun, played: &PlayedRun) -> Result<Account, Problem> {
        let mut shown = open.replica()?;
        shown.set_answers(Answers::Shown);
        let mut search = KeyMomentSearch::new(&shown, played.steps[0].before.moment(), played.end_us())?;
        search.joins_presses = true;
        let mut found = search.work(&mut |_| false).unwrap_or_default();
        found.retain(|moment| !matches!(moment.kind, MomentKind::Service));
        let stride = found.iter().filter(|moment| !moment.is_press()).count().div_ceil(STOPS_MAX).max(1);
        let mut replica = search.into_replica();
        let mut moments = Vec::new();
        for (index, moment) in found.into_iter().enumerate() {
            if moment.is_press() || index.is_multiple_of(stride) {
                replica.approach(moment.shown, &mut |_| false);
                moments.push((replica.session().point(), moment));
            }
        }
        replica.session_mut().seek_time(played.end_us());
        Ok(Account { replica, moments })
    }

    /// Adds a stop for each moment, and one inside each outage that has none.
    pub(super) fn add_stops(&self, played: &mut PlayedRun) {
        for (point, _) in &self.moments {
            played.stop_at(*point);
        }
        let end_us = played.end_us();
        for &which in self.replica.sides() {
            let mut outages = Availability::of(&self.replica).outages_between(which, played.start_us(), end_us);
            sort_few(&mut outages, |a, b| a.length_us(end_us) > b.length_us(end_us));
            for outage in outages.iter().take(STOPS_MAX) {
                if !played.steps.iter().any(|step| self.is_inside(&step.before, which, outage)) {
                    played.stop_at(Point { position: u64::MAX, at_us: outage.from_us + outage.length_us(end_us) / 2 });
                }
            }
        }
    }

    fn is_inside(&self, player: &Player, which: RunSide, outage: &OutageRow) -> bool {
        let is_in_time = (outage.from_us..=outage.to_us.unwrap_or(u64::MAX)).contains(&player.moment().at_us);
        is_in_time
            && Availability::of(&self.replica).service_in(player, which).is_some_and(|service| service.state == outage.state)
    }

    /// A step with actions is named by what they do, and any other by what it leads to.
    pub(super) fn label(&self, played: &PlayedRun, index: usize) -> String {
        let step = &played.steps[index];
        if step.actions.is_empty() {
            // The first label stands beside the prediction, and must not answer it.
            let outcome = if index > 0 { self.outcome(&step.before, played.after(index)) } else { None };
            return outcome.unwrap_or_else(|| words::word(self.replica.lang(), "made.watch").to_owned());
        }
        match self.moments.iter().find(|(_, moment)| moment.events.start == step.before.position()) {
            Some((_, KeyMoment { kind: MomentKind::Press { instruction, .. }, .. })) => instruction.clone(),
            _ => Presses::of(&self.replica).name(&step.actions),
        }
    }

    fn outcome(&self, start: &Player, end: &Player) -> Option<String> {
        if let Some(moment) = self.moment_between(start, end) {
            return Some(moment.title().to_owned());
        }
        Some(Availability::of(&self.replica).service_in(end, RunSide::First).filter(|_| self.has_card(end))?.headline)
    }

    /// Whether one card names the state of the whole run.
    fn has_card(&self, player: &Player) -> bool {
        !self.replica.is_pair() && StartingPoint::of(&self.replica).question_at(player, Answers::Hidden).is_none()
    }

    /// The moment that a step shows at its end.
    fn moment_between(&self, start: &Player, end: &Player) -> Option<&KeyMoment> {
        let is_there = |point: &Point| point.position == end.position() && point.position > start.position();
        self.moments.iter().rfind(|(point, _)| is_there(point)).map(|(_, moment)| moment)
    }

    /// The caption of each stop, as a template.
    pub(super) fn captions(&self, played: &PlayedRun) -> Vec<String> {
        let mut captions = vec![self.service_caption(&played.steps[0].before)];
        for (index, step) in played.steps.iter().enumerate() {
            let end = played.after(index);
            captions.push(match self.moment_between(&step.before, end) {
                Some(moment) => self.moment_caption(moment, &step.before, end),
                None => self.service_caption(end),
            });
        }
        captions.iter().map(|caption| as_template(caption)).collect()
    }

    /// The moment's sentences, and the news that an outage has begun or ended during its step.
    fn moment_caption(&self, moment: &KeyMoment, start: &Player, end: &Player) -> String {
        let mut told = vec![moment.caption()];
        for &which in self.replica.sides() {
            if let Some(before) = Availability::of(&self.replica).service_in(start, which)
                && let Some(now) = Availability::of(&self.replica).service_in(end, which)
                && before.state.is_outage() != now.state.is_outage()
            {
                told.push(self.replica.labels().with_run_name(which, format!("{}.", now.headline)));
            }
        }
        told.join(" ")
    }

    /// The status card at a moment, or the open question about a starting point.
    fn service_caption(&self, player: &Player) -> String {
        let run = &self.replica;
        if let Some(asked) = StartingPoint::of(run).question_at(player, Answers::Hidden) {
            return format!("{} {}", asked.headline, asked.reason);
        }
        let mut told = Vec::new();
        for &which in run.sides() {
            let Some(service) = Availability::of(run).service_in(player, which) else { continue };
            told.push(if run.is_pair() {
                run.labels().with_run_name(which, format!("{}.", service.headline))
            } else {
                service.text()
            });
        }
        told.join(" ")
    }
}
