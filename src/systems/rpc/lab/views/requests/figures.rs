//! The state at the cursor: one large figure on a card and, on a wide stage, a count beside each lane.

use super::calls::{Call, Episode};
use super::diagram::Layout;
use super::stage::Stage;
use super::tally::{Counts, Tally};
use crate::lab::checks::property;
use netsplit_base::NodeId;
use netsplit_drawing::figure::Figure;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_node::Outcome;
use netsplit_words as words;

/// The least and greatest height of the card on a wide stage, pixels.
const CARD: (f64, f64) = (122.0, 180.0);
/// Below this height of the lanes, the card takes the place of the counts beside a chain of tiers, pixels.
const LOW: f64 = 330.0;
/// The number of calls that must succeed in a row before earlier failures count as past.
const RECOVERY_CALLS: usize = 20;
/// The properties that limit the number of attempts.
const ATTEMPT_LIMITS: [&str; 3] = [property::BoundedAttempts, property::BoundedWork, property::RetryBudget];

/// A number beside a lane.
struct Count {
    n: usize,
    /// The key of the noun that follows it.
    noun: &'static str,
    /// The lines below the noun.
    remarks: Vec<String>,
    role: Role,
}

impl Count {
    fn new(n: usize, noun: &'static str, remarks: Vec<String>) -> Count {
        Count { n, noun, remarks, role: Role::Ink }
    }

    /// Draws the count at a height if there is room, and returns its text.
    fn draw(&self, stage: &mut Stage<'_>, y: f64) -> String {
        let (side, noun) = (stage.columns.side, stage.counted(self.noun, self.n));
        let size = stage.number_size((side.height / 10.0).floor().min(40.0));
        let number = Label::new(self.n.to_string(), size, self.role).bold().within(side.width * 0.35);
        let row = Area { top: y.max(side.top + 26.0) - 45.0, height: 90.0, ..side };
        let place = [(Point::new(side.left, row.middle().y), Anchor::Start)];
        let is_shown = !stage.columns.is_narrow && (self.n > 0 || !stage.input.options.is_short());
        if is_shown && stage.sheet.is_free(Area { width: side.width, ..number.area(place[0].0, Anchor::Start) }) {
            stage.sheet.label(&number, &place);
            let noun = Label::new(&noun, 15.0, self.role).bold();
            stage.sheet.caption(row.split_left(number.width() + 8.0).1, noun, &self.remarks.join("\n"));
        }
        if self.remarks.is_empty() {
            format!("{} {noun}.", self.n)
        } else {
            format!("{} {noun} ({}).", self.n, self.remarks.join(", "))
        }
    }
}

/// Draws the card and the counts at their heights, and returns their texts.
fn draw(stage: &mut Stage<'_>, figure: &Figure, counts: &[(f64, Count)]) -> String {
    let side = stage.columns.side;
    let height = (side.height * if stage.tiers() > 1 { 0.29 } else { 0.36 }).clamp(CARD.0, CARD.1).min(side.height);
    figure.draw(&mut stage.sheet, side.split_top(side.height - height).1);
    counts.iter().fold(figure.text(), |text, (y, count)| format!("{text} {}", count.draw(stage, *y)))
}

/// The numbers that are not 0, each in its text.
fn listed(stage: &Stage<'_>, parts: &[(&str, usize)]) -> Vec<String> {
    parts.iter().filter(|(_, n)| *n > 0).map(|(key, n)| stage.counted(key, *n)).collect()
}

/// The last tier's queue and dead letters.
fn backlog(stage: &Stage<'_>) -> Vec<String> {
    let (queued, dead) = stage.input.requests.server.as_ref().map_or((0, 0), |server| (server.waiting.0, server.set_aside.1));
    listed(stage, &[("n.queued", queued), ("n.dead", dead)])
}

