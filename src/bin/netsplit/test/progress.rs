//! A line on the terminal that shows how far the test has come. Dropping it erases the line.

use super::Arguments;
use crate::output::counted;
use netsplit_own::driver::Driver;
use netsplit_own::maelstrom::final_reads_us;
use std::io::{self, IsTerminal, Write};

const SECOND: u64 = 1_000_000;

pub(super) struct Progress {
    is_shown: bool,
    time_limit_us: u64,
    line: String,
}

impl Progress {
    pub(super) fn new(arguments: &Arguments) -> Progress {
        let prints_logs = arguments.log_stderr || arguments.log_net_send || arguments.log_net_recv;
        Progress {
            is_shown: io::stderr().is_terminal() && !prints_logs,
            time_limit_us: arguments.time_limit_us,
            line: String::new(),
        }
    }

    pub(super) fn show(&mut self, driver: &Driver, now_us: u64) {
        if self.is_shown {
            self.replace_line(self.status(driver, now_us));
        }
    }

    fn status(&self, driver: &Driver, now_us: u64) -> String {
        let Some(ready_us) = driver.ready_us() else { return "waiting for the nodes to start".to_owned() };
        let (run, elapsed_us) = (driver.run(), now_us.saturating_sub(ready_us));
        let phase = match final_reads_us(run) {
            _ if elapsed_us < self.time_limit_us => {
                format!("{} of {} s", elapsed_us / SECOND, self.time_limit_us.div_ceil(SECOND))
            }
            Some(at_us) if at_us > now_us => format!("final reads in {} s", (at_us - now_us).div_ceil(SECOND)),
            _ => "waiting for the last replies".to_owned(),
        };
        let partition = if run.cuts().is_empty() { "" } else { ", partitioned" };
        let violation = if run.violation_count() == 0 { "" } else { ", a check failed" };
        format!("{phase}: {}{partition}{violation}", counted(run.operation_count(), "operation"))
    }

    /// The carriage return bypasses `Escaping`, so the line must have no text from a program.
    fn replace_line(&mut self, line: String) {
        if line != self.line {
            let _ = io::stderr().write_all(format!("\r{line:width$}\r", width = self.line.len()).as_bytes());
            self.line = line;
        }
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        self.replace_line(String::new());
    }
}
