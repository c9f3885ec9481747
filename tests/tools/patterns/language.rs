//! What each test accepts, and how fields combine.

use super::{decide, rows};
use netsplit_event_patterns::{Json, Pattern};

/// Each row has a test, values that it accepts, and values that it rejects. Semicolons separate the values.
#[track_caller]
fn check_tests(table: &str) {
    for [test, accepted, rejected] in rows(table) {
        let pattern = format!(r#"{{"f": [{test}]}}"#);
        for (values, expected) in [(accepted, true), (rejected, false)] {
            for value in values.split("; ") {
                assert_eq!(decide(&pattern, &format!(r#"{{"f": {value}}}"#)).matches, expected, "{test} on {value}");
            }
        }
    }
}

/// Each row has a pattern, an event that matches, and one that does not.
#[track_caller]
fn check_patterns(table: &str) {
    for [pattern, matching, other] in rows(table) {
        for (event, expected) in [(matching, true), (other, false)] {
            assert_eq!(decide(pattern, event).matches, expected, "{pattern} on {event}");
            assert_eq!(Pattern::parse(pattern).unwrap().matches(&Json::parse(event).unwrap()), expected, "{pattern} on {event}");
        }
    }
}

#[test]
fn plain_values_need_the_same_type() {
    check_tests(
        r#"
        "paid" | "paid"; ["x", "paid"]; [[["paid"]]]; "p\u0061id" | "Paid"; "paid "; {"paid": 1}; []
        "" | "" | null; " "; []
        "5" | "5" | 5
        "*" | "*" | "x"
        true | true | "true"; 1; false
        null | null; [null] | "null"; []; {}; 0
        1, "a", false | 1; "a"; false | true; "1"
        {"exactly": "a"} | "a" | "ab"
        "\ud83d\ude00\/\n" | "😀/\u000a" | "😁/\n"
        "::1" | "::1" | "0::1"
        "#,
    );
}

#[test]
fn numbers_are_compared_by_value_with_all_their_digits() {
    check_tests(
        r#"
        20 | 20; 20.0; 2e1; 200E-1; 0.2e+2; 20.00000000000000000000 | "20"; 21; -20; 20.00000000000000000001
        -0 | 0; -0.0; 0e99999999999999999999 | 1e-400; -1e-400; false
        9007199254740993 | 9007199254740993; 9.007199254740993e15 | 9007199254740992; 9007199254740994
        1e400 | 10e399 | 1e401; -1e400
        {"numeric": ["=", 0.1]} | 0.1; 1e-1 | 0.10000000000000001; "0.1"
        {"numeric": ["<", 9]} | 8.99; -1e400; 8.99999999999999999999; [10, 8] | 9; "8"; null; true
        {"numeric": ["<=", -9]} | -9; -9.00000000000000000001 | -8.99999999999999999999
        {"numeric": [">", 0]} | 1e-400; 5e-324; 1e400 | 0; -0; -1e-400
        {"numeric": [">=", 1, "<", 9]} | 1; 8.5 | 0.999; 9; [0, 10]
        {"numeric": [">", 4.9e-324, "<=", 1.7976931348623157e308]} | 1; 1.7976931348623157e308 | 5e-324; 1e309
        "#,
    );
}

#[test]
fn string_operators_accept_only_strings() {
    check_tests(
        r#"
        {"prefix": "12"} | "12"; "123" | 123; "012"; "1"
        {"suffix": "ße"} | "Straße" | "Strasse"; "ßen"
        {"prefix": ""} | ""; "a" | 1; null
        {"suffix": ""} | ""; "a" | true
        {"equals-ignore-case": "Äb"} | "äB"; "Äb" | "ab"; "äbc"; "ä"
        {"equals-ignore-case": ""} | "" | "a"; null
        {"equals-ignore-case": "straße"} | "STRAßE" | "STRASSE"; "STRASE"
        {"equals-ignore-case": "ΟΔΟΣ𐐀"} | "οδος𐐨"; "οδοσ𐐀" | "οδο𐐨"
        {"prefix": {"equals-ignore-case": "Éa"}} | "éA"; "éab" | "bÉa"; "é"
        {"suffix": {"equals-ignore-case": ".PNG"}} | "a.png"; ".pNg" | "png"; "a.pngs"
        {"wildcard": "img/*.png"} | "img/.png"; "img/a/b.png.png" | "img/a.pngs"; "IMG/a.png"
        {"wildcard": "*"} | ""; "*" | 1; null
        {"wildcard": ""} | "" | "a"
        {"wildcard": "ab*ba"} | "abba" | "aba"
        {"wildcard": "*a*b*a*b*"} | "abab"; "bbaabbaabb" | "aabb"; "baba"
        {"wildcard": "a\\**\\\\*"} | "a*\\"; "a*x\\y" | "ax\\"; "a*x"
        {"wildcard": "*\\**\\*\\*\\*\\*\\*"} | "******" | "*****"
        {"cidr": "192.0.2.77/25"} | "192.0.2.0"; "192.0.2.127" | "192.0.2.128"; "192.0.2"; "192.0.2.256"; "c000:200::"; 1
        {"cidr": "0.0.0.0/0"} | "255.255.255.255" | "::"; "::ffff:192.0.2.1"
        {"cidr": "2001:db8::/127"} | "2001:DB8:0:0:0:0:0:1" | "2001:db8::2"; "32.1.13.184"
        "#,
    );
}

#[test]
fn exists_and_anything_but_look_at_leaves() {
    check_tests(
        r#"
        {"exists": true} | null; ""; false; [[0]] | []; {}; {"a": 1}; [[], {"a": 1}]
        {"exists": false} | []; {}; {"a": 1} | null; [[0]]
        {"exists": false}, "a" | []; "a"; ["b", "a"] | "b"
        {"anything-but": "a"} | "b"; null; 1; ["a", "b"] | "a"; ["a"]; []; {"b": 1}
        {"anything-but": ""} | "a" | ""
        {"anything-but": [1, 20]} | "1"; 2; true | 1.0; 2e1
        {"anything-but": {"prefix": ["a", "1"]}} | "ba"; 12; null | "ab"; "12"
        {"anything-but": {"suffix": "z"}} | "za" | "az"
        {"anything-but": {"equals-ignore-case": ["Ä", ""]}} | "a"; 1 | "ä"; ""
        {"anything-but": {"wildcard": ["*/lib/*", ""]}} | "lib/a"; 1 | "/lib/"; ""
        "#,
    );
}

#[test]
fn paths_are_keys_joined_with_dots() {
    check_patterns(
        r#"
        {"a": [1], "b": [2]} | {"b": 2, "c": 3, "a": 1} | {"a": 1, "B": 2}
        {"a.b": {"c": [1]}} | {"a": {"b.c": 1}} | {"a": {"bc": 1}, "a.b.c.d": 1}
        {"a": {"b": [1]}} | {"a.b": 1} | {"a": "{\"b\": 1}"}
        {"": {"": [1]}} | {".": 1} | {"": 1}
        {"a": {"b": [{"exists": false}]}} | {"a": 1} | {"a": {"b": null}}
        {"a": [{"anything-but": 1}]} | {"a": 2} | {}
        {"a": {"b": [1]}, "a.b": [2]} | {"a.b": 2} | {"a.b": 1}
        {"a": {"b": [1]}, "a": {"c": [2]}} | {"a": {"b": 1, "c": 2}} | {"a": {"c": 2}}
        {"a": [1], "a": {"b": [2]}} | {"a": 1, "a": {"b": 2}} | {"a": {"b": 2}}
        {"prefix": ["a"]} | {"prefix": "a"} | {"prefix": "ab"}
        "#,
    );
}

#[test]
fn fields_match_in_one_element_of_an_array() {
    check_patterns(
        r#"
        {"i": {"a": [1], "b": [2]}} | {"i": [{"a": 1}, {"a": 1, "b": 2}]} | {"i": [{"a": 1, "b": 1}, {"a": 2, "b": 2}]}
        {"i": {"a": [1], "b": [2]}} | {"i": [[{"a": [0, 1], "b": [2, 0]}]]} | {"i": [[{"a": 1}], [{"b": 2}]]}
        {"i": {"a": [1], "b": [2]}} | {"i": [{"a": 1}, {"a": 0}], "i": [{"b": 0}, {"b": 2}]} | {"i": [[{"a": 1}, {"b": 2}]]}
        {"i.a": [1], "j.a": [2]} | {"i": [{"a": 1}, {"a": 2}], "j": [{"a": 1}, {"a": 2}]} | {"i": [{"a": 1}, {"a": 2}]}
        {"i": [1], "i.a": [2]} | {"i": [1, {"a": 2}]} | {"i": [[1], {"a": 2}]}
        {"i.a": [{"exists": false}]} | {"i": [{"b": 1}, {}]} | {"i": [{"b": 1}, {"a": 1}]}
        {"i": {"a": [{"exists": false}], "b": [1]}} | {"i": [{"a": 1}, {"b": 1}]} | {"i": [{"a": 1, "b": 1}, {"b": 2}]}
        {"i": {"z": [{"exists": false}], "b": [1]}} | {"i": [{"z": 1}, {"b": 1}]} | {"i": [{"b": 1}, {"b": 2}], "i.z": 1}
        {"i.a": [{"exists": false}], "j": [1]} | {"i": [{}], "j": 1} | {"i": [{}, {"a": 1}], "j": 1}
        "#,
    );
}

#[test]
fn or_expands_to_combinations_in_which_the_last_field_wins() {
    check_patterns(
        r#"
        {"a": [1], "$or": [{"b": [1]}, {"c": [1], "d": [1]}]} | {"a": 1, "c": 1, "d": 1} | {"a": 1, "c": 1}
        {"d": {"$or": [{"a": [1]}, {"$or": [{"b": [1]}, {"c": [1]}]}]}} | {"d": {"c": 1}} | {"c": 1}
        {"$or": [{"a": [1]}, {"b": [1]}], "$or": [{"c": [1]}, {"d": [1]}]} | {"b": 1, "c": 1} | {"c": 1, "d": 1}
        {"a": [1], "$or": [{"a": [2]}, {"b": [1]}]} | {"a": 2} | {"a": 3, "b": 1}
        {"$or": [{"a": [2]}, {"b": [1]}], "a": [1]} | {"a": 1} | {"a": 2}
        {"i": {"a": [1], "$or": [{"b": [1]}, {"c": [1]}]}} | {"i": [{"b": 1}, {"a": 1, "c": 1}]} | {"i": [{"b": 1}, {"a": 1}]}
        {"prefix": {"$or": [{"a.cidr": [1]}, {"b": [1]}]}, "exists": [1]} | {"prefix.b": 1, "exists": 1} | {"exists": 1}
        "#,
    );
}

#[test]
fn json_keeps_duplicate_keys_and_is_written_compactly() {
    let text = String::from(
        "\u{feff}{ \"a\": [20.0, -0, 0.5, 1e21, 1e-7, 1e999, {}],\r\n \"a\": \"\\u00e4\\\"\\u0001\", \"b\": [null, true] }\n",
    );
    let json = Json::parse(&text).unwrap().into_owned();
    drop(text);
    assert_eq!(json.to_string(), r#"{"a":[20,0,0.5,1e21,1e-7,1e999,{}],"a":"ä\"\u0001","b":[null,true]}"#);
}
