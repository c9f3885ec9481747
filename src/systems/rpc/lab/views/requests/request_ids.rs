//! The request id on each attempt, and the latest one that the server remembers.

use super::Source;
use super::calls::{Arrow, Call, Episode};
use super::diagram::{Layout, write_remark};
use super::stage::Stage;
use crate::core::message::{Ask, CallId, Key};
use crate::core::role::Role;
use netsplit_drawing::chip::{Chip, Fill};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::scene::Anchor;
use netsplit_sim::kernel::Process;

/// The least and greatest height of an id's chip, pixels.
const CHIP_HEIGHT: (f64, f64) = (16.0, 26.0);

/// Adds the ids to an episode. A chain of tiers gets none, because its picture is about the number of attempts.
pub(super) fn read(source: Source<'_>, episode: &mut Episode) {
    if source.run.cluster().servers > 1 {
        return;
    }
    for arrow in episode.arrows.iter_mut().filter(|arrow| arrow.content.is_attempt()) {
        arrow.request_id = id_of(source, &episode.calls[arrow.origin.call], arrow.origin.attempt);
    }
    episode.remembered = remembered(source, episode);
}

/// The id of an attempt at a charge.
fn id_of(source: Source<'_>, call: &Call, attempt: u64) -> Option<Key> {
    let own = (call.n - 1) as u32;
    let seq = call.request.key_of.map_or(own, |reused| reused.min(own));
    let is_charge = matches!(call.request.ask, Ask::Charge { .. } | Ask::Faulty { .. });
    source.world.deployment().config().rules.key(CallId { client: call.client, seq }, attempt as u32, is_charge)
}

fn remembered(source: Source<'_>, episode: &Episode) -> Option<(u64, Key)> {
    let worker = source.world.deployment().config().worker();
    let Role::Server(server) = source.world.core(worker) else { return None };
    let charge = episode.charges.last()?;
    let origin = charge.origin?;
    let id = id_of(source, &episode.calls[origin.call], origin.attempt)?;
    let is_running = matches!(source.world.process(worker), Process::Running);
    if is_running && server.dedup().get(&id).is_some() { Some((charge.at_us, id)) } else { None }
}

/// `2`, or `2.1` if a broken rule gives each attempt an id of its own.
fn number(id: Key) -> String {
    let call = u64::from(id.call.seq) + 1;
    if id.attempt == 0 { call.to_string() } else { format!("{call}.{}", id.attempt) }
}

/// Draws an attempt's id as a chip near the start of its arrow, once the arrow is long enough.
pub(super) fn draw_chip(stage: &mut Stage<'_>, layout: &Layout, arrow: &Arrow, from: Point, to: Point) {
    let Some(id) = arrow.request_id else { return };
    let height = (layout.hops[0].height / 5.0).floor().clamp(CHIP_HEIGHT.0, CHIP_HEIGHT.1);
    let descent = to.y - from.y;
    if descent < 1.5 * height {
        return;
    }
    let at = from.towards(to, 0.85 * height / descent);
    let chip = Chip::new(stage.say("id", &[("id", &number(id))]), Fill::Hollow(layout.hue(arrow.origin)), height);
    // A young arrow is close to the cursor's line, which no chip may cover.
    let past_cursor = Point::new(layout.axis.x(stage.circumstances.now_us as f64) + 4.0, at.y);
    let aside = if past_cursor.x - at.x < chip.width() { (past_cursor, Anchor::Start) } else { (at, Anchor::End) };
    if let Some(area) = chip.place(&mut stage.sheet, &[(at, Anchor::Middle), aside]) {
        stage.sheet.describe(area, || format!("request-id:{}:{}", arrow.origin.call + 1, arrow.flight.id), || chip.text);
    }
}

/// Says below the server's latest charge that it remembers the id. Other remarks have explained a repeated call already.
pub(super) fn draw_remembered(stage: &mut Stage<'_>, layout: &Layout, episode: &Episode) {
    let Some((at_us, id)) = episode.remembered else { return };
    if !episode.remarks.is_empty() || episode.repeated_charges().next().is_some() {
        return;
    }
    let text = stage.say("remark.remembers", &[("id", &number(id))]);
    let worker = stage.worker();
    if let Some(area) = write_remark(stage, layout, worker, at_us, &text) {
        stage.sheet.describe(area, || "remembered-id".to_owned(), || text);
    }
}
