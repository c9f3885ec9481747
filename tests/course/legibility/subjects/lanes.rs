//! The lane views under random requests and faults: each band shows what its node stored at that time.

use crate::legibility::decisive::shows;
use crate::legibility::{WINDOWS, moments, pictures, write_sheet};
use crate::support::lab::{seek, stored};
use crate::support::legibility::text_faults;
use crate::support::scenarios::{built_in, from_toml};
use netsplit_base::{EventId, NodeId};
use netsplit_contract::inspect::{FieldValue, NodeStatus};
use netsplit_contract::run::Run;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_lab::playback::Playback;
use netsplit_scenario::library;
use netsplit_sim::fault_counts::FaultKind;
use netsplit_timeline::Session;
use netsplit_words::Lang;

/// The length of a run, and of the axis, in milliseconds.
const RUN_MS: u64 = 3_000;
const SPAN_MS: u64 = 800;
/// The number of moments that are compared in each run.
const MOMENTS: u64 = 8;

/// A running node at a moment, with its bands in a later picture.
struct Sample<'a> {
    /// The run at that moment.
    run: &'a dyn Run,
    /// The run when the picture was drawn.
    later: &'a dyn Run,
    node: NodeId,
    /// The words that screen readers get for each band: `x = 2, timestamp 1.204 s, lost`.
    bands: Vec<&'a str>,
}

/// A system's reading of a sample: what the bands say, and what the node stored.
type Compare = fn(&Sample<'_>) -> [Vec<String>; 2];

struct Draws(u64);

impl Draws {
    fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % bound
    }
}

/// Four faults of these servers, each with its repair.
fn random_faults(servers: &[&str], draws: &mut Draws) -> String {
    let mut faults = Vec::new();
    for n in 0..4 {
        let node = servers[draws.below(servers.len() as u64) as usize];
        let named = |verb: &str| format!("{verb} = '{node}'");
        let jump = |by: &str| format!("clock-jump = {{ node = '{node}', by = '{by}' }}");
        let actions = match draws.below(5) {
            0 => [named("crash"), named("restart")],
            1 => [named("crash"), named("restart-empty")],
            2 => [named("pause"), named("resume")],
            3 => [jump("2 s"), jump("-2 s")],
            _ => [format!("cut.islands = [['{node}']]"), "heal = []".to_owned()],
        };
        let from_ms = n * RUN_MS / 4 + 50 + draws.below(RUN_MS / 10);
        let times = [from_ms, from_ms + 20 + draws.below(RUN_MS / 10)];
        faults.extend(times.iter().zip(actions).map(|(ms, action)| format!("{{ at = '{ms} ms', do = {{ {action} }} }}")));
    }
    faults.join(", ")
}

fn open(system: &str, plan: &str) -> Playback {
    let text = format!("system = '{system}'\n[plan]\nend = '60 s'\n{plan}");
    let session = Session::open(from_toml(&text).plan, Default::default(), netsplit_toolkit::open);
    stored(session.expect("it opens"), Lang::En, 1.0)
}

/// A plan's picture between two times in milliseconds, with the cursor at the later one.
fn picture(system: &str, plan: &str, from_ms: u64, to_ms: u64) -> Scene {
    let mut lab = open(system, &format!("seed = 1\n{plan}"));
    seek(&mut lab, to_ms * 1_000);
    let (span, (width, height)) = (Some((from_ms as f64 * 1e3, to_ms as f64 * 1e3)), WINDOWS[0].whole);
    lab.scene("lanes", &ViewOptions { span, ..ViewOptions::sized(width, height) }).expect("the view exists")
}

/// The words of a node's bands that began by this time; `None` if the node has no lane.
fn bands_of(scene: &Scene, node: NodeId, at_us: u64) -> Option<Vec<&str>> {
    let (_, top, _, bottom) = scene.find(&format!("node:{}", node.0))?.bounds();
    let bands = scene.shapes.iter().filter_map(|shape| {
        let from_us: u64 = shape.id.as_ref()?.strip_prefix("item:band-")?.split(['-', '@']).nth(2)?.parse().ok()?;
        let (_, upper, _, lower) = shape.bounds();
        let words = shape.label.as_ref()?.split_once(" s: ")?.1.trim_end_matches('.');
        (from_us <= at_us && (top..bottom).contains(&upper.midpoint(lower))).then_some((shape.id.as_ref(), words))
    });
    let mut bands = Vec::from_iter(bands);
    // A crash or a pause cuts a band into pieces.
    bands.dedup();
    Some(bands.into_iter().map(|(_, words)| words).collect())
}

