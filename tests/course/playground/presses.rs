//! A press is one thing: in the lab, in a link, in a saved run and in another language.

use crate::support::cases::case_count;
use crate::support::lab::stored_with;
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_lab::moves::MoveOptions;
use netsplit_lab::narrator::Cue;
use netsplit_lab::playback::Playback;
use netsplit_lab::playground::OpenPlayground;
use netsplit_lab::press::{Context, Intent, Limits, NodeVerb, Pressed};
use netsplit_scenario::{free_play, library};
use netsplit_share::link::Attachments;
use netsplit_share::{Link, SavedRun};
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::{Action, Operation, Plan};
use netsplit_timeline::{Config, Session};
use netsplit_words::Lang;

pub(crate) fn open(id: &str, plan: Option<Plan>, lang: Lang) -> Playback {
    let scenario = library::compiled(id).expect("it is built in").expect("it compiles");
    let start_us = scenario.lesson.start_us;
    let plan = plan.unwrap_or_else(|| scenario.plan.clone());
    let session = Session::open(plan, Config::default(), netsplit_toolkit::open).expect("it opens");
    let mut lab = stored_with(session, lang, scenario);
    seek(&mut lab, start_us);
    lab
}

pub(crate) fn seek(lab: &mut Playback, at_us: u64) {
    lab.seek_time(at_us);
    lab.work(&mut |_| false);
}

fn press_with(lab: &mut Playback, words: &str, context: &Context) -> Result<Pressed, Problem> {
    let intent = Intent::from_words(words, lab.run())?;
    lab.presser().press(intent, context)
}

pub(crate) fn press(lab: &mut Playback, words: &str) -> Pressed {
    press_with(lab, words, &Context::default()).unwrap_or_else(|problem| panic!("{words}: {}", problem.message))
}

fn refusal(lab: &mut Playback, words: &str, context: &Context) -> &'static str {
    press_with(lab, words, context).err().expect("it is refused").code
}

/// The run of a lab's link at its cursor.
pub(super) fn through_link(id: &str, lab: &mut Playback, lang: Lang) -> Playback {
    let attached = Attachments { origin: lab.run().origin(), ..Attachments::default() };
    let packed = lab.link(Some(id)).pack_all(attached).expect("it fits");
    let (link, attached) = Link::unpack_by(&packed, None).expect("it opens");
    let mut copy = open(id, Some(link.plan.clone()), lang);
    copy.run_mut().set_origin(attached.origin);
    copy.follow(&link);
    copy.work(&mut |_| false);
    copy
}

fn through_file(id: &str, lab: &Playback) -> Playback {
    let json = netsplit_json::to_json(&SavedRun::new(lab.run().session().plan()));
    let mut copy = open(id, Some(SavedRun::from_json(&json).and_then(SavedRun::today).expect("it opens")), Lang::En);
    copy.seek_moment(lab.run().session().cursor().moment);
    copy.work(&mut |_| false);
    copy
}

fn action_count(lab: &Playback) -> usize {
    lab.run().session().plan().interventions.len()
}

/// The numbers of the actions under each flag, and then the number of actions that each undo leaves.
fn flags_and_undos(mut lab: Playback) -> (Vec<Vec<u32>>, Vec<usize>) {
    let flags = lab.moves().movable().into_iter().map(|flag| flag.ids).collect();
    let mut left = Vec::new();
    while action_count(&lab) > 0 {
        press(&mut lab, "undo");
        left.push(action_count(&lab));
    }
    (flags, left)
}

pub(super) fn random_intent(lab: &Playback, draws: &mut Sequence) -> Intent {
    let node = NodeId(draws.range(0, lab.run().session().run().cluster().nodes() as u64 - 1) as u16);
    match draws.range(0, 8) {
        0 => Intent::Button("fault".into()),
        1 => Intent::Button("request".into()),
        2 => Intent::Button("repair".into()),
        3 => Intent::Split(Vec::new()),
        4 | 5 => Intent::Switch("cut-off".into(), node),
        6 => Intent::Switch("paused".into(), node),
        _ => Intent::Switch("down".into(), node),
    }
}

/// The ids of the twelve playgrounds.
pub(super) fn playgrounds() -> Vec<String> {
    let systems =
        netsplit_registry::SYSTEMS.iter().filter(|entry| !entry.runs_programs && free_play::playground(entry.id).is_some());
    let ids = Vec::from_iter(systems.map(|entry| format!("{}/play", entry.id)));
    assert_eq!(ids.len(), 12);
    ids
}

