//! The things that the words of a page's text name, and their rings in a picture.

use crate::algorithm::hue_of;
use crate::inspect::system::SystemGuide;
use crate::playground::OpenPlayground;
use crate::run::OpenRun;
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_drawing::annotation;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::quorum::{self, Quorum};
use netsplit_drawing::scene::{Role, STAND, Scene, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sides::{largest_side, sides_of};
use netsplit_scenario::lesson::{node_named, roles};
use netsplit_words::Lang;
use serde::Serialize;

/// The names that a page's text can use for a run. A pair has those of both runs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Names"))]
pub struct NamesRow {
    /// The nodes by number, with the servers first.
    pub nodes: Vec<String>,
    /// The number of servers.
    pub servers: usize,
    /// Other spellings within a node's name, each with the one that it stands for.
    pub aliases: Vec<(&'static str, &'static str)>,
    pub roles: Vec<&'static str>,
    /// The ids of the algorithm's lines.
    pub lines: Vec<&'static str>,
    pub views: Vec<&'static str>,
    /// The first words of requests.
    pub verbs: Vec<&'static str>,
    /// The ids of a playground's famous failures.
    pub famous_failures: Vec<&'static str>,
    /// The ids of those that have a remedy.
    pub remedies: Vec<&'static str>,
}

/// What some words point at in one run, at the cursor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Pointed"))]
pub struct PointedRow {
    /// The nodes' names, in the reader's language.
    pub nodes: Vec<String>,
    /// The first node's color in the light theme, as CSS writes it.
    pub light: &'static str,
    /// The same in the dark theme.
    pub dark: &'static str,
}

/// Finds what words point at in the focused run. It keeps nothing, so a role or a side follows the run.
#[derive(Clone, Copy)]
pub struct Pointer<'a> {
    run: &'a OpenRun,
}

/// A node that words name.
struct Named {
    node: NodeId,
    /// The color of its side, if the words name that.
    side_hue: Option<Role>,
}

impl NamesRow {
    pub fn of(open: &OpenRun) -> NamesRow {
        let naming = open.session().run().naming();
        let cluster = open.session().run().cluster();
        let mut names = NamesRow {
            servers: cluster.servers.into(),
            aliases: naming.aliases().to_vec(),
            views: SystemGuide::of(open).views(),
            ..NamesRow::default()
        };
        for node in 0..cluster.nodes() as u16 {
            names.nodes.push(naming.name(NodeId(node)));
        }
        for &which in open.sides() {
            names.add_system_of(open.session().part(which));
        }
        for famous_failure in OpenPlayground::of(open).row().map(|row| row.famous_failures).unwrap_or_default() {
            names.famous_failures.push(famous_failure.id);
            if famous_failure.remedy.is_some() {
                names.remedies.push(famous_failure.id);
            }
        }
        names
    }

    fn add_system_of(&mut self, run: &dyn Run) {
        let info = run.info();
        for role in info.roles {
            add_once(&mut self.roles, role.name());
        }
        for verb in info.verbs {
            add_once(&mut self.verbs, verb);
        }
        let Some(entry) = netsplit_toolkit::entry(info.id) else { return };
        for line in entry.algorithm.lines() {
            add_once(&mut self.lines, line.id);
        }
    }
}

