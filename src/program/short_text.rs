//! Writes numbers and the names that contain them. Each step has several, and `write!` takes several times as long.

/// Room for the longest name of an operation.
const BYTES_MAX: usize = "c65535-18446744073709551615".len();

/// A text on the stack that is written from its end.
pub(crate) struct ShortText {
    bytes: [u8; BYTES_MAX],
    first: usize,
}

impl ShortText {
    pub(crate) fn of(number: u64) -> ShortText {
        let mut text = ShortText { bytes: [0; BYTES_MAX], first: BYTES_MAX };
        text.prepend_number(number);
        text
    }

    pub(crate) fn prepend(&mut self, ascii: u8) {
        self.first -= 1;
        self.bytes[self.first] = ascii;
    }

    pub(crate) fn prepend_number(&mut self, mut number: u64) {
        while number >= 10 {
            self.prepend(b'0' + (number % 10) as u8);
            number /= 10;
        }
        self.prepend(b'0' + number as u8);
    }

    pub(crate) fn as_str(&self) -> &str {
        str::from_utf8(&self.bytes[self.first..]).expect("it has only ASCII")
    }
}
