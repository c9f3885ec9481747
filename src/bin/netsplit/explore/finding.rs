//! The run that a search has found: as numbered sentences, as a link, and as a scenario file.

use super::Arguments;
use crate::files::SingleFile;
use crate::{Done, Failure, json_line, link, seconds};
use netsplit_lab::playback::{Goals, Playback, stated_origin};
use netsplit_scenario::verify::FINDING_PREFIX;
use netsplit_scenario::{Diagnostic, write};
use netsplit_search::Finding;
use netsplit_share::link::Attachments;
use netsplit_shared_views::sentences::{FindingRow, finding_rows};
use netsplit_timeline::Session;
use netsplit_words::Lang;
use serde::Serialize;
use std::io::{self, Write};

#[derive(Serialize)]
struct Row {
    #[serde(flatten)]
    story: FindingRow,
    /// The seed of a guided search that gives this finding.
    seed: Option<u64>,
    /// `None` if the run is too large for a link.
    link: Option<String>,
}

pub(super) fn write(finding: &Finding, seed: Option<u64>, arguments: &Arguments, out: &mut impl Write) -> io::Result<()> {
    let link = link_to(finding, arguments.base.as_deref()).ok();
    let row = Row { story: finding_rows(finding, arguments.lang.lang), seed, link };
    if arguments.json {
        return json_line(out, "finding", &row);
    }
    let FindingRow { title, verdict, setup, steps, .. } = &row.story;
    writeln!(out, "{title}\n{}\n", setup.join("; "))?;
    for (n, step) in (1..).zip(steps) {
        writeln!(out, "{n:>3}. {:>9}  {}", seconds(step.at_us), step.text)?;
    }
    writeln!(out, "\n{verdict}\n\n{}\n", row.link.as_deref().unwrap_or("The run is too large for a link. Keep it with --save."))
}

/// A link that opens the run just after the event that reaches the goal.
fn link_to(finding: &Finding, base: Option<&str>) -> Result<String, Failure> {
    let session = Session::open(finding.plan.clone(), Default::default(), netsplit_toolkit::open)?;
    let mut playback = Playback::new(session, Lang::En, Goals::default(), 1.0);
    playback.seek_moment(finding.moment);
    playback.work(&mut |_| false);
    let origin = Some(stated_origin(playback.run(), &finding.plan));
    let packed = playback.run_mut().link(None).pack_all(Attachments { origin, ..Attachments::default() })?;
    Ok(link::url(base, &packed))
}

/// Refuses a file for `--save` before the search, so that no finding is lost to a typing error.
pub(super) fn check_destination(arguments: &Arguments) -> Result<(), Diagnostic> {
    let Some(path) = &arguments.save else { return Ok(()) };
    SingleFile::scenario("explore", path).check()
}

/// Writes the file that `--save` names, if any. The file expects the goal, so `netsplit verify` checks only that it is reached.
pub(super) fn save(finding: &Finding, arguments: &Arguments) -> Done {
    let Some(path) = &arguments.save else { return Ok(()) };
    let violation = finding.property.as_ref().map(|property| format!("verdict {property} = violated"));
    let goal = netsplit_json::Value::from(violation.or(arguments.until.clone()));
    let id = netsplit_json::Value::from(format!("{FINDING_PREFIX}{}", path.file_stem().unwrap_or_default().to_string_lossy()));
    let run = write::run(&finding.plan, None, finding.moment.at_us)?;
    let text = format!("id = {id}\n{run}\n[[expect]]\nwhen = {goal}\nthat = {goal}\n");
    Ok(SingleFile::scenario("explore", path).write(&text)?)
}
