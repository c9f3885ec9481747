//! The DNS service: a card with the regions that it answers with. It stands on a free part of the map, because DNS has no place.

use super::{Frame, MapInput, foot, says};
use crate::traffic::RegionTraffic;
use netsplit_drawing::card::{Card, PADDING};
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role, Text};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_words as words;

/// The most regions that get a row each.
const ROWS_MAX: usize = 6;

// Sizes, in pixels.
const TABLE_WIDTH: f64 = 196.0;
const TITLE_HEIGHT: f64 = 28.0;
const TITLE_FONT: f64 = 14.0;
const ROW_HEIGHT: f64 = 18.0;
const ROW_FONT: f64 = 13.0;
const SUMMARY_HEIGHT: f64 = 36.0;
const NAME_WIDTH: f64 = 44.0;
/// The distance between the places that the card tries.
const STEP: f64 = 12.0;

/// The form and the place of the card. They do not change during a run.
#[derive(Clone, Copy)]
pub(super) struct DnsCard {
    form: Form,
    pub(super) area: Area,
}

#[derive(Clone, Copy, PartialEq)]
enum Form {
    /// A row for each region.
    Table,
    /// The number of regions in the answers.
    Summary,
    /// Only the name, in the foot.
    Name,
}

impl DnsCard {
    /// The fullest form that has a free place in the lower half of the map.
    pub(super) fn place(input: &MapInput<'_>, map: Area, is_large: bool, is_free: &dyn Fn(Area) -> bool) -> DnsCard {
        let regions = input.traffic.regions.len();
        let table_height = TITLE_HEIGHT + regions as f64 * ROW_HEIGHT + PADDING;
        if is_large
            && regions <= ROWS_MAX
            && let Some(area) = free_area(map.inset(STEP), TABLE_WIDTH, table_height, is_free)
        {
            return DnsCard { form: Form::Table, area };
        }
        let (summary_width, _) = summary(input, regions).size();
        if let Some(area) = free_area(map.inset(4.0), summary_width, SUMMARY_HEIGHT, is_free) {
            return DnsCard { form: Form::Summary, area };
        }
        DnsCard { form: Form::Name, area: Area { left: 2.0, top: map.bottom(), width: NAME_WIDTH, height: foot::HEIGHT - 1.0 } }
    }

    /// The width that the card takes at the left end of the foot.
    pub(super) fn width_in_foot(self) -> f64 {
        if self.form == Form::Name { self.area.right() } else { 0.0 }
    }

    pub(super) fn draw(self, sheet: &mut Sheet, frame: &Frame<'_>) {
        let input = frame.input;
        let node = input.traffic.dns;
        if let Some((role, width)) = input.actors().node_highlight(node) {
            sheet.push(rounded(self.area.inset(-4.0), 9.0).outlined(role, width));
        }
        let offered = frame.answers.offered.len() as usize;
        let fill = if !frame.runs(node) {
            Fill::Hatched
        } else if offered == 0 {
            Fill::Tinted(Role::Violated)
        } else {
            Fill::Hollow(Role::Ink)
        };
        let name = Card::new(fill, Label::new(input.name(node), Text::LEAST, Role::Ink).bold());
        match self.form {
            Form::Name => name.draw(sheet, self.area, Anchor::Middle),
            _ if !frame.runs(node) => {
                let status = Label::new(words::status(input.lang(), frame.status(node)), Text::LEAST, Role::Ink).bold();
                Card { lines: vec![status], ..name }.draw(sheet, self.area, Anchor::Middle);
            }
            Form::Summary => Card { fill, ..summary(input, offered) }.draw(sheet, self.area, Anchor::Start),
            Form::Table => draw_table(sheet, frame, self.area, fill),
        }
        sheet.reserve(self.area.inset(-2.0));
        sheet.describe(self.area, || Selectable::Node(node).id(), || description(frame));
    }
}

