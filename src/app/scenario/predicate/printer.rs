//! Writes a predicate as text.

use super::COMPARISONS;
use crate::names::is_time;
use crate::schema::Time;
use netsplit_base::NodeId;
use netsplit_contract::mixed::Systems;
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::Cluster;
use netsplit_timeline::predicate::{Count, Operand, Predicate, SERVICE, Test};
use netsplit_timeline::text_values::{OPENING, is_word};
use std::fmt;

/// A predicate with the names of a cluster: parsing its text gives it back.
#[derive(Clone, Copy, Debug)]
pub struct Shown<'a, N = Cluster> {
    /// The predicate to format.
    pub predicate: &'a Predicate,
    /// The cluster that supplies the node names.
    pub cluster: &'a N,
}

impl<'a, N> fmt::Display for Shown<'a, N>
where
    &'a N: Into<NodeNames>,
{
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Text { predicate: self.predicate, cluster: self.cluster.into(), systems: None }.fmt(f)
    }
}

/// Like [`Shown`], but the value of a field that holds a time has a unit.
pub fn with_units<'a>(predicate: &'a Predicate, cluster: NodeNames, systems: Systems<'a>) -> String {
    Text { predicate, cluster, systems: Some(systems) }.to_string()
}

/// A predicate with the names of nodes.
#[derive(Clone, Copy)]
struct Text<'a> {
    predicate: &'a Predicate,
    cluster: NodeNames,
    systems: Option<Systems<'a>>,
}

impl fmt::Display for Text<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Text { cluster, systems, .. } = *self;
        if let Some(plain) = self.predicate.of_second() {
            return write!(f, "second {}", Text { predicate: &plain, cluster, systems });
        }
        let joined = |f: &mut fmt::Formatter<'_>, parts: &[Predicate], word: &str| {
            for (i, inner) in parts.iter().enumerate() {
                f.write_str(if i == 0 { "" } else { word })?;
                match inner {
                    Predicate::And(_) | Predicate::Or(_) => write!(f, "({})", Text { predicate: inner, cluster, systems })?,
                    _ => write!(f, "{}", Text { predicate: inner, cluster, systems })?,
                }
            }
            Ok(())
        };
        match self.predicate {
            Predicate::And(parts) => joined(f, parts, " and "),
            Predicate::Or(parts) => joined(f, parts, " or "),
            Predicate::Not(inner) => match **inner {
                Predicate::And(_) | Predicate::Or(_) => write!(f, "not ({})", Text { predicate: inner, cluster, systems }),
                _ => write!(f, "not {}", Text { predicate: inner, cluster, systems }),
            },
            Predicate::Nodes { of, count, tests } => self.fmt_nodes(f, of, *count, tests),
            Predicate::Event { key, node, times } => {
                match times {
                    Count::AtLeast(1) => write!(f, "event {key}")?,
                    times => write!(f, "{} x event {key}", count_text(*times))?,
                }
                node.map_or(Ok(()), |node| write!(f, " at {}", self.cluster.word(node)))
            }
            Predicate::Verdict { property, status } if property == SERVICE => write!(f, "service = {status}"),
            Predicate::Verdict { property, status } => write!(f, "verdict {property} = {status}"),
            Predicate::Operations { outcome, count } => {
                let noun = if matches!(count, Count::AtLeast(1)) { "operation" } else { "operations" };
                write!(f, "{} {noun} {outcome}", count_text(*count))
            }
            Predicate::Time { at_us } => write!(f, "time >= {}", Time { us: *at_us }),
        }
    }
}

impl Text<'_> {
    fn holds_time(&self, field: &str) -> bool {
        self.systems.iter().flat_map(|systems| systems.0).any(|info| is_time(field, info))
    }

    fn fmt_nodes(&self, f: &mut fmt::Formatter<'_>, of: &[NodeId], count: Count, tests: &[Test]) -> fmt::Result {
        let names = || of.iter().map(|node| self.cluster.word(*node)).collect::<Vec<_>>().join(", ");
        match (of, count, tests) {
            ([node], Count::All, [_]) if !self.cluster.is_client(*node) => write!(f, "{}.", self.cluster.word(*node))?,
            ([], Count::All, _) => f.write_str("all servers: ")?,
            (_, Count::All, _) => write!(f, "all {}: ", names())?,
            ([], Count::AtLeast(1), _) => f.write_str("1 server with ")?,
            ([], _, _) => write!(f, "{} servers with ", count_text(count))?,
            _ => write!(f, "{} of {} with ", count_text(count), names())?,
        }
        for (i, test) in tests.iter().enumerate() {
            f.write_str(if i == 0 { "" } else { ", " })?;
            let sign = COMPARISONS.iter().find(|(compare, _)| *compare == test.compare).map_or("=", |(_, sign)| sign);
            write!(f, "{} {sign} ", test.field)?;
            match &test.with {
                Operand::Int(us @ 1..) if self.holds_time(&test.field) => write!(f, "{}", Time { us: *us as u64 })?,
                Operand::Int(int) => write!(f, "{int}")?,
                Operand::Name(name) if is_word(name) || name.starts_with(OPENING) => f.write_str(name)?,
                Operand::Name(text) => write!(f, "\"{text}\"")?,
                Operand::Node(node) => f.write_str(&self.cluster.word(*node))?,
            }
        }
        Ok(())
    }
}

fn count_text(count: Count) -> String {
    match count {
        Count::AtLeast(n) => n.to_string(),
        Count::AtMost(n) => format!("at most {n}"),
        Count::Exactly(n) => format!("exactly {n}"),
        Count::All => "all".to_owned(),
    }
}
