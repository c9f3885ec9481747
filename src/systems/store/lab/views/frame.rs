//! The run at the cursor as the pictures read it: the followed key, its copies, and each client's last request.

use crate::Store;
use crate::core::ap::{self, Content, Object, Ring};
use crate::core::config::{Config, Mode};
use crate::core::cp::Tagged;
use crate::core::request::{self, Op, Response};
use netsplit_base::{NodeId, OpId};
use netsplit_contract::keys;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::scene::Role;
use netsplit_drawing::value::ValueState;
use netsplit_node::Outcome;
use netsplit_sim::history::Operation;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::attention::Attention;
use netsplit_words as words;

/// The writes among this many of the latest operations have a hue. Older values are gray.
const REMEMBERED: usize = 64;

pub(super) struct Frame<'a> {
    pub(super) input: &'a ViewInput<'a>,
    pub(super) run: &'a CheckedWorld<Store>,
    /// The key of the newest request, or x under generated load. After a violation, a key whose copies differ comes first.
    pub(super) key: u32,
    /// In the order of their clients.
    pub(super) requests: Vec<Request<'a>>,
    /// The latest writes with their hues, newest first.
    writes: Vec<(OpId, request::Request, Role)>,
}

/// A client's last request.
pub(super) struct Request<'a> {
    pub(super) operation: &'a Operation<request::Request, Response>,
    pub(super) client: NodeId,
    /// The replicas whose replies counted, ascending.
    pub(super) replied: Vec<NodeId>,
    pub(super) needs: usize,
    /// The time of its result, microseconds, if a fault or a repair has followed.
    pub(super) outdated_us: Option<u64>,
}

/// A value that a replica stores or a read returned.
pub(super) struct Shown {
    /// `None` for the placeholder of a missing copy.
    pub(super) content: Option<Content>,
    pub(super) text: String,
    pub(super) hue: Role,
    pub(super) look: ValueState,
    /// The home for which a stand-in keeps it.
    pub(super) hint_for: Option<NodeId>,
}

impl Request<'_> {
    pub(super) fn is_read(&self) -> bool {
        self.operation.request.op.is_read()
    }

    pub(super) fn response(&self) -> Option<&Response> {
        if let Some((.., Outcome::Ok(response))) = &self.operation.returned { Some(response) } else { None }
    }

    /// Whether it succeeded with a quorum, which a broken rule may do without.
    pub(super) fn has_quorum(&self) -> bool {
        self.response().is_some() && self.replied.len() >= self.needs.max(1)
    }
}

