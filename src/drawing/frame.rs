//! What the frames of all views share. A frame is the run at the cursor, as one view reads it.

use super::actors::Actors;
use crate::base::NodeId;
use crate::words::{self, Lang};

/// A view's words, in the viewer's language.
pub(crate) trait ViewFrame {
    /// The prefix of the view's keys, such as `paxos.ballots.`.
    const WORDS: &'static str;

    fn actors(&self) -> Actors<'_>;

    fn lang(&self) -> Lang {
        self.actors().options.lang
    }

    fn say(&self, key: &str, args: &[(&str, &str)]) -> String {
        words::format(self.lang(), &[Self::WORDS, key].concat(), args)
    }

    fn word(&self, key: &str) -> String {
        self.say(key, &[])
    }

    fn numbered(&self, key: &str, n: u64) -> String {
        self.say(key, &[("n", &n.to_string())])
    }

    fn name(&self, node: NodeId) -> String {
        words::node_name(self.lang(), node, self.actors().names.nodes)
    }

    fn time(&self, at_us: u64) -> String {
        words::time(self.lang(), at_us)
    }

    fn duration(&self, us: u64) -> String {
        words::duration(self.lang(), us)
    }
}
