//! Compiles actions, and the references to messages, timers and writes in them.

use super::Compiler;
use crate::diagnostic::did_you_mean;
use crate::schema as text;
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, NodeId, Place, sorted};
use netsplit_sim::action::{check_verb, known_verbs};
use netsplit_sim::plan::{Action, ClockAct, Cut, DiskAct, MessageAct};
use netsplit_sim::traitor::TraitorAct;

impl Compiler<'_> {
    pub(super) fn action(&mut self, path: &str, action: &text::Action) -> Option<Action> {
        use text::Action as Text;
        let at = |name: &str| format!("{path}.{name}");
        Some(match action {
            Text::Crash(node) => Action::Crash(self.node(&at("crash"), node)?),
            Text::Restart(node) => Action::Restart { node: self.node(&at("restart"), node)?, empty: false },
            Text::RestartEmpty(node) => Action::Restart { node: self.node(&at("restart-empty"), node)?, empty: true },
            Text::Pause(node) => Action::Pause(self.node(&at("pause"), node)?),
            Text::Resume(node) => Action::Resume(self.node(&at("resume"), node)?),
            Text::Slow { node, service, queue } => {
                Action::Slow { node: self.node(&at("slow.node"), node)?, service_us: service.us, queue: *queue }
            }
            Text::Cut(cut) => Action::Cut(self.cut(&at("cut"), cut)?),
            Text::Heal(links) if links.is_empty() => Action::Heal(Vec::new()),
            Text::Heal(links) => Action::Heal(self.links(&at("heal"), links)?),
            Text::Channel(rule) => Action::Channel(self.rule(&at("channel"), rule)),
            Text::ResetChannels => Action::ResetChannels,
            Text::Clog { links, lasts } => Action::Clog { links: self.links(&at("clog.links"), links)?, for_us: lasts.us },
            Text::SwizzleClog { nodes, step, free } => self.swizzle(&at("swizzle-clog"), nodes, *step, free)?,
            Text::Hold(links) => Action::Hold(self.links(&at("hold"), links)?),
            Text::Release(links) if links.is_empty() => Action::Release(Vec::new()),
            Text::Release(links) => Action::Release(self.links(&at("release"), links)?),
            Text::Deliver(message) => {
                Action::Message { message: self.message(&at("deliver"), message)?, act: MessageAct::Deliver }
            }
            Text::Drop(message) => match message.trim().strip_prefix("all from ").and_then(|link| link.split_once(" to ")) {
                Some((from, to)) => Action::drop_all(self.node(&at("drop"), from)?, self.node(&at("drop"), to)?),
                None => Action::Message { message: self.message(&at("drop"), message)?, act: MessageAct::Drop },
            },
            Text::Duplicate(message) => {
                Action::Message { message: self.message(&at("duplicate"), message)?, act: MessageAct::Duplicate }
            }
            Text::Delay { message, by } => {
                Action::Message { message: self.message(&at("delay.message"), message)?, act: MessageAct::Delay(by.us) }
            }
            Text::Swap(one, other) => Action::Message {
                message: self.message(&at("swap[0]"), one)?,
                act: MessageAct::Swap(self.message(&at("swap[1]"), other)?),
            },
            Text::ClockJump { node, by } => {
                Action::Clock { node: self.node(&at("clock-jump.node"), node)?, act: ClockAct::Jump(by.us) }
            }
            Text::ClockRate { node, ppm } => {
                self.bounds().rate(&at("clock-rate.ppm"), *ppm);
                Action::Clock { node: self.node(&at("clock-rate.node"), node)?, act: ClockAct::Rate(*ppm) }
            }
            Text::Disk { node, act } => Action::Disk { node: self.node(&at("disk.node"), node)?, act: disk_act(*act) },
            Text::Request { client, ask, of } => Action::Request {
                client: self.client(&at("request.client"), client)?,
                operation: self.operation(&at("request"), ask, of.as_deref())?,
            },
            Text::All(_) => {
                self.error(path, "only a step can have several actions", "write one action");
                return None;
            }
            Text::Choose(item) => Action::Choose(self.item(&at("choose"), item)?),
            Text::System { verb, node, args, text } => {
                if let Some(verbs) = self.action_verbs
                    && let Err(why) = check_verb(verb, args, text, verbs)
                {
                    self.error(at("system"), why, known_verbs(verbs));
                }
                Action::System {
                    verb: verb.clone(),
                    node: self.node(&at("system.node"), node)?,
                    args: args.clone(),
                    text: text.clone(),
                }
            }
            Text::Traitor { node, lie, to } => {
                let act = TraitorAct::Behave { lie: self.lie(&at("traitor.lie"), lie), to: self.nodes(&at("traitor.to"), to) };
                self.traitor(&at("traitor.node"), node, act)?
            }
            Text::TwoFaces { node, second } => {
                let act = TraitorAct::Split(self.nodes(&at("two-faces.second"), second));
                self.traitor(&at("two-faces.node"), node, act)?
            }
            Text::WriteByHand(node) => self.traitor(&at("write-by-hand"), node, TraitorAct::Write)?,
            Text::Tell { node, lies } => {
                let told = |(to, lie): (&String, &String)| {
                    let path = at(&format!("tell.lies.{to}"));
                    Some((self.node(&path, to)?, self.lie(&path, lie)))
                };
                let mut told: Vec<_> = lies.iter().filter_map(told).collect();
                sorted::sort_by(&mut told, Ord::cmp);
                self.traitor(&at("tell.node"), node, TraitorAct::Tell(told))?
            }
        })
    }

    fn traitor(&mut self, path: &str, name: &str, act: TraitorAct) -> Option<Action> {
        let node = self.node(path, name)?;
        if self.lies.as_ref().is_some_and(Vec::is_empty) {
            self.error(path, format!("{} has no traitors", self.systems.either()), "remove this action");
        } else if self.cluster.is_client(node) {
            self.error(path, format!("{name} is a client"), "only a server can be a traitor");
        }
        if matches!(act, TraitorAct::Tell(_)) {
            self.once(path, &act.nodes());
        }
        Some(Action::Traitor { node, act })
    }

    fn lie(&mut self, path: &str, id: &str) -> String {
        if let Some(known) = self.lies.as_ref().filter(|known| !known.is_empty() && !known.contains(&id)) {
            let hint = format!("known: {}", known.join(", "));
            self.error(path, format!("there is no lie `{id}`"), hint);
        }
        id.to_owned()
    }

    fn cut(&mut self, path: &str, cut: &text::Cut) -> Option<Cut> {
        let at = |name: &str| format!("{path}.{name}");
        Some(match cut {
            text::Cut::Islands(sides) => {
                let path = at("islands");
                if sides.is_empty() {
                    self.error(
                        &path,
                        "a partition needs at least one group of nodes",
                        "for example `islands = [[\"S1\", \"S2\"]]`",
                    );
                }
                let sides: Vec<Vec<NodeId>> =
                    sides.iter().enumerate().map(|(i, side)| self.nodes(&format!("{path}[{i}]"), side)).collect();
                self.once(&path, &sides.concat());
                Cut::Islands(sides)
            }
            text::Cut::Bridge { bridge, left, right } => {
                let bridge = self.node(&at("bridge.bridge"), bridge)?;
                let (left, right) = (self.some_nodes(&at("bridge.left"), left), self.some_nodes(&at("bridge.right"), right));
                self.once(&at("bridge"), &[&[bridge], &left[..], &right[..]].concat());
                Cut::Bridge { bridge, left, right }
            }
            text::Cut::Ring(nodes) => {
                let nodes = self.some_nodes(&at("ring"), nodes);
                self.once(&at("ring"), &nodes);
                Cut::Ring(nodes)
            }
            text::Cut::OneWay { from, to } => {
                Cut::OneWay { from: self.some_nodes(&at("one-way.from"), from), to: self.some_nodes(&at("one-way.to"), to) }
            }
            text::Cut::Isolate(node) => Cut::Isolate(self.node(&at("isolate"), node)?),
            text::Cut::Links(links) => Cut::Links(self.links(&at("links"), links)?),
        })
    }

    fn swizzle(&mut self, path: &str, nodes: &[String], step: text::Time, free: &[String]) -> Option<Action> {
        let before = self.errors.len();
        let nodes = self.some_nodes(&format!("{path}.nodes"), nodes);
        let free = self.nodes(&format!("{path}.free"), free);
        self.once(&format!("{path}.nodes"), &nodes);
        self.once(&format!("{path}.free"), &free);
        let order: Option<Vec<u16>> =
            free.iter().map(|node| nodes.iter().position(|other| other == node).map(|at| at as u16)).collect();
        let order = order.filter(|order| order.len() == nodes.len());
        if order.is_none() && self.errors.len() == before && self.knows_names {
            self.error(format!("{path}.free"), "`free` and `nodes` list different nodes", "name every node of `nodes` once");
        }
        Some(Action::SwizzleClog { nodes, step_us: step.us, free_order: order? })
    }

    /// Parses `timer election of S2`, `message 3 from S1 to S2` or `write 2 of S1`.
    fn item(&mut self, path: &str, item: &str) -> Option<EventId> {
        let words: Vec<&str> = item.split_whitespace().collect();
        match words[..] {
            ["timer", ..] if item.contains(" of ") => {
                let (timer, node) = item.trim().strip_prefix("timer")?.rsplit_once(" of ")?;
                let node = self.node(path, node)?;
                let same = |a: &str, b: &str| a.replace(['-', ' '], "").eq_ignore_ascii_case(&b.replace(['-', ' '], ""));
                match self.info.timers.iter().position(|known| same(known, timer.trim())) {
                    Some(number) => Some(EventId::new(Place::of_node(PlaceKind::Timer, node), number as u32)),
                    None => {
                        let hint = did_you_mean(timer.trim(), self.info.timers.iter().copied());
                        self.error(path, format!("{} has no timer `{}`", self.info.id, timer.trim()), hint);
                        None
                    }
                }
            }
            ["write", number, "of", ..] => {
                let node = self.node(path, item.rsplit_once(" of ")?.1)?;
                Some(EventId::new(Place::of_node(PlaceKind::Disk, node), self.bounds().ordinal(path, number)?))
            }
            [id] if id.contains('#') => self.message(path, id),
            ["message", ..] => self.message(path, item),
            _ => {
                let hint = "write `timer election of S2`, `message 3 from S1 to S2` or `write 2 of S1`";
                self.error(path, format!("`{item}` is not a timer, message or write"), hint);
                None
            }
        }
    }

    /// Parses `message 3 from S1 to S2`, counted from 1, or an event id.
    fn message(&mut self, path: &str, message: &str) -> Option<EventId> {
        if let Some(id) = message.parse().ok().and_then(EventId::some) {
            return Some(id);
        }
        let parts = message.trim().strip_prefix("message ").and_then(|rest| {
            let (number, rest) = rest.split_once(" from ")?;
            let (from, to) = rest.split_once(" to ")?;
            Some((number.trim(), from, to))
        });
        let Some((number, from, to)) = parts else {
            self.error(
                path,
                format!("`{message}` does not identify a message"),
                "write `message 3 from S1 to S2`, counted from 1 on that link",
            );
            return None;
        };
        let (from, to) = (self.node(path, from)?, self.node(path, to)?);
        Some(EventId::new(Place::of_link(PlaceKind::Link, from, to), self.bounds().ordinal(path, number)?))
    }
}

fn disk_act(act: text::DiskAct) -> DiskAct {
    match act {
        text::DiskAct::Fsync(span) => DiskAct::Fsync(span.min.us, span.max.us),
        text::DiskAct::LoseUnsynced(chance) => DiskAct::LoseUnsynced(chance.ppm),
        text::DiskAct::TornTail(chance) => DiskAct::TornTail(chance.ppm),
        text::DiskAct::Corrupt(record) => DiskAct::Corrupt(record),
        text::DiskAct::Misdirect(record) => DiskAct::Misdirect(record),
        text::DiskAct::Full(full) => DiskAct::Full(full),
    }
}
