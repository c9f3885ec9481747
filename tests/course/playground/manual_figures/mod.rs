//! What the manual says beside a figure is true of that figure's run.
//!
//! Each section with a figure has a check here, which plays the figures and buttons that the section names. It returns phrases with
//! the run's numbers. The section must have those phrases, and no other number.
//!
//! `tests/page/published/manual-controls.test.mjs` checks the sliders and the outputs.

mod data_and_services;
mod pictures;

use super::presses::{open, press, seek};
use super::service::{wait, with};
use crate::support::cases::one_in;
use crate::support::scenarios::{built_in, plan_of};
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::FieldValue;
use netsplit_drawing::layout::ViewOptions;
use netsplit_lab::playback::Playback;
use netsplit_lab::playground::OpenPlayground;
use netsplit_lab::press::named_node;
use netsplit_scenario::predicate;
use netsplit_scenario::verify::{ends_us, with_steps};
use netsplit_sim::plan::{Action, ClockAct, Cut, Plan};
use netsplit_words::Lang;
use regex_lite::{Captures, Regex};
use std::fs;
use std::path::Path;

type Check = fn(&Section) -> Vec<String>;

const CHECKS: &[(&str, &str, Check)] = &[
    ("docs/systems/raft.md", "Electing a leader", election),
    ("docs/systems/raft.md", "Replicating a write", replication),
    ("docs/systems/raft.md", "Why a committed write survives", committed_write),
    ("docs/systems/raft.md", "What to try", partition),
    ("docs/systems/lock.md", "Leases and fencing tokens", leases),
    ("docs/systems/lock.md", "Redlock", redlock),
    ("docs/systems/lock.md", "What to try", cut_off_holder),
    ("docs/systems/clock.md", "Lamport clocks", lamport_clocks),
    ("docs/systems/clock.md", "Vector clocks", vector_clocks),
    ("docs/systems/clock.md", "Clocks that stay close to real time", hybrid_clocks),
    ("docs/systems/clock.md", "What to try", cut_off_process),
    ("docs/systems/router.md", "How it works", failover),
    ("docs/systems/router.md", "How long a failover takes", failover_time),
];

/// Digits that say nothing of a run: those of list items, code, controls, tags, a link's address, names and citations.
const NO_NUMBERS: &str = concat!(
    r"(?m)^\d+\. |`[^`]*`|<output[^>]*>[^<]*|<input[^>]*><[^>]*>[^<]*|<[^>]*>|\]\([^)]*\)|",
    r"\b([SR]|[Cc]lient )\d\b|Route 53|\[\w+ \d{4}|\(paper [^)]*\)|paper's figure \d+"
);

/// The text below one heading.
struct Section {
    page: String,
    heading: String,
    text: String,
}

