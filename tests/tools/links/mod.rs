//! Links: they round-trip, old ones always open, and malformed ones do no harm.

mod encodings;
mod naming;

use crate::support::cases::one_in;
use crate::support::lab::{lab_of, seek};
use crate::support::scenarios::{built_in, plan_of};
use netsplit_base::NodeId;
use netsplit_json::to_json;
use netsplit_lab::playback::Playback;
use netsplit_scenario::library;
use netsplit_share::link::PACKED_MAX;
use netsplit_share::{Link, SavedRun, link_text};
use netsplit_sim::plan::{
    Action, Channel, ChannelPatch, ChannelRule, ClockAct, Cut, DiskAct, Generator, Intervention, MessageAct, Moment, Operation,
    Plan, Selector, Setting,
};
use netsplit_timeline::{self as timeline, Session};
use netsplit_toolkit::corrections::corrections;
use netsplit_toolkit::{info, open, systems};
use netsplit_words::{Lang, mutant_name};
use proptest::prelude::*;

const SCENARIO: &str = "raft/leader-crash";
/// Links of every version of the format.
const GOLDEN: [&str; 3] = [include_str!("v1.txt"), include_str!("v2.txt"), include_str!("v3.txt")];

fn follow(link: &Link) -> Playback {
    let mut playback = lab_of(link.plan.clone());
    playback.follow(link);
    playback.work(&mut |_| false);
    playback
}

/// One action of every kind, in an order in which most of them can be done.
fn actions() -> Vec<Action> {
    let n = NodeId;
    let all = [(n(0), n(1)), (n(1), n(0)), (n(2), n(4))];
    let operation = Operation { verb: "put".into(), key: "x".into(), args: vec![7], target: Some(n(1)) };
    let rule = ChannelRule {
        select: Selector { from: vec![n(0)], to: vec![n(3)], class: None, kind: Some(1) },
        set: ChannelPatch { delay_us: Some((2_000, 9_000)), loss_ppm: Some(300_000), ..ChannelPatch::default() },
    };
    vec![
        Action::Pause(n(0)),
        Action::Resume(n(0)),
        Action::Slow { node: n(1), service_us: 400, queue: 12 },
        Action::Cut(Cut::Islands(vec![vec![n(0), n(1)], vec![n(2), n(3), n(4), n(5)]])),
        Action::Heal(all.to_vec()),
        Action::Cut(Cut::Bridge { bridge: n(2), left: vec![n(0), n(1)], right: vec![n(3), n(4)] }),
        Action::Heal(Vec::new()),
        Action::Cut(Cut::Ring(vec![n(0), n(2), n(4), n(1), n(3)])),
        Action::Cut(Cut::OneWay { from: vec![n(0)], to: vec![n(1), n(2)] }),
        Action::Cut(Cut::Links(all.to_vec())),
        Action::Cut(Cut::Isolate(n(3))),
        Action::Heal(Vec::new()),
        Action::Channel(rule),
        Action::ResetChannels,
        Action::Clog { links: all.to_vec(), for_us: 30_000 },
        Action::SwizzleClog { nodes: vec![n(0), n(1), n(2)], step_us: 5_000, free_order: vec![2, 0, 1] },
        Action::Hold(all.to_vec()),
        Action::Release(all.to_vec()),
        Action::Clock { node: n(1), act: ClockAct::Jump(-40_000) },
        Action::Clock { node: n(2), act: ClockAct::Rate(500) },
        Action::Disk { node: n(0), act: DiskAct::Fsync(900, 4_000) },
        Action::Disk { node: n(0), act: DiskAct::LoseUnsynced(500_000) },
        Action::Disk { node: n(0), act: DiskAct::TornTail(500_000) },
        Action::Disk { node: n(1), act: DiskAct::Full(true) },
        Action::Disk { node: n(1), act: DiskAct::Full(false) },
        Action::Disk { node: n(2), act: DiskAct::Misdirect(0) },
        Action::Disk { node: n(2), act: DiskAct::Corrupt(0) },
        Action::Request { client: n(5), operation },
        Action::Crash(n(4)),
        Action::Restart { node: n(4), empty: true },
    ]
}

