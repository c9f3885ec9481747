//! A message of the CP store as a pill with its value and version.

use crate::core::cp::Body;
use crate::journal::copies::Content;
use crate::views::frame::Frame;
use netsplit_contract::inspect::MessageView;
use netsplit_contract::keys;
use netsplit_contract::run::Run;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::links::LinkFrame;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::Role;
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::diagram::{Diagram, MessageLook};
use netsplit_words as words;

/// `None` for a message of the AP store. A write needs only the versions of the copies, so their values are left out.
pub(super) fn pill(frame: &Frame<'_>, message: &MessageView) -> Option<MessageLook> {
    let sent = frame.run.checks().journal.sent(message.id)?;
    let Content::Phase(op, body) = sent.content else { return None };
    let is_write = frame.requests.iter().any(|request| request.operation.op == op && !request.is_read());
    Some(match body {
        Body::Query if is_write => MessageLook::Pill(Role::Ink, frame.word("which-version")),
        Body::Query => MessageLook::Pill(Role::Ink, format!("{} = ?", keys::name(sent.key))),
        Body::UpdateOk => MessageLook::Pill(Role::Ink, words::word(frame.lang(), "store.message.UpdateOk").to_owned()),
        Body::QueryOk(copy) if is_write => MessageLook::Pill(frame.carried(sent.key, copy).hue, frame.version(copy)),
        Body::QueryOk(copy) | Body::Update(copy) => {
            let value = frame.carried(sent.key, copy);
            MessageLook::Pill(value.hue, format!("{}, {}", value.text, frame.version(copy)))
        }
    })
}

/// Draws a thin arrow beneath each message, from its sender to its receiver.
pub(super) fn draw_ways(sheet: &mut Sheet, diagram: &Diagram<'_>, run: &dyn Run) {
    const WAYS_MAX: usize = 12;
    /// The distance of a message from the middle of its link, pixels.
    const LANE: f64 = 7.0;
    for message in run.brief_messages().iter().filter(|message| !message.lost && !message.waiting).take(WAYS_MAX) {
        let way = diagram.route(message.from, message.to, LANE).shortened(LANE + 2.0);
        sheet.arrow(way.from, way.to, Role::Line, 1.25, Head::Filled);
    }
}
