//! Lists the key moments of a branch, on a replica and in slices. They do not depend on the speed that the reader has chosen.

use super::lookahead::Lookahead;
use super::places::{Found, Place, TakenAction};
use super::presses::press_length;
use super::{KeyMoment, MomentKind, MomentWriter};
use crate::moments::places::PlaceFinder;
use crate::run::replica::all_of;
use crate::run::{OpenRun, SLICE, Spent};
use netsplit_base::{RunSide, sorted};
use netsplit_contract::pair::part;
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::{Action, Moment};
use netsplit_timeline::player::Player;
use netsplit_timeline::steps::Point;
use netsplit_toolkit::board::{BoardSpec, OwnFault};
use netsplit_toolkit::narration_of;

/// Finds the places first, and then visits each one for its words.
pub(crate) struct KeyMomentSearch {
    replica: OpenRun,
    from: Moment,
    to_us: u64,
    /// Whether all presses of one instant are one moment, as they are one step of a lesson.
    pub(crate) joins_presses: bool,
    /// The position at `from`, and the lookahead that has set out from there.
    begun: Option<(u64, Lookahead)>,
    /// The places that have no words yet, last first.
    places: Option<Vec<Place>>,
    moments: Vec<KeyMoment>,
    explained: Vec<&'static str>,
}

impl KeyMomentSearch {
    /// A search of the current branch after `from`, which is usually [`OpenRun::opening`], up to and at `to_us`.
    pub(crate) fn new(open: &OpenRun, from: Moment, to_us: u64) -> Result<KeyMomentSearch, Problem> {
        let mut replica = open.replica()?;
        replica.session_mut().record_service(true);
        let (moments, explained) = Default::default();
        Ok(KeyMomentSearch { replica, from, to_us, joins_presses: false, begun: None, places: None, moments, explained })
    }

    /// The run that it has played, which knows its outages.
    pub(crate) fn into_replica(self) -> OpenRun {
        self.replica
    }

    /// The key moments in the order of their pictures, or `None` if the time budget ran out first.
    pub(crate) fn work(&mut self, spent: Spent<'_>) -> Option<Vec<KeyMoment>> {
        if self.places.is_none() {
            self.places = Some(self.find_places(spent)?);
        }
        while let Some(place) = self.places.as_mut()?.pop() {
            self.visit(place);
            if spent(0) {
                return None;
            }
        }
        sorted::sort_by_key(&mut self.moments, |moment| moment.shown);
        Some(std::mem::take(&mut self.moments))
    }

    fn find_places(&mut self, spent: Spent<'_>) -> Option<Vec<Place>> {
        let replica = &mut self.replica;
        if self.begun.is_none() {
            replica.approach(self.from, spent)?;
            self.begun = Some((replica.session().cursor().position, Lookahead::new(replica)));
        }
        replica.approach(all_of(self.to_us), spent)?;
        let (first, lookahead) = self.begun.as_mut()?;
        let speed = replica.usual_speed();
        while lookahead.unknown_from_us() <= self.to_us {
            let Some(position) = lookahead.pass(speed, !replica.run_kind().can_be_paced()) else { break };
            if position.is_multiple_of(SLICE) && spent(position) {
                return None;
            }
        }
        let mut places = PlaceFinder::of(replica).action_places(*first);
        for key_event in lookahead.found() {
            let point = Point { position: key_event.position, at_us: key_event.event.at_us };
            places.push(Place { point, found: Found::KeyEvent(Box::new(key_event.clone())) });
        }
        PlaceFinder::of(replica).add_violations(&mut places, *first);
        let is_paced = replica.run_kind().can_be_paced() && !narration_of(replica.session().run()).key_events.is_empty();
        if lookahead.found().is_empty() && !is_paced {
            PlaceFinder::of(replica).add_service_changes(&mut places, self.from.at_us, self.to_us);
        }
        sorted::sort_by_key(&mut places, |place| (place.point.at_us, place.point.position));
        places.reverse();
        Some(places)
    }

