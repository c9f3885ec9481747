//! Deprecated aliases for the paths and names of earlier releases.
//!
//! A module with old names ends with `released_names!(key)`, which declares the aliases listed here under that key. Unit tests are
//! built without the aliases, so the crate's own code cannot use one.

/// Declares aliases. Each line has an old name and its current path in the crate:
///
/// - `mod old = path { more aliases }` has all items of a module, and `mod old { aliases }` only those listed;
/// - `type Old = path;` is for structs, because only this form makes the compiler warn;
/// - `use Old = path;` is for all other items: a type alias lacks the constructor of a tuple struct and the `use` of a variant.
macro_rules! aliases {
    () => {};
    (mod $old:ident $(= $($new:ident)::+)? { $($inner:tt)* } $($rest:tt)*) => {
        #[cfg(not(test))]
        #[doc(hidden)]
        #[allow(deprecated, unused_imports)]
        #[deprecated = concat!("moved" $(, " to `netsplit", $("::", stringify!($new),)+ "`")?)]
        pub mod $old {
            $(pub use crate::$($new)::+::*;)?
            aliases! { $($inner)* }
        }
        aliases! { $($rest)* }
    };
    (type $old:ident $(<$generic:tt>)? = $($new:ident)::+; $($rest:tt)*) => {
        #[cfg(not(test))]
        #[doc(hidden)]
        #[deprecated = concat!("use `netsplit", $("::", stringify!($new),)+ "`")]
        pub type $old $(<$generic>)? = crate::$($new)::+ $(<$generic>)?;
        aliases! { $($rest)* }
    };
    (use $old:ident = $($new:ident)::+; $($rest:tt)*) => {
        #[cfg(not(test))]
        #[doc(hidden)]
        #[allow(deprecated)]
        #[deprecated = concat!("use `netsplit", $("::", stringify!($new),)+ "`")]
        pub use crate::$($new)::+ as $old;
        aliases! { $($rest)* }
    };
}

