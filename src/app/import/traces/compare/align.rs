//! Aligns two lists by their longest common subsequence.
//!
//! This is the greedy algorithm of Myers, "An O(ND) Difference Algorithm and Its Variations", Algorithmica 1, 1986. The search is
//! bounded: after a set number of differences it accepts the furthest point reached and restarts there. For two lists with N
//! elements in total, the cost is then proportional to N times the bound at worst. The result is still a common subsequence, but
//! may not be the longest.

/// Marks a diagonal that was not reached.
const NOWHERE: u32 = u32::MAX;
/// Approximate budget of comparisons for one search.
const COMPARISONS: usize = 40_000_000;
/// The number of elements of a common prefix or suffix compared per step.
const PLACES: u32 = 4_096;
/// The lower and upper bound for the number of differences after which a search restarts.
const DIFFERENCES: (usize, usize) = (64, 1_500);

/// An incremental alignment of two lists. Each step allows one more difference.
#[derive(Debug)]
pub(super) struct Align {
    /// The start and the end of the unaligned part of each list.
    from: (u32, u32),
    to: (u32, u32),
    /// For each number of differences, the furthest position in the first list on each diagonal.
    furthest: Vec<Vec<u32>>,
    cap: usize,
    trimming: Trimming,
    /// True if the search has restarted, so the alignment may not be optimal.
    pub(super) rough: bool,
}

/// The end from which equal elements are being trimmed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Trimming {
    Head,
    Tail,
    Done,
}

impl Align {
    /// Starts aligning lists of lengths `a` and `b`.
    pub(super) fn new(a: u32, b: u32) -> Align {
        Align { from: (0, 0), to: (a, b), furthest: Vec::new(), cap: 0, trimming: Trimming::Head, rough: false }
    }

    /// Trims both ends, then extends the search by one difference. Calls `found` with both starts and the length of each matching
    /// stretch. Returns true when done.
    pub(super) fn step(&mut self, same: impl Fn(u32, u32) -> bool, mut found: impl FnMut(u32, u32, u32)) -> bool {
        if self.trimming != Trimming::Done {
            self.trim(&same, &mut found);
            return false;
        }
        let (n, m) = (self.to.0 - self.from.0, self.to.1 - self.from.1);
        if n == 0 || m == 0 {
            return true;
        }
        let row = self.row(n, m, &same);
        let d = self.furthest.len();
        self.furthest.push(row);
        let end = m as usize + d;
        // The diagonal on which both lists end.
        let aside = end.checked_sub(n as usize).filter(|aside| aside.is_multiple_of(2));
        let last = aside.and_then(|aside| d.checked_sub(aside / 2));
        if let Some(last) = last.filter(|last| self.furthest[d].get(*last) == Some(&n)) {
            self.walk_back(d, last, &mut found);
            self.from = self.to;
            return true;
        }
        if d >= self.cap {
            self.restart(d, &mut found);
        }
        false
    }

    /// Trims part of the common prefix or suffix, which needs no search.
    fn trim(&mut self, same: &impl Fn(u32, u32) -> bool, found: &mut impl FnMut(u32, u32, u32)) {
        let room = (self.to.0 - self.from.0).min(self.to.1 - self.from.1).min(PLACES);
        if self.trimming == Trimming::Head {
            let (a, b) = self.from;
            let head = (0..room).take_while(|n| same(a + n, b + n)).count() as u32;
            found(a, b, head);
            self.from = (a + head, b + head);
            if head < PLACES {
                self.trimming = Trimming::Tail;
            }
            return;
        }
        let (a, b) = self.to;
        let tail = (1..=room).take_while(|n| same(a - n, b - n)).count() as u32;
        found(a - tail, b - tail, tail);
        self.to = (a - tail, b - tail);
        if tail < PLACES {
            self.trimming = Trimming::Done;
            let left = (self.to.0 - self.from.0 + self.to.1 - self.from.1) as usize;
            self.cap = (COMPARISONS / left.max(1)).clamp(DIFFERENCES.0, DIFFERENCES.1);
        }
    }

    /// The position in the second list that matches position `x` of the first, on diagonal `at` after `d` differences. `None` if
    /// it is outside the list.
    fn second(d: usize, at: usize, x: u32, m: u32) -> Option<u32> {
        let y = i64::from(x) + d as i64 - 2 * at as i64;
        u32::try_from(y).ok().filter(|y| *y <= m)
    }

    /// The best step onto a diagonal: the diagonal that it comes from, and the position in the first list after the step.
    fn arrive(&self, d: usize, at: usize, n: u32, m: u32) -> Option<(usize, u32)> {
        let before = &self.furthest[d - 1];
        let reached = |at: usize| before.get(at).copied().filter(|x| *x != NOWHERE);
        let skip_a = at.checked_sub(1).and_then(|at| Some((at, reached(at)? + 1))).filter(|(_, x)| *x <= n);
        let skip_b = reached(at).map(|x| (at, x)).filter(|(_, x)| Align::second(d, at, *x, m).is_some());
        match (skip_a, skip_b) {
            (Some(a), Some(b)) => Some(if a.1 >= b.1 { a } else { b }),
            (a, b) => a.or(b),
        }
    }

