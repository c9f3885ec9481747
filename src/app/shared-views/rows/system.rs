//! Rows that describe a system: its messages, views, properties, broken rules, settings and requests.

use super::RowContext;
use crate::sentences;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{SettingInfo, SystemInfo};
use netsplit_contract::mixed::Systems;
use netsplit_node::{Class, Shape};
use netsplit_scenario::library;
use netsplit_toolkit::{Axis, DefaultValue, entry};
use netsplit_words::{self as words, Lang};
use serde::Serialize;

/// The system's description.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SystemText {
    /// The system's id in plans.
    pub id: &'static str,
    /// The display name.
    pub name: &'static str,
    /// The system's word for an epoch, such as `term`.
    pub epoch_name: &'static str,
    /// The recipient of a request for which no server is named.
    pub asked: &'static str,
    /// The version of the system's behavior.
    pub behaviour: u32,
    /// Message kinds by number.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub messages: Vec<MessageKindRow>,
    /// Timer names by number.
    pub timers: &'static [&'static str],
    /// The broken rules that are on in this run.
    pub broken: Vec<MutantRow>,
    /// The operations that its clients accept, such as `put`.
    pub verbs: &'static [&'static str],
    /// Views of the stage, by id.
    #[cfg_attr(feature = "ts", ts(type = "Array<ViewName>"))]
    pub views: &'static [&'static str],
    /// Descriptions of those views, in the same order.
    pub view_texts: Vec<ViewText>,
    /// The nodes of this run.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub nodes: Vec<NameRow>,
}

/// A view of the stage.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ViewText {
    /// Such as `cluster` or `log`.
    #[cfg_attr(feature = "ts", ts(type = "ViewName"))]
    pub id: &'static str,
    /// The display name.
    pub name: &'static str,
    /// The axis along which the view pans and zooms: `stage`, `positions` (log indexes), `time`, or `ahead` (time, by default the
    /// span after the cursor). `None` if the whole view is always visible.
    #[cfg_attr(feature = "ts", ts(type = "'stage' | 'positions' | 'time' | 'ahead' | null"))]
    pub axis: Option<&'static str>,
    /// The minimum time span that the view shows, microseconds.
    pub least_us: u64,
}

/// The system's broken rules, settings and properties.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct RulesText {
    /// The properties checked for this system.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub properties: Vec<PropertyRow>,
    /// The rules that can be broken.
    pub mutants: Vec<MutantRow>,
    /// The settings that the system accepts.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub settings: Vec<SettingRow>,
}

/// A kind of message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct MessageKindRow {
    /// Its number in a channel rule.
    pub number: u8,
    /// The protocol's name for this kind of message.
    pub name: &'static str,
    /// `request`, `reply`, `oneway`.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub class: Class,
    /// `data`, `control`, `election`.
    #[cfg_attr(feature = "ts", ts(type = "'data' | 'control' | 'election'"))]
    pub shape: &'static str,
}

/// A property of a system.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct PropertyRow {
    /// The id that predicates and verdicts use.
    pub id: &'static str,
    /// The property's display name.
    pub name: String,
    /// A one-sentence definition.
    pub about: &'static str,
}

/// A broken rule (mutant).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct MutantRow {
    /// The id that plans use to enable it.
    pub id: &'static str,
    /// The function that it replaces.
    pub rule: &'static str,
    /// Id of the property that it violates.
    pub falls: &'static str,
    /// Whether a checker reports that violation during the run.
    pub checked: bool,
    /// A short label.
    pub name: &'static str,
    /// One sentence on what the node does instead.
    pub about: &'static str,
    /// The scenario that shows the violation; empty if there is none.
    pub scenario: &'static str,
    /// Whether it is on in this run.
    pub on: bool,
}

/// A setting of a system.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SettingRow {
    /// The setting's name, ending in its unit.
    pub name: &'static str,
    /// The value that applies if the plan does not set one.
    pub default: i64,
    /// The minimum value.
    pub min: i64,
    /// The maximum value. A range of 0 to 1 is a switch.
    pub max: i64,
    /// The display name.
    pub label: &'static str,
    /// An explanation; empty if the label is enough.
    pub about: &'static str,
    /// The scope: `all`, or overridable per `node` or per `pair` of nodes.
    #[cfg_attr(feature = "ts", ts(type = "'all' | 'node' | 'pair'"))]
    pub scope: &'static str,
    /// The names of the values 0, 1, …; empty for a numeric setting.
    pub choices: Vec<&'static str>,
}

/// A kind of request that clients accept.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Ask"))]
pub struct AskRow {
    /// The operation, such as `put`.
    pub verb: &'static str,
    /// Minimum number of numeric arguments.
    pub least: usize,
    /// Maximum number of numeric arguments.
    pub most: usize,
    /// Whether its key names a server.
    pub names_server: bool,
    /// Whether the user can choose the target server.
    pub target: bool,
    /// Whether the request form preselects it.
    pub usual: bool,
    /// The numeric arguments that the request form asks for.
    pub numbers: Vec<NumberRow>,
}

/// A numeric argument of a request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "AskedNumber"))]
pub struct NumberRow {
    /// The label in the request form.
    pub name: String,
    /// The initial value: a number, `new` (a value that no request has written yet) or `last` (the last value sent).
    #[cfg_attr(feature = "ts", ts(inline))]
    pub usual: DefaultValue,
}

/// Nodes with the same job.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct GroupRow {
    /// The display name, such as `Clients`.
    pub name: &'static str,
    /// Its members.
    pub nodes: Vec<NodeId>,
}

impl GroupRow {
    pub fn new(name: &'static str, nodes: Vec<NodeId>) -> GroupRow {
        GroupRow { name, nodes }
    }
}

