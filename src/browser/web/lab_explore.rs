//! Lab calls that start a search of the explorer.

use super::answers::{Fallible, answer};
use super::arguments::{Arguments, is_absent};
#[cfg(feature = "tools")]
use super::exploration::Exploration;
use super::lab::{Lab, OpenLab};
use netsplit_contract::validate::MAX_NODES;
use netsplit_json::SAFE_INTEGER_MAX;
use netsplit_lab::explore::{Explorer, Options, STATES_MAX, default_bounds};
use netsplit_search::{Bounds, Method, Seeds};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// The largest value of `depth`, `crashes`, `losses` and `terms`.
const BOUND_MAX: u64 = 250;

#[wasm_bindgen]
impl Lab {
    /// The choices for `explore` in this run, and the default bounds.
    #[wasm_bindgen(unchecked_return_type = "Explorable")]
    pub fn explorable(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| Explorer::of(opened.playback.run()).explorable())
    }

    /// Prepares a search for a run that violates a property or reaches a condition; `run` on the result carries it out. In a pair,
    /// it searches the focused run alone. The lab does not change, and stays usable.
    #[cfg(feature = "tools")]
    #[wasm_bindgen(unchecked_return_type = "Result<Exploration>")]
    pub fn explore(&self, #[wasm_bindgen(unchecked_optional_param_type = "ExploreOptions")] options: JsValue) -> JsValue {
        answer(self.with(|opened, read| {
            let options = Given { read, options: &options }.options(opened)?;
            opened.playback.settle();
            let query = Explorer::of(opened.playback.run()).query(options)?;
            Exploration::new(self, opened, &query).map(JsValue::from)
        }))
    }
}

/// The options of `explore` as JavaScript gave them.
#[derive(Clone, Copy)]
struct Given<'a> {
    read: Arguments,
    options: &'a JsValue,
}

impl Given<'_> {
    fn options(self, opened: &OpenLab) -> Fallible<Options> {
        let (bounds, seeds) = (self.bounds()?, self.seeds()?);
        let is_systematic = self.choice("method", &[("guided", false), ("systematic", true)])?.unwrap_or(false);
        let run = opened.playback.run().session().part(opened.playback.run().focus());
        let properties: Vec<_> = run.info().properties.iter().map(|id| (*id, *id)).collect();
        Ok(Options {
            method: if is_systematic { Method::Systematic(bounds) } else { Method::Guided(seeds) },
            from_cursor: self.choice("from", &[("start", false), ("cursor", true)])?.unwrap_or(false),
            property: self.choice("property", &properties)?.map(str::to_owned),
            until: self.get("until", Arguments::text)?,
            servers: self.whole("servers", 1, MAX_NODES as u64)?.map(|servers| servers as u16),
        })
    }

    fn bounds(self) -> Fallible<Bounds> {
        let default = default_bounds();
        let bound =
            |name, min, default| self.whole(name, min, BOUND_MAX).map(|given| given.map_or(default, |given| given as u32));
        Ok(Bounds {
            depth: bound("depth", 1, default.depth)?,
            crashes: bound("crashes", 0, default.crashes)?,
            losses: bound("losses", 0, default.losses)?,
            epochs: self.whole("terms", 0, BOUND_MAX)?,
            symmetry: self.get("symmetry", Arguments::flag)?.unwrap_or(default.symmetry),
            states: self.whole("states", 1, STATES_MAX)?.unwrap_or(default.states),
        })
    }

    fn seeds(self) -> Fallible<Seeds> {
        let first = self.get("seed", Arguments::seed)?.unwrap_or(0);
        let count = self.whole("seeds", 1, SAFE_INTEGER_MAX)?.unwrap_or(u64::MAX);
        let varies = self.get("varies", Arguments::flag)?.unwrap_or(false);
        Ok(Seeds { range: first..first.saturating_add(count), shard: (1, 1), varies })
    }

    fn whole(self, name: &str, min: u64, max: u64) -> Fallible<Option<u64>> {
        self.get(name, |read, value, place| {
            let number = read.whole(value, place, max).ok().filter(|number| *number >= min);
            number.ok_or_else(|| read.problem("bad-number", place, &[("min", &min.to_string()), ("max", &max.to_string())]))
        })
    }

    fn choice<T: Copy>(self, name: &str, choices: &[(&str, T)]) -> Fallible<Option<T>> {
        self.get(name, |read, value, place| read.choice(value, place, choices))
    }

    /// An option's value; `None` for undefined and null.
    fn get<T>(self, name: &str, convert: impl FnOnce(Arguments, &JsValue, &str) -> Fallible<T>) -> Fallible<Option<T>> {
        let value = self.read.property(self.options, name, "options")?;
        (!is_absent(&value)).then(|| convert(self.read, &value, &format!("options.{name}"))).transpose()
    }
}
