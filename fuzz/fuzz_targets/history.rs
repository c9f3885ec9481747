//! Histories: the result does not depend on the size of the pieces, and what was read can be judged and explained.
#![no_main]

use libfuzzer_sys::fuzz_target;
use netsplit::import::histories::{Loaded, Options, Reader, looks_like_history};
use netsplit::judge::{Budget, Model, judge};
use netsplit::view::history::Judged;
use netsplit::words::Lang;

fuzz_target!(|bytes: &[u8]| {
    looks_like_history(bytes);
    let whole = Reader::read(Options::default(), bytes);
    let mut reader = Reader::new(Options::default());
    assert_eq!(bytes.chunks(3).try_for_each(|piece| reader.push(piece)).and_then(|()| reader.finish()), whole);
    let Ok(Loaded { history, labels, .. }) = whole else { return };
    for model in Model::ALL {
        let judgment = judge(&history, model, Budget { steps: 10_000 });
        let judged = Judged::new(history.clone(), labels.clone(), model, judgment);
        judged.report(Lang::En);
        judged.picture(360.0, Lang::En);
    }
});
