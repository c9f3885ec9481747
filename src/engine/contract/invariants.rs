//! The invariants that a test adds to the user's program. The thread that opens a run supplies them, so a link has none.
//!
//! The link of a failure has a [`BrokenInvariant`] instead. An invariant depends only on the shown fields, so it is false wherever
//! the servers show the same again.

use netsplit_base::NodeId;
use netsplit_json::Value;
use std::cell::RefCell;
use std::fmt;
use std::rc::Rc;

/// The property that a test's own invariants make up.
pub const INVARIANTS: &str = "invariants";
/// The key of a [`BrokenInvariant`] in a design.
pub const BROKEN: &str = "broken_invariant";

/// The most characters of a name or a reason in a link and in the page.
const TEXT_MAX: usize = 400;

/// The invariants of one test.
pub trait Invariants {
    /// Judges the shown fields of all running and paused servers, each as a JSON object. The error has the name of a false
    /// invariant and its reason, which may be empty.
    fn check(&self, shown: &[(NodeId, &str)]) -> Result<(), (String, String)>;
}

/// An invariant that was false.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokenInvariant {
    pub name: String,
    /// It may be empty.
    pub reason: String,
    /// The fingerprint of the shown fields for which it was false.
    pub fields: String,
}

impl BrokenInvariant {
    /// `None` if the value is malformed.
    pub fn read(json: &Value) -> Option<BrokenInvariant> {
        let text = |key| json[key].as_str().map(str::to_owned);
        Some(BrokenInvariant { name: text("name")?, reason: text("reason")?, fields: text("fields")? })
    }

    pub fn to_json(&self) -> Value {
        let mut json = Value::Null;
        for (key, text) in [("name", &self.name), ("reason", &self.reason), ("fields", &self.fields)] {
            json[key] = shortened(text).into();
        }
        json
    }

    /// Its name and its reason, in no particular language.
    pub fn quotation(&self) -> String {
        let separator = if self.reason.is_empty() { "" } else { ": " };
        ["“", &shortened(&self.name), "”", separator, &shortened(&self.reason)].concat()
    }
}

fn shortened(text: &str) -> String {
    match text.char_indices().nth(TEXT_MAX) {
        Some((end, _)) => [&text[..end], "…"].concat(),
        None => text.to_owned(),
    }
}

thread_local! {
    static SUPPLIED: RefCell<Option<Rc<dyn Invariants>>> = const { RefCell::new(None) };
}

/// The invariants of the runs that this thread opens, until it is dropped. An open run keeps them.
pub struct Supply {
    earlier: Option<Rc<dyn Invariants>>,
}

impl Supply {
    pub fn of(invariants: Option<Rc<dyn Invariants>>) -> Supply {
        Supply { earlier: SUPPLIED.replace(invariants) }
    }
}

impl Drop for Supply {
    fn drop(&mut self) {
        SUPPLIED.set(self.earlier.take());
    }
}

impl fmt::Debug for Supply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Supply")
    }
}

/// This thread's invariants.
pub fn supplied() -> Option<Rc<dyn Invariants>> {
    SUPPLIED.with_borrow(Clone::clone)
}
