//! One token in a ring of hosts with links of 1 to 10 ms, in Netsplit's world and in madsim.

use crate::measure::{medians, report, timed};
use crate::ring;
use madsim::net::Endpoint;
use madsim::runtime::Runtime;
use netsplit_sim::trace::NoTrace;
use std::net::SocketAddr;
use std::time::Duration;

/// A whole number of laps in every ring.
const MESSAGES: u32 = 120_000;

pub fn compare() {
    for hosts in [3, 10, 30, 100] {
        let [ours, theirs] = medians([&|| netsplit_rate(hosts), &|| madsim_rate(hosts)]);
        report(&format!("world: one token, {hosts} hosts"), "messages/s", &ours, "madsim", &theirs);
    }
}

fn netsplit_rate(hosts: u8) -> f64 {
    let mut world = ring::world(hosts.into(), 1);
    let ((), seconds) = timed(|| {
        // Each host's start is an event too.
        for _ in 0..MESSAGES + u32::from(hosts) {
            world.step(&mut NoTrace);
        }
    });
    std::hint::black_box(world.run_fingerprint());
    f64::from(MESSAGES) / seconds
}

fn madsim_rate(hosts: u8) -> f64 {
    let mut config = madsim::Config::default();
    config.net.send_latency = Duration::from_millis(1)..Duration::from_millis(10);
    let runtime = Runtime::with_seed_and_config(1, config);
    let start = |host| runtime.create_node().ip(address(host).ip()).build().spawn(pass_token(host, hosts));
    let mut tasks: Vec<_> = (0..hosts).map(start).collect();
    let (result, seconds) = timed(|| runtime.block_on(&mut tasks[0]));
    result.expect("no host is killed").expect("no link fails");
    f64::from(MESSAGES) / seconds
}

/// An address in the simulated network.
fn address(host: u8) -> SocketAddr {
    SocketAddr::from(([192, 0, 2, host + 1], 1))
}

async fn pass_token(host: u8, hosts: u8) -> std::io::Result<()> {
    let endpoint = Endpoint::bind(address(host)).await?;
    let next = address((host + 1) % hosts);
    if host == 0 {
        // Wait until the other hosts listen.
        madsim::time::sleep(Duration::from_secs(1)).await;
        endpoint.send_to_raw(next, 0, Box::new(0_u32)).await?;
    }
    for _ in 0..MESSAGES / u32::from(hosts) {
        let (token, _) = endpoint.recv_from_raw(0).await?;
        endpoint.send_to_raw(next, 0, token).await?;
    }
    Ok(())
}
