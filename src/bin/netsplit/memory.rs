//! How much memory the process may still take. Only Linux reports it; elsewhere it counts as unlimited.

use std::path::Path;
use std::time::{Duration, Instant};

/// Bytes left under the tightest of the machine's free memory, the control groups, `ulimit -v` and `ulimit -d`.
pub(super) fn available() -> u64 {
    available_in(&|path| std::fs::read_to_string(path).ok())
}

fn available_in(read: &dyn Fn(&Path) -> Option<String>) -> u64 {
    let [machine, limits, status, groups] = ["meminfo", "self/limits", "self/status", "self/cgroup"]
        .map(|file| read(&Path::new("/proc").join(file)).unwrap_or_default());
    let free = number(&machine, "MemAvailable:").map(|kb| (kb + number(&machine, "SwapFree:").unwrap_or(0)) * 1024);
    let ulimit = |limit, used| Some(number(&limits, limit)?.saturating_sub(number(&status, used)? * 1024));
    let own = [free, ulimit("Max address space", "VmSize:"), ulimit("Max data size", "VmData:")];
    own.into_iter().chain(groups.lines().map(|line| left_in_group(line, read))).flatten().min().unwrap_or(u64::MAX)
}

/// Bytes left in the group that a line of `/proc/self/cgroup` names and in its ancestors. Cached files count as free.
fn left_in_group(line: &str, read: &dyn Fn(&Path) -> Option<String>) -> Option<u64> {
    let (controller, group) = line.split_once(':')?.1.split_once(":/")?;
    let (limit, used, caches) = match controller {
        "" => ("memory.max", "memory.current", ["active_file", "inactive_file"]),
        "memory" => ("memory.limit_in_bytes", "memory.usage_in_bytes", ["total_active_file", "total_inactive_file"]),
        _ => return None,
    };
    let left = |group: &Path| {
        let file = |name| read(&Path::new("/sys/fs/cgroup").join(controller).join(group).join(name));
        let (limit, used) = (number(&file(limit)?, "")?, number(&file(used)?, "")?);
        let statistics = file("memory.stat").unwrap_or_default();
        let cached = caches.iter().filter_map(|cache| number(&statistics, cache)).sum();
        Some(limit.saturating_sub(used.saturating_sub(cached)))
    };
    Path::new(group).ancestors().filter_map(left).min()
}

/// The number after a label at the start of a line; `None` for `max` or `unlimited`.
fn number(text: &str, label: &str) -> Option<u64> {
    text.lines().find_map(|line| line.strip_prefix(label))?.split_whitespace().next()?.parse().ok()
}

/// A size such as `48 MB`, rounded down.
pub(super) fn size(bytes: u64) -> String {
    if bytes < 10_000_000 { format!("{} kB", bytes / 1_000) } else { format!("{} MB", bytes / 1_000_000) }
}

/// Stops work of unknown size before an allocation fails.
pub(super) struct Gauge {
    /// Bytes available at the start.
    pub(super) initial: u64,
    measured: Instant,
    low: bool,
}

impl Gauge {
    const INTERVAL: Duration = Duration::from_millis(10);

    pub(super) fn new() -> Gauge {
        Gauge { initial: available(), measured: Instant::now(), low: false }
    }

    /// True once less than a third is left: a vector that doubles needs that reserve.
    pub(super) fn is_low(&mut self) -> bool {
        if !self.low && self.measured.elapsed() >= Gauge::INTERVAL {
            self.low = available() < self.initial / 3;
            self.measured = Instant::now();
        }
        self.low
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tightest_limit_counts() {
        let files = [
            ("/proc/self/cgroup", "4:memory:/old\n0::/a/b\n", u64::MAX),
            ("/proc/meminfo", "MemTotal: 99 kB\nMemAvailable:  8 kB\nSwapFree: 2 kB\n", 10_240),
            ("/sys/fs/cgroup/a/b/memory.max", "max\n", 10_240),
            ("/sys/fs/cgroup/a/memory.max", "9000\n", 10_240),
            ("/sys/fs/cgroup/a/memory.current", "4000\n", 5_000),
            ("/sys/fs/cgroup/a/memory.stat", "inactive_file 700\nactive_file 300\n", 6_000),
            ("/sys/fs/cgroup/memory/memory.limit_in_bytes", "5000\n", 6_000),
            ("/sys/fs/cgroup/memory/memory.usage_in_bytes", "1000\n", 4_000),
            ("/proc/self/status", "VmSize:\t 2 kB\nVmData:\t 1 kB\n", 4_000),
            ("/proc/self/limits", "Max data size  unlimited  unlimited\nMax address space  3048  unlimited\n", 1_000),
        ];
        for (last, (added, _, expected)) in files.iter().enumerate() {
            let read = |path: &Path| files[..=last].iter().find(|file| path == Path::new(file.0)).map(|file| file.1.to_owned());
            assert_eq!(available_in(&read), *expected, "with {added}");
        }
    }
}
