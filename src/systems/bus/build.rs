//! Gathers the system's scenarios and translations.

fn main() {
    #[cfg(feature = "lab")]
    netsplit_format::build_script::gather();
}
