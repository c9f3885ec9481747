//! The deprecated methods of earlier releases.

use netsplit_base::getter;

impl crate::playback::Playback {
    getter!(speech -> row_context: &netsplit_view::rows::RowContext);
    getter!(futures -> random_search: netsplit_search::RandomSearch);
}