#[test]
fn random_presses_keep_their_flags_and_undos_in_a_link_a_file_and_german() {
    let mut compound = 0;
    for id in playgrounds() {
        for seed in 0..case_count(2, 20) {
            let mut lab = open(&id, None, Lang::En);
            let mut draws = Sequence::new(seed, Purpose::Workload, 0);
            let mut expected = Vec::new();
            for _ in 0..12 {
                let before = action_count(&lab);
                let intent = random_intent(&lab, &mut draws);
                if let Ok(pressed) = lab.presser().press(intent, &Context::default())
                    && !pressed.is_early
                {
                    expected.insert(0, before);
                    compound += usize::from(pressed.actions.len() > 1);
                }
                // Half of the presses come at the same instant as the previous one.
                if draws.range(0, 1) == 1 {
                    let later_us = lab.cursor().at_us + draws.range(1, 200_000);
                    seek(&mut lab, later_us);
                }
            }
            let copies = [through_link(&id, &mut lab, Lang::En), through_link(&id, &mut lab, Lang::De), through_file(&id, &lab)];
            let original = flags_and_undos(lab);
            assert_eq!(original.1, expected, "{id}, seed {seed}: each undo takes back one press");
            for copy in copies {
                assert_eq!(flags_and_undos(copy), original, "{id}, seed {seed}");
            }
        }
    }
    assert!(compound > 20, "only {compound} presses had several actions");
}

#[test]
fn words_name_nodes_as_people_do() {
    let mut lab = open("raft/play", None, Lang::En);
    let leader = netsplit_lab::press::named_node("leader", lab.run()).expect("there is a leader");
    let crashed = press(&mut lab, "  Crash the  leader ");
    assert_eq!((crashed.actions, crashed.plays), (vec![Action::Crash(leader)], true));
    assert_eq!(refusal(&mut lab, "crash leader", &Context::default()), "cannot-now");
    assert_eq!(refusal(&mut lab, "crash laeder", &Context::default()), "no-such-name");
    assert_eq!(refusal(&mut lab, "explode S1", &Context::default()), "no-such-intent");
    assert_eq!(refusal(&mut lab, "step 1", &Context::default()), "no-such-control");
    assert_eq!(
        lab.presser().check_press(Intent::Step(0), &Context::default()).map_err(|problem| problem.code),
        Err("no-such-control")
    );
    assert_eq!(refusal(&mut lab, "heal", &Context::default()), "cannot-now");
    press(&mut lab, "split S1, client 1");
    assert!(lab.run().inspector().node_counts().cut);
    assert!(matches!(&press(&mut lab, "Put x=7").actions[..], [Action::Request { operation, .. }] if operation.args == [7]));
    assert_eq!(press(&mut lab, "repair").caption, "You repair every fault.");
    assert!(press(&mut lab, "undo").caption.starts_with("Undone: your last 2 actions."));
}

#[test]
fn an_embed_limits_actions_times_and_undo() {
    let mut lab = open("raft/play", None, Lang::En);
    press(&mut lab, "pause S2");
    let limits = Limits { actions: Some(vec!["cut".into()]), ..Limits::default() };
    let embed = Context { limits, ..Context::default() };
    assert_eq!(refusal(&mut lab, "undo", &embed), "embed-forbids");
    assert_eq!(refusal(&mut lab, "crash S1", &embed), "embed-forbids");
    assert_eq!(refusal(&mut lab, "show leader", &embed), "embed-forbids");
    assert!(press_with(&mut lab, "split S1", &embed).is_ok());
    assert_eq!(press_with(&mut lab, "split S3", &embed).expect("its heal is a part of it").actions.len(), 2);
    let later = Context { limits: Limits { from_us: u64::MAX, ..Limits::default() }, ..Context::default() };
    assert_eq!(refusal(&mut lab, "crash S1", &later), "embed-forbids");
    lab.narrator().cue(Cue::Pause, &Context::default());
    let paused = Context { stays_paused: true, ..Context::default() };
    assert!(press_with(&mut lab, "get x", &paused).expect("it is sent").caption.ends_with("Press Play to see the answer."));
}

