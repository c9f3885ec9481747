//! The router's map and its plots: everything on the map can be pointed at and has a sentence, and nothing that is written covers anything else.

use crate::support::legibility::assert_legible;
use crate::support::scenes::texts;
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_contract::run::Run;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::layout::{Camera, Naming, ViewOptions};
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::{Form, Role, Scene, Shape};
use netsplit_drawing::svg::to_svg;
use netsplit_sim::plan::{Action, Cluster, Cut, Plan, PlannedAction, Setting};
use netsplit_sim::trace::NoTrace;
use netsplit_toolkit::past::Past;
use netsplit_toolkit::{ViewInput, entry, open};
use netsplit_words::{Lang, Names};

/// Regions and users, 16 checkers, and something that is done after 10 s; as it stands 10 s later.
fn run(regions: u16, users: u16, policy: i64, done: &[Action]) -> Box<dyn Run> {
    let mut plan = Plan::new("router", regions + 18, 1);
    plan.cluster = Cluster { servers: regions + 18, clients: users };
    let settings =
        [("regions", i64::from(regions)), ("policy", policy), ("requests", 1_000), ("resolvers", 14), ("capacity", 12_000)];
    plan.settings = settings.map(|(name, value)| Setting { name: name.to_owned(), value }).into();
    plan.faults = done.iter().map(|action| PlannedAction { at_us: 10 * SECOND, action: action.clone() }).collect();
    let mut run = open(&plan).expect("the plan opens");
    while run.next_due_us().is_some_and(|due| due <= 20 * SECOND) {
        run.step(&mut NoTrace);
    }
    run
}

fn map(run: &dyn Run, options: &ViewOptions) -> Scene {
    draw("map", run, options)
}

fn draw(view: &str, run: &dyn Run, options: &ViewOptions) -> Scene {
    draw_at(view, run, run.now_us(), options)
}

fn draw_at(view: &str, run: &dyn Run, now_us: u64, options: &ViewOptions) -> Scene {
    let views = entry("router").expect("it is there").pictures.views;
    let view = views.iter().find(|own| own.id == view).expect("there is such a view");
    (view.draw)(&ViewInput { run, names: Names::of(run), now_us: now_us as f64, options, past: Past::default() })
}

#[test]
fn every_node_has_an_accessible_label_and_all_texts_are_legible() {
    let virginia = NodeId(2);
    let runs = [
        run(4, 12, 0, &[Action::Crash(virginia)]),
        run(21, 21, 3, &[Action::Crash(virginia), Action::Pause(NodeId(30))]),
        run(1, 0, 0, &[]),
    ];
    for run in &runs {
        for (width, height) in [(320.0, 160.0), (320.0, 280.0), (360.0, 280.0), (768.0, 420.0), (1140.0, 600.0), (1600.0, 900.0)]
        {
            for lang in Lang::ALL {
                let scene = map(&**run, &ViewOptions { lang, ..ViewOptions::sized(width, height) });
                for node in 0..run.cluster().nodes() {
                    let shape = scene.find(&format!("node:{node}")).unwrap_or_else(|| panic!("node {node} at {width}"));
                    let label = shape.label.as_deref().unwrap_or_default();
                    assert!(label.ends_with('.') && !label.contains(['{', '|']), "{label}");
                    let (left, top, right, bottom) = shape.bounds();
                    assert!(
                        left >= 0.0 && top >= 0.0 && right <= width && bottom <= height,
                        "{label} is beyond {width} x {height}"
                    );
                }
                assert_legible(&scene, "the router");
                assert_legible(
                    &draw("regions", &**run, &ViewOptions { lang, ..ViewOptions::sized(width, height) }),
                    "the router",
                );
            }
        }
    }
}

#[test]
fn a_regions_label_follows_its_state() {
    let label = |done: &[Action], id: &str| {
        let scene = map(&*run(3, 6, 0, done), &ViewOptions::sized(1140.0, 600.0));
        scene.find(id).and_then(|shape| shape.label.clone()).unwrap_or_default()
    };
    let (virginia, paris) = (NodeId(2), NodeId(21));
    assert!(label(&[], "node:2").starts_with("Virginia (us-east-1) gets "));
    assert!(label(&[Action::Crash(virginia)], "node:2").starts_with("Virginia is crashed. Virginia (us-east-1) gets "));
    assert!(label(&[Action::Crash(virginia)], "node:2").contains("requests fail per second."));
    let ireland = NodeId(3);
    assert_eq!(label(&[], "link:3:21"), "1000 requests per second from users in Paris to Ireland.");
    let cut = Action::Cut(Cut::Links(vec![(paris, ireland), (ireland, paris)]));
    assert!(label(&[cut], "link:3:21").contains("requests fail per second."));
}

