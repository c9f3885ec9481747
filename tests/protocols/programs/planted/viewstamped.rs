//! Viewstamped Replication (Liskov and Cowling 2012) for three replicas, with a disk, a client table and a lease for reads.

use super::bugs::{Bug, has};
use netsplit_program::kv::{Request, Response, Store};
use netsplit_program::{Context, Input, Node, NodeId, Op, WriteId};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::time::Duration;

const HEARTBEAT: Duration = Duration::from_millis(100);
/// A backup that has heard its primary joins no view change for this long.
const PROMISE: Duration = Duration::from_millis(450);
/// It ends before the promise, even if the primary's clock is 50 % slow and the backup's is 50 % fast.
const LEASE: Duration = Duration::from_millis(150);

type Cx = Context<Replica>;

#[derive(Default)]
pub(super) struct Replica {
    view: u64,
    /// The latest view whose primary has given this replica its log.
    log_view: u64,
    log: Vec<Entry>,
    commit: usize,
    store: Store,
    results: BTreeMap<Op, Response>,
    primary: Option<Primary>,
    /// The logs that this replica has got for the view that it is to lead, each with its `log_view`.
    votes: BTreeMap<NodeId, (u64, Vec<Entry>)>,
    /// The length of each backup's log, as far as it is known to be on its disk.
    acknowledged: BTreeMap<NodeId, usize>,
    promised_until: Duration,
    last_write: Option<WriteId>,
    /// Whether the disk lacks a record, so that the next one must hold the whole state.
    has_failed_write: bool,
}

#[derive(Default)]
struct Primary {
    /// The write with which the view began. No message of the view leaves before it.
    first_write: Option<WriteId>,
    /// The length of the log when the view began.
    inherited: usize,
    /// The length of the log after each open write.
    writes: BTreeMap<WriteId, usize>,
    saved: usize,
    lease_until: Duration,
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct Entry {
    term: u64,
    op: Op,
    request: Request,
}

/// The primary's log after its first `kept` entries.
#[derive(Serialize, Deserialize)]
pub(super) struct Suffix {
    view: u64,
    kept: usize,
    entries: Vec<Entry>,
    commit: usize,
    sent_us: u64,
}

#[derive(Serialize, Deserialize)]
pub(super) enum Message {
    /// Without entries, it is a heartbeat.
    Prepare(Suffix),
    PrepareOk {
        view: u64,
        length: usize,
        sent_us: u64,
    },
    GetState {
        view: u64,
        kept: usize,
    },
    NewState(Suffix),
    StartViewChange {
        view: u64,
    },
    DoViewChange {
        view: u64,
        log_view: u64,
        log: Vec<Entry>,
    },
    StartView(Suffix),
}

/// The views, and the log after its first `kept` entries.
#[derive(Serialize, Deserialize)]
pub(super) struct Record {
    view: u64,
    log_view: u64,
    kept: usize,
    entries: Vec<Entry>,
}

#[derive(PartialEq)]
pub(super) enum Timer {
    Heartbeat,
    Silence,
}

#[derive(Serialize)]
struct Fields {
    role: &'static str,
    term: u64,
    commit: usize,
}

impl Node for Replica {
    type Message = Message;
    type Record = Record;
    type Timer = Timer;
    type Request = Request;

    fn start(disk: Vec<Record>, cx: &mut Cx) -> Self {
        let mut replica = Replica::default();
        let is_new = disk.is_empty();
        for record in disk {
            (replica.view, replica.log_view) = (record.view, record.log_view);
            replica.log.truncate(record.kept);
            replica.log.extend(record.entries);
        }
        cx.show_log(1, &replica.log);
        replica.promise(cx);
        let resumes = has(Bug::ResumesAsPrimary) && replica.view == replica.log_view;
        if primary_of(replica.view) == cx.id() && (is_new || resumes) {
            replica.lead(replica.log.clone(), cx);
        }
        replica
    }

    fn handle(&mut self, input: Input<Self>, cx: &mut Cx) {
        match input {
            Input::Request { op, request } => self.on_request(op, request, cx),
            Input::Message { from, message } => self.on_message(from, message, cx),
            Input::Timer(Timer::Heartbeat) if self.primary.is_some() => {
                self.broadcast(Message::Prepare(self.suffix(self.log.len(), cx)), cx);
                cx.set_timer(Timer::Heartbeat, HEARTBEAT);
            }
            Input::Timer(Timer::Heartbeat) => {}
            Input::Timer(Timer::Silence) => self.change_view(self.view + 1, cx),
            Input::Persisted(write) => self.on_persisted(write, cx),
            Input::WriteFailed(_) => self.has_failed_write = !has(Bug::IgnoresFailedWrite),
        }
    }

