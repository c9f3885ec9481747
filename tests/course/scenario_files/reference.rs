//! Generates the tables of the manual: the keys of scenario files, the names and events of the systems, and the course.

use netsplit_contract::inspect::{FieldKind, NodeStatus, Scope, SystemInfo};
use netsplit_scenario::grammar::{Key, Shape, Written};
use netsplit_scenario::library;
use netsplit_scenario::schema::Scenario;
use netsplit_shared_views::rows;
use netsplit_shared_views::sentences::system_text;
use netsplit_sim::plan::Action;
use netsplit_sim::trace::Event;
use netsplit_toolkit as toolkit;
use netsplit_words::{self as words, Lang};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The names that all systems share.
pub(super) fn reference() -> String {
    let link = |info: &SystemInfo| format!("- [`{0}`](systems/{0}.md#names)\n", info.id);
    format!(
        "\n## All systems\n\nEach system's page lists its names, settings, properties, broken rules and fields, and links to its [events](events.md):\n\n{}\n\
         In every system, a node has a `role` and a `status`: {}.\n\nEvents of every system: {}.\n",
        toolkit::systems().into_iter().map(link).collect::<String>(),
        list(NodeStatus::ALL.map(NodeStatus::name)),
        list(Event::KEYS.into_iter().chain(Action::KEYS).collect::<BTreeSet<_>>()),
    )
}

/// The page that has the table of keys at this path.
fn page_of(path: &str) -> &'static str {
    match path.split('.').next() {
        Some("plan" | "class") => "docs/reference/plan-keys.md",
        Some("do" | "cut" | "act") => "docs/reference/action-keys.md",
        Some("challenge" | "exercise" | "fault" | "on") => "docs/reference/assignments.md",
        _ => "docs/reference/scenario-keys.md",
    }
}

/// The tables of keys for each page. Each shape has one table, under the shortest path that has it.
pub(super) fn keys() -> BTreeMap<&'static str, String> {
    let mut pages: BTreeMap<&str, String> = BTreeMap::new();
    let mut seen = BTreeSet::new();
    let mut open = VecDeque::from([(String::new(), &Scenario::SHAPE)]);
    while let Some((path, shape)) = open.pop_front() {
        let shape = if let Shape::List(inner) | Shape::OneOrList(inner) = shape { *inner } else { shape };
        if shape.keys().is_empty() || !seen.insert(format!("{shape:?}")) {
            continue;
        }
        let mut keys = Vec::from_iter(shape.keys());
        keys.sort_by_key(|key| !key.required);
        let (path, rows) = if let Shape::OneOf(..) = shape {
            let rows = keys.iter().map(|key| [format!("`{}`", key.as_choice()), key.about.to_owned()]);
            (last(&path), table(["One of", "Meaning"], rows))
        } else {
            let row =
                |key: &Key| [format!("`{}`", key.example()), if key.required { "yes" } else { "" }.into(), key.about.into()];
            (path.as_str(), table(["Key and example", "Required", "Meaning"], keys.iter().copied().map(row)))
        };
        let section = if path.is_empty() { rows } else { format!("\n### `{path}`\n{rows}") };
        pages.entry(page_of(path)).or_default().push_str(&section);
        open.extend(keys.iter().map(|key| (format!("{path}.{}", key.name).trim_start_matches('.').to_owned(), key.shape)));
    }
    pages
}