#[test]
fn an_embed_judges_every_action_of_the_press_that_it_undoes() {
    let mut lab = open("raft/play", None, Lang::En);
    let both = vec![Action::Pause(NodeId(0)), Action::Crash(NodeId(1))];
    lab.presser().press(Intent::Actions(both.into()), &Context::default()).expect("it acts");
    let limits = Limits { actions: Some(vec!["crash".into()]), ..Limits::default() };
    assert_eq!(refusal(&mut lab, "undo", &Context { limits, ..Context::default() }), "embed-forbids");
}

fn move_first_flag(lab: &mut Playback, at_us: u64) {
    let ids = lab.moves().movable().remove(0).ids;
    let mut pending =
        lab.mover().begin(&ids, at_us, MoveOptions { is_kept: true, ..MoveOptions::default() }).expect("it can move");
    lab.mover().work(&mut pending, &mut |_| false).expect("it moves");
}

#[test]
fn undo_in_a_link_takes_back_moves_before_their_press() {
    let mut lab = open("raft/play", None, Lang::En);
    let start_us = lab.cursor().at_us;
    press(&mut lab, "crash S2");
    seek(&mut lab, start_us + 300_000);
    press(&mut lab, "restart S2");
    seek(&mut lab, start_us + 900_000);
    move_first_flag(&mut lab, start_us + 100_000);
    move_first_flag(&mut lab, start_us + 200_000);
    press(&mut lab, "pause S3");
    // A link that is made of a link keeps the moves too.
    let mut copy = through_link("raft/play", &mut through_link("raft/play", &mut lab, Lang::En), Lang::En);
    let mut moves_undone = 0;
    while action_count(&lab) > 0 {
        let caption = press(&mut lab, "undo").caption;
        let copied = press(&mut copy, "undo").caption;
        if caption.contains("is back at") {
            assert_eq!(copied, caption);
            moves_undone += 1;
        }
        assert_eq!(copy.run().session().plan(), lab.run().session().plan());
        assert_eq!(copy.run().session().fingerprint(), lab.run().session().fingerprint());
    }
    assert_eq!(moves_undone, 2);
}

#[test]
fn an_embed_without_actions_keeps_the_moves_of_its_link() {
    let mut lab = open("raft/play", None, Lang::En);
    let start_us = lab.cursor().at_us;
    press(&mut lab, "crash S2");
    seek(&mut lab, start_us + 300_000);
    move_first_flag(&mut lab, start_us + 100_000);
    let embed = Context { limits: Limits { actions: Some(Vec::new()), ..Limits::default() }, ..Context::default() };
    assert_eq!(refusal(&mut through_link("raft/play", &mut lab, Lang::En), "undo", &embed), "embed-forbids");
}

#[test]
fn a_challenge_limits_the_reader_and_not_the_host() {
    let mut lab = open("store/challenge-quorums", None, Lang::En);
    let slow = Intent::Actions(vec![Action::Pause(NodeId(0)), Action::Resume(NodeId(0))].into());
    assert_eq!(
        lab.presser().press(slow.clone(), &Context::default()).err().map(|problem| problem.code),
        Some("challenge-forbids")
    );
    assert!(lab.presser().press(slow, &Context { is_by_host: true, ..Context::default() }).is_ok());
}

#[test]
fn a_step_acts_only_when_it_is_due() {
    let mut lab = open("raft/leader-crash", None, Lang::En);
    let early = press(&mut lab, "step 2");
    assert_eq!((early.actions.len(), lab.narrator().stops().watched), (0, Some(1)));
    let due = press(&mut lab, "step 1");
    assert!(matches!(due.actions[..], [Action::Crash(_)]) && !due.cued.cursor.playing);
    assert_eq!(refusal(&mut lab, "step 99", &Context::default()), "no-such-control");
}

#[test]
fn start_over_takes_back_a_famous_failure_also_in_a_link() {
    let own = OpenPlayground::of(open("lock/play", None, Lang::En).run()).plan_with("size", 0).expect("a smaller cluster");
    let mut lab = open("lock/play", Some(own.clone()), Lang::En);
    let opens = press(&mut lab, "show paused-holder").opens.expect("a famous failure is another run");
    assert_ne!(Plan { interventions: Vec::new(), ..opens.run.plan.clone() }, own);
    let mut famous_failure = open("lock/play", Some(opens.run.plan), Lang::En);
    famous_failure.run_mut().set_origin(opens.origin);
    let mut copy = through_link("lock/play", &mut famous_failure, Lang::De);
    assert_eq!(OpenPlayground::of(copy.run()).row().expect("a playground").famous_failure, Some(("paused-holder", false)));
    let again = press(&mut copy, "start over").opens.expect("another run");
    assert_eq!((again.run.plan, again.origin), (own, None));
}

