//! The notes that the world makes at a traitor.

use netsplit_base::encode::digest;
use netsplit_base::{Note, note_kinds};

note_kinds! {
    /// A receiver gets a changed message. `lie` is a digest of the lie's id.
    LIES = "traitor.lies", Story, None, ["to": Node, "message": Message, "lie": Int];
    /// A receiver gets nothing.
    WITHHOLDS = "traitor.withholds", Protocol, None, ["to": Node, "message": Message];
    /// A receiver does not get a routine message.
    STAYS_SILENT = "traitor.stays-silent", Everything, None, ["to": Node, "message": Message];
    /// A message becomes a draft.
    DRAFTS = "traitor.drafts", Protocol, None, ["message": Message];
    /// A draft is sent. The arguments from `labels` onward hold the label of each receiver's version, as text.
    TELLS = "traitor.tells", Story, None, ["message": Message, "labels": Int, "more": Int, "yet_more": Int, "rest": Int];
    /// The second face handles the event. This note comes before the core's own.
    SECOND_FACE = "traitor.second-face", Everything, None, [];
}

/// The number that stands for a lie in [`LIES`].
pub fn lie_number(id: &str) -> u64 {
    digest(id.as_bytes()).into()
}

/// A [`TELLS`] note; `None` if the labels do not fit. An empty label stands for silence.
pub fn tells(message: u8, labels: &[&str]) -> Option<Note> {
    let text = labels.join("\n");
    let mut note = Note::new(&TELLS, [message.into(), 0, 0, 0, 0]);
    for (at, byte) in text.bytes().enumerate() {
        *note.args.get_mut(1 + at / 8)? |= u64::from(byte) << (at % 8 * 8);
    }
    Some(note)
}

/// The labels in a [`TELLS`] note.
pub fn told_labels(note: &Note) -> Vec<String> {
    let bytes: Vec<u8> = note.args[1..].iter().flat_map(|arg| arg.to_le_bytes()).take_while(|byte| *byte != 0).collect();
    String::from_utf8_lossy(&bytes).split('\n').map(str::to_owned).collect()
}

/// Whether a note is a [`TELLS`] note.
pub fn is_tells(note: &Note) -> bool {
    std::ptr::eq(note.kind, &TELLS)
}

/// Whether the note with this key tells how a traitor departs from its protocol.
pub fn is_misbehavior(key: &str) -> bool {
    key != SECOND_FACE.key && ALL.iter().any(|kind| kind.key == key)
}

/// Whether a note says that the notes after it are those of a second face.
pub fn is_second_face(note: &Note) -> bool {
    std::ptr::eq(note.kind, &SECOND_FACE)
}
