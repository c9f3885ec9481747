//! The folder of `--save`. It lists the files that a test wrote, and the next test replaces only those.

use netsplit::scenario::Diagnostic;
use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::path::Path;

pub(super) const RUN: &str = "run.json";
pub(super) const HISTORY: &str = "history.jsonl";
pub(super) const PICTURE: &str = "violation.svg";
const LIST: &str = ".netsplit";

pub(super) struct Folder<'a>(&'a Path);

impl Folder<'_> {
    /// Creates the folder, and checks that a test can write its files there.
    pub(super) fn prepare(path: &Path) -> Result<Folder<'_>, Diagnostic> {
        let entries = fs::create_dir_all(path).and_then(|()| tempfile::tempfile_in(path)).and_then(|_| fs::read_dir(path));
        let mut names =
            entries.map_err(|error| unwritable(path, &error))?.flatten().flat_map(|entry| entry.file_name().into_string());
        let earlier = Folder(path).listed();
        match names.find(|name| is_reserved(name) && !earlier.contains(name)) {
            None => Ok(Folder(path)),
            Some(name) => {
                let message = format!("{} exists, and no earlier test wrote it", path.join(name).display());
                Err(Diagnostic::at("--save", message, "move that file, or choose another folder"))
            }
        }
    }

    fn listed(&self) -> Vec<String> {
        let list = fs::read_to_string(self.0.join(LIST)).unwrap_or_default();
        list.lines().filter(|name| is_reserved(name)).map(str::to_owned).collect()
    }

    /// Removes the files of the previous test. One that remains is reported when it is written.
    pub(super) fn clear(&self) {
        for name in self.listed().iter().map(String::as_str).chain([LIST]) {
            let _ = fs::remove_file(self.0.join(name));
        }
    }

    pub(super) fn write(&self, name: &str, content: impl FnOnce(&mut dyn Write) -> io::Result<()>) -> Result<(), Diagnostic> {
        let path = self.0.join(name);
        let written = File::create_new(&path).map(BufWriter::new).and_then(|mut file| {
            writeln!(File::options().create(true).append(true).open(self.0.join(LIST))?, "{name}")?;
            content(&mut file)?;
            file.flush()
        });
        written.map_err(|error| unwritable(&path, &error))
    }
}

/// Whether a test may write a file of this name.
fn is_reserved(name: &str) -> bool {
    let node = name.strip_prefix('n').and_then(|rest| rest.strip_suffix(".log"));
    [RUN, HISTORY, PICTURE].contains(&name) || node.is_some_and(|number| number.parse::<u16>().is_ok())
}

fn unwritable(path: &Path, error: &io::Error) -> Diagnostic {
    Diagnostic::at("--save", format!("cannot write to {}: {error}", path.display()), "name a writable folder")
}
