//! What a system tells the board of faults and the playground's buttons.

use crate::playground_of;
use netsplit_base::NodeId;
use netsplit_contract::inspect::RoleView;
use netsplit_contract::run::Run;
use netsplit_contract::system::{CheckedWorld, System};
use netsplit_sim::kernel::Kernel;
use netsplit_sim::links::Link;
use netsplit_sim::plan::{Action, DiskSettings, Plan};
use netsplit_words::Lang;

/// A run at the cursor, and the faults that matter to its system.
pub struct BoardSpec<'a> {
    pub run: &'a dyn Run,
    pub kernel: &'a Kernel,
    pub plan: &'a Plan,
    /// By node.
    pub disks: Vec<DiskState>,
    /// The nodes that have switches.
    pub nodes: Vec<NodeId>,
    /// Pairs of a node and another one that is cut off together with it.
    pub companions: Vec<(NodeId, NodeId)>,
    /// The nodes that *Split the network* parts from the others. Without any, it takes a minority with the leader and a client.
    pub split_off: Vec<NodeId>,
    pub offers_pause: bool,
    /// The receiver of the write that the main fault holds back while its sender is paused. It leaves when the sender resumes.
    pub storage: Option<NodeId>,
    pub offers_sliders: bool,
    /// How far *Skewed* sets a wall clock ahead where the settings make a node read it, microseconds.
    pub clock_jump_us: Option<i64>,
    /// Whether *Skewed* makes the clocks of all other nodes run fast.
    pub offers_drift: bool,
    pub own_faults: Vec<OwnFault>,
    /// The time after which the figures in a picture follow one of those, microseconds.
    pub lag_us: u64,
    pub link_switches: Vec<LinkSwitch>,
    pub main_fault: Option<MainFault>,
    pub request: QuickRequest,
    /// The request's first number, if the form's would not suit a lecture.
    pub first_number: Option<u64>,
    pub forced_situation: Option<ForcedSituation>,
}

pub struct DiskState {
    pub settings: DiskSettings,
    pub is_full: bool,
    pub is_damaged: bool,
}

/// A fault of one node that only its system knows.
pub struct OwnFault {
    pub node: NodeId,
    /// The key of its switch's label, if it has a switch. The titles of a press add `.begins` and `.ends`.
    pub label: Option<&'static str>,
    /// The sentence about it while it is active.
    pub active: Option<String>,
    /// Whether pictures show it. That changes only when the request that starts or ends it has arrived.
    pub is_in_effect: bool,
    /// The action that starts or ends it.
    pub flip: Option<Action>,
    /// Whether that action works only after other faults are repaired.
    pub is_blocked: bool,
}

/// A switch that cuts only some of a node's links.
pub struct LinkSwitch {
    pub node: NodeId,
    /// The key of its label. The captions of a press add `.cut` and `.healed`, and its titles `.begins` and `.ends`.
    pub label: &'static str,
    pub links: Vec<Link>,
}

/// The fault that a lecture on the system begins with.
pub struct MainFault {
    /// The key of its button. The reason why there is no target adds `.none`.
    pub label: &'static str,
    /// The names of its actions in scenario files.
    pub needs: &'static [&'static str],
    pub effect: FaultEffect,
}

/// What a main fault does at the cursor.
pub enum FaultEffect {
    /// It crashes a node with one of these roles, best first. Any server will do if the list is empty.
    Crash(&'static [RoleView]),
    /// Its moment has come, and it takes these actions on a node. The key of their caption adds `.done`.
    Due { node: NodeId, actions: Vec<Action> },
    /// Its moment is yet to come. The key of that reason adds `.early`, and that of a press that waits for it adds `.waits`.
    Early,
}

/// The request that one press sends. The key of its button is `quick.request.VERB`.
#[derive(Clone, Copy)]
pub enum QuickRequest {
    /// A client's operation with this verb.
    Operation(&'static str),
    /// The system's own action with this verb, whose number names another server from 1.
    BetweenServers(&'static str),
}

/// A situation that takes several well-timed actions, such as a split vote.
pub struct ForcedSituation {
    /// The key of its button.
    pub label: &'static str,
    /// The names of its actions in scenario files.
    pub needs: &'static [&'static str],
    /// The key of a reason against it that is cheap to see.
    pub obstacle: Option<&'static str>,
    /// Finds the actions by playing copies of the run, with the key of their caption or of the reason why there are none.
    pub find: fn(&dyn Run) -> (Vec<Action>, &'static str),
}

impl OwnFault {
    /// Whether this is the request that starts or ends it, from any client.
    pub fn is_flipped_by(&self, action: &Action) -> bool {
        match (&self.flip, action) {
            (Some(Action::Request { operation: own, .. }), Action::Request { operation, .. }) => own == operation,
            _ => false,
        }
    }
}

impl MainFault {
    pub const fn crash(label: &'static str, roles: &'static [RoleView]) -> MainFault {
        MainFault { label, needs: &["crash"], effect: FaultEffect::Crash(roles) }
    }
}

impl<'a> BoardSpec<'a> {
    /// The board that a single run's system describes.
    pub fn of(run: &'a dyn Run, lang: Lang) -> Option<BoardSpec<'a>> {
        (playground_of(run.info().id).board)(run, lang)
    }

    /// Down, Paused and Cut off for every node, both sliders, and a write. `None` if the run is of another system.
    pub fn usual<S: System>(run: &'a dyn Run) -> Option<BoardSpec<'a>> {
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
            split_off: Vec::new(),
            offers_pause: true,
            storage: None,
            offers_sliders: true,
            clock_jump_us: None,
            offers_drift: false,
            own_faults: Vec::new(),
            lag_us: 0,
            link_switches: Vec::new(),
            main_fault: None,
            request: QuickRequest::Operation("put"),
            first_number: None,
            forced_situation: None,
        })
    }
}
