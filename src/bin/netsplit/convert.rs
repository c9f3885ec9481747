//! `netsplit convert`: checks a trace from another program and converts it to another format.

use super::output::{counted, warn};
use super::test::recording;
use super::traces::{Reading, named};
use super::{Done, Failure};
use netsplit_drawing::palette::Theme;
use netsplit_drawing::svg::to_svg;
use netsplit_import::traces::{self, Trace};
use netsplit_scenario::Diagnostic;
use netsplit_shared_views::space_time::foreign::{picture, picture_by_time};
use std::io::Write;
use std::path::PathBuf;

#[derive(clap::Args)]
pub(super) struct Arguments {
    #[command(flatten)]
    reading: Reading,
    /// Format to write to standard output
    #[arg(long, value_enum)]
    to: Output,
    /// Convert only this execution, given by name or number (1 is the largest)
    #[arg(long)]
    execution: Option<String>,
    /// Give the picture a time axis, if the events have times
    #[arg(long)]
    by_time: bool,
    /// Trace file, a recording of `netsplit test`, or - for standard input; several files are read as one execution
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
}

#[derive(Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub(super) enum To {
    /// One JSON object per line
    Jsonl,
    /// GoVector log format, which ShiViz can open
    Shiviz,
}

#[derive(Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum Output {
    /// One JSON object per line
    Jsonl,
    /// GoVector log format, which ShiViz can open
    Shiviz,
    /// Space-time diagram of one execution (default: the largest)
    Svg,
}

pub(super) fn run(arguments: &Arguments, out: &mut impl Write) -> Done {
    if let [path] = &arguments.files[..]
        && recording::is_in(path)
    {
        let recorder = recording::events(path, arguments.reading.lang.lang)?;
        return convert(recorder.trace().map(std::slice::from_ref).unwrap_or_default(), false, arguments, out);
    }
    let imported = arguments.reading.import_all(&arguments.files)?;
    convert(&imported.traces, imported.partial(), arguments, out)
}

fn convert(all: &[Trace], is_partial: bool, arguments: &Arguments, out: &mut impl Write) -> Done {
    let traces = match &arguments.execution {
        Some(wanted) => vec![named(all, wanted, "--execution")?],
        None => all.iter().collect(),
    };
    if arguments.to == Output::Svg && traces.len() > 1 {
        warn(format_args!(
            "notice: the picture shows the largest of {} executions; choose another with --execution",
            traces.len()
        ));
    }
    let traces = if arguments.to == Output::Svg { traces.into_iter().take(1).collect() } else { traces };
    match arguments.to {
        Output::Jsonl => To::Jsonl.write(&traces, out)?,
        Output::Shiviz => To::Shiviz.write(&traces, out)?,
        Output::Svg => draw(&traces, arguments, out)?,
    }
    summary(&traces, is_partial);
    if is_partial { Err(Failure::Failed) } else { Ok(()) }
}

/// Writes the picture of the first trace.
fn draw(traces: &[&Trace], arguments: &Arguments, out: &mut impl Write) -> Done {
    let picture = if arguments.by_time { picture_by_time } else { picture };
    let scene = traces.first().and_then(|trace| picture(trace, arguments.reading.lang.lang));
    let scene = scene.ok_or_else(|| {
        Diagnostic::at("--to", "cannot draw this execution", "a diagram allows at most 65,535 hosts and no causal cycles")
    })?;
    out.write_all(to_svg(&scene, Theme::Light.palette()).as_bytes())?;
    Ok(())
}

impl To {
    pub(super) fn write(self, traces: &[&Trace], out: &mut impl Write) -> Done {
        match self {
            To::Jsonl => traces::write::jsonl(traces, out)?,
            To::Shiviz => traces::write::shiviz(traces, out)?,
        }
        Ok(())
    }
}

/// Says on standard error what was written.
fn summary(traces: &[&Trace], partial: bool) {
    let (events, hosts): (usize, usize) =
        traces.iter().fold((0, 0), |(events, hosts), trace| (events + trace.events.len(), hosts.max(trace.hosts.len())));
    let partial = if partial { ", partial" } else { "" };
    warn(format_args!(
        "{}, {}, {}{partial}",
        counted(traces.len(), "execution"),
        counted(events, "event"),
        counted(hosts, "host")
    ));
}
