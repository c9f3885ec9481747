//! A playground's pictures and captions are about the present, and about what the reader has just done.

use crate::support::lab::{lab_at, seek, stored};
use crate::support::scenarios::plan_of;
use crate::support::scenes::text_of;
use netsplit_base::NodeId;
use netsplit_base::time::MS;
use netsplit_contract::inspect::Fill;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::{Dash, Form, Role, Scene};
use netsplit_lab::inspect::system::SystemGuide;
use netsplit_lab::playback::Playback;
use netsplit_scenario::{Compiled, file, library};
use netsplit_sim::plan::{Action, ChannelPatch, ChannelRule, Cut, Operation, Selector};
use netsplit_timeline::{Config, Session};
use netsplit_words::Lang;

const LAPTOP: (f64, f64) = (1066.0, 434.0);
const PHONE: (f64, f64) = (360.0, 280.0);

struct Player {
    lab: Playback,
    view: String,
}

impl Player {
    fn new(Compiled { plan, lesson }: Compiled) -> Player {
        let session = Session::open(plan, Config::default(), netsplit_toolkit::open).expect("the plan opens");
        let lab = stored(session, Lang::En, lesson.pace_us_per_ms as f64);
        let mut player = Player { lab, view: lesson.view };
        player.wait_ms(lesson.start_us / MS);
        player
    }

    fn of(id: &str) -> Player {
        Player::new(library::compiled(id).expect(id).expect(id))
    }

    /// The released free play, which has little or no traffic.
    fn free(system: &str) -> Player {
        let path = format!("{}/src/systems/{system}/lab/free-play.toml", env!("CARGO_MANIFEST_DIR"));
        Player::new(file::read(system, &std::fs::read_to_string(path).expect(system)).expect(system).1)
    }

    fn wait_ms(&mut self, ms: u64) {
        self.lab.seek_time(self.lab.cursor().at_us + ms * MS);
        self.lab.work(&mut |_| false);
    }

    fn act(&mut self, action: Action) {
        self.lab.act(action).expect("the action is possible");
    }

    fn change_all_links(&mut self, set: ChannelPatch) {
        self.act(Action::Channel(ChannelRule { select: Selector::default(), set }));
    }

    fn client(&self) -> NodeId {
        self.lab.run().session().run().cluster().client(0)
    }

    fn leader(&self) -> NodeId {
        self.lab.run().session().run().brief_nodes().iter().find(|node| node.role.fill == Fill::Solid).expect("a leader").id
    }

    fn write_777(&mut self, target: Option<NodeId>) {
        let operation = Operation { verb: "put".into(), key: "x".into(), args: vec![777], target };
        self.act(Action::Request { client: self.client(), operation });
    }

    fn send_from_s1_to_s3(&mut self) {
        let text = "system = 'clock'\n[plan]\nend = '1 s'\ncluster = { servers = 3, clients = 0 }\n\
            faults = [{ at = '0 s', do.system = { verb = 'send', node = 'S1', args = [3] } }]";
        self.act(file::read("send.toml", text).expect("it compiles").1.plan.faults.remove(0).action);
    }

    fn scene(&self, (width, height): (f64, f64)) -> Scene {
        self.lab.scene(&self.view, &ViewOptions::sized(width, height)).expect("the view exists")
    }

    /// All texts of the picture, each followed by a bar.
    fn texts(&self, size: (f64, f64)) -> String {
        let mut texts = String::new();
        for shape in self.scene(size).shapes {
            if let Form::Text(text) = shape.form {
                texts += &(text.content + "|");
            }
        }
        texts
    }

    #[track_caller]
    fn assert_shows(&self, wanted: &[&str], unwanted: &[&str]) {
        for texts in [LAPTOP, PHONE].map(|size| self.texts(size)) {
            assert!(wanted.iter().all(|text| texts.contains(text)), "{wanted:?} in {texts}");
            assert!(!unwanted.iter().any(|text| texts.contains(text)), "no {unwanted:?} in {texts}");
        }
    }

    /// The captions of some seconds on screen.
    fn watch(&mut self, seconds: u32) -> Vec<String> {
        self.lab.set_playing(true);
        (0..seconds * 20).filter_map(|_| self.lab.tick(50.0, &mut |_| false).story).map(|row| row.text).collect()
    }
}

