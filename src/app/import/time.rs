//! Parses the time stamps of logs into microseconds. Dates such as 01/02/2024 are ambiguous and are not read.

const SECOND_US: u64 = 1_000_000;
const DAY_US: u64 = 86_400 * SECOND_US;
/// Syslog's dates have no year. They are put into 1972, which has a February 29.
const NO_YEAR: u64 = 1972;
const NO_YEAR_US: std::ops::Range<u64> = 730 * DAY_US..1_096 * DAY_US;
const MONTHS: [&str; 12] = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/// The unit of a numeric time stamp.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Unit {
    pub(super) name: &'static str,
    /// The unit is 10^`power` microseconds.
    power: i32,
}

impl Unit {
    pub(super) const S: Unit = Unit { name: "s", power: 6 };
    pub(super) const MS: Unit = Unit { name: "ms", power: 3 };
    pub(super) const US: Unit = Unit { name: "µs", power: 0 };
    pub(super) const NS: Unit = Unit { name: "ns", power: -3 };
    /// The unit suffixes of names such as `time_ms`. The empty suffix is tried before `s`, so that `ts` is not read as seconds.
    pub(super) const SUFFIXES: [(&'static str, Option<Unit>); 5] =
        [("us", Some(Unit::US)), ("ns", Some(Unit::NS)), ("ms", Some(Unit::MS)), ("", None), ("s", Some(Unit::S))];

    /// The unit in which a number is a Unix time between 2001 and 2096.
    pub(super) fn of_unix(number: &str) -> Option<Unit> {
        let recent = |us: u64| (1_000_000_000..4_000_000_000).contains(&(us / SECOND_US));
        [Unit::S, Unit::MS, Unit::US, Unit::NS].into_iter().find(|unit| unit.read(number).is_some_and(recent))
    }

    /// Parses a number in this unit into microseconds, rounded down.
    pub(super) fn read(self, number: &str) -> Option<u64> {
        scaled(number, self.power).map(|(us, _)| us)
    }
}

/// Multiplies a decimal by 10^`power`. Returns the product, rounded down, and whether it is exact. A float would lose digits.
pub(super) fn scaled(number: &str, power: i32) -> Option<(u64, bool)> {
    let (mantissa, exponent) = number.split_once(['e', 'E']).unwrap_or((number, "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let mut places = whole.len() as i64 + i64::from(power) + i64::from(exponent.parse::<i8>().ok()?);
    let (mut value, mut exact) = (0_u64, true);
    for digit in whole.chars().chain(fraction.chars()) {
        let digit = digit.to_digit(10)?;
        if places > 0 {
            value = value.checked_mul(10)?.checked_add(digit.into())?;
            places -= 1;
        } else {
            exact &= digit == 0;
        }
    }
    let value = value.checked_mul(10_u64.checked_pow(places.max(0) as u32)?)?;
    (!whole.is_empty()).then_some((value, exact))
}

/// Parses the timestamp that starts a line: a date and time, a time of day, or a Unix time, optionally in square brackets.
/// Returns microseconds (since midnight for a time of day, otherwise since 1970) and the length in bytes.
pub(super) fn leading(line: &str) -> Option<(u64, usize)> {
    let mut start = Rest(line.trim_start());
    let bracket = start.skip("[").is_some();
    let (us, mut rest) = [Rest::date_time, Rest::time_of_day, Rest::unix, Rest::syslog].into_iter().find_map(|read| {
        let mut rest = start;
        Some((read(&mut rest)?, rest))
    })?;
    if bracket {
        rest.skip("]")?;
    }
    (bracket || !rest.0.starts_with(char::is_alphanumeric)).then_some((us, line.len() - rest.0.len()))
}

/// Parses a text that is exactly one timestamp into microseconds.
pub(super) fn whole(text: &str) -> Option<u64> {
    leading(text).filter(|(_, length)| *length == text.trim_end().len()).map(|(us, _)| us)
}

/// Whether a parsed time falls in the placeholder year for dates without a year.
pub(super) fn lacks_year(us: u64) -> bool {
    NO_YEAR_US.contains(&us)
}

/// Handles rollover: of times of day at midnight, and of dates without a year at New Year.
#[derive(Debug, Default)]
pub(super) struct Days {
    previous_us: u64,
    previous_date_us: Option<u64>,
}

impl Days {
    /// Moves a time of day to the day, or a date without a year to the year, that puts it closest to the previous timestamp.
    pub(super) fn place(&mut self, us: u64) -> u64 {
        if lacks_year(us) {
            let (year, previous) = (NO_YEAR_US.end - NO_YEAR_US.start, self.previous_date_us.unwrap_or(us));
            let closest = [us, us + year, us - year].into_iter().min_by_key(|us| us.abs_diff(previous));
            return *self.previous_date_us.insert(closest.unwrap_or(us));
        }
        if us >= DAY_US {
            return us;
        }
        self.previous_us = us + (self.previous_us + DAY_US / 2).saturating_sub(us) / DAY_US * DAY_US;
        self.previous_us
    }
}

/// The unparsed rest of a timestamp.
#[derive(Clone, Copy)]
struct Rest<'a>(&'a str);

impl<'a> Rest<'a> {
    /// Skips one of these characters.
    fn skip(&mut self, signs: &str) -> Option<()> {
        self.0 = self.0.strip_prefix(|sign| signs.contains(sign))?;
        Some(())
    }

    fn digits(&mut self, most: usize) -> &'a str {
        let (digits, rest) = self.0.split_at(self.0.bytes().take(most).take_while(u8::is_ascii_digit).count());
        self.0 = rest;
        digits
    }

    fn number(&mut self, range: std::ops::RangeInclusive<u64>) -> Option<u64> {
        self.digits(range.end().ilog10() as usize + 1).parse().ok().filter(|number| range.contains(number))
    }

    /// Reads an optional part, and consumes nothing if it is absent.
    fn optional<T>(&mut self, read: impl FnOnce(&mut Self) -> Option<T>) -> Option<T> {
        let mut rest = *self;
        read(&mut rest).inspect(|_| *self = rest)
    }

    /// Skips a space and a word.
    fn word(&mut self, word: &str) -> Option<()> {
        let (found, rest) = self.0.strip_prefix(' ')?.split_at_checked(word.len())?;
        (found.eq_ignore_ascii_case(word) && !rest.starts_with(char::is_alphanumeric)).then(|| self.0 = rest)
    }

    fn unix(&mut self) -> Option<u64> {
        let (number, rest) = self.0.split_at(self.0.bytes().take_while(|byte| matches!(byte, b'0'..=b'9' | b'.')).count());
        self.0 = rest;
        Unit::of_unix(number)?.read(number)
    }

    fn time_of_day(&mut self) -> Option<u64> {
        let mut hour = self.number(0..=23)?;
        self.skip(":")?;
        let minute = self.number(0..=59)?;
        self.skip(":")?;
        let second = self.number(0..=60)?;
        let fraction = self.optional(|rest| {
            rest.skip(".,")?;
            let digits = rest.digits(18);
            Some(scaled(digits, 6 - digits.len() as i32)?.0)
        });
        if let Some(from) = self.word("AM").map(|()| 0).or_else(|| self.word("PM").map(|()| 12)) {
            hour = hour % 12 + from;
        }
        Some(((hour * 60 + minute) * 60 + second) * SECOND_US + fraction.unwrap_or(0))
    }

    fn date_time(&mut self) -> Option<u64> {
        let year = self.number(1970..=9999)?;
        self.skip("-/.")?;
        let month = self.number(1..=12)? as usize - 1;
        self.skip("-/.")?;
        self.day_and_time(year, month)
    }

    /// Parses a syslog timestamp such as `Dec 25 11:02:03`. Fails if a year follows, because that is another format.
    fn syslog(&mut self) -> Option<u64> {
        let month = MONTHS.iter().position(|name| self.0.starts_with(name))?;
        self.0 = self.0[3..].strip_prefix(' ')?.trim_start();
        self.day_and_time(NO_YEAR, month).filter(|_| Rest(self.0.trim_start()).number(1970..=2099).is_none())
    }

    /// Reads the day, time and zone that follow a month. `month` counts from 0.
    fn day_and_time(&mut self, year: u64, month: usize) -> Option<u64> {
        let leap_years = |until: u64| until / 4 - until / 100 + until / 400;
        let months = [31, 28 + leap_years(year) - leap_years(year - 1), 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
        let day = months[..month].iter().sum::<u64>() + self.number(1..=months[month])? - 1;
        self.skip("Tt _")?;
        let days = (year - 1970) * 365 + leap_years(year - 1) - leap_years(1969) + day;
        let local = days * DAY_US + self.time_of_day()?;
        let offset = self.optional(Rest::zone_us).unwrap_or(0);
        self.skip("Zz").or_else(|| self.word("UTC"));
        local.checked_add_signed(-offset)
    }

    fn zone_us(&mut self) -> Option<i64> {
        self.skip(" ");
        let sign = if self.0.starts_with('-') { -1 } else { 1 };
        self.skip("+-")?;
        let hours = self.number(0..=14)?;
        self.skip(":");
        Some(sign * ((hours * 60 + self.number(0..=59).unwrap_or(0)) * 60 * SECOND_US) as i64)
    }
}
