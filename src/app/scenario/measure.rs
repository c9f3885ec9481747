//! Measures: the values of a run that a lesson's texts quote, such as `{S1.queue}` or `{operations ok}`.

use super::diagnostic::Diagnostic;
use super::schema::Time;
use super::{names, predicate};
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::mixed::Systems;
use netsplit_contract::pair::{part, systems_of};
use netsplit_contract::run::Run;
use netsplit_sim::naming::NodeNames;
use netsplit_timeline::player::Player;
use netsplit_timeline::steps::Point;
use netsplit_timeline::watch::{field_of, passes};
use netsplit_timeline::{Predicate, Session, Watch};
use netsplit_words::render::{self, Arg};
use netsplit_words::{self as words, Lang, Names};
use std::borrow::Cow;

/// Stands for a `{` that opens no measure.
pub(super) const LITERAL_BRACE: &str = "{{";

/// A term, minus any further terms. Each is about one run of a pair.
pub(super) struct Measure(Vec<(RunSide, Term)>);

enum Term {
    Constant(FieldValue),
    Time,
    /// The field of one node, or its sum over several.
    Field(Vec<NodeId>, String),
    /// The number of the events, operations or nodes that a condition counts.
    Count(Predicate),
}

impl Measure {
    pub(super) fn parse(text: &str, nodes: NodeNames, systems: Systems<'_>) -> Result<Measure, Diagnostic> {
        let term = |text: &str| {
            let (run, text) = split_run(text);
            Ok((run, Term::parse(text, nodes, Systems([systems.of(run); 2]))?))
        };
        text.split(" - ").map(str::trim).map(term).collect::<Result<_, _>>().map(Measure)
    }
}

/// The run that a measure's first term is about, and the text without that prefix.
pub fn split_run(text: &str) -> (RunSide, &str) {
    text.strip_prefix("second ").map_or((RunSide::First, text), |rest| (RunSide::Second, rest))
}

impl Term {
    fn parse(text: &str, nodes: NodeNames, systems: Systems<'_>) -> Result<Term, Diagnostic> {
        let wrong =
            |message: String| Diagnostic::at("", message, "for example `S1.term`, `operations ok` or `event world.crashed`");
        if text == "time" {
            return Ok(Term::Time);
        }
        if let Ok(constant) = text.parse().map(FieldValue::Int).or(text.parse().map(|time: Time| FieldValue::DurationUs(time.us)))
        {
            return Ok(Term::Constant(constant));
        }
        if let Some((owner, field)) = text.split_once('.').filter(|_| !text.contains(' ')) {
            names::field(field, systems.of(RunSide::First))?;
            let of = match owner {
                "servers" => (0..nodes.servers).map(NodeId).collect(),
                "clients" => (0..nodes.clients).map(|n| nodes.client(n)).collect(),
                _ => vec![nodes.node(owner).ok_or_else(|| wrong(format!("no node is named `{owner}`")))?],
            };
            return Ok(Term::Field(of, field.to_owned()));
        }
        let condition = format!("1 {}{text}", if text.starts_with("event ") { "x " } else { "" });
        match predicate::parse_with(&condition, nodes, Some(systems)).map_err(|mut all| all.swap_remove(0))? {
            Predicate::And(_) | Predicate::Or(_) => Err(wrong("this is a condition".to_owned())),
            counted => Ok(Term::Count(counted)),
        }
    }
}

/// The measures in a text's braces, without their plural forms.
pub fn measures_in(template: &str) -> impl Iterator<Item = &str> {
    let opened = template.split(LITERAL_BRACE).flat_map(|piece| piece.split('{').skip(1));
    opened.filter_map(|rest| rest.split_once('}')?.0.split('|').next())
}

/// The template that shows exactly this text.
pub fn as_template(text: &str) -> String {
    text.replace('{', LITERAL_BRACE)
}

/// The inverse of [`as_template`].
pub fn as_typed(template: &str) -> String {
    template.replace(LITERAL_BRACE, "{")
}

/// A run at one point of a session's current branch, for conditions and measures.
pub struct Reading<'a> {
    session: &'a Session,
    player: Cow<'a, Player>,
    pub lang: Lang,
}

