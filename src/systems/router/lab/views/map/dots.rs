//! The dots that flow from users to regions.
//!
//! Each line carries evenly spaced slots, which move with the run's time. A slot has a fixed rank, and holds a dot if its rank is
//! below the line's share of the highest rate. So a change of rate adds or removes dots, and makes none jump.

use super::{MapInput, TRAFFIC};
use crate::traffic::Rate;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::scene::{Role, Shape};
use netsplit_drawing::sheet::Sheet;

/// The pixels that a dot travels in a second of the run.
const PIXELS_PER_SECOND: f64 = 4.0;
/// The speeds of playback, in microseconds per millisecond, between which the dots follow it. They would seem to stand at a lower
/// one. At a higher one they could pass half a slot in a frame of hurried playback, and seem to flow backward.
const FOLLOWED_SPEED_MIN: f64 = 3_000.0;
const FOLLOWED_SPEED_MAX: f64 = 12_000.0;
/// The distance between two slots, in radii of a dot.
const PITCH_RADII: f64 = 6.0;
/// The golden ratio's fraction. Its multiples spread evenly, whichever share of them is taken.
const RANK_STEP: f64 = 0.618_033_988_749_895;

/// The dots of all lines.
pub(super) struct Dots {
    radius: f64,
    /// The distance that every slot has moved, pixels.
    traveled: f64,
    /// The requests per second that fill every slot.
    full_rate: f64,
    served: Vec<Point>,
    failing: Vec<Point>,
}

impl Dots {
    /// `speed` is that of playback, and 0 while it is paused.
    pub(super) fn new(input: &MapInput<'_>, radius: f64, speed: f64) -> Dots {
        let most_requests = input.traffic.users.iter().map(|users| users.rate().requests).max().unwrap_or(0);
        let traveled = if input.options.reduced_motion { 0.0 } else { traveled(input.now_us, speed) };
        Dots { radius, traveled, full_rate: f64::from(most_requests.max(1)), served: Vec::new(), failing: Vec::new() }
    }

    /// Adds the dots of a line that begins at the users. Lines with different `shift`s have different gaps.
    pub(super) fn add(&mut self, line: &[Point], rate: Rate, shift: f64) {
        let pitch = self.radius * PITCH_RADII;
        let mut slot = (self.traveled / pitch).floor() + shift;
        // The distance of the next slot from the start of the present segment.
        let mut next = self.traveled % pitch;
        for segment in line.windows(2) {
            let length = segment[0].distance(segment[1]);
            while next < length {
                let center = segment[0].towards(segment[1], next / length);
                let rank = (slot * RANK_STEP).rem_euclid(1.0) * self.full_rate;
                if rank < f64::from(rate.errors) {
                    self.failing.push(center);
                } else if rank < f64::from(rate.requests) {
                    self.served.push(center);
                }
                next += pitch;
                slot -= 1.0;
            }
            next -= length;
        }
    }

    /// Draws the dots that lie wholly on the map.
    pub(super) fn draw(self, sheet: &mut Sheet, map: Area) {
        for (mut centers, role) in [(self.served, TRAFFIC), (self.failing, Role::Violated)] {
            centers.retain(|center| map.contains(Area::around(*center, self.radius, self.radius)));
            if !centers.is_empty() {
                sheet.push(Shape::dots(centers, self.radius).filled(role));
            }
        }
    }
}

fn traveled(now_us: f64, speed: f64) -> f64 {
    let factor = if speed > 0.0 { speed.clamp(FOLLOWED_SPEED_MIN, FOLLOWED_SPEED_MAX) / speed } else { 1.0 };
    now_us / 1e6 * PIXELS_PER_SECOND * factor
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dots_move_visibly_and_less_than_half_a_slot_in_a_frame_at_every_speed() {
        const FRAME_MS: f64 = 1_000.0 / 60.0;
        const HURRY: f64 = 4.0;
        const LEAST_RADIUS: f64 = 2.0;
        for speed in [1.0, 1_000.0, 10_000.0, 60_000.0, 3_600_000.0] {
            assert!(traveled(speed * 1_000.0, speed) > 10.0, "{speed}");
            assert!(traveled(speed * FRAME_MS * HURRY, speed) < LEAST_RADIUS * PITCH_RADII / 2.0, "{speed}");
        }
    }
}
