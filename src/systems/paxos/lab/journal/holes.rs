//! The record of holes: slots without a chosen value before a chosen slot. It serves pictures and lessons, and no verdict.

use crate::core::value::SlotNumber;

/// The period from the choice of a slot until all earlier slots are chosen.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Wait {
    /// The first hole. All slots from there to the blocked one were holes.
    pub(crate) hole: SlotNumber,
    pub(crate) blocked: SlotNumber,
    from_us: u64,
    /// The end; `None` while the wait lasts.
    pub(crate) to_us: Option<u64>,
}

/// The extent of the chosen slots, and the latest wait.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Holes {
    /// The slot up to which all slots are chosen.
    pub(crate) complete: SlotNumber,
    /// The highest chosen slot.
    pub(crate) highest: SlotNumber,
    pub(crate) wait: Option<Wait>,
}

impl Holes {
    /// The record after a slot is chosen. `chosen_us` gives the time of each slot's choice.
    pub(crate) fn after(mut self, slot: SlotNumber, chosen_us: impl Fn(SlotNumber) -> Option<u64>) -> Holes {
        self.highest = self.highest.max(slot);
        while chosen_us(self.complete + 1).is_some() {
            self.complete += 1;
        }
        match &mut self.wait {
            Some(wait) if wait.blocked > self.complete => return self,
            Some(wait) => wait.to_us = wait.to_us.or(chosen_us(slot)),
            None => {}
        }
        let hole = self.complete + 1;
        let wait_of = |blocked| Some(Wait { hole, blocked, from_us: chosen_us(blocked)?, to_us: None });
        Holes { wait: (hole..=self.highest).find_map(wait_of).or(self.wait), ..self }
    }

    /// The hole that blocks execution now.
    pub(crate) fn open(&self) -> Option<SlotNumber> {
        (self.complete < self.highest).then_some(self.complete + 1)
    }

    /// The length of the latest wait so far; 0 if there was none.
    pub(crate) fn waited_us(&self, now_us: u64) -> u64 {
        self.wait.map_or(0, |wait| wait.to_us.unwrap_or(now_us).saturating_sub(wait.from_us))
    }
}
