use crate::histories::{log, read, read_with};
use netsplit_import::histories::{Options, Question};
use netsplit_judge::{Budget, DataType, Judgment, Model, judge};

#[track_caller]
fn passes(options: Options, text: &str) -> bool {
    match judge(&read_with(options, text).expect(text).history, Model::Linearizable, Budget::default()) {
        Judgment::Passes { .. } => true,
        Judgment::Violated(_) => false,
        Judgment::Unknown(reason) => panic!("{reason:?}: {text}"),
    }
}

fn notices(text: &str) -> Vec<(&'static str, u32)> {
    let loaded = read(text).unwrap();
    let guesses = loaded.annotations.guesses.iter().map(|guess| &guess.finding);
    loaded.notices.iter().chain(guesses).map(|notice| (notice.code, notice.line)).collect()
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
    let text = format!("1 :invoke :drain\n{}1 :ok :drain [1 3]\n", log("enq 1 | enq 2 | deq nil > 2 | enq 3"));
    assert!(passes(Options::default(), &text));
    assert_eq!(notices(&text), [("history-drain-overlaps", 10)]);
}

#[test]
fn names_of_models_forgive_spelling() {
    assert!(Question::names().all(|name| Question::from_name(&name.to_uppercase().replace('-', "_")).is_some()));
    assert_eq!(Model::ALL.map(|model| Question::from_name(model.name()).unwrap().model), Model::ALL);
    assert_eq!(Question::from_name("unordered-queue"), None);
}

#[test]
fn whole_records_are_read_in_their_common_shapes() {
    for (first, second, right, wrong) in [
        (":op :put :value 1 :return 5", ":op :get :value ?", "1", "nil"),
        (":type :put :value 1 :return 2", ":type :get :value ?", "1", "nil"),
        (":op :put :value 1 :return -1", ":op :get :value ?", "1", "2"),
        (":op :put :value 1 :return 2 :type :return :status ?", ":op :get :value nil", ":error", ":ok"),
        (":op :put :value 1 :return 2 :ok false :error ?", ":op :get :value 1", ":timeout", ":denied"),
        (":input {:op :put :key :x :value 1} :output {} :return 2", ":op :get :input {:key :x} :output {:value ?}", "1", "nil"),
        (":op :put :value 1 :return 2", ":op :get :output {:value 1 :found ?}", "true", "false"),
        (":op ? :value 1 :return 2", ":op :get :value 0 :exists false", ":delete", ":put"),
        (":op :put :value 1 :return 2", ":op :get :output {:Value ? :Err OK}", "1", "2"),
        (":op :put :value 1 :return 2", ":op :get :error ?", ":leader-not-found", "ErrNoKey"),
        (":op :put :value 1 :return 2 :err ?", ":op :get :value nil", ":timeout", "nil"),
        (":op :put :value 1 :return 2 :output {:unknown ?}", ":op :get :value nil", "true", "false"),
        (":op :put :value 1 :return 2", ":op :get :value nil :response ?", "1", "2"),
        (":op :put :value 1 :return 2", ":op :get :value nil :read_value ?", "1", "2"),
        (":op :put :value 1 :return 2", ":op :cas :from 1 :to 2 :output {:ok ?}", "true", "false"),
    ] {
        let text = format!("{{:client 0 :call 0 {first}}} {{:client 0 :call 5 :return 6 {second}}}");
        assert_eq!([right, wrong].map(|value| passes(Options::default(), &text.replace('?', value))), [true, false], "{text}");
    }
}

#[test]
fn equal_times_never_order_different_clients() {
    let text = "{:client 0 :op :put :key :x :value 1 :call 0 :return 1} {:client 0 :op :get :key :x :value 1 :call 1 :return 2}
        {:client 1 :op :put :key :y :value 1 :call 0 :return 1} {:client 1 :op :get :key :x :value nil :call 1 :return 2}";
    assert!(passes(Options::default(), text));
    assert_eq!(notices(text), [("history-same-time", 2)]);
}

