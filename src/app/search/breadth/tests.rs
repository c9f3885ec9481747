use super::frontier::OPEN_BATCHES_MAX;
use super::seen::{Seen, scramble};
use super::*;
use crate::{Coordinator, End, Worker, on_threads};
use serde::de::DeserializeOwned;
use std::collections::BTreeSet;

/// A number below `bound` that depends only on `keys`.
fn draw(keys: &[u64], bound: u64) -> u64 {
    (keys.iter().fold(1, |hash: u64, key| scramble(hash.rotate_left(17) ^ key)) >> 32) % bound
}

/// A random directed graph. One edge in eight is out of bounds.
#[derive(Clone, Copy, Debug)]
struct Graph {
    seed: u64,
    nodes: u64,
    degree_max: u64,
    goal: Option<u64>,
}

impl Model for Graph {
    type State = u64;
    type Step = u64;

    fn start(&self) -> u64 {
        0
    }

    fn steps(&self, &node: &u64, steps: &mut Vec<u64>) {
        steps.extend(0..=draw(&[self.seed, node], self.degree_max));
    }

    fn take(&self, &node: &u64, &edge: &u64) -> Option<u64> {
        (draw(&[self.seed, node, edge, 0], 8) > 0).then(|| draw(&[self.seed, node, edge, 1], self.nodes))
    }

    fn fingerprint(&self, &node: &u64) -> u64 {
        node
    }

    fn is_goal(&self, &node: &u64) -> bool {
        Some(node) == self.goal
    }
}

#[derive(Debug, PartialEq)]
struct Summary {
    end: End,
    levels: Vec<u64>,
    complete_depth: u32,
    path: Option<Vec<u16>>,
    steps: u64,
}

fn summary(frontier: &Frontier) -> Summary {
    assert_eq!(frontier.states(), frontier.levels().iter().sum::<u64>());
    Summary {
        end: frontier.end().expect("the search has ended"),
        levels: frontier.levels().to_vec(),
        complete_depth: frontier.complete_depth(),
        path: frontier.path().map(<[u16]>::to_vec),
        steps: frontier.steps(),
    }
}

/// The textbook search, which keeps every state with its whole path.
fn naive(graph: Graph, depth_max: u32, states_max: u64) -> Summary {
    let (mut found, mut seen, mut steps) = (vec![(0, Vec::new())], BTreeSet::from([0]), 0);
    let mut next = 0;
    let (end, complete_depth) = 'search: loop {
        if graph.is_goal(&0) {
            break (End::Found, 0);
        }
        let Some((node, path)) = found.get(next).cloned() else { break (End::Exhausted, found[next - 1].1.len() as u32 + 1) };
        let depth = path.len() as u32 + 1;
        if depth >= depth_max {
            break (End::Depth, depth);
        }
        let mut edges = Vec::new();
        graph.steps(&node, &mut edges);
        for (edge, successor) in edges.iter().filter_map(|edge| Some((*edge as u16, graph.take(&node, edge)?))) {
            steps += 1;
            if seen.insert(successor) {
                if !graph.is_goal(&successor) && found.len() as u64 >= states_max {
                    break 'search (End::Memory, depth);
                }
                found.push((successor, [&path[..], &[edge]].concat()));
                if graph.is_goal(&successor) {
                    break 'search (End::Found, depth);
                }
            }
        }
        next += 1;
    };
    let levels = found.chunk_by(|a, b| a.1.len() == b.1.len()).map(|level| level.len() as u64).collect();
    Summary { end, levels, complete_depth, path: found.pop().map(|(_, path)| path).filter(|_| end == End::Found), steps }
}

fn through_bytes<T: Serialize + DeserializeOwned>(value: &T) -> T {
    postcard::from_bytes(&postcard::to_allocvec(value).unwrap()).unwrap()
}

/// Does a task in the smallest slices, with both messages as bytes.
fn expand(expander: &mut Expander<Graph>, batch: &Batch) -> Expansion {
    expander.begin(through_bytes(batch));
    through_bytes(&std::iter::repeat_with(|| expander.work(&mut || true)).flatten().next().unwrap())
}

/// Takes all available tasks, and does them in random order. Reports go on after the end.
fn search_shuffled(graph: Graph, frontier: &mut Frontier) {
    let (mut expander, mut batches) = (Expander::new(graph), Vec::new());
    for round in 0.. {
        batches.extend(std::iter::from_fn(|| frontier.next_task()));
        if batches.is_empty() {
            return;
        }
        let batch = batches.swap_remove(draw(&[graph.seed, round], batches.len() as u64) as usize);
        frontier.report(expand(&mut expander, &batch));
    }
}

