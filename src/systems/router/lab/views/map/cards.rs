//! Labels next to nodes: a card or a label per region, the names of users, and details on hover. The subject chooses its place first.

use super::Frame;
use super::card_texts::{FEW_REGIONS, pointed_card, region_card, region_labels, users_card};
use super::links::LinkName;
use super::streams::Stream;
use crate::traffic::{RegionTraffic, UsersTraffic, place_name};
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::card::Card;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::scene::{Anchor, Role, Shape, Text};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use std::cmp::Reverse;

/// The most groups of users that are all named on a stage that is not large.
const NAMED_USERS_MAX: usize = 8;
const NAMED_USERS_MAX_IF_NARROW: usize = 4;
/// The most routes whose users are named before the regions get their cards. More could leave no place for the subject's card.
const EARLY_NAMES_MAX: usize = 2;
/// The most routes that are kept free of labels. More would leave no place for the names of the users between them.
const FREE_ROUTES_MAX: usize = 6;

// Sizes, in pixels.
const USUAL_GAP: f64 = 14.0;
/// If more groups of users than these all lack an address, only the headline says so.
const UNRESOLVED_CARDS_MAX: usize = 4;
const TIGHT_GAP: f64 = 6.0;
/// The distances from its node that a card tries, in this order.
const GAPS: [f64; 6] = [USUAL_GAP, TIGHT_GAP, 24.0, 36.0, 50.0, 70.0];
/// The distances that the name of users tries, and that of a region.
const NAME_GAPS: [f64; 3] = [3.0, 7.0, 11.0];
const REGION_GAPS: [f64; 5] = [4.0, 8.0, 12.0, 18.0, 24.0];
/// The room that stays free around a card or a route.
const MARGIN: f64 = 3.0;
/// The room that a link's name leaves for the cross on its line.
const CROSS_RADIUS: f64 = 7.0;
const LARGE_CARD_FONT: f64 = 14.0;
const LARGE_NAME_FONT: f64 = 13.0;
/// The subject's font is this much larger than that of other regions.
const SUBJECT_FONT_STEP: f64 = 2.0;

/// The line from a node to its card.
type Connector = (Point, Point);

/// Draws the map's cards and names for which there is room, the most important first, and the lines from cards to their nodes.
/// `routes` are the emphasized streams. If they are few, only the card of a node that is pointed at may cover them. The lines are inserted
/// among the shapes at the index `beneath_cards`.
pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, routes: &[Stream], link_names: Vec<LinkName>, beneath_cards: usize) {
    let traffic = frame.input.traffic;
    let mut connectors = Vec::new();
    // A region's card names its place.
    let mut named_places: Vec<u8> = traffic.regions.iter().map(|region| region.place).collect();

    draw_pointed_cards(sheet, frame, &mut connectors);
    if routes.len() <= FREE_ROUTES_MAX {
        for point in routes.iter().flat_map(|stream| stream.way.points()) {
            sheet.reserve(Area::around(point, MARGIN, MARGIN));
        }
    }
    if frame.stage.is_close_up {
        add_landmarks(sheet, frame);
    }
    // A few names may take their places before the cards. More could leave no room for the most important card.
    if routes.len() <= EARLY_NAMES_MAX {
        name_users_on_routes(sheet, frame, routes, &mut named_places);
    }
    for region in regions_by_importance(frame) {
        if needs_card(frame, region) {
            connectors.extend(draw_region_card(sheet, frame, region));
        } else {
            write_first_near(
                sheet,
                &region_labels(frame, region, region_font(frame)),
                frame.spots[region.node.index()],
                &REGION_GAPS,
            );
        }
    }
    for name in link_names {
        let label = Label::new(name.text, Text::LEAST, Role::Ink).bold();
        write_first_near(sheet, &[label], Placement { center: name.near, radius: CROSS_RADIUS }, &NAME_GAPS);
    }
    draw_unresolved_cards(sheet, frame, &mut connectors);

    if !frame.stage.is_close_up {
        add_landmarks(sheet, frame);
    }
    name_users_on_routes(sheet, frame, routes, &mut named_places);
    name_other_users(sheet, frame, &mut named_places);
    sheet.scene().shapes.insert(beneath_cards, Shape::hatch(connectors).outlined(Role::Ink, 1.0));
}

/// Keeps later labels away from users, because a name that stands nearer to them than to its own node would be misread.
fn add_landmarks(sheet: &mut Sheet, frame: &Frame<'_>) {
    sheet.room.landmarks.extend(frame.input.traffic.users.iter().map(|users| frame.spots[users.node.index()].center));
}

