//! The exports of this crate's own wasm file. An instance meters one file.

#![expect(unsafe_code, reason = "an export needs its plain name")]

use crate::{Refusal, meter};
use std::cell::RefCell;

/// The most imports that a refusal names.
const NAMES_MAX: usize = 5;

thread_local! {
    /// The file, and then the result.
    static BYTES: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
}

/// Makes room for the file.
#[unsafe(no_mangle)]
extern "C" fn fuel_reserve(length: usize) {
    BYTES.set(vec![0; length]);
}

/// Replaces the file with the metered module, and returns true. Or replaces it with a refusal's kind and details, one on each line.
#[unsafe(no_mangle)]
extern "C" fn fuel_meter() -> bool {
    let result = meter(&BYTES.take());
    let is_metered = result.is_ok();
    BYTES.set(result.unwrap_or_else(|refusal| lines_of(refusal).into_bytes()));
    is_metered
}

#[unsafe(no_mangle)]
extern "C" fn fuel_address() -> *mut u8 {
    BYTES.with_borrow_mut(Vec::as_mut_ptr)
}

#[unsafe(no_mangle)]
extern "C" fn fuel_length() -> usize {
    BYTES.with_borrow(Vec::len)
}

fn lines_of(refusal: Refusal) -> String {
    match refusal {
        Refusal::Invalid(message) => format!("invalid\n{message}"),
        Refusal::Imports(mut names) => {
            if names.len() > NAMES_MAX {
                names.truncate(NAMES_MAX);
                names.push("…".to_owned());
            }
            format!("imports\n{}", names.join("\n"))
        }
        Refusal::Exports(names) => format!("exports\n{}", names.join("\n")),
        Refusal::GoRuntime => "go".to_owned(),
        Refusal::Memory => "memory".to_owned(),
        Refusal::Size => "size".to_owned(),
    }
}