impl<'a> Frame<'a> {
    pub(super) fn new(input: &'a ViewInput<'a>, attention: Attention) -> Option<Frame<'a>> {
        let run = CheckedWorld::<Store>::of(input.run)?;
        let (history, quorums, cluster) = (run.world().history(), run.checks().quorums(), input.run.cluster());
        let readers = attention.request_in(history).filter(|_| attention.is_live);
        let last = |client: NodeId| {
            let own = readers.filter(|operation| operation.op.client == client);
            let operation = own.or_else(|| history.latest(client).max_by_key(|operation| operation.op.n))?;
            let outdated_us = operation.returned.as_ref().map(|(at_us, ..)| *at_us).filter(|at_us| attention.is_outdated(*at_us));
            let count = quorums.count(operation.op);
            let replied = count.iter().flat_map(|count| count.replied()).collect();
            Some(Request { operation, client, replied, needs: count.map_or(0, |count| count.needs), outdated_us })
        };
        let requests = (0..cluster.clients).filter_map(|n| last(cluster.client(n))).collect();
        let all = history.operations();
        let recent = (0..all.len()).rev().take(REMEMBERED).map(|place| &all[place]).filter(|it| !it.request.op.is_read());
        let writes = recent.zip((1..=quorums.writes()).rev()).map(|(it, n)| (it.op, it.request, Role::epoch(n))).collect();
        let newest = all.last().filter(|_| run.world().plan().workload.generator.is_none());
        let key = readers.or(newest).map_or(keys::first_of(run.world().plan()), |operation| operation.request.key);
        let frame = Frame { input, run, key, requests, writes };
        let is_about_copies = input.run.violation_count() > 0 && run.checks().reads().stale_count() == 0;
        let disputed = [key, 0, 1, 2]
            .into_iter()
            .chain(frame.writes.iter().map(|(_, request, _)| request.key))
            .find(|key| is_about_copies && frame.is_disputed(*key));
        Some(Frame { key: disputed.unwrap_or(key), ..frame })
    }

    /// Whether two replicas have different copies of a key.
    fn is_disputed(&self, key: u32) -> bool {
        let contents = |n: u16| Vec::from_iter(self.copy(NodeId(n), key).into_iter().map(|value| value.content));
        (1..self.config().replicas).any(|n| contents(n) != contents(0))
    }

    pub(super) fn config(&self) -> &Config {
        self.run.world().deployment().config()
    }

    pub(super) fn is_home(&self, replica: NodeId) -> bool {
        self.config().mode == Mode::Cp || Ring::new(self.config()).is_home(replica, self.key)
    }

    /// A replica's copy of a key: each sibling, and each hint.
    pub(super) fn copy(&self, replica: NodeId, key: u32) -> Vec<Shown> {
        let core = self.run.world().core(replica);
        if let Some(cp) = core.cp_replica() {
            let entry = cp.entries().find(|(own, _)| *own == key);
            return Vec::from_iter(entry.map(|(_, newest)| {
                let shown = self.shown(key, &newest.value.map_or(Content::Deleted, Content::Value), None);
                if newest == cp.saved(key) { shown } else { Shown { look: ValueState::Uncommitted, ..shown } }
            }));
        }
        let Some(ap) = core.ap().and_then(ap::Node::replica) else { return Vec::new() };
        let hints = ap.hints().filter(|(_, own, _)| *own == key).map(|(home, _, object)| (Some(home), object));
        let values = |(hint_for, object): (Option<NodeId>, &Object)| {
            let tombstone = (object.is_deleted() || object.has_tombstone_sibling()).then_some(Content::Deleted);
            let contents = object.contents().into_iter().chain(tombstone);
            Vec::from_iter(contents.map(|content| Shown { hint_for, ..self.shown(key, &content, Some(object)) }))
        };
        ap.object(key).map(|object| (None, object)).into_iter().chain(hints).flat_map(values).collect()
    }

    /// Whether a link is cut in either direction.
    pub(super) fn is_cut(&self, a: NodeId, b: NodeId) -> bool {
        let links = &self.run.world().kernel().links;
        links.is_cut((a, b)) || links.is_cut((b, a))
    }

    /// `version 2`. The writer, which only breaks ties, is left out.
    pub(super) fn version(&self, copy: Tagged) -> String {
        words::format(self.lang(), "store.lanes.tag", &[("n", &copy.tag.counter.to_string())])
    }

    /// The version of a CP replica's copy of the followed key.
    pub(super) fn version_at(&self, replica: NodeId) -> Option<String> {
        let copy = self.run.world().core(replica).cp_replica()?.newest(self.key);
        (copy != Tagged::default()).then(|| self.version(copy))
    }

    /// The copy in a message of the CP store, with its key: `x = 4`.
    pub(super) fn carried(&self, key: u32, copy: Tagged) -> Shown {
        let name = keys::name(key);
        let text = match copy.value {
            Some(value) => format!("{name} = {value}"),
            None => self.say("missing", &[("key", &name)]),
        };
        Shown { text, ..self.shown(key, &copy.value.map_or(Content::Deleted, Content::Value), None) }
    }

    /// The values that a read returned. A counter, set or map has the hue of an equal copy.
    pub(super) fn result(&self, request: &Request<'_>) -> Vec<Shown> {
        let registers = |values: &[u64]| Vec::from_iter(values.iter().copied().map(Content::Value));
        let contents = match request.response() {
            Some(Response::Values(values)) => registers(values),
            Some(Response::ValuesAndTombstone(values)) => [registers(values), vec![Content::Deleted]].concat(),
            Some(Response::Sum(sum)) => vec![Content::Sum(*sum)],
            Some(Response::Members(members)) => vec![Content::Set(members[..].into())],
            Some(Response::Fields(fields)) => vec![Content::Map(fields[..].into())],
            _ => Vec::new(),
        };
        let key = request.operation.request.key;
        contents.iter().map(|content| self.returned(key, content)).collect()
    }

    /// The text and hue of one value that a read returned. If no recent write explains the value, it takes the hue of an equal
    /// copy on a replica, so that both look alike.
    fn returned(&self, key: u32, content: &Content) -> Shown {
        let mut shown = self.shown(key, content, None);
        if self.hue_of_write(key, content, None).is_none() {
            let mut copies = (0..self.config().replicas).flat_map(|n| self.copy(NodeId(n), key));
            if let Some(equal) = copies.find(|copy| copy.content == shown.content) {
                shown.hue = equal.hue;
            }
        }
        shown
    }

    /// The hue of a write, or of the one value that a read returned.
    pub(super) fn hue(&self, request: &Request<'_>) -> Role {
        match &self.result(request)[..] {
            [only] => only.hue,
            _ => self.writes.iter().find(|(op, ..)| *op == request.operation.op).map_or(Role::Muted, |(.., hue)| *hue),
        }
    }

    /// The hue of the recent write that produced `content`. A register's write is found by key and value. For other content it is
    /// the newest write among the versions of `object`. `None` if no recent write matches.
    fn hue_of_write(&self, key: u32, content: &Content, object: Option<&Object>) -> Option<Role> {
        let wrote = |(op, request, _): &&(OpId, request::Request, Role)| match content {
            Content::Value(value) => request.key == key && [Op::Put(*value), Op::Resolve(*value)].contains(&request.op),
            _ => object.is_some_and(|object| object.versions.iter().any(|version| version.op == *op)),
        };
        self.writes.iter().find(wrote).map(|(.., hue)| *hue)
    }

    fn shown(&self, key: u32, content: &Content, object: Option<&Object>) -> Shown {
        let (text, look) = match content {
            Content::Deleted => (words::word(self.lang(), "stored.deleted").to_owned(), ValueState::Missing),
            _ => {
                (words::operations::named_sets(self.lang(), self.input.names.system, &content.to_string()), ValueState::Followed)
            }
        };
        Shown {
            content: Some(content.clone()),
            text,
            look,
            hue: self.hue_of_write(key, content, object).unwrap_or(Role::Muted),
            hint_for: None,
        }
    }
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "store.cluster.";

    fn actors(&self) -> Actors<'_> {
        self.input.actors()
    }
}
