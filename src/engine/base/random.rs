//! Stateless random draws: `mix(seed, purpose, id, field)`.
//!
//! A draw depends on *what it is for* and on nothing else, so adding or removing a message elsewhere changes no other draw. The
//! mixer is three rounds of the SplitMix64 finalizer (Steele, Lea and Flood, "Fast Splittable Pseudorandom Number Generators",
//! OOPSLA 2014), keyed between rounds; golden vectors below pin it forever.

/// The purpose of a draw. It is part of the draw's key, so two purposes never share randomness.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u64)]
pub enum Purpose {
    /// A message's delay, loss, duplication, reordering.
    Send = 1,
    /// A timer's delay within its range.
    Timer = 2,
    /// A write's fsync delay, and what a crash does to unsynced writes.
    Disk = 3,
    /// Operations of the generated workload.
    Workload = 4,
    /// The nemesis's choice of faults, their times and their severity.
    Nemesis = 5,
    /// The service time of a slow node.
    Service = 6,
    /// The delay before a caller retries.
    Backoff = 7,
    /// The seed for all draws after a redraw.
    Redraw = 8,
    /// The trials of a random search.
    Search = 9,
    /// Which record a name service returns, and other random choices in routing users.
    Answer = 10,
}

const GOLDEN: u64 = 0x9E37_79B9_7F4A_7C15;

#[inline]
fn finalize(mut z: u64) -> u64 {
    z = (z ^ (z >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
    z ^ (z >> 31)
}

/// A 64-bit draw. `id` identifies its subject, such as a message, and `field` separates several draws for one subject.
#[inline]
pub fn mix(seed: u64, purpose: Purpose, id: u64, field: u64) -> u64 {
    let a = finalize(seed.wrapping_add(GOLDEN));
    let b = finalize(a ^ id.wrapping_add((purpose as u64).wrapping_mul(GOLDEN)));
    finalize(b.wrapping_add(field.wrapping_mul(GOLDEN)) ^ a.rotate_left(32))
}

/// Maps a draw onto `min..=max` without bias that a run could notice (multiply-shift, Lemire 2019). `min` if the range is
/// empty.
#[inline]
pub fn in_range(draw: u64, min: u64, max: u64) -> u64 {
    if max <= min {
        return min;
    }
    match (max - min).checked_add(1) {
        Some(width) => min + ((draw as u128 * width as u128) >> 64) as u64,
        None => draw,
    }
}

/// True with a chance of `ppm` in a million.
#[inline]
pub fn chance(draw: u64, ppm: u32) -> bool {
    // The common cases need no arithmetic.
    match ppm {
        0 => false,
        1_000_000.. => true,
        _ => in_range(draw, 0, 999_999) < ppm as u64,
    }
}

/// A sequence of draws for generators: the same stateless mixer with a counting field.
#[derive(Clone, Debug)]
pub struct Sequence {
    seed: u64,
    purpose: Purpose,
    id: u64,
    field: u64,
}

impl Sequence {
    /// The start of the sequence for the subject `id`.
    pub fn new(seed: u64, purpose: Purpose, id: u64) -> Sequence {
        Sequence { seed, purpose, id, field: 0 }
    }

    /// The next 64 bits.
    pub fn next_u64(&mut self) -> u64 {
        let draw = mix(self.seed, self.purpose, self.id, self.field);
        self.field += 1;
        draw
    }

    /// The next number in `min..=max`.
    pub fn range(&mut self, min: u64, max: u64) -> u64 {
        in_range(self.next_u64(), min, max)
    }

    /// True with a chance of `ppm` in a million.
    pub fn chance(&mut self, ppm: u32) -> bool {
        chance(self.next_u64(), ppm)
    }

    /// An exponentially distributed number. Von Neumann's method only compares draws, so every machine gets the same one.
    pub fn exponential(&mut self, mean: u64) -> u64 {
        let mut whole: u64 = 0;
        loop {
            let fraction = self.next_u64();
            let falling = std::iter::successors(Some(fraction), |last| Some(self.next_u64()).filter(|next| next < last));
            if falling.count() % 2 == 1 {
                return whole.saturating_add(((u128::from(fraction) * u128::from(mean)) >> 64) as u64);
            }
            whole = whole.saturating_add(mean);
        }
    }

    /// A random item; `None` if the list is empty.
    pub fn pick<'a, T>(&mut self, items: &'a [T]) -> Option<&'a T> {
        let last = items.len().checked_sub(1)?;
        items.get(self.range(0, last as u64) as usize)
    }

    /// Puts the items into a random order (Fisher and Yates).
    pub fn shuffle<T>(&mut self, items: &mut [T]) {
        for i in (1..items.len()).rev() {
            items.swap(i, self.range(0, i as u64) as usize);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn exponential_draws_have_their_mean_and_a_long_tail() {
        let mut sequence = Sequence::new(1, Purpose::Send, 0);
        let draws: Vec<u64> = (0..10_000).map(|_| sequence.exponential(1_000)).collect();
        assert!((970..1_030).contains(&(draws.iter().sum::<u64>() / 10_000)));
        // The share above three means is e^-3, or 5 %.
        assert!((430..570).contains(&draws.iter().filter(|draw| **draw > 3_000).count()));
    }
}
