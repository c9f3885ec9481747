//! A simulated reader plays, pauses, seeks, undoes, moves switches and presses steps in any order. Every lesson stays true.

use crate::support::cases::{case_count, scenario_sample};
use crate::support::lab::session_of;
use crate::support::scenarios::{built_in, is_walkthrough};
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_lab::board::controls::SystemControls;
use netsplit_lab::inspect::settings::RunSettings;
use netsplit_lab::playback::{PauseOn, Playback, SPEED_MAX};
use netsplit_lab::rows::StoryRow;
use netsplit_scenario::schema::Scenario;
use netsplit_scenario::verify::with_steps;
use netsplit_scenario::{Compiled, file, library, predicate, verify, write};
use netsplit_shared_views::rows::EndingRow;
use netsplit_sim::plan::{Action, ClockAct, Cut, Moment, Plan};
use netsplit_sim::traitor::TraitorAct;
use netsplit_timeline::{NextMove, StepMark};
use netsplit_words::Lang;
use std::collections::BTreeSet;

/// The default number of ways through a lesson. From this number onward, each condition must be false in some run.
const WAYS: u64 = 50;
/// The number of ways through a variant without a story.
const VARIANT_WAYS: u64 = 3;
const MOVES_MAX: u64 = 12;

/// A lesson with the page's controls.
struct Reader<'a> {
    written: &'a Scenario,
    scenario: &'a Compiled,
    lab: Playback,
}

