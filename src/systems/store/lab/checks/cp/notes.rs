//! The verdict notes of the CP store. Their sentences are in `words.rs`.

use netsplit_base::note_kinds;

note_kinds! {
    /// Every acknowledged write was saved by a majority.
    WRITE_HOLDS = "store.write-on-majority.holds", [];
    /// Too few disks have an acknowledged write.
    WRITE_VIOLATED = "store.write-on-majority.violated", ["at": TimeUs, "key": Key, "count": Int, "of": Int];
    /// Every value that was read was saved by a majority.
    READ_HOLDS = "store.read-on-majority.holds", [];
    /// Too few disks have a value that was read.
    READ_VIOLATED = "store.read-on-majority.violated", ["at": TimeUs, "key": Key, "count": Int, "of": Int];
    /// No replica went back to an older tag.
    GROW_HOLDS = "store.tags-grow.holds", [];
    /// A replica's tag went back.
    GROW_VIOLATED = "store.tags-grow.violated", ["at": TimeUs, "replica": Node, "key": Key];
    /// Copies with the same tag always had the same value.
    UNIQUE_HOLDS = "store.unique-tags.holds", [];
    /// Two values share a tag.
    UNIQUE_VIOLATED = "store.unique-tags.violated", ["at": TimeUs, "node": Node, "replica": Node, "key": Key, "tag": Int];
    /// No request succeeded without a majority.
    MINORITY_HOLDS = "store.minority-refuses.holds", [];
    /// A client was served without a majority.
    MINORITY_VIOLATED = "store.minority-refuses.violated", ["at": TimeUs, "client": Node, "count": Int, "of": Int];
    /// No client gave up while a majority replied in time.
    MAJORITY_HOLDS = "store.majority-serves.holds", [];
    /// A client timed out despite a majority.
    MAJORITY_VIOLATED = "store.majority-serves.violated", ["at": TimeUs, "client": Node, "count": Int, "of": Int];
}