impl<'a> Pointer<'a> {
    pub fn of(run: &'a OpenRun) -> Pointer<'a> {
        Pointer { run }
    }

    /// The nodes that words such as `S3`, `the leader`, `followers`, `minority` or `S1, S2` name.
    pub fn nodes(&self, words: &str) -> Vec<NodeId> {
        self.find(words).into_iter().map(|named| named.node).collect()
    }

    /// Rings the named nodes in a picture whose shapes have their ids.
    pub fn ring(&self, scene: &mut Scene, words: &str) {
        for named in self.find(words) {
            let Some(id) = id_in(scene, named.node) else { continue };
            let hue = self.hue(scene, &named);
            // A gray ring would look like a node's timer.
            annotation::ring(scene, &id, if hue == Role::Muted { Role::Ink } else { hue });
        }
    }

    /// The named nodes that this picture has, with their color; `None` while it has none.
    pub fn row(&self, scene: &Scene, words: &str) -> Option<PointedRow> {
        let mut found = self.find(words);
        found.retain(|named| id_in(scene, named.node).is_some());
        let hue = self.hue(scene, found.first()?);
        Some(PointedRow {
            nodes: found.iter().map(|named| self.run.labels().node_name(named.node)).collect(),
            light: Theme::Light.palette().color(hue),
            dark: Theme::Dark.palette().color(hue),
        })
    }

    fn find(&self, words: &str) -> Vec<Named> {
        let mut found = Vec::new();
        for name in words.to_ascii_lowercase().split(',') {
            let name = name.trim();
            self.add_named(name.strip_prefix("the ").unwrap_or(name), &mut found);
        }
        found
    }

    fn add_named(&self, name: &str, found: &mut Vec<Named>) {
        let run = self.run.session().run();
        if let Some(node) = node_named(name, run) {
            return found.push(Named { node, side_hue: None });
        }
        for (role, node) in roles(&run.nodes()) {
            if name.strip_suffix('s') == Some(role) {
                found.push(Named { node, side_hue: None });
            }
        }
        let sides = sides_of(run.cluster().nodes(), &run.cut_links(), &run.cuts());
        for (index, side) in sides.iter().enumerate() {
            let has_quorum = has_quorum(run, side);
            let is_largest = largest_side(&sides) == index;
            let size = if has_quorum.unwrap_or(is_largest) { "majority" } else { "minority" };
            let letter = netsplit_words::bare_side_letter(index).to_ascii_lowercase();
            if name != size && name.strip_prefix("side ") != Some(letter.as_str()) {
                continue;
            }
            // The rift tints only a side that has a quorum.
            let hue = if has_quorum == Some(true) { Role::Epoch(1) } else { Role::Muted };
            for &node in side {
                found.push(Named { node, side_hue: Some(hue) });
            }
        }
    }

    /// A node without a color gets one only if no other node has any, so that it cannot be mistaken for that one.
    fn hue(&self, scene: &Scene, named: &Named) -> Role {
        let own = scene.find(&Selectable::Node(named.node).id()).and_then(|shape| color_at(scene, shape));
        if let Some(hue) = named.side_hue.or(own) {
            return hue;
        }
        let is_node = |shape: &Shape| shape.id.as_deref().is_some_and(|id| id.starts_with("node:"));
        let others_have_colors = scene.shapes.iter().any(|shape| is_node(shape) && color_of(shape).is_some());
        if others_have_colors { Role::Ink } else { hue_of(self.run, named.node) }
    }
}

/// The id of a node's shape or, where a view draws it only as a part of another one, of its place.
fn id_in(scene: &Scene, node: NodeId) -> Option<String> {
    [Selectable::Node(node).id(), format!("{STAND}{}", node.0)].into_iter().find(|id| scene.find(id).is_some())
}

/// `None` if the system needs no quorum.
fn has_quorum(run: &dyn Run, side: &[NodeId]) -> Option<bool> {
    Quorum { run, nodes: &run.nodes(), voters: &quorum::voters(run) }.share(Lang::En, side, &[]).has_majority
}

/// The color of a node's shape. In some views that shape is invisible, and another one of its size has the color.
fn color_at(scene: &Scene, node: &Shape) -> Option<Role> {
    let area = node.area();
    let is_alike = |shape: &&Shape| area.inset(-1.0).contains(shape.area()) && shape.area().contains(area.inset(1.0));
    color_of(node).or_else(|| scene.shapes.iter().filter(is_alike).find_map(color_of))
}

/// The color of a shape's area or outline, unless both are gray.
fn color_of(shape: &Shape) -> Option<Role> {
    let roles = [shape.fill, shape.stroke.map(|stroke| stroke.role)];
    roles.into_iter().flatten().find(|role| matches!(role, Role::Epoch(_) | Role::Violated))
}

fn add_once(list: &mut Vec<&'static str>, name: &'static str) {
    if !list.contains(&name) {
        list.push(name);
    }
}
