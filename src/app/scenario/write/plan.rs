//! Turns a plan back into the words of a scenario: the inverse of [`compile`](mod@crate::compile).

use crate::recorded::Recorded;
use crate::schema::{self as text, Chance, Shift, Span, Time};
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, NodeId, RunSide};
use netsplit_contract::inspect::SystemInfo;
use netsplit_node::Class;
use netsplit_scenario_syntax::schema::Table;
use netsplit_sim::naming::NodeNames;
use netsplit_sim::pair::SecondRun;
use netsplit_sim::plan::{
    Action, ChannelRule, ClockAct, Cut, DiskAct, DiskSettings, FROM_STOP, Intervention, MessageAct, Operation, Plan, Setting,
};
use netsplit_sim::traitor::TraitorAct;
use netsplit_toolkit as toolkit;

pub(super) struct Writer<'a> {
    pub(super) plan: &'a Plan,
    pub(super) info: &'a SystemInfo,
    /// The names that the page shows, if they are to be used.
    pub(super) names: Option<NodeNames>,
}

impl Writer<'_> {
    pub(super) fn plan(&self, end: Time) -> text::Plan {
        let plan = self.plan;
        let (mut settings, choices) = self.settings(&plan.settings);
        settings.remove(FROM_STOP);
        let nodes = plan.nodes.iter().map(|own| {
            let (settings, choices) = self.settings(&own.settings);
            let node = if own.name.is_some() { plan.cluster.name(own.node) } else { self.node(own.node) };
            text::Node { node, name: own.name.clone(), settings, choices }
        });
        let pairs = plan.pairs.iter().map(|own| {
            let (settings, choices) = self.settings(&own.settings);
            text::Pair { from: self.node(own.from), to: self.node(own.to), both: false, settings, choices }
        });
        let clocks = plan.clocks.iter().map(|clock| text::Clock {
            node: self.node(clock.node),
            ahead: Shift { us: clock.wall_offset_us },
            rate_ppm: clock.rate_ppm,
        });
        let operations = plan.workload.operations.iter().map(|planned| text::PlannedOperation {
            at: time(planned.at_us),
            client: self.node(planned.client),
            ask: ask(&planned.operation),
            of: planned.operation.target.map(|node| self.node(node)),
        });
        // Without clients a generator does nothing, and the format refuses it.
        let generator = plan.workload.generator.as_ref().filter(|_| plan.cluster.clients > 0).map(|generator| text::Generator {
            from: time(generator.start_us),
            until: time(generator.end_us),
            every: span(generator.every_us_min, generator.every_us_max),
            keys: generator.keys,
            mix: Table::from_iter(generator.mix.iter().cloned()),
        });
        let faults = plan
            .faults
            .iter()
            .filter_map(|fault| Some(text::Fault { at: time(fault.at_us), action: self.action(&fault.action)? }));
        text::Plan {
            seed: plan.seed,
            cluster: text::Cluster { servers: plan.cluster.servers, clients: plan.cluster.clients },
            end,
            settings,
            choices,
            nodes: nodes.collect(),
            pairs: pairs.collect(),
            mutants: plan.mutants.clone(),
            network: self.network(),
            clocks: clocks.collect(),
            disk: disk(plan.disk),
            operations: operations.collect(),
            generator,
            faults: faults.collect(),
            second: plan.second.as_ref().map(|second| self.second(second)),
            design: plan.design.clone().map(text::Design),
        }
    }

    pub(super) fn actions(&self) -> Vec<Recorded> {
        let recorded = |(i, done): (u32, &Intervention)| Recorded {
            at: time(done.at.at_us),
            after: (done.at.executed > 0).then_some(done.at.executed),
            n: (done.n != i).then_some(done.n),
            action: self.action(&done.action),
            redraw: if let Action::Redraw(number) = done.action { Some(number) } else { None },
            stop_drawing: (done.action == Action::StopDrawing).then_some(true),
        };
        (0..).zip(&self.plan.interventions).map(recorded).collect()
    }

    /// The settings with numbers, and those whose values have names.
    fn settings(&self, all: &[Setting]) -> (Table<i64>, Table<String>) {
        let (mut numbers, mut choices) = (Table::new(), Table::new());
        for Setting { name, value } in all {
            match usize::try_from(*value).ok().and_then(|value| self.info.choices(name).get(value).copied()) {
                Some(word) => _ = choices.insert(name.clone(), word.to_owned()),
                None => _ = numbers.insert(name.clone(), *value),
            }
        }
        (numbers, choices)
    }

    /// In a file a second run of the same system inherits the first run's settings, so it must name the defaults that it uses instead.
    fn second(&self, second: &SecondRun) -> text::Second {
        let (systems, system) = (toolkit::beside(self.info, self.plan), self.plan.other_system().map(str::to_owned));
        let inherited = self.info.settings.iter().filter(|known| system.is_none() && self.plan.setting(known.name).is_some());
        let own = Writer { plan: self.plan, info: systems.of(RunSide::Second), names: None };
        let defaults = inherited.map(|known| Setting { name: known.name.to_owned(), value: known.default });
        let (settings, choices) = own.settings(&defaults.chain(second.settings.iter().cloned()).collect::<Vec<_>>());
        text::Second { system, settings, choices, mutants: second.mutants.clone() }
    }

    fn network(&self) -> text::Network {
        let channel = self.plan.network.default;
        let chance = |ppm| (ppm > 0).then_some(Chance { ppm });
        text::Network {
            delay: Some(span(channel.delay_us_min, channel.delay_us_max)),
            loss: chance(channel.loss_ppm),
            duplicate: chance(channel.duplicate_ppm),
            reorder: chance(channel.reorder_ppm),
            reorder_by: (channel.reorder_us_max > 0).then_some(time(channel.reorder_us_max)),
            rules: self.plan.network.rules.iter().map(|rule| self.rule(rule)).collect(),
        }
    }

    fn rule(&self, ChannelRule { select, set }: &ChannelRule) -> text::Rule {
        let chance = |ppm| Chance { ppm };
        let kind = |n: u8| {
            let known = toolkit::beside(self.info, self.plan).kinds().find(|(number, _)| *number == n);
            known.map_or_else(|| n.to_string(), |(_, kind)| kind.name.to_owned())
        };
        text::Rule {
            from: self.nodes(&select.from),
            to: self.nodes(&select.to),
            class: select.class.map(|class| match class {
                Class::Request => text::Class::Request,
                Class::Reply => text::Class::Reply,
                Class::OneWay => text::Class::OneWay,
            }),
            kind: select.kind.map(kind),
            delay: set.delay_us.map(|(min, max)| span(min, max)),
            loss: set.loss_ppm.map(chance),
            duplicate: set.duplicate_ppm.map(chance),
            reorder: set.reorder_ppm.map(chance),
            reorder_by: set.reorder_us_max.map(time),
        }
    }

    /// `None` for the actions on random draws, which only a recorded action can be.
    pub(super) fn action(&self, action: &Action) -> Option<text::Action> {
        use text::Action as Text;
        Some(match action {
            Action::Crash(node) => Text::Crash(self.node(*node)),
            Action::Restart { node, empty: false } => Text::Restart(self.node(*node)),
            Action::Restart { node, empty: true } => Text::RestartEmpty(self.node(*node)),
            Action::Pause(node) => Text::Pause(self.node(*node)),
            Action::Resume(node) => Text::Resume(self.node(*node)),
            Action::Slow { node, service_us, queue } => {
                Text::Slow { node: self.node(*node), service: time(*service_us), queue: *queue }
            }
            Action::Cut(cut) => Text::Cut(self.cut(cut)),
            Action::Heal(links) => Text::Heal(self.links(links)),
            Action::Channel(rule) => Text::Channel(self.rule(rule)),
            Action::ResetChannels => Text::ResetChannels,
            Action::Clog { links, for_us } => Text::Clog { links: self.links(links), lasts: time(*for_us) },
            Action::SwizzleClog { nodes, step_us, free_order } => {
                let free = free_order.iter().filter_map(|at| nodes.get(usize::from(*at))).map(|node| self.node(*node));
                Text::SwizzleClog { nodes: self.nodes(nodes), step: time(*step_us), free: free.collect() }
            }
            Action::Hold(links) => Text::Hold(self.links(links)),
            Action::Release(links) => Text::Release(self.links(links)),
            Action::Message { message, act } => {
                let link = action.emptied_link().filter(|_| message.which() == RunSide::First);
                let all = link.map(|(from, to)| format!("all from {} to {}", self.node(from), self.node(to)));
                let message = all.unwrap_or_else(|| self.item(*message));
                match *act {
                    MessageAct::Deliver => Text::Deliver(message),
                    MessageAct::Drop => Text::Drop(message),
                    MessageAct::Duplicate => Text::Duplicate(message),
                    MessageAct::Delay(us) => Text::Delay { message, by: time(us) },
                    MessageAct::Swap(other) => Text::Swap(message, self.item(other)),
                }
            }
            Action::Clock { node, act: ClockAct::Jump(us) } => Text::ClockJump { node: self.node(*node), by: Shift { us: *us } },
            Action::Clock { node, act: ClockAct::Rate(ppm) } => Text::ClockRate { node: self.node(*node), ppm: *ppm },
            Action::Disk { node, act } => Text::Disk { node: self.node(*node), act: disk_act(*act) },
            Action::Request { client, operation } => Text::Request {
                client: self.node(*client),
                ask: ask(operation),
                of: operation.target.map(|node| self.node(node)),
            },
            Action::Choose(item) => Text::Choose(self.item(*item)),
            Action::System { verb, node, args, text } => {
                Text::System { verb: verb.clone(), node: self.node(*node), args: args.clone(), text: text.clone() }
            }
            Action::Traitor { node, act } => self.traitor(self.node(*node), act),
            Action::Redraw(_) | Action::StopDrawing => return None,
        })
    }

    fn traitor(&self, node: String, act: &TraitorAct) -> text::Action {
        match act {
            TraitorAct::Behave { lie, to } => text::Action::Traitor { node, lie: lie.clone(), to: self.nodes(to) },
            TraitorAct::Split(audience) => text::Action::TwoFaces { node, second: self.nodes(audience) },
            TraitorAct::Write => text::Action::WriteByHand(node),
            TraitorAct::Tell(told) => {
                text::Action::Tell { node, lies: Table::from_iter(told.iter().map(|(to, lie)| (self.node(*to), lie.clone()))) }
            }
        }
    }

    fn cut(&self, cut: &Cut) -> text::Cut {
        match cut {
            Cut::Islands(sides) => text::Cut::Islands(sides.iter().map(|side| self.nodes(side)).collect()),
            Cut::Bridge { bridge, left, right } => {
                text::Cut::Bridge { bridge: self.node(*bridge), left: self.nodes(left), right: self.nodes(right) }
            }
            Cut::Ring(nodes) => text::Cut::Ring(self.nodes(nodes)),
            Cut::OneWay { from, to } => text::Cut::OneWay { from: self.nodes(from), to: self.nodes(to) },
            Cut::Isolate(node) => text::Cut::Isolate(self.node(*node)),
            Cut::Links(links) => text::Cut::Links(self.links(links)),
        }
    }

    /// A message, timer or write in words. Copies of messages and items of a second run have only their event id.
    fn item(&self, id: EventId) -> String {
        if id.which() == RunSide::Second {
            return id.to_string();
        }
        let (place, number) = (id.place(), u64::from(id.n()) + 1);
        let node = self.node(place.node());
        match (place.kind(), place.to(), self.info.timers.get(id.n() as usize)) {
            (PlaceKind::Link, to, _) => format!("message {number} from {node} to {}", self.node(to)),
            (PlaceKind::Disk, NodeId(0), _) => format!("write {number} of {node}"),
            (PlaceKind::Timer, NodeId(0), Some(timer)) => format!("timer {timer} of {node}"),
            _ => id.to_string(),
        }
    }

    fn node(&self, node: NodeId) -> String {
        match self.names.and_then(|names| names.given(node)) {
            Some(given) if is_plain_name(given) => given.to_owned(),
            _ => self.plan.cluster.name(node),
        }
    }

    fn nodes(&self, nodes: &[NodeId]) -> Vec<String> {
        nodes.iter().map(|node| self.node(*node)).collect()
    }

    fn links(&self, links: &[(NodeId, NodeId)]) -> Vec<String> {
        links.iter().map(|(from, to)| format!("{} -> {}", self.node(*from), self.node(*to))).collect()
    }
}

