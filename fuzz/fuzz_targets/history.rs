//! Histories: the result does not depend on the size of the pieces, and what was read can be judged and explained.
#![no_main]

use libfuzzer_sys::fuzz_target;
use netsplit::import::histories::{Loaded, Options, Reader, looks_like_history};
use netsplit::judge::{Budget, Isolation, Model};
use netsplit::view::history::Judged;
use netsplit::words::Lang;

fuzz_target!(|bytes: &[u8]| {
    looks_like_history(bytes);
    let whole = Reader::read(Options::default(), bytes);
    let mut reader = Reader::new(Options::default());
    assert_eq!(bytes.chunks(3).try_for_each(|piece| reader.push(piece)).and_then(|()| reader.finish()), whole);
    let mut reader = Reader::new(Options::default());
    let Ok((Loaded { history, labels, .. }, finals)) = reader.push(bytes).and_then(|()| reader.finish_with_final_reads()) else {
        return;
    };
    let budget = Budget { steps: 10_000 };
    let by_model = Model::ALL.map(|model| Judged::by_model(history.clone(), labels.clone(), &finals, model, budget));
    let by_level = ["read-uncommitted", "read-committed"]
        .map(|level| Judged::isolated(history.clone(), labels.clone(), Isolation::parse(level).unwrap(), budget));
    let kafka = Judged::kafka(history.clone(), labels.clone());
    for judged in by_model.into_iter().chain(by_level).chain([kafka, Judged::eventual(history, labels, &finals, budget)]) {
        judged.report(Lang::En);
        judged.picture(360.0, Lang::En);
    }
});
