//! The map of regions and the figures of the lane view: they agree with the run, and the map's labels stay apart.

use crate::support::legibility::assert_legible;
use crate::support::runs::{at, restart, run, trouble};
use crate::support::scenes::texts;
use crate::systems::region::{CONTROLLER, IRELAND, MODES, TOKYO, VIRGINIA, ask, cut_off, figure, keep_busy, order, plan};
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::run::Run;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_sim::plan::{Action, ClockPlan, Cut, Plan};
use netsplit_toolkit::past::Past;
use netsplit_toolkit::{ViewInput, entry};
use netsplit_words::{self as words, Lang, Names};

fn draw(run: &dyn Run, options: &ViewOptions) -> Scene {
    let view = entry("region").expect("the system").pictures.views.iter().find(|view| view.id == "world").expect("the view");
    (view.draw)(&ViewInput { run, names: Names::of(run), now_us: run.now_us() as f64, options, past: Past::default() })
}

fn picture(plan: &Plan, at_ms: u64) -> Scene {
    draw(&*run(plan, at_ms * MS), &ViewOptions::sized(1100.0, 600.0))
}

/// The lane view of the whole run, without the trace.
fn lanes(plan: &Plan, at_ms: u64) -> Scene {
    let view = entry("region").expect("the system").pictures.views.iter().find(|view| view.id == "lanes").expect("the view");
    let (run, now_us) = (run(plan, at_ms * MS), (at_ms * MS) as f64);
    let options = ViewOptions { span: Some((0.0, now_us)), ..ViewOptions::sized(1100.0, 600.0) };
    (view.draw)(&ViewInput { run: &*run, names: Names::of(&*run), now_us, options: &options, past: Past::default() })
}

/// The card of the lane view.
fn outcome(plan: &Plan, at_ms: u64) -> String {
    says(&lanes(plan, at_ms), "figure")
}

fn says(scene: &Scene, id: &str) -> String {
    scene.find(id).and_then(|shape| shape.label.clone()).unwrap_or_else(|| panic!("no {id}"))
}

fn state(scene: &Scene, region: NodeId) -> String {
    says(scene, &format!("node:{}", region.0))
}

#[track_caller]
fn assert_has(text: &str, parts: &[&str]) {
    assert!(parts.iter().all(|part| text.contains(part)), "{text:?} lacks one of {parts:?}");
}

/// The users in Virginia and Ireland book seat 14A, 250 ms apart.
fn two_bookings(settings: &[(&str, &str)]) -> Plan {
    let mut plan = plan(3, settings);
    ask(&mut plan, 3_000, 0, "book 14A 1", None);
    ask(&mut plan, 3_250, 1, "book 14A 2", None);
    plan
}

#[test]
fn the_map_shows_a_cut_and_its_lag() {
    let mut plan = two_bookings(&[]);
    plan.faults = vec![at(2_000, cut_off(&plan, TOKYO))];
    let scene = picture(&plan, 9_000);
    assert_eq!([VIRGINIA, TOKYO].map(|region| state(&scene, region)), ["Virginia, Side A", "Tokyo, cut off, Side B"]);
    assert_has(&says(&scene, "link:2:4"), &["Lag 5.9 s, growing"]);
    assert!(texts(&scene).contains(&"Side B"));
}

#[test]
fn the_map_shows_a_skewed_clock() {
    let mut plan = two_bookings(&[]);
    plan.clocks = vec![ClockPlan { node: TOKYO, wall_offset_us: 2_000_000, rate_ppm: 0 }];
    assert_has(&state(&picture(&plan, 6_000), TOKYO), &["clock +2 s"]);
}

#[test]
fn each_rule_has_its_own_outcome_in_the_lanes() {
    assert_has(&outcome(&two_bookings(&[]), 3_400), &["Seat 14A: Virginia | Ireland", "Sold twice"]);
    assert_has(&outcome(&two_bookings(&[]), 6_000), &["Seat 14A: Ireland", "Sold twice"]);
    assert_has(&outcome(&two_bookings(&[("conflicts", "siblings")]), 6_000), &["Virginia | Ireland", "Sold twice"]);
    let plan = two_bookings(&[("mode", "strong")]);
    let latency = words::duration(Lang::En, figure(&*run(&plan, 6 * SECOND), CONTROLLER, "write-latency"));
    assert_has(&outcome(&plan, 6_000), &[&latency, "Sold once"]);
    let mut skewed = two_bookings(&[]);
    skewed.clocks = vec![ClockPlan { node: VIRGINIA, wall_offset_us: 2_000_000, rate_ppm: 0 }];
    assert_has(&lanes(&skewed, 6_000).label, &["Seat 14A: Virginia", "timestamp is 2 s in the future"]);
}

