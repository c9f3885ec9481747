//! What the page says about a router run agrees with the run, in English and in German.

use crate::support::lab::{session_of, stored};
use crate::support::runs::{at, run};
use crate::support::scenarios::built_in;
use crate::support::scenes::texts;
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_contract::run::Run;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_lab::board::controls::SystemControls;
use netsplit_lab::inspect::time_bar::TimeBar;
use netsplit_lab::playback::Playback;
use netsplit_lab::requests::form::RequestForms;
use netsplit_router::ENTRY;
use netsplit_router::traffic::traffic_of;
use netsplit_scenario::Compiled;
use netsplit_shared_views::sentences::{action_sentence, action_title};
use netsplit_sim::plan::{Action, Cut, NodePlan, Operation, Plan, Setting};
use netsplit_sim::trace::NoTrace;
use netsplit_timeline::Session;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::controls::Change;
use netsplit_toolkit::past::Past;
use netsplit_words::{Lang, Names, node_name};

const VIRGINIA: NodeId = NodeId(2);
const PARIS: NodeId = NodeId(22);

/// Four regions, 16 checkers, and users in 12 places.
fn world(settings: &[(&str, i64)]) -> Plan {
    let mut plan = Plan::new("router", 22, 1);
    plan.cluster.clients = 12;
    let setting = |(name, value): &(&str, i64)| Setting { name: (*name).to_owned(), value: *value };
    plan.settings = [("regions", 4)].iter().chain(settings).map(setting).collect();
    plan
}

fn order(verb: &str, region: &str, args: &[u64]) -> Action {
    Action::Request {
        client: PARIS,
        operation: Operation { verb: verb.into(), key: region.into(), args: args.into(), target: None },
    }
}

/// The plan with the first switch for each command flipped after 1 s.
fn switched(mut plan: Plan, commands: &[&str]) -> Plan {
    let start = run(&plan, SECOND / 2);
    let switches = ENTRY.playground.boards.iter().flat_map(|board| (board.groups)(&*start, &plan, Lang::En));
    let switches: Vec<_> = switches.flat_map(|group| group.switches).collect();
    for command in commands {
        let found = switches.iter().find(|switch| switch.command == *command).and_then(|switch| switch.change.clone());
        let Some(Change::Action(action)) = found else { panic!("no switch says {command}") };
        plan.faults.push(at(1_000, action));
    }
    plan
}

fn playback(plan: &Plan, until_s: u64, lang: Lang) -> Playback {
    let mut session = session_of(plan.clone());
    session.seek_time(until_s * SECOND);
    stored(session, lang, 1.0)
}

fn view(id: &str, run: &dyn Run, lang: Lang) -> Scene {
    let view = ENTRY.pictures.views.iter().find(|view| view.id == id).expect("a view");
    let options = ViewOptions { lang, ..ViewOptions::sized(1140.0, 600.0) };
    (view.draw)(&ViewInput { run, names: Names::of(run), now_us: run.now_us() as f64, options: &options, past: Past::default() })
}

#[test]
fn no_flow_has_more_failures_than_requests_and_the_last_user_has_left_only_when_none_is_drawn() {
    for settings in [&[][..], &[("late_resolvers", 3), ("least_ttl_us", 150_000_000)], &[("timeout_us", 9_000_000)]] {
        let mut plan = world(settings);
        plan.faults = vec![at(10_000, Action::Crash(VIRGINIA))];
        let (mut run, mut is_over, mut most_errors) = (run(&plan, 11 * SECOND), false, 0);
        for tenth in 110..2_800 {
            while run.next_due_us().is_some_and(|due| due <= tenth * SECOND / 10) {
                run.step(&mut NoTrace);
            }
            let traffic = traffic_of(&*run).expect("a router");
            let flows = || traffic.users.iter().flat_map(|users| &users.flows);
            assert!(flows().all(|(_, rate)| rate.errors <= rate.requests), "at {tenth}");
            is_over = traffic.failover.is_some_and(|failover| failover.is_over);
            assert!(!is_over || flows().all(|(region, rate)| *region != 0 && rate.errors == 0), "at {tenth}");
            most_errors = most_errors.max(traffic.regions[0].rate.errors);
        }
        assert_eq!((is_over, most_errors), (true, 300), "{settings:?}");
    }
}

