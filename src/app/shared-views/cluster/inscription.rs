//! What stands on a node: its emblem, and its name, role and epoch, written out if the node is large enough.

use super::frame::Frame;
use super::node::{hue, is_down, is_filled, role_ink};
use netsplit_contract::inspect::{Fill, NodeStatus, NodeView};
use netsplit_contract::roles::RoleEmblem;
use netsplit_drawing::arrangement::Subject;
use netsplit_drawing::emblem::Emblem;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::labels::two_lines;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::node::{crown, padlock_badge, person};
use netsplit_drawing::scene::{Role, Shape, Text};
use netsplit_drawing::sheet::rounded;
use netsplit_words as words;
use netsplit_words::render::capital;

/// The width of a title with a margin to the outline, in radii.
const WIDTH_WITH_MARGIN: f64 = 1.6;
/// The width of a title that stays inside its node, in radii.
const WIDTH_INSIDE_NODE: f64 = 1.82;
/// The width of a title that crosses the outline of an unfilled node, in radii.
const WIDTH_ACROSS_OUTLINE: f64 = 2.1;
/// The depth to which a capsule reaches into its node, pixels.
const OVERLAP: f64 = 5.0;

/// Writes as much on a node as its size allows.
pub(super) fn draw(shapes: &mut Vec<Shape>, frame: &Frame<'_>, node: &NodeView, placement: Placement) {
    let inscription = Inscription { frame, node, placement };
    if node.client {
        return inscription.draw_on_client(shapes);
    }
    let mut texts = inscription.texts();
    if Emblem::of(node) == Some(Emblem::Crown) {
        let inside = crown(&mut texts, placement, role_ink(node));
        shapes.extend(if inside.is_empty() { crown_on_top(node, placement) } else { inside });
    }
    for text in texts {
        let area = text.area();
        // The node's outline must not run through a long title.
        if placement.radius >= Placement::TITLED && area.width > placement.radius * WIDTH_INSIDE_NODE {
            shapes.push(Shape::rect(area.corner(), area.width, area.height, 4.0).filled(Role::Paper));
        }
        shapes.push(text);
    }
    if frame.has_grid() || frame.is_compact() {
        shapes.extend(capsules(frame, node, placement));
    } else if placement.radius >= Placement::TITLED
        && inscription.shown_epoch().is_some()
        && let Some(epoch) = words::node_epoch(frame.lang(), frame.names.system, node)
    {
        shapes.extend(capsule(placement.center.by(0.0, placement.radius - 1.0), epoch, Text::LEAST, hue(node)));
    }
}

/// The crown of a leader that has no room for it inside.
fn crown_on_top(node: &NodeView, Placement { center, radius }: Placement) -> Vec<Shape> {
    const SIZE: f64 = 6.5;
    Emblem::Crown.shapes(center.by(0.0, -radius - SIZE * 0.6), SIZE, hue(node))
}

/// The name below a client, if it is large enough for one: the first of `client 1` and `c1` that fits.
pub(super) fn client_name(frame: &Frame<'_>, node: &NodeView, placement: Placement) -> Option<Shape> {
    if placement.radius < Placement::WIDE_CLIENT || frame.group(node.id).is_some() {
        return None;
    }
    let whole = frame.name(node.id);
    let name = if name_size(&whole, node, placement).is_some() { whole } else { format!("c{}", client_number(frame, node)) };
    let at = placement.center.by(0.0, placement.radius + Placement::CLIENT_NAME / 2.0 + 1.0);
    Some(Shape::text(at, name, Text::LEAST).filled(Role::Muted).rimmed())
}

fn client_number(frame: &Frame<'_>, node: &NodeView) -> u16 {
    (node.id.0 + 1).saturating_sub(frame.cluster().servers)
}

/// The number on the edge of a client that is too small for a name.
pub(super) fn number_tag(Placement { center, radius }: Placement, number: usize) -> [Shape; 2] {
    let at = center.by(radius - 5.5, radius - 6.0);
    let text = Shape::text(at, number.to_string(), Text::LEAST).bold();
    let area = Area::around(at, text.area().width / 2.0 + 2.5, 7.0);
    [rounded(area, 7.0).filled(Role::Paper).outlined(Role::Ink, 1.0), text]
}

/// A role or a status, fitted to its node.
struct Title {
    lines: Vec<String>,
    size: f64,
}

impl Title {
    fn small(lines: Vec<String>) -> Title {
        Title { lines, size: Text::LEAST }
    }
}

struct Inscription<'a> {
    frame: &'a Frame<'a>,
    node: &'a NodeView,
    placement: Placement,
}

