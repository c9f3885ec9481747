//! The fields that only PBFT's replicas have.

use netsplit_contract::node_fields;

pub(crate) const NOTHING: &str = "traitor.nothing";
pub(crate) const WRONG_NUMBER: &str = "pbft.told.wrong-number";
pub(crate) const FORGERY: &str = "pbft.told.forgery";
const TOLD_WORDS: &[&str] = &[NOTHING, WRONG_NUMBER, FORGERY];

node_fields! {
    pub(crate) const OF_REPLICAS;
    PRIMARY = "pbft.field.primary", Node;
    PREPARED = "pbft.field.prepared", Int;
    STABLE = "pbft.field.stable", Int;
}

node_fields! {
    /// What a traitor's hand-written messages told a replica. Each field is a request's label or a word.
    pub(crate) const OF_LIES;
    TOLD_PROPOSAL = "pbft.field.told-proposal", Data, [Unprompted];
    TOLD_PROPOSAL_WORD = "pbft.field.told-proposal", Word(TOLD_WORDS), [Unprompted];
    TOLD_COMMIT = "pbft.field.told-commit", Data, [Unprompted];
    TOLD_COMMIT_WORD = "pbft.field.told-commit", Word(TOLD_WORDS), [Unprompted];
}
