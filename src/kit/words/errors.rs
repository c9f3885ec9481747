//! The message and the hint of an error or a refused action.

use super::render::{self, Arg, capital, fill};
use super::{Lang, Names, text, word};
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, NodeId};
use netsplit_contract::keys;
use netsplit_sim::plan::Refusal;

/// The message and the hint for a refused action.
pub fn refusal(lang: Lang, refusal: &Refusal, names: &Names) -> (String, String) {
    let (code, args): (&str, Vec<(&str, Arg)>) = match refusal {
        Refusal::NoSuchNode(node) => {
            let last = names.cluster.nodes().saturating_sub(1) as u16;
            let args = vec![
                ("n", Arg::Number(node.0 as u64)),
                ("first", render::node(lang, names.nodes, NodeId(0)).into()),
                ("last", render::node(lang, names.nodes, NodeId(last)).into()),
            ];
            ("no-such-node", args)
        }
        Refusal::NoSuchMessage(id) => ("no-such-message", vec![("item", item(lang, *id, names).into())]),
        Refusal::NotEnabled(id) => ("not-enabled", vec![("item", item(lang, *id, names).into())]),
        Refusal::NothingToDo(why) => {
            let key = format!("error.nothing-to-do.{why}");
            let specific = text(lang, &key).map(|message| (fill(message, &[]), word_or(lang, &format!("{key}.hint"))));
            if let Some(both) = specific {
                return both;
            }
            ("nothing-to-do", vec![("why", why.replace('-', " ").into())])
        }
        Refusal::BadValue(field, range) => ("bad-value", vec![("field", (*field).into()), ("range", (*range).into())]),
        Refusal::BadOperation(why) if why.ends_with(keys::NAME_RULE) => ("bad-key", Vec::new()),
        Refusal::BadOperation(why) => ("bad-operation", vec![("why", why.as_str().into())]),
    };
    both(lang, &format!("error.{code}"), &args)
}

/// The message and the hint for an error code. Their key is `error.<code>`, or else the code itself.
pub fn error(lang: Lang, code: &str, args: &[(&str, &str)]) -> (String, String) {
    let args: Vec<(&str, Arg)> = args.iter().map(|&(name, value)| (name, Arg::from(value))).collect();
    let key = format!("error.{code}");
    both(lang, if text(lang, &key).is_some() { &key } else { code }, &args)
}

fn both(lang: Lang, key: &str, args: &[(&str, Arg)]) -> (String, String) {
    let hint = text(lang, &format!("{key}.hint")).map_or(String::new(), |hint| fill(hint, args));
    (capital(fill(word(lang, key), args)), hint)
}

fn word_or(lang: Lang, key: &str) -> String {
    text(lang, key).unwrap_or_default().to_owned()
}

/// The name of a pending message, timer or write.
fn item(lang: Lang, id: EventId, names: &Names) -> String {
    if id == EventId::NONE {
        return word(lang, "list.none").to_owned();
    }
    let place = id.place();
    let ends = [("from", render::node(lang, names.nodes, place.node())), ("to", render::node(lang, names.nodes, place.to()))];
    match place.kind() {
        PlaceKind::Link | PlaceKind::Copy | PlaceKind::HandCopy | PlaceKind::Loss => {
            fill(word(lang, "item.message"), &ends.map(|(end, name)| (end, Arg::from(name))))
        }
        _ => fill(word(lang, "item.other"), &[("n", Arg::Number(id.n() as u64))]),
    }
}
