//! Spans of Jaeger, Zipkin and OpenTelemetry.

use crate::foreign::forms::{check, open, open_all, times};
use netsplit_import::histories::looks_like_history;
use netsplit_import::traces::{Imported, write};
use netsplit_json::{Value, json};

/// The shop asks for a price: id, parent, service, kind, name, start and duration.
type Row = (u8, u8, &'static str, &'static str, &'static str, u64, u64);
const CALL: [Row; 3] = [
    (3, 2, "pricing", "SERVER", "price", 30, 40),
    (2, 1, "shop", "CLIENT", "ask", 20, 60),
    (1, 0, "shop", "SERVER", "cart", 10, 90),
];
const EVENTS: &str = "shop1 start cart; shop2 start ask; shop3 call price; pricing1 start price <shop3; pricing2 end price; \
                      shop4 end ask; shop5 end cart";
const TRACE: &str = "000000000000000000000000000000fb";

fn hex(id: u8) -> String {
    format!("{id:016x}")
}

fn jaeger() -> Value {
    let span = |(id, parent, service, _, name, start, duration): Row| {
        let references = (parent > 0).then(|| json!([{ "refType": "CHILD_OF", "traceID": TRACE, "spanID": hex(parent) }]));
        json!({ "traceID": TRACE, "spanID": hex(id), "operationName": name, "references": references, "processID": service[..1],
            "startTime": start, "duration": duration })
    };
    json!({ "data": [{ "spans": CALL.map(span), "processes": { "s": { "serviceName": "shop" }, "p": { "serviceName": "pricing" } } }] })
}

fn zipkin((id, parent, service, kind, name, start, duration): Row) -> Value {
    json!({ "traceId": TRACE, "id": hex(id), "parentId": (parent > 0).then(|| hex(parent)), "kind": kind, "name": name,
        "timestamp": start, "duration": duration, "localEndpoint": { "serviceName": service },
        "tags": { "client": "7", "f": "x", "process": "1" } })
}

/// The spans of one resource.
fn otlp((id, parent, service, kind, name, start, duration): Row) -> Value {
    let span = json!({ "traceId": TRACE, "spanId": hex(id), "parentSpanId": if parent > 0 { hex(parent) } else { String::new() },
        "name": name, "kind": format!("SPAN_KIND_{kind}"), "startTimeUnixNano": format!("{start}000"),
        "endTimeUnixNano": (start + duration) * 1000 });
    json!({ "resource": { "attributes": [{ "key": "service.name", "value": { "stringValue": service } }] },
        "scopeSpans": [{ "scope": { "name": "http" }, "spans": [span] }] })
}

fn date(us: u64) -> String {
    format!("1970-01-01T00:00:00.{us:06}Z")
}

fn python((id, parent, service, kind, name, start, duration): Row) -> Value {
    json!({ "name": name, "context": { "trace_id": format!("0x{TRACE}"), "span_id": format!("0x{}", hex(id)) },
        "kind": format!("SpanKind.{kind}"), "parent_id": (parent > 0).then(|| format!("0x{}", hex(parent))),
        "start_time": date(start), "end_time": date(start + duration), "resource": { "attributes": { "service.name": service } } })
}

fn go((id, parent, service, _, name, start, duration): Row) -> Value {
    json!({ "Name": name, "SpanContext": { "TraceID": TRACE, "SpanID": hex(id) }, "Parent": { "SpanID": hex(parent) },
        "StartTime": date(start), "EndTime": date(start + duration), "Attributes": null, "Links": null,
        "Resource": [{ "Key": "service.name", "Value": { "Type": "STRING", "Value": service } }] })
}

fn lines(values: &[Value]) -> String {
    values.iter().map(|value| format!("{value}\n")).collect()
}

fn open_zipkin(rows: &[Row]) -> Imported {
    open(&Value::from_iter(rows.iter().copied().map(zipkin)).to_string())
}

fn written(imported: &Imported) -> String {
    let mut bytes = Vec::new();
    write::jsonl(&[&imported.traces[0]], &mut bytes).expect("memory");
    String::from_utf8(bytes).expect("text")
}

fn forms() -> Vec<String> {
    let (spans, resources) = (CALL.map(zipkin), CALL.map(otlp));
    let request = json!({ "resourceSpans": resources });
    let renamed = |names: &[(&str, &str)]| names.iter().fold(request.to_string(), |text, (old, new)| text.replace(old, new));
    let long = json!({ "resource": { "attributes": [{ "key": "args", "value": { "stringValue": "x".repeat(20_000) } }] } });
    let ids =
        [(TRACE, "AAAAAAAAAAAAAAAAAAAA+w=="), (&hex(1), "AAAAAAAAAAE="), (&hex(2), "AAAAAAAAAAI="), (&hex(3), "AAAAAAAAAAM=")];
    vec![
        jaeger().to_string(),
        format!("{:#}", json!(spans)),
        json!([spans]).to_string(),
        json!({ "data": spans, "links": { "id": "next" } }).to_string(),
        lines(&spans),
        format!("{request:#}"),
        json!({ "result": request }).to_string(),
        lines(&resources.clone().map(|resource| json!({ "resourceSpans": [resource] }))),
        lines(&[json!({ "resourceMetrics": [long] }), request.clone()]),
        renamed(&[("resourceSpans", "batches"), ("scopeSpans", "instrumentationLibrarySpans")]),
        renamed(&ids),
        renamed(&[("Spans", "_spans"), ("SpanId", "_span_id"), ("Id", "_id"), ("TimeUnixNano", "_time_unix_nano")]),
        // The resource follows its spans.
        resources.map(|each| format!("{{\"scopeSpans\":{},\"resource\":{}}}\n", each["scopeSpans"], each["resource"])).concat(),
        CALL.map(|row| format!("{:#}\n", python(row))).concat(),
        lines(&CALL.map(go)),
    ]
}

#[test]
fn one_call_gives_the_same_events_in_every_format() {
    for form in forms() {
        let imported = open(&form);
        check(&imported, EVENTS, &["spans"]);
        assert_eq!(times(&imported), [10, 20, 30, 30, 70, 80, 100], "{form}");
        assert_eq!((imported.traces.len(), imported.traces[0].name.as_str()), (1, TRACE));
        assert!(!looks_like_history(form.as_bytes()), "{form}");
    }
}

#[test]
fn a_file_of_spans_that_is_cut_anywhere_gives_events_or_a_reason() {
    for form in forms().iter().filter(|form| form.len() < 2_000) {
        for end in 0..form.trim_end().len() {
            let imported = open(&form[..end]);
            assert!(imported.partial() || form[..end].trim_end().ends_with('}'), "{}", &form[..end]);
        }
    }
}

#[test]
fn the_files_of_several_services_are_joined_and_traces_are_kept_apart() {
    let (shop, pricing) = (lines(&[python(CALL[1]), python(CALL[2])]), json!([zipkin(CALL[0])]).to_string());
    check(&open_all(&[("pricing", &pricing), ("shop", &shop)]), EVENTS, &["spans", "spans"]);
    let alone = open(&pricing);
    check(&alone, "pricing1 start price; pricing2 end price", &["spans", "span-missing"]);
    assert!(!alone.partial());
    let mixed = open(&CALL.map(|row| format!("{0}\n{1}\n", otlp(row), otlp(row).to_string().replace("fb", "fc"))).concat());
    assert_eq!(mixed.traces.iter().map(|trace| trace.events.len()).collect::<Vec<_>>(), [7, 7]);
}

#[test]
fn a_server_may_share_the_id_of_its_client() {
    let shared = (2, 1, "pricing", "SERVER", "price", 30, 40);
    check(&open_zipkin(&[shared, CALL[1], CALL[2]]), EVENTS, &["spans"]);
    let children = [(4, 2, "pricing", "CLIENT", "sql", 40, 1), (5, 2, "shop", "CLIENT", "dns", 21, 1)];
    let events = written(&open_zipkin(&[children[0], CALL[1], shared, children[1], CALL[2]]));
    assert_eq!((events.matches("call ").count(), events.matches("start ").count()), (1, 5), "{events}");
}

#[test]
fn parts_and_copies_of_a_span_are_one_span() {
    let part =
        json!({ "traceId": TRACE, "id": hex(3), "localEndpoint": { "serviceName": "pricing" }, "tags": { "late": "yes" } });
    let imported = open(&json!([part, zipkin(CALL[0]), zipkin(CALL[1]), zipkin(CALL[1]), zipkin(CALL[2])]).to_string());
    check(&imported, EVENTS, &["spans"]);
    assert!(written(&imported).contains(r#""late":"yes""#));
}

#[test]
fn a_span_may_lack_its_service_its_end_or_its_time() {
    let spans = json!([
        { "traceId": "a", "id": "1", "name": "open", "timestamp": 5, "localEndpoint": { "ipv4": "10.0.0.1" } },
        { "traceId": "a", "id": "2", "parentId": "1", "name": "inner", "timestamp": 6, "duration": 1 },
        { "traceId": "a", "id": "3", "parentId": "2", "name": "late", "localEndpoint": { "serviceName": "b" } },
    ]);
    let events =
        "10.0.0.11 start open; 10.0.0.12 start inner; 10.0.0.13 call late; 10.0.0.14 end inner; b1 start late <10.0.0.13";
    check(&open(&spans.to_string()), events, &["spans", "time-missing"]);
    let unnamed = otlp(CALL[2]).to_string().replace("service.name", "host.arch");
    check(&open(&unnamed), "unknown_service1 start cart; unknown_service2 end cart", &["spans"]);
}

#[test]
fn a_slow_clock_changes_neither_the_order_nor_the_times_of_other_services() {
    let imported = open_zipkin(&[
        (1, 0, "a", "CLIENT", "ask", 1_000, 90),
        (2, 1, "b", "SERVER", "serve", 10, 50),
        (3, 2, "b", "CLIENT", "one", 20, 5),
        (4, 2, "b", "CLIENT", "two", 30, 5),
    ]);
    let events = "a1 start ask; a2 call serve; a3 end ask; b1 start serve <a2; b2 start one; b3 end one; b4 start two; b5 end two; \
                  b6 end serve";
    check(&imported, events, &["spans", "time-back"]);
    assert_eq!(times(&imported), [1_000, 1_000, 1_090, 10, 20, 25, 30, 35, 60]);
}

#[test]
fn version_1_of_zipkin_has_both_sides_in_one_record() {
    let mark =
        |value: &str, at: u64, service: &str| json!({ "value": value, "timestamp": at, "endpoint": { "serviceName": service } });
    let marks = [mark("cs", 1, "a"), mark("sr", 2, "b"), mark("ss", 7, "b"), mark("cr", 8, "a")];
    let local = [json!({ "key": "lc", "value": "cache", "endpoint": { "serviceName": "b" } })];
    let spans = json!([
        { "traceId": "a", "id": "1", "name": "get", "timestamp": 1, "duration": 7, "annotations": marks },
        { "traceId": "a", "id": "2", "parentId": "1", "name": "look", "timestamp": 3, "duration": 1, "binaryAnnotations": local },
    ]);
    let events = "a1 start get; a2 call get; b1 start get <a2; b2 start look; b3 end look; b4 end get; a3 end get";
    check(&open(&spans.to_string()), events, &["spans"]);
}

#[test]
fn a_link_to_an_earlier_span_of_the_trace_is_an_arrow() {
    let linked = |row: Row, trace: &str, id: u8| {
        let mut resource = otlp(row);
        resource["scopeSpans"][0]["spans"][0]["links"] = json!([{ "traceId": trace, "spanId": hex(id) }]);
        resource
    };
    let (send, take) = ((1, 0, "a", "PRODUCER", "send", 1, 5), (2, 0, "b", "CONSUMER", "take", 3, 5));
    let both_ways = open(&lines(&[linked(send, TRACE, 2), linked(take, TRACE, 1)]));
    check(&both_ways, "a1 start send; a2 call take; b1 start take <a2; a3 end send; b2 end take", &["spans"]);
    let elsewhere = open(&lines(&[otlp(send), linked(take, "ee", 1)]));
    check(&elsewhere, "a1 start send; b1 start take; a2 end send; b2 end take", &["spans"]);
    assert!(written(&elsewhere).contains(r#""links":"ee/0000000000000001""#));
}

#[test]
fn attributes_events_and_errors_are_fields() {
    let span = json!({ "spanId": "1", "name": "x", "kind": 3, "startTimeUnixNano": 1000, "events": [{ "name": "retry" }],
        "attributes": [{ "key": "port", "value": { "intValue": "80" } },
            { "key": "to", "value": { "arrayValue": { "values": [{ "stringValue": "a" }, { "boolValue": true }] } } }], "status": { "code": 2, "message": "refused" } });
    let events = written(&open(&json!({ "scopeSpans": [{ "spans": [span] }] }).to_string()));
    for field in
        [r#""span.kind":"client""#, r#""events":"retry""#, r#""port":"80""#, r#""to":"[a, true]""#, r#""error":"refused""#]
    {
        assert!(events.contains(field), "{field} in {events}");
    }
}

#[test]
fn other_output_is_not_taken_for_spans() {
    let log = json!({ "body": "hello", "trace_id": TRACE, "span_id": hex(1) });
    check(&open(&CALL.map(|row| format!("{:#}\n[INFO] served\n{log}\n", python(row))).concat()), EVENTS, &["spans", "skipped"]);
    check(&open(r#"{"resourceLogs":[{"scopeLogs":[]}]}"#), "", &["no-spans"]);
    let events = open(r#"{"events":[{"host":"a","event":"asks","traceId":"1","id":"2","name":"x"}]}"#);
    assert_eq!(events.traces[0].message(&events.traces[0].events[0]), "asks");
}

/// A Jaeger span with its own process.
fn stored((id, parent, service, _, name, start, duration): Row) -> Value {
    json!({ "traceID": TRACE, "spanID": hex(id), "parentSpanID": hex(parent), "operationName": name, "startTime": start,
        "duration": duration, "process": { "serviceName": service }, "tag": { "http@route": "/cart" } })
}

fn base64(id: u8) -> String {
    format!("AAAAAAAAAA{}=", ['A', 'E', 'I', 'M', 'Q'][usize::from(id)])
}

fn grpc((id, parent, service, _, name, start, duration): Row) -> Value {
    let trace = "AAAAAAAAAAAAAAAAAAAA-w==";
    json!({ "traceId": trace, "spanId": base64(id), "operationName": name, "startTime": date(start),
        "references": (parent > 0).then(|| json!([{ "traceId": trace, "spanId": base64(parent) }])),
        "duration": format!("0.{duration:06}s"), "process": { "serviceName": service },
        "tags": [{ "key": "route", "vStr": "/cart", "vBool": false }, { "key": "cached", "vType": "BOOL" },
            { "key": "status", "vType": "INT64", "vInt64": "200" }] })
}

/// A span with some fields replaced. `null` removes a field.
fn with(mut span: Value, changes: Value) -> Value {
    let fields = span.as_object_mut().unwrap();
    fields.extend(changes.as_object().unwrap().clone());
    fields.retain(|_, value| !value.is_null());
    span
}

/// An OpenTelemetry span as a store's document.
fn flat((id, parent, service, _, name, start, duration): Row) -> Value {
    json!({ "traceId": TRACE, "spanId": hex(id), "parentSpanId": hex(parent), "name": name, "serviceName": service,
        "startTime": date(start), "durationInNanos": duration * 1000 })
}

#[test]
fn every_dialect_is_read_whole_in_every_container() {
    let dialects: [fn(Row) -> Value; 10] = [
        stored,
        grpc,
        zipkin,
        flat,
        |row| with(grpc(row), json!({ "startTime": { "nanos": row.5 * 1000 }, "duration": format!("{}000ns", row.6) })),
        |row| with(grpc(row), json!({ "startTime": null, "start_time": date(row.5), "duration": row.6 * 1000 })),
        |row| with(zipkin(row), json!({ "id": base64(row.0), "timestamp": row.5.to_string() })),
        |row| with(flat(row), json!({ "serviceName": null, "service": row.2, "startTime": [0, row.5 * 1000] })),
        |row| with(flat(row), json!({ "serviceName": null, "resource": { "_rawAttributes": [["service.name", row.2]] } })),
        |(id, parent, service, _, name, start, duration)| {
            json!({ "@timestamp": date(start), "TraceId": TRACE, "SpanId": hex(id), "ParentSpanId": hex(parent), "Name": name,
                "Duration": duration * 1000, "Resource": { "service": { "name": service } } })
        },
    ];
    let containers = |spans: [Value; 3]| {
        let each = |wrap: fn(&Value) -> Value| spans.each_ref().map(wrap);
        [
            format!("{:#}", json!(spans)),
            lines(&spans),
            lines(&spans).replace('\n', "\n{\"index\":{\"_id\":\"1\"}}\n"),
            lines(&each(|span| json!({ "result": { "spans": [span] } }))),
            json!({ "took": 1, "hits": { "hits": each(|span| json!({ "_id": "1", "_source": span })) } }).to_string(),
            json!({ "pricing": spans[..1], "shop": spans[1..] }).to_string(),
        ]
    };
    let listed = |row: Row| with(grpc(row), json!({ "process": null, "processId": row.2[..1] }));
    let processes = CALL.map(|row| json!({ "processId": row.2[..1], "process": { "serviceName": row.2 } }));
    let batch = |row: Row| json!({ "process": { "serviceName": row.2 }, "spans": [with(grpc(row), json!({ "process": null }))] });
    let shared = [json!({ "spans": CALL.map(listed), "processMap": processes }).to_string(), lines(&CALL.map(batch))];
    for form in dialects.into_iter().flat_map(|dialect| containers(CALL.map(dialect))).chain(shared) {
        let imported = open(&form);
        assert_eq!(Vec::from_iter(imported.traces.iter().map(|trace| &*trace.name)), [TRACE], "{form}");
        assert_eq!(times(&imported), [10, 20, 30, 30, 70, 80, 100], "{form}");
        check(&imported, EVENTS, &["spans"]);
        assert!(!looks_like_history(form.as_bytes()), "{form}");
    }
}

#[test]
fn the_tags_of_protobuf_and_elasticsearch_keep_their_values() {
    let events = written(&open(&lines(&[grpc(CALL[2]), stored(CALL[1])])));
    for field in [r#""route":"/cart""#, r#""cached":"false""#, r#""status":"200""#, r#""http.route":"/cart""#] {
        assert!(events.contains(field), "{field} in {events}");
    }
}

#[test]
fn a_span_that_would_lose_its_arrow_time_or_service_is_refused() {
    for (changes, code, cause) in [
        (json!({ "startTime": "Tuesday" }), "span-unread", "startTime"),
        (json!({ "startTime": null, "beganTime": 5 }), "span-unread", "beganTime"),
        (json!({ "duration": 40 }), "span-unread", "duration"),
        (json!({ "references": ["2"] }), "span-unread", "references"),
        (json!({ "references": null, "parentRef": "2" }), "span-unread", "parentRef"),
        (json!({ "children": [grpc(CALL[1])] }), "span-unread", "children"),
        (json!({ "process": null, "serviceCode": "pricing" }), "span-unread", "serviceCode"),
        (json!({ "process": null, "processID": "p1" }), "span-process", "p1"),
    ] {
        let imported = open(&lines(&[grpc(CALL[2]), with(grpc(CALL[0]), changes)]));
        check(&imported, "", &[code]);
        let finding = &imported.findings.listed[0];
        assert_eq!((finding.line, &*finding.args[0].1), (2, cause));
    }
    let unnamed = open(&lines(&CALL.map(|row| with(flat(row), json!({ "serviceName": null })))));
    assert_eq!(crate::foreign::found(&unnamed), [("spans", 0, 0), ("span-no-service", 0, 0)]);
}

/// Whether the start of one span happened before that of another.
fn precedes(imported: &Imported, earlier: &str, later: &str) -> bool {
    let trace = &imported.traces[0];
    let start = |name: &str| trace.events.iter().find(|event| trace.message(event) == format!("start {name}")).unwrap();
    trace.happened_before(start(earlier), start(later))
}

fn with_links(row: Row, ids: &[u8]) -> Value {
    let mut resource = otlp(row);
    resource["scopeSpans"][0]["spans"][0]["links"] =
        ids.iter().map(|id| json!({ "traceId": TRACE, "spanId": hex(*id) })).collect();
    resource
}

#[test]
fn what_a_service_does_after_it_has_sent_a_message_is_no_cause_of_the_receipt() {
    let dialects: [fn(Row) -> Value; 7] = [stored, grpc, zipkin, flat, otlp, python, go];
    // The consumer starts after the producer, as it ends, and by a slow clock before it.
    for start in [1_200, 1_050, 3] {
        let rows = [
            (1, 0, "shop", "SERVER", "checkout", 1_000, 600),
            (2, 1, "shop", "PRODUCER", "publish", 1_010, 40),
            (4, 1, "shop", "CLIENT", "commit", 1_050, 50),
            (3, 2, "billing", "CONSUMER", "process", start, 100),
        ];
        for dialect in dialects {
            let form = lines(&rows.map(dialect));
            let imported = open(&form);
            assert!(precedes(&imported, "publish", "process") && !precedes(&imported, "commit", "process"), "{form}");
        }
    }
}

#[test]
fn each_arrow_leaves_within_its_own_span() {
    let sent = |id, name, start| otlp((id, 0, "a", "INTERNAL", name, start, 5));
    let batch = with_links((4, 1, "b", "INTERNAL", "batch", 90, 5), &[1, 2]);
    let events = "a1 start one; a2 call batch; a3 end one; a4 start two; a5 call batch; a6 end two; a7 start idle; a8 end idle; \
                  b1 start batch <a5; b2 end batch";
    check(&open(&lines(&[sent(1, "one", 10), sent(2, "two", 20), sent(3, "idle", 30), batch])), events, &["spans"]);

    let taken = |id, name, start| (id, 1, "b", "CONSUMER", name, start, 5);
    let imported = open_zipkin(&[(1, 0, "a", "PRODUCER", "send", 1, 99), taken(2, "late", 50), taken(3, "early", 20)]);
    let events = "a1 start send; a2 call early; a3 call late; b1 start early <a2; b2 end early; b3 start late <a3; b4 end late; \
                  a4 end send";
    check(&imported, events, &["spans"]);
    assert_eq!(times(&imported)[..3], [1, 1, 1]);
}

#[test]
fn a_slow_clock_reverses_no_link() {
    let send = with_links((1, 0, "a", "PRODUCER", "send", 100, 5), &[2]);
    let linked = open(&lines(&[send.clone(), with_links((2, 0, "b", "CONSUMER", "take", 10, 5), &[1])]));
    assert!(!precedes(&linked, "take", "send"));
    let child = open(&lines(&[send, otlp((2, 1, "b", "SERVER", "take", 10, 5))]));
    assert!(precedes(&child, "send", "take") && !child.partial());
}
