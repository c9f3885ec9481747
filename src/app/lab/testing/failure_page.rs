//! A failure as one HTML file, with its report, its link and the pictures of its moment. It has no script, and loads nothing.

use super::Case;
use super::replay::quietly;
use crate::inspect::system::SystemGuide;
use crate::playback::Playback;
use netsplit_base::Encoder;
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::Scene;
use netsplit_drawing::svg::{Escaped, style_sheet, to_inline_svg};
use netsplit_shared_views::space_time::DiagramOptions;
use netsplit_toolkit::program_facts;
use netsplit_toolkit::view::SPACE_TIME;

/// Each view is drawn for a desktop and for a phone. These are the class, the width and the height.
const SIZES: [(&str, f64, f64); 2] = [("wide", 1100.0, 560.0), ("narrow", 344.0, 520.0)];
/// The pixels of Space-time's width for each event.
const EVENT_WIDTH: f64 = 10.0;
/// The most characters of a test's name in that of its file.
const NAME_MAX: usize = 100;

const HEAD: &str = "<!doctype html><html lang=en><meta charset=utf-8>\
<meta http-equiv=Content-Security-Policy content=\"default-src 'none';style-src 'unsafe-inline'\">\
<meta name=viewport content=\"width=device-width,initial-scale=1\"><style>\
:root{color-scheme:light dark}\
body{max-width:1100px;margin:auto;padding:8px;font:16px/1.5 system-ui,sans-serif;\
background:var(--paper);color:var(--ink);overflow-wrap:anywhere}\
h1{font-size:1.3em;line-height:1.3}h2{font-size:1.1em;margin:2em 0 .5em}a{color:var(--e1)}\
pre{padding:12px;font-size:13px;background:var(--raised);white-space:pre-wrap}\
svg{display:block;width:100%;height:auto}.narrow{display:none}\
@media(max-width:700px){.wide{display:none}.narrow{display:block}}";

impl Case {
    /// The name of the file for a failure's whole text. Different failures get different names, even in one test.
    pub fn failure_file_name(&self, test: Option<&str>, seed: u64, text: &str) -> String {
        let mut name = String::new();
        for letter in test.unwrap_or(&self.source.name()).chars().take(NAME_MAX) {
            if letter.is_ascii_alphanumeric() || letter == '_' {
                name.push(letter);
            } else if !name.ends_with('-') {
                name.push('-');
            }
        }
        let mut hashed = Encoder::new();
        hashed.text(text);
        format!("{name}-seed-{seed}-{:08x}.html", hashed.fingerprint().0 as u32)
    }

    /// The file for a failure at the cursor. `text` is its message, followed by its [`report`](Case::report).
    pub fn failure_page(&self, playback: &Playback, text: &str) -> String {
        let text = text.trim();
        let headline = Escaped(text.lines().next().unwrap_or_default());
        let mut page = format!(
            "{HEAD}{}@media(prefers-color-scheme:dark){{{}}}</style><title>{headline}</title><main><h1>{headline}</h1>",
            style_sheet(Theme::Light.palette()),
            style_sheet(Theme::Dark.palette()),
        );
        if let Some(link) = text.lines().next_back().filter(|line| line.contains("#v1.")) {
            page += &format!(
                "<p><a href=\"{}\">Open this moment in the lab</a>. Without a server, open <code>netsplit.html</code> \
                 and add the link from its # onward.</p>",
                Escaped(link)
            );
        }
        page += "<h2>Report</h2><pre>";
        for line in text.lines() {
            page += &format!("{}\n", Escaped(line));
        }
        page += "</pre>";
        let shrunk = self.shrunk_wait(text);
        quietly(|| add_pictures(&mut page, shrunk.as_deref().unwrap_or(playback)));
        page + "</main></html>\n"
    }
}

fn add_pictures(page: &mut String, playback: &Playback) {
    let empty = program_facts(playback.run.session().run()).map(|facts| facts.empty_views()).unwrap_or_default();
    for view in SystemGuide::of(playback.run()).description().view_texts {
        if empty.contains(&view.id) {
            continue;
        }
        *page += &format!("<h2>{}</h2>", Escaped(view.name));
        for (class, width, height) in SIZES {
            let options = ViewOptions { naming: Naming::Full, verdicts_elsewhere: true, ..ViewOptions::sized(width, height) };
            if let Some(scene) = scene_of(playback, view.id, &options) {
                *page += &format!("<div class={class}>{}</div>", to_inline_svg(&scene));
            }
        }
    }
}

/// Space-time shows only the last events, because the messages of a whole run merge into a blur.
fn scene_of(playback: &Playback, view: &str, options: &ViewOptions) -> Option<Scene> {
    let stage = playback.stage();
    if view != SPACE_TIME {
        return stage.whole_scene(view, options);
    }
    let cursor = playback.cursor();
    let first = cursor.event.saturating_sub((options.width / EVENT_WIDTH) as u64);
    let from_us = playback.run.session().log().event(first).map_or(0, |event| event.at_us);
    let window = (from_us as f64, cursor.at_us as f64);
    let draw = |half: &ViewOptions| {
        Some(stage.space_time_scene(&DiagramOptions { window, minimap: true, ..DiagramOptions::plain(half) }))
    };
    stage.side_by_side(view, options, &draw)
}
