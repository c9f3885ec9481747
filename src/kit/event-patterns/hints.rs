//! The likely cause of a miss. A hint never changes an answer.

use super::compile::is_reserved;
use super::json::excerpt;
use super::number::{Number, Numeric};
use super::strings::StringTest;
use super::typos::{CURLY_QUOTES, is_invisible};
use super::value_test::Test;
use super::{CHARACTERS_MAX, Field, Json, Pattern, Remark, operators, read};

/// The most values of a field that are compared with its tests.
const VALUES_MAX: usize = 10;

/// Why an event has no value at a path.
pub(super) fn absent<N: Numeric>(pattern: &Pattern, event: &Json<'_, N>, path: &str) -> Option<Remark> {
    let (length, reached) = follow(event, path);
    let parent = ("field", &path[..length.saturating_sub(1)]);
    let Some(rest) = path.get(length..) else {
        let (key, _) = reached.iter().find_map(|value| value.members().first())?;
        return Some(Remark::new("hint.object", &[("other", &format!("{path}.{key}"))]));
    };
    let missing = rest.split('.').next()?;
    let leaf = reached.iter().find(|value| length > 0 && !matches!(value, Json::Object(_)));
    // Events do have fields named `prefix` or `cidr`.
    let unmistakable = rest.split('.').find(|key| matches!(*key, "numeric" | "anything-but" | "equals-ignore-case"));
    if let Some(operator) = leaf.and(is_reserved(missing).then_some(missing)).or(unmistakable) {
        return Some(Remark::new("hint.brackets", &[("operator", operator), ("test", &format!("[{{\"{operator}\": …}}]"))]));
    }
    match leaf {
        Some(Json::String(text)) if holds_json(text) => {
            return Some(Remark::new(if parent.1 == "body" { "hint.json-in-body" } else { "hint.json-in-string" }, &[parent]));
        }
        Some(value) => return Some(Remark::new("hint.no-object", &[parent, ("value", &excerpt(value))])),
        None => {}
    }
    let (key, other) = match similar_key(&reached, missing) {
        Some((key, other)) => (key, format!("{}{other}", &path[..length])),
        None => ("hint.other-level", path_to(event, path.rsplit('.').next()?)?),
    };
    // Every event has an id and a version of its own.
    let is_unrelated =
        length > 0 && matches!(&*other, "id" | "version") || pattern.fields.iter().any(|field| field.path == other);
    (!is_unrelated).then(|| Remark::new(key, &[("other", &other)]))
}

/// The longest start of a path that the event has: its length with the following dot, and the values there.
fn follow<'e, N>(event: &'e Json<'e, N>, path: &str) -> (usize, Vec<&'e Json<'e, N>>) {
    let (mut longest, mut reached, mut pending) = (0, Vec::new(), vec![(0, event)]);
    while let Some((length, value)) = pending.pop() {
        if length > longest {
            longest = length;
            reached.clear();
        }
        match value {
            Json::Array(elements) => pending.extend(elements.iter().rev().map(|element| (length, element))),
            _ if length == longest => reached.push(value),
            _ => {}
        }
        for (key, member) in value.members() {
            let rest = path.get(length..).and_then(|rest| rest.strip_prefix(&**key));
            if rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.')) {
                pending.push((length + key.len() + 1, member));
            }
        }
    }
    (longest, reached)
}

/// The hint's key, and the key of these objects that `missing` probably means.
fn similar_key<'e, N>(objects: &[&'e Json<'e, N>], missing: &str) -> Option<(&'static str, &'e str)> {
    let keys = || objects.iter().flat_map(|object| object.members()).map(|(key, _)| &**key);
    let wanted = letters(missing);
    let same = keys().find(|key| !wanted.is_empty() && letters(key) == wanted);
    let key = same.or_else(|| keys().find(|key| is_near(&letters(key), &wanted)))?;
    Some((if key.to_lowercase() == missing.to_lowercase() { "hint.key-case" } else { "hint.similar-field" }, key))
}