/// A run of the first scenario with `many` actions by the viewer.
fn played(many: usize) -> Playback {
    let mut lab = lab_of(plan_of(SCENARIO));
    seek(&mut lab, 1_000_000);
    let mut done = 0;
    for action in actions().iter().cycle().take(1_000) {
        if done == many {
            break;
        }
        done += usize::from(lab.act(action.clone()).is_ok());
        let next = lab.cursor().at_us + 33_217;
        seek(&mut lab, next);
    }
    assert_eq!(done, many, "so many can be done");
    lab
}

/// A plan that is like no scenario's, with every kind of action.
fn strange() -> Plan {
    let mut plan = plan_of(SCENARIO);
    plan.seed = 7;
    plan.cluster.clients += 2;
    plan.settings = vec![Setting { name: "heartbeat_us".into(), value: 40_000 }];
    plan.network.default = Channel { loss_ppm: 10_000, ..Channel::default() };
    plan.workload.generator = Some(Generator {
        start_us: 0,
        end_us: 5_000_000,
        every_us_min: 20_000,
        every_us_max: 60_000,
        keys: 3,
        mix: vec![("put".into(), 2), ("get".into(), 1)],
    });
    let message = "n0>n1#3".parse().expect("an id");
    let more = [MessageAct::Deliver, MessageAct::Drop, MessageAct::Duplicate, MessageAct::Delay(5), MessageAct::Swap(message)]
        .map(|act| Action::Message { message, act });
    let all = actions().into_iter().chain(more).chain([Action::Choose(message)]);
    plan.interventions = all
        .enumerate()
        .map(|(n, action)| Intervention::new(Moment { at_us: 700_000 + 9_001 * n as u64, executed: 1 }, n as u32, action))
        .collect();
    plan
}

fn links() -> Vec<Link> {
    let plain = {
        let mut lab = lab_of(Plan { seed: 7, ..plan_of(SCENARIO) });
        seek(&mut lab, 1_204_000);
        lab.run_mut().link(Some(SCENARIO))
    };
    let by_hand = {
        let mut lab = played(20);
        let branch = lab.cursor().branch;
        lab.run_mut().rename_branch(branch, "The café's branch".into()).expect("it exists");
        lab.run_mut().link(Some(SCENARIO))
    };
    let broken = {
        let mut plan = plan_of(SCENARIO);
        plan.mutants = vec!["even_majority".into()];
        let mut lab = lab_of(plan);
        seek(&mut lab, 900_000);
        lab.run_mut().link(Some(SCENARIO))
    };
    let strange = {
        let mut lab = lab_of(strange());
        seek(&mut lab, 1_500_000);
        lab.run_mut().link(None)
    };
    vec![plain, by_hand, broken, strange]
}

#[test]
fn a_link_keeps_an_action_in_the_terms_of_a_system() {
    let mut link = lab_of(plan_of(SCENARIO)).run_mut().link(None);
    let action = Action::System { verb: "failover".into(), node: NodeId(1), args: vec![3, u64::MAX], text: "<b>\"ä\"\n".into() };
    link.plan.interventions.push(Intervention::new(link.cursor, 0, action));
    assert_eq!(link_text::read(&link_text::write(&link).expect("short enough")).expect("it opens"), link);
}

#[test]
fn a_link_round_trips_and_replays_the_same_run() {
    for link in links() {
        assert_eq!(Link::unpack(&link.pack().expect("short enough")).expect("it opens"), link);
        let text = link_text::write(&link).expect("short enough");
        assert!(text.starts_with("#v1.") && text[4..].bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte)));
        let sent = link_text::read(&format!("https://example.org/lab/?view=log{text}")).expect("it opens");
        assert_eq!(sent, link);
        let provenance = follow(&sent).run().provenance().expect("it was opened from a link");
        assert_eq!(provenance.matches, Some(true), "{provenance:?}");
        assert_eq!(follow(&sent).run_mut().link(link.scenario.as_deref()), link);
    }
}

