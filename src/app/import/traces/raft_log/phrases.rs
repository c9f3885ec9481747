//! Extracts facts from the free text of a line. An ambiguous phrase yields no fact, because verdicts rest on these facts.

use super::messages::{End, Rpc};
use super::prefix::{Line, is_topic};
use super::tokens::Token::{self, Break, Number, Peer, Word};
use super::tokens::{ROLES, in_english, tokens};
use super::unclear;

/// The maximum number of bytes of a line that are interpreted. Longer lines are usually dumps of whole logs.
const READ_MAX: usize = 400;
/// Words that deny a whole line: it may describe something that did not happen, or that happened in another Raft group.
pub(super) const REFUSAL: &str = "cannot cant couldn wont unable fail fails failed false ignore ignores ignored ignoring reject \
    rejects rejected rejecting deny denies denied denying refuse refuses refused refusing already stale outdated skip skipping \
    pre prevote prevotes decline declines declined discard discards discarded unsuccessful g gid group";
/// Words that deny their clause, and cast doubt on the rest of the line.
pub(super) const NEGATION: &str = "not no never didn doesn don isn can if whether but ?";
/// Words about the future. They cast no doubt on an earlier clause, as in "became leader, will send heartbeats".
pub(super) const INTENT: &str = "would should will may might try tries trying want wants wait waiting need needs before until";
pub(super) const BECOME: &str = "become becomes became becoming convert converts converted converting turn turns turned turning \
    change changes changed changing switch switches switched switching transition transitions transitioned transitioning elected \
    be come comes came promote promotes promoted promoting upgrade upgrades upgraded transform transforms transformed transit \
    transits enter enters entered entering";
/// Words that may precede a verb whose subject is the logging server.
const OWN: &str = "i and so then now has have is was am are been state role status candidate follower leader timeout majority \
    successfully finally just we change changed changes transition server node peer set";
/// Words that may follow a role that the server takes. Any other word may change the meaning, as in "turn to leader election".
const AFTER_ROLE: &str = "in at for of on with now and because after state by since votes got log lli lastlogindex commitindex \
    again success successfully time nextindex";
const WIN: &str = "win wins won";
pub(super) const RECEIVE: &str = "<- got get gets receive receives received receiving recv handle handles handling";
pub(super) const SEND: &str = "-> send sends sending sent broadcast broadcasts broadcasting ask asks asking requesting requests";
pub(super) const GRANT: &str = "grant grants granted granting";
/// Verbs that grant a vote if their object is a vote or its request.
pub(super) const AGREE: &str = "agree agrees agreed accept accepts accepted accepting approve approves approved approving";
/// Words that may follow the candidate in a granted vote. Any other word may negate it, as in "vote for S2 withheld".
const AFTER_VOTE: &str = "in at for on of with during and as because since due whose who my its own i new cur current args rf \
    granted votegranted true yes ok success successfully candidate follower state role log last lli llt lastlogindex lastlogterm \
    votedfor reset resets resetting now again too also after";
/// Words that may stand before the number of a candidate.
const CANDIDATE: &str = "candidate candidateid candi cand c n id you";
/// Words with which a candidate reports how its request went.
const OUTCOME: &str = "granted votegranted true ok success reply response result returned done sent timeout election";
pub(super) const ASK: &str = "request requests requested requesting requestvote requestvotes rv ask asks asked asking solicit \
    solicits soliciting seek seeks seeking collect collects collecting call calls calling start starts starting begin begins";
const COMMAND: &str = "cmd command";
pub(super) const TERM: &str = "t term currentterm curterm currterm newterm";
/// Names of the server's own term, which count if the line has no other term. Next to a request's term, it may be the old one.
const OWN_TERM: &str = "myterm myt cterm";

#[derive(Default)]
pub(super) struct Facts {
    /// Names and values of the event's fields.
    pub(super) fields: Vec<(&'static str, String)>,
    pub(super) received: Option<End>,
    pub(super) sent: Option<End>,
}

impl Facts {
    pub(super) fn read(line: &Line<'_>) -> Facts {
        Facts::of(line.host.1, line.topic, line.term, line.text)
    }

    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.fields.iter().find(|(field, _)| *field == name).map(|(_, value)| value.as_str())
    }