impl<'a> Reader<'a> {
    fn new(written: &'a Scenario, scenario: &'a Compiled, plan: &Plan) -> Reader<'a> {
        let mut lab = Playback::of_lesson(session_of(plan.clone()), Lang::En, scenario.clone().for_plan(plan));
        lab.run_mut().pause_when_due(true);
        let mut reader = Reader { written, scenario, lab };
        reader.seek(scenario.lesson.start_us);
        reader
    }

    fn reopen(&mut self, plan: &Plan) {
        *self = Reader::new(self.written, self.scenario, plan);
    }

    fn story(&mut self) -> StoryRow {
        self.lab.story().expect("a lesson")
    }

    fn work(&mut self) {
        self.lab.work(&mut |_| false);
    }

    fn seek(&mut self, at_us: u64) {
        self.lab.seek_time(at_us);
        self.work();
    }

    fn seek_point(&mut self, event: u64, at_us: u64) {
        self.lab.seek_event(event);
        self.work();
        if self.lab.cursor().at_us < at_us {
            self.lab.seek_moment(Moment { at_us, executed: 0 });
            self.work();
        }
    }

    fn play(&mut self, for_us: u64, to_step: bool) {
        self.lab.set_pause_on(PauseOn { violation: true, step: to_step, goal: true });
        self.lab.set_speed(SPEED_MAX.min(for_us as f64 / 100.0));
        self.lab.set_playing(true);
        self.lab.tick(100.0, &mut |_| false);
        self.lab.set_playing(false);
    }

    /// Presses the main button.
    fn press(&mut self) {
        let story = self.story();
        match story.next {
            NextMove::Act | NextMove::Back => {
                if story.next == NextMove::Back {
                    self.lab.return_to_step();
                }
                self.lab.act_and_complete(self.lab.run().steps().due_actions()).expect("a due action is possible");
            }
            NextMove::Play => match self.lab.run().inspector().turn().filter(|turn| turn.waits) {
                Some(turn) => _ = self.lab.act(Action::Traitor { node: turn.node, act: TraitorAct::Tell(Vec::new()) }),
                None => self.play(self.scenario.lesson.end_us / 4, true),
            },
            NextMove::End if story.ending.as_ref().is_some_and(|ending| !ending.off_path) => {}
            _ => self.reopen(&Plan { interventions: Vec::new(), ..self.lab.run().session().plan() }),
        }
    }

    /// Presses the main button until the lesson has an ending.
    fn finish(&mut self) -> EndingRow {
        for _ in 0..200 {
            if let Some(ending) = self.story().ending {
                return ending;
            }
            self.press();
        }
        panic!("{} has a dead end: {:?}", self.written.id, self.story());
    }

    /// Presses the main button until the lesson is stuck or has an ending.
    fn press_on(&mut self) -> StoryRow {
        for _ in 0..200 {
            let story = self.story();
            if matches!(story.next, NextMove::Stuck | NextMove::End) {
                return story;
            }
            self.press();
        }
        panic!("{} neither ends nor gives up: {:?}", self.written.id, self.story());
    }

    fn undo_experiment(&mut self) {
        self.lab.experiment().undo().expect("there is an experiment");
        self.work();
        assert_eq!(self.lab.experiment().row(), None, "{}", self.written.id);
    }

    fn switch(&mut self, switch: usize, option: usize) {
        let session = self.lab.run().story().switched(self.scenario, switch, option);
        let Some(session) = session else {
            let at_us = self.lab.cursor().at_us;
            self.reopen(
                &self.scenario.lesson.switches[switch].switched(option, self.lab.run().session().plan()).expect("an option"),
            );
            return self.seek(at_us);
        };
        self.reopen(&session.plan());
        self.seek_point(session.cursor().position, session.cursor().moment.at_us);
    }

    /// Makes one random move. A reader who `meddles` also adds faults, and takes a step's action by hand at any moment.
    fn fidget(&mut self, dice: &mut Sequence, meddles: bool) {
        let (before, cursor, lesson) = (self.story(), self.lab.cursor(), &self.scenario.lesson);
        let is_fresh =
            cursor.at_end && self.lab.run().session().plan().interventions.iter().all(|done| done.at.at_us < cursor.at_us);
        let span_us = dice.range(1, (lesson.end_us - lesson.start_us) / 4);
        let node = NodeId(dice.range(0, self.lab.run().session().run().cluster().nodes() as u64 - 1) as u16);
        let choice = dice.range(0, if meddles { 12 } else { 10 });
        match choice {
            0 | 1 => self.play(span_us, false),
            2 => drop(self.lab.step()),
            3 => _ = self.lab.step_story(cursor.at_us + span_us),
            4 => self.seek(dice.range(0, cursor.end_us + span_us)),
            5 => drop(self.lab.undo()),
            6 if !lesson.switches.is_empty() => {
                let switch = dice.range(0, lesson.switches.len() as u64 - 1) as usize;
                self.switch(switch, dice.range(0, self.written.switches[switch].options.len() as u64 - 1) as usize);
            }
            11 => drop(self.lab.act(if dice.chance(500_000) { Action::Crash(node) } else { Action::Cut(Cut::Isolate(node)) })),
            12 => drop(self.lab.act_all(self.lab.run().steps().due_actions())),
            _ => self.press(),
        }
        self.work();
        if choice <= 3 && is_fresh && before.next == NextMove::Play && !self.is_untimed() {
            assert_ne!(self.story().next, NextMove::Back, "{}: move {choice} passed a step's moment", self.written.id);
        }
        if choice <= 4 && before.ending.is_some() {
            assert_eq!(self.story().ending, before.ending, "{}: the ending stays", self.written.id);
        }
    }

    fn holds(&self, condition: &str) -> bool {
        let session = self.lab.run().session();
        predicate::parse_in(condition, session.whole()).is_ok_and(|condition| session.holds(&condition))
    }

    fn is_untimed(&self) -> bool {
        self.written.story.as_ref().is_some_and(|story| story.any_time)
    }

    fn untouched(&self) -> Plan {
        Plan { interventions: Vec::new(), ..self.lab.run().session().plan() }
    }

    /// The fingerprint of a run just before the lesson's start.
    fn opening(&self, plan: &Plan) -> Option<String> {
        let mut session = session_of(plan.clone());
        session.seek_time(self.scenario.lesson.start_us.checked_sub(1)?);
        Some(session.fingerprint().to_string())
    }

    /// Goes to the ending and checks its texts against the run there. Returns the lesson's conditions that are false.
    fn audit(&mut self, ending: &EndingRow) -> Vec<&'a str> {
        let (Scenario { id, story, fix, .. }, cursor) = (self.written, self.lab.cursor());
        assert!(!ending.measured.is_empty() && (is_explained(ending) || ending.takeaway.is_empty()), "{id}: {ending:?}");
        if is_explained(ending) {
            assert_eq!(
                self.opening(&self.lab.run().session().plan()),
                self.opening(&self.untouched()),
                "{id} has lost its opening"
            );
        }
        let Some(story) = story else { return Vec::new() };
        self.seek_point(ending.event, ending.at_us);
        let session = self.lab.run().session();
        let untrue: Vec<&str> = conditions(self.written).into_iter().filter(|condition| !self.holds(condition)).collect();
        let fix = fix.as_ref().filter(|_| self.scenario.clone().for_plan(&session.plan()).lesson.is_fix);
        let own = ending.as_written.then(|| fix.map_or(&story.happened_if, |fix| &fix.happened_if));
        for shown in own.into_iter().chain(ending.result.map(|n| &story.results[n].condition)) {
            assert!(!untrue.contains(&shown.as_str()), "{id} shows a text although this is false: {shown}");
        }
        self.lab.run_mut().set_lang(Lang::De);
        let german = self.story().ending.expect("an ending");
        self.lab.run_mut().set_lang(Lang::En);
        assert_eq!((german.as_written, german.result, german.harm), (ending.as_written, ending.result, ending.harm), "{id}");
        assert_ne!(german.measured, ending.measured, "{id}");
        self.seek_point(cursor.event, cursor.at_us);
        untrue
    }
}

