//! Extracts facts from the free text of a line. An ambiguous phrase yields no fact, because verdicts rest on these facts.

use super::messages::{End, Rpc};
use super::prefix::{Line, SERVER, is_topic};
use Token::{Break, Number, Peer, Word};

/// The maximum number of bytes of a line that are interpreted. Longer lines are usually dumps of whole logs.
const READ_MAX: usize = 400;
/// Words that cast doubt on a line: it may describe something that did not happen, or that happened in another Raft group.
const DOUBT: &str = "not no never cannot can cant couldn didn doesn don isn wont unable fail fails failed false if whether \
    would should will may might try tries trying want wants wait waiting ignore ignores ignored ignoring reject rejects rejected \
    rejecting deny denies denied denying refuse refuses refused refusing already stale outdated skip skipping but pre prevote \
    prevotes decline declines declined discard discards discarded unsuccessful need needs before until ? g gid group";
const BECOME: &str = "become becomes became becoming convert converts converted converting turn turns turned turning change \
    changes changed changing switch switches switched switching transition transitions transitioned transitioning elected";
/// Words that may precede a verb whose subject is the logging server.
const OWN: &str = "i and so then now has have is was am been state role candidate follower leader timeout majority successfully \
    finally just we change changed changes transition";
const RECEIVE: &str = "<- got get gets receive receives received receiving recv handle handles handling";
const SEND: &str = "-> send sends sending sent broadcast broadcasts broadcasting ask asks asking requesting requests";
const ROLES: [&str; 3] = ["follower", "candidate", "leader"];
const GRANT: &str = "grant grants granted granting";
/// Words that may follow the candidate in a granted vote. Any other word may negate it, as in "vote for S2 withheld".
const AFTER_VOTE: &str = "in at for on of with during and as because since due whose who my its own i new cur current args rf \
    granted votegranted true yes ok success successfully candidate follower state role log last lli llt lastlogindex lastlogterm \
    votedfor reset resets resetting now again too also after";
const COMMAND: &str = "cmd command";
const TERM: &str = "t term currentterm curterm newterm";

#[derive(Clone, Copy, PartialEq)]
enum Token<'a> {
    Word(&'a str),
    Number(u64),
    Peer(u64),
    Break,
}

impl Token<'_> {
    fn is(self, words: &str) -> bool {
        matches!(self, Word(word) if words.contains(word) && words.split_ascii_whitespace().any(|each| each == word))
    }
}

