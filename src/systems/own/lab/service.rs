//! Whether clients are served. Nothing is known about the user's protocol, except that it needs a server.

use super::Own;
use netsplit_base::time::SECOND;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::service::{Expectation, Probe, Quorum, Service};

pub(super) fn judge(probe: &Probe<'_>, _: &CheckedWorld<Own>) -> Service {
    let expectation = Expectation::within(probe, 12, SECOND);
    // A timely error, such as that of a compare-and-set, is the program's answer.
    Quorum::of_servers(probe, 1).service(probe, &Expectation { refusal_us: expectation.patience_us, ..expectation })
}
