//! Raft's ring with the grid of its logs, against the state of the servers.

use crate::legibility::write_sheet;
use crate::support::lab::{lab_at, seek};
use crate::support::legibility::text_faults;
use crate::support::scenarios::built_in;
use crate::support::scenes::{assert_shows, label_of, text_of, texts};
use netsplit_base::NodeId;
use netsplit_base::time::MS;
use netsplit_contract::inspect::{EntryState, FieldValue, Fill, NodeStatus, NodeView};
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::scene::{Form, Role, Scene};
use netsplit_lab::playback::Playback;
use netsplit_sim::plan::{Action, Cut};
use netsplit_words::Lang;

const LAPTOP: (f64, f64) = (1026.0, 429.0);
const PROJECTOR: (f64, f64) = (768.0, 317.0);
const PHONE: (f64, f64) = (360.0, 400.0);
const TURNED_PHONE: (f64, f64) = (470.0, 350.0);
const WINDOWS: [(f64, f64); 6] = [LAPTOP, PROJECTOR, (940.0, 420.0), PHONE, (390.0, 460.0), (1500.0, 800.0)];
/// A presentation in a low window, an embed, and a phone without and with Details.
const LOW_WINDOWS: [(f64, f64); 5] = [(690.0, 260.0), (910.0, 280.0), (640.0, 288.0), (360.0, 280.0), (360.0, 200.0)];

/// A phone shows only each server's last entry.
fn has_grid((width, _): &(f64, f64)) -> bool {
    *width >= 600.0
}

fn playground(servers: u16) -> Playback {
    let mut plan = built_in("raft/play").plan;
    plan.cluster.servers = servers;
    lab_at(plan, 2_000 * MS)
}

fn wait_ms(lab: &mut Playback, ms: u64) {
    seek(lab, lab.cursor().at_us + ms * MS);
}

/// Plays until the laptop's picture passes a test.
#[track_caller]
fn wait_for(lab: &mut Playback, test: impl Fn(&Scene) -> bool) {
    for _ in 0..1_000 {
        if test(&picture(lab, LAPTOP)) {
            return;
        }
        wait_ms(lab, 5);
    }
    panic!("the picture never shows it");
}

fn act(lab: &mut Playback, action: Action) {
    lab.act(action).expect("the action is possible");
}

fn picture(lab: &Playback, (width, height): (f64, f64)) -> Scene {
    lab.scene("cluster", &ViewOptions::sized(width, height)).expect("the view exists")
}

fn servers(lab: &Playback) -> Vec<NodeView> {
    lab.run().session().run().nodes().into_iter().filter(|node| !node.client).collect()
}

fn with_role(lab: &Playback, fill: Fill) -> NodeId {
    servers(lab).iter().find(|node| node.role.fill == fill).expect("a server has the role").id
}

/// Cuts off the leader and the first client with the largest minority, before that client's next write.
fn cut_off_leader(lab: &mut Playback) {
    wait_for(lab, |scene| scene.label.matches(": acknowledged.").count() == 2);
    let cluster = lab.run().session().run().cluster();
    let leader = with_role(lab, Fill::Solid);
    let minority = (0..(cluster.servers - 1) / 2).map(|n| NodeId((leader.0 + n) % cluster.servers));
    act(lab, Action::Cut(Cut::Islands(vec![minority.chain([cluster.client(0)]).collect()])));
}

/// The moment at which the old leader deletes what it has appended in a partition of this length.
pub(crate) fn at_deletion(servers: u16, partition_ms: u64) -> Playback {
    let mut lab = playground(servers);
    let id = format!("deleted:{}", with_role(&lab, Fill::Solid).0);
    cut_off_leader(&mut lab);
    wait_ms(&mut lab, partition_ms);
    act(&mut lab, Action::Heal(Vec::new()));
    wait_for(&mut lab, |scene| scene.find(&id).is_some());
    lab
}

