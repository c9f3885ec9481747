//! A program file: the bytes themselves, a valid module that is generated from them, and that module with one byte changed.
#![no_main]

#[path = "../../src/browser/fuel/tests/generated.rs"]
mod generated;

use libfuzzer_sys::fuzz_target;
use netsplit_fuel::{FEATURES, meter};

fuzz_target!(|bytes: &[u8]| {
    generated::check(bytes);
    let [low, high, changed, rest @ ..] = bytes else { return };
    let Some(mut file) = generated::file_from(rest) else { return };
    assert!(generated::check(&file), "{:?}", meter(&file));
    let place = usize::from(u16::from_le_bytes([*low, *high])) % file.len();
    file[place] = *changed;
    generated::check(&file);
});