impl<'a> Reading<'a> {
    /// The reading at a point; `None` if that has not been played.
    pub fn at(session: &'a mut Session, point: Point, lang: Lang) -> Option<Reading<'a>> {
        Some(Reading { player: Cow::Owned(session.player_at(point)?), session, lang })
    }

    /// The reading at the cursor.
    pub fn here(session: &'a Session, lang: Lang) -> Reading<'a> {
        Reading { player: Cow::Borrowed(session.player()), session, lang }
    }

    pub fn run(&self) -> &dyn Run {
        self.player.run()
    }

    /// Whether a condition holds. An empty one does, and one that names a node that this run lacks does not.
    pub fn holds(&self, condition: &str) -> bool {
        condition.is_empty() || self.watch(condition).is_some_and(|mut watch| watch.holds(self.run(), self.now_us()))
    }

    /// A condition with its counts of events up to here.
    pub(super) fn watch(&self, condition: &str) -> Option<Watch> {
        let mut watch = Watch::new(predicate::parse_in(condition, self.run()).ok()?);
        watch.recount(|key, node| self.session.log().count(key, node, self.player.position()));
        Some(watch)
    }

    pub(super) fn now_us(&self) -> u64 {
        self.player.moment().at_us
    }

    /// The values that a condition tests, as the end of a failure's sentence.
    pub(super) fn found(&self, condition: &str) -> String {
        let Some(watch) = self.watch(condition) else { return String::new() };
        predicate::actual::found("found", &watch, self.run(), self.now_us())
    }

    /// A text with the values of its measures; `None` if one of them has none.
    pub fn fill(&self, template: &str) -> Option<String> {
        let arg = |measure| match self.value(measure)? {
            FieldValue::Int(n @ 0..) => Some((measure, Arg::Number(n as u64))),
            value => Some((measure, Arg::Words(self.shown(&value)))),
        };
        let args = measures_in(template).map(arg).collect::<Option<Vec<_>>>()?;
        let pieces: Vec<String> = template.split(LITERAL_BRACE).map(|it| render::fill_counts(self.lang, it, &args)).collect();
        Some(pieces.join("{"))
    }

    /// A value in the reading's language.
    pub fn shown(&self, value: &FieldValue) -> String {
        words::field_value(self.lang, value, &Names::of(self.run()))
    }

    /// Whether a text is a measure of this run, which may have no value yet.
    pub fn is_measure(&self, text: &str) -> bool {
        Measure::parse(text, self.run().naming(), systems_of(self.run())).is_ok()
    }

    /// A measure's value; `None` if the run lacks it.
    pub fn value(&self, measure: &str) -> Option<FieldValue> {
        let Measure(terms) = Measure::parse(measure, self.run().naming(), systems_of(self.run())).ok()?;
        let mut values = terms.into_iter().map(|(run, term)| self.term(run, term));
        let first = values.next()??;
        values.try_fold(first, |rest, value| combined(rest, value?, -1))
    }

    fn term(&self, which: RunSide, term: Term) -> Option<FieldValue> {
        let run = (which == RunSide::First || self.run().pair().is_some()).then(|| part(self.run(), which))?;
        let count = match term {
            Term::Constant(value) => return Some(value),
            Term::Time => return Some(FieldValue::DurationUs(self.player.moment().at_us)),
            Term::Field(of, name) => {
                let mut values = of.into_iter().filter_map(|id| Some(field_of(&run.node(id)?, &name)?.into_owned()));
                let first = values.next()?;
                return values.try_fold(first, |sum, value| combined(sum, value, 1));
            }
            Term::Count(Predicate::Event { key, node, .. }) => {
                self.session.log().count(&format!("{}{key}", which.prefix()), node, self.player.position()) as usize
            }
            Term::Count(Predicate::Operations { outcome, .. }) => run.results_with(&outcome),
            Term::Count(Predicate::Nodes { of, tests, .. }) => {
                let of = if of.is_empty() { (0..run.cluster().servers).map(NodeId).collect() } else { of };
                of.into_iter().filter(|id| passes(run, *id, &tests)).count()
            }
            Term::Count(_) => return None,
        };
        Some(FieldValue::Int(count as i64))
    }
}

/// The sum or, with a negative sign, the difference of two numbers or two durations.
fn combined(a: FieldValue, b: FieldValue, sign: i64) -> Option<FieldValue> {
    match (a, b) {
        (FieldValue::Int(a), FieldValue::Int(b)) => a.checked_add(b.checked_mul(sign)?).map(FieldValue::Int),
        (FieldValue::DurationUs(a), FieldValue::DurationUs(b)) => {
            a.checked_add_signed(i64::try_from(b).ok()? * sign).map(FieldValue::DurationUs)
        }
        _ => None,
    }
}
