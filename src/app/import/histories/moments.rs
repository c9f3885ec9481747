//! The line and time of each *moment*: an operation's invocation or response.

use super::Finding;
use super::faults::{NemesisRecord, faults};
use super::guess::{Alternative, Guess};
use super::number::whole_number;
use netsplit_base::sorted;
use netsplit_judge::{FaultRecord, Labels, Operation};

const SECOND_NS: u64 = 1_000_000_000;
/// The stamp of a moment that has none.
const MISSING: u64 = u64::MAX;

/// What a record says about its place in the history, as written.
#[derive(Clone, Copy)]
pub(super) struct Stamp<'a> {
    pub(super) time: Option<&'a str>,
    /// Its number, which counts only in a file without times.
    pub(super) index: Option<&'a str>,
}

#[derive(Debug, Default)]
pub(super) struct Moments {
    lines: Vec<u32>,
    /// By moment, its time in nanoseconds, or its index in a file without times, or [`MISSING`].
    stamps: Vec<u64>,
    /// The number of moments that have a time.
    timed: usize,
    /// True once a timestamp had a fraction; all numeric timestamps are then read as seconds.
    seconds: bool,
    /// The latest time that could not be read, and the first line on which such a time seems to decrease.
    unreadable: (String, Option<u32>),
    /// Another order that the file allows.
    other_order: Option<OtherOrder>,
    pub(super) nemesis: Vec<NemesisRecord>,
    /// See [`Labels::indefinite_errors`].
    pub(super) errors: Vec<(u32, String)>,
}

#[derive(Debug)]
struct OtherOrder {
    finding: Finding,
    /// By moment, the key that sorts it into that order. Equal keys keep the present order.
    keys: Vec<u64>,
    alternative: fn(Vec<u32>) -> Alternative,
}

impl Moments {
    /// Adds a moment and returns its number.
    pub(super) fn push(&mut self, line: u32, Stamp { time, index }: Stamp<'_>) -> u32 {
        let time_ns = time.and_then(|time| self.nanoseconds(time));
        if time_ns.is_some() {
            if self.timed == 0 {
                self.stamps.fill(MISSING);
            }
            self.timed += 1;
        } else if let Some(time) = time.filter(|time| *time != "-1") {
            let (latest, decrease) = &mut self.unreadable;
            if (time.len(), time) < (latest.len(), latest.as_str()) {
                decrease.get_or_insert(line);
            }
            time.clone_into(latest);
        }
        let index = index.filter(|_| self.timed == 0).and_then(|index| index.parse().ok());
        self.stamps.push(time_ns.or(index).unwrap_or(MISSING));
        self.lines.push(line);
        self.lines.len() as u32 - 1
    }

    /// The place of a record that follows the moments so far.
    pub(super) fn place(&mut self, line: u32, time: Option<&str>) -> FaultRecord {
        FaultRecord { next_moment: self.lines.len() as u32, line, time_ns: time.and_then(|time| self.nanoseconds(time)) }
    }

    pub(super) fn are_timed(&self) -> bool {
        self.timed == self.lines.len()
    }

    pub(super) fn line(&self, moment: u32) -> u32 {
        self.lines[moment as usize]
    }

    /// A moment's time, if all are timed. The end of an open operation comes last.
    pub(super) fn time_ns(&self, moment: u32) -> u64 {
        self.stamps.get(moment as usize).copied().unwrap_or(MISSING)
    }

    fn nanoseconds(&mut self, time: &str) -> Option<u64> {
        if let Some(whole) = whole_number(time) {
            return u64::try_from(whole).ok()?.checked_mul(if self.seconds { SECOND_NS } else { 1 });
        }
        let Ok(seconds) = time.parse::<f64>() else { return date_ns(time).or_else(|| date_ns(&format!("1970-01-01 {time}"))) };
        let time = seconds * SECOND_NS as f64;
        if !std::mem::replace(&mut self.seconds, true) {
            for earlier in self.stamps.iter_mut().filter(|stamp| **stamp != MISSING) {
                *earlier = earlier.checked_mul(SECOND_NS)?;
            }
            for record in &mut self.nemesis {
                record.place.time_ns = record.place.time_ns.and_then(|earlier| earlier.checked_mul(SECOND_NS));
            }
        }
        (0.0..u64::MAX as f64).contains(&time).then_some(time.round() as u64)
    }

    /// Keeps the order of the stamps, if it differs from that of the lines. `operations` are pairs of call and answer.
    pub(super) fn compare_with_stamps(&mut self, operations: &mut dyn Iterator<Item = (u32, u32)>) {
        let mut previous = 0;
        let is_decrease = |stamp: &u64| *stamp != MISSING && std::mem::replace(&mut previous, *stamp) > *stamp;
        let Some(first) = self.stamps.iter().position(is_decrease) else { return };
        // A moment without a stamp stays behind its predecessor, and no answer comes before its call.
        let mut keys = self.stamps.clone();
        let mut previous = 0;
        for key in &mut keys {
            previous = if *key == MISSING { previous } else { *key };
            *key = previous;
        }
        for (call, answer) in operations.filter(|(_, answer)| *answer != Operation::OPEN) {
            let (call, answer) = (call as usize, answer as usize);
            if self.stamps[call] == MISSING {
                keys[call] = keys[call].min(keys[answer]);
            }
            keys[answer] = keys[answer].max(keys[call]);
        }
        let code = if self.timed == 0 { "history-index-back" } else { "history-time-back" };
        let finding = Finding::notice(code, &[]).at(self.lines[first], 0);
        self.other_order = Some(OtherOrder { finding, keys, alternative: Alternative::Times });
    }

