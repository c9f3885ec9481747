//! The contents of the cards beside nodes.

use super::{Frame, TRAFFIC, says};
use crate::conditions;
use crate::traffic::{PLACES, Rate, RegionTraffic, UsersTraffic};
use netsplit_base::NodeId;
use netsplit_drawing::card::Card;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Role, Text};
use netsplit_drawing::selectable::Selectable;
use netsplit_words::{self as words, render};

/// With more regions than this, a card says less, and stands right beside its region or is left out.
pub(super) const FEW_REGIONS: usize = 8;
/// The font size of a region that is pointed at on a large stage.
const POINTED_FONT: f64 = 17.0;
/// The lines of a card have a font this much smaller than its title's.
const LINES_FONT_STEP: f64 = 4.0;
/// A card mentions the earlier rate if the rate has changed by more than one part in this many.
const NOTABLE_CHANGE_PARTS: u32 = 8;

/// The card of any node that is pointed at.
pub(super) fn pointed_card(frame: &Frame<'_>, node: NodeId) -> Card {
    let input = frame.input;
    let traffic = input.traffic;
    if let Some(region) = traffic.regions.iter().find(|region| region.node == node) {
        return region_card(frame, region, if frame.stage.is_large() { POINTED_FONT } else { Text::LEAST });
    }
    if let Some(users) = traffic.users.iter().find(|users| users.node == node) {
        return users_card(frame, users);
    }
    let status = if frame.runs(node) { "" } else { words::status(input.lang(), frame.status(node)) };
    match traffic.checkers.iter().position(|checker| checker.node == node) {
        Some(index) => plain_card(input.name(node), status, vec![conditions::vote(input.lang(), traffic, index)]),
        None => plain_card(says::service_in_short(input, node), status, Vec::new()),
    }
}

/// A region's name with its request rate, and details below. If it does not run, the card gives its status.
pub(super) fn region_card(frame: &Frame<'_>, region: &RegionTraffic, font_size: f64) -> Card {
    let input = frame.input;
    let runs = frame.runs(region.node);
    let fill = Fill::Hollow(rim_color(frame, region));
    let title = Label::new(input.name(region.node), font_size, Role::Ink);
    let value = if runs {
        Label::new(
            counted(frame, "rate", region.rate.requests),
            font_size,
            if region.is_harmful() { Role::Violated } else { TRAFFIC },
        )
    } else {
        Label::new(words::status(input.lang(), frame.status(region.node)), font_size, Role::Ink)
    };

    let line_size = (font_size - LINES_FONT_STEP).max(Text::LEAST);
    let mut lines = Vec::new();
    for route in frame.headline.routes.iter().filter(|route| route.region == region.node) {
        lines.push(Label::new(route.text(input), line_size, Role::Ink).bold());
    }
    for line in region_lines(frame, region) {
        lines.push(Label::new(line, line_size, Role::Ink));
    }
    Card { fill, title: title.bold(), value: value.bold(), lines }
}

/// The wordings for a region without trouble, longest first: its name and its load, which need no card.
pub(super) fn region_labels(frame: &Frame<'_>, region: &RegionTraffic, font_size: f64) -> Vec<Label> {
    let name = Label::new(frame.input.name(region.node), font_size, Role::Ink).bold();
    let load = counted(frame, "load", region.load_percent());
    let mut labels = Vec::new();
    if frame.stage.is_large() {
        let rate = counted(frame, "rate", region.rate.requests);
        labels.push(name.clone().line(format!("{rate}, {load}"), Text::LEAST, Role::Muted));
    }
    if frame.input.traffic.regions.len() <= FEW_REGIONS {
        labels.push(name.clone().line(load, Text::LEAST, Role::Muted));
    }
    labels.push(name);
    labels
}

/// The color of a region's card border. Harm to users stands out most, then other trouble, then the region that the headline is about.
fn rim_color(frame: &Frame<'_>, region: &RegionTraffic) -> Role {
    if region.is_harmful() {
        Role::Violated
    } else if frame.is_troubled(region) {
        Role::Ink
    } else if frame.is_subject(region) {
        TRAFFIC
    } else {
        Role::Line
    }
}

