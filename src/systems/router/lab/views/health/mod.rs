//! One region opened up, with two paths into it: that of its health checks and that of its users' requests. Each path ends where
//! its answer is decided.

mod checks;
mod users;

use super::homes::home;
use super::map::{MapInput, says, with_input};
use crate::Router;
use crate::core::config::Config;
use crate::journal::seconds::Tally;
use crate::traffic::RegionTraffic;
use netsplit_base::NodeId;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::{NARROW, Naming, ViewOptions};
use netsplit_drawing::scene::{Anchor, Role, Scene};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_toolkit::{Axis, Tab, View, ViewInput};
use netsplit_words::{self as words, render};

/// The view.
pub(crate) const VIEW: View = View {
    id: "health",
    tab: Tab::First,
    axis: Axis::None,
    draw: |view_input| with_input(view_input, |input| draw(view_input, input)),
};

/// The height from which a picture has room for larger counts, pixels.
const TALL: f64 = 420.0;

/// One picture: its input, its region and its areas.
struct Frame<'a> {
    input: &'a MapInput<'a>,
    config: &'a Config,
    /// The region and its number.
    region: &'a RegionTraffic,
    at: u8,
    is_deep: bool,
    /// The counts since its trouble began.
    tally: Option<Tally>,
    /// The size of ordinary labels.
    font: f64,
    /// The column of checkers, DNS and users.
    column: Area,
    /// The region, and its two parts.
    panel: Area,
    process: Area,
    code: Area,
    /// The y of a check's way in and of its way back, and that of the users' requests.
    check_ys: (f64, f64),
    users_y: f64,
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "router.health.";

    fn actors(&self) -> Actors<'_> {
        self.input.actors()
    }
}

