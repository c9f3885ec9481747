//! The texts about the majorities: the card on the write, the groups' titles, the reason why they overlap, and a glossary.

use super::Drawn;
use crate::drawing::chip::Fill;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::scene::{Anchor, Role};
use crate::systems::replicated::majorities::Stage;
use crate::systems::replicated::quorum::majority;
use crate::view::cluster::frame::Frame;
use crate::view::cluster::item::TICK;
use crate::view::cluster::label::Labels;

/// The number of steps across and down the stage at which a text is tried.
const STEPS: u32 = 40;

/// Draws the texts that find room, the most important first.
pub(super) fn draw(labels: &mut Labels, frame: &Frame<'_>, groups: &[Drawn<'_>]) {
    let Some(facts) = &frame.majorities else { return };
    let mut page = Page { labels, frame, groups };
    page.draw_card(facts.stage());
    groups.iter().for_each(|drawn| page.draw_title(drawn));
    if let ([saved, voted], Some(Stage::Inherited)) = (groups, facts.stage()) {
        page.draw_sum(saved.group.members.len(), voted.group.members.len());
    }
    page.draw_glossary(&facts.glossary);
}

/// The card's small words, and the large ones that follow them.
pub(super) fn verdict(frame: &Frame<'_>) -> Option<(String, String)> {
    let write = frame.majorities.as_ref().filter(|facts| facts.saved.is_some())?.write.as_ref()?;
    let key = match write.stage {
        Stage::Pending => "majorities.pending",
        Stage::Committed => "majorities.committed",
        Stage::Inherited => "majorities.inherited",
        Stage::Leaderless => {
            let votes = frame.numbered("majorities.votes", majority(frame.cluster().servers) as u64);
            return Some((frame.word("majorities.leaderless"), votes));
        }
    };
    Some((frame.word(key), write.text.clone()))
}

struct Page<'a> {
    labels: &'a mut Labels,
    frame: &'a Frame<'a>,
    groups: &'a [Drawn<'a>],
}

