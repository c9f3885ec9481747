//! `netsplit test`: runs a program that speaks Maelstrom's protocol as the nodes of a cluster, and judges it.
//!
//! `live` connects the processes to the library's driver in real time, and `unix` makes sure that they end. `simulated` proves that
//! wrong programs fail.

mod arguments;
mod clock;
mod diagnosis;
mod flood;
mod lag;
mod live;
mod log;
mod nemesis;
mod nodes;
#[cfg_attr(unix, path = "unix.rs")]
#[cfg_attr(not(unix), path = "windows.rs")]
mod os;
mod plan;
mod process;
mod program;
mod progress;
pub(super) mod recording;
pub(super) mod replies;
mod report;
mod save;
#[cfg(test)]
mod simulated;

pub(super) use arguments::Arguments;
pub(super) use save::tested_levels;

use super::{Done, Failure, json_line, warn};
use netsplit_contract::verdict::Status;
use netsplit_json::json;
use netsplit_own::driver::Driver;
use netsplit_scenario::Diagnostic;
use os::Interrupt;
use std::hash::{BuildHasher, RandomState};
use std::io::Write;

pub(super) fn run(arguments: &Arguments, out: &mut impl Write) -> Done {
    let arguments = &arguments.clone().normalized()?;
    program::check(&arguments.bin)?;
    let first_seed = arguments.seed.unwrap_or_else(|| RandomState::new().hash_one(()) % 1_000_000);
    let interrupt = Interrupt::catch()?;
    let done = (0..arguments.test_count).try_for_each(|n| test(arguments, first_seed.wrapping_add(n.into()), &interrupt, out));
    interrupt.deliver();
    done
}

fn test(arguments: &Arguments, seed: u64, interrupt: &Interrupt, out: &mut impl Write) -> Done {
    let mut driver = Driver::open(&plan::plan(arguments, seed)?)?;
    driver.set_init_timeout(arguments.init_timeout_us);
    let folder = arguments.save.as_deref().map(save::prepare).transpose()?;
    let ending = live::run(arguments, &mut driver, interrupt)?;
    driver.set_overload(ending.lag.overload(arguments.recovery_us));
    // The result comes first, because saving takes time.
    let done = match &ending.failure {
        Some(failure) => print_failure(arguments, seed, failure, out),
        None => print_verdict(arguments, seed, &driver, &ending, out),
    };
    // A program that never started leaves the previous test's files alone.
    if let Some(folder) = folder.filter(|_| ending.nodes.iter().any(|node| !node.last_input.is_empty())) {
        save::save(arguments, folder, driver, ending.nodes)?;
    }
    done
}

fn print_failure(arguments: &Arguments, seed: u64, failure: &Diagnostic, out: &mut impl Write) -> Done {
    warn(failure);
    if arguments.json {
        let row = json!({ "seed": seed, "message": failure.message, "hint": failure.hint });
        let _ = json_line(out, "diagnosis", &row).and_then(|()| out.flush());
    }
    Err(Failure::Unusable(Vec::new()))
}

fn print_verdict(arguments: &Arguments, seed: u64, driver: &Driver, ending: &live::Ending, out: &mut impl Write) -> Done {
    let live::Ending { lag, stopped, .. } = *ending;
    let notices = &notices(arguments, driver, lag);
    let context =
        report::Context { seed, notices, saved: arguments.save.as_deref(), json: arguments.json, lag_us: lag.runner_us, stopped };
    let mut text = Vec::new();
    let status = report::print(driver.run(), &context, &mut text)?;
    out.write_all(&text)?;
    out.flush()?;
    match status {
        Status::Holds => Ok(()),
        Status::Violated => Err(Failure::Failed),
        Status::Unknown => Err(Failure::Undecided),
    }
}

/// The ways in which the test differed from what the flags asked for.
fn notices(arguments: &Arguments, driver: &Driver, lag: lag::Lag) -> Vec<String> {
    let mut notices = Vec::from_iter(lag.notice("latencies may be too high"));
    if lag.overload(arguments.recovery_us).is_some() {
        notices.push("The test was overloaded. Lower --rate or --node-count.".to_owned());
    }
    let (sent, planned) = (driver.run().operation_count(), (arguments.rate * arguments.time_limit_us as f64 / 1e6) as usize);
    if planned >= 100 && sent < planned * 3 / 4 && driver.run().now_us() >= arguments.time_limit_us {
        notices
            .push(format!("Clients wait for each reply, and sent only {sent} of about {planned} requests. See --concurrency."));
    }
    if arguments.node_count == 1 && arguments.nemesis.contains(&nemesis::Kind::Partition) {
        notices.push("A single node cannot be partitioned.".to_owned());
    }
    if arguments.nodes.is_some() {
        notices.push("The nodes are numbered from n0, whatever their names in --nodes.".to_owned());
    }
    notices
}
