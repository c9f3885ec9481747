//! The check of legibility finds each kind of fault.

use crate::support::legibility::text_faults;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::scene::{Role, Scene, Shape};

#[test]
fn each_fault_is_found() {
    let text = |x, content, size| Shape::text(Point::new(x, 50.0), content, size);
    let bar = || Shape::rect(Point::new(50.0, 0.0), 50.0, 100.0, 0.0).filled(Role::Ink);
    let found = |shapes: &[Shape]| text_faults(&Scene { shapes: shapes.to_vec(), ..Scene::new(100.0, 100.0, "") }).join("; ");
    assert_eq!(found(&[bar(), text(25.0, "S1", 12.0), text(75.0, "S2", 12.0)]), "");
    assert_eq!(found(&[text(50.0, "S1", 11.0)]), "`S1` is too small");
    assert_eq!(found(&[text(99.0, "S1", 12.0)]), "`S1` leaves the picture");
    assert_eq!(found(&[text(50.0, "no-…", 12.0)]), "`no-…` is shortened");
    assert_eq!(found(&[text(50.0, "S1", 12.0), bar()]), "`S1` is covered");
    assert_eq!(found(&[bar(), text(50.0, "S1", 12.0)]), "`S1` crosses a box's edge");
    assert_eq!(found(&[text(50.0, "S1", 12.0), text(55.0, "S2", 12.0)]), "`S1` overlaps `S2`");
}
