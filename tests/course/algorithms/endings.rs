//! On the last frame of a famous failure, the lit line, the ring, the chips and the result agree.

use super::{Faults, systems};
use crate::support::lab::lab_at;
use crate::support::scenes::texts;
use netsplit_base::NodeId;
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_lab::algorithm::{DecisionRow, Followed};
use netsplit_lab::playback::Playback;
use netsplit_scenario::famous_failure::{FamousFailureRun, famous_failures, run_famous_failure};
use netsplit_scenario::{free_play, library};
use netsplit_words::{self as words, Lang};

/// The picture on a laptop, between the playground's panel and the algorithm, in pixels.
const PICTURE: (f64, f64) = (640.0, 434.0);
/// The width at which every chip must still have its words.
const NARROW_WIDTH: f64 = 420.0;

#[test]
fn the_line_the_ring_and_the_chips_agree_with_the_result() {
    let mut faults = Faults::default();
    for entry in systems() {
        let playground = library::find(&free_play::playground_id(entry.id)).expect(entry.id);
        for failure in famous_failures(playground) {
            for with_remedy in [false, true].into_iter().take(1 + usize::from(failure.remedy.is_some())) {
                let run = run_famous_failure(playground, failure, with_remedy, Lang::En).expect(&failure.id);
                for fault in faults_of_ending(&run, with_remedy) {
                    faults.add(format!("{}, {}, remedy {with_remedy}: {fault}", entry.id, failure.id));
                }
            }
        }
    }
    faults.assert_none();
}

fn faults_of_ending(run: &FamousFailureRun, with_remedy: bool) -> Vec<String> {
    let mut lab = lab_at(run.plan.clone(), run.end_us);
    lab.run_mut().set_focus(run.focus);
    let Some(card) = lab.algorithm().decision(&Followed::Caption).filter(|card| card.line.is_some()) else {
        return vec!["no line is lit".to_owned()];
    };
    let plan = run.plan.alone(run.focus);
    let mut faults = Vec::new();
    // A remedy may leave a rule broken, if it helps in another way.
    let blames_rule = !with_remedy && !plan.mutants.is_empty();
    if card.is_broken != blames_rule {
        faults.push(format!("the broken rules are {:?}, but the card says `{}`", plan.mutants, card.text));
    }
    if !is_about_ringed_node(&run.result, &card) {
        faults.push(format!("{} is ringed, but the result is `{}`", card.node_name, run.result));
    }
    if shape_count(&lab, &run.view, card.event.node) == shape_count(&lab, &run.view, None) {
        faults.push(format!("the picture has no ring around {}", card.node_name));
    }
    let narrow = ViewOptions { width: NARROW_WIDTH, ..options(None) };
    let scene = lab.scene(&run.view, &narrow).expect("the view exists");
    for mutant in &plan.mutants {
        let name = words::mutant_name(Lang::En, &plan.system, mutant);
        if !texts(&scene).iter().any(|text| text.ends_with(name)) {
            faults.push(format!("no chip says `{name}`"));
        }
    }
    faults
}

/// Whether a text names the deciding node, or else no node of its kind. `R1` and `R2` are of one kind.
fn is_about_ringed_node(text: &str, card: &DecisionRow) -> bool {
    let text = text.to_lowercase();
    let name = card.node_name.to_lowercase();
    let kind = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
    text.contains(&name) || (0..10).all(|number| !text.contains(&format!("{kind}{number}")))
}

fn shape_count(lab: &Playback, view: &str, deciding: Option<NodeId>) -> usize {
    lab.scene(view, &options(deciding)).expect("the view exists").shapes.len()
}

fn options(deciding: Option<NodeId>) -> ViewOptions {
    ViewOptions { deciding, naming: Naming::Ids, verdicts_elsewhere: true, ..ViewOptions::sized(PICTURE.0, PICTURE.1) }
}
