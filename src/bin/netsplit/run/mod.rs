//! `netsplit run`: what happened, the verdicts, the status card, the fingerprint.

mod answer;
mod folding;
pub(super) mod measured;
pub(super) mod surprise;
mod teller;
mod transcript;

use self::surprise::Surprise;
use self::teller::Teller;
use self::transcript::Transcript;
use super::convert::To;
use super::files::SingleFile;
use super::link::ReadLink;
use super::memory::{self, Gauge};
use super::notices::{ScenarioSource, at_fix, mention_steps, print_notices};
use super::output::counted;
use super::overrides::{self, setting};
use super::{Done, Failure, Language, Source, duration, json_line, pair, runs, seconds, warn};
use netsplit_base::{EventId, Level, RunSide};
use netsplit_contract::run::Run;
use netsplit_judge::Model;
use netsplit_lab::moments::KeyMoment;
use netsplit_lab::narration;
use netsplit_lab::pair::RunPair;
use netsplit_lab::playback::{self, Playback};
use netsplit_lab::recorder::Recorder;
use netsplit_lab::rows::DifferenceRow;
use netsplit_lab::status::{Monitor, Status};
use netsplit_scenario::schema::Scenario;
use netsplit_scenario::verify::{Expected, with_steps};
use netsplit_scenario::{Compiled, Diagnostic, library, write};
use netsplit_share::{Link, Origin};
use netsplit_shared_views::history::{HistoryView, StandingRow};
use netsplit_shared_views::notices::{notices, old_version};
use netsplit_shared_views::rows::VerdictRow;
use netsplit_shared_views::skipped::{self, Extent};
use netsplit_sim::plan::Plan;
use netsplit_timeline::Session;
use netsplit_timeline::player::{Player, Stepped};
use netsplit_toolkit::is_recording;
use netsplit_words::{self as words, Lang};
use serde::Serialize;
use std::io::Write;
use std::path::PathBuf;

#[derive(clap::Args)]
#[command(after_help = "Exit status: 0 no violation that the scenario does not expect, 1 such a violation, 2 unusable input.")]
pub(super) struct Arguments {
    #[command(flatten)]
    source: Source,
    /// Stop at this simulated time, such as `10s` or `150ms` (default: the scenario's end)
    #[arg(long, value_parser = duration)]
    until: Option<u64>,
    /// Print one JSON object per line
    #[arg(long)]
    json: bool,
    /// Print only the events, as a trace in this format
    #[arg(long, value_enum, conflicts_with_all = ["json", "level"])]
    to: Option<To>,
    /// Level of detail: story, protocol or everything (default: story, or everything with --json)
    #[arg(long, value_parser = level)]
    level: Option<Level>,
    /// Print every sentence and every consistency model. Without this flag or --level, similar sentences are folded to fit 100 lines
    #[arg(long)]
    all: bool,
    /// Number of clients (default: the scenario's)
    #[arg(long, value_name = "N", conflicts_with = "link")]
    clients: Option<u16>,
    /// Override a setting, such as `ttl_us=10s`, `pre_vote=false` or `mode=ap`; can be repeated. `second.backoff=4` sets it in a second run beside the first, and `second.system=paxos` gives that run another system
    #[arg(long, value_name = "NAME=VALUE", value_parser = setting, conflicts_with = "link")]
    set: Vec<(String, String)>,
    /// Run the scenario's twin: the same run with the broken rule fixed
    #[arg(long, conflicts_with = "link")]
    twin: bool,
    /// Run the lesson's fix, with its steps
    #[arg(long, conflicts_with_all = ["twin", "link", "set", "clients"])]
    fix: bool,
    /// Perform the actions of the lesson's steps, or a challenge's solution, as `verify` does
    #[arg(long, conflicts_with = "link")]
    steps: bool,
    /// Of two runs, play only this one: first or second
    #[arg(long, value_name = "RUN", value_parser = which, conflicts_with = "link")]
    only: Option<RunSide>,
    /// Run N times with consecutive seeds, print the mean results and outages, and count the runs that violate each property
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=10_000), conflicts_with_all = ["link", "to", "level"])]
    runs: Option<u32>,
    /// With given logs or a given diagram, answer for this server or event
    #[arg(long, value_name = "NAME", conflicts_with_all = ["runs", "to", "challenge"])]
    select: Option<String>,
    /// Also save the run, with its actions, as a scenario file
    #[arg(long, value_name = "FILE", conflicts_with = "runs")]
    save: Option<PathBuf>,
    /// Judge the link as a solution of this challenge, a built-in one or a TOML file. Exits with 0 only if it is solved
    #[arg(long, value_name = "ID_OR_FILE", requires = "link", conflicts_with_all = ["scenario", "until", "to", "level", "save"])]
    challenge: Option<PathBuf>,
    #[command(flatten)]
    lang: Language,
}

