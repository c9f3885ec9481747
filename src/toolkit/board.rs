//! What a system tells the board of faults and the playground's buttons.

use crate::base::NodeId;
use crate::contract::run::Run;
use crate::contract::system::{CheckedWorld, System};
use crate::sim::kernel::Kernel;
use crate::sim::links::Link;
use crate::sim::plan::{Action, DiskSettings, Plan};

/// A run at the cursor, and the faults that matter to its system.
pub(crate) struct BoardSpec<'a> {
    pub(crate) run: &'a dyn Run,
    pub(crate) kernel: &'a Kernel,
    pub(crate) plan: &'a Plan,
    /// By node.
    pub(crate) disks: Vec<DiskState>,
    /// The nodes that have switches.
    pub(crate) nodes: Vec<NodeId>,
    /// Pairs of a node and another one that is cut off together with it.
    pub(crate) companions: Vec<(NodeId, NodeId)>,
    pub(crate) offers_pause: bool,
    /// The receiver of the write that the main fault holds back while its sender is paused. It leaves when the sender resumes.
    pub(crate) storage: Option<NodeId>,
    pub(crate) offers_sliders: bool,
    /// How far *Skewed* sets a wall clock ahead where the settings make a node read it, microseconds.
    pub(crate) clock_jump_us: Option<i64>,
    /// Whether *Skewed* makes the clocks of all other nodes run fast.
    pub(crate) offers_drift: bool,
    pub(crate) own_faults: Vec<OwnFault>,
    pub(crate) link_switches: Vec<LinkSwitch>,
    pub(crate) main_fault: Option<MainFault>,
    pub(crate) request: QuickRequest,
    /// The request's first number, if the form's would not suit a lecture.
    pub(crate) first_number: Option<u64>,
    pub(crate) demonstration: Option<Demonstration>,
}

pub(crate) struct DiskState {
    pub(crate) settings: DiskSettings,
    pub(crate) is_full: bool,
    pub(crate) is_damaged: bool,
}

/// A fault of one node that only its system knows.
pub(crate) struct OwnFault {
    pub(crate) node: NodeId,
    /// The key of its switch's label, if it has a switch.
    pub(crate) label: Option<&'static str>,
    /// The sentence about it while it is active.
    pub(crate) active: Option<String>,
    /// The action that starts or ends it.
    pub(crate) flip: Option<Action>,
    /// Whether that action works only after other faults are repaired.
    pub(crate) is_blocked: bool,
}

/// A switch that cuts only some of a node's links.
pub(crate) struct LinkSwitch {
    pub(crate) node: NodeId,
    /// The key of its label. The captions of a press add `.cut` and `.healed`.
    pub(crate) label: &'static str,
    pub(crate) links: Vec<Link>,
}

/// The fault that a lecture on the system begins with.
pub(crate) struct MainFault {
    /// The key of its button. The reason why there is no target adds `.none`.
    pub(crate) label: &'static str,
    /// The names of its actions in scenario files.
    pub(crate) needs: &'static [&'static str],
    pub(crate) effect: FaultEffect,
}

/// What a main fault does at the cursor.
pub(crate) enum FaultEffect {
    /// It crashes a node with one of these roles, best first. Any server will do if the list is empty.
    Crash(&'static [&'static str]),
    /// Its moment has come, and it takes these actions on a node. The key of their caption adds `.done`.
    Due { node: NodeId, actions: Vec<Action> },
    /// Its moment is yet to come. The key of that reason adds `.early`, and that of a press that waits for it adds `.waits`.
    Early,
}

/// The request that one press sends. The key of its button is `quick.request.VERB`.
#[derive(Clone, Copy)]
pub(crate) enum QuickRequest {
    /// A client's operation with this verb.
    Operation(&'static str),
    /// The system's own action with this verb, whose number names another server from 1.
    BetweenServers(&'static str),
}

/// A situation that takes several well-timed actions, such as a split vote.
pub(crate) struct Demonstration {
    /// The key of its button.
    pub(crate) label: &'static str,
    /// The names of its actions in scenario files.
    pub(crate) needs: &'static [&'static str],
    /// The key of a reason against it that is cheap to see.
    pub(crate) obstacle: Option<&'static str>,
    /// Finds the actions by playing copies of the run, with the key of their caption or of the reason why there are none.
    pub(crate) find: fn(&dyn Run) -> (Vec<Action>, &'static str),
}

impl MainFault {
    pub(crate) const LEADER: MainFault = MainFault::crash("quick.crash-leader", &["leader"]);

    pub(crate) const fn crash(label: &'static str, roles: &'static [&'static str]) -> MainFault {
        MainFault { label, needs: &["crash"], effect: FaultEffect::Crash(roles) }
    }
}

impl<'a> BoardSpec<'a> {
    /// Down, Paused and Cut off for every node, both sliders, and a write. `None` if the run is of another system.
    pub(crate) fn usual<S: System>(run: &'a dyn Run) -> Option<BoardSpec<'a>> {
        let world = CheckedWorld::<S>::of(run)?.world();
        let mut disks = Vec::new();
        for host in world.hosts() {
            let (_, damaged, _) = host.disk.counts();
            disks.push(DiskState { settings: host.disk.settings(), is_full: host.disk.is_full(), is_damaged: damaged > 0 });
        }
        Some(BoardSpec {
            run,
            kernel: world.kernel(),
            plan: world.plan(),
            disks,
            nodes: (0..run.cluster().nodes() as u16).map(NodeId).collect(),
            companions: Vec::new(),
            offers_pause: true,
            storage: None,
            offers_sliders: true,
            clock_jump_us: None,
            offers_drift: false,
            own_faults: Vec::new(),
            link_switches: Vec::new(),
            main_fault: None,
            request: QuickRequest::Operation("put"),
            first_number: None,
            demonstration: None,
        })
    }
}
