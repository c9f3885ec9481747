//! `netsplit diff`: compares two recorded executions and shows where they differ.

use super::output::{counted, one_line, warn};
use super::traces::{Reading, named};
use super::{Done, Failure, input, json_line};
use netsplit_drawing::palette::Theme;
use netsplit_drawing::svg::to_svg;
use netsplit_import::traces::compare::{Comparison, Side, may_differ_unread};
use netsplit_import::traces::{Imported, Trace};
use netsplit_scenario::Diagnostic;
use netsplit_shared_views::foreign_text::isolated;
use netsplit_shared_views::space_time::beside::picture;
use netsplit_shared_views::trace_diff::{DifferenceRow, Sentences, TraceDiffRow};
use netsplit_words::exact_time;
use std::io::Write;
use std::path::{Path, PathBuf};

#[derive(clap::Args)]
#[command(after_help = "Exit status: 0 no difference, 1 a difference, 2 unusable input, 3 part of a file was not read.")]
pub(super) struct Arguments {
    #[command(flatten)]
    reading: Reading,
    /// Format to write to standard output
    #[arg(long, value_enum, default_value = "text")]
    to: Output,
    /// First execution, by name or number (1 is the largest)
    #[arg(short, long, default_value = "1")]
    a: String,
    /// Second execution (default: 2, or 1 if a second file is given)
    #[arg(short, long)]
    b: Option<String>,
    /// Do not compare this field, such as a process id; can be repeated
    #[arg(long, value_name = "FIELD")]
    ignore: Vec<String>,
    /// Trace file, or - for standard input
    file: PathBuf,
    /// File to take the second execution from (default: the same file)
    other: Option<PathBuf>,
}

#[derive(Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum Output {
    /// One sentence per difference, earliest first, with its events
    Text,
    /// A summary, then one JSON object per difference
    Jsonl,
    /// Both executions in one space-time diagram
    Svg,
}

impl Arguments {
    fn import(&self, path: &Path) -> Result<Imported, Failure> {
        let mut imported = self.reading.import(path)?;
        for trace in &mut imported.traces {
            self.ignore.iter().for_each(|field| trace.ignore_field(field));
        }
        Ok(imported)
    }
}

pub(super) fn run(arguments: &Arguments, out: &mut impl Write) -> Done {
    let here = arguments.import(&arguments.file)?;
    let there = arguments.other.as_ref().map(|other| arguments.import(other)).transpose()?;
    let b = arguments.b.as_deref().unwrap_or(if there.is_some() { "1" } else { "2" });
    let traces = [named(&here.traces, &arguments.a, "--a")?, named(&there.as_ref().unwrap_or(&here).traces, b, "--b")?];
    let files = [&arguments.file, arguments.other.as_ref().unwrap_or(&arguments.file)];
    let called = Side::BOTH.map(|side| match traces[side as usize].name.as_str() {
        "" => input::name(files[side as usize]),
        name => name.to_owned(),
    });
    let sentences = Sentences { names: [&called[0], &called[1]], lang: arguments.reading.lang.lang };
    let comparison = Comparison::new(traces[0], traces[1]);
    match arguments.to {
        Output::Text => tell(&comparison, traces, sentences, out)?,
        Output::Jsonl => {
            json_line(out, "summary", &TraceDiffRow::new(&comparison, traces, sentences))?;
            for n in 0..comparison.differences().len() {
                json_line(out, "difference", &DifferenceRow::new(&comparison, traces, sentences, n))?;
            }
        }
        Output::Svg => {
            let scene = picture(traces, sentences).ok_or_else(|| {
                Diagnostic::at("--to", "cannot draw these executions", "a diagram allows at most 65,535 hosts in total")
            })?;
            out.write_all(to_svg(&scene, Theme::Light.palette()).as_bytes())?;
        }
    }
    // In a partial file, even a difference may be only an event that was lost.
    if here.partial() || there.as_ref().is_some_and(Imported::partial) {
        return Err(Failure::Undecided);
    }
    if !comparison.differences().is_empty() {
        return Err(Failure::Failed);
    }
    if may_differ_unread(traces) { Err(Failure::Undecided) } else { Ok(()) }
}

/// Maximum number of events printed for each side of a difference.
const LISTED_MAX: usize = 20;

fn tell(comparison: &Comparison, traces: [&Trace; 2], sentences: Sentences<'_>, out: &mut impl Write) -> Done {
    for side in Side::BOTH {
        let trace = traces[side as usize];
        writeln!(
            out,
            "{}: {} ({})",
            side.letter(),
            one_line(sentences.names[side as usize]),
            counted(trace.events.len(), "event")
        )?;
    }
    if comparison.differences().is_empty() {
        writeln!(out, "{}", sentences.first(comparison, traces))?;
    }
    for (n, difference) in comparison.differences().iter().enumerate() {
        writeln!(out, "{}", sentences.numbered(comparison, traces, n).unwrap_or_default())?;
        for (side, sign) in Side::BOTH.into_iter().zip(['-', '+']) {
            let events = difference.events_of(traces, side);
            for event in events.iter().take(LISTED_MAX).filter_map(|event| traces[side as usize].events.get(*event as usize)) {
                let message = one_line(traces[side as usize].message(event));
                let host = one_line(traces[side as usize].host(event));
                let since_us = traces[side as usize].events[0].at_us.and_then(|start_us| event.at_us?.checked_sub(start_us));
                let time = since_us.map_or_else(String::new, |us| format!(" ({})", exact_time(sentences.lang, us)));
                writeln!(out, "  {sign} {} {} {}{time}", isolated(&host), event.n, isolated(&message))?;
            }
            if events.len() > LISTED_MAX {
                writeln!(out, "  {sign} … {} more", events.len() - LISTED_MAX)?;
            }
        }
    }
    if comparison.rough() {
        warn(netsplit_shared_views::findings::of_trace(sentences.lang, "diff.rough", &[]));
    }
    Ok(())
}
