//! The router's tanks, its opened region, and cuts on its map.

use crate::legibility::decisive::shows;
use crate::legibility::{WINDOWS, write_sheet};
use crate::support::lab::session_of;
use crate::support::legibility::text_faults;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::{Form, Role, Scene, Shape};
use netsplit_lab::playback::Playback;
use netsplit_router::traffic::{Traffic, traffic_of};
use netsplit_scenario::file;
use netsplit_words::Lang;

/// Checks and caches so short that a failover ends within 20 s.
const QUICK: &str = "check_interval_us = 2_000_000, ttl_us = 2_000_000";
const CRASH: &str = r#"{ crash = "Virginia" }"#;

/// A run with four checkers, 22 s after its start. The actions happen after 3 s.
fn lab(regions: u16, users: u16, settings: &str, actions: &[&str]) -> (Playback, Traffic) {
    let faults = Vec::from_iter(actions.iter().map(|action| format!(r#"{{ at = "3 s", do = {action} }}"#))).join(", ");
    let text = format!(
        r#"id = "router/test"
        system = "router"
        title = "Test"
        question = "What does the picture show?"
        [plan]
        end = "60 s"
        cluster = {{ servers = {}, clients = {users} }}
        settings = {{ regions = {regions}, {settings} }}
        faults = [{faults}]"#,
        regions + 6
    );
    let (_, scenario) = file::read("test.toml", &text).expect("it compiles");
    let mut session = session_of(scenario.plan.clone());
    session.seek_time(22_000_000);
    let traffic = traffic_of(session.run()).expect("a router");
    (Playback::of_lesson(session, Lang::En, scenario), traffic)
}

fn order(ask: &str) -> String {
    format!(r#"{{ request = {{ client = "client 1", ask = "{ask}" }} }}"#)
}

/// The English pictures, the laptop's first, after a check of all sizes and languages.
fn legible(lab: &Playback, view: &str, name: &str) -> Vec<Scene> {
    let [english, german] = [Lang::En, Lang::De].map(|lang| {
        let options = |(width, height)| ViewOptions { lang, verdicts_elsewhere: true, ..ViewOptions::sized(width, height) };
        Vec::from_iter(WINDOWS.iter().map(|window| lab.scene(view, &options(window.whole)).expect("the view exists")))
    });
    write_sheet(&format!("router.{view}.{name}"), &[&english[..1], &german[1..]].concat());
    assert_eq!(Vec::from_iter(english.iter().chain(&german).flat_map(text_faults)), [""; 0], "{name}");
    english
}

/// The height of the solid layers in a region's tank, as a share of the tank's height.
fn fill(scene: &Scene, node: u16) -> f64 {
    let (left, _, right, _) = scene.find(&format!("node:{node}")).expect("a tank").bounds();
    let inside = || scene.shapes.iter().filter(|shape| shape.bounds().0 >= left && shape.bounds().2 <= right);
    let height = |shape: &Shape| shape.bounds().3 - shape.bounds().1;
    let walls = inside().find(|shape| matches!(&shape.form, Form::Line { points } if points.len() == 4)).expect("walls");
    let is_solid = |shape: &&Shape| matches!((&shape.form, shape.fill), (Form::Rect { .. }, Some(Role::Epoch(_))));
    inside().filter(is_solid).filter(|shape| shape.opacity == 1.0).map(height).sum::<f64>() / height(walls)
}

#[test]
fn a_tank_holds_the_requests_that_succeed_and_the_rest_are_counted() {
    let (fail, drain) = (order("fail Ireland 30"), order("drain Virginia"));
    for (name, regions, users, capacity, actions) in [
        ("calm", 4, 12, 1_000, &[][..]),
        ("mirrored", 2, 6, 400, &[r#"{ crash = "Ireland" }"#]),
        ("flooded", 3, 12, 200, &[CRASH]),
        ("nine", 9, 21, 400, &[CRASH]),
        ("failing", 2, 6, 1_000, &[&fail, &drain]),
        ("alone", 1, 6, 500, &[]),
    ] {
        let (lab, traffic) = lab(regions, users, &format!("capacity = {capacity}, deep_check = 0, {QUICK}"), actions);
        let scene = legible(&lab, "load", name).swap_remove(0);
        let fullest = traffic.regions.iter().take(4).max_by_key(|region| region.rate.requests).expect("a region");
        let served = f64::from(fullest.rate.requests - fullest.rate.errors) / f64::from(capacity);
        assert!((fill(&scene, fullest.node.0) - served).abs() < 0.01, "{name}: {served}");
        assert!(shows(&scene, &format!("{} /s", fullest.rate.requests), true), "{name}");
        // Each group of users rounds its errors up.
        let mut failing = fullest.rate.errors.saturating_sub(users.into())..=fullest.rate.errors;
        assert!(fullest.rate.errors == 0 || failing.any(|n| shows(&scene, &format!("{n} /s fail"), false)), "{name}");
        assert_eq!(shows(&scene, "crashed", true), traffic.regions.iter().any(|region| !region.runs), "{name}");
    }
}

#[test]
fn the_opened_region_is_the_troubled_one_and_shows_what_its_check_finds() {
    let (fail, slow) = (order("fail Tokyo 100"), order("slow Tokyo 500"));
    let isolate = r#"{ cut = { isolate = "Ireland" } }"#;
    for (name, is_deep, action, region, wanted) in [
        ("shallow", 0, &*fail, 2, &["Tokyo Process running", "100 % fail", "The check turns back here"][..]),
        ("deep", 1, &fail, 2, &["Tokyo Process running", "Checks fail here too", "DNS finds it unhealthy"]),
        ("slow", 1, &slow, 2, &["Tokyo Process running", "500 ms slower"]),
        ("crashed", 0, CRASH, 0, &["Virginia Process crashed", "No check gets a reply"]),
        ("isolated", 1, isolate, 1, &["Ireland Process running", "works", "DNS finds it unhealthy"]),
    ] {
        let (lab, traffic) = lab(4, 12, &format!("deep_check = {is_deep}, {QUICK}"), &[action]);
        let region = &traffic.regions[region];
        let votes = region.health.iter().filter(|vote| **vote).count();
        let measured = [format!("{votes} of 4 find it healthy"), format!("{} requests", region.rate.requests)];
        let scene = legible(&lab, "health", name).swap_remove(0);
        for text in wanted.iter().copied().chain(measured.iter().map(String::as_str)) {
            assert!(shows(&scene, text, false), "{name}: {text}");
        }
        let selected = ViewOptions { selected: Some("node:5".to_owned()), ..ViewOptions::sized(640.0, 288.0) };
        assert!(shows(&lab.scene("health", &selected).expect("the view exists"), "Oregon Process running", false), "{name}");
    }
}

#[test]
fn the_opened_region_counts_only_what_happened_since_its_fault() {
    let (lab, traffic) = lab(4, 12, &format!("deep_check = 1, {QUICK}"), &[&order("fail Tokyo 100")]);
    assert!(!traffic.regions[2].is_healthy);
    let scene = legible(&lab, "health", "counts").swap_remove(0);
    // Every checker passed a check before the fault.
    assert!(scene.label.contains(", 0 of its checks passed") && !scene.label.contains(" 0 of its requests"), "{}", scene.label);
}

#[test]
fn the_bars_of_two_routes_are_as_long_as_their_numbers_say() {
    let (lab, _) = lab(2, 1, QUICK, &[&order("drain Ireland")]);
    for scene in legible(&lab, "map", "routes") {
        let (card_left, card_top, _, card_bottom) = scene.find("figure").expect("a card").bounds();
        let mut numbers: Vec<f64> = Vec::new();
        let mut lengths: Vec<f64> = Vec::new();
        for shape in &scene.shapes {
            let (left, top, right, bottom) = shape.bounds();
            if left < card_left + 10.0 || top < card_top || bottom > card_bottom {
                continue;
            }
            match &shape.form {
                Form::Text(text) => numbers.extend(text.content.split_whitespace().flat_map(str::parse::<f64>)),
                Form::Rect { .. } => lengths.push(right - left),
                _ => {}
            }
        }
        assert_eq!((numbers.len(), lengths.len()), (4, 4), "{} wide", scene.width);
        for column in 0..2 {
            let drawn = lengths[column] / lengths[column + 2];
            let written = numbers[column] / numbers[column + 2];
            assert!((drawn - written).abs() < 0.01, "{lengths:?} for {numbers:?}");
        }
    }
}

/// The middles of the crosses on links.
fn crosses(scene: &Scene) -> Vec<Point> {
    let cross = |shapes: &[Shape]| match (&shapes[0].form, shapes[0].fill, shapes[0].stroke, &shapes[1].form) {
        (Form::Circle { center, .. }, Some(Role::Paper), None, Form::Hatch { .. }) => Some(*center),
        _ => None,
    };
    scene.shapes.windows(2).filter_map(cross).collect()
}

/// The ids of the links whose lines pass through a point.
fn links_at(scene: &Scene, at: Point) -> String {
    let lines = scene.shapes.iter().filter_map(|shape| match &shape.form {
        Form::Line { points } => Some((points, shape.id.as_ref()?)),
        _ => None,
    });
    let distances = lines.flat_map(|(points, id)| {
        let along = points.windows(2).flat_map(|ends| (0..16).map(|n| ends[0].towards(ends[1], f64::from(n) / 16.0)));
        along.map(move |point| (point.distance(at), id))
    });
    let mut near = Vec::from_iter(distances.filter(|(distance, _)| *distance < 3.0).map(|(_, id)| id.as_str()));
    near.dedup();
    near.join(" ")
}

#[test]
fn the_cross_of_a_cut_lies_on_its_own_route_and_on_no_other() {
    let cut = r#"{ cut = { one-way = { from = ["users in Mumbai"], to = ["Ireland"] } } }"#;
    let (lab, _) = lab(4, 12, QUICK, &[cut]);
    for scene in legible(&lab, "map", "cut") {
        let mumbai = scene.targets().into_iter().find(|target| target.label.contains("from users in Mumbai to Ireland"));
        let crossed = Vec::from_iter(crosses(&scene).into_iter().map(|at| links_at(&scene, at)));
        assert_eq!(crossed, [mumbai.expect("a stream").id], "{} wide", scene.width);
    }
}

#[test]
fn a_partition_encloses_its_small_side_and_crosses_the_routes_between_the_sides() {
    let cut = r#"{ cut = { islands = [["Ireland", "users in Paris"]] } }"#;
    let (lab, traffic) = lab(4, 12, "ttl_us = 60_000_000", &[cut, CRASH]);
    let scene = legible(&lab, "map", "partition").swap_remove(0);
    // London stands between the two, so each has a crack of its own.
    assert_eq!(scene.shapes.iter().filter(|shape| shape.id.as_deref() == Some("rift")).count(), 2);
    let cut_off = traffic.users.iter().skip(1).filter(|users| users.flows.iter().any(|(region, _)| *region == 1)).count();
    assert!(cut_off > 1 && shows(&scene, "crashed", true));
    assert_eq!(crosses(&scene).len(), cut_off);
}

#[test]
fn the_routes_to_a_region_that_is_cut_off_end_at_its_rift() {
    let (lab, traffic) = lab(4, 12, "ttl_us = 60_000_000", &[r#"{ cut = { isolate = "Ireland" } }"#]);
    let scene = legible(&lab, "map", "rift").swap_remove(0);
    let rift = scene.find("rift").expect("a rift").area();
    let cut_off = traffic.users.iter().filter(|users| users.flows.iter().any(|(region, _)| *region == 1)).count();
    assert_eq!(crosses(&scene).len(), cut_off);
    assert!(crosses(&scene).into_iter().all(|at| rift.nearest(at).distance(at) < 20.0));
}
