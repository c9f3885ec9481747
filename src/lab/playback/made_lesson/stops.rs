//! Where a made lesson stops between its actions, and what its captions say.

use crate::playback::pacing::{KeyKind, KeyMomentSearch};
use crate::playback::{OutageRow, Playback, ServiceRow};
use netsplit_base::RunSide;
use netsplit_base::sorted::sort_few;
use netsplit_contract::pair::part;
use netsplit_scenario::measure::as_template;
use netsplit_scenario::write::played::PlayedRun;
use netsplit_timeline::player::Player;
use netsplit_timeline::steps::Point;
use netsplit_toolkit as systems;
use netsplit_toolkit::given::Answers;
use netsplit_view::problem::Problem;
use netsplit_view::rows::RowContext;

/// The most stops for decisive events, and likewise for a run's outages. A longer run keeps a sample, and its longest outages.
const STOPS_MAX: usize = 50;

/// A decisive event or a violation, with its sentences.
pub(super) struct DecisiveStop {
    point: Point,
    text: String,
}

impl Playback {
    /// A copy of the run that knows its outages, which not every kind of run records, and the events at which to stop.
    pub(super) fn replay_for_lesson(&self, played: &PlayedRun) -> Result<(Playback, Vec<DecisiveStop>), Problem> {
        let mut search = KeyMomentSearch::new(self, played.steps[0].before.moment(), played.end_us())?;
        let mut moments = search.work(&mut |_| false).unwrap_or_default();
        moments.retain(|moment| matches!(moment.kind, KeyKind::Decisive(_) | KeyKind::Violation(_)));
        let mut replica = self.replica()?;
        replica.hide_answers(false);
        replica.session.record_service(true);
        let mut decisive = Vec::new();
        for moment in moments.iter().step_by(moments.len().div_ceil(STOPS_MAX).max(1)) {
            let sentence = replica.show_key_moment(moment).sentence;
            // Only some sentences of a pair name their run already.
            let run_name = replica.with_run_name(replica.focus(), String::new());
            let mut sentences = vec![format!("{run_name}{}", sentence.strip_prefix(&run_name).unwrap_or(&sentence))];
            sentences.extend(replica.pacing().callout);
            decisive.push(DecisiveStop {
                point: Point { position: moment.position, at_us: moment.at_us },
                text: sentences.join(" "),
            });
        }
        replica.session.seek_time(played.end_us());
        Ok((replica, decisive))
    }

    /// Adds the stops to the run that this playback has recorded.
    pub(super) fn add_stops(&self, played: &mut PlayedRun, decisive: &[DecisiveStop]) {
        for told in decisive {
            played.stop_at(told.point);
        }
        let end_us = played.end_us();
        for &which in &RunSide::BOTH[..self.plans.len()] {
            let mut outages = self.outages_between(which, played.start_us(), end_us);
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
        is_in_time && self.service_of(player, which).is_some_and(|service| service.state == outage.state)
    }

    /// The caption of each stop, as a template.
    pub(super) fn stop_captions(&self, played: &PlayedRun, decisive: &[DecisiveStop]) -> Vec<String> {
        let mut captions = Vec::new();
        let mut previous = &played.steps[0].before;
        for player in played.stops() {
            let is_later = player.position() > previous.position();
            let caption = match decisive.iter().find(|told| told.point.position == player.position()) {
                Some(told) if is_later => self.decisive_caption(told, previous, player),
                _ => self.service_caption(player),
            };
            captions.push(as_template(&caption));
            previous = player;
        }
        captions
    }

    /// The event's sentences, after the news that an outage has begun or ended since the previous stop.
    fn decisive_caption(&self, told: &DecisiveStop, previous: &Player, player: &Player) -> String {
        let mut sentences = Vec::new();
        for &which in &RunSide::BOTH[..self.plans.len()] {
            if let Some(before) = self.service_of(previous, which)
                && let Some(now) = self.service_of(player, which)
                && before.state.is_outage() != now.state.is_outage()
            {
                sentences.push(self.headline_sentence(which, &now));
            }
        }
        sentences.push(told.text.clone());
        sentences.join(" ")
    }

    /// The status card at a moment, or the open question about a starting point.
    fn service_caption(&self, player: &Player) -> String {
        if let Some(asked) = self.question_at(player, Answers::Hidden) {
            return format!("{} {}", asked.headline, asked.reason);
        }
        let mut sentences = Vec::new();
        for &which in &RunSide::BOTH[..self.plans.len()] {
            let Some(service) = self.service_of(player, which) else { continue };
            sentences.push(self.headline_sentence(which, &service));
            if !self.is_pair() {
                sentences.push(service.reason);
            }
        }
        sentences.join(" ")
    }

    fn headline_sentence(&self, which: RunSide, service: &ServiceRow) -> String {
        self.with_run_name(which, format!("{}.", service.headline.trim_end_matches('.')))
    }

    fn service_of(&self, player: &Player, which: RunSide) -> Option<ServiceRow> {
        let RowContext { lang, names } = self.context_of(which);
        let service = systems::service_at(part(player.run(), which), player.moment().at_us)?;
        Some(ServiceRow::of(&service, *lang, names))
    }
}
