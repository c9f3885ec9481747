//! A node that issues unique ids. Each id has the node's name, the number of its start, and a counter.
//!
//! ```sh
//! cargo build --example unique_ids
//! netsplit test -w unique-ids --bin target/debug/examples/unique_ids --time-limit 20 --nemesis kill --nemesis-interval 2
//! ```
//!
//! Add `-- --no-disk` for a bug: the node does not count its starts, so it repeats ids after a kill.

use serde_json::{Value, json};
use std::io::{self, Write};
use std::path::Path;
use std::{env, fs};

/// Counts the node's starts as the length of a file, which a kill cannot leave half written.
fn count_start(folder: &Path) -> io::Result<u64> {
    let mut file = fs::File::options().create(true).append(true).open(folder.join("starts"))?;
    file.write_all(b".")?;
    Ok(file.metadata()?.len())
}

fn main() -> io::Result<()> {
    let start = match env::var_os("NETSPLIT_DATA") {
        Some(folder) if !env::args().any(|argument| argument == "--no-disk") => count_start(folder.as_ref())?,
        _ => 1,
    };
    eprintln!("start {start}");
    for (counter, line) in io::stdin().lines().enumerate() {
        let request: Value = serde_json::from_str(&line?)?;
        let me = request["dest"].as_str().unwrap_or_default();
        let mut body = match request["body"]["type"].as_str() {
            Some("init") => json!({ "type": "init_ok" }),
            Some("generate") => json!({ "type": "generate_ok", "id": format!("{me}-{start}-{counter}") }),
            _ => json!({ "type": "error", "code": 10, "text": "this node only generates ids" }),
        };
        body["in_reply_to"] = request["body"]["msg_id"].clone();
        println!("{}", json!({ "src": me, "dest": request["src"], "body": body }));
    }
    Ok(())
}