    fn show(&self) -> impl Serialize {
        let role = match self.primary {
            Some(_) => "leader",
            None if self.log_view == self.view => "follower",
            None => "candidate",
        };
        Fields { role, term: self.view + 1, commit: self.commit.min(self.log.len()) }
    }
}

/// # Normal operation
impl Replica {
    fn on_request(&mut self, op: Op, request: Request, cx: &mut Cx) {
        let Some(primary) = &self.primary else { return cx.redirect(op, primary_of(self.view)) };
        let has_lease = cx.now() < primary.lease_until || has(Bug::ReadsLocally);
        if matches!(request, Request::Read { .. }) && has_lease && self.commit >= primary.inherited {
            return cx.reply(op, &self.store.apply(&request));
        }
        let kept = self.log.len();
        self.replace_log(kept, vec![Entry { term: self.view + 1, op, request }], cx);
        self.broadcast(Message::Prepare(self.suffix(kept, cx)), cx);
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Cx) {
        match message {
            Message::StartView(suffix) if suffix.view == self.view && has(Bug::RestartsView) => self.enter_view(suffix, cx),
            Message::Prepare(suffix) | Message::NewState(suffix) | Message::StartView(suffix) => self.on_suffix(suffix, cx),
            Message::PrepareOk { view, length, sent_us } if view == self.view => self.on_prepare_ok(from, length, sent_us, cx),
            Message::GetState { view, kept } if view == self.view && kept <= self.log.len() => {
                if let Some(primary) = &self.primary {
                    cx.send_after(from, &Message::NewState(self.suffix(kept, cx)), primary.first_write);
                }
            }
            Message::StartViewChange { view } => self.join_view_change(view, cx),
            Message::DoViewChange { view, log_view, log } => self.on_do_view_change(from, view, (log_view, log), cx),
            Message::PrepareOk { .. } | Message::GetState { .. } => {}
        }
    }

    fn on_suffix(&mut self, suffix: Suffix, cx: &mut Cx) {
        if suffix.view < self.view {
            return;
        }
        self.leave_view(suffix.view, cx);
        self.promise(cx);
        let is_in_view = self.log_view == self.view;
        // Of an older view's log, only the committed entries are sure to be the primary's too.
        let shared = if is_in_view { self.log.len() } else { self.commit };
        if suffix.kept > shared {
            if !(is_in_view && has(Bug::NeverCatchesUp)) {
                self.ask_for_state(shared, cx);
            }
        } else if is_in_view || has(Bug::KeepsOldEntries) {
            self.append(suffix, cx);
        } else {
            self.enter_view(suffix, cx);
        }
    }

    fn ask_for_state(&mut self, mut kept: usize, cx: &mut Cx) {
        if has(Bug::TransferTruncates) {
            (kept, self.log_view) = (self.commit, self.view);
            self.replace_log(kept, Vec::new(), cx);
        }
        cx.send(primary_of(self.view), &Message::GetState { view: self.view, kept });
    }

    fn append(&mut self, suffix: Suffix, cx: &mut Cx) {
        let news = Vec::from_iter(suffix.entries.into_iter().skip(self.log.len().saturating_sub(suffix.kept)));
        if !news.is_empty() || self.log_view < self.view || self.has_failed_write {
            self.log_view = self.view;
            self.replace_log(self.log.len(), news, cx);
        }
        self.acknowledge(suffix.commit, suffix.sent_us, cx);
    }

    fn acknowledge(&mut self, commit: usize, sent_us: u64, cx: &mut Cx) {
        let write = self.last_write.filter(|_| !has(Bug::AcknowledgesBeforeDisk));
        cx.send_after(primary_of(self.view), &Message::PrepareOk { view: self.view, length: self.log.len(), sent_us }, write);
        self.execute_up_to(commit, cx);
    }

    fn on_prepare_ok(&mut self, from: NodeId, length: usize, sent_us: u64, cx: &mut Cx) {
        let Some(primary) = &mut self.primary else { return };
        let lease = if has(Bug::LeaseIgnoresDrift) { PROMISE } else { LEASE };
        primary.lease_until = primary.lease_until.max(Duration::from_micros(sent_us) + lease);
        let known = self.acknowledged.entry(from).or_default();
        *known = length.max(*known);
        self.advance_commit(cx);
    }

    fn on_persisted(&mut self, write: WriteId, cx: &mut Cx) {
        if let Some(primary) = &mut self.primary
            && let Some(length) = primary.writes.remove(&write)
        {
            primary.saved = length;
            self.advance_commit(cx);
        }
    }

    /// Commits the entries that are on two disks.
    fn advance_commit(&mut self, cx: &mut Cx) {
        let Some(primary) = &self.primary else { return };
        let mut lengths = Vec::from_iter(self.acknowledged.values().copied());
        lengths.push(if has(Bug::CountsItselfEarly) { self.log.len() } else { primary.saved });
        lengths.sort();
        if let [.., second, _] = lengths[..] {
            self.execute_up_to(second, cx);
        }
    }

