//! Both runs in one picture, for files, printouts and the catalog.

use super::Stage;
use crate::pair::tally::FigureRow;
use crate::stage::summary::RunSummary;
use netsplit_base::RunSide;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::layout::{NARROW, ViewOptions};
use netsplit_drawing::scene::{Anchor, Role, Scene, Shape, Text};
use netsplit_drawing::text::shortened;
use netsplit_judge::Model;
use netsplit_shared_views::history::Position;

const MARGIN: f64 = 12.0;
const LINE: f64 = 20.0;
const TALLY: f64 = 48.0;
const HISTORY: f64 = 200.0;
/// The minimum width and height of the view, in pixels. The tally and history below it are omitted if it would be smaller.
const VIEW_MIN: (f64, f64) = (400.0, 240.0);

type Draw<'a> = &'a dyn Fn(&ViewOptions) -> Option<Scene>;

impl Stage<'_> {
    /// Like [`Stage::scene`], with both runs of a pair side by side.
    pub fn whole_scene(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        self.side_by_side(view, options, &|options| self.scene(view, options))
    }

    /// Calls `draw` for each run and places the pictures side by side or, in a narrow and tall picture, one above the other. The ids
    /// of the second run's shapes start with `second:`.
    pub fn side_by_side(&self, view: &str, options: &ViewOptions, draw: Draw<'_>) -> Option<Scene> {
        if !self.run.is_pair() {
            return draw(options);
        }
        let is_stacked = options.width < NARROW && options.height > options.width;
        let (width, height) =
            if is_stacked { (options.width, options.height * 0.495) } else { (options.width * 0.485, options.height) };
        // A zoomed view would reach into the other half.
        let half = ViewOptions { width, height, camera: Default::default(), ..options.clone() };
        let [first, second] = RunSide::BOTH.map(|run| {
            // The algorithm is that of the focused run.
            let half = ViewOptions { deciding: half.deciding.filter(|_| run == self.run.focus()), ..half.clone() };
            self.run.with_focus(run, || self.column(view, &half, draw))
        });
        let (first, second) = first.zip(second)?;
        let mut scene = Scene::new(options.width, options.height, format!("{} {}", first.label, second.label));
        scene.shapes = first.shapes;
        for mut shape in second.shapes {
            shape.id = shape.id.map(|id| format!("second:{id}"));
            scene.push(shape.moved(options.width - width, options.height - height));
        }
        Some(scene)
    }

    fn column(&self, view: &str, options: &ViewOptions, draw: Draw<'_>) -> Option<Scene> {
        let RunSummary { row, title, standing, .. } = self.summary();
        let room = options.width - 2.0 * MARGIN;
        let mut shapes = vec![text(MARGIN, 14.0, &title, 17.0, room / Text::BOLD).bold()];
        if options.height > VIEW_MIN.1 {
            shapes.push(text(MARGIN, 14.0 + LINE, &row.about, Text::LEAST, room).filled(Role::Muted));
        }
        let top = 6.0 + LINE * shapes.len() as f64;
        let fits = |height: f64| options.width >= VIEW_MIN.0 && options.height - top - height >= VIEW_MIN.1;
        let sized = |height: f64| ViewOptions { height: height.max(1.0), ..options.clone() };
        let shown = row.tally.iter().filter(|figure| !options.is_short() || figure.value.unwrap_or(0) > 0);
        let (costs, results): (Vec<FigureRow>, Vec<FigureRow>) = shown.cloned().partition(FigureRow::is_cost);
        let lines: Vec<_> = [results, costs].into_iter().filter(|line| !line.is_empty()).collect();
        let tally = TALLY * lines.len() as f64;
        let mut bottom = options.height;
        if view == "cluster" && standing.is_some() && fits(tally + HISTORY) {
            bottom -= HISTORY;
            let history = self.history(Model::Linearizable).scene(Position::Evidence, &sized(HISTORY));
            shapes.extend(history.shapes.into_iter().map(|shape| shape.moved(0.0, bottom)));
        }
        if fits(tally) {
            for line in lines.iter().rev() {
                bottom -= TALLY;
                draw_tally(&mut shapes, line, bottom, room);
            }
        }
        let stage = draw(&sized(bottom - top))?;
        shapes.extend(stage.shapes.into_iter().map(|shape| shape.moved(0.0, top)));
        Some(Scene { shapes, ..Scene::new(options.width, options.height, format!("{}: {}", row.name, stage.label)) })
    }
}

fn draw_tally(shapes: &mut Vec<Shape>, figures: &[FigureRow], top: f64, room: f64) {
    const SIZE: f64 = 18.0;
    let need = |figure: &FigureRow| {
        Text::width_of(&figure.label, Text::LEAST).max(Text::width_of(&figure.text, SIZE) * Text::BOLD) + 4.0
    };
    let spare = (room - figures.iter().map(need).sum::<f64>()) / figures.len() as f64;
    let mut left = MARGIN;
    for figure in figures {
        let width = need(figure) + spare;
        shapes.push(text(left, top + 16.0, &figure.label, Text::LEAST, width).filled(Role::Muted));
        let number = text(left, top + 16.0 + LINE, &figure.text, SIZE, f64::INFINITY);
        shapes.push(if figure.value.unwrap_or(0) > 0 { number.bold() } else { number.filled(Role::Muted) });
        left += width;
    }
}

/// One line of text, truncated with an ellipsis if it is wider than `room` pixels.
fn text(x: f64, y: f64, content: &str, size: f64, room: f64) -> Shape {
    Shape::text(Point::new(x, y), shortened(content, size, room), size).anchored(Anchor::Start)
}
