//! Decides which server wrote each line of a library's log, and completes a line from that server's earlier lines.

use super::hashicorp::Candidacy;
use super::{Record, Statement, Stream};
use litemap::LiteMap;
use netsplit_base::sorted;
use std::collections::{BTreeMap, BTreeSet};

/// The most candidates that are searched for the author of a line, so that reading stays linear.
const CANDIDATES_MAX: usize = 64;
/// The starts of addresses that every machine has.
const LOCAL: [&str; 5] = ["127.", "localhost", "0.0.0.0", "[::", ":"];

/// Names the server of each record where it can be known.
/// Returns the lines of elections that are in doubt because their server is not known.
pub(super) fn attribute(records: &mut [Record], streams: &[Stream]) -> Vec<u32> {
    let owners = owners(records, streams);
    let mut candidates_by_stream: LiteMap<u32, Candidates> = LiteMap::new();
    for record in records.iter_mut() {
        if let Some(owner) = &owners[record.stream as usize] {
            record.statement.server = Some(owner.clone());
        }
        let candidates = candidates_by_stream.entry(record.stream).or_default();
        candidates.complete(&mut record.statement, record.at_us);
        candidates.update(&record.statement, record.at_us);
    }
    let mut lines = assign_clusters(records);
    lines.extend(doubtful_lines(records));
    lines
}

/// The servers of one stream that are running an election, by name.
#[derive(Default)]
struct Candidates(LiteMap<String, Candidacy>);

impl Candidates {
    /// Fills in the server and the term that a line about a victory or a received vote omits. Only a candidate logs such a line.
    fn complete(&self, statement: &mut Statement, at_us: Option<u64>) {
        let is_outcome = statement.role == Some("leader") || statement.voter.is_some();
        if !is_outcome {
            return;
        }
        if statement.server.is_none() {
            statement.server = self.only_one_in(statement.term).cloned();
        }
        if statement.term.is_none()
            && let Some(server) = &statement.server
            && let Some(candidacy) = self.0.get(server)
        {
            statement.term = candidacy.term_at(at_us);
        }
    }

    /// The candidate of this term, or of any term if it is unknown; `None` unless there is exactly one.
    fn only_one_in(&self, term: Option<u64>) -> Option<&String> {
        // This search may run for every line, so the limit keeps reading linear.
        if self.0.len() > CANDIDATES_MAX {
            return None;
        }
        let mut fitting = self.0.iter().filter(|(_, candidacy)| term.is_none() || candidacy.term == term);
        let (name, _) = fitting.next()?;
        if fitting.next().is_none() { Some(name) } else { None }
    }

    /// Begins or ends the candidacy of a line's server. A winner stays listed, so that the line with its new role gets the term.
    fn update(&mut self, statement: &Statement, at_us: Option<u64>) {
        let Some(server) = &statement.server else { return };
        if statement.role == Some("candidate") || (statement.wins && statement.term.is_some()) {
            self.0.insert(server.clone(), Candidacy { term: statement.term, since_us: at_us });
        } else if statement.role.is_some() && !statement.wins {
            self.0.remove(server);
        }
    }
}

/// Gives all records of a server the first cluster that it names, or none if the log has only one cluster. Among several
/// clusters, returns the lines that report a leader or a vote in none of them.
fn assign_clusters(records: &mut [Record]) -> Vec<u32> {
    let mut clusters = BTreeMap::new();
    for Record { statement, .. } in records.iter_mut() {
        if let (Some(cluster), Some(server)) = (statement.cluster.take(), &statement.server) {
            clusters.entry(server.clone()).or_insert(cluster);
        }
    }
    let has_several = clusters.values().min() != clusters.values().max();
    let mut unplaced = Vec::new();
    if has_several {
        for Record { statement, line, .. } in records {
            statement.cluster = statement.server.as_ref().and_then(|server| clusters.get(server)).cloned();
            if statement.cluster.is_none() && (statement.role == Some("leader") || statement.vote.is_some()) {
                unplaced.push(*line);
            }
        }
    }
    unplaced
}

/// For each stream of lines, the server that wrote all of it. The stream's own name stands in if its lines name no server. `None`
/// if they name several, or if the stream shares its file and says nothing about Raft, as another program's would.
fn owners(records: &[Record], streams: &[Stream]) -> Vec<Option<String>> {
    let mut named = vec![BTreeSet::new(); streams.len()];
    for record in records {
        named[record.stream as usize].extend(record.statement.server.as_deref());
    }
    let mut streams_per_name: BTreeMap<&str, u32> = BTreeMap::new();
    for name in named.iter().flatten() {
        *streams_per_name.entry(name).or_default() += 1;
    }
    let mut has_facts = vec![false; streams.len()];
    for record in records {
        has_facts[record.stream as usize] |= record.statement.has_facts();
    }
    let mut owners = Vec::new();
    for (n, names) in named.iter().enumerate() {
        let owner = match names.first().copied() {
            Some(_) if names.len() > 1 => None,
            // Servers on different machines may all have the same local address.
            Some(name) if streams_per_name[name] > 1 && is_local(name) => Some(streams[n].name.as_str()),
            Some(name) => Some(name),
            None if shares_file(streams, n) && !has_facts[n] => None,
            None => Some(streams[n].name.as_str()),
        };
        owners.push(owner.map(str::to_owned));
    }
    owners
}

fn is_local(address: &str) -> bool {
    LOCAL.iter().any(|start| address.starts_with(start))
}

/// Whether the file of the `n`-th stream has another stream. The streams of one file are adjacent.
fn shares_file(streams: &[Stream], n: usize) -> bool {
    let file = streams[n].file;
    let with_previous = n > 0 && streams[n - 1].file == file;
    with_previous || streams.get(n + 1).is_some_and(|next| next.file == file)
}

/// The numbers of the lines that could hide a second leader or a double vote, because their server is uncertain. Such a line
/// repeats a victory or a received vote within a term, or announces a leader without naming it.
fn doubtful_lines(records: &[Record]) -> Vec<u32> {
    let statements = records.iter().map(|record| &record.statement);
    let known_leaders = statements.filter(|statement| statement.role == Some("leader") && statement.server.is_some());
    let terms_with_leader = sorted::set_of(known_leaders.map(|statement| statement.term));
    let mut latest_by_term_and_voter: BTreeMap<(u64, Option<&str>), &Record> = BTreeMap::new();
    let mut lines = Vec::new();
    for record in records {
        let statement = &record.statement;
        let is_anonymous_leader = statement.server.is_none() && statement.role == Some("leader");
        let is_win_of_known_leader = statement.wins && terms_with_leader.contains(&statement.term);
        let mut is_in_doubt = is_anonymous_leader && !is_win_of_known_leader;
        if let Some(term) = statement.term
            && (statement.wins || statement.voter.is_some())
        {
            let earlier = latest_by_term_and_voter.insert((term, statement.voter.as_deref()), record);
            is_in_doubt |= earlier.is_some_and(|earlier| may_hide_second_server(earlier, record));
        }
        if is_in_doubt {
            lines.push(record.line);
        }
    }
    lines
}

/// Whether two lines with the same victory or vote may come from different servers without showing it.
fn may_hide_second_server(earlier: &Record, later: &Record) -> bool {
    if earlier.statement.server.is_none() || later.statement.server.is_none() {
        return true;
    }
    // No server wins a term twice, so two victories under one name suggest two servers. With equal times, one line is just a copy
    // of the other.
    later.statement.wins && earlier.statement.server == later.statement.server && earlier.at_us != later.at_us
}