#[test]
fn the_time_bar_names_the_lag_of_the_slowest_link() {
    let plan = two_bookings(&[]);
    let overlay =
        (entry("region").expect("the system").pictures.overlay)(&*run(&plan, 6 * SECOND), Lang::En).expect("an overlay");
    let longest = overlay.curve_label.strip_prefix("lag: up to").expect("the label");
    assert_has(&says(&picture(&plan, 6_000), "link:3:4"), &[&format!("Last lag{longest}")]);
}

#[test]
fn broken_rules_show_their_damage() {
    for (mutant, finding) in [("no_version_check", "Regions disagree"), ("ack_before_commit", "while not on disk")] {
        let mut plan = two_bookings(&[]);
        plan.mutants = vec![mutant.to_owned()];
        plan.disk.fsync_us_min = 50 * MS;
        plan.disk.fsync_us_max = 50 * MS;
        assert_has(&outcome(&plan, 6_000), &[finding]);
    }
}

#[test]
fn the_map_names_the_witness() {
    let mut plan = plan(3, &[("mode", "strong"), ("witness", "1")]);
    plan.cluster.clients = 1;
    assert_has(&state(&picture(&plan, 6_000), TOKYO), &["witness"]);
}

#[test]
fn a_failover_shows_the_figures_of_the_run() {
    let mut plan = plan(3, &[("mode", "one_writer"), ("promotion_us", "4000000"), ("ttl_us", "2000000")]);
    keep_busy(&mut plan, 30, &["put"]);
    plan.faults = vec![at(5_000, cut_off(&plan, VIRGINIA)), at(8_000, order("failover", IRELAND))];
    let during = picture(&plan, 10_000);
    assert_has(&state(&during, VIRGINIA), &["cut off", "old writer"]);
    assert_has(&state(&during, IRELAND), &["promoting"]);

    let run = run(&plan, 20 * SECOND);
    let [lost, rpo_us, rto_us] = ["lost", "rpo", "rto"].map(|field| figure(&*run, CONTROLLER, field));
    let [rpo, rto] = [rpo_us, rto_us].map(|us| words::duration(Lang::En, us));
    assert!(lost > 100);
    assert_has(
        &lanes(&plan, 20_000).label,
        &[&format!("Writes lost: {lost}."), &format!("{rpo} (RPO)"), &format!("{rto} (RTO)")],
    );
}

#[test]
fn the_backlog_counts_the_writes_that_a_region_has_missed() {
    let mut plan = plan(3, &[]);
    plan.cluster.clients = 1;
    keep_busy(&mut plan, 20, &["put"]);
    plan.faults = vec![at(5_000, Action::Crash(TOKYO)), at(25_000, restart(TOKYO))];
    let run = run(&plan, 24 * SECOND);
    let (all, missed) = (figure(&*run, CONTROLLER, "acknowledged"), figure(&*run, VIRGINIA, "backlog"));
    assert_has(&lanes(&plan, 24_000).label, &[&format!("for Tokyo, {missed} writes"), &format!(": {} writes", all - missed)]);
    assert_eq!(lanes(&plan, 30_000).label.matches(&format!(": {all} writes")).count(), 2);
}

#[test]
fn the_loser_of_a_conflict_stays_lost_when_its_disk_is_lost() {
    let mut plan = plan(3, &[]);
    plan.clocks = vec![ClockPlan { node: IRELAND, wall_offset_us: 5_000_000, rate_ppm: 0 }];
    ask(&mut plan, 1_000, 1, "put x 1", None);
    ask(&mut plan, 3_000, 0, "put x 2", None);
    plan.faults = vec![at(3_100, Action::Crash(VIRGINIA)), at(4_000, Action::Restart { node: VIRGINIA, empty: true })];
    assert_has(&outcome(&plan, 6_000), &["Value of x: 1", "Virginia's write is lost"]);
}

#[test]
fn the_region_that_keeps_dns_and_the_controller_is_not_cut_off() {
    for (regions, apart) in [(2, &[VIRGINIA][..]), (2, &[IRELAND]), (3, &[VIRGINIA, IRELAND])] {
        let mut plan = plan(regions, &[]);
        plan.faults = apart.iter().zip(1..).map(|(region, n)| at(n * 1_000, cut_off(&plan, *region))).collect();
        let scene = picture(&plan, 5_000);
        for region in (VIRGINIA.0..).take(regions.into()).map(NodeId) {
            assert_eq!(state(&scene, region).contains("cut off"), apart.contains(&region), "{}", state(&scene, region));
        }
    }
}

