//! Tests in a node's own terms: its shown fields, commands, configuration, labels and invariants.

use super::gossip::{Admin, Config, Gossip};
use super::{PLAY, assert_has, failure, link_in};
use netsplit_program::{Command, Context, Input, Node, NodeId, Op, kv};
use netsplit_testing::{Cluster, Options, simulate};
use serde::Deserialize;

fn gossip() -> Options {
    Options::new().program::<Gossip>()
}

fn deaf() -> Options {
    gossip().config(Config { is_deaf_after_restart: true, salt: None })
}

fn add(cluster: &Cluster<'_>, name: &str) -> usize {
    cluster.command("n0", &Admin::Add(name.to_owned()))
}

/// The lines of a report's actions, without their times.
fn actions_in(report: &str) -> Vec<&str> {
    let lines = report.lines().skip_while(|line| *line != "Actions:").skip(1).take_while(|line| line.starts_with("  "));
    lines.map(|line| line.trim_start().split_once("  ").unwrap().1).collect()
}

#[test]
fn a_condition_reads_shown_fields_of_each_type() {
    simulate(PLAY, gossip(), |cluster| {
        cluster.throughout("1 s", "all servers: count = 0, first = null, status = empty, status = running");
        add(cluster, "ann");
        add(cluster, "bob");
        assert!(!cluster.within("1 s", "all servers: count = 2").is_zero());
        cluster.throughout("1 s", "all servers: names = 2, names = [ann, bob], first = ann, is_deaf = false, status = informed");
        cluster
            .throughout("1 s", "exactly 2 servers with own.number >= 1 and n0.own.number = 0 and no server with is_deaf = yes");
    });
    let report = failure(PLAY, gossip(), |cluster| _ = cluster.within("1 s", "all servers: count = 5"));
    assert_has(&report, "Not within 1 s: all servers: count = 5\nFound:\n  n0 has count = 0\n");
}

#[test]
fn a_condition_that_could_not_fail_is_refused() {
    let refusals = [
        ("no server with cuont > 0", "No server shows the field `cuont`. Did you mean `count`? They show: names, count, is_deaf"),
        ("all servers: frist = missing", "No server shows the field `frist`."),
        ("no server with own.nmber = 7", "No server shows the field `own.nmber`."),
        ("not all servers agree on nmes", "No server shows the field `nmes`."),
        ("no server with count = many", "The shown field `count` is 0, which does not suit"),
        ("no server with is_deaf = ture", "The shown field `is_deaf` is false, which does not suit"),
        ("no server with role = leeder", "Did you mean `leader`?"),
        ("n0.count != n1.count", "`all servers agree on`"),
        ("all n1 agree on count", "one server always agrees with itself"),
    ];
    for (condition, refusal) in refusals {
        assert_has(&failure(PLAY, gossip(), |cluster| cluster.throughout("1 s", condition)), refusal);
    }
}

#[test]
fn a_wait_ends_when_the_replicas_agree() {
    simulate(PLAY, gossip(), |cluster| {
        cluster.throughout("1 s", "not all servers agree on first");
        cluster.crash("n2");
        add(cluster, "ann");
        assert!(!cluster.within("1 s", "all running servers agree on names").is_zero());
        assert_eq!(cluster.field::<usize>("n1", "count"), 1);
        cluster.throughout("1 s", "all n0, n1 agree on names and not all servers agree on names");
        cluster.restart("n2");
        cluster.within("1 s", "all servers agree on names and n2.count = 1");
        cluster.crash("n0");
        cluster.throughout("1 s", "all running servers agree on first");
        cluster.crash("n1");
        cluster.throughout("1 s", "not all running servers agree on first");
    });
}

#[test]
fn a_node_without_a_workload_has_no_clients_and_its_labels_are_in_the_report() {
    simulate(PLAY, gossip().seeds(3), |cluster| _ = cluster.nemesis("3 s"));
    let report = failure(PLAY, gossip().size(4), |cluster| {
        add(cluster, "ann");
        cluster.run("1 s");
        panic!("the end");
    });
    assert_has(&report, "Rumor of 1 names");
    assert_has(&report, "  n3  running");
    assert!(!report.contains("client 1") && !report.contains("Packet"), "{report}");
}

