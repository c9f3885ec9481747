//! Sentences about the parts of a plan that do less than they seem to: settings, broken rules and faults without effect, and an
//! old version of the system that the plan keeps.

use super::rows::RowContext;
use netsplit_base::RunSide;
use netsplit_contract::inspect::SystemInfo;
use netsplit_contract::pair::part;
use netsplit_contract::requirements::Condition;
use netsplit_contract::run::Run;
use netsplit_sim::plan::{KEPT_BEHAVIOUR, Plan};
use netsplit_toolkit::given::Question;
use netsplit_toolkit::no_effect::{self, NoEffect, Part};
use netsplit_toolkit::{design_notices, open};
use netsplit_words::{self as words, Lang, Names};
use serde::Serialize;

/// A part of a plan that has no effect, or its setting `behaviour`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct NoticeRow {
    /// Its path in a scenario file, such as `plan.faults[2]`.
    pub path: String,
    /// The name of the setting or the id of the broken rule; `None` for a fault.
    pub name: Option<&'static str>,
    /// Says that it has no effect, and what it would need.
    pub text: String,
    /// The change that it would need in a scenario file, in English; empty if none would help.
    pub hint: String,
    /// True if a pass of the run would mean nothing, because a fault, a request or a broken rule never takes place, or the
    /// question is unclear.
    #[serde(skip)]
    pub is_flaw: bool,
}

impl NoticeRow {
    /// A notice without a name.
    pub fn new(path: String, text: String, hint: String) -> NoticeRow {
        NoticeRow { path, name: None, text, hint, is_flaw: false }
    }
}

/// The parts of a plan that have no effect in any run that has them. Empty if the plan does not open.
pub fn notices(plan: &Plan, lang: Lang) -> Vec<NoticeRow> {
    let Ok(run) = open(plan) else { return Vec::new() };
    let without_effect = RunSide::BOTH.into_iter().zip(no_effect::in_plan(plan, &*run)).flat_map(|(which, found)| {
        let own = part(&*run, which);
        found.into_iter().map(move |found| RowContext { lang, names: Names::of(own) }.notice(&found, own.info()))
    });
    let is_flaw = Question::of(plan).is_some();
    let of_design = design_notices(plan, lang).into_iter();
    let of_design = of_design.map(|(path, text)| NoticeRow { is_flaw, ..NoticeRow::new(path, text, String::new()) });
    old_version(plan, lang).into_iter().chain(without_effect).chain(of_design).collect()
}

/// Says that a run of the plan keeps an earlier version of its system, if one does.
pub fn old_version(plan: &Plan, lang: Lang) -> Option<NoticeRow> {
    let version = plan.runs().iter().find_map(|which| plan.alone(*which).setting(KEPT_BEHAVIOUR))?;
    let version = words::format(lang, "link.version", &[("version", &version.to_string())]);
    Some(NoticeRow {
        path: format!("plan.settings.{KEPT_BEHAVIOUR}"),
        name: Some(KEPT_BEHAVIOUR),
        text: words::format(lang, "link.keeps", &[("rules", &version)]),
        hint: format!("remove `{KEPT_BEHAVIOUR}` for the current version"),
        is_flaw: false,
    })
}

impl RowContext {
    /// The parts without effect in a single run.
    pub fn notices(&self, plan: &Plan, run: &dyn Run) -> Vec<NoticeRow> {
        let without_effect = no_effect::in_run(plan, run).into_iter().map(|found| self.notice(&found, run.info()));
        old_version(plan, self.lang).into_iter().chain(without_effect).collect()
    }

