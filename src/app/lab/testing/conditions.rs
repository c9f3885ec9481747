//! Reads the condition of a test. It refuses one that would be true or false whatever the run does.

use super::shown::{self, SeenFields};
use super::{Failure, Tested, decided};
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::{FieldValue, NodeStatus, NodeView};
use netsplit_contract::pair::systems_of;
use netsplit_contract::run::Run;
use netsplit_contract::{byzantine, stored};
use netsplit_scenario::Diagnostic;
use netsplit_scenario::predicate::actual::{field_as_text, field_values, value_text, verdict_value};
use netsplit_scenario::predicate::vacuous::is_comparable;
use netsplit_scenario::predicate::{Meaning, OUTCOMES, Selection, parse_for_test, possible};
use netsplit_sim::plan::Plan;
use netsplit_timeline::Session;
use netsplit_timeline::predicate::{Compare, Count, Operand, Predicate, Test};
use netsplit_timeline::shown::{is_of_agreement, path_in};
use netsplit_timeline::watch::field_of;

/// What the conditions of one seed's test need to know besides the run at the cursor.
#[derive(Debug, Default)]
pub struct Conditions {
    /// By run. There are none before [`Conditions::open`].
    runs: Vec<RunFacts>,
    /// The number of events before the test began.
    start_position: u64,
    /// The stored keys that the test has read and no node had then, each with its condition or field.
    unseen_keys: Vec<(String, String)>,
    pub(super) seen_fields: SeenFields,
}

#[derive(Debug)]
pub(super) struct RunFacts {
    plan: Plan,
    /// The nodes before the first event.
    first_nodes: Vec<NodeView>,
    /// The number of operations before the test began, in the order of [`OUTCOMES`].
    start_results: [usize; 4],
}

/// A test's condition.
pub(super) struct Condition {
    pub(super) predicate: Predicate,
    /// Whether all its parts count from the start of the wait.
    pub(super) is_all_new: bool,
}

impl Conditions {
    /// Takes the nodes of a session that has not executed an event.
    pub(super) fn open(session: &Session) -> Conditions {
        let plan = session.plan();
        let facts = |which: &RunSide| RunFacts {
            plan: systems_of(session.whole()).plan_alone(&plan, *which),
            first_nodes: session.part(*which).nodes(),
            start_results: [0; 4],
        };
        Conditions { runs: plan.runs().iter().map(facts).collect(), ..Conditions::default() }
    }

    /// Records that the test begins at the cursor.
    pub(super) fn start(&mut self, session: &Session) {
        self.start_position = session.cursor().position;
        for (facts, which) in self.runs.iter_mut().zip(RunSide::BOTH) {
            facts.start_results = OUTCOMES.map(|outcome| session.part(which).results_with(outcome));
        }
    }

    pub(super) fn read(&mut self, text: &str, session: &Session) -> Tested<Condition> {
        let condition = self.parse(text, session)?;
        self.check_undecided(text, &condition.predicate, session)?;
        Ok(condition)
    }

    /// Refuses names, values and events that the run cannot have.
    pub(super) fn parse(&mut self, text: &str, session: &Session) -> Tested<Condition> {
        let mistake = |wrong: Diagnostic| Failure::mistake(&format!("In `{text}`: {}", wrong.message), &wrong.hint);
        let mut reader = Reader { conditions: self, session, text, new_counts: 0 };
        let predicate = parse_for_test(text, session.whole(), &mut reader).map_err(mistake)?;
        let is_all_new = reader.new_counts == predicate.atoms().len();
        if predicate.needs_second() && self.runs.len() < 2 {
            return Err(mistake(refusal("this scenario has no second run".to_owned(), "")));
        }
        for (which, atom) in predicate.atoms() {
            if let Predicate::Verdict { property, .. } = atom
                && verdict_value(&property, session.part(which), session.cursor().moment.at_us).is_none()
            {
                return Err(mistake(refusal(format!("this run does not judge `{property}`"), "check the settings")));
            }
        }
        possible::check(&predicate, &session.plan(), session.whole()).map_err(mistake)?;
        Ok(Condition { predicate, is_all_new })
    }

