//! Splits the lower-case text of a line into words, numbers and servers.

use super::prefix::SERVER;
use Token::{Break, Number, Peer, Word};
use std::borrow::Cow;

pub(super) const ROLES: [&str; 3] = ["follower", "candidate", "leader"];
/// Verbs that start the names of functions, such as `becomeLeader` and `switchToLeader`.
const VERBS: [&str; 9] = ["become", "became", "be", "convert", "change", "switch", "turn", "transition", "to"];
/// Chinese words and their English equivalents. A word stands before the shorter ones that it contains.
const CHINESE: &str = "成为=becomes 变为=becomes 变成=becomes 转变为=becomes 变换为=becomes 转换为=becomes 转为=becomes 晋升为=becomes \
    当选为=elected 当选=elected 被选为=elected 赢得=wins 领导者=leader 领导人=leader 领导=leader 候选人=candidate 候选者=candidate \
    候选=candidate 跟随者=follower 追随者=follower 当前任期=term 当前term=term 任期=term 节点=node 服务器=server 开始=starts 发起=starts \
    选举=election 投票给=voted_for 投给=voted_for 投票=vote 选票=votes 同意=agrees 向=to 多数=majority 请求=request 收到=received 获得=got 来自=from \
    发送=sends 拒绝=rejects 失败=failed 无法=cannot 不=not 没=not 未=not 是否=whether 如果=if 准备=will 尝试=tries 等待=waits \
    预=pre 成功=successfully 新=new 我=i 在=in 了= 的= ，=, 。=, ！=, ；=, ？=?";

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Token<'a> {
    Word(&'a str),
    Number(u64),
    Peer(u64),
    Break,
}

impl Token<'_> {
    pub(super) fn is(self, words: &str) -> bool {
        matches!(self, Word(word) if words.contains(word) && words.split_ascii_whitespace().any(|each| each == word))
    }
}

/// Replaces the Chinese words of an election, whose order in a clause is mostly that of English.
pub(super) fn in_english(text: &str) -> Cow<'_, str> {
    if text.is_ascii() || !text.chars().any(|letter| letter >= '\u{3000}') {
        return text.into();
    }
    let pairs = CHINESE.split(' ').filter_map(|pair| pair.split_once('=')).filter(|(chinese, _)| text.contains(chinese));
    pairs.fold(text.to_owned(), |text, (chinese, english)| text.replace(chinese, &format!(" {english} "))).into()
}

pub(super) fn tokens(mut text: &str) -> Vec<Token<'_>> {
    let mut tokens = Vec::new();
    let mut negative = false;
    while let Some(first) = text.chars().next() {
        let mut length = first.len_utf8();
        // Go prints an entry as {1 7}, where 1 is usually the term.
        let opens_struct = first == '{' && tokens.last().is_some_and(|last: &Token<'_>| last.is("entry log"));
        if first.is_ascii_digit() {
            length = text.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(text.len());
            push_number(&mut tokens, text[..length].parse().ok().filter(|_| !negative), &text[length..]);
        } else if first.is_alphabetic() {
            let word = first_word(text);
            length = word.len();
            tokens.push(Word(word));
        } else if text.starts_with("->") || text.starts_with("=>") || first == '→' {
            tokens.push(Word("->"));
        } else if text.starts_with("<-") || first == '←' {
            tokens.push(Word("<-"));
        } else if first == '?' {
            tokens.push(Word("?"));
        } else if let Some(rest) = text.strip_prefix("'m ").filter(|_| tokens.last() == Some(&Word("i"))) {
            length = text.len() - rest.len();
            tokens.push(Word("am"));
        } else if ",;!".contains(first) || opens_struct || text.starts_with(". ") {
            tokens.push(Break);
        }
        negative = (negative && first == '-') || (!first.is_alphabetic() && first != '<' && text[length..].starts_with('-'));
        text = &text[length..];
    }
    tokens
}

/// The word at the start of a text. The names of functions, such as `becomeLeader` and `grantVote`, are several words.
fn first_word(text: &str) -> &str {
    let latin = |letter: char| letter < '\u{3000}';
    let starts_latin = text.starts_with(latin);
    let ends = |letter: char| !letter.is_alphabetic() || latin(letter) != starts_latin;
    let word = &text[..text.find(ends).unwrap_or(text.len())];
    let takes_role = |verb: &&str| word.strip_prefix(*verb).is_some_and(|rest| ROLES.contains(&rest.trim_start_matches("to")));
    match word {
        "grantvote" | "grantvoteto" => "grant",
        // In "No.2", the word is no negation.
        "no" if text[2..].strip_prefix('.').is_some_and(|rest| rest.starts_with(|next: char| next.is_ascii_digit())) => {
            &text[..3]
        }
        "no" if text.starts_with("no-op") => &text[..5],
        "voteto" => "vote",
        "winelection" => "win",
        _ => VERBS.into_iter().find(takes_role).unwrap_or(word),
    }
}

/// Adds a number, or joins it with the word that makes it a server. `None` stands for a negative or huge number.
fn push_number(tokens: &mut Vec<Token<'_>>, number: Option<u64>, after: &str) {
    // "Leader (2/3)" and "leader (2 votes)" name no server.
    if after.starts_with('/') || after.starts_with(" votes)") {
        tokens.extend((tokens.last() == Some(&Word("leader"))).then_some(Break));
    }
    match (number, &mut tokens[..]) {
        (None, _) => tokens.push(Word("-")),
        (Some(2), [.., verb]) if VERBS.map(Word).contains(verb) && ROLES.iter().any(|role| after.starts_with(role)) => {
            tokens.push(Word("to"));
        }
        (Some(n), [.., before, Word("leader")]) if before.is("new become becomes became elected") => tokens.push(Peer(n)),
        (Some(n), [.., last]) if *last == Word("no.") || SERVER.iter().any(|name| *last == Word(name)) => *last = Peer(n),
        (Some(n), _) => tokens.push(Number(n)),
    }
}
