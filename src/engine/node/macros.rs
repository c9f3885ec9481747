//! Macros that declare a system's message kinds and timers. Both are numbered by their position, and run fingerprints contain
//! the numbers, so add new ones at the end.

/// Declares `KINDS` and `kind` inside an implementation of [`Message`](crate::Message). Each row is a kind: a pattern for
/// its messages, then its name, [`Class`](crate::Class) and [`Shape`](crate::Shape). The first matching row
/// counts, and a message that no row matches is a compile error.
///
/// ```
/// use netsplit_base::encode_fields;
/// use netsplit_node::{Message, messages};
///
/// #[derive(Clone, Debug)]
/// enum Log { Append(Vec<u64>), Ack }
/// encode_fields!(enum Log by Message::kind { Append(entries), Ack });
///
/// impl Message for Log {
///     messages! {
///         Log::Append(entries) if entries.is_empty() => Heartbeat, Request, Control;
///         Log::Append(_) => Append, Request, Data;
///         Log::Ack => Ack, Reply, Control;
///     }
/// }
///
/// let name = |message: Log| Log::KINDS[usize::from(message.kind())].name;
/// assert_eq!([Log::Append(vec![]), Log::Append(vec![7]), Log::Ack].map(name), ["Heartbeat", "Append", "Ack"]);
/// ```
#[macro_export]
macro_rules! messages {
    ($($pattern:pat $(if $guard:expr)? => $name:ident, $class:ident, $shape:ident;)+) => {
        const KINDS: &'static [$crate::MessageKind] = &[$(
            $crate::MessageKind {
                name: stringify!($name), class: $crate::Class::$class, shape: $crate::Shape::$shape,
            },
        )+];

        fn kind(&self) -> u8 {
            #[repr(u8)]
            enum Row { $($name),+ }
            match self { $($pattern $(if $guard)? => Row::$name as u8),+ }
        }
    };
}

/// Declares an enum of the message kinds that a system's checks and views ask for. Events and flights store a kind as its number
/// in `KINDS`. Each variant gets that number at compile time, so a name that `KINDS` lacks is a compile error.
#[doc(hidden)]
#[macro_export]
macro_rules! kind_enum {
    ($(#[$doc:meta])* enum $type:ident of $message:ty { $($name:ident),+ $(,)? }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq)]
        #[repr(u8)]
        #[doc(hidden)]
        pub enum $type {
            $($name = $crate::kind_number(<$message as $crate::Message>::KINDS, stringify!($name))),+
        }

        impl $type {
            /// The kind with this number, if the enum lists it.
            #[allow(dead_code)] // A system may only need `Event::delivers`.
            pub fn of(number: u8) -> Option<Self> {
                match number {
                    $(_ if number == Self::$name as u8 => Some(Self::$name),)+
                    _ => None,
                }
            }
        }

        impl From<$type> for u8 {
            fn from(kind: $type) -> u8 {
                kind as u8
            }
        }
    };
}

/// The position of the kind called `name`. It runs at compile time, where iterators and `==` on strings are not available.
#[doc(hidden)]
pub const fn kind_number(kinds: &[super::MessageKind], name: &str) -> u8 {
    let mut number = 0;
    while number < kinds.len() {
        if netsplit_base::names::is_same(kinds[number].name, name) {
            return number as u8;
        }
        number += 1;
    }
    panic!("the system has no message kind of this name")
}

/// Declares an enum of timers, each with the name that the lab shows, and implements [`TimerName`](crate::TimerName).
///
/// ```
/// use netsplit_node::{TimerName, timers};
///
/// timers! {
///     /// The timers of a server.
///     pub enum Timer {
///         /// No leader was heard.
///         Election = "election",
///         /// The leader counts its followers.
///         CheckQuorum = "check quorum",
///     }
/// }
///
/// assert_eq!(Timer::NAMES[usize::from(Timer::CheckQuorum.index())], "check quorum");
/// assert_eq!([1, 2].map(Timer::from_index), [Some(Timer::CheckQuorum), None]);
/// ```
#[macro_export]
macro_rules! timers {
    ($(#[$attribute:meta])* $visibility:vis enum $type:ident { $($(#[$doc:meta])* $timer:ident = $name:literal),+ $(,)? }) => {
        $(#[$attribute])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[repr(u8)]
        $visibility enum $type { $($(#[$doc])* $timer),+ }

        impl $crate::TimerName for $type {
            const NAMES: &'static [&'static str] = &[$($name),+];

            fn index(self) -> u8 {
                self as u8
            }

            fn from_index(index: u8) -> Option<Self> {
                [$(Self::$timer),+].get(usize::from(index)).copied()
            }
        }
    };
}
