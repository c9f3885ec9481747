//! The illustration on a scenario's card, which shows its situation and never its result.

use netsplit_base::linked;
use netsplit_drawing::illustration::{entry, shapes};
use netsplit_drawing::scene::Scene;
use netsplit_scenario::library;
use netsplit_scenario::schema::Scenario;
use netsplit_toolkit::registry::Cards;

/// The symbols for the catalog's kinds of faults. Its "pause" includes a slow node.
const SIGNS: [(&str, &str); 6] =
    [("crash", "crash"), ("pause", "wait"), ("clock", "skew"), ("cut", "cut"), ("messages", "mail"), ("disk", "disk")];

/// A built-in scenario's illustration, `size` logical pixels large. `None` if its entry is malformed.
pub(super) fn illustration(id: &str, label: String, (width, height): (f64, f64)) -> Option<Scene> {
    let items = items_of(id).or_else(|| library::find(id).map(fallback))?;
    Some(Scene { shapes: shapes(&items, width, height)?, ..Scene::new(width, height, label) })
}

fn items_of(name: &str) -> Option<String> {
    linked::all::<Cards>().find_map(|cards| entry(cards.0, name))
}

/// The system's emblem, beside signs for the scenario's faults and its broken rule.
fn fallback(scenario: &Scenario) -> String {
    let emblem = items_of(&scenario.system).unwrap_or_else(|| "service 52 50 @30".to_owned());
    let faults = library::faults(scenario);
    let signs = SIGNS.iter().filter(|(fault, _)| faults.contains(fault)).map(|(_, sign)| *sign);
    let mut signs = signs.chain((!scenario.plan.mutants.is_empty()).then_some("bug"));
    match (signs.next(), signs.next().unwrap_or("ask")) {
        (Some(upper), lower) => format!("{emblem}; {upper} 130 28 @17 ink; {lower} 130 72 @15 ink"),
        (None, _) => format!("{emblem}; ask 130 50 @18"),
    }
}
