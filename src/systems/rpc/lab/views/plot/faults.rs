//! Faults as hatched bands behind all panels.

use super::Plot;
use super::panel::Panel;
use crate::journal::load::{Fault, FaultKind};
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::sheet::Sheet;
use netsplit_words as words;

/// A fault in view.
pub(super) struct Band {
    area: Area,
    /// Its kind and duration: `Pause, 3 s`.
    title: String,
    /// What it does to the server; may be empty.
    about: String,
}

/// The key of a fault's name, to which `.about`, `.during` and `.after` are added.
fn key(kind: FaultKind) -> &'static str {
    match kind {
        FaultKind::Down => "plot.crash",
        FaultKind::Paused => "plot.pause",
        FaultKind::SlowMessages(_) | FaultKind::SlowWork(_) => "plot.slowdown",
    }
}

/// Draws the faults of the last tier and then all others.
pub(super) fn draw_bands(sheet: &mut Sheet, plot: &Plot<'_>) -> Vec<Band> {
    let chart = plot.chart;
    let whole = plot.columns.plot;
    let mut bands = Vec::new();
    for fault in &chart.faults {
        let span = chart.span_of(fault);
        let Some(area) = plot.axis.bar(span, whole.middle().y, whole.height) else { continue };
        sheet.fault_band(area, Some(span.1 as u64));
        bands.push(Band { area, title: title(plot, fault), about: about(plot, fault.kind) });
    }
    for &span in &chart.other_faults {
        let Some(area) = plot.axis.bar(span, whole.middle().y, whole.height) else { continue };
        sheet.fault_band(area, None);
        bands.push(Band { area, title: plot.text("plot.trouble", &[]), about: String::new() });
    }
    for (n, Band { area, title, about }) in bands.iter().enumerate() {
        let text = || if about.is_empty() { title.clone() } else { format!("{title}: {about}") };
        sheet.describe(*area, || format!("fault:{n}"), text);
    }
    bands
}

fn title(plot: &Plot<'_>, fault: &Fault) -> String {
    let (from_us, to_us) = plot.chart.span_of(fault);
    plot.text(key(fault.kind), &[("for", &words::duration(plot.lang, (to_us - from_us) as u64))])
}

fn about(plot: &Plot<'_>, kind: FaultKind) -> String {
    let server = ("server", &*plot.chart.server);
    match kind {
        FaultKind::Down | FaultKind::Paused => plot.text(&format!("{}.about", key(kind)), &[server]),
        FaultKind::SlowMessages(us) => plot.text("plot.slowdown.messages", &[server, ("each", &words::duration(plot.lang, us))]),
        FaultKind::SlowWork(factor) => plot.text("plot.slowdown.work", &[server, ("factor", &factor.to_string())]),
    }
}

/// Names each band at its top, the latest first, and never over an earlier band.
pub(super) fn name_bands(sheet: &mut Sheet, plot: &Plot<'_>, panel: &Panel, bands: &[Band]) {
    for Band { area, title, about } in bands.iter().rev() {
        let short = Label::new(title, plot.size(17.0), Role::Ink).bold();
        let about = if plot.columns.plot.width < 400.0 { "" } else { about };
        for label in [short.clone().line(about, plot.size(14.0), Role::Muted), short] {
            let at = |x: f64| Point::new(x, area.top + label.height() / 2.0 + 1.0);
            let mut places = vec![(at(area.left - 6.0), Anchor::End), (at(area.right() + 6.0), Anchor::Start)];
            places.insert(if label.width() < area.width { 0 } else { 2 }, (at(area.middle().x), Anchor::Middle));
            places.retain(|(at, anchor)| panel.is_clear(label.area(*at, *anchor)));
            places.retain(|(at, anchor)| {
                let place = label.area(*at, *anchor);
                let covers = |other: Area| other.right() <= area.left && place.left < other.right();
                !bands.iter().any(|band| covers(band.area))
            });
            if sheet.label(&label, &places).is_some() {
                break;
            }
        }
    }
}

/// The cursor's time relative to the latest fault of the last tier: `27 s after the pause`.
pub(super) fn since_latest(plot: &Plot<'_>) -> Option<String> {
    let fault = plot.chart.faults.iter().max_by_key(|fault| fault.to_us)?;
    let seconds = ((plot.chart.now_us - fault.to_us as f64) / 1e6).floor();
    let when = if seconds < 0.0 { "during" } else { "after" };
    Some(plot.text(&format!("{}.{when}", key(fault.kind)), &[("seconds", &(seconds as u64).to_string())]))
}