/// Whether a given name can stand anywhere in an action, and has no word of the format.
fn is_plain_name(name: &str) -> bool {
    const RESERVED: [&str; 6] = ["all", "servers", "clients", "from", "to", "of"];
    let has_reserved = name.to_ascii_lowercase().split(' ').any(|word| RESERVED.contains(&word));
    !has_reserved && name.chars().all(|letter| letter.is_ascii_alphanumeric() || matches!(letter, ' ' | '-'))
}

fn time(us: u64) -> Time {
    Time { us }
}

fn span(min_us: u64, max_us: u64) -> Span {
    Span { min: time(min_us), max: time(max_us) }
}

fn ask(Operation { verb, key, args, .. }: &Operation) -> String {
    args.iter().fold(format!("{verb} {key}"), |ask, number| format!("{ask} {number}"))
}

fn disk(disk: DiskSettings) -> text::Disk {
    if disk == DiskSettings::default() {
        return text::Disk::default();
    }
    text::Disk {
        fsync: Some(span(disk.fsync_us_min, disk.fsync_us_max)),
        lose_unsynced: Some(Chance { ppm: disk.lose_unsynced_ppm }),
        torn_tail: Some(Chance { ppm: disk.torn_tail_ppm }),
    }
}

fn disk_act(act: DiskAct) -> text::DiskAct {
    match act {
        DiskAct::Fsync(min, max) => text::DiskAct::Fsync(span(min, max)),
        DiskAct::LoseUnsynced(ppm) => text::DiskAct::LoseUnsynced(Chance { ppm }),
        DiskAct::TornTail(ppm) => text::DiskAct::TornTail(Chance { ppm }),
        DiskAct::Corrupt(record) => text::DiskAct::Corrupt(record),
        DiskAct::Misdirect(record) => text::DiskAct::Misdirect(record),
        DiskAct::Full(full) => text::DiskAct::Full(full),
    }
}
