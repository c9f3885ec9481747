//! Delay, loss, duplication and reordering. A rule is one fault, however many links it covers.
//!
//! The plan's delays are the healthy ones. Its chances of loss, duplication and reordering are faults like any others.

use super::Board;
use super::rows::{ActiveFault, FaultSlider, Press, SliderStop};
use netsplit_base::time::MS;
use netsplit_json::to_json;
use netsplit_sim::plan::{Action, ChannelPatch, ChannelRule, Selector};
use netsplit_words::{self as words, render};

const DELAYS_MS: [u64; 13] = [10, 20, 50, 75, 100, 150, 200, 300, 500, 750, 1_000, 2_000, 5_000];
const DELAY_FACTOR_MAX: u64 = 15;
const LOSSES_PERCENT: [u64; 11] = [0, 5, 10, 20, 30, 40, 50, 60, 75, 90, 100];
const PPM_PER_PERCENT: u64 = 10_000;

pub(crate) struct Channels<'a> {
    board: &'a Board<'a>,
    /// The plan's default as a rule, the plan's rules, and then those that actions have added. Later ones win.
    rules: Vec<ChannelRule>,
    /// The index of the first added rule.
    first_added: usize,
}

impl<'a> Channels<'a> {
    pub(crate) fn of(board: &'a Board<'a>) -> Channels<'a> {
        let network = &board.spec.plan.network;
        let mut rules = vec![on_all_links(ChannelPatch {
            delay_us: Some((network.default.delay_us_min, network.default.delay_us_max)),
            loss_ppm: Some(network.default.loss_ppm),
            duplicate_ppm: Some(network.default.duplicate_ppm),
            reorder_ppm: Some(network.default.reorder_ppm),
            reorder_us_max: None,
        })];
        rules.extend_from_slice(board.spec.kernel.links.rules());
        Channels { board, rules, first_added: 1 + network.rules.len() }
    }

    pub(crate) fn faults(&self) -> Vec<ActiveFault> {
        let mut faults = Vec::new();
        for (n, rule) in self.rules.iter().enumerate() {
            let set = self.harm_of(n);
            if set == ChannelPatch::default() {
                continue;
            }
            let select = rule.select.clone();
            let title = self.board.open.labels().action_title(&Action::Channel(ChannelRule { select: select.clone(), set }));
            let repair = if n < self.first_added {
                vec![Action::Channel(ChannelRule { select, set: reliable() })]
            } else {
                let mut others = self.rules[self.first_added..].to_vec();
                others.remove(n - self.first_added);
                reset_to(others)
            };
            let has_control = self.board.spec.offers_sliders
                && covers_all(rule)
                && set.duplicate_ppm.or(set.reorder_ppm).is_none()
                && (set.delay_us.is_none() || !self.has_distances());
            faults.push(ActiveFault { has_control, ..self.board.fault(to_json(&self.rules[n]), format!("{title}."), repair) });
        }
        faults
    }

    pub(super) fn repair(&self) -> Vec<Action> {
        let mut actions = Vec::new();
        if (0..self.rules.len()).all(|n| self.harm_of(n) == ChannelPatch::default()) {
            return actions;
        }
        if self.rules.len() > self.first_added {
            actions.push(Action::ResetChannels);
        }
        if self.rules[..self.first_added].iter().any(|rule| chances(&rule.set) != ChannelPatch::default()) {
            actions.push(Action::Channel(on_all_links(reliable())));
        }
        actions
    }

    pub(super) fn sliders(&self) -> Vec<FaultSlider> {
        if !self.board.spec.offers_sliders {
            return Vec::new();
        }
        // One delay for all links would erase the distances.
        if self.has_distances() { vec![self.loss_slider()] } else { vec![self.delay_slider(), self.loss_slider()] }
    }

    /// The fields of a rule that are faults, and that no later rule overrides.
    fn harm_of(&self, n: usize) -> ChannelPatch {
        let rule = &self.rules[n];
        let mut harm = chances(&rule.set);
        let restores_usual_delay = self.has_one_usual_delay() && rule.set.delay_us == Some(self.usual_delay_us());
        if n >= self.first_added && !restores_usual_delay {
            harm.delay_us = rule.set.delay_us;
        }
        for later in self.rules[n + 1..].iter().filter(|later| covers_all(later) || later.select == rule.select) {
            remove_overridden(&mut harm, &later.set);
        }
        harm
    }

    fn has_distances(&self) -> bool {
        self.board.spec.kernel.links.has_distances()
    }

    fn has_one_usual_delay(&self) -> bool {
        !self.has_distances() && self.rules[1..self.first_added].iter().all(|rule| rule.set.delay_us.is_none())
    }

    fn usual_delay_us(&self) -> (u64, u64) {
        delay_us(&self.rules[..self.first_added])
    }

    fn delay_slider(&self) -> FaultSlider {
        let usual_us = mean(self.usual_delay_us());
        // A link keeps its messages in order, so a longer delay would outlast its repair by minutes of slow motion.
        let longest_us = usual_us.saturating_mul(DELAY_FACTOR_MAX).max(500 * MS);
        let mut values = vec![usual_us];
        values.extend(DELAYS_MS.iter().map(|ms| ms * MS).filter(|us| *us > usual_us && *us <= longest_us));
        let chosen = include(&mut values, mean(delay_us(&self.rules)));
        let mut stops = Vec::new();
        for us in values {
            let press = if us == usual_us { self.restore_delay() } else { set_delay((us - us / 10, us + us / 10)) };
            stops.push(SliderStop { label: words::duration(self.board.lang, us), press });
        }
        FaultSlider { label: self.board.word("board.delay"), stops, chosen }
    }

    fn restore_delay(&self) -> Press {
        if self.has_one_usual_delay() {
            return set_delay(self.usual_delay_us());
        }
        let mut added = self.rules[self.first_added..].to_vec();
        for rule in added.iter_mut().filter(|rule| covers_all(rule)) {
            rule.set.delay_us = None;
        }
        Press { actions: reset_to(added), caption: self.board.word("board.delay.restored") }
    }

    fn loss_slider(&self) -> FaultSlider {
        let present = self.rules.iter().rev().filter(|rule| covers_all(rule)).find_map(|rule| rule.set.loss_ppm);
        let mut values = LOSSES_PERCENT.map(|percent| percent * PPM_PER_PERCENT).to_vec();
        let chosen = include(&mut values, present.unwrap_or(0).into());
        let mut stops = Vec::new();
        for ppm in values {
            let rule = on_all_links(ChannelPatch { loss_ppm: Some(ppm as u32), ..ChannelPatch::default() });
            stops.push(SliderStop { label: render::per_cent(self.board.lang, ppm), press: Press::of(Action::Channel(rule)) });
        }
        FaultSlider { label: self.board.word("board.loss"), stops, chosen }
    }
}

