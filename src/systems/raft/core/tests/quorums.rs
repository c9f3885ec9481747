//! Quorums and the steps of a change (thesis 4.1, 4.3), against brute force for up to 7 voters. A set of servers is a word of
//! bits here, and a family of sets has one bit for each of the 128 words.

use super::super::quorum::{is_quorum, reached};
use super::super::testing::*;
use super::super::*;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_replicated::quorum::NodeSet;

const SETS: u32 = 1 << 7;

fn family(has: impl Fn(u32) -> bool) -> u128 {
    (0..SETS).filter(|servers| has(*servers)).map(|servers| 1 << servers).sum()
}

/// The definition: more voters are inside the set than outside. No voters ask for nothing.
fn outnumbers(servers: u32, voters: u32) -> bool {
    voters == 0 || (voters & servers).count_ones() > (voters & !servers).count_ones()
}

/// Whether each set of one family meets each set of the other. Both contain their sets' supersets, so it is enough to look at
/// complements, and reversing the bits takes each set to its complement.
fn all_meet(a: u128, b: u128) -> bool {
    a & b.reverse_bits() == 0
}

fn joint(voters: u32, outgoing: u32) -> Membership {
    Membership { outgoing: NodeSet::from_word(outgoing), ..Membership::of(NodeSet::from_word(voters)) }
}

/// All simple and joint configurations, up to the servers' names.
fn configurations() -> impl Iterator<Item = (u32, u32)> {
    (1..=7).flat_map(|count| (0..SETS).map(move |outgoing| ((1 << count) - 1, outgoing)))
}

fn quorums(rules: Rules, membership: &Membership) -> u128 {
    family(|servers| is_quorum(rules, membership, &NodeSet::from_word(servers)))
}

#[test]
fn a_quorum_is_a_majority_of_the_new_and_of_the_old_voters() {
    for (voters, outgoing) in configurations() {
        let expected = family(|servers| outnumbers(servers, voters) && outnumbers(servers, outgoing));
        assert_eq!(quorums(Rules::RIGHT, &joint(voters, outgoing)), expected, "{voters:b}, {outgoing:b}");
    }
}

#[test]
fn the_reached_value_is_the_best_minimum_of_any_quorum() {
    let mut draw = Sequence::new(1, Purpose::Nemesis, 0);
    for (voters, outgoing) in configurations().flat_map(|pair| [pair; 8]) {
        let values = [(); 7].map(|()| draw.range(0, 6));
        let minimum = |servers: u32| (0..7).filter(|at| servers >> at & 1 == 1).map(|at| values[at]).min();
        let best = (0..SETS).filter(|set| outnumbers(*set, voters) && outnumbers(*set, outgoing)).filter_map(minimum).max();
        let leader = NodeId(draw.range(0, 6) as u16);
        let found = reached(Rules::RIGHT, &joint(voters, outgoing), leader, |node| values[node.index()]);
        assert_eq!(Some(found), best, "{voters:b}, {outgoing:b}, {values:?}");
    }
}

#[test]
fn the_reached_value_of_many_voters_is_their_lower_median() {
    for count in 8..80 {
        let found = reached(Rules::RIGHT, &Membership::of(NodeSet::first(count)), S0, |node| node.0.into());
        assert_eq!(found, u64::from(count - 1) / 2);
    }
}

#[test]
fn every_change_reaches_its_target_through_overlapping_quorums() {
    let majorities: Vec<u128> = (0..SETS).map(|voters| family(|servers| outnumbers(servers, voters))).collect();
    let of = |it: &Membership| majorities[it.voters.first_word() as usize] & majorities[it.outgoing.first_word() as usize];
    let pairs = (1..SETS).flat_map(|from| (1..SETS).map(move |to| (from, to))).filter(|(from, to)| from != to);
    for ((from, to), is_joint) in pairs.flat_map(|pair| [(pair, false), (pair, true)]) {
        let leader = NodeId(from.trailing_zeros() as u16);
        let mut now = joint(from, 0).begin(Change::SetVoters(to)).unwrap();
        assert_eq!((now.voters.first_word(), now.learners.first_word()), (from, to & !from));
        let mut steps = 0;
        while let Some(next) = now.next(is_joint, leader) {
            assert!(all_meet(of(&now), of(&next)), "{now:?} to {next:?}");
            assert!(now.is_voter(leader), "the leader leaves last: {now:?}");
            assert!(next.voters.len() as u32 >= from.count_ones().min(to.count_ones()), "{next:?}");
            assert_eq!(next.learners.first_word(), to & !next.all_voters().first_word(), "{next:?}");
            assert_eq!(Membership::in_command(&next.command()).as_ref(), Some(&next));
            (now, steps) = (next, steps + 1);
            assert!(steps <= 7);
        }
        assert_eq!((now, steps), (joint(to, 0), if is_joint { 2 } else { (from ^ to).count_ones() }));
    }
}

#[test]
fn broken_rules_give_quorums_that_do_not_meet() {
    let (old, both) = (joint(0b00111, 0), joint(0b11100, 0b00111));
    only_correct_rule_passes(Mutant::JointAsUnion, paper(), |it| all_meet(quorums(it.rules, &old), quorums(it.rules, &both)));
    let (three, four) = (joint(0b0111, 0), joint(0b1111, 0));
    only_correct_rule_passes(Mutant::EvenMajority, paper(), |it| all_meet(quorums(it.rules, &three), quorums(it.rules, &four)));
}

#[test]
fn each_change_names_its_target_or_is_refused() {
    let begin = |now: &Membership, change| now.begin(change).map(|it| (it.target.first_word(), it.learners.first_word()));
    let stable = Membership { learners: set(&[S2]), ..joint(0b0011, 0) };
    for (change, expected) in [
        (Change::Add(S3), Ok((0b1011, 0b1100))),
        (Change::Add(S2), Ok((0b0111, 0b0100))),
        (Change::Add(S1), Err(Objection::NoChange)),
        (Change::AddLearner(S3), Ok((0b0011, 0b1100))),
        (Change::AddLearner(S2), Err(Objection::NoChange)),
        (Change::AddLearner(S1), Err(Objection::AlreadyVoter)),
        (Change::Remove(S1), Ok((0b0001, 0b0100))),
        (Change::Remove(S2), Ok((0b0011, 0))),
        (Change::Remove(S3), Err(Objection::NoChange)),
        (Change::Replace { old: S0, new: S3 }, Ok((0b1010, 0b1100))),
        (Change::Replace { old: S2, new: S3 }, Err(Objection::NotVoter)),
        (Change::Replace { old: S0, new: S1 }, Err(Objection::AlreadyVoter)),
        (Change::SetVoters(0b0011), Err(Objection::NoChange)),
        (Change::SetVoters(0), Err(Objection::LastVoter)),
    ] {
        assert_eq!(begin(&stable, change), expected, "{change:?}");
    }
    assert_eq!(begin(&joint(1, 0), Change::Remove(S0)), Err(Objection::LastVoter));
    let open = stable.begin(Change::Add(S3)).unwrap();
    assert_eq!(begin(&open, Change::Remove(S1)), Err(Objection::ChangeOpen));
    assert_eq!(begin(&open, Change::Remove(S3)), Ok((0b0011, 0b0100)));
    assert_eq!(begin(&open.next(true, S0).unwrap(), Change::Remove(S3)), Err(Objection::ChangeOpen));
}
