//! No card, panel, callout or key moment says what is false, and no large text of a playground's opening picture.
//!
//! Each system's file states the condition of each text. The test plays with random settings and faults, recognizes the texts on
//! screen by their templates, and checks their conditions against the run. A text without a condition fails too. Then it
//! does the same with the run's key moments, of which slides and made lessons consist.

mod bus;
mod byzantine;
mod clock;
mod commit;
mod headline;
mod lock;
mod observer;
mod paxos;
mod raft;
mod region;
mod router;
mod rpc;
mod shared;
mod store;
mod template;

use super::key_moments::{opened, random_press};
use super::service::{plan, wait, with};
use crate::support::cases::case_count;
use crate::support::lab::{lab_at, lab_of, seek};
use headline::{Headline, Headlines};
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::time::SECOND;
use netsplit_base::{NodeId, RunSide};
use netsplit_drawing::layout::ViewOptions;
use netsplit_lab::inspect::availability::Availability;
use netsplit_lab::inspect::time_bar::TimeBar;
use netsplit_lab::moments::{KeyMoment, MomentKind};
use netsplit_lab::playback::{PauseOn, Playback};
use netsplit_lab::playground::OpenPlayground;
use netsplit_lab::press::{Context, Intent};
use netsplit_lab::rows::ServiceRow;
use netsplit_scenario::famous_failure::{famous_failures, run_famous_failure};
use netsplit_scenario::library;
use netsplit_sim::plan::{Action, ClockAct, Cut, Plan};
use netsplit_words::{self as words, Lang};
use observer::Observer;
use std::collections::{BTreeMap, BTreeSet};
use template::{Arguments, Template};

const PRESSES: usize = 7;
/// The longest time between two presses, in frames of 100 ms.
const FRAMES_MAX: u64 = 200;

