//! Random patterns and events against a naive matcher, which flattens the event and tries every choice of array elements.

use super::{decide, list};
use crate::support::cases::case_count;
use netsplit_event_patterns::Json;
use proptest::prelude::RngExt;
use proptest::test_runner::{RngAlgorithm, TestRng};
use std::collections::BTreeMap;

const KEYS: [&str; 5] = ["a", "a", "a", "b", "a.b"];
const TESTS: [&str; 7] = ["0", "1", "1", r#"{"exists":true}"#, ABSENT, ABSENT, r#"{"anything-but":1}"#];
const ABSENT: &str = r#"{"exists":false}"#;

struct Leaf {
    path: String,
    value: String,
    /// The elements around the leaf, each as the number of its array and its index.
    elements: Vec<(usize, usize)>,
}

#[derive(Default)]
struct Flat {
    leaves: Vec<Leaf>,
    array_lengths: Vec<usize>,
}

impl Flat {
    fn add(&mut self, value: &Json<'_>, path: &str, elements: &[(usize, usize)]) {
        match value {
            Json::Object(members) => {
                members.iter().for_each(|(key, member)| self.add(member, &format!("{path}.{key}"), elements))
            }
            Json::Array(items) => {
                let array = self.array_lengths.len();
                self.array_lengths.push(items.len());
                for (index, item) in items.iter().enumerate() {
                    let own = matches!(item, Json::Array(_) | Json::Object(_)).then_some((array, index));
                    self.add(item, path, &[elements, own.as_slice()].concat());
                }
            }
            _ => self.leaves.push(Leaf { path: path.to_owned(), value: value.to_string(), elements: elements.to_vec() }),
        }
    }

    /// For each array, the chosen index or `None`.
    fn choices(&self) -> Vec<Vec<Option<usize>>> {
        self.array_lengths.iter().fold(vec![Vec::new()], |choices, length| {
            let options = || (0..*length).map(Some).chain([None]);
            choices.iter().flat_map(|choice| options().map(move |option| [&choice[..], &[option]].concat())).collect()
        })
    }

    fn matches(&self, fields: &Fields, choice: &[Option<usize>]) -> bool {
        let accepts = |test: &String, value: &str| match test.as_str() {
            r#"{"exists":true}"# => true,
            r#"{"anything-but":1}"# => value != "1",
            literal => literal == value,
        };
        let is_accepted = |leaf: &&Leaf| {
            fields.get(&leaf.path).is_some_and(|tests| tests.iter().any(|test| accepts(test, &leaf.value)))
                && leaf.elements.iter().all(|(array, index)| choice[*array] == Some(*index))
        };
        let accepted: Vec<&Leaf> = self.leaves.iter().filter(is_accepted).collect();
        // Only elements around an accepted leaf count as chosen.
        let chosen: BTreeMap<usize, usize> = accepted.iter().flat_map(|leaf| leaf.elements.clone()).collect();
        let fits = |leaf: &Leaf| leaf.elements.iter().all(|(array, index)| chosen.get(array).is_none_or(|own| own == index));
        fields.iter().all(|(path, tests)| {
            accepted.iter().any(|leaf| leaf.path == *path)
                || tests.iter().any(|test| test == ABSENT) && !self.leaves.iter().any(|leaf| leaf.path == *path && fits(leaf))
        })
    }
}

type Fields = BTreeMap<String, Vec<String>>;

fn expand(pattern: &Json<'_>, path: &str, mut plain: Vec<Fields>) -> Vec<Fields> {
    let Json::Object(members) = pattern else { panic!("{pattern} is no object") };
    for (key, value) in members {
        let below = format!("{path}.{key}");
        match value {
            Json::Array(all) if key == "$or" => {
                plain = all.iter().flat_map(|branch| expand(branch, path, plain.clone())).collect()
            }
            Json::Array(tests) => {
                plain
                    .iter_mut()
                    .for_each(|fields| drop(fields.insert(below.clone(), tests.iter().map(Json::to_string).collect())));
            }
            _ => plain = expand(value, &below, plain),
        }
    }
    plain
}

fn pick(random: &mut TestRng, from: &[&'static str]) -> &'static str {
    from[random.random_range(0..from.len())]
}

fn pattern(random: &mut TestRng, depth: usize) -> String {
    let members = list(random.random_range(1..=3), |_| match random.random_range(0..8) {
        0 if depth == 1 => format!(r#""$or":[{},{}]"#, pattern(random, 0), pattern(random, 0)),
        1 | 2 if depth > 0 => format!(r#""{}":{}"#, pick(random, &KEYS), pattern(random, depth - 1)),
        _ => format!(r#""{}":[{}]"#, pick(random, &KEYS), list(random.random_range(1..=2), |_| pick(random, &TESTS).into())),
    });
    format!("{{{members}}}")
}

fn value(random: &mut TestRng, depth: usize) -> String {
    match random.random_range(0..depth.min(2) * 3 + 1) {
        0 | 1 => pick(random, &["0", "1"]).to_owned(),
        2 | 4 | 5 => object(random, depth - 1),
        _ => array(random, depth - 1),
    }
}

fn array(random: &mut TestRng, depth: usize) -> String {
    format!("[{}]", list(random.random_range(1..=3), |_| value(random, depth)))
}

fn object(random: &mut TestRng, depth: usize) -> String {
    format!("{{{}}}", list(random.random_range(0..=3), |_| format!(r#""{}":{}"#, pick(random, &KEYS), value(random, depth))))
}

#[test]
fn the_matcher_agrees_with_trying_every_choice() {
    let random = &mut TestRng::from_seed(RngAlgorithm::ChaCha, &[7; 32]);
    let mut reasons = BTreeMap::<String, usize>::new();
    let cases = case_count(2_000, 20_000) as usize;
    for _ in 0..cases {
        let pattern = format!(r#"{{"a":{}}}"#, pattern(random, 1));
        let event = format!(r#"{{{}}}"#, list(random.random_range(1..=2), |_| format!(r#""a":{}"#, array(random, 3))));
        let mut flat = Flat::default();
        flat.add(&Json::parse(&event).unwrap(), "", &[]);
        if flat.array_lengths.len() > 5 {
            continue;
        }
        let (plain, choices) = (expand(&Json::parse(&pattern).unwrap(), "", vec![Fields::new()]), flat.choices());
        let expected = plain.iter().any(|fields| choices.iter().any(|choice| flat.matches(fields, choice)));
        let decision = decide(&pattern, &event);
        assert_eq!(decision.matches, expected, "{pattern} on {event}");
        *reasons.entry(format!("{:?}", decision.reason).split(' ').take(1).collect()).or_default() += 1;
    }
    assert!(reasons.len() == 7 && reasons.values().all(|count| *count >= cases / 400), "every reason occurs often: {reasons:?}");
}
