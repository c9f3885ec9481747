//! The deprecated methods of earlier releases.

use crate::promises::{Premise, Promises};
use crate::readings::{LeasesView, LoadSecond, RequestsView};
use crate::run::Run;
use crate::system::{CheckedWorld, System};
use netsplit_base::linked::{self, Linked};
use netsplit_sim::choices::{Budgets, Choice};
use netsplit_sim::plan::{Action, ClockAct, Plan, Refusal};
use netsplit_sim::trace::{Event, Sink};

/// The systems' functions to which the methods below forward.
pub struct Readers {
    pub leases: fn(&dyn Run) -> Option<LeasesView>,
    pub requests: fn(&dyn Run) -> Option<RequestsView>,
    pub load: fn(&dyn Run) -> Vec<LoadSecond>,
}

impl Linked for Readers {}

/// System-specific methods that earlier releases offered on every run.
macro_rules! once_asked_of_every_run {
    () => {
        /// Now `systems::lock::leases::leases_of`.
        #[deprecated(note = "use `systems::lock::leases::leases_of`")]
        pub fn leases(&self) -> Option<LeasesView> {
            (linked::all::<Readers>().next()?.leases)(self)
        }

        /// Now `systems::rpc::requests::requests_of`.
        #[deprecated(note = "use `systems::rpc::requests::requests_of`")]
        pub fn requests(&self) -> Option<RequestsView> {
            (linked::all::<Readers>().next()?.requests)(self)
        }

        /// Now `systems::rpc::requests::load_of`.
        #[deprecated(note = "use `systems::rpc::requests::load_of`")]
        pub fn load(&self) -> Vec<LoadSecond> {
            linked::all::<Readers>().flat_map(|readers| (readers.load)(self)).collect()
        }
    };
}

impl dyn Run + '_ {
    once_asked_of_every_run!();
}

impl<S: System> CheckedWorld<S> {
    once_asked_of_every_run!();

    /// Switches to search mode: nothing is random from now on, and faults become choices within `budgets`.
    #[deprecated(note = "use `search::Explorer`")]
    #[allow(deprecated)]
    pub fn begin_search(&mut self, budgets: Budgets) {
        self.world_mut().begin_search(budgets);
    }

    /// Executes a choice and checks the result.
    #[deprecated(note = "use `search::Explorer`")]
    #[allow(deprecated)]
    pub fn take(&mut self, choice: Choice, sink: &mut (impl Sink + ?Sized)) -> Result<Event, Refusal> {
        let event = self.world_mut().take(choice, sink)?;
        self.finish(&event, sink);
        Ok(event)
    }
}

impl crate::inspect::Mutant {
    /// Now `catalog`.
    #[deprecated(note = "use `catalog`")]
    pub fn catalogue<M>(of: &'static [netsplit_node::mutants::MutantInfo<M>]) -> &'static [Self] {
        Self::catalog(of)
    }
}

impl Promises {
    /// Whether the premises of a property hold in a plan.
    #[deprecated(note = "use `Run::tolerance`, which also knows the faults that a property survives")]
    pub fn include(&self, property: &str, plan: &Plan) -> bool {
        self.premises.iter().filter(|(of, _)| *of == property).all(|(_, premise)| premise.is_met(plan))
    }
}

impl Premise {
    fn is_met(self, plan: &Plan) -> bool {
        let clock_acts = plan.faults.iter().filter_map(|fault| match fault.action {
            Action::Clock { act, .. } => Some(act),
            _ => None,
        });
        let mut rates = clock_acts.clone().filter(|act| matches!(act, ClockAct::Rate(rate) if *rate != 0));
        match self {
            Premise::EqualRates => rates.next().is_none() && plan.clocks.iter().all(|clock| clock.rate_ppm == 0),
            Premise::TrueClocks => clock_acts.count() == 0 && plan.clocks.is_empty(),
            Premise::Default(name) => plan.setting(name).is_none(),
            Premise::Defaults => plan.settings.is_empty(),
            Premise::Delivery => true,
        }
    }
}