/// A node's name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct NameRow {
    /// Node number, from 0.
    pub id: NodeId,
    /// Display name, such as `S1`.
    pub name: String,
    /// The name that requests and predicates use, in every language.
    pub key: String,
    /// True for clients.
    pub client: bool,
}

impl RowContext {
    /// The system's description in a run with these mutants.
    pub fn system(&self, info: &SystemInfo, mutants_on: &[String]) -> SystemText {
        self.system_among(info, Systems([info; 2]), mutants_on)
    }

    /// Like [`RowContext::system`], with the kinds of messages and the view texts of both systems of a pair.
    pub fn system_among(&self, info: &SystemInfo, both: Systems<'_>, mutants_on: &[String]) -> SystemText {
        let owner = |view| [info].into_iter().chain(both.0).find(|info| info.views.contains(&view)).unwrap_or(info).id;
        let broken = if mutants_on.is_empty() { Vec::new() } else { self.mutants(info, mutants_on) };
        SystemText {
            id: info.id,
            name: system_name(self.lang, info.id),
            epoch_name: sentences::system_text(self.lang, info.id, "epoch.name"),
            asked: sentences::system_text(self.lang, info.id, "asked"),
            behaviour: info.behaviour,
            messages: both
                .kinds()
                .map(|(number, kind)| MessageKindRow {
                    number,
                    name: kind.name,
                    class: kind.class,
                    shape: shape_name(kind.shape),
                })
                .collect(),
            timers: info.timers,
            broken: broken.into_iter().filter(|mutant| mutant.on).collect(),
            verbs: info.verbs,
            views: info.views,
            view_texts: both.views().into_iter().map(|id| self.view(owner(id), id)).collect(),
            nodes: (0..self.names.cluster.nodes() as u16)
                .map(|id| NameRow {
                    id: NodeId(id),
                    name: words::node_name(self.lang, NodeId(id), self.names.nodes),
                    key: self.names.nodes.name(NodeId(id)),
                    client: self.names.cluster.is_client(NodeId(id)),
                })
                .collect(),
        }
    }

    fn view(&self, system: &str, id: &'static str) -> ViewText {
        let own = entry(system).and_then(|entry| entry.pictures.views.iter().find(|view| view.id == id));
        let (axis, least_us) = match own.map_or(Axis::None, |view| view.axis) {
            Axis::None if id == "space-time" => (Some("time"), 0),
            Axis::None if id == "cluster" => (Some("stage"), 0),
            Axis::None | Axis::CloseUp => (None, 0),
            Axis::Stage => (Some("stage"), 0),
            Axis::Positions => (Some("positions"), 0),
            Axis::Time(least_us) => (Some("time"), least_us),
            Axis::Ahead => (Some("ahead"), 0),
        };
        ViewText { id, name: words::name(self.lang, &format!("view.{id}.name"), id), axis, least_us }
    }

    /// The system's broken rules, settings and properties.
    pub fn rules(&self, info: &SystemInfo, mutants_on: &[String]) -> RulesText {
        let property = |id: &&'static str| PropertyRow {
            id,
            name: words::property_name(self.lang, id).to_owned(),
            about: words::property_about(self.lang, id),
        };
        RulesText {
            properties: info.properties.iter().map(property).collect(),
            mutants: self.mutants(info, mutants_on),
            settings: info.settings.iter().map(|setting| self.setting(info, setting)).collect(),
        }
    }

    pub fn setting(&self, info: &SystemInfo, setting: &SettingInfo) -> SettingRow {
        let SettingInfo { name, default, min, max } = *setting;
        let text = |part: &str| words::text(self.lang, &format!("{}.setting.{name}{part}", info.id));
        SettingRow {
            name,
            default,
            min,
            max,
            label: text("").unwrap_or(name),
            about: text(".about").unwrap_or_default(),
            scope: info.scope(name).name(),
            choices: info.choices(name).iter().map(|choice| text(&format!(".{choice}")).unwrap_or(choice)).collect(),
        }
    }

    /// A setting's value as text, with its unit.
    pub fn setting_value(&self, row: &SettingRow, value: i64) -> String {
        match row.choices.get(value as usize) {
            Some(choice) => (*choice).to_owned(),
            None if row.name.split('_').any(|part| part == "us") && value >= 0 => words::duration(self.lang, value as u64),
            None if row.name.ends_with("_mtok") && value >= 0 => {
                let key = if value == 1_000 { "change.token" } else { "change.tokens" };
                words::format(self.lang, key, &[("n", &words::render::thousandths(self.lang, value as u64))])
            }
            None if (row.min, row.max) == (0, 1) => words::word(self.lang, if value == 1 { "yes" } else { "no" }).to_owned(),
            None => value.to_string(),
        }
    }

    fn mutants(&self, info: &SystemInfo, mutants_on: &[String]) -> Vec<MutantRow> {
        info.mutants
            .iter()
            .map(|mutant| MutantRow {
                id: mutant.id,
                rule: mutant.rule,
                falls: mutant.falls,
                checked: info.checks(mutant),
                name: words::mutant_name(self.lang, info.id, mutant.id),
                about: words::mutant_about(self.lang, info.id, mutant.id),
                scenario: library::of_mutant(info.id, mutant.id).map_or("", |scenario| &scenario.id),
                on: mutants_on.iter().any(|id| id == mutant.id),
            })
            .collect()
    }
}

pub fn system_name(lang: Lang, id: &str) -> &str {
    words::name(lang, &format!("system.{id}"), id)
}

fn shape_name(shape: Shape) -> &'static str {
    match shape {
        Shape::Data => "data",
        Shape::Control => "control",
        Shape::Election => "election",
    }
}