fn random_case(seed: u64) -> (Graph, u32, u64) {
    let nodes = [1, 5, 60, 700, 5_000][draw(&[seed, 0], 5) as usize];
    let sometimes = |key, bound| (draw(&[seed, key], 3) == 0).then(|| draw(&[seed, key, 1], bound));
    let graph = Graph { seed, nodes, degree_max: 2 + draw(&[seed, 1], 7), goal: sometimes(2, nodes) };
    (graph, sometimes(3, 12).map_or(u32::MAX, |depth| depth as u32), sometimes(4, nodes + 1).unwrap_or(u64::MAX))
}

#[test]
fn any_schedule_gives_the_result_of_a_naive_search() {
    let mut ends = Vec::new();
    for (graph, depth_max, states_max) in (0..netsplit_base::sample_or_all(60, 300)).map(random_case) {
        let mut frontier = Frontier::new(&graph, depth_max, states_max);
        search_shuffled(graph, &mut frontier);
        let (shuffled, mut expected) = (summary(&frontier), naive(graph, depth_max, states_max));
        if expected.end == End::Memory {
            // The worker has generated the rest of its batch, too.
            assert!(shuffled.steps >= expected.steps);
            expected.steps = shuffled.steps;
        }
        assert_eq!(shuffled, expected, "{graph:?}");
        for threads in 1..=3 {
            let mut frontier = Frontier::new(&graph, depth_max, states_max);
            on_threads(&mut frontier, threads, || Expander::new(graph), |_| true);
            assert_eq!(summary(&frontier), expected, "{graph:?} on {threads} threads");
        }
        ends.push(expected.end);
    }
    for end in [End::Found, End::Exhausted, End::Depth, End::Memory] {
        assert!(
            ends.iter().filter(|&&other| other == end).count() >= netsplit_base::sample_or_all(1, 20),
            "too few cases end with {end:?}"
        );
    }
}

const LARGE: Graph = Graph { seed: 1, nodes: 200_000, degree_max: 12, goal: None };

#[test]
fn bounds_that_just_fit_claim_no_more_than_was_searched() {
    let graph = Graph { nodes: 300, ..LARGE };
    let search = |depth_max, states_max| {
        let mut frontier = Frontier::new(&graph, depth_max, states_max);
        search_shuffled(graph, &mut frontier);
        (frontier.end().unwrap(), frontier.complete_depth(), frontier.states())
    };
    let (_, depth, states) = search(u32::MAX, u64::MAX);
    assert_eq!(search(depth + 1, states), (End::Exhausted, depth, states));
    assert_eq!(search(depth, states), (End::Depth, depth, states));
    assert_eq!(search(depth, states - 1), (End::Memory, depth - 1, states - 1));
}

#[test]
fn a_slow_worker_holds_back_a_bounded_number_of_reports() {
    let (mut frontier, mut expander) = (Frontier::new(&LARGE, u32::MAX, u64::MAX), Expander::new(LARGE));
    let mut most_held = 0;
    while let Some(slow) = frontier.next_task() {
        let mut held = 0;
        while let Some(batch) = frontier.next_task() {
            frontier.report(expand(&mut expander, &batch));
            held += 1;
        }
        most_held = most_held.max(held);
        frontier.report(expand(&mut expander, &slow));
    }
    assert_eq!(most_held, OPEN_BATCHES_MAX - 1);
    assert_eq!(frontier.end(), Some(End::Exhausted));
    let bytes_per_state = frontier.memory_bytes() / frontier.states();
    assert!((14..=34).contains(&bytes_per_state), "{bytes_per_state} bytes per state");
}

#[test]
fn a_worker_can_drop_a_task_and_begin_another() {
    let (mut frontier, mut expander) = (Frontier::new(&LARGE, 6, u64::MAX), Expander::new(LARGE));
    while let Some(batch) = frontier.next_task() {
        expander.begin(batch.clone());
        let is_paused = expander.work(&mut || true).is_none();
        assert_eq!(is_paused, batch.shared.len() > 1);
        frontier.report(expand(&mut expander, &batch));
    }
    assert_eq!(summary(&frontier), naive(LARGE, 6, u64::MAX));
}

#[test]
fn replay_refuses_a_step_that_the_model_lacks() {
    assert_eq!(replay(&LARGE, &[]), Some(vec![]));
    assert_eq!(replay(&LARGE, &[12]), None);
}

#[test]
fn the_set_keeps_every_value_while_it_grows() {
    let values = || (0..40_000).flat_map(|low: u64| [low, (low + 1) << 44, !low]);
    let mut seen = Seen::new();
    assert!(values().all(|value| seen.insert(value)));
    assert!(values().all(|value| !seen.insert(value)));
}
