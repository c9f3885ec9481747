//! Reads the structure of a pattern: its paths, its fields, and the combinations that `$or` expands to.

use super::field_set::FieldSet;
use super::json::excerpt;
use super::number::Number;
use super::paths::Paths;
use super::value_test::{AnyOf, Test};
use super::{CHARACTERS_MAX, COMBINATIONS_MAX, Cause, Field, Json, Pattern, Refusal, operators, read};
use netsplit_json::outside_strings;

type Value<'a> = Json<'a, Number>;

/// The keys that no field inside a branch of `$or` may have.
const RESERVED: &str = "exactly prefix suffix equals-ignore-case wildcard numeric cidr exists anything-but = < <= > >= regex \
    not-wildcard not-equals-ignore-case date-after date-on-or-after date-before date-on-or-before in-date-range \
    ip-address-in-range ip-address-not-in-range";

pub(super) fn is_reserved(key: &str) -> bool {
    RESERVED.split(' ').any(|name| name == key)
}

pub(super) fn pattern(text: &str) -> Result<Pattern, Refusal> {
    let root = read::object(text)?;
    let spaces = outside_strings(text).filter(|(_, byte)| byte.is_ascii_whitespace()).count();
    let characters = text.trim_start_matches('\u{feff}').chars().count() - spaces;
    if characters > CHARACTERS_MAX {
        return Err(Refusal::new(Cause::TooLong, &characters.to_string()));
    }
    let combinations = vec![FieldSet::default()];
    let pattern = Pattern { paths: Paths::new(), fields: Vec::new(), combinations, may_be_absent: FieldSet::default() };
    let mut compiler = Compiler { pattern, keys: Vec::new(), open_branches: 0, product: 1 };
    compiler.object(&root).map_err(|refusal| refusal.at_field(&compiler.keys))?;
    let mut pattern = compiler.pattern;
    pattern.paths.retain(|field| pattern.combinations.iter().any(|combination| combination.contains(field)));
    Ok(pattern)
}

struct Compiler<'v> {
    pattern: Pattern,
    /// The path to the value that is being read. A refusal leaves it at its place.
    keys: Vec<&'v str>,
    open_branches: usize,
    /// The product of the lengths of the `$or` arrays so far, which is at least the number of combinations.
    product: usize,
}

impl<'v> Compiler<'v> {
    fn object(&mut self, object: &'v Value<'v>) -> Result<(), Refusal> {
        let members = match object {
            Json::Object(members) if members.is_empty() => return Err(Refusal::new(Cause::EmptyObject, "")),
            Json::Object(members) => members,
            _ => return Err(Refusal::new(Cause::BareValue, &excerpt(object))),
        };
        for (key, value) in members {
            if key == "$or" {
                self.or(value)?;
                continue;
            }
            self.keys.push(key);
            if self.open_branches > 0 && is_reserved(key) {
                return Err(Refusal::new(Cause::ReservedName, key));
            }
            // A test without its array, such as `{"a": {"prefix": "x"}}`: the brackets belong around the whole test.
            if self.keys.len() > 1 && is_reserved(key) && !matches!(value, Json::Array(_) | Json::Object(_)) {
                self.keys.pop();
                return Err(Refusal::new(Cause::BareValue, &excerpt(object)));
            }
            if let Json::Array(tests) = value { self.field(tests) } else { self.object(value) }?;
            self.keys.pop();
        }
        Ok(())
    }

    /// Each branch continues a copy of the combinations so far.
    fn or(&mut self, value: &'v Value<'v>) -> Result<(), Refusal> {
        let branches = match value {
            Json::Array(all) if all.len() >= 2 && all.iter().all(|branch| matches!(branch, Json::Object(_))) => all,
            _ => return Err(Refusal::new(Cause::OrBranches, "")),
        };
        self.product *= branches.len();
        if self.product > COMBINATIONS_MAX {
            return Err(Refusal::new(Cause::TooManyCombinations, ""));
        }
        let before = std::mem::take(&mut self.pattern.combinations);
        let mut after = Vec::new();
        self.open_branches += 1;
        for branch in branches {
            self.pattern.combinations.clone_from(&before);
            self.object(branch)?;
            after.append(&mut self.pattern.combinations);
        }
        self.open_branches -= 1;
        self.pattern.combinations = after;
        Ok(())
    }

    /// Adds a field to the current combinations, where it replaces an earlier one with the same path.
    fn field(&mut self, values: &[Value<'_>]) -> Result<(), Refusal> {
        if values.is_empty() {
            return Err(Refusal::new(Cause::EmptyArray, ""));
        }
        let written =
            values.iter().map(|value| Ok((operators::test(value)?, excerpt(value)))).collect::<Result<Vec<_>, Refusal>>()?;
        let (path, index) = (self.keys.join("."), self.pattern.fields.len());
        if written.iter().any(|(test, _)| matches!(test, Test::Exists(false))) {
            self.pattern.may_be_absent.insert(index);
        }
        let replaced: FieldSet = self.pattern.paths.insert(&path, index).iter().copied().collect();
        let replaces = self.pattern.combinations.iter().any(|combination| combination.intersects(&replaced));
        for combination in &mut self.pattern.combinations {
            *combination = *combination - replaced;
            combination.insert(index);
        }
        let tests = AnyOf::new(written.iter().map(|(test, _)| test.clone()));
        self.pattern.fields.push(Field { path, tests, written, in_branch: self.open_branches > 0, replaces });
        Ok(())
    }
}
