//! Plays a plan without its checks, until it is known what happens to each of its items.

use super::channels::{Changes, UnusedRules};
use super::node_faults::NodeFaults;
use super::{Extent, Item, NoticeRow, as_flaw};
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, Note, RunSide};
use netsplit_contract::pair::part;
use netsplit_contract::run::Run;
use netsplit_sim::fault_counts::FaultKind;
use netsplit_sim::kernel::scripted_item;
use netsplit_sim::plan::{Action, DiskAct, Plan, Refusal};
use netsplit_sim::trace::{Event, EventKind, NoTrace, Sink};
use netsplit_sim::traitor::{SILENT, TRUTH, TraitorAct};
use netsplit_timeline::player::{Player, Stepped};
use netsplit_toolkit as toolkit;
use netsplit_words::{self as words, Lang, Names};

/// The number of events after the last item in which its node may still refuse it.
const EVENTS_AFTER_LAST: u64 = 2_000;

/// What has happened to an item in one run.
#[derive(Clone, Default)]
struct Fate {
    /// The event that executed or skipped it.
    event: Option<EventId>,
    /// Set if it does nothing.
    notice: Option<NoticeRow>,
}

struct DryRun<'a> {
    plan: &'a Plan,
    lang: Lang,
    player: Player,
    items: Vec<Item>,
    /// By item and run.
    fates: Vec<[Fate; 2]>,
    /// The number of items that no run has reached.
    open: usize,
    /// The position after the latest item.
    latest: u64,
    /// By run.
    changes: [Changes; 2],
    unused_rules: UnusedRules<'a>,
    /// By run.
    node_faults: [NodeFaults; 2],
    /// The times of the heals.
    heals_us: Vec<u64>,
    awaits_generator: bool,
}

pub(super) fn notices(plan: &Plan, extent: Extent, lang: Lang) -> Vec<NoticeRow> {
    let Ok(mut run) = toolkit::open(plan) else { return Vec::new() };
    run.set_checking(false);
    let items = Item::all(plan);
    let heals_us = items.iter().filter(|item| matches!(item.action, Action::Heal(_))).map(|item| item.at_us).collect();
    let mut dry_run = DryRun {
        plan,
        lang,
        unused_rules: UnusedRules::new(plan, &*run),
        player: Player::new(run),
        fates: vec![Default::default(); items.len()],
        open: items.len(),
        items,
        latest: 0,
        changes: Default::default(),
        node_faults: RunSide::BOTH.map(|_| NodeFaults::at_start(plan)),
        heals_us,
        awaits_generator: plan.workload.generator.is_some(),
    };
    let is_over = dry_run.play(extent) && extent.is_end;
    let mut rows = Vec::new();
    for fates in &dry_run.fates {
        if fates.iter().all(|fate| fate.event.is_none() || fate.notice.is_some()) {
            rows.extend(fates.iter().find_map(|fate| fate.notice.clone()));
        }
    }
    if is_over {
        dry_run.add_unfinished(extent.until_us, &mut rows);
        dry_run.add_unused_rules(&mut rows);
    }
    rows
}

