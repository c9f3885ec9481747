//! The Order view: the latest operations in their real order, above an order in which a single copy would give the same answers.

use super::frame::{Frame, Request};
use super::{copies, notice, wording};
use netsplit_contract::consistency::Consistency;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::NARROW;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Role, Scene, Text};
use netsplit_drawing::sheet::Sheet;
use netsplit_judge::{Budget, History, Judgment, Model, ModelStatus, judge};
use netsplit_toolkit::{Axis, Tab, View, ViewInput};

pub(crate) const VIEW: View = View { id: "sequence", tab: Tab::Advanced, axis: Axis::None, draw };

/// Each frame searches for the order anew, so the history and the search are bounded.
const HISTORY_MAX: usize = 200;
const BUDGET: Budget = Budget { steps: 100_000 };
/// The distance between a call and the previous call or answer, in widths of a card.
const GAP: f64 = 0.15;
const HEADING: f64 = 22.0;

/// An operation of the picture.
struct Card<'a> {
    /// Its index in the judge's history.
    index: u32,
    request: Request<'a>,
    /// The judge's moments of its call and its answer.
    invoked: u32,
    returned: u32,
}

fn draw(input: &ViewInput<'_>) -> Scene {
    let mut sheet = Sheet::new(input.options);
    let Some(frame) = &Frame::new(input, input.past.attention()) else { return sheet.finish(String::new()) };
    let Some(consistency) =
        input.run.consistency().filter(|it| it.is_complete() && it.monitor().operations().len() <= HISTORY_MAX)
    else {
        return notice(input, frame.word("see-history"));
    };
    let width = (input.options.width - 16.0).min(820.0);
    let height = (input.options.height - 6.0).min(480.0);
    if width < 240.0 || height < 170.0 {
        return notice(input, frame.word("no-room"));
    }
    let stage = Area { left: (input.options.width - width) / 2.0, top: 2.0, width, height };
    // The copies and the verdicts have a least height, and all rows share the rest.
    let unit = (height - 2.0 * HEADING - 56.0) / 8.4;
    let (replicas, rest) = stage.split_top(30.0 + 0.7 * unit);
    let (real, rest) = rest.split_top(16.0 + HEADING).1.split_top(2.3 * unit);
    let (explaining, rest) = rest.split_top(1.9 * unit).1.split_top(2.3 * unit);
    let replicas = replicas.split_left((width * 0.15).max(80.0)).1;
    if copies::fit(frame, replicas) {
        copies::draw(&mut sheet, frame, replicas, stage.left);
        copies::draw_cuts(&mut sheet, frame, replicas);
    }
    let cards = latest_cards(frame, consistency, if input.options.width < NARROW { 3 } else { 4 });
    let places = real_places(&cards, real);
    let all = consistency.monitor().operations().len();
    let key = if cards.len() < all { "real-order.latest" } else { "real-order" };
    let heading = frame.say(key, &[("n", &cards.len().to_string()), ("all", &all.to_string())]);
    let mut sentences = vec![draw_heading(&mut sheet, heading, real, real.top - HEADING / 2.0)];
    for (card, area) in cards.iter().zip(&places) {
        sentences.push(draw_card(&mut sheet, frame, card, *area));
    }
    sentences.push(draw_heading(&mut sheet, frame.word("sequential-order"), explaining, rest.top + HEADING / 2.0));
    if cards.iter().filter(|card| card.request.response().is_some()).count() < 2 {
        sheet.span(explaining, Fill::Dashed(Role::Line), &["?"]);
    } else {
        sentences.extend(draw_explanation(&mut sheet, frame, consistency, &cards, &places, explaining));
        sentences.extend(draw_verdicts(&mut sheet, frame, consistency, rest.split_top(HEADING + 0.3 * unit).1));
    }
    sheet.finish(sentences.join(" "))
}

fn latest_cards<'a>(frame: &Frame<'a>, consistency: &Consistency, most: usize) -> Vec<Card<'a>> {
    let judged = consistency.monitor().operations();
    let mut cards = Vec::new();
    for index in judged.len().saturating_sub(most)..judged.len() {
        let Some(call) = consistency.moments().get(judged[index].invoked as usize) else { continue };
        let Some(operation) = frame.run.world().history().operations().iter().find(|it| it.op == call.op) else { continue };
        let request = Request { operation, client: call.op.client, replied: Vec::new(), needs: 0, outdated_us: None };
        cards.push(Card { index: index as u32, request, invoked: judged[index].invoked, returned: judged[index].returned });
    }
    cards
}

