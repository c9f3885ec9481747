//! Every cause of a refusal, with its place.

use super::{decide, list, rows};
use netsplit_event_patterns::sentences::pattern_refusal;
use netsplit_event_patterns::{Cause, Pattern, Place, Refusal};
use netsplit_words::Lang;

#[track_caller]
fn refused(pattern: &str) -> Refusal {
    let refusal = Pattern::parse(pattern).err().unwrap_or_else(|| panic!("{pattern} is accepted"));
    let text = refusal.to_string();
    assert!(text == pattern_refusal(Lang::En, &refusal) && !text.contains("{what}"), "{text}");
    refusal
}

#[test]
fn bad_tests_are_refused_at_their_field() {
    let table = r#"
        nested-array | [1]; []
        one-operator | {}; {"prefix": "a", "suffix": "b"}; {"prefix": "a", "prefix": "a"}; {"prefix": {}}; {"anything-but": {}}
        one-operator | {"anything-but": {"prefix": "a", "suffix": "b"}}
        unknown-operator | {"Prefix": "a"}; {"regex": "a"}; {"$or": [1, 2]}
        string-operand | {"prefix": 1}; {"suffix": ["a"]}; {"equals-ignore-case": ["a"]}; {"wildcard": null}; {"cidr": 1}
        string-operand | {"exactly": 1}; {"prefix": {"equals-ignore-case": ["a"]}}; {"wildcard": {"equals-ignore-case": "a"}}
        nested-operator | {"prefix": {"wildcard": "a"}}; {"suffix": {"suffix": "a"}}
        exists-operand | {"exists": "true"}; {"exists": null}; {"exists": [true]}
        empty-array | {"anything-but": []}; {"anything-but": {"prefix": []}}
        anything-but-operand | {"anything-but": null}; {"anything-but": true}; {"anything-but": [1, "a"]}; {"anything-but": ["a", null]}
        anything-but-operand | {"anything-but": [["a"]]}; {"anything-but": [{"prefix": "a"}]}
        anything-but-operator | {"anything-but": {"numeric": [">", 1]}}; {"anything-but": {"anything-but": 1}}
        anything-but-strings | {"anything-but": {"prefix": 1}}; {"anything-but": {"wildcard": ["a", 1]}}
        anything-but-strings | {"anything-but": {"prefix": {"equals-ignore-case": "a"}}}
        anything-but-empty | {"anything-but": {"prefix": ""}}; {"anything-but": {"suffix": ["a", ""]}}
        wildcard-double-star | {"wildcard": "**"}; {"wildcard": "a\\\\**"}; {"anything-but": {"wildcard": ["a", "b**"]}}
        wildcard-escape | {"wildcard": "\\a"}; {"wildcard": "a\\"}; {"anything-but": {"wildcard": "\\?"}}
        wildcard-too-complex | {"wildcard": "*a*a*a*a*a*"}; {"anything-but": {"wildcard": "*a*a*a*a*a*"}}
        numeric-terms | {"numeric": 1}; {"numeric": []}; {"numeric": [">"]}; {"numeric": [1, ">"]}; {"numeric": [">", 1, "<"]}
        numeric-terms | {"numeric": [">", 1, "<", 3, "<", 2]}
        numeric-sign | {"numeric": ["!=", 1]}; {"numeric": [">", 1, "<<", 2]}
        numeric-bound | {"numeric": [">", "1"]}; {"numeric": [">", 1, "<", null]}
        numeric-range | {"numeric": ["<", 2, ">", 1]}; {"numeric": [">", 2, "<", 1]}; {"numeric": [">=", 0, "<=", -0]}
        numeric-range | {"numeric": ["=", 1, "<", 2]}; {"numeric": [">", 1, ">", 2]}
        inexact-number | {"numeric": ["<", 1e309]}; {"numeric": [">", -1e-400]}; {"numeric": ["=", 9007199254740993]}
        inexact-number | {"numeric": [">", 1.2345e-322]}; {"anything-but": [1, 0.12345678901234567890]}
        cidr-slash | {"cidr": "192.0.2.0"}; {"cidr": "192.0.2.0/24/8"}
        cidr-address | {"cidr": "192.0.2/24"}; {"cidr": "192.0.2.256/24"}; {"cidr": "2001:dbx::/32"}; {"cidr": "/8"}
        cidr-length | {"cidr": "192.0.2.0/32"}; {"cidr": "::/128"}; {"cidr": "::/-1"}; {"cidr": "::/1.5"}; {"cidr": "::/"}
    "#;
    for [code, tests] in rows(table) {
        for test in tests.split("; ") {
            let refusal = refused(&format!(r#"{{"z": [1], "a": {{"b": [1, {test}]}}}}"#));
            assert_eq!((refusal.cause.code(), refusal.place), (code, Place::Field("a.b".into())), "{test}");
        }
    }
}

#[test]
fn bad_structure_and_bad_json_are_refused_with_their_position() {
    let table = r#"
        [{"a": [1]}] | no-object | -
        {} | empty-object | -
        {"a": {"b": {}}} | empty-object | a.b
        {"a": [], "a": [1]} | empty-array | a
        {"a": {"b": "x"}} | bare-value | a.b
        {"a": {"prefix": "x"}} | bare-value | a
        {"a": {"$or": {"b": [1]}}} | or-branches | a
        {"$or": [{"b": [1]}]} | or-branches | -
        {"$or": ["a", "b"]} | or-branches | -
        {"$or": [{"b": [1]}, {}]} | empty-object | -
        {"$or": [{"b": [1]}, {"c": {"numeric": [1]}}]} | reserved-name | c.numeric
        {"$or": [{"<=": [1]}, {"c": [1]}]} | reserved-name | <=
        {"$or": [{"in-date-range": [1]}, {"c": [1]}]} | reserved-name | in-date-range
        {"a": [1] | ends-early | 1:10
        {"ä": [01]} | expected-value | 1:8
        {"a": [1.]} | expected-value | 1:8
        {"a": [-.5]} | expected-value | 1:8
        {"a": [-inf]} | expected-value | 1:8
        {"a": [1,]} | expected-value | 1:10
        {"a": [1],} | expected-key | 1:11
        {'a': [1]} | expected-key | 1:2
        {"a" [1]} | expected-sign | 1:6
        {"a": [1}} | expected-sign | 1:9
        {"a": ["\*"]} | bad-escape | 1:10
        {"a": ["\ä"]} | bad-escape | 1:10
        {"a": ["x¶"]} | open-string | 1:10
        {"a": [1]}¶¶ {} | trailing-text | 3:2
        ¶ | empty | -
    "#;
    for [pattern, code, place] in rows(table) {
        let refusal = refused(&pattern.replace('¶', "\r\n"));
        let found = match refusal.place {
            Place::Field(path) => path,
            Place::Text { line, column } => format!("{line}:{column}"),
            _ => "-".to_owned(),
        };
        assert_eq!((refusal.cause.code(), found.as_str()), (code, place), "{pattern}");
    }
}

#[test]
fn limits_are_exact() {
    let long = |letters: usize| format!("{{\n    \"a\": [\n        \" {}\"\n    ]\n}}\n", "ä".repeat(letters));
    assert!(Pattern::parse(&long(4085)).is_ok());
    assert_eq!(refused(&long(4086)).cause, Cause::TooLong);

    let or = |branches: &usize| format!(r#""$or":[{}]"#, list(*branches, |n| format!(r#"{{"a":[{n}]}}"#)));
    let product = |lengths: [usize; 3]| format!("{{{}}}", lengths.iter().map(or).collect::<Vec<_>>().join(","));
    assert_eq!(decide(&product([10, 10, 10]), "{}").combinations, 1000);
    assert_eq!(refused(&product([7, 11, 13])).cause, Cause::TooManyCombinations);

    let pattern = Pattern::parse(r#"{"a": [1]}"#).unwrap();
    let outcome = |event: String| pattern.decide_text(&event).map(|decision| decision.matches).map_err(|refusal| refusal.cause);
    let deep = |arrays: usize| format!(r#"{{"a":{}1{}}}"#, "[".repeat(arrays), "]".repeat(arrays));
    assert_eq!([999, 1000].map(deep).map(outcome), [Ok(true), Err(Cause::TooDeep)]);
    let large = |bytes: usize| format!(r#"{{"a":1,"b":"{}"}}"#, "x".repeat(bytes - 14));
    assert_eq!([1 << 20, (1 << 20) + 1].map(large).map(outcome), [Ok(true), Err(Cause::TooLarge)]);
}
