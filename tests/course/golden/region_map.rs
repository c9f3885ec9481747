//! The regions after two of them have sold the same seat.

use super::leases::last_picture;
use super::pictures::golden;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;

#[test]
fn the_lanes_of_a_double_sale() {
    let options = ViewOptions { span: Some((0.88e6, 2.1e6)), ..ViewOptions::sized(1026.0, 434.0) };
    golden("region-lanes-seat", &last_picture("region/same-seat", "lanes", &options), Theme::Light);
}

#[test]
fn the_map_of_a_double_sale() {
    golden("region-map-seat", &last_picture("region/same-seat", "world", &ViewOptions::sized(1026.0, 434.0)), Theme::Light);
}