    pub(super) fn check_undecided(&self, text: &str, condition: &Predicate, session: &Session) -> Tested<()> {
        if self.runs.is_empty() {
            return Ok(());
        }
        let Some(result) = decided::result_of(condition, session.whole(), &self.runs) else { return Ok(()) };
        let hint = "Compare its bounds with the number of nodes, and with the values that its fields can have";
        Err(Failure::mistake(&format!("`{text}` is {result} whatever the run does"), hint))
    }

    /// Checks a field or a role that a test reads outside a condition. One of the nodes must be able to have it.
    pub(super) fn check_reading(&mut self, nodes: &[NodeId], test: &Test, session: &Session) -> Tested<()> {
        let (run, which) = (session.run(), session.focus());
        if let Some(facts) = self.runs.get(which.index())
            && !nodes.iter().any(|node| facts.can_have(run, *node, test))
        {
            return Err(facts.never(run, nodes, test).into());
        }
        self.remember_key(&test.field, &test.field, run);
        Ok(())
    }

    fn remember_key(&mut self, field: &str, text: &str, run: &dyn Run) {
        if let Some(key) = stored::key_in(field)
            && !stored::is_stored(run, key)
            && self.unseen_keys.iter().all(|(known, _)| known != key)
        {
            self.unseen_keys.push((key.to_owned(), text.to_owned()));
        }
    }

    /// Fails for a tested key that nothing has used. A test may check a key before it writes it, so this waits for the test's end.
    pub(super) fn check_keys(&self, session: &Session) -> Tested<()> {
        for (key, text) in &self.unseen_keys {
            if !stored::is_used(session.run(), key) {
                let message = format!("In `{text}`: no request of this run named the key `{key}`, and no node stored it");
                return Err(Failure::mistake(&message, "Check its spelling, or write it in the test"));
            }
        }
        Ok(())
    }
}

/// Completes the parts of one condition for the parser.
struct Reader<'a> {
    conditions: &'a mut Conditions,
    session: &'a Session,
    text: &'a str,
    /// The number of counts with the word `new`.
    new_counts: usize,
}

impl Meaning for Reader<'_> {
    fn nodes(&mut self, which: RunSide, mut selection: Selection) -> Result<Predicate, Diagnostic> {
        let run = self.session.part(which);
        let asks_for_agreement = selection.tests.iter().any(is_of_agreement);
        if asks_for_agreement && run.program().is_none() {
            return Err(refusal("`agree on` reads the fields that your own node shows".to_owned(), "compare with a value"));
        }
        for test in selection.tests.iter_mut().filter(|test| path_in(&test.field).is_some()) {
            shown::read_value(run, test)?;
        }
        if let Some(facts) = self.conditions.runs.get(which.index()) {
            selection.nodes = facts.able_nodes(run, &selection)?;
            for test in selection.tests.iter().filter(|test| path_in(&test.field).is_none()) {
                check_value(run, &selection.nodes, test)?;
            }
        }
        if asks_for_agreement {
            return shown::agreement(selection);
        }
        for test in &selection.tests {
            self.conditions.remember_key(&test.field, self.text, run);
        }
        Ok(with_statuses(selection))
    }

    fn is_shown(&self, which: RunSide, field: &str, value: &str) -> bool {
        shown::is_meant(self.session.part(which), field, value)
    }

    fn counted(&mut self, which: RunSide, mut atom: Predicate, is_new: bool) -> Result<Predicate, Diagnostic> {
        let (count, at_start, so_far) = match &mut atom {
            Predicate::Event { times: Count::All, .. } => {
                return Err(refusal("`all` fits any number of events".to_owned(), "write a number"));
            }
            Predicate::Event { key, node, times } => {
                let before = |position| self.session.log().count(&format!("{}{key}", which.prefix()), *node, position);
                (times, before(self.conditions.start_position), before(self.session.cursor().position))
            }
            Predicate::Operations { outcome, count } if is_new && (outcome == "pending" || *count == Count::All) => {
                return Err(refusal(
                    "`new` counts results, so it does not go with `pending` or `all`".to_owned(),
                    "leave it out",
                ));
            }
            Predicate::Operations { outcome, count } if outcome != "pending" => {
                let index = OUTCOMES.iter().position(|known| known == outcome).unwrap_or_default();
                let at_start = self.conditions.runs.get(which.index()).map_or(0, |facts| facts.start_results[index]);
                (count, at_start as u32, self.session.part(which).results_with(outcome) as u32)
            }
            _ => return Ok(atom),
        };
        match count {
            Count::AtLeast(n) | Count::AtMost(n) | Count::Exactly(n) if is_new => *n = n.saturating_add(so_far),
            Count::AtLeast(n) if at_start >= *n => return Err(met_before()),
            Count::Exactly(n) if *n > 0 && at_start == *n => return Err(met_before()),
            // Its negation would be true from the start.
            Count::AtMost(n) | Count::Exactly(n) if at_start > *n => return Err(met_before()),
            _ => {}
        }
        self.new_counts += usize::from(is_new);
        Ok(atom)
    }
}