#[test]
fn a_hovered_node_has_its_card_on_a_phone_too() {
    let run = run(21, 21, 0, &[]);
    for node in 2..run.cluster().nodes() {
        let options = ViewOptions { focus: Some(format!("node:{node}")), ..ViewOptions::sized(360.0, 280.0) };
        let (plain, focused) = (map(&*run, &ViewOptions::sized(360.0, 280.0)), map(&*run, &options));
        let name = run.naming().name(NodeId(node as u16));
        let says = |scene: &Scene| texts(scene).into_iter().filter(|text| *text == name).count();
        assert_eq!(says(&focused), 1, "{name}");
        assert!(says(&plain) <= 1);
    }
}

#[test]
fn zooming_moves_the_map_but_not_its_footer() {
    let run = run(4, 12, 0, &[]);
    let look = |zoom: f64| {
        let (camera, selected) = (Camera::new(zoom, 0.45, 0.28), Some("node:4".to_owned()));
        map(&*run, &ViewOptions { camera, selected, naming: Naming::Ids, ..ViewOptions::sized(1140.0, 600.0) })
    };
    let (whole, near) = (look(1.0), look(4.0));
    let left = |scene: &Scene, id: &str| scene.find(id).map(|shape| shape.bounds().0);
    assert_eq!(left(&whole, "node:0"), left(&near, "node:0"));
    assert!(left(&whole, "node:4").is_some() && left(&near, "node:4").is_none(), "Tokyo is out of view");
    let tells = |scene: &Scene| to_svg(scene, Theme::Light.palette()).contains("ap-northeast-1");
    assert!(tells(&whole) && !tells(&near), "and so is its card, although it is selected");
    assert!(left(&near, "node:3").is_some(), "Ireland is in view");
}

#[test]
fn plots_show_the_time_window_and_each_regions_share() {
    let run = run(3, 6, 0, &[Action::Crash(NodeId(2))]);
    let scene = |span| draw("regions", &*run, &ViewOptions { span, ..ViewOptions::sized(1140.0, 600.0) });
    let shares = |scene: &Scene| {
        let label = |node: u16| scene.find(&format!("node:{node}")).and_then(|shape| shape.label.clone()).unwrap_or_default();
        [2, 3, 4].map(label)
    };
    let early = shares(&scene(Some((1e6, 5e6))));
    assert!(early[1].starts_with("Ireland gets "), "{early:?}");
    let percent = |label: &String| label.split(' ').find_map(|word| word.parse::<u32>().ok()).unwrap_or_default();
    assert!((98..=102).contains(&early.iter().map(percent).sum::<u32>()), "{early:?}");
    assert!(scene(None).label.starts_with("In second 19, users send 6000 requests, and "), "{}", scene(None).label);
    assert!(scene(Some((1e6, 5e6))).label.ends_with("and 0 fail."));
}

#[test]
fn the_map_shows_a_failover_with_its_worst_case_at_every_width() {
    let run = run(3, 6, 0, &[Action::Crash(NodeId(2))]);
    for (width, height) in [(360.0, 280.0), (360.0, 400.0), (1140.0, 600.0)] {
        let svg = to_svg(&map(&*run, &ViewOptions::sized(width, height)), Theme::Light.palette());
        // Below a short picture, only the time bar shows the phases.
        let phases = ["10 s health checks", "0 s DNS caches"].into_iter().filter(|_| height > 280.0);
        for text in ["10 s", "Users still try Virginia", "Planned worst case: 162 s"].into_iter().chain(phases) {
            assert!(svg.contains(&format!(">{text}</text>")), "{text} at {width}");
        }
    }
}

#[test]
fn weighted_regions_show_their_expected_share() {
    let scene = map(&*run(4, 6, 3, &[]), &ViewOptions::sized(1140.0, 600.0));
    let label = scene.find("node:2").and_then(|shape| shape.label.clone()).unwrap_or_default();
    assert!(label.ends_with("by weight it should get 25 %."), "{label}");
}