impl Inscription<'_> {
    /// A line whose middle is `down` pixels below the node's center.
    fn line(&self, down: f64, text: &str, size: f64) -> Shape {
        Shape::text(self.placement.center.by(0.0, down), text, size).filled(role_ink(self.node))
    }

    /// The name to write on a server. If its name is so long that it stands beside the server, this is the letter of its role,
    /// because a server number would match none of the sentences on screen.
    fn server_name(&self) -> String {
        if long_name(self.frame, self.node, self.placement).is_some() {
            return self.node.role.letter.to_string();
        }
        short_name(self.frame, self.node, self.placement)
    }

    /// The epoch to write on the node. On a phone, only a leader or a candidate has one, in its capsule.
    fn shown_epoch(&self) -> Option<u64> {
        if self.node.status == NodeStatus::NotStarted || self.frame.is_compact() { None } else { self.node.epoch }
    }

    /// The letter of the role. It is empty if the node has no role, is down, or is a follower in a picture of logs, where that
    /// role goes without saying.
    fn role_letter(&self) -> String {
        let letter = self.node.role.letter;
        if letter.is_whitespace() || is_down(self.node) || is_plain(self.frame, self.node) {
            return String::new();
        }
        letter.to_string()
    }

    /// Draws a person with its name or its number, and with a padlock if it holds a lock.
    fn draw_on_client(&self, shapes: &mut Vec<Shape>) {
        let Inscription { frame, node, placement } = *self;
        shapes.extend(person(placement, if is_down(node) { Role::Line } else { role_ink(node) }));
        if let Some(name) = client_name(frame, node, placement) {
            shapes.push(name);
        } else if placement.radius >= Placement::LETTERED {
            shapes.extend(number_tag(placement, client_number(frame, node).into()));
        }
        let has_padlock = node.emblem == Some(RoleEmblem::Padlock);
        if has_padlock && node.status == NodeStatus::Running && placement.radius >= Placement::LETTERED {
            shapes.extend(padlock_badge(placement, Role::Ink));
        }
    }

    /// The role or status to write below a server's name. If it is too long, a node that shows an epoch gets its role's letter,
    /// and any other node gets nothing.
    fn title_or_letter(&self) -> Title {
        if let Some(title) = fitted_title(self.frame, self.node, self.placement) {
            return title;
        }
        let letter = self.role_letter();
        Title::small(if self.shown_epoch().is_some() && !letter.is_empty() { vec![letter] } else { Vec::new() })
    }

    /// The lines on a server. Beside a grid, it has capsules for what has no room inside.
    fn texts(&self) -> Vec<Shape> {
        let Inscription { frame, node, placement } = *self;
        let has_capsules = (frame.has_grid() || frame.is_compact()) && placement.radius >= Placement::READ;
        if has_capsules && !has_title(frame, node, placement) {
            // A client's answer must stay the largest text, even if it has to shrink.
            let size_max = if frame.options.is_playground { (frame.options.answer_size() * 0.75).floor() } else { f64::MAX };
            vec![self.line(0.0, &self.server_name(), (placement.radius * 0.55).floor().clamp(Text::LEAST, size_max)).bold()]
        } else if placement.radius >= Placement::TITLED {
            self.name_and_title()
        } else if placement.radius >= Placement::LETTERED {
            self.small_texts()
        } else {
            Vec::new()
        }
    }

    /// Centers the name above the title.
    fn name_and_title(&self) -> Vec<Shape> {
        const LINE_GAP: f64 = 2.0;
        let Inscription { node, placement, .. } = *self;
        let name = self.server_name();
        let name_height = name_size(&name, node, placement).unwrap_or(Text::LEAST);
        let title = self.title_or_letter();
        let pitch = title.size + LINE_GAP;
        let height = name_height + pitch * title.lines.len() as f64;
        let lift = if title.lines.is_empty() { 0.0 } else { 2.0 };
        let top = -height / 2.0 - lift;

        let mut texts = vec![self.line(top + name_height * 0.45, &name, name_height).bold()];
        for (n, text) in title.lines.iter().enumerate() {
            texts.push(self.line(top + name_height + pitch * (n as f64 + 0.55), text, title.size));
        }
        texts
    }

    /// Centers up to two lines.
    fn small_texts(&self) -> Vec<Shape> {
        const HALF_PITCH: f64 = 6.5;
        let [upper, lower] = self.small_lines();
        match [upper.as_str(), lower.trim()] {
            ["", ""] => Vec::new(),
            [only, ""] | ["", only] => vec![self.line(0.0, only, Text::LEAST).bold()],
            [upper, lower] => vec![self.line(-HALF_PITCH, upper, Text::LEAST).bold(), self.line(HALF_PITCH, lower, Text::LEAST)],
        }
    }

    /// The upper and lower line on a small server: its name and, if there is room, its role's letter and epoch. The name has
    /// priority because the sentences on screen use it. The tiny nodes of a large cluster have room only for letter and epoch.
    fn small_lines(&self) -> [String; 2] {
        const CROWD_EPOCH_FROM: f64 = 14.0;
        let radius = self.placement.radius;
        let letter = self.role_letter();
        if self.frame.is_crowd() && radius < Placement::NAMED {
            return match self.shown_epoch() {
                Some(epoch) if radius >= CROWD_EPOCH_FROM => [letter, epoch.to_string()],
                _ => [letter, String::new()],
            };
        }
        let name = self.server_name();
        // "A 2" beneath "A1" would read as another name.
        let letter = if name.starts_with(&letter) { "" } else { &letter };
        match self.shown_epoch() {
            Some(epoch) if radius >= Placement::READ => [name, format!("{letter} {epoch}")],
            _ => [name, String::new()],
        }
    }
}