#[test]
fn a_link_that_could_not_be_opened_is_not_written() {
    let mut link = links().remove(0);
    let pause = |n: u32| Intervention::new(Moment { at_us: u64::from(n) << 30, executed: 0 }, n, Action::Pause(NodeId(0)));
    let mut with = |count: u32| {
        link.plan.interventions = (0..count).map(|n| pause(n + 100_000)).collect();
        (link.pack(), link.clone())
    };
    let mut length = |count| with(count).0.expect("short enough").len();
    let most = (PACKED_MAX * 1_000 / (length(2_000) - length(1_000))) as u32;
    let (mut opened, mut refused) = (0, 0);
    for count in one_in(15, (most - 200..most + 200).step_by(25)) {
        let (packed, link) = with(count);
        match packed {
            Ok(packed) => {
                assert_eq!(Link::unpack(&packed).as_ref(), Ok(&link));
                opened += 1;
            }
            Err(wrong) => {
                assert_eq!(wrong.code, "link-too-long");
                assert!(wrong.diagnostic.message.contains(&PACKED_MAX.to_string()) && wrong.diagnostic.hint.contains("file"));
                assert_eq!(link_text::write(&link).expect_err("as long").code, "link-too-long");
                refused += 1;
            }
        }
    }
    assert!(opened > 0 && refused > 0, "{opened} opened, {refused} refused");
}

#[test]
fn the_page_and_the_lab_have_the_same_decompression_limit() {
    let page = include_str!("../../../www/app/address/link.ts");
    let limit = page.split_once("const PACKED_MAX = 1 << ").and_then(|(_, rest)| rest.split_once(';'));
    let (shift, _) = limit.expect("the page's limit, as a power of two");
    assert_eq!(1 << shift.parse::<u32>().expect("a number"), PACKED_MAX);
}

#[test]
fn a_link_with_one_crash_can_be_pasted() {
    let mut lab = lab_of(plan_of(SCENARIO));
    seek(&mut lab, 1_000_000);
    lab.act(Action::Crash(NodeId(1))).expect("it can crash");
    seek(&mut lab, 1_500_000);
    let text = link_text::write(&lab.run_mut().link(Some(SCENARIO))).expect("short enough");
    assert!(text.len() < 500, "{} characters", text.len());
}

#[test]
fn twenty_interventions_stay_under_900_characters() {
    let text = link_text::write(&played(20).run_mut().link(Some(SCENARIO))).expect("short enough");
    assert!(text.len() < 900, "{} characters", text.len());
}

/// Opens a link and checks that it gives the run that was sent.
fn sent(name: &str, text: &str) -> (Link, Playback) {
    let link = link_text::read(text).unwrap_or_else(|error| panic!("{name}: {error}"));
    let lab = follow(&link);
    let provenance = lab.run().provenance().expect("it was opened from a link");
    assert_eq!(provenance.matches, Some(true), "{name}: {provenance:?}");
    (link, lab)
}

#[test]
fn links_of_every_version_give_the_run_that_was_sent() {
    for (version, golden) in (1..).zip(GOLDEN) {
        let lines = golden.lines().filter(|line| !line.is_empty() && !line.starts_with("//"));
        let mut seen = Vec::new();
        for line in lines {
            let (name, text) = line.split_once(' ').expect("name and link");
            let (link, _) = sent(&format!("{name} of version {version}"), text);
            assert_eq!(link.marks.prints.is_empty(), version == 1, "{name}");
            match name {
                "by-hand" => assert_eq!(link.plan.interventions.len(), 20),
                "broken" => assert_eq!(link.plan.mutants, ["even_majority", "dead_leader_bars"]),
                "strange" => assert_eq!(link.plan.interventions, strange().interventions),
                // It names the scenario and nothing that differs from it but the seed.
                _ => assert_eq!((link.plan.seed, link.plan.interventions.len()), (7, 0)),
            }
            seen.push(name);
        }
        assert_eq!(seen, ["plain", "by-hand", "broken", "strange"]);
    }
}

#[test]
fn a_link_of_a_scenario_gives_its_run_whatever_the_scenario_became() {
    let lines = include_str!("released.txt").lines().filter(|line| !line.starts_with('#'));
    let mut count = 0;
    for line in lines {
        let [scenario, fingerprint, events, text] = line.split(' ').collect::<Vec<_>>()[..] else { panic!("{line}") };
        let (link, lab) = sent(scenario, text);
        assert_eq!(lab.run().session().fingerprint().to_string(), fingerprint, "{scenario}");
        assert_eq!(lab.cursor().event.to_string(), events, "{scenario}");
        let story = built_in(scenario);
        assert!(!story.lesson_of(&link.plan).other_rules, "{scenario}: nobody changed a rule");
        count += 1;
    }
    assert_eq!(count, 152);
}

