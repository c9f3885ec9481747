//! Tables that a small wasm module replaces when it is linked. See `modules/`.

/// Declares a table with its usual content, and a function that reads it.
///
/// In wasm the table is a symbol with a fixed name. If a module defines that symbol itself, the linker drops the usual content, and
/// with it all code and data that nothing else reaches.
macro_rules! replaceable {
    ($(#[$doc:meta])* $visibility:vis fn $read:ident() -> $type:ty { $symbol:ident = $content:expr }) => {
        $(#[$doc])*
        $visibility fn $read() -> $type {
            #[allow(unsafe_code, reason = "only the modules define this symbol too, with the same type")]
            #[cfg_attr(target_family = "wasm", unsafe(no_mangle))]
            static $symbol: $type = $content;
            // The compiler must not copy the usual content into the callers.
            *std::hint::black_box(&$symbol)
        }
    };
}

pub(crate) use replaceable;
