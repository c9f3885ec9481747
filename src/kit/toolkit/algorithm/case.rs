//! One way in which a line decides, with the formula that repeats its decision from the reported operands.
//!
//! A formula is the right line's, whatever rules are broken, and shares no code with the core.

use super::is_among;
use netsplit_base::{ArgType, Note, NoteKind};

/// The values of a note's arguments, in the order in which a case names them.
pub type Operands = [i64; Note::MAX_ARGS];

/// A number, or 1 for yes and 0 for no.
type Formula = fn(Operands) -> i64;

/// A time that stands for "never" is cut to this, so that formulas can add and multiply it.
const TIME_MAX: u64 = 1 << 52;

#[derive(Clone, Copy, Debug)]
pub struct Case {
    pub id: &'static str,
    pub notes: &'static [&'static NoteKind],
    /// The names of the arguments that its formulas read.
    pub operands: &'static [&'static str],
    applies: Option<Formula>,
    pub check: Check,
}

/// What can be worked out again from the operands.
#[derive(Clone, Copy, Debug)]
pub enum Check {
    /// The case only states its values.
    None,
    /// A question. `test` is the right answer, and `answer` the one on which the core has acted.
    Question { test: Formula, answer: Formula },
    /// A computation. `expected` is the right value of the argument `result`.
    Result { result: &'static str, expected: Formula },
}

impl Case {
    /// In a constant, an operand that one of the notes lacks is a compile error.
    pub const fn new(id: &'static str, notes: &'static [&'static NoteKind], operands: &'static [&'static str]) -> Case {
        let mut names = operands;
        while let [name, others @ ..] = names {
            check_argument(notes, name);
            names = others;
        }
        Case { id, notes, operands, applies: None, check: Check::None }
    }

    /// The same case, only for operands that meet a condition.
    pub const fn when(self, applies: Formula) -> Case {
        Case { applies: Some(applies), ..self }
    }

    pub const fn question(self, test: Formula, answer: Formula) -> Case {
        Case { check: Check::Question { test, answer }, ..self }
    }

    pub const fn result(self, result: &'static str, expected: Formula) -> Case {
        check_argument(self.notes, result);
        Case { check: Check::Result { result, expected }, ..self }
    }

    pub(super) fn fits(&self, note: &Note) -> bool {
        is_among(note.kind, self.notes) && self.applies.is_none_or(|applies| applies(self.operands_of(note)) != 0)
    }

    pub fn operands_of(&self, note: &Note) -> Operands {
        let mut operands = Operands::default();
        for (operand, name) in operands.iter_mut().zip(self.operands) {
            *operand = value_of(note, name);
        }
        operands
    }

    /// What the right line gives for a note's operands, and what the core has got; `None` without a formula.
    pub fn expected_and_actual(&self, note: &Note) -> Option<(i64, i64)> {
        let operands = self.operands_of(note);
        match self.check {
            Check::None => None,
            Check::Question { test, answer } => Some((test(operands), answer(operands))),
            Check::Result { result, expected } => Some((expected(operands), value_of(note, result))),
        }
    }
}

fn value_of(note: &Note, name: &str) -> i64 {
    let Some(position) = note.kind.position_of(name) else { return 0 };
    let value = note.args[position];
    let is_time = matches!(note.kind.args[position].1, ArgType::DurationUs | ArgType::TimeUs);
    if is_time { value.min(TIME_MAX).cast_signed() } else { value.cast_signed() }
}

const fn check_argument(mut notes: &[&NoteKind], name: &str) {
    while let [kind, others @ ..] = notes {
        assert!(kind.position_of(name).is_some(), "a case names an argument that one of its notes lacks");
        notes = others;
    }
}
