// Measures what one headless test costs in a project outside the checkout, beside turmoil: the first build, and an edit.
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
const LIGHT = `netsplit-testing = { path = "${root}src/testing", features = ["raft"] }`;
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

/** @typedef {{ dependencies: string, test: string, target: string[] }} Project */
/** @type {Record<string, Project>} */
const PROJECTS = {
  light: { dependencies: `${LIGHT}\nwasm-bindgen-test = "0.3"`, test: RAFT_TEST, target: IN_WASM },
  whole: {
    dependencies: `netsplit = { path = "${root}" }\nwasm-bindgen-test = "0.3"`,
    test: RAFT_TEST.replace("netsplit_testing", "netsplit::testing"),
    target: IN_WASM,
  },
  native: { dependencies: LIGHT, test: RAFT_TEST.replace(/#\[wasm_bindgen_test.*\]/, "#[test]"), target: [] },
  turmoil: { dependencies: 'turmoil = "0.7"', test: TURMOIL_TEST, target: [] },
};

// Node cannot ask what its children have used.
const MEASURE = `import resource, subprocess, sys
subprocess.run(sys.argv[1:], check=True)
used = resource.getrusage(resource.RUSAGE_CHILDREN)
print(used.ru_utime + used.ru_stime, used.ru_maxrss)`;

/** @param {string} folder @param {Project} project */
function write(folder, { dependencies, test }) {
  mkdirSync(join(folder, "tests"));
  writeFileSync(join(folder, "tests/one.rs"), test);
  const manifest = `[package]\nname = "one"\nedition = "2024"\n\n[dev-dependencies]\n${dependencies}\n`;
  writeFileSync(join(folder, "Cargo.toml"), manifest);
  cpSync(join(example, ".cargo"), join(folder, ".cargo"), { recursive: true });
  for (const file of ["Cargo.lock", "rust-toolchain.toml"]) cpSync(join(root, file), join(folder, file));
}

/** @param {string} name @param {string} folder @param {Project} project */
function measure(name, folder, { target }) {
  /** @param {string} what @param {number} value @param {string} unit */
  const figure = (what, value, unit) => console.log(JSON.stringify({ name: `${name} build: ${what}`, value, unit }));
  const options = { cwd: folder, env: { ...process.env, CARGO_TARGET_DIR: join(folder, "target") }, maxBuffer: 1 << 26 };
  execFileSync("cargo", ["fetch", "--quiet"], options);

  const build = ["cargo", "test", "--no-run", "--quiet", "--message-format=json", ...target];
  const output = String(execFileSync("python3", ["-c", MEASURE, ...build], options));
  const [seconds, kilobytes] = output.trim().split("\n").at(-1).split(" ").map(Number);
  figure("CPU", seconds, "s");
  figure("memory", kilobytes / 1e3, "MB");
  figure("binary", statSync(/"executable":"(.*?)"/.exec(output)[1]).size / 1e6, "MB");

  const times = [];
  for (let edit = 0; edit < 3; edit++) {
    appendFileSync(join(folder, "tests/one.rs"), `\npub fn edit_${edit}() {}\n`);
    const start = performance.now();
    const result = String(execFileSync("cargo", ["test", ...target], { ...options, stdio: "pipe" }));
    if (!result.includes("1 passed")) throw new Error(`The test of ${name} did not run:\n${result}`);
    times.push((performance.now() - start) / 1e3);
  }
  figure("edit", times.sort((a, b) => a - b)[1], "s");
}

const named = process.argv.slice(2);
for (const name of named.length > 0 ? named : Object.keys(PROJECTS)) {
  const folder = mkdtempSync(join(tmpdir(), "netsplit-build-"));
  try {
    write(folder, PROJECTS[name]);
    measure(name, folder, PROJECTS[name]);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
