//! A small module links the compiled library once more, with fewer systems and no tools.
//!
//! `scripts/modules.mjs` links one for each file in `src/bin/`, which names its systems. The linker drops whatever these do not reach.
//!
//! - The library reads its systems, texts and tools from three tables (`base/linked.rs`). A small module defines the same symbols, and
//!   the linker takes the first definition. So every other program gets everything, without a call or a feature.
//! - Nothing that a Lab call reaches may name `SYSTEMS` or a system's code. A system adds to shared views through its `Hooks`.
//! - `modules/link` leaves out the exports of the tools. A new tool goes into its list, and into `ToolCall` in `www/app/core.ts`.
//! - A link whose run needs something that is left out must get the full module from `www/app/link-system.ts`.
//! - A text that several systems use belongs to the common catalog, unless their modules name its system after `texts`.
//!
//! `tests/page/published/modules.test.mjs` compares each module's texts and pictures with the full one's, and `sizes.test.mjs` holds
//! the budgets.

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

        #[unsafe(no_mangle)]
        static NETSPLIT_GIVEN_LOGS: Option<&netsplit::systems::packages::Question> = None;
    };
}
