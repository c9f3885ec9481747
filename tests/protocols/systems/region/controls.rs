//! The switches of regions do what they say, and a failover survives every form in which a run is kept.

use crate::support::lab::{lab_of, seek};
use crate::support::runs::{Planned, field, quiet};
use crate::support::scenarios::from_toml;
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_contract::inspect::FieldValue;
use netsplit_drawing::layout::ViewOptions;
use netsplit_import::traces::write::jsonl;
use netsplit_import::traces::{Format, Importer, Options};
use netsplit_lab::board::controls::SystemControls;
use netsplit_lab::playback::Playback;
use netsplit_lab::recorder::Recorder;
use netsplit_lab::requests::form::RequestForms;
use netsplit_region as region;
use netsplit_scenario::write;
use netsplit_sim::pair::SecondRun;
use netsplit_sim::plan::{Action, Cluster, Operation, Plan, Setting};
use netsplit_toolkit::controls::{Change, Switch};
use netsplit_words::Lang;

const CONTROLLER: NodeId = NodeId(1);
const VIRGINIA: NodeId = NodeId(2);
const IRELAND: NodeId = NodeId(3);
const TOKYO: NodeId = NodeId(4);
/// The users of the three regions.
const USERS: [NodeId; 3] = [NodeId(6), NodeId(7), NodeId(8)];

const STRONG: (&str, i64) = ("mode", 1);
const ONE_WRITER: &[(&str, i64)] = &[("mode", 2), ("promotion_us", 1_000_000)];

