//! The size of the manual. Words are counted as `wc -w` counts them, so code, markup and the measured tables count too.

use std::fs;
use std::path::{Path, PathBuf};

const PAGES_LIMIT: usize = 65;
const WRITTEN_WORDS_LIMIT: usize = 50_000;

/// The marks of the parts that `tests/course/scenario_files/` writes. Its tests fail for any other text in them.
const GENERATED_REST: &str = "<!-- The rest is generated";
const ALGORITHM_START: &str = "<!-- The algorithm is generated";
const ALGORITHM_END: &str = "<!-- End of the algorithm -->";

fn pages_in(folder: &Path) -> Vec<PathBuf> {
    let mut pages = Vec::new();
    for entry in fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("an entry").path();
        if path.is_dir() {
            pages.extend(pages_in(&path));
        } else if path.extension().is_some_and(|extension| extension == "md") {
            pages.push(path);
        }
    }
    pages
}

fn written_words(page: &str) -> usize {
    let prose = page.split_once(GENERATED_REST).map_or(page, |(prose, _)| prose);
    let Some((before, rest)) = prose.split_once(ALGORITHM_START) else {
        return prose.split_whitespace().count();
    };
    let (_, after) = rest.split_once(ALGORITHM_END).expect("the end of the algorithm");
    before.split_whitespace().count() + after.split_whitespace().count()
}

#[test]
fn only_the_generated_parts_are_left_out_of_the_count() {
    let page = format!("# One\n{ALGORITHM_START} -->\nsome lines\n{ALGORITHM_END}\n| two |\n{GENERATED_REST} -->\na table");
    assert_eq!(written_words(&page), 5);
}

#[test]
fn the_manual_stays_short() {
    let pages = pages_in(Path::new("docs"));
    let words: usize = pages.iter().map(|path| written_words(&fs::read_to_string(path).expect("a page"))).sum();
    let is_short = pages.len() < PAGES_LIMIT && words < WRITTEN_WORDS_LIMIT;
    assert!(is_short, "docs/ has {words} written words in {} pages. Cut or join some before you add more", pages.len());
}
