//! The table of the systems, texts and pictures that a program links.
//!
//! It is declared here, and defined once in each program: by `netsplit-registry`, a small module, or a crate's unit tests. So the lab
//! and the systems do not depend on each other, and the linker drops whatever a table does not reach. A core never reads the table.
//!
//! In wasm, a missing table would fail only when the module is loaded. So `scripts/testing/front-pages` links each core without
//! one.

use std::any::Any;
use std::sync::{Mutex, PoisonError};

/// A type of the table's rows. The crate that reads such rows declares it.
pub trait Linked: Any + Sync {}

// The table is a function, because wasm would take a missing static for address 0. A missing function is an import that fails by name.
// The name has the version, so that two versions that Cargo keeps apart, such as 0.1 and 0.2, can share a program.
#[allow(unsafe_code, reason = "only `link!` defines the symbol, with this signature")]
unsafe extern "Rust" {
    safe fn netsplit_linked_table_0_3() -> &'static [&'static dyn Linked];
}

/// Defines the table from a list of statics.
#[macro_export]
macro_rules! link {
    ($($(#[$condition:meta])? $row:path),* $(,)?) => {
        #[unsafe(no_mangle)]
        fn netsplit_linked_table_0_3() -> &'static [&'static dyn $crate::linked::Linked] {
            static TABLE: &[&dyn $crate::linked::Linked] = &[$($(#[$condition])? &$row),*];
            TABLE
        }
    };
}

/// The rows of one type, in the table's order.
pub fn all<T: Linked>() -> impl Iterator<Item = &'static T> {
    netsplit_linked_table_0_3().iter().filter_map(|row| (*row as &dyn Any).downcast_ref())
}

/// The rows of systems from a user's crates, which no table names.
static ADDED: Mutex<Vec<&'static dyn Linked>> = Mutex::new(Vec::new());

/// Adds a row for the rest of the process. Only [`find_added`] sees it, because readers of the table keep indexes.
pub fn add(row: impl Linked) {
    ADDED.lock().unwrap_or_else(PoisonError::into_inner).push(Box::leak(Box::new(row)));
}

/// The first result of a search in the added rows of one type.
pub fn find_added<T: Linked, Found>(search: impl FnMut(&'static T) -> Option<Found>) -> Option<Found> {
    let rows = ADDED.lock().unwrap_or_else(PoisonError::into_inner);
    rows.iter().filter_map(|row| (*row as &dyn Any).downcast_ref()).find_map(search)
}

#[test]
fn the_name_of_the_table_has_the_version() {
    let name = concat!("fn netsplit_linked_table_", env!("CARGO_PKG_VERSION_MAJOR"), "_", env!("CARGO_PKG_VERSION_MINOR"), "(");
    assert_eq!(include_str!("linked.rs").matches(name).count(), 2);
}
