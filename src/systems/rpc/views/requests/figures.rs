//! The state at the cursor: one large figure on a card and, on a wide stage, a count beside each lane.

use super::calls::Episode;
use super::diagram::Layout;
use super::stage::Stage;
use super::tally::{Counts, Tally};
use crate::base::NodeId;
use crate::drawing::figure::Figure;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::scene::{Anchor, Role};
use crate::node::Outcome;
use crate::words;

/// The least and greatest height of the card on a wide stage, pixels.
const CARD: (f64, f64) = (122.0, 180.0);
/// The properties that limit the number of attempts.
const ATTEMPT_LIMITS: [&str; 3] = ["bounded-attempts", "bounded-work", "retry-budget"];

/// A number beside a lane.
struct Count {
    n: usize,
    /// The key of the noun that follows it.
    noun: &'static str,
    remark: String,
    role: Role,
}

impl Count {
    fn new(n: usize, noun: &'static str, remark: String) -> Count {
        Count { n, noun, remark, role: Role::Ink }
    }

    /// Draws the count at a height if there is room, and returns its text.
    fn draw(&self, stage: &mut Stage<'_>, y: f64) -> String {
        let (side, noun) = (stage.columns.side, stage.counted(self.noun, self.n));
        let number = Label::new(self.n.to_string(), 40.0, self.role).bold().within(side.width * 0.45);
        let at = Point::new(side.left, y.max(side.top + 26.0));
        if !stage.columns.is_narrow && stage.sheet.label(&number, &[(at, Anchor::Start)]).is_some() {
            let room = side.width - number.width() - 10.0;
            let noun = Label::new(&noun, 15.0, self.role).bold().within(room);
            let remark = |label: Label| self.remark.split(", ").fold(label, |label, part| label.line(part, 13.0, Role::Muted));
            let (whole, beside) = (remark(noun.clone()), [(at.by(number.width() + 10.0, 0.0), Anchor::Start)]);
            if whole.width() <= room {
                stage.sheet.label(&whole, &beside);
            } else {
                let below = remark(Label::new("", 13.0, Role::Muted));
                stage.sheet.label(&noun, &beside);
                stage.sheet.label(&below, &[(at.by(0.0, (number.height() + below.height()) / 2.0 + 0.5), Anchor::Start)]);
            }
        }
        if self.remark.is_empty() { format!("{} {noun}.", self.n) } else { format!("{} {noun} ({}).", self.n, self.remark) }
    }
}

/// Draws the card and the counts at their heights, and returns their texts.
fn draw(stage: &mut Stage<'_>, figure: &Figure, counts: &[(f64, Count)]) -> String {
    let side = stage.columns.side;
    let card = if stage.columns.is_narrow {
        side
    } else {
        side.split_top(
            side.height - (side.height * if stage.tiers() > 1 { 0.29 } else { 0.34 }).clamp(CARD.0, CARD.1).min(side.height),
        )
        .1
    };
    figure.draw(&mut stage.sheet, card);
    counts.iter().fold(figure.text(), |text, (y, count)| format!("{text} {}", count.draw(stage, *y)))
}

/// The numbers that are not 0, each in its text.
fn listed(stage: &Stage<'_>, parts: &[(&str, usize)]) -> String {
    parts.iter().filter(|(_, n)| *n > 0).map(|(key, n)| stage.counted(key, *n)).collect::<Vec<_>>().join(", ")
}

/// The last tier's queue and dead letters.
fn backlog(stage: &Stage<'_>) -> String {
    let (queued, dead) = stage.input.requests.server.as_ref().map_or((0, 0), |server| (server.waiting.0, server.set_aside.1));
    listed(stage, &[("requests.n.queued", queued), ("requests.n.dead", dead)])
}

/// Draws the figures of a few calls, and returns their texts.
pub(super) fn of_episode(stage: &mut Stage<'_>, layout: &Layout, episode: &Episode) -> String {
    let attempts: Vec<usize> = (0..stage.tiers()).map(|tier| episode.attempts(NodeId(tier), layout.focus)).collect();
    let at_worker = attempts.last().copied().unwrap_or(0);
    let calls = if layout.focus.is_some() { 1 } else { episode.calls.len() };
    let shows_balance = layout.account.is_some() && (!episode.charges.is_empty() || at_worker <= calls);
    let figure = if shows_balance { balance(stage, episode) } else { attempts_figure(stage, at_worker, calls) };
    let client = layout.focus.map_or(layout.nodes.get(usize::from(stage.tiers())), |focus| Some(&layout.calls[focus].1));
    let mut counts: Vec<_> = client.map(|strip| (strip.middle().y, calls_count(stage, layout, episode))).into_iter().collect();
    let hops = (0..).map(NodeId).zip(&layout.hops).zip(&attempts).take(attempts.len() - usize::from(!shows_balance));
    for ((tier, hop), n) in hops {
        let remark = stage.text("requests.to", &[("server", &stage.name(tier))]);
        counts.push((hop.middle().y, Count::new(*n, "requests.noun.attempts", remark)));
    }
    if let Some(strip) = layout.nodes.get(stage.worker().index()).filter(|_| layout.account.is_some()) {
        counts.insert(1.min(counts.len()), (strip.middle().y, charges_count(stage, episode)));
    }
    if stage.columns.is_narrow && layout.focus.is_some() {
        for (hop, n) in layout.hops.iter().zip(&attempts) {
            let at = Point::new(hop.right() + 3.0, hop.middle().y);
            stage
                .sheet
                .label(&Label::new(n.to_string(), (hop.height * 0.8).floor().min(17.0), Role::Ink).bold(), &[(at, Anchor::End)]);
        }
    }
    draw(stage, &figure, &counts)
}

