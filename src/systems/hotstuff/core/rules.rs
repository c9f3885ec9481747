//! The decisions of chained HotStuff, one small pure function each, and their broken versions.
//!
//! The page shows these functions as they stand. A mutant is an `if` of its own that returns, and what follows is the right rule.

use netsplit_node::mutants::mutants;
use netsplit_pbft::byzantine::core::config::DOUBLINGS_MAX;

mutants! {
    ShortQuorum, "short_quorum", quorum, "same-order", "a certificate needs one vote less";
    VotesTwice, "votes_twice", may_vote, "one-vote", "a replica votes more than once in a view";
    IgnoresLock, "ignores_lock", is_safe, "same-order", "a replica votes against its lock";
    AnyThreeBlocks, "any_three_blocks", committed_block, "same-order", "three blocks commit although their views have gaps";
    TwoBlocks, "two_blocks", committed_block, "same-order", "two certified blocks commit, with the lock unchanged";
    RotatesEveryView, "rotates_every_view", views_per_leader, "bft-progress", "every view has another leader";
}

/// Quorums and signatures.
impl Rules {
    /// The number of votes in a certificate, among `n` replicas of which `f` may lie. Any two such quorums share an honest
    /// replica. For n = 3f + 1 the size is n - f (see Yin et al. 2019, section 4).
    pub fn quorum(self, n: usize, f: usize) -> usize {
        if self.has(Mutant::ShortQuorum) {
            return ((n + f + 1).div_ceil(2) - 1).max(1);
        }
        (n + f + 1).div_ceil(2)
    }

    /// A client waits for f + 1 equal replies, because at least one of them comes from an honest replica (see Yin et al. 2019,
    /// section 4).
    pub fn replies_needed(self, f: usize) -> usize {
        f + 1
    }

    /// A message counts only if its signature verifies (see Yin et al. 2019, section 3).
    pub fn is_authentic(self, verifies: bool) -> bool {
        verifies
    }
}

/// Votes, locks and commits.
impl Rules {
    /// A replica's votes rise from view to view. So no view has certificates for two blocks (see Yin et al. 2019, section 6).
    pub fn may_vote(self, view: u64, last_voted: u64) -> bool {
        if self.has(Mutant::VotesTwice) {
            return view >= last_voted;
        }
        view > last_voted
    }

    /// A replica votes only for a block that extends the block on which it is locked, because that one may be committed. A
    /// certificate from a later view than the lock's proves that it is not (see Yin et al. 2019, section 4).
    pub fn is_safe(self, extends_lock: bool, certificate_view: u64, lock_view: u64) -> bool {
        if self.has(Mutant::IgnoresLock) {
            return true;
        }
        extends_lock || certificate_view > lock_view
    }

    /// Three certified blocks of consecutive views commit the first of them, at index 0. A quorum is then locked on it, and no
    /// view in between can hold a rival. Two would be safe with an earlier lock, but a new leader would then have to wait for
    /// the longest network delay (see Yin et al. 2019, section 6).
    pub fn committed_block(self, [first, second, third]: [u64; 3]) -> Option<usize> {
        if self.has(Mutant::AnyThreeBlocks) {
            return Some(0);
        }
        if self.has(Mutant::TwoBlocks) {
            return (second + 1 == third).then_some(1);
        }
        (first + 1 == second && second + 1 == third).then_some(0)
    }
}

/// The pacemaker.
impl Rules {
    /// A commit needs four views in a row with working leaders. The published protocol allows a new leader in every view, and
    /// one crash can then stall it. This lab keeps a leader for at least four views (see Giridharan et al. 2023).
    pub fn views_per_leader(self, setting: u64) -> u64 {
        if self.has(Mutant::RotatesEveryView) {
            return 1;
        }
        setting
    }

    /// A quorum of timeouts opens a view only for a replica that has the highest certificate which they report. A quorum knows
    /// the certificate of every locked block, so no lock can refuse the new leader's proposal (see Yin et al. 2019, section 4.4).
    pub fn may_enter(self, highest_view: u64, reported_view: u64) -> bool {
        highest_view >= reported_view
    }

    /// The timeout doubles with each leader that is replaced without a commit, up to 16 times its setting (see Yin et al. 2019,
    /// section 4).
    pub fn view_timeout_us(self, setting_us: u64, failed_leaders: u32) -> u64 {
        setting_us << failed_leaders.min(DOUBLINGS_MAX)
    }

    /// A replica gives up on a leader when f + 1 others have done so, because at least one of them is honest (see Castro and
    /// Liskov 1999, section 4.5).
    pub fn joins_timeout(self, others: usize, f: usize) -> bool {
        others > f
    }
}