fn is_explained(ending: &EndingRow) -> bool {
    ending.as_written || ending.result.is_some()
}

fn conditions(scenario: &Scenario) -> BTreeSet<&str> {
    let Some(story) = &scenario.story else { return BTreeSet::new() };
    let own = [&story.happened_if].into_iter().chain(scenario.fix.iter().map(|fix| &fix.happened_if));
    let others = story.results.iter().map(|it| &it.condition).chain(story.outcomes.iter().map(|it| &it.condition));
    own.chain(others).map(String::as_str).filter(|condition| !condition.is_empty()).collect()
}

fn written_and_compiled(id: &str) -> (&'static Scenario, Compiled) {
    (library::find(id).expect("it is built in"), built_in(id))
}

/// Checks each scenario that has steps, and reports all that fail. `sessions/walkthrough.rs` has the readers of walkthroughs.
fn check_all(is_chosen: impl Fn(&Scenario) -> bool, check: fn(&Scenario, &Compiled)) {
    let chosen =
        library::all().iter().filter(|scenario| !scenario.steps.is_empty() && !is_walkthrough(scenario) && is_chosen(scenario));
    let fails = |id: &&str| std::panic::catch_unwind(|| check(written_and_compiled(id).0, &written_and_compiled(id).1)).is_err();
    assert_eq!(scenario_sample(9, chosen).map(|scenario| scenario.id.as_str()).filter(fails).collect::<Vec<_>>(), [""; 0]);
}

fn needs_story(scenario: &Scenario) -> bool {
    scenario.parent.is_none() || !scenario.switches.is_empty()
}

/// The plans of all positions of the switches, and of the fix.
fn positions(scenario: &Compiled) -> Vec<Plan> {
    let mut plans = vec![scenario.plan.clone()];
    for switch in &scenario.lesson.switches {
        plans = plans.iter().flat_map(|plan| (0..).map_while(|option| switch.switched(option, plan.clone()))).collect();
    }
    plans.extend(scenario.lesson.fix.iter().map(|fix| fix.scenario.plan.clone()));
    plans
}

