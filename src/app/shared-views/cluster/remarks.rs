//! The texts in a node's column: a client's results, a leader's votes and last acknowledged write, and remarks on a node's state.

use super::frame::Frame;
use super::{inscription, results};
use netsplit_contract::inspect::{FieldValue, Fill, NodeStatus, NodeView};
use netsplit_contract::stored::Stored;
use netsplit_drawing::arrangement::Subject;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::scene::Role;
use netsplit_words as words;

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
    // A playground's client has its answer, which says it all.
    if shows_write && frame.options.is_playground {
        return Vec::new();
    }
    // Under steady traffic, a client's retries and its queue would distract from its writes.
    let shows_only_results = node.client && node.status == NodeStatus::Running && frame.has_steady_traffic();
    if shows_only_results && let Some(run) = frame.run {
        return results::of(frame, run, node, stored, shows_write);
    }
    let is_sparse = frame.is_compact() && !node.client;
    let mut remarks = if is_sparse { Vec::new() } else { remarks_on_items(frame, node, stored, shown) };
    for remark in &stored.remarks {
        let wordings = words::stage::remark(frame.lang(), remark, &frame.names);
        remarks.push(Remark { role: Role::Ink, bold: false, wordings });
    }
    if is_sparse {
        return remarks;
    }
    if node.client
        && let Some(run) = frame.run
    {
        remarks.extend(results::of(frame, run, node, stored, shows_write));
    } else {
        remarks.extend(acknowledged_write(frame, node, stored).or_else(|| conflict(frame, node)));
    }
    add_votes_and_state(&mut remarks, frame, node, shown);
    remarks
}

/// Adds a node's votes in bold and then its state, without repeating anything that the picture already says.
fn add_votes_and_state(remarks: &mut Vec<Remark>, frame: &Frame<'_>, node: &NodeView, shown: &[FieldValue]) {
    let election = frame.elections.iter().find(|election| election.node == node.id);
    let votes = election.map(|election| election.tally(frame));
    if let Some(election) = election
        && !has_row_in_tally(frame, node)
    {
        let mut wordings = vec![election.tally(frame)];
        if frame.table().is_some() && node.role.fill == Fill::Half {
            wordings = vec![election.so_far(frame)];
        } else if frame.has_grid() {
            wordings.push(election.share(frame));
        }
        remarks.push(Remark { role: Role::Ink, bold: true, wordings });
    }
    let stamp = words::stamp(&node.fields, frame.names.fields);
    for text in state(frame, node) {
        let is_votes = Some(&text) == votes.as_ref();
        let is_stamp = Some(&text) == stamp.as_ref();
        // The items say what the stamp would say.
        if is_votes || (is_stamp && !shown.is_empty()) {
            continue;
        }
        remarks.push(Remark::plain(if is_stamp { Role::Ink } else { Role::Muted }, text));
    }
}

fn has_row_in_tally(frame: &Frame<'_>, node: &NodeView) -> bool {
    let Some(facts) = &frame.majorities else { return false };
    frame.shared.is_some()
        && frame.subject == Subject::Tally
        && facts.group.iter().chain(&facts.rival).any(|group| group.leader == node.id)
}

/// The remarks below a node's stored items, of which those with the `shown` keys are drawn: how many more there are, which kind
/// of write is pending, and how many copies it has.
fn remarks_on_items(frame: &Frame<'_>, node: &NodeView, stored: &Stored, shown: &[FieldValue]) -> Vec<Remark> {
    let mut remarks = Vec::new();
    if !shown.is_empty() {
        let left_out = stored.items.iter().filter(|item| !shown.contains(&item.key)).count();
        if left_out > 0 && frame.placement(node.id).is_large() {
            remarks.push(Remark::plain(Role::Muted, frame.numbered("stored.more", left_out as u64)));
        }
        if let Some(key) = stored.pending_kind {
            remarks.push(Remark::plain(Role::Muted, words::word(frame.lang(), key).to_owned()));
        }
    }
    if counts_copies(frame, node, stored, shown)
        && let Some(copies) = words::stage::copies(frame.lang(), stored)
    {
        remarks.push(Remark::plain(Role::Muted, copies));
    }
    remarks
}

