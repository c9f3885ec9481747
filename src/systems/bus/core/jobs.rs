//! The business logic of consumers: a plain effect, a table of statuses, a step of the saga, or its orchestration.

use super::config::Config;
use super::event::{BusinessEvent, Kind};
use super::notes::{self, note};
use super::rules::Rules;
use super::table::Table;
use netsplit_base::{Note, NoteKind, encode_fields};

/// A consumer's job. The first four are plain effects that differ only in their words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Job {
    Handle,
    Charge,
    Ship,
    Check,
    /// Keeps each order's latest status: placed or canceled.
    Track,
    Stock,
    Payment,
    Shipping,
    Orchestrate,
}

impl Job {
    /// The jobs with their names in a design.
    pub(crate) const ALL: [(&str, Job); 9] = [
        ("handle", Job::Handle),
        ("charge", Job::Charge),
        ("ship", Job::Ship),
        ("check", Job::Check),
        ("track", Job::Track),
        ("saga-stock", Job::Stock),
        ("saga-payment", Job::Payment),
        ("saga-shipping", Job::Shipping),
        ("orchestrate", Job::Orchestrate),
    ];

    /// The participants of the saga, in the order of their steps. The last step cannot be undone.
    pub(crate) const STEPS: [Job; 3] = [Job::Stock, Job::Payment, Job::Shipping];

    /// Whether it is a participant or the orchestrator.
    pub(crate) fn is_in_saga(self) -> bool {
        self.step().is_some() || self == Job::Orchestrate
    }

    /// The types of the events that start the step with this index, and of those that start its compensation.
    pub(crate) fn triggers(step: usize) -> (&'static [Kind], &'static [Kind]) {
        (&PARTICIPANTS[step].starts, PARTICIPANTS[step].undoes)
    }

    /// The index of its step, if it is a participant.
    pub(crate) fn step(self) -> Option<usize> {
        Job::STEPS.iter().position(|job| *job == self)
    }
}

/// The state of a saga's step at its participant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Step {
    Done,
    Refused,
    Undone,
    /// The compensation came first, and has left a mark against the step.
    Barred,
}

/// The state of a saga at the orchestrator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    Reserving,
    Charging,
    Shipping,
    Refunding,
    Releasing,
    Done,
    Undone,
}

/// The change that an event makes to a consumer's row for its order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Change {
    #[default]
    None,
    Effect,
    /// The type and version of the event that now gives the order's status.
    Status(Kind, u8),
    Step(Step),
    Phase(Phase),
}

encode_fields!(enum Change {
    0 => None, 1 => Effect, 2 => Status(kind, version), 3 => Step(step => *step as u8), 4 => Phase(phase => *phase as u8)
});

/// A job's decision about an event.
pub(super) struct Reaction {
    pub(super) change: Change,
    pub(super) publishes: Option<Kind>,
    pub(super) said: Note,
}

/// A consumer's database.
#[derive(Clone, Debug)]
pub(crate) struct ConsumerState {
    pub(crate) job: Job,
    /// The last change for each order.
    pub(crate) orders: Table<Change>,
    /// At a participant: the items that it has reserved or shipped, or the dollars that it has charged.
    pub(crate) balance: i64,
    /// The number of upcoming saga steps that the participant will refuse.
    pub(crate) declining: u32,
}

encode_fields!(ConsumerState { orders, balance, declining; skip job });

