//! The texts in a node's column: a client's results, a leader's votes and last acknowledged write, and remarks on a node's state.

use super::frame::Frame;
use super::{inscription, item, requests};
use crate::contract::inspect::{FieldValue, NodeStatus, NodeView, OperationView};
use crate::contract::run::Run;
use crate::contract::stored::Stored;
use crate::drawing::frame::ViewFrame;
use crate::drawing::layout::Placement;
use crate::drawing::scene::Role;
use crate::systems::replicated::majorities::{OVERDUE_US, Stage};
use crate::words;

/// One text.
pub(super) struct Remark {
    pub(super) role: Role,
    /// A bold remark states the point of the picture, and is never dimmed.
    pub(super) bold: bool,
    /// Longest first.
    pub(super) wordings: Vec<String>,
}

impl Remark {
    pub(super) fn plain(role: Role, text: String) -> Remark {
        Remark { role, bold: false, wordings: vec![text] }
    }
}

/// A node's remarks from top to bottom. Above them stand the items with the `shown` keys or, if `shows_write`, a client's last write.
pub(super) fn of(frame: &Frame<'_>, node: &NodeView, stored: &Stored, shown: &[FieldValue], shows_write: bool) -> Vec<Remark> {
    // Under steady traffic, a client's retries and its queue would distract from its writes.
    let is_busy = frame.majorities.as_ref().is_some_and(|facts| facts.is_busy);
    if let Some(run) = frame.run.filter(|_| is_busy && node.client && node.status == NodeStatus::Running) {
        return results(frame, run, node, stored, shows_write);
    }
    let mut remarks: Vec<Remark> =
        on_items(frame, node, stored, shown).into_iter().map(|text| Remark::plain(Role::Muted, text)).collect();
    let own = stored.remarks.iter().map(|remark| words::stage::remark(frame.options.lang, remark, &frame.names));
    remarks.extend(own.map(|wordings| Remark { role: Role::Ink, bold: false, wordings }));
    match frame.run {
        Some(run) if node.client => remarks.extend(results(frame, run, node, stored, shows_write)),
        _ => remarks.extend(acknowledged_write(frame, node, stored).or_else(|| conflict(frame, node))),
    }
    let tally = frame.elections.iter().find(|election| election.node == node.id).map(|election| election.tally(frame));
    let stamp = words::stamp(&node.fields);
    // The items say what the stamp would say.
    let is_repeated = |text: &String| Some(text) == tally.as_ref() || (!shown.is_empty() && Some(text) == stamp.as_ref());
    let texts = state(frame, node).into_iter().filter(|text| !is_repeated(text));
    let mut groups = frame.majorities.iter().flat_map(|facts| facts.group.iter().chain(&facts.rival));
    let is_tallied = frame.side.is_some() && groups.any(|group| group.leader == node.id);
    remarks.extend(tally.clone().filter(|_| !is_tallied).map(|text| Remark { bold: true, ..Remark::plain(Role::Ink, text) }));
    remarks.extend(texts.map(|text| Remark::plain(if Some(&text) == stamp.as_ref() { Role::Ink } else { Role::Muted }, text)));
    remarks
}

/// The number of items that found no room, and the copies of a pending write.
fn on_items(frame: &Frame<'_>, node: &NodeView, stored: &Stored, shown: &[FieldValue]) -> Vec<String> {
    if shown.is_empty() {
        // Beside its log, only a leader that is cut off from a majority counts its copies.
        let is_cut_off =
            frame.majorities.as_ref().is_some_and(|facts| 2 * frame.panel(node.id).servers.len() <= facts.voters.len());
        return Vec::from_iter(
            words::stage::copies(frame.lang(), stored).filter(|_| is_cut_off && node.status == NodeStatus::Running),
        );
    }
    let left_out = stored.items.iter().filter(|item| !shown.contains(&item.key)).count();
    let more = (left_out > 0 && frame.placements[node.id.index()].is_large())
        .then(|| frame.say("stored.more", &[("n", &left_out.to_string())]));
    // Below another item, the count would seem to be that item's.
    let is_counted = stored.items.iter().rfind(|item| item.pending).is_none_or(|item| shown.contains(&item.key));
    more.into_iter()
        .chain(stored.pending_kind.map(|key| words::word(frame.options.lang, key).to_owned()))
        .chain(words::stage::copies(frame.options.lang, stored).filter(|_| is_counted && node.status == NodeStatus::Running))
        .collect()
}

