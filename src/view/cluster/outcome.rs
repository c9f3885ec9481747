//! A client's latest request with its outcome in large type, for runs in which the outcomes are the subject.

use super::frame::Frame;
use crate::contract::inspect::OperationView;
use crate::drawing::geometry::Point;
use crate::drawing::scene::{Anchor, Role, Shape, Text};
use crate::words;

/// Font sizes of the large line, best first.
const SIZES: [f64; 5] = [24.0, 20.0, 17.0, 14.0, 12.0];

/// Blocks of text for an operation, best first. Each has its top at 0.
pub(super) fn blocks(frame: &Frame<'_>, operation: &OperationView, anchor: Anchor) -> impl Iterator<Item = Vec<Shape>> + use<> {
    let role = if operation.returned_us.is_some() { Role::Ink } else { Role::Muted };
    let wordings = wordings(frame, operation);
    let choices = (0..wordings.len()).flat_map(|n| SIZES.map(|size| (n, size)));
    let block = move |(n, size): (usize, f64)| {
        let (small, large): &(Vec<String>, Vec<String>) = &wordings[n];
        let small = small.iter().map(|text| (text, if size > 17.0 { 14.0 } else { Text::LEAST }, false));
        let mut top = 0.0;
        let line = |(text, size, is_large): (&String, f64, bool)| {
            let shape = Shape::text(Point::new(0.0, top + size * 0.45), text, size).anchored(anchor).filled(role).rimmed();
            top += size + 3.0;
            if is_large { shape.bold() } else { shape }
        };
        small.chain(large.iter().map(|text| (text, size, true))).map(line).collect::<Vec<_>>()
    };
    choices.map(block)
}

/// The small lines and the large lines, longest wording first. Between distant places, the waiting time is large.
fn wordings(frame: &Frame<'_>, operation: &OperationView) -> Vec<(Vec<String>, Vec<String>)> {
    let Some(run) = frame.run else { return Vec::new() };
    let lang = frame.options.lang;
    let request = words::operations::request(lang, frame.names.system, &operation.request);
    let outcome = words::stage::outcome(lang, run, operation);
    let broken = outcome.rsplit_once(", ").map(|(first, second)| vec![format!("{first},"), second.to_owned()]);
    let outcomes = [vec![outcome.clone()]].into_iter().chain(broken.clone());
    if frame.places.is_empty() {
        let without_request = broken.map(|lines| (Vec::new(), lines));
        return outcomes.map(|lines| (vec![request.clone()], lines)).chain(without_request).collect();
    }
    let waited_us = (frame.now_us as u64).saturating_sub(operation.invoked_us) / 1_000 * 1_000;
    let time = words::duration(lang, operation.returned_us.map_or(waited_us, |at_us| at_us - operation.invoked_us));
    let after_request = |mut lines: Vec<String>| {
        lines[0] = format!("{request}: {}", lines[0]);
        lines
    };
    let small = outcomes.map(after_request).chain([vec![request.clone(), outcome.clone()], vec![request.clone()], Vec::new()]);
    small.map(|lines| (lines, vec![time.clone()])).collect()
}
