// Measures what one headless test costs in a project outside the checkout, beside turmoil: the first build, an edit,
// and for the tutorial a seed.
// It needs a wasm-bindgen-test-runner on PATH that was installed as the manual says.
//   node benches/builds.mjs [PROJECT...]
import { execFileSync } from "node:child_process";
import { appendFileSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("..", import.meta.url));
const example = join(root, "examples/wasm-bindgen-test");
const IN_WASM = ["--target", "wasm32-unknown-unknown"];
const TUTORIAL = join(root, "examples/primary-backup");
const SEEDS = 200;
const RUNNER = 'wasm-bindgen-test = "0.3"';
const LIGHT = `netsplit-testing = { path = "${root}src/testing", features = ["raft"] }\n${RUNNER}`;
const WHOLE = `netsplit = { path = "${root}" }\n${RUNNER}`;
const RAFT_TEST = readFileSync(join(example, "tests/leader_crash.rs"), "utf8");
const TURMOIL_TEST = `
#[test]
fn a_datagram_comes_back() -> turmoil::Result {
    let mut sim = turmoil::Builder::new().build();
    sim.client("node", async {
        let socket = turmoil::net::UdpSocket::bind("0.0.0.0:1").await?;
        socket.send_to(b"ping", "node:1").await?;
        assert_eq!(socket.recv_from(&mut [0; 4]).await?.0, 4);
        Ok(())
    });
    sim.run()
}`;

/** @typedef {{ write: (folder: string) => void, flags: string[], hasSeeds?: boolean }} Project */
/** @type {Record<string, Project>} */
const PROJECTS = {
  tutorial: { write: writeTutorial, flags: [], hasSeeds: true },
  release: { write: writeTutorial, flags: ["--release"], hasSeeds: true },
  turmoil: { write: (folder) => writeTest(folder, 'turmoil = "0.7"', TURMOIL_TEST), flags: [] },
  light: { write: (folder) => writeTest(folder, LIGHT, RAFT_TEST), flags: IN_WASM },
  whole: {
    write: (folder) => writeTest(folder, WHOLE, RAFT_TEST.replace("netsplit_testing", "netsplit::testing")),
    flags: IN_WASM,
  },
};

// Node cannot ask what its children have used.
const MEASURE = `import resource, subprocess, sys
subprocess.run(sys.argv[1:], check=True)
used = resource.getrusage(resource.RUSAGE_CHILDREN)
print(used.ru_utime + used.ru_stime, used.ru_maxrss)`;

/** A project with the settings of the manual's page on testing. @param {string} folder @param {string} dependencies @param {string} test */
function writeTest(folder, dependencies, test) {
  writeFileSync(join(folder, "tests/one.rs"), test);
  const manifest = `[package]\nname = "one"\nedition = "2024"\n\n[dev-dependencies]\n${dependencies}\n`;
  writeFileSync(join(folder, "Cargo.toml"), manifest);
  cpSync(join(example, ".cargo"), join(folder, ".cargo"), { recursive: true });
}

/** The tutorial's project, with its settings and its fix. @param {string} folder */
function writeTutorial(folder) {
  const [, settings] = /```ini\n(.*?)```/s.exec(readFileSync(join(root, "docs/own-protocol.md"), "utf8"));
  const manifest = readFileSync(join(TUTORIAL, "Cargo.toml"), "utf8").replaceAll("../../", root);
  writeFileSync(join(folder, "Cargo.toml"), manifest.replace(/\[lib\]\n.*\n/, settings));
  const node = readFileSync(join(TUTORIAL, "src/lib.rs"), "utf8");
  mkdirSync(join(folder, "src"));
  writeFileSync(join(folder, "src/lib.rs"), node.replace(/\/\/ The backup seems to be down.*?\n {12}}/s, ""));
  cpSync(join(TUTORIAL, "tests/faults.rs"), join(folder, "tests/one.rs"));
}

/** Runs a command, and returns its output with its CPU time and memory. @param {string[]} command @param {object} options */
function timed(command, options) {
  const output = String(execFileSync("python3", ["-c", MEASURE, ...command], options));
  const [seconds, kilobytes] = output.trim().split("\n").at(-1).split(" ").map(Number);
  return { output, seconds, kilobytes };
}

/** @param {string} name @param {string} folder @param {Project} project */
function measure(name, folder, { flags, hasSeeds }) {
  /** @param {string} what @param {number} value @param {string} unit */
  const figure = (what, value, unit) => console.log(JSON.stringify({ name: `${name} build: ${what}`, value, unit }));
  const options = { cwd: folder, env: { ...process.env, CARGO_TARGET_DIR: join(folder, "target"), NETSPLIT_SEEDS: "1" }, maxBuffer: 1 << 26 };
  execFileSync("cargo", ["fetch", "--quiet"], options);

  const build = timed(["cargo", "test", "--test=one", "--no-run", "--quiet", "--message-format=json", ...flags], options);
  const [, executable] = /"executable":"(.*?)"/.exec(build.output);
  figure("CPU", build.seconds, "s");
  figure("memory", build.kilobytes / 1e3, "MB");
  figure("binary", statSync(executable).size / 1e6, "MB");
  if (hasSeeds) {
    const { seconds } = timed([executable], { ...options, env: { ...options.env, NETSPLIT_SEEDS: String(SEEDS) } });
    figure("seed", (seconds * 1e3) / SEEDS, "ms");
  }

  const times = [];
  for (let edit = 0; edit < 3; edit++) {
    appendFileSync(join(folder, "tests/one.rs"), `\npub fn edit_${edit}() {}\n`);
    const start = performance.now();
    const result = String(execFileSync("cargo", ["test", "--test=one", ...flags], { ...options, stdio: "pipe" }));
    if (!result.includes("1 passed")) throw new Error(`The test of ${name} did not run:\n${result}`);
    times.push((performance.now() - start) / 1e3);
  }
  figure("edit", times.sort((a, b) => a - b)[1], "s");
}

const named = process.argv.slice(2);
for (const name of named.length > 0 ? named : Object.keys(PROJECTS)) {
  const folder = mkdtempSync(join(tmpdir(), "netsplit-build-"));
  try {
    mkdirSync(join(folder, "tests"));
    for (const file of ["Cargo.lock", "rust-toolchain.toml"]) cpSync(join(root, file), join(folder, file));
    PROJECTS[name].write(folder);
    measure(name, folder, PROJECTS[name]);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
