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
    (look.options.layout != LayoutKind::TwoSites && Layout::fits(look)).then_some(scene as DrawCluster)
}

fn scene(input: &DiagramInput<'_>) -> Scene {
    match Frame::new(&input.look, input.past.attention()) {
        Some(frame) => draw(&frame, input.evidence),
        None => Scene::new(input.look.options.width, input.look.options.height, ""),
    }
}

fn draw(frame: &Frame<'_>, evidence: Option<&ViolationEvidence>) -> Scene {
    let (look, messages) = (frame.look, frame.look.run.messages());
    let (layout, mut sheet) = (Layout::new(look), Sheet::new(look.options));
    let quorums = Quorums::new(frame, &layout);
    network::draw_sides(&mut sheet, frame, &layout);
    quorums.draw_outlines(&mut sheet, frame, &layout);
    nodes::draw(&mut sheet, frame, &layout, evidence);
    frame.requests.iter().for_each(|request| requests::draw_outcome(&mut sheet, frame, &layout, request));
    let (compared, mut others): (Vec<_>, Vec<_>) =
        frame.requests.iter().filter(|request| !quorums.is_outlined(request)).partition(|request| quorums.is_compared(request));
    // The count of a request without a quorum keeps clear of all other arrows.
    sorted::sort_by_key(&mut others, |request| !request.has_quorum());
    others.into_iter().for_each(|request| requests::draw_arrows(&mut sheet, frame, &layout, request));
    let tally = quorums.draw_tally(&mut sheet, frame, &layout);
    compared
        .into_iter()
        .filter(|_| tally.is_none())
        .for_each(|request| requests::draw_arrows(&mut sheet, frame, &layout, request));
    nodes::draw_remarks(&mut sheet, frame, &layout);
    let finding = quorums.draw_callout(&mut sheet, frame, &layout, tally);
    network::draw_faulty_links(&mut sheet, frame, &layout);
    network::draw_messages(&mut sheet, frame, &layout, &messages);
    if look.options.naming != Naming::Full {
        return sheet.finish(String::new());
    }
    let mut sentences = vec![words::cluster_label(frame.lang(), &frame.nodes, messages.len(), look.now_us as u64, &look.names)];
    sentences.extend(layout.groups.iter().filter_map(|group| network::sentence(frame, group)));
    sentences.extend(frame.requests.iter().map(|request| requests::sentence(frame, request)).chain(finding));
    sheet.finish(sentences.join(" "))
}

/// Writes a label at the first free place. It has no halo, which would show on a side's gray.
fn put(sheet: &mut Sheet, label: &Label, places: &[(Point, Anchor)]) -> Option<Area> {
    let &(at, anchor) = places.iter().find(|(at, anchor)| sheet.is_free(label.area(*at, *anchor)))?;
    sheet.write(label, at, anchor);
    Some(label.area(at, anchor))
}