#[test]
fn a_command_gets_its_answer_or_fails_with_the_cause() {
    simulate(PLAY, gossip(), |cluster| {
        assert_eq!(cluster.command::<usize>("n2", &Admin::Add("ann".to_owned())), 1);
        assert_eq!(add(cluster, "\"},\"body\":"), 2);
    });
    let failure_of = |command: Admin| failure(PLAY, gossip(), |cluster| _ = cluster.command::<bool>("n1", &command));
    assert_has(&failure_of(Admin::Refuse), "The command \"Refuse\" to n1 was refused.");
    assert_has(&failure_of(Admin::Ignore), "No answer within 60 s: \"Ignore\"");
    assert_has(&failure_of(Admin::Salt), "The answer to \"Salt\" is not a `bool`");
    assert_has(&failure(PLAY, gossip(), |cluster| cluster.command("n0", &7)), "The command 7 cannot be read as");
    let without = Options::new().program::<primary_backup::Server>();
    assert_has(&failure(PLAY, without, |cluster| cluster.command("n0", &7)), "does not implement `Node::command`");
}

/// One server with a store, which a command empties.
struct Flushed(kv::Store);

impl Node for Flushed {
    type Message = ();
    type Record = ();
    type Timer = ();
    type Request = kv::Request;
    const SERVERS: u16 = 1;

    fn start(_: Vec<()>, _: &mut Context<Self>) -> Self {
        Flushed(kv::Store::default())
    }

    fn handle(&mut self, input: Input<Self>, cx: &mut Context<Self>) {
        if let Input::Request { op, request } = input {
            cx.reply(op, &self.0.apply(&request));
        }
    }

    fn command(&mut self, op: Op, command: Command, cx: &mut Context<Self>) {
        cx.answer(op, &self.0.0.len());
        if command.read() {
            self.0.0.clear();
        }
    }
}

#[test]
fn a_command_stands_beside_a_workload_and_travels_in_the_link() {
    let options = Options::new().program::<Flushed>();
    let test = |flushes: bool, cluster: &Cluster<'_>| {
        cluster.ask("write z 7");
        assert!(cluster.command::<usize>("n0", &flushes) > 0);
        cluster.ask("read z");
    };
    simulate(PLAY, options.clone(), |cluster| test(false, cluster));
    let report = failure(PLAY, options.clone(), |cluster| test(true, cluster));
    assert_has(&report, "The check `linearizable` failed");
    assert_has(&report, "Give n0 the command true");
    assert_eq!(failure(link_in(&report), options, |_| {}).lines().next(), report.lines().next());
}

#[test]
fn the_configuration_travels_in_the_link_with_every_digit() {
    let salted = |salt| gossip().config(Config { salt: Some(salt), ..Config::default() });
    let expect =
        |salt: Option<u128>| move |cluster: &Cluster<'_>| assert_eq!(cluster.command::<Option<u128>>("n1", &Admin::Salt), salt);
    let mut link = String::new();
    simulate(PLAY, salted(u128::MAX), |cluster| {
        cluster.run("1 s");
        cluster.crash("n1");
        cluster.restart("n1");
        cluster.run("1 s");
        link = cluster.link();
    });
    simulate(&link, gossip(), expect(Some(u128::MAX)));
    simulate(&link, salted(5), expect(Some(5)));
    simulate(PLAY, gossip(), expect(None));
    assert_has(&failure(PLAY, gossip().config("fast"), |_| {}), "The configuration \"fast\" cannot be read as");
    assert_has(&failure("own/echo", Options::new().config(1), |_| {}), "Only your own node reads the option `config`");
}

