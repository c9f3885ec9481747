//! The likely causes of misses and syntax errors, and the notices about valid patterns.

use super::{list, rows};
use netsplit_shared_views::pattern_match::PatternMatch;
use netsplit_words::Lang;

#[test]
fn a_miss_ends_with_its_likely_cause_or_with_none() {
    let table = r#"
        {"detailType": ["a"]} | {"detail": {}, "detail-type": "a"} | the similar field detail-type.
        {"details": {"a": [1]}} | {"detail": {"a": 1}} | the similar field detail.
        {"d": {"stauts": [1]}} | {"d": [{"x": 1}, {"status": 1}]} | the similar field d.status.
        {"d.Größe": [1]} | {"d": {"größe": 1}} | d.größe, which differs in letter case.
        {"size": [1]} | {"detail": {"size": 1}} | another path: detail.size.
        {"d": {"in": {"a": [1]}}} | {"d.in": "{\"a\": 1}"} | d.in is a string that contains JSON, and a rule does not parse that text.
        {"tags": ["a"]} | {"tags": "[\"a\"]"} | does not parse that text.
        {"d": {"a": [1]}} | {"d": "{oops"} | d is the value "{oops", not an object.
        {"d": [{"exists": true}]} | {"d": {"a": 1}} | such as d.a.
        {"kg": {"numeric": [">", 2]}} | {"kg": 3} | Add brackets: [{"numeric": …}].
        {"kg": {"anything-but": [2]}} | {} | Add brackets: [{"anything-but": …}].
        {"a": ["shop.*"]} | {"a": "shop.cart"} | write {"wildcard": "shop.*"}.
        {"a": [{"prefix": "*/in"}]} | {"a": "x/in/y"} | write {"wildcard": "*/in*"}.
        {"a": ["7"]} | {"a": 7} | is a number, but the test "7" needs a string.
        {"a": [{"numeric": [">", 2]}]} | {"a": "7"} | needs a number.
        {"a": [true]} | {"a": "true"} | the test true has no quotes.
        {"a": ["null"]} | {"a": null} | needs a string.
        {"a": [{"suffix": ".png"}]} | {"a": ["b", "A.PNG"]} | only in letter case.
        {"a": ["b\u00a0c"]} | {"a": "b c"} | such as a no-break space.
        {"a": ["“b”"]} | {"a": "b"} | curly quotes inside the string.
        {"a": ["{\"prefix\": \"b\"}"]} | {"a": "b"} | without quotes around it.
        {"a": ["${var.b}"]} | {"a": "b"} | not replaced.
        {"a": [{"wildcard": "b\\*"}, {"wildcard": "b*"}, 8]} | {"a": "7"} | none of its tests accepts.
        {"a": [{"anything-but": 7}]} | {"a": 7} | none of its tests accepts.
        {"d": {"prefix": ["a"]}} | {"d": {"b": 1}} | empty arrays.
        {"detail": {"id": [1]}} | {"id": 2, "detail": {"ip": 1}} | empty arrays.
        {"line1": [1], "line2": [1]} | {"line1": 1} | empty arrays.
    "#;
    for [pattern, event, end] in rows(table) {
        let result = PatternMatch::of_texts(Lang::En, pattern, event).unwrap();
        assert!(!result.matches && result.text.ends_with(end), "{pattern}: {}", result.text);
    }
}

#[test]
fn invalid_json_has_its_mistake_or_its_actual_format_named() {
    let table = r#"
        {¶~"a": [1]} | Line 2, column 1: Invalid JSON. Here is a no-break space (U+00A0)
        {"a": [1~]} | no-break space
        {"a": [1]}~ | no-break space
        {"a":^[1]} | invisible character (U+200B)
        {“a”: [1]} | curly quote “
        {"a": ["b”]} | curly quote ”
        {"a”: ["b"]} | curly quote ”
        {"a": ["“b”" 1]} | Expected one of
        {'a': [1]} | single quotes
        {"a": [1],¶} | trailing comma before this }
        {"a": [1, ]} | trailing comma before this ]
        ```json¶{"a": [1]}¶``` | code fence
        {"TemplateBody": "Resources:"} | --output text
        // orders¶{"a": [1]} | comment
        {\"a\": [1]} | backslashes
        {"a": [True]} | Python
        # from aws-cdk¶source:¶  - a | YAML
        resource "aws_cloudwatch_event_rule" "a" { | terraform show -json
        event_pattern = jsonencode({ | terraform show -json
        new events.Rule(this, "A", { | cdk synth
        event_pattern=events.EventPattern(source=["a"]) | cdk synth
    "#;
    for [text, says] in rows(table) {
        let text = text.replace('¶', "\n").replace('~', "\u{a0}").replace('^', "\u{200b}");
        let message = PatternMatch::of_texts(Lang::En, &text, "{}").unwrap_err().message;
        assert!(message.contains(says), "{text}: {message}");
    }
}

fn notices(pattern: &str) -> String {
    PatternMatch::of_texts(Lang::En, pattern, "{}").unwrap().notices.map_or("(none)".to_owned(), |all| all.concat())
}

#[test]
fn a_test_without_effect_gets_a_notice() {
    let table = r#"
        {"a": [1], "a": [2]} | a is given more than once
        {"a.b": [1], "a": {"b": [2]}} | a.b is given more than once
        {"a": [1], "$or": [{"a": [2]}, {"b": [2]}]} | more than once
        {"$or": [{"a": [1]}, {"a": [2]}]} | (none)
        {"a": [{"exists": true}, "b"]} | accepts every value
        {"a": [{"anything-but": "b"}, {"anything-but": "c"}]} | anything-but has no effect
        {"a": [{"prefix": "b"}, {"anything-but": "bc"}]} | anything-but has no effect
        {"a": [{"anything-but": {"prefix": "b"}}, "bc", {"exists": false}]} | (none)
        {"a": [{"numeric": [">", 1]}, {"numeric": ["<", 9]}]} | every number passes
        {"a": [{"numeric": ["<", 1]}, {"numeric": [">", 9]}]} | (none)
        {"a": [{"anything-but": "b*"}]} | compares a star literally
        {"a": [{"anything-but": {"wildcard": "b*"}}]} | (none)
    "#;
    for [pattern, says] in rows(table) {
        assert!(notices(pattern).contains(says), "{pattern}: {}", notices(pattern));
    }
}

#[test]
fn the_wildcards_of_a_field_count_together() {
    let is_noticed = |(count, form): (usize, &str)| {
        let tests = list(count, |n| format!(r#"{{"wildcard": "{}"}}"#, form.replace('N', &n.to_string())));
        notices(&format!(r#"{{"a": [{tests}]}}"#)).contains("too complex")
    };
    assert_eq!([(3, "*:job/N/*"), (4, "*:job/N/*"), (9, "N/*.png"), (9, "*same*")].map(is_noticed), [false, true, false, false]);
}