    /// The facts in a server's text. The topic and the term are those of the line's prefix.
    pub(super) fn of(server: u64, topic: &str, prefix_term: Option<u64>, text: &str) -> Facts {
        let lower = lower_start(text);
        // A printed ApplyMsg ends with its unused snapshot fields.
        let english = in_english(lower.split("snapshotvalid:false").next().unwrap_or_default());
        let mut phrase = Phrase(tokens(&english));
        let first = text.split_inclusive(if text.starts_with('[') { ']' } else { ' ' }).next().unwrap_or_default().trim_end();
        let tag = first.trim_matches(['[', ']', ':']);
        let function = first.starts_with('[')
            && first.contains(']')
            && tag.chars().all(|letter| letter.is_alphabetic() || letter == ' ')
            && !["send", "ask"].iter().any(|verb| tag.to_ascii_lowercase().contains(verb));
        if ((topic.is_empty() && is_topic(tag)) || function) && !matches!(phrase.0[..], [Word("term" | "t"), Number(_), ..]) {
            phrase.0.insert(phrase.0.len().min(tag.split(' ').count()), Break);
        }
        phrase.0.extend(prefix_term.into_iter().flat_map(|term| [Break, Word("term"), Number(term)]));
        let term = phrase.number(TERM).or_else(|| phrase.number(OWN_TERM).filter(|_| !phrase.has(TERM)));
        let sure = || !phrase.doubts();
        // Most lines are about the log. A search of their text is much faster than the rules.
        let mentions = |parts: &[&str]| parts.iter().any(|part| english.contains(part));
        let of_roles = mentions(&["lead", "follow", "cand", "elect", "win", "won", "start", "step", "higher"]);
        let role = of_roles.then(|| phrase.role(server)).flatten().filter(|role| *role != "leader" || sure());
        let denied = mentions(&["granted"]) && phrase.number("granted votegranted") == Some(0);
        // In "reply from S2, voted for S0", the voter may be S2.
        let vote = mentions(&["vot", "grant"]).then(|| phrase.vote(server)).flatten();
        let vote = vote.filter(|vote| sure() && !denied && phrase.senders().all(|sender| sender == *vote));
        let (received, sent) = phrase.ends(server, term, vote, role);
        let mut fields = Vec::from_iter(role.map(|role| (super::ROLE, role.to_owned())));
        fields.extend(vote.map(|peer| (super::VOTE, format!("S{peer}"))));
        if role.is_none() && mentions(&unclear::OF_LEADERS) {
            fields.extend(unclear::leader(&phrase, server).filter(|_| vote.is_none()).map(|name| (super::MAYBE_LEADER, name)));
        }
        if vote.is_none() && !denied && role.is_none_or(|role| role == "follower") {
            fields.extend(unclear::vote(&phrase, server, topic).map(|name| (super::MAYBE_VOTE, name)));
        }
        let mut numbers = vec![(super::TERM, term)];
        if role == Some("leader") {
            numbers.push((super::LAST_INDEX, phrase.number("lli lastlogindex lastindex")));
        }
        let of_log = sent.is_none() && received.is_none() && mentions(&["app", "commit", "cmt", "ci"]);
        if of_log && sure() && !phrase.has("snapshot") && !phrase.has(INTENT) {
            let applies = phrase.has_verb("apply applies applied applying");
            // A key-value store has a command called Append.
            let own_words = phrase.positions(COMMAND).next().filter(|_| applies).unwrap_or(usize::MAX);
            let appends = phrase.positions("append appends appended appending").any(|at| at < own_words);
            let index = phrase.index(if applies || appends { "commit" } else { "" });
            let commits = phrase.has_verb("committed commits")
                || (topic.eq_ignore_ascii_case("cmit") && phrase.has("commit commits committing"));
            let commit = phrase.number("commitindex commitidx cmtidx ci commit committed");
            numbers.push((super::COMMIT, commit.or(index.filter(|_| commits))));
            let applies = applies || commits;
            if index.is_some() && applies != appends {
                numbers.push((if applies { super::APPLIED } else { super::APPENDED }, index));
                let range = phrase.0.windows(3).any(|three| matches!(three, [Number(_), Word("->" | "to"), Number(_)]));
                fields.extend(command(text, &lower).filter(|_| !range).map(|command| (super::COMMAND, command.to_owned())));
            }
        }
        fields.extend(numbers.into_iter().filter_map(|(name, number)| Some((name, number?.to_string()))));
        Facts { fields, received, sent }
    }
}

/// The part of a text that is interpreted, in lower case.
pub(super) fn lower_start(text: &str) -> String {
    let end = (0..=text.len().min(READ_MAX)).rfind(|at| *at == text.len() || text.as_bytes()[*at] == b' ');
    text[..end.unwrap_or(0)].to_ascii_lowercase()
}

