//! The events at which the playground slows down.

use crate::systems::decisive::Decisive;

const CHANGED_ANSWER: &[&str] = &["router.meaning.taken-out", "router.meaning.put-back"];

pub(super) static EVENTS: &[Decisive] = &[
    Decisive::new("router.check-fails", "router.meaning.suspected").about("region"),
    Decisive::new("router.finds-none-healthy", "router.meaning.none-healthy").about("region"),
    Decisive::new("router.takes-out", "router.meaning.taken-out").about("region"),
    Decisive::new("router.puts-back", "router.meaning.put-back").about("region"),
    Decisive::new("router.leave", "router.meaning.moved").after(CHANGED_ANSWER),
    Decisive::new("router.move", "router.meaning.moving").after(CHANGED_ANSWER),
    Decisive::new("router.is-full", "router.meaning.overloaded"),
];
