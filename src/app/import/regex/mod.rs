//! A linear-time engine for the JavaScript regular expressions in the headers of logs.
//!
//! ShiViz's parser and delimiter are JavaScript regular expressions with the flags `g` and `m`, so users already have such patterns.
//! A pattern is parsed, compiled to a [`Program`], and run by a [`Search`] that visits each pair of (instruction, position in
//! the text) once. Finding *all* matches of a text takes time linear in the text, and a search can stop at
//! any step and go on later: a hostile pattern cannot hang a tab.
//!
//! Why no crate does this: `regex` adds 217 kB to the compressed wasm;
//! `regex-lite` adds 26 kB, but it reads real logs at 6 MB/s, cannot be interrupted, and needs five seconds a megabyte for
//! `(a?){100}b`. Both promise linear time for one match, not for all. `tests/tools/foreign/patterns.rs` compares what is found here with what
//! `regex-lite` finds, after rewriting the dialect for it.
//!
//! ## The dialect
//!
//! | written | means |
//! |---|---|
//! | `(?<name>...)` | a named group; a name may occur once |
//! | `(...)` | the same as `(?:...)`: unnamed groups do not capture |
//! | `{` that starts no count | a literal `{`, as in `(?<clock>{.*})`; likewise `}` and `]` |
//! | `.` | anything but `\n`, `\r`, U+2028 and U+2029 |
//! | `^` `$` | the start and the end of a line, everywhere (flag `m`) |
//! | `\d` `\w` `\b` | ASCII, as in JavaScript; `\s` is its white space, with U+FEFF and the Unicode spaces |
//! | `[^]` `[]` | anything, nothing |
//! | `\n \r \t \v \f \0 \xHH \uHHHH \cX` | that character |
//! | `\` and any other character | that character |
//! | `(?=` `(?!` `(?<=` `(?<!` | look-around: an error with its position |
//! | `\1` `\k<name>` | a back-reference: an error with its position |
//!
//! Alternatives and repetitions prefer what JavaScript prefers; `tests/tools/foreign/javascript.jsonl` holds what JavaScript itself finds.
//! There are three differences:
//! - A group inside a repetition keeps its last capture; JavaScript clears it at each iteration.
//! - A counted repetition accepts an empty iteration; JavaScript looks for a longer one first.
//! - A `\r` before `\n` or `$`, or at the end, is optional, because CR LF becomes LF before the search.

mod class;
mod parse;
mod program;
mod returns;
mod search;

pub use class::spaces;
pub use parse::{PatternError, Problem};
pub use program::Program;
pub use search::{Found, Outcome, Search};

/// The maximum length of a pattern, in characters.
pub const LENGTH_MAX: usize = 4_096;
/// The maximum length of a match, in bytes. It is lower for large patterns, to keep a search's memory below 32 MB.
pub const SPAN_MAX: usize = 1 << 20;

impl Program {
    /// Compiles a pattern that may match anywhere, as in JavaScript. ShiViz matches only whole lines, but many logs have trailing
    /// white space that their parsers do not mention.
    pub fn anywhere(pattern: &str) -> Result<Program, PatternError> {
        program::compile(&read(pattern)?, program::Bounds::None)
    }

    /// Compiles a pattern that matches only whole lines, like `^(?:pattern)$`.
    pub fn lines(pattern: &str) -> Result<Program, PatternError> {
        program::compile(&read(pattern)?, program::Bounds::Lines)
    }
}

fn read(pattern: &str) -> Result<parse::Tree, PatternError> {
    let tree = parse::parse(pattern)?;
    Ok(parse::Tree { root: returns::whole(tree.root), ..tree })
}
