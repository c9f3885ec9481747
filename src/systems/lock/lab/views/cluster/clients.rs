//! A client: what it does, and the nodes and the fencing token that back it, or else its last write. A holder is solid, with a padlock.

use super::Picture;
use super::facts::{Claim, Client, Stage, Support};
use super::layout::CAPTION;
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::keys;
use netsplit_drawing::emblem::Emblem;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::node::{padlock_badge, person};
use netsplit_drawing::scene::{Anchor, Dash, Role, Text};
use netsplit_drawing::sheet::Sheet;
use netsplit_drawing::text::joined;
use netsplit_toolkit::diagram::{Body, name_detail};

/// The heights from which a box has two lines of text, and three.
const TWO_LINES: f64 = 32.0;
const THREE_LINES: f64 = 47.0;
/// What a client gets is the largest text. It takes a shorter wording before its font gets smaller than this.
const OUTCOME_SIZE_MIN: f64 = 16.0;

pub(super) fn draw(sheet: &mut Sheet, picture: &Picture<'_>, client: &Client, body: &Body) {
    let claim = main_claim(picture, client);
    let hue = picture.hue(client.id);
    let shape = body.shape(0.0);
    let (shape, ink) = match claim {
        _ if client.is_down => (shape.outlined(Role::Line, 1.5), Role::Muted),
        Some(claim) if claim.is_held() => (shape.filled(hue), Role::OnEpoch),
        Some(Claim { stage: Stage::Expired | Stage::WorksOn, .. }) => (shape.stroked(hue, 2.0, Dash::Dashed), Role::Ink),
        _ => (shape.outlined(hue, 2.0), Role::Ink),
    };
    sheet.push(shape);
    if picture.facts.is_in_conflict(client.id) {
        sheet.push(body.shape(3.5).outlined(Role::Violated, 3.5));
        sheet.violation_sign(Point::new(body.area.left - 7.0, body.area.middle().y));
    }
    let holds = !client.is_down && claim.is_some_and(Claim::is_held);
    if let Some(area) = body.attachment {
        sheet.scene().shapes.extend(person(body.placement(), if ink == Role::Ink { hue } else { ink }));
        if holds {
            sheet.scene().shapes.extend(padlock_badge(body.placement(), hue));
        }
        return draw_caption(sheet, picture, client, body, area);
    }
    let lines = lines(picture, client, body.area, ink);
    let mut rest = body.area.split_top((body.area.height - lines.iter().map(Label::height).sum::<f64>()) / 2.0).1;
    let mut emblem = Some(if holds { Emblem::Padlock } else { Emblem::Person });
    for line in &lines {
        let (row, below) = rest.split_top(line.height());
        sheet.write_name(line, emblem.take(), row.inset(4.0), ink);
        rest = below;
    }
}

pub(super) fn describe(picture: &Picture<'_>, client: &Client) -> String {
    let mut parts = Vec::new();
    for claim in &client.claims {
        let [support, _] = support(picture, claim);
        parts.push(joined([named_activity(picture, claim), support, token(picture, claim)], ", "));
    }
    parts.extend(harm(picture, client).map(|key| picture.word(key)));
    if client.claims.is_empty() {
        parts.extend(past(picture, client).into_iter().next());
    }
    parts.join("; ")
}

/// A claim in conflict comes first, then that on the callout's lock, then the most important one.
fn main_claim<'a>(picture: &Picture<'_>, client: &'a Client) -> Option<&'a Claim> {
    let subject = picture.facts.incident.as_ref().map(|incident| incident.key());
    client.claims.iter().min_by_key(|claim| (!picture.facts.is_conflicting(claim), Some(claim.key) != subject))
}

/// The lines in a client's box, from the top.
fn lines(picture: &Picture<'_>, client: &Client, area: Area, ink: Role) -> Vec<Label> {
    let width = area.width - 8.0;
    let line = |wordings: &[String]| Label::first_within(wordings.iter().map(|text| Label::new(text, 12.0, ink)), width);
    let [name, short_name] = picture.titles(client.id);
    if area.height < TWO_LINES {
        let brief = activity(picture, client).pop().unwrap_or_default();
        return vec![line(&[format!("{name} {brief}"), format!("{short_name} {brief}"), short_name])];
    }
    let outcome = outcome(picture, client, (area.height * 0.29).floor(), ink, width);
    let mut lines = vec![line(&[name, short_name]), outcome];
    let details = details(picture, client);
    if area.height >= THREE_LINES && !details.is_empty() {
        lines.push(line(&details));
    }
    lines
}

/// What a client gets, in a large font. A walkthrough's text quotes the long wording.
fn outcome(picture: &Picture<'_>, client: &Client, size: f64, ink: Role, width: f64) -> Label {
    let mut wordings = activity(picture, client);
    let least_size = size.min(OUTCOME_SIZE_MIN) * Text::BOLD;
    while !picture.is_narrated && wordings.len() > 1 && Text::width_of(&wordings[0], least_size) > width {
        wordings.remove(0);
    }
    let role = if harm(picture, client).is_some() && ink == Role::Ink { Role::Violated } else { ink };
    Label::first_within(wordings.into_iter().map(|text| Label::new(text, size, role).bold()), width)
}

/// The wordings of a client's third line, longest first.
fn details(picture: &Picture<'_>, client: &Client) -> Vec<String> {
    match main_claim(picture, client) {
        Some(claim) => backing(picture, claim).into(),
        None => past(picture, client),
    }
}

