//! The files of `--save`.

use super::Arguments;
use super::nodes::Node;
use crate::files::Folder;
use crate::{Done, warn};
use netsplit_contract::verdict::ViolationEvidence;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::Scene;
use netsplit_drawing::svg::to_svg;
use netsplit_import::histories::{Loaded, Options, Reader};
use netsplit_judge::{Budget, Isolation};
use netsplit_lab::playback::{Goals, Playback};
use netsplit_own::driver::Driver;
use netsplit_own::maelstrom::write_history;
use netsplit_scenario::Diagnostic;
use netsplit_share::saved::SavedRun;
use netsplit_shared_views::history::Judged;
use netsplit_sim::plan::Plan;
use netsplit_timeline::Session;
use netsplit_words::Lang;
use std::path::Path;

const RUN: &str = "run.json";
const HISTORY: &str = "history.jsonl";
const PICTURE: &str = "violation.svg";
const WIDTH: f64 = 1200.0;
const HEIGHT: f64 = 750.0;

/// Opens the folder before the test, and refuses it if the test could not replace the files of an earlier one.
pub(super) fn prepare(path: &Path) -> Result<Folder<'_>, Diagnostic> {
    let folder = Folder::open("test", "--save", path)?;
    for name in folder.names().iter().filter(|name| is_reserved(name)) {
        folder.check(name)?;
    }
    Ok(folder)
}

/// Whether a test may write a file of this name.
fn is_reserved(name: &str) -> bool {
    let node = name.strip_prefix('n').and_then(|rest| rest.strip_suffix(".log"));
    [RUN, HISTORY, PICTURE].contains(&name) || node.is_some_and(|number| number.parse::<u16>().is_ok())
}

/// Each part is dropped once it is written, because the picture needs a replay of the run.
pub(super) fn save(arguments: &Arguments, mut folder: Folder<'_>, driver: Driver, nodes: Vec<Node>) -> Done {
    for name in folder.names().iter().filter(|name| is_reserved(name)) {
        folder.remove(name)?;
    }
    for node in nodes {
        folder.write(&format!("{}.log", node.name), |out| node.log.write(out))?;
    }
    folder.write(HISTORY, |out| write_history(driver.run(), out))?;
    let violations = driver.run().verdicts().into_iter().filter_map(|verdict| verdict.evidence);
    let evidence = violations.min_by_key(|evidence| evidence.at_us);
    let mut scene = evidence.as_ref().and_then(|_| anomaly(arguments, &driver));
    let recorded = driver.recorded().map(SavedRun::new);
    drop(driver);
    match recorded {
        Ok(run) => {
            folder.write(RUN, |out| Ok(serde_json::to_writer(out, &run)?))?;
            scene = scene.or_else(|| moment(run.plan, &evidence?));
        }
        Err(reason) => warn(format!("notice: {reason}")),
    }
    let Some(scene) = scene else { return Ok(()) };
    Ok(folder.write(PICTURE, |out| out.write_all(to_svg(&scene, Theme::Light.palette()).as_bytes()))?)
}

/// The isolation levels that the start of a saved history names. They are in its first operation, which only faults precede.
pub(crate) fn tested_levels(start: &str) -> Option<Isolation> {
    for line in start.lines() {
        let record: netsplit_json::Value = serde_json::from_str(line).ok()?;
        if record["process"] != "nemesis" {
            return Isolation::parse(record["consistency-models"].as_str()?).ok();
        }
    }
    None
}

/// An anomaly among transactions or in Kafka's logs, as `netsplit check` draws it.
fn anomaly(arguments: &Arguments, driver: &Driver) -> Option<Scene> {
    let is_kafka = arguments.workload == "kafka";
    if !is_kafka && !arguments.workload.starts_with("txn-") {
        return None;
    }
    let (mut text, mut reader) = (Vec::new(), Reader::new(Options::default()));
    write_history(driver.run(), &mut text).ok()?;
    reader.push(&text).ok()?;
    let Loaded { history, labels, .. } = reader.finish().ok()?;
    let levels = Isolation::parse(&arguments.consistency_models.join(",")).unwrap_or_default();
    let judged =
        if is_kafka { Judged::kafka(history, labels) } else { Judged::isolated(history, labels, levels, Budget::default()) };
    (judged.report(Lang::En).status == "violated").then(|| judged.picture(WIDTH, Lang::En))
}

/// The run at the moment of a violation.
fn moment(plan: Plan, evidence: &ViolationEvidence) -> Option<Scene> {
    let mut session = Session::open(plan, Default::default(), netsplit_toolkit::open).ok()?;
    // Availability is judged at the end, and its evidence lies earlier.
    session.seek_time(session.run().program()?.recorded_until_us?);
    session.seek_time(evidence.at_us);
    let view = if evidence.operations.is_empty() && session.run().violation_count() > 0 { "cluster" } else { "history" };
    Playback::new(session, Lang::En, Goals::default(), 1.0).stage().whole_scene(view, &ViewOptions::sized(WIDTH, HEIGHT))
}
