//! Gathers the system's scenarios and translations.

fn main() {
    #[cfg(feature = "lab")]
    netsplit_scenario_syntax::build_script::gather();
}