#[derive(Default)]
pub(super) struct Facts {
    /// Names and values of the event's fields.
    pub(super) fields: Vec<(&'static str, String)>,
    pub(super) received: Option<End>,
    pub(super) sent: Option<End>,
}

impl Facts {
    pub(super) fn read(line: &Line<'_>) -> Facts {
        let Line { host: (_, server), topic, text, .. } = *line;
        let end = (0..=text.len().min(READ_MAX)).rfind(|at| *at == text.len() || text.as_bytes()[*at] == b' ');
        let lower = text[..end.unwrap_or(0)].to_ascii_lowercase();
        // A printed ApplyMsg ends with its unused snapshot fields.
        let mut phrase = Phrase(tokens(lower.split("snapshotvalid:false").next().unwrap_or_default()));
        let first = text.split(' ').next().unwrap_or_default();
        let tag = first.trim_matches(['[', ']', ':']);
        let function = first.starts_with('[')
            && first.contains(']')
            && tag.chars().all(char::is_alphabetic)
            && !["send", "ask"].iter().any(|verb| tag.to_ascii_lowercase().contains(verb));
        if ((topic.is_empty() && is_topic(tag)) || function) && !matches!(phrase.0[..], [Word("term" | "t"), Number(_), ..]) {
            phrase.0.insert(phrase.0.len().min(1), Break);
        }
        phrase.0.extend(line.term.into_iter().flat_map(|term| [Break, Word("term"), Number(term)]));
        let (term, sure) = (phrase.number(TERM), !phrase.has(DOUBT));
        let role = phrase.role(server).filter(|role| sure || *role != "leader");
        let denied = phrase.number("granted votegranted") == Some(0);
        // In "reply from S2, voted for S0", the voter may be S2.
        let vote = phrase.vote(server).filter(|vote| sure && !denied && phrase.senders().all(|sender| sender == *vote));
        let (received, sent) = phrase.ends(server, term, vote, role);
        let mut fields = Vec::from_iter(role.map(|role| (super::ROLE, role.to_owned())));
        fields.extend(vote.map(|peer| (super::VOTE, format!("S{peer}"))));
        let mut numbers = vec![(super::TERM, term)];
        if role == Some("leader") {
            numbers.push((super::LAST_INDEX, phrase.number("lli lastlogindex lastindex")));
        }
        if sure && sent.is_none() && received.is_none() && !phrase.has("snapshot") {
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

fn tokens(mut text: &str) -> Vec<Token<'_>> {
    let mut tokens = Vec::new();
    let mut negative = false;
    while let Some(first) = text.chars().next() {
        let run = |within: fn(char) -> bool| text.find(|letter| !within(letter)).unwrap_or(text.len());
        let mut length = first.len_utf8();
        // Go prints an entry as {1 7}, where 1 is usually the term.
        let opens_struct = first == '{' && tokens.last().is_some_and(|last: &Token<'_>| last.is("entry log"));
        if first.is_ascii_digit() {
            length = run(|letter| letter.is_ascii_digit());
            // "Leader (2/3)" and "leader (2 votes)" name no server.
            if text[length..].starts_with('/') || text[length..].starts_with(" votes)") {
                tokens.extend((tokens.last() == Some(&Word("leader"))).then_some(Break));
            }
            match (text[..length].parse().ok().filter(|_| !negative), tokens.last_mut()) {
                (None, _) => tokens.push(Word("-")),
                (Some(n), Some(last)) if SERVER.iter().any(|name| *last == Word(name)) => *last = Peer(n),
                (Some(n), _) => tokens.push(Number(n)),
            }
        } else if first.is_alphabetic() {
            length = run(char::is_alphabetic);
            // The names of functions, such as becomeLeader, are read as words.
            let part = |verb: &&str| {
                text[..length].strip_prefix(*verb).is_some_and(|rest| ROLES.contains(&rest.trim_start_matches("to")))
            };
            length = ["become", "convert", "to"].into_iter().find(part).map_or(length, str::len);
            tokens.push(Word(&text[..length]));
        } else if text.starts_with("->") || text.starts_with("=>") || first == '→' {
            tokens.push(Word("->"));
        } else if text.starts_with("<-") || first == '←' {
            tokens.push(Word("<-"));
        } else if first == '?' {
            tokens.push(Word("?"));
        } else if ",;!".contains(first) || opens_struct || text.starts_with(". ") {
            tokens.push(Break);
        }
        negative = (negative && first == '-') || (!first.is_alphabetic() && first != '<' && text[length..].starts_with('-'));
        text = &text[length..];
    }
    tokens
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
fn only<T: PartialEq>(mut values: impl Iterator<Item = T>) -> Option<T> {
    values.next().filter(|first| values.all(|value| value == *first))
}

struct Phrase<'a>(Vec<Token<'a>>);

impl Phrase<'_> {
    fn has(&self, words: &str) -> bool {
        self.0.iter().any(|token| token.is(words))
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
            [.., Word("votes")] => true,
            [.., Peer(peer)] if *peer == server => true,
            _ => fillers.iter().any(|token| token.is("and so then timeout majority")),
        };
        begins && !(0..verb).any(other)
    }

    /// The role that the logging server takes in this line.
    fn role(&self, server: u64) -> Option<&'static str> {
        let takes = |at: usize| {
            let fillers = "a the new to as into now from state role back candidate follower leader";
            let verb = self.0[..at].iter().rposition(|token| !token.is(fillers));
            let next = self.0.get(at + 1).copied().unwrap_or(Break);
            let ends = next == Break
                || next.is(TERM)
                || next
                    .is("in at for of on with now and because after state by since votes got log lli lastlogindex commitindex");
            let names_peer = self.0.iter().any(|token| matches!(token, Peer(peer) if *peer != server));
            // "Switches to the new leader" and "is leader" may speak of the peer.
            let of_peer = names_peer && self.0[at] == Word("leader") && !self.has("vote votes majority");
            // In "is leader, sees term 3", the term is another server's.
            let hears = self
                .has("higher larger newer greater bigger down see sees saw find finds found request requestvote args")
                || (self.has(RECEIVE) && !self.has("votes majority"));
            let weak = |verb: usize| {
                self.0[verb].is("-> is am")
                    && !names_peer
                    && !self.has("reply send sending heartbeat")
                    && (!hears || self.0[at] != Word("leader"))
            };
            // A follower also "changes leader" and "switches to the new leader".
            let strong = |verb: usize| {
                let between = |words| self.0[verb..at].iter().any(|token| token.is(words));
                let replaces = self.0[verb].is("change changes changed changing switch switches switched switching");
                self.0[verb].is(BECOME) && (!replaces || (between("to into role state") && !between("new")))
            };
            ends && !of_peer
                && !self.0[..at].ends_with(&[Word("from")])
                && verb.is_some_and(|verb| (strong(verb) || weak(verb)) && self.is_own(server, verb))
        };
        let does = |verbs: &str, object: &str| {
            let acts =
                |at: usize| self.0[at + 1..].iter().find(|token| !token.is("a an the new")).is_some_and(|next| next.is(object));
            self.positions(verbs).any(|at| acts(at) && self.is_own(server, at))
        };
        let named = ROLES.into_iter().find(|role| self.positions(role).any(takes));
        let announces = matches!(self.0[..], [Word("leader"), Word("for" | "of"), key, Number(_)] if key.is(TERM));
        let catches_up = self.has("term") && self.has("higher") && self.has("updating") && !self.has(DOUBT);
        named
            .or(announces.then_some("leader"))
            .or(catches_up.then_some("follower"))
            .or_else(|| does("won wins win", "election").then_some("leader"))
            .or_else(|| (does("start starts started starting begins", "election") && !self.has("timer")).then_some("candidate"))
            .or_else(|| (does("step steps stepped stepping", "down") || does("started restarted", "at")).then_some("follower"))
    }

