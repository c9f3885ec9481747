//! Keeps the generated parts of the manual current, and the pages of the systems complete.

use super::{figure_names, json_schema, reference};
use netsplit_scenario::library;
use netsplit_toolkit as toolkit;
use std::{env, fs};

/// The line that separates a page's prose from its generated part.
const MARKER: &str = "<!-- The rest is generated: NETSPLIT_REWRITE=1 cargo test scenario_files -->";

/// The hand-written part of a page. A new page needs no marker: rewriting adds it.
fn prose(path: &str) -> String {
    let text = fs::read_to_string(path)
        .unwrap_or_else(|error| panic!("{path}: {error}. Every system needs a guide and a reference page"));
    text.split(MARKER).next().unwrap().trim_end().to_owned()
}

fn reference_path(system: &str) -> String {
    format!("docs/reference/systems/{system}.md")
}

fn guide_path(system: &str) -> String {
    format!("docs/systems/{system}.md")
}

#[test]
fn the_generated_tables_and_the_json_schema_are_current() {
    let page = |path: String, tables: String| (format!("{}\n\n{MARKER}\n{tables}", prose(&path)), path);
    let mut files = vec![
        page("docs/reference/scenario-format.md".to_owned(), reference::reference()),
        page("docs/reference/events.md".to_owned(), reference::events()),
        page("docs/course.md".to_owned(), reference::course()),
        page("docs/reference/figures.md".to_owned(), figure_names::sections()),
        (format!("{:#}\n", json_schema::schema()), "docs/scenario.schema.json".to_owned()),
    ];
    files.extend(reference::keys().into_iter().map(|(path, tables)| page(path.to_owned(), tables)));
    files.extend(toolkit::systems().into_iter().map(|info| page(reference_path(info.id), reference::system(info))));
    for (text, path) in files {
        if env::var_os("NETSPLIT_REWRITE").is_some() {
            fs::write(&path, &text).unwrap();
        }
        assert!(fs::read_to_string(&path).unwrap() == text, "{path} is outdated: run this test with NETSPLIT_REWRITE=1");
    }
}

#[test]
fn every_system_has_a_page_with_its_checks_its_limits_and_existing_scenarios() {
    let contents = fs::read_to_string("docs/README.md").unwrap();
    for info in toolkit::systems() {
        let path = guide_path(info.id);
        let text = prose(&path);
        for (page, heading) in [(&path, "## What the model leaves out"), (&reference_path(info.id), "## What is checked")] {
            assert!(prose(page).lines().any(|line| line == heading), "{page} lacks the section {heading}");
        }
        let prefix = format!("{}/", info.id);
        let scenarios: Vec<&str> = text.split([' ', '\n', '`']).filter(|word| word.starts_with(&prefix)).collect();
        assert!(!scenarios.is_empty(), "{path} names no scenario");
        for id in scenarios {
            assert!(library::find(id).is_some(), "{path}: there is no scenario {id}");
        }
        for path in [path, reference_path(info.id)] {
            assert!(contents.contains(&format!("({})", &path["docs/".len()..])), "docs/README.md does not link to {path}");
        }
    }
}

#[test]
fn the_first_commands_that_the_guide_gives_to_learners_and_teachers_succeed() {
    let folder = tempfile::TempDir::new().unwrap();
    for path in ["docs/install.md", "docs/scenario-format.md", "docs/first-lesson.md"] {
        let page = fs::read_to_string(path).unwrap();
        let block = page.split("```sh\n").nth(1).unwrap().split("```").next().unwrap();
        let script = format!("netsplit() {{ \"$0\" \"$@\"; }}\n{block}");
        let mut shell = std::process::Command::new("sh");
        let output = shell.args(["-ec", &script, env!("CARGO_BIN_EXE_netsplit")]).current_dir(&folder).output().unwrap();
        assert!(output.status.success(), "{block}{}", String::from_utf8_lossy(&output.stderr));
    }
}
