//! The router's cluster diagram agrees with the run and with the playground's card, and can be read at every size.

use crate::support::cases::{case_count, one_in};
use crate::support::lab::{lab_at, seek};
use crate::support::legibility::text_faults;
use crate::support::runs::{at, restart, trouble};
use crate::support::scenarios::{plan_of, plan_with_steps};
use crate::support::scenes::{assert_shows, label_of, text_of, texts};
use netsplit_base::time::SECOND;
use netsplit_base::{NodeId, RunSide};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_lab::board::controls::SystemControls;
use netsplit_lab::inspect::availability::Availability;
use netsplit_lab::playback::Playback;
use netsplit_router::traffic::{PLACES, Traffic, traffic_of};
use netsplit_scenario::library;
use netsplit_sim::plan::{Action, Cut, Operation, Plan, Setting};
use netsplit_toolkit::controls::Change;
use netsplit_words::Lang;

const DNS: NodeId = NodeId(0);
const PAYMENTS: NodeId = NodeId(1);
const VIRGINIA: NodeId = NodeId(2);
const IRELAND: NodeId = NodeId(3);
/// A laptop, a projector, an embed, half of a pair, and two phones.
const SIZES: [(f64, f64); 6] = [(1066.0, 430.0), (1280.0, 528.0), (640.0, 288.0), (530.0, 400.0), (360.0, 280.0), (320.0, 280.0)];

/// The playground, with its 16 checkers.
fn plan(regions: u16, policy: i64) -> Plan {
    let mut plan = plan_of("router/play");
    plan.cluster.servers = regions + 18;
    plan.settings.retain(|setting| setting.name != "regions");
    for (name, value) in [("regions", i64::from(regions)), ("policy", policy)] {
        plan.settings.push(Setting { name: name.to_owned(), value });
    }
    plan
}

fn after(action: Action) -> Playback {
    let mut lab = lab_at(plan(4, 0), 40 * SECOND);
    lab.act(action).expect("it is possible");
    lab
}

fn picture(lab: &Playback) -> Scene {
    lab.scene("cluster", &ViewOptions::sized(1066.0, 430.0)).expect("a view")
}

fn traffic(lab: &Playback) -> Traffic {
    traffic_of(lab.run().session().run()).expect("a router")
}

fn wait(lab: &mut Playback, seconds: u64) {
    let until_us = lab.cursor().at_us + seconds * SECOND;
    seek(lab, until_us);
}

/// The numbers in the texts that consist of these words around a number.
fn numbers(scene: &Scene, before: &str, after: &str) -> Vec<u64> {
    texts(scene).iter().filter_map(|text| text.strip_prefix(before)?.strip_suffix(after)?.parse().ok()).collect()
}

/// The texts on a node's card.
fn card(scene: &Scene, node: NodeId) -> Vec<&str> {
    let (left, top, right, bottom) = scene.find(&format!("node:{}", node.0)).expect("every node has a card").bounds();
    let all = scene.shapes.iter().filter_map(text_of);
    let inside = all.filter(|text| (left..right).contains(&text.at.x) && (top..bottom).contains(&text.at.y));
    inside.map(|text| text.content.as_str()).collect()
}

fn shows_harm(scene: &Scene) -> bool {
    scene.shapes.iter().any(|shape| shape.fill == Some(Role::Violated))
}