/// Draws the card of each visible node that is pointed at, if need be over other nodes.
fn draw_pointed_cards(sheet: &mut Sheet, frame: &Frame<'_>, connectors: &mut Vec<Connector>) {
    for node in (0..frame.spots.len() as u16).map(NodeId) {
        if !frame.points_at(Selectable::Node(node)) {
            continue;
        }
        // A node without a place on the map is not moved by the camera, and so is always visible.
        if !frame.input.is_on_map(node) || frame.sees(node) {
            let card = pointed_card(frame, node);
            let spot = frame.spots[node.index()];
            let area = sheet.room.near(spot, card.size(), &GAPS).unwrap_or_else(|| forced_area(frame, &card, spot));
            connectors.push(attach(sheet, &card, area, spot));
        }
    }
}

/// The area of a card that finds no free one: below its node, but moved into the part of the map above the headline.
fn forced_area(frame: &Frame<'_>, card: &Card, spot: Placement) -> Area {
    let (width, height) = card.size();
    let (above_headline, _) = frame.stage.area.split_top(frame.stage.corner.top);
    let limits = above_headline.inset(MARGIN);
    let below = Area { left: spot.center.x, top: spot.center.y + USUAL_GAP, width, height: height.min(limits.height) };
    let shift = limits.pull(below);
    Area { left: below.left + shift.x, top: below.top + shift.y, ..below }
}

/// Whether a node is in view, and has not already got a card by being pointed at.
fn lacks_card(frame: &Frame<'_>, node: NodeId) -> bool {
    frame.sees(node) && !frame.points_at(Selectable::Node(node))
}

/// Whether there is more to say about a region than its load.
fn needs_card(frame: &Frame<'_>, region: &RegionTraffic) -> bool {
    let is_compared = frame.headline.routes.iter().any(|route| route.region == region.node);
    frame.is_subject(region) || frame.is_troubled(region) || is_compared || region.expected_ppm.is_some()
}

fn region_font(frame: &Frame<'_>) -> f64 {
    if frame.stage.is_large() { LARGE_CARD_FONT } else { Text::LEAST }
}

/// The visible regions that still need a card, in the order in which they may claim room: the one that the headline is about,
/// then those in trouble, then the busiest.
fn regions_by_importance<'a>(frame: &Frame<'a>) -> Vec<&'a RegionTraffic> {
    let mut regions: Vec<_> = frame.input.traffic.regions.iter().filter(|region| lacks_card(frame, region.node)).collect();
    sorted::sort_by_key(&mut regions, |region| {
        (!frame.is_subject(region), !frame.is_troubled(region), Reverse(region.rate.requests), region.node)
    });
    regions
}

/// Draws a card for users without an address, because they have no stream that could show their errors.
fn draw_unresolved_cards(sheet: &mut Sheet, frame: &Frame<'_>, connectors: &mut Vec<Connector>) {
    // There is no room for the cards of all users, and some of them would make the others look unaffected.
    let all = &frame.input.traffic.users;
    if all.len() > UNRESOLVED_CARDS_MAX && all.iter().all(|users| users.unresolved > 0) {
        return;
    }
    for users in all {
        if users.unresolved == 0 || !lacks_card(frame, users.node) {
            continue;
        }
        let card = users_card(frame, users);
        let spot = frame.spots[users.node.index()];
        if let Some(area) = sheet.room.near(spot, card.size(), &[USUAL_GAP, TIGHT_GAP]) {
            connectors.push(attach(sheet, &card, area, spot));
        }
    }
}

/// Draws a card, and keeps other labels off it and off the line to its node. Returns that line.
fn attach(sheet: &mut Sheet, card: &Card, area: Area, Placement { center, radius }: Placement) -> Connector {
    card.draw(sheet, area, Anchor::Start);
    let end = area.nearest(center);
    sheet.reserve(area.inset(-MARGIN));
    sheet.reserve(Area::around(center, 1.0, 1.0).union(Area::around(end, 1.0, 1.0)));
    let start = center.along(center.direction(end), radius + 1.0);
    (start, end)
}

