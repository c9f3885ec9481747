//! Broken rules (mutants): how a core declares them, and the set of active ones.

pub use netsplit_base::rule;

/// The catalog description of a mutant `M`.
#[derive(Debug)]
pub struct MutantInfo<M: 'static> {
    /// The mutant that this entry describes.
    pub mutant: M,
    /// The mutant's name in scenarios and links.
    pub id: &'static str,
    /// The function of the core's rules that it replaces.
    pub rule: &'static str,
    /// Id of the property that it violates first.
    pub falls: &'static str,
    /// A short description of the broken behavior, for readers of the code.
    pub instead: &'static str,
}

/// Declares a core's mutants: the enum `Mutant`, their table `MUTANTS`, and `Rules`, the set of active ones. The core implements its
/// rules as methods of `Rules`. Each row is a mutant: its name in code, its id, the rule that it replaces, the property that it
/// violates first, and its description. There can be 64 rows. Attributes before the first row apply to `Rules`.
///
/// The rule is written as for [`rule!`], so the compiler checks a name without quotes.
#[macro_export]
macro_rules! mutants {
    ($(#[$attribute:meta])* $($mutant:ident, $id:literal, $rule:tt $(::<$type:ty>)?, $property:expr, $instead:literal;)*) => {
        /// A broken version of one rule.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[repr(u8)]
        pub enum Mutant { $(#[doc = $instead] $mutant),* }

        /// All mutants, in the order of [`Mutant`].
        pub static MUTANTS: &[$crate::mutants::MutantInfo<Mutant>] = &[$(
            $crate::mutants::MutantInfo {
                mutant: Mutant::$mutant,
                id: $id,
                rule: $crate::mutants::rule!($rule $(::<$type>)?),
                falls: $property,
                instead: $instead,
            },
        )*];
        const _: () = assert!(MUTANTS.len() <= u64::BITS as usize);

        impl Mutant {
            /// The mutant's row in [`MUTANTS`].
            pub fn info(self) -> &'static $crate::mutants::MutantInfo<Mutant> {
                &MUTANTS[self as usize]
            }

            /// The mutant with this name.
            pub fn from_id(id: &str) -> Option<Mutant> {
                MUTANTS.iter().find(|info| info.id == id).map(|info| info.mutant)
            }
        }

        /// The rules in force: the correct ones, except for a set of mutants.
        #[derive(Clone, Copy, Default, PartialEq, Eq)]
        $(#[$attribute])*
        pub struct Rules(u64);

        impl Rules {
            /// The correct rules, without any mutant.
            pub const RIGHT: Rules = Rules(0);

            /// Returns these rules with a mutant switched on.
            pub const fn with(self, mutant: Mutant) -> Rules {
                Rules(self.0 | 1 << mutant as u8)
            }

            /// Returns these rules with a mutant switched off.
            #[allow(dead_code)] // Not every system with private rules needs it.
            pub const fn without(self, mutant: Mutant) -> Rules {
                Rules(self.0 & !(1 << mutant as u8))
            }

            /// Whether a mutant is in force.
            #[inline]
            pub const fn has(self, mutant: Mutant) -> bool {
                self.0 >> mutant as u8 & 1 == 1
            }

            /// The mutants in force.
            pub fn mutants(self) -> impl Iterator<Item = Mutant> {
                MUTANTS.iter().map(|info| info.mutant).filter(move |mutant| self.has(*mutant))
            }

            /// The rules with the named mutants switched on. Unknown names are ignored.
            pub fn named(ids: &[String]) -> Rules {
                ids.iter().filter_map(|id| Mutant::from_id(id)).collect()
            }
        }

        impl FromIterator<Mutant> for Rules {
            fn from_iter<I: IntoIterator<Item = Mutant>>(mutants: I) -> Rules {
                mutants.into_iter().fold(Rules::RIGHT, Rules::with)
            }
        }

        impl std::fmt::Debug for Rules {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.debug_set().entries(self.mutants().map(|mutant| mutant.info().id)).finish()
            }
        }
    };
}
pub use mutants;
