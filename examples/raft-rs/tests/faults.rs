use netsplit_testing::{Options, sweep};
use raft_rs::Server;

#[test]
fn raft_survives_random_faults() {
    let options = Options::new().program::<Server>().seeds(1000).must_reach("a follower installs a snapshot");
    sweep("own/play", options, |cluster| {
        cluster.nemesis("10 s");
        cluster.within("5 s", "3 new operations ok");
    });
}
