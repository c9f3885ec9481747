//! Checks sagas. One is at rest when each of its events is published, the parts of the saga have handled or lost it, and the
//! orchestrator has no timeout running.

use super::ledger::{EventTrace, Ledger};
use super::{Case, PropertyId, notes};
use crate::core::design::{Design, Part};
use crate::core::jobs::{Change, Job, Phase, Step};
use crate::core::node::Role;
use crate::core::record::{Handled, Record};
use crate::core::table::Table;
use crate::journal::sagas::Journal;
use netsplit_base::{NodeId, encode_fields};
use netsplit_sim::trace::Boot;

#[derive(Clone, Debug, Default)]
pub(super) struct Sagas {
    orders: Table<Saga>,
    /// The number of sagas that are not at rest.
    pub(super) open: u32,
    /// The number of shipped orders, and their total in dollars.
    shipped: u64,
    revenue: u64,
    pub(super) journal: Journal,
}

encode_fields!(Sagas { orders, open, shipped, revenue; skip journal });

#[derive(Clone, Copy, Debug, Default)]
struct Saga {
    /// For each step: the number of times that it was done, and undone.
    steps: [(u8, u8); 3],
    has_timeout: bool,
    is_open: bool,
}

encode_fields!(Saga { steps => &steps[..], has_timeout, is_open });

impl Sagas {
    pub(super) fn is_open(&self, order: u32) -> bool {
        self.orders.value(order).is_open
    }

    pub(super) fn on_record(&mut self, case: &mut Case<'_>, node: NodeId, record: &Record, ledger: &Ledger) {
        if !case.design.has_saga() {
            return;
        }
        let orders: Vec<u32> = match record {
            Record::Saved { event, .. } => vec![event.order],
            Record::Accepted { events, .. } => events.iter().map(|routed| routed.envelope.event.order).collect(),
            Record::TimedOut { order, change, .. } => {
                self.on_change(case, node, *order, 0, *change);
                self.journal.orders.row(*order).timed_out_us = Some(case.event.at_us);
                vec![*order]
            }
            Record::Handled { messages, .. } => {
                for handling in messages.iter() {
                    let (event, Handled::Done(change)) = (handling.message.envelope.event, handling.result) else { continue };
                    self.on_change(case, node, event.order, event.basket.total, change);
                }
                messages.iter().map(|handling| handling.message.envelope.event.order).collect()
            }
            _ => return,
        };
        self.judge(case, &orders, ledger);
    }

    /// Resets a saga participant's balance in the journal if it restarts with an empty disk, which has erased its transactions.
    pub(super) fn on_event(&mut self, case: &Case<'_>, node: NodeId) {
        if case.event.boot() == Some(Boot::EmptyDisk)
            && let Part::Consumer(consumer) = case.design.part(node)
            && let Some(step) = case.design.consumers[consumer].job.step()
        {
            self.journal.wipe(case.event.at_us, step);
        }
    }

    /// Judges the sagas of these orders if they have come to rest.
    pub(super) fn judge(&mut self, case: &mut Case<'_>, orders: &[u32], ledger: &Ledger) {
        if !case.design.has_saga() {
            return;
        }
        orders.iter().for_each(|order| self.judge_end(case, *order, ledger));
        if self.open == 0 {
            self.judge_balances(case);
        }
    }

    fn on_change(&mut self, case: &mut Case<'_>, node: NodeId, order: u32, total: u32, change: Change) {
        let Part::Consumer(consumer) = case.design.part(node) else { return };
        let (saga, job, args) = (self.orders.row(order), case.design.consumers[consumer].job, [order.into(), node.0.into()]);
        if let Change::Phase(phase) = change {
            saga.has_timeout = matches!(phase, Phase::Reserving | Phase::Charging);
        }
        if let (Some(step), Change::Step(result)) = (job.step(), change) {
            self.journal.enter(case.event.at_us, order, total, step, result);
        }
        let Some((done, undone)) = job.step().map(|step| &mut saga.steps[step]) else { return };
        match change {
            Change::Step(Step::Done) => *done = done.saturating_add(1),
            Change::Step(Step::Undone) => *undone = undone.saturating_add(1),
            _ => return,
        }
        if *done > 1 || *undone > 1 {
            case.violates(PropertyId::StepOnce, &notes::STEP_REPEATS, &args, &[], &[node]);
        }
        if *undone > *done {
            case.violates(PropertyId::UndoneWasDone, &notes::UNDOES_NOTHING, &args, &[], &[node]);
        }
        if job == Job::Shipping && *done == 1 {
            self.shipped += 1;
            self.revenue += u64::from(total);
        }
    }

    fn judge_end(&mut self, case: &mut Case<'_>, order: u32, ledger: &Ledger) {
        let saga = self.orders.row(order);
        let is_open = saga.has_timeout || !ledger.traces_of(order).rev().all(|trace| is_at_rest(case.design, trace));
        self.open = self.open + u32::from(is_open) - u32::from(saga.is_open);
        saga.is_open = is_open;
        let node_where = |stands: bool| {
            let step = saga.steps.iter().position(|(done, undone)| (done > undone) == stands)?;
            case.design.node_with(Job::STEPS[step])
        };
        if let (false, Some(done), Some(missing)) = (is_open, node_where(true), node_where(false)) {
            case.violates(
                PropertyId::AllOrNothing,
                &notes::HALF_DONE,
                &[order.into(), done.0.into(), missing.0.into()],
                &[],
                &[done, missing],
            );
        }
    }

    /// With all sagas at rest, the participants' own balances must be those of the shipped orders.
    fn judge_balances(&self, case: &mut Case<'_>) {
        for (job, kind, due) in
            [(Job::Payment, &notes::MONEY_DIFFERS, self.revenue), (Job::Stock, &notes::STOCK_DIFFERS, self.shipped)]
        {
            let Some(node) = case.design.node_with(job) else { continue };
            if let Some(Role::Consumer(consumer)) = case.synced_memory(node)
                && consumer.state.balance != due as i64
            {
                let args = [node.0.into(), consumer.state.balance as u64, due];
                case.violates(PropertyId::Balance, kind, &args, &[], &[node]);
            }
        }
    }
}

fn is_at_rest(design: &Design, trace: &EventTrace) -> bool {
    let is_in_saga = |node| matches!(design.part(node), Part::Consumer(index) if design.consumers[index].job.is_in_saga());
    trace.published > 0
        && trace.consumers.iter().all(|(node, deliveries)| deliveries.handled > 0 || deliveries.is_lost || !is_in_saga(*node))
}
