//! The words around the rows: the tally, one callout, the captions below the writes, and notes at the ends of rows.

use super::Frame;
use super::facts::{has, text_of};
use super::layout::FOOT;
use crate::core::Mutant;
use crate::journal::entries::EntryRecord;
use crate::members;
use netsplit_base::NodeId;
use netsplit_drawing::callout::Callout;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::NARROW;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_node::Outcome;
use netsplit_words as words;

impl Frame<'_> {
    /// Returns the remarks as sentences for screen readers.
    pub(super) fn draw_remarks(&self, sheet: &mut Sheet) -> Vec<String> {
        let mut sentences = Vec::from_iter((0..self.facts.records.len()).filter_map(|n| self.draw_caption(sheet, n)));
        if let Some(tally) = &self.facts.tally {
            tally.draw(sheet, self.layout.tally);
            sentences.push(tally.text());
        }
        self.draw_progress(sheet);
        let voter = || self.facts.voter.clone().map(|(server, callout)| (self.row_end(server), callout));
        if let Some((subject, callout)) =
            self.replacement().or_else(|| self.unsaved_write()).or_else(voter).or_else(|| self.stalled_write())
        {
            self.draw_callout(sheet, &callout, subject);
            sentences.push(callout.text());
        }
        sentences.extend(self.draw_notes(sheet));
        sentences
    }

    fn draw_callout(&self, sheet: &mut Sheet, callout: &Callout, subject: Area) {
        // In low rows, a violation's reason would push aside the note about the leader.
        let is_brief = callout.is_violated && self.layout.pitch < 80.0 && self.layout.body.width < NARROW;
        let draw = if is_brief { Callout::draw_brief } else { Callout::draw };
        draw(callout, sheet, &[subject]);
    }

    /// The last box in a server's row.
    fn row_end(&self, server: NodeId) -> Area {
        let lacks = |n: &usize| {
            Some(*n) == self.facts.followed
                && self.facts.leads_without(self.facts.servers[server.index()], &self.facts.records[*n])
        };
        let shown = (0..self.facts.records.len()).filter(|n| self.facts.records[*n].holders.contains(server) || lacks(n));
        let start =
            Area::around(Point::new(self.layout.role_left() + self.layout.role, self.layout.row(server).middle().y), 1.0, 1.0);
        shown.map(|n| self.layout.entry(&self.facts, n, server)).fold(start, |a, b| if b.right() > a.right() { b } else { a })
    }

    /// A text with a count of servers, and a record's write and client.
    fn about(&self, key: &str, record: &EntryRecord, count: usize) -> String {
        let client = record.entry.command.asked().map(|(client, ..)| self.name(client)).unwrap_or_default();
        let [n, all] = [count, self.facts.servers.len()].map(|n| n.to_string());
        self.say(key, &[("write", &text_of(record).unwrap_or_default()), ("client", &client), ("n", &n), ("all", &all)])
    }

    fn is_acknowledged(&self, record: &EntryRecord) -> bool {
        matches!(self.facts.outcome(record), Some((_, Some(Outcome::Ok(_)))))
    }

    /// The callout for the latest write that another entry has replaced.
    fn replacement(&self) -> Option<(Area, Callout)> {
        let (n, record, server) = self.facts.records.iter().enumerate().rev().find_map(|(n, record)| {
            let server = self.facts.deleter(record).filter(|server| server.log().get(record.index).is_some())?;
            record.entry.command.writes().then_some((n, record, server))
        })?;
        let reason = match record.commit {
            Some(_) => "replaced.committed",
            None if record.holders.len() < self.majority() => "replaced.minority",
            None => "replaced.uncommitted",
        };
        let callout = Callout::new(self.word("replaced"), self.about(reason, record, record.holders.len()));
        Some((self.layout.cell(n, server.id()), Callout { is_violated: record.commit.is_some(), ..callout }))
    }

    /// The callout for a committed write that a server has confirmed early, and has only in memory or has lost.
    fn unsaved_write(&self) -> Option<(Area, Callout)> {
        if !self.facts.world.deployment().config.rules.has(Mutant::AckBeforeFsync) {
            return None;
        }
        let n = self.facts.followed?;
        let record = &self.facts.records[n];
        let server =
            self.facts.servers.iter().find(|it| record.holders.contains(it.id()) && it.persisted_index() < record.index)?;
        let is_held = has(server, record) && members::is_up(self.facts.world, server);
        let title = self.word(if is_held { "unsaved" } else { "unsaved.lost" });
        Some((self.layout.cell(n, server.id()), Callout::new(title, self.about("unsaved.reason", record, 0))))
    }

    /// The callout for the latest write whose copies are all on a side without a majority.
    fn stalled_write(&self) -> Option<(Area, Callout)> {
        let open = self.facts.records.iter().rev().filter(|record| record.commit.is_none() && record.entry.command.writes());
        open.filter(|_| self.input.options.draft.is_none()).find_map(|record| {
            let copies = self.facts.copies(record);
            let side = self.side_of(*copies.first()?)?;
            let size = self.size_of(side)?;
            (size < self.majority() && copies.iter().all(|server| self.side_of(*server) == Some(side))).then(|| {
                let waits = matches!(self.facts.outcome(record), Some((_, None)));
                let reason = self.about(if waits { "stalled.waiting" } else { "stalled.reason" }, record, size);
                (self.row_end(copies[0]), Callout::new(self.about("stalled", record, 0), reason))
            })
        })
    }

    /// Whether an entry is captioned below the rows.
    fn has_caption(&self, n: usize) -> bool {
        self.layout.is_alone(n) && self.facts.deleter(&self.facts.records[n]).is_none()
    }

    /// Writes below a write whether it is committed, and returns that as a sentence.
    fn draw_caption(&self, sheet: &mut Sheet, n: usize) -> Option<String> {
        let (record, slot) = (&self.facts.records[n], self.layout.slots[n]);
        (record.entry.command.writes() && self.has_caption(n)).then_some(())?;
        let count = self.facts.copies(record).len();
        let is_current = members::leader(self.facts.world).is_some_and(|leader| leader.term() == record.entry.term);
        let writes = self.facts.records.iter().filter(|record| record.entry.command.writes());
        let commits = Vec::from_iter(writes.filter_map(|record| Some((record.index, record.commit?.in_partition))));
        let keys = match (record.commit, &commits[..]) {
            (None, _) if is_current && count >= self.majority() => ["uncommitted", "unconfirmed"],
            (None, _) => ["uncommitted", "copies"],
            (_, &[(first, true), (_, false)]) if first == record.index => ["first", "in-partition"],
            (_, &[(_, true), (_, false)]) => ["second", "after-heal"],
            (_, [_, _, _, ..]) if self.facts.followed != Some(n) => return None,
            _ if self.is_acknowledged(record) => ["committed", "acknowledged"],
            _ => ["committed", "copies"],
        };

        let [title, detail] = keys.map(|key| [key.to_owned(), format!("{key}.short")].map(|key| self.about(&key, record, count)));
        let sentence = format!("{}: {}, {}.", text_of(record)?, title[0], detail[0]);
        let title = title.map(|text| match self.facts.followed == Some(n) {
            true => Label::new(text, 15.0, Role::epoch(record.entry.term)).bold(),
            false => Label::new(text, 15.0, Role::Ink),
        });
        let lines = [title, detail.map(|text| Label::new(text, 13.0, Role::Muted))];
        for (wordings, y) in lines.into_iter().zip([FOOT * 0.28, FOOT * 0.72]) {
            let label = Label::first_within(wordings, slot.width + 2.0);
            sheet.write(&label, Point::new(slot.middle().x, slot.bottom() + y), Anchor::Middle);
        }
        Some(sentence)
    }

    /// Writes the first wording that fits behind a server's row.
    fn note(&self, sheet: &mut Sheet, server: NodeId, indent: f64, wordings: &[Label]) -> Option<Area> {
        let end = self.row_end(server);
        let at = Point::new(end.right() + indent, end.middle().y);
        let labels = wordings.iter().map(|label| label.clone().flowed(self.layout.body.right() - at.x - 4.0));
        labels
            .filter(|label| label.height() <= end.height.max(18.0))
            .find_map(|label| sheet.label(&label, &[(at, Anchor::Start)]))
    }

    /// Says that the followed write is acknowledged, and that a later leader lacks it. Returns a sentence about that leader.
    fn draw_notes(&self, sheet: &mut Sheet) -> Option<String> {
        let (n, record) = self.facts.followed.map(|n| (n, &self.facts.records[n]))?;
        let (server, hue) = (record.commit?.server, Role::epoch(record.entry.term));
        let is_last = has(self.facts.servers[server.index()], record) && self.row_end(server).left == self.layout.slots[n].left;
        if is_last && self.is_acknowledged(record) && !self.has_caption(n) {
            let wordings = ["acknowledged", "acknowledged.short"].map(|key| Label::new(self.about(key, record, 0), 15.0, hue));
            self.note(sheet, server, 12.0, &wordings);
        }
        let leader = self.facts.servers.iter().find(|server| self.facts.leads_without(server, record))?.id();
        let text = self.about("lacks", record, 0);
        if let Some(area) = self.note(sheet, leader, 38.0, &[Label::new(&text, 15.0, Role::Violated).bold()]) {
            sheet.violation_sign(Point::new(area.left - 16.0, area.middle().y));
        }
        Some(format!("{text}."))
    }

    /// While a server is selected, writes the leader's match index and next index behind each follower's row.
    fn draw_progress(&self, sheet: &mut Sheet) {
        let is_asked = matches!(self.input.options.selected.as_deref().and_then(Selectable::parse), Some(Selectable::Node(_)));
        let [matched, next] = ["log.legend.match", "log.legend.next"].map(|key| words::word(self.lang(), key));
        for (server, it) in members::leader(self.facts.world).filter(|_| is_asked).into_iter().flat_map(|it| it.followers()) {
            let text = format!("{matched} {}, {next} {}", it.match_index, it.next_index);
            self.note(sheet, server, 12.0, &[Label::new(text, 13.0, Role::Muted)]);
        }
    }
}
