//! The places of operations in the order that explains all answers.

/// By operation, its place in an order, from 1; 0 if it has none.
#[derive(Clone, Debug, Default)]
pub(super) struct Ranks(Vec<u32>);

impl Ranks {
    pub(super) fn new(order: &[u32]) -> Ranks {
        let mut ranks = vec![0; order.iter().max().map_or(0, |last| *last as usize + 1)];
        for (&index, rank) in order.iter().zip(1..) {
            ranks[index as usize] = rank;
        }
        Ranks(ranks)
    }

    pub(super) fn get(&self, index: u32) -> Option<u32> {
        self.0.get(index as usize).copied().filter(|rank| *rank > 0)
    }
}