/// Whether a node says how many copies its newest pending write has.
fn counts_copies(frame: &Frame<'_>, node: &NodeView, stored: &Stored, shown: &[FieldValue]) -> bool {
    if node.status != NodeStatus::Running {
        return false;
    }
    if shown.is_empty() {
        // In a picture of logs, the count appears only on a side without a majority, where it explains why the write is stuck.
        let Some(facts) = &frame.majorities else { return false };
        return 2 * frame.panel(node.id).servers.len() <= facts.voters.len();
    }
    // Below another item, the count would seem to be that item's.
    let newest_pending = stored.items.iter().rfind(|item| item.pending);
    newest_pending.is_none_or(|item| shown.contains(&item.key))
}

fn is_crashed_server(node: &NodeView) -> bool {
    !node.client && node.status == NodeStatus::Crashed
}

/// Whether a leader has the last acknowledged write. That it has is worth saying only while a server is down, and until
/// the value is overwritten.
fn acknowledged_write(frame: &Frame<'_>, node: &NodeView, stored: &Stored) -> Option<Remark> {
    let write = stored.acknowledged.as_ref()?;
    if is_crashed_server(node) || frame.majorities.is_some() {
        return None;
    }
    let is_stored = stored.items.iter().any(|item| item.key == write.item.key && item.values == write.item.values);
    // A write that followed the crash has survived nothing.
    let precedes_crash = !frame.attention.is_live || frame.attention.fault_us >= write.operation.returned_us;
    let has_survived = is_stored && precedes_crash && frame.nodes.iter().any(is_crashed_server);
    if !write.missing && !has_survived {
        return None;
    }
    let is_evidence = write.missing && frame.evidence.is_some_and(|evidence| evidence.nodes.contains(&node.id));
    let wordings = words::stage::acknowledged(frame.options.lang, write, &frame.names).into();
    Some(Remark { role: if is_evidence { Role::Violated } else { Role::Ink }, bold: true, wordings })
}

/// The node's status, queue and clock, and its role if that is not written on it.
fn state(frame: &Frame<'_>, node: &NodeView) -> Vec<String> {
    let placement = frame.placement(node.id);
    let mut texts = words::node_remarks(frame.options.lang, node, &frame.names);
    // The card of a program's server already says that it halted, and why.
    if frame.program.is_some() {
        texts.retain(|text| text != words::status(frame.lang(), NodeStatus::Halted));
    }
    let title = inscription::title(frame, node);
    // Beside a log, the badge of a crash is enough.
    let has_badge = frame.majorities.is_some() && node.status == NodeStatus::Crashed;
    let needs_title = !node.client && placement.is_large() && !inscription::is_plain(frame, node);
    if has_badge || inscription::has_title(frame, node, placement) {
        texts.retain(|text| text != title);
    } else if needs_title && !texts.iter().any(|text| text == title) {
        texts.push(title.to_owned());
    }
    texts
}

/// A remark with the position from which a node's log conflicts with another. To say it only once, it is `None` for all but the
/// first such node in the oldest epoch. It is also `None` for a small node, and in a picture whose subject is the logs.
fn conflict(frame: &Frame<'_>, node: &NodeView) -> Option<Remark> {
    let from = node.log?.conflict?;
    if !frame.placement(node.id).is_large() || frame.majorities.is_some() {
        return None;
    }
    let differing = frame.nodes.iter().filter(|other| other.log.is_some_and(|log| log.conflict == Some(from)));
    let reporter = differing.min_by_key(|other| other.epoch)?;
    if reporter.id != node.id {
        return None;
    }
    Some(Remark::plain(Role::Muted, frame.say("node.conflict.short", &[("from", &from.to_string())])))
}