/// The aliases of each module.
macro_rules! released_names {
    (root) => {
        aliases! {
            mod protocol = node {
                use Told = node::RecordSummary;
                use raft = systems::raft::core;
                mod kv = systems::replicated::kv { use Answer = systems::replicated::kv::KvResult; }
                mod machine = systems::replicated::machine { use Answer = systems::replicated::machine::ApplyResult; }
                mod clock = systems::clock::core {
                    mod message = systems::clock::core::message { use Answer = systems::clock::core::message::ClockResponse; }
                }
                mod rpc = systems::rpc::core {
                    mod call = systems::rpc::core::call {
                        use Deed = systems::rpc::core::call::CallEvent;
                        use Told = systems::rpc::core::call::CallOutcome;
                    }
                    mod message = systems::rpc::core::message { use Answer = systems::rpc::core::message::Balance; }
                    mod server = systems::rpc::core::server { use Deed = systems::rpc::core::server::ServerEvent; }
                }
                mod lock = systems::lock::core {
                    use table = systems::replicated::locks::table;
                    mod command = systems::replicated::locks::command {
                        use Answer = systems::replicated::locks::command::CommandResult;
                    }
                    mod message = systems::lock::core::message { use Answer = systems::lock::core::message::LockResponse; }
                    mod node = systems::lock::core::node { use Deed = systems::lock::core::node::NodeEvent; }
                    mod resource = systems::lock::core::resource { use Deed = systems::lock::core::resource::WriteEvent; }
                    mod session = systems::lock::core::session { use Deed = systems::lock::core::session::SessionEvent; }
                    mod consensus = systems::lock::core::consensus {
                        mod replica = systems::lock::core::consensus::replica {
                            use Deed = systems::lock::core::consensus::replica::LeaderEvent;
                        }
                    }
                }
            }
            mod check {
                use Checker = contract::checker::Checker;
                use verdict = contract::verdict;
                use Status = contract::verdict::Status;
                use Verdict = contract::verdict::Verdict;
                use Witness = contract::verdict::Witness;
                use clock = systems::clock::checks;
                use lock = systems::lock::checks;
                use raft = systems::raft::checks;
                use rpc = systems::rpc::checks;
            }
            mod system = systems {
                use System = contract::system::System;
                use OpenError = contract::validate::OpenError;
                use Run = contract::run::Run;
                use live = contract::live;
                use run = contract::run;
                use corrections = contract::corrections;
                use keys = contract::keys;
                use promises = contract::promises;
                use requests = systems::rpc::requests;
                mod inspect = contract::inspect {
                    use Lease = systems::lock::leases::Lease;
                    use LeaseKind = systems::lock::leases::LeaseKind;
                    use LeaseRow = systems::lock::leases::LeaseRow;
                    use LeaseWrite = systems::lock::leases::LeaseWrite;
                    use LeasesView = systems::lock::leases::LeasesView;
                }
                mod open = contract::validate {
                    use info = systems::info;
                    use open = systems::open;
                    use systems = systems::systems;
                }
            }
        }
    };
    (base) => {
        aliases! {
            mod draw = base::random {}
            mod plain { use Plain = released::plain::Plain; type Wrong = base::json::DecodeError; use to_json = base::json::to_json; }
            use Which = base::RunSide;
        }
    };
    (judge) => {
        aliases! {
            use Standing = judge::ModelStatus;
        }
    };
    (sim) => {
        aliases! {
            mod fired = sim::fault_counts { type Fired = sim::fault_counts::FaultCounts; }
            mod search = sim::choices {}
            mod second = sim::pair {}
        }
    };
    (traitor) => {
        aliases! {
            use Conduct = sim::traitor::Behavior;
        }
    };
    (world) => {
        aliases! {
            type Seat<C> = sim::world::Host;
        }
    };
    (contract) => {
        aliases! {
            mod core = node {}
            mod mutants = node::mutants {}
            mod open = contract::validate {}
            mod treason = contract::byzantine {
                type Conviction = contract::byzantine::MisbehaviorProof;
                type Testimony = contract::byzantine::SignedMessage;
            }
            mod fall = contract::violation {
                type Fall = contract::violation::FirstViolation;
                use Falls = contract::violation::Violations;
            }
            mod live = contract::system {
                type Live<S> = contract::system::CheckedWorld;
                type Portrait = contract::system::NodeDisplay;
            }
        }
    };
    (verdict) => {
        aliases! {
            type Witness = contract::verdict::ViolationEvidence;
        }
    };
    (drawing) => {
        aliases! {
            mod words = words {
                use filled = words::format;
                use told = words::format_sentence;
                use own = view::sentences::system_text;
                use Context = view::sentences::Context;
                use Headline = view::sentences::Headline;
                use headline = view::sentences::headline;
                use action_sentence = view::sentences::action_sentence;
                use action_title = view::sentences::action_title;
                use cut_label = view::sentences::cut_label;
                use event_sentence = view::sentences::event_sentence;
                use prepare = released::prepare;
                use island = words::side;
                use island_letter = words::side_letter;
            }
        }
    };
    (layout) => {
        aliases! {
            type Spot = drawing::layout::Placement;
        }
    };
    (own) => {
        aliases! { mod trial = systems::own::maelstrom {} }
    };
    (systems) => {
        aliases! {
            type Look<'a> = systems::ViewInput;
            type Shelf = systems::Category;
            use Usual = systems::DefaultValue;
        }
    };
    (raft_core) => {
        aliases! {
            mod node_set = systems::replicated::quorum {}
            type NodeSet = systems::replicated::quorum::NodeSet;
        }
    };
    (lock_command) => {
        aliases! {
            type Place = systems::replicated::locks::command::QueuePosition;
        }
    };
    (lock_checks) => {
        aliases! { mod leases = systems::lock::journal::leases {} }
    };
    (router_checks) => {
        aliases! { mod seconds = systems::router::journal::seconds {} }
    };
    (rpc_checks) => {
        aliases! { mod latency = systems::rpc::journal::latency {} }
    };
    (store_checks) => {
        aliases! { mod reads = systems::store::journal::reads {} }
    };
    (lock_finder) => {
        aliases! {
            type Finder = systems::lock::core::consensus::finder::LeaderFinder;
        }
    };
    (lock_table) => {
        aliases! {
            type Life = systems::replicated::locks::table::LeaseState;
        }
    };
    (lock_resource) => {
        aliases! {
            use Ruling = systems::lock::core::resource::WriteDecision;
        }
    };
    (rpc_message) => {
        aliases! {
            use Says = systems::rpc::core::message::ReplyBody;
        }
    };
    (rpc_rules) => {
        aliases! {
            use Door = systems::rpc::core::rules::BreakerAdmission;
        }
    };
    (router_message) => {
        aliases! {
            use Says = systems::router::core::message::PaymentResult;
        }
    };
    (router_places) => {
        aliases! {
            type Place = systems::router::core::places::MapPlace;
        }
    };
    (timeline) => {
        aliases! {
            mod futures = search::random { type Futures = search::RandomSearch; }
            mod shortest = search::shrink { type Shortest = search::Shrinker; }
            type Futures = search::RandomSearch;
            type Shortest = search::Shrinker;
            type Elsewhere = timeline::SavedCursors;
            use Failure = search::Failure;
            use Limits = search::Limits;
            use Outcome = search::Outcome;
        }
    };
    (timeline_compare) => {
        aliases! {
            type Elsewhere = timeline::SavedCursors;
        }
    };
    (graph_diff) => {
        aliases! {
            type Onlies<'a> = timeline::causal_graph::diff::UniqueEvents;
        }
    };
    (graph_hide) => {
        aliases! {
            type Through = timeline::causal_graph::hide::HiddenPaths;
        }
    };
    (scenario) => {
        aliases! {
            mod foreign = import::traces {
                use finding = import::finding;
                use import = import::traces::importer;
                use json = import::json;
                use pattern = import::regex;
                use text = import::text;
                use Text = import::text::Text;
            }
            mod histories = import::histories {}
            mod link = share::link {}
            mod saved = share::saved {}
            use Link = share::Link;
            use LinkError = share::LinkError;
            use Marks = share::Marks;
            use SavedRun = share::SavedRun;
            type Place = scenario::Location;
        }
    };
    (link_text) => {
        aliases! {
            mod link_text = share::link_text {}
        }
    };
    (diagnostic) => {
        aliases! {
            type Place = scenario::Location;
        }
    };
    (view) => {
        aliases! {
            mod compare = lab::compare {}
            mod failure = lab::failure {}
            mod pair = lab::pair {}
            mod playback = lab::playback {}
            mod report = view::rows { type Speech = view::rows::RowContext; }
            mod words = drawing::words {
                use finding = view::findings::finding;
                use of_trace = view::findings::of_trace;
            }
            use Point = drawing::geometry::Point;
            use layout = drawing::layout;
            use Camera = drawing::layout::Camera;
            use LayoutKind = drawing::layout::LayoutKind;
            use LogPart = drawing::layout::LogPart;
            use Naming = drawing::layout::Naming;
            use Spot = drawing::layout::Spot;
            use ViewOptions = drawing::layout::ViewOptions;
            use palette = drawing::palette;
            use Palette = drawing::palette::Palette;
            use Theme = drawing::palette::Theme;
            use scene = drawing::scene;
            use Scene = drawing::scene::Scene;
            use Shape = drawing::scene::Shape;
            use Target = drawing::scene::Target;
            use svg = drawing::svg;
            use to_inline_svg = drawing::svg::to_inline_svg;
            use to_svg = drawing::svg::to_svg;
            use Lang = words::Lang;
            use Names = words::Names;
            use leases = systems::lock::views::leases;
            use log_grid = systems::replicated::log_grid;
            use LogGridInput = systems::replicated::log_grid::LogGridInput;
            use Window = systems::replicated::log_grid::Window;
            use log_rows = systems::replicated::log_grid::log_rows;
            use log_scene = systems::replicated::log_grid::log_scene;
            use log_window = systems::replicated::log_grid::log_window;
            use plot = systems::rpc::views::plot;
            use requests = systems::rpc::views::requests;
        }
    };
    (rows) => {
        aliases! {
            type ShelfRow = view::rows::CategoryRow;
            type TestimonyRow = view::rows::SignedMessageRow;
        }
    };
    (space_time) => {
        aliases! {
            mod live = lab::diagram {}
            type Sought = view::space_time::SearchState;
            type Look = view::space_time::DiagramOptions;
        }
    };
    (space_time_search) => {
        aliases! {
            type Sought = view::space_time::search::SearchState;
        }
    };
    (trace_report) => {
        aliases! {
            type Recorder = lab::recorder::Recorder;
        }
    };
}

