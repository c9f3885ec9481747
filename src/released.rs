//! The modules that have more than their crate: the paths of earlier releases that lead into other crates.
//!
//! An old name within one crate stands at the end of its module.

netsplit_base::aliases! {
    mod protocol = crate::node {
        use Told = crate::node::RecordSummary;
        use raft = crate::systems::raft::core;
        mod kv = crate::systems::replicated::kv { use Answer = crate::systems::replicated::kv::KvResult; }
        mod machine = crate::systems::replicated::machine { use Answer = crate::systems::replicated::machine::ApplyResult; }
        mod clock = crate::systems::clock::core {
            mod message = crate::systems::clock::core::message { use Answer = crate::systems::clock::core::message::ClockResponse; }
        }
        mod rpc = crate::systems::rpc::core {
            mod call = crate::systems::rpc::core::call {
                use Deed = crate::systems::rpc::core::call::CallEvent;
                use Told = crate::systems::rpc::core::call::CallOutcome;
            }
            mod message = crate::systems::rpc::core::message { use Answer = crate::systems::rpc::core::message::Balance; }
            mod server = crate::systems::rpc::core::server { use Deed = crate::systems::rpc::core::server::ServerEvent; }
        }
        mod lock = crate::systems::lock::core {
            use table = crate::systems::replicated::locks::table;
            mod command = crate::systems::replicated::locks::command {
                use Answer = crate::systems::replicated::locks::command::CommandResult;
            }
            mod message = crate::systems::lock::core::message { use Answer = crate::systems::lock::core::message::LockResponse; }
            mod node = crate::systems::lock::core::node { use Deed = crate::systems::lock::core::node::NodeEvent; }
            mod resource = crate::systems::lock::core::resource { use Deed = crate::systems::lock::core::resource::WriteEvent; }
            mod session = crate::systems::lock::core::session { use Deed = crate::systems::lock::core::session::SessionEvent; }
            mod consensus = crate::systems::lock::core::consensus {
                mod replica = crate::systems::lock::core::consensus::replica {
                    use Deed = crate::systems::lock::core::consensus::replica::LeaderEvent;
                }
            }
        }
    }
    mod check {
        use Checker = crate::contract::checker::Checker;
        use verdict = crate::contract::verdict;
        use Status = crate::contract::verdict::Status;
        use Verdict = crate::contract::verdict::Verdict;
        use Witness = crate::contract::verdict::Witness;
        use clock = crate::systems::clock::checks;
        use lock = crate::systems::lock::checks;
        use raft = crate::systems::raft::checks;
        use rpc = crate::systems::rpc::checks;
    }
    mod system = crate::systems {
        use System = crate::contract::system::System;
        use OpenError = crate::contract::validate::OpenError;
        use Run = crate::contract::run::Run;
        use live = crate::contract::live;
        use run = crate::contract::run;
        use corrections = crate::contract::corrections;
        use keys = crate::contract::keys;
        use promises = crate::contract::promises;
        use requests = crate::systems::rpc::requests;
        mod inspect = crate::contract::inspect {
            use Lease = crate::systems::lock::leases::Lease;
            use LeaseKind = crate::systems::lock::leases::LeaseKind;
            use LeaseRow = crate::systems::lock::leases::LeaseRow;
            use LeaseWrite = crate::systems::lock::leases::LeaseWrite;
            use LeasesView = crate::systems::lock::leases::LeasesView;
        }
        mod open = crate::contract::validate {
            use info = crate::systems::info;
            use open = crate::systems::open;
            use systems = crate::systems::systems;
        }
    }
}

/// Scenes, their parts, and SVG.
pub mod drawing {
    pub use netsplit_drawing::*;

    netsplit_base::aliases! {
        mod words = crate::words {
            use filled = crate::words::format;
            use told = crate::words::format_sentence;
            use own = crate::view::sentences::system_text;
            use Context = crate::view::sentences::Context;
            use Headline = crate::view::sentences::Headline;
            use headline = crate::view::sentences::headline;
            use action_sentence = crate::view::sentences::action_sentence;
            use action_title = crate::view::sentences::action_title;
            use cut_label = crate::view::sentences::cut_label;
            use event_sentence = crate::view::sentences::event_sentence;
            use prepare = crate::scenario::library::prepare;
            use island = crate::words::side;
            use island_letter = crate::words::side_letter;
        }
    }
}

