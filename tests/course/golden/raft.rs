//! Raft's snapshots, members, pipelines and reads, on the stage and in the log grid.

use super::pictures::golden;
use crate::playground::ring_and_logs::at_deletion;
use crate::support::lab::session_of;
use crate::support::legibility::{Fault, assert_legible_except};
use crate::support::scenarios::built_in;
use crate::support::scenes::texts;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::Scene;
use netsplit_lab::playback::{Goals, Playback};
use netsplit_scenario::verify::{ends_us, with_steps};
use netsplit_words::Lang;

const STEP_US: usize = 10_000;

/// A scenario's pictures, from its start until its steps are done.
fn pictures(id: &str, view: &'static str, options: ViewOptions) -> impl Iterator<Item = Scene> {
    let lesson = built_in(id);
    let plan = with_steps(&lesson).expect("it runs");
    let end_us = ends_us(&lesson).expect("it ends");
    (lesson.lesson.start_us..end_us).step_by(STEP_US).chain([end_us]).map(move |at_us| {
        let mut session = session_of(plan.clone());
        session.seek_time(at_us);
        Playback::new(session, options.lang, Goals::default(), 33.0).scene(view, &options).expect("Raft has this view")
    })
}

/// The first picture with a text that starts with these words.
#[track_caller]
fn first_with(words: &str, id: &str, view: &'static str, options: ViewOptions) -> Scene {
    let found = pictures(id, view, options).find(|scene| texts(scene).iter().any(|text| text.starts_with(words)));
    found.unwrap_or_else(|| panic!("{id} never shows \"{words}\""))
}

fn wide() -> ViewOptions {
    ViewOptions::sized(900.0, 420.0)
}

fn phone() -> ViewOptions {
    ViewOptions { lang: Lang::De, ..ViewOptions::sized(360.0, 280.0) }
}

#[test]
fn ring_and_logs_show_a_deleted_entry() {
    let scene = at_deletion(5, 1_500).scene("cluster", &ViewOptions::sized(1026.0, 429.0)).expect("Raft has this view");
    golden("raft-ring-and-logs", &scene, Theme::Light);
}

#[test]
fn the_grid_shows_snapshots_and_an_installation() {
    golden("raft-installation", &first_with("receiving snapshot up to 10: 2 of", "raft/far-behind", "log", wide()), Theme::Light);
}

#[test]
fn the_rows_show_a_leader_without_a_committed_write() {
    let scene = first_with("The new leader", "raft/no-up-to-date-check", "log", ViewOptions::sized(1026.0, 434.0));
    golden("raft-rows", &scene, Theme::Light);
}

#[test]
fn the_snapshot_view_shows_a_transfer() {
    golden("raft-snapshot", &first_with("2 of 4", "raft/far-behind", "snapshot", wide()), Theme::Light);
}

#[test]
fn the_grid_shows_configurations_and_a_full_window() {
    golden("raft-configurations", &first_with("1: −S1", "raft/replace-a-server", "log", wide()), Theme::Light);
    golden("raft-window-dark-360", &first_with("4 unterwegs", "raft/batches-and-window", "log", phone()), Theme::Dark);
}

#[test]
fn the_stage_shows_a_learner_and_a_waiting_read() {
    golden("raft-learner", &first_with("Learner", "raft/replace-a-server", "cluster", wide()), Theme::Light);
    golden("raft-read", &first_with("read waits", "raft/follower-reads", "cluster", wide()), Theme::Light);
}

#[test]
fn the_members_view_shows_the_voters_and_the_pause() {
    let options = ViewOptions { span: Some((740e3, 1300e3)), ..wide() };
    golden("raft-members", &first_with("109 ms", "raft/replace-a-server", "members", options), Theme::Light);
}

#[test]
fn the_grid_counts_the_repairs_of_the_papers_figure_7() {
    let scene = pictures("raft/figure-7", "log", wide()).last().expect("it has pictures");
    for (server, (deleted, copied)) in (1..).zip([(0, 2), (0, 7), (1, 1), (2, 1), (2, 6), (8, 8)]) {
        let label = scene.find(&format!("repair:{server}")).and_then(|shape| shape.label.clone());
        assert_eq!(label, Some(format!("{deleted} deleted, {copied} copied")));
        let ids = scene.shapes.iter().filter_map(|shape| shape.id.as_deref());
        assert_eq!(ids.filter(|id| id.starts_with(&format!("deleted:{server}:"))).count(), deleted, "they stay visible");
    }
}

#[test]
fn the_lanes_show_a_tie_and_the_next_term() {
    let scene = pictures("raft/split-vote", "lanes", ViewOptions { span: Some((80e3, 420e3)), ..wide() }).last();
    golden("raft-lanes", &scene.expect("it has pictures"), Theme::Light);
}

#[test]
fn no_text_of_the_grid_covers_another() {
    for id in
        ["raft/far-behind", "raft/replace-a-server", "raft/batches-and-window", "raft/joint-as-union", "raft/follower-reads"]
    {
        for options in [wide(), ViewOptions { height: 360.0, ..phone() }] {
            pictures(id, "log", options).for_each(|scene| assert_legible_except(&[Fault::Shortened], &scene, id));
        }
    }
}

#[test]
fn each_side_counts_the_voters_of_its_own_configuration() {
    let last = pictures("raft/joint-as-union", "cluster", wide()).last().expect("it has pictures");
    for words in ["old 1 of 3, new 3 of 3: no majority", "2 of 3 voters: a majority", "2 of 3"] {
        assert!(last.label.contains(words) || texts(&last).contains(&words), "{words}: {}", last.label);
    }
}

#[test]
fn a_snapshot_causes_no_conflict_and_hides_no_write() {
    for scene in pictures("raft/far-behind", "cluster", wide()) {
        let mut labels = scene.shapes.iter().filter_map(|shape| shape.label.as_deref());
        assert_eq!(labels.find(|label| label.contains("differs") || label.contains("lacks")), None);
    }
}