impl Arguments {
    /// Opens the plan of a scenario file, which stores no origin.
    fn open(&self, plan: Plan) -> Result<Playback, Failure> {
        self.open_stored(plan, &Origin::default())
    }

    fn open_stored(&self, plan: Plan, origin: &Origin) -> Result<Playback, Failure> {
        let session = session(plan)?;
        let kind = origin.kind(&session.plan(), None);
        Ok(playback::open(session, self.lang.lang, None, kind))
    }

    fn level(&self) -> Level {
        self.level.unwrap_or(if self.json { Level::Everything } else { Level::Story })
    }

    fn folds(&self) -> bool {
        !self.all && self.level.is_none()
    }

    fn performs_steps(&self) -> bool {
        self.steps || self.fix
    }

    fn end_us(&self, scenario: &Compiled) -> u64 {
        self.until.unwrap_or(scenario.lesson.end_us)
    }

    /// Prints a lesson's question and the answer about a starting point. Returns the transcript, unless the output is JSON.
    fn begin(&self, plan: &Plan, lesson: Option<&Compiled>, out: &mut impl Write) -> Result<Option<Transcript>, Failure> {
        if let Some((label, question)) =
            lesson.and_then(|lesson| narration::question(self.lang.lang, lesson)).filter(|_| !self.json)
        {
            write_labeled(label, &question, out)?;
        }
        answer::write(plan, self, out)?;
        Ok((!self.json).then(|| Transcript::new(self.lang.lang, plan, self.folds())))
    }

    /// Opens a link and begins to seek to `--until` or the link's moment. From the start of a lesson file it goes on to the end.
    fn open_link(&self, ReadLink { link, lesson, origin }: &ReadLink) -> Result<Playback, Failure> {
        let lesson = lesson.as_ref();
        let mut playback = self.open_stored(link.plan.clone(), origin)?;
        self.save(&link.plan, lesson.or_else(|| library::find(link.scenario.as_deref()?)), link.cursor.at_us)?;
        if link.scenario.is_none() {
            let idle = notices(&link.plan, Lang::En).into_iter().filter(|row| row.name != Some("behaviour"));
            print_notices(&ScenarioSource::Other, idle.collect());
        }
        if let Some(until_us) = self.until {
            old_version(&link.plan, self.lang.lang).iter().for_each(|notice| warn(&notice.text));
            playback.seek_time(until_us);
            return Ok(playback);
        }
        playback.follow(link);
        if let Some(lesson) = lesson.filter(|lesson| lesson.start_at.us == link.cursor.at_us) {
            playback.work(&mut |_| false);
            playback.seek_time(lesson.plan.end.us);
        }
        Ok(playback)
    }

    /// Writes the file that `--save` names, if any.
    fn save(&self, plan: &Plan, story: Option<&Scenario>, end_us: u64) -> Done {
        let Some(path) = &self.save else { return Ok(()) };
        let text = write::run(plan, story, self.until.unwrap_or(end_us))?;
        Ok(SingleFile::scenario("run", path).write(&text)?)
    }

    /// The scenario as written, if it is a lesson. Overrides change the run, but not what the lesson says.
    fn lesson(&self, story: Option<&Scenario>) -> Option<Compiled> {
        let lesson = super::compile(story.filter(|story| !story.takeaway.is_empty())?).ok()?;
        if self.fix { super::fix_of(lesson).ok() } else { Some(lesson) }
    }

