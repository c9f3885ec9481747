//! `netsplit match`.

use crate::support::command::netsplit_command;
use netsplit_json::json;
use std::fs;
use std::path::Path;

const PATTERN: &str = "{\n  \"city\": [\"Köln\"]\n}";

/// Runs the command in a folder of its own, with the event also on standard input. Returns status, output and errors.
fn run(folder: &str, pattern: &[u8], event: &[u8], arguments: &str) -> (i32, String, String) {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("match").join(folder);
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("p.json"), pattern).unwrap();
    fs::write(folder.join("e.json"), event).unwrap();
    let mut command = netsplit_command();
    command.arg("match").args(arguments.split(' ')).stdin(fs::File::open(folder.join("e.json")).unwrap());
    let output = command.current_dir(folder).output().unwrap();
    (output.status.code().unwrap(), String::from_utf8(output.stdout).unwrap(), String::from_utf8(output.stderr).unwrap())
}

#[test]
fn the_status_and_the_output_say_whether_the_event_matches() {
    let run = |event: &str, arguments| run("status", PATTERN.as_bytes(), event.as_bytes(), arguments);
    let matched = "The event matches. The field city has the value \"Köln\", which the test \"Köln\" accepts.\n";
    assert_eq!(run(r#"{"city": "Köln"}"#, "p.json -"), (0, matched.to_owned(), String::new()));
    let (status, out, _) = run("{}", "--json --lang de p.json e.json");
    let text = "Das Ereignis passt nicht. Das Feld city hat keinen Wert. Es fehlt oder enthält nur Objekte oder leere Arrays.";
    let row = json!({"type": "match", "matches": false, "field": "city", "reason": "absent", "text": text});
    assert_eq!((status, netsplit_json::parse(&out).unwrap()), (1, row));
}

#[test]
fn an_unusable_file_is_named_with_its_cause() {
    let huge = vec![b' '; 5 << 20];
    for (event, arguments, says) in [
        (
            &br#"{"city": "x"}"#[..],
            "e.json p.json",
            "e.json: Field city: A field needs an object or an array of tests. Write [\"x\"].",
        ),
        (b"{\r\n\"city\" 1}", "p.json e.json", "e.json: Line 2, column 8: Invalid JSON."),
        (b"[]", "--json p.json e.json", "e.json: The top level must be a JSON object."),
        (b"{\"city\": \"K\xf6ln\"}", "p.json e.json", "e.json:1:12: The bytes here are not UTF-8"),
        (&huge, "p.json -", "-: The text is larger than 1 MB"),
        (b"{}", "p.json missing.json", "missing.json: "),
    ] {
        let (status, out, errors) = run("unusable", PATTERN.as_bytes(), event, arguments);
        assert!(status == 2 && out.is_empty() && errors.contains(says), "{arguments}: {status} {errors}");
    }
}

#[test]
fn files_match_however_they_were_saved() {
    let savers: [fn(&str) -> Vec<u8>; 3] = [
        |text| format!("\u{feff}{text}\n\n\n").replace('\n', "\r\n").into(),
        |text| format!("\u{feff}{text}\r\n").encode_utf16().flat_map(u16::to_le_bytes).collect(),
        |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_be_bytes).collect(),
    ];
    for save in savers {
        let (status, _, errors) = run("saved", &save(PATTERN), &save(r#"{"city": "K\u00f6ln"}"#), "p.json e.json");
        assert_eq!((status, errors.as_str()), (0, ""));
    }
}

#[test]
fn yaml_is_read_with_its_tags_and_aliases() {
    let table = r#"
        Resources:¶  A:¶    Properties:¶      Role: !GetAtt B.Arn¶      EventPattern:¶        a: [x] | 0 | Resources.A.Properties.EventPattern
        Parameters: {P: {Type: String, Default: y}}¶EventPattern:¶  a:¶    - !Sub "${P}" | 1 | the default "y"
        EventPattern: >¶  {"n": [7]} | 0 | matches
        A:¶  Description: "b¶  c"¶  EventPattern: {¶  "a": [¶  x]¶  } | 0 | A.EventPattern
        Base: &base {a: [y], n: [7]}¶EventPattern: {a: [x], <<: *base} | 0 | each of the 2 fields
        ---¶EventPattern: {a: [y]}¶---¶EventPattern: {a: [x]} | 0 | Matches: 1 of 2.
        - EventPattern: {a: [y]}¶- EventPattern: {a: [z]} | 1 | Matches: 0 of 2.
        - EventPattern: {a: [y]}¶- EventPattern: {a: [!If [c, x, y]]} | 3 | Undecided: 1.
        - EventPattern: {a: [!Ref x]}¶- EventPattern: {a: []} | 2 | Without a result: 2.
        a: [y]¶a: [x] | 0 | p.json: notice: The field a is given more than once
        n: ['7', !!str 7] | 1 | needs a string
        a: [!Ref x] | 3 | assumes that x
        a: !If [Live, x, y] | 3 | Undecided. 
        a: [on] | 2 | Without quotes, on is
        n: [007] | 2 | Without quotes, 007 is
        d:¶~~a: [x] | 2 | p.json:2:1: Here is a no-break space
        a:~[x] | 2 | no-break space
        a: [x¶b: [y] | 2 | Invalid YAML
        a: &a [*a] | 2 | 200 levels
        a: {[b]: c} | 2 | not a string
    "#;
    let doubling: String = (1..40).map(|n| format!("¶k{n}: &k{n} [*k{0}, *k{0}]", n - 1)).collect();
    let table = format!("{table}\nk0: &k0 x{doubling} | 2 | aliases expand\n{}x | 2 | 200 levels", "- ".repeat(5000));
    for [yaml, expected, says] in super::rows(&table) {
        let saved = format!("\u{feff}{yaml}").replace('¶', "\r\n").replace('~', "\u{a0}");
        let (status, out, errors) = run("yaml", saved.as_bytes(), br#"{"a": "x", "n": 7}"#, "p.json e.json");
        assert!(status.to_string() == expected && format!("{out}{errors}").contains(says), "{yaml:.200}: {status} {out}{errors}");
    }
}
