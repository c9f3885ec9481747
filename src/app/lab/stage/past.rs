//! The focused run's trace, as the views of systems read it.

use super::Stage;
use crate::stage::axis::{LANES_LEAD_PERCENT, LessonAxis};
use netsplit_base::{EventId, NodeId, Note, RunSide};
use netsplit_contract::verdict::Verdict;
use netsplit_scenario::schema;
use netsplit_sim::plan::{Action, ClockPlan, Cluster};
use netsplit_sim::trace::Event;
use netsplit_toolkit::attention::Attention;
use netsplit_toolkit::fault_log::FaultLog;
use netsplit_toolkit::past::{FindIdle, Trace};
use std::cell::RefCell;
use std::ops::Range;

/// The real time for which pictures keep the result of the reader's request, milliseconds.
const READING_MS: f64 = 4_000.0;

impl Stage<'_> {
    /// The event as it would be in a single run; `None` if it belongs to the other run of a pair.
    fn of_focus(&self, event: &Event) -> Option<Event> {
        if event.id.which() != self.run.focus() {
            return None;
        }
        Some(Event { id: event.id.in_run(RunSide::First), ..*event })
    }
}

impl Trace for Stage<'_> {
    fn backdated(&self) -> Option<Verdict> {
        self.run.checks().backdated()
    }

    fn attention(&self) -> Attention {
        let now_us = self.run.session().cursor().moment.at_us;
        let unread_from_us = now_us.saturating_sub((READING_MS * self.speed) as u64);
        let speed = if self.playing { self.speed } else { 0.0 };
        let mut attention = Attention { is_live: self.run.run_kind().is_live(), unread_from_us, speed, ..Attention::default() };
        attention.is_still = self.is_still;
        attention.is_walkthrough = !attention.is_live && self.run.lesson().is_some_and(|lesson| lesson.is_walkthrough());
        for done in self.run.interventions().iter().take_while(|done| done.at.at_us <= now_us) {
            match done.action {
                Action::Request { client, .. } => attention.request = Some((client, done.at.at_us)),
                _ => attention.fault_us = Some(done.at.at_us),
            }
        }
        attention
    }

    fn position_at(&self, at_us: u64) -> u64 {
        self.run.session().log().position_at(at_us).min(self.run.session().cursor().position)
    }

    fn visit(&self, positions: Range<u64>, visit: &mut dyn FnMut(&Event, &[Note])) {
        self.run.session().log().visit(positions, |event, notes| {
            if let Some(event) = self.of_focus(event) {
                visit(&event, notes);
            }
        });
    }

    fn time_of(&self, id: EventId) -> Option<u64> {
        let n = self.run.event_log().index_of(id.some()?)?;
        Some(self.run.session().log().event(n)?.at_us)
    }

    fn faults(&self, from: u64) -> Vec<(u64, Event)> {
        let latest = self.run.session().log().faults_backward().take_while(|(position, _)| *position >= from);
        // An action reaches both runs of a pair, and has its event in the first.
        let mut faults = Vec::from_iter(latest.filter(|(_, event)| event.id.which() == RunSide::First).copied());
        netsplit_base::visits::add_past(faults.len());
        faults.reverse();
        faults
    }

    fn fault_log(&self) -> &RefCell<Option<FaultLog>> {
        self.run.fault_log()
    }

    /// The focused run's notes that mark the time bar, such as elections and commits, each with its node, newest first.
    fn milestones(&self) -> Box<dyn Iterator<Item = (NodeId, &Note)> + '_> {
        Box::new(self.run.session().log().marks_backward().filter_map(|mark| {
            let node = self.of_focus(&mark.event)?.node()?;
            let note = mark.note.as_ref()?;
            Some((node, note))
        }))
    }

    fn action(&self, event: &Event) -> Option<Action> {
        self.run.event_log().action_of(event)
    }

    fn cluster(&self) -> Cluster {
        self.run.session().run().cluster()
    }

    fn clocks(&self) -> Vec<ClockPlan> {
        self.run.session().clocks().to_vec()
    }

    fn lanes(&self) -> Vec<NodeId> {
        self.run.run_kind().scenario().map(|scenario| scenario.lesson.lanes.clone()).unwrap_or_default()
    }

    /// The key of the first request with a key in the lesson's steps, so that a view can show the key that the lesson is about.
    fn first_key(&self) -> Option<&str> {
        for step in &self.run.lesson()?.steps {
            let Some(action) = &step.action else { continue };
            for part in action.parts() {
                // A request is written as its verb, its key and its numbers: `put x 7`.
                if let schema::Action::Request { ask, .. } = part
                    && let Some(key) = ask.split_whitespace().nth(1)
                {
                    return Some(key);
                }
            }
        }
        None
    }

    fn lesson_span(&self) -> Option<(u64, u64)> {
        LessonAxis::of(self).scripted_span(0, LANES_LEAD_PERCENT)
    }

    fn is_moved(&self) -> bool {
        self.is_moved
    }

    fn lesson_idle_us(&self, find: FindIdle) -> Option<(u64, u64)> {
        *self.run.run_kind().script()?.idle_us.get_or_init(|| LessonAxis::of(self).find_idle_us(find))
    }
}