/// Checks that each band that names an event begins with that event, at its lane's node. Returns the number of such bands.
fn assert_bands_name_their_events(lab: &Playback, scene: &Scene) -> usize {
    let bands = scene.targets().into_iter().filter_map(|band| {
        let (name, event) = band.id.strip_prefix("item:band-")?.split_once('@')?;
        Some((name.rsplit('-').next()?.parse::<u64>().ok()?, event.parse().expect("an event's id"), band.y + band.height / 2.0))
    });
    let lanes = Vec::from_iter(scene.targets().into_iter().filter(|lane| lane.id.starts_with("node:")));
    let check = |(from_us, id, y): (u64, EventId, f64)| {
        let event = lab.run().event_log().row_by_id(id).expect("the event is in the past");
        assert_eq!(event.at_us, from_us, "{}", event.text);
        let lane = lanes.iter().find(|lane| (lane.y..lane.y + lane.height).contains(&y));
        assert!(lane.is_none_or(|lane| lane.id == format!("node:{}", id.place().node().0)), "{}", event.text);
    };
    bands.map(check).count()
}

/// Plays a plan with random faults of the named servers. Returns the number of samples in which a node stored something.
///
/// Each picture is drawn some time after its moment, and its axis begins at that moment.
fn assert_bands_agree(system: &str, plan: &str, servers: &[&str], seed: u64, compare: Compare) -> usize {
    let mut draws = Draws(seed);
    let faults = random_faults(servers, &mut draws);
    let text = format!("seed = {seed}\n{plan}\nfaults = [{faults}]");
    let mut lab = open(system, &text);
    let (mut filled, mut with_events, step_us) = (0, 0, RUN_MS * 1_000 / MOMENTS);
    for n in 0..MOMENTS {
        let at_us = n * step_us + draws.below(step_us);
        seek(&mut lab, at_us);
        let run = lab.run().session().run().boxed_clone();
        seek(&mut lab, at_us + draws.below(SPAN_MS * 1_000));
        let span = Some((at_us as f64, (at_us + SPAN_MS * 1_000) as f64));
        let options = |(width, height)| ViewOptions { span, verdicts_elsewhere: true, ..ViewOptions::sized(width, height) };
        let scenes = WINDOWS.each_ref().map(|window| lab.scene("lanes", &options(window.whole)).expect("the view exists"));
        write_sheet(&format!("lanes.{system}.{seed}.{n}"), &scenes);
        assert_eq!(Vec::from_iter(scenes.iter().flat_map(text_faults)), [""; 0], "seed {seed}, moment {n}");
        with_events += assert_bands_name_their_events(&lab, &scenes[0]);
        for node in (0..run.cluster().nodes() as u16).map(NodeId).filter(|node| run.status(*node) == Some(NodeStatus::Running)) {
            let Some(bands) = bands_of(&scenes[0], node, at_us) else { continue };
            let [mut shown, mut stored] = compare(&Sample { run: &*run, later: lab.run().session().run(), node, bands });
            shown.sort();
            stored.sort();
            assert_eq!(shown, stored, "{node:?} at {at_us} µs of\n{text}\n{}", scenes[0].label);
            filled += usize::from(!stored.is_empty());
        }
    }
    assert!(with_events > 0 || filled == 0, "no band names its event: {text}");
    filled
}

/// The values of the last request's key.
fn store_values(sample: &Sample<'_>) -> [Vec<String>; 2] {
    let last = sample.later.operations(1).pop().map(|operation| operation.request);
    let key = last.as_deref().and_then(|request| request.split(' ').nth(1)).unwrap_or("x");
    let is_remark =
        |part: &&str| ["timestamp", "version", "hint", "not on disk", "pending", "lost"].iter().any(|it| part.starts_with(it));
    let value = |band: &&str| Vec::from_iter(band.split(", ").take_while(|part| !is_remark(part))).join(", ");
    let values = sample.bands.iter().map(value).map(|value| value.trim_start_matches(&format!("{key} = ")).to_owned());
    let mut shown = Vec::from_iter(values.flat_map(|value| Vec::from_iter(value.split(" | ").map(str::to_owned))));
    shown.retain(|value| !["no value", "deleted", "empty", "–"].contains(&value.as_str()));
    let is_key =
        |name: &FieldValue| *name == FieldValue::Data(key.to_owned()) || (key == "x" && matches!(name, FieldValue::Word(_)));
    // A value that waits for the disk follows the saved one.
    let item = sample.run.stored(sample.node).items.into_iter().rfind(|item| is_key(&item.key)).filter(|item| !item.deleted);
    let name = |element: &str| {
        element
            .parse::<usize>()
            .ok()
            .and_then(|n| ["0", "tea", "rice", "oil"].get(n))
            .map_or(element.to_owned(), |it| (*it).to_owned())
    };
    let text = |value: FieldValue| match value {
        FieldValue::Data(set) if set.starts_with('{') => {
            Vec::from_iter(set.trim_matches(['{', '}']).split(", ").map(name)).join(", ")
        }
        FieldValue::Data(text) => text,
        FieldValue::Int(number) => number.to_string(),
        other => panic!("{other:?} is no value of a store"),
    };
    [shown, item.into_iter().flat_map(|item| item.values).map(text).filter(|text| !["", "–"].contains(&text.as_str())).collect()]
}