/// The text form of a run: scenario files, and the scenarios that come with the laboratory.
pub mod scenario {
    pub use netsplit_scenario::*;

    netsplit_base::aliases! {
        mod foreign = crate::import::traces {
            use finding = crate::import::finding;
            use import = crate::import::traces::importer;
            use json = crate::import::json;
            use pattern = crate::import::regex;
            use text = crate::import::text;
            use Text = crate::import::text::Text;
        }
        mod histories = crate::import::histories {}
        mod link = crate::share::link {}
        mod saved = crate::share::saved {}
        use Link = crate::share::Link;
        use LinkError = crate::share::LinkError;
        use Marks = crate::share::Marks;
        use SavedRun = crate::share::SavedRun;
        type Place = crate::scenario::Location;
    }
    #[cfg(feature = "cli")]
    netsplit_base::aliases! { mod link_text = crate::share::link_text {} }
}

/// Sessions, which rewind and fork a run.
pub mod timeline {
    pub use netsplit_timeline::*;

    netsplit_base::aliases! {
        mod futures = crate::search::random { type Futures = crate::search::RandomSearch; }
        mod shortest = crate::search::shrink { type Shortest = crate::search::Shrinker; }
        type Futures = crate::search::RandomSearch;
        type Shortest = crate::search::Shrinker;
        type Elsewhere = crate::timeline::SavedCursors;
        use Failure = crate::search::Failure;
        use Limits = crate::search::Limits;
        use Outcome = crate::search::Outcome;
    }
}

#[doc(hidden)]
pub mod view {
    pub use netsplit_view::*;

    pub mod space_time {
        pub use netsplit_view::space_time::*;

        netsplit_base::aliases! { mod live = crate::lab::diagram {} }
    }

    pub mod trace_report {
        pub use netsplit_view::trace_report::*;

        netsplit_base::aliases! { type Recorder = crate::lab::recorder::Recorder; }
    }

    netsplit_base::aliases! {
        mod compare = crate::lab::compare {}
        mod failure = crate::lab::failure {}
        mod pair = crate::lab::pair {}
        mod playback = crate::lab::playback {}
        mod report = crate::view::rows { type Speech = crate::view::rows::RowContext; }
        mod words = crate::drawing::words {
            use finding = crate::view::findings::finding;
            use of_trace = crate::view::findings::of_trace;
        }
        use Point = crate::drawing::geometry::Point;
        use layout = crate::drawing::layout;
        use Camera = crate::drawing::layout::Camera;
        use LayoutKind = crate::drawing::layout::LayoutKind;
        use LogPart = crate::drawing::layout::LogPart;
        use Naming = crate::drawing::layout::Naming;
        use Spot = crate::drawing::layout::Spot;
        use ViewOptions = crate::drawing::layout::ViewOptions;
        use palette = crate::drawing::palette;
        use Palette = crate::drawing::palette::Palette;
        use Theme = crate::drawing::palette::Theme;
        use scene = crate::drawing::scene;
        use Scene = crate::drawing::scene::Scene;
        use Shape = crate::drawing::scene::Shape;
        use Target = crate::drawing::scene::Target;
        use svg = crate::drawing::svg;
        use to_inline_svg = crate::drawing::svg::to_inline_svg;
        use to_svg = crate::drawing::svg::to_svg;
        use Lang = crate::words::Lang;
        use Names = crate::words::Names;
        use leases = crate::systems::lock::views::leases;
        use log_grid = crate::systems::replicated::log_grid;
        use LogGridInput = crate::systems::replicated::log_grid::LogGridInput;
        use Window = crate::systems::replicated::log_grid::Window;
        use log_rows = crate::systems::replicated::log_grid::log_rows;
        use log_scene = crate::systems::replicated::log_grid::log_scene;
        use log_window = crate::systems::replicated::log_grid::log_window;
        use plot = crate::systems::rpc::views::plot;
        use requests = crate::systems::rpc::views::requests;
    }
}

/// The catalog of texts in all languages.
pub mod words {
    pub use netsplit_pattern::sentences::{pattern_decision, pattern_refusal};
    pub use netsplit_words::*;
}
