//! The pseudocode that the page shows beside the picture.

use super::setup::SETTINGS;
use crate::core::policy::Policy;
use crate::core::rules::MUTANTS;
use crate::core::{decisions, notes};
use netsplit_contract::requirements::Condition::{self, Above, Is};
use netsplit_toolkit::algorithm;

const LATENCY: Condition = Is("policy", Policy::Latency as i64);
const GEOLOCATION: Condition = Is("policy", Policy::Geolocation as i64);
const GEOPROXIMITY: Condition = Is("policy", Policy::Geoproximity as i64);
const WEIGHTED: Condition = Is("policy", Policy::Weighted as i64);
const FAILOVER: Condition = Is("policy", Policy::Failover as i64);
const MULTIVALUE: Condition = Is("policy", Policy::Multivalue as i64);

algorithm! {
    system: "router", settings: SETTINGS, mutants: MUTANTS;

    handler checker "Health checker, for each region and interval" {
        line check "a check passes only on a good reply in time" {
            rust: "checker.rs#conclude rules.rs#passes",
            paper: "Amazon Route 53, How health checks work",
            broken "always_passes": "a check passes even without a reply",
            case silence of [decisions::JUDGES_CHECK] (has_reply, passes) {
                when: has_reply == 0,
                asks: "has {region} replied in time?", test: false, answer: passes,
                yes: "the check passes",
                no: "the check fails",
            }
            case error of [decisions::JUDGES_CHECK] (is_good, passes) {
                when: is_good == 0,
                asks: "has {region} replied without an error?", test: false, answer: passes,
                yes: "the check passes",
                no: "the check fails",
            }
            case good of [decisions::JUDGES_CHECK] (passes) {
                asks: "has {region} replied in time, without an error?", test: true, answer: passes,
                yes: "the check passes",
                no: "the check fails",
            }
        }
        line threshold "change its vote after enough such results in a row" {
            rust: "checker.rs#conclude rules.rs#changes_mind",
            paper: "Amazon Route 53, How health checks work",
            broken "one_result": "change its vote after a single result",
            also: [notes::CHECK_FAILS, notes::TAKES_FOR_DOWN, notes::TAKES_FOR_HEALTHY],
            case failures of [decisions::COUNTS_RESULTS] (passes, count, threshold, changes) {
                when: passes == 0,
                asks: "has it seen {threshold} {threshold|failure|failures} in a row (now {count})?",
                test: count >= threshold, answer: changes,
                yes: "it votes against {region}",
                no: "it still votes for {region}",
            }
            case passes of [decisions::COUNTS_RESULTS] (count, threshold, changes) {
                asks: "has it seen {threshold} {threshold|pass|passes} in a row (now {count})?",
                test: count >= threshold, answer: changes,
                yes: "it votes for {region} again",
                no: "it still votes against {region}",
            }
        }
        line report "report its votes to DNS" {
            rust: "checker.rs#report",
            paper: "Amazon Route 53, How health checks work",
            case votes of [decisions::REPORTS] () {
                says: "{me} tells DNS that it votes for {healthy} of {regions} {regions|region|regions}.",
            }
        }
    }

    handler report "DNS, on a report" {
        line count "count the votes of the checkers that still report" {
            rust: "dns.rs#count_votes dns.rs#expire",
            paper: "Amazon Route 53, How health checks work",
            also: [notes::DROPS_VOTES],
            case checkers of [decisions::COUNTS_CHECKERS] () {
                says: "{me} counts the votes of {checkers} of {all} {all|checker|checkers}.",
                detail: "A report counts for three check intervals.",
            }
        }
        line healthy "a region is healthy if its votes exceed a set share" {
            rust: "dns.rs#mark rules.rs#is_healthy rules.rs#marks_down",
            paper: "Amazon Route 53, How health checks work",
            decides: ["gray": decisions::TALLIES, "gray.remedy": notes::TAKES_OUT],
            broken "one_vote": "a region is healthy only with every vote",
            broken "one_error": "one failed request makes a region unhealthy",
            also: [notes::TAKES_OUT, notes::PUTS_BACK, notes::FINDS_NONE_HEALTHY, notes::HEARS_NO_CHECKER],
            case share of [decisions::TALLIES] (votes, checkers, percent, is_healthy) {
                asks: "is {votes} of {checkers} {checkers|vote|votes} more than {percent} %?", test: 100 * votes > percent * checkers, answer: is_healthy,
                yes: "{region} counts as healthy",
                no: "{region} counts as unhealthy",
                detail: "Only the checkers vote, whatever happens to the users' requests.",
            }
            case unanimous of [decisions::FINDS_ALL_HEALTHY] () {
                says: "{me} keeps every region healthy, because no checker votes against one.",
            }
        }
    }

    handler query "DNS, on a query" {
        line eligible "leave out the regions that are unhealthy or drained" {
            rust: "policy.rs#answer dns.rs#listed",
            paper: "Amazon Route 53, How records are chosen with health checks",
            also: [notes::DRAINS, notes::ENDS_DRAIN, notes::HAS_NO_DRAIN, notes::HAS_NO_ANSWER],
            case left of [decisions::FILTERS] () {
                says: "{me} has {records} {records|record|records} for {users}, of which {healthy} {healthy|is|are} healthy.",
            }
        }
        line fail_open "if none is healthy, treat all of them as healthy" unless [FAILOVER] {
            rust: "rules.rs#eligible",
            paper: "Amazon Route 53, How records are chosen with health checks",
            decides: ["unhealthy": decisions::LACKS_HEALTHY, "unhealthy.remedy": decisions::LACKS_HEALTHY],
            broken "fails_closed": "if none is healthy, give an empty answer",
            also: [notes::FINDS_NONE_HEALTHY],
            case none of [decisions::LACKS_HEALTHY] (healthy, answers) {
                asks: "are all regions unhealthy ({healthy} of {records} healthy)?", test: healthy == 0, answer: answers,
                yes: "it answers as if all were healthy",
                no: "it gives an empty answer",
                detail: "An answer that may be wrong is better than none.",
            }
        }
        line latency "answer with the region of the lowest latency" if [LATENCY] {
            rust: "policy.rs#answer policy.rs#latency_us",
            paper: "Amazon Route 53, Latency-based routing",
            case only of [decisions::PICKS_FASTEST] (region, other) {
                when: region == other,
                says: "{me} names {region} for {users}, because no other region is left.",
            }
            case best of [decisions::PICKS_FASTEST] (latency, other_latency) {
                asks: "is {latency} to {region} at most {other_latency} to {other}?", test: latency <= other_latency, answer: true,
                yes: "it names {region} for {users}",
            }
        }
        line proximity "answer with the nearest region, after each one's bias" if [GEOPROXIMITY] {
            rust: "policy.rs#answer rules.rs#counted_km",
            paper: "Amazon Route 53, Geoproximity routing",
            case only of [decisions::PICKS_NEAREST] (region, other) {
                when: region == other,
                says: "{me} names {region} for {users}, because no other region is left.",
            }
            case best of [decisions::PICKS_NEAREST] (km, other_km) {
                asks: "is {km} km to {region} at most {other_km} km to {other}?", test: km <= other_km, answer: true,
                yes: "it names {region} for {users}",
                detail: "Both include the bias.",
            }
        }
        line area "answer from the smallest area that the users are in" if [GEOLOCATION] {
            rust: "policy.rs#geolocation policy.rs#areas",
            paper: "Amazon Route 53, Geolocation routing",
            case found of [decisions::PICKS_BY_AREA] () {
                says: "{me} names {region} for {users}.",
                detail: "It tries their state, their country, their continent, and then a default record.",
            }
        }
        line unmatched "users who match no record get no address" if [GEOLOCATION] {
            rust: "rules.rs#unmatched",
            paper: "Amazon Route 53, Geolocation routing",
            broken "first_listed": "users who match no record get the first region",
            also: [notes::HAS_NO_ANSWER],
            case none of [decisions::MATCHES_NO_RECORD] (answers) {
                asks: "does a record match {users}?", test: false, answer: answers,
                yes: "it names the first region",
                no: "it gives an empty answer",
            }
        }
        line weighted "draw a region, with chance = weight / total weight" if [WEIGHTED] {
            rust: "policy.rs#weighted rules.rs#share",
            paper: "Amazon Route 53, Weighted routing",
            broken "weight_zero_as_one": "draw a region by weight, and count weight 0 as 1",
            also: [notes::WEIGHS],
            case equal of [decisions::DRAWS] (total) {
                when: total == 0,
                says: "{me} draws {region} for {users}.",
                detail: "All weights are 0, so each region has the same chance.",
            }
            case share of [decisions::DRAWS] (weight) {
                asks: "does weight {weight} of {total} give {region} a chance?", test: weight > 0, answer: true,
                yes: "this draw sends {users} there",
            }
        }
        line primary "name the primary, unless only the secondary is healthy" if [FAILOVER] {
            rust: "policy.rs#answer rules.rs#fails_over",
            paper: "Amazon Route 53, Failover routing",
            case healthy of [decisions::PICKS_BY_RANK] (primary_is_healthy, primary, region) {
                when: primary_is_healthy == 1,
                asks: "is the primary, {primary}, healthy?", test: true, answer: region == primary,
                yes: "it names {region}",
                no: "it names {region}",
            }
            case secondary of [decisions::PICKS_BY_RANK] (secondary_is_healthy, primary, region) {
                when: secondary_is_healthy == 1,
                asks: "is a healthy secondary ready to replace {primary}?", test: true, answer: region != primary,
                yes: "it names {region}",
                no: "it names {region}",
            }
            case neither of [decisions::PICKS_BY_RANK] (primary, region) {
                asks: "is a healthy secondary ready to replace {primary}?", test: false, answer: region != primary,
                yes: "it names {region}",
                no: "it names the unhealthy primary",
            }
        }
        line multivalue "answer with up to eight of them" if [MULTIVALUE] {
            rust: "policy.rs#some",
            paper: "Amazon Route 53, Multivalue answer routing",
            case some of [decisions::LISTS] (eligible) {
                says: "{me} names {count} of {eligible} {eligible|region|regions} for {users}.",
                result: count = eligible.min(8),
            }
        }
    }

    handler resolver "Resolver" {
        line cache "cache an answer for its TTL" {
            rust: "users/mod.rs#hear rules.rs#keeps_us",
            paper: "RFC 1035, section 3.2.1",
            broken "no_cache": "cache no answer",
            broken "ignores_ttl": "cache an answer for an hour, whatever its TTL",
            case minimum of [decisions::CACHES] (ttl, least) {
                when: least > ttl,
                says: "A resolver of {me} keeps the answer for {keeps}.",
                result: keeps = ttl.max(least),
                detail: "Its own minimum of {least} overrides the TTL of {ttl}.",
            }
            case nothing of [decisions::CACHES] (keeps, ttl) {
                when: keeps == 0,
                asks: "does a TTL of {ttl} allow caching?", test: ttl > 0, answer: false,
                no: "the resolver keeps nothing",
            }
            case ttl of [decisions::CACHES] (keeps, ttl) {
                asks: "is {keeps} within the answer's TTL of {ttl}?", test: keeps <= ttl, answer: true,
                yes: "the resolver keeps it that long",
            }
        }
        line reuse "use the cached answer until it expires; then ask DNS" {
            rust: "users/resolver.rs#usable users/mod.rs#reach",
            paper: "RFC 1035, section 7.4",
            decides: ["failover": decisions::KEEPS_SILENT_REGION, "failover.remedy": decisions::KEEPS_SILENT_REGION],
            case silent of [decisions::KEEPS_SILENT_REGION] (age, keeps) {
                asks: "is the cached answer's age of {age} below {keeps}?", test: age < keeps, answer: true,
                yes: "it still names {region}",
                detail: "{region} does not reply, but the cache cannot know.",
            }
            case age of [decisions::AGES_ANSWER] (age, keeps, uses) {
                asks: "is the cached answer's age of {age} below {keeps}?", test: age < keeps, answer: uses,
                yes: "the resolver does not ask DNS",
                no: "the resolver asks DNS again",
            }
        }
    }

    handler users "Users, every second" {
        line connection "stay on an open connection until it closes" if [Above("connection_us", 0)] {
            rust: "users/resolver.rs#connection",
            paper: "RFC 9112, section 9.3",
            case open of [decisions::STAYS_CONNECTED] () {
                says: "Requests from {me} use the open connection to {region}, whatever DNS would answer.",
            }
        }
        line send "send requests to the region in the resolver's answer" unless [MULTIVALUE] {
            rust: "users/mod.rs#begin_second users/resolver.rs#reach",
            paper: "RFC 1034, section 5.2",
            also: [notes::MOVE, notes::LEAVE],
            case requests of [decisions::SENDS] () {
                says: "{count} {count|request|requests} from {me} {count|goes|go} to {region}.",
            }
        }
        line take_turns "use the answer's regions in turn; avoid silent ones" if [MULTIVALUE] {
            rust: "users/resolver.rs#reach users/mod.rs#avoid",
            paper: "Amazon Route 53, Multivalue answer routing",
            also: [notes::AVOID],
            case requests of [decisions::SENDS] () {
                says: "{count} {count|request|requests} from {me} {count|goes|go} to {region}.",
            }
        }
        line timeout "a request fails without an address or a timely reply" {
            rust: "users/mod.rs#give_up users/mod.rs#strand",
            paper: "RFC 1034, section 5.2",
            also: [notes::GET_NO_REPLY, notes::HAVE_NO_ADDRESS],
            case late of [decisions::TIMES_OUT] (waited, timeout) {
                asks: "has {waited} without a reply reached the timeout of {timeout}?", test: waited >= timeout, answer: true,
                yes: "{count} {count|request|requests} to {region} {count|fails|fail}",
            }
        }
    }

    handler region "Region, on requests" {
        line capacity "take what fits its capacity and queue; reject the rest" {
            rust: "region.rs#take region.rs#room",
            paper: "Beyer and others 2016, Handling Overload",
            decides: ["overload": notes::IS_FULL, "overload.remedy": decisions::ADMITS],
            also: [notes::IS_FULL],
            case room of [decisions::ADMITS] (count, room, refused) {
                asks: "{count|does|do} {count} {count|request|requests} fit into its room for {room}?",
                test: count <= room, answer: refused == 0,
                yes: "it rejects none",
                no: "it rejects {refused}",
                detail: "They come from {client}, and it serves {capacity} a second.",
            }
        }
    }

    rare payment "On a payment" {
        line pay "the user sends it with an idempotency key" {
            rust: "users/buyer.rs#send_payment rules.rs#key",
            paper: "draft-ietf-httpapi-idempotency-key-header, section 2.6",
            broken "no_key": "the user sends it without an idempotency key",
            also: [notes::PAYS, notes::HAS_PAID, notes::PAYMENT_HAS_NO_ADDRESS],
        }
        line pay_again "if it fails, try another region with the same key" {
            rust: "users/buyer.rs#pay rules.rs#key",
            paper: "draft-ietf-httpapi-idempotency-key-header, section 2.6",
            broken "no_key": "if it fails, try another region without a key",
            also: [notes::PAYS_ELSEWHERE, notes::PAYMENT_FAILS, notes::PAYMENT_UNKNOWN],
            case retry of [decisions::RETRIES_PAYMENT] (attempt, has_key) {
                asks: "does attempt {attempt} repeat payment {n}?", test: attempt > 1, answer: has_key,
                yes: "it carries the same key",
                no: "it carries no key that says so",
            }
        }
        line charge_once "the payment service charges each key only once" {
            rust: "payments.rs#pay",
            paper: "draft-ietf-httpapi-idempotency-key-header, section 2.6",
            broken "no_key": "the payment service charges every attempt",
            also: [notes::CHARGES, notes::RECOGNIZES],
        }
    }

    rare operator "On an operator's order" {
        line change "DNS saves a new weight or a drain, and confirms it" {
            rust: "dns.rs#change",
            paper: "Amazon Route 53, Weighted routing",
            also: [notes::IGNORES_WEIGHT, notes::CHANGE_UNKNOWN],
            case saves of [decisions::SAVES_ORDER] () {
                says: "{me} changes the record of {region}, and confirms that once it is on disk.",
            }
        }
        line inject "a region fails or delays requests until told to stop" {
            rust: "region.rs#change region.rs#fail",
            paper: "Huang and others 2017, Gray Failure",
            also: [
                notes::STARTS_FAILING, notes::KEEPS_FAILING, notes::IS_SLOWED, notes::STAYS_SLOW, notes::IS_REPAIRED,
                notes::HAS_NO_ERRORS, notes::HAS_NO_DELAY, notes::LOSES_PAYMENT,
            ],
        }
    }

    rare start "DNS and the payment service, on a start" {
        line recover "load the saved state; halt if the disk has failed" {
            rust: "dns.rs#start payments.rs#handle",
            paper: "Amazon Route 53, How health checks work",
            also: [notes::DNS_DISK_CORRUPT, notes::PAYMENTS_DISK_CORRUPT, notes::CANNOT_WRITE],
            case health of [decisions::LOADS_HEALTH] () {
                says: "{me} starts with {healthy} of {regions} {regions|region|regions} marked healthy.",
            }
        }
    }
}
