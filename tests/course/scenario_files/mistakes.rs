//! One mistake gives no false further errors, and a part of a file that can have no effect says so.

use crate::scenario_files::{errors, read};
use crate::support::command::{netsplit_command, output_for};
use netsplit_scenario::file;
use netsplit_shared_views::notices::notices;
use netsplit_words::Lang;
use regex_lite::Regex;

const STORE: &str = r#"system = "store"
goal = "R1.status = crashed and second R2.status = running"
[plan]
cluster = { servers = 3, clients = 2 }
end = "3 s"
settings = { n = 3, r = 2, w = 2, sync_us = "1 s" }
choices = { mode = "ap", conflicts = "wall_clock" }
mutants = ["no_repair"]
network = { reorder = "5 %", reorder_by = "20 ms" }
operations = [{ at = "100 ms", client = "client 1", ask = "put x 1", of = "R1" }]
generator = { from = "2 s", until = "3 s", every = "100 ms", keys = 1, mix = { get = 1 } }
faults = [{ at = "500 ms", do = { crash = "R1" } }, { at = "1 s", do = { cut = { links = ["R2 -> R3"] } } }]
actions = [{ at = "2 s", do = { restart = "R1" } }]
second = { settings = { r = 1 } }
[prediction]
question = "Which value is read?"
answers = ["1", "none"]
right = 2
[twin]
without = ["no_repair"]
"#;

const ROUTER: &str = r#"system = "router"
[plan]
cluster = { servers = 9, clients = 2 }
end = "100 s"
settings = { regions = 4, ttl_us = "30 s" }
choices = { policy = "weighted" }
nodes = [{ node = "S3", choices = { place = "Sydney" }, settings = { weight = 7 } }, { node = "S7", name = "probe" }]
faults = [{ at = "5 s", do = { crash = "Sydney" } }, { at = "6 s", do = { crash = "probe" } }]
[[steps]]
text = "Take Tokyo down"
do = { crash = "Tokyo" }
until = "Tokyo.status = crashed"
"#;

#[test]
fn a_wrong_setting_leaves_right_names_alone() {
    for (text, was, is, cause) in [
        (STORE, "sync_us = \"1 s\"", "sync_us = 0", "sync_us cannot be 0"),
        (STORE, "r = 2", "r = 4", "cannot wait for R = 4"),
        (STORE, "r = 2", "read = 2", "no setting `read`"),
        (STORE, "\"ap\"", "\"eventual\"", "mode cannot be `eventual`"),
        (STORE, "servers = 3", "servers = 0", "cannot have 0 servers"),
        (STORE, "end = \"3 s\"", "end = \"0 s\"", "longer than 0 s"),
        (STORE, "mutants = [\"no_repair\"]", "mutants = [\"no_repar\"]", "did you mean `no_repair`?"),
        (ROUTER, "node = \"S7\"", "node = \"S70\"", "not the number of a node"),
        (ROUTER, "regions = 4", "regions = 0", "regions cannot be 0"),
        (ROUTER, "regions = 4", "region = 4", "did you mean `regions`?"),
        (ROUTER, "regions = 4", "regions = 8", "too few for 8 regions"),
        (ROUTER, "place = \"Sydney\"", "place = \"Sidney\"", "did you mean `Sydney`?"),
        (ROUTER, "name = \"probe\"", "name = \"probe!\"", "not a valid node name"),
        (ROUTER, "node = \"S3\"", "node = \"Virginia\"", "not the number of a node"),
    ] {
        let found = errors(&text.replace(was, is));
        assert!(matches!(&found[..], [one] if one.contains(cause)), "{is}: {found:#?}");
    }
}

#[test]
fn a_second_mistake_is_still_reported_if_the_first_cannot_have_caused_it() {
    let found = errors(&STORE.replace("sync_us = \"1 s\"", "sync_us = 0").replace("crash = \"R1\"", "crash = \"R7\""));
    assert!(matches!(&found[..], [_, name] if name.contains("`R7`") && name.contains("R3")), "{found:#?}");
}

