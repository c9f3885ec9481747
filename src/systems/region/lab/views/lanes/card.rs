//! The card beside the lanes: the first of the findings in [`Reader::card`] that the run has.

use super::Reader;
use crate::checks::ledger::{Fate, Write};
use crate::checks::outages::Recovery;
use crate::core::config::Mode;
use netsplit_base::NodeId;
use netsplit_contract::keys;
use netsplit_drawing::figure::Figure;
use netsplit_drawing::frame::ViewFrame;
use netsplit_router::core::config::Regions;
use netsplit_store::core::ap::Content;
use netsplit_words::render;

/// The most distinct values that a card lists. Of more, it gives the number.
const LISTED_VALUES_MAX: usize = 2;

impl<'a> Reader<'a> {
    /// The card that sums up the lanes with their gravest finding, or else with the followed key's value. Under steady traffic it
    /// counts the lost writes, or shows a stale read if none is lost. `None` if there is neither such traffic nor a key.
    pub(super) fn card(&self) -> Option<Figure> {
        if self.frame.config.has_steady_traffic {
            if self.frame.checks.ledger.lost.is_empty()
                && let Some(card) = self.stale_read_card()
            {
                return Some(card);
            }
            return Some(self.lost_writes_card());
        }
        let key = self.key?;
        let finding = self
            .divergence_card(key)
            .or_else(|| self.unsaved_card(key))
            .or_else(|| self.loss_card(key))
            .or_else(|| self.stale_read_card())
            .or_else(|| self.latency_card(key));
        Some(finding.unwrap_or_else(|| self.value_card(key)))
    }

    /// The latest write to the view's key that lost a conflict, and the winner. Steady traffic shows no single writes.
    pub(super) fn conflict(&self) -> Option<[&'a Write; 2]> {
        if self.frame.config.has_steady_traffic {
            return None;
        }
        let lost = self.frame.latest_lost().find(|write| Some(write.key) == self.key)?;
        let (Fate::Discarded { winner } | Fate::Overwritten { winner }) = lost.fate else { return None };
        Some([lost, self.frame.checks.ledger.get(winner)])
    }

    /// The card with the number of lost writes. It adds the RPO if one failure explains them all, or else the number of
    /// acknowledged writes. If none is lost and no user is still stalled, it adds the median latency.
    fn lost_writes_card(&self) -> Figure {
        let frame = self.frame;
        let ledger = &frame.checks.ledger;
        let lost = ledger.lost.len() as u64;
        let is_recovering = frame.checks.outages.current().is_some_and(|outage| outage.recovery == Recovery::Pending);
        let finding = if let Some(rpo) = ledger.stranded_span(frame.now_us)
            && rpo.writes.waiting == lost
        {
            frame.lasting("card.rpo", rpo.writes.us)
        } else if lost > 0 {
            frame.numbered("card.of", ledger.acknowledged)
        } else if !is_recovering && let Some(median_us) = frame.checks.latencies.median_us() {
            frame.lasting("card.latency", median_us)
        } else {
            String::new()
        };
        let value = render::count(frame.lang(), lost);
        Figure { title: frame.word("card.lost"), value, finding, is_violated: lost > 0, ..Figure::default() }
    }

    /// Fills a template that takes only a user, and capitalizes it.
    fn about_user(&self, key: &str, user: NodeId) -> String {
        render::capital(self.frame.say(key, &[("user", &self.frame.name(user))]))
    }

    /// The distinct values that some regions have saved for a key, or their number if they are too many.
    fn values_text(&self, key: u32, regions: Regions) -> String {
        let mut texts: Vec<String> = Vec::new();
        for region in regions.iter() {
            let copy = self.frame.checks.saved(region).get(&key).cloned().unwrap_or_default();
            let text = self.frame.copy_text(key, &copy);
            if !texts.contains(&text) {
                texts.push(text);
            }
        }
        if texts.len() > LISTED_VALUES_MAX {
            return self.frame.numbered("card.values", texts.len() as u64);
        }
        texts.join(" | ")
    }

    /// The card with a key's value, on which other cards build. Its finding is that a seat is sold more than once, else that
    /// writes are lost, else that all is well.
    fn value_card(&self, key: u32) -> Figure {
        let frame = self.frame;
        let title = if keys::is_seat(key) {
            render::capital(frame.key_name(key))
        } else {
            frame.say("card.value", &[("key", &keys::name(key))])
        };
        let sold = if keys::is_seat(key) { self.confirmed_bookings() } else { 0 };
        let lost = frame.checks.ledger.lost.len() as u64;
        let finding = match sold {
            3.. => frame.numbered("card.sold", sold),
            2 => frame.word("card.sold-twice"),
            0 | 1 if lost > 0 => frame.numbered("card.some-lost", lost),
            1 => frame.word("card.sold-once"),
            0 => frame.word("card.none-lost"),
        };
        let is_violated = sold > 1 || self.has_current_loss();
        Figure { title, value: self.values_text(key, self.authoritative_regions()), finding, is_violated, ..Figure::default() }
    }

    /// The regions whose copies give the key's value: those that took its current writes, or else the writer or the first region.
    fn authoritative_regions(&self) -> Regions {
        let took_current_write = |region| self.writes().any(|write| write.region == region && write.fate == Fate::Current);
        let regions = self.frame.config.regions().filter(took_current_write);
        if regions.is_empty() { Regions::only(self.frame.writer().unwrap_or(0)) } else { regions }
    }