impl DryRun<'_> {
    /// True if the whole time was played.
    fn play(&mut self, extent: Extent) -> bool {
        while let Some(next_us) = self.player.next_us(&self.plan.interventions).filter(|next_us| *next_us <= extent.until_us) {
            if self.player.position() >= extent.events || self.is_settled() {
                return false;
            }
            self.step(next_us);
        }
        true
    }

    fn is_settled(&self) -> bool {
        self.open == 0
            && !self.awaits_generator
            && self.unused_rules.0.is_empty()
            && self.player.position() > self.latest + EVENTS_AFTER_LAST
            && self.items.iter().all(|item| self.dormant(&item.action).is_none())
    }

    fn step(&mut self, at_us: u64) {
        let mut refusal = NodeRefusal(None);
        let before = self.heals_us.contains(&at_us).then(|| self.player.clone());
        let event = match self.player.step(&self.plan.interventions, &mut refusal) {
            Stepped::Quiet => return,
            Stepped::Missed { refusal, .. } => {
                let index = self.latest_recorded();
                let notice = Some(self.refused(index, &refusal, RunSide::First));
                return self.settle(index, RunSide::First, Fate { event: Some(EventId::NONE), notice });
            }
            Stepped::Acted(event) => {
                self.reach(self.latest_recorded(), &event, before.as_ref().map(Player::run));
                event
            }
            Stepped::Event(event) => {
                match self.item_of(&event) {
                    Some(index) => self.reach(index, &event, before.as_ref().map(Player::run)),
                    None if event.kind == EventKind::Invoked => self.awaits_generator = false,
                    None => {}
                }
                event
            }
        };
        if matches!(event.kind, EventKind::Delivered | EventKind::Lost) {
            let place = event.item.place();
            self.unused_rules.see(part(self.player.run(), event.id.which()), (place.node(), place.to()), event.sub);
        }
        if let Some(note) = refusal.0 {
            self.blame(&event, &note);
        }
    }

    /// The item of the recorded action that was last due.
    fn latest_recorded(&self) -> usize {
        self.items.len() - self.plan.interventions.len() + self.player.next_intervention() - 1
    }

    fn item_of(&self, event: &Event) -> Option<usize> {
        // The item of a restart's event is its node.
        let item = if event.kind == EventKind::Started { event.cause.some()? } else { event.item.some()? };
        let n = item.n() as usize;
        match item.place().kind() {
            PlaceKind::Plan => Some(n),
            PlaceKind::Workload if item == scripted_item(item.place().node(), item.n()) => Some(self.plan.faults.len() + n),
            _ => None,
        }
    }

    fn settle(&mut self, index: usize, which: RunSide, fate: Fate) {
        self.open -= usize::from(!self.is_reached(index));
        self.latest = self.player.position();
        self.fates[index][which.index()] = fate;
    }

    fn is_reached(&self, index: usize) -> bool {
        self.fates[index].iter().any(|fate| fate.event.is_some())
    }

    /// Records the event of an item. `before` is the run just before a heal.
    fn reach(&mut self, index: usize, event: &Event, before: Option<&dyn Run>) {
        let which = event.id.which();
        let notice = if event.kind == EventKind::Missed { self.skipped(index, event) } else { self.idle(index, which, before) };
        self.settle(index, which, Fate { event: Some(event.id.in_run(RunSide::First)), notice });
        // A recorded choice may execute an item of the plan.
        if let Some(chosen) = self.item_of(event).filter(|chosen| *chosen != index) {
            self.reach(chosen, event, None);
        }
    }

    fn skipped(&self, index: usize, event: &Event) -> Option<NoticeRow> {
        let which = event.id.which();
        let mut refusal = Refusal::from_number(event.sub)?;
        if refusal == Refusal::NothingToDo("not-accepted") {
            // The event has no room for the details.
            refusal = self.run(which).boxed_clone().act(0, &self.items[index].action, &mut NoTrace).err()?;
        }
        Some(self.refused(index, &refusal, which))
    }

    /// The notice for an action that was accepted, but changes nothing.
    fn idle(&mut self, index: usize, which: RunSide, before: Option<&dyn Run>) -> Option<NoticeRow> {
        let item = &self.items[index];
        // The page changes a partition or a link's loss by clearing it first, whether or not there is one.
        let next = self.items.get(index + 1).filter(|next| item.list == "actions" && next.at_us == item.at_us);
        let clears_first = next.is_some_and(|next| matches!(next.action, Action::Cut(_) | Action::Channel(_) | Action::Hold(_)));
        let (reason, hint) = match &item.action {
            Action::Heal(_) if clears_first => return None,
            // Listing all links of a large partition is slow.
            Action::Heal(links) if links.is_empty() && !part(before?, which).cuts().is_empty() => return None,
            Action::Heal(_) if part(before?, which).links() == self.run(which).links() => {
                ("skipped.heal", "`reset-channels` undoes a `channel` action, and `restart` a crash")
            }
            Action::ResetChannels => {
                if self.changes[which.index()].reset() || clears_first {
                    return None;
                }
                ("skipped.reset", "`heal` ends a partition, and a `channel` action overrides `plan.network`")
            }
            Action::Channel(rule) if self.changes[which.index()].has_nothing_to_end(rule, self.plan) => ("skipped.chances", ""),
            Action::Channel(rule) => {
                let other = words::exact_time(self.lang, self.changes[which.index()].add(item.at_us, rule)?);
                return Some(self.notice(index, "skipped.overruled", ("other", &other), "put `reset-channels` before it"));
            }
            action if self.node_faults[which.index()].is_needless(action) => ("skipped.repair", ""),
            _ => return None,
        };
        Some(self.notice(index, "skipped.idle", ("reason", words::word(self.lang, reason)), hint))
    }

    /// Gives a node's refusal to the action that it handles, or to the request whose message it has received.
    fn blame(&mut self, event: &Event, note: &Note) {
        let which = event.id.which();
        let origin = if event.is_system_action() { event.id.in_run(RunSide::First) } else { event.cause };
        let Some(index) = self.fates.iter().position(|fates| fates[which.index()].event == Some(origin)) else { return };
        if event.is_system_action() || matches!(self.items[index].action, Action::Request { .. }) {
            let reason = words::sentence(self.lang, note, event.node(), &Names::of(self.run(which)));
            self.fates[index][which.index()].notice = Some(self.notice(index, "skipped.idle", ("reason", &reason), ""));
        }
    }

    /// The key of the reason, if a fault waits for an occasion that has not come.
    fn dormant(&self, action: &Action) -> Option<&'static str> {
        let (kind, reason) = match action {
            Action::Traitor { act: TraitorAct::Behave { lie, .. }, .. } if lie != TRUTH && lie != SILENT => {
                (FaultKind::Lie, "skipped.lie")
            }
            Action::Disk { act: DiskAct::Misdirect(_), .. } => (FaultKind::Misdirection, "skipped.misdirect"),
            _ => return None,
        };
        self.plan.runs().iter().all(|which| self.run(*which).fired().of(kind) == 0).then_some(reason)
    }

    /// Adds the notices about everything that still waits at the end of the run.
    fn add_unfinished(&self, end_us: u64, rows: &mut Vec<NoticeRow>) {
        let mut late = Vec::new();
        for (index, item) in self.items.iter().enumerate() {
            if self.is_reached(index) {
                let Some(reason) = self.dormant(&item.action) else { continue };
                rows.push(as_flaw(self.notice(index, "skipped.idle", ("reason", words::word(self.lang, reason)), "")));
            } else if item.at_us > end_us {
                late.push(index);
            } else if item.list == "operations" {
                rows.push(self.refused(index, &Refusal::NothingToDo("client-paused"), RunSide::First));
            }
        }
        let end = words::exact_time(self.lang, end_us);
        if let Some(first) = late.iter().min_by_key(|index| self.items[**index].at_us) {
            let mut reason = words::format(self.lang, "skipped.late", &[("end", &end)]);
            if late.len() > 1 {
                reason = reason + " " + &words::format(self.lang, "skipped.later", &[("n", &(late.len() - 1).to_string())]);
            }
            rows.push(as_flaw(self.notice(*first, "skipped.action", ("reason", &reason), "")));
        }
        if self.awaits_generator {
            let text = words::format(self.lang, "skipped.generator", &[("end", &end)]);
            let hint = "it needs a running client, an earlier `from` or a shorter `every`".to_owned();
            rows.push(as_flaw(NoticeRow::new("plan.generator".to_owned(), text, hint)));
        }
    }

    fn add_unused_rules(mut self, rows: &mut Vec<NoticeRow>) {
        for which in self.plan.runs() {
            let run = part(self.player.run(), *which);
            for message in run.brief_messages() {
                self.unused_rules.see(run, (message.from, message.to), message.kind);
            }
        }
        for (path, _) in self.unused_rules.0 {
            let text = words::word(self.lang, "skipped.unused-rule").to_owned();
            let hint = "check its `from`, `to`, `kind` and `class`".to_owned();
            rows.push(NoticeRow::new(format!("plan.{path}"), text, hint));
        }
    }

    fn refused(&self, index: usize, refusal: &Refusal, which: RunSide) -> NoticeRow {
        let names = Names::of(self.run(which));
        let (reason, _) = words::refusal(self.lang, refusal, &names);
        let (_, hint) = words::refusal(Lang::En, refusal, &names);
        let is_early = *refusal == Refusal::NothingToDo("not-started");
        as_flaw(self.notice(
            index,
            "skipped.action",
            ("reason", &reason),
            if is_early { "move it to `plan.faults`" } else { &hint },
        ))
    }

    fn notice(&self, index: usize, key: &str, more: (&str, &str), hint: &str) -> NoticeRow {
        self.items[index].notice(key, more, hint, self.lang, &Names::of(self.player.run()))
    }

    fn run(&self, which: RunSide) -> &dyn Run {
        part(self.player.run(), which)
    }
}

/// Keeps the note with which a node refuses something.
struct NodeRefusal(Option<Note>);

impl Sink for NodeRefusal {
    fn event(&mut self, _: &Event) {}

    fn note(&mut self, note: &Note) {
        if toolkit::is_refusal(note.kind.key) {
            self.0 = Some(*note);
        }
    }
}