/// The letters and digits of a name, in lower case.
fn letters(name: &str) -> Vec<char> {
    name.chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// Whether at most one letter of a longer word is missing, added, replaced or swapped with the next.
fn is_near(a: &[char], b: &[char]) -> bool {
    let start = a.iter().zip(b).take_while(|(a, b)| a == b).count();
    let end = a[start..].iter().rev().zip(b[start..].iter().rev()).take_while(|(a, b)| a == b).count();
    match (&a[start..a.len() - end], &b[start..b.len() - end]) {
        _ if a.len().max(b.len()) < 4 => false,
        ([a, b], [c, d]) => (a, b) == (d, c),
        (a, b) => a.len() <= 1 && b.len() <= 1,
    }
}

/// The path of the first field with this key, at any level.
fn path_to<N>(value: &Json<'_, N>, wanted: &str) -> Option<String> {
    for element in value.elements() {
        if let Some(path) = path_to(element, wanted) {
            return Some(path);
        }
    }
    for (key, member) in value.members() {
        if key == wanted {
            return Some(wanted.to_owned());
        }
        if let Some(path) = path_to(member, wanted) {
            return Some([key, ".", &path].concat());
        }
    }
    None
}

fn holds_json(text: &str) -> bool {
    matches!(read::value::<Number>(text), Ok(Json::Object(_) | Json::Array(_)))
}

/// Why the tests of a field accept none of its values.
pub(super) fn rejected<N: Numeric>(field: &Field, values: &[&Json<'_, N>]) -> Option<Remark> {
    let mut short = values.iter().take(VALUES_MAX).filter(|value| value.text().is_none_or(|text| text.len() <= CHARACTERS_MAX));
    let near = short.find_map(|value| other_type(field, value).or_else(|| other_spelling(field, value.text()?)));
    near.or_else(|| field.written.iter().find_map(|(test, written)| taken_literally(test, written)))
        .or_else(|| holds_json(values.first()?.text()?).then(|| Remark::new("hint.json-in-string", &[("field", &field.path)])))
}

/// A test that would accept the value with quotes added or removed.
fn other_type<N: Numeric>(field: &Field, value: &Json<'_, N>) -> Option<Remark> {
    let (key, other) = match value {
        Json::String(text) => match read::value::<Number>(text).ok()? {
            number @ Json::Number(_) => ("hint.needs-number", number),
            word @ (Json::Bool(_) | Json::Null) => ("hint.needs-no-string", word),
            _ => return None,
        },
        Json::Number(_) => ("hint.is-number", Json::String(value.to_string().into())),
        _ => ("hint.needs-string", Json::String(value.to_string().into())),
    };
    let (_, written) = field.written.iter().find(|(test, _)| !matches!(test, Test::AnythingBut(_)) && test.accepts(&other))?;
    Some(Remark::new(key, &[("test", written)]))
}

/// A test that would accept the string but for letter case, or for characters that are easy to overlook.
fn other_spelling(field: &Field, value: &str) -> Option<Remark> {
    let differs_in = |key, fold: fn(&str) -> String| {
        let value = fold(value);
        let accepts = |test: &Test| matches!(test, Test::String(test) if test.folded(fold).accepts(&value));
        field.written.iter().find(|(test, _)| accepts(test)).map(|(_, written)| Remark::new(key, &[("test", written)]))
    };
    differs_in("hint.value-case", str::to_lowercase)
        .or_else(|| differs_in("hint.spaces", |text| text.replace(is_invisible, "")))
        .or_else(|| differs_in("hint.quotes", |text| text.replace(CURLY_QUOTES, "").replace(['"', '\''], "")))
}

/// A string in a test that was probably meant as more than its characters.
fn taken_literally(test: &Test, written: &str) -> Option<Remark> {
    let Test::String(test) = test else { return None };
    let text = test.literal().filter(|_| !written.starts_with("{\"wildcard\""))?;
    if read::object::<Number>(&text).is_ok_and(|inner| operators::test(&inner).is_ok()) {
        return Some(Remark::new("hint.quoted-test", &[("test", written)]));
    }
    if text.contains("${") {
        return Some(Remark::new("hint.placeholder", &[("test", written)]));
    }
    let wildcard = match test {
        _ if !text.contains('*') => return None,
        StringTest::Prefix(_) | StringTest::PrefixIgnoreCase(_) => format!("{}*", text.trim_end_matches('*')),
        StringTest::Suffix(_) | StringTest::SuffixIgnoreCase(_) => format!("*{}", text.trim_start_matches('*')),
        _ => text,
    };
    let wildcard = Json::<Number>::String(wildcard.replace('\\', "\\\\").replace("**", "*").into());
    Some(Remark::new("hint.star", &[("test", written), ("other", &format!("{{\"wildcard\": {wildcard}}}"))]))
}