/// Each card reaches from its call to its answer. Concurrent ones lie above each other.
fn real_places(cards: &[Card<'_>], row: Area) -> Vec<Area> {
    let step = card_width(cards.len(), row);
    let x = |moment: u32| {
        let calls = cards.iter().filter(|card| card.invoked <= moment).count() as f64;
        let answers = cards.iter().filter(|card| card.returned <= moment).count() as f64;
        row.left + step * (answers + GAP * (calls - 1.0))
    };
    let mut lanes: Vec<usize> = Vec::new();
    for card in cards {
        let is_free = |lane: &usize| cards.iter().zip(&lanes).all(|(other, its)| its != lane || other.returned < card.invoked);
        let lane = (0..cards.len()).find(is_free).unwrap_or(0);
        lanes.push(lane);
    }
    let pitch = row.height / lanes.iter().max().map_or(1.0, |last| (last + 1) as f64);
    let mut places = Vec::new();
    for (card, lane) in cards.iter().zip(lanes) {
        let left = x(card.invoked);
        places.push(Area { left, top: row.top + pitch * lane as f64, width: x(card.returned) - left, height: pitch - 2.0 });
    }
    places
}

fn card_width(count: usize, row: Area) -> f64 {
    row.width / (count.max(2) as f64 * (1.0 + GAP) - GAP)
}

/// Draws the cards in the judge's order, each with an arrow from its real place. Returns their sentences.
fn draw_explanation(
    sheet: &mut Sheet,
    frame: &Frame<'_>,
    consistency: &Consistency,
    cards: &[Card<'_>],
    real_places: &[Area],
    row: Area,
) -> Vec<String> {
    let history = History { operations: consistency.monitor().operations().iter().cloned().collect(), initial: Vec::new() };
    let Judgment::Passes { order } = judge(&history, Model::Sequential, BUDGET) else {
        sheet.span(row, Fill::Dashed(Role::Line), &[&frame.word("no-order")]);
        return vec![frame.word("no-order")];
    };
    let mut area = Area { width: card_width(cards.len(), row), height: row.height - 2.0, ..row };
    let mut sentences = Vec::new();
    for n in order.iter().filter_map(|index| cards.iter().position(|card| card.index == *index)) {
        let from = Point::new(real_places[n].middle().x, real_places[n].bottom() + 3.0);
        sheet.arrow(from, Point::new(area.middle().x, area.top - 5.0), frame.hue(&cards[n].request), 2.5, Head::Filled);
        sentences.push(draw_card(sheet, frame, &cards[n], area));
        area.left += area.width * (1.0 + GAP);
    }
    sentences
}

/// Writes a row's heading at the start of an arrow that shows its direction. Returns it for screen readers.
fn draw_heading(sheet: &mut Sheet, text: String, row: Area, y: f64) -> String {
    let label = Label::new(&text, 15.0, Role::Ink).bold().within(row.width - 40.0);
    sheet.write(&label, Point::new(row.left, y), Anchor::Start);
    sheet.arrow(Point::new(row.left + label.width() + 18.0, y), Point::new(row.right(), y), Role::Line, 1.5, Head::Filled);
    text + ":"
}

/// Returns the card's sentence.
fn draw_card(sheet: &mut Sheet, frame: &Frame<'_>, Card { request, .. }: &Card<'_>, area: Area) -> String {
    let hue = frame.hue(request);
    sheet.panel(area, if request.response().is_some() { Fill::Tinted(hue) } else { Fill::Dashed(hue) });
    let name = frame.name(request.client);
    let asked = wording::request(frame, request).swap_remove(0);
    let result = wording::result(frame, request);
    let size = (area.height * 0.24).floor();
    let brief = |size: f64| Label::new(if request.is_read() { &result } else { &asked }, size, Role::Ink);
    let mut labels = vec![
        Label::new(format!("{name}: {asked}"), size, Role::Ink).line(&result, (size * 1.4).floor(), hue).bold(),
        Label::new(&asked, size, Role::Ink).line(&result, (size * 1.4).floor(), hue).bold(),
        Label::new(format!("{asked}: {result}"), size, Role::Ink),
        brief(size),
        brief(Text::LEAST).flowed(area.width - 8.0),
        brief(Text::LEAST).within(area.width - 8.0),
    ];
    labels.retain(|label| label.height() <= area.height);
    sheet.write(&Label::first_within(labels, area.width - 8.0), area.middle(), Anchor::Middle);
    wording::sentence(frame, request)
}

/// Draws the verdicts of both models on the whole history, and returns them.
fn draw_verdicts(sheet: &mut Sheet, frame: &Frame<'_>, consistency: &Consistency, row: Area) -> Vec<String> {
    let (left, right) = row.split_left(row.width / 2.0);
    let mut sentences = Vec::new();
    for (model, area) in [(Model::Sequential, left), (Model::Linearizable, right)] {
        let (verdict, fill) = match consistency.monitor().standing(model) {
            ModelStatus::Passes => ("yes", Fill::Hollow(Role::Line)),
            ModelStatus::Violated(_) => ("no", Fill::Solid(Role::Ink)),
            _ => continue,
        };
        let text = frame.word(&format!("{}.{verdict}", model.name()));
        sheet.span(area.inset(2.0), fill, &[&text]);
        sentences.push(text + ".");
    }
    sentences
}
