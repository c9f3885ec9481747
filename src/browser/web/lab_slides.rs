//! The Lab call that turns a run into slides.

use super::answers::{Fallible, row, set};
use super::arguments::Arguments;
use super::lab::{Lab, OpenLab, with};
use super::lab_drawing::{view_options, wants_algorithm};
use super::lab_exercise::progress_listener;
use super::lab_history::HistoryLook;
use super::lab_moves::optional_number;
use super::lab_time::aborted;
use super::promises::sliced;
use super::stills::with_size;
use js_sys::{Array, Function, Object, Promise, Uint8Array};
use netsplit_drawing::layout::Naming;
use netsplit_json::SAFE_INTEGER_MAX;
use netsplit_lab::rows::{Deck, DeckOptions, PendingDeck, Slide};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};

/// A deck that a promise works on.
struct DeckJob {
    pending: PendingDeck,
    /// The caller's `AbortSignal`, if any.
    signal: JsValue,
    /// The caller's `onProgress`.
    listener: Option<Function>,
}

#[wasm_bindgen]
impl Lab {
    /// The run as slides: a walkthrough's stops, a lesson's steps, or else the actions and the decisive events of this branch.
    /// While answers are hidden, a played run has only its actions. The lab stays usable and unchanged.
    #[wasm_bindgen(unchecked_return_type = "Promise<Result<Deck>>")]
    pub fn slides(&self, #[wasm_bindgen(unchecked_optional_param_type = "SlidesOptions")] options: JsValue) -> Promise {
        let begun = self.with(|opened, read| {
            let signal = read.signal(&options)?;
            let listener = progress_listener(read, &options)?;
            let pending = PendingDeck::new(opened.playback.run(), &deck_options(opened, read, &options)?)?;
            Ok(DeckJob { pending, signal, listener })
        });
        let lab = Rc::clone(&self.opened);
        sliced(begun, move |job, spent| job.work(&lab, spent))
    }
}

impl DeckJob {
    /// Works until the time budget is spent, and tells the listener of new slides. Returns the deck once it is complete.
    fn work(&mut self, lab: &RefCell<Option<OpenLab>>, spent: &mut dyn FnMut() -> bool) -> Fallible<Option<JsValue>> {
        let done_before = self.pending.deck().slides.len();
        let is_aborted = aborted(&self.signal);
        let is_done = with(lab, |_, read| {
            if is_aborted {
                return Err(read.problem("aborted", "", &[]));
            }
            self.pending.work(&mut |_| spent())
        })?;
        let deck = self.pending.deck();
        if let Some(listener) = &self.listener
            && deck.slides.len() > done_before
        {
            let progress = Object::new();
            set(&progress, "done", &JsValue::from_f64(deck.slides.len() as f64));
            set(&progress, "total", &JsValue::from_f64(deck.count as f64));
            // A listener's exception does not end the work.
            let _ = listener.call1(&JsValue::UNDEFINED, &progress);
        }
        if is_done { Ok(Some(deck_row(deck.clone()))) } else { Ok(None) }
    }
}

fn deck_options(opened: &OpenLab, read: Arguments, options: &JsValue) -> Fallible<DeckOptions> {
    let paint = with_size(read, &read.property(options, "paint", "options")?)?;
    let mut deck = DeckOptions::default();
    deck.view = read.text_or_none(&read.property(options, "view", "options")?, "options.view")?;
    deck.from_us = optional_number(read, options, "from_us", SAFE_INTEGER_MAX)?;
    deck.to_us = optional_number(read, options, "to_us", SAFE_INTEGER_MAX)?;
    deck.paint = Some(view_options(read, &paint, Naming::Full)?.0);
    deck.model = Some(HistoryLook::read(read, &paint)?.model);
    deck.own_lesson = opened.own_text().map(str::to_owned);
    deck.algorithm = wants_algorithm(read, options)?;
    deck.summary = read.flag_or_not(&read.property(options, "summary", "options")?, "options.summary")?;
    Ok(deck)
}

/// The deck with its links as bytes, for which JSON has no type.
fn deck_row(mut deck: Deck) -> JsValue {
    let slides: Array = deck.slides.drain(..).map(slide_row).collect();
    let result = row(&deck);
    set(result.unchecked_ref(), "slides", &slides);
    result
}

fn slide_row(mut slide: Slide) -> JsValue {
    let link = slide.link.take();
    let result = row(&slide);
    if let Some(link) = link {
        set(result.unchecked_ref(), "link", &Uint8Array::from(link.as_slice()));
    }
    result
}