/// A scenario at the end of its last step.
fn after_steps(id: &str) -> Session {
    let Compiled { plan, lesson } = built_in(&format!("router/{id}"));
    let mut session = session_of(plan);
    session.seek_time(lesson.start_us);
    for (n, step) in lesson.steps.iter().enumerate() {
        if let Some(action) = lesson.action(n, session.run()) {
            session.edit().act(action.expect("it compiles")).expect("it is accepted");
        }
        let _ = session.run_until(step.until.clone(), lesson.end_us);
        if step.wait_us > 0 {
            session.seek_time(session.run().now_us() + step.wait_us);
        }
    }
    assert!(session.run().now_us() < lesson.end_us, "{id}");
    session
}

#[test]
fn lessons_about_leaving_a_region_end_when_the_map_shows_no_request_to_it() {
    for (id, region) in [("region-down", 0), ("fast-checks", 0), ("no-cache", 0), ("one-vote", 1), ("nearest", 0)] {
        assert_eq!(traffic_of(after_steps(id).run()).expect("a router").regions[region].rate, Default::default(), "{id}");
    }
}

#[test]
fn the_last_picture_of_each_lesson_shows_its_answer() {
    for (id, answer) in [
        ("region-down", &["155 s", "Users have left Virginia", "98 s health checks", "57 s DNS caches"][..]),
        ("one-vote", &["15/16", "DNS removed Ireland", "checker Tokyo"]),
        ("nearest", &["6342 km: 3", "9985 km: 1", "Distance", "Latency"]),
    ] {
        let map = view("map", after_steps(id).run(), Lang::En);
        let written = texts(&map);
        assert!(answer.iter().all(|part| written.iter().any(|text| text.starts_with(part))), "{id}: {written:?}");
    }
    let label = view("map", after_steps("nearest").run(), Lang::En).label;
    assert!(label.contains("São Paulo, 6342 km: 3") && label.contains("Ireland, 9985 km: 1"), "{label}");
}

#[test]
fn a_failing_or_slow_region_has_its_failover_timed() {
    let failover = |settings, faults: &[(u64, Action)]| {
        let mut plan = world(settings);
        plan.faults = faults.iter().map(|(at_s, action)| at(at_s * 1_000, action.clone())).collect();
        traffic_of(&*run(&plan, 240 * SECOND)).expect("a router").failover
    };
    let (fail, slow) = (order("fail", "Ireland", &[100]), |ms| order("slow", "Ireland", &[ms]));
    for faults in [&[(60, fail.clone())][..], &[(60, slow(4_000))], &[(1, slow(500)), (60, fail.clone())]] {
        let timed = failover(&[], faults).expect("Ireland fails its checks");
        assert_eq!((timed.region, timed.is_over, timed.limit.total_s()), (NodeId(3), true, 156));
        assert!((60..=96).contains(&timed.elapsed.checks_s) && timed.elapsed.total_s() <= 156, "{timed:?}");
    }
    assert_eq!(failover(&[], &[(60, slow(500))]), None, "its checks pass");
    assert_eq!(failover(&[("deep_check", 0)], &[(60, fail.clone())]), None, "its checks pass");
    let connected = failover(&[("connection_us", 600_000_000)], &[(60, fail)]).expect("Ireland fails its checks");
    assert_eq!((connected.is_over, connected.limit.total_s()), (false, 756));
}

#[test]
fn a_request_that_breaks_a_region_is_described_as_that() {
    let names = Names::of(&*run(&world(&[]), 0));
    let title = |action: Action| action_title(Lang::En, &action, &names);
    assert_eq!(title(order("fail", "eu-west-1", &[100])), "Ireland starts failing");
    assert_eq!(title(order("fail", "Ireland", &[0])), "Ireland stops failing");
    assert_eq!(title(order("slow", "ap-northeast-1", &[500])), "Tokyo slows down by 500 ms");
    assert_eq!(title(order("pay", "x", &[5])), "Users in Paris: charge 5 to account x");
    for (verb, args) in [("fail", &[1][..]), ("fail", &[0]), ("slow", &[1]), ("slow", &[0]), ("drain", &[]), ("undrain", &[])] {
        let action = order(verb, "eu-west-1", args);
        for (lang, name) in [(Lang::En, "Ireland"), (Lang::De, "Irland")] {
            let [planned, own] = [false, true].map(|by_hand| action_sentence(lang, &action, by_hand, None, &names));
            for text in [planned, own, action_title(lang, &action, &names)] {
                assert!(text.contains(name) && !text.contains("Paris") && !text.contains('{'), "{text}");
            }
        }
    }
}