    /// The number of users who hold a confirmed booking of the view's seat, since it was last freed.
    fn confirmed_bookings(&self) -> u64 {
        let since_freed = self.writes().take_while(|write| write.version.content != Content::Deleted);
        since_freed.filter(|write| write.acknowledged.is_some() && write.fate != Fate::Superseded).count() as u64
    }

    /// Whether a lost write marks the card. A playground has no end, so there it does only while it is in view.
    fn has_current_loss(&self) -> bool {
        let Some(lost) = self.frame.latest_lost().next() else { return false };
        !self.frame.world.plan().is_playground() || lost.fate_us >= self.span_us.0
    }

    /// The card for a key whose copies have diverged, or whose cache differs from its database. `None` unless a property is
    /// violated, because a correct run can have such differences for a while.
    fn divergence_card(&self, key: u32) -> Option<Figure> {
        let frame = self.frame;
        let violated_properties = frame.run.violation_count();
        if violated_properties == 0 {
            return None;
        }
        let regions = frame.config.regions();
        let finding = if self.has_diverged(key) {
            frame.word("card.differ")
        } else if regions.iter().any(|region| frame.wrong_cache(region, key).is_some()) {
            frame.word("card.cache")
        } else {
            return None;
        };
        Some(Figure { value: self.values_text(key, regions), finding, is_violated: true, ..self.value_card(key) })
    }

    /// Whether two copies of a key differ although they reflect the same writes, or will get no more.
    fn has_diverged(&self, key: u32) -> bool {
        let frame = self.frame;
        let is_all_replicated = frame.mode() == Mode::MultiActive && frame.checks.ledger.longest_lag(frame.now_us).is_none();
        let copies = || frame.config.regions().iter().filter_map(|region| frame.checks.saved(region).get(&key));
        for one in copies() {
            for other in copies() {
                let must_agree = is_all_replicated || one.seen == other.seen;
                if must_agree && one.versions != other.versions {
                    return true;
                }
            }
        }
        false
    }

    /// The card of a write that was acknowledged while it was on no disk. Only a broken rule causes one.
    fn unsaved_card(&self, key: u32) -> Option<Figure> {
        let violated_properties = self.frame.run.violation_count();
        if violated_properties == 0 {
            return None;
        }
        let mut acknowledged = self.requests.iter().filter(|request| request.key() == key && request.is_acknowledged());
        // The ledger counts an acknowledgment only for a write that is saved.
        let are_all_saved = acknowledged.all(|request| request.write.is_some_and(|write| write.acknowledged.is_some()));
        if are_all_saved {
            return None;
        }
        Some(Figure { finding: self.frame.word("card.unsaved"), is_violated: true, ..self.value_card(key) })
    }

    /// The card of the key's latest lost write, unless the key has been written again since.
    fn loss_card(&self, key: u32) -> Option<Figure> {
        let lost = self.frame.latest_lost().find(|write| write.key == key)?;
        if self.writes().any(|write| write.written_us > lost.fate_us) {
            return None;
        }
        let card = Figure { struck: self.frame.short_value(key, &lost.version), ..self.value_card(key) };
        let acknowledged = self.writes().filter(|write| write.acknowledged.is_some()).count();
        if keys::is_seat(key) && acknowledged > 1 {
            // A seat that is sold twice is the graver finding, and `value_card` already reports it.
            return Some(card);
        }
        let lost_to_earlier = self.conflict().is_some_and(|[loser, winner]| loser.written_us > winner.written_us);
        let template = if lost_to_earlier { "card.later-lost" } else { "card.write-lost" };
        Some(Figure { finding: self.about_user(template, lost.version.op.client), ..card })
    }

    /// The card of the latest request, if that is a stale read: its value or, under steady traffic, the value's age.
    fn stale_read_card(&self) -> Option<Figure> {
        let frame = self.frame;
        let read = self.requests.last()?;
        // Once the reader's region has the booking, a large "free" would contradict the lanes.
        let has_caught_up = self.changes(read.region, read.key()).any(|change| Some(change.at_us) > read.end_us);
        if !read.is_stale || (keys::is_seat(read.key()) && has_caught_up) {
            return None;
        }
        let object = read.object?;
        let mut card = Figure { title: self.about_user("card.read", read.user), ..Figure::default() };
        if frame.config.has_steady_traffic
            && let Some(written_us) = frame.checks.ledger.last_written_us(read.key(), object)
        {
            card.value = frame.lasting("card.old", read.end_us? - written_us);
            card.finding = frame.word("card.none-lost");
        } else {
            card.value = frame.copy_text(read.key(), object);
            card.finding = frame.word("card.stale");
        }
        Some(card)
    }

    /// The latency of the latest acknowledged write, if that is visible and had to wait for another region.
    fn latency_card(&self, key: u32) -> Option<Figure> {
        let request = self.requests.iter().rfind(|request| request.key() == key && request.is_acknowledged())?;
        let is_visible = request.end_us? >= self.span_us.0;
        let was_forwarded = request.write.is_some_and(|write| write.region != request.region);
        let has_waited = was_forwarded || self.frame.mode() == Mode::Strong;
        if !is_visible || !has_waited {
            return None;
        }
        let title = self.about_user(if keys::is_seat(key) { "card.booking" } else { "card.write" }, request.user);
        Some(Figure { title, value: self.frame.duration(request.wait_us()), ..self.value_card(key) })
    }
}
