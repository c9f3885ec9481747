//! Why a pattern or an event is refused, and where.

use super::texts::TEXTS;
use std::fmt;

/// A refused pattern or event. `Display` is English; `words::pattern_refusal` has all languages.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Refusal {
    /// The rule that the text breaks.
    pub cause: Cause,
    /// The operator or value that the message quotes. Empty if it quotes none.
    pub what: String,
    /// The part of the text that breaks the rule.
    pub place: Place,
    /// The slip behind a syntax error, whose message replaces that of the cause.
    pub(super) typo: Option<&'static str>,
}

/// The place of a [`Refusal`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Place {
    /// The text as a whole, or its top level.
    Whole,
    /// The path of a field, with dots between its keys.
    Field(String),
    /// A position in a text that is not valid JSON.
    Text {
        /// The line, from 1.
        line: usize,
        /// The column in characters, from 1.
        column: usize,
    },
}

macro_rules! causes {
    ($(#[doc = $doc:literal] $name:ident = $code:literal,)*) => {
        /// The cause of a [`Refusal`].
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[non_exhaustive]
        pub enum Cause {
            $(#[doc = $doc] $name,)*
        }

        impl Cause {
            /// A name for programs, such as `empty-array`.
            pub fn code(self) -> &'static str {
                match self {
                    $(Cause::$name => $code,)*
                }
            }
        }
    };
}

causes! {
    /// The text has no JSON value.
    Empty = "empty",
    /// The text has more than 1 MB.
    TooLarge = "too-large",
    /// The JSON has more than 1,000 levels.
    TooDeep = "too-deep",
    /// The text ends inside a value.
    EndsEarly = "ends-early",
    /// A value is missing or misspelled.
    ExpectedValue = "expected-value",
    /// A key is missing or has no quotes.
    ExpectedKey = "expected-key",
    /// A colon, comma or closing bracket is missing.
    ExpectedSign = "expected-sign",
    /// A string contains a control character.
    OpenString = "open-string",
    /// A string has an escape that JSON does not know.
    BadEscape = "bad-escape",
    /// More text follows the value.
    TrailingText = "trailing-text",
    /// The top level is no object.
    NoObject = "no-object",
    /// The choice of an event's array elements needs too many steps.
    TooAmbiguous = "too-ambiguous",
    /// The pattern has more than 4,096 characters.
    TooLong = "too-long",
    /// An object has no field.
    EmptyObject = "empty-object",
    /// An array has no element.
    EmptyArray = "empty-array",
    /// A field has a plain value in place of an array.
    BareValue = "bare-value",
    /// An array of tests contains an array.
    NestedArray = "nested-array",
    /// A test object has no key or several.
    OneOperator = "one-operator",
    /// A test names no operator of the language.
    UnknownOperator = "unknown-operator",
    /// An operator that needs a string has something else.
    StringOperand = "string-operand",
    /// `prefix` or `suffix` contains another operator than `equals-ignore-case`.
    NestedOperator = "nested-operator",
    /// `exists` has no boolean.
    ExistsOperand = "exists-operand",
    /// `anything-but` has null, a boolean or a mixed list.
    AnythingButOperand = "anything-but-operand",
    /// `anything-but` contains an operator that it cannot negate.
    AnythingButOperator = "anything-but-operator",
    /// An operator inside `anything-but` has something else than strings.
    AnythingButStrings = "anything-but-strings",
    /// `anything-but` has an empty prefix or suffix.
    AnythingButEmpty = "anything-but-empty",
    /// A wildcard has two unescaped stars in a row.
    WildcardDoubleStar = "wildcard-double-star",
    /// A wildcard has a backslash that escapes nothing.
    WildcardEscape = "wildcard-escape",
    /// A wildcard has more than five stars.
    WildcardTooComplex = "wildcard-too-complex",
    /// `numeric` has missing or extra terms.
    NumericTerms = "numeric-terms",
    /// `numeric` has an unknown comparison.
    NumericSign = "numeric-sign",
    /// A bound is no number.
    NumericBound = "numeric-bound",
    /// The bounds of a range are equal or in the wrong order.
    NumericRange = "numeric-range",
    /// A bound or an excluded number overflows, underflows or loses digits as a 64-bit float.
    InexactNumber = "inexact-number",
    /// A CIDR block has no slash or several.
    CidrSlash = "cidr-slash",
    /// A CIDR block has a malformed address.
    CidrAddress = "cidr-address",
    /// A CIDR block has no valid prefix length.
    CidrLength = "cidr-length",
    /// `$or` is no array of at least two objects.
    OrBranches = "or-branches",
    /// A field inside `$or` is named like an operator.
    ReservedName = "reserved-name",
    /// The product of the lengths of all `$or` arrays is above 1,000.
    TooManyCombinations = "too-many-combinations",
    /// The text is YAML.
    Yaml = "yaml",
    /// The text is Terraform source.
    Terraform = "terraform",
    /// The text is CDK source.
    Cdk = "cdk",
    /// An envelope has no rule with a pattern.
    NoRule = "no-rule",
    /// The output of `get-template` has its template in a string.
    TemplateBody = "template-body",
    /// The answer depends on a value that is known only at deployment.
    Unresolved = "unresolved",
    /// The answer depends on a word whose type differs between versions of YAML.
    Unquoted = "unquoted",
    /// The answer depends on a field that the bus adds to a PutEvents entry.
    UnsetField = "unset-field",
    /// A PutEvents entry lacks its source, detail type or detail.
    IncompleteEntry = "incomplete-entry",
    /// There are more than 500 rules, or more than 10,000 pairs of a rule and an event.
    TooManyPairs = "too-many-pairs",
    /// An event is inside more than 16 envelopes.
    TooManyEnvelopes = "too-many-envelopes",
}

impl Refusal {
    pub(super) fn new(cause: Cause, what: &str) -> Refusal {
        Refusal { cause, what: what.to_owned(), place: Place::Whole, typo: None }
    }

    pub(super) fn at_field(self, keys: &[&str]) -> Refusal {
        if keys.is_empty() { self } else { Refusal { place: Place::Field(keys.join(".")), ..self } }
    }

    /// The catalog's key of the message.
    pub(crate) fn key(&self) -> String {
        self.typo.map_or_else(|| format!("pattern.refused.{}", self.cause.code()), |typo| format!("pattern.typo.{typo}"))
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.place {
            Place::Whole => {}
            Place::Field(path) => write!(f, "Field {path}: ")?,
            Place::Text { line, column } => write!(f, "Line {line}, column {column}: ")?,
        }
        let key = self.key();
        let template = TEXTS.iter().find(|(known, _)| *known == key).map_or(self.cause.code(), |(_, text)| text);
        f.write_str(&template.replace("{what}", &self.what))
    }
}

impl std::error::Error for Refusal {}