#[test]
fn a_failover_travels_from_the_checks_through_dns_to_the_caches() {
    let mut lab = after(Action::Crash(VIRGINIA));
    wait(&mut lab, 40);
    let checking = ["Oregon, Virginia, Ireland, Tokyo", "Virginia still counts as healthy", "16 of them see checks fail"];
    assert_shows(&picture(&lab), &checking);
    assert!(checking.iter().all(|text| picture(&lab).label.contains(text)), "a screen reader gets the same");

    wait(&mut lab, 75);
    let scene = picture(&lab);
    let removed_us = traffic(&lab).regions[0].trouble.out_since_us.expect("DNS has noticed");
    assert_shows(&scene, &["Oregon, Ireland, Tokyo", "0 of 16 vote healthy"]);
    assert_eq!(numbers(&scene, "Virginia removed ", " s ago"), [(lab.cursor().at_us - removed_us) / SECOND]);
    let left_s = numbers(&scene, "old answer: ", " s left").into_iter().max().expect("some users have an old answer");
    assert!(scene.label.contains(&format!("old answer: {left_s} s left")));

    let promised_us = lab.cursor().at_us + left_s * SECOND;
    wait(&mut lab, left_s + 10);
    let last_us = traffic(&lab).regions[0].trouble.last_request_us.expect("it had users");
    assert!((promised_us - 2 * SECOND..=promised_us).contains(&last_us), "the countdown ends with the last request");
    assert!(!shows_harm(&picture(&lab)) && !picture(&lab).label.contains("old answer"));

    lab.act(restart(VIRGINIA)).expect("it is down");
    wait(&mut lab, 40);
    assert_shows(&picture(&lab), &["Oregon, Ireland, Tokyo", "16 see checks pass again"]);
}

#[test]
fn checkers_that_are_cut_off_from_ireland_move_its_users() {
    let mut lab = lab_at(plan(4, 0), 40 * SECOND);
    let switch = SystemControls::of(lab.run()).switches("router.board.probes").remove(1).switches.remove(0);
    let Some(Change::Action(action)) = switch.change else { panic!("the switch is enabled") };
    lab.act(action).expect("it is possible");
    assert_eq!(
        Vec::from_iter(lab.run().inspector().faults().into_iter().map(|fault| fault.spoken)),
        ["The checkers are cut off from Ireland."]
    );
    assert_shows(&picture(&lab), &["16 cannot reach it"]);
    assert_eq!(label_of(&picture(&lab), "link:21:3"), "Health checkers to Ireland, 16 of 16 links cut");
    wait(&mut lab, 115);
    let scene = picture(&lab);
    assert_shows(&scene, &["Oregon, Virginia, Tokyo", "0 of 16 vote healthy"]);
    assert!(scene.label.contains("Europe, Africa: old answer") && !shows_harm(&scene));
    wait(&mut lab, 60);
    assert_eq!(card(&picture(&lab), IRELAND), ["Ireland", "0 /s"]);
}

#[test]
fn dns_shows_why_its_answers_do_not_change() {
    let mut deaf = after(Action::Cut(Cut::Islands(vec![(6..22).map(NodeId).collect()])));
    wait(&mut deaf, 120);
    assert_shows(&picture(&deaf), &["Oregon, Virginia, Ireland, Tokyo", "No reports arrive", "16 of 16 links cut"]);

    let mut dead = after(Action::Crash(DNS));
    wait(&mut dead, 70);
    assert_shows(&picture(&dead), &["DNS does not answer", "300 /s get no address"]);
}

#[test]
fn dns_lists_the_regions_that_get_requests_under_every_policy() {
    for policy in 0..6 {
        let mut plan = plan(4, policy);
        let operation = Operation { verb: "weigh".into(), key: "Tokyo".into(), args: vec![0], target: None };
        plan.cluster.clients = 21;
        plan.faults = vec![at(1_000, Action::Request { client: NodeId(22), operation })];
        let lab = lab_at(plan, 70 * SECOND);
        let scene = picture(&lab);
        for region in traffic(&lab).regions {
            let name = PLACES[usize::from(region.place)].name;
            assert_eq!(card(&scene, DNS)[1].contains(name), region.rate.requests > 0, "policy {policy}, {name}");
        }
        assert!(!scene.label.contains("old answer"), "policy {policy}");
    }
}

