//! Phrases common in the JSON of runs. A link replaces each with a short code, which keeps it short enough to paste.
//!
//! The table and its order never change, because existing links depend on them. Other text is copied unchanged.

/// The codes of the first 30 phrases are the bytes 1 to 30, which compact JSON never contains. Later phrases take two bytes: 31,
/// then a number from 32 onward.
const PHRASES: [&str; 100] = [
    r#"}},{"at":{"at_us":"#,
    r#","executed":0},"n":"#,
    r#","executed":1},"n":"#,
    r#","action":{""#,
    r#"":{"node":"#,
    r#","act":{""#,
    r#"":[["#,
    r#"]]}"#,
    r#"}}}],""#,
    r#","operation":{"verb":""#,
    r#""],"key":""#,
    r#"","key":""#,
    r#"","args":["#,
    r#"],"target":"#,
    r#"{"name":""#,
    r#"","value":"#,
    r#"{"client":"#,
    r#"{"at_us":"#,
    r#"},{""#,
    r#"null,""#,
    r#"","branch":null,"cursor":{"at_us":"#,
    r#","fingerprint":""#,
    r#"","prints":""#,
    r#""},"behaviour":"#,
    r#","system":""#,
    r#"","seed":"#,
    r#","cluster":{"servers":"#,
    r#","clients":"#,
    r#"},"settings":["#,
    r#"],"interventions":["#,
    r#"{"link":{"scenario":""#,
    r#"","branch":""#,
    r#"","cursor":{"at_us":"#,
    r#"},"events":"#,
    r#","executed":"#,
    r#"],"mutants":["#,
    r#"],"network":{"default":{"delay_us_min":"#,
    r#","delay_us_max":"#,
    r#","loss_ppm":0,"duplicate_ppm":0,"reorder_ppm":0,"reorder_us_max":0},"rules":["#,
    r#"]},"clocks":["#,
    r#"],"disk":{"fsync_us_min":"#,
    r#"500,"fsync_us_max":1000,"lose_unsynced_ppm":1000000,"torn_tail_ppm":0},"workload":{"operations":["#,
    r#","fsync_us_max":"#,
    r#","lose_unsynced_ppm":"#,
    r#","torn_tail_ppm":"#,
    r#"},"workload":{"operations":["#,
    r#"],"generator":{"start_us":"#,
    r#","end_us":"#,
    r#","every_us_min":"#,
    r#","every_us_max":"#,
    r#","keys":"#,
    r#","mix":[[""#,
    r#"],"generator":null},"faults":["#,
    r#"]]}},"faults":["#,
    r#"{"at":{"at_us":"#,
    r#"crash":"#,
    r#"restart":{"node":"#,
    r#","empty":false"#,
    r#"pause":"#,
    r#"resume":"#,
    r#"slow":{"node":"#,
    r#","service_us":"#,
    r#","queue":"#,
    r#"cut":{""#,
    r#"islands":[["#,
    r#"bridge":{"bridge":"#,
    r#","left":["#,
    r#"],"right":["#,
    r#"ring":["#,
    r#"one-way":{"from":["#,
    r#"],"to":["#,
    r#"isolate":"#,
    r#"links":[["#,
    r#"heal":["#,
    r#"channel":{"select":{"from":["#,
    r#"],"class":"#,
    r#","kind":"#,
    r#"},"set":{"delay_us":"#,
    r#","loss_ppm":"#,
    r#","duplicate_ppm":"#,
    r#","reorder_ppm":"#,
    r#","reorder_us_max":"#,
    r#"null,"duplicate_ppm":null,"reorder_ppm":null,"reorder_us_max":null"#,
    r#""action":"reset-channels""#,
    r#"clog":{"links":[["#,
    r#","for_us":"#,
    r#"swizzle-clog":{"nodes":["#,
    r#"],"step_us":"#,
    r#","free_order":["#,
    r#"hold":["#,
    r#"release":["#,
    r#"message":{"message":""#,
    r#"","act":""#,
    r#"clock":{"node":"#,
    r#"jump":"#,
    r#"rate":"#,
    r#"disk":{"node":"#,
    r#"request":{"client":"#,
    r#"choose":""#,
    r#"redraw":"#,
];
const SHORT: usize = 30;
const LONG: u8 = 31;
/// The second byte of the first two-byte code.
const FIRST: u8 = 32;

/// Appends compact JSON to `to`, with each phrase replaced by its code.
pub(super) fn fold(json: &str, to: &mut Vec<u8>) {
    let mut rest = json.as_bytes();
    while let Some(letter) = rest.first() {
        let here = (0..).zip(PHRASES).filter(|(_, phrase)| rest.starts_with(phrase.as_bytes()));
        let length = match here.max_by_key(|(_, phrase)| phrase.len()) {
            Some((n, phrase)) => {
                if n < SHORT {
                    to.push(n as u8 + 1)
                } else {
                    to.extend([LONG, (n - SHORT) as u8 + FIRST])
                }
                phrase.len()
            }
            None => {
                to.push(*letter);
                1
            }
        };
        rest = &rest[length..];
    }
}

/// Replaces the codes with their phrases, and stops once the JSON is longer than `most` bytes. An unknown code stays a control byte.
pub(super) fn unfold(folded: &[u8], most: usize) -> Vec<u8> {
    let mut json = Vec::new();
    let mut rest = folded.iter();
    while let Some(letter) = rest.next().filter(|_| json.len() <= most) {
        let n = match *letter {
            LONG => rest.next().map(|second| SHORT + usize::from(second.wrapping_sub(FIRST))),
            short => usize::from(short).checked_sub(1).filter(|n| *n < SHORT),
        };
        match n.and_then(|n| PHRASES.get(n)) {
            Some(phrase) => json.extend_from_slice(phrase.as_bytes()),
            None => json.push(*letter),
        }
    }
    json
}
