//! Counts the faults that took effect, as opposed to those that were requested.
//!
//! A partition that blocked no message, a loss rate that lost nothing, or a full disk that was never written to does not count.

/// Declares [`FaultKind`] from one table of variants and labels.
macro_rules! fault_kinds {
    ($($kind:ident: $label:literal,)*) => {
        /// A kind of fault that can take effect.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        #[repr(u8)]
        pub enum FaultKind {
            $(#[doc = concat!("Counts ", $label, ".")] $kind,)*
        }

        impl FaultKind {
            /// All kinds, by number.
            pub const ALL: [FaultKind; [$($label),*].len()] = [$(FaultKind::$kind),*];

            /// The counter's label.
            pub fn name(self) -> &'static str {
                [$($label),*][self as usize]
            }
        }
    };
}

fault_kinds! {
    LossOfRequest: "requests lost at random",
    LossOfReply: "replies lost at random",
    LossOfOneWay: "one-way messages lost at random",
    Duplication: "duplicates delivered",
    Reordering: "messages overtaken by a later one",
    Delay: "changes of a link's delay",
    Clog: "messages stalled",
    SwizzleClog: "swizzle-clogs",
    Hold: "messages held",
    CutIslands: "partitions into sides",
    CutBridge: "bridge partitions",
    CutRing: "ring partitions",
    CutOneWay: "one-way partitions",
    CutIsolate: "nodes isolated",
    CutLinks: "cuts of single links",
    LostInCut: "messages lost in a partition",
    Crash: "crashes",
    Restart: "restarts with a disk",
    RestartEmpty: "restarts with an empty disk",
    Pause: "pauses",
    Slow: "messages that waited for a slow node",
    QueueFull: "messages lost at a full queue",
    ClockJump: "jumps of a wall clock",
    ClockRate: "changes of a clock's rate",
    FsyncDelay: "changes of a disk's fsync time",
    UnsyncedLost: "crashes that lost unsynced writes",
    TornTail: "torn records",
    Corruption: "records corrupted",
    Misdirection: "writes misdirected",
    DiskFull: "writes that failed on a full disk",
    MessageDelivered: "messages delivered by the user",
    MessageDropped: "messages dropped by the user",
    MessageDuplicated: "messages duplicated by the user",
    MessageDelayed: "messages delayed by the user",
    MessageSwapped: "messages swapped by the user",
    Lie: "messages changed by a traitor",
    Silence: "messages withheld by a traitor",
    SecondFace: "messages of a traitor's second face",
}

/// How many times each kind of fault took effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FaultCounts([u32; FaultKind::ALL.len()]);

impl Default for FaultCounts {
    fn default() -> Self {
        FaultCounts([0; FaultKind::ALL.len()])
    }
}

impl FaultCounts {
    /// Counts one occurrence.
    #[inline]
    pub fn count(&mut self, kind: FaultKind) {
        self.0[kind as usize] = self.0[kind as usize].saturating_add(1);
    }

    /// How many times this kind of fault took effect.
    pub fn of(&self, kind: FaultKind) -> u32 {
        self.0[kind as usize]
    }

    /// Adds another run's counts.
    pub fn add(&mut self, other: &FaultCounts) {
        self.0.iter_mut().zip(other.0).for_each(|(mine, theirs)| *mine = mine.saturating_add(theirs));
    }

    /// Each kind with its count, in the order of [`FaultKind::ALL`].
    pub fn iter(&self) -> impl Iterator<Item = (FaultKind, u32)> + '_ {
        FaultKind::ALL.into_iter().map(|kind| (kind, self.of(kind)))
    }
}
