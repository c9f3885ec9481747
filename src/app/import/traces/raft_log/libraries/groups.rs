//! Decides which server and Raft group wrote each line of dragonboat or the crate `raft`. One process may run thousands of groups.

use super::{Record, Statement, Stream};
use netsplit_base::sorted;
use std::collections::BTreeMap;

/// Names the server of each record where it can be known. Returns the lines that could hide a second leader or vote.
pub(super) fn attribute(records: &mut [Record], streams: &[Stream]) -> Vec<u32> {
    let reports = || records.iter().filter(|record| record.statement.has_facts() || record.statement.term.is_some());
    let groups = sorted::set_of(reports().map(|record| record.statement.cluster.clone()));
    let named = sorted::set_of(reports().filter(|record| record.statement.server.is_some()).map(|record| record.stream));
    let mut lines = Vec::new();
    for Record { statement, stream, line, .. } in records.iter_mut() {
        if statement.server.is_none() && statement.has_facts() && !named.contains(stream) {
            statement.server = Some(streams[*stream as usize].name.clone());
        }
        // A group that is only mentioned has nothing to check.
        if !groups.is_empty() && !groups.contains(&statement.cluster) {
            statement.server = None;
        }
        // A line that is cut off may have lost its group.
        let is_placed = statement.server.is_some() && (statement.cluster.is_some() || groups.len() == 1);
        lines.extend((!is_placed && (statement.role == Some("leader") || statement.vote.is_some())).then_some(*line));
        if statement.role == Some("candidate") {
            statement.vote.clone_from(&statement.server);
        }
    }
    lines.extend(namesakes(records, streams));
    lines
}

/// The lines which suggest that several servers have one name: a second victory in a term, or a file's second vote.
fn namesakes(records: &mut [Record], streams: &[Stream]) -> Vec<u32> {
    let (mut victories, mut votes, mut lines) = (BTreeMap::new(), BTreeMap::new(), Vec::new());
    for Record { statement, at_us, stream, line, .. } in records {
        let Statement { server: Some(server), cluster, has_id, role, term, vote, .. } = statement else { continue };
        let key = (&*cluster, &*server, *term);
        // A line with the same id and time is a copy.
        if *role == Some("leader") && victories.insert(key, *at_us).is_some_and(|earlier| !*has_id || earlier != *at_us) {
            lines.push(*line);
        }
        let is_unnamed = !*has_id && *server == streams[*stream as usize].name;
        if is_unnamed && vote.take_if(|vote| *votes.entry(key).or_insert_with(|| vote.clone()) != *vote).is_some() {
            lines.push(*line);
        }
    }
    lines
}