#[cfg(test)]
mod tests {
    use crate::playback::{Goals, Playback};
    use netsplit_base::time::SECOND;
    use netsplit_base::{NodeId, visits};
    use netsplit_drawing::layout::ViewOptions;
    use netsplit_scenario::file;
    use netsplit_sim::plan::Action;
    use netsplit_timeline::{Config, Session};
    use netsplit_toolkit::past::Past;
    use netsplit_words::Lang;

    fn open(system: &str, plan: &str, config: Config) -> Playback {
        let text = format!("system = '{system}'\n[plan]\nseed = 1\nend = '1000 s'\n{plan}");
        let plan = file::read("lanes.toml", &text).expect("it compiles").1.plan;
        Playback::new(Session::open(plan, config, netsplit_toolkit::open).expect("it opens"), Lang::En, Goals::default(), 1.0)
    }

    fn seek(lab: &mut Playback, at_us: u64) {
        lab.seek_time(at_us);
        lab.work(&mut |_| false);
    }

    const DUEL: &str = "cluster = { servers = 3, clients = 2 }\nmutants = ['no_backoff']\ndisk.fsync = '5 ms'\n\
        network = { delay = '20 ms', rules = [{ kind = 'Accept', delay = '60 ms' }] }\n\
        operations = [{ at = '0 s', client = 'client 1', ask = 'propose a' }, \
        { at = '70 ms', client = 'client 2', ask = 'propose b' }]";

    /// A journal holds between one and two times the entries that it must keep, so a frame's cost may double.
    #[test]
    fn a_frame_of_lanes_reads_no_more_of_a_run_that_is_six_times_as_long() {
        if !netsplit_base::SELF_CHECKS {
            return;
        }
        let busy = |nodes: &str, mix: &str| {
            format!(
                "{nodes}\ngenerator = {{ from = '0 s', until = '1000 s', every = '20 ms to 40 ms', keys = 1, mix = {{ {mix} }} }}"
            )
        };
        let runs = [
            ("store", busy("cluster = { servers = 3, clients = 3 }\nchoices.mode = 'ap'", "put = 1, get = 1"), 4),
            ("region", busy("cluster = { servers = 6, clients = 1 }", "put = 1"), 10),
            ("bus", busy("cluster.clients = 1", "order = 1"), 8),
            ("paxos", DUEL.to_owned(), 10),
        ];
        for (system, plan, seconds) in runs {
            let mut lab = open(system, &plan, Config::default());
            let [early, late] = [1, 6].map(|times| {
                let now_us = times * seconds * SECOND;
                seek(&mut lab, now_us);
                // The whole run, and its first second.
                [now_us, SECOND].map(|to_us| {
                    let options = ViewOptions { span: Some((0.0, to_us as f64)), ..ViewOptions::sized(1026.0, 434.0) };
                    visits::with_past(|| drop(lab.scene("lanes", &options)))
                })
            });
            let is_bounded = early.iter().zip(late).all(|(early, late)| *early > 0 && late <= 2 * early);
            assert!(is_bounded, "{system}: {early:?}, then {late:?}");
        }
    }

