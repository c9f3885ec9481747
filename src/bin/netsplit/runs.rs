//! `netsplit run --runs`: runs one scenario with many seeds, prints the mean results, and counts the outcomes.

use super::Done;
use super::output::counted;
use super::run::measured;
use netsplit::base::{NodeId, RunSide};
use netsplit::contract::inspect::{FieldValue, Status};
use netsplit::contract::pair::part;
use netsplit::contract::run::Run;
use netsplit::lab::narration;
use netsplit::scenario::Compiled;
use netsplit::scenario::verify::with_steps;
use netsplit::sim::plan::Plan;
use netsplit::sim::trace::NoTrace;
use netsplit::timeline::player::{Player, Stepped};
use netsplit::view::skipped::{self, Extent};
use netsplit::words::{self, Lang};
use std::io::{self, Write};

const OUTCOMES: [&str; 4] = ["ok", "fail", "unknown", "pending"];
/// The labels of the counted lines, in their order. The most important come last.
const LABELS: [&str; 5] = ["skipped", "requests", "measured", "unknown", "violated"];

/// The runs to play.
pub(super) struct Series {
    pub(super) count: u32,
    pub(super) end_us: u64,
    pub(super) performs_steps: bool,
    pub(super) only: Option<RunSide>,
    pub(super) lang: Lang,
}

/// Something that happened in some of the runs.
struct Finding {
    label: &'static str,
    text: String,
    runs: u32,
    first_seed: u64,
}

/// The results of all seeds, for one run of a pair or the only one.
#[derive(Default)]
struct Table {
    /// The name of each quantity, and its value in each run that has it.
    figures: Vec<(String, Vec<f64>)>,
    findings: Vec<Finding>,
    failing_seeds: Vec<u64>,
}

pub(super) fn run(mut scenario: Compiled, series: &Series, out: &mut impl Write) -> Done {
    let first = scenario.plan.seed;
    let actions: usize = scenario.lesson.steps.iter().map(|step| step.action_count()).sum();
    let sides = series.only.map_or(scenario.plan.runs().to_vec(), |which| vec![which]);
    let mut tables = [Table::default(), Table::default()];
    for n in 0..series.count {
        let seed = first.wrapping_add(n.into());
        scenario.plan.seed = seed;
        let plan = if series.performs_steps { with_steps(&scenario)? } else { scenario.plan.clone() };
        let mut player = Player::new(netsplit::systems::open(&plan)?);
        let last_returns_us = play(&mut player, &plan, series.end_us);
        let mut skips = skips(&plan, series);
        if series.performs_steps && plan.interventions.len() < actions {
            skips.push("Some of the lesson's actions did not become possible.".to_owned());
        }
        for which in &sides {
            let (table, run) = (&mut tables[which.index()], part(player.run(), *which));
            table.add_figure("ms until the last operation returned", last_returns_us[which.index()] as f64 / 1_000.0);
            table.add_figures(run, series.lang);
            table.add_verdicts(run, seed, series.lang);
            skips.iter().for_each(|text| table.add_finding("skipped", text, seed));
        }
    }
    for which in &sides {
        if sides.len() > 1 {
            writeln!(out, "{}", ["first:", "second:"][which.index()])?;
        }
        writeln!(out, "{}, seeds {first} to {}: mean ± standard error", counted(series.count, "run"), scenario.plan.seed)?;
        tables[which.index()].write(series.count, out)?;
    }
    Ok(())
}

/// Plays up to `end_us`. Returns for each run the time at which its last operation returned.
fn play(player: &mut Player, plan: &Plan, end_us: u64) -> [u64; 2] {
    let (mut last_us, mut returned) = ([0; 2], [0; 2]);
    while player.next_us(&plan.interventions).is_some_and(|next_us| next_us <= end_us) {
        let (Stepped::Event(event) | Stepped::Acted(event)) = player.step(&plan.interventions, &mut NoTrace) else { continue };
        let which = event.id.which();
        let run = part(player.run(), which);
        let now = run.operation_count() - run.operations_with("pending");
        if now != returned[which.index()] {
            returned[which.index()] = now;
            last_us[which.index()] = event.at_us;
        }
    }
    player.advance_to(end_us, &plan.interventions);
    last_us
}

/// The sentences on the planned actions and requests that do nothing with this seed.
fn skips(plan: &Plan, series: &Series) -> Vec<String> {
    if plan.faults.is_empty() {
        return Vec::new();
    }
    let extent = Extent { until_us: series.end_us, is_end: true, events: u64::MAX };
    let mut texts = Vec::new();
    for row in skipped::in_plan(plan, extent, series.lang) {
        // The times of the steps' actions differ from seed to seed.
        if !row.path.starts_with("plan.actions") && !texts.contains(&row.text) {
            texts.push(row.text);
        }
    }
    texts
}

