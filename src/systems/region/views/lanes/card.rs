//! The card beside the lanes: the first of the findings in [`Reader::card`] that the run has.

use super::Reader;
use crate::base::NodeId;
use crate::contract::keys;
use crate::drawing::figure::Figure;
use crate::drawing::frame::ViewFrame;
use crate::systems::region::checks::ledger::{Fate, Write};
use crate::systems::region::checks::outages::Recovery;
use crate::systems::region::core::config::Mode;
use crate::systems::store::core::ap::Content;
use crate::words::render;

impl<'a> Reader<'a> {
    pub(super) fn card(&self) -> Option<Figure> {
        if self.frame.config.has_steady_traffic {
            let read = self.stale_read().filter(|_| self.frame.checks.ledger.lost.is_empty());
            return read.or_else(|| Some(self.lost_writes()));
        }
        let key = self.key?;
        let damage = self.divergence(key).or_else(|| self.unsaved(key)).or_else(|| self.loss(key));
        damage.or_else(|| self.stale_read()).or_else(|| self.wait(key)).or_else(|| Some(self.value(key)))
    }

    /// The latest write to the view's key that lost a conflict, and the winner.
    pub(super) fn conflict(&self) -> Option<[&'a Write; 2]> {
        let lost = self.frame.latest_lost().find(|write| Some(write.key) == self.key)?;
        let (Fate::Discarded { winner } | Fate::Overwritten { winner }) = lost.fate else { return None };
        Some([lost, self.frame.checks.ledger.get(winner)]).filter(|_| !self.frame.config.has_steady_traffic)
    }

    fn lost_writes(&self) -> Figure {
        let (frame, ledger) = (self.frame, &self.frame.checks.ledger);
        let finding = match (ledger.stranded_span(frame.now_us), frame.checks.latencies.median_us()) {
            (Some(rpo), _) if rpo.writes.waiting == ledger.lost.len() as u64 => frame.lasting("card.rpo", rpo.writes.us),
            _ if !ledger.lost.is_empty() => frame.numbered("card.of", ledger.acknowledged),
            _ if frame.checks.outages.current().is_some_and(|outage| outage.recovery == Recovery::Pending) => String::new(),
            (_, median_us) => median_us.map_or_else(String::new, |us| frame.lasting("card.latency", us)),
        };
        let (title, value) = (frame.word("card.lost"), render::count(frame.lang(), ledger.lost.len() as u64));
        Figure { title, value, finding, is_violated: !ledger.lost.is_empty(), ..Figure::default() }
    }

    fn about_user(&self, key: &str, user: NodeId) -> String {
        render::capital(self.frame.say(key, &[("user", &self.frame.name(user))]))
    }

    /// The distinct values of a key in some regions.
    fn values(&self, key: u32, regions: impl Iterator<Item = u8>) -> String {
        let mut texts: Vec<String> = Vec::new();
        for region in regions {
            let text = self.frame.copy_text(key, &self.frame.checks.saved(region).get(&key).cloned().unwrap_or_default());
            texts.extend((!texts.contains(&text)).then_some(text));
        }
        if texts.len() > 2 { self.frame.numbered("card.values", texts.len() as u64) } else { texts.join(" | ") }
    }

    /// The key's value in the regions of the writes that last, with the verdict.
    fn value(&self, key: u32) -> Figure {
        let frame = self.frame;
        let has_current = |region: &u8| self.writes().any(|write| write.region == *region && write.fate == Fate::Current);
        let mut regions: Vec<u8> = frame.config.regions().iter().filter(has_current).collect();
        regions.extend(regions.is_empty().then(|| frame.writer().unwrap_or(0)));
        let (finding, is_violated) = self.verdict(key);
        let title = if keys::is_seat(key) {
            render::capital(frame.key_name(key))
        } else {
            frame.say("card.value", &[("key", &keys::name(key))])
        };
        Figure { title, value: self.values(key, regions.into_iter()), finding, is_violated, ..Figure::default() }
    }

    /// The number of users who hold a confirmed booking of a seat, or else the number of lost writes; and whether that is harm.
    fn verdict(&self, key: u32) -> (String, bool) {
        let is_free = |write: &&Write| write.version.content == Content::Deleted;
        let bookings = self.writes().take_while(|write| !is_free(write));
        let sold =
            bookings.filter(|write| keys::is_seat(key) && write.acknowledged.is_some() && write.fate != Fate::Superseded).count();
        match (sold, self.frame.checks.ledger.lost.len()) {
            (2, _) => (self.frame.word("card.sold-twice"), true),
            (3.., _) => (self.frame.numbered("card.sold", sold as u64), true),
            (_, lost @ 1..) => (self.frame.numbered("card.some-lost", lost as u64), self.is_loss_current()),
            (1, _) => (self.frame.word("card.sold-once"), false),
            _ => (self.frame.word("card.none-lost"), false),
        }
    }

