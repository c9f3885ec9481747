//! The line and time of each *moment*: an operation's invocation or response.

use super::number::whole_number;
use netsplit_base::sorted;
use netsplit_judge::Operation;

const SECOND_NS: u64 = 1_000_000_000;

#[derive(Debug, Default)]
pub(super) struct Moments {
    pub(super) lines: Vec<u32>,
    /// The time of each moment in nanoseconds; empty once any moment lacks a usable time.
    pub(super) times_ns: Vec<u64>,
    /// True once a timestamp had a fraction; all numeric timestamps are then read as seconds.
    seconds: bool,
}

impl Moments {
    /// Adds a moment and returns its number.
    pub(super) fn push(&mut self, line: u32, time: Option<&str>) -> u32 {
        match time.filter(|_| self.are_timed()).and_then(|time| self.nanoseconds(time)) {
            Some(time) => self.times_ns.push(time),
            None => self.times_ns.clear(),
        }
        self.lines.push(line);
        self.lines.len() as u32 - 1
    }

    pub(super) fn are_timed(&self) -> bool {
        self.times_ns.len() == self.lines.len()
    }

    pub(super) fn line(&self, moment: u32) -> u32 {
        self.lines[moment as usize]
    }

    fn nanoseconds(&mut self, time: &str) -> Option<u64> {
        if let Some(whole) = whole_number(time) {
            return u64::try_from(whole).ok()?.checked_mul(if self.seconds { SECOND_NS } else { 1 });
        }
        let Ok(seconds) = time.parse::<f64>() else { return date_ns(time) };
        let time = seconds * SECOND_NS as f64;
        if !std::mem::replace(&mut self.seconds, true) {
            for earlier in &mut self.times_ns {
                *earlier = earlier.checked_mul(SECOND_NS)?;
            }
        }
        (0.0..u64::MAX as f64).contains(&time).then_some(time.round() as u64)
    }

    /// Raises each time that is earlier than the previous moment's. Returns the line of the first raised time.
    pub(super) fn make_monotonic(&mut self) -> Option<u32> {
        let (mut latest, mut first) = (0, None);
        for (time, line) in self.times_ns.iter_mut().zip(&self.lines) {
            first = first.or((*time < latest).then_some(*line));
            latest = latest.max(*time);
            *time = latest;
        }
        first
    }

    /// Renumbers the moments in order of rank. The sort is stable.
    pub(super) fn renumber<Rank: Ord + Copy>(&mut self, mut ranked: Vec<(Rank, &mut u32)>) {
        ranked.retain(|(_, moment)| **moment != Operation::OPEN);
        sorted::sort_by_key(&mut ranked, |(rank, _)| *rank);
        self.lines = ranked.iter().map(|(_, moment)| self.line(**moment)).collect();
        self.times_ns = ranked.iter().filter_map(|(_, moment)| self.times_ns.get(**moment as usize).copied()).collect();
        for (new, (_, moment)) in ranked.into_iter().enumerate() {
            *moment = new as u32;
        }
    }
}

/// Nanoseconds since 1970 for `2024-01-31T12:00:00.5+01:00`. Without a zone, the time is UTC.
fn date_ns(text: &str) -> Option<u64> {
    let (date, clock) = text.trim().split_once(['T', 't', ' ', '_'])?;
    let clock = clock.trim_start();
    let (clock, zone) = clock.split_at(clock.find(|sign| !matches!(sign, '0'..='9' | ':' | '.' | ',')).unwrap_or(clock.len()));
    let (clock, fraction) = clock.split_once(['.', ',']).unwrap_or((clock, ""));
    let [year, month @ 1..=12, day @ 1..=31] = fields(date, &['-', '/'], 4)?[..] else { return None };
    let (hour, minute, second) = match fields(clock, &[':'], 2)?[..] {
        [hour @ 0..=23, minute @ 0..=59, second @ 0..=60] => (hour, minute, second),
        // Java leaves out seconds that are zero.
        [hour @ 0..=23, minute @ 0..=59] if fraction.is_empty() => (hour, minute, 0),
        _ => return None,
    };
    let ahead = minutes_ahead(zone)?;
    // Years start in March here, so a leap day comes last.
    let (year, month) = (year - i64::from(month < 3), (month + 9) % 12);
    let days = year * 365 + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day - 719_469;
    let seconds = u64::try_from(((days * 24 + hour) * 60 + minute - ahead) * 60 + second).ok()?;
    seconds.checked_mul(SECOND_NS)?.checked_add(format!("{fraction:0<9.9}").parse().ok()?)
}

/// The numbers between marks. Without a mark, the first number has `first` digits and each other has two.
fn fields(text: &str, marks: &[char], first: usize) -> Option<Vec<i64>> {
    let number = |digits: &str| digits.parse::<u16>().ok().map(i64::from);
    if text.contains(marks) || text.len() <= first {
        return text.split(marks).map(number).collect();
    }
    let mut numbers = vec![number(text.get(..first)?)?];
    for at in (first..text.len()).step_by(2) {
        numbers.push(number(text.get(at..at + 2)?)?);
    }
    Some(numbers)
}

/// Reads `Z`, `UTC`, `+01:00`, `+0100`, `+01` or `GMT+1`. A name such as `CST` is ambiguous, so it needs an offset before it.
fn minutes_ahead(zone: &str) -> Option<i64> {
    let zone = zone.trim_start();
    let zone = ["Z", "z", "UTC", "GMT"].iter().find_map(|utc| zone.strip_prefix(utc)).unwrap_or(zone).trim_start();
    if matches!(zone, "" | "[UTC]" | "[Etc/UTC]") {
        return Some(0);
    }
    // Go and Java write the zone's name after its offset.
    let offset = zone.strip_prefix(['+', '-'])?.split([' ', '[']).next()?;
    let minutes = match fields(offset, &[':'], 2)?[..] {
        [hours @ 0..=23] => hours * 60,
        [hours @ 0..=23, minutes @ 0..=59] | [hours @ 0..=23, minutes @ 0..=59, 0] => hours * 60 + minutes,
        _ => return None,
    };
    Some(if zone.starts_with('-') { -minutes } else { minutes })
}
