//! What the frames of all views share. A frame is the run at the cursor, as one view reads it.

use super::actors::Actors;
use super::text::abridged;
use netsplit_base::NodeId;
use netsplit_words::{self as words, Lang};

/// A name with more characters than this is shortened in a picture.
pub const SHORT_NAME_MAX: usize = 24;

/// A view's words, in the viewer's language.
pub trait ViewFrame {
    /// The prefix of the view's keys, such as `paxos.ballots.`.
    const WORDS: &'static str;

    fn actors(&self) -> Actors<'_>;

    fn lang(&self) -> Lang {
        self.actors().options.lang
    }

    /// The whole key of one of the view's texts, or that of its replacement under a broken rule.
    fn catalog_key(&self, key: &str) -> String {
        let key = [Self::WORDS, key].concat();
        words::key_under_broken_rule(&key, &self.actors().names).unwrap_or(key)
    }

    fn say(&self, key: &str, args: &[(&str, &str)]) -> String {
        words::format(self.lang(), &self.catalog_key(key), args)
    }

    fn word(&self, key: &str) -> String {
        self.say(key, &[])
    }

    /// The short form of a word, whose key ends in `.short`. It is empty if the catalog has none.
    fn short_word(&self, key: &str) -> String {
        words::text(self.lang(), &self.catalog_key(&[key, ".short"].concat())).unwrap_or_default().to_owned()
    }

    fn numbered(&self, key: &str, n: u64) -> String {
        self.say(key, &[("n", &n.to_string())])
    }

    fn name(&self, node: NodeId) -> String {
        words::node_name(self.lang(), node, self.actors().names.nodes)
    }

    /// A node's name for a label. A long one drops the prefix that all long names share, such as `acme-prod-`, and then its middle.
    fn short_name(&self, node: NodeId) -> String {
        let (name, is_long) = (self.name(node), |name: &str| name.chars().count() > SHORT_NAME_MAX);
        if !is_long(&name) || self.actors().names.nodes.given(node) != Some(name.as_str()) {
            return name;
        }
        let names = self.actors().names.nodes;
        let given = (0..names.nodes() as u16).filter_map(|other| names.given(NodeId(other)));
        let others: Vec<&str> = given.filter(|other| is_long(other) && *other != name).collect();
        let is_shared = |end: &usize| !others.is_empty() && others.iter().all(|other| other.starts_with(&name[..=*end]));
        let end = name.rmatch_indices(['-', '_']).map(|(end, _)| end).find(is_shared);
        let rest = &name[end.map_or(0, |end| end + 1)..];
        if is_long(rest) { abridged(rest, SHORT_NAME_MAX) } else { format!("…{rest}") }
    }

    fn time(&self, at_us: u64) -> String {
        words::time(self.lang(), at_us)
    }

    fn duration(&self, us: u64) -> String {
        words::duration(self.lang(), us)
    }
}