#[test]
fn requests_without_an_address_count_as_errors() {
    // Geolocation without a default record: the only region is in America, the users are in Paris.
    let mut plan = Plan::new("router", 4, 1);
    plan.cluster.clients = 1;
    let settings = [("regions", 1), ("policy", 1), ("default_record", 0), ("ttl_us", 86_400_000_000)];
    plan.settings = settings.map(|(name, value)| Setting { name: name.to_owned(), value }).into();
    let (run, options) = (crate::support::runs::run(&plan, 10 * SECOND), ViewOptions::sized(1140.0, 600.0));
    assert!(map(&*run, &options).label.contains("100 requests fail per second. Failures per second: 100. DNS gives no address."));
    assert!(draw("regions", &*run, &options).label.ends_with("and 100 fail."));
}

#[test]
fn each_of_four_regions_has_a_card_on_a_phone() {
    for done in [&[][..], &[Action::Crash(NodeId(2))]] {
        let scene = map(&*run(4, 12, 0, done), &ViewOptions::sized(360.0, 280.0));
        for name in ["Virginia", "Ireland", "Tokyo", "Oregon"] {
            assert!(scene.shapes.iter().any(|shape| matches!(&shape.form, Form::Text(text) if text.content == name)), "{name}");
        }
    }
}

/// The centers of the flowing dots of one color.
fn dots(scene: &Scene, role: Role) -> Vec<Point> {
    let mut centers = Vec::new();
    for shape in scene.shapes.iter().filter(|shape| shape.fill == Some(role)) {
        if let Form::Dots { at, .. } = &shape.form {
            centers.extend(at);
        }
    }
    centers
}

#[test]
fn dots_flow_toward_their_region_between_events_unless_motion_is_reduced() {
    let run = run(1, 1, 0, &[]);
    let first_dot = |ahead_us: u64, reduced_motion: bool| {
        let options = ViewOptions { reduced_motion, ..ViewOptions::sized(1140.0, 600.0) };
        let scene = draw_at("map", &*run, 20 * SECOND + ahead_us, &options);
        let region = scene.find("node:2").expect("a region").area().middle();
        dots(&scene, Role::Epoch(0))[0].distance(region)
    };
    assert!(first_dot(200_000, false) < first_dot(0, false) - 0.5);
    assert_eq!(first_dot(200_000, true), first_dot(0, true));
}

#[test]
fn the_dots_of_failing_requests_are_red() {
    let options = ViewOptions::sized(1140.0, 600.0);
    let counts = |done: &[Action]| {
        let scene = map(&*run(1, 1, 0, done), &options);
        [Role::Epoch(0), Role::Violated].map(|role| dots(&scene, role).len())
    };
    assert!(matches!(counts(&[]), [flowing, 0] if flowing > 0));
    assert!(matches!(counts(&[Action::Crash(NodeId(2))]), [0, failing] if failing > 0));
}

#[test]
fn dns_shows_a_dropped_region_and_its_users_how_long_they_keep_it() {
    let mut run = run(4, 12, 0, &[Action::Crash(NodeId(2))]);
    let options = ViewOptions::sized(1140.0, 600.0);
    let is_cached = |text: &&str| text.starts_with("cached for ");
    let unnoticed = map(&*run, &options);
    assert!(!texts(&unnoticed).contains(&"dropped") && !texts(&unnoticed).iter().any(is_cached));
    while run.next_due_us().is_some_and(|due| due <= 120 * SECOND) {
        run.step(&mut NoTrace);
    }
    let noticed = map(&*run, &options);
    assert!(texts(&noticed).contains(&"dropped") && texts(&noticed).iter().any(is_cached), "{:?}", texts(&noticed));
    let label = noticed.find("node:0").and_then(|shape| shape.label.as_deref()).unwrap_or_default();
    assert!(label.ends_with("It answers with Ireland, Tokyo, Oregon."), "{label}");
    assert!(texts(&map(&*run, &ViewOptions::sized(360.0, 400.0))).contains(&"3 of 4 regions"));
}

