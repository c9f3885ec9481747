//! Pictures after a reader's own faults, and lessons over the plans of older links.

use crate::legibility::decisive::shows;
use crate::legibility::{WINDOWS, write_sheet};
use crate::support::lab::lab_at;
use crate::support::legibility::text_faults;
use crate::support::scenarios::{built_in, from_toml};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_lab::playback::Playback;
use netsplit_share::{Origin, link_text};
use netsplit_words::Lang;

const PUT: &str = "request = { client = 'client 1', ask = 'put x 1', of = 'S1' }";
const OTHER_PUT: &str = "request = { client = 'client 2', ask = 'put x 2', of = 'S1' }";

/// A run at a moment, after some actions. All times are in milliseconds.
fn played(system: &str, plan: &str, actions: &[(u64, &str)], ms: u64) -> Playback {
    let faults =
        Vec::from_iter(actions.iter().map(|(ms, action)| format!("{{ at = '{ms} ms', do = {{ {action} }} }}"))).join(", ");
    let text = format!("system = '{system}'\n[plan]\nseed = 1\nend = '60 s'\n{plan}\nfaults = [{faults}]");
    let plan = from_toml(&text).plan;
    lab_at(plan, ms * 1_000)
}

/// A Raft cluster with two clients, in which S1 leads first.
fn raft(servers: u16, more: &str, actions: &[(u64, &str)], ms: u64) -> Playback {
    let plan = format!("cluster = {{ servers = {servers}, clients = 2 }}\nnetwork.delay = '20 ms to 24 ms'\n{more}");
    played("raft", &plan, &[&[(20, "choose = 'timer election of S1'")], actions].concat(), ms)
}

/// The English pictures on a laptop and on a phone, after a check of both languages.
fn legible(lab: &Playback, view: &str, name: &str) -> [Scene; 2] {
    let [english, german] = [Lang::En, Lang::De].map(|lang| {
        let options = |(width, height)| ViewOptions { lang, verdicts_elsewhere: true, ..ViewOptions::sized(width, height) };
        [WINDOWS[0].whole, (360.0, 330.0)].map(|size| lab.scene(view, &options(size)).expect("the view exists"))
    });
    write_sheet(&format!("strays.{name}"), &english);
    assert_eq!(Vec::from_iter(english.iter().chain(&german).flat_map(text_faults)), [""; 0], "{name}");
    english
}

#[track_caller]
fn assert_shows(scenes: &[Scene], texts: &[&str]) {
    for scene in scenes {
        texts.iter().for_each(|text| assert!(shows(scene, text, false), "{text}, {} wide: {}", scene.width, scene.label));
    }
}

#[test]
fn logs_and_the_tally_survive_a_second_client_and_a_partition() {
    let lab = raft(5, "", &[(400, PUT), (600, OTHER_PUT), (800, "cut.islands = [['S1', 'S2', 'client 1']]")], 1_600);
    assert_shows(&legible(&lab, "cluster", "partition"), &["Has x = 2", "Elected S5", "x = 2 acknowledged"]);
}

#[test]
fn a_write_stays_saved_when_its_leader_loses_its_disk() {
    let lab = raft(3, "", &[(400, PUT), (850, "crash = 'S1'"), (860, "restart-empty = 'S1'")], 900);
    assert_shows(&legible(&lab, "cluster", "wiped")[..1], &["Has x = 1 2 of 3", "missing"]);
}

#[test]
fn a_finished_change_names_all_eight_voters() {
    let more = "settings.spare_servers = 1\ngenerator = { from = '250 ms', until = '60 s', every = '100 ms to 140 ms', keys = 2, mix.put = 1 }";
    let lab = raft(9, more, &[(800, "system = { verb = 'replace-server', node = 'S1', args = [1, 9] }")], 1_600);
    let scenes = legible(&lab, "members", "eight");
    assert_shows(&scenes, &["are now S2, S3, S4, S5, S6, S7, S8 and S9"]);
}

#[test]
fn a_leaders_idle_time_is_no_pause() {
    let replace = "system = { verb = 'replace-server', node = 'S1', args = [1, 4] }";
    let lab = raft(4, "settings.spare_servers = 1", &[(700, "crash = 'S4'"), (800, replace), (2_000, "crash = 'S1'")], 2_123);
    assert_shows(&legible(&lab, "members", "idle"), &["123 ms"]);
}

#[test]
fn a_log_without_a_snapshot_names_the_action_that_takes_one() {
    let lab = raft(5, "settings.snapshot_entries = 0", &[(400, PUT)], 1_000);
    assert_shows(&legible(&lab, "snapshot", "hint"), &["To shorten the log"]);
}

fn two_faced(servers: u16, more: &[(u64, &str)]) -> Playback {
    let split = [(408, "two-faces = { node = 'S1', second = ['S2', 'client 2'] }"), (410, PUT), (410, OTHER_PUT)];
    raft(servers, "", &[&split, more].concat(), 520)
}

#[test]
fn both_faces_show_their_values_without_room_for_cards() {
    for (servers, more) in [(3, &[(500, "cut.islands = [['S3']]")][..]), (5, &[]), (9, &[])] {
        for scene in legible(&two_faced(servers, more), "cluster", &format!("faces-{servers}")) {
            assert!(["x=1 x=2", "Face 2 tells S2 x = 2"].iter().any(|text| shows(&scene, text, false)), "{servers}");
        }
    }
}

#[test]
fn a_paused_server_gives_no_face_a_majority() {
    let scenes = legible(&two_faced(3, &[(411, "pause = 'S2'")]), "cluster", "paused");
    assert_shows(&scenes[..1], &["x = 2 1 of 3: no majority", "x = 1 saved"]);
}

#[test]
fn a_lost_disk_erases_a_reservation() {
    let plan = "cluster.clients = 1\nchoices.saga = 'orchestrated'\nnetwork.delay = '100 ms'\n\
                settings = { publish_delay_us = '100 ms', work_us = '100 ms' }";
    let order = "request = { client = 'client 1', ask = 'order bike 640' }";
    let actions = [(200, order), (1_900, "crash = 'Stock'"), (2_000, "restart-empty = 'Stock'")];
    let [early, late] = [5_000, 9_000].map(|ms| legible(&played("bus", plan, &actions, ms), "saga", "stock"));
    assert_shows(&late[..1], &["items left 1000", "no effect"]);
    let figure = |scene: &Scene| scene.find("figure").expect("it was half done").label.clone();
    assert_eq!(figure(&early[0]), figure(&late[0]));
}

#[test]
fn a_released_link_loses_its_lesson_only_if_its_requests_do_not_fit() {
    let rows = include_str!("../../../released/b5056cd/links.txt").lines().filter(|line| !line.starts_with('#'));
    let mut unfit = Vec::from_iter(rows.filter_map(|row| {
        let link = link_text::read(row.rsplit_once(' ')?.1).expect("a link");
        link.scenario.filter(|id| !Origin::default().keeps_lesson(&built_in(id), &link.plan))
    }));
    unfit.sort();
    unfit.dedup();
    assert_eq!(unfit, ["pbft/you-are-the-traitor", "raft/first-election"]);
}
