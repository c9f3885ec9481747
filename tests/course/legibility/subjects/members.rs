//! Raft's Members and Lanes views, and the runs that offer them.

use crate::legibility::decisive::shows;
use crate::legibility::{WINDOWS, write_sheet};
use crate::support::lab::lab_of;
use crate::support::legibility::text_faults;
use crate::support::scenarios::{built_in, plan_of};
use netsplit_base::NodeId;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_lab::inspect::system::SystemGuide;
use netsplit_lab::playback::Playback;
use netsplit_scenario::verify::{ends_us, with_steps};
use netsplit_sim::plan::{Action, Plan, Setting};
use netsplit_words::{self as words, Lang};

/// A cluster that S1 leads, at 800 ms.
fn cluster(servers: u16, spares: i64, joint: bool, seed: u64) -> Playback {
    let mut plan = Plan { seed, ..plan_of("raft/replace-a-server") };
    plan.cluster.servers = servers;
    plan.settings.retain(|setting| setting.name != "spare_servers");
    let settings = [("spare_servers", spares), ("joint_consensus", joint.into())];
    plan.settings.extend(settings.map(|(name, value)| Setting { name: name.into(), value }));
    let mut lab = lab_of(plan);
    wait(&mut lab, 800);
    lab
}

fn wait(lab: &mut Playback, ms: u64) {
    lab.seek_time(lab.cursor().at_us + ms * 1000);
    lab.work(&mut |_| false);
}

fn ask(lab: &mut Playback, verb: &str, args: &[u64]) {
    lab.act(Action::System { verb: verb.into(), node: NodeId(0), args: args.to_vec(), text: String::new() }).expect("S1 agrees");
}

fn picture(lab: &Playback) -> Scene {
    lab.scene("members", &ViewOptions::sized(1100.0, 622.0)).expect("the run has the view")
}

fn label(scene: &Scene, id: &str) -> String {
    scene.find(id).and_then(|shape| shape.label.clone()).unwrap_or_default()
}

fn committed(lab: &Playback) -> u64 {
    lab.run().session().run().brief_nodes().iter().filter_map(|node| Some(node.log.as_ref()?.committed)).max().unwrap_or(0)
}

#[track_caller]
fn assert_legible(lab: &Playback, name: &str) {
    for lang in [Lang::De, Lang::En] {
        let sizes = WINDOWS.iter().map(|window| window.whole).chain([WINDOWS[0].of_pair]);
        let options =
            sizes.map(|(width, height)| ViewOptions { lang, verdicts_elsewhere: true, ..ViewOptions::sized(width, height) });
        let scenes = Vec::from_iter(options.map(|options| lab.scene("members", &options).expect("the run has the view")));
        write_sheet(&format!("members.{name}"), &scenes);
        assert_eq!(Vec::from_iter(scenes.iter().flat_map(text_faults)), [""; 0], "{name} at {}", lab.cursor().at_us);
    }
}

#[track_caller]
fn assert_says(lab: &Playback, name: &str, status: &str) {
    assert_legible(lab, name);
    assert!(shows(&picture(lab), status, true), "{}", picture(lab).label);
}

#[test]
fn only_the_runs_that_use_a_feature_have_its_tab() {
    let tabs = |id| SystemGuide::of(lab_of(plan_of(id)).run()).description().views.join(" ");
    assert_eq!(tabs("raft/leader-crash"), "cluster log lanes space-time history");
    assert_eq!(tabs("raft/replace-a-server"), "cluster members log lanes space-time history");
    assert_eq!(tabs("raft/far-behind"), "cluster snapshot log lanes space-time history");
}

#[test]
fn both_groups_show_a_majority_exactly_when_the_joint_entry_is_committed() {
    let counts = regex_lite::Regex::new(r"(\d) of 6 old and (\d) of 5 new").unwrap();
    for seed in 1..=3 {
        let mut lab = cluster(9, 3, true, seed);
        ask(&mut lab, "set-voters", &[2, 4, 6, 7, 9]);
        let mut seen = [false; 3];
        while !seen[2] && lab.cursor().at_us < 3_000_000 {
            lab.step();
            let log = lab.run().session().run().log(NodeId(0), 1, 99);
            let Some(joint) = log.iter().find(|entry| entry.label.contains('&')) else { continue };
            let scene = picture(&lab);
            let Some(found) = counts.captures(&scene.label) else {
                assert!(committed(&lab) >= joint.index, "seed {seed}: {}", scene.label);
                continue;
            };
            let majorities = usize::from(&found[1] >= "4") + usize::from(&found[2] >= "3");
            assert_eq!(majorities == 2, committed(&lab) >= joint.index, "seed {seed}");
            if !std::mem::replace(&mut seen[majorities], true) {
                assert_legible(&lab, &format!("nine-{majorities}"));
            }
        }
        assert!(seen[0] && seen[2], "seed {seed}");
    }
}

