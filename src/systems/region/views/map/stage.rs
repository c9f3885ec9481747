//! The positions of regions and cards. The world is scaled so that all regions stand above one row of cards.

use super::cards::{Contents, Heights};
use super::{DATA, Frame, state};
use crate::base::sorted;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::layout::Placement;
use crate::drawing::room::beside;
use crate::drawing::scene::{Anchor, Role, Shape};
use crate::drawing::selectable::Selectable;
use crate::drawing::sheet::Sheet;
use crate::systems::router::views::map::atlas::Atlas;
use crate::systems::router::views::map::land;
use crate::systems::router::views::map::nodes::{draw_highlight, draw_status, square};

/// Up to this many regions all get a card if there is room, and all links are drawn.
pub(super) const FEW: usize = 5;
/// The least and the greatest width of a card, pixels.
const CARD_WIDTH: (f64, f64) = (98.0, 380.0);

/// The layout of the map.
pub(super) struct Stage {
    pub(super) area: Area,
    /// The part above the cards.
    pub(super) sky: Area,
    /// The position of each region.
    pub(super) spots: Vec<Placement>,
    /// The regions with cards, from left to right.
    pub(super) cards: Vec<(u8, Area)>,
    pub(super) heights: Heights,
    pub(super) atlas: Atlas,
}

impl Stage {
    pub(super) fn new(frame: &Frame<'_>, area: Area) -> Stage {
        let (count, gap) = (frame.config.region_count(), 6.0);
        let columns = |width: f64| ((area.width - gap) / (width + gap)) as usize;
        let slots = if count <= FEW { count.min(columns(CARD_WIDTH.0)) } else { columns(240.0).max(3) }.max(1);
        let width = ((area.width - gap) / slots as f64 - gap).clamp(1.0, CARD_WIDTH.1).floor();
        let heights = Heights::new(width, area.height);
        let (sky, _) = area.split_top((area.height - heights.total()).max(1.0));

        // The links need room above the regions.
        let (side, above) = if count <= 3 { (0.15, 0.4) } else { (0.08, 0.15) };
        let (left, top) = (sky.width * side, sky.height * above);
        let regions = || frame.config.regions().iter().map(|region| frame.place(region));
        let places = regions().chain(frame.config.routing.users.iter().map(|user| user.place));
        let atlas =
            Atlas::cropped(places, Area { left, top, width: sky.width - 2.0 * left, height: sky.height - 1.5 * top }, 2.0);
        let radius = (sky.height / 14.0).min(sky.width / 60.0).clamp(6.0, if count > FEW { 8.0 } else { 11.0 });
        let spots = atlas.spots(regions().map(|place| (place, radius)), sky);
        let mut stage = Stage { area, sky, spots, cards: Vec::new(), heights, atlas };
        stage.place_cards(with_cards(frame, slots), (width, heights.total()), gap);
        stage
    }

    /// Puts each card as nearly beneath its region as its neighbors allow.
    fn place_cards(&mut self, mut regions: Vec<u8>, (width, height): (f64, f64), gap: f64) {
        sorted::sort_few(&mut regions, |a, b| self.center(*a).x < self.center(*b).x);
        let mut least = gap;
        for (at, region) in regions.iter().enumerate() {
            let most = self.area.width - (regions.len() - at) as f64 * (width + gap);
            let left = (self.center(*region).x - width / 2.0).min(most).max(least).round();
            self.cards.push((*region, Area { left, top: self.area.bottom() - height, width, height }));
            least = left + width + gap;
        }
    }

    pub(super) fn center(&self, region: u8) -> Point {
        self.spots[usize::from(region)].center
    }

    /// Draws the land, and keeps labels off the regions, the cards and everything below the map.
    pub(super) fn draw_land(&self, sheet: &mut Sheet) {
        self.atlas.draw_land(
            sheet,
            Area { height: self.cards.first().map_or(self.area.height, |(_, card)| card.top + 8.0), ..self.area },
        );
        self.spots.iter().for_each(|spot| sheet.reserve(Area::around(spot.center, spot.radius + 2.0, spot.radius + 2.0)));
        for (region, card) in &self.cards {
            let from = self.center(*region);
            sheet.reserve(*card);
            sheet.reserve(Area { left: from.x - 1.0, top: from.y, width: 2.0, height: card.top - from.y });
        }
        sheet.reserve(Area { top: self.area.bottom(), ..self.area });
        let corner = Point::new(self.area.right() - 4.0, 9.0);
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
            draw_highlight(sheet, frame.actors(), frame.config.node(region), spot, &|spot| square(spot, 5.0));
            sheet.push(square(Placement { radius: spot.radius + 2.0, ..spot }, 5.0).filled(Role::Paper));
            let is_well = frame.works(region) && !frame.is_cut_off(region);
            sheet.push(if is_well { square(spot, 4.0).filled(DATA) } else { square(spot, 4.0).outlined(Role::Ink, 2.0) });
            draw_status(sheet, frame.status(region), spot);
            if self.cards.iter().all(|(other, _)| *other != region) {
                let id = || Selectable::Node(frame.config.node(region)).id();
                sheet.describe(Area::around(spot.center, spot.radius, spot.radius), id, || {
                    Contents::without_values(frame, region).text(frame)
                });
                let name = Label::new(frame.region_name(region), 12.0, Role::Muted);
                sheet.label(&name, &beside(spot.center, spot.radius + 5.0, name.height()));
            }
        }
    }
}

/// The regions that get cards: the selected ones, those in trouble, the writer, and then the first ones.
fn with_cards(frame: &Frame<'_>, slots: usize) -> Vec<u8> {
    let writer = frame.writer();
    let rank = |region: u8| {
        let is_pointed = frame.is_selected(region) || frame.is_region(frame.options.focus.as_deref(), region);
        let reasons = [is_pointed, state::is_troubled(frame, region), writer == Some(region), true];
        reasons.iter().position(|applies| *applies)
    };
    let mut ranked: Vec<_> = frame.config.regions().iter().map(|region| (rank(region), region)).collect();
    sorted::sort_few(&mut ranked, |a, b| a < b);
    ranked.into_iter().take(slots).map(|(_, region)| region).collect()
}