/// Misspells each key, and gives each value another type, one at a time.
#[test]
fn all_errors_of_one_slip_are_on_its_line() {
    let (key, value) = (Regex::new(r"\b(\w+) = ").unwrap(), Regex::new(r#"= ("[^"]*"|\d+|\[[^\[\]{}]*\])"#).unwrap());
    let (mut refused, mut misplaced) = (0, Vec::new());
    for text in [STORE, ROUTER] {
        read(text);
        let misspelled = key.captures_iter(text).map(|found| (found.get(1).unwrap(), format!("{}x", &found[1])));
        let mistyped = value.captures_iter(text).map(|found| (found.get(1).unwrap(), "1.5".to_owned()));
        for (part, slip) in misspelled.chain(mistyped) {
            let (before, after) = (&text[..part.start()], &text[part.end()..]);
            let line = before.matches('\n').count() as u32 + 1;
            let Err(found) = file::read("a.toml", &format!("{before}{slip}{after}")) else { continue };
            assert!(!found.is_empty(), "{slip} on line {line}");
            refused += 1;
            misplaced.extend(found.iter().filter(|it| it.place.line != line).map(|it| format!("{slip} on line {line}: {it}")));
        }
    }
    assert!(misplaced.is_empty() && refused > 100, "{refused} refused: {misplaced:#?}");
}

/// The notices of a plan with three servers, or of the router's nine, as `path: text`.
fn noticed(system: &str, plan: &str) -> Vec<String> {
    let servers = if system == "router" { 9 } else { 3 };
    let text = format!("system = '{system}'\n[plan]\ncluster = {{ servers = {servers}, clients = 2 }}\nend = '3 s'\n{plan}");
    notices(&read(&text).plan, Lang::En).into_iter().map(|it| format!("{}: {} ({})", it.path, it.text, it.hint)).collect()
}

#[test]
fn a_part_without_effect_is_named_with_what_it_needs() {
    const SKEW: &str = "clocks = [{ node = 'client 2', ahead = '-2 s' }]";
    for (system, plan, path, said) in [
        ("raft", SKEW, "clocks[0]", "A clock skew at client 2 has no effect: this node does not use its wall clock. ()"),
        (
            "store",
            &format!("{SKEW}\nchoices = {{ mode = 'ap', conflicts = 'wall_clock' }}"),
            "clocks[0]",
            "`client_timestamps = 1`",
        ),
        ("store", "choices = { mode = 'ap' }\nsettings = { sloppy = 0 }", "settings.sloppy", "more servers than “Copies (N)”"),
        ("store", "settings = { behaviour = 1 }", "settings.behaviour", "old rules that have since been fixed: version 1"),
        ("lock", SKEW, "clocks[0]", "add \"absolute_expiry\" to `mutants`"),
        ("store", "settings = { w = 2 }", "settings.w", "An effect needs “Store: AP (available)”. (set `mode = \"ap\"` in"),
        ("store", "choices = { mode = 'ap' }\nmutants = ['half_quorum']", "mutants[0]", "`mode = \"cp\"`"),
        ("store", "network.rules = [{ kind = 'Handoff', loss = '50 %' }]", "network.rules[0]", "no node sends this message"),
        ("store", "second = { settings = { w = 2 } }", "second.settings.w", "has no effect here"),
        ("clock", "settings = { truetime = 1 }\ndisk = { fsync = '1 s' }", "disk", "no node writes to disk"),
        ("lock", "settings = { raft = 1, attempts = 5 }", "settings.attempts", "set `raft = 0`"),
        ("router", "settings = { weight = 3 }", "settings.weight", "`policy = \"weighted\"`"),
        ("router", "nodes = [{ node = 'S1', settings = { capacity = 3 } }]", "nodes[0].settings.capacity", "no effect on DNS"),
        ("router", "faults = [{ at = '1 s', do.disk = { node = 'Ireland', act.full = true } }]", "faults[0]", "at Ireland"),
    ] {
        let found = noticed(system, plan);
        assert!(matches!(&found[..], [one] if one.starts_with(&format!("plan.{path}: ")) && one.contains(said)), "{found:#?}");
    }
}

#[test]
fn a_part_that_can_have_an_effect_gets_no_notice() {
    for (system, plan) in [
        ("raft", "clocks = [{ node = 'S1', rate_ppm = 5000 }]"),
        ("store", "choices = { mode = 'ap', conflicts = 'wall_clock' }\nclocks = [{ node = 'R2', ahead = '-2 s' }]"),
        ("store", "settings = { w = 2 }\nsecond = { choices = { mode = 'ap' } }"),
        ("router", "settings = { least_ttl_us = 5 }\nnodes = [{ node = 'client 1', settings = { late_resolvers = 1 } }]"),
    ] {
        assert_eq!(noticed(system, plan), [""; 0], "{plan}");
    }
}

#[test]
fn the_command_line_says_where_a_part_has_no_effect_and_which_fault_is_skipped() {
    let text = "system = 'raft'\n[plan]\ncluster = { servers = 3 }\nend = '1 s'\nclocks = [{ node = 'S2', ahead = '1 s' }]\n\
                faults = [{ at = '500 ms', do = { restart = 'S1' } }]\n\
                [[steps]]\ntext = 'Skew'\ndo.clock-jump = { node = 'S3', by = '1 s' }\nuntil = 'event world.clock'\n";
    let output = output_for(netsplit_command().args(["run", "-"]), text);
    let [out, notices] = [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes));
    assert!(output.status.success() && notices.contains("-:5:11: notice: A clock skew at S2 has no effect"), "{notices}");
    assert!(notices.contains("notice: A clock skew at S3"), "{notices}");
    assert!(out.contains("0.500 s  The planned action “Restart S1” is skipped"), "{out}");
}

#[test]
fn an_error_that_only_the_system_finds_points_at_its_own_line() {
    let ask = |client: &str, ask: &str| format!("{{ at = '1 s', client = '{client}', ask = '{ask}' }}");
    let asks = |good, bad| {
        format!(
            "operations = [\n{},\n{}, # here\n{}]",
            ask(netsplit_scenario::schema::EACH_CLIENT, good),
            ask("c1", bad),
            ask("c2", good)
        )
    };
    let mut misplaced = Vec::new();
    for (system, rest) in [
        ("region", asks("get x", "cas x 1 0").as_str()),
        ("raft", &asks("get x", "put x")),
        ("bus", &asks("order pen 5", "publish pen 1")),
        ("router", &asks("drain Ireland", "drain ap-east-1")),
        ("raft", &format!("[fix]\nlabel = 'Fix'\nhappened = 'It works.'\n[fix.plan]\n{}", asks("get x", "put x"))),
        ("bus", "[plan.generator]\nfrom = '0 s'\nuntil = '1 s'\nevery = '1 s'\nkeys = 1\nmix.publish = 1 # here"),
        ("raft", "[plan.settings]\npre_vote = 1\nheartbeat_us = '900 ms' # here"),
        ("raft", "[plan.second.settings]\npre_vote = 1\nheartbeat_us = '900 ms' # here"),
        ("router", "[plan.settings]\nattempts = 1\ncheck_interval_us = '1 s' # here"),
        ("router", "nodes = [\n{ node = 'S3', choices.place = 'Paris' },\n{ node = 'S4', choices.place = 'Paris' }] # here"),
        ("bus", "[[plan.nodes]]\nnode = 'Billing'\nchoices.queue_type = 'fifo' # here"),
        ("raft", "nodes = [\n{ node = 'S1', name = 'a' },\n{ node = 'S2', name = 'b?' }] # here"),
        ("raft", "[plan.network]\nloss = '1 %'\ndelay = '2 h' # here"),
        ("raft", "network.rules = [\n{ delay = '1 s' },\n{ delay = '2 h' }] # here"),
        ("raft", "clocks = [\n{ node = 'S1', rate_ppm = 5 },\n{ node = 'S2', rate_ppm = -999999 }] # here"),
        ("bus", "actions = [\n{ at = '1 s', do.system = { verb = 'sing', node = 'Bus' } }] # here"),
    ] {
        let text = format!("system = '{system}'\n[plan]\ncluster = {{ servers = 6, clients = 3 }}\nend = '3 s'\n{rest}");
        let line = text.lines().position(|line| line.ends_with("# here")).unwrap() + 1;
        misplaced.extend(
            errors(&text).into_iter().filter(|error| !error.starts_with(&format!("a.toml:{line}:"))).map(|it| (line, it)),
        );
    }
    assert!(misplaced.is_empty(), "{misplaced:#?}");
}
