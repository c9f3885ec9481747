//! The cluster view of systems with tiers.

use super::leases::last_picture;
use super::pictures::golden;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_words::Lang;

#[test]
fn participants_wait_for_a_crashed_coordinator() {
    let scene = last_picture("commit/coordinator-crashes", "cluster", &ViewOptions::sized(1066.0, 434.0));
    golden("tiers-commit", &scene, Theme::Light);
}

#[test]
fn the_tiers_of_the_bus_are_rows_on_a_phone() {
    let options = ViewOptions { lang: Lang::De, ..ViewOptions::sized(360.0, 330.0) };
    golden("tiers-bus-dark-360", &last_picture("bus/delivered-twice", "cluster", &options), Theme::Dark);
}
