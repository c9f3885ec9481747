//! The slots of Multi-Paxos, and Raft beside them, with more servers, lost messages and a crashed leader.

use crate::legibility::{WINDOWS, decisive, write_sheet};
use crate::support::lab::{lab_of, seek};
use crate::support::legibility::text_faults;
use crate::support::scenarios::from_toml;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::EntryState;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_lab::playback::Playback;
use netsplit_words::Lang;

const STORM: &str = r#"
network = { delay = "5 ms to 15 ms", rules = [{ kind = "Accept", loss = "45 %" }] }
generator = { from = "60 ms", until = "2 s", every = "40 ms to 90 ms", keys = 2, mix = { put = 1 } }
faults = [
    { at = "1 ms", do = { choose = "timer election of S1" } },
    { at = "250 ms", do = { crash = "S1" } },
    { at = "900 ms", do = { restart = "S1" } },
    { at = "1 s", do = { cut = { isolate = "S2" } } },
]"#;

/// The first Accept is lost, and the same leader resends it.
const ONE_LOSS: &str = r#"
network = { delay = "10 ms" }
disk = { fsync = "2 ms" }
faults = [
    { at = "1 ms", do = { choose = "timer election of S1" } },
    { at = "105 ms", do = { cut = { one-way = { from = ["S1"], to = ["S2", "S4", "S5"] } } } },
    { at = "130 ms", do = { heal = [] } },
]
operations = [
    { at = "100 ms", client = "client 1", ask = "put x 1", of = "S1" },
    { at = "140 ms", client = "client 2", ask = "put y 2", of = "S1" },
]"#;

fn opened(servers: u16, seed: u64, rest: &str) -> Playback {
    let text = format!(
        "system = 'paxos'\n[plan]\nseed = {seed}\ncluster = {{ servers = {servers}, clients = 3 }}\nend = '2 s'\n\
         choices = {{ mode = 'multi' }}\nsecond = {{ system = 'raft' }}{rest}"
    );
    let plan = from_toml(&text).plan;
    lab_of(plan)
}

fn picture(lab: &Playback, run: RunSide, (width, height): (f64, f64), lang: Lang) -> Scene {
    let options = ViewOptions { lang, ..ViewOptions::sized(width, height) };
    lab.run().with_focus(run, || lab.scene("slots", &options)).expect("the view exists")
}

fn slots_at(lab: &mut Playback, at_ms: u64) -> Scene {
    seek(lab, at_ms * 1_000);
    picture(lab, RunSide::First, (1026.0, 434.0), Lang::En)
}

#[test]
fn a_card_shows_the_command_that_any_server_knows_to_be_chosen() {
    let (mut blocked, mut no_ops) = (0, 0);
    for (servers, seed) in (1..=12).map(|seed| (3, seed)).chain([(4, 3), (5, 4), (9, 5)]) {
        let mut lab = opened(servers, seed, STORM);
        for at_ms in (0..1500).step_by(50) {
            let scene = slots_at(&mut lab, at_ms);
            let entries = (0..servers).flat_map(|node| lab.run().session().run().log(NodeId(node), 1, 999));
            for entry in entries.filter(|entry| entry.state != EntryState::Appended) {
                let Some(card) = scene.find(&format!("slot:{}", entry.index)).and_then(|it| it.label.as_ref()) else { continue };
                assert!(card.replace(' ', "").contains(&format!(":{},", entry.label)), "{card}, but {entry:?}");
                if card.contains("blocked") {
                    assert!(entry.state != EntryState::Applied && decisive::shows(&scene, "Hole", true), "{card}");
                    blocked += 1;
                }
                no_ops += usize::from(entry.label == "no-op");
            }
        }
    }
    assert!(blocked > 0 && no_ops > 0, "{blocked} blocked, {no_ops} no-ops");
}

#[test]
fn the_figure_is_the_time_for_which_the_hole_was_shown() {
    let mut lab = opened(5, 1, ONE_LOSS);
    let shown_ms = (100..450).filter(|at_ms| decisive::shows(&slots_at(&mut lab, *at_ms), "Hole", true)).count();
    let summary = slots_at(&mut lab, 600).label;
    assert!(summary.starts_with(&format!("{shown_ms} ms: y = 2 waited behind the hole in slot 1.")), "{shown_ms}: {summary}");
    assert!(!summary.contains("no-op"), "{summary}");
    assert!(slots_at(&mut lab, 150).label.contains("no command has waited"));
}

#[test]
fn both_runs_can_be_read_with_any_number_of_servers() {
    let mut found = std::collections::BTreeSet::new();
    for servers in [2, 5, 9, 15] {
        let mut lab = opened(servers, 5, STORM);
        for (at_ms, lang) in [0, 240, 600, 1400].into_iter().flat_map(|at_ms| [(at_ms, Lang::En), (at_ms, Lang::De)]) {
            slots_at(&mut lab, at_ms);
            let scenes = WINDOWS.map(|window| RunSide::BOTH.map(|run| picture(&lab, run, window.of_pair, lang))).concat();
            found.extend(scenes.iter().flat_map(text_faults).map(|fault| format!("{servers} servers: {fault}")));
            assert!(servers > 9 || scenes[..4].iter().all(|scene| scene.find(&format!("node:{}", servers - 1)).is_some()));
            write_sheet(&format!("slots.{servers}.{at_ms}.{lang:?}"), &scenes);
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}