    /// A store without requests, in which a pause, a partition and a clock jump come and go in each of 600 seconds.
    fn under_steady_faults() -> Playback {
        let actions = [
            "pause = 'R1'",
            "resume = 'R1'",
            "cut.islands = [['R1']]",
            "heal = []",
            "clock-jump = { node = 'R2', by = '2 s' }",
            "clock-jump = { node = 'R2', by = '-2 s' }",
        ];
        let fault = |n: usize| format!("{{ at = '{} ms', do = {{ {} }} }}", n / 6 * 1_000 + n % 6 * 100 + 100, actions[n % 6]);
        let faults = Vec::from_iter((0..600 * 6).map(fault)).join(", ");
        open(
            "store",
            &format!("cluster = {{ servers = 2, clients = 1 }}\nchoices.mode = 'cp'\nfaults = [{faults}]"),
            Config::default(),
        )
    }

    #[test]
    fn a_frame_of_lanes_reads_no_more_faults_of_a_longer_run() {
        if !netsplit_base::SELF_CHECKS {
            return;
        }
        let mut lab = under_steady_faults();
        let [early, late] = [150, 600].map(|seconds| {
            seek(&mut lab, seconds * SECOND);
            // The first frame after a seek reads the faults that it has passed.
            lab.scene("lanes", &ViewOptions::sized(1026.0, 434.0));
            [0, seconds - 2].map(|from| {
                let span = Some(((from * SECOND) as f64, (seconds * SECOND) as f64));
                visits::with_past(|| drop(lab.scene("lanes", &ViewOptions { span, ..ViewOptions::sized(1026.0, 434.0) })))
            })
        });
        assert!(early.iter().zip(late).all(|(early, late)| *early > 0 && late <= 2 * early), "{early:?}, then {late:?}");
    }

    #[test]
    fn the_lanes_have_the_same_faults_after_a_seek_back() {
        let (mut rewound, options) = (under_steady_faults(), ViewOptions::sized(1026.0, 434.0));
        seek(&mut rewound, 9 * SECOND);
        rewound.scene("lanes", &options);
        for at_us in [5_550_000, 5_350_000, 5_150_000] {
            let [rewound, fresh] = [&mut rewound, &mut under_steady_faults()].map(|lab| {
                seek(lab, at_us);
                lab.scene("lanes", &options).expect("the view exists").label
            });
            assert!(rewound == fresh && rewound.contains("since 5."), "{rewound}\n{fresh}");
        }
    }

    #[test]
    fn each_branch_keeps_its_own_faults_in_a_glance_and_in_a_comparison() {
        fn outages(lab: &mut Playback) -> usize {
            Past::of(&lab.stage()).outages().len()
        }
        let mut lab = open("raft", "cluster.servers = 3", Config::default());
        seek(&mut lab, SECOND);
        let crashed = lab.fork(None);
        lab.act(Action::Crash(NodeId(0))).expect("the server runs");
        seek(&mut lab, 2 * SECOND);
        lab.switch_branch(0).expect("the original exists");
        seek(&mut lab, 2 * SECOND);

        assert_eq!(lab.comparison().glance(crashed, outages).ok(), Some(1));
        assert_eq!(outages(&mut lab), 0);

        lab.comparison().set(Some(crashed)).expect("the branch exists");
        lab.comparison().catch_up().expect("the run is short");
        assert_eq!(lab.comparison().on_other(outages), Some(1));
        assert_eq!(outages(&mut lab), 0);

        lab.switch_branch(crashed).expect("the branch exists");
        seek(&mut lab, 2 * SECOND);
        assert_eq!(outages(&mut lab), 1);
        assert_eq!(lab.comparison().on_other(outages), Some(0));
    }

    #[test]
    fn a_planned_restart_ends_its_outage_after_the_trace_has_dropped_it() {
        let faults = "faults = [{ at = '1 s', do.crash = 'S3' }, { at = '2 s', do.restart = 'S3' }, \
            { at = '120 s', do.crash = 'S3' }]";
        let mut lab = open("paxos", &format!("{DUEL}\n{faults}"), Config { trace_bytes: 1, ..Config::default() });
        seek(&mut lab, 121 * SECOND);
        assert_eq!(
            lab.run().session().log().event(lab.run().session().log().position_at(2 * SECOND)),
            None,
            "the trace has dropped the restart"
        );
        let outages = Vec::from_iter(Past::of(&lab.stage()).outages().iter().map(|it| (it.from_us, it.to_us)));
        assert_eq!(outages, [(SECOND, Some(2 * SECOND)), (120 * SECOND, None)]);
    }
}