#[test]
fn every_fault_is_named_on_its_card_and_in_the_list() {
    let commands =
        ["Crash Virginia", "Drain Oregon", "Break the link to Ireland", "Break the link to Ohio", "Blind checker Sydney"];
    let mut plan = switched(world(&[("capacity", 160)]), &commands);
    plan.faults.extend([at(1_000, order("fail", "Ireland", &[100])), at(1_000, order("slow", "Tokyo", &[500]))]);
    plan.faults.push(at(1_000, Action::Cut(Cut::Links(vec![(NodeId(0), NodeId(1))]))));
    let listed: Vec<String> = playback(&plan, 5, Lang::En).run().inspector().faults().into_iter().map(|row| row.spoken).collect();
    assert_eq!(
        listed,
        [
            "Virginia is crashed.",
            "Ireland is failing 100 % of its requests.",
            "Ireland is overloaded, at 375 % of its capacity.",
            "Tokyo is slow: each request takes 500 ms longer.",
            "Tokyo is overloaded, at 125 % of its capacity.",
            "Oregon is drained.",
            "The link between Virginia and Ireland is broken.",
            "The link between Virginia and Ohio is broken.",
            "Checker Sydney is blind: it reaches no region.",
            "Part of the network is disconnected: DNS to payments.",
        ]
    );
    let map = view("map", &*run(&plan, 5 * SECOND), Lang::En);
    for line in ["crashed", "fails 100 % of requests, overloaded", "slow, overloaded", "capacity 160 /s", "drained"] {
        assert!(texts(&map).contains(&line), "{line}: {:?}", texts(&map));
    }
    let mut split = world(&[]);
    split.faults = vec![at(1_000, Action::Cut(Cut::Isolate(NodeId(6))))];
    assert_eq!(
        playback(&split, 2, Lang::En).run().inspector().faults().len(),
        1,
        "an isolated checker is not also listed as blind"
    );
}

#[test]
fn a_checker_that_is_down_has_no_vote_on_the_map() {
    let mut plan = world(&[]);
    plan.faults = [VIRGINIA, NodeId(6), NodeId(7), NodeId(8)].map(|node| at(40_000, Action::Crash(node))).into();
    assert!(texts(&view("map", &*run(&plan, 150 * SECOND), Lang::En)).contains(&"0 of 13 vote healthy"));
}

#[test]
fn large_rates_have_separators() {
    let run = run(&world(&[("requests", 1_000_000)]), 3 * SECOND);
    for (lang, rate) in [(Lang::En, "3,000,000 /s"), (Lang::De, "3.000.000 /s")] {
        let map = view("map", &*run, lang);
        assert!(texts(&map).contains(&rate), "{:?}", texts(&map));
        for text in texts(&map).into_iter().chain(map.shapes.iter().filter_map(|shape| shape.label.as_deref())) {
            assert!(text.split(|letter: char| !letter.is_ascii_digit()).all(|digits| digits.len() < 5), "{text}");
        }
    }
}

#[test]
fn the_cluster_view_uses_the_names_of_the_map() {
    let scene = playback(&world(&[]), 2, Lang::En).scene("cluster", &ViewOptions::sized(1140.0, 600.0)).expect("a view");
    let written = texts(&scene);
    assert!(
        ["DNS answers with", "Virginia", "Ireland", "Tokyo", "Oregon"].iter().all(|name| written.contains(name)),
        "{written:?}"
    );
    assert!((1..=22).all(|n| !written.contains(&&*format!("S{n}"))), "{written:?}");
}

