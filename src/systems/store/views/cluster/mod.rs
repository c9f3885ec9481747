//! The stores' cluster view: the replicas in a row with their values of one key, and below them each client's last request.
//!
//! A hue stands for a write. The shared cluster view draws the clusters that have no room here.

mod frame;
mod layout;
mod network;
mod nodes;
mod quorums;
mod requests;

use crate::base::sorted;
use crate::contract::inspect::ViolationEvidence;
use crate::contract::run::Run;
use crate::contract::system::CheckedWorld;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::layout::{LayoutKind, Naming};
use crate::drawing::scene::{Anchor, Scene};
use crate::drawing::sheet::Sheet;
use crate::systems::ViewInput;
use crate::systems::diagram::DiagramInput;
use crate::systems::registry::DrawCluster;
use crate::systems::store::Store;
use crate::systems::store::core::config::Mode;
use crate::systems::topology::{Topology, clients, servers};
use crate::words;
use frame::Frame;
use layout::Layout;
use quorums::Quorums;

/// The clients of the CP store gather their quorums themselves, so its replicas never talk to each other.
pub(crate) fn topology(run: &dyn Run) -> Option<Topology> {
    let mode = CheckedWorld::<Store>::of(run)?.world().deployment().config().mode;
    let replicas = servers(run.cluster());
    let clients = clients(run.cluster());
    let topology = Topology::default()
        .group("store.group.replicas", &replicas)
        .group(Topology::CLIENTS, &clients)
        .connect(&clients, &replicas);
    Some(if mode == Mode::Cp { topology } else { topology.connect(&replicas, &replicas) })
}

/// The view, if the run is a store's and its nodes fit into a row.
pub(crate) fn of(look: &ViewInput<'_>) -> Option<DrawCluster> {
    CheckedWorld::<Store>::of(look.run)?;
    if look.options.layout == LayoutKind::TwoSites || !Layout::fits(look) {
        return None;
    }
    Some(scene as DrawCluster)
}

fn scene(input: &DiagramInput<'_>) -> Scene {
    match Frame::new(&input.look, input.past.attention()) {
        Some(frame) => draw(&frame, input.evidence),
        None => Scene::new(input.look.options.width, input.look.options.height, ""),
    }
}

/// Draws the picture. The order matters, because each label avoids what is already on the sheet.
fn draw(frame: &Frame<'_>, evidence: Option<&ViolationEvidence>) -> Scene {
    let look = frame.look;
    let messages = look.run.messages();
    let layout = Layout::new(look);
    let quorums = Quorums::new(frame, &layout);

    let mut sheet = Sheet::new(look.options);
    network::draw_sides(&mut sheet, frame, &layout);
    quorums.draw_outlines(&mut sheet, frame, &layout);
    nodes::draw(&mut sheet, frame, &layout, evidence);
    let tally = draw_requests(&mut sheet, frame, &layout, &quorums);
    nodes::draw_remarks(&mut sheet, frame, &layout);
    let finding = quorums.draw_callout(&mut sheet, frame, &layout, tally);
    network::draw_faulty_links(&mut sheet, frame, &layout);
    network::draw_messages(&mut sheet, frame, &layout, &messages);
    if look.options.naming != Naming::Full {
        return sheet.finish(String::new());
    }
    sheet.finish(describe(frame, &layout, messages.len(), finding))
}

/// Draws each request's outcome and the replicas that replied to it. Arrows show those, unless an outline around them does, or
/// the tally, a table that compares a write quorum with a read quorum. Returns the tally's area, if it is drawn.
fn draw_requests(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, quorums: &Quorums<'_>) -> Option<Area> {
    for request in &frame.requests {
        requests::draw_outcome(sheet, frame, layout, request);
    }
    let without_outline = frame.requests.iter().filter(|request| !quorums.is_outlined(request));
    let (compared, mut others): (Vec<_>, Vec<_>) = without_outline.partition(|request| quorums.is_compared(request));
    // A request without a quorum comes last, so that its count keeps clear of all other arrows.
    sorted::sort_by_key(&mut others, |request| !request.has_quorum());
    for request in others {
        requests::draw_arrows(sheet, frame, layout, request);
    }
    let tally = quorums.draw_tally(sheet, frame, layout);
    if tally.is_none() {
        for request in compared {
            requests::draw_arrows(sheet, frame, layout, request);
        }
    }
    tally
}

/// The picture for screen readers: the cluster, its sides, the requests and the callout's finding.
fn describe(frame: &Frame<'_>, layout: &Layout, in_flight: usize, finding: Option<String>) -> String {
    let look = frame.look;
    let mut sentences = vec![words::cluster_label(frame.lang(), &frame.nodes, in_flight, look.now_us as u64, &look.names)];
    for group in &layout.groups {
        sentences.extend(network::sentence(frame, group));
    }
    for request in &frame.requests {
        sentences.push(requests::sentence(frame, request));
    }
    sentences.extend(finding);
    sentences.join(" ")
}

/// Writes a label at the first free place. It has no halo, which would show on a side's gray.
fn put(sheet: &mut Sheet, label: &Label, places: &[(Point, Anchor)]) -> Option<Area> {
    let &(at, anchor) = places.iter().find(|(at, anchor)| sheet.is_free(label.area(*at, *anchor)))?;
    sheet.write(label, at, anchor);
    Some(label.area(at, anchor))
}
