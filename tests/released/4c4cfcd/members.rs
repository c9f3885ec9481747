//! A program that names the members of 4c4cfcd that the earlier lists lack, except generic ones. They are there if this compiles.

#![allow(deprecated, elided_lifetimes_in_paths)]

use netsplit::*;

members! {
    lab::playback::ExperimentRow [] {text actions from_us after_ending measured repair repair_text repair_leads_on} ()
    lab::playback::FailedLine [] {line text} ()
    lab::playback::MovableRow [] {ids name actions at_us from_us to_us was_us missed invitation} ()
    lab::playback::MovedRow [] {at_us branched missed} ()
    lab::playback::Playback [] {} (experiment undo_experiment movable move_begin move_work cancel_move program_failure failed_line event_by_id lesson_span fix_start_us sweep_begin sweep_work)
    lab::playback::ProgramFailure [] {property title at_us event_n steps} ()
    lab::playback::ProgramSend [] {text link at_us event_n line} ()
    lab::playback::ProgramStep [] {text label link at_us event_n line sent} ()
    lab::playback::StretchRow [] {from_us to_us name harm warning violated when} ()
    lab::playback::Sweep [] {} (samples row)
    lab::playback::SweepOptions [] {from_us to_us samples} ()
    lab::playback::SweepRow [] {stretches samples until_us done} ()
    scenario::lesson::Lesson [] {lanes} ()
    scenario::schema::AimedFault [] {on after fault lasts faults chance times gap waits} ()
    scenario::schema::Exercise [] {continues rules checks} ()
    scenario::schema::Fix [] {about} ()
    scenario::schema::RandomFault [] {reorder_by} ()
    scenario::schema::Scenario [] {lanes} ()
    scenario::schema::Story [] {subjects what_if} ()
    scenario::schema::Test [] {aimed servers end operations generator settings network disk} ()
    scenario::schema::Trigger [Campaigned Voted Elected Committed Saved] {} ()
    scenario::schema::WhatIf [] {step lead outcomes} ()
    scenario::schema::WhatIfOutcome [] {condition verdict harm border example} ()
    scenario::toml::grammar::Shape [TextOrTable] {} ()
}