use crate::contract::run::Run;
use crate::contract::system::{CheckedWorld, System};
use crate::sim::world::{Deployment, Host, World};
use crate::systems::lock::core as lock;
use crate::systems::lock::leases::{LeasesView, leases_of};
use crate::systems::rpc::core as rpc;
use crate::systems::rpc::requests::{LoadSecond, RequestsView, load_of, requests_of};

/// System-specific methods that earlier releases offered on every run.
macro_rules! once_asked_of_every_run {
    () => {
        /// Now `systems::lock::leases::leases_of`.
        #[deprecated(note = "use `systems::lock::leases::leases_of`")]
        pub fn leases(&self) -> Option<LeasesView> {
            leases_of(self)
        }

        /// Now `systems::rpc::requests::requests_of`.
        #[deprecated(note = "use `systems::rpc::requests::requests_of`")]
        pub fn requests(&self) -> Option<RequestsView> {
            requests_of(self)
        }

        /// Now `systems::rpc::requests::load_of`.
        #[deprecated(note = "use `systems::rpc::requests::load_of`")]
        pub fn load(&self) -> Vec<LoadSecond> {
            load_of(self)
        }
    };
}

impl dyn Run + '_ {
    once_asked_of_every_run!();
}

impl<S: System> CheckedWorld<S> {
    once_asked_of_every_run!();
}