impl RunFacts {
    /// The selected nodes, without those that could never pass a test. It fails if they are too few for the condition.
    fn able_nodes(&self, run: &dyn Run, selection: &Selection) -> Result<Vec<NodeId>, Diagnostic> {
        let mut able = selection.nodes.clone();
        if able.is_empty() {
            able.extend((0..run.cluster().servers).map(NodeId));
        }
        let selected = able.len();
        let is_all = selection.count == Count::All;
        for test in &selection.tests {
            let (having, lacking): (Vec<NodeId>, Vec<NodeId>) = able.iter().partition(|node| self.can_have(run, **node, test));
            if having.is_empty() || is_all && selection.is_named && !lacking.is_empty() {
                return Err(self.never(run, &lacking, test));
            }
            let passes_without = match role_in(test) {
                Some(_) => test.compare == Compare::NotEqual,
                None => test.is_of_presence() && test.compare == Compare::Equal,
            };
            // Among the nodes that can be a coordinator, all are one.
            let would_be_trivial = is_all && role_in(test).is_some_and(|role| !run.info().is_passing(role));
            if !passes_without && !would_be_trivial {
                able = having;
            }
        }
        match selection.count {
            Count::AtLeast(n) | Count::Exactly(n) if n as usize > able.len() => {
                Err(refusal(format!("only {} of these nodes can meet the tests", able.len()), "write a smaller number"))
            }
            Count::AtMost(n) if n as usize > selected => {
                Err(refusal(format!("there are only {selected} such nodes"), "write a smaller number"))
            }
            _ => Ok(able),
        }
    }

    /// Whether a node has or can get the role or field that a test is about.
    fn can_have(&self, run: &dyn Run, id: NodeId, test: &Test) -> bool {
        let info = run.info();
        let Some(first) = self.first_nodes.get(id.index()) else { return false };
        let first_role = first.role.name();
        match (role_in(test), test.field.as_str()) {
            (Some(role), _) => first_role.eq_ignore_ascii_case(role) || info.can_become(first_role, role, &self.plan),
            (None, "status") => true,
            (None, field) if path_in(field).is_some() => run.program().is_some_and(|program| id.0 < program.servers),
            (None, field) if byzantine::is_field(field) => run.lies().is_some(),
            (None, field) => field_of(first, field).is_some() || info.can_gain(first_role, field, &self.plan),
        }
    }

