//! The words beside the lanes: their names, their state at the cursor, and the same for screen readers.

use super::canvas::Canvas;
use super::chart::{Chart, Hold, Outcome};
use super::layout::{Lane, Layout, Subject};
use crate::journal::history::{End, Grant, OPEN};
use netsplit_base::NodeId;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::Role;
use netsplit_words::{self as words, render};

/// A heading, its color, and a remark that may be empty.
type Caption = (String, Role, String);

/// Writes a lane's name on its left and, on a wide stage, its state on its right. The lanes of `failover` write their own.
pub(super) fn draw(canvas: &mut Canvas<'_>, lane: &Lane) {
    if matches!(lane.subject, Subject::Timer | Subject::Log(_)) {
        return;
    }
    let (chart, layout) = (canvas.chart, canvas.layout);
    let (columns, row) = (layout.columns, layout.row(lane));
    let (name, role, about) = name(chart, layout, lane.subject, columns.is_narrow);
    columns.name(&mut canvas.sheet, row, (&name, &about), role);
    if !columns.is_narrow && lane.subject != Subject::Storage {
        let (heading, role, remark) = state(chart, layout, lane.subject);
        let area = Area { left: columns.side.left, width: columns.side.width + 6.0, ..row };
        canvas.sheet.caption(area, Label::new(heading, (row.height * 0.75).floor().min(15.0), role).bold(), &remark);
    }
}

fn folded(chart: &Chart, layout: &Layout) -> Vec<NodeId> {
    chart.clients().filter(|client| layout.is_folded(*client)).collect()
}

fn name(chart: &Chart, layout: &Layout, subject: Subject, is_short: bool) -> Caption {
    let title =
        |key: &str, n: usize| chart.title(&format!("{key}{}", if is_short { "-short" } else { "" }), &[("n", &n.to_string())]);
    match subject {
        Subject::Client(client) => {
            let token = chart.holds_of(client).next_back().map_or(String::new(), |hold| chart.token(hold.fence));
            (render::capital(chart.name(client)), chart.hue(client), token)
        }
        Subject::Others => (title("others", folded(chart, layout).len()), Role::Ink, String::new()),
        Subject::Service | Subject::Timer => {
            let nodes = chart.lock_nodes().len();
            let up = chart.lock_nodes().filter(|node| chart.outage_at(*node, chart.now_us).is_none()).count();
            let key = match (chart.is_on_raft, layout.nodes_agree) {
                (true, _) if up < nodes => "servers-up",
                (true, _) => "servers",
                (false, true) => "agree",
                (false, false) => "majority",
            };
            (title("service", 0), Role::Ink, chart.text(key, &[("n", &nodes.to_string()), ("up", &up.to_string())]))
        }
        Subject::Log(node) => (chart.name(node), Role::Ink, String::new()),
        Subject::Node(node) if is_short => (chart.name(node), Role::Ink, String::new()),
        Subject::Node(node) => (chart.title("node", &[("node", &chart.name(node))]), Role::Ink, String::new()),
        Subject::Leader => (chart.title("leader", &[]), Role::Ink, String::new()),
        Subject::Network => (chart.title("network", &[]), Role::Ink, String::new()),
        Subject::Storage => {
            let key = words::key_name(chart.holds.first().map_or(chart.first_key, |hold| hold.key).into());
            let about = if chart.has_many_keys() { "values" } else { "value-of" };
            (chart.title("storage", &[]), Role::Ink, chart.text(about, &[("key", &key)]))
        }
    }
}

fn state(chart: &Chart, layout: &Layout, subject: Subject) -> Caption {
    let plain = |heading: String| (heading, Role::Ink, String::new());
    match subject {
        Subject::Client(client) => client_state(chart, client),
        Subject::Others => {
            let waiting = chart.waits.iter().filter(|wait| wait.until_us == OPEN && layout.is_folded(wait.client)).count();
            plain(chart.title("others-wait", &[("n", &waiting.to_string())]))
        }
        Subject::Service | Subject::Timer => grant_state(chart, &chart.leases, None),
        Subject::Log(node) => plain(
            outage(chart, node)
                .unwrap_or_else(|| chart.title(if chart.leader() == Some(node) { "leader" } else { "follower" }, &[])),
        ),
        Subject::Node(node) => outage(chart, node).map_or_else(|| grant_state(chart, &chart.keys, Some(node)), plain),
        Subject::Leader => plain(match chart.leader() {
            Some(leader) => chart.title("leads", &[("node", &chart.name(leader))]),
            None => chart.title("no-leader", &[]),
        }),
        Subject::Network => {
            let is_cut = chart.partitions.last().is_some_and(|partition| partition.until_us == OPEN);
            plain(chart.title(if is_cut { "partition" } else { chart.link_fault.unwrap_or("healed") }, &[]))
        }
        Subject::Storage => {
            let count = |outcome| chart.writes.iter().filter(|write| write.outcome == outcome).count().to_string();
            let [accepted, rejected, open] = [Outcome::Accepted, Outcome::Rejected, Outcome::Verifying].map(count);
            let args = [("accepted", &*accepted), ("rejected", &*rejected), ("open", &*open)];
            let counts = chart.title(if chart.has_sequencers { "writes-verified" } else { "writes" }, &args);
            (counts, Role::Ink, outage(chart, chart.storage()).unwrap_or_default())
        }
    }
}

