//! Macros that declare a type of the schema together with its keys.

/// Declares structs that a file writes as tables. Each refuses unknown keys. A field is declared like this:
///
/// ```text
/// /// Its condition. Default: always.
/// optional condition as "if": String = CONDITION,
/// ```
///
/// The first word names a constructor of [`Key`](super::Key). The key is spelled like the field, unless `as` says otherwise. Its shape
/// is that of the type, unless `=` gives one with narrower bounds or a better example.
///
/// The reader moves a few values to another place. `without_fields` lists their keys, and `without_keys` the fields that get them.
macro_rules! tables {
    ($(
        $(#[$attribute:meta])*
        pub struct $name:ident {
            $(
                $(#[doc = $about:literal])+
                $(#[serde($($serde:tt)*)])?
                $need:ident $field:ident $(as $key:literal)?: $type:ty $(= $shape:expr)?,
                $(without_keys { $($(#[$moved_doc:meta])+ $moved:ident: $moved_type:ty,)+ })?
            )+
            $(without_fields { $($(#[doc = $extra_about:literal])+ $extra_need:ident $extra:ident = $extra_shape:expr,)+ })?
        }
    )+) => {$(
        #[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        #[serde(deny_unknown_fields)]
        $(#[$attribute])*
        pub struct $name {$(
            $(#[doc = $about])+
            $(#[serde($($serde)*)])?
            $(#[serde(rename = $key)])?
            pub $field: $type,
            $($($(#[$moved_doc])+ pub $moved: $moved_type,)+)?
        )+}

        impl $crate::grammar::Written for $name {
            const SHAPE: $crate::grammar::Shape = $crate::grammar::Shape::Table(&[
                $($crate::grammar::key!($need, [$($key,)? stringify!($field)], $type, [$($shape)?], $($about)+),)+
                $($($crate::grammar::key!($extra_need, [stringify!($extra)], (), [$extra_shape], $($extra_about)+),)+)?
            ]);
        }
    )+};
}

/// Declares enums that a file writes as `"name"` or `{ name = value }`. The text after `as` is the noun for them in messages.
/// The fields of a variant are declared like those of [`tables!`], and `default` before a name marks the default.
macro_rules! alternatives {
    ($(
        $(#[$attribute:meta])*
        pub enum $name:ident as $noun:literal {
            $(
                $(#[doc = $about:literal])+
                $($default:ident)? $key:literal => $variant:ident
                $(($($value:ty),+))?
                $({$(
                    $(#[doc = $field_about:literal])+
                    $(#[serde($($serde:tt)*)])?
                    $need:ident $field:ident: $type:ty $(= $field_shape:expr)?,
                )+})?
                $(= $shape:expr)?,
            )+
            $(without_keys { $($(#[$other_doc:meta])+ $other:ident($other_value:ty),)+ })?
        }
    )+) => {$(
        #[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        #[serde(rename_all = "kebab-case", deny_unknown_fields)]
        $(#[$attribute])*
        pub enum $name {
            $(
                $(#[doc = $about])+
                #[serde(rename = $key)]
                $(#[$default])?
                $variant $(($($value),+))? $({$($(#[doc = $field_about])+ $(#[serde($($serde)*)])? $field: $type,)+})?,
            )+
            $($($(#[$other_doc])+ $other($other_value),)+)?
        }

        impl $crate::grammar::Written for $name {
            const SHAPE: $crate::grammar::Shape = $crate::grammar::Shape::OneOf($noun, &[$({
                // The first of these counts.
                const SHAPES: &[$crate::grammar::Shape] = &[
                    $($shape,)?
                    $($(<$value as $crate::grammar::Written>::SHAPE,)+)?
                    $($crate::grammar::Shape::Table(&[
                        $($crate::grammar::key!($need, [stringify!($field)], $type, [$($field_shape)?], $($field_about)+),)+
                    ]),)?
                    $crate::grammar::Shape::Nothing,
                ];
                $crate::grammar::key!(optional, [$key], (), [SHAPES[0]], $($about)+)
            },)+]);
        }
    )+};
}

/// One key, with the first of the given names. Without a shape of its own, it has that of its type.
macro_rules! key {
    ($need:ident, [$($name:expr),+], $type:ty, [], $($about:literal)+) => {
        $crate::grammar::key!($need, [$($name),+], $type, [<$type as $crate::grammar::Written>::SHAPE], $($about)+)
    };
    ($need:ident, [$name:expr $(, $unused:expr)?], $type:ty, [$shape:expr], $($about:literal)+) => {
        $crate::grammar::Key::$need($name, &const { $shape }, concat!($($about),+))
    };
}

pub(crate) use {alternatives, key, tables};