#[test]
fn the_parts_of_the_rto_name_what_the_user_waited_for() {
    let down = |region| vec![at(5_000, Action::Crash(region)), at(180_000, restart(region))];
    let apart = vec![at(5_000, Action::Cut(Cut::Islands(vec![vec![VIRGINIA]])))];
    let trapped = vec![at(5_000, cut_off(&plan(3, &[]), VIRGINIA)), at(180_000, Action::Heal(Vec::new()))];
    let automatic = [("mode", "one_writer"), ("auto_failover", "1"), ("ttl_us", "5000000")];
    let slow_dns = [("mode", "one_writer"), ("auto_failover", "1"), ("ttl_us", "170000000")];
    for (regions, settings, faults, expected) in [
        (3, &[("mode", "home_region")][..], down(IRELAND), &["no home", "retries"][..]),
        (3, &[("mode", "one_writer"), ("ttl_us", "3600000000")], down(VIRGINIA), &["no writer", "retries"]),
        (3, &[], down(VIRGINIA), &["detection", "DNS, retries"]),
        (1, &[], down(VIRGINIA), &["retries"]),
        (3, &[("mode", "strong")], down(VIRGINIA), &["no leader", "detection", "DNS, retries"]),
        (3, &[("mode", "strong")], trapped, &["cut off", "retries"]),
        (2, &automatic, apart, &["detection", "promotion", "retries"]),
        (3, &slow_dns, down(VIRGINIA), &["detection", "promotion", "DNS, retries"]),
    ] {
        let mut plan = Plan { faults, ..plan(regions, settings) };
        plan.cluster.clients = 1;
        keep_busy(&mut plan, 190, &["put"]);
        let run = run(&plan, 190 * SECOND);
        let bands = (entry("region").expect("the system").pictures.overlay)(&*run, Lang::En).expect("an overlay").phases;
        let names = bands.iter().filter_map(|band| band.labels[0].split(char::is_numeric).next()).map(str::trim);
        assert_eq!(Vec::from_iter(names), expected, "{settings:?}");
    }
}

#[test]
fn a_writer_that_has_lost_its_disk_is_not_being_promoted() {
    let mut plan = plan(3, &[("mode", "one_writer")]);
    plan.faults = vec![at(3_000, Action::Crash(VIRGINIA)), at(4_000, Action::Restart { node: VIRGINIA, empty: true })];
    let state = state(&picture(&plan, 6_000), VIRGINIA);
    assert!(state.contains("lost disk") && !state.contains("promoting"), "{state}");
}

#[test]
fn users_are_shown_where_dns_sends_them() {
    let mut plan = plan(3, &[("ttl_us", "2000000"), ("check_interval_us", "2000000")]);
    plan.faults = vec![at(3_000, Action::Crash(VIRGINIA))];
    assert_has(&state(&picture(&plan, 4_000), VIRGINIA), &["crashed"]);
    assert_has(&state(&picture(&plan, 40_000), plan.cluster.client(0)), &["users go to Ireland"]);
}

#[test]
fn every_region_can_be_selected_and_then_has_its_name() {
    let mut plan = plan(21, &[]);
    ask(&mut plan, 1_000, 0, "put x 7", None);
    let run = run(&plan, 3 * SECOND);
    let scene = draw(&*run, &ViewOptions::sized(1100.0, 600.0));
    for region in (VIRGINIA.0..).take(21) {
        let id = format!("node:{region}");
        let (left, top, right, bottom) = scene.find(&id).expect("a target").bounds();
        assert_eq!(scene.hit((left + right) / 2.0, (top + bottom) / 2.0), Some(&*id));
        let selected = draw(&*run, &ViewOptions { selected: Some(id), ..ViewOptions::sized(360.0, 330.0) });
        let name = state(&selected, NodeId(region));
        assert!(texts(&selected).contains(&name.as_str()), "{name}");
    }
}

#[test]
fn labels_stay_apart_and_inside_under_random_faults() {
    let variants = MODES.map(|mode| (3, mode)).into_iter().chain([(1, MODES[0]), (5, MODES[2]), (21, MODES[0])]);
    for (regions, mode) in variants {
        let mut plan = plan(regions, &[("mode", mode), ("auto_failover", "1"), ("check_interval_us", "2000000")]);
        keep_busy(&mut plan, if regions > 5 { 4 } else { 20 }, &["put", "get", "book"]);
        plan.faults = trouble(&plan, 15 * SECOND);
        for seconds in [0, 3, 8, 14, 20] {
            let run = run(&plan, seconds * SECOND);
            for (width, height) in [(1100.0, 600.0), (900.0, 400.0), (550.0, 520.0), (360.0, 330.0), (320.0, 260.0)] {
                for lang in Lang::ALL {
                    let scene = draw(&*run, &ViewOptions { lang, ..ViewOptions::sized(width, height) });
                    assert_tidy(&scene, &format!("{regions} regions, {mode}, {seconds} s, {width} px"));
                }
            }
        }
    }
}

fn assert_tidy(scene: &Scene, what: &str) {
    assert_legible(scene, what);
    for text in texts(scene) {
        assert!(!text.contains("region.") && !text.contains('{'), "{what}: {text}");
    }
}
