use super::*;
use crate::geometry::Point;
use crate::layout::ViewOptions;
use crate::legend::Legend;
use crate::scene::Anchor;

const BLUE: Role = Role::Epoch(0);

fn text(x: f64, y: f64, content: &str, size: f64) -> Shape {
    Shape::text(Point::new(x, y), content, size).anchored(Anchor::Start).bold()
}

fn rect(x: f64, y: f64, width: f64, height: f64) -> Shape {
    Shape::rect(Point::new(x, y), width, height, 4.0)
}

/// A stage with one wide bar, and these shapes on top.
fn stage(shapes: impl IntoIterator<Item = Shape>) -> Scene {
    let mut scene = Scene::new(560.0, 350.0, "A bar");
    scene.push(rect(8.0, 150.0, 544.0, 60.0).filled(BLUE));
    scene.shapes.extend(shapes);
    scene
}

fn card(scene: Scene) -> Scene {
    thumbnail(scene, false, 288.0, 180.0)
}

fn words(scene: &Scene) -> Vec<&str> {
    scene.shapes.iter().filter_map(text_of).map(|text| text.content.as_str()).collect()
}

fn banner() -> [Shape; 4] {
    [
        rect(8.0, 8.0, 544.0, 60.0).filled(Role::Raised),
        text(20.0, 38.0, "10", 40.0).filled(Role::Violated),
        text(100.0, 26.0, "Balance", 14.0),
        text(100.0, 46.0, "Charged twice", 14.0),
    ]
}

#[test]
fn legends_and_chips_go_and_the_rest_fills_the_card() {
    let chip = [
        rect(12.0, 3.0, 340.0, 24.0).filled(Role::Raised).outlined(Role::Ink, 1.0),
        Shape::circle(Point::new(27.0, 15.0), 6.5).outlined(Role::Ink, 1.5),
        text(40.0, 15.0, "Broken rule", 12.0),
    ];
    let mut scene = stage(chip);
    let options = ViewOptions::sized(scene.width, 600.0);
    let swatch = rect(0.0, -6.0, 12.0, 12.0).filled(BLUE);
    Legend::new(&options, vec![(vec![swatch], "Committed".to_owned())]).draw(&mut scene, &options, options.width);
    assert_eq!(card(scene).shapes, [Shape::rect(Point::new(8.0, 75.0), 272.0, 30.0, 2.0).filled(BLUE)]);
}

#[test]
fn the_decisive_figure_stays_large_with_its_name_and_color() {
    let card = card(stage(banner()));
    assert_eq!(words(&card), ["10", "Balance"]);
    let [bar, figure, _] = &card.shapes[..] else { panic!("the banner's panel is left: {card:?}") };
    assert_eq!(figure.fill, Some(Role::Violated));
    assert!(text_of(figure).is_some_and(|text| text.size >= 40.0) && figure.area().bottom() < bar.area().top);
}

#[test]
fn a_pair_gets_no_headline() {
    let scene = stage([text(20.0, 300.0, "The write is lost", 14.0)]);
    assert_eq!(words(&card(scene.clone())), ["The write is lost"]);
    assert!(words(&thumbnail(scene, true, 288.0, 180.0)).is_empty());
}

#[test]
fn both_runs_of_a_pair_keep_their_titles() {
    let results = [(8.0, "abgelehnt"), (200.0, "ergab 1"), (400.0, "erledigt")].map(|(x, result)| text(x, 180.0, result, 20.0));
    let titles = [text(8.0, 100.0, "CP-Speicher", 17.0), text(300.0, 100.0, "AP-Speicher", 17.0)];
    let card = thumbnail(stage(results.into_iter().chain(titles)), true, 288.0, 180.0);
    assert!(words(&card).ends_with(&["CP-Speicher", "AP-Speicher"]), "{:?}", words(&card));
}

#[test]
fn a_red_statement_comes_first_and_a_code_is_no_headline() {
    let red = text(20.0, 40.0, "charged twice", 12.0).filled(Role::Violated);
    assert_eq!(words(&card(stage([red, text(20.0, 300.0, "The write is lost", 16.0)]))), ["charged twice"]);
    let codes = [text(20.0, 40.0, "put x 1: acknowledged", 14.0), text(20.0, 300.0, "Sequence number 1, view 0", 14.0)];
    assert!(words(&card(stage(codes))).is_empty());
}

#[test]
fn a_name_grows_to_a_legible_size_only_if_its_node_has_room() {
    let node = |radius: f64| {
        let center = Point::new(280.0, 80.0);
        card(stage([Shape::circle(center, radius).outlined(BLUE, 2.0), Shape::text(center, "S1", 13.0).bold()]))
    };
    let sizes = |scene: Scene| scene.shapes.iter().filter_map(text_of).map(|text| text.size.round()).collect::<Vec<_>>();
    assert_eq!(sizes(node(30.0)), [LEGIBLE]);
    assert!(sizes(node(16.0)).is_empty());
}

#[test]
fn a_vector_keeps_all_its_entries_or_none() {
    let vector = |gap: f64| card(stage([0.0, 1.0, 2.0].map(|n| text(100.0 + n * gap, 180.0, &n.to_string(), 18.0))));
    assert_eq!(words(&vector(40.0)), ["0", "1", "2"]);
    assert!(words(&vector(14.0)).is_empty());
}

#[test]
fn an_operation_on_a_lane_stays_and_a_callout_goes() {
    let boxes = |top: f64| {
        let lane = Shape::line(Point::new(8.0, 100.0), Point::new(552.0, 100.0)).outlined(Role::Line, 1.0);
        let card =
            card(stage([lane, rect(90.0, top, 90.0, 28.0).outlined(Role::Ink, 1.0), text(100.0, top + 14.0, "read x", 12.0)]));
        card.shapes.iter().filter(|shape| is_box(shape)).count()
    };
    assert_eq!([boxes(86.0), boxes(50.0)], [2, 1]);
}

#[test]
fn a_struck_value_stays_struck() {
    let value = text(100.0, 180.0, "Ann", 20.0);
    let strike = Shape::line(Point::new(100.0, 180.0), Point::new(value.area().right(), 180.0)).outlined(Role::Ink, 1.0);
    let card = card(stage([value, strike]));
    let [_, value, strike] = &card.shapes[..] else { panic!("{card:?}") };
    assert!((value.area().width - strike.area().width).abs() < 0.1 && value.area().inset(-0.1).contains(strike.area()));
}

#[test]
fn an_empty_scene_gives_an_empty_thumbnail_with_its_description() {
    assert_eq!(card(Scene::new(560.0, 350.0, "Nothing yet")), Scene::new(288.0, 180.0, "Nothing yet"));
}
