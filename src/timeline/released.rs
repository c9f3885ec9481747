//! The deprecated methods of earlier releases.

use netsplit_base::getter;

impl crate::Session {
    getter!(futures -> random_search: crate::random_search::RandomSearch);
}
