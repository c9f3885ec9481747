//! A small module links the compiled library once more, with fewer systems and no tools.

#![cfg(target_arch = "wasm32")]

/// Replaces the library's tables (`src/base/linked.rs`) with those of the named systems. A system that only lends its core or
/// its words to them is named after `texts`, and any further table of texts after `table`.
#[macro_export]
macro_rules! module {
    (systems: [$($system:ident),+] $(, texts: [$($lender:ident),+])? $(, table: $table:path)?) => {
        #[unsafe(no_mangle)]
        static NETSPLIT_SYSTEMS: &[&netsplit::systems::packages::Package] = &[$(&netsplit::systems::packages::$system),+];

        #[unsafe(no_mangle)]
        static NETSPLIT_TEXTS: &[&[(&str, &str)]] =
            &[$(netsplit::systems::$system::ENTRY.words,)+ $($(netsplit::systems::$lender::ENTRY.words,)+)? $($table)?];

        #[unsafe(no_mangle)]
        static NETSPLIT_TOOLS: Option<&netsplit::web::tools::Tools> = None;
    };
}