/// The events and sentences of one participant.
struct Participant {
    /// The orchestrator's command, and the event that starts the step in a choreography.
    starts: [Kind; 2],
    done: (Kind, &'static NoteKind),
    refused: (Kind, &'static NoteKind),
    /// The events that start the compensation.
    undoes: &'static [Kind],
    undone: Option<(Kind, &'static NoteKind)>,
}

static PARTICIPANTS: [Participant; 3] = [
    Participant {
        starts: [Kind::RESERVE_STOCK, Kind::ORDER_PLACED],
        done: (Kind::STOCK_RESERVED, &notes::RESERVES),
        refused: (Kind::STOCK_REFUSED, &notes::HAS_NO_STOCK),
        undoes: &[Kind::RELEASE_STOCK, Kind::CARD_DECLINED, Kind::CARD_REFUNDED],
        undone: Some((Kind::STOCK_RELEASED, &notes::RELEASES)),
    },
    Participant {
        starts: [Kind::CHARGE_CARD, Kind::STOCK_RESERVED],
        done: (Kind::CARD_CHARGED, &notes::CHARGES),
        refused: (Kind::CARD_DECLINED, &notes::DECLINES),
        undoes: &[Kind::REFUND_CARD, Kind::SHIPPING_REFUSED],
        undone: Some((Kind::CARD_REFUNDED, &notes::REFUNDS)),
    },
    Participant {
        starts: [Kind::SHIP_ORDER, Kind::CARD_CHARGED],
        done: (Kind::ORDER_SHIPPED, &notes::SHIPS),
        refused: (Kind::SHIPPING_REFUSED, &notes::CANNOT_SHIP),
        undoes: &[],
        undone: None,
    },
];

/// A reaction with a sentence about the event's order. Some sentences also name its total.
fn reaction(change: Change, publishes: Option<Kind>, kind: &'static NoteKind, event: &BusinessEvent) -> Reaction {
    let said = if kind.args.len() == 2 { note(kind, [event.order, event.basket.total]) } else { note(kind, [event.order]) };
    Reaction { change, publishes, said }
}

impl ConsumerState {
    pub(super) fn new(job: Job) -> ConsumerState {
        ConsumerState { job, orders: Table::default(), balance: 0, declining: 0 }
    }

    pub(super) fn apply(&mut self, order: u32, total: u32, change: Change) {
        let amount = if self.job == Job::Payment { total.into() } else { 1 };
        match change {
            Change::None => return,
            Change::Step(Step::Done) => self.balance += amount,
            Change::Step(Step::Undone) => self.balance -= amount,
            _ => {}
        }
        *self.orders.row(order) = change;
    }

    pub(super) fn react(&mut self, config: &Config, event: &BusinessEvent) -> Reaction {
        let effect =
            |kind| reaction(Change::Effect, None, if event.kind == Kind::ORDER_PLACED { kind } else { &notes::HANDLES }, event);
        let reacted = match (self.job, self.job.step()) {
            (_, Some(step)) => self.participate(config, &PARTICIPANTS[step], event),
            (Job::Orchestrate, _) => self.orchestrate(event),
            (Job::Track, _) => matches!(event.kind, Kind::ORDER_PLACED | Kind::ORDER_CANCELED).then(|| self.track(config, event)),
            (Job::Charge, _) => Some(effect(&notes::CHARGES)),
            (Job::Ship, _) => Some(effect(&notes::SHIPS)),
            (Job::Check, _) => Some(effect(&notes::CHECKS)),
            _ => Some(effect(&notes::HANDLES)),
        };
        reacted.unwrap_or_else(|| reaction(Change::None, None, &notes::IGNORES, event))
    }

    fn track(&self, config: &Config, event: &BusinessEvent) -> Reaction {
        let stored = if let Change::Status(_, version) = self.orders.value(event.order) { version } else { 0 };
        if config.versions && !config.rules.is_newer(event.version, stored) {
            let said = note(&notes::KEEPS_STATUS, [event.order, event.version.into(), stored.into()]);
            return Reaction { change: Change::None, publishes: None, said };
        }
        let kind = if event.kind == Kind::ORDER_CANCELED { &notes::TRACKS_CANCELED } else { &notes::TRACKS_PLACED };
        reaction(Change::Status(event.kind, event.version), None, kind, event)
    }

    fn participate(&mut self, config: &Config, own: &Participant, event: &BusinessEvent) -> Option<Reaction> {
        let state = if let Change::Step(step) = self.orders.value(event.order) { Some(step) } else { None };
        let ends = |step, (kind, said)| reaction(Change::Step(step), Some(kind), said, event);
        if own.starts.contains(&event.kind) {
            return match state {
                // Only an inbox keeps a step that is done from running again.
                None | Some(Step::Done) if self.refuses(config, event) => Some(ends(Step::Refused, own.refused)),
                None | Some(Step::Done) => Some(ends(Step::Done, own.done)),
                Some(Step::Barred) => Some(reaction(Change::None, None, &notes::FINDS_MARK, event)),
                Some(Step::Refused | Step::Undone) => None,
            };
        }
        let undone = own.undone.filter(|_| own.undoes.contains(&event.kind))?;
        match state {
            Some(Step::Undone | Step::Barred) => None,
            _ if config.rules.undoes(state == Some(Step::Done)) => Some(ends(Step::Undone, undone)),
            _ => Some(ends(Step::Barred, (undone.0, &notes::LEAVES_MARK))),
        }
    }

    fn refuses(&mut self, config: &Config, event: &BusinessEvent) -> bool {
        let is_told_to = self.declining > 0;
        self.declining = self.declining.saturating_sub(1);
        is_told_to
            || (self.job == Job::Stock && self.balance >= i64::from(config.stock))
            || (self.job == Job::Payment && event.basket.total > config.card_limit)
    }

    fn phase(&self, order: u32) -> Option<Phase> {
        if let Change::Phase(phase) = self.orders.value(order) { Some(phase) } else { None }
    }

    /// The saga's state machine. It ignores the late result of a step that has timed out.
    fn orchestrate(&self, event: &BusinessEvent) -> Option<Reaction> {
        let (next, said) = match (self.phase(event.order), event.kind) {
            (None, Kind::ORDER_PLACED) => (Phase::Reserving, &notes::STARTS_SAGA),
            (Some(Phase::Reserving), Kind::STOCK_RESERVED) => (Phase::Charging, &notes::ASKS_PAYMENT),
            (Some(Phase::Charging), Kind::CARD_CHARGED) => (Phase::Shipping, &notes::ASKS_SHIPPING),
            (Some(Phase::Shipping), Kind::ORDER_SHIPPED) => (Phase::Done, &notes::ENDS_DONE),
            (Some(Phase::Shipping), Kind::SHIPPING_REFUSED) => (Phase::Refunding, &notes::ASKS_REFUND),
            (Some(Phase::Charging), Kind::CARD_DECLINED) | (Some(Phase::Refunding), Kind::CARD_REFUNDED) => {
                (Phase::Releasing, &notes::ASKS_RELEASE)
            }
            (Some(Phase::Reserving), Kind::STOCK_REFUSED) | (Some(Phase::Releasing), Kind::STOCK_RELEASED) => {
                (Phase::Undone, &notes::ENDS_UNDONE)
            }
            _ => return None,
        };
        Some(reaction(Change::Phase(next), next.command(), said, event))
    }

    /// Whether the orchestrator waits for the result of this command, and gives up after a timeout. Shipping and compensations
    /// have none, because they cannot be undone.
    pub(super) fn awaits(&self, command: &BusinessEvent) -> bool {
        let phase = self.phase(command.order).filter(|phase| matches!(phase, Phase::Reserving | Phase::Charging));
        phase.and_then(Phase::command) == Some(command.kind)
    }

    pub(super) fn after_timeout(&self, rules: Rules, command: &BusinessEvent) -> Reaction {
        let compensates = rules.compensates_after_timeout();
        let next = match (command.kind == Kind::CHARGE_CARD, compensates) {
            (true, true) => Phase::Refunding,
            (true, false) | (false, true) => Phase::Releasing,
            (false, false) => Phase::Undone,
        };
        reaction(
            Change::Phase(next),
            next.command(),
            if compensates { &notes::TIMES_OUT } else { &notes::ASSUMES_REFUSAL },
            command,
        )
    }
}

impl Phase {
    /// The command with which the phase begins.
    fn command(self) -> Option<Kind> {
        match self {
            Phase::Reserving => Some(Kind::RESERVE_STOCK),
            Phase::Charging => Some(Kind::CHARGE_CARD),
            Phase::Shipping => Some(Kind::SHIP_ORDER),
            Phase::Refunding => Some(Kind::REFUND_CARD),
            Phase::Releasing => Some(Kind::RELEASE_STOCK),
            Phase::Done | Phase::Undone => None,
        }
    }
}
