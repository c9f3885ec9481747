//! The calls of a test that wait for a condition or a role, and what a shrunk run must share with their failures.

use super::conditions::Condition;
use super::driver::PATIENCE;
use super::shrinking::Waited;
use super::{Driver, Failure, Tested, reading, report};
use netsplit_base::{NodeId, RunSide};
use netsplit_scenario::predicate::actual::verdict_value;
use netsplit_scenario::schema::Time;
use netsplit_timeline::watch::passes;
use netsplit_timeline::{Predicate, Session, shown};

impl Driver<'_> {
    /// Runs until a condition is true, and returns the microseconds that this took.
    pub fn within(&mut self, us: u64, text: &str) -> Tested<u64> {
        let text = text.to_owned();
        self.wait(move |driver| driver.await_truth(us, &text))
    }

    pub fn throughout(&mut self, us: u64, text: &str) -> Tested<()> {
        if us == 0 {
            return Err(Failure::mistake("`throughout` needs a time above 0", "To check one moment, use `within` with 0 s"));
        }
        let text = text.to_owned();
        self.wait(move |driver| driver.watch_truth(us, &text))
    }

    /// Waits for a running node with this role. Of several, it returns the one that the role names in an action.
    pub fn one(&mut self, role: &str) -> Tested<NodeId> {
        reading::all(self.playback, role)?;
        let role = role.to_owned();
        self.wait(move |driver| driver.await_role(&role))
    }

    fn await_truth(&mut self, us: u64, text: &str) -> Tested<Waited<u64>> {
        let Condition { predicate: condition, is_all_new } = self.condition(text)?;
        if is_all_new && self.playback.run.session().holds(&condition) {
            return Err(Failure::mistake(&format!("`{text}` is true at the start of every wait"), "Use `throughout`"));
        }
        let from_us = self.now_us();
        let counts = counts_of(&condition, self.playback.run.session());
        if self.reaches(&condition, us)? {
            return Ok(Waited::met(self.now_us() - from_us));
        }
        Ok(self.unmet(&format!("Not within {}: {text}", Time { us }), &condition, &counts))
    }

    fn watch_truth(&mut self, us: u64, text: &str) -> Tested<Waited<()>> {
        let opposite = Predicate::Not(Box::new(self.condition(text)?.predicate));
        let from_us = self.now_us();
        let counts = counts_of(&opposite, self.playback.run.session());
        if !self.reaches(&opposite, us)? {
            return Ok(Waited::met(()));
        }
        let lasted = Time { us: self.now_us() - from_us };
        let mut waited = self.unmet(&format!("Not true after {lasted} of {}: {text}", Time { us }), &opposite, &counts);
        if lasted.us == 0 {
            waited.essence += "never true";
        }
        Ok(waited)
    }

    fn await_role(&mut self, role: &str) -> Tested<Waited<NodeId>> {
        let condition = self.condition(&format!("1 node with role = {role}"))?.predicate.in_run(self.playback.run().focus());
        self.reaches(&condition, PATIENCE.us)?;
        Ok(match reading::all(self.playback, role)?.first() {
            Some(node) => Waited { result: Ok(*node), essence: node.0.to_string() },
            None => self.unmet(&format!("No running node had the role `{role}` within {PATIENCE}."), &condition, &[]),
        })
    }

    fn condition(&mut self, text: &str) -> Tested<Condition> {
        self.conditions.read(text, self.playback.run.session())
    }

    /// `counts` are those from the start of the wait.
    fn unmet<T>(&self, headline: &str, condition: &Predicate, counts: &[usize]) -> Waited<T> {
        let session = self.playback.run.session();
        let message = format!("{headline}{}", report::findings(session, condition));
        Waited { result: Err(message), essence: reason(condition, session, counts) }
    }
}

/// The number of operations or events so far, for each part of a condition that counts them.
fn counts_of(condition: &Predicate, session: &Session) -> Vec<usize> {
    let mut counts = Vec::new();
    for (which, atom) in condition.atoms() {
        match atom {
            Predicate::Operations { outcome, .. } => counts.push(session.part(which).results_with(&outcome)),
            Predicate::Event { key, node, .. } => {
                counts.push(session.log().count(&format!("{}{key}", which.prefix()), node, session.cursor().position) as usize);
            }
            _ => {}
        }
    }
    counts
}

/// Why a condition has failed: which of its parts are true, how many nodes pass each, which counts have moved, and which nodes run.
fn reason(condition: &Predicate, session: &Session, counts_before: &[usize]) -> String {
    let mut reason = String::new();
    for (which, atom) in condition.atoms() {
        // Under traffic, it is chance which replicas are equal at the last moment.
        if matches!(&atom, Predicate::Nodes { tests, .. } if tests.iter().any(shown::is_of_agreement)) {
            continue;
        }
        reason += if session.holds(&atom.in_run(which)) { "true " } else { "false " };
        reason += &detail(&atom, which, session);
    }
    for (now, before) in counts_of(condition, session).iter().zip(counts_before) {
        reason += if now == before { "still " } else { "moved " };
    }
    for node in session.run().brief_nodes() {
        reason += node.status.name();
    }
    reason
}

fn detail(atom: &Predicate, which: RunSide, session: &Session) -> String {
    let run = session.part(which);
    match atom {
        Predicate::Nodes { of, tests, .. } => of.iter().filter(|node| passes(run, **node, tests)).count().to_string(),
        Predicate::Verdict { property, .. } => verdict_value(property, run, session.cursor().moment.at_us).unwrap_or_default(),
        _ => String::new(),
    }
}
