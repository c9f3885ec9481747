//! Compiles a lesson's switches.

use super::{Compiler, SERVERS_MAX};
use crate::diagnostic::did_you_mean;
use crate::schema as text;
use crate::switch::{Switch, SwitchOption};
use netsplit_base::RunSide;
use netsplit_contract::inspect::Scope;
use netsplit_sim::plan::{Plan, Setting};

/// The greatest number of options that fit beside the stage.
const OPTIONS_MAX: usize = 6;

impl Compiler<'_> {
    pub(super) fn switch(&mut self, path: &str, switch: &text::Switch, written: &text::Plan, plan: &Plan) -> Switch {
        let count = switch.options.len();
        if !(2..=OPTIONS_MAX).contains(&count) {
            self.error(format!("{path}.options"), format!("a switch cannot have {count} options"), format!("2 to {OPTIONS_MAX}"));
        }
        if switch.second && !self.has_second {
            self.error(format!("{path}.second"), "this scenario has no second run", "add `[plan.second]`, or remove `second`");
        }
        let errors = self.errors.len();
        let run = if switch.second { RunSide::Second } else { RunSide::First };
        let own: Vec<Vec<Setting>> = self.in_run(run, |own| {
            switch.options.iter().enumerate().map(|(i, option)| own.option(&format!("{path}.options[{i}]"), option)).collect()
        });
        let is_inherited = run == RunSide::First && plan.other_system().is_none();
        let names = distinct(own.iter().flatten().map(|setting| &setting.name));
        let rules = distinct(switch.options.iter().flat_map(|option| &option.mutants));
        let resizes = switch.options.iter().any(|option| option.servers.is_some());
        let option = |(option, own): (&text::SwitchOption, &Vec<Setting>)| {
            let value = |name: &str| own.iter().find(|setting| setting.name == name).map(|setting| setting.value);
            let setting =
                |run: RunSide, name: &String| (run, name.clone(), value(name).or_else(|| plan.alone(run).setting(name)));
            let inherited = names.iter().filter(|name| is_inherited && inherits(written, name));
            SwitchOption {
                label: option.label.clone(),
                settings: names
                    .iter()
                    .map(|name| setting(run, name))
                    .chain(inherited.map(|name| setting(RunSide::Second, name)))
                    .collect(),
                rules: rules.iter().map(|id| (run, (*id).clone(), option.mutants.contains(id))).collect(),
                servers: resizes.then(|| option.servers.unwrap_or(plan.cluster.servers)),
            }
        };
        let options: Vec<SwitchOption> = switch.options.iter().zip(&own).map(option).collect();
        let chosen = options.iter().filter(|option| option.is_chosen(plan)).count();
        if chosen != 1 && errors == self.errors.len() && count >= 2 {
            let hint = "exactly one option must have the plan's size, settings and broken rules";
            self.error(format!("{path}.options"), format!("{chosen} options of `{}` match the plan", switch.label), hint);
        }
        Switch { label: switch.label.clone(), options }
    }

    /// The index of the option with this label.
    pub(super) fn option_named(&mut self, path: &str, switch: &Switch, label: &str) -> usize {
        let labels = || switch.options.iter().map(|option| option.label.as_str());
        labels().position(|known| known.eq_ignore_ascii_case(label.trim())).unwrap_or_else(|| {
            self.error(path, format!("the switch `{}` has no option `{label}`", switch.label), did_you_mean(label, labels()));
            0
        })
    }

    fn option(&mut self, path: &str, option: &text::SwitchOption) -> Vec<Setting> {
        for (i, id) in option.mutants.iter().enumerate() {
            self.mutant(&format!("{path}.mutants[{i}]"), id);
        }
        if let Some(servers) = option.servers.filter(|servers| !(1..=SERVERS_MAX).contains(servers)) {
            self.error(
                format!("{path}.servers"),
                format!("a cluster cannot have {servers} servers"),
                format!("1 to {SERVERS_MAX}"),
            );
        }
        self.settings(path, Scope::All, &option.settings, &option.choices)
    }
}

/// Whether there is a second run that takes this setting from the first.
fn inherits(plan: &text::Plan, name: &str) -> bool {
    plan.second.as_ref().is_some_and(|second| !second.settings.contains_key(name) && !second.choices.contains_key(name))
}

fn distinct<'a>(names: impl Iterator<Item = &'a String>) -> Vec<&'a String> {
    let mut found = Vec::new();
    for name in names {
        if !found.contains(&name) {
            found.push(name);
        }
    }
    found
}
