//! The shapes of a scenario file's values. The reader's messages, the reference in the manual and the JSON Schema all come from them.
//!
//! The macros in `declare.rs` derive the shape of each type in [`crate::schema`] from its declaration.

mod declare;

use crate::schema::{self, Chance, Pace, Shift, Span, Time};
use Shape::{Design, List, Map, Nothing, Number, OneOf, OneOrList, Seed, Setting, Switch, Table, Text, TextOrTable, Two};
pub(crate) use declare::{alternatives, key, tables};

/// A type whose values a file can hold.
pub trait Written {
    /// Their form in a file.
    const SHAPE: Shape;
}

/// The form of a value.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Shape {
    /// No value: an alternative that is only a name.
    Nothing,
    /// `true` or `false`.
    Switch,
    /// A whole number within these bounds.
    Number(i64, i64),
    /// An unsigned 64-bit number, in quotes if it is too large for TOML.
    Seed,
    /// A whole number, a switch, or a time if the setting is in microseconds.
    Setting,
    /// A string, with an example.
    Text(&'static str),
    /// A string with a number and a unit.
    Quantity(&'static Quantity),
    /// Any number of items.
    List(&'static Shape),
    /// One item, or a list of them.
    OneOrList(&'static Shape),
    /// Exactly two items.
    Two(&'static Shape),
    /// A table whose keys depend on the system, with an example of a key.
    Map(&'static str, &'static Shape),
    /// A table with these keys.
    Table(&'static [Key]),
    /// One of several alternatives, with a noun for them.
    OneOf(&'static str, &'static [Key]),
    /// A table of any values that JSON can hold, which the system defines.
    Design,
    /// A table with these keys, or only the string of the first one.
    TextOrTable(&'static [Key]),
}

/// A kind of number with a unit.
#[derive(Debug)]
pub struct Quantity {
    name: &'static str,
    pub(crate) example: &'static str,
    pub(crate) problem: fn(&str) -> Option<String>,
}

/// A key of a table, or an alternative.
#[derive(Debug)]
#[non_exhaustive]
pub struct Key {
    /// Its spelling in a file.
    pub name: &'static str,
    /// The form of its value.
    pub shape: &'static Shape,
    /// Whether the table needs it.
    pub required: bool,
    /// Whether an example of the table shows it.
    is_shown: bool,
    /// Its meaning and its default.
    pub about: &'static str,
}

impl Shape {
    /// The keys of a table, or the alternatives.
    pub fn keys(&self) -> &'static [Key] {
        if let Table(keys) | TextOrTable(keys) | OneOf(_, keys) = self { keys } else { &[] }
    }

    /// Completes "this must be ...".
    pub(crate) fn describe(&self) -> String {
        match self {
            Nothing => "empty".into(),
            Switch => "true or false".into(),
            Number(i64::MIN, _) | Setting => "a whole number".into(),
            Number(min, max) => format!("a whole number from {min} to {max}"),
            Seed => "a whole number, 0 or more".into(),
            Text(_) => "a string in double quotes".into(),
            Shape::Quantity(quantity) => format!("{} with its unit, in double quotes", quantity.name),
            TextOrTable(_) => "a string in double quotes or a table".into(),
            List(_) => "a list".into(),
            OneOrList(inner) => format!("{} or a list", inner.describe()),
            Two(_) => "a list of two".into(),
            Map(..) | Table(_) | Design => "a table".into(),
            OneOf(what, _) => format!("exactly one {what}"),
        }
    }

    /// A value of this shape, in TOML.
    pub fn example(&self) -> String {
        match self {
            Nothing | Design => "{}".into(),
            Switch => "true".into(),
            Number(..) => "3".into(),
            Seed | Setting => "1".into(),
            Text(example) | Shape::Quantity(Quantity { example, .. }) => format!("\"{example}\""),
            List(inner) => format!("[{}]", inner.example()),
            OneOrList(inner) => inner.example(),
            Two(inner) => format!("[{0}, {0}]", inner.example()),
            Map(key, inner) => format!("{{ {key} = {} }}", inner.example()),
            Table(keys) => {
                let mut shown = Vec::from_iter(keys.iter().filter(|key| key.is_shown).map(Key::example));
                if shown.is_empty() {
                    shown.push(keys[0].example());
                }
                format!("{{ {} }}", shown.join(", "))
            }
            TextOrTable(_) => String::SHAPE.example(),
            OneOf(_, keys) => keys.first().map(Key::as_choice).unwrap_or_default(),
        }
    }
}

impl Key {
    pub(crate) const fn optional(name: &'static str, shape: &'static Shape, about: &'static str) -> Key {
        // A doc comment begins with a space.
        Key { name, shape, required: false, is_shown: false, about: about.trim_ascii_start() }
    }

    /// An optional key that examples of its table show.
    pub(crate) const fn typical(name: &'static str, shape: &'static Shape, about: &'static str) -> Key {
        Key { is_shown: true, ..Key::optional(name, shape, about) }
    }

    pub(crate) const fn required(name: &'static str, shape: &'static Shape, about: &'static str) -> Key {
        Key { required: true, ..Key::typical(name, shape, about) }
    }

    /// An example of this key in its table.
    pub fn example(&self) -> String {
        format!("{} = {}", self.name, self.shape.example())
    }

    /// An example of this alternative.
    pub fn as_choice(&self) -> String {
        if matches!(self.shape, Nothing) { format!("\"{}\"", self.name) } else { format!("{{ {} }}", self.example()) }
    }
}

impl<T: Written> Written for Option<T> {
    const SHAPE: Shape = T::SHAPE;
}

impl<T: Written> Written for Vec<T> {
    const SHAPE: Shape = List(&T::SHAPE);
}

macro_rules! written {
    ($($type:ty = $shape:expr;)*) => {
        $(impl Written for $type {
            const SHAPE: Shape = $shape;
        })*
    };
}

written! {
    bool = Switch;
    u16 = Number(0, u16::MAX as i64);
    u32 = Number(0, u32::MAX as i64);
    u64 = Seed;
    i64 = Number(i64::MIN, i64::MAX);
    String = Text("...");
    Time = Shape::Quantity(&Quantity { name: "a time", example: "2 s", problem: problem::<Time> });
    Shift = Shape::Quantity(&Quantity { name: "a time", example: "-400 ms", problem: problem::<Shift> });
    Span = Shape::Quantity(&Quantity { name: "a time or range", example: "1 ms to 5 ms", problem: problem::<Span> });
    Chance = Shape::Quantity(&Quantity { name: "a probability", example: "30 %", problem: problem::<Chance> });
    Pace = Shape::Quantity(&Quantity { name: "a speed", example: "10 x slower", problem: problem::<Pace> });
    schema::Design = Design;
    schema::Table<i64> = Map("pre_vote", &Setting);
    schema::Table<String> = Map("policy", &Text("latency"));
}

fn problem<T: std::str::FromStr<Err = String>>(text: &str) -> Option<String> {
    text.parse::<T>().err()
}

// Strings and lists with a better example than that of their type.
pub(crate) const CONDITION: Shape = Text("S1.status = crashed");
pub(crate) const MEASURE: Shape = Text("operations ok");
pub(crate) const NODE: Shape = Text("S1");
pub(crate) const NODES: Shape = List(&NODE);
pub(crate) const OTHERS: Shape = List(&Text("S2"));
pub(crate) const LINKS: Shape = List(&Text("S1 -> S2"));
pub(crate) const MESSAGE: Shape = Text("message 3 from S1 to S2");
pub(crate) const MUTANTS: Shape = List(&Text("no_persist_vote"));
