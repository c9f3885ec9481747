//! A search split into a [`Coordinator`], which hands out tasks, and [`Worker`]s, which do them on threads or in web workers.

use std::panic::resume_unwind;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::sync::{Condvar, Mutex};
use std::thread;
use std::time::Duration;

use serde::{Deserialize, Serialize};

/// The time between two calls of `goes_on` in [`on_threads`].
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The reason why a search ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "SearchEnd"))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum End {
    /// The search reached its goal.
    Found,
    /// A whole level gave no new state, so the search has seen all that its steps can reach.
    Exhausted,
    /// The search tested all states up to the depth bound. Deeper states may exist.
    Depth,
    /// The search found more states than it may keep.
    Memory,
    /// The search tried all its seeds.
    Seeds,
}

impl End {
    /// Whether a search with this end, or without one, leaves its question open.
    pub fn is_undecided(end: Option<End>, gaps: &[crate::Gap]) -> bool {
        match end {
            None | Some(End::Memory) => true,
            Some(End::Found) => false,
            Some(End::Exhausted | End::Depth | End::Seeds) => !gaps.is_empty(),
        }
    }
}

/// The part of a search that hands out tasks and merges their reports. Its result does not depend on the order of the reports.
pub trait Coordinator {
    /// A piece of work for one worker.
    type Task: Send;
    /// The result of one task.
    type Report: Send;

    /// The next task. `None` means that the search is over, or has to wait for a report.
    fn next_task(&mut self) -> Option<Self::Task>;

    /// Takes the report of a task. A report that arrives after the end changes nothing.
    fn report(&mut self, report: Self::Report);

    /// Whether the search has ended. Unfinished tasks can then be dropped.
    fn is_over(&self) -> bool;
}

/// The part of a search that does one task at a time, in slices.
pub trait Worker {
    /// A piece of work from the coordinator.
    type Task;
    /// The result of one task.
    type Report;

    /// Starts a task, and drops any unfinished one.
    fn begin(&mut self, task: Self::Task);

    /// Works until the task is done or `spent` returns true. It asks `spent` at least about once a millisecond.
    /// `None` means that the task needs another call.
    fn work(&mut self, spent: &mut dyn FnMut() -> bool) -> Option<Self::Report>;
}

/// Runs a search to its end on `threads` threads (at least one), each with its own `worker()`.
///
/// The calling thread sleeps, and asks `goes_on` about every 50 ms. The answer `false` stops the workers and drops their
/// unfinished tasks, so the search cannot be resumed.
///
/// # Panics
/// If a worker or the coordinator panics, all threads stop and the panic goes on in the caller.
pub fn on_threads<C, W>(coordinator: &mut C, threads: usize, worker: impl Fn() -> W + Sync, mut goes_on: impl FnMut(&C) -> bool)
where
    C: Coordinator + Send,
    W: Worker<Task = C::Task, Report = C::Report>,
{
    let queue = Mutex::new(Queue { coordinator, open_tasks: 0, idle_workers: 0 });
    let pool = Pool { queue, wake: Condvar::new(), is_stopped: AtomicBool::new(false) };
    let (pool, worker) = (&pool, &worker);
    thread::scope(|scope| {
        let stop = StopOnDrop(pool);
        let (exit, exits) = mpsc::channel();
        let spawn = |_| {
            let exit = exit.clone();
            scope.spawn(move || {
                let _stop = StopOnDrop(pool);
                pool.serve(worker());
                exit.send(()).ok();
            })
        };
        let handles: Vec<_> = (0..threads.max(1)).map(spawn).collect();
        drop(exit);
        while exits.recv_timeout(POLL_INTERVAL) == Err(RecvTimeoutError::Timeout)
            && pool.queue.lock().is_ok_and(|queue| goes_on(queue.coordinator))
        {}
        drop(stop);
        for handle in handles {
            handle.join().unwrap_or_else(|panic| resume_unwind(panic));
        }
    });
}

/// The state that the threads share. A poisoned lock means that a thread has panicked, and stops the others.
struct Pool<'a, C> {
    queue: Mutex<Queue<'a, C>>,
    wake: Condvar,
    is_stopped: AtomicBool,
}

struct Queue<'a, C> {
    coordinator: &'a mut C,
    open_tasks: usize,
    idle_workers: usize,
}