#[test]
fn every_number_beside_a_figure_is_that_of_its_run() {
    let sections = sections_with_figures(Path::new("docs"));
    let checks = [CHECKS, data_and_services::CHECKS].concat();
    let mut wrong = Vec::new();
    for section in &sections {
        let place = format!("{}, {}", section.page, section.heading);
        let check = checks.iter().find(|(page, heading, _)| *page == section.page && *heading == section.heading);
        let (.., check) = check.unwrap_or_else(|| panic!("{place} has no check"));
        wrong.extend(disagreements(&section.text, &check(section)).into_iter().map(|why| format!("{place}: {why}")));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert_eq!(sections.len(), checks.len());
}

#[test]
fn a_wrong_or_unchecked_number_is_found() {
    let phrases = ["takes 42 s".to_owned()];
    assert!(disagreements("1. S2 takes\n42 s.", &phrases).is_empty());
    assert_eq!(disagreements("It takes 43 s.", &phrases), ["the text lacks `takes 42 s`", "no run gives 43"]);
    assert_eq!(disagreements("It takes 42 s, or 7 s.", &phrases), ["no run gives 7"]);
}

fn disagreements(text: &str, phrases: &[String]) -> Vec<String> {
    let text = Regex::new("<span data-netsplit-point[^>]*>([^<]*)</span>").unwrap().replace_all(text, "$1");
    let mut rest = Vec::from_iter(masked(&text).split_whitespace()).join(" ");
    let mut wrong = Vec::new();
    for phrase in phrases {
        if !rest.contains(&masked(phrase)) {
            wrong.push(format!("the text lacks `{phrase}`"));
        }
        rest = rest.replace(&masked(phrase), "…");
    }
    wrong.extend(Regex::new(r"\d+").unwrap().find_iter(&rest).map(|number| format!("no run gives {}", number.as_str())));
    wrong
}

/// Turns the digits of [`NO_NUMBERS`] into letters.
fn masked(text: &str) -> String {
    let letter = |sign: char| sign.to_digit(10).map_or(sign, |digit| char::from(b'a' + digit as u8));
    let letters = |found: &Captures<'_>| String::from_iter(found[0].chars().map(letter));
    Regex::new(NO_NUMBERS).unwrap().replace_all(text, letters).into_owned()
}

/// A figure in a block of code is an example for the reader's own page.
fn sections_with_figures(path: &Path) -> Vec<Section> {
    if path.is_dir() {
        return fs::read_dir(path).unwrap().flat_map(|entry| sections_with_figures(&entry.unwrap().path())).collect();
    }
    if path.extension().is_none_or(|extension| extension != "md") {
        return Vec::new();
    }
    let page = path.to_string_lossy().replace('\\', "/");
    let text = fs::read_to_string(path).unwrap();
    let text = Regex::new(r"(?ms)^```.*?^```$").unwrap().replace_all(&text, "");
    let mut sections = Vec::new();
    for part in text.split("\n#").filter(|part| part.contains("\n<netsplit-figure")) {
        let (heading, text) = part.split_once('\n').unwrap();
        let heading = heading.trim_matches(['#', ' ']).to_owned();
        sections.push(Section { page: page.clone(), heading, text: text.to_owned() });
    }
    sections
}

impl Section {
    /// The figure with this index. A playground is at its opening, and a famous failure or a lesson at its ending.
    fn figure(&self, index: usize) -> Figure {
        let tag = self.text.lines().filter(|line| line.starts_with("<netsplit-figure")).nth(index).expect(&self.heading);
        let source = attribute(tag, "src").expect(tag);
        match source.split_once("?show=") {
            Some((id, famous_failure)) => Figure::playground(id, None).famous_failure(&format!("show {famous_failure}")),
            None if source.ends_with("/play") => Figure::playground(source, attribute(tag, "servers")),
            None => Figure::at(source, with_steps(&built_in(source)).unwrap(), ends_us(&built_in(source)).unwrap()),
        }
    }

    /// The words of the button whose label begins like this.
    fn button(&self, label: &str) -> &str {
        let found = self.text.split("<button").find(|tag| tag.split_once('>').is_some_and(|(_, rest)| rest.starts_with(label)));
        attribute(found.expect(label), "data-netsplit").expect(label)
    }
}

fn attribute<'a>(tag: &'a str, name: &str) -> Option<&'a str> {
    tag.split_once(&format!(" {name}=\""))?.1.split('"').next()
}

struct Figure {
    id: String,
    /// The view that it opens with.
    view: String,
    lab: Playback,
}

impl Figure {
    fn playground(id: &str, servers: Option<&str>) -> Figure {
        let mut lab = open(id, None, Lang::En);
        if let Some(servers) = servers {
            let size = OpenPlayground::of(lab.run())
                .row()
                .expect(id)
                .controls
                .into_iter()
                .find(|control| control.id == "size")
                .expect(id);
            let option = size.options.iter().position(|option| option == servers).expect(servers);
            lab = open(id, OpenPlayground::of(lab.run()).plan_with(size.id, option), Lang::En);
        }
        Figure { id: id.to_owned(), view: built_in(id).lesson.view, lab }
    }

    fn at(id: &str, plan: Plan, at_us: u64) -> Figure {
        let mut lab = open(id, Some(plan), Lang::En);
        seek(&mut lab, at_us);
        Figure { id: id.to_owned(), view: built_in(id).lesson.view, lab }
    }

    /// The ending of the famous failure that these words open.
    fn famous_failure(&mut self, words: &str) -> Figure {
        let famous_failure = press(&mut self.lab, words).famous_failure.expect(words);
        Figure { view: famous_failure.view, ..Figure::at(&self.id, famous_failure.plan, famous_failure.end_us) }
    }

    fn press(&mut self, words: &str) {
        press(&mut self.lab, words);
    }

    #[track_caller]
    fn shows(&self, condition: &str) {
        let session = self.lab.run().session();
        let parsed = predicate::parse_in(condition, session.whole()).expect(condition);
        assert!(session.holds(&parsed), "{} at {} us: {condition}", self.id, self.lab.cursor().at_us);
    }

