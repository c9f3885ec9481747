//! Lets a system list each view once, although an [`Entry`] has one list for programs and one for the lab, which has a trace.

use super::controls::DrawPast;
use super::past::Past;
use super::{Axis, Entry, View, ViewInput};
use netsplit_drawing::scene::Scene;

/// Like a [`View`], but it also reads the trace.
pub struct PastView {
    pub id: &'static str,
    pub axis: Axis,
    pub draw: DrawPast,
}

impl PastView {
    pub fn scene(&self, input: &ViewInput<'_>, past: Past<'_>) -> Scene {
        (self.draw)(input, past)
    }
}

impl View {
    pub fn scene(&self, input: &ViewInput<'_>, _: Past<'_>) -> Scene {
        (self.draw)(input)
    }
}

/// The argument of [`Entry::with_views`], from constants of both types. After a `;` may come a painter for another system's run.
#[macro_export]
macro_rules! view_list {
    ($($view:path),+ $(; $lent:expr)?) => {(
        &[$($crate::View { id: $view.id, axis: $view.axis, draw: |input| $view.scene(input, Default::default()) }),+],
        &[$(($view.id, |input, past| $view.scene(input, past)),)+ $($lent)?],
    )};
}

impl Entry {
    pub const fn with_views(mut self, lists: (&'static [View], &'static [(&'static str, DrawPast)])) -> Entry {
        (self.views, self.controls.draw_past) = lists;
        self
    }
}
