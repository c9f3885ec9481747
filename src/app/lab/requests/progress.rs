//! What happens to the user's requests during playback.

use crate::pair::RunPair;
use crate::run::OpenRun;
use netsplit_base::{Level, RunSide};
use netsplit_contract::inspect::OperationView;
use netsplit_shared_views::rows::{EventRow, RowContext};
use netsplit_shared_views::sentences;
use netsplit_sim::history::PENDING;
use netsplit_sim::plan::{Action, Operation};
use netsplit_words as words;

/// The maximum number of story events per tick that are searched for the end of a request.
const OUTCOME_SEARCH_MAX: usize = 32;

/// The maximum number of protocol events per tick that are searched for a request moving to another server.
const CHANGE_SEARCH_MAX: usize = 64;

/// Finds the events in which a request of the user ended or moved on, and words them for the caption.
#[derive(Clone, Copy)]
pub(crate) struct RequestProgress<'a> {
    run: &'a OpenRun,
}

impl<'a> RequestProgress<'a> {
    pub(crate) fn of(run: &'a OpenRun) -> RequestProgress<'a> {
        RequestProgress { run }
    }

    /// The newest event from index `from` on that ended a request of the user. In a pair, its text gives both results.
    pub(crate) fn outcome_since(&self, from: u64) -> Option<EventRow> {
        if !self.run.is_pair() && self.run.session().run().label().is_none() {
            return None;
        }
        let recent = self.run.session().log().recent(Level::Story, OUTCOME_SEARCH_MAX);
        recent.into_iter().rev().take_while(|n| *n >= from).find_map(|n| self.request_result_row(n))
    }

    /// The row of the event with index `n`, marked as a key event for the caption; `None` unless it ended a request of the
    /// user. In a pair, the text gives both runs' results, so the row is also `None` until the request has ended in both.
    fn request_result_row(&self, n: u64) -> Option<EventRow> {
        let event = self.run.session().log().event(n)?;
        let latest = self.run.session().part(event.id.which()).latest_operations(event.node()?);
        let mut ended_now = latest.iter().filter(|operation| operation.returned_us == Some(event.at_us));
        let request = ended_now.find(|operation| self.sent_by_user(operation).is_some())?;
        let row = EventRow { is_major: true, ..self.run.event_log().row(n)? };
        if !self.run.is_pair() {
            return Some(row);
        }
        let first_run = self.run.session().part(RunSide::First);
        let second_run = self.run.session().part(RunSide::Second);
        let first = first_run.counterpart(request)?;
        let second = second_run.counterpart(request)?;
        if first.returned_us.is_none() || second.returned_us.is_none() {
            return None;
        }
        let stale = [first_run.is_stale(&first), second_run.is_stale(&second)];
        Some(EventRow { key: "pair.results", text: RunPair::of(self.run).both_results(&[first, second], stale), ..row })
    }

    /// The newest event from index `from` onward in which a user's request ended or moved to another server. `from_us` is the start
    /// of the tick. `None` for pairs and named runs, which `outcome_since` handles.
    pub(crate) fn update_since(&self, from: u64, from_us: u64) -> Option<EventRow> {
        let has_requests = self.run.interventions().iter().any(|done| matches!(done.action, Action::Request { .. }));
        if !has_requests || self.run.is_pair() || self.run.session().run().label().is_some() {
            return None;
        }
        let updates = [self.result_since(from, from_us), self.change_since(from)];
        let newest = updates.into_iter().flatten().max_by_key(|row| row.n)?;
        Some(EventRow { is_major: true, ..newest })
    }

    /// The newest event from index `from` onward that ended a notable request of the user, with the result as its text.
    fn result_since(&self, from: u64, from_us: u64) -> Option<EventRow> {
        let lang = self.run.lang();
        let ended = self.newest_notable_request(from_us)?;
        let n = (from..self.run.session().cursor().position).rev().find(|n| self.is_end_of(*n, &ended))?;
        let row = self.run.event_log().row(n)?;
        let [_, result] = words::stage::result(lang, self.run.session().run(), &ended, row.at_us);
        let client = self.run.labels().node_name(ended.client);
        let text = words::format_sentence(lang, "world.returned.you", &[("client", &client), ("result", &result)]);
        Some(EventRow { text, ..row })
    }

    /// The notable request that returned last, unless that was before `from_us`.
    fn newest_notable_request(&self, from_us: u64) -> Option<OperationView> {
        let run = self.run.session().run();
        let returned = run.operation_count() - run.operations_with(PENDING);
        for n in (0..returned).rev() {
            let Some(operation) = run.returned(n) else { continue };
            if operation.returned_us < Some(from_us) {
                break;
            }
            if self.is_notable_request(&operation) {
                return Some(operation);
            }
        }
        None
    }

    /// Whether the caption reports an operation's result: the user sent it, and it named its server or was answered by another one.
    /// Amid a playground's traffic, every request of the user counts.
    fn is_notable_request(&self, operation: &OperationView) -> bool {
        if operation.is_command() {
            return false;
        }
        let Some(request) = self.sent_by_user(operation) else { return false };
        if request.target.is_some() || self.run.session().run().detour(operation).is_some() {
            return true;
        }
        self.run.run_kind().is_live() && self.run.session().plan().workload.generator.is_some()
    }

    /// Whether the event with index `n` happened at an operation's client when the operation returned.
    fn is_end_of(&self, n: u64, operation: &OperationView) -> bool {
        let Some(event) = self.run.session().log().event(n) else { return false };
        Some(event.at_us) == operation.returned_us && event.node() == Some(operation.client)
    }

    /// The newest event from index `from` onward in which a client reports progress on a user's pending request.
    fn change_since(&self, from: u64) -> Option<EventRow> {
        let recent = self.run.session().log().recent(Level::Protocol, CHANGE_SEARCH_MAX);
        recent.into_iter().rev().take_while(|n| *n >= from).find_map(|n| self.progress_report(n))
    }

    /// The event with index `n` in words for the user, if a client reports progress on the user's pending request in it.
    fn progress_report(&self, n: u64) -> Option<EventRow> {
        let event = self.run.session().log().event(n)?;
        if event.by_hand() {
            return None;
        }
        let RowContext { lang, names } = self.run.row_context();
        let text = sentences::for_user(*lang, &self.run.session().log().notes(n), event.node(), names)?;
        let operation = self.run.session().run().latest_operations(event.node()?).pop()?;
        let is_pending = operation.returned_us.is_none() && operation.invoked_us <= event.at_us;
        if !is_pending || self.sent_by_user(&operation).is_none() {
            return None;
        }
        Some(EventRow { text, ..self.run.event_log().row(n)? })
    }

    /// The user's request that started an operation.
    fn sent_by_user(&self, operation: &OperationView) -> Option<&'a Operation> {
        for done in self.run.interventions().iter().rev() {
            if let Action::Request { client, operation: request } = &done.action
                && *client == operation.client
                && done.at.at_us == operation.invoked_us
            {
                return Some(request);
            }
        }
        None
    }
}
