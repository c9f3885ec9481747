//! A panel with curves, and labels that stand beside them without crossing any.

use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::sheet::Sheet;

/// The distance of a label from its curve, pixels.
const GAP: f64 = 3.0;
/// The least distance from any curve, so that no other curve runs between a label and its own.
const CLEARANCE: f64 = GAP - 0.5;
/// The places that a label tries in a range, as fractions of its free width.
const PLACES: [f64; 9] = [0.5, 0.625, 0.375, 0.75, 0.25, 0.875, 0.125, 1.0, 0.0];

/// Points from left to right.
#[derive(Clone, Debug, Default)]
pub(super) struct Curve(pub(super) Vec<Point>);

impl Curve {
    /// The top and bottom of each segment between two x positions.
    fn heights(&self, left: f64, right: f64) -> impl Iterator<Item = (f64, f64)> + '_ {
        let first = self.0.partition_point(|point| point.x < left).saturating_sub(1);
        self.0[first..].windows(2).take_while(move |ends| ends[0].x <= right).map(move |ends| {
            let (from, to) = (ends[0], ends[1]);
            let y = |x: f64| from.towards(to, ((x - from.x) / (to.x - from.x)).clamp(0.0, 1.0)).y;
            let (start, end) = if from.x == to.x { (from.y, to.y) } else { (y(left), y(right)) };
            (start.min(end), start.max(end))
        })
    }

    /// The highest and lowest y between two x positions.
    fn extent(&self, left: f64, right: f64) -> Option<(f64, f64)> {
        self.heights(left, right).reduce(|all, each| (all.0.min(each.0), all.1.max(each.1)))
    }

    fn crosses(&self, area: Area) -> bool {
        let is_near = |(top, bottom): (f64, f64)| top - CLEARANCE < area.bottom() && area.top < bottom + CLEARANCE;
        self.heights(area.left - GAP, area.right() + GAP).any(is_near)
    }

    /// The highest point between two x positions.
    pub(super) fn peak(&self, (left, right): (f64, f64)) -> Option<Point> {
        let within = self.0.iter().copied().filter(|point| (left..=right).contains(&point.x));
        within.reduce(|highest, point| if point.y < highest.y { point } else { highest })
    }

    /// A level line of the same width.
    pub(super) fn level(&self, y: f64) -> Curve {
        Curve(self.0.first().into_iter().chain(self.0.last()).map(|end| Point::new(end.x, y)).collect())
    }

    /// Tints the area between this curve and a lower one.
    pub(super) fn fill(&self, sheet: &mut Sheet, lower: &Curve, role: Role) {
        if self.0.len() > 1 {
            sheet.push(Shape::polygon(self.0.iter().chain(lower.0.iter().rev()).copied().collect()).filled(role).faded(0.15));
        }
    }
}

/// The place of a label relative to a curve.
#[derive(Clone, Copy, Debug)]
pub(super) enum Place<'a> {
    Above(&'a Curve),
    Below(&'a Curve),
    /// Between an upper and a lower curve.
    Between(&'a Curve, &'a Curve),
}

impl Place<'_> {
    /// The y of a label's middle, if it fits between these x positions.
    fn y(self, left: f64, right: f64, height: f64) -> Option<f64> {
        match self {
            Place::Above(curve) => Some(curve.extent(left, right)?.0 - GAP - height / 2.0),
            Place::Below(curve) => Some(curve.extent(left, right)?.1 + GAP + height / 2.0),
            Place::Between(upper, lower) => {
                let (top, bottom) = (upper.extent(left, right)?.1, lower.extent(left, right)?.0);
                (bottom - top >= height).then_some((top + bottom) / 2.0)
            }
        }
    }
}

/// An area of the plot and the curves that are drawn in it.
#[derive(Debug)]
pub(super) struct Panel {
    /// The room for labels.
    area: Area,
    curves: Vec<Curve>,
}

impl Panel {
    pub(super) fn new(area: Area) -> Panel {
        Panel { area, curves: Vec::new() }
    }

    /// Draws a curve and keeps labels off it.
    pub(super) fn stroke(&mut self, sheet: &mut Sheet, curve: &Curve, (role, width, dash): (Role, f64, Dash)) {
        if curve.0.len() > 1 {
            sheet.push(Shape::polyline(curve.0.clone()).stroked(role, width, dash));
            self.curves.push(curve.clone());
        }
    }

    /// Whether an area lies in the panel and no curve crosses it.
    pub(super) fn is_clear(&self, area: Area) -> bool {
        self.area.contains(area) && !self.curves.iter().any(|curve| curve.crosses(area))
    }

    /// Writes a label at the nearest free place to the right of a point. Returns whether there was one.
    pub(super) fn label_beside(&self, sheet: &mut Sheet, label: &Label, from: Point) -> bool {
        let mut places = (1..10).map(|n| from.by(6.0 * f64::from(n), 0.0));
        places.any(|at| self.is_clear(label.area(at, Anchor::Start)) && sheet.label(label, &[(at, Anchor::Start)]).is_some())
    }

    /// Writes the first of these labels that fits one of the places, near the middle of a range of x positions. Returns whether
    /// one did.
    pub(super) fn label(&self, sheet: &mut Sheet, labels: &[Label], places: &[Place<'_>], (left, right): (f64, f64)) -> bool {
        let mut write = |label: &Label, place: Place<'_>, share: f64| {
            let (width, height) = (label.width(), label.height());
            let x = left + (right - left - width) * share;
            let Some(y) = place.y(x - GAP, x + width + GAP, height) else { return false };
            let at = Point::new(x + width / 2.0, y);
            self.is_clear(label.area(at, Anchor::Middle)) && sheet.label(label, &[(at, Anchor::Middle)]).is_some()
        };
        labels.iter().any(|label| places.iter().any(|place| PLACES.iter().any(|share| write(label, *place, *share))))
    }
}
