//! The settings that both protocols have.

use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};

/// The greatest number of times that the view timeout doubles.
pub const DOUBLINGS_MAX: u32 = 4;

/// The shared settings of a plan. Durations are microseconds of a node's own clock.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The number f of faulty replicas to prepare for; 0 for the most that the cluster can tolerate.
    pub tolerated: u16,
    /// The time that a replica waits for progress before it asks for another leader.
    pub view_timeout_us: u64,
    /// The time without progress after which a replica repeats its messages.
    pub resend_us: u64,
    /// The time for which an idle leader holds a new request.
    pub propose_delay_us: u64,
    /// The time after which a client sends its request again, to all replicas.
    pub client_retry_us: u64,
    /// The time after which a client gives up.
    pub client_deadline_us: u64,
}

impl Default for Settings {
    fn default() -> Settings {
        Settings {
            tolerated: 0,
            view_timeout_us: 400 * MS,
            resend_us: 150 * MS,
            propose_delay_us: 0,
            client_retry_us: 300 * MS,
            client_deadline_us: 5 * SECOND,
        }
    }
}

/// The size and the shared settings of a cluster.
#[derive(Clone, Debug)]
pub struct Group {
    /// The number n of replicas, which are the first nodes.
    pub replicas: u16,
    /// The number f.
    pub tolerated: u16,
    pub settings: Settings,
    /// Whether the run keeps the rules of version 1, for an old link.
    pub is_version_1: bool,
}

/// The rules that version 1 lacks.
impl Group {
    /// Whether a replica that has waited in vain sends its oldest request to all.
    pub fn shares_oldest_request(&self) -> bool {
        !self.is_version_1
    }

    /// Whether a checkpoint of PBFT is saved with the decisions before it.
    pub fn saves_decisions(&self) -> bool {
        !self.is_version_1
    }

    /// Whether a replica that asks for a view alone stops asking while it has nothing to execute.
    pub fn rests_when_alone(&self) -> bool {
        !self.is_version_1
    }

    /// Whether a replica of PBFT that has left its view follows the others by asking for decisions.
    pub fn follows_after_leaving(&self) -> bool {
        !self.is_version_1
    }

    /// Whether a replica of HotStuff takes a certificate that is no higher than its own, if it commits a block.
    pub fn commits_by_older_certificates(&self) -> bool {
        !self.is_version_1
    }

    /// Whether a timeout of HotStuff names the view of its highest certificate.
    pub fn signs_highest_view(&self) -> bool {
        !self.is_version_1
    }
}

impl Group {
    pub fn ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.replicas).map(NodeId)
    }

    /// The operands with which a replica reports that it has counted signatures on a request, a block or a view.
    pub fn tally(&self, subject: u64, count: usize, is_quorum: bool) -> [u64; 5] {
        [subject, count as u64, self.replicas.into(), self.tolerated.into(), is_quorum.into()]
    }

    /// The replica whose turn has this number.
    pub fn in_turn(&self, turn: u64) -> NodeId {
        NodeId((turn % u64::from(self.replicas)) as u16)
    }
}