fn calls_count(stage: &Stage<'_>, layout: &Layout, episode: &Episode) -> Count {
    let calls = episode.calls.iter().enumerate().filter(|(call, _)| layout.is_counted(*call));
    let ends: Vec<_> = calls.map(|(_, call)| call.end.as_ref().map(|(_, outcome)| outcome)).collect();
    let count = |is_it: fn(&&Option<&Outcome<_>>) -> bool| ends.iter().filter(is_it).count();
    let open = if ends.is_empty() { stage.open_calls() } else { count(|end| end.is_none()) };
    let parts = [
        ("requests.n.acknowledged", count(|end| matches!(end, Some(Outcome::Ok(_))))),
        ("requests.n.failed", count(|end| matches!(end, Some(Outcome::Fail)))),
        ("requests.n.unknown", count(|end| matches!(end, Some(Outcome::Unknown)))),
        ("requests.n.open", open),
    ];
    Count::new(ends.len().max(open), "requests.noun.calls", listed(stage, &parts))
}

fn charges_count(stage: &Stage<'_>, episode: &Episode) -> Count {
    let n = episode.charges.iter().filter(|charge| charge.lost_us.is_none()).count();
    let count = Count::new(n, "requests.noun.charges", backlog(stage));
    match episode.repeated_charges().map(|charge| charge.times).max() {
        Some(times) if times == n => Count { remark: stage.word("requests.same-call").to_owned(), role: Role::Violated, ..count },
        Some(_) => Count { role: Role::Violated, ..count },
        None => count,
    }
}

fn balance(stage: &Stage<'_>, episode: &Episode) -> Figure {
    let (account, balance) = episode.account.unwrap_or_default();
    let title = stage.text("requests.balance", &[("account", &words::key_name(account.into()))]);
    let figure = Figure { title, value: balance.to_string(), ..Figure::default() };
    let Some(times) = episode.repeated_charges().map(|charge| charge.times).max() else {
        let is_retried = episode.calls.len() == 1 && episode.attempts(NodeId(0), None) > 1;
        let is_once = is_retried && episode.account_charges().filter(|charge| charge.lost_us.is_none()).count() == 1;
        let finding = if is_once { stage.word("requests.charged.once").to_owned() } else { String::new() };
        return Figure { finding, remark: backlog(stage), ..figure };
    };
    let surplus: u64 = episode.repeated_charges().map(|charge| charge.after - charge.before).sum();
    Figure {
        finding: if times == 2 {
            stage.word("requests.charged.twice").to_owned()
        } else {
            stage.counted("requests.charged.times", times)
        },
        remark: stage.counted("requests.should-be", balance.saturating_sub(surplus)),
        is_violated: true,
        ..figure
    }
}

fn attempts_figure(stage: &Stage<'_>, attempts: usize, calls: usize) -> Figure {
    Figure {
        title: stage.word("requests.attempts").to_owned(),
        value: attempts.to_string(),
        finding: if calls > 0 {
            stage.text("requests.for-calls", &[("server", &stage.name(stage.worker())), ("n", &calls.to_string())])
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
    let outcomes =
        listed(stage, &[("requests.n.succeeded", succeeded), ("requests.n.failed", failed), ("requests.n.open", open)]);
    let mut counts = vec![(lanes[0].middle().y, Count::new(calls, "requests.noun.calls", outcomes))];
    let mut at_worker = Counts::default();
    for (tier, lane) in (0..).map(NodeId).zip(&lanes[1..]) {
        at_worker = Counts::of(tally.attempts.iter().filter(|attempt| attempt.tier == tier));
        let remark = listed(stage, &[("requests.n.rejected", at_worker.rejected), ("requests.n.lost", at_worker.lost)]);
        counts.push((lane.top + (lane.height / 2.0).min(70.0), Count::new(at_worker.all(), "requests.noun.attempts", remark)));
    }
    let figure = if calls == 0 || ATTEMPT_LIMITS.iter().any(|property| stage.is_violated(property)) {
        attempts_figure(stage, at_worker.all(), calls)
    } else {
        let (title, value) =
            if failed > 0 { ("requests.failed-calls", failed) } else { ("requests.successful-calls", succeeded) };
        Figure {
            title: stage.word(title).to_owned(),
            value: value.to_string(),
            finding: stage.counted("requests.of-calls", calls),
            remark: stage.counted("requests.after-attempts", at_worker.all()),
            is_violated: failed > 0 && !stage.circumstances.violations.is_empty(),
            ..Figure::default()
        }
    };
    draw(stage, &figure, &counts)
}
