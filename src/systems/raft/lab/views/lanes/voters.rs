//! The top lane of the Members view: the voters in the leader's configuration during the latest change.

use super::{Band, Frame, NEW};
use crate::journal::changes::ChangeRecord;
use crate::members;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::scene::Role;
use netsplit_drawing::sheet::Sheet;
use netsplit_replicated::quorum::NodeSet;
use netsplit_words::render;

impl Frame<'_> {
    /// Draws the lane, and returns the headline.
    pub(super) fn draw_voters(&self, sheet: &mut Sheet) -> String {
        let name = self.word("voters");
        self.draw_name(sheet, self.layout.top_lane, &name);
        let mut band = self.first_band();
        let Some(change) = self.change else {
            self.draw_band(sheet, self.layout.top_lane, "voters", &name, &band);
            return self.word("status.none");
        };
        for step in &change.steps {
            let voters = step.membership.voters();
            let (texts, fill) = match step.membership.is_joint() {
                true => (self.wordings("joint", &[]), Fill::Solid(Role::Ink)),
                false if *voters == change.new => (self.set_texts(voters), Fill::Tinted(NEW)),
                false => (self.set_texts(voters), Fill::Solid(Role::Ink)),
            };
            if texts != band.texts {
                band.to_us = Some(step.at_us);
                self.draw_band(sheet, self.layout.top_lane, "voters", &name, &band);
                band = Band { is_fault: false, from_us: step.at_us, to_us: None, fill, texts };
            }
        }
        self.draw_band(sheet, self.layout.top_lane, "voters", &name, &band);
        self.status(change)
    }

    /// The band of the voters before the change.
    fn first_band(&self) -> Band {
        let all = NodeSet::first(self.input.run.cluster().servers);
        let (from_us, voters) = match self.change {
            Some(change) => (change.old_since_us, &change.old),
            None => (0, members::newest(self.world).map_or(&all, |membership| membership.voters())),
        };
        Band { is_fault: false, from_us, to_us: None, fill: Fill::Tinted(Role::Ink), texts: self.set_texts(voters) }
    }

    fn set_texts(&self, voters: &NodeSet) -> Vec<String> {
        vec![self.names(voters), self.numbered("count", voters.len() as u64), voters.len().to_string()]
    }

    fn names(&self, servers: &NodeSet) -> String {
        render::nodes(self.lang(), &Vec::from_iter(servers.iter()), self.input.names.nodes)
    }

    /// The sentence that says what the change waits for, or how it ended.
    fn status(&self, change: &ChangeRecord) -> String {
        let Some(last) = change.steps.last() else { return self.word("status.none") };
        let step = change.bridge().filter(|_| change.is_settled()).unwrap_or(last);
        let rules = self.world.deployment().config.rules;
        let [voters, outgoing] = rules.electorates(step.membership.voters(), step.membership.outgoing());
        let key = match change.is_settled() {
            _ if change.is_paused() => "status.paused",
            _ if change.old == change.new => "status.learners",
            _ if *last.membership.target() != change.new => "status.canceled",
            true if !outgoing.is_empty() => "status.joint",
            true if step.membership.is_joint() => "status.done-union",
            true => "status.done",
            false if !outgoing.is_empty() => "status.joint",
            false if (last.is_committed || voters == change.old) && !last.membership.joining().is_empty() => "status.copying",
            false => "status.entry",
        };
        let count = step.confirmed.intersection(&voters).len();
        let args: [(&str, &str); 7] = [
            ("n", &step.index.to_string()),
            ("needed", &self.share(rules.majority(voters.len()), voters.len())),
            ("count", &count.to_string()),
            ("old", &self.share(step.confirmed.intersection(&outgoing).len(), outgoing.len())),
            ("new", &self.share(count, voters.len())),
            ("voters", &self.names(&last.membership.all_voters())),
            ("joining", &self.names(&last.membership.joining())),
        ];
        self.say(key, &args)
    }
}
