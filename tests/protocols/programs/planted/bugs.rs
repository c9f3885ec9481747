//! The mistakes that can be planted in the two protocols, one at a time.

use std::cell::Cell;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Bug {
    /// The primary reads its own store without a lease.
    ReadsLocally,
    /// A backup that has missed an entry waits for the next view.
    NeverCatchesUp,
    /// A backup acknowledges entries that are not on its disk yet.
    AcknowledgesBeforeDisk,
    /// A backup drops its uncommitted entries when it asks for the missing ones.
    TransferTruncates,
    /// A replica joins a view change without saving its number.
    ViewNotSaved,
    /// A view change takes the longest log, whatever its view.
    LongestLogWins,
    /// The primary counts its own copy of an entry before that is on its disk.
    CountsItselfEarly,
    /// The lease is as long as the backups' promise.
    LeaseIgnoresDrift,
    /// A request that arrives twice is executed twice.
    NoClientTable,
    /// A primary that restarts goes on in its view.
    ResumesAsPrimary,
    /// A primary still counts the acknowledgments from its previous view.
    KeepsAcknowledgments,
    /// A backup that enters a view keeps its own entries, and only appends the further ones.
    KeepsOldEntries,
    /// A late copy of `StartView` replaces the log again.
    RestartsView,
    /// A primary that leaves its view refuses the requests that it has not committed.
    RefusesOpenRequests,
    /// A replica goes on appending after a write has failed.
    IgnoresFailedWrite,
    /// Only the primary fills the client table.
    TableOnlyAtPrimary,

    /// An acceptor keeps its promise only in memory.
    PromiseNotSaved,
    /// An acceptor confirms a value that is not on its disk yet.
    AcceptsBeforeDisk,
    /// A read returns the newest value of a majority without writing it back.
    NoWriteBack,
    /// A proposer counts promises for its earlier ballots.
    CountsOldPromises,
    /// An acceptor does not raise its promise when it accepts a higher ballot.
    AcceptKeepsPromise,
    /// A proposer uses a ballot before that is on its disk, and so may use it again after a crash.
    ReusesBallot,
}

thread_local! {
    static PLANTED: Cell<Option<Bug>> = const { Cell::new(None) };
}

/// Chooses the bug of this thread's servers.
pub(super) fn plant(bug: Option<Bug>) {
    PLANTED.set(bug);
}

pub(super) fn has(bug: Bug) -> bool {
    PLANTED.get() == Some(bug)
}