fn on_all_links(set: ChannelPatch) -> ChannelRule {
    ChannelRule { select: Selector::default(), set }
}

fn covers_all(rule: &ChannelRule) -> bool {
    rule.select == Selector::default()
}

fn reliable() -> ChannelPatch {
    ChannelPatch { loss_ppm: Some(0), duplicate_ppm: Some(0), reorder_ppm: Some(0), ..ChannelPatch::default() }
}

/// Only the chances above zero.
fn chances(set: &ChannelPatch) -> ChannelPatch {
    ChannelPatch {
        loss_ppm: set.loss_ppm.filter(|ppm| *ppm > 0),
        duplicate_ppm: set.duplicate_ppm.filter(|ppm| *ppm > 0),
        reorder_ppm: set.reorder_ppm.filter(|ppm| *ppm > 0),
        ..ChannelPatch::default()
    }
}

/// Clears the fields of a rule's patch that a later rule sets again.
fn remove_overridden(patch: &mut ChannelPatch, later: &ChannelPatch) {
    if later.delay_us.is_some() {
        patch.delay_us = None;
    }
    if later.loss_ppm.is_some() {
        patch.loss_ppm = None;
    }
    if later.duplicate_ppm.is_some() {
        patch.duplicate_ppm = None;
    }
    if later.reorder_ppm.is_some() {
        patch.reorder_ppm = None;
    }
}

/// The range of delays that these rules give all links.
fn delay_us(rules: &[ChannelRule]) -> (u64, u64) {
    rules.iter().rev().filter(|rule| covers_all(rule)).find_map(|rule| rule.set.delay_us).unwrap_or_default()
}

fn mean((min, max): (u64, u64)) -> u64 {
    min.midpoint(max)
}

fn set_delay(range_us: (u64, u64)) -> Press {
    Press::of(Action::Channel(on_all_links(ChannelPatch { delay_us: Some(range_us), ..ChannelPatch::default() })))
}

/// No action removes a single rule, so all are removed and the others are added again.
fn reset_to(rules: Vec<ChannelRule>) -> Vec<Action> {
    let mut actions = vec![Action::ResetChannels];
    actions.extend(rules.into_iter().filter(|rule| rule.set != ChannelPatch::default()).map(Action::Channel));
    actions
}

/// Adds a value to a sorted list that lacks it, and returns its index.
fn include(values: &mut Vec<u64>, value: u64) -> usize {
    let index = values.partition_point(|other| *other < value);
    if values.get(index) != Some(&value) {
        values.insert(index, value);
    }
    index
}
