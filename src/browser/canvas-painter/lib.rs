//! The Canvas 2D painter: the same look as the SVG painter, from the same scene.

#![cfg(target_arch = "wasm32")]

use netsplit_drawing::geometry::Point;
use netsplit_drawing::palette::Palette;
use netsplit_drawing::scene::{Anchor, Dash, Form, Role, Scene, Shape, Stroke, Text};
use netsplit_drawing::svg::{Fixed, MONO, SANS};
use std::f64::consts::{FRAC_PI_2, TAU};
use wasm_bindgen::JsValue;
use web_sys::CanvasRenderingContext2d;

/// What lies beneath a picture's shapes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ground {
    Paper,
    Transparent,
}

/// Paints a scene onto a canvas whose bitmap has `pixel_ratio` pixels for each logical pixel. The context's state is as before
/// afterwards, except for its transformation.
pub fn paint(context: &CanvasRenderingContext2d, scene: &Scene, palette: &Palette, pixel_ratio: f64) -> Result<(), JsValue> {
    paint_on(Ground::Paper, context, scene, palette, pixel_ratio)
}

/// Like [`paint`], on a ground of the caller's choice.
pub fn paint_on(
    ground: Ground,
    context: &CanvasRenderingContext2d,
    scene: &Scene,
    palette: &Palette,
    pixel_ratio: f64,
) -> Result<(), JsValue> {
    context.set_transform(pixel_ratio, 0.0, 0.0, pixel_ratio, 0.0, 0.0)?;
    context.save();
    let mut brush = Brush::new(context, palette);
    brush.fill_with(palette.paper);
    match ground {
        Ground::Paper => context.fill_rect(0.0, 0.0, scene.width, scene.height),
        Ground::Transparent => context.clear_rect(0.0, 0.0, scene.width + 1.0, scene.height + 1.0),
    }
    context.set_text_baseline("alphabetic");
    for shape in &scene.shapes {
        brush.paint(shape)?;
    }
    context.restore();
    Ok(())
}

/// A context and its cached settings. A setting crosses from wasm to the browser only when it changes.
struct Brush<'a> {
    context: &'a CanvasRenderingContext2d,
    palette: &'a Palette,
    fill: &'static str,
    stroke: &'static str,
    opacity: f64,
    width: f64,
    join: &'static str,
    cap: &'static str,
    dash: Option<(f64, f64)>,
    align: &'static str,
    font: Option<(f64, bool, bool)>,
}

