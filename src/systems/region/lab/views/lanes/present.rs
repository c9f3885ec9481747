//! The state at the cursor in the words and hues of the lanes, for the map above them.

use super::{Frame, Reader, Request};
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::NodeStatus;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::Role;
use netsplit_toolkit::ViewInput;
use netsplit_words::{self as words, render};

/// A request counts as waiting only after this time, so that a local one does not flicker.
const WAITS_FROM_US: u64 = 20 * MS;
/// The time for which the loss of a write outranks its user's later requests.
const LOSS_SHOWN_US: u64 = 2 * SECOND;

/// What the regions hold, and what their users get.
#[derive(Default)]
pub(in super::super) struct Present {
    /// By region, its copy of the followed key, in the hue of the write.
    pub(in super::super) values: Vec<(String, Role)>,
    pub(in super::super) answers: Vec<Answer>,
}

/// What one user gets.
pub(in super::super) struct Answer {
    pub(in super::super) user: NodeId,
    /// The region that the user talks to.
    pub(in super::super) region: u8,
    /// The request in a long and a short form, or only the user's name.
    pub(in super::super) requests: [String; 2],
    pub(in super::super) result: String,
    pub(in super::super) is_harm: bool,
}

impl Present {
    pub(in super::super) fn of(frame: &Frame<'_>, input: &ViewInput<'_>) -> Present {
        let reader = Reader::new(frame, input);
        let routing = &frame.config.routing;
        Present {
            values: frame.config.regions().iter().map(|region| reader.value(region)).collect(),
            answers: (0..routing.users.len()).map(|at| reader.answer(routing.users(at))).collect(),
        }
    }
}

impl Answer {
    /// The request above its result, in this font size if that fits the width.
    pub(in super::super) fn label(&self, size: f64, width: f64) -> Label {
        let request = Label::first_within(self.requests.iter().map(|text| Label::new(text, 13.0, Role::Ink)), width);
        request.line(&self.result, size, if self.is_harm { Role::Violated } else { Role::Ink }).bold().within(width)
    }
}

impl Reader<'_> {
    fn value(&self, region: u8) -> (String, Role) {
        let key = self.key.unwrap_or(0);
        let copy = self.frame.checks.saved(region).get(&key).cloned().unwrap_or_default();
        let text = self.frame.copy_text(key, &copy);
        match &copy.versions[..] {
            [] => (text, Role::Muted),
            [only] => (self.with_key(key, text), self.hue(only.op)),
            _ => (self.with_key(key, text), Role::Ink),
        }
    }

    fn answer(&self, user: NodeId) -> Answer {
        let frame = self.frame;
        let name = render::capital(frame.name(user));
        let region = frame.region_of(user);
        let mut answer = Answer { user, region, requests: [name.clone(), name], result: frame.word("idle"), is_harm: false };
        if let Some(request) = self.telling_request(user) {
            let pin = self.pin(request);
            let (key, is_harm) = result_of(request);
            answer = Answer { requests: [pin.text, pin.short], result: frame.word(key), is_harm, ..answer };
            if request.region != region && request.end_us.is_none_or(|end_us| frame.now_us < end_us + SECOND) {
                answer.region = request.region;
            }
        }
        if !answer.is_harm && frame.world.kernel().links.is_cut((user, frame.config.node(region))) {
            let name = render::capital(frame.name(user));
            answer = Answer { region, requests: [name.clone(), name], result: frame.word("cut-off"), is_harm: true, user };
        }
        if let Some(status @ (NodeStatus::Crashed | NodeStatus::Paused)) = frame.run.status(user) {
            answer.result = words::status(frame.lang(), status).to_owned();
        }
        answer.result = render::capital(answer.result);
        answer
    }

    /// A user's write that was just lost, or else the latest request.
    fn telling_request(&self, user: NodeId) -> Option<&Request<'_>> {
        let now_us = self.frame.now_us;
        let mut own = self.requests.iter().filter(|request| request.user == user);
        let lost =
            own.clone().rfind(|request| request.write.is_some_and(|it| it.is_lost() && now_us < it.fate_us + LOSS_SHOWN_US));
        lost.or_else(|| own.rfind(|request| request.end_us.is_some() || now_us >= request.at_us + WAITS_FROM_US))
    }
}

/// The key of the word for a request's result, and whether that harms its user.
fn result_of(request: &Request<'_>) -> (&'static str, bool) {
    if request.end_us.is_none() {
        ("waits", false)
    } else if request.object.is_none() {
        ("timeout", true)
    } else if request.is_refused {
        ("refused", false)
    } else if request.is_stale {
        ("stale", true)
    } else if request.write.is_some_and(|write| write.is_lost()) {
        ("lost", true)
    } else {
        ("done", false)
    }
}
