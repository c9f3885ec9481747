use super::*;
use netsplit_sim::plan::Cluster;
use netsplit_timeline::predicate::{Count, Operand, Test};
use proptest::prelude::*;

const CLUSTER: Cluster = Cluster { servers: 5, clients: 2 };

fn shown(text: &str) -> Result<String, Diagnostic> {
    parse(text, CLUSTER).map(|predicate| Shown { predicate: &predicate, cluster: &CLUSTER }.to_string())
}

#[test]
fn predicates_read_as_they_are_written() {
    for text in [
        "S1.role = leader",
        "1 server with role = leader",
        "exactly 2 of S1, S2, client 1 with term >= 3, role != follower",
        "all servers: committed >= 2",
        "all client 1, client 2: status = running",
        "event raft.becomes-leader at S3",
        "3 x event world.crashed",
        "verdict election-safety = violated",
        "time >= 3 s",
        "2 operations ok",
        "all operations ok",
        "not (S1.role = leader or S2.role = leader) and time >= 150 ms",
        "S1.leader = S3",
        "S2.voted-for = none",
    ] {
        assert_eq!(shown(text).as_deref(), Ok(text));
    }
}

#[test]
fn equivalent_spellings_parse_equally() {
    for (text, same) in [
        ("any node with role=leader", "1 server with role = leader"),
        ("no event raft.becomes-leader", "exactly 0 x event raft.becomes-leader"),
        ("at least 2 operations ok", "2 operations ok"),
        ("S1.election-timeout >= 150ms", "S1.election-timeout >= 150000"),
        ("all clients: pending = 0", "all client 1, client 2: pending = 0"),
        ("all client 2: pending = -1", "all client 2: pending = -1"),
        ("1 of c2 with x = 1", "1 of client 2 with x = 1"),
    ] {
        assert_eq!(shown(text).as_deref(), Ok(same));
    }
}

#[track_caller]
fn check(text: &str, column: u32, hint: &str) {
    let wrong = shown(text).expect_err(text);
    assert_eq!(wrong.place.column, column, "{wrong}");
    assert!(wrong.hint.contains(hint), "{wrong}");
}

#[test]
fn a_parse_error_has_a_column_and_a_hint() {
    check("", 1, "for example");
    check("S9.role = leader", 1, "S1 to S5; clients are client 1 to client 2");
    check("S1.role leader", 9, "compare the field");
    check("1 server with role = ", 22, "term >= 2");
    check("verdict election-safety = broken", 27, "holds, violated");
    check("verdict election-safety = hold", 27, "did you mean `holds`");
    check("time >= 3", 10, "us, ms, s");
    check("evnt world.crashed", 1, "did you mean `event`");
    check("S1.role = leader S2.role = leader", 18, "`and` between predicates");
    check("(S1.role = leader", 18, "closing");
    check("S1.role = leader & S2.term = 1", 18, "for example");
    check("all servers committed = 2", 13, "colon");
    check(&"(".repeat(10_000), 65, "fewer");
    check(&"not ".repeat(10_000), 257, "fewer");
}

fn predicates() -> impl Strategy<Value = Predicate> {
    let node = (0..7u16).prop_map(NodeId);
    let name = "[a-z]{3,8}(-[a-z]{1,5})?x";
    let count =
        prop_oneof![(0..9u32).prop_map(Count::AtLeast), (0..9u32).prop_map(Count::AtMost), (0..9u32).prop_map(Count::Exactly)];
    let compare = proptest::sample::select(COMPARISONS.map(|(compare, _)| compare).to_vec());
    let with = prop_oneof![
        any::<i32>().prop_map(|n| Operand::Int(n.into())),
        name.prop_map(Operand::Name),
        node.clone().prop_map(Operand::Node)
    ];
    let tests =
        proptest::collection::vec((name, compare, with).prop_map(|(field, compare, with)| Test { field, compare, with }), 1..4);
    let of = proptest::collection::vec(node.clone(), 0..4);
    let leaf = prop_oneof![
        (of, prop_oneof![count.clone(), Just(Count::All)], tests).prop_map(|(of, count, tests)| Predicate::Nodes {
            of,
            count,
            tests
        }),
        (name, proptest::option::of(node), count.clone()).prop_map(|(key, node, times)| Predicate::Event { key, node, times }),
        (name, proptest::sample::select(STATUSES.to_vec()))
            .prop_map(|(property, status)| Predicate::Verdict { property, status: status.into() }),
        (proptest::sample::select(OUTCOMES.to_vec()), count)
            .prop_map(|(outcome, count)| Predicate::Operations { outcome: outcome.into(), count }),
        (0..1u64 << 53).prop_map(|at_us| Predicate::Time { at_us }),
    ];
    leaf.prop_recursive(4, 24, 3, |inner| {
        prop_oneof![
            proptest::collection::vec(inner.clone(), 2..4).prop_map(Predicate::And),
            proptest::collection::vec(inner.clone(), 2..4).prop_map(Predicate::Or),
            inner.prop_map(|inner| Predicate::Not(Box::new(inner))),
        ]
    })
}

proptest! {
    #[test]
    fn a_predicate_round_trips_as_text(predicate in predicates()) {
        let text = Shown { predicate: &predicate, cluster: &CLUSTER }.to_string();
        prop_assert_eq!(parse(&text, CLUSTER), Ok(predicate), "{}", text);
    }

    #[test]
    fn no_text_makes_the_parser_panic(text in "(S1|client|all|not|[()=<>,:.-]|[0-9]{1,3}|ms|with|event|\\PC| ){0,30}") {
        if let Err(wrong) = parse(&text, CLUSTER) {
            prop_assert!(wrong.place.column >= 1 && !wrong.message.is_empty() && !wrong.hint.is_empty());
        }
    }
}
