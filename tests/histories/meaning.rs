use crate::{log, read, read_with};
use netsplit::judge::{Budget, DataType, Judgment, Model, judge};
use netsplit::scenario::histories::{Options, Question};

#[track_caller]
fn passes(options: Options, text: &str) -> bool {
    match judge(&read_with(options, text).expect(text).history, Model::Linearizable, Budget::default()) {
        Judgment::Passes { .. } => true,
        Judgment::Violated(_) => false,
        Judgment::Unknown(reason) => panic!("{reason:?}: {text}"),
    }
}

fn notices(text: &str) -> Vec<(&'static str, u32)> {
    read(text).unwrap().notices.iter().map(|notice| (notice.code, notice.line)).collect()
}

#[test]
fn the_right_answer_passes_and_a_wrong_one_does_not() {
    use DataType::*;
    for (data_type, start, right, wrong) in [
        (Register, "write 1 | cas [1 2] | read nil", "2", "nil"),
        (Register, "write 1 | cas [2 3]", "false", "true"),
        (Register, "write [1 1] | cas [1 [1 2]] | write [2 3] | read [1 nil]", "[1 2]", "[1 3]"),
        (Register, "write [1 1] | cas [[1 1] [2 2]] | read nil", "[2 2]", "[1 1]"),
        (Register, "put [x 1] | put [y 2] | delete y | get x", "1", "nil"),
        (Register, "write {:a 1 :b #{1 2}} | read nil", "{:b #{2 1} :a 1}", "{:a \"1\" :b #{1 2}}"),
        (Register, r#"get nil > "" | put "a" | get nil"#, r#""a""#, r#""""#),
        (Register, r#"get nil > "" | put "a" | append "b c" | get nil"#, r#""ab c""#, r#""b ca""#),
        (Register, "txn [[:append 5 1]] | txn [[:append 5 2]] | txn [[:r 5 nil]]", "[[:r 5 [1 2]]]", "[[:r 5 [2 1]]]"),
        (Counter, "add 2 | add -5 | read nil", "-3", "2"),
        (Counter, "inc | decr 3 | read nil", "-2", "4"),
        (Queue, "enqueue [1 1] | enqueue [2 1] | dequeue nil", "[1 1]", "[2 1]"),
        (Queue, "enqueue 1 | dequeue nil > 1 | dequeue nil", ":empty", "1"),
        (Queue, "enqueue 1 | enqueue 2 | drain nil", "[1 2]", "[2 1]"),
        (Queue, "enqueue 1 | enqueue 2 | drain nil", "[1 2]", "[1]"),
        (Set, "add 1 | add 2 | read nil", "[2 1]", "#{1}"),
        (Set, "add [k 1] | add [j 2] | read [k nil]", "[k #{1}]", "[k #{1 2}]"),
        (Set, "add 1 | remove 1 | contains 1", "false", "true"),
        (Lock, "acquire | release | acquire | acquire nil", "false", "nil"),
    ] {
        let [right, wrong] = [right, wrong].map(|answer| log(&format!("{start} > {answer}")));
        assert_eq!(read(&right).expect(start).data_type, data_type, "{start}");
        assert!(passes(Options::default(), &right) && !passes(Options::default(), &wrong), "{start}");
    }
}

#[test]
fn a_failed_write_never_happened_and_an_unanswered_one_may_have() {
    let ending = |end| format!("1 :invoke :write 1\n{end}\n{}", log("read | read nil > 1"));
    let verdicts = ["1 :fail :write 1", "1 :info :write :timed-out", ""].map(|end| passes(Options::default(), &ending(end)));
    assert_eq!(verdicts, [false, true, true]);
    assert_eq!(notices(&ending("")), [("history-unanswered", 1)]);
}

#[test]
fn a_status_or_result_beside_the_value_counts() {
    for (fields, expected) in
        [(":status :ok", false), (":status :fail", true), (":result :timeout", true), (":result false", true)]
    {
        let text = format!("{{:client 0 :type :call :op :cas :value [1 2]}} {{:client 0 :type :return :value [1 2] {fields}}}");
        assert_eq!(passes(Options::default(), &text), expected, "{fields}");
    }
    let read = |result| format!("{{:client 0 :op :read :value nil :result {result} :start 1 :end 2}}");
    assert!(passes(Options::default(), &read(":ok")) && !passes(Options::default(), &read("1")));
}

#[test]
fn an_initial_value_follows_the_data_type() {
    for (initial, text) in
        [("a", "read nil > \"a\""), ("-1", "add 3 | read nil > 2"), ("[4,5]", "pop nil > 4"), ("held", "release")]
    {
        let options = Options { initial: Some(initial.into()), ..Options::default() };
        assert!(passes(options, &log(text)) && !passes(Options::default(), &log(text)), "{text}");
    }
}

#[test]
fn a_guess_has_a_notice_and_an_option() {
    let pairs = log("write [x 1] | write [y 2] | read nil > [x 1]");
    assert_eq!(notices(&pairs), [("history-pairs-values", 1)]);
    assert!(passes(Options { keyed: true, ..Options::default() }, &pairs) && !passes(Options::default(), &pairs));
    let joined = "{:process 0 :type :invoke :f :read :time 5} {:process 0 :type :ok :value 1 :time 6}
        {:process 1 :type :invoke :f :write :value 1 :time 1} {:process 1 :type :ok :time 2}";
    assert_eq!(notices(joined), [("history-time-back", 2)]);
    assert!(passes(Options { by_time: true, ..Options::default() }, joined) && !passes(Options::default(), joined));
}

#[test]
fn a_drain_may_interleave_with_other_operations() {
    let text = format!("1 :invoke :drain\n{}1 :ok :drain [1 3]", log("enq 1 | enq 2 | deq nil > 2 | enq 3"));
    assert!(passes(Options::default(), &text));
    assert_eq!(notices(&text), [("history-drain-overlaps", 10)]);
}

#[test]
fn names_of_models_forgive_spelling() {
    assert!(Question::names().all(|name| Question::from_name(&name.to_uppercase().replace('-', "_")).is_some()));
    assert_eq!(Model::ALL.map(|model| Question::from_name(model.name()).unwrap().model), Model::ALL);
    assert_eq!(Question::from_name("unordered-queue"), None);
}
