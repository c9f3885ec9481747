//! Reads one item of an illustration.

use crate::geometry::Point;
use crate::scene::{Dash, Role};

/// There is no red, which would announce a violation.
const COLORS: [(&str, Role); 6] = [
    ("blue", Role::Epoch(0)),
    ("gold", Role::Epoch(1)),
    ("teal", Role::Epoch(2)),
    ("ink", Role::Ink),
    ("gray", Role::Line),
    ("paper", Role::Paper),
];

/// A shape or symbol, with its places and its look.
pub(super) struct Item<'a> {
    pub(super) name: &'a str,
    pub(super) points: Vec<Point>,
    pub(super) text: &'a str,
    /// A radius, a line's width or a font size.
    pub(super) size: Option<f64>,
    pub(super) color: Option<Role>,
    pub(super) opacity: f64,
    pub(super) dash: Dash,
    pub(super) is_hollow: bool,
}

impl<'a> Item<'a> {
    pub(super) fn parse(item: &'a str) -> Option<Self> {
        let (words, text) = item.strip_suffix('"').and_then(|item| item.split_once('"')).unwrap_or((item, ""));
        let mut words = words.split_whitespace();
        let (name, points) = (words.next()?, Vec::new());
        let mut item = Item { name, points, text, size: None, color: None, opacity: 1.0, dash: Dash::Solid, is_hollow: false };
        while let Some(word) = words.next() {
            match (word, word.parse()) {
                (_, Ok(x)) => item.points.push(Point::new(x, words.next()?.parse().ok()?)),
                ("pale", _) => item.opacity = 0.2,
                ("dotted", _) => item.dash = Dash::Dotted,
                ("hollow", _) => item.is_hollow = true,
                _ if word.starts_with('@') => item.size = Some(word[1..].parse().ok()?),
                _ => item.color = Some(COLORS.iter().find(|(name, _)| *name == word)?.1),
            }
        }
        (!item.points.is_empty()).then_some(item)
    }
}