    fn visit(&mut self, Place { point, found }: Place) {
        let replica = &mut self.replica;
        let focus = replica.focus();
        let moment = match found {
            Found::Actions(taken) => return self.visit_actions(&taken),
            Found::KeyEvent(key_event) => {
                replica.session_mut().seek(point.position);
                replica.set_focus(key_event.run());
                MomentWriter::of(replica).key_event_moment(*key_event)
            }
            Found::Violation(property) => {
                replica.session_mut().seek(point.position);
                replica.focus_on_latest();
                MomentWriter::of(replica).violation_moment(property)
            }
            Found::Service(which) => {
                replica.session_mut().seek_time(point.at_us);
                replica.set_focus(which);
                MomentWriter::of(replica).service_moment()
            }
        };
        replica.set_focus(focus);
        self.moments.extend(moment);
    }

    /// Adds a moment for each press among the actions of one instant.
    fn visit_actions(&mut self, mut taken: &[TakenAction]) {
        while let Some(first) = taken.first() {
            let replica = &mut self.replica;
            replica.session_mut().seek(first.index);
            let mut before = replica.session().player().clone();
            before.advance_to(first.event.at_us, &[]);
            let mut length = taken.len();
            if !first.is_planned && !self.joins_presses {
                length = press_length(replica, &before, &replica.interventions()[before.next_intervention()..]).clamp(1, length);
            }
            let (press, rest) = taken.split_at(length);
            let actions = Vec::from_iter(press.iter().map(|taken| taken.action.clone()));
            let after = PlaceFinder::of(replica).position_after(&press[length - 1]);
            replica.session_mut().seek(after);
            if let Some(mut moment) =
                MomentWriter::of(replica).press_moment(&actions, [&before, replica.session().player()], &mut self.explained)
            {
                if let [only] = press {
                    MomentWriter::of(replica).add_first_effect(&mut moment, only);
                } else if let MomentKind::Press { is_compound, .. } = &mut moment.kind {
                    *is_compound = !first.is_planned;
                }
                self.wait_for_orders(&mut moment, &actions, &before, rest.is_empty());
                self.moments.push(moment);
            }
            taken = rest;
        }
    }

    /// A system's own switch works through a request. So the picture of such a press comes when the request has arrived and the
    /// figures have caught up, but before the next press. If it has not arrived by then, it is told as an order on its way.
    fn wait_for_orders(&mut self, moment: &mut KeyMoment, actions: &[Action], before: &Player, is_last_of_instant: bool) {
        let Some(spec) = BoardSpec::of(part(before.run(), RunSide::First), self.replica.lang()) else { return };
        let flipped = Vec::from_iter(spec.own_faults.iter().filter(|fault| actions.iter().any(|own| fault.is_flipped_by(own))));
        if flipped.is_empty() {
            return;
        }
        let places = self.places.as_deref().unwrap_or_default();
        let just_before = |place: Option<&Place>| place.map_or(self.to_us, |place| place.point.at_us.saturating_sub(1));
        let next_press_us = just_before(places.iter().rfind(|place| matches!(place.found, Found::Actions(_))));
        let latest_us = next_press_us.min(moment.at_us + spec.lag_us);
        // Another press of this instant could deny what this one says of other subjects.
        let may_wait = is_last_of_instant || moment.parts.len() == 1;
        for at_us in [latest_us.min(just_before(places.last())), latest_us] {
            if may_wait && at_us > moment.at_us && self.shows_flipped(&flipped, at_us) {
                moment.shown = self.replica.session().cursor().moment;
                return;
            }
        }
        MomentWriter::of(&self.replica).retell_as_ordered(moment);
    }

    /// Seeks to a time, and returns whether all these faults have begun or ended by then.
    fn shows_flipped(&mut self, flipped: &[&OwnFault], at_us: u64) -> bool {
        self.replica.session_mut().seek_time(at_us);
        let Some(spec) = BoardSpec::of(self.replica.session().part(RunSide::First), self.replica.lang()) else { return false };
        flipped.iter().all(|before| {
            let now = spec.own_faults.iter().find(|now| (now.node, now.label) == (before.node, before.label));
            now.is_some_and(|now| now.is_in_effect == before.active.is_none())
        })
    }
}
