//! Gathers the system's scenarios and translations.

fn main() {
    netsplit_format::build_script::gather();
}
