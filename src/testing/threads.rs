//! Runs the seeds of `sweep` on several threads.
//!
//! The workers take the seeds in order, and take none after a failure. So all seeds below a failed one run to their end, and the
//! lowest failure is the one that a single thread would have found. Workers print, shrink and write nothing. The test's own thread
//! runs that seed again, which gives the same output as `simulate`.

use crate::cluster::Cluster;
use crate::platform;
use crate::replayed_panics::set_muted;
use crate::runner::Runner;
use crate::steps::{self, Steps, Terms};
use crate::watchdog::{POLL, Watch, take_stuck};
use netsplit_lab::testing::{Options, Sweep, Tally};
use std::sync::mpsc::{self, Receiver, Sender};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;

/// All that a worker needs to open the test for itself.
pub(crate) struct Job {
    pub(crate) scenario: String,
    pub(crate) options: Options,
    pub(crate) random: u64,
    pub(crate) test: Box<dyn Fn(&Cluster<'_>) + Send + Sync>,
}

/// The seeds that no worker has taken.
struct Queue {
    sweep: Sweep,
    began_us: u64,
    /// The number of seeds that were taken, or `None` after a failure.
    taken: Mutex<Option<u64>>,
}

/// A worker's message to the test's thread.
enum Progress {
    Started(Arc<Steps>),
    Ended(Arc<Steps>, Result<Tally, String>),
}

struct FailedSeed {
    seed: u64,
    message: String,
    is_stuck: bool,
}

/// Runs all seeds, and adds their tallies to the runner's case. It panics for the lowest seed that fails.
#[track_caller]
pub(crate) fn run(runner: &Runner, job: Job) {
    let sweep = runner.case.sweep.clone();
    let further_seeds = sweep.seeds.end() - sweep.seeds.start();
    if further_seeds == 0 {
        return runner.run_in_turn(&mut |cluster| (job.test)(cluster));
    }
    let cores = thread::available_parallelism().map_or(1, |cores| cores.get() as u64);
    let workers = sweep.threads.unwrap_or(cores).min(further_seeds.saturating_add(1));
    let job = Arc::new(job);
    let queue = Arc::new(Queue { sweep, began_us: runner.began_us, taken: Mutex::new(Some(0)) });
    let (sender, progress) = mpsc::channel();
    for _ in 0..workers {
        let (job, queue, sender) = (job.clone(), queue.clone(), sender.clone());
        // The thread is not joined, because an endless loop may keep it.
        thread::spawn(move || work(&job, &queue, &sender));
    }

    let failures = await_workers(runner, workers, &queue, &progress);
    let Some(FailedSeed { seed, message, is_stuck }) = failures.into_iter().min_by_key(|failure| failure.seed) else { return };
    if is_stuck {
        panic!("{message}");
    }
    platform::run_watched(runner, &mut [seed].into_iter(), &mut |cluster| (job.test)(cluster));
    panic!(
        "Seed {seed} failed on a worker thread, but passed when it ran again. So the test or the node depends on more than the \
         seed, such as a static, a thread-local or a `HashMap`. The failure was:\n\n{message}"
    );
}

fn work(job: &Job, queue: &Queue, sender: &Sender<Progress>) {
    set_muted(true);
    _ = sender.send(Progress::Started(steps::of_this_thread()));
    let mut tally = None;
    let ended = platform::catch_with_message(&mut || {
        let mut runner = Runner::new(&job.scenario, job.options.clone(), job.random);
        runner.case.skip_explanations();
        while let Some(seed) = queue.take() {
            runner.run_seed(seed, &mut |cluster| (job.test)(cluster));
        }
        tally = Some(runner.case.into_tally());
    });
    if ended.is_err() {
        queue.close();
    }
    _ = sender.send(Progress::Ended(steps::of_this_thread(), tally.ok_or(ended.err().unwrap_or_default())));
}

/// Waits until each worker has ended or is stuck.
fn await_workers(runner: &Runner, workers: u64, queue: &Queue, progress: &Receiver<Progress>) -> Vec<FailedSeed> {
    let terms = Terms::of(&runner.case);
    let mut unstarted = workers;
    let mut running: Vec<Watch> = Vec::new();
    let mut failures = Vec::new();
    while unstarted > 0 || !running.is_empty() {
        match progress.recv_timeout(POLL) {
            Ok(Progress::Started(steps)) => {
                unstarted -= 1;
                running.push(Watch::new(steps));
            }
            Ok(Progress::Ended(steps, result)) => {
                running.retain(|watch| !Arc::ptr_eq(&watch.steps, &steps));
                match result {
                    Ok(tally) => runner.case.add_tally(tally),
                    Err(message) => failures.push(FailedSeed { seed: steps.seed(), message, is_stuck: false }),
                }
            }
            Err(_) => {
                for Watch { steps, .. } in take_stuck(&mut running, &terms) {
                    queue.close();
                    failures.push(FailedSeed { seed: steps.seed(), message: steps.endless_loop(&terms), is_stuck: true });
                }
            }
        }
    }
    failures
}

impl Queue {
    /// It reads the clock under the lock, so that the seeds that run have no gap.
    fn take(&self) -> Option<u64> {
        let mut taken = self.lock();
        let count = taken.as_mut()?;
        let seed = self.sweep.seed_after(*count, platform::now_us() - self.began_us)?;
        *count += 1;
        Some(seed)
    }

    fn close(&self) {
        *self.lock() = None;
    }

    fn lock(&self) -> MutexGuard<'_, Option<u64>> {
        self.taken.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
