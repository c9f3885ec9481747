//! Macros that keep the paths and names of earlier releases. Unit tests are built without their crate's aliases, so the crate's own
//! code cannot use one.

/// Declares aliases. Each line has an old name and its current path:
///
/// - `mod old = path { more aliases }` has all items of a module, and `mod old { aliases }` only those listed;
/// - `type Old = path;` is for structs, because only this form makes the compiler warn;
/// - `use Old = path;` is for all other items: a type alias lacks the constructor of a tuple struct and the `use` of a variant.
#[doc(hidden)]
#[macro_export]
macro_rules! aliases {
    () => {};
    (@path crate $($name:ident)+) => { $crate::aliases!(@path $($name)+) };
    (@path $first:ident $($name:ident)*) => { concat!("`", stringify!($first), $("::", stringify!($name),)* "`") };
    (mod $old:ident $(= $root:ident $(:: $new:ident)*)? { $($inner:tt)* } $($rest:tt)*) => {
        #[cfg(not(test))]
        #[doc(hidden)]
        #[allow(deprecated, unused_imports)]
        #[deprecated = concat!("moved" $(, " to ", $crate::aliases!(@path $root $($new)*))?)]
        pub mod $old {
            $(pub use $root $(:: $new)*::*;)?
            $crate::aliases! { $($inner)* }
        }
        $crate::aliases! { $($rest)* }
    };
    (type $old:ident $(<$generic:tt>)? = $root:ident $(:: $new:ident)*; $($rest:tt)*) => {
        #[cfg(not(test))]
        #[doc(hidden)]
        #[deprecated = concat!("use ", $crate::aliases!(@path $root $($new)*))]
        pub type $old $(<$generic>)? = $root $(:: $new)* $(<$generic>)?;
        $crate::aliases! { $($rest)* }
    };
    (use $old:ident = $root:ident $(:: $new:ident)*; $($rest:tt)*) => {
        #[cfg(not(test))]
        #[doc(hidden)]
        #[allow(deprecated)]
        #[deprecated = concat!("use ", $crate::aliases!(@path $root $($new)*))]
        pub use $root $(:: $new)* as $old;
        $crate::aliases! { $($rest)* }
    };
}

/// The old name of a getter.
#[doc(hidden)]
#[macro_export]
macro_rules! getter {
    ($old:ident -> $new:ident: $result:ty) => {
        #[doc = concat!("Now `", stringify!($new), "`.")]
        #[deprecated = concat!("use `", stringify!($new), "`")]
        #[allow(deprecated)]
        pub fn $old(&self) -> $result {
            self.$new()
        }
    };
}
