//! The conditions under which this system's settings, broken rules and faults take effect.

use super::core::config::Config;
use super::core::policy::Policy;
use super::core::rules::Rules;
use netsplit_base::rule;
use netsplit_contract::requirements::Condition::{Above, Is};
use netsplit_contract::requirements::Subject::{self, Disks, Requests, Settings, WallClocks};
use netsplit_contract::requirements::{Requirement, all_nodes};

pub(super) const ALL: &[Requirement] = &[
    WallClocks(all_nodes).need(&[]),
    Disks(|_, node| node != Config::DNS && node != Config::PAYMENTS).need(&[]),
    Settings(&["weight"]).need(&[Is("policy", Policy::Weighted as i64)]),
    Requests("router.no-effect.weigh", |request| request.verb == "weigh").need(&[Is("policy", Policy::Weighted as i64)]),
    Subject::Rules(&[rule!(share)]).need(&[Is("policy", Policy::Weighted as i64)]),
    Settings(&["bias"]).need(&[Is("policy", Policy::Geoproximity as i64)]),
    Settings(&["default_record"]).need(&[Is("policy", Policy::Geolocation as i64)]),
    Subject::Rules(&[rule!(unmatched)]).need(&[Is("policy", Policy::Geolocation as i64)]),
    Settings(&["least_ttl_us"]).need(&[Above("late_resolvers", 0)]),
];