    /// Loads the scenario, and applies the command-line overrides.
    fn load(&self) -> Result<Loaded, Failure> {
        let (mut story, mut applied) = (None, Ok(()));
        let loaded = self.source.load_changed(|text| {
            story = Some(text.clone());
            if !self.set.is_empty() || self.clients.is_some() {
                // They are written for the lesson's own plan.
                (text.fix, text.challenge, text.story, text.switches) = (None, None, None, Vec::new());
            }
            text.plan.cluster.clients = self.clients.unwrap_or(text.plan.cluster.clients);
            applied = overrides::apply(&self.set, text);
        });
        applied?;
        let (mut scenario, origin) = loaded.map_err(|failure| overrides::locate(&self.set, failure))?;
        if self.twin {
            let hint = "remove --twin: it needs a scenario with a broken rule";
            let twin = scenario.lesson.twin.as_ref();
            let twin = twin.ok_or_else(|| Diagnostic::at("twin", "this scenario has no twin", hint))?;
            scenario.plan = twin.plan(&scenario.plan);
        }
        if self.fix {
            scenario = super::fix_of(scenario)?;
            scenario.plan.seed = self.source.seed.unwrap_or(scenario.plan.seed);
        }
        if self.only.is_some_and(|which| !scenario.plan.runs().contains(&which)) {
            return Err(Diagnostic::at("only", "this scenario has no second run", "remove --only").into());
        }
        if !self.performs_steps() && !self.json && self.to.is_none() {
            mention_steps(&scenario);
        }
        Ok(Loaded { scenario, origin, story })
    }

    /// The plan of a single command's run, with the steps' actions if they are asked for. Saves it if that is asked for.
    fn plan(&self, Loaded { scenario, story, .. }: &Loaded) -> Result<Plan, Failure> {
        let mut plan = scenario.plan.clone();
        if self.performs_steps() {
            plan = with_steps(scenario)?;
            let actions: usize = scenario.lesson.steps.iter().map(|step| step.action_count()).sum();
            let done = plan.interventions.len();
            if done < actions {
                warn(format_args!(
                    "notice: only {done} of the lesson's {} became possible in this run",
                    counted(actions, "action")
                ));
            }
        }
        if let Some(which) = self.only {
            plan = netsplit_toolkit::alone(&plan, which);
        }
        self.save(&plan, story.as_ref(), scenario.lesson.end_us)?;
        Ok(plan)
    }

    /// The violations that the scenario asks for, in its twin if that is played.
    fn expected(&self, scenario: &Compiled) -> Expected {
        match &scenario.lesson.twin {
            Some(twin) if self.twin => Expected::of_twin(twin),
            _ => Expected::of(&scenario.lesson),
        }
    }

    /// The same for the plan of a single command's run.
    fn expected_in_plan(&self, scenario: &Compiled) -> Expected {
        let expected = self.expected(scenario);
        self.only.map(|which| expected.alone(which)).unwrap_or(expected)
    }

    /// Names the actions and requests that did nothing. It plays the run again, which by now is known to fit in memory.
    fn print_skipped(&self, Loaded { scenario, origin, .. }: &Loaded) {
        let end_us = self.end_us(scenario);
        let rows = if self.performs_steps() {
            origin.skipped_in_lesson(scenario, end_us)
        } else {
            origin.skipped_in_plan(&scenario.plan, end_us)
        };
        print_notices(origin, if self.fix { at_fix(rows) } else { rows });
    }
}

/// A scenario with the command line's overrides.
struct Loaded {
    scenario: Compiled,
    origin: ScenarioSource,
    /// The scenario as it is written.
    story: Option<Scenario>,
}

/// The first unexpected violation of the runs that were played, if there is one.
type Played = Result<Option<Surprise>, Failure>;

/// The last line: which run it was.
#[derive(Serialize)]
struct Summary<'a> {
    scenario: &'a str,
    system: &'a str,
    behaviour: u32,
    seed: u64,
    events: u64,
    end_us: u64,
    fingerprint: String,
    consistency: Vec<StandingRow>,
    #[serde(skip_serializing_if = "Option::is_none")]
    difference: Option<DifferenceRow>,
}

pub(super) fn run(arguments: &Arguments, out: &mut impl Write) -> Done {
    if let Some(to) = arguments.to {
        return trace(to, arguments, out);
    }
    if let Some(read) = arguments.source.link()? {
        return match &arguments.challenge {
            Some(challenge) => super::challenge::judge(read.link, challenge, arguments.lang.lang, arguments.json, out),
            None => follow(&read, arguments, out),
        };
    }
    let loaded = arguments.load()?;
    let surprise = match arguments.runs {
        Some(count) => run_many(&loaded.scenario, count, arguments, out)?,
        None => run_once(&loaded, arguments, out)?,
    };
    out.flush()?;
    arguments.print_skipped(&loaded);
    surprise::status(surprise)
}

