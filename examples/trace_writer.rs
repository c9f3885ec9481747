//! How a program writes a trace that Netsplit opens. Needs nothing but the standard library: copy [`Tracer`] into yours.
//!
//! ```text
//! cargo run --example trace_writer > ping.jsonl
//! netsplit convert --from jsonl --to shiviz ping.jsonl
//! ```
//!
//! Each process has one tracer, which ticks its own entry at every event. Sent messages carry its vector, and a received vector
//! is merged. The lines of all processes together, in any order, are the trace (docs/reference/trace-format.md).

use std::collections::BTreeMap;
use std::io::{self, Write};
use std::sync::mpsc::channel;
use std::thread;

/// A vector clock: the number of known events per host. Every message carries one.
pub type Vector = BTreeMap<String, u64>;

/// Writes the events of one process, a line each.
pub struct Tracer<W: Write> {
    host: String,
    vector: Vector,
    out: W,
}

impl<W: Write> Tracer<W> {
    /// A tracer for a process; its name must be unique.
    pub fn new(host: &str, out: W) -> Tracer<W> {
        Tracer { host: host.to_owned(), vector: Vector::new(), out }
    }

    /// Records a local event.
    pub fn event(&mut self, text: &str) -> io::Result<()> {
        *self.vector.entry(self.host.clone()).or_insert(0) += 1;
        let clock: Vec<String> = self.vector.iter().map(|(host, n)| format!("{}:{n}", quoted(host))).collect();
        writeln!(self.out, r#"{{"host":{},"clock":{{{}}},"event":{}}}"#, quoted(&self.host), clock.join(","), quoted(text))
    }

    /// Records a send and returns the vector to attach to the message.
    pub fn send(&mut self, text: &str) -> io::Result<Vector> {
        self.event(text)?;
        Ok(self.vector.clone())
    }

    /// Records a receive and merges the message's vector.
    pub fn receive(&mut self, theirs: &Vector, text: &str) -> io::Result<()> {
        for (host, n) in theirs {
            let mine = self.vector.entry(host.clone()).or_insert(0);
            *mine = (*mine).max(*n);
        }
        self.event(text)
    }

    /// Returns the underlying writer.
    pub fn into_inner(self) -> W {
        self.out
    }
}

/// Quotes a text as a JSON string.
fn quoted(text: &str) -> String {
    let mut out = String::from("\"");
    for letter in text.chars() {
        match letter {
            '"' => out.push_str("\\\""),
            '\\' => out.push_str("\\\\"),
            letter if letter < ' ' => out.push_str(&format!("\\u{:04x}", letter as u32)),
            letter => out.push(letter),
        }
    }
    out + "\""
}

/// Two threads play ping-pong; their lines one after the other.
pub fn ping_pong() -> io::Result<Vec<u8>> {
    let (to_pong, from_ping) = channel::<Vector>();
    let (to_ping, from_pong) = channel::<Vector>();
    let pong = thread::spawn(move || -> io::Result<Vec<u8>> {
        let mut tracer = Tracer::new("pong", Vec::new());
        while let Ok(vector) = from_ping.recv() {
            tracer.receive(&vector, "receives \"ping\"")?;
            let _ = to_ping.send(tracer.send("sends \"pong\"")?);
        }
        Ok(tracer.into_inner())
    });
    let mut tracer = Tracer::new("ping", Vec::new());
    for round in 1..=3 {
        let vector = tracer.send(&format!("sends \"ping\", round {round}"))?;
        if to_pong.send(vector).is_err() {
            break;
        }
        if let Ok(vector) = from_pong.recv() {
            tracer.receive(&vector, "receives \"pong\"")?;
        }
    }
    drop(to_pong);
    let theirs = pong.join().map_err(|_| io::Error::other("pong ended early"))??;
    Ok([tracer.into_inner(), theirs].concat())
}

#[allow(dead_code, reason = "tests call the rest of it")]
fn main() -> io::Result<()> {
    io::stdout().write_all(&ping_pong()?)
}