impl Page<'_> {
    /// The free and acceptable area for a label and its padding that is nearest to a point.
    fn place(&self, label: &Label, pad: f64, near: Point, accepts: impl Fn(Area) -> bool) -> Option<Area> {
        let (width, height, options) = (label.width() + 2.0 * pad, label.height() + pad, self.frame.options);
        let edge = if options.height > 400.0 { 8.0 } else { 2.0 };
        let steps =
            |spare: f64| (0..=STEPS).map(move |n| (edge + (spare - 2.0 * edge) * f64::from(n) / f64::from(STEPS)).round());
        let row = |top| steps(options.width - width).map(move |left| Area { left, top, width, height });
        steps(options.height - height).flat_map(row).fold(None, |best: Option<Area>, area| {
            let is_nearer = best.is_none_or(|best| area.middle().distance(near) < best.middle().distance(near));
            if is_nearer && self.labels.sheet.is_free(area) && accepts(area) { Some(area) } else { best }
        })
    }

    /// Whether an area lies outside all outlines, except that of `own`.
    fn is_clear(&self, area: Area, own: Option<&Drawn<'_>>) -> bool {
        let mut others = self.groups.iter().filter(|other| own.is_none_or(|own| own.role != other.role));
        others.all(|other| !rim(area).any(|point| other.outline.reaches(point, 0.0)))
    }

    fn write(&mut self, label: &Label, area: Area) {
        self.labels.sheet.write(label, area.middle(), Anchor::Middle);
        self.labels.protect(area);
    }

    fn draw_card(&mut self, stage: Option<Stage>) {
        let Some(((small, large), saved)) = verdict(self.frame).zip(self.groups.first()) else { return };
        let (fill, tick, role) = match stage {
            Some(Stage::Committed | Stage::Inherited) => (Fill::Hollow(Role::Ink), TICK, saved.role),
            _ => (Fill::Dashed(Role::Ink), "", Role::Ink),
        };
        let forms = [(38.0, 200.0, tick), (24.0, 160.0, tick), (22.0, 90.0, tick), (18.0, 58.0, ""), (13.0, 58.0, "")];
        let corner = Point::new(self.frame.options.width, 0.0);
        let find = |accepts: &dyn Fn(Area) -> bool| {
            forms.iter().find_map(|&(size, width, tick)| {
                let words = Label::new(&small, size * 0.4, Role::Ink).flowed(width);
                let label = words.line(format!("{tick}{large}"), size, role).bold();
                Some((self.place(&label, (size / 2.0 - 7.0).max(2.0), corner, accepts)?, label))
            })
        };
        let in_corner = |area: Area| area.left > corner.x / 2.0 && area.top < 40.0 && self.is_clear(area, None);
        if let Some((area, label)) = find(&in_corner).or_else(|| find(&|_| true)) {
            self.labels.sheet.panel(area, fill);
            self.write(&label, area);
        }
    }

    /// Writes a title inside its own outline or, failing that, on a plate near it.
    fn draw_title(&mut self, drawn: &Drawn<'_>) {
        let Drawn { title, count, result, role, outline, .. } = drawn;
        let head = |size| Label::new(title, size, *role).bold();
        let whole = |size: f64| head(size).line(format!("{count}, {result}"), size * 0.6, Role::Ink);
        let broken = |size| head(size).line(format!("{count},"), 12.0, Role::Ink).line(result, 12.0, Role::Ink);
        let brief = |size, width| head(size).flowed(width).line(count, 12.0, Role::Ink);
        let is_inside = |area| rim(area).all(|point| outline.reaches(point, 0.0)) && self.is_clear(area, Some(drawn));
        let is_near = |area: Area| outline.reaches(area.middle(), 12.0) && self.is_clear(area, Some(drawn));
        let find = |forms: &[Label], pad, accepts: &dyn Fn(Area) -> bool| {
            forms.iter().find_map(|label| Some((self.place(label, pad, outline.middle, accepts)?, label.clone())))
        };
        if let Some((area, label)) = find(&[whole(24.0), whole(18.0), whole(15.0), broken(18.0), broken(14.0)], 2.0, &is_inside) {
            return self.write(&label, area);
        }
        let line = Label::new(format!("{title}: {count}"), 12.0, *role).bold();
        let forms = [whole(16.0), broken(14.0), brief(13.0, 160.0), brief(12.0, 64.0), line, head(12.0)];
        if let Some((area, label)) = find(&forms[..5], 3.0, &is_near).or_else(|| find(&forms, 3.0, &|_| true)) {
            self.labels.sheet.panel(area, Fill::Hollow(*role));
            self.write(&label, area);
        }
    }

    fn draw_sum(&mut self, saved: usize, voted: usize) {
        let (sum, options) = (format!("{saved} + {voted} > {}", self.frame.cluster().servers), self.frame.options);
        let found = [(26.0, 14.0, 170.0), (18.0, 12.0, 140.0)].into_iter().find_map(|(large, small, width)| {
            let label = Label::new(&sum, large, Role::Ink).bold().wrapped(
                &self.frame.word("majorities.overlap"),
                small,
                Role::Ink,
                width,
                4,
            );
            let near = Point::new(options.width, options.height * 0.65);
            Some((self.place(&label, 4.0, near, |area| self.is_clear(area, None))?, label))
        });
        found.into_iter().for_each(|(area, label)| self.write(&label, area));
    }

    /// The short form of a glossary line, if it has one, in any free place.
    fn place_short(&self, key: &str) -> Option<(Area, Label)> {
        let text = crate::words::text(self.frame.lang(), &format!("{key}.short"))?;
        [180.0, 58.0].into_iter().find_map(|width| {
            let label = Label::new(text, 12.0, Role::Muted).flowed(width);
            Some((self.place(&label, 0.0, Point::default(), |_| true)?, label))
        })
    }

    fn draw_glossary(&mut self, keys: &[&str]) {
        let mut top = 8.0;
        for key in keys {
            let text = self.frame.word(key);
            let found = [(13.0, 400.0), (12.0, 230.0)].into_iter().find_map(|(size, width)| {
                let label = Label::default().wrapped(&text, size, Role::Muted, width, 3);
                let area = Area { left: 12.0, top, width: label.width(), height: label.height() };
                (self.labels.sheet.is_free(area) && self.is_clear(area, None)).then_some((area, label))
            });
            let Some((area, label)) = found.or_else(|| self.place_short(key)) else {
                continue;
            };
            self.labels.sheet.write(&label, Point::new(area.left, area.middle().y), Anchor::Start);
            self.labels.protect(area);
            top = area.bottom() + 3.0;
        }
    }
}

/// An area's corners, and the middles of its upper and lower edge.
fn rim(area: Area) -> impl Iterator<Item = Point> {
    [area.left, area.middle().x, area.right()].into_iter().flat_map(move |x| [area.top, area.bottom()].map(|y| Point::new(x, y)))
}