    #[track_caller]
    fn reaches(&mut self, within_us: u64, condition: &str) {
        let parsed = predicate::parse_in(condition, self.lab.run().session().whole()).expect(condition);
        self.lab.run_until(parsed, self.lab.cursor().at_us + within_us);
        self.lab.work(&mut |_| false);
        self.shows(condition);
    }

    /// The node with this name or role.
    fn node(&self, name: &str) -> NodeId {
        named_node(name, self.lab.run()).expect(name)
    }

    fn name_of(&self, role: &str) -> String {
        self.lab.run().session().run().naming().word(self.node(role))
    }

    fn field(&self, node: &str, name: &str) -> FieldValue {
        predicate::actual::field_values(self.lab.run().session().run(), self.node(node), name).pop().expect(name)
    }

    /// A count, or a duration in microseconds.
    fn number(&self, node: &str, name: &str) -> u64 {
        match self.field(node, name) {
            FieldValue::Int(count) => count.try_into().unwrap(),
            FieldValue::DurationUs(us) => us,
            other => panic!("{name} is {other:?}"),
        }
    }

    fn vector(&self, node: &str) -> String {
        let FieldValue::Data(vector) = self.field(node, "vector") else { panic!("{node} has no vector") };
        vector
    }

    fn plan(&self) -> Plan {
        self.lab.run().session().plan()
    }

    fn setting(&self, name: &str) -> u64 {
        let plan = self.plan();
        plan.setting(name).map_or_else(|| default_of(&plan.system, name), |value| value.try_into().unwrap())
    }

    /// What follows these words in the description of a view.
    fn described_after(&self, view: &str, words: &str) -> String {
        let label = self.lab.scene(view, &ViewOptions::sized(960.0, 600.0)).expect(view).label;
        label.split_once(words).expect(&label).1.to_owned()
    }
}

fn default_of(system: &str, name: &str) -> u64 {
    let settings = &netsplit_toolkit::info(system).expect(system).settings;
    settings.iter().find(|setting| setting.name == name).expect(name).default.try_into().unwrap()
}

/// The section's first figure, a playground, at moments at which a reader may press a button.
fn at_many_times(section: &Section, step_us: u64) -> impl Iterator<Item = Figure> {
    one_in(10, 0..40).map(move |steps| {
        let mut figure = section.figure(0);
        wait(&mut figure.lab, steps * step_us);
        figure
    })
}

fn election(section: &Section) -> Vec<String> {
    for mut figure in at_many_times(section, 37 * MS) {
        let old = figure.name_of("leader");
        figure.press(section.button("Crash the leader"));
        figure.reaches(10 * SECOND, "1 server with role = leader, status = running");
        let successor = figure.name_of("leader");
        figure.press(section.button("Restart it"));
        figure.reaches(SECOND, &format!("{old}.role = follower and {old}.leader = {successor}"));
    }
    assert_eq!([default_of("raft", "pre_vote"), section.figure(0).setting("pre_vote")], [1, 0]);
    section.figure(1).shows("1 server with role = leader, status = running, has-committed = yes");
    let ending = section.figure(2);
    let mut tie = Figure::at(&ending.id, plan_of(&ending.id), 0);
    tie.reaches(SECOND, "exactly 2 servers with role = candidate, votes = 2");
    tie.shows(&format!("{}.role = candidate", ending.name_of("leader")));
    let [least, most] = ["min", "max"].map(|end| default_of("raft", &format!("election_timeout_us_{end}")) / MS);
    vec![
        format!("default between {least} and {most} ms"),
        format!("tie in term {}, and one of them wins term {}", tie.number("S1", "term"), ending.number("leader", "term")),
    ]
}

fn replication(section: &Section) -> Vec<String> {
    let write = section.button("Write x");
    let value = write.strip_prefix("put x ").expect(write);
    for mut figure in at_many_times(section, 37 * MS) {
        figure.press(write);
        figure.reaches(2 * SECOND, &format!("1 server with stored.x = {value}"));
        figure.press(section.button("Crash a follower"));
        let committed = figure.number("leader", "commit-index") + 3;
        figure.reaches(3 * SECOND, &format!("exactly 2 servers with status = running, commit-index >= {committed}"));
        figure.press(section.button("a restart"));
        figure.reaches(3 * SECOND, &format!("exactly 3 servers with status = running, commit-index >= {committed}"));
    }
    vec![format!("Write x = {value}")]
}