fn run_many(scenario: &Compiled, count: u32, arguments: &Arguments, out: &mut impl Write) -> Played {
    if !scenario.plan.interventions.is_empty() {
        return Err(Diagnostic::at("plan.actions", "recorded actions belong to one seed", "move them to `plan.faults`").into());
    }
    let series = runs::Series {
        count,
        end_us: arguments.end_us(scenario),
        performs_steps: arguments.performs_steps(),
        only: arguments.only,
        expected: arguments.expected(scenario),
        json: arguments.json,
        lang: arguments.lang.lang,
    };
    runs::run(scenario.clone(), &series, out)
}

fn run_once(loaded: &Loaded, arguments: &Arguments, out: &mut impl Write) -> Played {
    let mut scenario = loaded.scenario.clone();
    scenario.plan = arguments.plan(loaded)?;
    let lesson = arguments.lesson(loaded.story.as_ref());
    let end_us = arguments.end_us(&scenario);
    if scenario.plan.second.is_some() || !scenario.plan.interventions.is_empty() || is_recording(&scenario.plan) {
        let mut playback = arguments.open(scenario.plan.clone())?;
        playback.seek_time(end_us);
        report(&mut playback, &scenario.lesson.id, lesson.as_ref(), arguments, out)?;
        return Ok(surprise_in(&playback, &arguments.expected_in_plan(&scenario)));
    }
    play(&scenario, lesson.as_ref(), end_us, arguments, out)
}

/// Plays and prints a plan without user actions, which needs no timeline.
fn play(scenario: &Compiled, lesson: Option<&Compiled>, end_us: u64, arguments: &Arguments, out: &mut impl Write) -> Played {
    let (mut run, lang) = (netsplit_toolkit::open(&scenario.plan)?, arguments.lang.lang);
    let mut teller = Teller::new(lang, &*run, &scenario.plan, end_us);
    let mut transcript = arguments.begin(&scenario.plan, lesson, out)?;
    let mut gauge = Gauge::new();
    while run.next_due_us().is_some_and(|due| due <= end_us) {
        if run.executed().is_multiple_of(64) && gauge.is_low() {
            return Err(too_long(&gauge, run.now_us()));
        }
        teller.step(&mut *run);
        teller.tell(&*run, arguments.level(), transcript.as_mut(), out)?;
    }
    run.advance_to(end_us);
    let status = teller.monitor.status(&*run, RunSide::First, lang);
    let index = |id: EventId| teller.indexes.get(&id).copied();
    let verdicts = Vec::from_iter(run.verdicts().iter().map(|verdict| teller.row_context.verdict(verdict, &index)));
    let summary = summary(scenario, &*run, end_us, lang);
    let surprise = Surprise::find(&arguments.expected_in_plan(scenario), &*run, &scenario.plan, &[RunSide::First]);
    let Some(transcript) = transcript else {
        write_json(&verdicts, status.as_ref(), out)?;
        json_line(out, "summary", &summary)?;
        return Ok(surprise);
    };
    let mut ending = Vec::new();
    write_results(&verdicts, status.as_ref(), &*run, arguments, &mut ending)?;
    write_conclusion(lesson, &scenario.plan, &summary, lang, &mut ending)?;
    transcript.finish(&[&*run], end_us, &ending, out)?;
    Ok(surprise)
}

/// Plays a run up to its end, its moment or `--until`, and writes its events as a trace.
fn trace(to: To, arguments: &Arguments, out: &mut impl Write) -> Done {
    let (recorder, surprise) = match arguments.source.link()? {
        Some(read) => {
            let mut playback = arguments.open_link(&read)?;
            (record(&mut playback)?, surprise_in(&playback, &expected_by_link(&read.link, read.lesson.as_ref())))
        }
        None => {
            let loaded = arguments.load()?;
            let mut playback = arguments.open(arguments.plan(&loaded)?)?;
            playback.seek_time(arguments.end_us(&loaded.scenario));
            let recorder = record(&mut playback)?;
            arguments.print_skipped(&loaded);
            (recorder, surprise_in(&playback, &arguments.expected_in_plan(&loaded.scenario)))
        }
    };
    to.write(&Vec::from_iter(recorder.trace()), out)?;
    out.flush()?;
    surprise::status(surprise)
}

