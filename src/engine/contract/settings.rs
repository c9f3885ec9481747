//! The settings of a system: one table gives both what the lab shows of them and the `Config` of the system's core.

use super::inspect::SettingInfo;
use netsplit_base::NodeId;
use netsplit_base::names::is_same;
use netsplit_sim::plan::Plan;
use std::ops::RangeInclusive;

/// An hour in microseconds: the greatest value of most settings that are times.
pub const HOUR_US: i64 = 3_600_000_000;

/// A setting of plans and the field of the core's `Config` that it sets. The field's documentation says what it means, and
/// `Config::default()` has its default.
pub struct SettingOf<Config> {
    pub name: &'static str,
    min: i64,
    max: i64,
    value: ValueOf<Config>,
}

enum ValueOf<Config> {
    Field(FieldOf<Config>),
    Special { default: i64 },
}

type FieldOf<Config> = fn(&mut Config) -> &mut dyn Numbered;

/// A setting that sets one field.
pub const fn setting<Config>(name: &'static str, range: RangeInclusive<i64>, field: FieldOf<Config>) -> SettingOf<Config> {
    SettingOf { name, min: *range.start(), max: *range.end(), value: ValueOf::Field(field) }
}

/// A setting that no single field holds: the system reads it from the plan itself.
pub const fn special_setting<Config>(name: &'static str, default: i64, range: RangeInclusive<i64>) -> SettingOf<Config> {
    SettingOf { name, min: *range.start(), max: *range.end(), value: ValueOf::Special { default } }
}

/// The name itself. In a constant, a name that the table lacks is a compile error.
pub const fn setting_name<'a, Config>(name: &'a str, settings: &[SettingOf<Config>]) -> &'a str {
    let mut index = 0;
    while index < settings.len() {
        if is_same(settings[index].name, name) {
            return name;
        }
        index += 1;
    }
    panic!("the system has no setting of this name")
}

/// What the lab shows of these settings. Made once for a system, and kept.
pub fn catalog<Config: Default>(settings: &[SettingOf<Config>]) -> &'static [SettingInfo] {
    let mut defaults = Config::default();
    let mut info = |setting: &SettingOf<Config>| SettingInfo {
        name: setting.name,
        default: match setting.value {
            ValueOf::Field(field) => field(&mut defaults).number(),
            ValueOf::Special { default } => default,
        },
        min: setting.min,
        max: setting.max,
    };
    Vec::leak(settings.iter().map(&mut info).collect())
}

/// The default `Config` with everything that the plan sets.
pub fn config<Config: Default>(settings: &[SettingOf<Config>], plan: &Plan) -> Config {
    config_of(settings, |name| plan.setting(name))
}

/// The same for a node, with what the plan sets for it alone.
pub fn config_at<Config: Default>(settings: &[SettingOf<Config>], plan: &Plan, node: NodeId) -> Config {
    config_of(settings, |name| plan.setting_at(node, name))
}

fn config_of<Config: Default>(settings: &[SettingOf<Config>], planned: impl Fn(&str) -> Option<i64>) -> Config {
    let mut config = Config::default();
    for setting in settings {
        if let (ValueOf::Field(field), Some(number)) = (&setting.value, planned(setting.name)) {
            field(&mut config).set(number);
        }
    }
    config
}

/// The value of a field, as the number that plans write.
pub trait Numbered {
    /// The number that stands for the value.
    fn number(&self) -> i64;
    /// Takes the value that a number stands for. A number that stands for none changes nothing.
    fn set(&mut self, number: i64);
}

macro_rules! numbered {
    ($($kind:ty),*) => {$(
        impl Numbered for $kind {
            fn number(&self) -> i64 {
                *self as i64
            }

            fn set(&mut self, number: i64) {
                *self = number.try_into().unwrap_or(*self);
            }
        }
    )*};
}
numbered!(i32, u16, u32, u64, usize);

impl Numbered for bool {
    fn number(&self) -> i64 {
        i64::from(*self)
    }

    fn set(&mut self, number: i64) {
        *self = number != 0;
    }
}

/// An enum from which a setting chooses a variant.
pub trait OneOf: Copy + PartialEq + 'static {
    /// The variants, by number from 0.
    const ALL: &'static [Self];
}

impl<E: OneOf> Numbered for E {
    fn number(&self) -> i64 {
        E::ALL.iter().position(|variant| variant == self).map_or(0, |at| at as i64)
    }

    fn set(&mut self, number: i64) {
        let variant = usize::try_from(number).ok().and_then(|at| E::ALL.get(at));
        *self = variant.copied().unwrap_or(*self);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::plan::Setting;

    #[derive(Clone, Copy, Debug, PartialEq)]
    enum Order {
        Oldest,
        Newest,
    }

    impl OneOf for Order {
        const ALL: &'static [Order] = &[Order::Oldest, Order::Newest];
    }

    #[derive(Debug, PartialEq)]
    struct Config {
        attempts: u16,
        order: Order,
    }

    impl Default for Config {
        fn default() -> Config {
            Config { attempts: 3, order: Order::Newest }
        }
    }

    const SETTINGS: &[SettingOf<Config>] = &[
        setting("attempts", 1..=9, |config| &mut config.attempts),
        setting("order", 0..=1, |config| &mut config.order),
        special_setting("members", 2, 0..=5),
    ];

    #[test]
    fn defaults_are_those_of_the_config() {
        let shown = catalog(SETTINGS).iter().map(|info| (info.name, info.default, info.min, info.max));
        assert_eq!(shown.collect::<Vec<_>>(), [("attempts", 3, 1, 9), ("order", 1, 0, 1), ("members", 2, 0, 5)]);
    }

    #[test]
    fn a_plan_sets_what_it_names() {
        let config_with = |name: &str, value| {
            let plan = Plan { settings: vec![Setting { name: name.to_owned(), value }], ..Plan::new("any", 1, 1) };
            config(SETTINGS, &plan)
        };
        assert_eq!(config_with("attempts", 5), Config { attempts: 5, ..Config::default() });
        assert_eq!(config_with("order", 0), Config { order: Order::Oldest, ..Config::default() });
        for (name, value) in [("members", 4), ("attempts", -1), ("attempts", 70_000), ("order", 2)] {
            assert_eq!(config_with(name, value), Config::default(), "{name} = {value}");
        }
    }
}
