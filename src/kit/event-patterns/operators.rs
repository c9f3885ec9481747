//! Reads one test of a field's array: a plain value, or an operator with its operand.

use super::cidr::Block;
use super::json::excerpt;
use super::number::Number;
use super::strings::{Caseless, StringTest};
use super::value_test::{AnyOf, Comparison, Test};
use super::{Cause, Json, Refusal};
use std::cmp::Ordering;

type Value<'a> = Json<'a, Number>;

pub(super) fn test(value: &Value<'_>) -> Result<Test, Refusal> {
    match value {
        Json::Null => Ok(Test::Null),
        Json::Bool(value) => Ok(Test::Bool(*value)),
        Json::Number(number) => Ok(Test::Number(number.clone())),
        Json::String(text) => Ok(Test::String(StringTest::Equals(text.to_string()))),
        Json::Array(_) => Err(refuse(Cause::NestedArray, value)),
        Json::Object(_) => operator(value),
    }
}

fn operator(test: &Value<'_>) -> Result<Test, Refusal> {
    let (name, operand) = only_member(test)?;
    match (name, operand) {
        ("exactly", _) => Ok(Test::String(StringTest::Equals(string(name, operand)?.to_owned()))),
        ("prefix", Json::Object(_)) => Ok(Test::String(StringTest::PrefixIgnoreCase(caseless(name, operand)?))),
        ("suffix", Json::Object(_)) => Ok(Test::String(StringTest::SuffixIgnoreCase(caseless(name, operand)?))),
        ("prefix" | "suffix" | "equals-ignore-case" | "wildcard", _) => string_operator(name, operand),
        ("cidr", _) => Block::parse(string(name, operand)?).map(Test::Cidr).map_err(|cause| refuse(cause, operand)),
        ("exists", Json::Bool(exists)) => Ok(Test::Exists(*exists)),
        ("exists", _) => Err(refuse(Cause::ExistsOperand, operand)),
        ("numeric", _) => numeric(operand).map(Test::Numeric),
        ("anything-but", _) => anything_but(operand).map(|tests| Test::AnythingBut(AnyOf::new(tests))),
        _ => Err(Refusal::new(Cause::UnknownOperator, name)),
    }
}

/// One of the four operators that `anything-but` can also negate.
fn string_operator(name: &str, operand: &Value<'_>) -> Result<Test, Refusal> {
    let text = string(name, operand)?;
    Ok(Test::String(match name {
        "prefix" => StringTest::Prefix(text.to_owned()),
        "suffix" => StringTest::Suffix(text.to_owned()),
        "wildcard" => StringTest::wildcard(text).map_err(|cause| refuse(cause, operand))?,
        _ => StringTest::EqualsIgnoreCase(Caseless::new(text)),
    }))
}

/// The object inside a `prefix` or `suffix`.
fn caseless(outer: &str, object: &Value<'_>) -> Result<Caseless, Refusal> {
    match only_member(object)? {
        (name @ "equals-ignore-case", operand) => Ok(Caseless::new(string(name, operand)?)),
        _ => Err(Refusal::new(Cause::NestedOperator, outer)),
    }
}

fn numeric(operand: &Value<'_>) -> Result<Vec<Comparison>, Refusal> {
    let Json::Array(terms) = operand else { return Err(refuse(Cause::NumericTerms, operand)) };
    match &terms[..] {
        [Json::String(sign), bound] => Ok(vec![comparison(sign, bound)?]),
        [Json::String(lower_sign), lower, Json::String(upper_sign), upper] => {
            let (lower, upper) = (comparison(lower_sign, lower)?, comparison(upper_sign, upper)?);
            if lower_sign.starts_with('>') && upper_sign.starts_with('<') && lower.0 < upper.0 {
                Ok(vec![lower, upper])
            } else {
                Err(refuse(Cause::NumericRange, operand))
            }
        }
        _ => Err(refuse(Cause::NumericTerms, operand)),
    }
}

fn comparison(sign: &str, bound: &Value<'_>) -> Result<Comparison, Refusal> {
    let accepts = match sign {
        "=" => Ordering::is_eq,
        "<" => Ordering::is_lt,
        "<=" => Ordering::is_le,
        ">" => Ordering::is_gt,
        ">=" => Ordering::is_ge,
        _ => return Err(Refusal::new(Cause::NumericSign, sign)),
    };
    let Json::Number(number) = bound else { return Err(refuse(Cause::NumericBound, bound)) };
    Ok((number.exact().ok_or_else(|| refuse(Cause::InexactNumber, bound))?, accepts))
}

/// The tests that a value must all fail.
fn anything_but(operand: &Value<'_>) -> Result<Vec<Test>, Refusal> {
    if let Json::Object(_) = operand {
        return anything_but_operator(operand);
    }
    let values = one_or_more(operand)?;
    let excluded = |value: &Value<'_>| match (&values[0], value) {
        (Json::Number(_), Json::Number(number)) if number.exact().is_none() => Err(refuse(Cause::InexactNumber, value)),
        (Json::Number(_), Json::Number(_)) | (Json::String(_), Json::String(_)) => test(value),
        _ => Err(refuse(Cause::AnythingButOperand, operand)),
    };
    values.iter().map(excluded).collect()
}

fn anything_but_operator(object: &Value<'_>) -> Result<Vec<Test>, Refusal> {
    let (name, operand) = only_member(object)?;
    if !matches!(name, "prefix" | "suffix" | "equals-ignore-case" | "wildcard") {
        return Err(Refusal::new(Cause::AnythingButOperator, name));
    }
    let excluded = |value: &Value<'_>| match (name, value) {
        ("prefix" | "suffix", Json::String(text)) if text.is_empty() => Err(Refusal::new(Cause::AnythingButEmpty, name)),
        (_, Json::String(_)) => string_operator(name, value),
        _ => Err(Refusal::new(Cause::AnythingButStrings, name)),
    };
    one_or_more(operand)?.iter().map(excluded).collect()
}

fn one_or_more<'v, 'a>(operand: &'v Value<'a>) -> Result<&'v [Value<'a>], Refusal> {
    match operand {
        Json::Array(values) if values.is_empty() => Err(Refusal::new(Cause::EmptyArray, "")),
        Json::Array(values) => Ok(values),
        value => Ok(std::slice::from_ref(value)),
    }
}

fn only_member<'v, 'a>(object: &'v Value<'a>) -> Result<(&'v str, &'v Value<'a>), Refusal> {
    match object {
        Json::Object(members) if members.len() == 1 => Ok((&members[0].0, &members[0].1)),
        _ => Err(refuse(Cause::OneOperator, object)),
    }
}

fn string<'v>(operator: &str, operand: &'v Value<'_>) -> Result<&'v str, Refusal> {
    if let Json::String(text) = operand { Ok(text) } else { Err(Refusal::new(Cause::StringOperand, operator)) }
}

fn refuse(cause: Cause, value: &Value<'_>) -> Refusal {
    Refusal::new(cause, &excerpt(value))
}
