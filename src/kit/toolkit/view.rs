//! A system's own view: a function from a run at the cursor to a scene.

use crate::past::Past;
use netsplit_contract::run::Run;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_words::Names;
use std::fmt;

/// The id of the shared view of the cluster.
pub const CLUSTER: &str = "cluster";
/// The id of the shared space-time diagram.
pub const SPACE_TIME: &str = "space-time";
/// The id of the shared view of the clients' operations.
pub const HISTORY: &str = "history";

/// A view that only some systems have.
#[derive(Debug)]
pub struct View {
    /// Its id, as `SystemInfo::views` lists it; `view.log.name` is its name.
    pub id: &'static str,
    /// Its place among the tabs.
    pub tab: Tab,
    /// The axis to pan and zoom along. If only part of the view shows time, the scene gives that part the view's name.
    pub axis: Axis,
    /// Draws the view.
    pub draw: fn(&ViewInput<'_>) -> Scene,
}

/// The place of a system's own view among the shared ones. Views with the same place keep the order of the system's entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    /// Before all shared views.
    First,
    /// Right after the first shared view, which is usually the cluster.
    Second,
    /// After all shared views.
    Last,
    /// At the very end. A lesson offers such views only if it opens one of them.
    Advanced,
}

/// The ids for `SystemInfo::views`, from a system's entry and the ids of the shared views that it offers, in their order.
///
/// The compiler works them out, so that a module which needs only a system's description does not link its painters.
#[macro_export]
macro_rules! tabs {
    ($entry:path, $shared:expr) => {
        &const { $crate::view::tab_ids::<{ $entry.pictures.views.len() + $shared.len() }>($entry.pictures.views, &$shared) }
    };
}

/// The ids of all `N` views in the order of their tabs. Use it through [`tabs!`](crate::tabs).
pub const fn tab_ids<const N: usize>(own: &[View], shared: &[&'static str]) -> [&'static str; N] {
    let (first_shared, other_shared) = shared.split_at(1);
    let mut tabs = TabIds { ids: [""; N], count: 0 };
    tabs.add_own(own, Tab::First);
    tabs.add_shared(first_shared);
    tabs.add_own(own, Tab::Second);
    tabs.add_shared(other_shared);
    tabs.add_own(own, Tab::Last);
    tabs.add_own(own, Tab::Advanced);
    tabs.ids
}

/// A list of ids that can grow in a constant.
struct TabIds<const N: usize> {
    ids: [&'static str; N],
    count: usize,
}

impl<const N: usize> TabIds<N> {
    const fn add_own(&mut self, mut views: &[View], tab: Tab) {
        while let [view, rest @ ..] = views {
            if view.tab as u8 == tab as u8 {
                self.add(view.id);
            }
            views = rest;
        }
    }

    const fn add_shared(&mut self, mut ids: &[&'static str]) {
        while let [id, rest @ ..] = ids {
            self.add(id);
            ids = rest;
        }
    }

    const fn add(&mut self, id: &'static str) {
        self.ids[self.count] = id;
        self.count += 1;
    }
}

/// The axis along which a view pans and zooms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Axis {
    /// The view chooses what is visible. If it has a time axis, that still covers [`ViewOptions::span`].
    None,
    /// The view fits its time axis to the latest events. It takes a requested span, but decides itself whether a lesson's span
    /// suits it.
    CloseUp,
    /// The stage, through a camera: [`ViewOptions::camera`].
    Stage,
    /// Log positions: [`ViewOptions::log`].
    Positions,
    /// Time, left to right: [`ViewOptions::span`], with this minimum in microseconds.
    Time(u64),
    /// Also time, but shows the span ahead of the cursor unless another is requested.
    Ahead,
}

/// The input for drawing a view.
#[derive(Clone, Copy)]
pub struct ViewInput<'a> {
    /// The run at the cursor.
    pub run: &'a dyn Run,
    /// The names of nodes.
    pub names: Names,
    /// The cursor, microseconds.
    pub now_us: f64,
    /// The viewer's display options.
    pub options: &'a ViewOptions,
    /// The events up to the cursor.
    pub past: Past<'a>,
}

impl<'a> ViewInput<'a> {
    pub fn actors(&self) -> Actors<'a> {
        Actors { names: self.names, now_us: self.now_us, options: self.options }
    }
}

impl fmt::Debug for ViewInput<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ViewInput").field("now_us", &self.now_us).field("options", self.options).finish_non_exhaustive()
    }
}
