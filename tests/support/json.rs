//! Changes JSON values as a user's editor or tool would.

use netsplit_json::Value;

/// The part of a value at a path such as `/faults/0/at_us`.
pub(crate) fn at<'a>(value: &'a mut Value, path: &str) -> Option<&'a mut Value> {
    let mut place = value;
    for step in path.split('/').skip(1) {
        place = match step.parse::<usize>() {
            Ok(index) => place.get_mut(index)?,
            Err(_) => place.get_mut(step)?,
        };
    }
    Some(place)
}

/// Sorts the keys of all objects.
pub(crate) fn sort_keys(value: &mut Value) {
    match value {
        Value::Object(members) => {
            members.sort_keys();
            members.values_mut().for_each(sort_keys);
        }
        Value::Array(items) => items.iter_mut().for_each(sort_keys),
        _ => {}
    }
}