#[test]
fn the_failures_are_those_of_the_playgrounds_card() {
    let mut harmful = 0;
    for seed in 0..case_count(6, 12) {
        let mut plan = Plan { seed, ..plan(4, seed as i64 % 6) };
        plan.faults = trouble(&plan, 3 * SECOND);
        // Stalling all links of 34 nodes would take most of the test's time.
        plan.faults.retain(|fault| !matches!(fault.action, Action::SwizzleClog { .. }));
        // The swarm's faults are too brief for health checks to notice.
        for fault in &mut plan.faults {
            fault.at_us = fault.at_us.saturating_sub(SECOND) * 60;
        }
        let mut lab = lab_at(plan, 0);
        for _ in 0..30 {
            wait(&mut lab, 5);
            let service = Availability::of(lab.run()).service(RunSide::First).expect("a card");
            assert_eq!(shows_harm(&picture(&lab)), service.harm, "seed {seed} at {}: {service:?}", lab.cursor().at_us);
            harmful += usize::from(service.harm);
        }
    }
    assert!(harmful > 0);

    // No request has timed out yet.
    let lab = after(Action::Cut(Cut::Isolate(IRELAND)));
    assert!(card(&picture(&lab), IRELAND).contains(&"600 /s fail"));
    assert!(Availability::of(lab.run()).service(RunSide::First).expect("a card").headline.starts_with("50"));
}

#[test]
fn routine_messages_can_be_selected_unless_playback_is_fast() {
    let count = |lab: &Playback| picture(lab).targets().iter().filter(|target| target.id.starts_with("message:")).count();
    let mut lab = lab_at(plan(4, 3), 40 * SECOND);
    lab.set_speed(10_000.0);
    assert!(count(&lab) > 0);
    lab.set_playing(true);
    assert_eq!(count(&lab), 0);
}

#[test]
fn a_small_deployment_shows_its_payment_service_only_once_it_plays_a_part() {
    let mut lab = lab_at(plan_of("router/step-by-step"), 60 * SECOND);
    assert!(picture(&lab).find("node:1").is_none());
    lab.act(Action::Crash(PAYMENTS)).expect("it runs");
    assert_eq!(card(&picture(&lab), PAYMENTS), ["payments"]);

    let paid = lab_at(plan_with_steps("router/no-key"), 12 * SECOND);
    assert_eq!(card(&picture(&paid), PAYMENTS), ["payments"]);
}

/// The faults of the picture's texts at all sizes and in all languages. A card without a text is one too.
fn illegible(lab: &mut Playback, what: &str) -> Vec<String> {
    let mut all = Vec::new();
    for lang in Lang::ALL {
        lab.run_mut().set_lang(lang);
        for (width, height) in SIZES {
            let scene = lab.scene("cluster", &ViewOptions { lang, ..ViewOptions::sized(width, height) }).expect("a view");
            let mut faults = text_faults(&scene);
            let nodes = (0..lab.run().session().run().cluster().nodes() as u16).map(NodeId);
            let hides_payments = traffic(lab).users.len() <= 2 && scene.find("node:1").is_none();
            let nodes = nodes.filter(|node| !(hides_payments && *node == PAYMENTS));
            faults.extend(nodes.filter(|node| card(&scene, *node).is_empty()).map(|node| format!("{node:?} has no name")));
            all.extend(faults.iter().map(|fault| format!("{what}, {width} x {height}: {fault}")));
        }
    }
    all
}

#[test]
fn any_number_of_regions_is_legible_through_a_failover_and_a_partition() {
    let mut faults = Vec::new();
    for regions in one_in(5, 1..=21) {
        let mut plan = plan(regions, i64::from(regions % 6));
        // The last region, one checker, and the users of one place.
        let island = vec![NodeId(regions + 1), NodeId(regions + 2), plan.cluster.client(0)];
        plan.faults = vec![at(5_000, Action::Crash(VIRGINIA)), at(50_000, Action::Cut(Cut::Islands(vec![island])))];
        let mut lab = lab_at(plan, 0);
        for seconds in [0, 45, 120] {
            seek(&mut lab, seconds * SECOND);
            faults.extend(illegible(&mut lab, &format!("{regions} regions at {seconds} s")));
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn every_scenario_is_legible() {
    let mut faults = Vec::new();
    for scenario in one_in(4, library::all().iter().filter(|scenario| scenario.system == "router")) {
        let mut lab = lab_at(plan_with_steps(&scenario.id), 0);
        for seconds in [70, 170] {
            seek(&mut lab, seconds * SECOND);
            faults.extend(illegible(&mut lab, &format!("{} at {seconds} s", scenario.id)));
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}
