//! Errors and notices about an imported file.

/// The severity of a finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Weight {
    /// Data is missing or inconsistent, so the trace is partial.
    Error,
    /// A remark; no data is lost.
    Notice,
}

impl Weight {
    /// The name in rows: `error` or `notice`.
    pub fn name(self) -> &'static str {
        match self {
            Weight::Error => "error",
            Weight::Notice => "notice",
        }
    }
}

/// One error or notice. Its message has the key `trace.<code>`, and its hint `trace.<code>.hint`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// A stable code, e.g. `clock-gap`.
    pub code: &'static str,
    /// Whether this is an error or a notice.
    pub weight: Weight,
    /// The line number, from 1; 0 if the finding concerns the whole file.
    pub line: u32,
    /// The column in characters, from 1; 0 if the finding concerns the whole line.
    pub column: u32,
    /// The text of the line, or the part around the column.
    pub excerpt: String,
    /// The arguments of the message.
    pub args: Vec<(&'static str, String)>,
}

impl Finding {
    /// An error: a finding that makes a trace partial.
    pub fn error(code: &'static str, args: &[(&'static str, &str)]) -> Finding {
        let args = args.iter().map(|(name, value)| (*name, shown(value))).collect();
        Finding { code, weight: Weight::Error, line: 0, column: 0, excerpt: String::new(), args }
    }

    /// A notice: a finding that loses no data.
    pub fn notice(code: &'static str, args: &[(&'static str, &str)]) -> Finding {
        Finding { weight: Weight::Notice, ..Finding::error(code, args) }
    }

    /// The name of the finding's file, if several files were read.
    pub fn file(&self) -> Option<&str> {
        self.args.iter().find(|(name, _)| *name == "file").map(|(_, file)| file.as_str())
    }

    pub(super) fn in_file(mut self, file: Option<&str>) -> Finding {
        self.args.extend(file.map(|file| ("file", file.to_owned())));
        self
    }

    /// Adds a line and column.
    pub fn at(self, line: u32, column: u32) -> Finding {
        Finding { line, column, ..self }
    }
}

/// The maximum displayed length of a message argument, in characters.
const ARGUMENT_MAX: usize = 40;

/// An argument without control characters, shortened to fit into a sentence.
pub(crate) fn shown(value: &str) -> String {
    let plain = |letter: char| if letter.is_control() { ' ' } else { letter };
    let mut text: String = value.chars().take(ARGUMENT_MAX).map(plain).collect();
    if value.chars().nth(ARGUMENT_MAX).is_some() {
        text.push_str("..");
    }
    text
}

/// The findings of an import: a bounded list, and the total counts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Findings {
    /// The first findings of each severity, in the order in which they were added.
    pub listed: Vec<Finding>,
    /// Number of errors.
    pub errors: u64,
    /// Number of notices.
    pub notices: u64,
}

impl Findings {
    /// Maximum number of findings listed per severity.
    pub const LISTED_MAX: u64 = 200;

    /// Counts a finding, and lists it unless its severity has reached [`Findings::LISTED_MAX`].
    pub fn add(&mut self, finding: Finding) {
        let count = match finding.weight {
            Weight::Error => &mut self.errors,
            Weight::Notice => &mut self.notices,
        };
        *count += 1;
        if *count <= Findings::LISTED_MAX {
            self.listed.push(finding);
        }
    }

    /// The number of findings that were counted but not listed.
    pub fn unlisted(&self) -> u64 {
        self.errors + self.notices - self.listed.len() as u64
    }
}
