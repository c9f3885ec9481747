//! A message of the CP store as a box with its value and version.

use crate::core::cp::Body;
use crate::journal::copies::Content;
use crate::views::frame::Frame;
use netsplit_contract::inspect::MessageView;
use netsplit_contract::keys;
use netsplit_contract::run::Run;
use netsplit_drawing::card::Card;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::label::Label;
use netsplit_drawing::links::LinkFrame;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::Role;
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::diagram::Diagram;
use netsplit_words as words;

/// The stage's width from which a value and its version share a line, and from which they are large, pixels.
const ONE_LINE_FROM: f64 = 600.0;
const LARGE_FROM: f64 = 900.0;

/// `None` for a message of the AP store. A write needs only the versions of the copies, so their values are left out.
pub(super) fn card(frame: &Frame<'_>, message: &MessageView) -> Option<Card> {
    let sent = frame.run.checks().journal.sent(message.id)?;
    let Content::Phase(op, body) = sent.content else { return None };
    let is_write = frame.requests.iter().any(|request| request.operation.op == op && !request.is_read());
    let width = frame.input.options.width;
    let size = if width < LARGE_FROM { 12.0 } else { 16.0 };
    let boxed = |text: String, hue: Role| Card::new(Fill::Hollow(hue), Label::new(text, size, hue));
    Some(match body {
        Body::Query if is_write => boxed(frame.word("which-version"), Role::Ink),
        Body::Query => boxed(format!("{} = ?", keys::name(sent.key)), Role::Ink),
        Body::UpdateOk => boxed(words::word(frame.lang(), "store.message.UpdateOk").to_owned(), Role::Ink),
        Body::QueryOk(copy) if is_write => boxed(frame.version(copy), frame.carried(sent.key, copy).hue),
        Body::QueryOk(copy) | Body::Update(copy) => {
            let value = frame.carried(sent.key, copy);
            let version = frame.version(copy);
            if width < ONE_LINE_FROM {
                Card { lines: vec![Label::new(version, size, value.hue)], ..boxed(value.text, value.hue) }
            } else {
                boxed(format!("{}, {version}", value.text), value.hue)
            }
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