/// The old name of a getter.
macro_rules! getter {
    ($old:ident -> $new:ident: $result:ty) => {
        #[doc = concat!("Now `", stringify!($new), "`.")]
        #[deprecated = concat!("use `", stringify!($new), "`")]
        #[allow(deprecated)]
        pub fn $old(&self) -> $result {
            self.$new()
        }
    };
}

impl<D: Deployment> World<D> {
    getter!(seats -> hosts: &[Host<D::Node>]);
    getter!(fired -> fault_counts: &crate::sim::fault_counts::FaultCounts);
}

impl lock::client::Client {
    getter!(deeds -> observations: &[lock::session::SessionEvent]);
}

impl lock::consensus::contender::Contender {
    getter!(deeds -> observations: &[lock::session::SessionEvent]);
}

impl lock::consensus::replica::Replica {
    getter!(deed -> observation: lock::consensus::replica::LeaderEvent);
}

impl lock::node::LockNode {
    getter!(deed -> observation: Option<&lock::node::NodeEvent>);
}

impl lock::resource::Resource {
    getter!(deeds -> observations: &[lock::resource::WriteEvent]);
}

impl rpc::client::Client {
    getter!(deeds -> observations: &[rpc::call::CallEvent]);
}

impl rpc::server::Server {
    getter!(deeds -> observations: &[rpc::server::ServerEvent]);
}

impl crate::lab::playback::Playback {
    getter!(speech -> row_context: &crate::view::rows::RowContext);
    getter!(futures -> random_search: crate::search::RandomSearch);
}

impl crate::timeline::Session {
    getter!(futures -> random_search: crate::search::RandomSearch);
}

impl crate::systems::router::core::message::Record {
    getter!(told -> summary: crate::node::RecordSummary);
}

impl crate::contract::inspect::Mutant {
    /// Now `catalog`.
    #[deprecated(note = "use `catalog`")]
    pub fn catalogue<M>(of: &'static [crate::node::mutants::MutantInfo<M>]) -> &'static [Self] {
        Self::catalog(of)
    }
}

/// Does nothing: the catalog needs no preparation.
#[cfg(not(test))]
#[deprecated(note = "not needed")]
pub fn prepare() {}

/// The JSON tree of earlier releases, and the methods that take or return it.
#[cfg(not(test))]
#[allow(deprecated)]
pub(crate) mod plain {
    use crate::base::json::{DecodeError, Input, decode, missing_in};
    use crate::base::json_reader::{Json, Unexpected};
    use crate::share::SavedRun;
    use serde::de::{Deserializer, Visitor};
    use serde_json::Value;

