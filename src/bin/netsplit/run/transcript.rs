//! The text of `netsplit run`: a lesson's question, the events with the results of operations, and the ending.

use super::folding::{Folding, Kind, LINES_MAX};
use super::write_labeled;
use crate::{seconds, warn};
use netsplit_base::{NodeId, Note};
use netsplit_contract::run::Run;
use netsplit_lab::moments::{KeyMoment, MomentKind};
use netsplit_lab::narration;
use netsplit_shared_views::rows::EventRow;
use netsplit_shared_views::sentences::only_story_key;
use netsplit_sim::plan::{Action, Plan};
use netsplit_sim::trace::Event;
use netsplit_words::Lang;
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};

/// The lines beside the story and the ending: the question, and notices on standard error.
const OTHER_LINES: usize = 3;
/// The number of latest operations among which those that still wait are told.
const SEARCHED_MAX: usize = 10_000;

pub(super) struct Transcript {
    lang: Lang,
    /// `None` if every line is printed, and at once.
    folding: Option<Folding>,
    /// The starts of the sentences about each run of a pair.
    pub(super) prefixes: [String; 2],
    /// For each run, the number of results that were told.
    told: [usize; 2],
    /// The clients and times of the requests that someone has written down.
    planned: BTreeSet<(NodeId, u64)>,
    /// By run and node, the last sentence about its clock.
    clocks: BTreeMap<(usize, NodeId), String>,
    /// The key moments, by the index of their first event.
    moments: BTreeMap<u64, KeyMoment>,
}

impl Transcript {
    pub(super) fn new(lang: Lang, plan: &Plan, folds: bool) -> Transcript {
        let by_hand = plan.interventions.iter().filter_map(|done| match done.action {
            Action::Request { client, .. } => Some((client, done.at.at_us)),
            _ => None,
        });
        let planned = plan.workload.operations.iter().map(|planned| (planned.client, planned.at_us)).chain(by_hand).collect();
        Transcript {
            lang,
            folding: folds.then(Folding::default),
            prefixes: Default::default(),
            told: [0; 2],
            planned,
            clocks: BTreeMap::new(),
            moments: BTreeMap::new(),
        }
    }

    /// Tells a press of several actions in one line, and folds key events as late as actions.
    pub(super) fn heed(&mut self, moments: Vec<KeyMoment>) {
        for moment in moments.into_iter().filter(|moment| !moment.events.is_empty()) {
            self.moments.insert(moment.events.start, moment);
        }
    }

    pub(super) fn is_key(&self, n: u64) -> bool {
        self.moment_of(n).is_some()
    }

    fn moment_of(&self, n: u64) -> Option<&KeyMoment> {
        let (_, moment) = self.moments.range(..=n).next_back()?;
        moment.events.contains(&n).then_some(moment)
    }

    /// Tells an event, and its node's clock if that has changed. `after` is its run just after it.
    pub(super) fn event(
        &mut self,
        row: &EventRow,
        mut sentences: Vec<String>,
        after: Option<&dyn Run>,
        out: &mut impl Write,
    ) -> io::Result<()> {
        let run = row.id.which().index();
        if let (Some(after), Some(node), Some(last)) =
            (after.filter(|run| narration::has_clocks(*run)), row.node, sentences.last_mut())
            && let Some(clock) = narration::clock(self.lang, after, node).filter(|_| !row.notes.is_empty())
            && self.clocks.insert((run, node), clock.clone()).as_ref() != Some(&clock)
        {
            last.extend([" ", &clock]);
        }
        let is_action = row.key.starts_with("world.")
            && matches!(row.kind, "acted" | "crashed" | "paused" | "resumed" | "started" | "invoked");
        if let Some(press) = self.moment_of(row.n)
            && matches!(press.kind, MomentKind::Press { is_compound: true, .. })
        {
            sentences.retain(|sentence| !is_action || *sentence != row.text);
            if row.n == press.events.start {
                let sentence = press.sentence();
                self.line(Kind { run, key: "press".to_owned(), is_planned: true }, row.at_us, sentence, out)?;
            }
        }
        let is_planned = is_action || self.is_key(row.n);
        for sentence in sentences {
            let note = row.notes.iter().find(|note| note.text == sentence);
            self.line(Kind { run, key: note.map_or(row.key, |note| note.key).to_owned(), is_planned }, row.at_us, sentence, out)?;
        }
        Ok(())
    }

    /// Counts an event whose sentence would be folded away, because wording it costs ten times its simulation. False for others.
    pub(super) fn only_counts(
        &mut self,
        runs: &[&dyn Run],
        event: &Event,
        notes: &[Note],
        out: &mut impl Write,
    ) -> io::Result<bool> {
        let Some(folding) = &self.folding else { return Ok(false) };
        let run = event.id.which().index();
        let Some(key) = only_story_key(runs[run], event, notes) else { return Ok(false) };
        let kind = Kind { run, key: key.to_owned(), is_planned: false };
        if !folding.is_full(&kind) {
            return Ok(false);
        }
        self.results_before(runs, event.at_us, out)?;
        self.line(kind, event.at_us, String::new(), out)?;
        Ok(true)
    }

    /// Tells the operations of one or two runs that have returned before a time.
    pub(super) fn results_before(&mut self, runs: &[&dyn Run], at_us: u64, out: &mut impl Write) -> io::Result<()> {
        loop {
            let next = (0..runs.len()).filter_map(|run| Some((run, runs[run].returned(self.told[run])?)));
            let due = next.filter(|(_, operation)| operation.returned_us < Some(at_us));
            let Some((run, operation)) = due.min_by_key(|(_, operation)| operation.returned_us) else { return Ok(()) };
            self.told[run] += 1;
            let Some(sentence) = narration::result(self.lang, runs[run], &operation) else { continue };
            let key = format!("{} {}", operation.request.split(' ').next().unwrap_or_default(), operation.outcome);
            let kind = Kind { run, key, is_planned: self.planned.contains(&(operation.client, operation.invoked_us)) };
            self.line(kind, operation.returned_us.unwrap_or(at_us), self.prefixes[run].clone() + &sentence, out)?;
        }
    }

    /// Tells the last results and the operations that still wait, then prints the story with room for the ending.
    pub(super) fn finish(mut self, runs: &[&dyn Run], end_us: u64, ending: &[u8], out: &mut impl Write) -> io::Result<()> {
        self.results_before(runs, u64::MAX, out)?;
        for (run, state) in runs.iter().enumerate() {
            for operation in state.operations(SEARCHED_MAX).into_iter().filter(|operation| operation.returned_us.is_none()) {
                let Some(result) = narration::result(self.lang, *state, &operation) else { continue };
                let sentence = self.prefixes[run].clone() + &result;
                self.line(Kind { run, key: operation.outcome.to_owned(), is_planned: false }, end_us, sentence, out)?;
            }
        }
        if let Some(folding) = self.folding {
            let room = LINES_MAX.saturating_sub(OTHER_LINES + ending.iter().filter(|byte| **byte == b'\n').count());
            let (count, lines) = (folding.count(), folding.within(room, self.lang));
            if lines.len() < count {
                warn(format_args!("notice: similar sentences are folded; --all prints all {count}"));
            }
            lines.iter().try_for_each(|(at_us, text)| write_labeled(&seconds(*at_us), text, out))?;
        }
        out.write_all(ending)
    }

    fn line(&mut self, kind: Kind, at_us: u64, text: String, out: &mut impl Write) -> io::Result<()> {
        let Some(folding) = &mut self.folding else { return write_labeled(&seconds(at_us), &text, out) };
        folding.add(kind, at_us, text);
        Ok(())
    }
}
