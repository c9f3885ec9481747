//! The stores' cluster view in any run: its values, quorums and sides agree with the run.

use crate::legibility::decisive::shows;
use crate::legibility::moments::opened;
use crate::legibility::{WINDOWS, write_sheet};
use crate::support::lab::lab_at;
use crate::support::legibility::text_faults;
use crate::support::scenarios::{built_in, from_toml};
use crate::support::scenes::text_of;
use netsplit_base::NodeId;
use netsplit_contract::inspect::FieldValue;
use netsplit_drawing::layout::{Camera, ViewOptions};
use netsplit_drawing::scene::{Role, Scene};
use netsplit_lab::inspect::system::SystemGuide;
use netsplit_lab::playback::Playback;
use netsplit_scenario::library;
use netsplit_scenario::verify::with_steps;
use netsplit_sim::plan::Plan;
use netsplit_words::Lang;

fn played(plan: Plan, ms: u64) -> Playback {
    lab_at(plan, ms * 1_000)
}

/// A store with two clients. Client 1 writes x = 1 at once and x = 2 at 1 s, and client 2 reads at 2.5 s.
fn plan(servers: u16, more: &str, faults: &[(u64, &str)]) -> Plan {
    let faults =
        Vec::from_iter(faults.iter().map(|(ms, action)| format!("{{ at = '{ms} ms', do = {{ {action} }} }}"))).join(", ");
    let asks = [(100, 1, "put x 1"), (1_000, 1, "put x 2"), (2_500, 2, "get x")];
    let asks = asks.map(|(ms, n, ask)| format!("{{ at = '{ms} ms', client = 'client {n}', ask = '{ask}' }}")).join(", ");
    let text = format!(
        "system = 'store'\n[plan]\nseed = 1\nend = '9 s'\ncluster = {{ servers = {servers}, clients = 2 }}\n\
         network.delay = '20 ms to 60 ms'\n{more}\noperations = [{asks}]\nfaults = [{faults}]"
    );
    from_toml(&text).plan
}

fn laptop() -> ViewOptions {
    ViewOptions { verdicts_elsewhere: true, ..ViewOptions::sized(WINDOWS[0].whole.0, WINDOWS[0].whole.1) }
}

fn picture(lab: &Playback, options: &ViewOptions) -> Scene {
    lab.scene("cluster", options).expect("the view exists")
}

/// The box of a replica's value: left, top, right and bottom.
fn value_box(scene: &Scene, replica: u16) -> (f64, f64, f64, f64) {
    scene.shapes.iter().rfind(|shape| shape.id == Some(format!("node:{replica}"))).expect("the replica is drawn").bounds()
}

/// The numbers in a replica's box.
fn values(scene: &Scene, replica: u16) -> Vec<String> {
    let (left, top, right, bottom) = value_box(scene, replica);
    let inside =
        scene.shapes.iter().filter_map(text_of).filter(|it| (left..right).contains(&it.at.x) && (top..bottom).contains(&it.at.y));
    inside.map(|text| text.content.trim_start_matches("x = ").to_owned()).filter(|text| text.parse::<u64>().is_ok()).collect()
}

/// The replicas whose replies the summary names for a client.
fn counted(scene: &Scene, client: u16) -> Vec<&str> {
    let (_, rest) = scene.label.split_once(&format!("Client {client}, ")).expect("the client has a request");
    let replies = rest.split(". ").nth(1).and_then(|sentence| sentence.strip_prefix("Replies from "));
    replies.map_or_else(Vec::new, |names| names.trim_end_matches('.').split(", ").collect())
}

#[test]
fn each_box_shows_what_its_replica_stores_and_each_quorum_lies_on_its_clients_side() {
    let split = "cut.islands = [['R1', 'R3', 'R4', 'client 1']]";
    let stores = [("choices.mode = 'cp'", 3), ("choices.mode = 'ap'\nsettings = { n = 5, r = 2, w = 3 }", 2)];
    for (store, read_needs) in stores {
        for ms in (1_050..4_000).step_by(190) {
            let lab = played(plan(5, store, &[(800, split), (2_000, "crash = 'R3'")]), ms);
            let scene = picture(&lab, &laptop());
            for replica in 0..5 {
                let stored = lab.run().session().run().stored(NodeId(replica)).items.into_iter().flat_map(|item| item.values);
                let text = |value| match value {
                    FieldValue::Int(number) => number.to_string(),
                    FieldValue::Data(text) => text,
                    other => panic!("{other:?}"),
                };
                assert_eq!(values(&scene, replica), Vec::from_iter(stored.map(text)), "{store}, {ms} ms");
            }
            if ms > 3_600 {
                assert_eq!([counted(&scene, 1), counted(&scene, 2)], [&["R1", "R3", "R4"][..], &["R2", "R5"]], "{store}");
                assert_eq!(shows(&scene, "2 of 3", false), read_needs == 3, "{store}");
                assert_eq!(
                    shows(&scene, "No replica is in both 3 and 2 of 5 need not overlap", false),
                    read_needs == 2,
                    "{store}"
                );
            }
        }
    }
}

