//! The Leases view: what each client believes, what the lock service has granted, and what the storage holds, in true time.
//!
//! `collect` reads a run into a `Chart`, and `layout` divides the stage into lanes. `clients`, `service`, `failover`, `partitions`
//! and `storage` draw their lanes on a `Canvas`. `state` and `figure` say how things stand at the cursor.

mod canvas;
mod chart;
mod clients;
mod collect;
mod failover;
mod figure;
mod layout;
mod partitions;
mod service;
mod state;
mod storage;

use self::canvas::Canvas;
use self::chart::Chart;
use self::layout::{Layout, Subject};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_toolkit::{Axis, Tab, View, ViewInput};

/// The view.
pub(crate) const VIEW: View = View { id: "leases", tab: Tab::Second, axis: Axis::Ahead, draw: draw_view };

/// Draws the view of a run, with the pauses, crashes, partitions and clock jumps of its past.
fn draw_view(input: &ViewInput<'_>) -> Scene {
    match collect::of_run(input) {
        Some(chart) => draw(&chart, input.options),
        None => Scene::new(input.options.width, input.options.height, ""),
    }
}

fn draw(chart: &Chart, options: &ViewOptions) -> Scene {
    let layout = Layout::new(chart, options);
    let mut canvas = Canvas::new(chart, &layout, options);
    let figure = figure::of(chart);
    match layout.lane(Subject::Timer) {
        // The timer is the large figure, and a card appears only for a violation.
        Some(_) if !figure.is_violated || layout.columns.is_narrow => {
            canvas.sheet.describe(layout.figure, || "figure".to_owned(), || figure.text());
        }
        _ => figure.draw(&mut canvas.sheet, layout.figure),
    }
    for lane in &layout.lanes {
        state::draw(&mut canvas, lane);
        match lane.subject {
            Subject::Client(client) => clients::draw_client(&mut canvas, lane, client),
            Subject::Others => clients::draw_others(&mut canvas, lane),
            Subject::Service => service::draw_service(&mut canvas, lane),
            Subject::Node(node) => service::draw_node(&mut canvas, lane, node),
            Subject::Leader => service::draw_leaders(&mut canvas, lane),
            Subject::Timer => failover::draw_timer(&mut canvas, lane),
            Subject::Log(node) => failover::draw_log(&mut canvas, lane, node),
            Subject::Network => {}
            Subject::Storage => storage::draw_values(&mut canvas, lane),
        }
    }
    layout.axis.draw_cursor(&mut canvas.sheet, chart.now_us as f64);
    service::draw_expiries(&mut canvas);
    clients::draw_grants(&mut canvas);
    storage::draw_writes(&mut canvas);
    clients::draw_brief_holds(&mut canvas);
    canvas.finish(format!("{} {}", state::beliefs(chart), figure.text()))
}
