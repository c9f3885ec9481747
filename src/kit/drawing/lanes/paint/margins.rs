//! The parts around the lanes: their names, the axis and the bracket.

use super::Painter;
use crate::frame::ViewFrame;
use crate::geometry::{Area, Point};
use crate::label::Label;
use crate::lanes::chart::Lane;
use crate::marks::Head;
use crate::scene::{Anchor, Dash, Role, Shape};
use crate::selectable::Selectable;
use crate::sheet::Sheet;
use netsplit_contract::run::Run;
use netsplit_words::{self as words, render};

impl Painter<'_> {
    pub(super) fn draw_margins(&self, sheet: &mut Sheet, run: &dyn Run) {
        let plot = self.layout.plot;
        // The page pans and zooms over the shape that has the view's name.
        sheet.describe(self.layout.axis(), || "lanes".to_owned(), || words::word(self.lang(), "view.lanes.name").to_owned());
        self.draw_rifts(sheet);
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
        for lane in 0..self.chart.lanes.len() {
            self.draw_name(sheet, lane);
            self.select_name(sheet, lane, run);
        }
    }

    /// The sentence on the nodes without a lane.
    pub(super) fn left_out(&self) -> Option<String> {
        let names = &self.chart.left_out;
        if names.is_empty() {
            return None;
        }
        Some(self.say("left-out", &[("nodes", &render::listed(self.lang(), names))]))
    }

    /// Names the nodes without a lane in a right corner, or counts them if their names are too long.
    fn draw_left_out(&self, sheet: &mut Sheet) {
        let Some(names) = self.left_out() else { return };
        let count = self.numbered("left-out.count", self.chart.left_out.len() as u64);
        let plot = self.layout.plot;
        let width_max = (plot.right() * 0.3).max(130.0);
        let label = Label::first_within([names, count].map(|text| Label::new(text, 12.0, Role::Muted)), width_max);
        let upper_corner = Point::new(self.layout.card.right(), 9.0);
        let lower_corner = Point::new(self.layout.card.right(), plot.bottom() + 13.0);
        // A narrow stage has its axis in the lower corner, so it prefers the upper one.
        if self.layout.is_narrow && sheet.label(&label, &[(upper_corner, Anchor::End)]).is_some() {
            return;
        }
        sheet.write(&label, lower_corner, Anchor::End);
    }

    /// Writes a lane's name left of it. For lack of room it drops the remark, and then shortens the name.
    fn draw_name(&self, sheet: &mut Sheet, index: usize) {
        const GAP: f64 = 4.0;
        const REMARK_OVERHANG: f64 = 3.0;
        let lane = &self.chart.lanes[index];
        let row = self.layout.lanes[index];
        let margin = if self.layout.is_narrow { 5.0 } else { 14.0 };
        let width = row.left - margin - GAP;
        let place = [(Point::new(margin, row.middle().y), Anchor::Start)];

        let mut name = Label::new(&lane.name, self.layout.name_font, Role::Ink).bold().flowed(width);
        let with_remark = name.clone().line(self.lane_remark(lane), 12.0, Role::Muted);
        if with_remark.width() <= width + REMARK_OVERHANG && sheet.label(&with_remark, &place).is_some() {
            return;
        }
        if name.width() > width + GAP {
            name = Label::new(&lane.name, 12.0, Role::Ink).within(width + GAP);
        }
        sheet.label(&name, &place);
    }

    /// The line below a lane's name. While the viewer drafts a partition, it names the node's side.
    fn lane_remark(&self, lane: &Lane) -> String {
        if let Some(node) = lane.node
            && let Some(sides) = &self.actors.options.draft
            && let Some(side) = sides.iter().position(|side| side.contains(&node))
        {
            return words::side_letter(self.lang(), side);
        }
        lane.remark.clone()
    }

    /// Lets a click on a lane's name select its node.
    fn select_name(&self, sheet: &mut Sheet, lane: usize, run: &dyn Run) {
        const HEIGHT_MIN: f64 = 30.0;
        const MARGIN: f64 = 2.0;
        let Some(node) = self.chart.lanes[lane].node else { return };
        let row = self.layout.lanes[lane];
        let middle = Point::new(row.left / 2.0, row.middle().y);
        let area = Area::around(middle, middle.x - MARGIN, row.height.max(HEIGHT_MIN) / 2.0);
        let text = || match run.node(node) {
            Some(view) => words::node_label(self.lang(), &view, &self.actors.names),
            None => String::new(),
        };
        sheet.outline(area, 6.0, self.actors.node_highlight(node));
        sheet.describe(area, || Selectable::Node(node).id(), text);
    }

    /// Draws the bracket above the plot, which spans the period that explains the result. If that period ends beyond the axis,
    /// the bracket ends in an arrow.
    fn draw_bracket(&self, sheet: &mut Sheet) {
        const ABOVE_PLOT: f64 = 9.0;
        const HOOK: f64 = 7.0;
        const GUIDE_START: f64 = 10.0;
        const ARROW: f64 = 10.0;
        let Some(bracket) = &self.chart.bracket else { return };
        let (_, from_us) = bracket.from;
        let (_, to_us) = bracket.to;
        if !self.shows_period(from_us, Some(to_us)) {
            return;
        }
        let left = Point::new(self.x(from_us), self.layout.plot.top - ABOVE_PLOT);
        let right = Point::new(self.x(to_us), left.y);
        let mut lines = vec![(left, right)];
        for (corner, (lane, at_us)) in [(left, bracket.from), (right, bracket.to)] {
            if self.shows(at_us) {
                lines.push((corner, corner.by(0.0, HOOK)));
                self.draw_guide(sheet, corner.by(0.0, GUIDE_START), lane, at_us);
            }
        }
        if !self.shows(to_us) {
            sheet.arrow(right, right.by(ARROW, 0.0), Role::Ink, 2.0, Head::Filled);
        }
        sheet.push(Shape::hatch(lines).outlined(Role::Ink, 2.0));
        self.label_bracket(sheet, &bracket.texts, Point::new((left.x + right.x) / 2.0, left.y));
    }

    /// Draws a dotted line down to a lane. After the cursor the lane shows nothing yet, so the line ends in a ring on the axis.
    fn draw_guide(&self, sheet: &mut Sheet, top: Point, lane: usize, at_us: u64) {
        let lane = if at_us <= self.now_us { self.layout.lanes.get(lane) } else { None };
        let foot = Point::new(top.x, lane.map_or(self.layout.plot.bottom(), |lane| lane.top));
        sheet.push(Shape::line(top, foot).stroked(Role::Line, 1.2, Dash::Dotted));
        if lane.is_none() {
            sheet.push(Shape::circle(foot, 3.5).filled(Role::Paper).outlined(Role::Ink, 1.5));
        }
    }

    /// Writes the longest wording that fits above the bracket's middle, shifted to stay above the plot.
    fn label_bracket(&self, sheet: &mut Sheet, wordings: &[String], middle: Point) {
        const LEFT_MARGIN: f64 = 6.0;
        let plot = self.layout.plot;
        let labels = wordings.iter().map(|text| Label::new(text, self.layout.font + 2.0, Role::Ink).bold());
        let label = Label::first_within(labels, plot.right() - LEFT_MARGIN);
        let half_width = label.width() / 2.0;
        let x = middle.x.max(plot.left + half_width).min(plot.right() - half_width);
        let at = Point::new(x, middle.y - self.layout.font + 1.0);
        sheet.write(&label, at, Anchor::Middle);
        sheet.describe(label.area(at, Anchor::Middle), || "bracket".to_owned(), || wordings.first().cloned().unwrap_or_default());
    }
}
