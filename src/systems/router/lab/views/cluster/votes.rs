//! The checkers' votes beside a region: a dot for each, or a bar where dots have no room.
//!
//! A dot is full while its checker votes for the region. It empties with each failed check, and fills again with each passed one.

use super::cards::write_lines;
use super::facts::Vote;
use super::{CHECKS, Picture};
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::scene::{Role, Shape};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_toolkit::diagram::name_detail;

/// The least distance between the centers of two dots.
const PITCH_MIN: f64 = 5.0;
/// The width of a count such as `16/16`.
const COUNT_WIDTH: f64 = 42.0;

pub(super) fn draw(sheet: &mut Sheet, picture: &Picture<'_>, area: Area, at: usize) {
    let region = &picture.facts.traffic.regions[at];
    let size = (picture.grid.font - 3.0).min(area.height * 0.28).floor().max(12.0);
    let (marks, text) = divide(area, size * 1.25);
    let votes = &picture.facts.votes[at];
    let pitch = (marks.width / votes.len() as f64).min(size).min(marks.height + 2.0);
    if pitch >= PITCH_MIN {
        for (n, vote) in votes.iter().enumerate() {
            draw_dot(sheet, Point::new(marks.left + pitch * (n as f64 + 0.5), marks.middle().y), pitch * 0.37, *vote);
        }
    } else {
        draw_bar(sheet, Area::around(marks.middle(), marks.width / 2.0, (marks.height / 2.0).min(3.0)), votes);
    }
    sheet.reserve(marks);
    let (first, second) = text.split_top(size * 1.25);
    let count = picture.vote_count(region);
    name_detail(sheet, picture.map.options, marks.union(text), "votes", region.node.index(), count.longest());
    let count = if region.votes() < region.voters { count.bold(size, text.width) } else { count.plain(size, text.width) };
    write_lines(sheet, first, &[count]);
    write_lines(sheet, second, &[picture.vote_trend(at).bold(size, text.width)]);
}

/// The areas of the marks, and of one or two lines of this height.
fn divide(area: Area, line: f64) -> (Area, Area) {
    let centered = |height: f64| Area::around(area.middle(), area.width / 2.0, height / 2.0);
    if area.width < COUNT_WIDTH {
        return area.split_left(area.width);
    }
    let is_wide = area.width > 2.0 * COUNT_WIDTH;
    if is_wide && area.height < 1.7 * line {
        let (marks, text) = centered(line).split_left(area.width - COUNT_WIDTH - 2.0);
        return (Area { width: marks.width - 5.0, ..marks }, text);
    }
    let text_height = if is_wide && area.height >= 2.5 * line { 2.0 * line } else { line };
    let marks_height = (area.height - text_height).clamp(3.0, line);
    centered(marks_height + text_height).split_top(marks_height)
}

fn draw_dot(sheet: &mut Sheet, center: Point, radius: f64, vote: Vote) {
    let dot = Shape::circle(center, radius);
    let fullness = match vote {
        Vote::Healthy => return sheet.push(dot.filled(Role::Muted).outlined(Role::Muted, 1.0)),
        Vote::Unhealthy => return sheet.push(dot.outlined(Role::Muted, 1.0)),
        Vote::Absent => {
            return sheet.push(Shape::line(center.by(-radius, 0.0), center.by(radius, 0.0)).outlined(Role::Line, 1.0));
        }
        Vote::Failing(part) => 1.0 - part,
        Vote::Recovering(part) => part,
    };
    sheet.push(dot.outlined(CHECKS, 1.0));
    sheet.push(Shape::circle(center, radius * fullness).filled(CHECKS));
}

fn draw_bar(sheet: &mut Sheet, area: Area, votes: &[Vote]) {
    let healthy = votes.iter().filter(|vote| **vote == Vote::Healthy).count();
    let changing = votes.iter().filter(|vote| matches!(vote, Vote::Failing(_) | Vote::Recovering(_))).count();
    sheet.push(rounded(area, 1.0).outlined(Role::Muted, 1.0));
    for (count, hue) in [(healthy + changing, CHECKS), (healthy, Role::Muted)] {
        sheet.push(rounded(Area { width: area.width * count as f64 / votes.len() as f64, ..area }, 1.0).filled(hue));
    }
}