/// The first unexpected violation up to the cursor.
fn surprise_in(playback: &Playback, expected: &Expected) -> Option<Surprise> {
    let session = playback.run().session();
    let plan = session.plan();
    Surprise::find(expected, session.whole(), &plan, plan.runs())
}

/// The violations that a link's lesson asks for, whether the link carries that lesson or names it.
fn expected_by_link(link: &Link, lesson: Option<&Scenario>) -> Expected {
    let written = lesson.or_else(|| library::find(link.scenario.as_deref()?));
    match written.map(super::compile) {
        Some(Ok(scenario)) => Expected::of(&scenario.for_plan(&link.plan).lesson),
        _ => Expected::default(),
    }
}

/// Finishes the seek that is under way, and collects the events as a trace.
pub(super) fn record(playback: &mut Playback) -> Result<Recorder, Failure> {
    finish_seek(playback)?;
    playback.run().provenance().and_then(|found| found.text).into_iter().for_each(warn);
    let mut recorder = Recorder::new(playback);
    let mut gauge = Gauge::new();
    if !recorder.work(playback, &mut || gauge.is_low()) {
        return Err(too_long(&gauge, playback.cursor().at_us));
    }
    Ok(recorder)
}

/// Plays a link's run up to its moment (or `--until`) and checks that it matches the sender's run.
fn follow(read: &ReadLink, arguments: &Arguments, out: &mut impl Write) -> Done {
    let mut playback = arguments.open_link(read)?;
    let link = &read.link;
    let lesson = read.lesson.as_ref();
    let expected = expected_by_link(link, lesson);
    let id = link.scenario.as_deref().or(lesson.map(|lesson| lesson.id.as_str()));
    let lesson = arguments.lesson(lesson.or_else(|| library::find(id?)));
    report(&mut playback, id.unwrap_or_default(), lesson.map(|lesson| lesson.for_plan(&link.plan)).as_ref(), arguments, out)?;
    if link.scenario.is_none() {
        let cursor = playback.cursor();
        let played = Extent { until_us: cursor.at_us, is_end: false, events: cursor.event + 1 };
        print_notices(&ScenarioSource::Other, skipped::in_plan(&link.plan, played, Lang::En));
    }
    let provenance = playback.run().provenance();
    if let Some(keeps) = provenance.as_ref().and_then(|found| found.keeps.as_ref()) {
        warn(keeps);
    }
    match provenance {
        Some(found) if found.differs_by_correction => warn(found.text.unwrap_or_default()),
        Some(found) if found.matches == Some(false) => {
            warn(format_args!("{}\n  expected fingerprint {}", found.text.unwrap_or_default(), found.expected));
            return Err(Failure::Failed);
        }
        _ => {}
    }
    out.flush()?;
    surprise::status(surprise_in(&playback, &expected))
}