#[test]
fn a_write_to_the_minority_is_shown_waiting() {
    for mut player in [Player::free("raft"), Player::of("raft/play"), Player::of("raft/leader-crash")] {
        player.wait_ms(1_000);
        let leader = player.leader();
        player.act(Action::Cut(Cut::Islands(vec![vec![leader, NodeId((leader.0 + 1) % 5), player.client()]])));
        player.write_777(Some(leader));
        player.wait_ms(800);
        player.assert_shows(&["x = 777|"], &["✓ y = 1", "✓ x = 777", "Done: x = 777"]);
        assert!(["No answer", "waiting"].iter().any(|text| player.texts(PHONE).contains(text)));
    }
}

#[test]
fn a_dead_cluster_does_not_look_well() {
    let mut raft = Player::free("raft");
    raft.wait_ms(2_000);
    raft.assert_shows(&["Done: y = 1"], &[" ago"]);
    (0..3).for_each(|server| raft.act(Action::Crash(NodeId(server))));
    raft.wait_ms(2_000);
    raft.assert_shows(&[" ago"], &[]);
    let scene = raft.scene(LAPTOP);
    let old_result = scene.shapes.iter().find(|shape| text_of(shape).is_some_and(|text| text.content == "Done: y = 1"));
    assert_eq!(old_result.expect("it stays").fill, Some(Role::Muted));
    assert_eq!(raft.texts(LAPTOP).matches("Crashed").count(), 3);

    let mut store = Player::free("store");
    store.wait_ms(2_000);
    store.assert_shows(&["Done"], &[" ago"]);
    (1..3).for_each(|replica| store.act(Action::Crash(NodeId(replica))));
    store.assert_shows(&[" ago"], &[]);
}

#[test]
fn an_earlier_success_gives_way_to_an_unanswered_request() {
    for (id, success, now) in [("paxos/play", "Done", "No answer"), ("commit/play", "committed", "Not started")] {
        let mut player = Player::of(id);
        let has_succeeded = (0..200).any(|_| {
            player.wait_ms(20);
            player.texts(PHONE).contains(success)
        });
        assert!(has_succeeded, "{id}");
        (0..player.client().0).for_each(|server| player.act(Action::Crash(NodeId(server))));
        player.wait_ms(1_500);
        player.assert_shows(&[now], &[success]);
    }
}

#[test]
fn what_a_cut_off_client_gets_is_the_largest_text() {
    for (id, view, cut_off, at_ms, result) in
        [("rpc/play", "requests", 1, 2_900, "No answer"), ("commit/play", "votes", 3, 2_800, "Aborted")]
    {
        let mut lab = lab_at(plan_of(id), 1_200 * MS);
        lab.act(Action::Cut(Cut::Isolate(NodeId(cut_off)))).expect("it is connected");
        seek(&mut lab, at_ms * MS);
        for (width, height) in [(1026.0, 434.0), (360.0, 430.0), (470.0, 350.0)] {
            let scene = lab.scene(view, &ViewOptions::sized(width, height)).expect("the view exists");
            let mut largest = (0.0, "");
            for shape in &scene.shapes {
                if let Form::Text(text) = &shape.form
                    && text.size > largest.0
                {
                    largest = (text.size, &text.content);
                }
            }
            assert_eq!(largest.1, result, "{id} at {width} px");
        }
    }
}

#[test]
fn a_phone_labels_lost_requests_and_keeps_each_title_above_its_call() {
    let mut lab = lab_at(plan_of("rpc/play"), 1_000 * MS);
    lab.act(Action::Cut(Cut::Isolate(NodeId(1)))).expect("it is connected");
    for at_ms in [2_000, 3_000, 4_200, 5_000] {
        seek(&mut lab, at_ms * MS);
        for (width, height) in [(360.0, 430.0), (470.0, 350.0)] {
            let scene = lab.scene("requests", &ViewOptions::sized(width, height)).expect("the view exists");
            let with = |part: &'static str| {
                scene.shapes.iter().filter(move |shape| matches!(&shape.form, Form::Text(text) if text.content.contains(part)))
            };
            assert!(with("lost").count() > 0, "{at_ms} ms, {width} px");
            let long_call = scene.find("call:1:2").expect("it waits in vain").area();
            for title in with("Call 3") {
                assert!(title.area().left >= long_call.right(), "{at_ms} ms, {width} px");
            }
        }
    }
}

