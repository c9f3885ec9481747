//! The diagram's calls on the clients' lanes: attempts, backoff, outcomes and titles.

use super::calls::{AttemptEnd, Call, Episode, Origin, PhaseKind};
use super::diagram::{CallPlace, Layout};
use super::stage::Stage;
use crate::core::message::{Ask, Balance};
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role, Shape};
use netsplit_node::Outcome;
use netsplit_words as words;

/// A call's start and its end, which is the cursor while it is open.
fn period(stage: &Stage<'_>, call: &Call) -> (f64, f64) {
    (call.from_us as f64, call.end.as_ref().map_or(stage.circumstances.now_us, |(end_us, _)| *end_us) as f64)
}

/// Draws a call's phases and the sign of its outcome.
pub(super) fn draw_phases(stage: &mut Stage<'_>, layout: &Layout, episode: &Episode, index: usize) {
    let call = &episode.calls[index];
    let strip = layout.calls[index].strip;
    let (_, end_us) = period(stage, call);
    let ends = call.phases.iter().skip(1).map(|next| next.from_us as f64).chain([end_us]);
    for (phase, to_us) in call.phases.iter().zip(ends) {
        let Some(bar) = layout.axis.bar((phase.from_us as f64, to_us), strip.middle().y, strip.height) else { continue };
        let style = match phase.kind {
            PhaseKind::Attempt(attempt, _) => Fill::Tinted(layout.hue(Origin { call: index, attempt })),
            PhaseKind::Backoff(_) | PhaseKind::Held => Fill::Hatched,
            PhaseKind::Joined(_) => Fill::Dashed(Role::Ink),
        };
        let texts = if layout.is_counted(index) { phase_texts(stage, phase.kind) } else { vec![stage.request(&call.request)] };
        let is_written = stage.sheet.span(bar, style, &texts.iter().map(String::as_str).collect::<Vec<_>>());
        if matches!(phase.kind, PhaseKind::Backoff(_)) && to_us >= stage.circumstances.now_us as f64 {
            name_current_backoff(stage, call, bar, is_written);
        }
    }
    if let Some((_, outcome)) = &call.end {
        let radius = (strip.height / 2.0).clamp(7.0, 11.0);
        draw_outcome(stage, outcome, Point::new(layout.axis.x(end_us) + radius + 4.0, strip.middle().y), radius);
    }
}

/// Describes the backoff in which a call waits at the cursor, and names it beside its bar if that is too short.
fn name_current_backoff(stage: &mut Stage<'_>, call: &Call, bar: Area, is_written: bool) {
    const GAP: f64 = 5.0;
    let text = stage.word("backoff");
    let label = Label::new(&text, stage.size(14.0), Role::Ink).bold();
    let place = (Point::new(bar.right() + GAP, bar.middle().y), Anchor::Start);
    let needs_name = !is_written && call.end.is_none() && bar.width >= GAP;
    let beside = if needs_name { stage.label_in_plot(&label, &[place]) } else { None };
    stage.sheet.describe(bar.union(beside.unwrap_or(bar)), || format!("backoff:{}:{}", call.client.0, call.n), || text);
}

/// Draws a ring with a tick, a cross or a question mark.
fn draw_outcome(stage: &mut Stage<'_>, outcome: &Outcome<Balance>, at: Point, radius: f64) {
    stage.sheet.sign_disc(at, radius);
    let arm = radius * 0.42;
    match outcome {
        Outcome::Ok(_) => {
            let tick = vec![at.by(-arm * 1.1, 0.0), at.by(-arm * 0.3, arm * 0.8), at.by(arm * 1.1, -arm * 0.8)];
            stage.sheet.push(Shape::polyline(tick).outlined(Role::Ink, 2.0));
        }
        Outcome::Fail => _ = stage.sheet.cross(at, arm),
        Outcome::Unknown => stage.sheet.write(&Label::new("?", radius * 1.3, Role::Ink).bold(), at, Anchor::Middle),
    }
}

/// The texts for a phase, longest first.
fn phase_texts(stage: &Stage<'_>, kind: PhaseKind) -> Vec<String> {
    let word = |key| stage.word(key);
    match kind {
        PhaseKind::Attempt(attempt, AttemptEnd::Timeout(after_us)) => {
            vec![stage.timed("no-reply", after_us), stage.timed("timeout-after", after_us), word("timeout"), attempt.to_string()]
        }
        PhaseKind::Attempt(attempt, AttemptEnd::Rejected) => {
            vec![stage.counted("attempt-rejected", attempt), word("rejected"), attempt.to_string()]
        }
        PhaseKind::Attempt(attempt, AttemptEnd::None) => vec![stage.counted("attempt", attempt), attempt.to_string()],
        PhaseKind::Backoff(for_us) => vec![stage.timed("backoff-for", for_us), word("backoff")],
        PhaseKind::Held => vec![word("held")],
        PhaseKind::Joined(other) => vec![stage.counted("joined", other)],
    }
}

