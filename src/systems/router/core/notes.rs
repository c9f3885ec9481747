//! Notes that nodes emit to explain a run. Their sentences are in the catalog, under these keys.

use super::rules::Rules;
use netsplit_base::{Side, note_kinds};

note_kinds! {
    side: Side::Server;

    // Users
    /// More of them reach another region than before.
    MOVE = "router.move", Protocol, None, ["from": Node, "region": Node, "percent": Int] { side: Side::Client };
    /// The last of them leave a region.
    LEAVE = "router.leave", Story, None, ["from": Node, "region": Node] { side: Side::Client };
    /// Requests get no reply.
    GET_NO_REPLY = "router.get-no-reply", Protocol, None, ["region": Node, "count": Int] { side: Side::Client };
    /// They prefer the other addresses of their answers.
    AVOID = "router.avoid", Story, None, ["region": Node, "for": DurationUs] { side: Side::Client };
    /// A payment has no address to go to.
    PAYMENT_HAS_NO_ADDRESS = "router.payment-has-no-address", Story, None, ["n": Int] { side: Side::Client };
    /// An operator's change is not confirmed in time.
    CHANGE_UNKNOWN = "router.change-unknown", Story, None, [] { side: Side::Client };
    /// Requests have no address to go to.
    HAVE_NO_ADDRESS = "router.have-no-address", Protocol, Some(unmatched), ["count": Int] { side: Side::Client };
    /// A payment is sent.
    PAYS = "router.pays", Story, Some(key), ["n": Int, "region": Node] { side: Side::Client };
    /// A payment is tried in another region.
    PAYS_ELSEWHERE = "router.pays-elsewhere", Story, Some(key), ["n": Int, "region": Node, "attempt": Int] { side: Side::Client };
    /// A payment is done.
    HAS_PAID = "router.has-paid", Story, Some(key), ["n": Int, "value": Int] { side: Side::Client };
    /// A payment is given up before it reached any region: nothing was charged.
    PAYMENT_FAILS = "router.payment-fails", Story, None, ["n": Int] { side: Side::Client };
    /// A payment is given up: it may have been charged.
    PAYMENT_UNKNOWN = "router.payment-unknown", Story, None, ["n": Int] { side: Side::Client };

    // Checkers
    /// A check fails.
    CHECK_FAILS = "router.check-fails", Protocol, Some(passes), ["region": Node, "count": Int, "of": Int];
    /// Considers a region unhealthy from now on.
    TAKES_FOR_DOWN = "router.takes-for-down", Protocol, Some(changes_mind), ["region": Node, "count": Int];
    /// Considers a region healthy from now on.
    TAKES_FOR_HEALTHY = "router.takes-for-healthy", Protocol, Some(changes_mind), ["region": Node, "count": Int];

    // The DNS service
    /// A region is unhealthy. Answers name it only if the policy has no healthy alternative.
    TAKES_OUT = "router.takes-out", Story, Some(is_healthy), ["region": Node, "votes": Int, "checkers": Int] { is_major: true };
    /// A region is healthy again.
    PUTS_BACK = "router.puts-back", Story, Some(is_healthy), ["region": Node, "votes": Int, "checkers": Int] { is_major: true };
    /// No region is healthy any more.
    FINDS_NONE_HEALTHY = "router.finds-none-healthy", Story, Some(eligible), ["region": Node] { is_major: true };
    /// A silent checker's votes no longer count.
    DROPS_VOTES = "router.drops-votes", Story, Some(is_healthy), ["checker": Node, "for": DurationUs];
    /// All checkers are silent.
    HEARS_NO_CHECKER = "router.hears-no-checker", Story, Some(is_healthy), [];
    /// Refuses to start: a record is corrupt, and may hold a drain or a weight that it confirmed.
    DNS_DISK_CORRUPT = "router.dns-disk-corrupt", Story, None, [];
    /// An answer names no region.
    HAS_NO_ANSWER = "router.has-no-answer", Protocol, Some(unmatched), ["for": Node];
    /// A record has another weight.
    WEIGHS = "router.weighs", Story, Some(share), ["region": Node, "weight": Int];
    /// The policy does not use the new weight.
    IGNORES_WEIGHT = "router.ignores-weight", Story, None, [];
    /// A region is drained.
    DRAINS = "router.drains", Story, None, ["region": Node];
    /// A region is not drained any more.
    ENDS_DRAIN = "router.ends-drain", Story, None, ["region": Node];
    /// DNS is asked to end a drain that it does not have.
    HAS_NO_DRAIN = "router.has-no-drain", Story, None, ["region": Node];

    // Regions
    /// There is no room for some requests.
    IS_FULL = "router.is-full", Protocol, None, ["count": Int, "client": Node];
    /// Requests of users fail from now on.
    STARTS_FAILING = "router.starts-failing", Story, None, ["percent": Int];
    /// A region has neither errors nor a delay any more.
    IS_REPAIRED = "router.is-repaired", Story, None, [];
    /// A region is asked to end errors that it does not have.
    HAS_NO_ERRORS = "router.has-no-errors", Story, None, [];
    /// A region is asked to end a delay that it does not have.
    HAS_NO_DELAY = "router.has-no-delay", Story, None, [];
    /// A region's errors have ended, but it is still slow.
    STAYS_SLOW = "router.stays-slow", Story, None, ["by": DurationUs];
    /// A region's delay has ended, but requests still fail.
    KEEPS_FAILING = "router.keeps-failing", Story, None, ["percent": Int];
    /// Requests take longer from now on.
    IS_SLOWED = "router.is-slowed", Story, None, ["by": DurationUs];
    /// A payment ends with an error after it was charged.
    LOSES_PAYMENT = "router.loses-payment", Story, None, ["client": Node, "n": Int];

    // The payment service
    /// A charge has reached the disk.
    CHARGES = "router.charges", Story, Some(key), ["client": Node, "n": Int, "key": Key, "value": Int];
    /// Knows a payment by its key.
    RECOGNIZES = "router.recognizes", Story, Some(key), ["client": Node, "n": Int, "value": Int];
    /// Refuses to start: a record is corrupt, and may hold a charge that it confirmed.
    PAYMENTS_DISK_CORRUPT = "router.payments-disk-corrupt", Story, None, [];
    /// The process exits because its disk is full.
    CANNOT_WRITE = "router.cannot-write", Story, None, [];
}