impl<C: Coordinator> Pool<'_, C> {
    fn serve(&self, mut worker: impl Worker<Task = C::Task, Report = C::Report>) {
        let mut report = None;
        while let Some(task) = self.exchange(report.take()) {
            worker.begin(task);
            while report.is_none() && !self.is_stopped() {
                report = worker.work(&mut || self.is_stopped());
            }
        }
    }

    /// Hands in a report and waits for the next task. `None` means that no task will come.
    fn exchange(&self, report: Option<C::Report>) -> Option<C::Task> {
        let mut queue = self.queue.lock().ok()?;
        if let Some(report) = report {
            queue.open_tasks -= 1;
            queue.coordinator.report(report);
        }
        while !self.is_stopped() && !queue.coordinator.is_over() {
            if let Some(task) = queue.coordinator.next_task() {
                queue.open_tasks += 1;
                if queue.idle_workers > 0 {
                    self.wake.notify_one();
                }
                return Some(task);
            }
            if queue.open_tasks == 0 {
                break;
            }
            queue.idle_workers += 1;
            queue = self.wake.wait(queue).ok()?;
            queue.idle_workers -= 1;
        }
        None
    }

    fn is_stopped(&self) -> bool {
        self.is_stopped.load(Ordering::Relaxed)
    }
}

/// A guard that stops all workers when its thread returns or panics.
struct StopOnDrop<'a, 'b, C>(&'a Pool<'b, C>);

impl<C> Drop for StopOnDrop<'_, '_, C> {
    fn drop(&mut self) {
        self.0.is_stopped.store(true, Ordering::Relaxed);
        // A worker that has read the old flag holds the lock until it waits, so it cannot miss the signal.
        drop(self.0.queue.lock());
        self.0.wake.notify_all();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::Barrier;

    /// A coordinator whose first task must be reported before it hands out the others.
    struct Countdown {
        tasks: u32,
        started: u32,
        reported: u32,
    }

    fn countdown(tasks: u32) -> Countdown {
        Countdown { tasks, started: 0, reported: 0 }
    }

    impl Coordinator for Countdown {
        type Task = u32;
        type Report = ();

        fn next_task(&mut self) -> Option<u32> {
            (self.started == 0 || self.reported > 0 && self.started < self.tasks).then(|| {
                self.started += 1;
                self.started
            })
        }

        fn report(&mut self, (): ()) {
            self.reported += 1;
        }

        fn is_over(&self) -> bool {
            self.reported == self.tasks
        }
    }

    /// A worker that calls a function with its task until that function returns true.
    struct Calling<F>(F, u32);

    impl<F: Fn(u32) -> bool> Worker for Calling<F> {
        type Task = u32;
        type Report = ();

        fn begin(&mut self, task: u32) {
            self.1 = task;
        }

        fn work(&mut self, spent: &mut dyn FnMut() -> bool) -> Option<()> {
            while !self.0(self.1) {
                if spent() {
                    return None;
                }
                thread::yield_now();
            }
            Some(())
        }
    }

    #[test]
    fn all_idle_workers_wake_when_tasks_appear() {
        let (mut coordinator, barrier) = (countdown(5), Barrier::new(4));
        let meet = |task| {
            match task {
                1 => thread::sleep(POLL_INTERVAL),
                _ => drop(barrier.wait()),
            }
            true
        };
        on_threads(&mut coordinator, 4, || Calling(meet, 0), |_| true);
        assert_eq!(coordinator.reported, 5);
    }

    #[test]
    fn zero_threads_mean_one() {
        let mut coordinator = countdown(3);
        on_threads(&mut coordinator, 0, || Calling(|_| true, 0), |_| true);
        assert_eq!(coordinator.reported, 3);
    }

    #[test]
    fn the_caller_stops_an_endless_task_and_a_second_call_does_not_wait_for_it() {
        let mut coordinator = countdown(3);
        on_threads(&mut coordinator, 3, || Calling(|_| false, 0), |coordinator| coordinator.started == 0);
        on_threads(&mut coordinator, 3, || Calling(|_| true, 0), |_| true);
        assert_eq!((coordinator.started, coordinator.reported), (1, 0));
    }

    #[test]
    #[should_panic(expected = "a bug in the worker")]
    fn a_panic_of_a_worker_stops_busy_and_idle_workers() {
        let work = |task| if task == 3 { panic!("a bug in the worker") } else { task == 1 };
        on_threads(&mut countdown(3), 3, || Calling(work, 0), |_| true);
    }

    #[test]
    #[should_panic(expected = "a bug in the caller")]
    fn a_panic_of_the_caller_stops_the_workers() {
        on_threads(&mut countdown(3), 2, || Calling(|_| false, 0), |_| panic!("a bug in the caller"));
    }
}
