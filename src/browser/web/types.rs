//! Adds the TypeScript declarations to those of wasm-bindgen.

use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = concat!(include_str!("types.d.ts"), "\n", include_str!("rows.d.ts"));