#[test]
fn german_has_no_english_names_and_declines_the_users() {
    let mut plan = switched(
        world(&[("check_interval_us", 2_000_000), ("ttl_us", 2_000_000)]),
        &["Crash Virginia", "Break the link to Cape Town"],
    );
    plan.faults.extend([at(2_000, order("slow", "Tokyo", &[500])), at(3_000, order("pay", "x", &[5]))]);
    let (run, mut playback) = (run(&plan, 25 * SECOND), playback(&plan, 25, Lang::De));
    let mut said: Vec<String> = playback.run_mut().events(0..10_000).into_iter().map(|row| row.text).collect();
    assert!(
        said.iter().any(|text| text == "Alle Anfragen von Nutzern in São Paulo gehen jetzt an Irland, keine mehr an Virginia.")
    );
    said.extend(playback.run().inspector().faults().into_iter().map(|row| row.spoken));
    for scene in ["map", "load", "health", "regions"].map(|id| view(id, &*run, Lang::De)) {
        said.extend(
            texts(&scene).into_iter().map(str::to_owned).chain(scene.shapes.iter().filter_map(|shape| shape.label.clone())),
        );
    }
    for group in
        SystemControls::of(playback.run()).boards().iter().flat_map(|board| SystemControls::of(playback.run()).switches(board.id))
    {
        said.extend(
            group.switches.into_iter().flat_map(|switch| [switch.label, switch.command]).chain([group.name, group.status]),
        );
    }
    for text in said {
        let english =
            ["Ireland", "Tokyo", "California", "Cape Town", "Singapore", "users", "payments", "checker ", "von Nutzer "];
        assert!(english.iter().all(|word| !text.contains(word)), "{text}");
    }
    assert_eq!(
        RequestForms::of(playback.run()).servers_for("drain"),
        ["Virginia", "Ireland", "Tokyo", "Oregon"],
        "requests take the untranslated names"
    );
}

#[test]
fn only_the_names_that_the_router_chose_are_translated() {
    let mut plan = world(&[]);
    plan.nodes = vec![NodePlan { node: VIRGINIA, name: Some("Milan".to_owned()), settings: Vec::new() }];
    let names = run(&plan, 0).naming();
    let german = [1, 2, 3, 7, 15, 22].map(|node| node_name(Lang::De, NodeId(node), names));
    assert_eq!(german, ["Zahlungsdienst", "Milan", "Irland", "Checker Kalifornien", "Checker Kalifornien 2", "Nutzer in Paris"]);
}

#[test]
fn the_headline_names_what_matters_most() {
    let fast = [("check_interval_us", 2_000_000), ("ttl_us", 2_000_000)];
    let one_checker = Action::Cut(Cut::Links(vec![(NodeId(12), NodeId(3))]));
    for (settings, fault, wanted) in [
        (&[][..], None, "Requests per second: 1200. No request fails."),
        (&[("capacity", 500)], None, "Load: 120 %. Ireland is overloaded. Capacity: 500 /s."),
        (&[("deep_check", 0)], Some(order("fail", "Tokyo", &[100])), "Tokyo fails requests. DNS keeps Tokyo."),
        (&fast, Some(one_checker), "15/16. DNS keeps Ireland. The region itself works."),
        (&fast, Some(Action::Crash(VIRGINIA)), "Users have left Virginia. Planned worst case: 20 s."),
        (&[("policy", 2)], None, "Cape Town to Ireland."),
    ] {
        let mut plan = world(settings);
        plan.faults.extend(fault.map(|action| at(5_000, action)));
        let label = view("map", &*run(&plan, 30 * SECOND), Lang::En).label;
        assert!(label.contains(wanted), "{label}");
    }
}

#[test]
fn the_time_bar_shows_an_outage_as_the_map_measures_it_also_after_seeking_back() {
    let mut plan = world(&[]);
    plan.faults = vec![at(60_000, Action::Crash(VIRGINIA)), at(240_000, Action::Restart { node: VIRGINIA, empty: false })];
    let wait = traffic_of(&*run(&plan, 230 * SECOND)).and_then(|traffic| traffic.failover).expect("a failover").elapsed;
    let mut session = session_of(plan);
    for second in [400, 100, 10] {
        session.seek_time(second * SECOND);
    }
    let overlay = TimeBar::of(stored(session, Lang::En, 1.0).run()).row().overlay.expect("the router has one");
    let [unnoticed, cached, left, distrusted] = &overlay.phases[..] else { panic!("{:?}", overlay.phases) };
    assert_eq!(unnoticed.labels[0], format!("DNS has not noticed: {} s", wait.checks_s));
    assert_eq!(cached.labels[0], format!("users still try Virginia: {} s", wait.caches_s));
    assert_eq!((unnoticed.from_us, left.to_us, distrusted.from_us), (60 * SECOND, Some(240 * SECOND), 240 * SECOND));
    assert!(overlay.phases.windows(2).all(|pair| pair[0].to_us == Some(pair[1].from_us)) && distrusted.to_us.is_some());
}
