//! Runs a server twice, to find out whether its answers depend on more than its inputs.

use super::watched::server_of;
use netsplit_program::answer::Answer;
use netsplit_program::given::Given;
use netsplit_program::runner::Answers;
use std::any::Any;
use std::cell::OnceCell;
use std::rc::Rc;

/// The characters that a report quotes before the first difference, and in all.
const QUOTED: (usize, usize) = (60, 160);
const ADVICE: &str =
    "Take time and random numbers from the `Context`, use `BTreeMap` instead of `HashMap`, and keep no state in statics.";
const CLONE_ADVICE: &str =
    "With `CLONE_MESSAGE`, a message must also come back unchanged from its JSON, which the page passes instead.";

/// Two instances of a node that get the same inputs. The run goes on with the answers of the first. That one reads each message
/// from its JSON, as in the page, and the second gets the sender's clone if there is one.
pub(super) struct Twins {
    instances: [Box<dyn Answers>; 2],
    /// The server's name, from its first input.
    name: String,
    inputs: u64,
    difference: Rc<OnceCell<String>>,
    clones_messages: bool,
}

impl Twins {
    pub(super) fn new(instances: [Box<dyn Answers>; 2], difference: Rc<OnceCell<String>>, clones_messages: bool) -> Twins {
        Twins { instances, name: String::new(), inputs: 0, difference, clones_messages }
    }
}

impl Answers for Twins {
    fn step(&mut self, given: &Given<'_>, value: Option<Box<dyn Any>>) -> &mut Answer {
        if self.inputs == 0 {
            self.name = server_of(given.text).to_owned();
        }
        self.inputs += 1;
        let [first, second] = &mut self.instances;
        let first = first.step(given, None);
        if self.difference.get().is_none() {
            let second = second.step(given, value);
            if first != second {
                let (name, inputs) = (&self.name, self.inputs);
                let headline = format!("The node is not deterministic. Two instances of {name} differ at their input {inputs}.");
                _ = self.difference.set(format!(
                    "{headline}\n{}\n{}",
                    comparison(given, first, second),
                    advice(self.clones_messages)
                ));
            }
        }
        first
    }

    fn description(&self) -> String {
        self.instances[0].description()
    }
}

/// The usual causes of two runs that differ.
pub(super) fn advice(clones_messages: bool) -> String {
    if clones_messages { format!("{ADVICE} {CLONE_ADVICE}") } else { ADVICE.to_owned() }
}

/// Quotes an input, and two answers around their first difference.
fn comparison(given: &Given<'_>, first: &Answer, second: &Answer) -> String {
    let [first, second] = [first, second].map(Answer::json);
    let same = first.chars().zip(second.chars()).take_while(|(one, other)| one == other).count();
    let [first, second] = [first, second].map(|answer| excerpt(&answer, same.saturating_sub(QUOTED.0)));
    format!("  Input:  {}\n  First:  {first}\n  Second: {second}", excerpt(&given.to_string(), 0))
}

fn excerpt(text: &str, from: usize) -> String {
    let before = if from > 0 { "…" } else { "" };
    let after = if text.chars().count() > from + QUOTED.1 { "…" } else { "" };
    format!("{before}{}{after}", String::from_iter(text.chars().skip(from).take(QUOTED.1)))
}
