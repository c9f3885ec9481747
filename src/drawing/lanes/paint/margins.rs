//! The parts around the lanes: their names, the axis and the bracket.

use super::Painter;
use crate::contract::run::Run;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::marks::Head;
use crate::drawing::scene::{Anchor, Dash, Role, Shape};
use crate::drawing::selectable::Selectable;
use crate::drawing::sheet::Sheet;
use crate::words::{self, render};

impl Painter<'_> {
    pub(super) fn draw_margins(&self, sheet: &mut Sheet, run: &dyn Run) {
        let plot = self.layout.plot;
        // The page pans and zooms over the shape that has the view's name.
        sheet.describe(self.layout.axis(), || "lanes".to_owned(), || words::word(self.lang(), "view.lanes.name").to_owned());
        match &self.chart.card {
            Some(card) if self.layout.is_narrow => self.draw_strip(sheet, card),
            Some(card) => self.draw_card(sheet, card),
            None => {}
        }
        sheet.reserve(self.layout.card);
        self.draw_bracket(sheet);
        self.draw_left_out(sheet);
        sheet.reserve(Area { top: 0.0, height: plot.top - 1.0, ..plot });
        self.axis.draw_base(sheet, self.lang());
        sheet.reserve(Area { left: 0.0, top: plot.bottom(), width: self.actors.options.width, height: 30.0 });
        if self.shows(self.now_us) {
            let foot = Point::new(self.axis.x(self.actors.now_us), plot.bottom());
            sheet.push(Shape::line(Point::new(foot.x, plot.top), foot).outlined(Role::Line, 1.5).faded(0.45));
            sheet.push(Shape::circle(foot, 3.5).filled(Role::Ink));
        }
        (0..self.chart.lanes.len()).for_each(|lane| self.draw_name(sheet, lane, run));
    }

    /// The sentence on the nodes without a lane.
    pub(super) fn left_out(&self) -> Option<String> {
        let names = Some(&self.chart.left_out).filter(|names| !names.is_empty())?;
        Some(self.say("left-out", &[("nodes", &render::listed(self.lang(), names))]))
    }

    /// A narrow stage has its axis in the lower corner, so it prefers the upper one.
    fn draw_left_out(&self, sheet: &mut Sheet) {
        let Some(text) = self.left_out() else { return };
        let (plot, count) = (self.layout.plot, self.numbered("left-out.count", self.chart.left_out.len() as u64));
        let label =
            Label::first_within([text, count].map(|text| Label::new(text, 12.0, Role::Muted)), (plot.right() * 0.3).max(130.0));
        let [upper, lower] = [9.0, plot.bottom() + 13.0].map(|y| Point::new(self.layout.card.right(), y));
        if !self.layout.is_narrow || sheet.label(&label, &[(upper, Anchor::End)]).is_none() {
            sheet.write(&label, lower, Anchor::End);
        }
    }

    fn draw_name(&self, sheet: &mut Sheet, index: usize, run: &dyn Run) {
        let (lane, row, is_narrow) = (&self.chart.lanes[index], self.layout.lanes[index], self.layout.is_narrow);
        let margin = if is_narrow { 5.0 } else { 14.0 };
        let area = Area::around(Point::new(row.left / 2.0, row.middle().y), row.left / 2.0 - 2.0, row.height.max(30.0) / 2.0);
        let side = self.actors.options.draft.iter().flatten().position(|side| lane.node.is_some_and(|node| side.contains(&node)));
        let remark = side.map_or_else(|| lane.remark.clone(), |side| words::side_letter(self.lang(), side));
        let width = row.left - margin - 4.0;
        let name = Label::new(&lane.name, self.layout.font + if is_narrow { 0.0 } else { 1.0 }, Role::Ink).bold().flowed(width);
        let whole = name.clone().line(remark, 12.0, Role::Muted);
        let place = [(Point::new(margin, row.middle().y), Anchor::Start)];
        if whole.width() > width + 3.0 || sheet.label(&whole, &place).is_none() {
            sheet.label(
                &if name.width() > width + 4.0 { Label::new(&lane.name, 12.0, Role::Ink).within(width + 4.0) } else { name },
                &place,
            );
        }
        if let Some(node) = lane.node {
            let text =
                || run.node(node).map(|node| words::node_label(self.lang(), &node, &self.actors.names)).unwrap_or_default();
            sheet.outline(area, 6.0, self.actors.node_highlight(node));
            sheet.describe(area, || Selectable::Node(node).id(), text);
        }
    }

    fn draw_bracket(&self, sheet: &mut Sheet) {
        let bracket = self.chart.bracket.as_ref().filter(|bracket| self.shows_period(bracket.from.1, Some(bracket.to.1)));
        let (Some(bracket), plot) = (bracket, self.layout.plot) else { return };
        let [left, right] = [bracket.from, bracket.to].map(|(_, at_us)| Point::new(self.x(at_us), plot.top - 9.0));
        let mut lines = vec![(left, right)];
        for (top, (lane, at_us)) in [(left, bracket.from), (right, bracket.to)].into_iter().filter(|(_, end)| self.shows(end.1)) {
            let lane = self.layout.lanes.get(lane).filter(|_| at_us <= self.now_us);
            let foot = Point::new(top.x, lane.map_or(plot.bottom(), |lane| lane.top));
            lines.push((top, top.by(0.0, 7.0)));
            sheet.push(Shape::line(top.by(0.0, 10.0), foot).stroked(Role::Line, 1.2, Dash::Dotted));
            if lane.is_none() {
                sheet.push(Shape::circle(foot, 3.5).filled(Role::Paper).outlined(Role::Ink, 1.5));
            }
        }
        if !self.shows(bracket.to.1) {
            sheet.arrow(right, right.by(10.0, 0.0), Role::Ink, 2.0, Head::Filled);
        }
        sheet.push(Shape::hatch(lines).outlined(Role::Ink, 2.0));
        let room = plot.right() - 6.0;
        let label = Label::first_within(
            bracket.texts.iter().map(|text| Label::new(text, self.layout.font + 2.0, Role::Ink).bold()),
            room,
        );
        let x = ((left.x + right.x) / 2.0).max(plot.left + label.width() / 2.0).min(plot.right() - label.width() / 2.0);
        sheet.write(&label, Point::new(x, left.y - self.layout.font + 1.0), Anchor::Middle);
    }
}
