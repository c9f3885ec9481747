//! Times, names and order as a reader sees them.

use netsplit_drawing::palette::Theme;
use netsplit_drawing::svg::to_svg;
use netsplit_shared_views::space_time::foreign::{TraceGraph, TraceTexts};
use netsplit_shared_views::space_time::{Diagram, DiagramOptions};
use netsplit_words::Lang;

#[test]
fn the_axis_begins_at_the_first_event_and_its_unit_fits() {
    for (span, tick) in [(800, ">200 µs<"), (4_000, ">1.5 ms<"), (8_000_000, ">2 s<"), (28_800_000_000_u64, ">2 h<")] {
        let line = |us| format!("{{\"host\":\"a\",\"at_us\":{}}}\n", 1_800_000_000_000_123 + us);
        let trace = &crate::foreign::jsonl(&(line(0) + &line(span))).traces[0];
        let (graph, look) =
            (TraceGraph::new(trace).unwrap(), DiagramOptions { width: 960.0, height: 300.0, ..DiagramOptions::default() });
        let scene = Diagram::default().scene(graph.graph(), &look, None, &TraceTexts::new(trace, &graph, Lang::En));
        assert!(to_svg(&scene, Theme::Light.palette()).contains(tick), "{tick}");
    }
}

#[test]
fn the_order_is_described_with_right_to_left_names_isolated() {
    let lines = r#"{"host":"a","event":"asks","at_us":1}
        {"host":"b","event":"hears","after":{"a":1},"at_us":2}
        {"host":"אב","event":"3 wait","at_us":3}"#;
    let trace = &crate::foreign::jsonl(lines).traces[0];
    let graph = TraceGraph::new(trace).unwrap();
    let order = |events| Diagram::default().order(graph.graph(), events, &TraceTexts::new(trace, &graph, Lang::En), Lang::En);
    assert_eq!(order([0, 1]), "“a: asks” happened before “b: hears”.");
    assert_eq!(order([1, 0]), "“b: hears” happened after “a: asks”.");
    assert!(order([0, 2]).contains("\u{2068}אב\u{2069}: 3 wait\u{2069}” are concurrent:"));
}
