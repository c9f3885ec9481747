//! The steps that a tree has computed so far.

use super::segment::{Place, Segment};
use netsplit_base::Fingerprint;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

/// The size at which all steps are forgotten that no run stands on.
const BYTES_MAX: usize = 128 << 20;
/// The memory of a segment beside its texts.
const SEGMENT_BYTES: usize = 250;
/// The texts of the full segments that stay readable. A run that has less compresses nothing.
const READABLE_BYTES: usize = 8 << 20;
/// The full segments that stay readable whatever their size, so that each server of a run can read its own.
const READABLE_MIN: usize = 9;

#[derive(Default)]
pub(super) struct Known {
    /// Each segment under the id of its first step.
    segments: BTreeMap<Fingerprint, Rc<Segment>>,
    /// The full segments that are readable, the oldest first.
    readable: VecDeque<Rc<Segment>>,
    /// The length of their texts.
    readable_bytes: usize,
    bytes: usize,
}

impl Known {
    /// The readable step with this id and input, which follows `parent`.
    pub(super) fn find(&mut self, id: Fingerprint, parent: Option<&Place>, input: &str) -> Option<Place> {
        if let Some(Place { segment, index }) = parent
            && index + 1 < segment.step_count()
        {
            self.open(segment);
            if *segment.step(index + 1).0 == *input {
                return Some(Place { segment: segment.clone(), index: index + 1 });
            }
        }
        let segment = self.segments.get(&id)?.clone();
        self.open(&segment);
        Some(Place { segment, index: 0 })
    }

    /// Stores a new step. It continues its parent's segment if it can.
    pub(super) fn add(&mut self, id: Fingerprint, parent: Option<&Place>, input: &str, answer: &str) -> Place {
        if self.bytes > BYTES_MAX {
            self.segments.clear();
            self.bytes = 0;
        }
        let segment = match parent {
            Some(Place { segment, index }) if index + 1 == segment.step_count() && !segment.is_full() => segment.clone(),
            _ => self.begin_segment(id, parent),
        };
        let index = segment.push(input, answer);
        self.bytes += input.len() + answer.len();
        if segment.is_full() {
            self.keep_readable(&segment);
        }
        Place { segment, index }
    }

    /// Makes a segment readable, until the next call.
    pub(super) fn open(&mut self, segment: &Rc<Segment>) {
        if !segment.is_readable() {
            let before = segment.bytes();
            segment.unpack();
            self.bytes += segment.bytes() - before;
            self.keep_readable(segment);
        }
    }

    fn begin_segment(&mut self, id: Fingerprint, parent: Option<&Place>) -> Rc<Segment> {
        let segment = Segment::after(parent.cloned());
        self.segments.insert(id, segment.clone());
        self.bytes += SEGMENT_BYTES;
        segment
    }

    fn keep_readable(&mut self, segment: &Rc<Segment>) {
        self.readable.push_back(segment.clone());
        self.readable_bytes += segment.length();
        while self.readable_bytes > READABLE_BYTES
            && self.readable.len() > READABLE_MIN
            && let Some(oldest) = self.readable.pop_front()
        {
            self.readable_bytes -= oldest.length();
            let before = oldest.bytes();
            oldest.pack();
            self.bytes = (self.bytes + oldest.bytes()).saturating_sub(before);
        }
    }
}
