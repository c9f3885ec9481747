//! The Votes view of two-phase commit.

use super::leases::last_picture;
use super::pictures::golden;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_words::Lang;

#[test]
fn all_participants_are_in_doubt() {
    let scene = last_picture("commit/coordinator-crashes", "votes", &ViewOptions::sized(1100.0, 600.0));
    golden("votes-blocked", &scene, Theme::Light);
}

#[test]
fn a_lock_refuses_a_transaction_on_a_phone() {
    let options = ViewOptions { lang: Lang::De, ..ViewOptions::sized(360.0, 280.0) };
    golden("votes-locked-360", &last_picture("commit/locked-key", "votes", &options), Theme::Dark);
}