/// Whether a server beside a grid of logs needs no title: a follower or, in a playground, a leader with its crown. A walkthrough
/// teaches the roles, so it names all. On a phone, this holds in every system.
pub(super) fn is_plain(frame: &Frame<'_>, node: &NodeView) -> bool {
    if frame.is_compact() {
        return !node.client && !is_down(node) && matches!(node.role.fill, Fill::Solid | Fill::Outline);
    }
    let goes_without_saying = node.role.letter == 'F' || (frame.subject == Subject::Grid && is_filled(node));
    frame.majorities.is_some() && frame.table().is_none() && !node.client && goes_without_saying && !is_down(node)
}

/// The capsules of a server beside a grid: its epoch on the lower edge, large while it campaigns, and on the upper edge a role that
/// has no room inside. Among a few small servers, only a leader has one, with its role.
pub(super) fn capsules(frame: &Frame<'_>, node: &NodeView, placement: Placement) -> Vec<Shape> {
    const FEW_SMALL: u16 = 5;
    if frame.is_compact() {
        return only_capsule(frame, node, placement).map_or_else(Vec::new, Vec::from);
    }
    let Placement { center, radius } = placement;
    let mut shapes = Vec::new();
    if radius < Placement::READ {
        let is_leader = node.role.fill == Fill::Solid && !is_down(node);
        let has_room = center.y + radius + OVERLAP + Text::LEAST <= frame.panel(node.id).area.bottom();
        if is_leader && has_room && radius >= Placement::LETTERED && frame.cluster().servers <= FEW_SMALL {
            let role = capital(title(frame, node).to_owned());
            let margin = Text::width_of(&role, Text::LEAST * Text::BOLD) / 2.0 + 8.0;
            let x = center.x.min(frame.options.width - margin).max(margin);
            shapes.extend(capsule(center.by(x - center.x, radius + OVERLAP), role, Text::LEAST, hue(node)));
        }
        return shapes;
    }
    // A walkthrough introduces epochs with the first election.
    let is_premature = frame.table().is_some() && node.epoch == Some(0);
    if !is_premature && let Some(epoch) = words::node_epoch(frame.lang(), frame.names.system, node) {
        let is_rising = node.role.fill == Fill::Half && !is_down(node) && frame.table().is_none();
        let size = if is_rising { placement.rising_epoch_size() } else { (radius * 0.33).floor().max(Text::LEAST) };
        let size =
            size.min((placement.with_capsules().width - 8.0) / Text::width_of(&epoch, Text::BOLD)).floor().max(Text::LEAST);
        let hue = if is_down(node) { Role::Line } else { hue(node) };
        shapes.extend(capsule(center.by(0.0, radius - OVERLAP + size / 2.0), epoch, size, hue));
    }
    if has_role_on_top(frame, node, placement) {
        let role = words::name(frame.lang(), &format!("{}.short", node.role.key), title(frame, node));
        shapes.extend(capsule(center.by(0.0, -radius), capital(role.to_owned()), Text::LEAST, hue(node)));
    }
    shapes
}

/// The one label of a server on a phone: a leader's epoch.
fn only_capsule(frame: &Frame<'_>, node: &NodeView, Placement { center, radius }: Placement) -> Option<[Shape; 2]> {
    if !wears_epoch(frame, node) || radius < Placement::READ {
        return None;
    }
    let epoch = words::node_epoch(frame.lang(), frame.names.system, node)?;
    Some(capsule(center.by(0.0, radius - OVERLAP + Text::LEAST / 2.0), epoch, Text::LEAST, hue(node)))
}

/// Whether a server beside a grid has its role in a capsule on its upper edge.
pub(super) fn has_role_on_top(frame: &Frame<'_>, node: &NodeView, placement: Placement) -> bool {
    frame.has_grid()
        && !frame.is_compact()
        && !node.client
        && !is_plain(frame, node)
        && !is_down(node)
        && !has_title(frame, node, placement)
}

