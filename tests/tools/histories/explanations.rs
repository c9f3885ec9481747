//! The numbers, sources and likely causes in a report.

use crate::histories::{read, report, script};
use netsplit_judge::Model::{Linearizable, ReadYourWrites, Sequential};

#[test]
fn the_numbers_of_a_counter_add_up_over_the_listed_operations() {
    for (model, operations, sentence, listed) in [
        (
            Linearizable,
            "0 add 70 | 0 add 1 | 2 add 1 | 0 read nil > 71 | 0 add 9",
            "Client 0 read 71, although 3 additions that total 72 had already been acknowledged.",
            vec!["add 1", "add 1", "add 70", "read 71"],
        ),
        (
            Linearizable,
            "0 add 70 | 0 add 1 | 0 add 4 ! | 0 read nil > 70 | 0 add 9",
            "Client 0 read 70, although 2 additions that total 71 had already been acknowledged.",
            vec!["add 1", "add 70", "read 70"],
        ),
        (
            Linearizable,
            "0 add 5 | 1 add -2 ? | 2 add 4 ? | 0 read nil > 4 | 0 add 9",
            "Client 0 read 4, although 1 addition of 5 had already been acknowledged. \
             No choice of the 2 other additions that it may have seen gives the difference of -1.",
            vec!["add -2", "add 4", "add 5", "read 4"],
        ),
        (
            Linearizable,
            "0 add 1 | 1 add 2 | 0 read nil > 6 | 0 add 9",
            "Client 0 read 6, although 2 additions that total 3 had already been acknowledged. \
             No other addition explains the difference of 3.",
            vec!["add 1", "add 2", "read 6"],
        ),
        (
            ReadYourWrites,
            "1 add 70 | 0 add 1 | 0 read nil > 70 | 0 add 9",
            "Client 0 read 70, although it had made 1 acknowledged addition of 1. \
             The one other addition that it may have seen is not the difference of 69.",
            vec!["add 1", "add 70", "read 70"],
        ),
    ] {
        let report = report(&script(operations), Some(model));
        let mut labels: Vec<&str> = report.evidence.iter().chain(&report.sources).map(|row| &*row.label).collect();
        labels.sort_unstable();
        assert_eq!((&*report.sentence, labels), (sentence, listed));
    }
}

#[test]
fn a_long_list_of_additions_gives_the_total_of_those_left_out() {
    let report = report(&script(&format!("{}0 read nil > 119", "0 add 2 | ".repeat(60))), Some(Linearizable));
    let listed = report.evidence.iter().chain(&report.sources).filter(|row| row.label == "add 2").count();
    assert!(report.sentence.contains("60 additions that total 120") && listed < 60, "{}", report.sentence);
    assert!(report.sentence.ends_with(&format!("not listed total {}.", 120 - 2 * listed)), "{}", report.sentence);
}

#[test]
fn a_source_could_have_been_read() {
    for (model, operations, sources) in [
        (Linearizable, "0 read nil > 3 | 1 write 3", vec![]),
        (Linearizable, "0 write 3 ! | 1 read nil > 3 | 2 write 3", vec![0]),
        (Linearizable, "0 write 3 | 0 write 4 | 1 cas [1 3] ? | 2 read nil > 3 | 0 write 3", vec![0]),
        (Linearizable, "0 cas [1 3] ? | 1 read nil > 3", vec![]),
        (Linearizable, "0 txn [[:r x 3] [:r y nil]] | 1 txn [[:w x 3] [:w y 3]]", vec![]),
        (Linearizable, "0 txn [[:r x 3] [:r y nil]] | 1 txn [[:w x 3] [:w y 3]] !", vec![]),
        (Linearizable, "0 add 1 ! | 0 add 1 | 0 add 2 ! | 1 read nil > [1 2]", vec![2]),
        (Sequential, "0 read nil > 3 | 0 write 3", vec![]),
    ] {
        let report = report(&script(operations), Some(model));
        assert_eq!(report.status, "violated", "{operations}");
        assert_eq!(report.sources.iter().map(|row| row.index).collect::<Vec<_>>(), sources, "{operations}");
    }
}

