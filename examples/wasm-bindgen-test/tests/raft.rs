//! Raft with five servers. Two clients keep writing the key x, so the tests use z.

#[cfg(target_arch = "wasm32")]
mod picture;

use netsplit_testing::{Cluster, Options, Request, simulate};
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

fn options() -> Options {
    Options::new().seeds(5)
}

#[wasm_bindgen_test(unsupported = test)]
fn a_crashed_leader_is_replaced_and_restarts_as_a_follower() {
    simulate("raft/play", options(), |cluster| {
        let old = cluster.one("leader");
        let old_term: u64 = cluster.field(old, "term");
        cluster.crash(old);
        let new = cluster.one("leader");
        assert!(cluster.field::<u64>(new, "term") > old_term);

        cluster.restart(old);
        cluster.within("2 s", format!("{old}.role = follower and {old}.leader = {new}"));
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn a_write_survives_the_crash_of_all_servers() {
    simulate("raft/play", options().size(3), |cluster| {
        assert_eq!(cluster.ask("put z 7").outcome, "ok");
        for server in ["S1", "S2", "S3"] {
            cluster.crash(server);
            cluster.restart(server);
        }
        cluster.within("5 s", "all servers: stored.z = 7");
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn two_of_five_servers_elect_no_leader() {
    simulate("raft/play", options(), |cluster| {
        let leader = cluster.one("leader");
        cluster.crash(leader);
        cluster.crash(cluster.one("follower"));
        cluster.crash(cluster.one("follower"));
        cluster.throughout("5 s", "no server with role = leader");

        cluster.restart(leader);
        cluster.within("5 s", "service = up");
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn a_paused_leader_steps_down_when_it_resumes() {
    simulate("raft/play", options(), |cluster| {
        let old = cluster.one("leader");
        cluster.pause(old);
        cluster.within("3 s", "1 server with role = leader");
        assert_eq!(cluster.field::<String>(old, "role"), "leader");

        cluster.resume(old);
        cluster.within("1 s", format!("{old}.role = follower"));
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn only_the_majority_side_of_a_partition_commits() {
    simulate("raft/play", options(), |cluster| {
        cluster.partition(&[cluster.one("leader"), cluster.one("follower"), "client 1"]);
        assert_eq!(cluster.service().state, "down");
        assert_eq!(cluster.ask("put z 1").outcome, "unknown");
        assert_eq!(cluster.ask(Request::new("put z 2").client("client 2")).outcome, "ok");
        assert_eq!(cluster.service().headline, "Only client 2 can write");
        assert_eq!(cluster.service().reason, "Client 1 reaches 2 of 5 servers. A write needs 3.");

        cluster.heal();
        cluster.within("3 s", "all servers: stored.z = 2");
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn a_follower_that_was_cut_off_disrupts_the_leader_only_without_pre_vote() {
    for pre_vote in [false, true] {
        simulate("raft/play", options().setting("pre_vote", pre_vote), |cluster| {
            let leader = cluster.one("leader");
            let term: u64 = cluster.field(leader, "term");
            cluster.partition(&[cluster.one("follower")]);
            cluster.run("2 s");
            cluster.heal();
            cluster.run("2 s");
            let kept_its_term = cluster.field::<u64>(leader, "term") == term;
            assert_eq!(kept_its_term, pre_vote);
        });
    }
}

#[wasm_bindgen_test(unsupported = test)]
fn a_follower_that_is_far_behind_catches_up_from_a_snapshot() {
    simulate("raft/play", options().setting("snapshot_entries", 5), |cluster| {
        let leader = cluster.one("leader");
        let follower = cluster.one("follower");
        cluster.crash(follower);
        cluster.ask("put z 7");
        let index: u64 = cluster.field(leader, "last-index");
        cluster.within("20 s", format!("{leader}.first-index > {index}"));

        cluster.restart(follower);
        cluster.within("3 s", format!("{follower}.stored.z = 7"));
    });
}

#[wasm_bindgen_test(unsupported = test)]
fn a_deposed_leader_answers_no_read() {
    simulate("raft/play", options().traffic(false), read_from_a_deposed_leader);
}

#[wasm_bindgen_test(unsupported = test)]
#[should_panic(expected = "The check `linearizable` failed")]
fn that_test_fails_if_a_leader_reads_without_a_majority() {
    simulate("raft/play", options().traffic(false).broken("local_leader_read"), read_from_a_deposed_leader);
}

fn read_from_a_deposed_leader(cluster: &Cluster) {
    cluster.ask("put z 1");
    let old = cluster.one("leader");
    cluster.partition(&[old, "client 2"]);
    assert_eq!(cluster.ask("put z 2").outcome, "ok");
    assert_ne!(cluster.ask(Request::new("get z").client("client 2").of(old)).outcome, "ok");
}

#[wasm_bindgen_test(unsupported = test)]
fn raft_survives_random_faults() {
    simulate("raft/play", options(), recover_from_random_faults);
}

#[wasm_bindgen_test(unsupported = test)]
#[should_panic(expected = "The check `leader-completeness` failed")]
fn that_test_fails_if_a_server_votes_for_a_shorter_log() {
    simulate("raft/play", options().broken("no_up_to_date_check"), recover_from_random_faults);
}

fn recover_from_random_faults(cluster: &Cluster) {
    cluster.nemesis("10 s");
    cluster.within("5 s", "service = up");
}

#[cfg(target_arch = "wasm32")]
#[wasm_bindgen_test]
fn the_canvas_shows_a_crash_and_a_partition() {
    simulate("raft/play", Options::new(), |cluster| {
        cluster.crash("S2");
        assert!(picture::has_badge(cluster, "S2"));
        assert!(!picture::has_badge(cluster, "S3"));
        cluster.restart("S2");
        assert!(!picture::has_badge(cluster, "S2"));

        cluster.partition(&["S2"]);
        assert!(picture::shows(cluster, "Side B"));
        cluster.heal();
        assert!(!picture::shows(cluster, "Side B"));
    });
}
