//! Runs a server twice, to find out whether its answers depend on more than its inputs.

use netsplit_program::answer::Answer;
use netsplit_program::runner::Answers;
use std::cell::OnceCell;
use std::rc::Rc;

/// The characters that a report quotes before the first difference, and in all.
const QUOTED: (usize, usize) = (60, 160);
pub(super) const ADVICE: &str =
    "Take time and random numbers from the `Context`, use `BTreeMap` instead of `HashMap`, and keep no state in statics.";

/// Two instances of a node that get the same inputs. The run goes on with the answers of the first.
pub(super) struct Twins {
    instances: [Box<dyn Answers>; 2],
    /// The server's name, from its first input.
    name: String,
    inputs: u64,
    difference: Rc<OnceCell<String>>,
}

impl Twins {
    pub(super) fn new(instances: [Box<dyn Answers>; 2], difference: Rc<OnceCell<String>>) -> Twins {
        Twins { instances, name: String::new(), inputs: 0, difference }
    }

    fn report(&self, input: &str, first: &str, second: &str) -> String {
        let Twins { name, inputs, .. } = self;
        let same = first.chars().zip(second.chars()).take_while(|(one, other)| one == other).count();
        let [first, second] = [first, second].map(|answer| excerpt(answer, same.saturating_sub(QUOTED.0)));
        let headline = format!("The node is not deterministic. Two instances of {name} differ at their input {inputs}.");
        format!("{headline}\n  Input:  {}\n  First:  {first}\n  Second: {second}\n{ADVICE}", excerpt(input, 0))
    }
}

impl Answers for Twins {
    fn step(&mut self, input: &str) -> Answer {
        if self.inputs == 0 {
            let start = netsplit_json::parse(input).unwrap_or_default();
            self.name = start["start"]["id"].as_str().unwrap_or_default().to_owned();
        }
        self.inputs += 1;
        let first = self.instances[0].step(input);
        if self.difference.get().is_none() {
            let second = self.instances[1].step(input);
            if first != second {
                _ = self.difference.set(self.report(input, &first.json(), &second.json()));
            }
        }
        first
    }

    fn description(&self) -> String {
        self.instances[0].description()
    }
}

fn excerpt(text: &str, from: usize) -> String {
    let before = if from > 0 { "…" } else { "" };
    let after = if text.chars().count() > from + QUOTED.1 { "…" } else { "" };
    format!("{before}{}{after}", String::from_iter(text.chars().skip(from).take(QUOTED.1)))
}