    #[doc(hidden)]
    #[deprecated = "use `serde_json::Value`"]
    #[derive(Clone, Debug, PartialEq)]
    pub enum Plain {
        Null,
        Bool(bool),
        Number(f64),
        Text(String),
        List(Vec<Plain>),
        Object(Vec<(String, Plain)>),
    }

    impl Plain {
        pub fn read<T: serde::de::DeserializeOwned>(&self) -> Result<T, DecodeError> {
            decode(&self.value())
        }

        pub fn get(&self, key: &str) -> Option<&Plain> {
            let Plain::Object(entries) = self else { return None };
            entries.iter().find(|(name, _)| name == key).map(|(_, value)| value)
        }

        pub fn missing_in(&self, other: &Plain) -> Option<String> {
            missing_in(&self.value(), &other.value())
        }

        fn value(&self) -> Value {
            match self {
                Plain::Null => Value::Null,
                Plain::Bool(value) => Value::from(*value),
                Plain::Number(number) => Value::from(*number),
                Plain::Text(text) => Value::from(text.as_str()),
                Plain::List(items) => items.iter().map(Plain::value).collect(),
                Plain::Object(entries) => entries.iter().map(|(key, value)| (key, value.value())).collect(),
            }
        }
    }

    /// Implements methods of a deserializer with those of the tree's `Value`.
    macro_rules! as_value {
        ($($method:ident $(($($argument:ident: $type:ty),*))?)*) => {$(
            fn $method<V: Visitor<'de>>(self, $($($argument: $type,)*)? visitor: V) -> Result<V::Value, DecodeError> {
                Input(&self.value()).$method($($($argument,)*)? visitor)
            }
        )*};
    }

    impl<'de> Deserializer<'de> for &Plain {
        type Error = DecodeError;

        as_value! {
            deserialize_any deserialize_bool deserialize_i8 deserialize_i16 deserialize_i32 deserialize_i64 deserialize_u8
            deserialize_u16 deserialize_u32 deserialize_u64 deserialize_f32 deserialize_f64 deserialize_char deserialize_str
            deserialize_string deserialize_bytes deserialize_byte_buf deserialize_option deserialize_unit deserialize_seq
            deserialize_map deserialize_identifier deserialize_ignored_any deserialize_unit_struct(name: &'static str)
            deserialize_newtype_struct(name: &'static str) deserialize_tuple(length: usize)
            deserialize_tuple_struct(name: &'static str, length: usize)
            deserialize_struct(name: &'static str, fields: &'static [&'static str])
            deserialize_enum(name: &'static str, variants: &'static [&'static str])
        }
    }

    impl SavedRun {
        /// Now `from_json`.
        #[deprecated = "use `from_json`"]
        pub fn read(from: &Plain) -> Result<SavedRun, DecodeError> {
            SavedRun::from_value(&from.value())
        }
    }

    impl Json<'_> {
        /// The next value as a tree that is nested at most `depth` deep.
        #[deprecated = "use `serde_json`"]
        pub fn plain(&mut self, depth: usize) -> Result<Plain, Unexpected> {
            let (mut entries, mut items) = (Vec::new(), Vec::new());
            match self.peek() {
                Some(b'{' | b'[') if depth == 0 => Err(Unexpected { at: self.position(), expected: "0-9 \"" }),
                Some(b'{') => {
                    self.object(|json, key, _| json.plain(depth - 1).map(|value| entries.push((key.into_owned(), value))))?;
                    Ok(Plain::Object(entries))
                }
                Some(b'[') => {
                    self.take(b'[');
                    while !self.take(b']') {
                        if !items.is_empty() && !self.take(b',') {
                            return Err(Unexpected { at: self.position(), expected: ", ]" });
                        }
                        items.push(self.plain(depth - 1)?);
                    }
                    Ok(Plain::List(items))
                }
                Some(b'"') => Ok(Plain::Text(self.string()?.into_owned())),
                _ => self
                    .any()
                    .map(|word| word.parse().map(Plain::Number).or(word.parse().map(Plain::Bool)).unwrap_or(Plain::Null)),
            }
        }
    }
}
