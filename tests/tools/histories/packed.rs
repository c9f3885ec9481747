//! Compressed and binary files in every command that reads one.

use crate::histories::{log, read};
use crate::support::command::netsplit_command;
use flate2::Compression;
use flate2::write::GzEncoder;
use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

fn saved(name: &str, bytes: &[u8]) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::write(&path, bytes).unwrap();
    path
}

/// Exit status, standard output and standard error. The file replaces `FILE` in the arguments, and is also standard input.
fn run(arguments: &str, file: &Path) -> (i32, String, String) {
    let arguments = arguments.split(' ').map(|word| if word == "FILE" { file.to_str().unwrap() } else { word });
    let output = netsplit_command().args(arguments).stdin(File::open(file).unwrap()).output().unwrap();
    (output.status.code().unwrap(), String::from_utf8(output.stdout).unwrap(), String::from_utf8(output.stderr).unwrap())
}

const COMMANDS: [(&str, &str); 6] = [
    ("check FILE", "examples/histories/stale-read.edn"),
    ("check -", "examples/histories/lock-timeout.log"),
    ("convert FILE --to jsonl", "examples/traces/raft-leader-crash.log"),
    ("diff FILE examples/traces/raft-leader-crash.jsonl", "examples/traces/raft-leader-crash.jsonl"),
    ("run FILE", "src/systems/store/scenarios/not-causal.toml"),
    ("match - FILE", ""),
];

#[test]
fn every_command_reads_gzip() {
    for (arguments, source) in COMMANDS {
        let plain = if source.is_empty() { br#"{"source": ["a"]}"#.to_vec() } else { fs::read(source).unwrap() };
        let expected = run(arguments, &saved("gzip-or-not", &plain));
        assert!(expected.0 < 2, "{arguments}: {expected:?}");
        // Files that were packed one by one and then joined are valid gzip.
        let (front, back) = plain.split_at(plain.len() / 2);
        for packed in [gzip(&plain), [gzip(front), gzip(back)].concat()] {
            assert_eq!(run(arguments, &saved("gzip-or-not", &packed)), expected, "{arguments}");
        }
    }
}

#[test]
fn damaged_gzip_gets_no_verdict() {
    let packed = gzip(log("write 1 | read nil > 1").as_bytes());
    let mut wrong_sum = packed.clone();
    wrong_sum[packed.len() - 6] ^= 1;
    for bytes in [&packed[..5], &packed[..packed.len() - 1], &wrong_sum] {
        let (status, out, errors) = run("check FILE", &saved("damaged.gz", bytes));
        assert!(status == 2 && out.is_empty() && errors.contains("gzip"), "{errors}");
    }
}

#[test]
fn other_formats_are_named() {
    let history = log("write 1 | read nil > 1");
    let tar = [b"history.txt".as_slice(), &[0; 246], b"ustar\0", &[0; 249]].concat();
    for (start, name) in [
        (b"PK\x03\x04\x14\0\n".as_slice(), "zip"),
        (b"\x28\xb5\x2f\xfd\x04\n", "zstd"),
        (b"\xfd7zXZ\0\0\n", "xz"),
        (b"BZh91AY&SY\n", "bzip2"),
        (b"JEPSEN\0\0\0\x01\n", "Fressian"),
        (b"\xc0\xed\xca\xf7\xcd\xdetype\n", "Fressian"),
        (b"\x89PNG\r\n\x1a\n\x01\x02\x03\x04\n", "binary"),
        (&tar, "tar"),
    ] {
        let bytes = [start, history.as_bytes()].concat();
        assert!(matches!(read(&bytes).unwrap_err().code, "packed" | "fressian" | "binary"), "{name}");
        for (arguments, _) in COMMANDS {
            let (status, out, errors) = run(arguments, &saved("packed-otherwise", &bytes));
            assert!(status == 2 && out.is_empty() && errors.contains(name) && errors.is_ascii(), "{arguments}: {errors}");
        }
    }
    assert!(run("check FILE", &saved("store.tar.gz", &gzip(&tar))).2.contains("tar -xf"));
    assert_eq!(read(gzip(history.as_bytes())).unwrap_err().args[0].1, "gzip");
}
