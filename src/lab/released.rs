//! The deprecated methods of earlier releases.

use netsplit_base::getter;
use netsplit_search::{RandomSearch, Shrinker};

impl crate::playback::Playback {
    getter!(speech -> row_context: &netsplit_view::rows::RowContext);
    getter!(futures -> random_search: RandomSearch);

    /// Starts a random search from the cursor.
    #[deprecated(note = "use `search::Explorer`")]
    #[allow(deprecated)]
    pub fn random_search(&self) -> RandomSearch {
        self.run.session.random_search()
    }

    /// Starts shrinking the violation of a property on the current branch; `None` if it is not violated there.
    #[deprecated(note = "use `search::Explorer`")]
    #[allow(deprecated)]
    pub fn shortest(&mut self, property: &str) -> Option<Shrinker> {
        self.halt();
        self.run.session.shortest(property)
    }
}