impl Table {
    fn add_figure(&mut self, name: &str, value: f64) {
        match self.figures.iter_mut().find(|(known, _)| known == name) {
            Some((_, values)) => values.push(value),
            None => self.figures.push((name.to_owned(), vec![value])),
        }
    }

    fn add_figures(&mut self, run: &dyn Run, lang: Lang) {
        // A command gets no reply, so the history does not say whether it arrived.
        let has_commands = run.returned(0).is_some_and(|first| first.response.as_deref() == Some("sent"));
        for outcome in OUTCOMES {
            let name = if has_commands && outcome == "ok" { "commands sent".to_owned() } else { format!("operations {outcome}") };
            self.add_figure(&name, run.operations_with(outcome) as f64);
        }
        let clients = (run.cluster().servers..run.cluster().nodes() as u16).map(NodeId);
        let traffic = Vec::from_iter(clients.filter_map(|client| narration::traffic(run, client)));
        self.add_figure("users' requests", traffic.iter().map(|[all, _]| *all as f64).sum());
        self.add_figure("users' requests failed", traffic.iter().map(|[_, failed]| *failed as f64).sum());
        for node in run.nodes().into_iter().filter(|node| !node.client) {
            let mut seen = Vec::new();
            for field in &node.fields {
                let label = words::word(lang, field.key);
                if let FieldValue::Int(value) = field.value
                    && !seen.contains(&label)
                {
                    seen.push(label);
                    self.add_figure(&format!("{}: {label}", words::node_name(lang, node.id, run.naming())), value as f64);
                }
            }
        }
    }

    fn add_verdicts(&mut self, run: &dyn Run, seed: u64, lang: Lang) {
        for (outcome, text) in [("fail", "An operation failed."), ("unknown", "An operation has an unknown outcome.")] {
            if run.results_with(outcome) > 0 {
                self.add_finding("requests", text, seed);
            }
        }
        for verdict in run.verdicts().iter().filter(|verdict| verdict.status != Status::Holds) {
            self.add_finding(verdict.status.name(), words::property_name(lang, verdict.property), seed);
        }
        for row in measured::informative(run, lang).iter().filter(|row| row.status == "violated") {
            self.add_finding("measured", &row.verdict, seed);
        }
        if run.fallen() > 0 {
            self.failing_seeds.push(seed);
        }
    }

    fn add_finding(&mut self, label: &'static str, text: &str, seed: u64) {
        match self.findings.iter_mut().find(|known| known.label == label && known.text == text) {
            Some(known) => known.runs += 1,
            None => self.findings.push(Finding { label, text: text.to_owned(), runs: 1, first_seed: seed }),
        }
    }

    fn write(&mut self, count: u32, out: &mut impl Write) -> io::Result<()> {
        for (name, values) in self.figures.iter_mut().filter(|(_, values)| values.iter().any(|value| *value != 0.0)) {
            // A figure that is missing from a run counts as zero.
            values.resize(count as usize, 0.0);
            let (mean, error) = mean(values);
            let decimals = if mean.abs() < 0.1 { 4 } else { 1 };
            writeln!(out, "{mean:>12.decimals$} ± {error:<8.decimals$} {name}")?;
        }
        let all = counted(count, "run");
        for label in LABELS {
            for Finding { text, runs, first_seed, .. } in self.findings.iter().filter(|finding| finding.label == label) {
                writeln!(out, "{label:>9}  in {runs} of {all}, first with seed {first_seed}: {text}")?;
            }
        }
        let outcome = match self.failing_seeds.first() {
            None => format!("No check failed in {all}."),
            Some(seed) => {
                format!("A check failed in {} of {all}. To see one, replace --runs with --seed {seed}.", self.failing_seeds.len())
            }
        };
        writeln!(out, "{:>9}  {outcome}", "outcome")
    }
}

/// The mean and its standard error. With a single run the error is undefined and reported as 0.
fn mean(values: &[f64]) -> (f64, f64) {
    let n = values.len() as f64;
    let mean = values.iter().sum::<f64>() / n;
    if values.len() < 2 {
        return (mean, 0.0);
    }
    let variance = values.iter().map(|value| (value - mean).powi(2)).sum::<f64>() / (n - 1.0);
    (mean, (variance / n).sqrt())
}
