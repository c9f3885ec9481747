//! The remarks beside a client: its last acknowledged write, its last result and its open request.

use super::frame::Frame;
use super::remarks::Remark;
use super::{item, requests};
use netsplit_contract::inspect::{NodeView, OperationView};
use netsplit_contract::run::Run;
use netsplit_contract::stored::Stored;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::scene::Role;
use netsplit_toolkit::replicated::majorities::{OVERDUE_US, Stage};
use netsplit_words as words;

/// The remarks beside a client, from top to bottom: its last acknowledged write, its last other result and its open request. If
/// `shows_write`, its request or last write already stands above them in large type.
pub(super) fn of(frame: &Frame<'_>, run: &dyn Run, client: &NodeView, stored: &Stored, shows_write: bool) -> Vec<Remark> {
    let has_featured_request = requests::of(frame, client.id).is_some();
    if has_featured_request && shows_write {
        return Vec::new();
    }
    let mut operations = run.latest_operations(client.id);
    operations.retain(|operation| !is_outdated(frame, operation));
    let open = open_request(frame, &operations);
    let is_overdue = open.is_some_and(|open| (frame.now_us as u64).saturating_sub(open.invoked_us) >= OVERDUE_US);
    let is_small = frame.placement(client.id).radius < Placement::WIDE_CLIENT;

    let is_write_superseded = has_featured_request || (frame.attention.is_live && open.is_some());
    let write = if is_write_superseded { None } else { recent_write(frame, stored) };
    // An earlier result would distract from an overdue request, and beside a small client it would leave no room.
    let hides_last = is_overdue || (is_small && open.is_some());
    let last = if hides_last { None } else { last_result(&operations, write) };

    let mut remarks = Vec::new();
    let has_room_for_write = !is_small || (!is_overdue && last.is_none());
    if !shows_write
        && has_room_for_write
        && let Some(write) = write
    {
        remarks.push(ticked(frame, run, write, is_small));
    }
    let has_bold_write = !remarks.is_empty();
    if let Some(last) = last {
        remarks.push(Remark { role: Role::Ink, bold: false, wordings: wordings(frame, run, last) });
    }
    // Below a write in large type, an open request appears only once it is overdue, and not while a new leader is the subject.
    let mentions_open = !shows_write || (is_overdue && !shows_new_leader(frame));
    if mentions_open && let Some(open) = open {
        let role = if is_overdue { Role::Ink } else { Role::Muted };
        remarks.push(Remark { role, bold: is_overdue && !has_bold_write, wordings: wordings(frame, run, open) });
    }
    remarks
}

fn is_outdated(frame: &Frame<'_>, operation: &OperationView) -> bool {
    operation.returned_us.is_some_and(|at_us| frame.attention.is_outdated(at_us))
}

fn shows_new_leader(frame: &Frame<'_>) -> bool {
    frame.is_calm() || frame.majorities.as_ref().is_some_and(|facts| facts.stage() == Some(Stage::Elected))
}

fn open_request<'a>(frame: &Frame<'_>, operations: &'a [OperationView]) -> Option<&'a OperationView> {
    let open = operations.iter().find(|operation| operation.returned_us.is_none())?;
    // A banner is about results, which an open request would hide.
    if frame.has_banner() { None } else { Some(open) }
}

/// The last acknowledged write, unless it is outdated.
fn recent_write<'a>(frame: &Frame<'_>, stored: &'a Stored) -> Option<&'a OperationView> {
    let write = &stored.acknowledged.as_ref()?.operation;
    if is_outdated(frame, write) { None } else { Some(write) }
}

/// The completed one of a client's latest operations, unless it is `write`, which has a line of its own.
fn last_result<'a>(operations: &'a [OperationView], write: Option<&OperationView>) -> Option<&'a OperationView> {
    let mut completed = operations.iter().filter(|operation| operation.returned_us.is_some());
    completed.find(|operation| write.is_none_or(|write| write.n != operation.n))
}

/// An acknowledged write in bold, after a tick.
fn ticked(frame: &Frame<'_>, run: &dyn Run, write: &OperationView, is_small_client: bool) -> Remark {
    let mut wordings = wordings(frame, run, write);
    // With its duration, the text of a small client would reach in between the servers.
    if is_small_client {
        wordings.remove(0);
    }
    for text in &mut wordings {
        text.insert_str(0, item::TICK);
    }
    Remark { role: Role::Ink, bold: true, wordings }
}

/// The texts for an operation with its result, longest first. For a redirected request they name both servers, so a third,
/// shorter text leaves those out.
fn wordings(frame: &Frame<'_>, run: &dyn Run, operation: &OperationView) -> Vec<String> {
    let mut wordings = Vec::from(words::stage::result(frame.lang(), run, operation, frame.now_us as u64));
    if run.detour(operation).is_some() {
        let request = words::operations::request(frame.lang(), frame.names.system, &operation.request);
        let outcome = words::stage::bare_outcome(frame.lang(), run, operation);
        wordings.push(format!("{request}: {outcome}"));
    }
    wordings
}