#[test]
fn the_bands_of_a_store_show_what_its_replicas_stored() {
    let registers = "put = 4, get = 2, delete = 1";
    let stores = [
        (3, "choices = { mode = 'cp' }\ndisk.fsync = '30 ms'", registers),
        (3, "choices = { mode = 'cp' }\nsettings.continents = 1", registers),
        (3, "choices = { mode = 'ap', conflicts = 'wall_clock' }\ndisk.fsync = '30 ms'", registers),
        (3, "choices = { mode = 'ap', conflicts = 'siblings' }", registers),
        (9, "choices = { mode = 'ap', conflicts = 'hybrid_clock' }", registers),
        (3, "choices = { mode = 'ap', conflicts = 'crdt' }", "insert = 3, remove = 1, members = 1"),
        (3, "choices = { mode = 'ap', conflicts = 'crdt' }", "add = 2, subtract = 1, sum = 1"),
    ];
    for (seed, (servers, store, mix)) in (1..).zip(stores) {
        let requests =
            format!("generator = {{ from = '20 ms', until = '60 s', every = '200 ms to 600 ms', keys = 2, mix = {{ {mix} }} }}");
        let plan =
            format!("cluster = {{ servers = {servers}, clients = 3 }}\nnetwork.delay = '10 ms to 60 ms'\n{store}\n{requests}");
        let filled = assert_bands_agree("store", &plan, &["R1", "R2", "R3"], seed, store_values);
        assert!(filled >= MOMENTS as usize, "only {filled} samples have a value: {plan}");
    }
}

#[test]
fn a_store_names_the_replicas_that_have_no_lane() {
    let scenario = built_in("store/conflict-rule");
    moments::walk(&scenario, |moment, lab| {
        for scene in WINDOWS.iter().flat_map(|window| pictures(lab, &scenario.lesson, window, Lang::En)) {
            assert_eq!(scene.find("node:2").is_none(), shows(&scene, "Not shown: R3", false), "{moment}");
        }
    });
}

#[test]
fn variants_that_open_in_lanes_can_be_read() {
    let mut found = Vec::new();
    for variant in library::all().iter().filter(|it| it.parent.is_some()) {
        let scenario = built_in(&variant.id);
        if scenario.lesson.view != "lanes" {
            continue;
        }
        let mut lab = moments::ended(&scenario);
        for (lang, code) in [(Lang::En, "en"), (Lang::De, "de")] {
            lab.run_mut().set_lang(lang);
            let scenes = Vec::from_iter(WINDOWS.iter().flat_map(|window| pictures(&lab, &scenario.lesson, window, lang)));
            write_sheet(&format!("{}.ending.{code}", variant.id.replace('/', ".")), &scenes);
            found.extend(scenes.iter().flat_map(text_faults).map(|fault| format!("{}: {fault}", variant.id)));
        }
    }
    assert_eq!(found, [""; 0]);
}

/// The values of `x`. A pending write is in the log, and not yet in the database.
fn region_values(sample: &Sample<'_>) -> [Vec<String>; 2] {
    let values = sample.bands.iter().filter_map(|band| band.split(", ").next()?.strip_prefix("x = "));
    let shown = values.flat_map(|value| value.split(" | ")).filter(|value| *value != "deleted").map(str::to_owned);
    let item = sample.run.stored(sample.node).items.into_iter().find(|item| !item.deleted);
    let text = |value| if let FieldValue::Data(text) = value { Some(text) } else { None };
    let stored = item.into_iter().flat_map(|item| item.values).filter_map(text);
    [shown.collect(), stored.filter(|text| text.parse::<u64>().is_ok()).collect()]
}

