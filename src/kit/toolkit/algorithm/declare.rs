//! The macro with which a system declares its algorithm.

/// Declares a system's pseudocode. `src/systems/raft/lab/algorithm.rs` uses every part, and `docs/development/extending.md` explains
/// them.
///
/// It defines `ALGORITHM` for the system's entry, and the rows `TEXTS` and `SOURCES` for the linked table. They are apart so that a
/// small module has only the first. The keys of the texts begin with `algorithm.SYSTEM.`, and go on as follows.
///
/// | Key | Text |
/// |---|---|
/// | `on.HANDLER` | A heading |
/// | `LINE`, `LINE.broken.RULE` | A line, and the line that a broken rule puts in its place |
/// | `LINE.CASE.asks`, `.yes`, `.no` | A question with its operands, and what the node does after each answer |
/// | `LINE.CASE.says` | A sentence, instead of a question |
/// | `LINE.CASE.detail` | A second sentence |
#[macro_export]
macro_rules! algorithm {
    (
        system: $system:literal, settings: $settings:expr, mutants: $mutants:expr;
        $(
            $kind:ident $handler:ident $heading:literal $(if $handler_needs:tt)* $(unless $handler_unless:tt)? {
                $(
                    line $line:ident $text:literal $(if $needs:tt)* $(unless $unless:tt)? {
                        rust: $rust:literal,
                        paper: $paper:expr,
                        $(decides: [$($failure:literal: $decisive:path),+],)?
                        $(broken $mutant:literal: $wrong:literal,)*
                        $(also: [$($also:path),+ $(,)?],)?
                        $(also_all: $also_all:expr,)*
                        $(
                            case $case:ident of [$($note:path),+] $operands:tt {
                                $(when: $when:expr,)?
                                $(asks: $asks:literal, test: $test:expr, answer: $answer:expr,)?
                                $(yes: $yes:literal,)?
                                $(no: $no:literal,)?
                                $(says: $says:literal,)?
                                $(result: $result:ident = $expected:expr,)?
                                $(detail: $detail:literal,)?
                            }
                        )*
                    }
                )+
            }
        )*
    ) => {
        #[allow(unused_variables, reason = "all formulas of a case take the same operands")]
        static HANDLERS: &[$crate::algorithm::Handler] = &[$(
            $crate::algorithm::Handler {
                id: stringify!($handler),
                is_rare: $crate::algorithm!(@is_rare $kind),
                needs: $crate::algorithm!(@needs [$($handler_needs)*] $($handler_unless)?),
                lines: &[$(
                    $crate::algorithm::Line {
                        id: stringify!($line),
                        needs: $crate::algorithm!(@needs [$($needs)*] $($unless)?),
                        broken: &[$($mutant),*],
                        decides: &[$($(($failure, &$decisive)),+)?],
                        also: &[$(&[$(&$also),+],)? $($also_all),*],
                        cases: &[$(
                            $crate::algorithm::Case::new(stringify!($case), &[$(&$note),+], $crate::algorithm!(@names $operands))
                                $(.when($crate::algorithm!(@formula $operands $when)))?
                                $(.question(
                                    $crate::algorithm!(@formula $operands $test),
                                    $crate::algorithm!(@formula $operands $answer),
                                ))?
                                $(.result(stringify!($result), $crate::algorithm!(@formula $operands $expected)))?
                        ),*],
                    }
                ),+],
            }
        ),*];

        pub(crate) static ALGORITHM: $crate::algorithm::Algorithm =
            $crate::algorithm::Algorithm { handlers: HANDLERS }.checked($settings, $mutants);

        /// The English texts of the algorithm.
        pub static TEXTS: netsplit_words::index::Texts = netsplit_words::index::Texts(&[$(
            ($crate::algorithm!(@key $system on $handler), $heading),
            $(
                ($crate::algorithm!(@key $system $line), $text),
                $((concat!($crate::algorithm!(@key $system $line broken), ".", $mutant), $wrong),)*
                $(
                    $(($crate::algorithm!(@key $system $line $case asks), $asks),)?
                    $(($crate::algorithm!(@key $system $line $case yes), $yes),)?
                    $(($crate::algorithm!(@key $system $line $case no), $no),)?
                    $(($crate::algorithm!(@key $system $line $case says), $says),)?
                    $(($crate::algorithm!(@key $system $line $case detail), $detail),)?
                )*
            )+
        )*]);

        /// The functions and the papers behind its lines.
        pub static SOURCES: $crate::algorithm::Sources = $crate::algorithm::Sources {
            system: $system,
            lines: &[$($($crate::algorithm::Source { line: stringify!($line), rust: $rust, paper: $paper },)+)*],
        };
    };
    (@is_rare handler) => { false };
    (@is_rare rare) => { true };
    (@needs [$($any_of:tt)*]) => { $crate::algorithm!(@needs [$($any_of)*] []) };
    (@needs [$($any_of:tt)*] $none_of:tt) => { $crate::algorithm::Needs { all_of: &[$(&$any_of),*], none_of: &$none_of } };
    (@names ($($operand:ident),*)) => { &[$(stringify!($operand)),*] };
    (@formula ($($operand:ident),*) $value:expr) => { |[$($operand,)* ..]: $crate::algorithm::Operands| i64::from($value) };
    (@key $system:literal $($part:ident)+) => { concat!("algorithm.", $system $(, ".", stringify!($part))+) };
}