/// Finishes the seek that is under way, and prints the run up to the cursor.
fn report(
    playback: &mut Playback,
    scenario: &str,
    lesson: Option<&Compiled>,
    arguments: &Arguments,
    out: &mut impl Write,
) -> Done {
    finish_seek(playback)?;
    let (plan, cursor, lang) = (playback.run().session().plan(), playback.cursor(), arguments.lang.lang);
    let mut transcript = arguments.begin(&plan, lesson, out)?;
    if let Some(transcript) = transcript.as_mut().filter(|_| plan.second.is_some()) {
        transcript.prefixes = RunSide::BOTH.map(|which| playback.run().labels().run_name(which) + ": ");
    }
    if let Some(transcript) = transcript.as_mut().filter(|_| arguments.folds() && !plan.interventions.is_empty()) {
        let mut gauge = Gauge::new();
        transcript.heed(KeyMoment::up_to_cursor(playback.run(), &mut |_| gauge.is_low()).unwrap_or_default());
    }
    write_events(playback, &plan, arguments.level(), transcript.as_mut(), out)?;
    let both = RunPair::of(playback.run()).row();
    let statuses = statuses(playback, &plan, lang)?;
    let summary = Summary {
        scenario,
        system: &plan.system,
        behaviour: playback.run().session().whole().info().behaviour,
        seed: plan.seed,
        events: cursor.event,
        end_us: cursor.at_us,
        fingerprint: playback.run().session().fingerprint().to_string(),
        consistency: standings(playback.run().session().run(), lang),
        difference: both.as_ref().and_then(|both| both.difference.clone()),
    };
    let Some(transcript) = transcript else {
        match &both {
            Some(both) => pair::write_json(playback, both, &statuses, out)?,
            None => write_json(&playback.run().checks().verdicts(), statuses[0].as_ref(), out)?,
        }
        return Ok(json_line(out, "summary", &summary)?);
    };
    let mut ending = Vec::new();
    match &both {
        Some(both) => pair::write_text(playback, both, &statuses, arguments, &mut ending)?,
        None => write_results(
            &playback.run().checks().verdicts(),
            statuses[0].as_ref(),
            playback.run().session().run(),
            arguments,
            &mut ending,
        )?,
    }
    write_conclusion(lesson, &plan, &summary, lang, &mut ending)?;
    Ok(transcript.finish(&parts(playback, &plan), cursor.at_us, &ending, out)?)
}

/// The status of each run at the cursor. Only a playground's timeline records outages, so this plays the plan again.
fn statuses(playback: &Playback, plan: &Plan, lang: Lang) -> Result<Vec<Option<Status>>, Failure> {
    let cursor = playback.cursor();
    let mut player = Player::new(netsplit_toolkit::open(plan)?);
    let mut monitor = Monitor::new(cursor.at_us);
    while player.position() < cursor.event && player.step(&plan.interventions, &mut monitor) != Stepped::Quiet {
        monitor.record(player.run());
    }
    Ok(plan.runs().iter().map(|which| monitor.status(playback.run().session().whole(), *which, lang)).collect())
}

/// Prints the events up to the cursor, as JSON if there is no transcript.
fn write_events(
    playback: &mut Playback,
    plan: &Plan,
    level: Level,
    mut transcript: Option<&mut Transcript>,
    out: &mut impl Write,
) -> Done {
    // The trace has no clocks, so a second session follows the events.
    let has_clocks = parts(playback, plan).into_iter().any(narration::has_clocks);
    let mut follower = has_clocks.then(|| session(plan.clone())).transpose()?;
    for n in 0..playback.cursor().event {
        if let Some(transcript) = transcript.as_deref_mut()
            && needs_no_words(playback, plan, n, transcript, out)?
        {
            continue;
        }
        for row in playback.run_mut().events(n..n + 1).iter().filter(|row| row.level <= level) {
            let Some(transcript) = transcript.as_deref_mut() else {
                json_line(out, "event", row)?;
                continue;
            };
            let sentences = match level {
                Level::Everything => playback.run().event_log().sentences(row.n),
                _ => row.lines(level).into_iter().map(str::to_owned).collect(),
            };
            let after = follower.as_mut().map(|follower| {
                follower.seek(row.n + 1);
                follower.part(row.id.which())
            });
            transcript.results_before(&parts(playback, plan), row.at_us, out)?;
            transcript.event(row, sentences, after, out)?;
        }
    }
    Ok(())
}

/// Lets the transcript count an event whose sentence would be folded away. False if the event must be told.
fn needs_no_words(
    playback: &Playback,
    plan: &Plan,
    n: u64,
    transcript: &mut Transcript,
    out: &mut impl Write,
) -> std::io::Result<bool> {
    let session = playback.run().session();
    let is_difference = session.log().difference().is_some_and(|difference| difference.position == n);
    let Some(event) = session.log().event(n).filter(|_| !is_difference && !transcript.is_key(n)) else { return Ok(false) };
    transcript.only_counts(&parts(playback, plan), &event, &session.log().notes(n), out)
}

fn parts<'a>(playback: &'a Playback, plan: &Plan) -> Vec<&'a dyn Run> {
    plan.runs().iter().map(|which| playback.run().session().part(*which)).collect()
}

fn session(plan: Plan) -> Result<Session, Failure> {
    Ok(Session::open(plan, Default::default(), netsplit_toolkit::open)?)
}