/// The wordings of what a client without a claim has left behind: keys that must expire, or its last write.
fn past(picture: &Picture<'_>, client: &Client) -> Vec<String> {
    if let Some(left_us) = client.left_at_crash_us {
        let time = picture.duration(left_us);
        return ["left-at-crash", "left-at-crash.short"].map(|key| picture.say(key, &[("time", &time)])).into();
    }
    let Some((write, is_accepted)) = client.last_write else { return Vec::new() };
    let value = format!("{} = {}", keys::name(write.key), write.value);
    let text = picture.say(if is_accepted { "wrote" } else { "sent" }, &[("write", &value)]);
    let token = if write.fence > 0 { picture.numbered("token", write.fence) } else { String::new() };
    vec![joined([&text, &token], ", "), text]
}

/// The wordings of a claim's majority and token, longest first.
fn backing(picture: &Picture<'_>, claim: &Claim) -> [String; 3] {
    let [long, short] = support(picture, claim);
    let token = token(picture, claim);
    [joined([&long, &token], ", "), joined([&short, &token], ", "), token]
}

/// Writes a round client's name next to it, and further out what it does and what backs it.
fn draw_caption(sheet: &mut Sheet, picture: &Picture<'_>, client: &Client, body: &Body, area: Area) {
    let hue = if client.is_down { Role::Muted } else { picture.hue(client.id) };
    let size = if area.height > CAPTION && !picture.is_narrow() { 13.0 } else { 12.0 };
    let outcome_size = if area.height > CAPTION { 22.0 } else { 17.0 };
    let claim = main_claim(picture, client);
    let mut name = picture.title(client.id);
    if picture.view_input.run.status(client.id) == Some(NodeStatus::Paused) && !picture.is_narrow() {
        name = picture.say("paused", &[("client", &name)]);
    }
    let name = Label::new(name, size, hue).bold().within(area.width);
    let outcome = outcome(picture, client, outcome_size, Role::Ink, area.width);
    let details = details(picture, client).into_iter().map(|text| Label::new(text, size, hue));
    let lines = [name, outcome, Label::first_within(details, area.width)];
    let (mut edge, way) = if area.top < body.area.top { (area.bottom(), -1.0) } else { (area.top, 1.0) };
    let mut last = area;
    for line in &lines {
        let middle = Point::new(area.middle().x, edge + way * line.height() / 2.0);
        sheet.write_rimmed(line, middle);
        edge += way * line.height();
        last = line.area(middle, Anchor::Middle);
    }
    if let Some([text, _]) = claim.map(|claim| support(picture, claim)).filter(|[text, _]| !text.is_empty()) {
        name_detail(sheet, picture.view_input.options, last, "support", client.id.index(), &text);
    }
}

/// The key of the words for what a partition takes from a client. A holder in conflict must still say that it holds the lock.
fn harm(picture: &Picture<'_>, client: &Client) -> Option<&'static str> {
    if client.is_locked_out {
        return Some("locked-out");
    }
    let is_sole_holder = client.claims.iter().any(Claim::is_held) && !picture.facts.is_in_conflict(client.id);
    (is_sole_holder && client.lacks_storage).then_some("cannot-write")
}

/// The wordings of what a client does, longest first.
fn activity(picture: &Picture<'_>, client: &Client) -> Vec<String> {
    if let Some(key) = harm(picture, client) {
        return vec![picture.word(key), picture.word("cut-off")];
    }
    let Some(claim) = main_claim(picture, client) else {
        return vec![picture.word(if client.is_down { "down" } else { "idle" })];
    };
    let stage = stage_key(picture, claim);
    let short = picture.word(&format!("{stage}.short"));
    if picture.facts.keys.len() == 1 {
        return vec![picture.word(stage), short];
    }
    let all = joined(client.claims.iter().map(|claim| named_activity(picture, claim)), ", ");
    vec![all, named_activity(picture, claim), short]
}

fn named_activity(picture: &Picture<'_>, claim: &Claim) -> String {
    picture.say(&format!("{}.named", stage_key(picture, claim)), &[("key", &keys::name(claim.key))])
}

fn stage_key(picture: &Picture<'_>, claim: &Claim) -> &'static str {
    match claim.stage {
        Stage::Holds if picture.facts.permits > 1 => "permit",
        Stage::Holds => "holds",
        Stage::Shares => "shares",
        Stage::Expired => "expired",
        Stage::WorksOn => "works-on",
        Stage::GetsToken => "gets-token",
        Stage::Asks => "asks",
        Stage::Waits => "waits",
        Stage::BacksOff => "backs-off",
        Stage::Releases => "releases",
    }
}

/// The long and the short wording of a claim's keys or place. Both are empty once its turn in the queue has come.
fn support(picture: &Picture<'_>, claim: &Claim) -> [String; 2] {
    let all = picture.facts.nodes.len();
    let (wordings, n) = match claim.support {
        Support::Remains(n) => (["remains", "remains.short"], n),
        Support::Grants(n) => (["grants", "grants.short"], n),
        Support::Keys(n) => (["keys", "keys.short"], n),
        Support::Place(_) if claim.is_held() || claim.stage == Stage::Releases => return Default::default(),
        Support::Place(n) => (["place", "place.short"], n),
        Support::NotQueued => (["not-queued", "not-queued.short"], 0),
    };
    wordings.map(|key| picture.say(key, &[("n", &n.to_string()), ("all", &all.to_string())]))
}

/// Empty if the claim has no token.
fn token(picture: &Picture<'_>, claim: &Claim) -> String {
    claim.token.map(|token| picture.numbered("token", token)).unwrap_or_default()
}
