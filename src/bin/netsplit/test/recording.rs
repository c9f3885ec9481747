//! Reads the runs that `netsplit test --save` has recorded.

use crate::{Failure, compile, input, programs, run, saved_run};
use netsplit_contract::program::unchangeable;
use netsplit_lab::playback::{Goals, Playback};
use netsplit_lab::recorder::Recorder;
use netsplit_own as own;
use netsplit_scenario::schema::Scenario;
use netsplit_scenario::{Compiled, Diagnostic, library};
use netsplit_timeline::Session;
use netsplit_words::Lang;
use std::io::Read;
use std::path::Path;

/// The start of a file by which a recording is recognized, bytes.
const SAMPLE_BYTES: u64 = 4_096;

/// Whether a file begins like a saved run of the system `own`, in any encoding and layout. A pipe is left unread.
pub(crate) fn is_in(path: &Path) -> bool {
    let mut sample = Vec::new();
    if !path.is_file() || input::open(path).and_then(|file| file.bytes.take(SAMPLE_BYTES).read_to_end(&mut sample)).is_err() {
        return false;
    }
    let text: String = sample.into_iter().filter(u8::is_ascii_graphic).map(char::from).collect();
    // With sorted keys, the system follows the recording.
    let is_own = text.contains(&format!(r#""system":"{}""#, own::ENTRY.id)) || text.contains(r#"\"recording\":\""#);
    text.starts_with('{') && is_own && text.contains(r#""behaviour":"#)
}

/// A recording as a scenario that opens at its end. Fails if `change` changes a scenario.
pub(crate) fn load(path: &Path, change: impl FnOnce(&mut Scenario)) -> Result<Compiled, Failure> {
    let blank = library::find("own/blank").expect("a built-in scenario");
    let mut changed = blank.clone();
    change(&mut changed);
    if changed != *blank {
        return Err(unchangeable().into());
    }
    let plan = saved_run::plan(&input::name(path), &input::text(path, input::Kind::Json)?)?;
    let run = netsplit_toolkit::open(&plan)?;
    let end_us = run.program().and_then(|program| program.recorded_until_us).ok_or_else(programs::refusal)?;
    let mut scenario = compile(blank).map_err(Failure::Unusable)?;
    (scenario.plan, scenario.lesson.id) = (plan, String::new());
    (scenario.lesson.start_us, scenario.lesson.end_us) = (end_us, end_us);
    Ok(scenario)
}

/// All events of a recording.
pub(crate) fn events(path: &Path, lang: Lang) -> Result<Recorder, Failure> {
    let scenario = load(path, |_| ())?;
    let session = Session::open(scenario.plan, Default::default(), netsplit_toolkit::open)?;
    let mut playback = Playback::new(session, lang, Goals::default(), 1.0);
    playback.seek_time(scenario.lesson.end_us);
    run::record(&mut playback)
}

/// The error of a command that needs a scenario.
pub(crate) fn refusal(path: &Path) -> Diagnostic {
    let hint = "open it in the page, or with `netsplit run`, `svg` or `convert`";
    Diagnostic::at(input::name(path), "this is a saved run of your own nodes, which can only be replayed", hint)
}
