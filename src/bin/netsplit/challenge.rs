//! `netsplit run --link LINK --challenge FILE`: judges a link as a solution.

use super::{Done, Failure, json_line, load};
use netsplit_lab::playback::Playback;
use netsplit_scenario::Diagnostic;
use netsplit_share::Link;
use netsplit_timeline::Session;
use netsplit_words::Lang;
use std::io::Write;
use std::path::Path;

/// Replays the link's plan to the time limit of the given challenge. The lesson and the cursor that the link carries play no part.
pub(super) fn judge(link: Link, challenge: &Path, lang: Lang, json: bool, out: &mut impl Write) -> Done {
    let scenario = load(challenge)?;
    let end_us = scenario.lesson.end_us;
    let session = Session::open(link.plan, Default::default(), netsplit_toolkit::open)?;
    let mut playback = Playback::of_lesson(session, lang, scenario);
    // A run of another plan is refused as it stands: it could be of any size.
    if playback.run_mut().challenge().is_some_and(|row| row.status == "open") {
        playback.seek_time(end_us);
        playback.work(&mut |_| false);
    }
    let hint = "name a scenario with a `[challenge]`; `netsplit scenarios` lists the built-in ones";
    let row =
        playback.run_mut().challenge().ok_or_else(|| Diagnostic::at("--challenge", "this scenario is not a challenge", hint))?;
    if json {
        json_line(out, "challenge", &row)?;
    } else {
        writeln!(out, "{}", row.sentence)?;
    }
    if row.status == "solved" { Ok(()) } else { Err(Failure::Failed) }
}
