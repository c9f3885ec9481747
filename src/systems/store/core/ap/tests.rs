use super::merkle::{Branch, Merkle};
use super::update::{Context, Update};
use super::vector::Stamp;
use super::*;
use crate::core::request::Op;
use crate::core::rules::Rules;
use netsplit_base::OpId;
use netsplit_base::random::{Purpose, Sequence};

/// Every state that three replicas pass through while they write and merge at random, and the operations.
fn states(seed: u64, conflicts: Conflicts, verbs: &[&str]) -> (Vec<Arc<Object>>, Vec<Op>) {
    let mut draws = Sequence::new(seed, Purpose::Workload, 0);
    let mut copies: [Arc<Object>; 3] = Default::default();
    let (mut states, mut ops) = (vec![copies[0].clone()], Vec::new());
    for n in 0..24 {
        let node = NodeId(draws.range(0, 2) as u16);
        let before = copies[node.index()].clone();
        let other = if draws.chance(400_000) {
            draws.pick(&states).unwrap().clone()
        } else {
            let op = Op::new(draws.pick(verbs).unwrap(), [draws.range(1, 3), n.into()]).unwrap();
            let actor = Actor { node, epoch: 0 };
            let read = before.versions.iter().map(|version| version.dot).filter(|_| draws.chance(500_000)).collect();
            let update = Update {
                id: OpId { client: node, n },
                op,
                dot: Dot { actor, n: before.seen.get(actor) + 1 },
                stamp: Stamp::MIN.next(draws.range(0, 3) as i64),
                context: &Context { known: before.clone(), read },
                dependencies: &Dependencies::default(),
            };
            ops.push(op);
            let intended = Arc::new(update.intended(&before, conflicts, Rules::RIGHT));
            assert!(conflicts.by_clock() || Rules::RIGHT.merged(conflicts, &before, &intended) == intended, "an update inflates");
            intended
        };
        copies[node.index()] = Rules::RIGHT.merged(conflicts, &before, &other);
        states.push(copies[node.index()].clone());
    }
    (states, ops)
}

#[test]
fn merging_is_a_semilattice_join_for_every_rule_and_type() {
    let types: [&[&str]; 4] =
        [&["put", "delete", "resolve"], &["add", "subtract"], &["insert", "remove"], &["assign", "unassign"]];
    for conflicts in [Conflicts::Siblings, Conflicts::WallClock, Conflicts::HybridClock, Conflicts::Crdt] {
        let merge = |a: &Arc<Object>, b: &Arc<Object>| Rules::RIGHT.merged(conflicts, a, b);
        for (seed, verbs) in (0..100).zip(types.into_iter().chain([&types.concat()[..]]).cycle()) {
            let (states, _) = states(seed, conflicts, verbs);
            let mut draws = Sequence::new(seed, Purpose::Workload, 1);
            for _ in 0..40 {
                let [a, b, c] = [(); 3].map(|()| draws.pick(&states).unwrap());
                assert_eq!(merge(a, a), *a, "{conflicts:?}, seed {seed}");
                assert_eq!(merge(a, b), merge(b, a), "{conflicts:?}, seed {seed}");
                assert_eq!(merge(&merge(a, b), c), merge(a, &merge(b, c)), "{conflicts:?}, seed {seed}");
            }
        }
    }
}

#[test]
fn a_counter_counts_every_operation_once() {
    for seed in 0..100 {
        let (states, ops) = states(seed, Conflicts::Crdt, &["add", "subtract"]);
        let all = states.into_iter().reduce(|a, b| Rules::RIGHT.merged(Conflicts::Crdt, &a, &b)).unwrap();
        let signed = |op: Op| op.numbers().sum::<u64>() as i64 * if op.verb() == "add" { 1 } else { -1 };
        assert_eq!(all.sum(), ops.into_iter().map(signed).sum::<i64>(), "seed {seed}");
        assert!(all.versions.len() <= 3);
    }
}

#[test]
fn one_path_of_the_merkle_tree_leads_to_the_differing_key() {
    let ring = Ring::new(&StoreConfig { replicas: 3, ..StoreConfig::default() });
    let mut ours = Merkle::default();
    (0..3_000).for_each(|key| ours.set(ring, key, u64::from(key) + 1));
    let mut theirs = ours.clone();
    theirs.set(ring, 1_234, 7);
    let mut branch = Branch::root(1);
    while let Some(children) = ours.children(branch) {
        let differing: Vec<_> = children.filter(|(child, hash)| theirs.hash(*child) != *hash).collect();
        assert_eq!(differing.len(), 1);
        branch = differing[0].0;
    }
    assert_eq!(ours.keys(branch).collect::<Vec<_>>(), [1_234]);
}