#[test]
fn a_slower_link_stands_out_on_a_slow_network() {
    let mut player = Player::of("raft/play");
    let delay = |ms| ChannelPatch { delay_us: Some((ms * MS, ms * MS)), ..ChannelPatch::default() };
    player.change_all_links(delay(100));
    let select = Selector { from: vec![NodeId(0)], to: vec![NodeId(1)], ..Selector::default() };
    player.act(Action::Channel(ChannelRule { select, set: delay(5_000) }));
    let texts = player.texts(LAPTOP);
    assert!(texts.contains("All links: 100 ms delay") && texts.contains("5 s delay"), "{texts}");
}

#[test]
fn hotstuff_shows_its_messages_its_chain_and_a_change_of_leader() {
    let on_laptop = ["Timeout 11|", "R1|Leader|", "Proposal 11|", "Vote 11|", "gap|"];
    for (size, wanted) in [(LAPTOP, &on_laptop[..]), ((360.0, 400.0), &["R1|view 11|", "Vote 11|", "gap|"][..])] {
        let mut player = Player::of("hotstuff/play");
        player.act(Action::Crash(player.leader()));
        let mut seen = String::new();
        for _ in 0..100 {
            player.wait_ms(7);
            seen += &player.texts(size);
            let ids = Vec::from_iter(player.scene(size).shapes.into_iter().filter_map(|shape| shape.id));
            assert!(["node:0", "node:3", "block:"].iter().all(|part| ids.iter().any(|id| id.starts_with(part))), "{ids:?}");
        }
        for text in wanted {
            assert!(seen.contains(text), "{text} at {size:?}");
        }
    }
}

#[test]
fn rafts_lanes_show_a_change_of_members_while_it_is_in_sight() {
    let mut player = Player::of("raft/play");
    let shows_members = |player: &Player| {
        let [lanes, members] =
            ["lanes", "members"].map(|view| player.lab.scene(view, &ViewOptions::sized(900.0, 400.0)).expect(view));
        lanes.label == members.label
    };
    assert!(!shows_members(&player));
    player.act(Action::System { verb: "remove-server".into(), node: player.leader(), args: vec![5], text: String::new() });
    player.wait_ms(300);
    assert!(shows_members(&player));
    player.wait_ms(20_000);
    assert!(!shows_members(&player));
}

#[test]
fn the_regions_show_single_requests() {
    let mut player = Player::of("region/play");
    player.wait_ms(10_000);
    let texts = player.texts(LAPTOP);
    assert!(texts.contains(" writes x = ") && !texts.contains("Backlog"), "{texts}");
}

#[test]
fn no_region_is_blamed_for_a_lossy_network() {
    let mut player = Player::of("router/play");
    player.change_all_links(ChannelPatch { loss_ppm: Some(300_000), ..ChannelPatch::default() });
    player.wait_ms(20_000);
    player.assert_shows(&["Messages are lost"], &[]);
}

#[test]
fn a_picture_over_time_does_not_fill_up() {
    for (id, view, paused, step_ms) in [("lock/play", "leases", None, 60_000), ("clock/play", "clocks", Some(NodeId(1)), 4_000)] {
        let mut player = Player { view: view.to_owned(), ..Player::of(id) };
        paused.into_iter().for_each(|node| player.act(Action::Pause(node)));
        let [early, late] = [1, 10].map(|steps| {
            player.wait_ms(steps * step_ms);
            player.scene(LAPTOP).shapes.len()
        });
        assert!(2 * late < 3 * early, "{id}: {early} shapes, then {late}");
    }
}

