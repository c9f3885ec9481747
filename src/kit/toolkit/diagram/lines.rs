//! The lines between the bodies that talk, and the faults of their links.

use super::{Body, Content, Diagram, LineLook};
use netsplit_base::NodeId;
use netsplit_contract::inspect::LinkView;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::links::{self, OpenLook};
use netsplit_drawing::scene::Scene;

/// Of more lines than this, the hairlines are left out.
pub(super) const HAIRLINES_UP_TO: usize = 90;
/// Of more lines than this, the hairlines are fainter.
const FEW: usize = 20;

/// A line between two bodies, which stands for the link between two of their nodes.
struct Line {
    a: NodeId,
    b: NodeId,
    look: LineLook,
    /// No message passes in either direction.
    is_cut: bool,
}

pub(super) fn draw(scene: &mut Scene, diagram: &Diagram<'_>, content: &dyn Content) {
    let bodies = &diagram.layout.bodies;
    let mut lines = Vec::new();
    for (n, first) in bodies.iter().enumerate() {
        lines.extend(bodies[n + 1..].iter().filter_map(|second| line_between(diagram, first, second, content)));
    }
    for line in &lines {
        if line.look == LineLook::Hairline && lines.len() > HAIRLINES_UP_TO {
            continue;
        }
        if !line.is_cut {
            let look = match line.look {
                LineLook::Strong(hue, width) => OpenLook::Strong(hue, width),
                _ => OpenLook::Hairline(if lines.len() > FEW { 0.35 } else { 0.6 }),
            };
            links::draw_open(scene, diagram.actors(), diagram, (line.a, line.b), look);
        } else if let Some(rift) = &diagram.rift {
            links::draw_stubs(scene, diagram, (line.a, line.b), rift);
        }
    }
}

/// Prefers a link that is open, because a group is cut off only if all its nodes are.
fn line_between(diagram: &Diagram<'_>, first: &Body, second: &Body, content: &dyn Content) -> Option<Line> {
    let look = content.line(first, second);
    if matches!(look, LineLook::Own | LineLook::OnlyFaults) {
        return None;
    }
    let mut line = None;
    for &a in &first.nodes {
        for &b in second.nodes.iter().filter(|b| diagram.topology.talks(a, **b)) {
            let is_cut = diagram.is_cut(a, b) && diagram.is_cut(b, a);
            line = Some(Line { a: a.min(b), b: a.max(b), look, is_cut });
            if !is_cut {
                return line;
            }
        }
    }
    line
}

/// Draws the faults that neither the sides nor the system show.
pub(super) fn draw_faults(scene: &mut Scene, labels: &mut Labels, diagram: &Diagram<'_>, content: &dyn Content) {
    let mut faults: Vec<&LinkView> = Vec::new();
    for link in diagram.input.links {
        let Some((from, to)) = diagram.ends(link.from, link.to) else { continue };
        let is_between_sides = diagram.is_cut(link.to, link.from) && diagram.are_apart(link.from, link.to);
        let is_shown = link.cut && (is_between_sides || content.line(from, to) == LineLook::Own);
        if !is_shown && diagram.topology.talks(link.from, link.to) {
            faults.push(link);
        }
    }
    links::draw_faults(scene, labels, diagram.actors(), diagram, &faults, content.faults_max());
}
