//! Patterns and events inside the files of AWS's tools.

use super::{list, rows};
use netsplit_json::{Value, json};
use netsplit_shared_views::pattern_match::PatternMatch;
use netsplit_words::Lang;

const PATTERN: &str = r#"{"source":["shop"],"detail":{"n":[1]}}"#;

fn event(n: u8) -> String {
    json!({"source": "shop", "detail-type": "Sold", "detail": {"n": n}}).to_string()
}

/// Turns each «text» into a JSON string, from the inside out.
fn quote(text: &str) -> String {
    let Some((before, rest)) = text.rsplit_once('«') else { return text.to_owned() };
    let (inner, after) = rest.split_once('»').unwrap();
    quote(&format!("{before}{}{after}", Value::from(inner)))
}

#[track_caller]
fn test(pattern: &str, event: &str) -> PatternMatch {
    PatternMatch::of_texts(Lang::En, &quote(pattern), &quote(event)).unwrap()
}

/// Expects `true`, `false` or the code of an error, and some words of the text.
#[track_caller]
fn expect(pattern: &str, event: &str, expected: &str, says: &str) {
    let (outcome, text) = match PatternMatch::of_texts(Lang::En, &quote(pattern), &quote(event)) {
        Ok(result) => (result.matches.to_string(), result.text + &result.notices.unwrap_or_default().concat()),
        Err(problem) => (problem.code.to_owned(), problem.message),
    };
    assert!(outcome == expected && text.contains(says), "{pattern:.400} on {event:.200}: {outcome}, {text:.400}");
}

