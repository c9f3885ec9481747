//! The commit index and the log that a server shows. Its role, term and vote are in [`Shown`].

use super::answer::{Shown, StepResult};
use super::raw::{Members, parts};
use super::shown_log::{ShownEntry, ShownLog};

#[derive(Clone, Debug, Default)]
pub struct RaftState {
    /// `None` if the code shows none.
    pub commit: Option<u64>,
    pub log: ShownLog,
    /// The log before it last lost entries.
    pub before_deletion: ShownLog,
    /// True once the code has shown a log. Until then, a saved one stands in.
    pub is_log_shown: bool,
    /// True once the code has shown or saved a log of Raft's kind, also before a restart.
    pub keeps_log: bool,
    /// True once the code has shown changes of a log with a commit index, or the state of a snapshot, also before a restart.
    pub is_comparable: bool,
    /// True once the code has shown an entry by a change, also before a restart.
    pub has_shown_entries: bool,
    /// True once the code has shown a commit index beside such changes, also before a restart.
    pub has_shown_commit: bool,
    /// The index up to which the last change of the entries has left them as they were.
    pub unchanged: u64,
    /// The outcome of the last change, if the code shows its log by changes instead of in a field.
    pub last_change: Option<Result<(), Malformed>>,
    /// The first flaw of the last shown state.
    pub malformed: Option<Malformed>,
    /// The number of steps that have changed the shown fields or the log, across restarts.
    pub revision: u64,
}

/// The part of a shown state that Raft's checks cannot read.
#[derive(Clone, Copy, Debug)]
pub enum Malformed {
    Role,
    Term,
    Vote,
    Commit,
    Log,
    /// The entry at this place in the array has no term.
    Entry(u64),
    /// The first entry is null or has a term below 1.
    Dummy,
    CommitBeyondLog,
    /// A change begins after the end of the log, and skips entries that are not committed.
    Gap,
}

impl RaftState {
    /// The state at a restart.
    pub fn restarted(&self) -> RaftState {
        let RaftState { keeps_log, is_comparable, has_shown_entries, has_shown_commit, revision, .. } = *self;
        RaftState { keeps_log, is_comparable, has_shown_entries, has_shown_commit, revision, ..RaftState::default() }
    }

    /// A store may have its log in a field, and must have one under Raft's checks. Other workloads can only show it by changes.
    pub fn read_shown(&mut self, shown: &Shown, is_store: bool) {
        self.revision += 1;
        let has_log = is_store || self.last_change.is_some();
        let of_log = if has_log { self.read_log_and_commit(shown).err().filter(|_| is_store) } else { None };
        let flaws = [
            (!shown.has_role, Malformed::Role),
            (shown.term.is_none(), Malformed::Term),
            (shown.vote.is_none() && shown.has_vote, Malformed::Vote),
        ];
        self.malformed = flaws.into_iter().find_map(|(is_there, flaw)| is_there.then_some(flaw)).or(of_log);
    }

    /// Applies an answer's entries, and then its snapshot. `shown` has the fields after that answer.
    pub fn change_log(&mut self, answer: &StepResult, shown: Option<&Shown>, is_raft: bool) {
        let snapshot_index = answer.snapshot.as_ref().map_or(0, |snapshot| snapshot.index);
        let mut outcome = self.last_change.unwrap_or(Ok(()));
        if let Some(entries) = &answer.entries {
            self.has_shown_entries |= entries.list.len() > "[]".len();
            let kept = entries.from - 1;
            let skips = is_raft && kept > self.log.last_index().max(snapshot_index);
            outcome = if skips && kept > shown.and_then(|shown| shown.commit).unwrap_or(0) {
                Err(Malformed::Gap)
            } else {
                self.replace_log(kept, &parts(&entries.list), is_raft)
            };
        }
        self.log.compact(snapshot_index);
        self.last_change = Some(outcome);
        self.keeps_log = true;
        self.is_comparable |= answer.snapshot.as_ref().is_some_and(|snapshot| snapshot.state.is_some());
    }

    /// Takes the member `log` of a saved value, if it is well-formed.
    pub fn read_saved(&mut self, value: &str) {
        if let Some(members) = Members::of(value).filter(|_| !self.is_log_shown) {
            _ = self.read_log(&members);
        }
    }

    fn read_log_and_commit(&mut self, shown: &Shown) -> Result<(), Malformed> {
        self.commit = shown.commit;
        self.has_shown_commit |= self.commit.is_some() && self.last_change.is_some();
        self.is_comparable |= self.has_shown_commit;
        match self.last_change {
            Some(outcome) => outcome?,
            None => self.read_log(&Members::of(&shown.json).ok_or(Malformed::Log)?)?,
        }
        self.is_log_shown = true;
        if self.commit.ok_or(Malformed::Commit)? > self.log.last_index() { Err(Malformed::CommitBeyondLog) } else { Ok(()) }
    }

    fn read_log(&mut self, members: &Members<'_>) -> Result<(), Malformed> {
        let texts = parts(members.get("log").filter(|json| json.starts_with('[')).ok_or(Malformed::Log)?);
        self.replace_log(0, &texts, true)?;
        // An empty array may be any kind of log, so it counts only beside a term.
        self.keeps_log = self.keeps_log || self.log.last_index() > 0 || members.number("term").is_some();
        Ok(())
    }

    /// Keeps the log up to an index, and lets other entries follow. It parses only those from the first changed text on.
    fn replace_log(&mut self, mut kept: u64, mut texts: &[&str], needs_terms: bool) -> Result<(), Malformed> {
        while let [text, rest @ ..] = texts
            && self.log.get(kept + 1).is_some_and(|entry| *entry.json == **text)
        {
            kept += 1;
            texts = rest;
        }
        if needs_terms {
            for (place, text) in (kept..).zip(texts) {
                check_term(text, place)?;
            }
        }
        let last = self.log.last_index();
        // A clone makes the next entry copy a block, so a log that only grows gets none.
        let before = (kept < last).then(|| self.log.clone());
        self.log.end_at(kept);
        for text in texts {
            self.log.push(ShownEntry::new(text));
        }
        if let Some(before) = before
            && before.prefix_hash(last) != self.log.prefix_hash(last)
        {
            self.before_deletion = before;
        }
        self.unchanged = kept;
        Ok(())
    }
}

/// An entry of Raft has a term from 1. `place` counts from 0.
fn check_term(json: &str, place: u64) -> Result<(), Malformed> {
    let term = Members::of(json).and_then(|members| members.get("term"));
    if term.and_then(|term| term.parse::<u64>().ok()).is_some_and(|term| term > 0) {
        return Ok(());
    }
    let is_placeholder = json == "null" || matches!(term, Some("0" | "-1"));
    Err(if is_placeholder && place == 0 { Malformed::Dummy } else { Malformed::Entry(place) })
}