fn spread_after_faults(cluster: &Cluster<'_>) {
    cluster.nemesis("10 s");
    cluster.run("1 s");
    add(cluster, "ann");
    cluster.within("3 s", "all servers: count = 1");
}

#[test]
fn a_failed_wait_is_shrunk_to_the_fault_that_it_needs_with_its_repair() {
    simulate(PLAY, gossip().seeds(5), spread_after_faults);
    let report = failure(PLAY, deaf().seeds(5), spread_after_faults);
    assert_has(&report, "Not within 3 s: all servers: count = 1");
    assert_has(&report, "This run was shrunk from");
    let actions = actions_in(&report);
    let stuck = report.matches("has count = 0").count();
    assert_eq!(actions.len(), 2 * stuck + 1, "{report}");
    assert_eq!(actions.iter().filter(|action| action.starts_with("Restart")).count(), stuck, "{report}");
    // The link has the configuration, the command and the short run.
    let again = failure(link_in(&report), gossip(), |cluster| _ = cluster.within("3 s", "all servers: count = 1"));
    assert_eq!(actions_in(&again), actions);
}

#[test]
fn a_shrunk_run_fails_the_same_part_and_passes_the_earlier_waits() {
    // Each of these also fails without any fault, but for another reason.
    let tests: [fn(&Cluster<'_>); 2] = [
        |cluster| _ = cluster.within("1 s", "1 server with is_deaf = true and n0.count = 9"),
        |cluster| {
            cluster.within("1 s", "1 server with is_deaf = true");
            cluster.within("1 s", "n0.count = 9");
        },
    ];
    for test in tests {
        let report = failure(PLAY, deaf(), |cluster| {
            assert!(cluster.nemesis_with("10 s", &["crash", "partition"]).crash > 0);
            test(cluster);
        });
        assert_has(&report, "This run was shrunk from");
        assert_has(&report, "is_deaf=true");
    }
    let report = failure(PLAY, deaf(), |cluster| {
        cluster.nemesis("10 s");
        cluster.within("1 s", "n0.count = 9");
    });
    assert_has(&report, " actions to 0.");
}

/// It never replies.
struct Mute;

impl Node for Mute {
    type Message = ();
    type Record = ();
    type Timer = ();
    type Request = kv::Request;

    fn start(_: Vec<()>, _: &mut Context<Self>) -> Self {
        Mute
    }

    fn handle(&mut self, _: Input<Self>, _: &mut Context<Self>) {}
}

#[test]
fn a_check_that_stays_undecided_is_shrunk_too() {
    let report = failure(PLAY, Options::new().program::<Mute>().traffic(false), |cluster| {
        cluster.nemesis_with("5 s", &["crash", "pause"]);
    });
    assert_has(&report, "The check `requests-succeed` is undecided.");
    assert_has(&report, " actions to 0.");
}

#[test]
fn a_test_that_catches_a_failed_wait_keeps_its_run() {
    simulate(PLAY, gossip(), |cluster| {
        cluster.nemesis("5 s");
        let actions = cluster.lab().run().session().plan().interventions;
        let wait = std::panic::AssertUnwindSafe(|| cluster.within("1 s", "n0.count = 9"));
        assert!(std::panic::catch_unwind(wait).is_err());
        assert_eq!(cluster.lab().run().session().plan().interventions, actions);
    });
}

#[derive(Deserialize)]
struct Counted {
    id: NodeId,
    count: usize,
}

fn none_is_ahead(servers: &[Counted]) -> Result<(), String> {
    match servers.iter().find(|server| server.id != NodeId(0) && server.count > 0) {
        Some(server) => Err(format!("{} knows {} names.", server.id, server.count)),
        None => Ok(()),
    }
}

#[test]
fn an_invariant_gives_its_reason_and_its_link_needs_it() {
    let options = gossip().invariant("secret", none_is_ahead);
    let report = failure(PLAY, options.clone(), |cluster| {
        cluster.crash("n1");
        add(cluster, "ann");
    });
    assert_has(&report, "The invariant \"secret\" is false. n2 knows 1 names.\n");
    assert_eq!(failure(link_in(&report), options, |_| {}).lines().next(), report.lines().next());
    assert_has(
        &failure(link_in(&report), gossip(), |_| {}),
        "This run has failed the invariant \"secret\". Add it to the options.",
    );
}

#[test]
fn an_invariant_may_have_another_spelling_of_a_field() {
    #[derive(Deserialize)]
    struct Spelled {
        #[serde(alias = "count")]
        size: usize,
    }
    simulate(PLAY, gossip().invariant("empty", |servers: &[Spelled]| servers.iter().all(|server| server.size == 0)), |_| {});
}

/// It becomes a learner after a second.
struct Learner(&'static str);

impl Node for Learner {
    type Message = ();
    type Record = ();
    type Timer = ();
    type Request = ();

    fn start(_: Vec<()>, cx: &mut Context<Self>) -> Self {
        cx.set_timer((), std::time::Duration::from_secs(1));
        Learner("follower")
    }

    fn handle(&mut self, _: Input<Self>, _: &mut Context<Self>) {
        self.0 = "learner";
    }

    fn show(&self) -> impl serde::Serialize {
        std::collections::BTreeMap::from([("role", self.0)])
    }
}

#[test]
fn a_node_may_have_a_role_of_its_own() {
    let options = Options::new().program::<Learner>();
    simulate(PLAY, options.clone(), |cluster| {
        cluster.within("2 s", "n2.role = learner");
        assert_eq!(cluster.field::<String>("n2", "role"), "learner");
    });
    assert_has(&failure(PLAY, options, |cluster| cluster.throughout("1 s", "no server with role = leeder")), "Did you mean");
}

#[test]
fn a_field_has_the_name_that_it_has_in_a_condition() {
    simulate(PLAY, gossip(), |cluster| {
        assert_eq!(cluster.field::<String>("n1", "status"), "empty");
        assert_eq!(cluster.field::<String>("n1", "shown.status"), "empty");
        assert_eq!(cluster.field::<u16>("n1", "own.number"), 1);
    });
}

#[test]
fn a_named_fault_that_never_strikes_is_refused() {
    let options = Options::new().program::<Learner>().seeds(20);
    let report = failure(PLAY, options, |cluster| _ = cluster.nemesis_with("2 s", &["crash", "full_disk"]));
    assert_has(&report, "no fault `full_disk` took effect");
}

#[test]
fn an_invariant_on_a_misspelled_optional_field_fails() {
    #[derive(Deserialize)]
    struct Right {
        first: Option<String>,
    }
    #[derive(Deserialize)]
    struct Wrong {
        frist: Option<String>,
    }
    simulate(PLAY, gossip().invariant("none", |servers: &[Right]| servers.iter().all(|server| server.first.is_none())), |_| {});
    let wrong = gossip().seeds(2).invariant("none", |servers: &[Wrong]| servers.iter().all(|server| server.frist.is_none()));
    assert_has(&failure(PLAY, wrong, |_| {}), "reads the field `frist`, which no server has shown. Did you mean `first`?");
}

#[test]
fn the_lab_lists_the_changes_of_a_field_across_restarts() {
    simulate(PLAY, gossip(), |cluster| {
        for n in 0..12 {
            add(cluster, &format!("name {n}"));
            cluster.run("1 s");
        }
        cluster.crash("n1");
        cluster.restart("n1");
        cluster.run("1 s");
        let lab = cluster.lab();
        let values = |field, index| {
            let page = lab.run().user_program().field_changes("n1", field, index);
            (page.total, Vec::from_iter(page.changes.into_iter().map(|change| change.value)).join(" "))
        };
        assert_eq!(values("count", None), (15, "10 11 12 0 12".to_owned()));
        assert_eq!(values("count", Some(3)).1, "0 1 2 3 4 5 6 7 8 9");
        assert_eq!(values("is_deaf", None), (1, "false".to_owned()));
        assert_eq!(values("other", None).0, 0);
    });
}
