//! The figures and findings of a run with one seed.

use crate::run::measured;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{self, FieldValue};
use netsplit_contract::run::Run;
use netsplit_lab::narration;
use netsplit_lab::status::Status;
use netsplit_words::{self as words, Lang};
use std::collections::BTreeMap;

const OUTCOMES: [&str; 4] = ["ok", "fail", "unknown", "pending"];
/// The most clients whose durations get rows of their own.
const CLIENTS_MAX: u16 = 8;

pub(super) struct Sample {
    pub(super) figures: Vec<Figure>,
    pub(super) findings: Vec<Finding>,
    pub(super) is_violated: bool,
}

pub(super) struct Figure {
    pub(super) kind: Kind,
    pub(super) name: String,
    pub(super) value: f64,
}

/// The kinds of figures, in the order of the table. The most important come last, next to the outcome.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    /// A run that lacks it counts as zero.
    Count,
    /// A run that lacks it does not count.
    Duration,
    Outage,
}

/// Something that happened in a run.
pub(super) struct Finding {
    pub(super) label: &'static str,
    /// Findings with the same label and subject are counted together.
    pub(super) subject: String,
    pub(super) text: String,
}

impl Sample {
    pub(super) fn of(run: &dyn Run, status: Option<&Status>, skips: &[String], lang: Lang) -> Sample {
        let mut sample = Sample { figures: Vec::new(), findings: Vec::new(), is_violated: run.violation_count() > 0 };
        sample.add_times(run);
        sample.add_requests(run);
        sample.add_fields(run, lang);
        sample.add_verdicts(run, lang);
        if let Some(status) = status {
            sample.add_outages(status);
        }
        for text in skips {
            sample.add_finding("skipped", text);
        }
        sample
    }

    pub(super) fn by_name(&self) -> BTreeMap<&str, f64> {
        self.figures.iter().map(|figure| (figure.name.as_str(), figure.value)).collect()
    }

    fn add_figure(&mut self, kind: Kind, name: &str, value: f64) {
        self.figures.push(Figure { kind, name: name.to_owned(), value });
    }

    fn add_finding(&mut self, label: &'static str, text: &str) {
        self.findings.push(Finding { label, subject: text.to_owned(), text: text.to_owned() });
    }

    fn add_times(&mut self, run: &dyn Run) {
        let mut last_us = 0;
        let mut slowest_us = None;
        for operation in (0..).map_while(|n| run.returned(n)) {
            last_us = operation.returned_us.unwrap_or(last_us);
            if operation.outcome == "ok" {
                slowest_us = slowest_us.max(Some(last_us - operation.invoked_us));
            }
        }
        self.add_figure(Kind::Count, "ms until the last operation returned", ms(last_us));
        if let Some(slowest_us) = slowest_us {
            self.add_figure(Kind::Duration, "ms for the slowest successful operation", ms(slowest_us));
        }
    }

    fn add_requests(&mut self, run: &dyn Run) {
        // A command gets no reply, so the history does not say whether it arrived.
        let has_commands = run.returned(0).is_some_and(|first| first.response.as_deref() == Some("sent"));
        for outcome in OUTCOMES {
            let name = if has_commands && outcome == "ok" { "commands sent".to_owned() } else { format!("operations {outcome}") };
            self.add_figure(Kind::Count, &name, run.operations_with(outcome) as f64);
        }
        let clients = (run.cluster().servers..run.cluster().nodes() as u16).map(NodeId);
        let traffic = Vec::from_iter(clients.filter_map(|client| narration::traffic(run, client)));
        self.add_figure(Kind::Count, "users' requests", traffic.iter().map(|[all, _]| *all as f64).sum());
        self.add_figure(Kind::Count, "users' requests failed", traffic.iter().map(|[_, failed]| *failed as f64).sum());
    }

    fn add_fields(&mut self, run: &dyn Run, lang: Lang) {
        for node in run.nodes().into_iter().filter(|node| !node.client || run.cluster().clients <= CLIENTS_MAX) {
            let first = self.figures.len();
            for field in &node.fields {
                let (kind, unit, value) = match field.value {
                    FieldValue::Int(value) if !node.client => (Kind::Count, "", value as f64),
                    FieldValue::DurationUs(us) => (Kind::Duration, " (ms)", ms(us)),
                    _ => continue,
                };
                let name = format!("{}: {}{unit}", words::node_name(lang, node.id, run.naming()), words::word(lang, field.key));
                if self.figures[first..].iter().all(|known| known.name != name) {
                    self.add_figure(kind, &name, value);
                }
            }
        }
    }

    fn add_outages(&mut self, status: &Status) {
        let down_us = status.outages.iter().map(|outage| outage.down_us).sum();
        let longest_us = status.longest().map_or(0, |outage| outage.length_us);
        self.add_figure(Kind::Outage, "outages", status.outages.len() as f64);
        self.add_figure(Kind::Outage, "ms of full outage", ms(down_us));
        self.add_figure(Kind::Outage, "ms of partial outage", ms(status.total_us() - down_us));
        self.add_figure(Kind::Outage, "ms of the longest outage", ms(longest_us));
        let Some(last) = status.outages.last() else { return };
        self.add_finding("outage", "There was an outage.");
        if last.to_us.is_none() {
            self.add_finding("outage", "An outage lasts until the end, so the figures count only a part of it.");
            // The card's numbers differ from seed to seed.
            let subject = status.text().replace(|letter: char| !letter.is_alphabetic(), "");
            self.findings.push(Finding { label: "status", subject, text: status.text() });
        }
    }

    fn add_verdicts(&mut self, run: &dyn Run, lang: Lang) {
        for (outcome, text) in [("fail", "An operation failed."), ("unknown", "An operation has an unknown outcome.")] {
            if run.results_with(outcome) > 0 {
                self.add_finding("requests", text);
            }
        }
        for verdict in run.verdicts().iter().filter(|verdict| verdict.status != inspect::Status::Holds) {
            self.add_finding(verdict.status.name(), words::property_name(lang, verdict.property));
        }
        for row in measured::informative(run, lang).iter().filter(|row| row.status == "violated") {
            self.add_finding("measured", &row.verdict);
        }
    }
}

fn ms(us: u64) -> f64 {
    us as f64 / 1_000.0
}
