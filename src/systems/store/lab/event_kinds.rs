//! When and where the events of the stores can occur, and which of them each check judges.

use super::core::config::Mode;
use netsplit_contract::requirements::Condition::{BelowServers, Is};
use netsplit_toolkit::event_kinds::{EventKinds, REQUEST};

pub(super) const EVENT_KINDS: EventKinds = EventKinds {
    needs: &[
        ("cp.*", &[Is("mode", Mode::Cp as i64)]),
        ("ap.*", &[Is("mode", Mode::Ap as i64)]),
        ("ap.keeps-hint ap.hands-off", &[Is("sloppy", 1)]),
        ("ap.keeps-hint ap.hands-off ap.looks-for-home ap.forwards", &[BelowServers("n")]),
        ("ap.read-repair", &[Is("read_repair", 1)]),
        ("ap.waits", &[Is("sessions", 1)]),
    ],
    of_clients: "cp.counts cp.updates cp.writes-back cp.written cp.starts-over cp.reads* cp.refused cp.unknown \
                 cp.only-registers ap.fails-over ap.writes-again ap.acknowledged ap.reads* ap.read-fails ap.write-unknown \
                 ap.assumes-success",
    subjects: &[
        ("minority-refuses majority-serves", REQUEST),
        ("read-on-majority session-guarantees", "cp.reads* ap.reads*"),
        ("hints-drain", "ap.keeps-hint"),
        ("*", "cp.updates cp.written ap.writes ap.acknowledged ap.assumes-success"),
    ],
    ..EventKinds::NONE
};
