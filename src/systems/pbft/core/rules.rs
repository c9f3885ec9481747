//! The decisions of PBFT, one small pure function each, and their broken versions.
//!
//! The page shows these functions as they stand. A mutant is an `if` of its own that returns, and what follows is the right rule.

use crate::byzantine::core::config::DOUBLINGS_MAX;
use crate::byzantine::core::signature::Digest;
use netsplit_node::mutants::mutants;

mutants! {
    SmallQuorum, "small_quorum", quorum, "same-order", "f + 1 replicas count as a quorum";
    FixedQuorum, "fixed_quorum", quorum, "same-order", "2f + 1 replicas count as a quorum in a cluster of any size";
    FirstReply, "first_reply", replies_needed, "true-replies", "a client believes the first reply";
    UncheckedSignatures, "unchecked_signatures", is_authentic, "requested-once", "replicas do not verify signatures";
    SecondPrePrepare, "second_pre_prepare", may_accept, "one-vote", "a backup accepts a second request for a number";
    IgnoresDigest, "ignores_digest", vote_matches, "same-order", "a vote counts for any request with its number";
    SkipsCommit, "skips_commit", may_execute, "same-order", "a replica executes as soon as it is prepared";
    AnyCertificate, "any_certificate", outranks, "same-order", "a new view takes the oldest certificate of a number";
    TrustsNewView, "trusts_new_view", accepts_new_view, "same-order", "backups do not repeat the new primary's computation";
    TrustsState, "trusts_state", accepts_state, "same-order", "a replica does not compare a fetched state with its digest";
}

/// Quorums and signatures.
impl Rules {
    /// The size of a quorum among `n` replicas, of which `f` may lie. Any two quorums share f + 1 replicas, so they share an
    /// honest one. For n = 3f + 1 the size is 2f + 1 (see Malkhi and Reiter 1998).
    pub fn quorum(self, n: usize, f: usize) -> usize {
        if self.has(Mutant::SmallQuorum) {
            return f + 1;
        }
        if self.has(Mutant::FixedQuorum) {
            return 2 * f + 1;
        }
        (n + f + 1).div_ceil(2)
    }

    /// A client waits for f + 1 equal replies, because at least one of them comes from an honest replica (see Castro and Liskov
    /// 1999, section 4.1).
    pub fn replies_needed(self, f: usize) -> usize {
        if self.has(Mutant::FirstReply) {
            return 1;
        }
        f + 1
    }

    /// A message counts only if its signature verifies. Otherwise a traitor could vote in the name of others, and invent
    /// requests (see Castro and Liskov 1999, section 2).
    pub fn is_authentic(self, verifies: bool) -> bool {
        if self.has(Mutant::UncheckedSignatures) {
            return true;
        }
        verifies
    }
}

/// The three phases.
impl Rules {
    /// A backup accepts one request for each number in a view. So two requests cannot both get a quorum (see Castro and Liskov
    /// 1999, section 4.2).
    pub fn may_accept(self, accepted: Option<Digest>) -> bool {
        if self.has(Mutant::SecondPrePrepare) {
            return true;
        }
        accepted.is_none()
    }

    /// A vote counts only for the request whose digest it names (see Castro and Liskov 1999, section 4.2).
    pub fn vote_matches(self, voted: Digest, proposed: Digest) -> bool {
        if self.has(Mutant::IgnoresDigest) {
            return true;
        }
        voted == proposed
    }

    /// A replica is prepared when a quorum backs the request. The primary sends no PREPARE, because its PRE-PREPARE is its vote
    /// (see Castro and Liskov 1999, section 4.2).
    pub fn is_prepared(self, prepares_of_backups: usize, quorum: usize) -> bool {
        prepares_of_backups + 1 >= quorum
    }

    /// A prepared replica may be the only one that is. It executes only when a quorum says that it is prepared too, because then
    /// every later view hears of the request (see Castro and Liskov 1999, section 4.2).
    pub fn may_execute(self, commits: usize, quorum: usize) -> bool {
        if self.has(Mutant::SkipsCommit) {
            return true;
        }
        commits >= quorum
    }
}

/// Checkpoints.
impl Rules {
    /// Replicas take part only in numbers up to two checkpoints above the stable one. So a primary cannot use up the numbers, and
    /// the log stays short (see Castro and Liskov 1999, section 4.3).
    pub fn high_watermark(self, stable: u64, checkpoint_period: u64) -> u64 {
        stable + 2 * checkpoint_period
    }

    /// A replica takes a state from a single peer only if a quorum has signed the digest of that state (see Castro and Liskov
    /// 1999, section 4.4).
    pub fn accepts_state(self, received: Digest, signed: Digest) -> bool {
        if self.has(Mutant::TrustsState) {
            return true;
        }
        received == signed
    }
}

/// View changes.
impl Rules {
    /// The timeout doubles with each view that executes nothing, up to 16 times its setting (see Castro and Liskov 1999, section
    /// 4.5).
    pub fn view_timeout_us(self, setting_us: u64, failed_views: u32) -> u64 {
        setting_us << failed_views.min(DOUBLINGS_MAX)
    }

    /// A replica joins a view change when f + 1 others want one. At least one of them is honest, so traitors alone cannot depose
    /// a primary (see Castro and Liskov 1999, section 4.5).
    pub fn joins_view_change(self, others: usize, f: usize) -> bool {
        others > f
    }

    /// Of several certificates for a number, the one from the highest view decides. Only its request can have been executed (see
    /// Castro and Liskov 1999, section 4.4).
    pub fn outranks(self, view: u64, other_view: u64) -> bool {
        if self.has(Mutant::AnyCertificate) {
            return view < other_view;
        }
        view > other_view
    }

    /// A backup works out from the signed reports what the new primary must propose, and refuses anything else (see Castro and
    /// Liskov 1999, section 4.4).
    pub fn accepts_new_view(self, proposed: &[(u64, Digest)], required: &[(u64, Digest)]) -> bool {
        if self.has(Mutant::TrustsNewView) {
            return true;
        }
        proposed == required
    }
}