fn committed_write(section: &Section) -> Vec<String> {
    section.figure(0).shows("event raft.vote-refused-log and 1 server with role = leader, status = running, has-committed = yes");
    Vec::new()
}

fn partition(section: &Section) -> Vec<String> {
    for is_dragged in [false, true] {
        for mut figure in at_many_times(section, 37 * MS) {
            let old = figure.name_of("leader");
            if is_dragged {
                figure.lab.act(Action::Cut(Cut::Isolate(figure.node(&old)))).unwrap();
            } else {
                figure.press(section.button("split the cluster"));
            }
            let last = figure.number(&old, "last-index");
            figure.reaches(10 * SECOND, "exactly 2 servers with role = leader");
            wait(&mut figure.lab, 500 * MS);
            figure.shows(&format!("{old}.role = leader and {old}.commit-index <= {last}"));
            let own = figure.number(&old, "last-index");
            figure.press(section.button("heal the network"));
            figure.reaches(3 * SECOND, &format!("{old}.role = follower and (all servers: commit-index > {own})"));
            figure.shows("verdict log-matching = holds and verdict state-machine-safety = holds");
        }
    }
    vec!["deletes any entries that the new leader lacks".to_owned()]
}

fn leases(section: &Section) -> Vec<String> {
    let mut crashed = section.figure(0);
    crashed.press(section.button("Crash the holder"));
    crashed.reaches(20 * SECOND, "1 client with role = holder, status = running");

    section.figure(1).shows("c1.status = crashed and c2.role = holder");

    let unchecked = section.figure(2);
    unchecked.shows("event world.paused and verdict exclusion-by-effect = violated");
    assert!(unchecked.plan().mutants.contains(&"write_without_recheck".to_owned()));

    let mut checked = section.figure(3);
    assert!(checked.plan().mutants.is_empty());
    checked
        .famous_failure(section.button("without tokens"))
        .shows("event world.paused and verdict exclusion-by-effect = violated");
    checked.famous_failure(section.button("with them")).shows("Storage.rejected = 1 and verdict exclusion-by-effect = holds");
    vec!["it does not even check its lease again".to_owned()]
}

fn redlock(section: &Section) -> Vec<String> {
    let figure = section.figure(0);
    figure.shows("2 clients with role = holder");
    assert_eq!(figure.plan().mutants, ["wall_clock_expiry"]);
    let [first, second] = [1, 2].map(|client| {
        let keys: usize = figure.described_after("cluster", &format!("Client {client}: holds x, "))[..1].parse().unwrap();
        ["no", "one", "two", "three"][keys]
    });
    vec![format!("one with {first} keys and one with {second}")]
}

fn cut_off_holder(section: &Section) -> Vec<String> {
    for mut figure in at_many_times(section, 300 * MS) {
        figure.reaches(10 * SECOND, "1 client with role = holder");
        let holder = figure.name_of("holder");
        figure.press(section.button("Cut the holder off"));
        figure.reaches(40 * SECOND, &format!("{holder}.role != holder and 1 client with role = holder"));
    }
    Vec::new()
}

fn lamport_clocks(section: &Section) -> Vec<String> {
    let mut figure = section.figure(0);
    figure.famous_failure(section.button("vector clocks")).shows("S2.concurrent = S3");
    let lamport = figure.famous_failure(section.button("Lamport clocks"));
    let [s1, s2, s3] = ["S1", "S2", "S3"].map(|node| lamport.number(node, "lamport"));
    vec![
        format!("adds {} for every event", s1 / lamport.number("S1", "events")),
        format!("the message's timestamp, and adds {}.", s2 - s1),
        format!("timestamps {s3} at S3 and {s2} at S2 are concurrent"),
    ]
}

fn vector_clocks(section: &Section) -> Vec<String> {
    let figure = section.figure(0);
    figure.shows("S3.concurrent = S1");
    let [first, a] = [1, 2].map(|events| {
        let mut earlier = Figure::at(&figure.id, figure.plan(), 0);
        earlier.reaches(SECOND, &format!("S1.events = {events}"));
        earlier.vector("S1")
    });
    let b = figure.vector("S3");
    let counts = Vec::from_iter(b.trim_matches(['(', ')']).split(", "));
    assert_eq!(&first[1..2], counts[0], "B has seen exactly that event of S1");
    vec![
        format!("{b} says that its owner has seen {} event of S1, {} of S2 and {} of S3", counts[0], counts[1], counts[2]),
        format!("adds {} to its own entry", &first[1..2]),
        format!("{first} happened before {b}"),
        format!("{a} and {b} are concurrent"),
    ]
}