#[test]
fn the_bands_of_a_region_show_what_it_stored() {
    let tables = [
        ("conflicts = 'wall_clock'", "put"),
        ("conflicts = 'hybrid_clock'", "put"),
        ("conflicts = 'siblings'", "put"),
        ("conflicts = 'crdt'", "add"),
        ("mode = 'home_region'", "put"),
        ("mode = 'one_writer'", "put"),
        ("mode = 'strong'", "put"),
    ];
    let mut filled = 0;
    for (seed, (choices, verb)) in (1..).zip(tables) {
        let mut draws = Draws(!seed);
        let request = |n: u64| {
            let ask = if n % 4 == 3 { "get x".to_owned() } else { format!("{verb} x {}", n + 1) };
            format!("{{ at = '{} ms', client = 'client {}', ask = '{ask}' }}", 100 + n * RUN_MS / 12, 1 + draws.below(3))
        };
        let requests = Vec::from_iter((0..12).map(request)).join(", ");
        let table = format!("choices = {{ {choices} }}\nsettings.batch_us = '100 ms'\ndisk.fsync = '0 s'");
        let plan = format!("cluster = {{ servers = 6, clients = 3 }}\n{table}\noperations = [{requests}]");
        filled += assert_bands_agree("region", &plan, &["S3", "S4", "S5"], seed, region_values);
    }
    assert!(filled >= tables.len() * MOMENTS as usize, "only {filled} samples have a value");
}

/// The copies of a run's only order. The bus has bands only for the deliveries that it retries.
fn bus_copies(sample: &Sample<'_>) -> [Vec<String>; 2] {
    let fields = sample.run.node(sample.node).expect("a node").fields;
    let field = |name: &str| fields.iter().find(|field| field.key == format!("bus.field.{name}")).map(|field| &field.value);
    let number = |name| if let Some(FieldValue::Int(n)) = field(name) { Some(*n as usize) } else { None };
    let count = |part: &str| sample.bands.iter().filter(|band| band.contains(part)).count();
    let (shown, stored) = if let Some(FieldValue::Word(status)) = field("tracked") {
        let shown = sample.bands.iter().map(|band| band.split(',').next().unwrap_or(band).replace("no status", "none"));
        let stored = status.trim_start_matches("bus.status.").to_owned();
        return [shown.collect(), vec![stored]].map(|all: Vec<_>| all.into_iter().filter(|it| it != "none").collect());
    } else if let Some(effects) = number("effects") {
        // The checker's count of effects outlives a lost disk.
        if sample.run.fired().of(FaultKind::RestartEmpty) > 0 { (0, 0) } else { (count("$"), effects) }
    } else if let Some(unsent) = number("unsent") {
        (count("pending"), if count("saved") + count("placed") + count("canceled") > 0 { 0 } else { unsent })
    } else if let Some(held) = number("publishing") {
        (count("").min(1), held.min(1))
    } else if let Some(pending) = number("pending") {
        (count(""), count("").min(pending))
    } else {
        (count(""), number("waiting").zip(number("hidden")).map_or(0, |(waiting, hidden)| waiting + hidden))
    };
    [shown, stored].map(|n| vec!["a copy".to_owned(); n])
}

#[test]
fn the_bands_of_a_bus_show_what_its_parts_stored() {
    let order = |ask| format!("{{ at = '10 ms', client = 'client 1', ask = '{ask}' }}");
    let cancel = "{ at = '700 ms', client = 'client 1', ask = 'cancel order 1' }";
    let shops = [
        ("charge", "", order("order book 80")),
        ("charge", "mutants = ['commit_then_publish']", order("order book 80")),
        ("check", "", order("poison book")),
        ("track", "", format!("{}, {cancel}", order("order book 80"))),
        ("track", "choices.queue_type = 'fifo'", format!("{}, {cancel}", order("order book 80"))),
    ];
    for (n, (job, more, requests)) in (0..).zip(shops) {
        let plan = format!(
            "cluster.clients = 1\ndisk.fsync = '1 us'\n{more}\noperations = [{requests}]\n\
             network = {{ delay = '60 ms to 200 ms', rules = [{{ kind = 'Order', delay = '1 ms' }}] }}\n\
             settings = {{ inbox = 0, versions = 0, max_receives = 3, visibility_timeout_us = '400 ms', backoff_us = '50 ms' }}\n\
             design.rules = [{{ name = 'All', pattern.source = ['orders'], targets = ['Jobs'] }}]\n\
             design.queues = ['Jobs']\ndesign.consumers = [{{ name = 'Worker', queue = 'Jobs', job = '{job}' }}]"
        );
        let servers = ["Orders", "Relay", "Bus", "Jobs", "Worker"];
        let filled: usize = (3 * n..3 * n + 3).map(|seed| assert_bands_agree("bus", &plan, &servers, seed, bus_copies)).sum();
        assert!(filled >= MOMENTS as usize, "only {filled} samples have a copy: {plan}");
    }
}

