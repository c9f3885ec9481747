//! Recognizes the words that loggers put before a line's text and that name no host: levels, source locations and components.

const LEVELS: &str = "trace debug info notice warn warning error err fatal critical crit panic severe fine verbose trc dbg inf \
    wrn ftl debu erro";
/// The levels of capnslog and glog.
const LEVEL_LETTERS: &str = "I W E D N F C T";
const SOURCE_FILES: [&str; 7] = [".go:", ".py:", ".rs:", ".java:", ".c:", ".cc:", ".cpp:"];
/// Default names of threads and loggers, and the parts of well-known servers. Every process of a program has the same ones.
const COMPONENTS: &str = "main mainthread root __main__ raft rafthttp etcd etcdserver etcdmain embed mvcc wal snap auth pkg \
    agent consul nomad serf memberlist core storage http grpc rpc";

pub(super) fn is_among(word: &str, words: &str) -> bool {
    words.split_ascii_whitespace().any(|each| each.eq_ignore_ascii_case(word))
}

pub(super) fn is_level(word: &str) -> bool {
    is_among(word.strip_prefix("level=").unwrap_or(word), LEVELS)
}

pub(super) fn is_level_letter(word: &str) -> bool {
    word.len() == 1 && word != " " && LEVEL_LETTERS.contains(word)
}

/// Whether a word is glog's level and date, such as `I0304`.
pub(super) fn is_level_and_date(word: &str) -> bool {
    word.len() == 5 && word.starts_with(['I', 'W', 'E', 'F']) && word[1..].bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether a word is a place in the program, such as `main.go:12`.
pub(super) fn is_source(word: &str) -> bool {
    SOURCE_FILES.iter().any(|ending| word.contains(ending))
}

/// Whether a word names a part of a program, such as `raft`, `agent.server.raft`, `store::disk` or `org.shop.Cart`.
pub(super) fn is_component(word: &str) -> bool {
    let (first, last) = (word.split(['.', '/']).next().unwrap_or(word), word.rsplit(['.', '/']).next().unwrap_or(word));
    let is_class = first != word && last.starts_with(char::is_uppercase) && last.contains(char::is_lowercase);
    let is_module = word.contains("::") && word.chars().all(|sign| sign.is_alphabetic() || "_:".contains(sign));
    // "consul.example.com" and "etcd.1" are machines.
    let is_machine = is_among(last, "com net org io local internal") || last.contains(|sign: char| sign.is_ascii_digit());
    is_class || is_module || last == "raft" || (is_among(first, COMPONENTS) && !is_machine)
}