/// What a plan gives after some seconds.
fn played_plan(plan: Plan) -> (usize, String) {
    let mut lab = lab_of(plan);
    seek(&mut lab, 5_000_000);
    (lab.run().session().plan().interventions.len(), lab.run().session().fingerprint().to_string())
}

#[test]
fn a_saved_run_opens_whole() {
    let file = include_str!("saved-run.json");
    let plan = SavedRun::from_json(file).and_then(SavedRun::today).expect("it opens");
    let (interventions, fingerprint) = played_plan(plan.clone());
    assert_eq!((interventions, fingerprint.as_str()), (1, "ee89f8dea46b99f974a78c44ec802822"));
    // Saved again it says with which rules, and is the same.
    let again = to_json(&SavedRun::new(plan.clone()));
    assert!(again.starts_with("{\"behaviour\":"), "{again}");
    assert_eq!(SavedRun::from_json(&again).and_then(SavedRun::today), Ok(plan));
}

#[test]
fn a_plan_without_a_version_gets_old_rules_only_if_the_first_release_saved_it() {
    use netsplit_json::{Value, json};
    let read = |json: &Value| SavedRun::from_json(&json.to_string()).expect("it reads");
    let played: Value = netsplit_json::parse(include_str!("saved-run.json")).expect("JSON");
    let mut written = played.clone();
    (written["seed"], written["mutants"]) = (json!(99), json!(["no_self_vote"]));
    assert_eq!(read(&written).behaviour, 1, "its reader could change both");

    let put = json!({"verb": "put", "key": "k03", "args": [1], "target": null});
    let requests = json!({"operations": [{"at_us": 1_000_000, "client": 5, "operation": put}], "generator": null});
    for (key, value) in
        [("settings", json!([])), ("cluster", json!({"servers": 3, "clients": 1})), ("workload", requests.clone())]
    {
        let mut unclear = played.clone();
        unclear[key] = value;
        let refusal = SavedRun::from_value(&unclear).expect_err(key);
        assert!(refusal.place == ".behaviour" && refusal.why.contains(r#""behaviour": "latest""#), "{refusal}");
    }

    let mut written = played;
    written["workload"] = requests;
    let with = |key: &str, value: Value| {
        let mut changed = written.clone();
        changed[key] = value;
        let plan = read(&changed).today().expect("it opens");
        (plan.mutants.len(), plan.workload.operations[0].operation.key.clone())
    };
    assert_eq!(with("behaviour", json!(1)), (1, "k3".to_owned()));
    for (key, value) in [("behaviour", json!("latest")), ("nodes", json!([])), ("interventions", json!([]))] {
        assert_eq!(with(key, value), (0, "k03".to_owned()), "{key}");
    }

    for line in
        include_str!("../../../src/app/share/link/released.jsonl").lines().skip(1).step_by(netsplit_base::sample_or_all(15, 1))
    {
        let mut lesson: Value = netsplit_json::parse(line).expect("JSON");
        let version = lesson.as_object_mut().and_then(|keys| keys.shift_remove("behaviour")).expect("a version");
        assert_eq!(version, read(&lesson).behaviour, "{}", lesson["scenario"]);
    }
}

#[test]
fn a_plan_selects_its_behavior_version() {
    let latest = info("raft").expect("a system").behaviour;
    let read = |behaviour: &str| {
        let json = to_json(&SavedRun::new(Plan::new("raft", 3, 7)));
        let json = json.replacen(&format!("\"behaviour\":{latest},"), behaviour, 1);
        SavedRun::from_json(&json)
    };
    assert_eq!(read("").expect("it reads").behaviour, latest, "someone wrote this plan");
    assert_eq!(read("\"behaviour\":\"latest\",").expect("it reads").behaviour, latest);
    assert_eq!(read("\"behaviour\":\"newest\",").expect_err("no such word").place, ".behaviour");
    let newer = read("\"behaviour\":999,").and_then(SavedRun::today).expect_err("a newer lab made it");
    assert_eq!(newer.place, ".behaviour");
    assert!(newer.why.contains("version 999 of raft"), "{newer}");
}

#[test]
fn an_old_link_keeps_its_behavior_from_before_a_correction() {
    for system in systems() {
        let scenario = library::all().iter().find(|scenario| scenario.system == system.id).expect("one of each system");
        let own = plan_of(&scenario.id);
        for correction in corrections(system.id).iter().filter(|correction| (correction.concerns)(&own)) {
            let link = Link { scenario: None, plan: own.clone(), behaviour: correction.since - 1, ..links().remove(0) };
            let link = Link::unpack(&link.pack().expect("short enough")).expect("it opens");
            let on = |id: &str| link.plan.mutants.iter().any(|mutant| mutant == id);
            assert!(correction.mutant.is_none_or(on), "{correction:?}");
            for (name, value) in correction.settings {
                // What the plan sets itself stays as it is.
                assert_eq!(link.plan.setting(name), own.setting(name).or(Some(*value)), "{correction:?}");
            }
            let keeps = follow(&link).run().provenance().expect("from a link").keeps.expect("it is said");
            let name = match (correction.mutant, correction.settings) {
                (Some(id), _) => mutant_name(Lang::En, system.id, id).into(),
                (None, [("behaviour", version), ..]) => format!("version {version} of this system"),
                (None, settings) => settings[0].0.to_owned(),
            };
            assert!(keeps.contains(&name), "{keeps}");
        }
    }
    assert_eq!(follow(&links()[0]).run().provenance().expect("from a link").keeps, None, "a link of today keeps nothing");
}

/// The packed form of a link of today, with something in its JSON that only a newer lab knows.
fn of_a_newer_lab(from: &str, to: &str) -> Vec<u8> {
    let plan = Plan { interventions: links()[1].plan.interventions.clone(), ..plan_of(SCENARIO) };
    let run = to_json(&SavedRun::new(plan));
    let place =
        r#"{"link":{"scenario":null,"branch":null,"cursor":{"at_us":0,"executed":0},"events":0,"fingerprint":"0","prints":""},"#;
    let json = format!("{place}{}", &run[1..]);
    assert!(json.contains(from), "{json}");
    [&[3, 0, 0, 0], json.replacen(from, to, 1).as_bytes()].concat()
}

#[test]
fn a_link_of_a_newer_lab_says_so_instead_of_giving_another_run() {
    Link::unpack(&of_a_newer_lab("a", "a")).expect("as it is, it opens");
    let unknown = [
        ("\"seed\":", "\"weather\":\"rain\",\"seed\":", ".weather"),
        ("\"loss_ppm\":", "\"echo_ppm\":0,\"loss_ppm\":", ".network.default.echo_ppm"),
        ("{\"pause\":", "{\"teleport\":", ".interventions[0].action"),
        ("{\"scenario\":", "{\"lesson\":1,\"scenario\":", ".link.lesson"),
    ];
    for (from, to, place) in unknown {
        let error = Link::unpack(&of_a_newer_lab(from, to)).expect_err("it is not known here");
        assert_eq!(error.code, "link-version", "{error}");
        assert!(error.to_string().contains(place) && error.diagnostic.hint.contains("newer"), "{error}");
    }
}

#[test]
fn damaged_json_is_reported_at_its_byte() {
    let deep = "[".repeat(100_000);
    for (json, code, place) in [
        ("", "link-truncated", "byte 4"),
        (r#"{"a":"b,c"#, "link-truncated", "byte 13"),
        (r#"{"a":[1,]}"#, "link-damaged", "byte 8"),
        (r#"{"a":12x}"#, "link-damaged", "byte 5"),
        (r#"{"a":12"}"#, "link-damaged", "byte 7"),
        (r#"{"a":nul}"#, "link-damaged", "byte 5"),
        (r#"{"a":"\q"}"#, "link-damaged", "byte 7"),
        ("{} {}", "link-damaged", "byte 3"),
        (&deep, "link-damaged", "byte 32"),
    ] {
        let error = Link::unpack(&[&[3, 0, 0, 0], json.as_bytes()].concat()).expect_err("it is no link");
        assert_eq!((error.code, error.diagnostic.place.path.as_str()), (code, place), "{json:.40}");
    }
}

#[test]
fn a_link_keeps_integers_beyond_those_of_javascript() {
    let mut link = links().remove(0);
    link.plan.seed = u64::MAX;
    link.plan.disk.fsync_us_max = (1 << 53) + 1;
    assert_eq!(Link::unpack(&link.pack().expect("short enough")), Ok(link));
}

#[test]
fn text_after_a_link_is_ignored() {
    // Reading further would hit an invalid character.
    let text = link_text::write(&links()[0]).expect("short enough") + &"A".repeat(1 << 20) + "!";
    let error = link_text::read(&text).expect_err("it is too long");
    assert_eq!(error.code, "link-damaged");
    assert!(error.to_string().contains("1048577 more"), "{error}");
}

#[test]
fn a_replay_that_diverges_from_its_link_is_detected() {
    let mut link = links().remove(0);
    link.plan.seed += 1;
    assert_eq!(follow(&link).run().provenance().expect("from a link").matches, Some(false));
}

#[test]
fn only_a_link_of_this_version_and_one_system_is_called_damaged() {
    let mut link = links().remove(0);
    link.fingerprint.0 ^= 1;
    let text = |link: &Link| follow(link).run().provenance().and_then(|found| found.text).expect("it differs");
    let of_version = |behaviour| text(&Link { behaviour, ..link.clone() });
    assert!(of_version(link.behaviour).ends_with("The link is damaged."));
    assert!(of_version(link.behaviour - 1).contains("A rule was corrected"));
    assert!(of_version(link.behaviour + 1).contains("this lab has version"));
    let mut plans = library::all().iter().map(|scenario| plan_of(&scenario.id));
    let mut pair =
        lab_of(plans.find(|plan| plan.other_system().is_some()).expect("a scenario of two systems")).run_mut().link(None);
    pair.fingerprint.0 ^= 1;
    assert!(text(&pair).contains("second system may have been corrected"));
}

#[test]
fn a_diverging_replay_reports_where_it_diverges() {
    // The second of two interventions is another one than was sent.
    let mut lab = lab_of(plan_of(SCENARIO));
    seek(&mut lab, 600_000);
    lab.act(Action::Crash(NodeId(2))).expect("it can crash");
    seek(&mut lab, 1_500_000);
    let acted_at = lab.cursor().event;
    lab.act(Action::Crash(NodeId(3))).expect("it can crash");
    seek(&mut lab, 2_500_000);
    let sent = lab.run_mut().link(Some(SCENARIO));
    let events = lab.cursor().event;
    assert!((8..=16).contains(&sent.marks.prints.len()) && sent.marks.events == events, "{:?}", sent.marks);
    let mut other = sent.clone();
    other.plan.interventions[1].action = Action::Crash(NodeId(4));
    let provenance = follow(&other).run().provenance().expect("from a link");
    let (same, differs) = (provenance.same_until.expect("it is told"), provenance.differs_before.expect("it is told"));
    assert!(
        same <= acted_at && acted_at < differs && differs - same <= events / 8 + 1,
        "{same}, {acted_at}, {differs} of {events}"
    );
    let text = provenance.text.expect("it is said");
    assert!(text.contains(&format!("between events {same} and {differs}")), "{text}");
    // A link of version 1 says only that it differs.
    let first = Link { marks: Default::default(), ..other };
    let provenance = follow(&first).run().provenance().expect("from a link");
    assert_eq!((provenance.matches, provenance.same_until), (Some(false), None));
    // A truncated list of marks is used as far as it goes.
    let mut short = sent.clone();
    short.marks.prints.truncate(3);
    short.fingerprint.0 ^= 1;
    let provenance = follow(&short).run().provenance().expect("from a link");
    assert_eq!(
        (provenance.same_until, provenance.differs_before),
        (Some(3 * netsplit_share::Marks::spacing(events)), Some(events))
    );
}

#[test]
fn damaged_marks_cause_no_panic() {
    let link = links().remove(0);
    for (events, prints) in [(u64::MAX, vec![1]), (3, vec![0; 17]), (0, vec![5; 16]), (1 << 52, vec![7; 16]), (1, vec![])] {
        let mut hostile = link.clone();
        (hostile.marks.events, hostile.marks.prints, hostile.fingerprint.0) = (events, prints, 0);
        match Link::unpack(&hostile.pack().expect("short enough")) {
            Ok(read) => assert_eq!(follow(&read).run().provenance().expect("from a link").matches, Some(false)),
            Err(error) => assert_eq!(error.code, "link-value", "{error}"),
        }
    }
}

#[track_caller]
fn refused(text: &str, code: &str, says: &str) {
    let error = link_text::read(text).expect_err("it must not open");
    assert_eq!(error.code, code, "{error}");
    assert!(error.to_string().contains(says), "{error}");
    assert!(!error.diagnostic.hint.is_empty() && !error.diagnostic.place.path.is_empty() || code == "link-too-long", "{error:?}");
}

#[test]
fn a_bad_link_says_what_is_wrong_where_and_what_to_do() {
    let text = link_text::write(&links()[1]).expect("short enough");
    let whole = text.len();
    let short = whole - 100;
    refused(&text[..short], "link-truncated", &format!("This link ends after {short} of {whole} characters."));
    assert_eq!(link_text::packed_of(&format!("{text}%29),.")), link_text::packed_of(&text));
    refused(&format!("{text}AAAA"), "link-damaged", "but has 4 more");
    refused(&text.replacen("#v1.", "#v1.!", 1), "link-text", "Character 5 of this link, `!`");
    refused("#v1.", "link-truncated", "too early");
    refused("#raft/leader-crash", "link-text", "not a link");
    refused("#v7.AAAA", "link-version", "version 7");
    refused(&link_text::text_of(&[9, 0, 0, 0, 1]), "link-version", "version 9");
    refused(&link_text::text_of(&vec![1; PACKED_MAX + 1]), "link-too-long", "expands to more");
    let unknown = Link { scenario: None, ..links().remove(0) }.pack().expect("short enough");
    assert!(Link::unpack(&unknown).is_ok(), "a plan needs no story");
    // Only old links need to know the scenario.
    let old = GOLDEN[1].lines().find_map(|line| line.strip_prefix("plain ")).expect("one without interventions");
    let mut packed = link_text::packed_of(old).expect("it is one");
    let at = packed.windows(SCENARIO.len()).position(|part| part == SCENARIO.as_bytes()).expect("its id");
    packed[at + 5] = b'm';
    refused(&link_text::text_of(&packed), "link-scenario", "Did you mean raft/leader-crash?");
    let new = links()[1].pack().expect("short enough");
    for (packed, length) in [packed, new].iter().flat_map(|packed| (0..packed.len()).map(move |length| (packed, length))) {
        let error = Link::unpack(&packed[..length]).expect_err("it is cut off");
        assert!(["link-truncated", "link-damaged", "link-empty"].contains(&error.code), "{error}");
    }
}

/// The most memory that this process ever held, bytes, where the system tells.
fn peak() -> Option<u64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find(|line| line.starts_with("VmHWM:"))?;
    Some(line.split_whitespace().nth(1)?.parse::<u64>().ok()? * 1024)
}

/// Memory is counted by process: this test has one of its own, which no other test shares.
#[test]
fn hostile_sizes_cost_no_memory() {
    const ALONE: &str = "NETSPLIT_TEST_ALONE";
    if std::env::var_os(ALONE).is_none() {
        let this = std::env::current_exe().expect("this program");
        let mut alone = std::process::Command::new(this);
        let output = alone.args(["--exact", "links::hostile_sizes_cost_no_memory"]).env(ALONE, "1").output().expect("it runs");
        let report = String::from_utf8_lossy(&output.stdout);
        assert!(report.contains(" 1 passed"), "{report}");
        return;
    }
    let before = peak();
    let huge = [0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0x01];
    let packed = links().remove(3).pack().expect("short enough");
    for at in 4..packed.len().min(400) {
        let mut hostile = packed.clone();
        hostile.splice(at..at + 1, huge);
        let _ = Link::unpack(&hostile);
        let _ = link_text::read(&link_text::text_of(&hostile));
    }
    // As many as fit of what takes most memory for each byte.
    for (version, filler) in [1, 2].into_iter().flat_map(|version| [0, 1, 2, 8].map(|filler| (version, filler))) {
        let mut full = vec![version, 0, 0, 0, 0, 1, b'x', 0, 0, 0xff, 0xff, 0x0f];
        full.resize(PACKED_MAX, filler);
        assert!(Link::unpack(&full).is_err());
        let mut full = vec![version, 0, 0, 0, 1, 0, 4, b'r', b'a', b'f', b't', 1, 5, 0, 0xff, 0xff, 0x0f];
        full.resize(PACKED_MAX, filler);
        assert!(Link::unpack(&full).is_err());
    }
    for filler in ["[", "[0],", "[[]],", "{\"a\":0},", "\"\",", "\u{1f}4", "\u{2}"] {
        let mut full = [&[3, 0, 0, 0, b'['], filler.repeat(PACKED_MAX / filler.len()).as_bytes()].concat();
        full.truncate(PACKED_MAX);
        assert!(Link::unpack(&full).is_err());
    }
    if let (Some(before), Some(after)) = (before, peak()) {
        assert!(after - before < 64 << 20, "{} MB", (after - before) >> 20);
    }
}

/// Reads bytes as a link; plays a little of what opens.
fn survives(bytes: &[u8]) {
    match Link::unpack(bytes) {
        Ok(link) => {
            assert_eq!(Link::unpack(&link.pack().expect("short enough")).as_ref(), Ok(&link));
            let config = timeline::Config::default();
            if let Ok(mut session) = Session::open(link.plan.clone(), config, open) {
                session.seek_moment_begin(link.cursor);
                session.slice(300);
            }
        }
        Err(error) => {
            let said = &error.diagnostic;
            assert!(!error.code.is_empty() && !said.message.is_empty() && !said.hint.is_empty(), "{error:?}");
        }
    }
}

fn packed() -> &'static [Vec<u8>] {
    static PACKED: std::sync::LazyLock<Vec<Vec<u8>>> = std::sync::LazyLock::new(|| {
        let golden = GOLDEN
            .iter()
            .flat_map(|golden| golden.lines())
            .filter_map(|line| link_text::packed_of(line.split_once(" #")?.1).ok());
        links().iter().map(|link| link.pack().expect("short enough")).chain(golden).collect()
    });
    &PACKED
}

proptest! {
    #[test]
    fn any_bytes_are_a_link_or_a_diagnostic(mut bytes in proptest::collection::vec(any::<u8>(), 0..400), version in 0..4_u8) {
        if version > 0 && let Some(first) = bytes.first_mut() {
            *first = version;
        }
        survives(&bytes);
    }

    #[test]
    fn a_link_with_mutated_bytes_causes_no_panic(
        which in 0..16_usize,
        changes in proptest::collection::vec((any::<proptest::sample::Index>(), any::<u8>()), 1..4),
        cut in proptest::option::weighted(0.2, any::<proptest::sample::Index>()),
    ) {
        let mut bytes = packed()[which].clone();
        for (at, value) in changes {
            let at = at.index(bytes.len() - 1) + 1;
            bytes[at] = value;
        }
        if let Some(cut) = cut {
            bytes.truncate(cut.index(bytes.len()));
        }
        survives(&bytes);
    }

    #[test]
    fn any_text_is_a_link_or_a_diagnostic(text in "(#v1\\.)?[A-Za-z0-9_#.é-]{0,300}") {
        if let Err(error) = link_text::read(&text) {
            prop_assert!(!error.diagnostic.message.is_empty());
        }
    }

    #[test]
    fn a_link_with_mutated_text_causes_no_panic(
        which in 0..16_usize,
        changes in proptest::collection::vec((any::<proptest::sample::Index>(), "[A-Za-z0-9_-]"), 1..4),
    ) {
        let mut text = link_text::text_of(&packed()[which]);
        for (at, letter) in changes {
            let at = at.index(text.len() - 4) + 4;
            text.replace_range(at..at + 1, &letter);
        }
        match link_text::packed_of(&text) {
            Ok(bytes) => survives(&bytes),
            Err(error) => prop_assert!(!error.diagnostic.message.is_empty()),
        }
    }
}
