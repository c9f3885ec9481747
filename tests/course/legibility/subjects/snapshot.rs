//! Raft's Snapshot view, and the details of its Log view.

use crate::legibility::decisive::shows;
use crate::legibility::{WINDOWS, write_sheet};
use crate::support::lab::{lab_of, seek};
use crate::support::legibility::text_faults;
use crate::support::scenarios::built_in;
use netsplit_base::NodeId;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_lab::playback::Playback;
use netsplit_scenario::verify::{ends_us, with_steps};
use netsplit_sim::plan::Plan;
use netsplit_words::Lang;

/// A run in which S2 misses entries, and the leader crashes later.
fn plan(seed: u64, servers: u16, keys: u32, every: u32) -> Plan {
    let text = format!(
        r#"id = "raft/test"
        system = "raft"
        title = "Test"
        [plan]
        seed = {seed}
        cluster = {{ servers = {servers}, clients = 2 }}
        end = "4 s"
        settings = {{ snapshot_entries = {every}, snapshot_chunk_items = 2 }}
        network = {{ delay = "10 ms to 24 ms", loss = "3 %" }}
        generator = {{ from = "250 ms", until = "4 s", every = "80 ms to 110 ms", keys = {keys}, mix = {{ put = 1 }} }}
        faults = [
            {{ at = "20 ms", do = {{ choose = "timer election of S1" }} }},
            {{ at = "500 ms", do = {{ crash = "S2" }} }},
            {{ at = "2 s", do = {{ restart = "S2" }} }},
            {{ at = "2600 ms", do = {{ crash = "S1" }} }},
        ]"#
    );
    netsplit_scenario::file::read("test.toml", &text).expect("it compiles").1.plan
}

/// Calls `visit` at moments up to `end_us`.
fn play(plan: Plan, end_us: u64, step_us: usize, mut visit: impl FnMut(&Playback)) {
    let mut lab = lab_of(plan);
    for at_us in (0..=end_us).step_by(step_us) {
        seek(&mut lab, at_us);
        visit(&lab);
    }
}

fn spoken<'a>(scene: &'a Scene, id: &str) -> Option<&'a str> {
    scene.find(id)?.label.as_deref()
}

#[test]
fn the_folded_entries_and_the_gap_agree_with_the_logs() {
    for plan in [plan(1, 9, 3, 7), plan(2, 3, 9, 20)] {
        let (mut struck, mut kept, mut gaps, mut installed) = (0, 0, 0, 0);
        let mut commands = std::collections::BTreeMap::new();
        play(plan, 2_590_000, 10_000, |lab| {
            let (run, scene) =
                (lab.run().session().run(), lab.scene("snapshot", &ViewOptions::sized(1026.0, 434.0)).expect("a view"));
            let [leader, follower] = [0, 1].map(|n| run.node(NodeId(n)).and_then(|node| node.log).expect("a log"));
            commands.extend(run.log(NodeId(0), 1, leader.last).into_iter().map(|entry| (entry.index, entry.label)));
            for (index, command) in &commands {
                let Some(text) = spoken(&scene, &format!("folded:{index}")) else { continue };
                assert!(*index < leader.first && text.contains(&format!(" {command}:")), "{text}");
                // Each write has its own value.
                let survives = spoken(&scene, "snapshot:0").expect("a snapshot").split([' ', ',']).any(|item| item == command);
                assert_eq!(text.contains("overwritten"), !survives, "{text}");
                *(if survives { &mut kept } else { &mut struck }) += 1;
            }
            if let Some(text) = spoken(&scene, "gap").filter(|text| text.starts_with("S2 needs entries")) {
                let (first, last) = (follower.last + 1, leader.first - 1);
                let is_gone = run.nodes().iter().all(|node| run.log(node.id, first, last).is_empty());
                assert_eq!(
                    text,
                    format!("S2 needs entries {first} to {last}{}", if is_gone { ". No log has them." } else { "" })
                );
                gaps += 1;
            }
            if scene.find("replaced").and(scene.find("snapshot:1")).is_some() {
                assert_eq!(spoken(&scene, "figure"), Some(&*format!("{} entries in one snapshot", follower.first - 1)));
                installed += 1;
            }
        });
        assert!(struck * kept * gaps * installed > 0, "{struck} {kept} {gaps} {installed}");
    }
}

#[test]
fn the_texts_can_be_read_in_other_runs() {
    let variants = ["snapshot-discards-log", "snapshot-keeps-conflict", "snapshot-keeps-members", "snapshot-off-by-one"];
    let own = [plan(3, 9, 9, 20), plan(4, 2, 1, 1), plan(5, 5, 3, 0)].map(|plan| (plan, 3_500_000));
    for (n, (plan, end_us)) in own.into_iter().chain(variants.map(scripted)).enumerate() {
        play(plan, end_us, end_us as usize / 31, |lab| {
            let options = WINDOWS.iter().zip([Lang::En, Lang::De].into_iter().cycle()).map(|(window, lang)| ViewOptions {
                lang,
                verdicts_elsewhere: true,
                ..ViewOptions::sized(window.whole.0, window.whole.1)
            });
            let scenes = Vec::from_iter(options.map(|options| lab.scene("snapshot", &options).expect("a view")));
            let name = format!("raft.snapshot-{n}.{}", lab.cursor().at_us / 1_000);
            write_sheet(&name, &scenes);
            let found = Vec::from_iter(scenes.iter().flat_map(text_faults));
            assert!(found.is_empty(), "{name}: {found:?}");
        });
    }
}

/// A scenario's plan with its steps, and the time of its ending.
fn scripted(name: &str) -> (Plan, u64) {
    let scenario = built_in(&format!("raft/{name}"));
    (with_steps(&scenario).expect("it runs"), ends_us(&scenario).expect("it ends"))
}

#[test]
fn the_log_view_shows_the_leaders_indexes_only_where_they_matter() {
    let ever_shows = |name, selected: Option<&str>, text| {
        let ((plan, end_us), mut is_shown) = (scripted(name), false);
        let options = ViewOptions { selected: selected.map(str::to_owned), ..ViewOptions::sized(1026.0, 434.0) };
        play(plan, end_us, 20_000, |lab| is_shown |= shows(&lab.scene("log", &options).expect("a view"), text, false));
        is_shown
    };
    assert!(!ever_shows("far-behind", None, "next index"));
    assert!(ever_shows("far-behind", Some("node:2"), "next index"));
    assert!(ever_shows("far-behind", None, "snapshot up to entry 10: x=9, y=7, z=6"));
    for variant in ["figure-7", "ack-last-index", "batches-and-window"] {
        assert!(ever_shows(variant, None, "next index"), "{variant}");
    }
}
