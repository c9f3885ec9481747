//! The top lane of the Lanes view: the highest term over time, and its leader.

use super::{Band, Frame};
use crate::core::Term;
use crate::journal::roles::Activity;
use netsplit_base::NodeId;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::scene::Role;
use netsplit_drawing::sheet::Sheet;
use netsplit_words::render;

struct Election {
    term: Term,
    /// The time at which the first server reached the term.
    from_us: u64,
    /// More than one violates Election Safety.
    leaders: Vec<NodeId>,
}

impl Frame<'_> {
    /// Draws the lane, and returns the headline.
    pub(super) fn draw_terms(&self, sheet: &mut Sheet) -> String {
        let lane = self.layout.top_lane;
        let name = self.word("terms");
        self.draw_name(sheet, lane, &name);
        let elections = self.elections();
        // The periods that are no longer kept may have had a leader.
        let known_from_us = self.roles.iter().filter_map(|periods| periods.get(0)).map(|first| first.from_us).max().unwrap_or(0);
        let mut failed = 0;
        for (index, election) in elections.iter().enumerate() {
            let to_us = elections.get(index + 1).map(|next| next.from_us);
            let is_unknown = election.leaders.is_empty() && election.from_us < known_from_us;
            if is_unknown || self.bar(lane, election.from_us, to_us).is_none() {
                continue;
            }
            failed += u64::from(election.leaders.is_empty() && to_us.is_some());
            self.draw_band(sheet, lane, "term", &name, &self.term_band(election, to_us));
        }
        self.numbered(if failed > 0 { "status.failed" } else { "status.terms" }, failed)
    }

    /// The recorded terms in ascending order.
    fn elections(&self) -> Vec<Election> {
        let mut elections: Vec<Election> = Vec::new();
        for (node, periods) in (0..).map(NodeId).zip(self.roles) {
            for period in periods.iter().filter(|period| period.term > 0) {
                let place = elections.partition_point(|election| election.term < period.term);
                if elections.get(place).is_none_or(|election| election.term != period.term) {
                    elections.insert(place, Election { term: period.term, from_us: period.from_us, leaders: Vec::new() });
                }
                let election = &mut elections[place];
                election.from_us = election.from_us.min(period.from_us);
                if period.activity == Activity::Leader && !election.leaders.contains(&node) {
                    election.leaders.push(node);
                }
            }
        }
        elections
    }

    fn term_band(&self, election: &Election, to_us: Option<u64>) -> Band {
        let hue = Role::epoch(election.term);
        let (key, fill) = match election.leaders.len() {
            0 if to_us.is_none() => ("term.open", Fill::Dashed(hue)),
            0 => ("term.failed", Fill::Dashed(hue)),
            1 => ("term.won", Fill::Solid(hue)),
            _ => ("term.won", Fill::Solid(Role::Violated)),
        };
        let term = election.term.to_string();
        let leaders = render::nodes(self.lang(), &election.leaders, self.input.names.nodes);
        let mut texts = self.wordings(key, &[("term", &term), ("nodes", &leaders)]);
        texts.push(term);
        Band { is_fault: false, from_us: election.from_us, to_us, fill, texts }
    }
}
