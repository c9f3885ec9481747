//! Draws the illustration on a course card from a line of text, such as `leader 40 50 @20; crash 40 50; ask 120 50`.
//!
//! `symbols.txt` defines the symbols other than the emblems in the same notation,
//! which "A lesson's card" in `docs/development/extending.md` describes.

mod item;

use super::emblem::Emblem;
use super::geometry::Point;
use super::scene::{Role, Shape};
use item::Item;

const SYMBOLS: &str = include_str!("symbols.txt");
/// Width and height of an illustration, in its own units. On a card, a unit is about a pixel.
const GRID: (f64, f64) = (160.0, 100.0);
/// The radius with which symbols are defined.
const SYMBOL: f64 = 10.0;
/// The width of an outline.
const OUTLINE: f64 = 2.0;

/// The items after `name:` in a file, including those on the indented lines below.
pub fn entry(file: &str, name: &str) -> Option<String> {
    let mut lines = file.lines();
    let first = lines.find_map(|line| line.strip_prefix(name)?.strip_prefix(':'))?;
    Some([first].into_iter().chain(lines.take_while(|line| line.starts_with(' '))).collect())
}

/// The shapes of the items, centered in a picture of this size. `None` if an item is malformed.
pub fn shapes(items: &str, width: f64, height: f64) -> Option<Vec<Shape>> {
    let scale = (width / GRID.0).min(height / GRID.1);
    let origin = Point::new((width - GRID.0 * scale) / 2.0, (height - GRID.1 * scale) / 2.0);
    Pen { origin, scale, color: Role::Epoch(0) }.items(items)
}

/// The coordinates and the color that items inherit.
#[derive(Clone, Copy)]
struct Pen {
    origin: Point,
    scale: f64,
    color: Role,
}

impl Pen {
    fn items(self, items: &str) -> Option<Vec<Shape>> {
        let mut shapes = Vec::new();
        for item in items.split(';') {
            let item = Item::parse(item)?;
            let drawn = Pen { color: item.color.unwrap_or(self.color), ..self }.item(&item)?;
            shapes.extend(drawn.into_iter().map(|shape| shape.faded(item.opacity)));
        }
        Some(shapes)
    }

    fn item(self, item: &Item<'_>) -> Option<Vec<Shape>> {
        let points: Vec<Point> = item.points.iter().map(|at| self.origin.along(*at, self.scale)).collect();
        let size = |usual: f64| item.size.unwrap_or(usual) * self.scale;
        let each = |shape: &dyn Fn(Point) -> Shape| points.iter().map(|at| shape(*at)).collect();
        let stroked = |shape: Shape, width| shape.stroked(self.color, width, item.dash);
        let painted = |shape| if item.is_hollow { stroked(shape, OUTLINE * self.scale) } else { shape.filled(self.color) };
        let emblems = |emblem: Emblem| points.iter().flat_map(|at| emblem.shapes(*at, size(13.0), self.color)).collect();
        Some(match (item.name, &points[..]) {
            ("client", _) => emblems(Emblem::Person),
            ("crown", _) => emblems(Emblem::Crown),
            ("lock", _) => emblems(Emblem::Padlock),
            ("burst", _) => emblems(Emblem::Burst),
            ("disc", _) => each(&|at| painted(Shape::circle(at, size(SYMBOL)))),
            ("text", _) => each(&|at| Shape::text(at, item.text, size(15.0)).bold().filled(self.color)),
            ("box", &[from, to]) => vec![painted(Shape::rect(from, to.x - from.x, to.y - from.y, size(3.0)))],
            ("area", [_, _, _, ..]) => vec![painted(Shape::polygon(points))],
            ("line", [_, _, ..]) => vec![stroked(Shape::polyline(points), size(3.0))],
            ("arrow", &[.., from, tip]) => {
                let (direction, width) = (from.direction(tip), size(3.0));
                let base = tip.along(direction, -2.8 * width);
                let corner = |side: f64| base.along(direction.right(), side * width);
                let shaft = Shape::polyline([&points[..points.len() - 1], &[base.towards(tip, 0.1)]].concat());
                vec![stroked(shaft, width), Shape::polygon(vec![tip, corner(1.6), corner(-1.6)]).filled(self.color)]
            }
            (name, _) => {
                let symbol = entry(SYMBOLS, name)?;
                let drawn = points.iter().map(|&origin| Pen { origin, scale: size(13.0) / SYMBOL, ..self }.items(&symbol));
                drawn.collect::<Option<Vec<_>>>()?.concat()
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_entry_ends_with_its_indented_lines() {
        assert_eq!(entry("ab: 1\na: 2;\n  3\nb: 4;\n  5", "a").as_deref(), Some(" 2;  3"));
    }

    #[test]
    fn an_illustration_is_scaled_and_centered() {
        let disc = Shape::circle(Point::new(200.0, 100.0), 10.0).filled(Role::Ink);
        assert_eq!(shapes("disc 80 50 @5 ink", 400.0, 200.0), Some(vec![disc]));
    }

    #[test]
    fn a_malformed_item_gives_no_picture() {
        for items in ["", "sever 1 1", "server", "server 1 1 1", "server 1 1 pink", "arrow 1 1", "disc 1 1 @", "text 1 1 \"a"] {
            assert_eq!(shapes(items, 160.0, 100.0), None, "{items}");
        }
    }
}