/// Whether a text with these arguments is true; `None` if its key has no condition.
type Condition = fn(&str, &Observer<'_>, &Arguments) -> Option<bool>;

struct Core {
    system: &'static str,
    view: &'static str,
    /// The beginnings of further keys: those of that view's panel and own callouts, of the time bar, and of other systems.
    more_texts: &'static [&'static str],
    /// `None` if the view's panel is read by its keys.
    headlines: Option<Headlines>,
    /// The numbers of random runs that the sample watches frame by frame, and that it skims.
    sample: (u64, u64),
    condition: Condition,
    /// Settings that the playground has no control for. The seeds take them in turn.
    variants: &'static [&'static [(&'static str, i64)]],
    /// Whether a card says all that it must.
    is_complete: fn(&Observer<'_>, &ServiceRow) -> bool,
    /// An action that the board does not offer.
    own_action: fn(&Observer<'_>, &mut Sequence) -> Option<Action>,
}

struct Reader {
    core: Core,
    templates: Vec<Template>,
    titles: Vec<Template>,
    seen: BTreeSet<String>,
    /// One example for each key.
    faults: BTreeMap<String, String>,
}

impl Reader {
    fn new(core: Core) -> Reader {
        let system = core.system;
        let mut starts = vec!["service.".to_owned(), format!("{system}.service."), format!("{system}.meaning.")];
        starts.extend(core.more_texts.iter().map(|start| start.to_string()));
        let mut templates = Vec::new();
        let mut titles = Vec::new();
        for start in starts {
            for (rest, text) in words::with_prefix(Lang::En, &start) {
                let key = format!("{start}{rest}");
                if key.ends_with(".title") {
                    titles.push(Template::new(key, text));
                } else if !key.ends_with(".short") && !key.contains("service.outage") {
                    templates.push(Template::new(key, text));
                }
            }
        }
        templates.sort_by_key(|template| std::cmp::Reverse(template.literal_length));
        Reader { core, templates, titles, seen: BTreeSet::new(), faults: BTreeMap::new() }
    }

    fn watch(&mut self, lab: &mut Playback, frames: u64, until_us: u64) {
        for frame in 0..frames {
            lab.set_playing(true);
            lab.tick(100.0, &mut |_| false);
            if lab.cursor().at_us > until_us {
                return;
            }
            if frame % 3 == 0 {
                self.look(lab, frame % 12 == 0);
            }
        }
    }

    /// Covers the time of some frames in a few seeks, which is much cheaper.
    fn skim(&mut self, lab: &mut Playback, frames: u64) {
        for _ in 0..4 {
            wait(lab, (25.0 * frames as f64 * lab.cursor().speed) as u64);
            self.look(lab, self.core.headlines.is_some());
        }
    }

    /// Looks at each run of a pair in turn.
    fn look(&mut self, lab: &Playback, reads_picture: bool) {
        let session = lab.run().session();
        let focus = session.focus();
        for side in [RunSide::First, RunSide::Second] {
            if session.set_focus(side) {
                self.look_at_focus(lab, reads_picture);
            }
        }
        session.set_focus(focus);
    }

    fn look_at_focus(&mut self, lab: &Playback, reads_picture: bool) {
        let observer = Observer::of(lab);
        let card = Availability::of(lab.run()).service(lab.run().focus()).expect("the system is built in");
        self.read(&observer, &card.text(), true);
        if !(self.core.is_complete)(&observer, &card) {
            self.faults.entry("incomplete card".to_owned()).or_insert_with(|| format!("{card:?} {}", observer.whereabouts()));
        }
        self.read(&observer, &lab.pacing().callout.unwrap_or_default(), true);
        if reads_picture && self.core.headlines.is_some() {
            self.read_headlines(&observer);
        } else if reads_picture {
            self.read_time_bar(&observer);
            let scene = lab.stage().bare_scene(self.core.view, &ViewOptions::sized(1026.0, 434.0)).expect("the view exists");
            for id in ["callout", "callout-brief", "figure"] {
                let label = scene.find(id).and_then(|shape| shape.label.clone());
                self.read(&observer, &label.unwrap_or_default(), id != "figure");
            }
        }
    }

    fn read_headlines(&mut self, observer: &Observer<'_>) {
        let Some(headlines) = &self.core.headlines else { return };
        // With this option, the parts of a node have ids too.
        let options = ViewOptions { callout_elsewhere: true, ..ViewOptions::sized(1026.0, 434.0) };
        let scene = observer.lab.stage().bare_scene(self.core.view, &options).expect("the view exists");
        let condition = headlines.condition;
        for headline in headlines.find(observer, &scene) {
            let form = if headline.text.is_empty() { &headline.label } else { &headline.text };
            let key = format!("headline {} {}", headline.kind(), form.replace(|letter: char| letter.is_ascii_digit(), ""));
            self.record(&key, condition(observer, &headline), &format!("{headline:?}"), observer);
        }
    }

    /// Checks the router's phases that last at the cursor.
    fn read_time_bar(&mut self, observer: &Observer<'_>) {
        if self.core.system != "router" || observer.lab.cursor().event < observer.lab.run().session().log().event_count() {
            return;
        }
        for phase in TimeBar::of(observer.lab.run()).row().overlay.into_iter().flat_map(|overlay| overlay.phases) {
            if phase.to_us.is_none() {
                self.read(observer, &phase.labels[0], true);
            }
        }
    }

    /// Checks the title and the meaning of each key event against its picture, and the card beside every moment.
    fn read_moments(&mut self, lab: &mut Playback) {
        let mut expired_holds = BTreeSet::new();
        for moment in KeyMoment::up_to_cursor(lab.run(), &mut |_| false).expect("the run can be played again") {
            lab.seek_moment(moment.shown);
            lab.work(&mut |_| false);
            self.look(lab, false);
            if !matches!(moment.kind, MomentKind::KeyEvent(_)) {
                continue;
            }
            let observer = Observer::of(lab);
            self.read(&observer, moment.meaning(), true);
            let Some(key) = self.read_title(&observer, &moment) else { continue };
            if lock::expired_hold(&key, &observer, moment.subject()[0]).is_some_and(|hold| !expired_holds.insert(hold)) {
                self.faults.insert("an expiry is told twice".to_owned(), observer.whereabouts());
            }
        }
    }

    /// Returns the title's key. A title also stands without its meaning, so its condition knows only the moment's subject.
    fn read_title(&mut self, observer: &Observer<'_>, moment: &KeyMoment) -> Option<String> {
        let Some((template, (arguments, _))) =
            self.titles.iter().find_map(|each| Some((each, each.read(without_run_name(moment.title()))?)))
        else {
            self.faults.insert(moment.title().to_owned(), "has no template".to_owned());
            return None;
        };
        let key = template.key.clone();
        let arguments = arguments.about(&words::node_name(Lang::En, moment.subject()[0], observer.run.naming()));
        let verdict = self.verdict(&key, observer, &arguments);
        self.record(&key, verdict, moment.title(), observer);
        Some(key)
    }

    /// A title without a condition of its own has that of its meaning.
    fn verdict(&self, key: &str, observer: &Observer<'_>, arguments: &Arguments) -> Option<bool> {
        let own = (self.core.condition)(key, observer, arguments).or_else(|| shared::condition(key, observer, arguments));
        own.or_else(|| self.verdict(key.strip_suffix(".title")?, observer, arguments))
    }

    fn record(&mut self, key: &str, verdict: Option<bool>, text: &str, observer: &Observer<'_>) {
        if verdict != Some(true) {
            self.faults.entry(key.to_owned()).or_insert_with(|| format!("{verdict:?} for \"{text}\" {}", observer.whereabouts()));
        }
        self.seen.insert(key.to_owned());
    }

    /// Checks a text sentence by sentence. A panel also has titles and figures, so it need not be known throughout.
    fn read(&mut self, observer: &Observer<'_>, text: &str, must_be_known: bool) {
        let mut rest = without_run_name(text);
        while !rest.is_empty() {
            let Some((template, (arguments, after))) = self.templates.iter().find_map(|each| Some((each, each.read(rest)?)))
            else {
                if must_be_known {
                    self.faults.insert(rest.to_owned(), "has no template".to_owned());
                }
                rest = rest.split_once(". ").map_or("", |(_, after)| after);
                continue;
            };
            let key = template.key.clone();
            let verdict = self.verdict(&key, observer, &arguments);
            self.record(&key, verdict, text, observer);
            rest = after;
        }
    }
}

fn without_run_name(text: &str) -> &str {
    text.trim_start_matches("CP: ").trim_start_matches("AP: ")
}

fn paced(plan: Plan) -> Playback {
    let pace =
        library::compiled(&format!("{}/play", plan.system)).expect("it exists").expect("it compiles").lesson.pace_us_per_ms;
    let mut lab = lab_of(plan);
    lab.set_speed(pace as f64);
    lab.set_pacing(true);
    lab.set_pause_on(PauseOn { violation: false, ..lab.pause_on() });
    lab
}

/// The playground with the seed's variant, and with another option of about every second control.
fn random_setup(core: &Core, seed: u64, draws: &mut Sequence) -> Plan {
    let mut plan = Plan { seed, ..plan(&format!("{}/play", core.system)) };
    for (name, value) in core.variants[seed as usize % core.variants.len()] {
        plan = with(plan, name, *value);
    }
    for control in OpenPlayground::of(lab_of(plan.clone()).run()).row().expect("it is a playground").controls {
        let option = draws.range(0, control.options.len() as u64 - 1) as usize;
        let changed = OpenPlayground::of(lab_of(plan.clone()).run()).plan_with(control.id, option).expect("the option exists");
        if draws.chance(500_000) && netsplit_toolkit::open(&changed).is_ok() {
            plan = changed;
        }
    }
    plan
}

fn act_at_random(core: &Core, lab: &mut Playback, draws: &mut Sequence) {
    let own = (core.own_action)(&Observer::of(lab), draws);
    let actions = own.map_or_else(|| random_press(lab, draws).0, |action| vec![action]);
    // A stop of a slider may ask for what is so already.
    let _ = lab.act_all(actions);
}

/// `required` has the ends of keys that the runs must show, because only a variant or a rare fault leads to them.
fn check(core: Core, keys_seen_min: usize, required: &[&str]) {
    let system = core.system;
    let mut reader = Reader::new(core);
    let playground = library::find(&format!("{system}/play")).expect("it exists");
    for famous_failure in famous_failures(playground) {
        for run in
            [false, true].into_iter().filter_map(|remedy| run_famous_failure(playground, famous_failure, remedy, Lang::En).ok())
        {
            let mut lab = paced(run.plan);
            reader.watch(&mut lab, 600, run.end_us);
            reader.read_moments(&mut lab);
        }
    }
    let (watched, skimmed) = reader.core.sample;
    let watched = case_count(watched, 10 * watched);
    for seed in 0..watched + case_count(skimmed, 15 * skimmed / 2) {
        let mut draws = Sequence::new(seed, Purpose::Nemesis, 0);
        let mut lab = paced(random_setup(&reader.core, seed, &mut draws));
        for press in 0..=PRESSES {
            let frames = draws.range(5, FRAMES_MAX);
            if seed < watched {
                reader.watch(&mut lab, frames, u64::MAX);
            } else {
                reader.skim(&mut lab, frames);
            }
            if press < PRESSES {
                act_at_random(&reader.core, &mut lab, &mut draws);
                reader.look(&lab, true);
            }
        }
        reader.read_moments(&mut lab);
    }
    assert!(reader.faults.is_empty(), "{:#?}", reader.faults);
    assert!(reader.seen.len() >= keys_seen_min, "{}: {:?}", reader.seen.len(), reader.seen);
    for key in required {
        assert!(reader.seen.iter().any(|seen| seen.ends_with(key)), "{key} is not in {:?}", reader.seen);
    }

    let lab = paced(plan(&format!("{system}/play")));
    let observer = Observer::of(&lab);
    for Template { key, .. } in reader.templates.iter().chain(&reader.titles) {
        let is_foreign = key.starts_with("service.") && !reader.seen.contains(key);
        let verdict = reader.verdict(key, &observer, &Arguments::default());
        assert!(is_foreign || verdict.is_some(), "{key} has no condition");
    }
}

const fn seconds(n: i64) -> i64 {
    n * SECOND as i64
}

const RAFT: Core = Core {
    system: "raft",
    view: "cluster",
    more_texts: &[],
    headlines: None,
    sample: (4, 16),
    condition: raft::condition,
    variants: &[&[], &[("snapshot_entries", 4)]],
    is_complete: |_, _| true,
    own_action: |_, _| None,
};
const LOCK: Core = Core {
    system: "lock",
    view: "cluster",
    more_texts: &[
        "raft.service.",
        "raft.meaning.leader",
        "lock.cluster.holders",
        "lock.cluster.overwritten",
        "lock.cluster.rejected",
        "lock.cluster.unaware",
        "lock.cluster.minority",
    ],
    condition: lock::condition,
    variants: &[
        &[],
        &[("raft", 1), ("lock_delay_us", seconds(6))],
        &[("ttl_us", seconds(4))],
        &[("raft", 1), ("zookeeper", 1), ("ttl_us", seconds(4))],
        &[("persist", 1)],
        &[("raft", 1), ("sequencers", 1), ("lock_delay_us", seconds(20))],
        &[("raft", 1), ("permits", 2), ("fencing", 0)],
    ],
    is_complete: lock::is_complete,
    own_action: lock::fail_the_holder,
    ..RAFT
};
const CLOCK: Core = Core {
    system: "clock",
    view: "cluster",
    more_texts: &["clock.cluster.concurrent", "clock.cluster.merged", "clock.cluster.reversed"],
    condition: clock::condition,
    variants: &[&[]],
    ..RAFT
};
const ROUTER: Core = Core {
    system: "router",
    view: "map",
    more_texts: &["router.headline.", "router.overlay."],
    condition: router::condition,
    variants: &[
        &[],
        &[("connection_us", seconds(3_600))],
        &[("late_resolvers", 3), ("least_ttl_us", seconds(600))],
        &[("connection_us", seconds(40)), ("late_resolvers", 1)],
        &[("policy", 1), ("default_record", 0)],
    ],
    is_complete: router::is_complete,
    own_action: router::drain,
    ..RAFT
};
const PAXOS: Core = Core {
    system: "paxos",
    more_texts: &["raft.service.searches"],
    headlines: Some(Headlines::of(shared::headline)),
    sample: (1, 7),
    condition: paxos::condition,
    variants: &[&[]],
    ..RAFT
};
const HOTSTUFF: Core = Core { system: "hotstuff", more_texts: &[], condition: byzantine::condition, ..PAXOS };
const PBFT: Core = Core {
    system: "pbft",
    view: "replicas",
    headlines: Some(Headlines { size_min: 17.0, ..Headlines::of(byzantine::headline) }),
    ..HOTSTUFF
};
const COMMIT: Core = Core {
    system: "commit",
    view: "votes",
    headlines: Some(Headlines { shapes: &["doubt", "node:"], ..Headlines::of(commit::headline) }),
    condition: commit::condition,
    ..HOTSTUFF
};
const STORE: Core =
    Core { system: "store", headlines: Some(Headlines::of(store::headline)), condition: store::condition, ..HOTSTUFF };
const REGION: Core = Core {
    system: "region",
    view: "lanes",
    more_texts: &["router.meaning.taken-out", "router.meaning.none-healthy"],
    headlines: Some(Headlines::of(region::headline)),
    condition: region::condition,
    ..PAXOS
};
const RPC: Core = Core {
    system: "rpc",
    view: "requests",
    headlines: Some(Headlines::of(rpc::headline)),
    condition: rpc::condition,
    ..HOTSTUFF
};
const BUS: Core =
    Core { system: "bus", view: "flow", headlines: Some(Headlines::of(bus::headline)), condition: bus::condition, ..HOTSTUFF };

#[test]
fn raft() {
    check(RAFT, 22, &["meaning.snapshot"]);
}

#[test]
fn lock() {
    check(LOCK, 25, &["meaning.expired", "meaning.lease-expired", "service.delay", "service.unused-lease", "raft.minority"]);
}

#[test]
fn clock() {
    check(CLOCK, 18, &[]);
}

#[test]
fn router() {
    check(ROUTER, 22, &["service.cached", "service.cached-late", "service.connected", "service.no-fallback"]);
}

#[test]
fn paxos() {
    check(PAXOS, 8, &["service.no-leader"]);
}

#[test]
fn commit() {
    check(COMMIT, 8, &["headline decision commit"]);
}

#[test]
fn pbft() {
    check(PBFT, 8, &["headline  R needs  reports to take over and has "]);
}

#[test]
fn hotstuff() {
    check(HOTSTUFF, 8, &["service.view.changing"]);
}

#[test]
fn store() {
    check(STORE, 8, &["headline outcome Done"]);
}

#[test]
fn region() {
    check(REGION, 8, &["headline figure "]);
}

#[test]
fn rpc() {
    check(RPC, 8, &["headline figure "]);
}

#[test]
fn bus() {
    check(BUS, 8, &["headline figure ", "service.at-bus", "service.in-queue"]);
}

#[test]
fn plausible_but_false_sentences_fail() {
    for (core, index, remedy, sentence) in [
        (LOCK, 0, false, "A former holder's write gets through. The storage has seen no higher token."),
        (LOCK, 2, true, "Client 1 is locked out."),
        (LOCK, 4, false, "The last holder's keys have expired. Only their time limit could free the lock."),
        (LOCK, 1, false, "The lock delay blocks the lock for another 3 s."),
        (ROUTER, 0, false, "DNS has dropped Virginia, but some users still have it cached."),
        (ROUTER, 0, false, "DNS has dropped Virginia, but open connections still keep users there."),
        (ROUTER, 3, true, "DNS removed Virginia."),
        (ROUTER, 3, false, "All regions are down."),
        (ROUTER, 1, false, "2 regions fail requests."),
        (ROUTER, 1, false, "30 % of all requests fail."),
        (RAFT, 0, false, "S3 gets no vote from S2. An older log could lack committed writes."),
        (RAFT, 3, false, "S3 has a fast clock and keeps starting elections."),
        (CLOCK, 0, false, "S3 has missed 1 event from S1 and S2."),
    ] {
        let playground = library::find(&format!("{}/play", core.system)).expect("it exists");
        let famous_failure =
            run_famous_failure(playground, &famous_failures(playground)[index], remedy, Lang::En).expect("it is built in");
        let lab = lab_at(famous_failure.plan, famous_failure.end_us);
        let mut reader = Reader::new(core);
        reader.read(&Observer::of(&lab), sentence, true);
        assert!(reader.faults.values().any(|fault| fault.starts_with("Some(false)")), "{sentence}: {:?}", reader.faults);
    }
}

#[test]
fn a_false_headline_fails_and_so_does_an_unknown_one() {
    for (core, id, label, text) in [
        (PAXOS, "", "leaders in ballot 4", "2"),
        (HOTSTUFF, "", "requests given up", "1"),
        (PBFT, "", "", "R1 needs 3 reports to take over and has 1"),
        (COMMIT, "doubt", "T1 in doubt for 2 s, 1 of 3 must wait", "2 s"),
        (STORE, "outcome:3", "Refused", "Refused"),
        (REGION, "figure", "Value of x: 1. 2 writes lost.", "1"),
        (RPC, "figure", "Balance of x: 1000.", "1000"),
        (BUS, "figure", "9 charges for 2 orders.", "9"),
    ] {
        let lab = lab_at(plan(&format!("{}/play", core.system)), 3 * SECOND);
        let observer = Observer::of(&lab);
        let condition = core.headlines.expect("the system has some").condition;
        let headline = Headline { text: text.into(), sequel: label.into(), id: id.into(), label: label.into() };
        assert_eq!(condition(&observer, &headline), Some(false), "{headline:?}");
        let unknown = Headline { text: "All is well".into(), label: "All is well".into(), ..headline };
        assert_eq!(condition(&observer, &unknown), None, "{unknown:?}");
    }
}

/// Presses at these times, and then reads the card and the picture for some seconds.
fn assert_true_after(core: Core, presses: Vec<(u64, Intent)>, seconds: u64) {
    let mut lab = opened(core.system, None);
    let mut reader = Reader::new(core);
    for (at_ms, intent) in presses {
        seek(&mut lab, at_ms * 1_000);
        lab.presser().press(intent, &Context::default()).expect("it applies");
    }
    for _ in 0..40 {
        wait(&mut lab, seconds * SECOND / 40);
        reader.look(&lab, true);
    }
    assert!(reader.faults.is_empty(), "{:#?}", reader.faults);
}

#[test]
fn a_timeout_during_a_pause_is_no_outage_after_the_repair() {
    assert_true_after(LOCK, vec![(4_400, Intent::Button("fault".into())), (17_700, Intent::Button("repair".into()))], 6);
}

#[test]
fn two_phase_commit_goes_on_past_a_transaction_in_doubt() {
    assert_true_after(COMMIT, vec![(1_750, Intent::Split(vec![NodeId(3)]))], 10);
}

#[test]
fn no_event_is_stuck_before_one_needs_the_cut_link() {
    assert_true_after(BUS, vec![(2_000, Intent::Split(Vec::new()))], 10);
}

#[test]
fn a_region_that_nobody_reaches_does_not_work() {
    assert_true_after(ROUTER, vec![(5_000, Intent::Split(Vec::new()))], 160);
}

#[test]
fn raft_explains_no_old_vote_and_blames_no_clock_too_early() {
    let [s1, s2, s3] = [0, 1, 2].map(NodeId);
    let skew = Action::Clock { node: s2, act: ClockAct::Rate(4_000_000) };
    let old_vote = [(960, Action::Pause(s1)), (1_140, Action::Cut(Cut::Isolate(s3))), (2_050, Action::Resume(s1))];
    let late_skew = [(1_014, Action::Cut(Cut::Isolate(s3))), (1_764, Action::Heal(Vec::new())), (1_870, skew)];
    for script in [old_vote, late_skew] {
        let mut lab = paced(plan("raft/play"));
        let mut reader = Reader::new(RAFT);
        for (at_ms, action) in script {
            seek(&mut lab, at_ms * 1_000);
            lab.act(action).expect("it applies");
        }
        reader.look(&lab, false);
        reader.watch(&mut lab, 150, u64::MAX);
        assert!(reader.faults.is_empty(), "{:#?}", reader.faults);
    }
}