#[test]
fn a_fault_on_all_links_is_one_label_in_every_view() {
    let dashed =
        |scene: Scene| scene.shapes.iter().filter(|it| it.stroke.as_ref().is_some_and(|it| it.dash == Dash::Dashed)).count();
    for system in ["raft", "lock", "clock", "router", "store", "region", "paxos", "rpc"] {
        let [mut healthy, mut lossy] = [system; 2].map(Player::free);
        lossy.change_all_links(ChannelPatch { loss_ppm: Some(300_000), ..ChannelPatch::default() });
        for view in SystemGuide::of(healthy.lab.run()).description().views {
            healthy.view = view.to_string();
            lossy.view = view.to_string();
            let texts = lossy.texts(LAPTOP);
            assert_eq!(texts.matches("All links: 30 % lost").count(), 1, "{system}, {view}: {texts}");
            // Two nodes also keep the fault on their single line.
            if lossy.view != "space-time" && lossy.lab.run().session().run().cluster().nodes() > 2 {
                assert!(dashed(lossy.scene(LAPTOP)) <= dashed(healthy.scene(LAPTOP)), "{system}, {view}");
            }
        }
    }
}

#[test]
fn the_locks_network_is_not_healed_while_it_is_slow() {
    let mut player = Player { view: "leases".to_owned(), ..Player::of("lock/play") };
    player.act(Action::Cut(Cut::Isolate(NodeId(0))));
    player.wait_ms(1_000);
    player.act(Action::Heal(Vec::new()));
    assert!(player.texts(LAPTOP).contains("Healed"));
    player.change_all_links(ChannelPatch { delay_us: Some((900 * MS, 900 * MS)), ..ChannelPatch::default() });
    let texts = player.texts(LAPTOP);
    assert!(texts.contains("Delay changed") && !texts.contains("Healed"), "{texts}");
}

#[test]
fn the_locks_figure_names_the_present_holder() {
    let mut player = Player::free("lock");
    player.wait_ms(5_000);
    let label = player.scene(PHONE).label;
    assert!(label.contains("Client 2 holds the lock."), "{label}");
}

#[test]
fn a_message_to_a_paused_process_waits_beside_it() {
    let mut player = Player::free("clock");
    player.wait_ms(700);
    player.act(Action::Pause(NodeId(2)));
    player.send_from_s1_to_s3();
    player.wait_ms(200);
    let scene = player.scene(LAPTOP);
    let [tip, second, third] = ["message:", "node:1", "node:2"].map(|prefix| {
        let shape = scene.shapes.iter().find(|shape| shape.id.as_ref().is_some_and(|id| id.starts_with(prefix)));
        let (_, top, _, bottom) = shape.expect(prefix).bounds();
        top.midpoint(bottom)
    });
    assert!(second.midpoint(third) < tip && tip < third, "{tip} between {second} and {third}");
}

#[test]
fn the_time_of_a_failover_stays() {
    let mut player = Player::of("router/play");
    player.act(Action::Crash(NodeId(2)));
    player.wait_ms(240_000);
    let label = player.scene(LAPTOP).label;
    assert!(label.contains("Failover time: ") && label.contains("Users have left Virginia."), "{label}");
}

#[test]
fn present_failures_outrank_a_finished_failover() {
    let mut player = Player::of("router/play");
    let [virginia, ireland] = [NodeId(2), NodeId(3)];
    player.act(Action::Crash(virginia));
    player.wait_ms(200_000);
    assert!(player.scene(LAPTOP).label.contains("Users have left Virginia"));
    player.act(Action::Cut(Cut::Isolate(ireland)));
    player.wait_ms(30_000);
    assert!(!player.scene(LAPTOP).label.contains("Users have left Virginia"));
}

#[test]
fn the_readers_request_is_the_subject_until_its_result_has_been_read() {
    let mut player = Player::of("raft/play");
    player.watch(20);
    player.write_777(None);
    assert!((0..8).any(|_| player.watch(1).iter().any(|text| text.contains("the result of your request"))));
    player.watch(2);
    player.assert_shows(&["x = 777|"], &["Waiting|x = 777", "No answer"]);
    assert!(player.texts(LAPTOP).contains("Done: x = 777|your request|"));
    assert!(!player.watch(15).is_empty());
    player.assert_shows(&[], &["Done: x = 777", "Done|x = 777"]);
}