/// Draws the figures of a few calls, and returns their texts.
pub(super) fn of_episode(stage: &mut Stage<'_>, layout: &Layout, episode: &Episode) -> String {
    let attempts: Vec<usize> = (0..stage.tiers()).map(|tier| episode.attempts(NodeId(tier), layout.focus)).collect();
    let at_worker = attempts.last().copied().unwrap_or(0);
    let calls = if layout.focus.is_some() { 1 } else { episode.calls.len() };
    let shows_balance = layout.account.is_some() && (!episode.charges.is_empty() || at_worker <= calls);
    let figure = match attempts_figure(stage, at_worker, calls) {
        _ if shows_balance => balance(stage, episode),
        sent => late_replies(stage, episode, at_worker).filter(|_| !sent.is_violated).unwrap_or(sent),
    };
    let figure = client_result(stage, episode, &figure).unwrap_or(figure);
    let client = layout.focus.map_or(layout.nodes.get(usize::from(stage.tiers())), |focus| Some(&layout.calls[focus].strip));
    let mut counts: Vec<_> = client.map(|strip| (strip.middle().y, calls_count(stage, layout, episode))).into_iter().collect();
    let hops = (0..).map(NodeId).zip(&layout.hops).zip(&attempts).take(attempts.len() - usize::from(!shows_balance));
    for ((tier, hop), n) in hops {
        let remark = stage.say("to", &[("server", &stage.name(tier))]);
        counts.push((hop.middle().y, Count::new(*n, "noun.attempts", vec![remark])));
    }
    if let Some(strip) = layout.nodes.get(stage.worker().index()).filter(|_| layout.account.is_some()) {
        counts.insert(1.min(counts.len()), (strip.middle().y, charges_count(stage, episode)));
    }
    // A count falls when a call leaves the picture, so it must not pass for a total.
    if episode.omits_calls && layout.focus.is_none() {
        let window = stage.say("since", &[("time", &stage.duration(episode.from_us))]);
        for (_, count) in &mut counts {
            count.remarks.insert(0, window.clone());
        }
    }
    if (stage.columns.is_narrow || stage.columns.plot.height < LOW) && layout.focus.is_some() {
        for (hop, n) in layout.hops.iter().zip(&attempts) {
            let label = Label::new(n.to_string(), (hop.height * 0.8).floor().min(17.0), Role::Ink).bold();
            stage.sheet.label(&label, &[(Point::new(hop.right() + 3.0, hop.middle().y), Anchor::End)]);
        }
    }
    draw(stage, &figure, &counts)
}

/// What a playground's client gets: the latest call, unless another client's is harmed. A violation keeps the `usual` card, and so
/// does a chain of tiers.
fn client_result(stage: &Stage<'_>, episode: &Episode, usual: &Figure) -> Option<Figure> {
    if !stage.circumstances.is_playground || usual.is_violated || stage.tiers() > 1 {
        return None;
    }
    let mut shown = episode.calls.last()?;
    for (index, call) in episode.calls.iter().enumerate() {
        let is_latest = episode.calls[index + 1..].iter().all(|later| later.client != call.client);
        if is_latest && call.is_harmed() {
            shown = call;
        }
    }
    let key = match shown.end {
        Some((_, Outcome::Ok(_))) => "gets.done",
        Some((_, Outcome::Fail)) => "failed-calls",
        _ if shown.is_harmed() => "gets.nothing",
        _ => "gets.waiting",
    };
    Some(Figure {
        title: words::render::capital(stage.name(shown.client)),
        value: stage.word(key),
        finding: format!("{}: {}", usual.title, usual.value),
        remark: usual.finding.clone(),
        is_harm: shown.is_harmed(),
        ..Figure::default()
    })
}

fn calls_count(stage: &Stage<'_>, layout: &Layout, episode: &Episode) -> Count {
    let calls = episode.calls.iter().enumerate().filter(|(call, _)| layout.is_counted(*call));
    let ends: Vec<_> = calls.map(|(_, call)| call.end.as_ref().map(|(_, outcome)| outcome)).collect();
    let count = |is_it: fn(&&Option<&Outcome<_>>) -> bool| ends.iter().filter(is_it).count();
    let open = if ends.is_empty() { stage.open_calls() } else { count(|end| end.is_none()) };
    let parts = [
        ("n.acknowledged", count(|end| matches!(end, Some(Outcome::Ok(_))))),
        ("n.failed", count(|end| matches!(end, Some(Outcome::Fail)))),
        ("n.unknown", count(|end| matches!(end, Some(Outcome::Unknown)))),
        ("n.open", open),
    ];
    Count::new(ends.len().max(open), "noun.calls", listed(stage, &parts))
}

fn charges_count(stage: &Stage<'_>, episode: &Episode) -> Count {
    let n = episode.charges.iter().filter(|charge| charge.lost_us.is_none()).count();
    let count = Count::new(n, "noun.charges", backlog(stage));
    match episode.repeated_charges().map(|charge| charge.times).max() {
        Some(times) if times == n => Count { remarks: vec![stage.word("same-call")], role: Role::Violated, ..count },
        Some(_) => Count { role: Role::Violated, ..count },
        None => count,
    }
}

fn balance(stage: &Stage<'_>, episode: &Episode) -> Figure {
    let (account, balance) = episode.account.unwrap_or_default();
    let title = stage.say("balance", &[("account", &words::key_name(account.into()))]);
    let figure = Figure { title, value: balance.to_string(), ..Figure::default() };
    let Some(times) = episode.repeated_charges().map(|charge| charge.times).max() else {
        let is_retried = episode.calls.len() == 1 && episode.attempts(NodeId(0), None) > 1;
        let is_once = is_retried && episode.account_charges().filter(|charge| charge.lost_us.is_none()).count() == 1;
        let finding = if is_once { stage.counted("charged", 1) } else { String::new() };
        return Figure { finding, remark: backlog(stage).join(", "), ..figure };
    };
    let surplus: u64 = episode.repeated_charges().map(|charge| charge.after - charge.before).sum();
    Figure {
        finding: stage.counted("charged", times),
        remark: stage.counted("should-be", balance.saturating_sub(surplus)),
        is_violated: true,
        ..figure
    }
}