/// Any intent, whether or not it suits the run.
fn any_intent(lab: &Playback, draws: &mut Sequence) -> Intent {
    const VERBS: [NodeVerb; 6] =
        [NodeVerb::Crash, NodeVerb::Restart, NodeVerb::Pause, NodeVerb::Resume, NodeVerb::CutOff, NodeVerb::Reconnect];
    let node = NodeId(draws.range(0, lab.run().session().run().cluster().nodes() as u64 - 1) as u16);
    let nonsense = Operation { verb: "nonsense".into(), key: String::new(), args: Vec::new(), target: None };
    match draws.range(0, 15) {
        0..=2 => Intent::Node(VERBS[draws.range(0, 5) as usize], node),
        3 => Intent::Heal,
        4 => Intent::Undo,
        5 => Intent::UndoExperiment,
        6 | 7 => Intent::Step(draws.range(0, 3) as usize),
        8 => Intent::StartOver,
        9 => Intent::FamousFailure("nothing".into(), false),
        10 => Intent::Ask(None, nonsense),
        11 => Intent::Actions(vec![Action::Resume(node), Action::Crash(node)].into()),
        _ => random_intent(lab, draws),
    }
}

/// Returns whether the press was done.
fn assert_check_agrees(lab: &mut Playback, intent: &Intent, context: &Context, case: &str) -> bool {
    let before = (lab.run().session().plan(), lab.cursor());
    let check = lab.presser().check_press(intent.clone(), context);
    assert_eq!((lab.run().session().plan(), lab.cursor()), before, "{case}: {intent:?}");
    assert_eq!(check, lab.presser().press(intent.clone(), context).map(drop), "{case}: {intent:?}");
    check.is_ok()
}

#[test]
fn a_check_gives_the_error_of_its_press_and_changes_nothing() {
    let limits = Limits { actions: Some(vec!["cut".into(), "crash".into()]), ..Limits::default() };
    let host = Context { is_by_host: true, ..Context::default() };
    let contexts = [Context::default(), Context::default(), host, Context { limits, ..Context::default() }];
    let others = ["raft/leader-crash", "raft/even-majority", "raft/challenge-lost-entry", "store/one-partition"];
    for id in playgrounds().into_iter().chain(others.map(str::to_owned)) {
        let mut outcomes = Vec::new();
        for seed in 0..case_count(2, 30) {
            let mut lab = open(&id, None, Lang::En);
            let mut draws = Sequence::new(seed, Purpose::Workload, 2);
            for n in 0..30 {
                // Before the first event, no node has started.
                if draws.range(0, 5) == 0 {
                    lab.seek_event(0);
                    lab.work(&mut |_| false);
                }
                let context = &contexts[draws.range(0, 3) as usize];
                let intent = any_intent(&lab, &mut draws);
                outcomes.push(assert_check_agrees(&mut lab, &intent, context, &format!("{id}, seed {seed}, press {n}")));
                let later_us = lab.cursor().at_us + draws.range(0, 150_000);
                seek(&mut lab, later_us);
            }
        }
        assert!(outcomes.contains(&true) && outcomes.contains(&false), "{id}");
    }
}

#[test]
fn a_check_knows_the_famous_failures_and_a_fault_that_waits_for_its_moment() {
    let mut lab = open("raft/play", None, Lang::En);
    for (words, is_done) in [("show minority", true), ("remedy minority", false), ("remedy disruptive", true)] {
        let intent = Intent::from_words(words, lab.run()).expect("it names a famous failure");
        assert_eq!(assert_check_agrees(&mut lab, &intent, &Context::default(), words), is_done, "{words}");
    }
    let mut lab = open("lock/play", None, Lang::En);
    for _ in 0..3 {
        lab.set_playing(true);
        assert!(assert_check_agrees(&mut lab, &Intent::Button("fault".into()), &Context::default(), "lock/play"));
        let later_us = lab.cursor().at_us + 300_000;
        seek(&mut lab, later_us);
    }
}