/// Visits the moments of a partition, its healing and a leader's crash.
fn tour(servers: u16, mut visit: impl FnMut(&mut Playback, &str)) {
    let mut lab = playground(servers);
    let mut watch = |lab: &mut Playback, phase: &str, step_ms| {
        for step in 0..8 {
            wait_ms(lab, step_ms);
            visit(lab, &format!("{servers}-{phase}-{step}"));
        }
    };
    cut_off_leader(&mut lab);
    watch(&mut lab, "cut", 230);
    act(&mut lab, Action::Heal(Vec::new()));
    watch(&mut lab, "healed", 90);
    let leader = with_role(&lab, Fill::Solid);
    act(&mut lab, Action::Crash(leader));
    watch(&mut lab, "crashed", 45);
}

/// The texts on a shape, without spaces.
fn written_on(scene: &Scene, id: &str) -> String {
    let (left, top, right, bottom) = scene.find(id).expect(id).bounds();
    let all = scene.shapes.iter().filter_map(text_of);
    let inside = all.filter(|text| (left..right).contains(&text.at.x) && (top..bottom).contains(&text.at.y));
    inside.map(|text| text.content.replace(' ', "")).collect()
}

fn illegible(lab: &mut Playback, moment: &str) -> Vec<String> {
    let mut faults = Vec::new();
    for lang in [Lang::De, Lang::En] {
        lab.run_mut().set_lang(lang);
        let name = format!("ring.{moment}.{}", lang.code());
        let options = WINDOWS.map(|(width, height)| ViewOptions { lang, ..ViewOptions::sized(width, height) });
        let scenes = options.map(|options| lab.scene("cluster", &options).expect("the view exists"));
        write_sheet(&name, &scenes);
        for scene in scenes.iter().filter(|scene| scene.find("log:0").is_some() || scene.width < 600.0) {
            faults.extend(text_faults(scene).iter().map(|fault| format!("{name}, {}: {fault}", scene.width)));
        }
    }
    faults
}

fn assert_row_is_true(lab: &Playback, scene: &Scene, server: &NodeView) {
    let log = server.log.expect("a server has a log");
    let has_end = scene.find(&format!("entry:{}:{}", server.id.0, log.last)).is_some();
    assert!(has_end || written_on(scene, &format!("log:{}", server.id.0)).contains(&format!("endsatentry{}", log.last)));
    let mut previous_term = None;
    for entry in lab.run().session().run().log(server.id, 1, log.last) {
        let id = format!("entry:{}:{}", server.id.0, entry.index);
        let Some(cell) = scene.find(&id) else { continue };
        let command = if entry.label == "-" { "no-op" } else { &entry.label };
        // A deleted entry takes the upper line of a cell, and a rift a part of each row.
        let has_deleted = scene.find(&format!("deleted:{}", server.id.0)).is_some();
        let is_low = has_deleted || scene.find("rift").is_some();
        let text = written_on(scene, &id);
        let is_correction = has_deleted && text.strip_prefix(command).is_some_and(|struck| struck.contains("x="));
        let is_short = [command, &format!("{command}T{}", entry.epoch)].contains(&&*text);
        let is_one_line = text == format!("{command},term{}", entry.epoch);
        // Only the first of several entries of one term names it.
        let follows_same_term = previous_term.replace(entry.epoch) == Some(entry.epoch) && text == command;
        assert!(
            follows_same_term
                || text == format!("{command}term{}", entry.epoch)
                || (is_low && (is_short || is_one_line || is_correction)),
            "{id}: {text}"
        );
        let is_filled = scene.shapes.iter().any(|it| it.bounds() == cell.bounds() && it.fill == Some(Role::epoch(entry.epoch)));
        assert_eq!(is_filled, entry.state >= EntryState::Committed, "{id}");
    }
    let store = &server.fields.iter().find(|field| field.key == "raft.field.store").expect("a server has a store").value;
    let id = format!("applied:{}", server.id.0);
    if server.status == NodeStatus::Running && *store != FieldValue::Data(String::new()) {
        assert_eq!(FieldValue::Data(written_on(scene, &id)), *store);
    } else {
        assert!(scene.find(&id).is_none());
    }
}

#[test]
fn each_row_stays_in_place_and_shows_what_its_server_knows() {
    for count in 3..=9 {
        let first = picture(&playground(count), LAPTOP);
        tour(count, |lab, moment| {
            let scene = picture(lab, LAPTOP);
            for server in servers(lab) {
                let id = format!("log:{}", server.id.0);
                let is_in_place = scene.find(&id).expect(&id).bounds() == first.find(&id).expect(&id).bounds();
                assert!(is_in_place || scene.find("rift").is_some(), "{moment}: only a partition moves a row");
                assert_row_is_true(lab, &scene, &server);
            }
        });
    }
}