/// An acceptor's promise and vote, or the ballot that a proposer works on.
fn paxos_state(sample: &Sample<'_>) -> [Vec<String>; 2] {
    let fields = sample.run.node(sample.node).expect("a node").fields;
    let field = |name: &str| fields.iter().find(|field| field.key == format!("paxos.field.{name}")).map(|field| &field.value);
    let number = |name| if let Some(FieldValue::Int(n)) = field(name) { *n } else { 0 };
    let mut stored = Vec::new();
    if let Some(FieldValue::Word(phase)) = field("phase") {
        stored.push(match phase.rsplit('.').next() {
            Some("idle") if field("learned").is_none() => "no ballot".to_owned(),
            Some("backing-off") => "waits before it retries".to_owned(),
            _ => format!("Ballot {}", number("ballot")),
        });
    } else {
        stored.extend((number("promised") > number("voted-in")).then(|| format!("promised {}", number("promised"))));
        if let Some(FieldValue::Data(value)) = field("voted-for") {
            stored.push(format!("voted for {value}"));
        }
    }
    // A ballot's value may have been proposed after the sample's moment.
    let is_compared = |part: &&str| !["pending", "no promise", "a", "b"].contains(part);
    [sample.bands.iter().flat_map(|band| band.split(", ")).filter(is_compared).map(str::to_owned).collect(), stored]
}

const DUEL: &str = "cluster = { servers = 3, clients = 2 }\n\
    network = { delay = '20 ms', rules = [{ kind = 'Accept', delay = '60 ms' }] }";

/// Two proposers that each propose this many times, 700 ms apart.
fn proposals(times: u64) -> String {
    let request = |n: u64| {
        let (at_ms, value) = (n / 2 * 700 + n % 2 * 70, ["a", "b"][n as usize % 2]);
        format!("{{ at = '{at_ms} ms', client = 'client {}', ask = 'propose {value}' }}", 1 + n % 2)
    };
    format!("operations = [{}]", Vec::from_iter((0..2 * times).map(request)).join(", "))
}

#[test]
fn the_bands_of_paxos_show_promises_votes_and_ballots() {
    let rules = ["", "'no_backoff'", "'promise_not_saved'"];
    for (seed, (mutant, fsync_ms)) in (1..).zip(rules.into_iter().flat_map(|mutant| [(mutant, 5), (mutant, 40)])) {
        let plan = format!("{DUEL}\nmutants = [{mutant}]\ndisk.fsync = '{fsync_ms} ms'\n{}", proposals(4));
        let filled = assert_bands_agree("paxos", &plan, &["S1", "client 1", "client 2"], seed, paxos_state);
        assert!(filled >= MOMENTS as usize, "only {filled} samples have a state: {plan}");
    }
}

#[test]
fn a_long_duel_leaves_no_lane_blank() {
    let plan = format!("seed = 1\n{DUEL}\nmutants = ['no_backoff']\ndisk.fsync = '5 ms'\n{}", proposals(1));
    let mut lab = open("paxos", &plan);
    seek(&mut lab, 30_000_000);
    for (from_us, to_us, is_shared) in [(0, 30_000_000, true), (1_000_000, 2_000_000, false)] {
        let options = ViewOptions { span: Some((from_us as f64, to_us as f64)), ..ViewOptions::sized(1026.0, 434.0) };
        let scene = lab.scene("lanes", &options).expect("the view exists");
        write_sheet(&format!("lanes.duel.{is_shared}"), std::slice::from_ref(&scene));
        for node in [0, 3, 4].map(NodeId) {
            let bands = bands_of(&scene, node, from_us).expect("the node has a lane");
            assert!(matches!(bands[..], [first] if first.contains("earlier changes") == is_shared), "{node:?}: {bands:?}");
        }
    }
}

