//! Timestamps of logical clocks that fit into one argument of a note.

/// One entry of a vector clock. An entry from after a restart is greater than all earlier ones.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct VectorEntry {
    /// How often its process had restarted. A text shows a prime for each time.
    pub restarts: u64,
    pub count: u64,
}

/// A short vector as a note's argument. The lowest bits have its length, and the entries share the others equally.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VectorArg(pub Vec<VectorEntry>);

/// A hybrid timestamp as a note's argument. The arguments of two timestamps compare as they do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HybridArg {
    pub time_us: u64,
    pub count: u64,
}

impl VectorArg {
    /// The longest vector that fits into a sentence.
    pub const ENTRIES_MAX: usize = 6;
    const LENGTH_BITS: usize = 3;
    const ENTRY_BITS: usize = 60;
    const RESTART_BITS: usize = 2;

    /// `None` if the vector is too long, or one of its numbers too high.
    pub fn packed(&self) -> Option<u64> {
        if self.0.len() > Self::ENTRIES_MAX {
            return None;
        }
        let width = Self::ENTRY_BITS.checked_div(self.0.len())?;
        let count_bits = width - Self::RESTART_BITS;
        let mut value = self.0.len() as u64;
        for (index, entry) in self.0.iter().enumerate() {
            if entry.count >> count_bits != 0 || entry.restarts >> Self::RESTART_BITS != 0 {
                return None;
            }
            value |= (entry.restarts << count_bits | entry.count) << (Self::LENGTH_BITS + index * width);
        }
        Some(value)
    }

    pub fn read(value: u64) -> VectorArg {
        let length = low_bits(value, Self::LENGTH_BITS) as usize;
        let width = Self::ENTRY_BITS / length.max(1);
        let count_bits = width - Self::RESTART_BITS;
        let mut entries = Vec::new();
        for index in 0..length {
            let bits = low_bits(value >> (Self::LENGTH_BITS + index * width), width);
            entries.push(VectorEntry { restarts: bits >> count_bits, count: low_bits(bits, count_bits) });
        }
        VectorArg(entries)
    }
}

impl HybridArg {
    const COUNT_BITS: usize = 16;
    /// Four years, which leave the sign bit free.
    const TIME_BITS: usize = 47;

    /// `None` if one of its numbers is too high.
    pub fn packed(self) -> Option<u64> {
        let fits = self.time_us >> Self::TIME_BITS == 0 && self.count >> Self::COUNT_BITS == 0;
        fits.then_some(self.time_us << Self::COUNT_BITS | self.count)
    }

    pub fn read(value: u64) -> HybridArg {
        HybridArg { time_us: value >> Self::COUNT_BITS, count: low_bits(value, Self::COUNT_BITS) }
    }
}

fn low_bits(value: u64, count: usize) -> u64 {
    value & ((1 << count) - 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn vector(length: usize, restarts: u64, count: u64) -> VectorArg {
        let mut entries = vec![VectorEntry { restarts: 0, count: 1 }; length - 1];
        entries.push(VectorEntry { restarts, count });
        VectorArg(entries)
    }

    #[test]
    fn a_timestamp_is_read_as_it_was_packed() {
        for fitting in [vector(1, 0, 0), vector(3, 1, 200_000), vector(6, 3, 255)] {
            assert_eq!(fitting.packed().map(VectorArg::read), Some(fitting));
        }
        let hybrid = HybridArg { time_us: 1_300_000, count: 2 };
        assert_eq!(hybrid.packed().map(HybridArg::read), Some(hybrid));
    }

    #[test]
    fn a_timestamp_that_does_not_fit_is_not_packed() {
        for large in [VectorArg::default(), vector(7, 0, 1), vector(6, 0, 256), vector(2, 4, 1)] {
            assert_eq!(large.packed(), None);
        }
        assert_eq!(HybridArg { time_us: 1 << 47, count: 0 }.packed(), None);
        assert_eq!(HybridArg { time_us: 0, count: 1 << 16 }.packed(), None);
    }
}
