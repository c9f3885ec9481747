//! The field that decides, and the sentences about it.

use super::rows;
use netsplit_shared_views::pattern_match::PatternMatch;
use netsplit_words::Lang;

#[test]
fn a_decision_names_its_field_and_its_reason() {
    let table = r#"
        {"a": [1], "b": [0, {"prefix": "x"}]} | {"a": 1, "b": ["y", "xy"]} | b | accepted | "xy", which the test {"prefix":"x"}
        {"$or": [{"a": [1]}, {"b": [1]}], "c": [1]} | {"b": 1, "c": 1} | b | accepted | one of the 2 combinations
        {"a": [{"exists": false}]} | {} | a | accepted-absent | matches. The field a has no value
        {"i.a": [1], "i.b": [1, 2]} | {"i": [{"b": 1}, {"a": 1, "b": 2}]} | i.b | accepted-in-element | each of the 2 fields
        {"a": [1], "b.c": [1], "d": [1]} | {"a": 1} | b.c | absent | does not match. The field b.c has no value
        {"a": [1]} | {"a": 12345678901234567890} | a | rejected | the value 12345678901234567890,
        {"a": [1]} | {"a": [-1.5e-400, 3]} | a | rejected | 2 values, and its tests accept none of them. The first is -1.5e-400.
        {"a": [{"exists": false}]} | {"a": null} | a | rejected | the value null
        {"$or": [{"a": [1], "b": [1]}, {"c": [1], "d": [1]}]} | {"c": 1} | d | absent | none of the 2 combinations
        {"i.a": [1], "i.b": [1], "c": [1]} | {"i": [{"a": 1}, {"b": 1}], "c": 1} | i.b | different-elements | different elements
        {"i.a": [{"exists": false}], "i.b": [1]} | {"i": [{"a": 1, "b": 1}, {"b": 2}]} | i.a | present-in-element | rule out
    "#;
    for [pattern, event, field, reason, words] in rows(table) {
        let result = PatternMatch::of_texts(Lang::En, pattern, event).unwrap();
        assert_eq!((result.field.as_str(), result.reason), (field, reason), "{pattern}");
        assert!(result.text.contains(words), "{}", result.text);
    }
}
