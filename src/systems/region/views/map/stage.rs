//! The positions of regions and cards. The world is scaled so that all regions stand above one row of cards.

use super::cards::{self, Card};
use super::finding::Finding;
use super::{DATA, Frame, state};
use crate::base::sorted;
use crate::drawing::geometry::{self, Area, Point};
use crate::drawing::label::Label;
use crate::drawing::layout::Placement;
use crate::drawing::scene::{Anchor, Role, Shape};
use crate::drawing::selectable::Selectable;
use crate::drawing::sheet::Sheet;
use crate::systems::router::core::places::PLACES;
use crate::systems::router::views::map::land::{self, LAND, project};
use crate::systems::router::views::map::nodes::{draw_status, square};
use crate::systems::router::views::map::stage::part;

/// Up to this many regions all get a card if there is room, and all links are drawn.
pub(super) const FEW: usize = 5;
/// The least and the greatest width of a card, pixels.
const CARD_WIDTH: (f64, f64) = (104.0, 272.0);
/// The least width of the part of the world in view, in units of the projection.
const LEAST_SPAN: f64 = 2.4;
/// The most that the world is flattened to fit a low stage.
const FLATTENING: f64 = 1.5;

/// The map's part of the picture.
pub(super) struct Stage {
    pub(super) area: Area,
    /// The part above the cards.
    pub(super) sky: Area,
    /// The position of each region.
    pub(super) spots: Vec<Placement>,
    /// The regions with cards, from left to right.
    pub(super) cards: Vec<(u8, Area)>,
    /// The number of keys that a card has room for.
    pub(super) rows: usize,
    /// The point of longitude 0 on the equator.
    origin: Point,
    /// Pixels per unit of the projection, across and down.
    scale: Point,
}

fn projected(place: u8) -> Point {
    let place = &PLACES[usize::from(place)];
    project(place.longitude, place.latitude)
}

impl Stage {
    pub(super) fn new(frame: &Frame<'_>, area: Area, finding: &Finding) -> Stage {
        let (count, gap) = (frame.config.region_count(), if area.width < 700.0 { 6.0 } else { 14.0 });
        let fitting = |width: f64| ((area.width - gap) / (width + gap)) as usize;
        let slots = if count <= FEW { count.min(fitting(CARD_WIDTH.0)) } else { fitting(240.0).max(3) }.max(1);
        let width = ((area.width - gap) / slots as f64 - gap).clamp(1.0, CARD_WIDTH.1).floor();
        let (rows, height) = cards::fit(width, area.height * if count <= 3 { 0.6 } else { 0.48 }, area.height - 44.0);
        let foot = if area.height >= 380.0 { 26.0 } else { 2.0 };
        let (sky, _) = area.split_top((area.height - height - foot).max(1.0));

        let mut stage =
            Stage { area, sky, spots: Vec::new(), cards: Vec::new(), rows, origin: sky.middle(), scale: Point::default() };
        stage.fit_world(frame, if count <= 3 { (width * 0.5 + gap).min(area.width * 0.2) } else { area.width * 0.08 });
        let radius = if sky.height < 100.0 || (count > FEW && area.width < 700.0) {
            6.0
        } else if count > FEW {
            8.0
        } else {
            11.0
        };
        stage.spots =
            frame.config.regions().iter().map(|at| Placement { center: stage.place(frame.place(at)), radius }).collect();
        part(&mut stage.spots, sky);
        stage.place_cards(with_cards(frame, finding, slots), (width, height), gap);
        stage
    }

    /// Chooses the largest scale at which all regions and users are in the sky, with room above them for the links.
    fn fit_world(&mut self, frame: &Frame<'_>, margin: f64) {
        let users = frame.config.routing.users.iter().map(|user| user.place);
        let places = frame.config.regions().iter().map(|region| frame.place(region)).chain(users);
        let (left, top, right, bottom) = geometry::bounds(places.map(projected));
        let (above, below) = ((self.sky.height * 0.34).min(60.0), (self.sky.height * 0.2).min(40.0));
        let height = self.sky.height - above - below;
        let across = (self.sky.width - 2.0 * margin).max(1.0) / (right - left).max(LEAST_SPAN);
        let down = across.min(height / (bottom - top).max(0.01));
        self.scale = Point::new(across.min(down * FLATTENING).max(across * 0.75), down);
        let middle = Point::new(self.sky.middle().x, self.sky.bottom() - below - (bottom - top) * down / 2.0);
        self.origin = middle.by(-(left + right) / 2.0 * self.scale.x, -(top + bottom) / 2.0 * down);
    }

    /// Puts each card as nearly beneath its region as its neighbors allow.
    fn place_cards(&mut self, mut regions: Vec<u8>, (width, height): (f64, f64), gap: f64) {
        sorted::sort_few(&mut regions, |a, b| self.center(*a).x < self.center(*b).x);
        let mut least = gap;
        for (at, region) in regions.iter().enumerate() {
            let most = self.area.width - (regions.len() - at) as f64 * (width + gap);
            let left = (self.center(*region).x - width / 2.0).min(most).max(least).round();
            self.cards.push((*region, Area { left, top: self.sky.bottom(), width, height }));
            least = left + width + gap;
        }
    }

