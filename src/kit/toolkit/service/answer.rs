//! What one client of a playground gets, as the words beside it.
//!
//! Its last result stays while the next request takes its usual time, so the words change only when the result does.

use crate::attention::Attention;
use netsplit_base::NodeId;
use netsplit_contract::inspect::OperationView;
use netsplit_contract::run::Run;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::scene::Role;
use netsplit_words as words;
use netsplit_words::render::capital;

/// A reply may still be on its way when a fault begins, so no shorter wait counts as harm, microseconds.
const HARMFUL_FROM_US: u64 = 150_000;

/// The words for one request.
pub struct Answer {
    /// `Done` or `No answer`.
    pub result: String,
    /// `x = 8`.
    pub request: String,
    /// Whether the two make one line: `Done: x = 8`.
    pub is_joined: bool,
    /// Small print, such as the next request or the age of the result. It may be empty.
    pub remark: String,
    pub role: Role,
}

/// A playground at the cursor.
pub struct Answers<'a> {
    pub run: &'a dyn Run,
    pub actors: Actors<'a>,
    pub attention: Attention,
}

impl Answers<'_> {
    /// A client's answer. The reader's own request, if there is one, outranks its others. `None` before its first request.
    pub fn of(&self, client: NodeId, readers: Option<&OperationView>) -> Option<Answer> {
        let latest = self.run.latest_operations(client);
        let operations = readers.map_or(&latest[..], std::slice::from_ref);
        let open = operations.iter().find(|operation| operation.returned_us.is_none());
        let last = operations.iter().find(|operation| operation.returned_us.is_some());
        let is_outdated = last.and_then(|last| last.returned_us).is_some_and(|at_us| self.attention.is_outdated(at_us));
        let is_late = open.is_some_and(|open| self.now_us() >= open.invoked_us + HARMFUL_FROM_US);
        let has_failed = last.is_some_and(|last| last.outcome != "ok") && !is_outdated;
        let is_harmed = (is_late || has_failed) && self.is_unserved(client);

        let current = if is_outdated { open.or(last) } else { last.or(open) }?;
        if is_harmed && (is_late || current.outcome == "unknown") {
            let unanswered = self.answer(open.unwrap_or(current), Role::Violated);
            return Some(Answer { result: capital(self.word("no-answer")), is_joined: false, ..unanswered });
        }
        let is_wrong = is_harmed || self.run.is_stale(current) || self.run.is_lost(current);
        let mut answer = self.answer(current, if is_wrong { Role::Violated } else { Role::Ink });
        match (current.returned_us, open) {
            (None, _) => answer.role = Role::Muted,
            (Some(_), Some(open)) => answer.remark = format!("{}: {}", self.request(open), self.outcome(open)),
            (Some(at_us), None) if is_outdated => {
                answer.remark = words::stage::ago(self.lang(), at_us, self.now_us());
                answer.role = Role::Muted;
            }
            (Some(_), None) => {}
        }
        // An earlier success must not look as if a client that is cut off were still served.
        if answer.role == Role::Ink && !self.run.cuts().is_empty() && self.is_unserved(client) {
            answer.role = Role::Muted;
        }
        Some(answer)
    }

    fn answer(&self, operation: &OperationView, role: Role) -> Answer {
        let is_done = operation.response.as_deref() == Some("done") && !self.run.is_lost(operation);
        let is_readers = self.attention.request == Some((operation.client, operation.invoked_us));
        Answer {
            result: capital(if is_done { words::word(self.lang(), "result.ok").to_owned() } else { self.outcome(operation) }),
            request: self.request(operation),
            is_joined: is_done,
            remark: if is_readers { self.word("yours") } else { String::new() },
            role,
        }
    }

    fn now_us(&self) -> u64 {
        self.actors.now_us as u64
    }

    fn is_unserved(&self, client: NodeId) -> bool {
        crate::service_at(self.run, self.now_us()).is_some_and(|service| service.unserved.contains(&client))
    }

    fn outcome(&self, operation: &OperationView) -> String {
        words::stage::bare_outcome(self.lang(), self.run, operation)
    }

    /// A request in the system's words. A `put` reads as in a log: `x = 8`.
    fn request(&self, operation: &OperationView) -> String {
        let request = words::operations::request(self.lang(), self.actors.names.system, &operation.request);
        match request.strip_prefix("put ") {
            Some(assignment) => assignment.replacen(' ', " = ", 1),
            None => request,
        }
    }
}

impl ViewFrame for Answers<'_> {
    const WORDS: &'static str = "answer.";

    fn actors(&self) -> Actors<'_> {
        self.actors
    }
}