#[test]
fn a_likely_cause_is_named_and_no_other() {
    for (operations, cause) in [
        (
            r#"0 write 8 | 1 read nil > "8""#,
            Some((4, r#"Line 1 wrote 8, and this answer is "8": a number came back as a text."#)),
        ),
        (r#"0 write "8" | 1 read nil > 8"#, Some((4, "a text came back as a number"))),
        (r#"0 add 8 | 1 read nil > ["8"]"#, Some((4, "a number came back as a text"))),
        (r#"0 write 8 | 1 read nil > "9""#, None),
        ("0 read nil > 3 | 1 write 3", Some((2, "shows 3 before any client can have stored it"))),
        ("0 cas [2 4] | 1 read nil > 4", Some((2, "shows 2 before"))),
        ("0 read nil > 40 | 1 add 1", Some((2, "shows 40 before"))),
        ("0 add 1 | 1 read nil > [1 7]", Some((4, "shows 7 before"))),
        ("0 write 1 | 1 read nil > 0", Some((4, "a read returned 0"))),
        ("0 write 1 | 1 read nil > 3", None),
        ("0 write 3 ! | 1 read nil > 3", None),
        ("0 add 5 | 1 read nil > 10", None),
        ("0 add 1 | 1 read nil > 101", Some((4, "shows 101 before"))),
        ("0 txn [[:w x 1] [:r x 5]]", None),
        ("0 txn [[:r x 5] [:w x 1]]", Some((2, "shows 5 before"))),
        ("0 write 3 | 1 read nil > 3 | 2 read nil", Some((6, "Knossos"))),
        ("0 read nil | 0 write 1 | 0 write 2 | 1 read nil > 1", None),
    ] {
        let report = report(&script(operations), Some(Linearizable));
        let named = match (&report.causes[..], cause) {
            ([found], Some((line, says))) => found.line == line && found.message.contains(says) && !found.hint.is_empty(),
            (found, cause) => found.is_empty() && cause.is_none(),
        };
        assert!(report.status == "violated" && named, "{operations}: {:?}", report.causes);
    }
}

#[test]
fn client_names_that_differ_only_in_spelling_are_pointed_out() {
    let notices = |one: &str, other: &str| {
        let history = script("A write 1 | B read nil").replace('A', one).replace('B', other);
        let guesses = read(history).unwrap().annotations.guesses;
        guesses.iter().map(|guess| (guess.finding.code, guess.finding.line)).collect::<Vec<_>>()
    };
    for (one, other) in [(r#""ann""#, r#""Ann""#), (r#""ann""#, r#""ann ""#), (r#""c 1""#, "c1"), ("1", r#""1""#)] {
        assert_eq!(notices(one, other), [("history-clients-alike", 3)], "{one} {other}");
    }
    assert_eq!(notices("ann", "anna"), []);
    assert_eq!(read(script("ann write 1").replacen("ann", "Ann", 1)).unwrap_err().code, "history-no-call-alike");
}

#[test]
fn a_second_grant_may_follow_an_expired_lease() {
    let judged = |operations| report(&script(operations), Some(Linearizable));
    let twice = judged("0 acquire nil | 0 extend nil | 1 acquire nil | 1 release nil");
    assert_eq!((twice.status, twice.causes[0].line), ("violated", 6));
    assert!(twice.causes[0].message.contains("never expire"));
    assert!(judged("0 acquire nil | 0 release nil | 0 release nil").causes.is_empty());
    assert_eq!(judged("0 acquire nil | 0 renew nil | expiry release nil | 1 acquire nil | 0 release nil !").status, "passes");
}

#[test]
fn only_the_extensions_of_a_lock_are_skipped() {
    assert_eq!(read(script("0 acquire nil | 0 keep-alive nil")).unwrap().notices[0].code, "history-extend");
    assert!(read(script("0 append 1 | 0 extend [2 3]")).is_err());
    assert!(read(script("0 extend nil")).is_err());
}