/// A node's own name, if that is too long to be written on it.
pub(super) fn long_name(frame: &Frame<'_>, node: &NodeView, placement: Placement) -> Option<String> {
    frame.names.nodes.given(node.id)?;
    let name = short_name(frame, node, placement);
    // A name such as R1 goes wherever S1 would.
    let fits = name.chars().count() <= 2 || name_size(&name, node, placement).is_some();
    if fits { None } else { Some(frame.short_name(node.id)) }
}

/// A node's name. A program's server that has no room for `n17` shows `17`.
fn short_name(frame: &Frame<'_>, node: &NodeView, placement: Placement) -> String {
    let name = frame.name(node.id);
    let needs_shortening = frame.program.is_some() && name.len() > 2 && name_size(&name, node, placement).is_none();
    if needs_shortening && let Some(number) = name.strip_prefix('n') {
        return number.to_owned();
    }
    name
}

/// The font size at which a name fits on a node, if it is legible.
fn name_size(name: &str, node: &NodeView, placement: Placement) -> Option<f64> {
    let (size_max, room) = match placement.radius {
        _ if node.client => (Text::LEAST, 2.0 * placement.client_half_width() + 6.0),
        radius if radius >= Placement::TITLED => ((radius * 0.46).round().max(15.0), 1.65 * radius),
        radius => (12.0, 2.0 * radius - 2.0),
    };
    let size = (room / Text::width_of(name, Text::BOLD)).floor().min(size_max);
    if size >= Text::LEAST { Some(size) } else { None }
}

/// A node's role or, because a node that is down has none, its status.
pub(super) fn title(frame: &Frame<'_>, node: &NodeView) -> &'static str {
    let lang = frame.options.lang;
    if is_down(node) { words::status(lang, node.status) } else { words::word(lang, node.role.key) }
}

/// Whether the title is written on the node.
pub(super) fn has_title(frame: &Frame<'_>, node: &NodeView, placement: Placement) -> bool {
    !node.client && placement.radius >= Placement::TITLED && fitted_title(frame, node, placement).is_some()
}

/// Fits a node's role or status into its circle: in a large font, in a small one, on two lines, or abbreviated. `None` if it is
/// still too long. The title has no lines for a node without a role, or for a follower in a picture of logs.
fn fitted_title(frame: &Frame<'_>, node: &NodeView, placement: Placement) -> Option<Title> {
    const FONT_IN_RADII: f64 = 0.27;
    const TWO_LINES_FROM: f64 = 36.0;
    let has_no_role = frame.program.is_some() && node.role.letter == ' ' && !is_down(node);
    if is_plain(frame, node) || has_no_role {
        return Some(Title::small(Vec::new()));
    }
    let mut title = capital(title(frame, node).to_owned());
    let large = (placement.radius * FONT_IN_RADII).floor().max(Text::LEAST);
    if Text::width_of(&title, large) <= placement.radius * WIDTH_WITH_MARGIN {
        return Some(Title { lines: vec![title], size: large });
    }
    let fits = |line: &str, radii: f64| Text::width_of(line, Text::LEAST) <= placement.radius * radii;
    if fits(&title, WIDTH_INSIDE_NODE) {
        return Some(Title::small(vec![title]));
    }
    // The circle is narrower at the second line.
    if placement.radius >= TWO_LINES_FROM
        && let Some([first, second]) = two_lines(&title)
        && fits(first, WIDTH_INSIDE_NODE)
        && fits(second, WIDTH_WITH_MARGIN)
    {
        return Some(Title::small(vec![first.to_owned(), second.to_owned()]));
    }
    if !is_down(node)
        && let Some(short) = words::text(frame.lang(), &format!("{}.short", node.role.key))
    {
        title = capital(short.to_owned());
    }
    let widest = if is_filled(node) { WIDTH_INSIDE_NODE } else { WIDTH_ACROSS_OUTLINE };
    if fits(&title, widest) { Some(Title::small(vec![title])) } else { None }
}

/// A text of this font size with a rounded outline.
fn capsule(at: Point, text: String, size: f64, hue: Role) -> [Shape; 2] {
    const MARGIN: f64 = 6.0;
    let radius = size / 2.0 + 2.5;
    let text = Shape::text(at, text, size).bold();
    let area = Area::around(at, text.area().width / 2.0 + MARGIN, radius);
    [rounded(area, radius).filled(Role::Paper).outlined(hue, 1.0), text.filled(if hue == Role::Line { Role::Muted } else { hue })]
}

/// Whether a server on a phone has a capsule with its epoch. A leader has one, and so has a server that campaigns.
pub(super) fn wears_epoch(frame: &Frame<'_>, node: &NodeView) -> bool {
    is_filled(node) || (!node.client && !is_down(node) && !is_plain(frame, node))
}