fn read_at_random(written: &Scenario, scenario: &Compiled) {
    let id = &written.id;
    let (mut untrue, mut orderly) = (BTreeSet::new(), Vec::new());
    for plan in positions(scenario) {
        let mut reader = Reader::new(written, scenario, &plan);
        let (ending, marks) = (reader.finish(), reader.story().marks);
        assert!(is_explained(&ending) && marks.iter().all(|mark| *mark == StepMark::Done), "{id}: {marks:?}, {ending:?}");
        assert!(
            !needs_story(written) || !ending.verdict.is_empty(),
            "{id} has no outcome for {:?}",
            RunSettings::of(reader.lab.run()).changes()
        );
        untrue.extend(reader.audit(&ending));
        orderly.push(ending);
    }
    let ways = case_count(3, WAYS);
    for way in 0..if needs_story(written) { ways } else { (ways * VARIANT_WAYS).div_ceil(WAYS) } {
        let (mut dice, meddles) = (Sequence::new(way, Purpose::Nemesis, id.bytes().map(u64::from).sum()), way % 3 == 2);
        let mut reader = Reader::new(written, scenario, &scenario.plan);
        for _ in 0..dice.range(3, MOVES_MAX) {
            reader.fidget(&mut dice, meddles);
            untrue.extend(reader.story().ending.iter().flat_map(|ending| reader.audit(ending)));
        }
        let ending = reader.finish();
        untrue.extend(reader.audit(&ending));
        let is_orderly = orderly.contains(&ending) || reader.is_untimed() && is_explained(&ending);
        assert!(
            meddles || is_orderly,
            "{id}, way {way}: {:?} after {:?}",
            reader.story(),
            reader.lab.run().branch_list().all().pop()
        );
        // Exactly the steps' actions at other times end like a moved run, whose main button leads on.
        let (plan, steps) = (reader.lab.run().session().plan(), reader.story().marks);
        let step_actions: usize = scenario.lesson.steps.iter().map(|step| step.action_count()).sum();
        if plan.interventions.len() == step_actions && steps.iter().any(|mark| *mark != StepMark::Done) && !ending.off_path {
            reader.reopen(&Plan { interventions: Vec::new(), ..plan });
        }
        reader.press();
        assert!(is_explained(&reader.finish()), "{id}, way {way}: starting over leads to a written ending");
    }
    if ways < WAYS {
        return;
    }
    // An outcome also describes a run that is stuck, which may be before the lesson's fault.
    let (unread, outcomes) = (Reader::new(written, scenario, &scenario.plan), written.story.iter().flat_map(|it| &it.outcomes));
    untrue.extend(outcomes.map(|it| it.condition.as_str()).filter(|condition| !condition.is_empty() && !unread.holds(condition)));
    if untrue != conditions(written) {
        let mut silent = scenario.plan.clone();
        silent.network.default.loss_ppm = 1_000_000;
        let mut reader = Reader::new(written, scenario, &silent);
        let ending = reader.finish();
        untrue.extend(reader.audit(&ending));
    }
    let always_true: Vec<_> = conditions(written).difference(&untrue).copied().collect();
    assert!(always_true.is_empty(), "{id}: no ending makes these false: {always_true:?}");
}

#[test]
fn every_lesson_stays_true_and_ends() {
    check_all(|scenario| scenario.lesson.is_some(), read_at_random);
}

#[test]
fn every_incident_and_variant_stays_true_and_ends() {
    check_all(|scenario| scenario.lesson.is_none(), read_at_random);
}

/// Goes to the left end of the time bar, and follows the main button in small strides.
fn read_from_time_zero(written: &Scenario, scenario: &Compiled) {
    let mut reader = Reader::new(written, scenario, &scenario.plan);
    reader.seek(0);
    while reader.lab.cursor().at_us < scenario.lesson.start_us {
        assert_eq!(reader.story().next, NextMove::Play, "{} at {:?}", written.id, reader.lab.cursor());
        reader.play(scenario.lesson.start_us.div_ceil(8), true);
    }
    let ending = reader.finish();
    reader.audit(&ending);
    assert!(ending.as_written, "{}: {ending:?}", written.id);
}

#[test]
fn the_main_button_leads_from_time_zero_to_the_written_ending() {
    check_all(|scenario| scenario.lesson.is_some(), read_from_time_zero);
    check_all(|scenario| scenario.story.as_ref().is_some_and(|story| story.any_time), read_from_time_zero);
}

#[test]
fn a_step_that_is_taken_before_the_lessons_start_gets_no_explanation() {
    let file = "system = 'raft'\nstart_at = '2 s'\ngoal = '2 x event raft.becomes-leader'\nhappened = 'The write survives.'\n\
                steps = [{ text = 'Crash', do = { crash = 'leader' }, until = 'event world.crashed' }]\n\
                [plan]\ncluster = { servers = 3, clients = 1 }\nend = '4 s'\n\
                operations = [{ at = '1.5 s', client = 'c1', ask = 'put x 7' }]";
    let (built_in, compiled) = written_and_compiled("raft/acknowledged-write");
    for (written, scenario) in [(built_in.clone(), compiled), file::read("lesson.toml", file).expect("it compiles")] {
        let mut reader = Reader::new(&written, &scenario, &scenario.plan);
        reader.seek(900_000);
        assert_eq!((reader.story().next, reader.lab.run().session().run().operation_count()), (NextMove::Play, 0));
        reader.lab.act_and_complete(reader.lab.run().steps().due_actions()).expect("there is a leader");
        let ending = reader.finish();
        assert!(!is_explained(&ending) && ending.off_path, "{ending:?}");
        reader.press();
        assert!(reader.finish().as_written);
    }
}

