//! The servers' lanes, with a band for each role.

use super::{Band, Frame, NEW, Subject};
use crate::journal::roles::{Activity, Period, Periods};
use crate::roles::LEADER;
use netsplit_contract::inspect::{NodeStatus, NodeView};
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_words as words;

/// The greatest height of a band.
const HEIGHT_MAX: f64 = 46.0;
/// The gap between two bands that a rift needs, and the height below which no band shrinks for it.
const RIFT_GAP: f64 = 13.0;
const HEIGHT_BESIDE_RIFT_MIN: f64 = 20.0;

impl Frame<'_> {
    pub(super) fn draw_servers(&self, sheet: &mut Sheet, has_rift: bool) {
        let area = self.layout.servers;
        let pitch = area.height / self.roles.len().max(1) as f64;
        let room = if has_rift { (pitch - RIFT_GAP).max(HEIGHT_BESIDE_RIFT_MIN) } else { pitch };
        let height = (pitch * 0.8).min(room).min(HEIGHT_MAX);
        for (node, periods) in self.input.run.brief_nodes().iter().zip(self.roles) {
            let top = area.top + pitch * (f64::from(node.id.0) + 0.5) - height / 2.0;
            let lane = Area { top, height, ..area };
            let head = Area { left: 2.0, width: lane.left - 5.0, ..lane };
            self.draw_name(sheet, lane, &self.name(node.id));
            sheet.outline(head, 6.0, self.actors().node_highlight(node.id));
            sheet.describe(head, || Selectable::Node(node.id).id(), || words::node_label(self.lang(), node, &self.input.names));
            let timeout = self.draw_timer(sheet, lane, node);
            self.draw_roles(sheet, lane, node, periods);
            if let Some(at) = timeout {
                sheet.label(&Label::new(self.word("timeout"), 13.0, Role::Muted), &[(at.by(9.0, 0.0), Anchor::Start)]);
            }
        }
    }

    /// Draws a line from the cursor to a server's election timeout, if that is visible, and returns its end.
    fn draw_timer(&self, sheet: &mut Sheet, lane: Area, node: &NodeView) -> Option<Point> {
        let due_us = node.timers.iter().find(|timer| timer.main)?.due_us as f64;
        let waits = node.status == NodeStatus::Running && node.role != LEADER.view;
        if !waits || self.subject != Subject::Terms || !self.axis.shows(due_us) {
            return None;
        }
        let end = Point::new(self.axis.x(due_us), lane.middle().y);
        sheet.push(Shape::line(Point::new(self.axis.x(self.input.now_us), end.y), end).stroked(Role::Line, 1.5, Dash::Dotted));
        sheet.push(Shape::circle(end, (lane.height / 2.0).min(5.0)).filled(Role::Paper).outlined(Role::Ink, 1.5));
        Some(end)
    }

    fn draw_roles(&self, sheet: &mut Sheet, lane: Area, node: &NodeView, periods: &Periods) {
        let id = format!("role:{}", node.id.0);
        let mut first = 0;
        for index in 0..periods.len() {
            let period = &periods[first];
            let next = periods.get(index + 1);
            if next.is_some_and(|next| self.is_context(period) && self.shown(next) == self.shown(period)) {
                continue;
            }
            first = index + 1;
            let to_us = next.map(|next| next.from_us);
            if self.bar(lane, period.from_us, to_us).is_some() {
                self.draw_band(sheet, lane, &id, &self.name(node.id), &self.role_band(period, to_us));
            }
        }
    }

    /// The Members view leaves out the votes.
    fn shown(&self, period: &Period) -> Activity {
        match period.activity {
            Activity::Voted(_) if self.subject == Subject::Voters => Activity::Follower,
            activity => activity,
        }
    }

    /// Whether a period looks the same in every term.
    fn is_context(&self, period: &Period) -> bool {
        !matches!(self.shown(period), Activity::Voted(_) | Activity::Candidate | Activity::Leader)
    }

    fn role_band(&self, period: &Period, to_us: Option<u64>) -> Band {
        let hue = Role::epoch(period.term);
        let (key, fill) = match self.shown(period) {
            Activity::Crashed => ("crashed", Fill::Hatched),
            Activity::Paused => ("paused", Fill::Hatched),
            Activity::Halted => ("halted", Fill::Hatched),
            Activity::Spare => ("spare", Fill::Dashed(Role::Line)),
            Activity::Removed => ("removed", Fill::Dashed(Role::Line)),
            Activity::Learner => ("learner", Fill::Tinted(NEW)),
            Activity::Follower if self.subject == Subject::Voters => ("voter", Fill::Hollow(Role::Line)),
            Activity::Follower => ("follower", Fill::Hollow(Role::Line)),
            Activity::Voted(_) => ("voted", Fill::Hollow(hue)),
            Activity::PreCandidate => ("pre-candidate", Fill::Dashed(Role::Ink)),
            Activity::Candidate => ("candidate", Fill::Tinted(hue)),
            Activity::Leader => ("leader", Fill::Solid(hue)),
        };
        let candidate = if let Activity::Voted(candidate) = period.activity { self.name(candidate) } else { String::new() };
        let votes = self.share(period.votes.count_ones() as usize, period.voters.into());
        let texts = self.wordings(key, &[("node", &candidate), ("share", &votes), ("term", &period.term.to_string())]);
        let is_fault = matches!(self.shown(period), Activity::Crashed | Activity::Paused | Activity::Halted);
        Band { is_fault, from_us: period.from_us, to_us, fill, texts }
    }
}
