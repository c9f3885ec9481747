//! The places of times in a picture, so that the page can put its flags below them.
//!
//! A picture that is drawn with the focus on [`FOCUS`] has invisible shapes for them. They move with it into a larger picture.

use crate::geometry::Area;
use crate::sheet::Sheet;

pub const FOCUS: &str = "time-axis";

impl Sheet {
    /// Marks a time at which the axis begins, ends or changes its scale. An axis may begin before time zero.
    pub fn mark_time(&mut self, at_us: f64, x: f64, plot: Area) {
        self.mark("axis-time", at_us as i64, Area { left: x, width: 0.0, ..plot });
    }

    /// Marks the end of a fault's bar, where its repair can be grasped.
    pub fn mark_repair(&mut self, at_us: u64, bar: Area) {
        self.mark("axis-repair", at_us as i64, Area { left: bar.right(), width: 0.0, ..bar });
    }

    fn mark(&mut self, kind: &str, at_us: i64, line: Area) {
        if self.marks_times {
            self.describe(line, || format!("{kind}:{at_us}"), String::new);
        }
    }
}