    /// Keeps a stricter order of moments with equal times, given as the moments in that order.
    pub(super) fn allow_ties(&mut self, line: u32, order: &[u32]) {
        let mut keys = vec![0; self.lines.len()];
        for (moment, key) in order.iter().zip(0..) {
            keys[*moment as usize] = key;
        }
        let finding = Finding::notice("history-same-time", &[]).at(line, 0);
        self.other_order = Some(OtherOrder { finding, keys, alternative: Alternative::Ties });
    }

    /// Renumbers the moments in order of rank. The sort is stable.
    pub(super) fn renumber<Rank: Ord + Copy>(&mut self, mut ranked: Vec<(Rank, &mut u32)>) {
        ranked.retain(|(_, moment)| **moment != Operation::OPEN);
        sorted::sort_by_key(&mut ranked, |(rank, _)| *rank);
        let mut old = Vec::with_capacity(ranked.len());
        for (_, moment) in ranked {
            old.push(std::mem::replace(moment, old.len() as u32));
        }
        self.take_from(&old);
    }

    /// Gives each new moment the data of an old one.
    fn take_from(&mut self, old: &[u32]) {
        let pick = |numbers: &[u64]| old.iter().map(|moment| numbers[*moment as usize]).collect();
        self.timed = if self.are_timed() { old.len() } else { 0 };
        self.lines = old.iter().map(|moment| self.line(*moment)).collect();
        self.stamps = pick(&self.stamps);
        if let Some(other) = &mut self.other_order {
            other.keys = pick(&other.keys);
        }
        for record in &mut self.nemesis {
            record.place.next_moment = old.partition_point(|moment| *moment < record.place.next_moment) as u32;
        }
        let errors = std::mem::take(&mut self.errors);
        for (moment, new) in old.iter().zip(0..) {
            if let Ok(at) = errors.binary_search_by_key(moment, |(answer, _)| *answer) {
                self.errors.push((new, errors[at].1.clone()));
            }
        }
    }

    /// The labels that the moments give. Adds what is open about their order to `guesses`.
    pub(super) fn finish(mut self, guesses: &mut Vec<Guess>) -> Labels {
        if let Some(line) = self.unreadable.1 {
            let finding = Finding::notice("history-time-unreadable", &[]).at(line, 0);
            guesses.push(Guess { finding, alternative: Alternative::Unchecked });
        }
        if let Some(OtherOrder { finding, keys, alternative }) = self.other_order.take() {
            guesses.insert(0, Guess { finding, alternative: alternative(ranks(&keys)) });
        }
        let times_ns = if self.are_timed() { self.stamps } else { Vec::new() };
        place_by_time(&mut self.nemesis, &times_ns);
        let faults = faults(&self.nemesis);
        Labels { times_ns, lines: self.lines, faults, indefinite_errors: self.errors, ..Labels::default() }
    }
}

/// Each key's place among the sorted keys. Equal keys keep their order.
fn ranks(keys: &[u64]) -> Vec<u32> {
    let mut packed: Vec<u128> = keys.iter().zip(0..).map(|(key, at)| u128::from(*key) << 32 | at).collect();
    sorted::sort_pairs(&mut packed);
    let mut ranks = vec![0; keys.len()];
    for (pair, rank) in packed.into_iter().zip(0..) {
        ranks[pair as u32 as usize] = rank;
    }
    ranks
}

/// Moves each record whose time does not fit between its neighbors, as in a log of the nemesis that was appended to the history.
fn place_by_time(records: &mut [NemesisRecord], times_ns: &[u64]) {
    for NemesisRecord { place, .. } in records {
        place.time_ns = place.time_ns.filter(|_| !times_ns.is_empty());
        let Some(time) = place.time_ns else { continue };
        let (before, after) = times_ns.split_at(place.next_moment as usize);
        if before.last().is_some_and(|earlier| *earlier > time) || after.first().is_some_and(|later| *later < time) {
            place.next_moment = times_ns.partition_point(|other| *other < time) as u32;
        }
    }
}

/// The time in the prefix of a log line, with its date if that stands before it: `2024-01-31 12:00:00,5`.
pub(super) fn time_in_prefix(prefix: &str) -> Option<&str> {
    let fits = |bytes: &[u8], pattern: &[u8]| {
        bytes
            .iter()
            .zip(pattern)
            .all(|(byte, wanted)| if *wanted == b'0' { byte.is_ascii_digit() } else { b":-/".contains(byte) })
    };
    let bytes = prefix.as_bytes();
    let clock = bytes.windows(8).position(|part| part[2] == b':' && fits(part, b"00:00:00"))?;
    let start = clock.checked_sub(11).filter(|date| fits(&bytes[*date..], b"0000-00-00")).unwrap_or(clock);
    let rest = bytes[clock..].iter().position(|byte| !byte.is_ascii_digit() && !b":.,+-".contains(byte));
    Some(prefix[start..rest.map_or(bytes.len(), |length| clock + length)].trim_end_matches([':', '.', ',', '-']))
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
