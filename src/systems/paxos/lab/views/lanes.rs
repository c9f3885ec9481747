//! The lane view of the single mode: the ballots of two proposers, and between them the promises and votes of the first acceptor.

use super::ballots::decisions;
use crate::checks::Checks;
use crate::core::message::Kind;
use crate::core::notes;
use crate::core::value::{Ballot, Vote};
use crate::journal::states::{Change, State};
use crate::{Paxos, show};
use netsplit_base::{EventId, NodeId};
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::figure::Figure;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::lanes::chart::{Arrow, ArrowEnd, Band, BandState, Bracket, CONTEXT, Chart, Lane};
use netsplit_drawing::scene::{Role, Scene};
use netsplit_toolkit::lanes::{self, Interest};
use netsplit_toolkit::past::{Flight, Past};
use netsplit_toolkit::{Axis, Tab, View, ViewInput};
use netsplit_words as words;

pub(crate) const VIEW: View = View { id: "lanes", tab: Tab::First, axis: Axis::Ahead, draw };

const ACCEPTOR: NodeId = NodeId(0);
const USUAL_SPAN_US: u64 = 1_000_000;
/// The most changes of a lane that get a band each. Earlier visible ones share one.
const CHANGES_MAX: usize = 48;
/// Among more arrows than this, labels would cover their neighbors.
const LABELED_MAX: usize = 10;

fn draw(input: &ViewInput<'_>) -> Scene {
    let mut chart = Chart { span_us: lanes::span(input, USUAL_SPAN_US), ..Chart::default() };
    if let Some(live) = CheckedWorld::<Paxos>::of(input.run).filter(|live| live.world().deployment().config.is_single()) {
        let frame = Frame { input, checks: live.checks() };
        let detailed_from_us = frame.add_lanes(&mut chart);
        frame.add_requests(&mut chart, input.past, detailed_from_us);
        lanes::add_faults(&mut chart, input);
        chart.card = frame.card();
    }
    chart.draw(input.actors(), input.run)
}

struct Frame<'a> {
    input: &'a ViewInput<'a>,
    checks: &'a Checks,
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "paxos.lanes.";

    fn actors(&self) -> Actors<'_> {
        self.input.actors()
    }
}

