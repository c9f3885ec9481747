use netsplit_testing::{Options, sweep};
use primary_backup::Server;

#[test]
fn the_store_survives_random_faults() {
    sweep("own/play", Options::new().program::<Server>().seeds(100), |cluster| {
        cluster.nemesis("10 s");
        cluster.within("5 s", "3 new operations ok");
    });
}