#[test]
fn the_pause_is_the_time_between_the_commits_of_two_leaders() {
    for (seed, joint, stalls) in [(2, false, false), (3, true, false), (4, false, true), (5, true, true)] {
        let mut lab = cluster(6, 1, joint, seed);
        ask(&mut lab, "replace-server", &[1, 6]);
        let (mut index, mut last_us) = (committed(&lab), 0);
        let leads = |lab: &Playback, index| {
            lab.run().session().run().node(NodeId(0)).and_then(|it| it.log).is_some_and(|log| log.committed == index)
        };
        while leads(&lab, committed(&lab)) {
            if committed(&lab) > index {
                if stalls && last_us == 0 {
                    lab.act(Action::Pause(NodeId(0))).expect("it runs");
                }
                (index, last_us) = (committed(&lab), lab.cursor().at_us);
            }
            lab.step().expect("another server commits");
        }
        let pause = words::duration(Lang::En, lab.cursor().at_us - last_us);
        wait(&mut lab, 2000);
        assert_says(&lab, &format!("pause-{seed}"), &pause);
        assert_eq!(label(&picture(&lab), "course:pause").contains("hands over"), !stalls);
    }
}

#[test]
fn a_stuck_change_says_what_it_waits_for_and_the_next_change_replaces_it() {
    let mut lab = cluster(4, 1, false, 2);
    lab.act(Action::Crash(NodeId(3))).expect("it runs");
    ask(&mut lab, "add-server", &[4]);
    wait(&mut lab, 1000);
    assert_says(&lab, "stuck", "The change waits for S4");
    ask(&mut lab, "remove-server", &[4]);
    wait(&mut lab, 300);
    assert_says(&lab, "abandoned", "The change was abandoned");
    ask(&mut lab, "remove-server", &[2]);
    wait(&mut lab, 300);
    assert_says(&lab, "removal", "are now S1 and S3");
    ask(&mut lab, "add-learner", &[2]);
    wait(&mut lab, 300);
    assert_says(&lab, "learner", "the voters stay the same");
}

#[test]
fn a_partition_and_a_broken_rule_leave_the_picture_legible() {
    let scenario = built_in("raft/joint-as-union");
    let (mut lab, end_us) = (lab_of(with_steps(&scenario).expect("it runs")), ends_us(&scenario).expect("it ends"));
    while lab.cursor().at_us < end_us {
        wait(&mut lab, 50);
        assert_legible(&lab, "union");
        assert!(!picture(&lab).label.starts_with("Joint consensus"));
    }
}

/// The description of the last band in a server's lane.
fn last_band(scene: &Scene, server: u16) -> String {
    let lane = format!("role:{server}:");
    let band = scene.shapes.iter().rfind(|shape| shape.id.as_ref().is_some_and(|id| id.starts_with(&lane)));
    band.and_then(|shape| shape.label.clone()).unwrap_or_default()
}

#[test]
fn each_lane_ends_in_its_servers_role_and_votes() {
    let mut lab = lab_of(plan_of("raft/split-vote"));
    wait(&mut lab, 100);
    while lab.cursor().at_us < 500_000 {
        lab.step().expect("the run goes on");
        let scene = lab.scene("lanes", &ViewOptions::sized(1100.0, 622.0)).expect("the run has the view");
        for node in lab.run().session().run().brief_nodes() {
            let band = last_band(&scene, node.id.0);
            let is_right = match node.role.name() {
                "leader" => band.ends_with("Leader of term 2"),
                "candidate" => band.ends_with(&format!("Candidate: {} of 4 votes", node.votes.len())),
                _ => band.ends_with("Follower") || band.contains("Voted for"),
            };
            assert!(is_right, "{band} at {}", lab.cursor().at_us);
        }
    }
}
