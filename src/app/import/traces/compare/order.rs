//! An incremental counting sort. The cost of a step does not depend on the size of the input.

/// A stable sort of items by integer key.
#[derive(Debug)]
pub struct Order {
    stage: Stage,
    at: usize,
    /// For each key: its number of items while counting, then its next output position.
    next: Vec<u32>,
    /// The output: item indexes in sorted order.
    order: Vec<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    Count,
    Sum { before: u32 },
    Place,
    Done,
}

impl Order {
    /// Starts sorting `items` items (fewer than 2³²) with keys up to `key_max`.
    pub fn begin(items: usize, key_max: u32) -> Order {
        Order { stage: Stage::Count, at: 0, next: vec![0; key_max as usize + 1], order: vec![0; items] }
    }

    /// Runs `steps` steps and returns true when done. `key` maps an index to its key and must not change between calls.
    pub fn work(&mut self, key: impl Fn(usize) -> u32, steps: usize) -> bool {
        let all = if let Stage::Sum { .. } = self.stage { self.next.len() } else { self.order.len() };
        let to = all.min(self.at.saturating_add(steps));
        match &mut self.stage {
            Stage::Count => (self.at..to).for_each(|item| self.next[key(item) as usize] += 1),
            Stage::Sum { before } => {
                for next in &mut self.next[self.at..to] {
                    *before += std::mem::replace(next, *before);
                }
            }
            Stage::Place => {
                for item in self.at..to {
                    let next = &mut self.next[key(item) as usize];
                    self.order[*next as usize] = item as u32;
                    *next += 1;
                }
            }
            Stage::Done => return true,
        }
        self.at = to;
        if to == all {
            self.at = 0;
            self.stage = match self.stage {
                Stage::Count => Stage::Sum { before: 0 },
                Stage::Sum { .. } => Stage::Place,
                Stage::Place | Stage::Done => Stage::Done,
            };
        }
        self.stage == Stage::Done
    }

    /// The item indexes in sorted order, once the sort is done.
    pub fn numbers(&self) -> &[u32] {
        &self.order
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_slices_give_the_order_of_a_stable_sort() {
        let keys: Vec<u32> = (0..500u32).map(|n| n.wrapping_mul(2_654_435_761) % 90).collect();
        let mut sorted: Vec<u32> = (0..500).collect();
        sorted.sort_by_key(|item| keys[*item as usize]);
        for steps in [1, 7, 500, usize::MAX] {
            let mut order = Order::begin(keys.len(), 89);
            while !order.work(|item| keys[item], steps) {}
            assert_eq!(order.numbers(), sorted, "{steps}");
        }
        let mut none = Order::begin(0, 0);
        while !none.work(|_| 0, 8) {}
        assert!(none.numbers().is_empty());
    }
}