#[test]
fn a_checkers_dot_is_hollow_while_it_votes_against_a_region() {
    let mut run = run(4, 12, 0, &[Action::Crash(NodeId(2))]);
    let options = ViewOptions::sized(1140.0, 600.0);
    let hollow = |scene: &Scene| {
        let dots = (6..22).map(|checker| scene.find(&format!("node:{checker}")).expect("a checker"));
        dots.filter(|dot| dot.fill == Some(Role::Paper)).count()
    };
    assert_eq!(hollow(&map(&*run, &options)), 0);
    while run.next_due_us().is_some_and(|due| due <= 150 * SECOND) {
        run.step(&mut NoTrace);
    }
    let noticed = map(&*run, &options);
    assert_eq!(hollow(&noticed), 16);
    assert!(texts(&noticed).contains(&"16 find Virginia unhealthy"), "{:?}", texts(&noticed));
}

#[test]
fn no_single_region_is_blamed_while_all_are_down() {
    let run = run(4, 12, 0, &[2, 3, 4, 5].map(|region| Action::Crash(NodeId(region))));
    let scene = map(&*run, &ViewOptions::sized(1066.0, 450.0));
    assert!(scene.label.contains("All regions are down. DNS has dropped none yet."), "{}", scene.label);
    assert!(texts(&scene).contains(&"London"), "{:?}", texts(&scene));
}

/// The lines that are drawn for links, each with its id.
fn lines(scene: &Scene) -> Vec<(&str, &Shape)> {
    let lines = scene.shapes.iter().filter(|shape| matches!(shape.form, Form::Line { .. }));
    lines.filter_map(|shape| Some((shape.id.as_deref()?, shape))).collect()
}

#[test]
fn a_broken_link_is_one_line_and_a_blind_checker_has_none() {
    let (virginia, ireland, tokyo, sydney) = (NodeId(2), NodeId(3), NodeId(4), NodeId(11));
    let both_ways = [(virginia, ireland), (ireland, virginia)];
    // Each region also loses the two checkers at the other one's place.
    let replies = [(virginia, NodeId(9)), (virginia, NodeId(17)), (ireland, NodeId(6)), (ireland, NodeId(14))];
    let probes = [virginia, ireland, tokyo, NodeId(5)].map(|region| (sydney, region));
    let cut = Action::Cut(Cut::Links([&both_ways[..], &replies, &probes].concat()));
    let scene = map(&*run(4, 0, 0, &[cut]), &ViewOptions::sized(1140.0, 600.0));
    assert_eq!(lines(&scene).iter().map(|(id, _)| *id).collect::<Vec<_>>(), ["link:2:3"]);
    let label = scene.find("node:11").and_then(|shape| shape.label.as_deref()).unwrap_or_default();
    assert!(label.ends_with("Checker Sydney is blind: it reaches no region."), "{label}");
}

#[test]
fn traffic_across_the_pacific_leaves_by_the_edges() {
    let scene = map(&*run(3, 8, 3, &[]), &ViewOptions::sized(1140.0, 600.0));
    let california_to_tokyo = lines(&scene).into_iter().filter(|(id, _)| *id == "link:4:28");
    let extents: Vec<_> = california_to_tokyo.map(|(_, line)| (line.bounds().0, line.bounds().2)).collect();
    let [(tokyo, right), (left, california)] = extents[..] else { panic!("{extents:?}") };
    assert!(left == 0.0 && california < 250.0 && tokyo > 900.0 && right == 1140.0, "{extents:?}");
}

#[test]
fn the_map_is_cropped_to_its_places_and_the_figure_covers_none() {
    let run = run(3, 6, 0, &[]);
    for (width, height) in [(360.0, 280.0), (640.0, 288.0), (1026.0, 434.0), (1140.0, 600.0)] {
        let scene = map(&*run, &ViewOptions::sized(width, height));
        let bounds = |id: &str| scene.find(id).expect("it is drawn").bounds();
        let [virginia, tokyo, figure] = ["node:2", "node:4", "figure"].map(bounds);
        assert!(tokyo.0 - virginia.0 > 0.75 * width, "{virginia:?} to {tokyo:?} at {width}");
        for (_, top, right, bottom) in (0..run.cluster().nodes()).map(|node| bounds(&format!("node:{node}"))) {
            assert!(right < figure.0 || bottom < figure.1 || top > figure.3, "{right}, {bottom} at {width}");
        }
    }
}
