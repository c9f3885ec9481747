//! The lane view of the single mode: the ballots of two proposers, and between them the promises and votes of the first acceptor.

use super::ballots::decisions;
use crate::base::{EventId, NodeId};
use crate::contract::system::CheckedWorld;
use crate::drawing::actors::Actors;
use crate::drawing::figure::Figure;
use crate::drawing::frame::ViewFrame;
use crate::drawing::lanes::chart::{Arrow, ArrowEnd, Band, BandState, Bracket, CONTEXT, Chart, Lane};
use crate::drawing::scene::{Role, Scene};
use crate::sim::trace::EventKind;
use crate::systems::lanes::{self, Interest};
use crate::systems::past::{Fate, Past};
use crate::systems::paxos::checks::ballots::Attempt;
use crate::systems::paxos::core::node::NodeKind;
use crate::systems::paxos::core::notes;
use crate::systems::paxos::core::proposer::Phase;
use crate::systems::paxos::{Paxos, show};
use crate::systems::{Axis, View, ViewInput};
use crate::words;

pub(crate) const VIEW: View = View { id: "lanes", axis: Axis::Ahead, draw: |input| draw(input, Past::default()) };

const ACCEPTOR: NodeId = NodeId(0);
const USUAL_SPAN_US: u64 = 1_000_000;
/// Only this many of the latest attempts are drawn.
const ATTEMPTS_MAX: usize = 100;

/// Among more arrows than this, labels would cover their neighbors.
const LABELED_MAX: usize = 10;

/// An Accept that the acceptor has rejected, with its ballot and the promised one.
type Rejection = (EventId, [u64; 2]);

pub(crate) fn draw(input: &ViewInput<'_>, past: Past<'_>) -> Scene {
    let mut chart = Chart { span_us: lanes::span(input, USUAL_SPAN_US), ..Chart::default() };
    if let Some(live) = CheckedWorld::<Paxos>::of(input.run).filter(|live| live.world().deployment().config.is_single()) {
        let all = &live.checks().ballots.attempts;
        let frame = Frame { input, live, attempts: all.iter_from(all.len().saturating_sub(ATTEMPTS_MAX)).collect() };
        frame.add_lanes(&mut chart);
        let rejections = frame.add_promises(&mut chart, past);
        frame.add_requests(&mut chart, past, &rejections);
        if chart.arrows.len() > LABELED_MAX {
            chart.arrows.iter_mut().for_each(|arrow| arrow.label.clear());
        }
        lanes::add_faults(&mut chart, input, past);
        chart.card = frame.card();
    }
    chart.draw(input.actors(), input.run)
}

fn lane_of(chart: &Chart, node: NodeId) -> Option<usize> {
    chart.lanes.iter().position(|lane| lane.node == Some(node))
}

struct Frame<'a> {
    input: &'a ViewInput<'a>,
    live: &'a CheckedWorld<Paxos>,
    attempts: Vec<&'a Attempt>,
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "paxos.lanes.";

    fn actors(&self) -> Actors<'_> {
        self.input.actors()
    }
}