    /// The keys of the roles that a node has or can get.
    pub(super) fn roles_of(&self, run: &dyn Run, id: NodeId) -> Vec<&'static str> {
        let info = run.info();
        let Some(first) = self.first_nodes.get(id.index()) else { return Vec::new() };
        let later = info.roles.iter().filter(|role| info.can_become(first.role.name(), role.name(), &self.plan));
        std::iter::once(first.role.key).chain(later.map(|role| role.key)).collect()
    }

    /// Whether a node can be without a field at some time.
    pub(super) fn may_lack(&self, run: &dyn Run, id: NodeId, field: &str) -> bool {
        let Some(first) = self.first_nodes.get(id.index()) else { return true };
        if matches!(field, "role" | "status") {
            return false;
        }
        field_of(first, field).is_none() || run.info().can_gain(first.role.name(), field, &self.plan)
    }

    fn never(&self, run: &dyn Run, lacking: &[NodeId], test: &Test) -> Diagnostic {
        let names = run.naming();
        let subject = match role_in(test) {
            Some(role) => format!("the role `{role}`"),
            None => format!("the field `{}`", test.field),
        };
        let mut all = (0..names.nodes() as u16).map(NodeId);
        let Some(other) = all.find(|node| self.can_have(run, *node, test)) else {
            return refusal(format!("no node of this run can have {subject}"), "check the settings");
        };
        let message = match lacking {
            [node] => format!("{} can never have {subject}, but {} can", names.name(*node), names.name(other)),
            _ => format!("these nodes can never have {subject}, but {} can", names.name(other)),
        };
        refusal(message, if run.cluster().is_client(other) { "write `client` to count clients" } else { "" })
    }
}

/// Refuses a value that the field can never equal, or that has no order with it.
fn check_value(run: &dyn Run, nodes: &[NodeId], test: &Test) -> Result<(), Diagnostic> {
    if let Some(why) = field_as_text(test, run) {
        return Err(refusal(why, "compare each field with a value"));
    }
    if test.is_of_presence() || stored::key_in(&test.field).is_some() {
        return Ok(());
    }
    let field = &test.field;
    let names = run.naming();
    let values: Vec<FieldValue> = nodes.iter().flat_map(|node| field_values(run, *node, field)).collect();
    // A text may have another form later.
    let can_fit = |value: &FieldValue| matches!(value, FieldValue::Data(_)) || is_comparable(value, test, &names);
    match values.first() {
        Some(value) if !values.iter().any(can_fit) => {
            let message = format!("`{field}` is `{}`, which does not suit this comparison", value_text(value, &names));
            Err(refusal(message, "write a value of that form. Only numbers, times and vectors have an order"))
        }
        _ => Ok(()),
    }
}

/// Adds the tests of the status that a role or the word `running` implies.
pub(super) fn with_statuses(Selection { nodes, mut count, mut tests, only_running, .. }: Selection) -> Predicate {
    if only_running && count == Count::All {
        let at = |node: &NodeId, tests| Predicate::Nodes { of: vec![*node], count, tests };
        let stopped_or_passes =
            |node| Predicate::Or(vec![at(node, vec![running_test(Compare::NotEqual)]), at(node, tests.clone())]);
        let mut parts: Vec<Predicate> = nodes.iter().map(stopped_or_passes).collect();
        parts.push(Predicate::Nodes { of: nodes, count: Count::AtLeast(1), tests: vec![running_test(Compare::Equal)] });
        return Predicate::And(parts);
    }
    let is_tested = |field: &str| tests.iter().any(|test| test.field == field);
    if only_running || (is_tested("role") || is_tested("shown.role")) && !is_tested("status") {
        // A stopped node is not the leader, so `all: role != leader` means that no running node is.
        if let (Count::All, [only @ Test { compare: Compare::NotEqual, .. }]) = (count, &mut tests[..]) {
            only.compare = Compare::Equal;
            count = Count::Exactly(0);
        }
        tests.push(running_test(Compare::Equal));
    }
    Predicate::Nodes { of: nodes, count, tests }
}

pub(super) fn running_test(compare: Compare) -> Test {
    Test { field: "status".to_owned(), compare, with: Operand::Name(NodeStatus::Running.name().into()) }
}

/// The role that a test names, without the prefix of its key.
fn role_in(test: &Test) -> Option<&str> {
    match &test.with {
        Operand::Name(role) if test.field == "role" => role.rsplit('.').next(),
        _ => None,
    }
}

/// Whether any node has the key, be it uncommitted or deleted.
fn met_before() -> Diagnostic {
    let hint = "to count from the start of the wait, write `new event` or `new operations`";
    refusal("this count was met before the test began".to_owned(), hint)
}

pub(super) fn refusal(message: String, hint: &str) -> Diagnostic {
    Diagnostic::at("", message, hint)
}
