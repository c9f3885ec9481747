//! Inputs at the limits. Backtracking would not finish any of them, and careless recursion would overflow the stack.

use super::{decide, list};
use netsplit_event_patterns::{Cause, Json, Pattern, Reason};

#[test]
fn the_deepest_inputs_fit_in_the_stack_of_wasm() {
    let deepest = || {
        let arrays = format!(r#"{{"a":{}{{"b":1,"c":2}}{}}}"#, r#"[{"b":1},"#.repeat(998), "]".repeat(998));
        let objects = format!("{}1{}", r#"{"":"#.repeat(1000), "}".repeat(1000));
        let dots = format!(r#"{{"{}":[1]}}"#, ".".repeat(999));
        for (pattern, event) in [(r#"{"a":{"b":[1],"c":[2]}}"#, arrays), (&dots, objects)] {
            let json = Json::parse(&event).unwrap().clone().into_owned();
            assert!(json.to_string() == event && decide(pattern, &event).matches);
        }
        let nested = |inner: &str| format!("{}{inner}{}", r#"{"":"#.repeat(818), "}".repeat(818));
        assert!(decide(&nested("[1]"), &nested("1")).matches);
    };
    std::thread::Builder::new().stack_size(1 << 20).spawn(deepest).unwrap().join().unwrap();
}

#[test]
fn a_wildcard_does_not_backtrack() {
    let event = format!(r#"{{"a":"{}"}}"#, "a".repeat(1_000_000));
    assert!(!decide(&format!(r#"{{"a":[{{"wildcard":"*a*a*a*{}b*"}}]}}"#, "a".repeat(4000)), &event).matches);
}

#[test]
fn the_most_fields_fit() {
    let pattern = format!("{{{}}}", list(585, |n| format!(r#""":[{}]"#, n % 10)));
    assert!(decide(&pattern, r#"{"":4}"#).matches);
}

#[test]
fn independent_arrays_are_not_tried_in_all_combinations() {
    let pattern = format!("{{{}}}", list(100, |n| format!(r#""k{n}":{{"a":[1],"b":[1]}}"#)));
    let array = |n| format!(r#""k{n}":[{},{{"a":1,"b":{}}}]"#, list(20, |_| r#"{"a":1},{"b":1}"#.into()), u8::from(n < 99));
    let decision = decide(&pattern, &format!("{{{}}}", list(100, array)));
    assert_eq!((decision.field.as_str(), decision.reason), ("k99.b", Reason::DifferentElements));
}

#[test]
fn a_thousand_combinations_meet_a_megabyte_of_different_elements() {
    let or = |key| format!(r#""$or":[{}]"#, list(10, |n| format!(r#"{{"{key}":[{n}]}}"#)));
    let pattern = format!(r#"{{"i":{{{},{},{},"z":[1]}}}}"#, or("a"), or("b"), or("c"));
    let element =
        |n: usize| format!(r#"{{"a":[{},{}],"b":[{},{}],"c":{}}}"#, n % 10, n / 10 % 10, n / 100 % 10, n / 1000 % 10, n % 7);
    let event = |last| format!(r#"{{"i":[{},{{"a":9,"b":9,"c":[7,8,9]}},{last}]}}"#, list(37_000, element));
    assert!(!decide(&pattern, &event(r#"{"z":1}"#)).matches);
    assert!(decide(&pattern, &event(r#"{"a":9,"b":9,"c":9,"z":1}"#)).matches);
}

#[test]
fn a_formula_made_of_duplicate_keys_is_refused_and_not_guessed() {
    // Each array gives one of two fields and occurs twice, so no array decides a field alone.
    let pattern = Pattern::parse(&format!(r#"{{"i":{{{}}}}}"#, list(80, |n| format!(r#""k{n}":[1]"#)))).unwrap();
    let array = |n: usize| format!(r#""i":[{{"k{}":1}},{{"k{}":1}}]"#, n % 40, n % 40 + 40);
    let event = format!("{{{}}}", list(80, array));
    assert_eq!(pattern.decide_text(&event).map_err(|refusal| refusal.cause), Err(Cause::TooAmbiguous));
}