fn write_json(verdicts: &[VerdictRow], status: Option<&Status>, out: &mut impl Write) -> std::io::Result<()> {
    verdicts.iter().try_for_each(|row| json_line(out, "verdict", row))?;
    status.map_or(Ok(()), |status| json_line(out, "service", status))
}

/// The verdicts of one run, its outcome, its outages and its status card.
pub(super) fn write_results(
    verdicts: &[VerdictRow],
    status: Option<&Status>,
    run: &dyn Run,
    arguments: &Arguments,
    out: &mut impl Write,
) -> std::io::Result<()> {
    let lang = arguments.lang.lang;
    verdicts.iter().try_for_each(|row| write_labeled(row.status, &row.text, out))?;
    let lines = if arguments.all { measured::all(run, lang) } else { measured::folded(run, lang) };
    lines.iter().try_for_each(|line| write_labeled("measured", line, out))?;
    narration::details(lang, run).iter().try_for_each(|line| write_labeled("result", line, out))?;
    for row in verdicts.iter().filter(|row| row.status == "violated") {
        write_labeled("result", &words::format(lang, "narration.failed-check", &[("name", &row.name)]), out)?;
    }
    write_labeled("outcome", &narration::outcome(lang, run), out)?;
    let Some(status) = status else { return Ok(()) };
    status.outage_lines(lang).iter().try_for_each(|line| write_labeled("outage", line, out))?;
    write_labeled("status", &status.text(), out)
}

/// The lesson's words, and the two lines that identify the run.
fn write_conclusion(lesson: Option<&Compiled>, plan: &Plan, summary: &Summary<'_>, lang: Lang, out: &mut impl Write) -> Done {
    if let Some(lesson) = lesson {
        let lines = narration::conclusion(lang, lesson, session(plan.clone())?, summary.end_us.min(lesson.lesson.end_us));
        lines.iter().try_for_each(|(label, text)| write_labeled(label, text, out))?;
    }
    writeln!(out, "{} in {}, seed {}", counted(summary.events, "event"), seconds(summary.end_us), summary.seed)?;
    Ok(writeln!(out, "fingerprint {}", summary.fingerprint)?)
}

fn finish_seek(playback: &mut Playback) -> Done {
    let (mut gauge, mut stopped) = (Gauge::new(), false);
    playback.work(&mut |_| {
        stopped = gauge.is_low();
        stopped
    });
    if stopped { Err(too_long(&gauge, playback.cursor().end_us)) } else { Ok(()) }
}

fn too_long(gauge: &Gauge, reached_us: u64) -> Failure {
    let message = format!("the run outgrows the available memory ({}) by {}", memory::size(gauge.initial), seconds(reached_us));
    Diagnostic::at("", message, "stop earlier with --until, use fewer nodes, or allow more memory").into()
}

fn write_labeled(label: &str, text: &str, out: &mut impl Write) -> std::io::Result<()> {
    writeln!(out, "{label:>9}  {text}")
}

/// Every consistency model; none if no operation was judged.
pub(super) fn standings(run: &dyn Run, lang: Lang) -> Vec<StandingRow> {
    let judged = run.consistency().is_some_and(|consistency| !consistency.monitor().operations().is_empty());
    Model::ALL.into_iter().filter(|_| judged).map(|model| HistoryView::of_run(run, model, false, lang).standing()).collect()
}

fn summary<'a>(scenario: &'a Compiled, run: &dyn Run, end_us: u64, lang: Lang) -> Summary<'a> {
    Summary {
        scenario: &scenario.lesson.id,
        system: &scenario.plan.system,
        behaviour: run.info().behaviour,
        seed: scenario.plan.seed,
        events: run.executed(),
        end_us,
        fingerprint: run.run_fingerprint().to_string(),
        consistency: standings(run, lang),
        difference: None,
    }
}

pub(super) fn which(text: &str) -> Result<RunSide, String> {
    match text {
        "first" => Ok(RunSide::First),
        "second" => Ok(RunSide::Second),
        other => Err(format!("unknown run `{other}`: use first or second")),
    }
}

fn level(text: &str) -> Result<Level, String> {
    match text {
        "story" => Ok(Level::Story),
        "protocol" => Ok(Level::Protocol),
        "everything" => Ok(Level::Everything),
        other => Err(format!("unknown level `{other}`: use story, protocol or everything")),
    }
}