impl Frame<'_> {
    fn hue(&self, proposer: NodeId) -> Role {
        Role::Epoch((proposer.0.saturating_sub(self.input.names.cluster.servers) % 4) as u8)
    }

    /// A text of the table of ballots.
    fn shared_word(&self, key: &str, args: &[(&str, &str)]) -> String {
        words::format(self.lang(), &["paxos.ballots.", key].concat(), args)
    }

    fn has_quorum(&self, attempt: &Attempt) -> bool {
        attempt.voted_under.len() >= self.live.world().deployment().config.accept_quorum()
    }

    fn has_failed(&self, attempt: &Attempt) -> bool {
        attempt.ended_us.is_some() && !attempt.has_learned && !self.has_quorum(attempt)
    }

    fn add_lanes(&self, chart: &mut Chart) {
        let nodes = (0..self.input.names.cluster.nodes() as u16).map(NodeId);
        let has_proposed = |node| self.attempts.iter().any(|attempt| attempt.proposer == node);
        let proposers = nodes.clone().filter(|node| self.input.names.cluster.is_client(*node));
        let interest = |node| (node, if has_proposed(node) { Interest::Operation } else { Interest::None });
        let (mut shown, _) = lanes::choose(&proposers.map(interest).collect::<Vec<_>>(), 2);
        shown.insert(shown.len().min(1), ACCEPTOR);
        let lane = |&node: &NodeId| {
            let remark = self.word(if node == ACCEPTOR { "acceptor" } else { "proposer" });
            Lane { name: self.name(node), remark, node: Some(node), bands: self.ballots(node), ..Lane::default() }
        };
        chart.lanes = shown.iter().map(lane).collect();
        chart.left_out = nodes.filter(|node| !shown.contains(node)).map(|node| self.name(node)).collect();
    }

    /// A proposer's ballots, and its waits between them.
    fn ballots(&self, node: NodeId) -> Vec<Band> {
        let NodeKind::Proposer(proposer) = &self.live.world().core(node).kind else { return Vec::new() };
        let missing =
            |from_us, to_us| Band { to_us, state: BandState::Missing, ..Band::new(from_us, CONTEXT, self.word("idle")) };
        let mut own = self.attempts.iter().filter(|attempt| attempt.proposer == node).peekable();
        let is_complete = self.attempts.len() < ATTEMPTS_MAX;
        let mut bands = Vec::from_iter(is_complete.then(|| missing(0, own.peek().map(|first| first.began_us))));
        while let Some(attempt) = own.next() {
            let next_us = own.peek().map(|next| next.began_us);
            let (has_failed, hue) = (self.has_failed(attempt), self.hue(node));
            bands.push(Band {
                to_us: attempt.ended_us.filter(|_| has_failed).or(next_us),
                state: if self.has_quorum(attempt) { BandState::Stored } else { BandState::Pending },
                short: attempt.ballot.to_string(),
                remark: attempt.proposal.map(show::label).unwrap_or_default(),
                ..Band::new(attempt.began_us, hue, self.numbered("ballot", attempt.ballot))
            });
            if let Some(ended_us) = attempt.ended_us.filter(|_| has_failed) {
                let waits = next_us.is_none() && matches!(proposer.phase, Phase::BackingOff);
                let idle = missing(ended_us, next_us);
                let [text, short] = ["backs-off", "backs-off.short"].map(|key| self.shared_word(key, &[]));
                bands.push(if waits { Band { text, short, ..idle } } else { idle });
            }
        }
        bands
    }

    /// Fills the acceptor's lane. Nothing is claimed from a restart until its next promise or vote.
    fn add_promises(&self, chart: &mut Chart, past: Past<'_>) -> Vec<Rejection> {
        let (mut bands, mut rejections): (Vec<Band>, _) = (Vec::new(), Vec::new());
        past.visit(0..=chart.span_us.1, |event, said| {
            if event.node() != Some(ACCEPTOR) {
                return;
            }
            let find = |key: &str| said.iter().find(|note| note.kind.key == key).map(|note| note.args);
            let band = |state, text, short| Band { state, short, ..Band::new(event.at_us, self.hue(event.peer), text) };
            let voted = |value| self.say("voted", &[("value", &words::key_name(value))]);
            let promise = |ballot: u64| band(BandState::Pending, self.numbered("promised", ballot), ballot.to_string());
            rejections.extend(find(notes::REJECTS_ACCEPT.key).map(|[_, ballot, promised, ..]| (event.item, [ballot, promised])));
            let is_first = event.kind == EventKind::Started && event.detail == 0;
            let new = (find(notes::VOTES.key)
                .map(|[_, value, ..]| band(BandState::Stored, voted(value), words::key_name(value))))
            .or_else(|| find(notes::PROMISES.key).map(|[_, ballot, ..]| promise(ballot)))
            .or_else(|| {
                find(notes::PROMISES_AND_REPORTS.key)
                    .map(|[_, ballot, value, ..]| Band { remark: voted(value), ..promise(ballot) })
            })
            .or_else(|| {
                is_first.then(|| Band { hue: CONTEXT, ..band(BandState::Missing, self.word("no-promise"), String::new()) })
            });
            if let Some(last) = bands.last_mut().filter(|_| new.is_some() || event.kind == EventKind::Started) {
                last.to_us.get_or_insert(event.at_us);
            }
            bands.extend(new);
        });
        chart
            .lanes
            .iter_mut()
            .find(|lane| lane.node == Some(ACCEPTOR))
            .into_iter()
            .for_each(|lane| lane.bands = std::mem::take(&mut bands));
        rejections
    }

    /// Adds the Prepares and Accepts to the acceptor, and the bracket for the first Accept that came too late.
    fn add_requests(&self, chart: &mut Chart, past: Past<'_>, rejections: &[Rejection]) {
        for flight in past.flights(self.input.run, chart.span_us.0..=self.input.now_us as u64) {
            let kind = self.input.names.messages[usize::from(flight.kind)].name;
            let lanes = lane_of(chart, flight.from).zip(lane_of(chart, flight.to));
            let Some((from, to)) = lanes.filter(|_| matches!(kind, "Prepare" | "Accept") && flight.to == ACCEPTOR) else {
                continue;
            };
            let rejection = rejections.iter().rfind(|(message, _)| *message == flight.id);
            let (end, label) = match (flight.fate, rejection) {
                (Fate::Lost(_), _) => (ArrowEnd::Lost, String::new()),
                (_, Some(_)) => (ArrowEnd::Discarded, self.word("rejected")),
                _ => (ArrowEnd::Arrives, kind.to_owned()),
            };
            let is_new = chart.arrows.iter().all(|other| (other.from.0, &other.label) != (from, &label));
            let arrow = Arrow::new((from, flight.sent_us), (to, flight.end_us), self.hue(flight.from));
            chart.arrows.push(Arrow {
                end,
                label: if is_new { label } else { String::new() },
                message: Some(flight.id),
                ..arrow
            });
            let promise = chart.lanes[to].bands.iter().rfind(|band| band.from_us <= flight.end_us);
            if let Some(((_, [ballot, promised]), promise)) = rejection.zip(promise).filter(|_| chart.bracket.is_none()) {
                let args = [
                    ("promised", promised.to_string()),
                    ("ballot", ballot.to_string()),
                    ("time", self.duration(flight.end_us - promise.from_us)),
                ];
                let args = args.each_ref().map(|(name, value)| (*name, value.as_str()));
                let texts = ["overtakes", "overtakes.short"].map(|key| self.say(key, &args)).into();
                chart.bracket = (promise.short == args[0].1).then_some(Bracket {
                    from: (to, promise.from_us),
                    to: (to, flight.end_us),
                    texts,
                });
            }
        }
    }

    fn card(&self) -> Option<Figure> {
        let failed = self.live.checks().ballots.attempts.iter().filter(|attempt| self.has_failed(attempt)).count() as u64;
        let finding = match decisions(&self.live.checks().votes) {
            [Some(_), Some(_)] => self.shared_word("two-chosen.short", &[]),
            [Some(round), _] => self.shared_word("chosen", &[("value", &show::label(round.proposal.value))]),
            _ => self.shared_word("nothing-chosen", &[]),
        };
        let is_violated = self.input.run.fallen() > 0;
        let card = Figure { title: self.word("failed"), value: failed.to_string(), finding, is_violated, ..Figure::default() };
        (!self.attempts.is_empty()).then_some(card)
    }
}
