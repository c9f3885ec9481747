//! What clients get at the cursor, and the outages of a playground or a made lesson, in words.

use crate::run::OpenRun;
use netsplit_base::RunSide;
use netsplit_base::sorted::sort_few;
use netsplit_contract::pair::part;
use netsplit_shared_views::rows::RowContext;
use netsplit_timeline::outages::{ServiceChange, lasting};
use netsplit_timeline::player::Player;
use netsplit_toolkit as toolkit;
use netsplit_toolkit::service::{Phrase, Service, ServiceState};
use netsplit_words::{self as words, Lang, Names};
use serde::Serialize;

/// The most outages that one call returns. A time bar has no room for more.
const OUTAGES_MAX: usize = 300;

/// The most outages of a run that a lesson's ending names.
const NAMED_MAX: usize = 4;

/// Says whether clients are served at the cursor, and lists the outages of the current branch.
#[derive(Clone, Copy)]
pub struct Availability<'a> {
    run: &'a OpenRun,
}

/// What the clients of one run get at the cursor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Service"))]
#[non_exhaustive]
pub struct ServiceRow {
    /// Whether the service works.
    pub state: ServiceState,
    /// One line that stands alone. In a pair, it starts with the run's name.
    pub headline: String,
    /// The cause, in full sentences.
    pub reason: String,
    /// Whether this is an outage of a system that has users.
    pub harm: bool,
}

/// A period in which the service is `partial` or `down`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Outage"))]
#[non_exhaustive]
pub struct OutageRow {
    /// Virtual time of the start.
    pub from_us: u64,
    /// Virtual time of the end; `None` if the outage lasts at the end of the branch.
    pub to_us: Option<u64>,
    /// The state throughout the period.
    pub state: ServiceState,
    /// Whether the system has users.
    pub harm: bool,
    /// Alternative labels with the outage's length, longest first.
    pub labels: Vec<String>,
}

impl<'a> Availability<'a> {
    pub fn of(run: &'a OpenRun) -> Availability<'a> {
        Availability { run }
    }

    /// What the clients of a run get at the cursor; `None` for a system that is not built in.
    pub fn service(&self, which: RunSide) -> Option<ServiceRow> {
        let RowContext { lang, names } = self.run.context_of(which);
        let mut service = toolkit::service_at(self.run.session().part(which), self.run.session().cursor().moment.at_us)?;
        if service.is_intermittent {
            service.headline = Phrase::new("service.intermittent");
        }
        let row = ServiceRow::of(&service, *lang, names);
        Some(ServiceRow { headline: self.run.labels().with_run_name(which, row.headline), ..row })
    }

    /// The same at any moment, without the run's name. Its headline is that of this very moment, however short that is.
    pub(crate) fn service_in(&self, player: &Player, which: RunSide) -> Option<ServiceRow> {
        let RowContext { lang, names } = self.run.context_of(which);
        let service = toolkit::service_at(part(player.run(), which), player.moment().at_us)?;
        Some(ServiceRow::of(&service, *lang, names))
    }

    /// The latest outages of a run on this branch that overlap these times, oldest first. Only a playground and a made
    /// lesson record them.
    pub fn outages(&self, which: RunSide, from_us: u64, to_us: u64) -> Vec<OutageRow> {
        let cursor = self.run.session().cursor();
        self.outages_as_of(which, from_us, to_us, cursor.end_us.max(cursor.moment.at_us))
    }

    /// The outages between a lesson's start and its end, whatever was played later.
    pub(crate) fn outages_between(&self, which: RunSide, start_us: u64, end_us: u64) -> Vec<OutageRow> {
        self.outages_as_of(which, start_us, end_us.saturating_sub(1), end_us)
    }

    /// Names the longest of those outages in a run, in order, and counts the others.
    pub(crate) fn outage_sentences(&self, which: RunSide, start_us: u64, end_us: u64) -> Vec<String> {
        let mut outages = self.outages_between(which, start_us, end_us);
        sort_few(&mut outages, |a, b| a.length_us(end_us) > b.length_us(end_us));
        let others = outages.len().saturating_sub(NAMED_MAX);
        outages.truncate(NAMED_MAX);
        sort_few(&mut outages, |a, b| a.from_us < b.from_us);
        let mut sentences = Vec::new();
        for outage in &outages {
            let at = words::time(self.run.lang(), outage.from_us);
            sentences.push(words::format_sentence(self.run.lang(), "made.outage", &[("outage", &outage.labels[0]), ("at", &at)]));
        }
        if others > 0 {
            sentences.push(words::format(self.run.lang(), "made.more-outages", &[("n", &others.to_string())]));
        }
        sentences
    }

    fn outages_as_of(&self, which: RunSide, from_us: u64, to_us: u64, end_us: u64) -> Vec<OutageRow> {
        // A run that waits at its start has kept nobody waiting.
        if end_us == 0 {
            return Vec::new();
        }
        let changes = lasting(self.run.session().log().service_changes(which));
        let begun = changes.partition_point(|change| change.at_us <= to_us.min(end_us));
        let mut outages = Vec::new();
        for (n, change) in changes[..begun].iter().enumerate().rev() {
            let until_us = changes.get(n + 1).map(|next| next.at_us).filter(|at_us| *at_us <= end_us);
            if outages.len() == OUTAGES_MAX || until_us.is_some_and(|until_us| until_us <= from_us) {
                break;
            }
            if change.state.is_outage() {
                outages.push(self.outage_row(which, change, until_us, end_us));
            }
        }
        outages.reverse();
        outages
    }

    fn outage_row(&self, which: RunSide, start: &ServiceChange, to_us: Option<u64>, end_us: u64) -> OutageRow {
        let RowContext { lang, names } = self.run.context_of(which);
        let length_us = to_us.unwrap_or(end_us) - start.at_us;
        let label = self.run.labels().with_run_name(which, outage_phrase(*lang, names, start.label, length_us, to_us.is_none()));
        let labels = vec![label, words::duration(*lang, length_us)];
        OutageRow { from_us: start.at_us, to_us, state: start.state, harm: start.has_users, labels }
    }
}

impl ServiceRow {
    pub(crate) fn of(service: &Service, lang: Lang, names: &Names) -> ServiceRow {
        let sentences: Vec<String> = service.reason.iter().map(|sentence| sentence.text(lang, names)).collect();
        ServiceRow {
            state: service.state,
            headline: service.headline.text(lang, names),
            reason: sentences.join(" "),
            harm: service.has_users && service.state.is_outage(),
        }
    }

    /// The card in sentences.
    pub fn text(&self) -> String {
        format!("{}. {}", self.headline, self.reason)
    }
}

impl OutageRow {
    /// Its length in a run that ends at this time.
    pub(crate) fn length_us(&self, end_us: u64) -> u64 {
        self.to_us.unwrap_or(end_us) - self.from_us
    }
}

/// Such as `no writes for 1.2 s`. `label` is a [`Service::label`].
pub(crate) fn outage_phrase(lang: Lang, names: &Names, label: &str, length_us: u64, lasts: bool) -> String {
    let what = words::format(lang, &words::own_key(names.system, label), &[]);
    let key = if lasts { "service.outage.lasting" } else { "service.outage.ended" };
    words::format(lang, key, &[("what", &what), ("time", &words::duration(lang, length_us))])
}
