//! The two sides of a search, for workers that share no memory and may be ended at any time.
//!
//! Queries, tasks and reports travel as bytes with a checksum. That of a task or a report also covers its query, so neither side
//! ever reads damaged bytes or those of another search.

use netsplit_contract::validate::OpenError;
use netsplit_search::{Coordinator, Explorer, Query, Report, Searcher, Task, Worker};
use serde::Serialize;
use serde::de::DeserializeOwned;
use xxhash_rust::xxh3::xxh3_64_with_seed;

/// The key of a checksum.
#[derive(Clone, Copy)]
struct Seal(u64);

impl Seal {
    const QUERY: Seal = Seal(0);

    /// The seals for the tasks and the reports of a packed query.
    fn of(query: &[u8]) -> [Seal; 2] {
        [1, 2].map(|seed| Seal(xxh3_64_with_seed(query, seed)))
    }

    fn pack(self, value: &impl Serialize) -> Vec<u8> {
        // Writing into memory cannot fail.
        let mut bytes = postcard::to_allocvec(value).unwrap_or_default();
        bytes.extend(xxh3_64_with_seed(&bytes, self.0).to_le_bytes());
        bytes
    }

    fn unpack<T: DeserializeOwned>(self, bytes: &[u8]) -> Option<T> {
        let (body, checksum) = bytes.split_last_chunk()?;
        (xxh3_64_with_seed(body, self.0).to_le_bytes() == *checksum).then(|| postcard::from_bytes(body).ok())?
    }
}

/// The coordinator's side. It keeps each task until its report arrives.
pub struct Dispatcher {
    pub explorer: Explorer,
    /// The packed query, from which each worker makes its [`Runner`].
    pub query: Vec<u8>,
    task_seal: Seal,
    report_seal: Seal,
    /// The tasks without a report, oldest first.
    open: Vec<OpenTask>,
    next_id: u64,
}

struct OpenTask {
    id: u64,
    bytes: Vec<u8>,
    is_handed_out: bool,
}

impl Dispatcher {
    pub fn new(query: &Query) -> Result<Dispatcher, OpenError> {
        let (explorer, query) = (Explorer::new(query)?, Seal::QUERY.pack(query));
        let [task_seal, report_seal] = Seal::of(&query);
        Ok(Dispatcher { explorer, query, task_seal, report_seal, open: Vec::new(), next_id: 0 })
    }

    /// The next task; `None` if the search is over or waits for a report.
    pub fn next_task(&mut self) -> Option<Vec<u8>> {
        if self.explorer.is_over() {
            return None;
        }
        if let Some(recalled) = self.open.iter_mut().find(|task| !task.is_handed_out) {
            recalled.is_handed_out = true;
            return Some(recalled.bytes.clone());
        }
        let bytes = self.task_seal.pack(&(self.next_id, self.explorer.next_task()?));
        self.open.push(OpenTask { id: self.next_id, bytes: bytes.clone(), is_handed_out: true });
        self.next_id += 1;
        Some(bytes)
    }

    /// Takes a report; false if the bytes are no report of this search. A second report of one task changes nothing.
    pub fn report(&mut self, bytes: &[u8]) -> bool {
        let Some((id, report)) = self.report_seal.unpack::<(u64, Report)>(bytes) else { return false };
        if let Some(place) = self.open.iter().position(|task| task.id == id) {
            self.open.remove(place);
            self.explorer.report(report);
        }
        true
    }

    /// Hands out the tasks without a report once more, because their workers are gone.
    pub fn recall(&mut self) {
        self.open.iter_mut().for_each(|task| task.is_handed_out = false);
    }

    /// Has `runner` do the tasks until the time is spent. Returns whether the search is over.
    pub fn work_with(&mut self, runner: &mut Runner, spent: &mut dyn FnMut() -> bool) -> bool {
        while !self.explorer.is_over() {
            let has_task = runner.is_busy() || self.next_task().is_some_and(|task| runner.begin(&task));
            let Some(report) = has_task.then(|| runner.work(spent)).flatten() else { return false };
            self.report(&report);
            if spent() {
                break;
            }
        }
        self.explorer.is_over()
    }
}

/// A worker's side.
pub struct Runner {
    searcher: Searcher,
    task_seal: Seal,
    report_seal: Seal,
    /// The id of the unfinished task.
    task: Option<u64>,
}

impl Runner {
    /// `None` if the bytes are not the query of a [`Dispatcher`].
    pub fn new(query: &[u8]) -> Option<Runner> {
        let searcher = Searcher::new(&Seal::QUERY.unpack(query)?).ok()?;
        let [task_seal, report_seal] = Seal::of(query);
        Some(Runner { searcher, task_seal, report_seal, task: None })
    }

    /// Starts a task and drops any unfinished one; false if the bytes are no task of this search.
    pub fn begin(&mut self, bytes: &[u8]) -> bool {
        let Some((id, task)) = self.task_seal.unpack::<(u64, Task)>(bytes) else { return false };
        self.searcher.begin(task);
        self.task = Some(id);
        true
    }

    /// Whether a task is unfinished.
    pub fn is_busy(&self) -> bool {
        self.task.is_some()
    }

    /// Works until the time is spent. Returns the report once the task is done.
    pub fn work(&mut self, spent: &mut dyn FnMut() -> bool) -> Option<Vec<u8>> {
        let report = self.searcher.work(spent)?;
        Some(self.report_seal.pack(&(self.task.take()?, report)))
    }
}
