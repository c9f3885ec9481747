//! Resolves the names of nodes and links.

use super::Compiler;
use crate::predicate::names_of;
use crate::{refusal, schema as text};
use netsplit_base::{NodeId, RunSide, sorted};
use netsplit_contract::inspect::SettingInfo;
use netsplit_contract::pair::part;
use netsplit_contract::run::Run;
use netsplit_sim::naming::NAME_MAX;
use netsplit_sim::plan::{Plan, Setting};
use netsplit_sim::traitor::all_lies;
use netsplit_toolkit as toolkit;

impl Compiler<'_> {
    /// Takes the nodes' names from the plan and its system. An invalid setting must not cause errors about valid names.
    pub(super) fn name_nodes(&mut self, named: &Plan, written: &text::Plan) {
        // A program may compile against a description of its own, whose plans the lab cannot open.
        let is_built_in = toolkit::info(&named.system).is_some_and(|known| std::ptr::eq(known, self.info));
        let opened = toolkit::open(named);
        self.action_verbs = opened.as_ref().ok().filter(|_| !self.systems.differ()).map(|run| run.action_verbs());
        self.lies = opened.as_ref().ok().map(|run| lies_of(&**run));
        let refusal = opened.err().filter(|_| is_built_in);
        let is_sound = !is_built_in || refusal.is_none() && self.errors.is_empty() && !self.is_draft;
        let with = |settings| Plan { settings, ..named.clone() };
        let usable = if refusal.is_some() { with(Vec::new()) } else { named.clone() };
        let (names, problem) = toolkit::naming(&usable);
        self.cluster = names;
        if let Some(problem) = problem {
            self.knows_names = false;
            let hint = format!("use a unique name of up to {NAME_MAX} letters, digits, spaces, dots and hyphens");
            let path = refusal::quoted_name(&problem, written).unwrap_or_else(|| "nodes".to_owned());
            return self.error(format!("plan.{path}"), problem, hint);
        }
        let renames = |known: &SettingInfo| {
            let other = with(vec![Setting { name: known.name.to_owned(), value: known.min }]);
            toolkit::open(&other).is_ok_and(|run| run.naming() != names)
        };
        self.knows_names &= is_sound || toolkit::open(&usable).is_ok() && !self.info.settings.iter().any(renames);
        if let Some(error) = refusal.filter(|_| !self.knows_names && self.errors.is_empty() && !self.is_draft) {
            self.errors.push(refusal::diagnostic("plan", error, named, written));
        }
    }

    pub(super) fn node(&mut self, path: &str, name: &str) -> Option<NodeId> {
        let found = self.cluster.node(name).or_else(|| {
            let role = self.roles.iter().find(|(role, _)| role.eq_ignore_ascii_case(name.trim()));
            role.map(|(_, node)| *node)
        });
        if found.is_none() && self.knows_names {
            let is_role = self.info.roles.iter().any(|role| role.name().eq_ignore_ascii_case(name.trim()));
            if path.starts_with("plan.nodes") {
                let hint = format!("this list gives nodes their names and settings; {}", names_of(&self.cluster));
                self.error(path, format!("`{name}` is not the number of a node"), hint);
                self.knows_names = false;
                return None;
            }
            let hint = if is_role && path.starts_with("plan") {
                format!("only a step can name a node by its role; {}", names_of(&self.cluster))
            } else if self.roles.is_empty() {
                names_of(&self.cluster)
            } else {
                format!("{}; a node's current role also works", names_of(&self.cluster))
            };
            self.error(path, format!("no node is named `{name}`"), hint);
        }
        found
    }

    pub(super) fn client(&mut self, path: &str, name: &str) -> Option<NodeId> {
        let node = self.node(path, name)?;
        if self.cluster.is_client(node) {
            return Some(node);
        }
        self.error(path, format!("{name} is not a client"), names_of(&self.cluster));
        None
    }

    pub(super) fn nodes(&mut self, path: &str, names: &[String]) -> Vec<NodeId> {
        names.iter().enumerate().filter_map(|(i, name)| self.node(&format!("{path}[{i}]"), name)).collect()
    }

    pub(super) fn some_nodes(&mut self, path: &str, names: &[String]) -> Vec<NodeId> {
        if names.is_empty() {
            self.error(path, "the list of nodes is empty", names_of(&self.cluster));
        }
        self.nodes(path, names)
    }

    pub(super) fn once(&mut self, path: &str, nodes: &[NodeId]) {
        let again = (1..nodes.len()).find(|at| nodes[..*at].contains(&nodes[*at]));
        if let Some(at) = again {
            self.error(path, format!("{} is listed twice", self.cluster.name(nodes[at])), "name each node once");
        }
    }

    /// Parses links such as `S1 -> S2`, `S1 <-> S2, S3` or `all -> S1`.
    pub(super) fn links(&mut self, path: &str, texts: &[String]) -> Option<Vec<(NodeId, NodeId)>> {
        if texts.is_empty() {
            self.error(path, "the list of links is empty", "for example `S1 -> S2`, `S1 <-> S2, S3` or `all -> S1`");
            return None;
        }
        let mut links = Vec::new();
        for (i, text) in texts.iter().enumerate() {
            let path = format!("{path}[{i}]");
            let (both, sides) = match text.split_once("<->") {
                Some(sides) => (true, Some(sides)),
                None => (false, text.split_once("->")),
            };
            let Some((from, to)) = sides else {
                self.error(path, format!("`{text}` is not a link"), "for example `S1 -> S2`, `S1 <-> S2, S3` or `all -> S1`");
                continue;
            };
            let (from, to) = (self.side(&path, from), self.side(&path, to));
            let pairs = from.iter().flat_map(|a| to.iter().map(move |b| (*a, *b))).filter(|(a, b)| a != b);
            for (a, b) in pairs {
                links.push((a, b));
                if both {
                    links.push((b, a));
                }
            }
        }
        sorted::sort_by(&mut links, Ord::cmp);
        links.dedup();
        if links.is_empty() && self.errors.is_empty() && self.knows_names {
            self.error(path, "this selects no links", "a node has no link to itself");
        }
        (!links.is_empty()).then_some(links)
    }

    fn side(&mut self, path: &str, names: &str) -> Vec<NodeId> {
        let all = |from: u16, count: u16| (from..from + count).map(NodeId).collect();
        match names.trim() {
            "all" => all(0, self.cluster.servers + self.cluster.clients),
            "servers" => all(0, self.cluster.servers),
            "clients" => all(self.cluster.servers, self.cluster.clients),
            names => names.split(',').filter_map(|name| self.node(path, name)).collect(),
        }
    }
}

fn lies_of(run: &dyn Run) -> Vec<&'static str> {
    let mut ids = Vec::new();
    for lie in RunSide::BOTH.into_iter().filter_map(|which| part(run, which).lies()).flat_map(all_lies) {
        if !ids.contains(&lie.id) {
            ids.push(lie.id);
        }
    }
    ids
}
