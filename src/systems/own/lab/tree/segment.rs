//! The texts of consecutive steps of one server. They are most of a long run's memory, so old ones are compressed.

use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec;
use std::cell::{Ref, RefCell};
use std::rc::Rc;

/// The length of its texts at which a segment takes no further step.
const FULL_BYTES: usize = 64 << 10;
/// The fastest level of compression. It shrinks the JSON of steps to about a sixth.
const LEVEL: u8 = 1;

/// A step in a segment.
#[derive(Clone)]
pub(super) struct Place {
    pub(super) segment: Rc<Segment>,
    pub(super) index: usize,
}

pub(super) struct Segment {
    /// The step before the first one; `None` at a server's start.
    parent: Option<Place>,
    content: RefCell<Content>,
}

#[derive(Default)]
struct Content {
    /// For each step, where its input and its answer end.
    ends: Vec<[u32; 2]>,
    /// Inputs and answers in turn. It is empty while only `packed` has them.
    plain: String,
    packed: Box<[u8]>,
}

impl Segment {
    pub(super) fn after(parent: Option<Place>) -> Rc<Segment> {
        Rc::new(Segment { parent, content: RefCell::default() })
    }

    pub(super) fn step_count(&self) -> usize {
        self.content.borrow().ends.len()
    }

    /// The length of its texts, whether they are compressed or not.
    pub(super) fn length(&self) -> usize {
        self.content.borrow().ends.last().map_or(0, |[_, end]| *end as usize)
    }

    pub(super) fn is_full(&self) -> bool {
        self.length() >= FULL_BYTES
    }

    pub(super) fn is_readable(&self) -> bool {
        !self.content.borrow().plain.is_empty()
    }

    /// The memory of its texts.
    pub(super) fn bytes(&self) -> usize {
        let content = self.content.borrow();
        content.plain.len() + content.packed.len()
    }

    /// Adds a step to a segment that is not full, and returns its index.
    pub(super) fn push(&self, input: &str, answer: &str) -> usize {
        let content = &mut *self.content.borrow_mut();
        content.plain.push_str(input);
        let input_end = content.plain.len() as u32;
        content.plain.push_str(answer);
        content.ends.push([input_end, content.plain.len() as u32]);
        if content.plain.len() >= FULL_BYTES {
            content.plain.shrink_to_fit();
        }
        content.ends.len() - 1
    }

    /// The input and the answer of a step in a readable segment.
    pub(super) fn step(&self, index: usize) -> (Ref<'_, str>, Ref<'_, str>) {
        Ref::map_split(self.content.borrow(), |content| {
            let start = index.checked_sub(1).map_or(0, |before| content.ends[before][1] as usize);
            let [middle, end] = content.ends[index].map(|end| end as usize);
            (&content.plain[start..middle], &content.plain[middle..end])
        })
    }

    /// Keeps only the compressed texts of a full segment.
    pub(super) fn pack(&self) {
        let content = &mut *self.content.borrow_mut();
        let plain = std::mem::take(&mut content.plain);
        if content.packed.is_empty() {
            content.packed = compress_to_vec(plain.as_bytes(), LEVEL).as_slice().into();
            content.ends.shrink_to_fit();
        }
    }

    /// Makes a packed segment readable again.
    pub(super) fn unpack(&self) {
        let content = &mut *self.content.borrow_mut();
        let bytes = decompress_to_vec(&content.packed).expect("the segment has compressed these bytes");
        content.plain = String::from_utf8(bytes).expect("they were a text");
    }
}

impl Place {
    /// The last step of each segment on the way from the server's start to this step.
    pub(super) fn path(&self) -> Vec<&Place> {
        let mut path = Vec::from_iter(std::iter::successors(Some(self), |place| place.segment.parent.as_ref()));
        path.reverse();
        path
    }
}

/// Frees the earlier segments in a loop, because recursion would overflow the stack.
impl Drop for Segment {
    fn drop(&mut self) {
        while let Some(mut parent) = self.parent.take().and_then(|place| Rc::into_inner(place.segment)) {
            self.parent = parent.parent.take();
        }
    }
}
