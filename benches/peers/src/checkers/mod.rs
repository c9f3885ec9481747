//! Linearizability checkers on the same histories. Each runs in a child process, because a search may never end.

pub mod child;
mod porcupine;
mod register;

use crate::histories::{Case, cases};
use crate::measure::{Measurement, median, report};
use std::ffi::OsStr;
use std::io::Write;
use std::os::unix::process::ExitStatusExt;
use std::process::{Command, Stdio};

const LIMIT_CPU_SECONDS: u32 = 2;
const LIMIT_GB: u32 = 2;
/// The kernel sends one of these at the limit of CPU time.
const SIGKILL: i32 = 9;
const SIGXCPU: i32 = 24;

/// `porcupine_driver` is the program built from `porcupine/`.
pub fn compare(porcupine_driver: Option<&str>) {
    let this = std::env::current_exe().expect("this program has a path");
    for case in cases() {
        let in_child = |checker| measure(&case, this.as_os_str(), &["check", checker, &case.name()], "");
        let name = format!("checkers: {}", case.name());
        let ours = in_child("netsplit");
        for peer in ["stateright", "todc-utils", "porcupine-rs"] {
            report(&name, "ms", &ours, peer, &in_child(peer));
        }
        if let Some(driver) = porcupine_driver {
            report(&name, "ms", &ours, "Porcupine", &measure(&case, driver.as_ref(), &[], &porcupine::input(&case.generate())));
        }
    }
}

/// The median time in milliseconds of a program that prints as [`child::run`] does. Panics at a wrong verdict.
fn measure(case: &Case, program: &OsStr, args: &[&str], input: &str) -> Measurement {
    let limits = format!("ulimit -c 0; ulimit -t {LIMIT_CPU_SECONDS}; ulimit -d {}; exec \"$0\" \"$@\"", LIMIT_GB << 20);
    let mut command = Command::new("sh");
    command.args(["-c", &limits]).arg(program).args(args).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("sh starts");
    child.stdin.take().expect("a pipe").write_all(input.as_bytes()).expect("the checker reads its input");
    let output = child.wait_with_output().expect("the checker ends");
    let errors = String::from_utf8_lossy(&output.stderr);
    if matches!(output.status.signal(), Some(SIGKILL | SIGXCPU)) {
        return Err(format!("over {LIMIT_CPU_SECONDS} s"));
    }
    if ["memory allocation of", "out of memory", "cannot allocate memory"].iter().any(|text| errors.contains(text)) {
        return Err(format!("over {LIMIT_GB} GB"));
    }
    assert!(output.status.success(), "{program:?} {args:?}: {}: {errors}", output.status);

    let mut times_ms = Vec::new();
    for line in String::from_utf8_lossy(&output.stdout).lines() {
        let numbers: Vec<f64> = line.split(' ').map(|number| number.parse().expect("a number")).collect();
        let [seconds, passed, violated] = numbers[..] else { panic!("{program:?} printed {line}") };
        let (right, wrong) = if case.violated { (violated, passed) } else { (passed, violated) };
        assert!(wrong == 0.0, "{program:?} {args:?}: {wrong} wrong verdicts in {}", case.name());
        if right < case.histories as f64 {
            return Err("unknown".to_owned());
        }
        times_ms.push(seconds * 1e3);
    }
    Ok(median(times_ms))
}