#[test]
fn three_to_nine_servers_are_legible() {
    let mut faults = Vec::new();
    for count in 3..=9 {
        tour(count, |lab, moment| faults.extend(illegible(lab, moment)));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn no_link_passes_through_a_server() {
    for count in 3..=9 {
        tour(count, |lab, moment| {
            let scene = picture(lab, LAPTOP);
            for link in scene.shapes.iter().filter(|shape| shape.id.as_ref().is_some_and(|id| id.starts_with("link:"))) {
                let Form::Line { points } = &link.form else { continue };
                for server in 0..count {
                    let node = scene.find(&format!("node:{server}")).expect("every server is drawn");
                    let Form::Circle { center, radius } = node.form else { panic!("a server is a circle") };
                    let mut way = (0..=20).map(|n| points[0].towards(points[1], f64::from(n) / 20.0));
                    assert!(way.all(|at| at.distance(center) > radius), "{moment}: {:?}", link.id);
                }
            }
        });
    }
}

#[test]
fn a_deleted_entry_stays_for_a_moment_after_a_long_partition_and_then_while_its_index_is_in_view() {
    let id = format!("deleted:{}", with_role(&playground(5), Fill::Solid).0);
    for partition_ms in [1_500, 20_000] {
        let mut lab = at_deletion(5, partition_ms);
        let at_us = lab.cursor().at_us;
        let scene = picture(&lab, LAPTOP);
        assert_eq!(illegible(&mut lab, &format!("deleted-{partition_ms}")), [""; 0]);
        let index = deleted_index(&scene, &id);
        for (ms, is_kept) in [(290, true), (20, false), (300, false), (3_000, false)] {
            wait_ms(&mut lab, ms);
            for (width, height) in WINDOWS {
                let options = ViewOptions { naming: Naming::Ids, ..ViewOptions::sized(width, height) };
                let scene = lab.scene("cluster", &options).expect("the view exists");
                let is_in_view = scene.find(&format!("{}:{index}", id.replace("deleted", "entry"))).is_some();
                assert!(scene.find(&id).is_some() || !(is_kept || is_in_view), "{ms} ms later, at {width}");
                assert!(scene.find(&id).is_none() || ms < 3_000);
            }
        }
        seek(&mut lab, at_us - 5 * MS);
        let row_before = written_on(&picture(&lab, LAPTOP), &id.replace("deleted", "log"));
        let struck = written_on(&scene, &id).replace('T', "term").replace(',', "");
        assert!(struck.starts_with("x=") && row_before.contains(&struck), "{row_before}");
        seek(&mut lab, at_us);
        assert!(picture(&lab, LAPTOP) == scene);
    }
}

fn deleted_index(scene: &Scene, id: &str) -> u64 {
    let label = label_of(scene, id);
    label.split_once("entry ").and_then(|(_, rest)| rest.split(',').next()?.parse().ok()).expect("it names its index")
}

#[test]
fn a_repaired_log_has_no_gap_at_any_size() {
    let leader = with_role(&playground(5), Fill::Solid);
    let mut lab = at_deletion(5, 1_500);
    for _ in 0..8 {
        wait_ms(&mut lab, 40);
        for window in WINDOWS.into_iter().chain(LOW_WINDOWS).filter(has_grid) {
            let scene = picture(&lab, window);
            let has = |server: NodeId, index| scene.find(&format!("entry:{}:{index}", server.0)).is_some();
            let other = NodeId((leader.0 + 3) % 5);
            let last = servers(&lab)[leader.index()].log.expect("a server has a log").last;
            let gap = (1..=last).find(|index| has(other, *index) && !has(leader, *index));
            assert_eq!(gap, None, "{window:?}");
        }
    }
}

#[test]
fn a_projector_and_an_embed_keep_the_grid_and_a_low_phone_keeps_the_deleted_entry() {
    let id = format!("deleted:{}", with_role(&playground(5), Fill::Solid).0);
    let lab = at_deletion(5, 1_500);
    let scenes = LOW_WINDOWS.map(|window| picture(&lab, window));
    write_sheet("ring.low", &scenes);
    for scene in &scenes {
        assert_eq!(scene.find("log:4").is_some(), has_grid(&(scene.width, scene.height)));
        assert!(scene.find(&id).is_some(), "{} x {}", scene.width, scene.height);
        assert_eq!(text_faults(scene), [""; 0], "{} x {}", scene.width, scene.height);
    }
}

#[test]
fn neighboring_terms_of_one_hue_differ_in_shade() {
    let mut lab = at_deletion(5, 1_500);
    wait_ms(&mut lab, 10);
    let leader = with_role(&lab, Fill::Solid);
    let entries = lab.run().session().run().log(leader, 1, 99);
    let new = entries.iter().position(|entry| entry.epoch > 1).expect("it has a new term");
    assert_eq!(Role::epoch(entries[new].epoch), Role::epoch(1), "term {} has the hue of term 1", entries[new].epoch);
    let scenes = ["cluster", "log"].map(|view| lab.scene(view, &ViewOptions::sized(LAPTOP.0, LAPTOP.1)).expect(view));
    write_sheet("ring.shades", &scenes);
    for scene in &scenes {
        let [before, after] = [new - 1, new].map(|n| {
            let cell = scene.find(&format!("entry:{}:{}", leader.0, entries[n].index)).expect("it is in view");
            Vec::from_iter(scene.shapes.iter().filter(|it| it.bounds() == cell.bounds()).filter_map(|it| it.fill))
        });
        assert_ne!(before, after);
    }
}

#[test]
fn the_minoritys_client_gets_no_answer() {
    let mut lab = playground(5);
    cut_off_leader(&mut lab);
    wait_ms(&mut lab, 1_000);
    wait_for(&mut lab, |scene| texts(scene).iter().any(|text| text.starts_with("Done: x = ")));
    for window in WINDOWS.into_iter().chain([TURNED_PHONE]) {
        let scene = picture(&lab, window);
        let mut by_size = Vec::from_iter(scene.shapes.iter().filter_map(|shape| Some((text_of(shape)?, shape.fill))));
        by_size.sort_by(|a, b| b.0.size.total_cmp(&a.0.size));
        // The answer may stand on two lines.
        by_size.retain(|(text, _)| text.content != "No");
        let largest = Vec::from_iter(by_size[..2].iter().map(|(text, fill)| (text.content.get(..4).unwrap_or_default(), *fill)));
        let is_unanswered = ["No a", "answ"].iter().any(|start| largest.contains(&(start, Some(Role::Violated))));
        assert!(is_unanswered, "{window:?}: {largest:?}");
        assert!(largest.contains(&("Done", Some(Role::Ink))), "{window:?}: {largest:?}");
    }
}

#[test]
fn a_healthy_cluster_on_a_phone_shows_its_answers_without_a_pause_and_only_its_leaders_term() {
    for system in ["raft", "paxos", "pbft", "hotstuff"] {
        let mut lab = lab_at(built_in(&format!("{system}/play")).plan, 2_000 * MS);
        for _ in 0..40 {
            wait_ms(&mut lab, 17);
            for window in [PHONE, TURNED_PHONE] {
                let scene = picture(&lab, window);
                let count = |start: &str| texts(&scene).iter().filter(|text| text.starts_with(start)).count();
                assert_eq!(count("Done: x = "), 2, "{system}: {:?}", texts(&scene));
                assert!(system != "raft" || count("term ") == 1, "{:?}", texts(&scene));
                assert!(!scene.shapes.iter().any(|shape| shape.id.as_ref().is_some_and(|id| id.starts_with("entry:"))));
            }
        }
    }
}

#[test]
fn a_cut_off_followers_term_is_the_largest_figure_after_the_answers_and_its_votes_are_refused() {
    let mut lab = playground(5);
    let follower = with_role(&lab, Fill::Outline);
    act(&mut lab, Action::Cut(Cut::Isolate(follower)));
    wait_ms(&mut lab, 1_000);
    assert_eq!(illegible(&mut lab, "isolated"), [""; 0]);
    let term = format!("term {}", servers(&lab)[follower.index()].epoch.expect("a server has a term"));
    for window in WINDOWS {
        let scene = picture(&lab, window);
        if !has_grid(&window) {
            assert_shows(&scene, &["Candidate", &term]);
            assert!(!texts(&scene).iter().any(|text| text.ends_with("votes")), "{window:?}");
            continue;
        }
        assert_shows(&scene, &["Candidate", "1 of 5 votes"]);
        let figures = scene.shapes.iter().filter_map(text_of).filter(|text| !text.content.starts_with("Done"));
        let largest = figures.max_by(|a, b| a.size.total_cmp(&b.size));
        assert_eq!(largest.expect("there are texts").content, term, "{window:?}");
    }
    act(&mut lab, Action::Heal(Vec::new()));
    wait_for(&mut lab, |scene| scene.label.matches("refuses to vote").count() > 1);
    assert_eq!(illegible(&mut lab, "refused"), [""; 0]);
    assert_shows(&picture(&lab, LAPTOP), &["refused"]);
}

#[test]
fn servers_can_be_cut_off_one_by_one() {
    let mut faults = Vec::new();
    for count in 3..=9 {
        let mut lab = playground(count);
        let leader = with_role(&lab, Fill::Solid);
        for n in 1..count {
            act(&mut lab, Action::Cut(Cut::Isolate(NodeId((leader.0 + n) % count))));
            wait_ms(&mut lab, 600);
            faults.extend(illegible(&mut lab, &format!("{count}-isolated-{n}")));
            if n == 1 {
                assert_shows(&picture(&lab, LAPTOP), &["Candidate", "client 1"]);
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_dragged_server_stays_off_the_grid_and_can_be_clicked() {
    let options = ViewOptions { moved: vec![(NodeId(1), 0.9, 0.5)], ..ViewOptions::sized(LAPTOP.0, LAPTOP.1) };
    let scene = playground(5).scene("cluster", &options).expect("the view exists");
    let (left, _, right, _) = scene.find("node:1").expect("it is drawn").bounds();
    assert!(right < scene.find("log:0").expect("there is a grid").bounds().0);
    assert_eq!(scene.hit(left.midpoint(right), LAPTOP.1 / 2.0), Some("node:1"));
}

#[test]
fn a_snapshot_takes_the_place_of_its_entries() {
    let mut plan = built_in("raft/play").plan;
    plan.settings.iter_mut().find(|setting| setting.name == "snapshot_entries").expect("the plan names it").value = 4;
    let mut lab = lab_at(plan, 900 * MS);
    let node = with_role(&lab, Fill::Outline);
    act(&mut lab, Action::Crash(node));
    wait_ms(&mut lab, 5_000);
    assert_eq!(illegible(&mut lab, "snapshot"), [""; 0]);
    act(&mut lab, Action::Restart { node, empty: false });
    let id = format!("snapshot:{}", node.0);
    wait_for(&mut lab, |scene| scene.find(&id).is_some());
    let last = servers(&lab)[node.index()].log.expect("a server has a log").first - 1;
    let scene = picture(&lab, LAPTOP);
    assert!(label_of(&scene, &id).ends_with(&format!("up to {last}")));
    assert!(written_on(&scene, &format!("applied:{}", node.0)).starts_with("x="));
}

#[test]
fn a_phones_ring_stays_in_place_while_its_logs_differ() {
    let id = format!("deleted:{}", with_role(&playground(5), Fill::Solid).0);
    let labs = [playground(5), at_deletion(5, 1_500)];
    for window in [PHONE, TURNED_PHONE] {
        let [equal, differing] = labs.each_ref().map(|lab| picture(lab, window));
        for node in (0..7).map(|n| format!("node:{n}")) {
            assert_eq!(equal.find(&node).expect(&node).bounds(), differing.find(&node).expect(&node).bounds());
        }
        assert!(written_on(&differing, &id).starts_with("x="), "{window:?}");
    }
}

#[test]
fn a_lesson_has_the_grid_too() {
    assert!(picture(&lab_at(built_in("raft/leader-crash").plan, 900 * MS), LAPTOP).find("log:0").is_some());
}

#[test]
fn a_long_log_needs_no_more_shapes() {
    let mut lab = playground(5);
    let [early, late] = [2_000, 60_000].map(|ms| {
        wait_ms(&mut lab, ms);
        picture(&lab, LAPTOP).shapes.len()
    });
    assert!(late < early + 40, "{early} shapes, then {late}");
}