fn hybrid_clocks(section: &Section) -> Vec<String> {
    let mut figure = section.figure(0);
    figure.famous_failure(section.button("wall clocks")).shows("S2.reversed = 1");
    figure.famous_failure(section.button("Hybrid clocks")).shows("event clock.receives and S2.reversed = 0");
    let Action::Clock { act: ClockAct::Jump(by_us), .. } = figure.plan().interventions[0].action else {
        panic!("no clock jumps")
    };
    vec![format!("is {} ms ahead", by_us / 1000)]
}

fn cut_off_process(section: &Section) -> Vec<String> {
    let of_others = |figure: &Figure| figure.vector("S3").rsplit_once(", ").unwrap().0.to_owned();
    for mut figure in at_many_times(section, 37 * MS) {
        figure.press(section.button("Cut off S3"));
        let before = of_others(&figure);
        wait(&mut figure.lab, 2 * SECOND);
        assert_eq!(of_others(&figure), before);
        figure.press(section.button("Repair the cut"));
        wait(&mut figure.lab, 2 * SECOND);
        assert_ne!(of_others(&figure), before);
    }
    Vec::new()
}

fn failover(section: &Section) -> Vec<String> {
    let mut figure = section.figure(0);
    figure.press(section.button("Crash Ireland"));
    figure.reaches(10 * SECOND, "service = partial");
    figure.reaches(170 * SECOND, "event router.takes-out and service = up");
    figure.press(section.button("restart it"));
    figure.shows("Ireland.status = running");
    section.figure(1).shows("event router.takes-out and Virginia.load = 0");
    assert_eq!([figure.setting("check_threshold"), figure.setting("regions")], [3, 4]);
    vec!["after three equal results".to_owned(), format!("more than {} % of", figure.setting("healthy_percent"))]
}

fn failover_time(section: &Section) -> Vec<String> {
    let long = section.figure(0);
    let [interval, timeout, ttl] = ["check_interval_us", "connect_timeout_us", "ttl_us"].map(|name| long.setting(name) / SECOND);
    let checks = long.setting("check_threshold");
    let usual_us = default_of("router", "check_interval_us");
    let [worst, usual_worst] = [long.plan(), with(long.plan(), "check_interval_us", usual_us as i64)].map(planned_worst_case);
    let mut phrases = vec![
        format!("every {interval} s, which allows {checks} × ({interval} s + {timeout} s) = {} s", checks * (interval + timeout)),
        format!("another {ttl} s"),
        format!("therefore {worst}, or {usual_worst} with the default interval of {} s", usual_us / SECOND),
    ];
    phrases.extend(table_of_failovers());
    phrases
}

/// What the map promises after a famous failure's failover, such as `102 s`.
fn planned_worst_case(plan: Plan) -> String {
    let mut figure = Figure::at("router/play", plan, 0);
    figure.reaches(100 * SECOND, "Virginia.status = crashed");
    figure.reaches(300 * SECOND, "event router.takes-out and Virginia.load = 0");
    wait(&mut figure.lab, 10 * SECOND);
    figure.described_after("map", "Planned worst case: ").split('.').next().unwrap().to_owned()
}

fn table_of_failovers() -> Vec<String> {
    let mut phrases = Vec::new();
    for id in ["router/region-down", "router/fast-checks"] {
        for ttl in [60, 10] {
            let mut lesson = built_in(id);
            lesson.plan = with(lesson.plan, "ttl_us", ttl * SECOND as i64);
            let mut run = Figure::at(id, with_steps(&lesson).unwrap(), 0);
            run.reaches(300 * SECOND, "event router.takes-out and Virginia.load = 0");
            let interval = run.setting("check_interval_us") / SECOND;
            let [noticed, moved] = ["detection", "failover"].map(|field| run.number("Virginia", field) / SECOND);
            phrases.push(format!("| {interval} s | {ttl} s | {noticed} s | {moved} s |"));
        }
    }
    phrases
}