    /// Computes the furthest position on each diagonal, allowing one more difference.
    fn row(&self, n: u32, m: u32, same: &impl Fn(u32, u32) -> bool) -> Vec<u32> {
        let d = self.furthest.len();
        let point = |at: usize| {
            let begin = if d == 0 { Some(0) } else { self.arrive(d, at, n, m).map(|(_, x)| x) };
            let Some((mut x, mut y)) = begin.and_then(|x| Some((x, Align::second(d, at, x, m)?))) else { return NOWHERE };
            while x < n && y < m && same(self.from.0 + x, self.from.1 + y) {
                (x, y) = (x + 1, y + 1);
            }
            x
        };
        (0..=d).map(point).collect()
    }

    /// Calls `found` for each matching stretch on the path to diagonal `at` after `d` differences.
    fn walk_back(&self, d: usize, at: usize, found: &mut impl FnMut(u32, u32, u32)) {
        let (n, m) = (self.to.0 - self.from.0, self.to.1 - self.from.1);
        let (mut at, mut d) = (at, d);
        loop {
            let end = self.furthest[d][at];
            let before = if d == 0 { None } else { self.arrive(d, at, n, m) };
            let begin = before.map_or(0, |(_, x)| x);
            if let Some(y) = Align::second(d, at, begin, m) {
                found(self.from.0 + begin, self.from.1 + y, end - begin);
            }
            let Some((from, _)) = before else { return };
            (at, d) = (from, d - 1);
        }
    }

    /// Accepts the furthest point and restarts from it, after too many differences.
    fn restart(&mut self, d: usize, found: &mut impl FnMut(u32, u32, u32)) {
        let m = self.to.1 - self.from.1;
        let reach = |at: usize| {
            let x = self.furthest[d][at];
            Align::second(d, at, x, m).filter(|_| x != NOWHERE).map(|y| (x + y, at.abs_diff(d / 2), at, y))
        };
        let best = (0..=d).filter_map(reach).max_by_key(|(sum, aside, at, _)| (*sum, usize::MAX - aside, *at));
        let Some((_, _, at, y)) = best else { return };
        self.walk_back(d, at, found);
        self.from = (self.from.0 + self.furthest[d][at], self.from.1 + y);
        self.furthest.clear();
        (self.trimming, self.rough) = (Trimming::Head, true);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// The matched pairs of positions, and whether the search had to restart.
    fn aligned(a: &[u8], b: &[u8]) -> (Vec<(u32, u32)>, bool) {
        let mut align = Align::new(a.len() as u32, b.len() as u32);
        let mut pairs = Vec::new();
        let same = |x: u32, y: u32| a[x as usize] == b[y as usize];
        while !align.step(same, |x, y, count| pairs.extend((0..count).map(|n| (x + n, y + n)))) {}
        pairs.sort_unstable();
        (pairs, align.rough)
    }

    /// The length of the longest common subsequence, by dynamic programming.
    fn longest(a: &[u8], b: &[u8]) -> usize {
        let mut row = vec![0; b.len() + 1];
        for x in a {
            let mut corner = 0;
            for (at, y) in b.iter().enumerate() {
                let above = row[at + 1];
                row[at + 1] = if x == y { corner + 1 } else { above.max(row[at]) };
                corner = above;
            }
        }
        row[b.len()]
    }

    #[test]
    fn insertions_and_deletions_are_found() {
        assert_eq!(aligned(b"abcde", b"abXcde").0, [(0, 0), (1, 1), (2, 3), (3, 4), (4, 5)]);
        assert_eq!(aligned(b"abcde", b"acde").0, [(0, 0), (2, 1), (3, 2), (4, 3)]);
        assert_eq!(aligned(b"", b"ab").0, []);
        assert_eq!(aligned(b"ab", b"cd").0, []);
    }

    #[test]
    fn lists_that_have_nothing_in_common_end_in_time() {
        let length = netsplit_base::sample_or_all(6_000, 60_000);
        let (a, b) = (vec![1; length], vec![2; length]);
        assert_eq!(aligned(&a, &b), (vec![], true));
    }

    #[test]
    fn a_restarted_search_still_gives_a_common_subsequence() {
        let list = |seed: u32| (0..30_000_u32).map(|n| (n.wrapping_mul(seed) >> 9) as u8 % 3).collect::<Vec<u8>>();
        let (a, b) = (list(2_654_435_761), list(2_246_822_519));
        let (pairs, _) = aligned(&a, &b);
        assert!(pairs.windows(2).all(|two| two[0].0 < two[1].0 && two[0].1 < two[1].1), "in order");
        assert!(pairs.len() > 10_000, "{} are found", pairs.len());
    }

    proptest! {
        #[test]
        fn the_common_subsequence_is_the_longest(a in prop::collection::vec(0_u8..4, 0..60), b in prop::collection::vec(0_u8..4, 0..60)) {
            let (pairs, rough) = aligned(&a, &b);
            prop_assert!(!rough);
            prop_assert!(pairs.iter().all(|(x, y)| a[*x as usize] == b[*y as usize]));
            prop_assert!(pairs.windows(2).all(|two| two[0].0 < two[1].0 && two[0].1 < two[1].1));
            prop_assert_eq!(pairs.len(), longest(&a, &b));
        }
    }
}