/// The value after `cmd` or `command`: one word, or a group in quotes or brackets. A word abbreviated with dots is ignored.
/// `None` if the line has several different values.
fn command<'a>(text: &'a str, lower: &str) -> Option<&'a str> {
    let keys = COMMAND.split(' ').flat_map(|key| lower.match_indices(key));
    only(keys.filter_map(|(at, key)| {
        let after = &text[at + key.len()..];
        if after.starts_with(char::is_alphabetic) || lower[..at].ends_with(char::is_alphabetic) {
            return None;
        }
        let value = after.strip_prefix('-').unwrap_or(after).trim_start_matches([' ', ':', '=']);
        let value = match value.chars().next()? {
            quote @ ('"' | '\'') => value[1..].split_once(quote)?.0,
            '{' => &value[..=value.find('}')?],
            '[' | '(' => value[1..].split_once([']', ')'])?.0,
            _ => value
                .split([' ', '\t', ',', ';', ')', ']', '}'])
                .next()
                .filter(|word| !word.ends_with(".."))?
                .trim_end_matches(['.', '!']),
        };
        if lower[..at].ends_with("next ") {
            return None;
        }
        let word = value.len() > 1 && value.chars().all(char::is_alphabetic);
        let prose = word && !after.starts_with([':', '=']) && !after.contains(['"', '\'']);
        let other_key = ["ind", "idx", "term", "_"].iter().any(|key| value.to_ascii_lowercase().starts_with(key));
        // Addresses differ between servers even if the commands are equal.
        (!prose && !other_key && !value.is_empty() && !value.contains("0x")).then_some(value)
    }))
}

/// The common value of all items; `None` if there are no items or they differ.
pub(super) fn only<T: PartialEq>(mut values: impl Iterator<Item = T>) -> Option<T> {
    values.next().filter(|first| values.all(|value| value == *first))
}

pub(super) struct Phrase<'a>(pub(super) Vec<Token<'a>>);