/// The tables at the end of a system's reference page.
pub(super) fn system(info: &SystemInfo) -> String {
    let names = [
        ("Roles", list(info.roles.iter().map(|role| role.name()))),
        ("Verbs", list(info.verbs.iter().copied())),
        ("Views", list(info.views.iter().copied())),
        ("Messages", list(info.messages.iter().map(|kind| kind.name))),
        ("Timers", list(info.timers.iter().copied())),
    ];
    let settings = info.settings.iter().map(|setting| {
        let (values, default) = match info.choices(setting.name) {
            [] => (format!("{} to {}", setting.min, setting.max), setting.default.to_string()),
            choices => (list(choices.iter().copied()), list([choices[setting.default as usize]])),
        };
        let scope = info.scope(setting.name);
        let scope = if scope == Scope::All { String::new() } else { format!(" Also per {}.", scope.name()) };
        [list([setting.name]), values, default, about_setting(info, setting.name) + &scope]
    });
    let properties = info.properties.iter().map(|id| [list([*id]), words::property_about(Lang::En, id).into()]);
    let mutants =
        info.mutants.iter().map(|it| [list([it.id]), list([it.falls]), words::mutant_about(Lang::En, info.id, it.id).into()]);
    // The page shows the fields of a log in the node's own row, not under a label.
    let label = |key| match key {
        "epoch" => system_text(Lang::En, info.id, "epoch.name").to_owned(),
        "last" => "last log index".to_owned(),
        "committed" => "commit index".to_owned(),
        "applied" => "last applied index".to_owned(),
        _ => english(key),
    };
    let fields = info.fields.iter().map(|(key, kind)| [list([last(key)]), values(*kind), label(key)]);
    let groups = event_groups().into_keys().filter(|ids| ids.contains(&info.id));
    let events: Vec<_> = groups.map(|ids| format!("[{}](../events.md#{})", ids.join(", "), ids.join("-"))).collect();
    [
        "\n## Names\n\nThe rest of this page lists the names that [scenario files](../../scenario-format.md) and their conditions can use.\n",
        &table(["Kind", "Names"], names.into_iter().map(|(kind, names)| [kind.into(), names])),
        "\n## Settings\n\nA setting with `_us` in its name is in microseconds.\n",
        &table(["Setting", "Values", "Default", "Meaning"], settings),
        "\n## Properties\n",
        &table(["Property", "Meaning"], properties),
        "\n## Broken rules\n",
        &if info.mutants.is_empty() { "\nNone.\n".to_owned() } else { table(["Broken rule", "Violates", "Meaning"], mutants) },
        "\n## Fields\n",
        &table(["Field", "Values", "Label"], fields),
        &super::algorithms::line_ids(info.id),
        &format!("\n## Events\n\nThe event reference lists them under {}.\n", events.join("; ")),
    ]
    .concat()
}

/// The tables of docs/reference/events.md, with each event once.
pub(super) fn events() -> String {
    let section = |(ids, keys): (Vec<&str>, Vec<&str>)| {
        let rows = keys.into_iter().map(|key| [list([key]), english(key)]);
        format!("\n## {}\n{}", ids.join(", "), table(["Event", "Sentence"], rows))
    };
    event_groups().into_iter().map(section).collect()
}

/// The keys of all events, grouped by the ids of the systems that have them.
fn event_groups() -> BTreeMap<Vec<&'static str>, Vec<&'static str>> {
    let all = toolkit::systems();
    let keys: BTreeSet<_> = all.iter().flat_map(|info| info.notes.iter().map(|kind| kind.key)).collect();
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    for key in keys {
        let owners = all.iter().filter(|info| info.notes.iter().any(|kind| kind.key == key));
        groups.entry(owners.map(|info| info.id).collect::<Vec<_>>()).or_default().push(key);
    }
    groups
}

/// The tracks of docs/course.md, each with its lessons and its challenge.
pub(super) fn course() -> String {
    let row = |id: &str| {
        let scenario = library::find(id).unwrap();
        let kind = if scenario.challenge.is_some() { "Challenge: " } else { "" };
        [format!("{kind}{}", scenario.title), scenario.question.clone(), list([id])]
    };
    let section = |track: &rows::TrackRow| {
        let ids = track.lessons.iter().copied().chain(track.challenge);
        format!("\n### {}\n{}", track.name, table(["Title", "Question", "Id"], ids.map(row)))
    };
    rows::course(Lang::En).tracks.iter().map(section).collect()
}

pub(super) fn about_setting(info: &SystemInfo, name: &str) -> String {
    english(&format!("{}.setting.{name}.about", info.id))
}

fn values(kind: FieldKind) -> String {
    match kind {
        FieldKind::Int => "number".into(),
        FieldKind::Node => "node or `none`".into(),
        FieldKind::Nodes => "node or number of nodes".into(),
        FieldKind::Bool => list(["yes", "no"]),
        FieldKind::Duration => "time".into(),
        FieldKind::Word(words) => list(words.iter().map(|word| last(word))),
        FieldKind::Data => "text".into(),
    }
}

fn english(key: &str) -> String {
    words::text(Lang::En, key).unwrap_or_default().to_owned()
}

fn last(key: &str) -> &str {
    key.rsplit('.').next().unwrap_or(key)
}

pub(super) fn list<'a>(names: impl IntoIterator<Item = &'a str>) -> String {
    names.into_iter().map(|name| format!("`{name}`")).collect::<Vec<_>>().join(", ")
}

pub(super) fn table<const N: usize>(head: [&str; N], rows: impl Iterator<Item = [String; N]>) -> String {
    let rows: Vec<String> = rows.map(|row| row.map(|cell| cell.replace('|', "\\|")).join(" | ")).collect();
    format!("\n| {} |\n{}|\n| {} |\n", head.join(" | "), "|---".repeat(N), rows.join(" |\n| "))
}