/// The first free area of this size, from the lower left corner upward and then to the right.
fn free_area(map: Area, width: f64, height: f64, is_free: &dyn Fn(Area) -> bool) -> Option<Area> {
    let columns = ((map.width - width) / STEP) as u16;
    let rows = (map.height / 2.0 / STEP) as u16;
    for column in 0..columns {
        for row in 0..rows {
            let left = map.left + f64::from(column) * STEP;
            let area = Area { left, top: map.bottom() - height - f64::from(row) * STEP, width, height };
            if area.top >= map.top && is_free(area) {
                return Some(area);
            }
        }
    }
    None
}

fn summary(input: &MapInput<'_>, offered: usize) -> Card {
    let all = input.traffic.regions.len();
    let count = input.say("dns.some", &[("n", &offered.to_string()), ("all", &all.to_string())]);
    let title = Label::new(input.word("dns.answers"), Text::LEAST, Role::Ink).bold();
    let line = Label::new(count, Text::LEAST, if offered == 0 { Role::Violated } else { Role::Ink });
    Card { lines: vec![line], ..Card::new(Fill::Hollow(Role::Ink), title) }
}

fn draw_table(sheet: &mut Sheet, frame: &Frame<'_>, area: Area, fill: Fill) {
    let input = frame.input;
    sheet.panel(area, fill);
    let (head, mut rest) = area.split_top(TITLE_HEIGHT);
    let title = Label::new(input.word("dns.answers"), TITLE_FONT, Role::Ink).bold();
    let ttl = input.say("dns.ttl", &[("ttl", &input.duration(input.traffic.ttl_us))]);
    write_row(sheet, head, &title, Label::new(ttl, Text::LEAST, Role::Muted));
    for (index, region) in (0..).zip(&input.traffic.regions) {
        let is_offered = frame.answers.offered.has(index);
        let role = match (is_offered, region.is_healthy) {
            (true, _) => Role::Ink,
            (false, true) => Role::Muted,
            (false, false) => Role::Violated,
        };
        let (row, below) = rest.split_top(ROW_HEIGHT);
        let state = Label::new(input.word(state_key(region, is_offered)), Text::LEAST, role);
        write_row(sheet, row, &Label::new(input.name(region.node), ROW_FONT, role), state);
        rest = below;
    }
}

/// The key of the words for what DNS does with a region.
fn state_key(region: &RegionTraffic, is_offered: bool) -> &'static str {
    match (is_offered, region.is_healthy) {
        (true, true) => "dns.offered",
        (true, false) => "dns.fails-open",
        (false, _) if region.is_drained => "drained",
        (false, true) => "dns.unused",
        (false, false) => "dns.dropped",
    }
}

/// Writes a name on the left of a row, and its value on the right if that has room.
fn write_row(sheet: &mut Sheet, row: Area, name: &Label, value: Label) {
    let y = row.middle().y;
    let value = Label::first_within([value], row.width - 2.0 * PADDING - name.width() - 2.0);
    sheet.write(name, Point::new(row.left + PADDING, y), Anchor::Start);
    sheet.write(&value, Point::new(row.right() - PADDING, y), Anchor::End);
}

/// The card as a text for screen readers.
fn description(frame: &Frame<'_>) -> String {
    let input = frame.input;
    let node = input.traffic.dns;
    let mut sentences = vec![says::service(input, node, frame.status(node))];
    if frame.runs(node) {
        let offered = frame.answers.offered.iter().map(|index| input.name(input.traffic.regions[usize::from(index)].node));
        let regions = Vec::from_iter(offered).join(", ");
        sentences.push(input.say(if regions.is_empty() { "says.no-answer" } else { "says.answers" }, &[("regions", &regions)]));
    }
    if frame.faults.mark_of(node).is_some() {
        sentences.push(input.say("says.faulty-link", &[("checker", &input.name(node))]));
    }
    sentences.join(" ")
}
