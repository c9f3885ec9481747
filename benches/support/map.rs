//! The router's map with everything on it, as a canvas asks for it: frame by frame.

use super::Work;
use netsplit_base::time::SECOND;
use netsplit_contract::run::Run;
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::Scene;
use netsplit_drawing::svg::to_svg;
use netsplit_sim::plan::{Cluster, Plan, Setting};
use netsplit_sim::trace::NoTrace;
use netsplit_toolkit::past::Past;
use netsplit_toolkit::{self as toolkit, ViewInput};
use netsplit_words::Names;
use std::cell::OnceCell;

const FRAMES: u64 = 500;

thread_local! {
    /// 21 regions with some ten streams from each of 21 places, after 20 virtual seconds.
    static RUN: OnceCell<Box<dyn Run>> = const { OnceCell::new() };
}

fn run() -> Box<dyn Run> {
    let mut plan = Plan::new("router", 39, 7);
    plan.cluster = Cluster { servers: 39, clients: 21 };
    let settings = [("regions", 21), ("policy", 3), ("resolvers", 14), ("requests", 1_000)];
    plan.settings = settings.map(|(name, value)| Setting { name: name.to_owned(), value }).into();
    let mut run = toolkit::open(&plan).expect("the plan opens");
    while run.next_due_us().is_some_and(|due| due <= 20 * SECOND) {
        run.step(&mut NoTrace);
    }
    run
}

pub fn frames() -> Work {
    let view =
        toolkit::entry("router").and_then(|entry| entry.pictures.views.iter().find(|view| view.id == "map")).expect("a map");
    let options = ViewOptions { naming: Naming::None, ..ViewOptions::sized(1140.0, 600.0) };
    RUN.with(|cell| {
        let run = &**cell.get_or_init(run);
        let look =
            ViewInput { run, names: Names::of(run), now_us: run.now_us() as f64, options: &options, past: Past::default() };
        let mut picture = Scene::new(0.0, 0.0, "");
        for _ in 0..FRAMES {
            picture = (view.draw)(&look);
        }
        let fingerprint = to_svg(&picture, Theme::Light.palette()).len() as u128;
        Work { amount: FRAMES, fingerprint }
    })
}