impl<'a> Brush<'a> {
    /// For a context as it is after `save`: nothing is known of it but that lines are not dashed.
    fn new(context: &'a CanvasRenderingContext2d, palette: &'a Palette) -> Brush<'a> {
        Brush {
            context,
            palette,
            fill: "",
            stroke: "",
            opacity: f64::NAN,
            width: f64::NAN,
            join: "",
            cap: "",
            dash: None,
            align: "",
            font: None,
        }
    }

    fn paint(&mut self, shape: &Shape) -> Result<(), JsValue> {
        if self.opacity != shape.opacity {
            self.opacity = shape.opacity;
            self.context.set_global_alpha(shape.opacity);
        }
        if let Form::Text(text) = &shape.form {
            return self.paint_text(text, shape);
        }
        if let (Form::Dots { at, radius: Shape::SPECK }, Some(role)) = (&shape.form, shape.fill) {
            self.paint_specks(at, role);
            return Ok(());
        }
        if let (Form::Circle { center, radius }, Some(fill), Some(stroke)) = (&shape.form, shape.fill, shape.stroke)
            && stroke.dash == Dash::Solid
            && shape.opacity == 1.0
        {
            // Without a graphics card, the outline of a circle takes three times as long as a second disc.
            self.paint_disc(*center, radius + stroke.width / 2.0, stroke.role)?;
            return self.paint_disc(*center, (radius - stroke.width / 2.0).max(0.0), fill);
        }
        self.context.begin_path();
        trace(self.context, &shape.form)?;
        if let Some(role) = shape.fill {
            self.fill_with(self.palette.color(role));
            self.context.fill();
        }
        if let Some(Stroke { role, width, dash }) = shape.stroke {
            self.stroke_with(self.palette.color(role), width, "miter", if dash == Dash::Dotted { "round" } else { "butt" });
            self.dash_with(dash.lengths(width))?;
            self.context.stroke();
        }
        Ok(())
    }

    fn paint_disc(&mut self, center: Point, radius: f64, role: Role) -> Result<(), JsValue> {
        self.context.begin_path();
        trace(self.context, &Form::Circle { center, radius })?;
        self.fill_with(self.palette.color(role));
        self.context.fill();
        Ok(())
    }

    /// Without a graphics card, a rectangle takes a fifth of the time of a circle, and there may be thousands.
    fn paint_specks(&mut self, centers: &[Point], role: Role) {
        const SIDE: f64 = 2.0 * Shape::SPECK;
        self.fill_with(self.palette.color(role));
        for center in centers {
            self.context.fill_rect(center.x - Shape::SPECK, center.y - Shape::SPECK, SIDE, SIDE);
        }
    }

    fn fill_with(&mut self, color: &'static str) {
        if self.fill != color {
            self.fill = color;
            self.context.set_fill_style_str(color);
        }
    }

    fn stroke_with(&mut self, color: &'static str, width: f64, join: &'static str, cap: &'static str) {
        if self.stroke != color {
            self.stroke = color;
            self.context.set_stroke_style_str(color);
        }
        if self.width != width {
            self.width = width;
            self.context.set_line_width(width);
        }
        if self.join != join {
            self.join = join;
            self.context.set_line_join(join);
        }
        if self.cap != cap {
            self.cap = cap;
            self.context.set_line_cap(cap);
        }
    }

    fn dash_with(&mut self, lengths: Option<(f64, f64)>) -> Result<(), JsValue> {
        if self.dash == lengths {
            return Ok(());
        }
        self.dash = lengths;
        let dash = js_sys::Array::new();
        if let Some((on, off)) = lengths {
            dash.push(&on.into());
            dash.push(&off.into());
        }
        self.context.set_line_dash(&dash)
    }

    fn paint_text(&mut self, text: &Text, shape: &Shape) -> Result<(), JsValue> {
        let font = (text.size, text.bold, text.mono);
        if self.font != Some(font) {
            self.font = Some(font);
            let weight = if text.bold { "600 " } else { "" };
            // The page provides Inter.
            let (preferred, family) = if text.mono { ("", MONO) } else { ("Inter, ", SANS) };
            self.context.set_font(&format!("{weight}{}px {preferred}{family}", Fixed(text.size)));
        }
        let align = match text.anchor {
            Anchor::Start => "left",
            Anchor::Middle => "center",
            Anchor::End => "right",
        };
        if self.align != align {
            self.align = align;
            self.context.set_text_align(align);
        }
        if text.rim {
            self.stroke_with(self.palette.paper, 4.0, "round", "butt");
            self.dash_with(None)?;
            self.context.stroke_text(&text.content, text.at.x, text.at.y)?;
        }
        if let Some(role) = shape.fill {
            self.fill_with(self.palette.color(role));
            self.context.fill_text(&text.content, text.at.x, text.at.y)?;
        }
        Ok(())
    }
}

/// Adds the outline of a form to the current path.
fn trace(context: &CanvasRenderingContext2d, form: &Form) -> Result<(), JsValue> {
    match form {
        Form::Circle { center, radius } => context.arc(center.x, center.y, *radius, 0.0, TAU)?,
        Form::Arc { center, radius, from, to } => {
            // The canvas counts angles from three o'clock.
            context.arc(center.x, center.y, *radius, from * TAU - FRAC_PI_2, to * TAU - FRAC_PI_2)?;
        }
        Form::Rect { at, width, height, radius } => trace_rect(context, *at, *width, *height, *radius)?,
        Form::Line { points } => trace_lines(context, points),
        Form::Polygon { points } => {
            trace_lines(context, points);
            context.close_path();
        }
        Form::Dots { at, radius } => {
            for center in at {
                context.move_to(center.x + radius, center.y);
                context.arc(center.x, center.y, *radius, 0.0, TAU)?;
            }
        }
        Form::Hatch { lines } => {
            for (from, to) in lines {
                context.move_to(from.x, from.y);
                context.line_to(to.x, to.y);
            }
        }
        Form::Text(_) => {}
    }
    Ok(())
}

fn trace_lines(context: &CanvasRenderingContext2d, points: &[Point]) {
    for (i, point) in points.iter().enumerate() {
        if i == 0 {
            context.move_to(point.x, point.y);
        } else {
            context.line_to(point.x, point.y);
        }
    }
}

fn trace_rect(context: &CanvasRenderingContext2d, at: Point, width: f64, height: f64, radius: f64) -> Result<(), JsValue> {
    if radius == 0.0 {
        context.rect(at.x, at.y, width, height);
        return Ok(());
    }
    let radius = radius.min(width / 2.0).min(height / 2.0);
    let (right, bottom) = (at.x + width, at.y + height);
    context.move_to(at.x + radius, at.y);
    context.arc_to(right, at.y, right, bottom, radius)?;
    context.arc_to(right, bottom, at.x, bottom, radius)?;
    context.arc_to(at.x, bottom, at.x, at.y, radius)?;
    context.arc_to(at.x, at.y, right, at.y, radius)?;
    context.close_path();
    Ok(())
}