    pub fn notice(&self, found: &NoEffect, info: &SystemInfo) -> NoticeRow {
        let lang = self.lang;
        let label = |name| words::name(lang, &format!("{}.setting.{name}", info.id), name).to_owned();
        let node = |node| words::node_name(lang, node, self.names.nodes);
        let (key, name, what, at) = match found.part {
            Part::Setting(name) => ("no-effect.setting", Some(name), label(name), String::new()),
            Part::SettingAt(name, at) => ("no-effect.setting-at", Some(name), label(name), node(at)),
            Part::Overridden(name) => ("no-effect.overridden", Some(name), label(name), String::new()),
            Part::ReplacedSetting(name, at) => ("no-effect.replaced-setting", Some(name), label(name), node(at)),
            Part::Request(key) => (key, None, String::new(), String::new()),
            Part::BrokenRule(id) => ("no-effect.rule", Some(id), words::mutant_name(lang, info.id, id).into(), String::new()),
            Part::Message(kind) => ("no-effect.message", None, kind.to_owned(), String::new()),
            Part::WallClock(at) => ("no-effect.clock", None, String::new(), node(at)),
            Part::Disk(at) => ("no-effect.disk", None, String::new(), node(at)),
            Part::Disks => ("no-effect.disks", None, String::new(), String::new()),
            Part::Delay => ("no-effect.delay", None, String::new(), String::new()),
            Part::ReorderDelay => ("no-effect.reorder-by", None, String::new(), String::new()),
            Part::ReplacedClock(at) => ("no-effect.replaced-clock", None, String::new(), node(at)),
            Part::TornTail => ("no-effect.torn-tail", None, String::new(), String::new()),
            Part::ClosedLoop => ("no-effect.closed-loop", None, String::new(), String::new()),
        };
        let mut text = words::format_sentence(lang, key, &[("name", &what), ("node", &at)]);
        let mut hint = String::from(match found.part {
            Part::Delay => "move `delay` into a rule: `rules = [{ delay = … }]`",
            Part::ReorderDelay => "set `reorder`",
            Part::Overridden(_) => "change the values in `nodes`",
            Part::ReplacedClock(_) | Part::ReplacedSetting(..) => "join the two entries",
            _ => "",
        });
        if !found.needs.is_empty() {
            let needs: Vec<String> = found.needs.iter().map(|condition| self.condition(*condition, info)).collect();
            let needs = needs.join(&format!(" {} ", words::word(lang, "no-effect.or")));
            text = format!("{text} {}", words::format_sentence(lang, "no-effect.needs", &[("needs", &needs)]));
            hint = found.needs.iter().map(|condition| in_file(*condition, info)).collect::<Vec<_>>().join(", or ");
        }
        NoticeRow { path: format!("plan.{}", found.path), name, text, hint, is_flaw: matches!(found.part, Part::BrokenRule(_)) }
    }

    fn condition(&self, condition: Condition, info: &SystemInfo) -> String {
        let (key, name, value) = match condition {
            Condition::Broken(id) => {
                return words::format(self.lang, "no-effect.needs.rule", &[("name", words::mutant_name(self.lang, info.id, id))]);
            }
            Condition::NoDesign => return words::word(self.lang, "no-effect.needs.no-design").to_owned(),
            Condition::Own(fact) => return words::word(self.lang, fact.key).to_owned(),
            Condition::BelowServers(name) => ("no-effect.needs.below-servers", name, 0),
            Condition::Is(name, value) => ("no-effect.needs.value", name, value),
            Condition::Above(name, value) if info.choices(name).is_empty() => ("no-effect.needs.above", name, value),
            Condition::Above(name, value) => ("no-effect.needs.other", name, value),
        };
        let Some(setting) = info.settings.iter().find(|known| known.name == name) else { return name.to_owned() };
        let row = self.setting(info, setting);
        words::format(self.lang, key, &[("name", row.label), ("value", &self.setting_value(&row, value))])
    }
}

/// A condition as the change to a scenario file that meets it.
fn in_file(condition: Condition, info: &SystemInfo) -> String {
    let choice = |name, value: i64| info.choices(name).get(value as usize);
    match condition {
        Condition::Broken(id) => format!("add \"{id}\" to `mutants`"),
        Condition::NoDesign => "remove `[plan.design]`".to_owned(),
        Condition::Own(fact) => fact.hint.to_owned(),
        Condition::BelowServers(name) => format!("use more servers than `{name}`"),
        Condition::Is(name, value) => match choice(name, value) {
            Some(word) => format!("set `{name} = \"{word}\"` in `choices`"),
            None => format!("set `{name} = {value}`"),
        },
        Condition::Above(name, value) => match choice(name, value) {
            Some(word) => format!("choose another `{name}` than \"{word}\""),
            None => format!("set `{name}` above {value}"),
        },
    }
}