    /// A playground has no end, so a loss marks its card only while it is in view.
    fn is_loss_current(&self) -> bool {
        !self.frame.world.plan().is_playground()
            || self.frame.latest_lost().next().is_some_and(|write| write.fate_us >= self.span_us.0)
    }

    /// Copies that differ although they reflect the same writes, or will get no more. Only a broken rule causes them.
    fn divergence(&self, key: u32) -> Option<Figure> {
        let frame = self.frame;
        let is_drained = frame.mode() == Mode::MultiActive && frame.checks.ledger.longest_lag(frame.now_us).is_none();
        let copies = || frame.config.regions().iter().filter_map(|region| frame.checks.saved(region).get(&key));
        let differs = copies().any(|a| copies().any(|b| (is_drained || a.seen == b.seen) && a.versions != b.versions));
        let has_wrong_cache = frame.config.regions().iter().any(|region| frame.wrong_cache(region, key).is_some());
        let finding = [(differs, "card.differ"), (has_wrong_cache, "card.cache")].into_iter().find(|(applies, _)| *applies)?.1;
        let (value, finding) = (self.values(key, frame.config.regions().iter()), frame.word(finding));
        (frame.run.fallen() > 0).then(|| Figure { value, finding, is_violated: true, ..self.value(key) })
    }

    /// A write that was acknowledged while it was on no disk. Only a broken rule causes one, and the ledger does not count it.
    fn unsaved(&self, key: u32) -> Option<Figure> {
        let mut acknowledged = self.requests.iter().filter(|request| request.key() == key && request.is_acknowledged());
        let applies =
            self.frame.run.fallen() > 0 && acknowledged.any(|it| it.write.is_none_or(|write| write.acknowledged.is_none()));
        applies.then(|| Figure { finding: self.frame.word("card.unsaved"), is_violated: true, ..self.value(key) })
    }

    /// The key's latest lost write, unless the key has been written again since.
    fn loss(&self, key: u32) -> Option<Figure> {
        let lost = self.frame.latest_lost().find(|write| write.key == key)?;
        self.writes().all(|write| write.written_us <= lost.fate_us).then_some(())?;
        let mut card = Figure { struck: self.frame.short_value(key, &lost.version), ..self.value(key) };
        if self.writes().filter(|write| write.acknowledged.is_some()).count() < 2 || !keys::is_seat(key) {
            let is_later = self.conflict().is_some_and(|[lost, winner]| lost.written_us > winner.written_us);
            card.finding = self.about_user(if is_later { "card.later-lost" } else { "card.write-lost" }, lost.version.op.client);
        }
        Some(card)
    }

    /// The latest request, if it is a stale read: the age of its value.
    fn stale_read(&self) -> Option<Figure> {
        let (frame, read) = (self.frame, self.requests.last().filter(|request| request.is_stale)?);
        let (key, object, ledger) = (read.key(), read.object?, &frame.checks.ledger);
        let written_us =
            object.versions.iter().filter_map(|it| ledger.find(key, it.dot)).map(|it| ledger.get(it).written_us).max();
        let (value, finding) = match written_us.filter(|_| frame.config.has_steady_traffic) {
            Some(at_us) => (frame.lasting("card.old", read.end_us? - at_us), "card.none-lost"),
            None => (frame.copy_text(key, object), "card.stale"),
        };
        Some(Figure { title: self.about_user("card.read", read.user), value, finding: frame.word(finding), ..Figure::default() })
    }

    /// The latency of the latest acknowledged write, if that is visible and had to wait for another region.
    fn wait(&self, key: u32) -> Option<Figure> {
        let request = self.requests.iter().rfind(|request| request.key() == key && request.is_acknowledged())?;
        request.end_us.filter(|end_us| *end_us >= self.span_us.0)?;
        let has_waited = self.frame.mode() == Mode::Strong || request.write?.region != request.region;
        let title = self.about_user(if keys::is_seat(key) { "card.booking" } else { "card.write" }, request.user);
        has_waited.then(|| Figure { title, value: self.frame.duration(request.wait_us()), ..self.value(key) })
    }
}
