//! What a test needs from its platform, natively. `wasm.rs` has the same functions.

use crate::runner::{Runner, Test};
use crate::steps::Terms;
use crate::watchdog::watch_this_thread;
use std::any::Any;
use std::hash::{BuildHasher, RandomState};
use std::io::Write;
pub(crate) use std::panic::resume_unwind as resume;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::LazyLock;
use std::time::Instant;

type Caught = Box<dyn Any + Send>;

pub(crate) fn catch(work: &mut dyn FnMut()) -> Result<(), Caught> {
    catch_unwind(AssertUnwindSafe(work))
}

pub(crate) fn message_of(caught: &Caught) -> Option<String> {
    netsplit_sim::panics::message_of(&**caught)
}

pub(crate) fn catch_with_message(work: &mut dyn FnMut()) -> Result<(), String> {
    catch(work).map_err(|caught| message_of(&caught).unwrap_or_default())
}

pub(crate) fn variable(name: &str) -> Option<String> {
    std::env::var(name).ok()
}

/// The operating system seeds a `RandomState`.
pub(crate) fn random() -> u64 {
    RandomState::new().hash_one(0)
}

/// The real time since any fixed moment.
pub(crate) fn now_us() -> u64 {
    static ORIGIN: LazyLock<Instant> = LazyLock::new(Instant::now);
    ORIGIN.elapsed().as_micros() as u64
}

/// Unlike `eprint!`, this is also visible if the test harness captures the output.
pub(crate) fn print(text: &str) {
    _ = std::io::stderr().write_all(text.as_bytes());
}

/// Returns the folder's absolute path, because Cargo runs each package's tests in that package's folder.
pub(crate) fn make_folder(folder: &str) -> Result<String, String> {
    let made = std::fs::create_dir_all(folder).and_then(|()| std::path::absolute(folder));
    made.map(|path| path.components().as_path().display().to_string()).map_err(|why| why.to_string())
}

pub(crate) fn write_file(path: &str, text: &str) -> Result<(), String> {
    std::fs::write(path, text).map_err(|why| why.to_string())
}

/// Runs these seeds on this thread, under a watchdog.
#[track_caller]
pub(crate) fn run_watched(runner: &Runner, seeds: &mut dyn Iterator<Item = u64>, test: Test<'_>) {
    let _watchdog = watch_this_thread(runner.name.clone(), Terms::of(&runner.case));
    for seed in seeds {
        runner.run_seed(seed, test);
    }
}