/// Draws the bracket over a call, with its request and outcome, and describes the call.
pub(super) fn draw_title(stage: &mut Stage<'_>, layout: &Layout, episode: &Episode, index: usize) {
    let call = &episode.calls[index];
    let CallPlace { row, strip } = layout.calls[index];
    let Some(bar) = layout.axis.bar(period(stage, call), strip.middle().y, strip.height) else { return };
    let request = stage.request(&call.request);
    let key = if episode.calls.len() == 1 { "one-call" } else { "call" };
    let title = stage.say(key, &[("n", &call.n.to_string()), ("request", &request)]);
    let whole = outcome_text(stage, call).map_or(title.clone(), |outcome| format!("{title}, {outcome}"));
    let room = strip.top - row.top;
    let (size, y) = (stage.size((room * 0.5).floor().min(17.0)), strip.top - (room / 2.0).clamp(8.0, 22.0));
    let places = [
        (bar.middle().x, Anchor::Middle),
        (bar.left, Anchor::Start),
        (bar.right(), Anchor::End),
        (bar.right() + 8.0, Anchor::Start),
        (row.right(), Anchor::End),
    ];
    let places = places.map(|(x, anchor)| (Point::new(x, y), anchor));
    let mut written = None;
    if layout.has_titles && layout.is_counted(index) {
        let labels = [&whole, &title, &request].map(|text| Label::new(text, size, Role::Ink).bold());
        let own = between_neighbors(stage, layout, episode, call);
        written = labels.iter().find_map(|label| stage.sheet.label_inside(own, label, &places));
        // A lesson's latest call keeps its title even in a crowd. A playground's would take the place of the previous call's.
        if written.is_none() && index + 1 == episode.calls.len() && !stage.circumstances.is_playground {
            written = labels.iter().find_map(|label| stage.label_in_plot(label, &places));
        }
    }
    written.into_iter().for_each(|text| stage.sheet.panel(text, Fill::Solid(Role::Paper)));
    if let Some(text) = written.filter(|text| room >= 24.0 && text.left > bar.left + 12.0 && text.right() < bar.right() - 12.0) {
        for (end, inner) in [(bar.left, text.left - 10.0), (bar.right(), text.right() + 10.0)] {
            let arm = vec![Point::new(end, y + 10.0), Point::new(end, y), Point::new(inner, y)];
            stage.sheet.push(Shape::polyline(arm).outlined(Role::Ink, 1.5));
        }
    }
    let phases = call.phases.iter().rev().take(12).rev().filter_map(|phase| phase_texts(stage, phase.kind).into_iter().next());
    let text = phases
        .fold(format!("{}. {whole}.", words::render::capital(stage.name(call.client))), |text, phase| format!("{text} {phase}."));
    stage.sheet.describe(bar, || format!("call:{}:{}", call.client.0, call.n), || text);
}

/// The part of the picture in which a call's title stands above no earlier or later call of its client.
fn between_neighbors(stage: &Stage<'_>, layout: &Layout, episode: &Episode, call: &Call) -> Area {
    let plot = stage.columns.plot.inset(-4.0);
    let (from_us, to_us) = period(stage, call);
    let mut left: f64 = 0.0;
    let mut right = plot.right();
    for other in episode.calls.iter().filter(|other| other.client == call.client) {
        let (other_from_us, other_to_us) = period(stage, other);
        if other_to_us < from_us {
            left = left.max(layout.axis.x(other_to_us));
        } else if other_from_us > to_us {
            right = right.min(layout.axis.x(other_from_us));
        }
    }
    Area { left, width: right - left, ..plot }
}

fn outcome_text(stage: &Stage<'_>, call: &Call) -> Option<String> {
    let (end_us, outcome) = call.end.as_ref()?;
    Some(match outcome {
        Outcome::Ok(_) if matches!(call.request.ask, Ask::Redrive { .. }) => return None,
        Outcome::Ok(balance) => stage.counted("returned", balance.0),
        Outcome::Fail => stage.timed("failed-after", end_us - call.from_us),
        Outcome::Unknown => stage.timed("unknown-after", end_us - call.from_us),
    })
}
