//! Decides `SELF_CHECKS`.

use std::env;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-check-cfg=cfg(self_checks)");
    // Cargo calls the profile `test` "debug", too.
    if env::var("PROFILE").is_ok_and(|profile| profile == "debug") || env::var_os("CARGO_CFG_DEBUG_ASSERTIONS").is_some() {
        println!("cargo::rustc-cfg=self_checks");
    }
}
