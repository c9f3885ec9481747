//! The macros of the lists of members. Their functions are never called, so the compiler only checks them.

/// Names a type's `[variants{with their fields}]`, `{fields}` and `(functions and constants)`.
macro_rules! members {
    ($($($path:ident)::+ [$($variant:ident $({$($part:tt)*})?)*] {$($field:tt)*} ($($function:ident)*))*) => {$(
        const _: () = {
            use $($path)::+ as Released;
            #[allow(dead_code)]
            fn names(_value: &Released) {
                $(let _ = matches!(_value, Released::$variant { $($($part: _,)*)? .. });)*
                $(let _ = &_value.$field;)*
                $(let _ = Released::$function;)*
            }
        };
    )*};
}

/// Names a trait's `[types]` and `(functions and constants)`.
macro_rules! trait_members {
    ($($($path:ident)::+ $(<$argument:ty>)? [$($type:ident)*] ($($function:ident)*))*) => {$(
        const _: () = {
            #[allow(dead_code)]
            fn names<Released: $($path)::+ $(<$argument>)?>() {
                $(let _: &Released::$type;)*
                $(let _ = Released::$function;)*
            }
        };
    )*};
}
