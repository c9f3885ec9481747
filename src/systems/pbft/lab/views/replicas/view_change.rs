//! A view change: each replica's report with its certificates, and below them what the NEW-VIEW makes of them.

use crate::byzantine::core::signature::Statement;
use crate::core::proofs::{NewView, ViewChange, newest_checkpoint};
use crate::core::replica::Replica;
use crate::views::frame::{Frame, hue_of, name_of};
use netsplit_base::NodeId;
use netsplit_drawing::chip::{Chip, Fill};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_drawing::text::wrap;
use netsplit_words as words;
use std::sync::Arc;

pub(super) struct Change<'a> {
    pub(super) view: u64,
    /// The reports in the NEW-VIEW, or else those that the next primary has received.
    reports: Vec<&'a ViewChange>,
    /// The NEW-VIEW that an honest replica has accepted.
    pub(super) start: Option<&'a NewView>,
}

impl<'a> Change<'a> {
    /// The change that honest replicas ask for, or else the last one, until the picture is past the first new number after it.
    pub(super) fn new(frame: &Frame<'a>, entered: u64, number: u64) -> Option<Change<'a>> {
        let asking = || frame.honest().filter(|replica| replica.view > entered);
        // A few replicas can ask in vain forever, while the others go on.
        let is_left_behind = asking().map(Replica::executed).max() < frame.honest().map(Replica::executed).max();
        let matters = asking().count() > usize::from(frame.config.group.tolerated) || !is_left_behind;
        if let Some(view) = asking().map(|replica| replica.view).min().filter(|_| matters) {
            let primary = frame.replica(frame.config.primary(view));
            let held =
                primary.into_iter().flat_map(|it| it.reports.iter().chain(it.new_view.iter().flat_map(|start| &start.reports)));
            return Some(Change { view, reports: held.map(Arc::as_ref).filter(|it| it.view() == view).collect(), start: None });
        }
        let start = frame.honest().filter_map(|replica| replica.new_view.as_deref()).find(|start| start.view() == entered)?;
        let last =
            start.proposals.last().map_or_else(|| newest_checkpoint(&start.reports).statement(), |it| it.statement()).number;
        (number <= last + 1).then(|| Change {
            view: entered,
            reports: start.reports.iter().map(Arc::as_ref).collect(),
            start: Some(start),
        })
    }

    fn title(&self, frame: &Frame<'_>) -> String {
        frame.about("change", frame.config.primary(self.view), None, self.view)
    }

    /// A replica's report, and whether the primary has it.
    pub(super) fn report(&self, frame: &Frame<'a>, node: NodeId) -> Option<(&'a ViewChange, bool)> {
        let is_wanted = |report: &&ViewChange| report.signature.signer() == node && report.view() == self.view;
        let own = frame.replica(node).filter(|_| self.start.is_none() && !frame.world.is_traitor(node));
        let sent = || own?.reports.iter().map(Arc::as_ref).find(is_wanted).map(|report| (report, false));
        self.reports.iter().copied().find(is_wanted).map(|report| (report, true)).or_else(sent)
    }

    pub(super) fn result(&self, frame: &Frame<'_>) -> String {
        let (node, quorum) = (frame.name(frame.config.primary(self.view)), frame.config.quorum());
        let key = match self.start {
            Some(start) if start.proposals.is_empty() => "change.empty",
            Some(_) => "change.proposes",
            None if self.reports.len() < quorum => "change.collects",
            None => "change.unaccepted",
        };
        frame.say(key, &[("node", &node), ("n", &self.reports.len().to_string()), ("all", &quorum.to_string())])
    }

    pub(super) fn proposals(&self) -> Vec<Statement> {
        self.start.iter().flat_map(|start| &start.proposals).map(|proposal| proposal.statement()).collect()
    }

    pub(super) fn sentences(&self, frame: &Frame<'_>) -> Vec<String> {
        let listed = |statements: Vec<Statement>| {
            let each = |it: &Statement| entry_text(frame, "change.chip.long", it);
            statements.iter().map(each).collect::<Vec<_>>().join(", ")
        };
        let reports = self.reports.iter().map(|report| {
            let content =
                if report.prepared.is_empty() { frame.word("change.no-certificate") } else { listed(certificates(report)) };
            format!("{}: {content}", frame.about("change.report", report.signature.signer(), None, 0))
        });
        let result = format!("{} {}", self.result(frame), listed(self.proposals())).trim_end().to_owned();
        [self.title(frame)].into_iter().chain(reports).chain([result]).collect()
    }

    pub(super) fn draw(&self, sheet: &mut Sheet, frame: &Frame<'a>, area: Area) {
        sheet.border(area, false);
        let is_large = area.height >= 190.0;
        let (size, line) =
            if is_large { (15.0, (area.height * 0.13).min(44.0)) } else { (12.0, (area.height * 0.25).clamp(16.0, 28.0)) };
        let inner = Area::around(area.middle(), area.width / 2.0 - if is_large { 16.0 } else { 7.0 }, area.height / 2.0 - 2.0);
        let (title, rest) = inner.split_top(line);
        let (reports, result) = rest.split_top(rest.height - line * if is_large { 1.3 } else { 1.1 });
        let start = |area: Area| Point::new(area.left, area.middle().y);
        sheet.write(&Label::new(self.title(frame), size, Role::Ink).bold().within(inner.width), start(title), Anchor::Start);
        if is_large && reports.width / f64::from(frame.config.group.replicas) >= 54.0 {
            self.draw_report_cards(sheet, frame, reports);
        } else if reports.height >= 16.0 {
            self.draw_reports(sheet, frame, reports);
        }
        let rule = Shape::line(Point::new(area.left, result.top), Point::new(area.right(), result.top));
        sheet.push(rule.outlined(Role::Line, 1.0).faded(0.4));
        let proposals = self.proposals();
        let words = |size| Label::new(self.result(frame), size, Role::Ink);
        // While reports are missing, their count is the decisive number.
        let words = if self.reports.len() < frame.config.quorum() {
            words((line * 0.7).floor().min(22.0)).bold()
        } else {
            words(size - 1.0)
        };
        let words = words.within(inner.width - if proposals.is_empty() { 0.0 } else { 60.0 });
        sheet.write(&words, start(result), Anchor::Start);
        draw_entries(sheet, frame, &proposals, result.split_left(words.width() + 8.0).1, Fill::Solid);
    }

    /// The keys of the long and the short words for a report without certificates, or for a missing one.
    fn remarks(&self, report: Option<(&ViewChange, bool)>) -> [&'static str; 2] {
        match report {
            Some((_, true)) => ["change.no-certificate", "change.none"],
            Some((_, false)) => ["change.sent", "change.sent.short"],
            None if self.start.is_some() => ["change.unused", "change.missing"],
            None => ["change.no-report", "change.missing"],
        }
    }

    /// Draws a card for each replica, with an arrow down to the result from each report that counts.
    fn draw_report_cards(&self, sheet: &mut Sheet, frame: &Frame<'a>, area: Area) {
        let step = area.width / f64::from(frame.config.group.replicas);
        for node in frame.config.group.ids() {
            let card = Area { left: area.left + step * f64::from(node.0), width: step - 6.0, height: area.height - 36.0, ..area };
            let (report, x) = (self.report(frame, node), card.middle().x);
            let has_arrived = report.is_some_and(|(_, has_arrived)| has_arrived);
            let (role, dash) = if has_arrived { (Role::Ink, Dash::Solid) } else { (Role::Muted, Dash::Dashed) };
            sheet.push(rounded(card, 8.0).stroked(Role::Line, 1.0, dash));
            let (name, content) = card.inset(3.0).split_top(28.0);
            sheet.write(&Label::new(frame.name(node), 16.0, role).bold(), name.middle(), Anchor::Middle);
            let held = report.map(|(report, _)| certificates(report)).unwrap_or_default();
            if held.is_empty() {
                let wrapped = |key| {
                    wrap(&frame.word(key), 12.0, content.width, 4)
                        .into_iter()
                        .fold(Label::new("", 12.0, role), |all, line| all.line(line, 12.0, role))
                };
                let label = fitting(self.remarks(report).map(wrapped), content.width, content.height);
                label.iter().for_each(|label| sheet.write(label, content.middle(), Anchor::Middle));
            } else {
                draw_certificates(sheet, frame, &held, content, if has_arrived { Fill::Solid } else { Fill::Hollow });
            }
            if has_arrived {
                let hue = held.last().map_or(Role::Muted, |it| hue_of(it.digest));
                sheet.arrow(Point::new(x, card.bottom()), Point::new(x, area.bottom() - 3.0), hue, 2.0, Head::Filled);
            }
        }
    }

    /// Draws a line for each replica, in as many columns as it takes.
    fn draw_reports(&self, sheet: &mut Sheet, frame: &Frame<'a>, area: Area) {
        let count = usize::from(frame.config.group.replicas);
        let columns = count.div_ceil(((area.height / 17.0) as usize).max(1));
        let rows = count.div_ceil(columns);
        let (width, height) = (area.width / columns as f64, (area.height / rows as f64).min(64.0));
        for node in frame.config.group.ids() {
            let (left, top) =
                (area.left + width * (node.index() / rows) as f64, area.top + height * (node.index() % rows) as f64);
            let (cell, report) = (Area { left, top, width: width - 4.0, height }, self.report(frame, node));
            let has_arrived = report.is_some_and(|(_, has_arrived)| has_arrived);
            let fill = if has_arrived { Fill::Solid } else { Fill::Hollow };
            if width < 76.0 {
                let last = report.map(|(report, _)| certificates(report).last().map_or(Role::Muted, |it| hue_of(it.digest)));
                sheet.span(
                    Area { width: width - 1.0, ..cell }.inset(1.0),
                    last.map_or(Fill::Dashed(Role::Line), fill),
                    &[&frame.name(node)],
                );
                continue;
            }
            let size = (height * 0.45).floor().clamp(12.0, 15.0);
            let name = Label::new(frame.name(node), size, if report.is_some() { Role::Ink } else { Role::Muted }).bold();
            sheet.write(&name, Point::new(left, cell.middle().y), Anchor::Start);
            let content = cell.split_left(size * if count > 10 { 2.6 } else { 2.1 }).1;
            if let Some((report, _)) = report.filter(|(report, _)| !report.prepared.is_empty()) {
                draw_entries(sheet, frame, &certificates(report), content, fill);
                continue;
            }
            let keys = self.remarks(report);
            let role = if has_arrived { Role::Ink } else { Role::Muted };
            if let Some(label) = fitting(keys.map(|key| Label::new(frame.word(key), size - 1.0, role)), content.width, height) {
                sheet.write(&label, Point::new(content.left, cell.middle().y), Anchor::Start);
            }
        }
    }
}

fn certificates(report: &ViewChange) -> Vec<Statement> {
    report.prepared.iter().map(|certified| certified.proposal.statement()).collect()
}

/// Draws the latest certificates below each other, with their views if there is room. An ellipsis replaces earlier ones.
fn draw_certificates(sheet: &mut Sheet, frame: &Frame<'_>, held: &[Statement], area: Area, fill: fn(Role) -> Fill) {
    if let ([entry], true) = (held, area.height >= 90.0 && area.width >= 76.0) {
        let muted = |text| Label::new(text, 12.0, Role::Muted);
        let chip = Area::around(area.middle().by(0.0, -8.0), 28.0, 16.0);
        let below = muted(frame.numbered("change.number", entry.number)).line(
            words::epoch(frame.options.lang, "pbft", entry.view),
            12.0,
            Role::Muted,
        );
        sheet.write(&muted(frame.word("change.certificate")), chip.middle().by(0.0, -28.0), Anchor::Middle);
        sheet.span(chip, fill(hue_of(entry.digest)), &[&name_of(entry.digest)]);
        return sheet.write(&below, chip.middle().by(0.0, 35.0), Anchor::Middle);
    }
    let step = (area.height / held.len() as f64).clamp(20.0, 58.0);
    let shown = if step * held.len() as f64 <= area.height + 0.5 { held.len() } else { ((area.height - 14.0) / step) as usize };
    let mut top = area.middle().y - step * shown as f64 / 2.0;
    if shown < held.len() {
        top += 7.0;
        sheet.write(&Label::new("…", 12.0, Role::Muted), Point::new(area.middle().x, top - 8.0), Anchor::Middle);
    }
    for entry in &held[held.len() - shown..] {
        let has_view = step >= 42.0;
        let chip =
            Area { left: area.left + 3.0, top, width: area.width - 6.0, height: if has_view { step - 24.0 } else { step - 3.0 } };
        let [long, short] = ["change.entry", "change.chip"].map(|key| entry_text(frame, key, entry));
        sheet.span(chip, fill(hue_of(entry.digest)), &[&long, &short, &name_of(entry.digest)]);
        if has_view {
            let view = Label::new(words::epoch(frame.options.lang, "pbft", entry.view), 12.0, Role::Muted).within(area.width);
            sheet.write(&view, Point::new(area.middle().x, chip.bottom() + 10.0), Anchor::Middle);
        }
        top += step;
    }
}

pub(super) fn entry_text(frame: &Frame<'_>, key: &str, entry: &Statement) -> String {
    frame.say(key, &[("n", &entry.number.to_string()), ("request", &name_of(entry.digest)), ("view", &entry.view.to_string())])
}

/// Draws a chip for each proposal, in the longest wording that fits. If none does, an ellipsis replaces the earliest ones.
fn draw_entries(sheet: &mut Sheet, frame: &Frame<'_>, entries: &[Statement], area: Area, fill: fn(Role) -> Fill) {
    let chip =
        |key, it: &Statement| Chip::new(entry_text(frame, key, it), fill(hue_of(it.digest)), (area.height * 0.88).min(24.0));
    let wording = |key| entries.iter().map(|entry| chip(key, entry)).collect::<Vec<_>>();
    let total = |chips: &[Chip]| chips.iter().map(|chip| chip.width() + 4.0).sum::<f64>() - 4.0;
    let long = (entries.len() <= 3).then(|| wording("change.chip.long")).filter(|chips| total(chips) <= area.width);
    let chips = long.unwrap_or_else(|| wording("change.chip"));
    let fits = |skipped: &usize| total(&chips[*skipped..]) + if *skipped > 0 { 16.0 } else { 0.0 } <= area.width;
    let Some(skipped) = (0..=chips.len()).find(fits) else { return };
    let mut at = Point::new(area.left, area.middle().y);
    if skipped > 0 {
        sheet.write(&Label::new("…", 12.0, Role::Muted), at, Anchor::Start);
        at.x += 16.0;
    }
    chips[skipped..].iter().for_each(|chip| at.x = chip.draw(sheet, at, Anchor::Start).right() + 4.0);
}
