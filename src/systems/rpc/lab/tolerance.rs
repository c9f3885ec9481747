//! What the properties of requests survive.

use super::{Calls, VERBS};
use crate::lab::checks::property;
use netsplit_base::NodeId;
use netsplit_base::names::listed;
use netsplit_contract::promises::{Premise, Promises, Recovery};
use netsplit_contract::tolerance::{Tolerance, first_nodes};

const CHARGE: &str = listed("charge", VERBS);
const READ: &str = listed("read", VERBS);
const REUSE: &str = listed("reuse", VERBS);

pub(super) const PROMISES: Promises = Promises {
    survives_damaged_disks: false,
    premises: &[(property::Recovers, Premise::Defaults)],
    // Goodput is back within `recovery_us`.
    recovery: Some(Recovery { verb: CHARGE, args: &[5], after_us: 12_000_000 }),
};

pub(super) fn limit(Calls { cluster, config }: &Calls, property: &str, tolerance: &mut Tolerance) {
    let last_tier = cluster.servers.saturating_sub(1);
    if matches!(property, property::EffectOnce | property::OkMeansDone | property::FailMeansNone | property::ReadsOwnWrites) {
        // The last tier keeps balances and request ids on its disk only.
        tolerance.disks = vec![NodeId(last_tier)];
    }
    match property {
        property::EffectOnce | property::OkMeansDone => {
            // A request must arrive before its id expires. It takes one hop for each tier, and the server's clock may be fast.
            tolerance.drift_ppm_max = 250_000;
            tolerance.delay_us_max = config.window_us * 4 / 5 / u64::from(last_tier + 1);
            // An id may be used again only while the server remembers it. A client's first call always has its own id.
            tolerance.admits = |tolerance, at_us, operation| {
                operation.verb != REUSE || (at_us <= tolerance.delay_us_max / 2 && operation.args.get(1) == Some(&1))
            };
        }
        property::FailMeansNone => {
            // A middle tier keeps its rejections and the attempts that it has forwarded in memory only.
            tolerance.memories = first_nodes(last_tier);
            // The server rejects a reused id only while it remembers the id, and a copy of the request may come later.
            tolerance.admits = |_, _, operation| operation.verb != REUSE;
        }
        property::Recovers => {
            // Requests that must fail add nothing to the goodput.
            tolerance.admits = |_, _, operation| matches!(&*operation.verb, CHARGE | READ);
            // The server saves a charge before it replies, so no attempt succeeds while that outlasts the timeout.
            tolerance.write_us_max = config.timeout_us / 2;
        }
        _ => {}
    }
}