/// The lines below a region's name: its state, errors, earlier rate, load, share, place code and health votes. Signs of
/// trouble are always listed, and most others only with room or under the pointer. The cause of trouble comes first, because a
/// small card loses the last lines.
fn region_lines(frame: &Frame<'_>, region: &RegionTraffic) -> Vec<String> {
    let input = frame.input;
    let Rate { requests, errors } = region.rate;
    let has_room = !frame.stage.is_narrow() && input.traffic.regions.len() <= FEW_REGIONS;
    let is_pointed = frame.points_at(Selectable::Node(region.node));
    let shows_all = is_pointed || (has_room && !input.options.is_short());

    let mut lines = Vec::from_iter(state_line(frame, region, has_room));
    if errors > 0 {
        lines.push(counted(frame, "errors", errors));
    } else if has_room
        && let Some(before) = requests_before(frame, region)
        && before.abs_diff(requests) > before / NOTABLE_CHANGE_PARTS
    {
        lines.push(counted(frame, "was", before));
    }
    // Beside a fault, the load would look like its measure.
    let tells_load = is_pointed || (!frame.is_troubled(region) && (shows_all || frame.is_subject(region)));
    if region.is_overloaded() {
        lines.push(counted(frame, "capacity", region.capacity));
    } else if region.runs && requests > 0 && tells_load {
        lines.push(counted(frame, "load", region.load_percent()));
    }
    if has_room || is_pointed {
        lines.extend(says::share(input, "router.map.share", region));
    }
    if shows_all {
        lines.push(PLACES[usize::from(region.place)].code.to_owned());
    }
    lines.extend(vote_lines(frame, region));
    lines
}

/// A region's conditions. A region that has none and still counts as unhealthy is said to be running.
fn state_line(frame: &Frame<'_>, region: &RegionTraffic, has_room: bool) -> Option<String> {
    let lang = frame.input.lang();
    let conditions = if has_room { conditions::long_labels(lang, region) } else { conditions::labels(lang, region) };
    if !conditions.is_empty() {
        return Some(conditions.join(", "));
    }
    let is_distrusted = region.runs && !region.is_healthy && region.rate.errors == 0;
    (is_distrusted && has_room).then(|| frame.input.word("running"))
}

/// The checkers' votes, if some are against the region or all overlook the subject's fault. Split votes come with the number needed.
fn vote_lines(frame: &Frame<'_>, region: &RegionTraffic) -> Vec<String> {
    // The foot and the headline say this once for all regions.
    let traffic = frame.input.traffic;
    if traffic.regions.len() > 1 && traffic.has_no_healthy_vote() && !frame.points_at(Selectable::Node(region.node)) {
        return Vec::new();
    }
    let votes = region.votes();
    let has_fault = frame.is_troubled(region) && !region.is_overloaded();
    // A headline that compares routes is not about health.
    let is_explained = frame.is_subject(region) && has_fault && frame.headline.routes.is_empty();
    if votes == region.voters && !is_explained {
        return Vec::new();
    }
    let key = if votes > 0 && !region.runs { "health.still" } else { "health" };
    let mut lines = vec![frame.input.say(key, &[("votes", &votes.to_string()), ("checkers", &region.voters.to_string())])];
    if (1..region.voters).contains(&votes) {
        lines.extend(frame.headline.votes_needed.map(|needed| counted(frame, "health.needed", needed)));
    }
    lines
}

/// A region's requests per second before the subject's trouble began.
fn requests_before(frame: &Frame<'_>, region: &RegionTraffic) -> Option<u32> {
    let index = frame.input.traffic.regions.iter().position(|other| other.node == region.node)?;
    Some(frame.before.get(index)?.requests)
}

/// The request rate of some users, a line for each region that they use, and their failures.
pub(super) fn users_card(frame: &Frame<'_>, users: &UsersTraffic) -> Card {
    let Rate { requests, errors } = users.rate();
    let mut lines = says::flows(frame.input, users);
    if users.unresolved > 0 {
        lines.push(frame.input.word("unresolved"));
    }
    if errors > 0 {
        lines.push(counted(frame, "errors", errors));
    }
    plain_card(frame.input.name(users.node), &counted(frame, "rate", requests), lines)
}

/// A card without color, in the smallest font.
fn plain_card(title: String, value: &str, lines: Vec<String>) -> Card {
    let label = |text: &str| Label::new(text, Text::LEAST, Role::Ink);
    let lines = lines.iter().map(|line| label(line)).collect();
    Card { fill: Fill::Hollow(Role::Ink), title: label(&title).bold(), value: label(value).bold(), lines }
}

/// Fills a template that takes only a count.
fn counted(frame: &Frame<'_>, key: &str, n: impl Into<u64>) -> String {
    frame.input.say(key, &[("n", &render::count(frame.input.lang(), n.into()))])
}