/// Adds one fault before the first or second step. Its kind, node and step differ from lesson to lesson.
fn add_an_extra_fault(written: &Scenario, scenario: &Compiled) {
    let (id, mut reader) = (&written.id, Reader::new(written, scenario, &scenario.plan));
    let mut dice = Sequence::new(0, Purpose::Nemesis, id.bytes().map(u64::from).sum());
    if scenario.lesson.steps.len() > 1 && dice.chance(500_000) {
        while reader.story().marks.is_empty() {
            reader.press();
        }
    }
    let node = NodeId(dice.range(0, u64::from(scenario.plan.cluster.servers) - 1) as u16);
    let mut faults =
        [(Action::Crash(node), "crashed"), (Action::Pause(node), "paused"), (Action::Cut(Cut::Isolate(node)), "isolated")];
    faults.rotate_left(dice.range(0, 2) as usize);
    // A fault may be impossible, or be the action of a step.
    let is_extra = |(fault, _): &(Action, &str)| reader.lab.act(fault.clone()).is_ok() && reader.lab.experiment().row().is_some();
    let (fault, verb) = faults.into_iter().find(is_extra).expect("one of them is an extra fault");
    let named = reader.lab.experiment().row().expect("it was just found");
    assert!(named.text.starts_with(&format!("You also {verb} ")) && named.actions == [fault], "{id}: {named:?}");
    assert!(named.repair.is_some() && !named.repair_text.is_empty(), "{id}: {named:?}");
    let story = reader.press_on();
    // A step whose action the fault has made impossible leads back to before the fault.
    if let Some(experiment) = reader.lab.experiment().row() {
        assert!(story.ending.is_some() || !experiment.measured.is_empty(), "{id}: {experiment:?}");
        if let Some(repair) = experiment.repair.filter(|_| experiment.repair_leads_on) {
            reader.lab.act(repair).expect("the repair is possible");
            while reader.story().next == NextMove::Play && reader.story().marks == story.marks {
                reader.press();
            }
            assert!(reader.story().next != NextMove::Stuck || reader.story().marks != story.marks, "{id}: the repair leads on");
        }
        reader.undo_experiment();
    }
    assert!(reader.press_on().ending.is_some_and(|ending| ending.as_written), "{id}: Undo leads to the written ending");
}

#[test]
fn every_lesson_names_an_extra_fault_and_leads_on() {
    check_all(|scenario| scenario.lesson.is_some(), add_an_extra_fault);
}

#[test]
fn a_blocked_step_is_given_up_within_seconds_and_says_what_happened() {
    let (written, scenario) = written_and_compiled("paxos/one-value");
    let mut reader = Reader::new(written, &scenario, &scenario.plan);
    reader.lab.act(Action::Crash(NodeId(0))).expect("A1 runs");
    reader.press();
    while reader.story().next == NextMove::Play {
        reader.play(100 * scenario.lesson.pace_us_per_ms, true);
    }
    assert!(reader.lab.cursor().at_us < 5_500 * scenario.lesson.pace_us_per_ms, "it plays for about 5 s");
    let stuck = reader.lab.experiment().row().expect("the crash is no step's");
    assert_eq!((&*stuck.text, &*stuck.repair_text, stuck.repair_leads_on), ("You also crashed A1.", "Restart A1", false));
    assert!(stuck.measured.starts_with("Paris is chosen"), "{stuck:?}");
    reader.lab.run_mut().set_lang(Lang::De);
    assert_eq!(reader.lab.experiment().row().expect("it stays").text, "Sie haben außerdem A1 abstürzen lassen.");
}

#[test]
fn a_repair_is_offered_until_it_is_made_and_may_unblock_the_step() {
    let (written, scenario) = written_and_compiled("paxos/one-value");
    let (a1, jump) = (NodeId(0), ClockAct::Jump(5_000));
    let slow = Action::Slow { node: a1, service_us: 1_000, queue: 4 };
    let hold = Action::Hold(vec![(a1, NodeId(1))]);
    for fault in [Action::Crash(a1), Action::Cut(Cut::Isolate(a1)), slow, hold, Action::Clock { node: a1, act: jump }] {
        let mut reader = Reader::new(written, &scenario, &scenario.plan);
        reader.lab.act(fault.clone()).expect("it is possible");
        let repair = reader.lab.experiment().row().and_then(|experiment| experiment.repair).expect("it has a repair");
        reader.lab.act(repair).expect("it is possible");
        assert_eq!(reader.lab.experiment().row().expect("both are named").repair, None, "{fault:?}");
    }
    let mut reader = Reader::new(written, &scenario, &scenario.plan);
    reader.lab.act(Action::Pause(a1)).expect("A1 runs");
    assert_eq!(reader.press_on().next, NextMove::Stuck);
    assert!(reader.lab.experiment().row().is_some_and(|stuck| stuck.repair_text == "Resume A1" && stuck.repair_leads_on));
}