fn plan(settings: &[(&str, i64)], operations: &[Planned<'_>]) -> Plan {
    quiet("region", Cluster { servers: 6, clients: 3 }, settings, operations)
}

/// A run, one second after its start.
fn opened(plan: Plan) -> Playback {
    let mut playback = lab_of(plan);
    seek_seconds(&mut playback, 1);
    playback
}

fn seek_seconds(playback: &mut Playback, seconds: u64) {
    seek(playback, seconds * SECOND);
}

fn switches(playback: &Playback) -> Vec<Switch> {
    SystemControls::of(playback.run())
        .boards()
        .iter()
        .flat_map(|board| SystemControls::of(playback.run()).switches(board.id))
        .flat_map(|group| group.switches)
        .collect()
}

/// The change of the first switch with this command.
fn change(playback: &Playback, command: &str) -> Option<Change> {
    switches(playback).into_iter().find(|switch| switch.command.replace('\u{a0}', " ") == command)?.change
}

fn click(playback: &mut Playback, command: &str) {
    let Some(Change::Action(action)) = change(playback, command) else { panic!("no action is called {command}") };
    playback.act(action).expect(command);
}

fn book(playback: &mut Playback, user: usize) {
    let operation = Operation { verb: "book".into(), key: "15c".into(), args: vec![user as u64 + 1], target: None };
    playback.act(Action::Request { client: USERS[user], operation }).expect("it is sent");
}

fn writer(playback: &Playback) -> Option<FieldValue> {
    field(playback.run().session().run(), CONTROLLER, "writer")
}

#[test]
fn every_fault_switch_turns_on_and_off_while_the_run_is_paused() {
    for at in 0..3 * 2 + 3 * 3 {
        let mut playback = opened(plan(&[], &[]));
        for on in [true, false] {
            let Some(Change::Action(action)) = switches(&playback).remove(at).change else { panic!("switch {at} is no fault") };
            playback.act(action).expect("it is accepted");
            let switch = switches(&playback).remove(at);
            assert_eq!((switch.on, playback.run().inspector().faults().len()), (on, usize::from(on)), "{}", switch.command);
        }
    }
}

#[test]
fn a_region_is_cut_off_with_its_users_and_reconnected_alone() {
    let mut playback = opened(plan(&[], &[]));
    ["Cut Tokyo off with its users", "Cut Ireland off with its users", "Reconnect Ireland"]
        .into_iter()
        .for_each(|command| click(&mut playback, command));
    let (cut, side) = (playback.run().session().run().cut_links(), [TOKYO, USERS[2]]);
    assert!(cut.iter().all(|(from, to)| side.contains(from) != side.contains(to)), "{cut:?}");
    assert_eq!(cut.len(), 2 * 2 * 7);
    book(&mut playback, 2);
    seek_seconds(&mut playback, 3);
    assert_eq!(playback.run().session().run().operations_with("ok"), 1, "a region that is cut off still serves its users");
}

#[test]
fn the_replicas_view_marks_lone_and_lost_writes() {
    let said =
        |playback: &Playback| format!("{:?}", playback.scene("copies", &ViewOptions::sized(900.0, 600.0)).expect("a view"));
    let mut playback = opened(plan(&[], &[]));
    click(&mut playback, "Cut Tokyo off with its users");
    book(&mut playback, 2);
    seek_seconds(&mut playback, 2);
    book(&mut playback, 0);
    seek_seconds(&mut playback, 4);
    for text in ["15C: the copies differ", "Tokyo: 15C = user in Tokyo (only here", "Ireland: 15C = user in Virginia (stale"] {
        assert!(said(&playback).contains(text), "{text}");
    }
    click(&mut playback, "Reconnect Tokyo");
    seek_seconds(&mut playback, 8);
    assert!(["15C: all copies agree", "15C = user in Tokyo (lost, from Tokyo"].iter().all(|text| said(&playback).contains(text)));
}

#[test]
fn the_request_form_offers_the_regions_that_serve_and_the_latest_seat() {
    let form = |playback: &Playback, verb| {
        RequestForms::of(playback.run()).form_for(verb).map(|form| (form.key, form.targets)).expect(verb)
    };
    let mut playback = opened(plan(&[STRONG, ("witness", 1)], &[]));
    assert!(RequestForms::of(playback.run()).asks().iter().all(|ask| ask.target && ask.least == ask.numbers.len()));
    assert_eq!([form(&playback, "get"), form(&playback, "book")], ["x", "14A"].map(|key| (key.into(), vec![VIRGINIA, IRELAND])));
    book(&mut playback, 0);
    assert_eq!(form(&playback, "get").0, "15C");
}

#[test]
fn users_keep_their_places_when_a_region_is_added_or_removed() {
    let mut playback = opened(plan(&[], &[]));
    for command in ["Add a region in Paris", "Remove the region in Virginia"] {
        let Some(Change::Plan(plan)) = change(&playback, command) else { panic!("no plan is called {command}") };
        playback = opened(*plan);
    }
    let rows: Vec<String> = SystemControls::of(playback.run())
        .switches("region.board.outages")
        .iter()
        .map(|row| format!("{}: {}", row.name, row.status))
        .collect();
    assert_eq!(rows, ["Ireland: user in Ireland", "Tokyo: user in Tokyo", "Paris: no users"]);
    assert_eq!(change(&opened(plan(&[STRONG], &[])), "Add a region in Paris"), None);
}

#[test]
fn the_phases_of_a_failover_add_up_to_the_rto() {
    let writes: Vec<Planned<'_>> = (1..200).map(|second| (second * 1_000 + 500, USERS[0], "put", &[1_u64][..])).collect();
    let mut playback = opened(plan(ONE_WRITER, &writes));
    seek_seconds(&mut playback, 2);
    click(&mut playback, "Crash Virginia");
    seek_seconds(&mut playback, 4);
    click(&mut playback, "Fail over to Ireland");
    seek_seconds(&mut playback, 210);
    let run = playback.run().session().run();
    let overlay = (region::ENTRY.pictures.overlay)(run, Lang::En).expect("an overlay");
    let [decision, promotion, retries] = &overlay.phases[..] else { panic!("{:?}", overlay.phases) };
    assert_eq!((decision.from_us, decision.to_us), (2 * SECOND, Some(promotion.from_us)));
    assert_eq!((promotion.from_us / SECOND, promotion.to_us), (4, Some(retries.from_us)));
    assert_eq!(field(run, CONTROLLER, "rto"), retries.to_us.map(|us| FieldValue::DurationUs(us - 2 * SECOND)));
    assert!(overlay.curve.iter().any(|(_, lag_ms)| *lag_ms > 0));
}

#[test]
fn a_pair_offers_a_failover_if_either_run_has_one_writer() {
    assert_eq!(change(&opened(plan(&[STRONG], &[])), "Fail over to Ireland"), None);
    let second = SecondRun { settings: vec![Setting { name: "mode".into(), value: 2 }], ..SecondRun::default() };
    let mut playback = opened(Plan { second: Some(second), ..plan(&[STRONG], &[]) });
    click(&mut playback, "Fail over to Ireland");
    assert_eq!(change(&playback, "Fail over to Ireland"), None, "Ireland is the writer now");
    assert!(change(&playback, "Fail over to Virginia").is_some());
}

/// After the failover, Virginia forwards its user's write, and then answers a read that its broken rule should refuse.
fn with_failover() -> Playback {
    let settings = [ONE_WRITER, &[("sessions", 1)]].concat();
    let plan = plan(&settings, &[(5_000, USERS[0], "put", &[1]), (7_000, USERS[0], "put", &[2]), (7_200, USERS[0], "get", &[])]);
    let mut playback = opened(Plan { mutants: vec!["ignores_token".into()], ..plan });
    ["Crash Tokyo", "Fail over to Ireland", "Restart Tokyo"].into_iter().for_each(|command| click(&mut playback, command));
    seek_seconds(&mut playback, 9);
    assert_eq!(writer(&playback), Some(FieldValue::Node(Some(IRELAND))));
    playback
}

#[test]
fn a_scenario_file_keeps_a_failover() {
    let before = with_failover();
    let text = write::run(&before.run().session().plan(), None, 9 * SECOND).expect("it can be written");
    let mut again = opened(from_toml(&text).plan);
    seek_seconds(&mut again, 9);
    assert_eq!(
        (writer(&again), again.run().session().run().violation_count()),
        (writer(&before), before.run().session().run().violation_count())
    );
}

#[test]
fn a_trace_keeps_a_failover() {
    let mut playback = with_failover();
    let mut recorder = Recorder::new(&playback);
    while !recorder.work(&mut playback, &mut || false) {}
    let (mut written, mut again) = (Vec::new(), Vec::new());
    jsonl(&[recorder.trace().expect("it is complete")], &mut written).expect("memory");
    let imported = Importer::read(Options { format: Some(Format::JsonLines), parser: None, delimiter: None }, &written);
    jsonl(&imported.traces.iter().collect::<Vec<_>>(), &mut again).expect("memory");
    assert!(!imported.partial() && written == again);
    let is_order = |line: &str| line.contains("\"controller\"") && line.contains("Ireland") && line.contains("ail");
    assert!(String::from_utf8_lossy(&again).lines().any(is_order));
}

#[test]
fn shrinking_keeps_a_failover_that_the_violation_needs() {
    let mut shrinker = with_failover().shortener().begin("session-reads").expect("the read misses its own write");
    while !shrinker.slice(100_000) {}
    let kept: Vec<&Action> = shrinker.best().script.iter().map(|done| &done.action).collect();
    assert_eq!(kept, [&Action::System { verb: "failover".into(), node: IRELAND, args: Vec::new(), text: String::new() }]);
}