impl Phrase<'_> {
    pub(super) fn has(&self, words: &str) -> bool {
        self.0.iter().any(|token| token.is(words))
    }

    /// Whether the line may describe something that did not happen.
    fn doubts(&self) -> bool {
        let ends_claim = |at: usize| self.0[at] == Break && !self.0[at..].iter().any(|token| token.is("leader vote votes"));
        let claimed = |intent: usize| {
            self.positions("leader elected election vote votes voted").next().is_some_and(|first| (first..intent).any(ends_claim))
        };
        self.has(REFUSAL) || self.has(NEGATION) || self.positions(INTENT).next().is_some_and(|intent| !claimed(intent))
    }

    /// The servers that the line names, other than the logging one.
    pub(super) fn peers(&self, server: u64) -> impl Iterator<Item = u64> {
        self.0.iter().filter_map(move |token| if let Peer(peer) = *token { (peer != server).then_some(peer) } else { None })
    }

    /// Whether the token at this position belongs to a term, such as `term 3`.
    pub(super) fn in_term(&self, at: usize) -> bool {
        matches!(self.0[at..], [key, Number(_), ..] if key.is(TERM))
            || matches!(self.0[..=at], [.., key, Number(_)] if key.is(TERM))
    }

    /// Whether one of the words occurs as a verb, unlike in `applied=3`, `last applied` and `to be applied`.
    fn has_verb(&self, words: &str) -> bool {
        self.positions(words).any(|at| {
            let counter = matches!(self.0[at..], [Word("applied" | "committed"), Number(_), ..]);
            !counter && !matches!(self.0[..at], [.., Word("last" | "be")])
        })
    }

    /// The servers named after `from` or `<-`.
    fn senders(&self) -> impl Iterator<Item = u64> {
        self.positions("from <-").filter_map(|at| match self.0[at + 1..] {
            [Number(_), Word("to" | "->"), ..] => None,
            [Peer(peer) | Number(peer), ..] => Some(peer),
            _ => None,
        })
    }

    fn positions(&self, words: &str) -> impl Iterator<Item = usize> {
        (0..self.0.len()).filter(move |at| self.0[*at].is(words))
    }

    /// The number after one of the keys. For `1 -> 2` and `from 1 to 2`, this is the new value, 2.
    fn number(&self, keys: &str) -> Option<u64> {
        let others = if keys == TERM { "last prev previous old log conflict" } else { "last prev previous old next match" };
        self.number_unless(keys, |before| before.last().is_some_and(|word| word.is(others)))
    }

    /// The log index that the line is about. Ignores `last log index 4`, `after index 4` and an index after a word in `other`.
    fn index(&self, other: &str) -> Option<u64> {
        self.number_unless("index idx commandindex cmdindex cmdidx cmdind entry log", |before| {
            let word = before.iter().rfind(|word| !word.is("log applied included"));
            word.is_some_and(|word| word.is("last prev previous old next match after") || word.is(other))
        })
    }

    /// The number after one of the keys. A key is ignored if `other` accepts the tokens before it.
    fn number_unless(&self, keys: &str, other: impl Fn(&[Token<'_>]) -> bool) -> Option<u64> {
        let own = self.positions(keys).filter(|at| !other(&self.0[..*at]));
        only(own.filter_map(|at| {
            let fillers =
                self.0[at + 1..].iter().take_while(|token| token.is("is from up to -> entries advanced updated set")).count();
            match self.0[at + 1 + fillers..] {
                [Number(_), Word("-"), ..] => None,
                [Number(_), Word("->" | "to"), key, Number(n), ..] if key.is(keys) => Some(n),
                [Number(_), Word("->" | "to"), Number(n), ..] | [Number(n), ..] => Some(n),
                _ => None,
            }
        }))
    }

    /// Whether the logging server is the subject of the verb at this position.
    fn is_own(&self, server: u64, verb: usize) -> bool {
        let other = |at: usize| matches!(self.0[at], Peer(peer) if peer != server) && (at == 0 || !self.0[at - 1].is("from <-"));
        let fillers = self.0[..verb].iter().rev().take_while(|token| token.is(OWN)).count();
        let (before, fillers) = self.0[..verb].split_at(verb - fillers);
        let begins = match before {
            [] | [.., Break] => true,
            [.., key, Number(_)] if key.is(TERM) || key.is("votes") => true,
            [.., key, Word("is"), Number(_)] if key.is(TERM) => true,
            [.., Word("votes" | "requestvote")] => true,
            [.., Peer(peer)] if *peer == server => true,
            _ => fillers.iter().any(|token| token.is("and so then timeout majority")),
        };
        begins && !(0..verb).any(other)
    }

    /// The role that the logging server takes in this line.
    pub(super) fn role(&self, server: u64) -> Option<&'static str> {
        let does = |verbs: &str, object: &str| {
            let acts =
                |at: usize| self.0[at + 1..].iter().find(|token| !token.is("a an the new")).is_some_and(|next| next.is(object));
            self.positions(verbs).any(|at| acts(at) && self.is_own(server, at))
        };
        let named = ROLES.into_iter().find(|role| self.positions(role).any(|at| self.takes(server, at)));
        let catches_up = self.has("term") && self.has("higher") && self.has("updating") && !self.doubts();
        let wins =
            || does(WIN, "election") || does("assume assumes assumed gain gains gained", "leadership") || self.wins(server);
        named
            .or_else(|| self.announces_leader(server).then_some("leader"))
            .or(catches_up.then_some("follower"))
            .or_else(|| wins().then_some("leader"))
            .or_else(|| (does("start starts started starting begins", "election") && !self.has("timer")).then_some("candidate"))
            .or_else(|| (does("step steps stepped stepping", "down") || does("started restarted", "at")).then_some("follower"))
    }

    /// Whether the logging server takes the role at this position.
    fn takes(&self, server: u64, at: usize) -> bool {
        let fillers = "a the new to as into now from state role status back candidate follower leader";
        let filler = |at: usize| self.0[at].is(fillers) || self.in_term(at) || self.0[..=at].ends_with(&[Word("to"), Word("be")]);
        let Some(verb) = (0..at).rfind(|at| !filler(*at)) else { return false };
        let next = self.0.get(at + 1).copied().unwrap_or(Break);
        let ends = next == Break || next == Peer(server) || next.is(TERM) || next.is(AFTER_ROLE);
        let (leader, names_peer) = (self.0[at] == Word("leader"), self.peers(server).next().is_some());
        // "Switches to the new leader" and "is leader" may speak of the peer.
        let of_peer = names_peer && leader && !self.has("vote votes majority") && !self.0[verb].is("become becomes became");
        // In "is leader, sees term 3", the term is another server's.
        let hears = || {
            self.has("higher larger newer greater bigger down see sees saw find finds found request requestvote args")
                || (self.has(RECEIVE) && !self.has("votes majority"))
        };
        let weak =
            self.0[verb].is("-> is am are") && !(names_peer || self.has("reply send sending heartbeat") || (leader && hears()));
        // A follower also "changes leader" and "switches to the new leader".
        let between = |words| self.0[verb..at].iter().any(|token| token.is(words));
        let replaces = self.0[verb].is("change changes changed changing switch switches switched switching");
        let strong = self.0[verb].is(BECOME) && (!replaces || (between("to into role state status") && !between("new")));
        ends && !of_peer && !self.0[..at].ends_with(&[Word("from")]) && (strong || weak) && self.is_own(server, verb)
    }

    /// Whether the line is a bare announcement, such as `state=Leader`, `leader for term 3` or `new leader: S1` on S1.
    fn announces_leader(&self, server: u64) -> bool {
        let filler = |at: usize| self.in_term(at) || self.0[at] == Break || self.0[at].is("in at for of on my rf set now the is");
        let mut words = (0..self.0.len()).filter(|at| !filler(*at)).map(|at| self.0[at]);
        match [(); 5].map(|()| words.next()) {
            [
                Some(Word("state" | "role" | "status" | "raftstate" | "currentstate" | "newstate" | "to")),
                Some(Word("leader")),
                None,
                ..,
            ]
            | [Some(Word("state" | "role" | "status" | "candidate")), Some(Word("to")), Some(Word("leader")), None, _]
            | [Some(Word("from" | "state" | "role")), Some(Word("candidate")), Some(Word("to")), Some(Word("leader")), None] => {
                true
            }
            [Some(Word("new")), Some(Word("leader")), Some(Peer(peer)), None, _] => peer == server,
            _ => matches!(self.0[..], [Word("leader"), Word("for" | "of"), key, Number(_)] if key.is(TERM)),
        }
    }

    /// Whether the logging server wins without the words "becomes leader", as in "is elected for term 3" and "wins term 3".
    fn wins(&self, server: u64) -> bool {
        let complete = |at: usize| {
            let fillers = self.0[at + 1..].iter().take_while(|token| token.is("for in on at as the a")).count();
            match self.0[at + 1 + fillers..] {
                [] | [Break, ..] | [Word("leadership"), ..] | [Word("with"), ..] => true,
                [Word("leader"), ref rest @ ..] => rest.first().is_none_or(|next| !matches!(next, Number(_))),
                [key, ..] => key.is(TERM),
            }
        };
        // A follower may also log "leader elected".
        let own = |at: usize| !self.0[..at].contains(&Word("leader")) && self.is_own(server, at);
        self.positions(WIN).chain(self.positions("elected")).any(|at| complete(at) && own(at))
            && self.peers(server).next().is_none()
    }

    /// The server that the logging server votes for in this line.
    fn vote(&self, server: u64) -> Option<u64> {
        if let [Word("->"), Peer(peer), verb, Word("vote"), ..] = self.0[..]
            && verb.is(GRANT)
        {
            return Some(peer);
        }
        let gives = self.positions("give gives gave giving cast casts casting").chain(self.positions(AGREE));
        let gives = gives.filter(|_| self.has("vote votes requestvote"));
        let verbs = self.positions(GRANT).chain(self.positions("vote votes voted voting")).chain(gives);
        let stated = only(verbs.filter(|at| self.is_own(server, *at)).filter_map(|at| self.candidate_after(server, at)));
        stated.or_else(|| self.assigned_vote())
    }

    /// The candidate in a bare `votedFor=2` or `votedFor -1 -> 2`. Among other variables it is part of a dump, whose term may be a newer one.
    fn assigned_vote(&self) -> Option<u64> {
        let key = self.positions("votedfor votefor").next()?;
        let old = |at: usize| matches!(self.0[at..], [Number(_) | Peer(_) | Word("-"), Word("->" | "to"), ..]);
        let filler =
            |at: usize| self.in_term(at) || old(at) || self.0[at] == Break || self.0[at].is("in at for rf set sets from to ->");
        let mut words = (0..self.0.len()).filter(|at| !filler(*at));
        let (first, value, rest) = (words.next()?, words.next()?, words.next());
        match self.0[value] {
            Peer(peer) | Number(peer) if first == key && rest.is_none() => Some(peer),
            _ => None,
        }
    }

    /// The candidate that gets the vote from the verb at this position.
    fn candidate_after(&self, server: u64, at: usize) -> Option<u64> {
        let verb = self.0[at];
        let answers = verb.is(GRANT) || verb.is(AGREE);
        let filler =
            |token: &&Token<'_>| token.is("a the its my vote granted") || (answers && token.is("request requestvote rv votes"));
        let (fillers, object) = self.0[at + 1..].split_at(self.0[at + 1..].iter().take_while(filler).count());
        // "Vote to S1, granted" is the result of a request.
        let grants = verb != Word("vote") || self.0[..=at + fillers.len()].iter().any(|word| word.is(GRANT));
        let (peer, rest) = match *object {
            [Word("to"), ..] if !grants && (self.has(OUTCOME) || self.has(ASK) || self.has(SEND)) => return None,
            [Word("for" | "to"), Peer(peer) | Number(peer), ref rest @ ..] => (peer, rest),
            [Word("for" | "to"), name, Peer(peer) | Number(peer), ref rest @ ..] if name.is(CANDIDATE) => (peer, rest),
            [Word("from" | "of"), Peer(peer) | Number(peer), ref rest @ ..]
                if fillers.iter().any(|word| word.is("request requestvote")) =>
            {
                (peer, rest)
            }
            [Peer(peer), Word("a" | "its" | "my"), Word("vote"), ref rest @ ..] => (peer, rest),
            // In "S2 voted" and "got vote, voted S2" the peer is the voter.
            [Peer(peer), ref rest @ ..] if verb == Word("voted") && fillers.is_empty() && !self.has(RECEIVE) => (peer, rest),
            [Word("for"), Word("self" | "itself" | "myself"), ref rest @ ..] => (server, rest),
            _ => return None,
        };
        // "Vote for S2" may be a noun, but "votes for S2" is complete.
        let ends = match *rest {
            [] | [Break, ..] | [Word("is"), Word("granted" | "true"), ..] => true,
            [Word("to" | "->" | "of"), Peer(_) | Number(_), ..] => false,
            [next, ..] => grants || next.is(TERM) || next.is(AFTER_VOTE),
        };
        ends.then_some(peer)
    }

    /// The message that the line reports as received, and the one that it reports as sent.
    fn ends(&self, server: u64, term: Option<u64>, vote: Option<u64>, role: Option<&str>) -> (Option<End>, Option<End>) {
        let peers = (0..self.0.len()).filter_map(|at| match self.0[..=at] {
            [.., Peer(peer)] | [.., Word(_), Word("to" | "from"), Number(peer)] | [Word("->" | "<-"), Number(peer)] => Some(peer),
            _ => None,
        });
        let peer = only(peers.filter(|peer| *peer != server));
        let names = [
            (Rpc::Vote, "vote votes requestvote requestvotes requestvotereply rv"),
            (Rpc::Snapshot, "snapshot installsnapshot"),
            (Rpc::Append, "append appendentries appendentry appendentriesreply appent ae heartbeat heartbeats hb entries pli"),
        ];
        let rpc = names.into_iter().find(|(_, words)| self.has(words)).map(|(rpc, _)| rpc);
        // In "S2 asks for a vote", the peer is the sender. Candidates are also written as C2.
        if let [Peer(from), verb, ..] | [Word("c"), Number(from), verb, ..] = self.0[..]
            && from != server
            && verb.is(SEND)
            && vote.is_none()
        {
            return (Some(End { peer: Some(from), rpc, reply: self.has("reply"), term }), None);
        }
        let receives = self.has(RECEIVE);
        let refuses = self.has("reject rejects rejected rejecting deny denies denied denying refuse refuses refused");
        let answers = self.has("reply replies replying response ack ok success requestvotereply appendentriesreply");
        let asks = self.has("request requests requesting requestvote requestvotes rv ask asks asking");
        let reply = answers || refuses || (rpc == Some(Rpc::Vote) && !asks);
        let end = End { peer, rpc, reply, term };
        let ballot = |peer, reply| Some(End { peer, rpc: Some(Rpc::Vote), reply, term });
        match vote
            .filter(|vote| *vote != server)
            .or(peer.filter(|_| refuses && rpc == Some(Rpc::Vote) && !receives && !self.has("by")))
        {
            Some(peer) => (ballot(Some(peer), false), ballot(Some(peer), true)),
            None if role == Some("candidate") => (None, ballot(None, false)),
            None if self.has("no not didn without lost dropped") || (peer.is_none() && rpc.is_none()) => (None, None),
            None if receives => (Some(end), None),
            None if rpc.is_none() && !self.0.iter().any(|token| matches!(token, Peer(_))) => (None, None),
            None if self.has(SEND) || ((asks || answers) && !self.has("from")) => (None, Some(end)),
            None => ((rpc.is_some() && self.has("from")).then_some(end), None),
        }
    }
}