#[test]
fn dates_are_times() {
    let text = r#"{:client 0 :op :put :value 1 :call "2024-01-01T00:00:00Z" :return "2024-03-01T01:00:00.5+01:00"}"#;
    assert_eq!(read(text).unwrap().labels.times_ns, [1_704_067_200_000_000_000, 1_709_251_200_500_000_000]);
}

#[test]
fn numbers_are_compared_by_value() {
    let equal: [&[&str]; 13] = [
        &["10000000", "1e7", "1.0E7", "1E+7", "10000000.00", "100000000e-1", "10000000N", "1.0E7M"],
        &["0.1", "0.10", "1e-1", "1.0E-1", "0.1M"],
        &["0", "-0", "-0.0", "0e9", "0.000"],
        &["-1.5", "-1.50", "-15e-1", "-1.5M"],
        &["1.5"],
        &["\"1.5\""],
        &["9007199254740993", "9.007199254740993E15"],
        &["9007199254740992"],
        &["9223372036854775808", "9.223372036854775808e18", "9223372036854775808N"],
        &["-9223372036854775808", "-9223372036854775808.0"],
        &["1e30", "1000000000000000000000000000000", "1.0E30"],
        &["1000000000000000000000000000001"],
        &["1e-400", "0.10e-399"],
    ];
    let all = || (0..).zip(equal).flat_map(|(value, spellings)| spellings.iter().map(move |spelling| (value, *spelling)));
    let json = |a: &str, b: &str| {
        format!(
            r#"{{"client": 0, "op": "put", "value": {a}, "call": 1, "return": 2}}
            {{"client": 0, "op": "get", "value": {b}, "call": 3, "return": 4}}"#
        )
    };
    for ((value, a), (other, b)) in all().flat_map(|first| all().map(move |second| (first, second))) {
        let mut texts = vec![
            log(&format!("write {a} | read nil > {b}")),
            log(&format!("write {{:k [0 {a} 0]}} | read nil > {{:k [0 {b} 0]}}")),
            log(&format!("write [{a} 7] | read [{b} nil] > [{b} 7]")),
            log(&format!("append {a} | read nil > [{b}]")),
            log(&format!("add {a} | read nil > #{{{b}}}")),
        ];
        texts.extend((!a.ends_with(['N', 'M']) && !b.ends_with(['N', 'M'])).then(|| json(a, b)));
        texts.iter().for_each(|text| assert_eq!(passes(Options::default(), text), value == other, "{text}"));
    }
    assert!(passes(Options { initial: Some("1e1".into()), ..Options::default() }, &log("add 2.5E1 | read nil > 35N")));
    let labels = read(log("write 0.50 | write \"0.5\" | write 12e40 | write [1.0] | write \"[1]\"")).unwrap().labels;
    assert_eq!(labels.texts, ["0.5", "\"0.5\"", "1.2E41", "\"[1]\"", "[1]"]);
}

#[test]
fn a_set_has_no_element_twice() {
    for answer in ["[1 1]", "#{1 1}", "[1 1.0]"] {
        assert!(!passes(Options::default(), &log(&format!("add 1 | read nil > {answer}"))), "{answer}");
        assert!(!passes(Options::default(), &log(&format!("add [k 1] | read [k nil] > [k {answer}]"))), "{answer}");
    }
    assert!(passes(Options::default(), &log("add 1 | add 1 | read nil > [1]")));
}

#[test]
fn a_counter_does_not_wrap() {
    let four = |verb: &str| format!("{verb} 4611686018427387904 | ").repeat(4);
    for operations in [four("add"), four("decr")] {
        assert!(!passes(Options::default(), &log(&format!("{operations}read nil > 0"))), "{operations}");
    }
    assert!(passes(Options::default(), &log(&format!("{}{}read nil > 0", four("add"), four("decr")))));
}
