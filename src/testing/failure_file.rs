//! Writes the HTML file of a seed's failure, if the test has a folder for it.

use crate::platform;
use netsplit_lab::playback::Playback;
use netsplit_lab::testing::Case;
use std::cell::{Cell, RefCell};

/// The file of one seed.
pub(crate) struct FailureFile<'a> {
    case: &'a Case,
    test: &'a str,
    /// The test's function may catch a failure, so meanwhile the file only gets its name.
    is_deferred: Cell<bool>,
    unwritten: RefCell<Option<Unwritten>>,
}

struct Unwritten {
    path: String,
    text: String,
}

impl<'a> FailureFile<'a> {
    pub(crate) fn new(case: &'a Case, test: &'a str) -> FailureFile<'a> {
        FailureFile { case, test, is_deferred: Cell::new(false), unwritten: RefCell::new(None) }
    }

    pub(crate) fn defer(&self, is_deferred: bool) {
        self.is_deferred.set(is_deferred);
    }

    /// Takes the whole text of a failure, and returns the line that names its file. That is empty without a folder.
    pub(crate) fn prepare(&self, seed: u64, text: &str) -> String {
        let Some(folder) = &self.case.sweep.failure_folder else { return String::new() };
        match platform::make_folder(folder) {
            Ok(folder) => {
                let path = format!("{folder}/{}", self.case.failure_file_name(Some(self.test), seed, text));
                let line = format!("This report and its pictures are in {path}\n");
                self.unwritten.replace(Some(Unwritten { path, text: text.to_owned() }));
                line
            }
            Err(why) => format!("This report cannot be written to {folder}: {why}\n"),
        }
    }

    /// Writes the file that was prepared last, unless that is deferred. An error here must not replace the test's failure.
    pub(crate) fn write(&self, playback: &Playback) {
        if self.is_deferred.get() {
            return;
        }
        let Some(Unwritten { path, text }) = self.unwritten.take() else { return };
        let mut page = String::new();
        let drawn = platform::catch_with_message(&mut || page = self.case.failure_page(playback, &text));
        if let Err(why) = drawn.and_then(|()| platform::write_file(&path, &page)) {
            platform::print(&format!("{path} could not be written: {why}\n"));
        }
    }
}