#[test]
fn an_event_is_found_in_its_envelope() {
    let table = r#"
        {"Source": "shop", "DetailType": "Sold", "Detail": {"n": #}} | PutEvents
        [{"Source": "shop", "DetailType": "Sold", "Detail": «{"n": #}»}] | [0] (PutEvents)
        {"Entries": [{"Source": "shop", "DetailType": "Sold", "Detail": «{"n": #}»}]} | Entries[0] (PutEvents)
        {"Records": [{"body": «@»}]} | Records[0].body (SQS)
        {"messageId": "1", "body": «@»} | body (SQS)
        {"Messages": [{"Body": «@»}]} | Messages[0].Body (SQS)
        {"Messages": [{"Body": «{"Type": "Notification", "Message": «@»}»}]} | Messages[0].Body.Message (SNS)
        {"Records": [{"Sns": {"Message": «@»}}]} | Records[0].Sns.Message (SNS)
        {"requestContext": {}, "requestPayload": @} | requestPayload (Lambda)
        [@] | [0]
        «@» | "…"
    "#;
    for [envelope, part] in rows(table) {
        for n in [1, 2] {
            let result = test(PATTERN, &envelope.replace('@', &event(n)).replace('#', &n.to_string()));
            assert_eq!((result.matches, result.event.as_deref(), &*result.field), (n == 1, Some(part), "detail.n"));
        }
    }
}

#[test]
fn a_pattern_is_found_in_its_envelope() {
    let table = r#"
        {"Name": "sold", "Arn": "a", "EventPattern": «@»} | EventPattern (sold)
        {"Rules": [{"ScheduleExpression": "rate(1 day)"}, {"EventPattern": «@»}]} | Rules[1].EventPattern
        {"EventPattern": @} | EventPattern
        «@» | "…"
        [null, «@»] | [1]
        {"Resources": {"Metadata": {"Type": "AWS::Events::Rule", "Properties": {"EventPattern": @}}}} | Resources.Metadata.Properties.EventPattern
        {"Events": {"A": {"Type": "EventBridgeRule", "Properties": {"Pattern": @}}}} | Events.A.Properties.Pattern
        {"functions": {"a": {"events": [{"eventBridge": {"pattern": @}}]}}} | functions.a.events[0].eventBridge.pattern
        {"planned_values": [{"values": {"event_pattern": «@»}}], "prior_state": {"event_pattern": «@»}} | planned_values[0].values.event_pattern
    "#;
    for [envelope, part] in rows(table) {
        for n in [1, 2] {
            let result = test(&envelope.replace('@', PATTERN), &event(n));
            assert_eq!((result.matches, result.rule.as_deref(), result.pattern.as_deref()), (n == 1, Some(part), Some(PATTERN)));
        }
    }
}

#[test]
fn a_pattern_that_names_a_key_of_the_envelope_is_tested_against_the_envelope() {
    let table = r#"
        {"Records.messageId": ["1"]} | {"Records": [{"messageId": "1", "body": "no JSON"}]}
        {"$or": [{"a": [1]}, {"Source": ["a"]}]} | {"Source": "a", "DetailType": "b", "Detail": "{}"}
        {"EventPattern": {"a": [1]}} | {"EventPattern": {"a": 1}}
    "#;
    for [pattern, event] in rows(table) {
        let row = netsplit_json::to_value(&test(pattern, event));
        assert!(row["matches"] == true && row.as_object().unwrap().len() == 4, "{row}");
    }
}

#[test]
fn an_answer_that_could_mislead_is_qualified_or_withheld() {
    let table = r#"
        {"region": ["x"], "source": ["a"]} | @ | unset-field | region
        {"id": [{"exists": false}]} | [@] | unset-field | id
        {"region": ["x"], "source": ["z"]} | @ | false | field source
        {"Source": ["a"]} | [@] | true | names its key Source
        {"source": [{"exists": false}]} | @ | true | matches the envelope itself
        {"EventPattern": {"source": ["a"]}, "EventBusName": "arn:event-bus/own"} | @ | true | bus own, and the entry goes to default
        {"EventPattern": {"source": ["a"]}, "State": "DISABLED"} | @ | true | disabled
        {"Condition": "Live", "Properties": {"EventPattern": {"source": ["a"]}}} | @ | true | condition Live
        {"Name": "a", "ScheduleExpression": "rate(1 day)"} | @ | no-rule | Schedules
        {"Resources": {"A": {"Type": "AWS::Events::Archive", "Properties": {"EventPattern": {"a": [1]}}}}} | @ | no-rule | archives
        {"Arn": "a", "EventPattern": «{"source": ["${a}"]}»} | @ | false | not replaced
        {"source": ["a"]} | [{"Source": "a", "Detail": "{}"}] | incomplete-entry | DetailType
        {"source": ["a"]} | [{"Source": "a", "DetailType": "b", "Detail": «{"a": 1,}»}] | expected-key | [0].Detail
        {"body": {"a": [1]}} | {"Records": [{"body": «{"a": 1}»}]} | false | filters of Lambda
        {"a": [1]} | {"body": «{"a": 1}»} | false | no value
        {"a": [1]} | {"Records": [{"a": 1}]} | false | Records.a
        {"a": [9007199254740993]} | {"Records": [{"body": «{"a": 9007199254740992}»}]} | false | 9007199254740992
    "#;
    for [pattern, event, expected, says] in rows(table) {
        expect(pattern, &event.replace('@', r#"{"Source": "a", "DetailType": "b", "Detail": "{}"}"#), expected, says);
    }
}

#[test]
fn intrinsic_functions_are_evaluated_or_named() {
    let parameters = json!({
        "Start": {"Type": "String", "Default": "sh"},
        "Both": {"Type": "CommaDelimitedList", "Default": "a, shop"},
        "One": {"Type": "Number", "Default": 1},
        "Stored": {"Type": "AWS::SSM::Parameter::Value<String>", "Default": "shop"},
    });
    let table = r#"
        {"source": [{"prefix": {"Ref": "Start"}}]} | true | the default "sh" of the parameter Start
        {"source": {"Ref": "Both"}} | true | Both
        {"source": [{"Fn::Join": ["o", [{"Ref": "Start"}, "p"]]}]} | true | Start
        {"source": [{"Fn::Sub": ["${Start}${End}", {"End": "op"}]}]} | true | Start
        {"Fn::Sub": «{"detail": {"n": [${One}]}}»} | true | One
        {"detail": {"n": [{"Ref": "One"}]}} | false | needs a string
        {"source": [{"Ref": "Bucket"}, "shop"]} | true | accepts
        {"source": [{"Ref": "Bucket"}], "detail": {"n": [2]}} | false | detail.n
        {"source": [{"Ref": "Stored"}]} | unresolved | Stored is "shop"
        {"source": [{"anything-but": {"Fn::Sub": "${AWS::Region}"}}]} | unresolved | AWS::Region
        {"source": ["{{resolve:ssm:a}}"]} | unresolved | resolve:ssm
        {"detail": {"Fn::If": ["Live", "a", "b"]}} | unresolved | Fn::If
        {"$or": [{"a": [1]}, {"Fn::If": ["Live", {}, {}]}]} | unresolved | Fn::If
        {"Fn::Transform": {}, "source": ["shop"]} | unresolved | Fn::Transform
        {"${Key}": [1]} | unresolved | Key
        {"detail": {"m": [1]}, "detail": {"n": [1]}} | true | more than once
    "#;
    for [pattern, expected, says] in rows(table) {
        let rule = format!(r#"{{"Type": "AWS::Events::Rule", "Properties": {{"EventPattern": {pattern}}}}}"#);
        expect(&format!(r#"{{"Parameters": {parameters}, "Resources": {{"A": {rule}}}}}"#), &event(1), expected, says);
    }
    expect(r#"{"source": {"Fn::Split": [",", "a,shop"]}}"#, &event(1), "unresolved", "Fn::Split");
}

#[test]
fn each_pair_of_a_rule_and_an_event_has_a_result() {
    let all = test(r#"[«{"a": [2]}», «{"a": []}», «{"a": [1]}»]"#, r#"[{"a": 1}, {"a": 2}]"#);
    let reasons: Vec<_> = all.results.iter().flatten().map(|result| result.reason).collect();
    assert_eq!(reasons, ["rejected", "accepted", "refused", "accepted", "rejected"]);
    assert_eq!((all.matches, all.reason, all.pattern), (true, "refused", None));
    assert!(all.text.starts_with("Matches: 2 of 5. Without a result: 1.\nPattern from [0]. Event from [0]. The event does not"));
}

#[test]
fn limits_hold_inside_envelopes() {
    let long = |letters| format!(r#"{{"EventPattern": {{"a": ["{}"]}}}}"#, "x".repeat(letters));
    expect(&long(4086), "{}", "false", "");
    expect(&long(4087), "{}", "too-long", "4097");
    let deep = |n| format!(r#"{{"Records": [{{"body": «{{"a": {}1{}}}»}}]}}"#, "[".repeat(n), "]".repeat(n));
    expect(r#"{"a": [1]}"#, &deep(999), "true", "");
    expect(r#"{"b": [1]}"#, &deep(999), "false", "");
    expect(r#"{"a": [1]}"#, &deep(1000), "too-deep", "Records[0].body");
    let wrapped = |n| format!("{}{}{}", r#"{"messageId": 1, "body": "#.repeat(n), event(1), "}".repeat(n));
    expect(PATTERN, &wrapped(16), "true", "");
    expect(PATTERN, &wrapped(17), "too-many-envelopes", "");
    expect(PATTERN, &format!("[{}]", list(10_001, |_| "{}".into())), "too-many-pairs", "");
    expect(&format!("[{}]", list(501, |_| r#"{"EventPattern": {"a": [1]}}"#.into())), "{}", "too-many-pairs", "");
    let doubled = (0..60).fold(json!("x"), |inner, _| json!({"Fn::Sub": ["${A}${A}", {"A": inner}]}));
    expect(&json!({"EventPattern": {"a": [doubled]}}).to_string(), "{}", "too-large", "");
}

#[test]
fn a_bare_pattern_matches_a_field_that_is_named_like_a_function() {
    expect(r#"{"detail": {"Fn::Sub": ["x"]}}"#, r#"{"detail": {"Fn::Sub": "x"}}"#, "true", "detail.Fn::Sub");
}

#[test]
fn a_match_that_needs_a_guess_is_undecided_and_names_the_guess() {
    let event =
        r#"{"account": "12", "source": "shop", "resources": ["x", "arn:s3:eu:12:logs/a"], "detail": {"to": [{"id": "34"}]}}"#;
    let rule = |pattern| {
        format!(r#"{{"Resources": {{"A": {{"Type": "AWS::Events::Rule", "Properties": {{"EventPattern": {pattern}}}}}}}}}"#)
    };
    let own = r#"{"account": [{"Ref": "AWS::AccountId"}], "source": ["shop"]}"#;
    for (pattern, expected, says) in [
        (own, "unresolved", r#"AWS::AccountId is "12""#),
        (r#"{"account": [{"Ref": "AWS::AccountId"}], "source": ["bank"]}"#, "false", "source"),
        (r#"{"account": {"Ref": "Accounts"}}"#, "unresolved", r#"Accounts is "12""#),
        (r#"{"resources": [{"prefix": {"Fn::Sub": "arn:s3:${Region}:12:${Bucket}/"}}]}"#, "unresolved", r#"Bucket is "logs""#),
        (r#"{"resources": [{"wildcard": {"Fn::Sub": "arn:*:eu:${Id}:*"}}]}"#, "unresolved", r#"Id is "12""#),
        (r#"{"$or": [{"a": [1]}, {"detail": {"to": {"id": [{"Fn::GetAtt": "Q.Id"}]}}}]}"#, "unresolved", r#"Q.Id is "34""#),
        (r#"{"account": [{"Ref": "A"}], "source": [{"Fn::Sub": "${A}"}]}"#, "unresolved", "Ref A"),
        (r#"{"source": [{"Fn::If": ["Live", "a", "b"]}]}"#, "unresolved", "Fn::If"),
    ] {
        expect(&rule(pattern), event, expected, says);
    }
    let message = |pattern: &str| PatternMatch::of_texts(Lang::En, pattern, event).unwrap_err().message;
    assert!(!message(&rule(r#"{"source": [{"Ref": "Needed"}, {"Ref": "Spare"}]}"#)).contains("Spare is"));
    for (name, value, could_match) in
        [("Stage", "shop", true), ("Stage", "bank", false), ("Files", "bank", false), ("AWS::AccountId", "", false)]
    {
        let files = json!({"Type": "AWS::S3::Bucket", "Properties": {"BucketName": value}});
        let rule = json!({"Type": "AWS::Events::Rule", "Properties": {"EventPattern": {"source": [{"Ref": name}]}}});
        let template = json!({"Parameters": {"Stage": {"AllowedValues": [value]}}, "Resources": {"Files": files, "Rule": rule}});
        expect(&template.to_string(), event, "unresolved", name);
        assert_eq!(message(&template.to_string()).contains("could match"), could_match, "{name}");
    }
    expect(&rule(own), r#"{"Source": "shop", "DetailType": "Sold", "Detail": "{}"}"#, "unset-field", "sets the field account");
}
