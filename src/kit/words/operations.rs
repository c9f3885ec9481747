//! Requests and sets in a system's own nouns. Plans and the rows for programs keep the form in which they are typed.

use super::{Lang, format, text};
use netsplit_contract::keys;

/// A typed request such as `charge x 5` in the words of `<system>.operation.<verb>`, or unchanged if there is no such text.
pub fn request(lang: Lang, system: &str, typed: &str) -> String {
    // A remark such as `(W=3)` stays.
    let (call, remark) = typed.split_at(typed.find(" (").unwrap_or(typed.len()));
    let mut words = call.split(' ');
    let [verb, key, first, second] = std::array::from_fn(|_| words.next().unwrap_or_default());
    let is_payment = verb == "add" && keys::payee(key).is_some();
    let own = if is_payment { "operation.payment".to_owned() } else { format!("{system}.operation.{verb}") };
    if text(lang, &own).is_none() {
        return typed.to_owned();
    }
    format(lang, &own, &[("key", key), ("0", first), ("1", second), ("element", element(lang, system, first))]) + remark
}

/// The system's name for an element of a set, or else its number.
pub fn element<'a>(lang: Lang, system: &str, number: &'a str) -> &'a str {
    text(lang, &format!("{system}.element.{number}")).unwrap_or(number)
}

/// Names the elements of all sets in a text: `x = {1, 2}` becomes `x = {tea, rice}`.
pub fn named_sets(lang: Lang, system: &str, data: &str) -> String {
    let named = |part: &str| match part.split_once('}') {
        Some((set, rest)) => {
            let elements: Vec<&str> = set.split(", ").map(|number| element(lang, system, number)).collect();
            format!("{}}}{rest}", elements.join(", "))
        }
        None => part.to_owned(),
    };
    data.split_inclusive('{').map(named).collect()
}
