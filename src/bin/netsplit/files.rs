//! Writes the commands' files. A command replaces only a file that it wrote, and that nobody has changed since.
//!
//! A single file ends in a comment with its checksum. A folder lists the checksums of its files, because some have no comments.

use super::input::name;
use netsplit_base::RunHash;
use netsplit_scenario::Diagnostic;
use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, BufWriter, Write};
use std::path::Path;

/// The name of a folder's list. Each line has a checksum and a file's name.
const LIST: &str = ".netsplit";
/// No single file of a command is larger, bytes.
const SEALED_BYTES_MAX: u64 = 1 << 28;

/// A file that an option names.
pub(super) struct SingleFile<'a> {
    path: &'a Path,
    command: &'static str,
    option: &'static str,
    /// The start and the end of a comment in the file's format.
    comment: [&'static str; 2],
}

impl<'a> SingleFile<'a> {
    /// The scenario file of a command's `--save`.
    pub(super) fn scenario(command: &'static str, path: &'a Path) -> SingleFile<'a> {
        SingleFile { path, command, option: "--save", comment: ["# ", ""] }
    }

    /// The picture of a command's `--svg`.
    pub(super) fn picture(command: &'static str, path: &'a Path) -> SingleFile<'a> {
        SingleFile { path, command, option: "--svg", comment: ["<!-- ", " -->"] }
    }

    /// Refuses a file that cannot be written. Call it before long work, so that no result is lost to a typing error.
    pub(super) fn check(&self) -> Result<(), Diagnostic> {
        let why = if super::input::is_dash(self.path) {
            "standard output has the command's other results"
        } else if self.path.is_dir() {
            "this is a folder"
        } else if self.path.parent().is_some_and(|folder| !Path::new(".").join(folder).is_dir()) {
            "its folder does not exist"
        } else if has_content(self.path) && !self.is_unchanged() {
            return Err(refusal(self.command, self.option, self.path));
        } else {
            return Ok(());
        };
        Err(unwritable(self.option, self.path, why))
    }

    pub(super) fn write(&self, text: &str) -> Result<(), Diagnostic> {
        self.check()?;
        fs::write(self.path, self.sealed(text.trim_end())).map_err(|error| unwritable(self.option, self.path, error))
    }

    fn is_unchanged(&self) -> bool {
        if fs::metadata(self.path).is_ok_and(|file| file.len() > SEALED_BYTES_MAX) {
            return false;
        }
        let Ok(found) = fs::read_to_string(self.path) else { return false };
        let found = found.replace('\r', "");
        found.trim_end().rsplit_once('\n').is_some_and(|(text, _)| self.sealed(text) == found)
    }

    /// A text with its last line.
    fn sealed(&self, text: &str) -> String {
        let [open, close] = self.comment;
        let checksum = checksum(text.as_bytes()).unwrap_or_default();
        format!(
            "{text}\n{open}`netsplit {}` may replace this file until you change it. Checksum {checksum}{close}\n",
            self.command
        )
    }
}

/// A folder into which a command writes several files.
pub(super) struct Folder<'a> {
    path: &'a Path,
    command: &'static str,
    option: &'static str,
    /// The lines of its list.
    list: Vec<String>,
}

impl<'a> Folder<'a> {
    /// Creates the folder, and checks that it is writable.
    pub(super) fn open(command: &'static str, option: &'static str, path: &'a Path) -> Result<Folder<'a>, Diagnostic> {
        fs::create_dir_all(path).and_then(|()| tempfile::tempfile_in(path)).map_err(|error| unwritable(option, path, error))?;
        let list = fs::read_to_string(path.join(LIST)).unwrap_or_default();
        Ok(Folder { path, command, option, list: list.lines().map(str::to_owned).collect() })
    }

    /// The names of its files and folders.
    pub(super) fn names(&self) -> Vec<String> {
        fs::read_dir(self.path).into_iter().flatten().flatten().flat_map(|entry| entry.file_name().into_string()).collect()
    }

    /// Refuses a name under which someone has written or changed a file.
    pub(super) fn check(&self, name: &str) -> Result<(), Diagnostic> {
        let path = self.path.join(name);
        if fs::symlink_metadata(&path).is_err() || self.line_of(name).is_ok_and(|line| self.list.contains(&line)) {
            return Ok(());
        }
        Err(refusal(self.command, self.option, &path))
    }

    /// Removes a file of an earlier call, if there is one.
    pub(super) fn remove(&mut self, name: &str) -> Result<(), Diagnostic> {
        self.check(name)?;
        let path = self.path.join(name);
        if path.exists() {
            fs::remove_file(&path).map_err(|error| unwritable(self.option, &path, error))?;
        }
        self.list.retain(|line| line.split_once(' ').is_some_and(|(_, listed)| listed != name));
        Ok(())
    }

    pub(super) fn write(&mut self, name: &str, content: impl FnOnce(&mut dyn Write) -> io::Result<()>) -> Result<(), Diagnostic> {
        self.remove(name)?;
        self.create(name, content).map_err(|error| unwritable(self.option, &self.path.join(name), error))
    }

    /// The list is saved after each file, so that an interrupted command can be repeated.
    fn create(&mut self, name: &str, content: impl FnOnce(&mut dyn Write) -> io::Result<()>) -> io::Result<()> {
        let mut file = BufWriter::new(File::create_new(self.path.join(name))?);
        content(&mut file)?;
        file.flush()?;
        self.list.push(self.line_of(name)?);
        fs::write(self.path.join(LIST), self.list.join("\n") + "\n")
    }

    /// The line that the list has for a file with its present content.
    fn line_of(&self, name: &str) -> io::Result<String> {
        let path = self.path.join(name);
        if !path.is_file() {
            return Err(io::ErrorKind::InvalidInput.into());
        }
        Ok(format!("{} {name}", checksum(BufReader::new(File::open(path)?))?))
    }
}

/// Whether writing there would destroy anything. It would not in an empty file, or in a device such as `/dev/null`.
fn has_content(path: &Path) -> bool {
    fs::metadata(path).is_ok_and(|file| file.is_file() && file.len() > 0)
}

/// It ignores carriage returns, because Git may have changed the line endings.
fn checksum(content: impl BufRead) -> io::Result<String> {
    let mut hash = RunHash::default();
    for piece in content.split(b'\r') {
        hash.update(&piece?);
    }
    Ok(hash.fingerprint().to_string())
}

fn refusal(command: &str, option: &str, path: &Path) -> Diagnostic {
    let message = format!("this would overwrite {}, which `netsplit {command}` did not write or someone has changed", name(path));
    Diagnostic::at(option, message, "move or delete that file, or choose another name")
}

fn unwritable(option: &str, path: &Path, why: impl std::fmt::Display) -> Diagnostic {
    Diagnostic::at(option, format!("cannot write to {}: {why}", name(path)), "name a place in a writable folder")
}
