//! Histories: the result does not depend on the size of the pieces, and what was read can be judged and explained.
#![no_main]

use libfuzzer_sys::fuzz_target;
use netsplit_import::histories::{Loaded, Options, Reader, looks_like_history};
use netsplit_judge::{Budget, Isolation, Model};
use netsplit_registry as _;
use netsplit_shared_views::history::{Check, Judged};
use netsplit_words::Lang;

fuzz_target!(|bytes: &[u8]| {
    looks_like_history(bytes);
    let whole = Reader::read(Options::default(), bytes);
    let mut reader = Reader::new(Options::default());
    assert_eq!(bytes.chunks(3).try_for_each(|piece| reader.push(piece)).and_then(|()| reader.finish()), whole);
    let Ok(Loaded { history, labels, annotations, .. }) = whole else { return };
    let levels = ["read-uncommitted", "read-committed"].map(|level| Check::Isolation(Isolation::parse(level).unwrap()));
    for check in Model::ALL.map(Check::Model).into_iter().chain(levels).chain([Check::Kafka, Check::Eventual]) {
        let judged = Judged::of(history.clone(), labels.clone(), &annotations, check, Budget { steps: 10_000 });
        judged.report(Lang::En);
        judged.picture(360.0, Lang::En);
    }
});