#[test]
fn a_lesson_shows_its_key_before_the_first_request() {
    for (id, text) in [("region/same-seat", "free"), ("region/strong-seat", "free"), ("region/fast-clock", "no value")] {
        let scenario = built_in(id);
        let mut lab = moments::opened(&scenario, scenario.plan.clone());
        seek(&mut lab, scenario.lesson.start_us);
        let scene = &pictures(&lab, &scenario.lesson, &WINDOWS[0], Lang::En)[0];
        assert_eq!(bands_of(scene, NodeId(2), u64::MAX), Some(vec![text]), "{id}");
    }
}

fn request(at_ms: u64, ask: &str) -> String {
    format!("{{ at = '{at_ms} ms', client = 'client 1', ask = '{ask}' }}")
}

#[test]
fn a_heartbeat_is_no_majority_for_a_write() {
    let has_majority = |faults: &str| {
        let table = "cluster = { servers = 6, clients = 3 }\nchoices.mode = 'strong'";
        let plan = format!("{table}\noperations = [{}]\nfaults = [{faults}]", request(2_000, "put x 1"));
        shows(&picture("region", &plan, 1_900, 2_600), "2 of 3 have it", false)
    };
    assert!(has_majority(""));
    assert!(!has_majority("{ at = '1900 ms', do.cut.islands = [['client 1']] }"));
}

#[test]
fn a_corrupt_record_erases_only_its_own_charge() {
    let plan = format!(
        "cluster.clients = 1\noperations = [{}, {}]\n\
         design.rules = [{{ name = 'All', pattern.source = ['orders'], targets = ['Jobs'] }}]\n\
         design.queues = ['Jobs']\ndesign.consumers = [{{ name = 'Worker', queue = 'Jobs', job = 'charge' }}]\n\
         faults = [{{ at = '2400 ms', do.disk = {{ node = 'Worker', act.corrupt = 0 }} }}, \
         {{ at = '2500 ms', do.crash = 'Worker' }}, {{ at = '2600 ms', do.restart = 'Worker' }}]",
        request(10, "order book 80"),
        request(1_000, "order book 30"),
    );
    let scene = picture("bus", &plan, 0, 3_500);
    let bands = bands_of(&scene, NodeId(4), u64::MAX).expect("the worker has a lane");
    let has = |charge: &str, word: &str| bands.iter().any(|band| band.contains(charge) && band.contains(word));
    assert!(has("$30", "lost") && has("#1", "") && !has("#1", "lost") && !has("#1", "again"), "{bands:?}");
}

const AP_STORE: &str = "cluster = { servers = 3, clients = 1 }\nchoices.mode = 'ap'";

#[test]
fn an_old_value_outlasts_the_trimming_of_the_journal() {
    let others = Vec::from_iter((0..500).map(|n| request(500 + 20 * n, "put y 7"))).join(", ");
    let operations = format!("operations = [{}, {others}, {}]", request(100, "put x 1"), request(12_000, "put x 2"));
    let scene = picture("store", &format!("{AP_STORE}\nnetwork.delay = '1 ms'\n{operations}"), 11_500, 12_500);
    let bands = bands_of(&scene, NodeId(0), 11_500_000).expect("R1 has a lane");
    assert!(bands.iter().any(|band| band.starts_with("x = 1")), "{bands:?}");
}

#[test]
fn the_last_copy_may_be_at_a_replica_without_a_lane() {
    let network = "network = { delay = '10 ms', rules = [{ to = ['R3'], delay = '500 ms' }] }";
    let plan = format!("{AP_STORE}\n{network}\noperations = [{}]", request(100, "put x 1"));
    let [early, late] = [400, 1_000].map(|to_ms| picture("store", &plan, 0, to_ms));
    assert!(shows(&early, "Not shown: R3", false) && !shows(&early, "The last copy takes", false), "{}", early.label);
    assert!((500..520).any(|ms| shows(&late, &format!("The last copy takes {ms} ms"), false)), "{}", late.label);
}

#[test]
fn a_change_of_rate_keeps_the_first_offset_of_a_clock() {
    let rate = |at: &str, ppm: i64| format!("{{ at = '{at}', do.clock-rate = {{ node = 'R1', ppm = {ppm} }} }}");
    let faults = format!("faults = [{}, {}]", rate("100 ms", 1_000), rate("200 ms", 0));
    let scene = picture("store", &format!("{AP_STORE}\nclocks = [{{ node = 'R1', ahead = '-2 s' }}]\n{faults}"), 500, 1_500);
    assert!(shows(&scene, "behind", false) && !shows(&scene, "ahead", false), "{}", scene.label);
}