    fn execute_up_to(&mut self, commit: usize, cx: &mut Cx) {
        while self.commit < commit.min(self.log.len()) {
            let Entry { op, request, .. } = &self.log[self.commit];
            self.commit += 1;
            let response = self.results.get(op).cloned().unwrap_or_else(|| self.store.apply(request));
            if self.primary.is_some() {
                cx.reply(*op, &response);
            }
            let forgets = has(Bug::NoClientTable) || (has(Bug::TableOnlyAtPrimary) && self.primary.is_none());
            if !forgets {
                self.results.insert(*op, response);
            }
        }
    }

    fn suffix(&self, kept: usize, cx: &Cx) -> Suffix {
        let sent_us = cx.now().as_micros() as u64;
        Suffix { view: self.view, kept, entries: self.log[kept..].to_vec(), commit: self.commit, sent_us }
    }

    fn broadcast(&self, message: Message, cx: &mut Cx) {
        for peer in cx.peers() {
            cx.send_after(peer, &message, self.primary.as_ref().and_then(|primary| primary.first_write));
        }
    }

    fn promise(&mut self, cx: &mut Cx) {
        self.promised_until = cx.now() + PROMISE;
        await_primary(cx);
    }

    /// Changes the log in memory, on the disk and in the picture.
    fn replace_log(&mut self, kept: usize, entries: Vec<Entry>, cx: &mut Cx) {
        let kept = kept.min(self.log.len());
        let same = self.log[kept..].iter().zip(&entries).take_while(|(old, new)| old == new).count();
        self.log.truncate(kept);
        self.log.extend(entries);
        cx.show_log((kept + same + 1) as u64, &self.log[kept + same..]);

        let kept = if std::mem::take(&mut self.has_failed_write) { 0 } else { kept + same };
        let write = cx.persist(&Record { view: self.view, log_view: self.log_view, kept, entries: self.log[kept..].to_vec() });
        self.last_write = Some(write);
        if let Some(primary) = &mut self.primary {
            primary.writes.insert(write, self.log.len());
        }
    }
}

/// # View changes
impl Replica {
    fn join_view_change(&mut self, view: u64, cx: &mut Cx) {
        if view > self.view && (self.primary.is_some() || cx.now() >= self.promised_until) {
            self.change_view(view, cx);
        }
    }

    fn change_view(&mut self, view: u64, cx: &mut Cx) {
        self.leave_view(view, cx);
        await_primary(cx);
        if !has(Bug::ViewNotSaved) {
            self.replace_log(self.log.len(), Vec::new(), cx);
        }
        self.broadcast(Message::StartViewChange { view }, cx);
        let vote = Message::DoViewChange { view, log_view: self.log_view, log: self.log.clone() };
        cx.send_after(primary_of(view), &vote, self.last_write);
    }

    fn leave_view(&mut self, next: u64, cx: &mut Cx) {
        if next == self.view {
            return;
        }
        if self.primary.take().is_some() && has(Bug::RefusesOpenRequests) {
            for entry in self.log.iter().skip(self.commit) {
                cx.refuse(entry.op);
            }
        }
        self.view = next;
        self.votes.clear();
    }

    fn on_do_view_change(&mut self, from: NodeId, view: u64, vote: (u64, Vec<Entry>), cx: &mut Cx) {
        self.join_view_change(view, cx);
        if view != self.view || self.log_view == view {
            return;
        }
        self.votes.insert(from, vote);
        if self.votes.len() < 2 {
            return;
        }
        let votes = std::mem::take(&mut self.votes).into_values();
        let best = votes.max_by_key(|(log_view, log)| (if has(Bug::LongestLogWins) { 0 } else { *log_view }, log.len()));
        self.lead(best.unwrap().1, cx);
    }

    fn lead(&mut self, log: Vec<Entry>, cx: &mut Cx) {
        if !has(Bug::KeepsAcknowledgments) {
            self.acknowledged.clear();
        }
        self.log_view = self.view;
        self.primary = Some(Primary { inherited: log.len(), ..Primary::default() });
        self.replace_log(0, log, cx);
        if let Some(primary) = &mut self.primary {
            primary.first_write = self.last_write;
        }
        self.broadcast(Message::StartView(self.suffix(0, cx)), cx);
        cx.cancel_timer(Timer::Silence);
        cx.set_timer(Timer::Heartbeat, HEARTBEAT);
    }

    fn enter_view(&mut self, suffix: Suffix, cx: &mut Cx) {
        self.promise(cx);
        self.log_view = self.view;
        self.replace_log(suffix.kept, suffix.entries, cx);
        self.acknowledge(suffix.commit, suffix.sent_us, cx);
    }
}

fn primary_of(view: u64) -> NodeId {
    NodeId((view % 3) as u16)
}

fn await_primary(cx: &mut Cx) {
    let jitter = Duration::from_millis(cx.random(0..=100));
    cx.set_timer(Timer::Silence, PROMISE + jitter);
}