fn attempts_figure(stage: &Stage<'_>, attempts: usize, calls: usize) -> Figure {
    Figure {
        title: stage.word("attempts"),
        value: attempts.to_string(),
        finding: if calls > 0 {
            stage.say("for-calls", &[("server", &stage.name(stage.worker())), ("n", &calls.to_string())])
        } else {
            String::new()
        },
        is_violated: ATTEMPT_LIMITS.iter().any(|property| stage.is_violated(property)),
        ..Figure::default()
    }
}

/// Draws the figures of many calls beside the clients' lane and those of the tiers, and returns their texts.
pub(super) fn of_tally(stage: &mut Stage<'_>, lanes: &[Area], tally: &Tally) -> String {
    let succeeded = tally.ends.iter().filter(|(_, is_ok)| *is_ok).count();
    let (failed, open) = (tally.ends.len() - succeeded, stage.open_calls());
    let calls = succeeded + failed + open;
    let outcomes = listed(stage, &[("n.succeeded", succeeded), ("n.failed", failed), ("n.open", open)]);
    let mut counts = vec![(lanes[0].middle().y, Count::new(calls, "noun.calls", outcomes))];
    let mut at_worker = Counts::default();
    for (tier, lane) in (0..).map(NodeId).zip(&lanes[1..]) {
        at_worker = Counts::of(tally.attempts.iter().filter(|attempt| attempt.tier == tier));
        let remark = listed(stage, &[("n.rejected", at_worker.rejected), ("n.lost", at_worker.lost)]);
        counts.push((lane.top + (lane.height / 2.0).min(70.0), Count::new(at_worker.all(), "noun.attempts", remark)));
    }
    let attempts = attempts_figure(stage, at_worker.all(), calls);
    let figure = if calls == 0 || attempts.is_violated {
        attempts
    } else {
        recovery(stage, tally, at_worker.all()).unwrap_or_else(|| failures(stage, tally, calls, at_worker.all()))
    };
    draw(stage, &figure, &counts)
}

/// The attempts at the last tier, with its name.
fn attempts_text(stage: &Stage<'_>, n: usize) -> String {
    stage.say("after-attempts", &[("n", &n.to_string()), ("server", &stage.name(stage.worker()))])
}

/// The calls that have succeeded since the last failure, if they are so many that a playground's outage is over.
fn recovery(stage: &Stage<'_>, tally: &Tally, attempts: usize) -> Option<Figure> {
    let in_a_row = tally.ends.iter().position(|(_, is_ok)| !is_ok)?;
    if !stage.circumstances.is_playground || in_a_row < RECOVERY_CALLS {
        return None;
    }
    Some(Figure {
        title: stage.word("in-a-row"),
        value: in_a_row.to_string(),
        finding: stage.counted("failed-before", tally.failed_at.len()),
        remark: attempts_text(stage, attempts),
        ..Figure::default()
    })
}

/// The failed calls. Two clients are compared with each other.
fn failures(stage: &Stage<'_>, tally: &Tally, calls: usize, attempts: usize) -> Figure {
    let (cluster, failed) = (stage.input.names.cluster, &tally.failed_at);
    let share = |client| format!("{}:\u{a0}{}", stage.name(client), failed.iter().filter(|at| **at == client).count());
    let shares = || words::render::capital([0, 1].map(|n| share(NodeId(cluster.servers + n))).join(", "));
    Figure {
        title: stage.word("failed-calls"),
        value: failed.len().to_string(),
        finding: if cluster.clients == 2 && !failed.is_empty() { shares() } else { stage.counted("of-calls", calls) },
        remark: attempts_text(stage, attempts),
        is_harm: !failed.is_empty() && stage.circumstances.is_playground,
        is_violated: !failed.is_empty() && !stage.circumstances.violations.is_empty(),
        ..Figure::default()
    }
}

/// The replies that came too late, once one of several clients of a single server has timed out.
fn late_replies(stage: &Stage<'_>, episode: &Episode, attempts: usize) -> Option<Figure> {
    let has_timeout = episode.calls.iter().any(Call::has_timeout);
    (has_timeout && stage.tiers() == 1 && stage.input.names.cluster.clients > 1).then(|| Figure {
        title: stage.word("late-replies"),
        value: episode.late_replies.to_string(),
        finding: attempts_text(stage, attempts),
        remark: backlog(stage).join(", "),
        ..Figure::default()
    })
}
