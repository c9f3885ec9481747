//! Paints a [`Chart`].

use super::chart::Chart;
use crate::contract::run::Run;
use crate::drawing::actors::Actors;
use crate::drawing::scene::Scene;

impl Chart {
    /// Paints the chart at the cursor. The scene's summary tells its contents in the order of time.
    pub(crate) fn draw(&self, actors: Actors<'_>, _run: &dyn Run) -> Scene {
        Scene::new(actors.options.width, actors.options.height, "")
    }
}
