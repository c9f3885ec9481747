//! Names the links of a fault. The page can show them on the stage, but a finding is also read on its own.

use netsplit_base::NodeId;
use netsplit_sim::plan::{Action, Cut};
use netsplit_words::{self as words, Lang, Names, render};

/// Maximum number of links that are listed one by one.
const LISTED_MAX: usize = 4;

/// An action's sentence, with the names of its links in place of their number if they are few or regular.
pub(super) fn with_named_links(lang: Lang, sentence: String, action: &Action, names: &Names) -> String {
    let (Action::Cut(Cut::Links(links))
    | Action::Heal(links)
    | Action::Hold(links)
    | Action::Release(links)
    | Action::Clog { links, .. }) = action
    else {
        return sentence;
    };
    let Some(named) = named(lang, links, names) else { return sentence };
    sentence.replace(&words::format(lang, "links.many", &[("n", &links.len().to_string())]), &named)
}

/// `S1 to S2 and S3`, `S1 versus S2 and S3` for both directions, or `S1 to S2 and S3 to S4`.
fn named(lang: Lang, links: &[(NodeId, NodeId)], names: &Names) -> Option<String> {
    let group = |nodes: &[NodeId]| render::nodes(lang, nodes, names.nodes);
    let way = |from: &[NodeId], to: &[NodeId]| words::format(lang, "links.one", &[("from", &group(from)), ("to", &group(to))]);
    let (sender, receiver) = *links.first()?;
    let from: Vec<NodeId> = links.iter().filter(|link| link.1 == receiver).map(|link| link.0).collect();
    let to: Vec<NodeId> = links.iter().filter(|link| link.0 == sender).map(|link| link.1).collect();
    let (pairs, joins) = (from.len() * to.len(), |a, b| from.contains(a) && to.contains(b));
    if links.len() == pairs && links.iter().all(|(a, b)| joins(a, b)) {
        return Some(way(&from, &to));
    }
    if links.len() == 2 * pairs && links.iter().all(|(a, b)| joins(a, b) || joins(b, a)) {
        return Some([group(&from), group(&to)].join(words::word(lang, "list.versus")));
    }
    let each = || links.iter().map(|(from, to)| way(&[*from], &[*to])).collect::<Vec<_>>();
    (links.len() <= LISTED_MAX).then(|| render::listed(lang, &each()))
}