impl Frame<'_> {
    fn hue(&self, proposer: NodeId) -> Role {
        lanes::hue(proposer.0.saturating_sub(self.input.names.cluster.servers))
    }

    /// A text of the table of ballots.
    fn shared_word(&self, key: &str, args: &[(&str, &str)]) -> String {
        words::format(self.lang(), &["paxos.ballots.", key].concat(), args)
    }

    /// Adds the lanes with their bands. Returns the time from which every change has a band of its own.
    fn add_lanes(&self, chart: &mut Chart) -> u64 {
        let nodes = (0..self.input.names.cluster.nodes() as u16).map(NodeId);
        let has_proposed = |node| self.checks.journal.of(node).is_some_and(|changes| changes.len() > 1);
        let proposers = nodes.clone().filter(|node| self.input.names.cluster.is_client(*node));
        let interest = |node| (node, if has_proposed(node) { Interest::Operation } else { Interest::None });
        let (mut shown, _) = lanes::choose(&proposers.map(interest).collect::<Vec<_>>(), 2);
        shown.insert(shown.len().min(1), ACCEPTOR);
        let mut detailed_from_us = 0;
        for &node in &shown {
            let (shared, bands) = self.bands(node, chart.span_us);
            detailed_from_us = shared.iter().filter_map(|band| band.to_us).fold(detailed_from_us, u64::max);
            let remark = self.word(if node == ACCEPTOR { "acceptor" } else { "proposer" });
            let bands = shared.into_iter().chain(bands).collect();
            chart.lanes.push(Lane { name: self.name(node), remark, node: Some(node), bands, ..Lane::default() });
        }
        chart.left_out = nodes.filter(|node| !shown.contains(node)).map(|node| self.name(node)).collect();
        detailed_from_us
    }

    /// One band for the visible changes beyond [`CHANGES_MAX`], if there are any, and a band for each of the others.
    fn bands(&self, node: NodeId, (from_us, to_us): (u64, u64)) -> (Option<Band>, Vec<Band>) {
        let Some(changes) = self.checks.journal.of(node).filter(|changes| !changes.is_empty()) else {
            return (None, vec![Band::missing(0, self.word(if node == ACCEPTOR { "no-promise" } else { "idle" }))]);
        };
        let [first, end] = [from_us, to_us].map(|at_us| changes.partition_point(|change| change.at_us <= at_us));
        let first = first.saturating_sub(1);
        let detailed = first.max(end.saturating_sub(CHANGES_MAX));
        let until = |index: usize, band| Band { to_us: changes.get(index).map(|next| next.at_us), ..band };
        let shared = (first < detailed).then(|| {
            let text = self.numbered("earlier", (detailed - first) as u64);
            until(detailed, Band { short: "…".to_owned(), ..Band::new(changes[first].at_us, CONTEXT, text) })
        });
        (shared, (detailed..end).map(|index| until(index + 1, self.band(node, &changes[index]))).collect())
    }

    fn band(&self, node: NodeId, &Change { at_us, event, sender, state }: &Change) -> Band {
        let band = match state {
            State::Idle => Band::missing(at_us, self.word("idle")),
            State::BackingOff => {
                let [text, short] = ["backs-off", "backs-off.short"].map(|key| self.shared_word(key, &[]));
                Band { short, ..Band::missing(at_us, text) }
            }
            State::Attempting(index) => {
                let (attempt, quorum) = (&self.checks.ballots.attempts[index], self.checks.ballots.quorum);
                Band {
                    state: if attempt.voted_under.len() >= quorum { BandState::Stored } else { BandState::Pending },
                    short: attempt.ballot.to_string(),
                    remark: attempt.proposal.map(show::label).unwrap_or_default(),
                    ..Band::new(at_us, self.hue(node), self.numbered("ballot", attempt.ballot))
                }
            }
            State::Promised(0, None) => Band::missing(at_us, self.word("no-promise")),
            State::Promised(ballot, vote) => self.promise(at_us, sender.map_or(CONTEXT, |it| self.hue(it)), ballot, vote),
        };
        Band { event, ..band }
    }

    /// An acceptor's vote, or its later promise.
    fn promise(&self, at_us: u64, hue: Role, ballot: Ballot, vote: Option<Vote>) -> Band {
        let voted = |vote: Vote| self.say("voted", &[("value", &show::label(vote.value))]);
        match vote {
            Some(vote) if vote.ballot >= ballot => Band { short: show::label(vote.value), ..Band::new(at_us, hue, voted(vote)) },
            _ => Band {
                state: BandState::Pending,
                short: ballot.to_string(),
                remark: vote.map(voted).unwrap_or_default(),
                ..Band::new(at_us, hue, self.numbered("promised", ballot))
            },
        }
    }

    /// Adds the Prepares and Accepts to the acceptor, and the bracket for the first Accept that came too late.
    fn add_requests(&self, chart: &mut Chart, past: Past<'_>, from_us: u64) {
        // A chart with shared bands reads nothing beyond its span, which may hold any number of ballots.
        let times_us = if from_us > 0 { from_us..=chart.span_us.1 } else { lanes::times_from(chart, 0) };
        let mut rejections: Vec<(EventId, [Ballot; 2])> = Vec::new();
        past.visit(times_us.clone(), |event, said| {
            let note = said.iter().find(|note| note.kind.key == notes::REJECTS_ACCEPT.key && event.node() == Some(ACCEPTOR));
            rejections.extend(note.map(|note| (event.item, [note.args[1], note.args[2]])));
        });
        for flight in past.flights(self.input.run, times_us) {
            let kind = self.input.names.messages[usize::from(flight.kind)].name;
            let is_shown = matches!(Kind::of(flight.kind), Some(Kind::Prepare | Kind::Accept))
                && flight.to == ACCEPTOR
                && flight.sent_us <= chart.span_us.1;
            let Some(arrow) = lanes::arrow(chart, &flight, self.hue(flight.from)).filter(|_| is_shown) else { continue };
            let rejection = rejections.iter().rfind(|(message, _)| *message == flight.id).map(|(_, ballots)| *ballots);
            let (end, label) = match (arrow.end, rejection) {
                (ArrowEnd::Lost, _) => (ArrowEnd::Lost, String::new()),
                (_, Some(_)) => (ArrowEnd::Discarded, self.word("rejected")),
                _ => (ArrowEnd::Arrives, kind.to_owned()),
            };
            if chart.bracket.is_none() {
                chart.bracket = rejection.and_then(|ballots| self.overtaking(arrow.to.0, &flight, ballots));
            }
            let is_new = chart.arrows.iter().all(|other| (other.from.0, &other.label) != (arrow.from.0, &label));
            let short = if end == ArrowEnd::Discarded { self.short_word("rejected") } else { String::new() };
            chart.arrows.push(Arrow { end, short, label: if is_new { label } else { String::new() }, ..arrow });
        }
        if chart.arrows.len() > LABELED_MAX {
            chart.arrows.iter_mut().for_each(|arrow| arrow.label.clear());
        }
    }

    /// The bracket from a promise to the Accept that the acceptor rejects because of it.
    fn overtaking(&self, lane: usize, accept: &Flight, [ballot, promised]: [Ballot; 2]) -> Option<Bracket> {
        let changes = self.checks.journal.of(ACCEPTOR)?;
        let promise = changes.get(changes.partition_point(|change| change.at_us <= accept.end_us).checked_sub(1)?)?;
        let is_cause =
            matches!(promise.state, State::Promised(own, vote) if own == promised && vote.is_none_or(|it| it.ballot < own));
        let (promised, ballot, time) = (promised.to_string(), ballot.to_string(), self.duration(accept.end_us - promise.at_us));
        let args = [("promised", &*promised), ("ballot", &ballot), ("time", &time)];
        let texts = ["overtakes", "overtakes.short"].map(|key| self.say(key, &args)).into();
        (is_cause && promise.sender.is_some()).then_some(Bracket {
            from: (lane, promise.at_us),
            to: (lane, accept.end_us),
            texts,
        })
    }

    fn card(&self) -> Option<Figure> {
        let finding = match decisions(&self.checks.votes) {
            [Some(_), Some(_)] => self.shared_word("two-chosen.short", &[]),
            [Some(round), _] => self.shared_word("chosen", &[("value", &show::label(round.proposal.value))]),
            _ => self.shared_word("nothing-chosen", &[]),
        };
        let (value, is_violated) = (self.checks.ballots.failed.to_string(), self.input.run.violation_count() > 0);
        let card = Figure { title: self.word("failed"), value, finding, is_violated, ..Figure::default() };
        (!self.checks.ballots.attempts.is_empty()).then_some(card)
    }
}
