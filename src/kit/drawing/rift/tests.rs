use super::*;
use crate::geometry::direction_at;

const STAGE: Area = Area { left: 0.0, top: 0.0, width: 600.0, height: 440.0 };

/// A ring of nodes, clockwise from the top, each on the given side.
fn ring(sides: &[usize]) -> Vec<Obstacle> {
    let mut obstacles = Vec::new();
    for (n, &side) in sides.iter().enumerate() {
        let center = STAGE.middle().along(direction_at(n as f64 / sides.len() as f64), 160.0);
        obstacles.push(Obstacle { area: Area::around(center, 36.0, 36.0), side, is_node: true });
    }
    obstacles
}

fn rift(sides: &[usize], cut_line: Option<(Point, Point)>) -> Option<Rift> {
    let options = ViewOptions { cut_line, ..ViewOptions::sized(STAGE.width, STAGE.height) };
    Rift::around(STAGE, ring(sides), sides.iter().max()? + 1, &options)
}

#[test]
fn neighbors_on_a_ring_stay_on_their_own_ground() {
    for mut sides in [[0, 1, 1, 1, 1], [0, 0, 1, 1, 1], [0, 0, 1, 2, 2], [0, 1, 2, 3, 3]] {
        for _ in 0..sides.len() {
            sides.rotate_left(1);
            let rift = rift(&sides, None).unwrap_or_else(|| panic!("no rift for {sides:?}"));
            for obstacle in ring(&sides) {
                assert!(rift.holds(obstacle.side, obstacle.area.inset(11.0)), "{sides:?}: {obstacle:?}");
            }
        }
    }
}

#[test]
fn sides_that_take_turns_on_a_ring_need_panels() {
    assert!(rift(&[0, 1, 0, 1, 0, 1, 0, 1], None).is_none());
}

#[test]
fn the_rift_opens_along_the_drawn_line_in_either_direction() {
    let sides = [0, 1, 1, 1, 1];
    let probe = Point::new(40.0, 110.0);
    let falling = (Point::new(0.0, 0.02), Point::new(1.0, 0.42));
    let rising = (Point::new(1.0, 0.02), Point::new(0.0, 0.42));
    for (line, expected) in [(falling, 1), ((falling.1, falling.0), 1), (rising, 0)] {
        assert_eq!(rift(&sides, Some(line)).and_then(|rift| rift.side_at(probe)), Some(expected), "{line:?}");
    }
}

#[test]
fn a_message_ends_before_the_crack_and_on_its_own_side() {
    let sides = [0, 0, 1, 1, 1];
    let rift = rift(&sides, None).expect("a line parts them");
    let centers = Vec::from_iter(ring(&sides).iter().map(|obstacle| obstacle.area.middle()));
    assert_eq!(rift.edge(Route::straight(centers[0], centers[1])), None);
    let across = Route::straight(centers[0], centers[3]);
    let end = across.at(rift.edge(across).expect("it crosses the rift"));
    assert_eq!(rift.side_at(end), Some(0));
    assert_eq!(rift.side_at(end.along(centers[0].direction(centers[3]), 25.0)), Some(1));
}

#[test]
fn entangled_sides_are_enclosed_each_on_its_own_ground() {
    let sides = [0, 1, 0, 1, 0, 2, 0, 1];
    let options = ViewOptions::sized(STAGE.width, STAGE.height);
    let rift = Rift::on_map(STAGE, ring(&sides), &options).expect("it has several sides");
    assert!(rift.is_enclosing);
    for obstacle in ring(&sides) {
        assert!(rift.holds(obstacle.side, obstacle.area.inset(11.0)), "{obstacle:?}");
    }
    assert_eq!(rift.side_at(STAGE.middle()), Some(0));
    assert!(Rift::on_map(STAGE, ring(&[1, 1, 1]), &options).is_none());
}

#[test]
fn enclosed_neighbors_share_a_crack_unless_another_side_stands_between_them() {
    let row = |sides: [usize; 3]| {
        let mut obstacles = Vec::new();
        for (x, side) in [200.0, 230.0, 260.0].into_iter().zip(sides) {
            obstacles.push(Obstacle { area: Area::around(Point::new(x, 200.0), 10.0, 10.0), side, is_node: true });
        }
        Rift::enclosing(STAGE, obstacles, 0).expect("side 1 is enclosed")
    };
    assert_eq!(row([1, 1, 0]).grounds.len(), 2);
    let apart = row([1, 0, 1]);
    assert_eq!([200.0, 230.0, 260.0].map(|x| apart.side_at(Point::new(x, 200.0))), [Some(1), Some(0), Some(1)]);
}
