//! Counts the faults that took effect, as opposed to those that were requested.
//!
//! A partition that blocked no message, a loss rate that lost nothing, or a full disk that was never written to does not count.

/// A kind of fault that can take effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
#[allow(missing_docs, reason = "`FaultKind::name` describes each kind")]
pub enum FaultKind {
    LossOfRequest,
    LossOfReply,
    LossOfOneWay,
    Duplication,
    Reordering,
    Delay,
    Clog,
    SwizzleClog,
    Hold,
    CutIslands,
    CutBridge,
    CutRing,
    CutOneWay,
    CutIsolate,
    CutLinks,
    LostInCut,
    Crash,
    Restart,
    RestartEmpty,
    Pause,
    Slow,
    QueueFull,
    ClockJump,
    ClockRate,
    FsyncDelay,
    UnsyncedLost,
    TornTail,
    Corruption,
    Misdirection,
    DiskFull,
    MessageDelivered,
    MessageDropped,
    MessageDuplicated,
    MessageDelayed,
    MessageSwapped,
}

impl FaultKind {
    /// All kinds, by number.
    pub const ALL: [FaultKind; 35] = [
        FaultKind::LossOfRequest,
        FaultKind::LossOfReply,
        FaultKind::LossOfOneWay,
        FaultKind::Duplication,
        FaultKind::Reordering,
        FaultKind::Delay,
        FaultKind::Clog,
        FaultKind::SwizzleClog,
        FaultKind::Hold,
        FaultKind::CutIslands,
        FaultKind::CutBridge,
        FaultKind::CutRing,
        FaultKind::CutOneWay,
        FaultKind::CutIsolate,
        FaultKind::CutLinks,
        FaultKind::LostInCut,
        FaultKind::Crash,
        FaultKind::Restart,
        FaultKind::RestartEmpty,
        FaultKind::Pause,
        FaultKind::Slow,
        FaultKind::QueueFull,
        FaultKind::ClockJump,
        FaultKind::ClockRate,
        FaultKind::FsyncDelay,
        FaultKind::UnsyncedLost,
        FaultKind::TornTail,
        FaultKind::Corruption,
        FaultKind::Misdirection,
        FaultKind::DiskFull,
        FaultKind::MessageDelivered,
        FaultKind::MessageDropped,
        FaultKind::MessageDuplicated,
        FaultKind::MessageDelayed,
        FaultKind::MessageSwapped,
    ];

    /// The counter's label.
    pub fn name(self) -> &'static str {
        match self {
            FaultKind::LossOfRequest => "requests lost at random",
            FaultKind::LossOfReply => "replies lost at random",
            FaultKind::LossOfOneWay => "one-way messages lost at random",
            FaultKind::Duplication => "duplicates delivered",
            FaultKind::Reordering => "messages overtaken by a later one",
            FaultKind::Delay => "changes of a link's delay",
            FaultKind::Clog => "messages stalled",
            FaultKind::SwizzleClog => "swizzle-clogs",
            FaultKind::Hold => "messages held",
            FaultKind::CutIslands => "partitions into sides",
            FaultKind::CutBridge => "bridge partitions",
            FaultKind::CutRing => "ring partitions",
            FaultKind::CutOneWay => "one-way partitions",
            FaultKind::CutIsolate => "nodes isolated",
            FaultKind::CutLinks => "cuts of single links",
            FaultKind::LostInCut => "messages lost in a partition",
            FaultKind::Crash => "crashes",
            FaultKind::Restart => "restarts with a disk",
            FaultKind::RestartEmpty => "restarts with an empty disk",
            FaultKind::Pause => "pauses",
            FaultKind::Slow => "messages that waited for a slow node",
            FaultKind::QueueFull => "messages lost at a full queue",
            FaultKind::ClockJump => "jumps of a wall clock",
            FaultKind::ClockRate => "changes of a clock's rate",
            FaultKind::FsyncDelay => "changes of a disk's fsync time",
            FaultKind::UnsyncedLost => "crashes that lost unsynced writes",
            FaultKind::TornTail => "torn records",
            FaultKind::Corruption => "records corrupted",
            FaultKind::Misdirection => "writes misdirected",
            FaultKind::DiskFull => "writes that failed on a full disk",
            FaultKind::MessageDelivered => "messages delivered by the user",
            FaultKind::MessageDropped => "messages dropped by the user",
            FaultKind::MessageDuplicated => "messages duplicated by the user",
            FaultKind::MessageDelayed => "messages delayed by the user",
            FaultKind::MessageSwapped => "messages swapped by the user",
        }
    }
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_lists_the_kinds_in_order() {
        assert!(FaultKind::ALL.iter().enumerate().all(|(n, kind)| *kind as usize == n));
    }
}