#[test]
fn a_value_has_the_hue_of_its_write_on_every_replica_and_at_its_reader() {
    let scene =
        picture(&played(plan(3, "choices.mode = 'ap'", &[(800, "cut.islands = [['R1', 'client 1']]")]), 3_000), &laptop());
    let solid = |hue| {
        scene
            .shapes
            .iter()
            .filter(|it| it.fill == Some(hue) && text_of(it).is_none() && it.bounds().2 - it.bounds().0 > 40.0)
            .count()
    };
    assert_eq!([solid(Role::epoch(1)), solid(Role::epoch(2))], [3, 1]);
}

#[test]
fn two_majorities_have_a_tally_and_the_summary_names_their_overlap() {
    let scene = picture(&played(plan(9, "choices.mode = 'cp'", &[]), 3_000), &laptop());
    let (write, read) = (counted(&scene, 1), counted(&scene, 2));
    assert_eq!([write.len(), read.len()], [5, 5]);
    let (_, shared) = scene.label.rsplit_once(". ").expect("the last sentence names them");
    assert!(write.iter().all(|replica| shared.contains(replica) == read.contains(replica)), "{shared}");
    assert!(scene.find("tally").is_some());
}

#[test]
fn nodes_follow_a_draft_the_pointer_and_the_camera() {
    let lab = played(plan(3, "choices.mode = 'cp'", &[]), 2_000);
    let draft = Some(vec![vec![NodeId(2), NodeId(4)], vec![NodeId(0), NodeId(1), NodeId(3)]]);
    let scene = picture(&lab, &ViewOptions { draft, ..laptop() });
    assert!(value_box(&scene, 2).2 < value_box(&scene, 0).0 && shows(&scene, "Side B", false));
    let scene = picture(&lab, &ViewOptions { moved: vec![(NodeId(0), 0.1, 0.5)], ..laptop() });
    assert_eq!([0.0, 40.0].map(|down| scene.hit(102.6, 217.0 + down)), [Some("node:0"); 2]);
    let zoomed = picture(&lab, &ViewOptions { camera: Camera::new(2.0, 0.5, 0.5), ..laptop() });
    let (left, _, right, _) = value_box(&zoomed, 1);
    assert!(left < 513.0 && 513.0 < right && zoomed.width == 1026.0);
}

#[test]
fn every_variant_and_odd_run_is_legible() {
    let variants = library::all().iter().filter(|it| it.id.starts_with("store/"));
    let variants = variants.map(|it| built_in(&it.id));
    let mut plans =
        Vec::from_iter(variants.filter(|it| it.lesson.view == "cluster").map(|it| with_steps(&it).expect("it opens")));
    let bridge = "cut.bridge = { bridge = 'R3', left = ['R1', 'R2', 'client 1'], right = ['R4', 'R5', 'client 2'] }";
    plans.extend([
        plan(9, "choices.mode = 'cp'", &[]),
        plan(9, "choices.mode = 'ap'", &[(800, "cut.islands = [['R1', 'R5', 'client 1'], ['R2', 'R3']]")]),
        plan(5, "choices.mode = 'cp'", &[(800, bridge), (900, "pause = 'R5'"), (1_050, "crash = 'client 1'")]),
        plan(1, "choices.mode = 'ap'", &[]),
    ]);
    let (mut found, mut sheet) = (Vec::new(), Vec::new());
    for (n, plan) in plans.into_iter().enumerate() {
        let lab = played(plan, 4_000);
        for (lang, (width, height)) in [(Lang::En, WINDOWS[2].whole), (Lang::De, WINDOWS[3].whole)] {
            let scene = picture(&lab, &ViewOptions { lang, width, height, ..laptop() });
            found.extend(text_faults(&scene).into_iter().map(|fault| format!("run {n}, {width} wide: {fault}")));
            sheet.push(scene);
        }
    }
    sheet.chunks(18).enumerate().for_each(|(n, scenes)| write_sheet(&format!("stores.{n}"), scenes));
    assert_eq!(found, [""; 0]);
}

#[test]
fn a_lesson_offers_quorums_and_order_only_if_it_opens_one_of_them() {
    let tabs = |id| SystemGuide::of(opened(&built_in(id), built_in(id).plan).run()).description().views.join(" ");
    assert_eq!(tabs("store/one-partition"), "cluster lanes replicas space-time history");
    for id in ["store/step-by-step", "store/new-then-old", "store/not-linearizable"] {
        assert!(tabs(id).ends_with("quorums sequence"), "{id}");
    }
}