/// Draws the fullest form of a region's card that has a place nearer to this region than to any other. If none has, it draws the
/// briefest form that has a place at all. Returns the line from the region to its card; `None` if nothing fits.
fn draw_region_card(sheet: &mut Sheet, frame: &Frame<'_>, region: &RegionTraffic) -> Option<Connector> {
    let spot = frame.spots[region.node.index()];
    let may_stand_apart = frame.is_subject(region) || frame.input.traffic.regions.len() <= FEW_REGIONS;
    let gaps: &[f64] = if may_stand_apart { &GAPS } else { &[TIGHT_GAP] };

    let mut placed = None;
    for card in card_forms(frame, region) {
        let Some(area) = sheet.room.near(spot, card.size(), gaps) else { continue };
        placed = Some((card, area));
        if sheet.room.strangers(spot.center, area) == 0 {
            break;
        }
    }
    let (card, area) = placed?;
    Some(attach(sheet, &card, area, spot))
}

/// The forms of a region's card to try until one fits, from the fullest to the bare name. For the region that the headline is
/// about, the first form has a larger font unless the stage is narrow.
fn card_forms(frame: &Frame<'_>, region: &RegionTraffic) -> impl Iterator<Item = Card> + use<> {
    let font_size = region_font(frame);
    let is_enlarged = frame.is_subject(region) && !frame.stage.is_narrow();
    let fullest = region_card(frame, region, if is_enlarged { font_size + SUBJECT_FONT_STEP } else { font_size });
    let usual = region_card(frame, region, font_size);
    let name_only = Card::new(usual.fill, usual.title.clone());
    let value_below_name = Card { lines: vec![usual.value.clone()], ..name_only.clone() };
    let line_counts = (0..=usual.lines.len()).rev();
    let shortened = line_counts.map(move |count| Card { lines: usual.lines[..count].to_vec(), ..usual.clone() });
    [fullest].into_iter().chain(shortened).chain([value_below_name, name_only])
}

/// Names the places of the users on these routes, in bold. An outdated answer is written below the name.
fn name_users_on_routes(sheet: &mut Sheet, frame: &Frame<'_>, routes: &[Stream], named_places: &mut Vec<u8>) {
    for (index, users) in frame.input.traffic.users.iter().enumerate() {
        if !routes.iter().any(|stream| stream.users == users.node) {
            continue;
        }
        let role = if users.rate().errors > 0 { Role::Violated } else { Role::Ink };
        let name = place_label(frame, users, role).bold();
        let mut labels = Vec::new();
        if let Some(seconds) = frame.answers.outdated_for_s(index) {
            labels.push(name.clone().line(frame.input.numbered("cached", seconds), Text::LEAST, role));
        }
        labels.push(name);
        name_place(sheet, frame, users, &labels, named_places);
    }
}

/// Names the remaining places of users in gray, unless they are too many for the stage.
fn name_other_users(sheet: &mut Sheet, frame: &Frame<'_>, named_places: &mut Vec<u8>) {
    let groups = &frame.input.traffic.users;
    let most = if frame.stage.is_narrow() { NAMED_USERS_MAX_IF_NARROW } else { NAMED_USERS_MAX };
    if groups.len() > most && !frame.stage.is_large() {
        return;
    }
    for users in groups {
        name_place(sheet, frame, users, &[place_label(frame, users, Role::Muted)], named_places);
    }
}

fn place_label(frame: &Frame<'_>, users: &UsersTraffic, color: Role) -> Label {
    let font_size = if frame.stage.is_large() { LARGE_NAME_FONT } else { Text::LEAST };
    Label::new(place_name(frame.input.lang(), users.place), font_size, color)
}

/// Writes the label of a place beside visible users, if it has room. Each place is named only once.
fn name_place(sheet: &mut Sheet, frame: &Frame<'_>, users: &UsersTraffic, labels: &[Label], named_places: &mut Vec<u8>) {
    if !frame.sees(users.node) || named_places.contains(&users.place) {
        return;
    }
    let spot = frame.spots[users.node.index()];
    for label in labels {
        let Some(area) = sheet.room.near(spot, (label.width() + 1.0, label.height() + 1.0), &NAME_GAPS) else { continue };
        // A close-up leaves a name out rather than put it at another node.
        if !frame.stage.is_close_up || sheet.room.strangers(spot.center, area) == 0 {
            sheet.label(label, &[(area.middle(), Anchor::Middle)]);
            return named_places.push(users.place);
        }
    }
}

/// Writes the first label that has room, at the best free place around a spot.
fn write_first_near(sheet: &mut Sheet, labels: &[Label], spot: Placement, gaps: &[f64]) {
    for label in labels {
        if let Some(area) = sheet.room.near(spot, (label.width() + 1.0, label.height() + 1.0), gaps) {
            sheet.label(label, &[(area.middle(), Anchor::Middle)]);
            return;
        }
    }
}
