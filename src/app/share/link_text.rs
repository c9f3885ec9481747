//! Encodes and decodes a link's text outside the browser: `#v1.` and base64url(deflate-raw(packed)). In the page,
//! `www/app/address/link.ts` does the same with the browser's compression.
//!
//! The compressed bytes begin with a stored block that holds the header of the packed form. It can be read without
//! inflating, so even a truncated link gives its original length.

use super::link::{Link, LinkError, PACKED_MAX};
use base64::engine::general_purpose::{GeneralPurpose, NO_PAD};
use base64::{Engine, alphabet};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};

/// The start of every link's text.
pub const PREFIX: &str = "#v1.";
const BASE64: GeneralPurpose = GeneralPurpose::new(&alphabet::URL_SAFE, NO_PAD.with_decode_allow_trailing_bits(true));
/// The length of the packed form's header, in bytes. The header gets its own stored (uncompressed) deflate block.
const HEAD: usize = 4;
/// The start of the header's deflate block: its type (stored, not final), its length, and the length's complement.
const STORED: [u8; 5] = [0, HEAD as u8, 0, !(HEAD as u8), 0xff];

/// The text of a link. Fails if it exceeds the size limit.
pub fn write(link: &Link) -> Result<String, LinkError> {
    Ok(text_of(&link.pack()?))
}

/// The text of a packed link.
pub fn text_of(packed: &[u8]) -> String {
    let (head, content) = packed.split_at(HEAD.min(packed.len()));
    let content = compress_to_vec(content, 9);
    let length = PREFIX.len() + base64_length(STORED.len() + HEAD + content.len());
    let mut bytes = STORED.to_vec();
    bytes.push(head.first().copied().unwrap_or_default());
    bytes.extend_from_slice(&(length as u32).to_le_bytes()[..3]);
    bytes.extend_from_slice(&content);
    format!("{PREFIX}{}", BASE64.encode(bytes))
}

/// Parses the text of a link, ignoring anything before the `#`. Never panics.
pub fn read(text: &str) -> Result<Link, LinkError> {
    Link::unpack(&packed_of(text)?)
}

/// Decodes a link's text into its packed form.
pub fn packed_of(text: &str) -> Result<Vec<u8>, LinkError> {
    let text = text.trim();
    let text = text.find('#').map_or(text, |at| &text[at + 1..]);
    let Some(code) = text.strip_prefix(&PREFIX[1..]) else {
        if let Some(version) = text.strip_prefix('v').and_then(|text| text.split_once('.')?.0.parse::<u32>().ok()) {
            let message = format!("This link uses encoding version {version}; this lab reads version 1.");
            let hint = "Open it in the version of the lab that created it, or a newer one.";
            return Err(LinkError::new("link-version", "character 3", message, hint));
        }
        let hint = "A link starts with #v1. followed by letters, digits, - and _.";
        return Err(LinkError::new("link-text", "character 1", "This is not a link to a run.", hint));
    };
    let code = without_punctuation(code);
    let length = PREFIX.len() + code.len();
    // A link with the wrong length is rejected before the rest of it is decoded.
    let head = code.get(..base64_length(STORED.len() + HEAD)).and_then(|head| unbase64(head).ok());
    if let Some(whole) = head.and_then(|head| announced(&head)).filter(|whole| *whole != length) {
        let place = format!("character {}", length.min(whole));
        return Err(if length < whole {
            LinkError::ask_again("link-truncated", place, format!("This link ends after {length} of {whole} characters."))
        } else {
            let more = length - whole;
            LinkError::ask_again("link-damaged", place, format!("This link should have {whole} characters but has {more} more."))
        });
    }
    decompress_to_vec_with_limit(&unbase64(code)?, PACKED_MAX).map_err(|error| match error.status {
        TINFLStatus::HasMoreOutput => {
            let message = format!("This link expands to more than {PACKED_MAX} bytes.");
            LinkError::new("link-too-long", "", message, "Save the run as a file instead.")
        }
        TINFLStatus::FailedCannotMakeProgress | TINFLStatus::NeedsMoreInput => LinkError::ask_again(
            "link-truncated",
            format!("character {length}"),
            format!("This link ends too early, after {length} characters."),
        ),
        _ => LinkError::ask_again("link-damaged", "", format!("This link of {length} characters is damaged.")),
    })
}

/// A chat program often takes the punctuation after a link for a part of it.
fn without_punctuation(mut code: &str) -> &str {
    const MARKS: [&str; 8] = [".", ",", ")", "%29", "%2C", "%2c", "%2E", "%2e"];
    while let Some(rest) = MARKS.iter().find_map(|mark| code.strip_suffix(mark)) {
        code = rest;
    }
    code
}

/// The length of the link's text in characters, as recorded in the header; `None` if the header is damaged or has no length.
fn announced(bytes: &[u8]) -> Option<usize> {
    let length = bytes.strip_prefix(&STORED)?.get(1..HEAD)?;
    let length = length.iter().rev().fold(0, |length, byte| length << 8 | *byte as usize);
    (length > 0).then_some(length)
}

fn base64_length(bytes: usize) -> usize {
    (bytes * 4).div_ceil(3)
}

fn unbase64(code: &str) -> Result<Vec<u8>, LinkError> {
    if let Some((at, letter)) = code.char_indices().find(|(_, letter)| !alphabet::URL_SAFE.as_str().contains(*letter)) {
        let at = PREFIX.len() + at + 1;
        let message = format!("Character {at} of this link, `{}`, is not allowed in a link.", letter.escape_default());
        return Err(LinkError::ask_again("link-text", format!("character {at}"), message));
    }
    // A link may be cut anywhere. A last character that completes no byte is ignored, so the rest always decodes.
    Ok(BASE64.decode(&code[..code.len() - usize::from(code.len() % 4 == 1)]).unwrap_or_default())
}