/// `Paused` or `Crashed`; `None` if the node runs.
pub(super) fn outage(chart: &Chart, node: NodeId) -> Option<String> {
    chart.outage_at(node, chart.now_us).map(|outage| chart.title(if outage.is_pause { "paused" } else { "crashed" }, &[]))
}

fn client_state(chart: &Chart, client: NodeId) -> Caption {
    let since = |key: &str, at_us: u64| chart.text(key, &[("length", &chart.duration(chart.now_us.abs_diff(at_us)))]);
    let hold = chart.holds_of(client).rfind(|hold| hold.covers(chart.now_us));
    let wait = chart.waits.iter().rfind(|wait| wait.client == client);
    let has_lost_write =
        chart.stored().and_then(|value| chart.overwritten_by(value)).is_some_and(|lost| lost.write.token.client == client);
    let (key, role, remark) = match (hold, wait) {
        (Some(hold), _) if hold.backed_until_us <= chart.now_us => {
            ("mistaken-now", Role::Violated, chart.text(if chart.is_on_raft { "no-lease" } else { "no-majority" }, &[]))
        }
        (Some(_), _) if has_lost_write => ("lost-write", Role::Ink, chart.text("although", &[])),
        (None, _) if has_lost_write => ("lost-write", Role::Ink, String::new()),
        (Some(hold), _) if chart.is_excess(hold) => ("excess", Role::Violated, String::new()),
        (Some(hold), _) => {
            (if chart.permits > 1 { "holds-permit" } else { "holds" }, chart.hue(client), since("relies", hold.until_us))
        }
        (None, Some(wait)) if wait.until_us == OPEN => ("waiting", Role::Ink, since("since", wait.from_us)),
        (None, Some(wait)) if wait.has_failed => ("no-lock", Role::Ink, since("gave-up-ago", wait.until_us)),
        (None, _) => {
            let lease = chart.holds_of(client).next_back().and_then(|hold| chart.lease_of(hold.token));
            let expired = lease.filter(|lease| lease.end == End::Expiry && lease.until_us <= chart.now_us);
            ("no-lock", Role::Ink, expired.map_or(String::new(), |lease| since("expired-ago", lease.until_us)))
        }
    };
    match outage(chart, client) {
        Some(status) => (status, Role::Ink, chart.text(key, &[])),
        None => (chart.title(key, &[]), role, remark),
    }
}

/// The state of one node or, without a node, of the service.
fn grant_state(chart: &Chart, grants: &[Grant], node: Option<NodeId>) -> Caption {
    let own = || grants.iter().filter(move |grant| grant.node == node);
    let current: Vec<&Grant> = own().filter(|grant| chart.is_now(grant.from_us, grant.until_us)).collect();
    let plain = |key: &str| (chart.title(key, &[("n", &current.len().to_string())]), Role::Ink, String::new());
    match current[..] {
        [grant] => {
            let has_timer = !chart.is_on_raft || chart.leader().is_some();
            let left = chart.text("left", &[("length", &chart.duration(grant.expires_us.saturating_sub(chart.now_us)))]);
            let heading = chart.title("held-by", &[("client", &chart.name(grant.token.client))]);
            (heading, chart.hue(grant.token.client), if has_timer { left } else { String::new() })
        }
        [_, ..] => plain("grants"),
        [] if chart.delays.last().is_some_and(|delay| delay.until_us == OPEN) => plain("delay"),
        [] if chart.expired_keys_block
            && !chart.is_on_raft
            && own().next_back().is_some_and(|grant| grant.end == End::Expiry) =>
        {
            plain("blocked")
        }
        [] => plain("free"),
    }
}

/// A lane's name and state for screen readers.
pub(super) fn sentence(chart: &Chart, layout: &Layout, subject: Subject) -> String {
    let ((name, _, about), (heading, _, remark)) = (name(chart, layout, subject, false), state(chart, layout, subject));
    let joined = |first: String, second: String| if second.is_empty() { first } else { format!("{first}, {second}") };
    let own = format!("{}: {}.", joined(name, about), joined(heading, remark));
    let names_leader =
        matches!(subject, Subject::Service | Subject::Timer) && chart.is_on_raft && layout.lane(Subject::Leader).is_none();
    if names_leader { format!("{own} {}", sentence(chart, layout, Subject::Leader)) } else { own }
}

/// The clients' beliefs at the cursor, as sentences.
pub(super) fn beliefs(chart: &Chart) -> String {
    let belief = |hold: &Hold| {
        let (key, until) = (words::key_name(hold.key.into()), words::time(chart.lang, hold.until_us));
        // A belief that ends with this moment rests on no clock: the client writes as the holder.
        let text = if hold.until_us <= chart.now_us.saturating_add(1) { "believes-now" } else { "believes" };
        chart.title(text, &[("client", &chart.name(hold.token.client)), ("key", &key), ("until", &until)])
    };
    let sentences: Vec<String> = chart.holds_now().map(belief).collect();
    if sentences.is_empty() { chart.title("nobody", &[]) } else { sentences.join(" ") }
}
