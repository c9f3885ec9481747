use super::{Arguments, finish_seek, write_labeled};
use crate::selection::shape_id;
use crate::{Done, json_line};
use netsplit_json::json;
use netsplit_lab::given::StartingPoint;
use netsplit_lab::playback::Playback;
use netsplit_scenario::Diagnostic;
use netsplit_sim::plan::Plan;
use std::io::Write;

/// Prints nothing for a plan without a starting point.
pub(super) fn write(plan: &Plan, arguments: &Arguments, out: &mut impl Write) -> Done {
    if plan.design.is_none() && arguments.select.is_none() {
        return Ok(());
    }
    let mut playback = arguments.open(plan.clone())?;
    let Some(given) = StartingPoint::of(playback.run()).form().filter(|given| given.text.is_some()) else {
        if arguments.select.is_none() {
            return Ok(());
        }
        return Err(Diagnostic::at("--select", "this run has no given logs and no given diagram", "remove --select").into());
    };
    seek(&mut playback, given.start_us)?;
    if StartingPoint::of(playback.run()).answer(None).is_none() {
        // An action at the very start has left the question behind.
        playback = arguments.open(without_actions(plan.clone()))?;
        seek(&mut playback, given.start_us)?;
    }
    let selected = arguments.select.as_ref().map(|name| shape_id(&playback, given.view, name)).transpose()?;
    let Some(answer) = StartingPoint::of(playback.run()).answer(selected.as_deref()) else { return Ok(()) };
    let caption = if selected.is_some() { answer.caption.as_str() } else { "" };
    if arguments.json {
        json_line(out, "answer", &json!({ "headline": answer.headline, "reason": answer.reason, "caption": caption }))?;
    } else {
        write_labeled("answer", format!("{}. {} {caption}", answer.headline, answer.reason).trim_end(), out)?;
    }
    Ok(())
}

fn seek(playback: &mut Playback, at_us: u64) -> Done {
    playback.seek_time(at_us);
    finish_seek(playback)
}

fn without_actions(mut plan: Plan) -> Plan {
    plan.interventions.clear();
    plan.faults.clear();
    plan
}
