//! Decides which server wrote each line of a library's log, and completes a line from that server's earlier lines.

use super::hashicorp::Candidacy;
use super::{Record, Statement, Stream};
use std::collections::{BTreeMap, BTreeSet};

/// The most candidates that are searched for the author of a line, so that reading stays linear.
const CANDIDATES_MAX: usize = 64;
/// The starts of addresses that every machine has.
const LOCAL: [&str; 5] = ["127.", "localhost", "0.0.0.0", "[::", ":"];

/// Names the server of each record where it can be known.
/// Returns the lines of elections that are in doubt because their server is not known.
pub(super) fn attribute(records: &mut [Record], streams: &[Stream]) -> Vec<u32> {
    let owners = owners(records, streams);
    let mut candidacies: BTreeMap<u32, BTreeMap<String, Candidacy>> = BTreeMap::new();
    for record in records.iter_mut() {
        let (candidates, statement) = (candidacies.entry(record.stream).or_default(), &mut record.statement);
        if let Some(owner) = &owners[record.stream as usize] {
            statement.server = Some(owner.clone());
        }
        let is_outcome = statement.role == Some("leader") || statement.voter.is_some();
        if is_outcome && statement.server.is_none() && candidates.len() <= CANDIDATES_MAX {
            let mut fitting = candidates.iter().filter(|(_, each)| statement.term.is_none_or(|term| each.term == Some(term)));
            statement.server = fitting.next().filter(|_| fitting.next().is_none()).map(|(name, _)| name.clone());
        }
        let Some(server) = &statement.server else { continue };
        if is_outcome {
            statement.term = statement.term.or_else(|| candidates.get(server)?.term_at(record.at_us));
        }
        if statement.role == Some("candidate") || (statement.wins && statement.term.is_some()) {
            candidates.insert(server.clone(), Candidacy { term: statement.term, since_us: record.at_us });
        } else if statement.role.is_some() && !statement.wins {
            candidates.remove(server);
        }
    }
    assign_clusters(records);
    doubts(records)
}

/// Gives all records of a server the first cluster that it names, or none if the log has only one cluster.
fn assign_clusters(records: &mut [Record]) {
    let mut clusters = BTreeMap::new();
    for Record { statement, .. } in records.iter_mut() {
        if let (Some(cluster), Some(server)) = (statement.cluster.take(), &statement.server) {
            clusters.entry(server.clone()).or_insert(cluster);
        }
    }
    if clusters.values().min() != clusters.values().max() {
        for Record { statement, .. } in records {
            statement.cluster = statement.server.as_ref().and_then(|server| clusters.get(server)).cloned();
        }
    }
}

/// The one server of each stream; `None` if it has several, or is another program's part of a shared file.
fn owners(records: &[Record], streams: &[Stream]) -> Vec<Option<String>> {
    let mut named = vec![BTreeSet::new(); streams.len()];
    for record in records {
        named[record.stream as usize].extend(record.statement.server.as_deref());
    }
    let mut uses: BTreeMap<&str, u32> = BTreeMap::new();
    named.iter().flatten().for_each(|name| *uses.entry(name).or_default() += 1);
    let is_shared = |name: &str| uses[name] > 1 && LOCAL.iter().any(|start| name.starts_with(start));
    let speaking: BTreeSet<u32> =
        records.iter().filter(|record| record.statement.has_facts()).map(|record| record.stream).collect();
    let shares_file = |n: usize| {
        [n.wrapping_sub(1), n + 1].iter().any(|other| streams.get(*other).is_some_and(|other| other.file == streams[n].file))
    };
    let owner = |(n, names): (usize, &BTreeSet<&str>)| match names.first() {
        _ if names.len() > 1 => None,
        Some(name) if !is_shared(name) => Some((*name).to_owned()),
        None if shares_file(n) && !speaking.contains(&(n as u32)) => None,
        _ => Some(streams[n].name.clone()),
    };
    named.iter().enumerate().map(owner).collect()
}

/// The lines that could hide a second leader or vote: a victory or a voter's vote recurs in a term, and the lines do not show
/// whether different servers logged it. Or a victory has no server, and no server becomes leader in its term.
fn doubts(records: &[Record]) -> Vec<u32> {
    let leads = |record: &&Record| record.statement.role == Some("leader") && record.statement.server.is_some();
    let led: BTreeSet<_> = records.iter().filter(leads).map(|record| record.statement.term).collect();
    let mut seen: BTreeMap<(u64, Option<&str>), &Record> = BTreeMap::new();
    let mut lines = Vec::new();
    for record in records {
        let Statement { server, role, wins, term, voter, .. } = &record.statement;
        let unclaimed = server.is_none() && *role == Some("leader") && !(*wins && led.contains(term));
        let earlier = term.filter(|_| *wins || voter.is_some()).and_then(|term| seen.insert((term, voter.as_deref()), record));
        let recurs = earlier.is_some_and(|Record { statement, at_us, .. }| {
            // A line with the same server and time is a copy.
            server.is_none() || statement.server.is_none() || (*wins && statement.server == *server && *at_us != record.at_us)
        });
        lines.extend((unclaimed || recurs).then_some(record.line));
    }
    lines
}
