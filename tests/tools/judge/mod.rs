//! The judge of histories against brute force, against known verdicts, and on long histories.

mod brute_force;
mod generated;
mod generator;
mod kafka;
mod known;
mod transactions;
mod weak_models;
