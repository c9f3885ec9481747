//! What a reader can ask for, and its short form in words.

use crate::pointing::Pointer;
use crate::run::OpenRun;
use netsplit_base::NodeId;
use netsplit_scenario::compile;
use netsplit_scenario::lesson::node_named;
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::{Action, Cut, Operation};

/// What the reader asks for with one press. The lab finds the actions for it at the cursor.
#[derive(Clone, Debug, PartialEq)]
pub enum Intent {
    /// The button of a lesson's step, by index.
    Step(usize),
    /// One of the playground's buttons, by id.
    Button(String),
    /// Flips a node's switch on the board, by kind.
    Switch(String, NodeId),
    /// Crashes, restarts, pauses or resumes a node.
    Node(NodeVerb, NodeId),
    /// Parts these nodes from all others, in place of any earlier partition. Without nodes, the lab chooses a minority.
    Split(Vec<NodeId>),
    /// A partition of any shape, in place of any earlier one.
    Partition(Cut),
    /// Ends the partition or, if there is none, all other cuts.
    Heal,
    /// A request. Without a client, the clients take turns.
    Ask(Option<NodeId>, Operation),
    /// Actions that a control has chosen.
    Actions(Chosen),
    /// One of the playground's famous failures, by id, and whether with its remedy.
    FamousFailure(String, bool),
    /// The playground without the reader's actions or a famous failure's changes.
    StartOver,
    Undo,
    /// Takes back the actions that no step of the lesson asks for.
    UndoExperiment,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeVerb {
    Crash,
    Restart,
    Pause,
    Resume,
    CutOff,
    Reconnect,
}

/// Actions, and what to say if all of them succeed.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chosen {
    pub actions: Vec<Action>,
    /// Replaces the sentence of the last action. Without actions, it says why there are none.
    pub caption: String,
    /// Follows that sentence.
    pub note: String,
}

impl From<Vec<Action>> for Chosen {
    fn from(actions: Vec<Action>) -> Chosen {
        Chosen { actions, ..Chosen::default() }
    }
}

const NODE_VERBS: [(&str, NodeVerb); 7] = [
    ("crash", NodeVerb::Crash),
    ("restart", NodeVerb::Restart),
    ("pause", NodeVerb::Pause),
    ("resume", NodeVerb::Resume),
    ("cut off", NodeVerb::CutOff),
    ("isolate", NodeVerb::CutOff),
    ("reconnect", NodeVerb::Reconnect),
];

impl Intent {
    /// Reads an intent such as `crash leader`, `split S1, S2`, `put x 7` or `client 1: put x 7`. A role means the node that has
    /// it at the cursor.
    pub fn from_words(text: &str, open: &OpenRun) -> Result<Intent, Problem> {
        let text = Vec::from_iter(text.split_whitespace()).join(" ");
        for (verb, meaning) in NODE_VERBS {
            if let Some(name) = after(verb, &text) {
                return Ok(Intent::Node(meaning, named_node(name, open)?));
            }
        }
        if let Some(names) = after("split", &text) {
            let mut side = Vec::new();
            for name in names.split(',') {
                side.push(named_node(name, open)?);
            }
            return Ok(Intent::Split(side));
        }
        if let Some(number) = after("step", &text).and_then(|number| number.parse::<usize>().ok()?.checked_sub(1)) {
            return Ok(Intent::Step(number));
        }
        if let Some(id) = after("show", &text) {
            return Ok(Intent::FamousFailure(id.to_owned(), false));
        }
        if let Some(id) = after("remedy", &text) {
            return Ok(Intent::FamousFailure(id.to_owned(), true));
        }
        match text.to_ascii_lowercase().as_str() {
            "split" => Ok(Intent::Split(Vec::new())),
            "heal" => Ok(Intent::Heal),
            "undo" => Ok(Intent::Undo),
            "start over" => Ok(Intent::StartOver),
            button @ ("fault" | "request" | "demonstration" | "repair") => Ok(Intent::Button(button.to_owned())),
            _ => match text.split_once(": ") {
                Some((name, asked)) => {
                    let operation = request(asked, open)?;
                    Ok(Intent::Ask(Some(named_client(name, open)?), operation))
                }
                None => Ok(Intent::Ask(None, request(&text, open)?)),
            },
        }
    }
}

/// The rest of a text that begins with this verb, in any case.
fn after<'a>(verb: &str, text: &'a str) -> Option<&'a str> {
    let (start, rest) = text.split_at_checked(verb.len())?;
    if start.eq_ignore_ascii_case(verb) { rest.strip_prefix(' ') } else { None }
}

/// The node with this name, or the one that has this role at the cursor.
pub fn named_node(name: &str, open: &OpenRun) -> Result<NodeId, Problem> {
    let name = after("the", name.trim()).unwrap_or(name.trim());
    let run = open.session().run();
    if let Some(node) = node_named(name, run) {
        return Ok(node);
    }
    let roles = Vec::from_iter(run.info().roles.iter().map(|role| role.name()));
    if roles.iter().any(|role| role.eq_ignore_ascii_case(name)) {
        return Err(Problem { code: "cannot-now", ..Problem::new(open.lang(), "nobody-in-role", "intent", &[("name", name)]) });
    }
    Err(Problem::new(open.lang(), "no-such-name", "intent", &[("name", name), ("roles", &roles.join(", "))]))
}

/// Like [`named_node`], but a side of the partition means its first client.
fn named_client(name: &str, open: &OpenRun) -> Result<NodeId, Problem> {
    let cluster = open.session().run().cluster();
    if let Some(client) = Pointer::of(open).nodes(name).into_iter().find(|node| cluster.is_client(*node)) {
        return Ok(client);
    }
    let lower = name.to_ascii_lowercase();
    let bare = after("the", &lower).unwrap_or(&lower);
    if matches!(bare, "minority" | "majority") || bare.starts_with("side ") {
        let message = netsplit_words::word(open.lang(), "quick.request.none").to_owned();
        return Err(Problem { message, ..Problem::new(open.lang(), "cannot-now", "intent", &[]) });
    }
    named_node(name, open)
}

fn request(text: &str, open: &OpenRun) -> Result<Operation, Problem> {
    let info = open.session().run().info();
    let (verb, rest) = text.split_once(' ').unwrap_or((text, ""));
    let verb = verb.to_ascii_lowercase();
    if !info.verbs.contains(&verb.as_str()) {
        return Err(Problem::new(open.lang(), "no-such-intent", "intent", &[("verbs", &info.verbs.join(", "))]));
    }
    compile::operation(&format!("{verb} {}", rest.replace('=', " ")), None, info)
        .map_err(|wrong| Problem::of_text("bad-data", "intent", &wrong))
}
