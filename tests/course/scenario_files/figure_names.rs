//! Generates the end of docs/reference/figures.md: the names that a page can use for the figures of each system.

use super::reference::{list, table};
use crate::playground::presses::open;
use netsplit_lab::figure::{FigureNames, NamedSetting};
use netsplit_lab::playground::OpenPlayground;
use netsplit_lab::pointing::NamesRow;
use netsplit_lab::run::OpenRun;
use netsplit_scenario::free_play::playground_id;
use netsplit_shared_views::rows::system_name;
use netsplit_toolkit as toolkit;
use netsplit_words::Lang;

const ABOUT_FAMOUS_FAILURES: &str = "Write the id after `?show=` in a `src`, or after `show` or `remedy` in a button.";
const ABOUT_NAMES: &str = "These are the names of each playground. A lesson or a famous failure may have other nodes and views.";

const TIMES: &str = "Settings in `ms`, `s` or `min`";
const SHARES: &str = "Settings in `%`";
const TOKENS: &str = "Settings in tokens";
const NUMBERS: &str = "Settings without a unit";
const SWITCHES: &str = "Settings that are `on` or `off`";

pub(super) fn sections() -> String {
    let mut famous_failures = Vec::new();
    let mut systems = String::new();
    for info in toolkit::systems() {
        let id = playground_id(info.id);
        let lab = open(&id, None, Lang::En);
        famous_failures.extend(famous_failure_rows(&id, lab.run()));
        systems += &system_section(info.id, lab.run());
    }
    let famous_failures = table(["Playground", "Id", "Famous failure", "Remedy"], famous_failures.into_iter());
    format!("\n## Famous failures\n\n{ABOUT_FAMOUS_FAILURES}\n{famous_failures}\n## Names\n\n{ABOUT_NAMES}\n{systems}")
}

fn famous_failure_rows(id: &str, run: &OpenRun) -> Vec<[String; 4]> {
    let mut rows = Vec::new();
    for famous_failure in OpenPlayground::of(run).row().expect(id).famous_failures {
        let remedy = famous_failure.remedy.unwrap_or_default();
        rows.push([list([id]), list([famous_failure.id]), famous_failure.title.to_owned(), remedy.to_owned()]);
    }
    rows
}

fn system_section(system: &str, run: &OpenRun) -> String {
    let names = NamesRow::of(run);
    let FigureNames { settings, outputs, .. } = FigureNames::of(run);
    let mut rows = vec![
        ["Views".to_owned(), list(names.views)],
        ["The playground's buttons".to_owned(), buttons(run)],
        ["Requests".to_owned(), list(names.verbs)],
        ["Nodes".to_owned(), list(names.nodes.iter().map(String::as_str))],
        ["Roles".to_owned(), list(names.roles)],
    ];
    rows.extend(setting_rows(&settings));
    rows.push(["Outputs".to_owned(), list(outputs)]);
    rows.retain(|[_, names]| !names.is_empty());

    let page = format!("systems/{system}.md");
    let lines = if names.lines.is_empty() { String::new() } else { format!(", [lines]({page}#lines-of-the-algorithm)") };
    format!(
        "\n### {}\n{}\nSee also its [settings' ranges]({page}#settings), [broken rules]({page}#broken-rules){lines} and [fields]({page}#fields).\n",
        system_name(Lang::En, system),
        table(["Kind", "Names"], rows.into_iter())
    )
}

/// The presses whose meaning depends on the system, each with its label in the lab.
fn buttons(run: &OpenRun) -> String {
    let mut buttons = Vec::new();
    for action in run.board().quick_actions() {
        if ["fault", "request", "demonstration"].contains(&action.id) {
            buttons.push(format!("`{}` ({})", action.id, action.label));
        }
    }
    buttons.join(", ")
}

/// One row for each kind of setting, and one for each setting whose values have names.
fn setting_rows(settings: &[NamedSetting]) -> Vec<[String; 2]> {
    let mut rows = Vec::new();
    for kind in [TIMES, SHARES, TOKENS, NUMBERS, SWITCHES] {
        let of_kind = settings.iter().filter(|setting| kind_of(setting) == Some(kind));
        rows.push([kind.to_owned(), list(of_kind.map(|setting| setting.name.as_str()))]);
    }
    for setting in settings.iter().filter(|setting| !setting.choices.is_empty()) {
        rows.push([format!("The setting `{}`", setting.name), list(setting.choices.iter().copied())]);
    }
    rows
}

fn kind_of(setting: &NamedSetting) -> Option<&'static str> {
    if setting.is_rule || !setting.choices.is_empty() {
        return None;
    }
    Some(match setting.unit {
        "us" => TIMES,
        "ppm" => SHARES,
        "mtok" => TOKENS,
        _ if setting.name.contains("percent") => SHARES,
        _ if setting.max == 1 => SWITCHES,
        _ => NUMBERS,
    })
}