#[test]
fn a_fault_from_a_systems_board_is_repaired_by_its_switch() {
    let (written, scenario) = written_and_compiled("router/nearest");
    let mut reader = Reader::new(written, &scenario, &scenario.plan);
    let change = |reader: &Reader<'_>| match SystemControls::of(reader.lab.run())
        .switches(SystemControls::of(reader.lab.run()).boards()[0].id)
        .remove(0)
        .switches
        .remove(0)
        .change
    {
        Some(netsplit_toolkit::controls::Change::Action(action)) => action,
        other => panic!("{other:?} is no action"),
    };
    reader.lab.act(change(&reader)).expect("it is possible");
    assert_eq!(reader.lab.experiment().row().and_then(|experiment| experiment.repair), Some(change(&reader)));
}

#[test]
fn an_action_after_the_ending_keeps_it_and_adds_the_present_outcome() {
    let (written, scenario) = written_and_compiled("commit/coordinator-crashes");
    let mut reader = Reader::new(written, &scenario, &scenario.plan);
    let ending = reader.finish();
    assert_eq!(reader.lab.experiment().row(), None);
    reader.lab.act(Action::Restart { node: NodeId(0), empty: false }).expect("C is down");
    reader.seek(scenario.lesson.end_us);
    let later = reader.lab.experiment().row().expect("the restart is no step's");
    assert!(later.after_ending && later.text == "You also restarted C.", "{later:?}");
    assert!(later.measured.starts_with("All participants have committed"), "{later:?}");
    reader.undo_experiment();
    assert_eq!(reader.story().ending, Some(ending));
}

/// The page compares two runs by their verdicts, and by their numbers where those are equal. `--nocapture` prints the table.
fn compare_with_the_second_run(written: &Scenario, scenario: &Compiled) {
    let fix = &scenario.lesson.fix.as_ref().expect("it has a fix");
    let [before, now] = [&scenario.plan, &fix.scenario.plan].map(|plan| {
        let ending = Reader::new(written, scenario, plan).finish();
        let figure = netsplit_json::to_value(&ending)["figure"].take();
        (ending.verdict, figure["text"].clone(), figure["bars"].as_array().map_or(0, Vec::len))
    });
    println!("{} | {} | {before:?} | {now:?}", written.id, fix.label);
    assert!(!before.0.is_empty() && !now.0.is_empty() && (&before.0, &before.1) != (&now.0, &now.1), "{}", written.id);
}

#[test]
fn every_second_run_ends_with_another_verdict_or_number() {
    check_all(|scenario| scenario.fix.is_some() && needs_story(scenario), compare_with_the_second_run);
}

#[test]
fn every_explanation_has_a_condition() {
    check_all(needs_story, |Scenario { story, fix, .. }, _| {
        assert!(story.as_ref().is_some_and(|story| !story.happened_if.is_empty() && !story.summary.is_empty()));
        assert!(fix.iter().all(|fix| !fix.happened_if.is_empty() && !fix.summary.is_empty()));
    });
    check_all(|scenario| !needs_story(scenario), |written, _| assert!(!written.expect.is_empty()));
}

#[test]
fn a_reader_who_plays_past_every_step_is_taken_back_to_the_verified_run() {
    let ids = ["lock/pause-unfenced", "rpc/metastable", "region/same-seat", "paxos/one-value", "commit/coordinator-crashes"];
    for id in ids.into_iter().chain(["bus/saved-not-published", "bus/delivered-twice"]) {
        let (written, scenario) = written_and_compiled(id);
        let mut reader = Reader::new(written, &scenario, &scenario.plan);
        while reader.story().ending.is_none() {
            let before = reader.story();
            if before.waits {
                reader.play(8_000 * scenario.lesson.pace_us_per_ms, false);
                let late = reader.story();
                assert_eq!((late.next, late.marks), (NextMove::Back, before.marks), "{id}");
            }
            reader.press();
        }
        assert_eq!(reader.lab.run().session().plan(), with_steps(&scenario).expect("it opens"), "{id}");
        assert!(reader.finish().as_written && reader.lab.run().branch_list().all().len() > 1, "{id}");
    }
}