impl<'a> Frame<'a> {
    fn new(input: &'a MapInput<'a>, config: &'a Config, at: u8, tally: Option<Tally>) -> Frame<'a> {
        let &ViewOptions { width, height, .. } = input.options;
        let font = (width / 60.0).min(height / 22.0).floor().clamp(12.0, 17.0);
        let (is_narrow, is_deep) = (width < NARROW, config.regions[usize::from(at)].deep_check);
        let [column, left, process, code] = if is_narrow { [0.22, 0.48, 0.18, 0.68] } else { [0.16, 0.4, 0.16, 0.64] };
        let pad = if is_narrow { 4.0 } else { font };
        let panel = Area { left: width * left, top: font * 1.8, width: width * (1.0 - left) - pad, height: height - font * 2.3 };
        let inner = panel.inset(pad).split_top(font * 2.5 - pad).1;
        let way_in = inner.top + font * 3.7;
        let check_ys = (way_in, way_in + height * 0.1);
        let code = inner.split_left(width * code - inner.left).1;
        Frame {
            input,
            config,
            region: &input.traffic.regions[usize::from(at)],
            at,
            is_deep,
            tally,
            font,
            column: Area { left: 0.0, top: 0.0, width: width * column, height },
            panel,
            process: Area { width: width * process, ..inner },
            code: if is_deep { code } else { code.split_top(check_ys.1 + height * 0.1 - code.top).1 },
            check_ys,
            users_y: height * 0.78,
        }
    }

    fn counted(&self, key: &str, n: impl Into<u64>) -> String {
        self.say(key, &[("n", &render::count(self.lang(), n.into())), ("region", &self.name(self.region.node))])
    }

    /// A large count above the words that say what it counts.
    fn counter(&self, key: &str, n: u64, role: Role, width: f64) -> Label {
        let size = if self.column.height < TALL { self.font * 1.3 } else { self.font * 1.7 };
        let number = Label::new(render::count(self.lang(), n), size, role).bold().within(width);
        number.line(self.numbered(key, n), self.font - 2.0, Role::Ink).flowed(width)
    }

    fn spoken_tally(&self) -> Option<String> {
        let tally = self.tally?;
        let passed = render::count(self.lang(), tally.passed_checks);
        let failed = render::count(self.lang(), tally.failed_requests);
        Some(self.say("says.tally", &[("passed", &passed), ("failed", &failed)]))
    }

    /// Whether the link between a node and the region is cut in some direction.
    fn is_cut_off(&self, node: NodeId) -> bool {
        self.input.is_cut(node, self.region.node)
    }

    /// The x halfway between the column and the region.
    fn between(&self) -> f64 {
        self.column.right().midpoint(self.panel.left)
    }

    fn select(&self, sheet: &mut Sheet, area: Area, node: NodeId, text: impl FnOnce() -> String) {
        self.actors().select_box(sheet, area, || Selectable::Node(node).id(), text);
    }
}

/// The selected region, or else the one in most trouble, or else the home of the first users.
fn subject(input: &MapInput<'_>, config: &Config) -> u8 {
    let usual = config.users.first().and_then(|users| home(config, users.place)).unwrap_or(0);
    let trouble = |&(at, region): &(u8, &RegionTraffic)| {
        let is_doubted = region.votes() < region.voters;
        (region.trouble.since_us, !region.is_healthy, region.is_drained, region.rate.errors > 0, is_doubted, at == usual)
    };
    input.selected_region().or_else(|| Some((0..).zip(&input.traffic.regions).max_by_key(trouble)?.0)).unwrap_or(0)
}

fn draw(view_input: &ViewInput<'_>, input: &MapInput<'_>) -> Option<Scene> {
    let run = CheckedWorld::<Router>::of(view_input.run)?;
    let config = run.world().deployment().config();
    let at = subject(input, config);
    let frame = Frame::new(input, config, at, run.checks().seconds().tally(at));
    let mut sheet = Sheet::new(input.options);
    draw_region(&mut sheet, &frame);
    draw_others(&mut sheet, &frame);
    users::draw(&mut sheet, &frame);
    let finding = checks::draw(&mut sheet, &frame);
    let summary = (input.options.naming == Naming::Full).then(|| {
        let depth = frame.word(if frame.is_deep { "says.deep" } else { "says.shallow" });
        let region = says::region(input, frame.region, input.status(frame.region.node));
        let mut sentences = vec![region, depth];
        sentences.extend(frame.spoken_tally());
        sentences.extend(finding.map(|callout| callout.text()));
        sentences.join(" ")
    });
    Some(sheet.finish(summary.unwrap_or_default()))
}

/// Draws the region with its process and its code. A part that fails is hatched.
fn draw_region(sheet: &mut Sheet, frame: &Frame<'_>) {
    let &Frame { region, font, panel, process, code, .. } = frame;
    let status = frame.input.status(region.node);
    sheet.push(rounded(panel, 14.0).outlined(Role::Ink, 1.5));
    frame.select(sheet, panel, region.node, || says::region(frame.input, region, status));
    let name = Label::new(frame.name(region.node), font * 1.3, Role::Ink).bold().within(panel.width - 20.0);
    sheet.write(&name, Point::new(process.left + 4.0, panel.top + font * 1.3), Anchor::Start);
    let title = |key, area: Area| Label::new(frame.word(key), font, Role::Ink).bold().flowed(area.width - 4.0);
    let status = words::status(frame.lang(), status);
    let parts = [
        (process, !region.runs, title("process", process).line(status, font - 2.0, Role::Muted)),
        (code, !region.runs || region.fails_percent > 0, title("code", code)),
    ];
    for (area, fails, label) in parts {
        sheet.push(rounded(area, 8.0).filled(Role::Raised));
        if fails {
            sheet.hatch(area);
        }
        sheet.write(&label, Point::new(area.middle().x, area.top + font * 0.4 + label.height() / 2.0), Anchor::Middle);
    }
}

/// Lists the other regions above this one, as far as there is room. Selecting one opens it.
fn draw_others(sheet: &mut Sheet, frame: &Frame<'_>) {
    let (input, mut at) = (frame.input, Point::new(frame.panel.right() - 8.0, frame.panel.top / 2.0));
    for region in input.traffic.regions.iter().rev().filter(|region| region.node != frame.region.node) {
        let (status, rate) = (input.status(region.node), frame.counted("rate", region.rate.requests));
        let state = if region.runs { &rate } else { words::status(frame.lang(), status) };
        let label = Label::new(format!("{}: {state}", frame.name(region.node)), frame.font - 3.0, Role::Muted);
        let Some(area) = sheet.label(&label, &[(at, Anchor::End)]) else { return };
        frame.select(sheet, area, region.node, || says::region(input, region, status));
        at.x = area.left - frame.font;
    }
}
