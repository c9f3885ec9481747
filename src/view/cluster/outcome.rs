//! A client's latest request with its outcome in large type, for runs in which the outcomes are the subject.

use super::frame::Frame;
use crate::contract::inspect::OperationView;
use crate::contract::run::Run;
use crate::drawing::arrangement::Subject;
use crate::drawing::frame::ViewFrame;
use crate::drawing::label::Label;
use crate::drawing::scene::Role;
use crate::words;

/// Font sizes of the large line, best first.
const SIZES: [f64; 6] = [24.0, 20.0, 17.0, 15.0, 14.0, 12.0];

/// The labels for an operation, best first. The small lines give way before the large one shrinks.
pub(super) fn labels(frame: &Frame<'_>, run: &dyn Run, operation: &OperationView) -> Vec<Label> {
    let role = if operation.returned_us.is_some() { Role::Ink } else { Role::Muted };
    let label = |small: &[&str], large: &[&str], size: f64| {
        let head = small.iter().fold(Label::default(), |label, text| {
            label.line(*text, if frame.subject == Subject::Outcomes && size > 17.0 { 14.0 } else { 12.0 }, role)
        });
        large.iter().fold(head, |label, text| label.line(*text, size, role).bold())
    };
    let request = &words::operations::request(frame.lang(), frame.names.system, &operation.request);
    let outcome = &words::stage::outcome(frame.lang(), run, operation);
    let space = outcome.rfind(", ").map(|at| at + 1).or(outcome.rfind(' '));
    let broken = space.map_or([outcome, ""], |at| [&outcome[..at], &outcome[at + 1..]]);
    if frame.subject == Subject::Outcomes {
        let whole = SIZES.map(|size| label(&[request], &[outcome], size));
        let wrapped = SIZES[2..].iter().flat_map(|size| [request, ""].map(|small| label(&[small], &broken, *size)));
        return [&whole[..5], &Vec::from_iter(wrapped), &whole[5..]].concat();
    }
    let waited_us = (frame.now_us as u64).saturating_sub(operation.invoked_us) / 1_000 * 1_000;
    let time = &frame.duration(operation.returned_us.map_or(waited_us, |at_us| at_us - operation.invoked_us));
    let both = format!("{request}: {outcome}");
    let wordings = [[both.as_str(), ""], [request, outcome], [outcome, ""], broken];
    let explained = SIZES.into_iter().flat_map(|size| wordings.map(|small| label(&small, &[time], size)));
    explained.chain(SIZES.map(|size| label(&[], &[time], size))).collect()
}