    fn at(&self, projected: Point) -> Point {
        self.origin.by(projected.x * self.scale.x, projected.y * self.scale.y)
    }

    pub(super) fn place(&self, place: u8) -> Point {
        self.at(projected(place))
    }

    pub(super) fn center(&self, region: u8) -> Point {
        self.spots[usize::from(region)].center
    }

    /// Draws the land, and keeps labels off the regions, the cards and everything below the map.
    pub(super) fn draw_land(&self, sheet: &mut Sheet) {
        for ring in LAND {
            let corner = |(east, north): &(i16, i16)| self.area.nearest(self.at(project((*east).into(), (*north).into())));
            let mut corners: Vec<Point> = ring.iter().map(corner).collect();
            corners.dedup();
            sheet.push(Shape::polygon(corners).filled(Role::Line).faded(0.2));
        }
        self.spots.iter().for_each(|spot| sheet.reserve(Area::around(spot.center, spot.radius + 2.0, spot.radius + 2.0)));
        for (region, card) in &self.cards {
            let from = self.center(*region);
            sheet.reserve(*card);
            sheet.reserve(Area { left: from.x - 1.0, top: from.y, width: 2.0, height: card.top - from.y });
        }
        sheet.reserve(Area { top: self.area.bottom(), ..self.area });
        let corner = Point::new(self.area.right() - 6.0, self.area.bottom() - 10.0);
        sheet.label(&Label::new(land::SOURCE, 12.0, Role::Muted), &[(corner, Anchor::End)]);
    }

    /// Draws each region as a square, with a line to its card or else with its name.
    pub(super) fn draw_regions(&self, sheet: &mut Sheet, frame: &Frame<'_>) {
        for (region, card) in &self.cards {
            let from = self.center(*region);
            let to = Point::new(from.x.min(card.right() - 14.0).max(card.left + 14.0), card.top);
            sheet.push(Shape::line(from, to).outlined(Role::Ink, 1.2));
        }
        for (region, &spot) in (0..).zip(&self.spots) {
            let grown = |by: f64| square(Placement { radius: spot.radius + by, ..spot }, 5.0).filled(Role::Paper);
            if frame.is_region(frame.options.focus.as_deref(), region) {
                sheet.push(grown(if frame.is_selected(region) { 9.5 } else { 5.5 }).outlined(Role::Ink, 2.0));
            }
            sheet.push(match (frame.is_selected(region), frame.is_region(frame.options.hover.as_deref(), region)) {
                (true, _) => grown(5.0).outlined(Role::Ink, 3.0),
                (_, true) => grown(5.0).outlined(Role::Line, 1.5),
                _ => grown(2.0),
            });
            let is_well = frame.works(region) && !frame.is_cut_off(region);
            sheet.push(if is_well { square(spot, 4.0).filled(DATA) } else { square(spot, 4.0).outlined(Role::Ink, 2.0) });
            draw_status(sheet.scene(), frame.status(region), spot);
            if self.cards.iter().all(|(other, _)| *other != region) {
                let id = || Selectable::Node(frame.config.node(region)).id();
                sheet.describe(Area::around(spot.center, spot.radius, spot.radius), id, || {
                    Card::without_values(frame, region).text(frame)
                });
                write_name(sheet, frame.name(region), spot);
            }
        }
    }
}

fn write_name(sheet: &mut Sheet, name: String, Placement { center, radius }: Placement) {
    let (across, down) = (radius + 4.0, radius + 10.0);
    let places =
        [(across, 0.0, Anchor::Start), (-across, 0.0, Anchor::End), (0.0, down, Anchor::Middle), (0.0, -down, Anchor::Middle)];
    sheet.label(&Label::new(name, 12.0, Role::Muted), &places.map(|(x, y, anchor)| (center.by(x, y), anchor)));
}

/// The regions that get cards: the selected ones, those of the finding, those in trouble, the writer, and then the first ones.
fn with_cards(frame: &Frame<'_>, finding: &Finding, slots: usize) -> Vec<u8> {
    let writer = frame.writer();
    let rank = |region: u8| {
        let is_pointed = frame.is_selected(region) || frame.is_region(frame.options.focus.as_deref(), region);
        let reasons = [is_pointed, finding.regions.has(region), state::is_troubled(frame, region), writer == Some(region), true];
        reasons.iter().position(|applies| *applies)
    };
    let mut ranked: Vec<_> = frame.config.regions().iter().map(|region| (rank(region), region)).collect();
    sorted::sort_few(&mut ranked, |a, b| a < b);
    ranked.into_iter().take(slots).map(|(_, region)| region).collect()
}