/// Whether a leader has the last acknowledged write. That it has is worth saying only while a server is down, and until
/// the value is overwritten.
fn acknowledged_write(frame: &Frame<'_>, node: &NodeView, stored: &Stored) -> Option<Remark> {
    let is_down = |node: &NodeView| !node.client && node.status == NodeStatus::Crashed;
    let write = stored.acknowledged.as_ref().filter(|write| {
        let is_stored = stored.items.iter().any(|item| item.key == write.item.key && item.values == write.item.values);
        // A write that followed the crash has survived nothing.
        let has_survived = !frame.attention.is_playground || frame.attention.fault_us >= write.operation.returned_us;
        !is_down(node)
            && frame.majorities.is_none()
            && (write.missing || (is_stored && has_survived && frame.nodes.iter().any(is_down)))
    })?;
    let is_evidence = write.missing && frame.witness.is_some_and(|evidence| evidence.nodes.contains(&node.id));
    let wordings = words::stage::acknowledged(frame.options.lang, write, &frame.names).into();
    Some(Remark { role: if is_evidence { Role::Violated } else { Role::Ink }, bold: true, wordings })
}

/// A client's last acknowledged write, its last result and its open request.
fn results(frame: &Frame<'_>, run: &dyn Run, client: &NodeView, stored: &Stored, shows_write: bool) -> Vec<Remark> {
    let has_request = requests::of(frame, client.id).is_some();
    if has_request && shows_write {
        return Vec::new();
    }
    let now_us = frame.now_us as u64;
    let remark = |operation: &OperationView, role, bold| {
        let mut wordings = Vec::from(words::stage::result(frame.lang(), run, operation, now_us));
        let request = words::operations::request(frame.lang(), frame.names.system, &operation.request);
        wordings.extend(
            run.detour(operation).map(|_| format!("{request}: {}", words::stage::bare_outcome(frame.lang(), run, operation))),
        );
        Remark { role, bold, wordings }
    };
    let mut operations = run.latest_operations(client.id);
    let is_outdated = |operation: &OperationView| operation.returned_us.is_some_and(|at_us| frame.attention.is_outdated(at_us));
    operations.retain(|operation| !is_outdated(operation));
    // A banner is about results, which an open request would hide.
    let open = operations.iter().find(|operation| operation.returned_us.is_none() && !frame.has_banner());
    let is_overdue = open.is_some_and(|open| now_us.saturating_sub(open.invoked_us) >= OVERDUE_US);
    let is_small = frame.placements[client.id.index()].radius < Placement::WIDE_CLIENT;
    let is_superseded = has_request || frame.attention.is_playground && open.is_some();
    let write = stored.acknowledged.as_ref().map(|write| &write.operation).filter(|write| !is_superseded && !is_outdated(write));
    // An earlier result would distract from an overdue request, and beside a small client it would leave no room.
    let yields = is_overdue || (is_small && open.is_some());
    let last =
        operations.iter().find(|last| last.returned_us.is_some() && !yields && write.is_none_or(|write| write.n != last.n));

    // Below a large write, only a request that waits in vain or for a long time is news.
    let is_news = is_overdue && !frame.is_calm() && frame.majorities.as_ref().is_none_or(|it| it.stage() != Some(Stage::Elected));
    let open = open.filter(|_| !shows_write || is_news);
    let mut ticked = write
        .filter(|_| !shows_write && (!is_small || (!is_overdue && last.is_none())))
        .map(|write| remark(write, Role::Ink, true));
    if let Some(Remark { wordings, .. }) = &mut ticked {
        // With its duration, the text of a small client would reach in between the servers.
        *wordings = wordings.iter().skip(usize::from(is_small)).map(|text| format!("{}{text}", item::TICK)).collect();
    }
    let last = last.map(|last| remark(last, Role::Ink, false));
    let open = open.map(|open| remark(open, if is_overdue { Role::Ink } else { Role::Muted }, is_overdue && ticked.is_none()));
    [ticked, last, open].into_iter().flatten().collect()
}

/// The node's status, queue and clock, and its role if that is not written on it.
fn state(frame: &Frame<'_>, node: &NodeView) -> Vec<String> {
    let placement = frame.placements[node.id.index()];
    let mut texts = words::node_remarks(frame.options.lang, node, &frame.names);
    // A card gives the reason instead.
    texts.retain(|text| frame.program.is_none() || text != words::status(frame.lang(), NodeStatus::Halted));
    let title = inscription::title(frame, node);
    // Beside a log, the badge of a crash is enough.
    if inscription::has_title(frame, node, placement) || (frame.majorities.is_some() && node.status == NodeStatus::Crashed) {
        texts.retain(|text| text != title);
    } else if !node.client
        && placement.is_large()
        && !inscription::is_plain(frame, node)
        && !texts.iter().any(|text| text == title)
    {
        texts.push(title.to_owned());
    }
    texts
}

/// The position at which logs differ. Of all nodes that differ there, only the first one in the oldest epoch reports it.
fn conflict(frame: &Frame<'_>, node: &NodeView) -> Option<Remark> {
    let from = node.log?.conflict.filter(|_| frame.placements[node.id.index()].is_large() && frame.majorities.is_none())?;
    let differing = frame.nodes.iter().filter(|other| other.log.is_some_and(|log| log.conflict == Some(from)));
    let text = || frame.say("node.conflict.short", &[("from", &from.to_string())]);
    (differing.min_by_key(|other| other.epoch)?.id == node.id).then(|| Remark::plain(Role::Muted, text()))
}
