//! Before, after or concurrent: the order of two events in words.

use super::{Diagram, Texts};
use crate::foreign_text::{shortened, with_foreign_names};
use netsplit_timeline::causal_graph::CausalGraph;
use netsplit_timeline::causal_graph::cone::{Cones, Relation};
use netsplit_words::{self as words, Lang};

impl Diagram {
    /// Says how event `a` is ordered relative to event `b`. Empty unless both are on a lane.
    pub fn order(&self, graph: &CausalGraph, [a, b]: [u32; 2], texts: &dyn Texts, lang: Lang) -> String {
        let side = |event| Some(self.beside.as_ref()?.lanes.get(graph.lane_of(event)? as usize)?.0);
        let key = match Cones::of(graph, b).and_then(|cones| cones.relation(graph, a)) {
            None => return String::new(),
            Some(Relation::Same) => "order.same",
            Some(Relation::Before) => "order.before",
            Some(Relation::After) => "order.after",
            Some(Relation::Concurrent) if side(a) != side(b) => "order.apart",
            Some(Relation::Concurrent) if texts.lacks_messages() => "order.unknown",
            Some(Relation::Concurrent) => "order.concurrent",
        };
        let [a, b] = [a, b].map(|event| shortened(texts.event(event).trim_end_matches('.')));
        with_foreign_names(lang, words::word(lang, key), None, &[("a", &a), ("b", &b)])
    }
}
