//! The strip of status chips above every view: violations, broken rules, and a fault on all links.

use super::Stage;
use crate::inspect::settings::RunSettings;
use netsplit_contract::inspect::Status;
use netsplit_contract::shared_fault;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::layout::{STRIP, ViewOptions};
use netsplit_drawing::scene::Scene;
use netsplit_shared_views::cluster::{Chip, draw_chips};
use netsplit_shared_views::rows::RowContext;
use netsplit_sim::plan::Action;
use netsplit_toolkit::past::Past;
use netsplit_words as words;

/// The x of the first chip, pixels.
const LEFT: f64 = 12.0;

/// The most broken rules that get a chip each.
const NAMED_RULES_MAX: usize = 2;

/// Chooses the status chips of a stage, and draws a view beneath them.
#[derive(Clone, Copy)]
pub struct Chips<'a> {
    stage: &'a Stage<'a>,
}

impl<'a> Chips<'a> {
    pub fn of(stage: &'a Stage<'a>) -> Chips<'a> {
        Chips { stage }
    }

    /// Draws the strip of chips above a view, which gets the remaining height.
    pub(crate) fn draw_above(&self, options: &ViewOptions, draw: &dyn Fn(&ViewOptions) -> Scene) -> Scene {
        let chips = self.all(options);
        let lower = if chips.is_empty() { 0.0 } else { STRIP };
        let height = options.height - lower;
        let mut beneath = ViewOptions { height, ..options.clone() };
        beneath.convert_heights(&|y| 1.0 - (1.0 - y) * options.height / height.max(1.0));
        let mut scene = draw(&beneath);
        scene.lower(lower);
        draw_chips(&mut scene.shapes, &chips, Point::new(LEFT, STRIP / 2.0), options.width);
        scene
    }

    /// The height of the strip of status chips in pixels; 0 if there are no chips.
    pub(crate) fn height(&self, options: &ViewOptions) -> f64 {
        if self.all(options).is_empty() { 0.0 } else { STRIP }
    }

    /// The left and right x, in pixels, of the chips for broken rules on a stage of this width without verdict chips.
    pub fn broken_rules_extent(&self, width: f64) -> Option<(f64, f64)> {
        let chips = self.run_chips(&ViewOptions { verdicts_elsewhere: true, ..ViewOptions::default() });
        let first = chips.iter().position(|chip| !chip.violated)?;
        let end = |chips: &[Chip]| draw_chips(&mut Vec::new(), chips, Point::new(LEFT, 0.0), width);
        Some((end(&chips[..first]), end(&chips).min(width)))
    }

    /// The status chips shown in every view.
    pub(crate) fn all(&self, options: &ViewOptions) -> Vec<Chip> {
        let mut chips = self.run_chips(options);
        if let Some(fault) = self.shared_fault_text() {
            let text = self.on_all_links(&fault);
            chips.push(Chip { text, short_text: fault, violated: false });
        }
        chips
    }

    /// Whether a fault on all links gets a chip. A chip moves the picture, so the brief planned faults of a program's tests,
    /// and those between only two nodes, get none.
    pub(crate) fn names_shared_fault(&self) -> bool {
        if self.stage.run.is_recording() {
            return false;
        }
        let run = self.stage.run.session().run();
        let names_planned_faults = run.program().is_none() && run.cluster().nodes() > 2;
        names_planned_faults || self.stage.run.interventions().iter().any(|done| matches!(done.action, Action::Channel(_)))
    }

    /// `All links: 30 % lost`.
    pub(crate) fn on_all_links(&self, fault: &str) -> String {
        words::format(self.stage.run.lang(), "chip.all-links", &[("fault", fault)])
    }

    /// The chip's text for a fault that all links share, such as `30 % lost`; `None` if there is none, or it gets no chip.
    pub(crate) fn shared_fault_text(&self) -> Option<String> {
        if !self.names_shared_fault() {
            return None;
        }
        let RowContext { lang, names } = *self.stage.run.row_context();
        Some(words::link_fault(lang, &shared_fault::of(self.stage.run.session().run())?, &names))
    }

    /// The chips for a mismatch with the opened link, violations and broken rules.
    fn run_chips(&self, options: &ViewOptions) -> Vec<Chip> {
        let mut chips = Vec::new();
        if self.stage.run.provenance().is_some_and(|provenance| provenance.matches == Some(false)) {
            let text = words::format(self.stage.run.lang(), "chip.not-sent", &[]);
            chips.push(Chip { text, short_text: String::new(), violated: true });
        }
        if !options.verdicts_elsewhere && !self.stage.run.hides_answers() {
            self.add_violation_chip(&mut chips);
        }
        self.add_rule_chips(&mut chips, options);
        chips
    }

    /// Adds one chip for all properties that are violated at the cursor, if there are any.
    fn add_violation_chip(&self, chips: &mut Vec<Chip>) {
        let run = self.stage.run.session().run();
        // A test may find a violation only at its end. That one is backdated to its evidence, where the run has not counted it
        // yet.
        let has_backdated = Past::of(self.stage).backdated().is_some();
        if run.violation_count() == 0 && !has_backdated {
            return;
        }
        let verdicts = if has_backdated { self.stage.run.checks().shown_verdicts() } else { run.verdicts() };
        let violated = verdicts.iter().filter(|verdict| verdict.status == Status::Violated);
        let properties: Vec<&str> = violated.map(|verdict| verdict.property).collect();
        let lang = self.stage.run.lang();
        let short = if let [only] = properties[..] { words::property_name(lang, only) } else { "" };
        chips.push(Chip { text: words::violated_properties(lang, &properties), short_text: short.to_owned(), violated: true });
    }

    /// Adds a chip for each broken rule or, if they are many, one with their number.
    fn add_rule_chips(&self, chips: &mut Vec<Chip>, options: &ViewOptions) {
        let RowContext { lang, names } = *self.stage.run.row_context();
        // The word "broken" would answer the prediction beside the picture.
        let is_open = self.stage.run.hides_answers() || (options.verdicts_elsewhere && self.is_outcome_open());
        let state = if is_open { "changed" } else { "broken" };
        let mutants = RunSettings::of(self.stage.run).broken_rules();
        if mutants.len() > NAMED_RULES_MAX {
            let text = words::format(lang, &format!("chip.rules-{state}"), &[("n", &mutants.len().to_string())]);
            chips.push(Chip { text, short_text: String::new(), violated: false });
            return;
        }
        for mutant in mutants {
            let name = words::mutant_name(lang, names.system, mutant);
            let text = words::format(lang, &format!("chip.rule-{state}"), &[("mutant", name)]);
            chips.push(Chip { text, short_text: name.to_owned(), violated: false });
        }
    }

    /// Whether the lesson has a prediction that its run has not answered yet.
    fn is_outcome_open(&self) -> bool {
        let asks = self.stage.run.run_kind().scenario().is_some_and(|scenario| scenario.lesson.prediction.is_some());
        asks && self.stage.run.session().lesson().completed_at().is_none()
            && self.stage.run.session().run().violation_count() == 0
    }
}