    /// The server that the logging server votes for in this line.
    fn vote(&self, server: u64) -> Option<u64> {
        if let [Word("->"), Peer(peer), verb, Word("vote"), ..] = self.0[..]
            && verb.is(GRANT)
        {
            return Some(peer);
        }
        let gives = self.positions("give gives gave giving cast casts casting").filter(|_| self.has("vote"));
        let verbs = self.positions(GRANT).chain(self.positions("vote votes voted voting")).chain(gives);
        only(verbs.filter(|at| self.is_own(server, *at)).filter_map(|at| {
            let verb = self.0[at];
            let filler =
                |token: &&Token<'_>| token.is("a the its my vote granted") || (verb.is(GRANT) && token.is("request requestvote"));
            let (fillers, object) = self.0[at + 1..].split_at(self.0[at + 1..].iter().take_while(filler).count());
            // "Vote to S1" alone may be a request, and "vote to S1, granted" its result.
            let grants = verb != Word("vote") || self.0[..=at + fillers.len()].iter().any(|word| word.is(GRANT));
            let (peer, rest) = match *object {
                [Word("to"), ..] if !grants => return None,
                [Word("for" | "to"), Peer(peer) | Number(peer), ref rest @ ..]
                | [Word("for" | "to"), Word("candidate" | "c" | "n"), Peer(peer) | Number(peer), ref rest @ ..] => (peer, rest),
                [Word("from" | "of"), Peer(peer) | Number(peer), ref rest @ ..]
                    if fillers.iter().any(|word| word.is("request requestvote")) =>
                {
                    (peer, rest)
                }
                [Peer(peer), Word("a" | "its" | "my"), Word("vote"), ref rest @ ..] => (peer, rest),
                [Word("for"), Word("self" | "itself" | "myself"), ref rest @ ..] => (server, rest),
                _ => return None,
            };
            // "Vote for S2" may be a noun, but "votes for S2" is complete.
            let ends = match *rest {
                [] | [Break, ..] | [Word("is"), Word("granted"), ..] => true,
                [Word("to" | "->" | "of"), Peer(_) | Number(_), ..] => false,
                [next, ..] => grants || next.is(TERM) || next.is(AFTER_VOTE),
            };
            ends.then_some(peer)
        }))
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