/// Books for Ann, and for Bob by hand after Ann's write has reached his region.
fn book_late(written: &Scenario, scenario: &Compiled) -> (EndingRow, Vec<StepMark>) {
    let mut reader = Reader::new(written, scenario, &scenario.plan);
    reader.press();
    reader.seek(2_500_000);
    reader.lab.act_all(reader.lab.run().steps().due_actions()).expect("Bob runs");
    (reader.finish(), reader.story().marks)
}

#[test]
fn a_late_action_gets_no_tick_and_no_explanation_that_the_run_contradicts() {
    let (written, scenario) = written_and_compiled("region/same-seat");
    let (ending, marks) = book_late(written, &scenario);
    assert_eq!(marks[..2], [StepMark::Done, StepMark::Different]);
    assert!(!is_explained(&ending) && !ending.harm && ending.takeaway.is_empty(), "{ending:?}");
}

fn edited(id: &str, edit: impl FnOnce(&mut Scenario)) -> (Scenario, Compiled) {
    let mut scenario = written_and_compiled(id).0.clone();
    edit(&mut scenario);
    file::read("lesson.toml", &write::lesson(&scenario)).expect("it compiles")
}

#[test]
fn without_a_story_a_built_in_explanation_needs_its_expectations_and_a_files_needs_nothing() {
    for (id, is_shown) in [("region/same-seat", false), ("week-3", true)] {
        let (written, scenario) = edited("region/same-seat", |scenario| (scenario.id, scenario.story) = (id.to_owned(), None));
        assert_eq!(book_late(&written, &scenario).0.as_written, is_shown, "{id}");
    }
}

#[test]
fn an_ending_that_starting_over_would_repeat_does_not_offer_that() {
    let (written, scenario) = written_and_compiled("raft/minority-partition");
    let ending = Reader::new(written, &scenario, &Plan { seed: 77, ..scenario.plan.clone() }).finish();
    assert!(!is_explained(&ending) && !ending.off_path, "{ending:?}");
}

#[test]
fn a_files_action_is_offered_once_it_is_possible() {
    let text = "system = 'raft'\nplan = { cluster = { servers = 3 }, end = '3 s' }\n\
                steps = [{ text = 'Crash', do = { crash = 'leader' }, until = 'event world.crashed' }]";
    let (written, scenario) = file::read("lesson.toml", text).expect("it compiles");
    assert!(Reader::new(&written, &scenario, &scenario.plan).finish().as_written);
}

#[test]
fn verify_names_a_text_whose_condition_is_false() {
    let (_, scenario) = edited("router/region-down", |scenario| {
        let story = scenario.story.as_mut().expect("a story");
        story.happened_if = "Virginia.load > 0".to_owned();
        story.results[0].condition = "Virginia.status = running".to_owned();
    });
    let failures: Vec<_> = verify(&scenario).expect("it opens").checks.into_iter().filter_map(|check| check.failure).collect();
    assert_eq!(
        failures,
        [
            "not true: Virginia.load > 0 (found: Virginia has load = 0)",
            "not true: Virginia.status = running (found: Virginia has status = crashed)"
        ]
    );
}

#[test]
fn a_text_quotes_the_runs_values_and_a_wrong_measure_is_an_error() {
    let lesson = |measured: &str| {
        let steps = "steps = [{ text = 'Crash', do = { crash = 'S1' }, until = 'time >= 2 s' }]";
        let plan = "plan = { cluster = { servers = 3, clients = 1 }, end = '2 s' }";
        file::read("lesson.toml", &format!("system = 'raft'\n{steps}\n{plan}\n[[story.outcomes]]\nmeasured = '{measured}'"))
    };
    let text = "{event world.crashed} {event world.crashed|crash|crashes}, {servers with status = running} up, {time - 500 ms}";
    let (written, scenario) = lesson(text).expect("it compiles");
    assert_eq!(Reader::new(&written, &scenario, &scenario.plan).finish().measured, "1 crash, 2 up, 1.5 s");
    assert!(["{S1.term", "{}", "{second S1.term}"].into_iter().all(|text| lesson(text).is_err()));
    let wrong = lesson("{S1.trem}").expect_err("no such field").remove(0);
    assert!(wrong.place.line == 5 && wrong.hint.contains("`term`"), "{wrong}");
}
