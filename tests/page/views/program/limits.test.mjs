// Program files in the npm package: what is refused, how each limit halts a server, and that runs are reproducible.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { writeModule } from "../../../../scripts/npm/module.mjs";
import { wasmFolderFor } from "../../../../scripts/npm/wasm-folder.mjs";
import { DIST, ROOT } from "../../support/harness.mjs";
import { headless } from "../../support/headless.mjs";
import { assemble, EXAMPLE, example, HARMFUL, program, talkative } from "../../support/program-files.mjs";

const { Lab, loadProgram, unwrap } = await headless();

/** The result of a file's playground after some time. */
async function played(plan, until_us = 1e6) {
  const lab = unwrap(Lab.open({ plan }));
  await lab.seekTime(until_us);
  const result = { errors: lab.programErrors(), fingerprint: lab.fingerprint() };
  lab.free();
  return result;
}

const errorsOf = async (parts) => (await played(await loadProgram("node.wasm", program(parts)))).errors;

for (const [name, [parts, kind]] of Object.entries(HARMFUL))
  test(`${name} halts only its server, as ${kind}`, async () => {
    assert.deepEqual(
      (await errorsOf(parts)).map(({ nodes, kind }) => ({ nodes, kind })),
      [{ nodes: ["n1"], kind }],
    );
  });

test("a server can have 128 MiB, and no more", async () => {
  const growTo = (pages) => ({ onN1: `(drop (memory.grow (i32.sub (i32.const ${pages}) (memory.size))))` });
  assert.deepEqual(await errorsOf(growTo(2048)), []);
  assert.equal((await errorsOf(growTo(2049)))[0].kind, "memory");
});

test("the stack's limit counts frames by their size, before the engine's own stack is full", async () => {
  const recursion = (depth, locals) => ({
    fields: `(func $down (param i32) (local ${"i64 ".repeat(locals)})
      (if (local.get 0) (then (call $down (i32.sub (local.get 0) (i32.const 1))))))`,
    onN1: `(call $down (i32.const ${depth}))`,
  });
  assert.deepEqual(await errorsOf(recursion(10_000, 0)), []);
  assert.equal((await errorsOf(recursion(10_100, 0)))[0].kind, "stack");
  assert.deepEqual(await errorsOf(recursion(990, 100)), []);
  assert.equal((await errorsOf(recursion(1_000, 100)))[0].kind, "stack");
});

const expect = (value, expected) => `(if (i32.ne ${value} (i32.const ${expected})) (then (unreachable)))`;

/** For each rule of the specification: a program, and whether it traps. */
const SPECIFIED = {
  "a store to the last byte succeeds": [{ onN1: "(i32.store8 (i32.const 65535) (i32.const 1))" }, false],
  "a store to the next byte traps": [{ onN1: "(i32.store8 (i32.const 65536) (i32.const 1))" }, true],
  "a load across the end traps": [{ onN1: "(drop (i32.load (i32.const 65533)))" }, true],
  "a fill across the end traps": [{ onN1: "(memory.fill (i32.const 65535) (i32.const 1) (i32.const 2))" }, true],
  "a copy of 4 GiB traps": [{ onN1: "(memory.copy (i32.const 0) (i32.const 0) (i32.const -1))" }, true],
  "growth up to the maximum gives the old size": [
    {
      pages: "1 3",
      onN1: `(if (i32.eq (memory.size) (i32.const 1)) (then ${expect("(memory.grow (i32.const 2))", 1)}))
        ${expect("(memory.size)", 3)}`,
    },
    false,
  ],
  "growth beyond the maximum gives -1": [
    { pages: "1 2", onN1: `${expect("(memory.grow (i32.const 2))", -1)} ${expect("(memory.size)", 1)}` },
    false,
  ],
  "growth beyond 4 GiB gives -1": [{ onN1: expect("(memory.grow (i32.const 65536))", -1) }, false],
  "a global keeps the bits of a NaN": [
    {
      fields: "(global $single (mut f32) (f32.const 0)) (global $double (mut f64) (f64.const -nan:0x5))",
      onN1: `(global.set $single (f32.reinterpret_i32 (i32.const 0x7f800005)))
        ${expect("(i32.reinterpret_f32 (global.get $single))", 0x7f800005)}
        ${expect("(i32.wrap_i64 (i64.reinterpret_f64 (global.get $double)))", 5)}`,
    },
    false,
  ],
};

/** Whether the file traps at an input of n1, without the lab and its counters. */
function trapsInPlainEngine(bytes) {
  const { memory, netsplit_input, netsplit_answer } = new WebAssembly.Instance(new WebAssembly.Module(bytes)).exports;
  const input = Buffer.from('{"start":{"id":"n1"}}');
  new Uint8Array(memory.buffer).set(input, netsplit_input(input.length));
  try {
    netsplit_answer();
    return false;
  } catch (error) {
    return error instanceof WebAssembly.RuntimeError;
  }
}

for (const [rule, [parts, traps]] of Object.entries(SPECIFIED))
  test(`${rule}, as in a plain engine`, async () => {
    assert.equal(trapsInPlainEngine(program(parts)), traps);
    const kinds = (await errorsOf(parts)).map(({ kind }) => kind);
    assert.deepEqual(kinds, traps ? ["thrown"] : []);
  });

test("a new server finds nothing of an earlier one that has grown its memory", async () => {
  const onN1 = `(if (i32.eqz (global.get $has_run)) (then
    (global.set $has_run (i32.const 1))
    ${expect("(memory.grow (i32.const 1))", 1)}
    ${expect("(i32.load (i32.const 70000))", 0)}
    (i32.store (i32.const 70000) (i32.const 7))))`;
  const plan = await loadProgram("node.wasm", program({ fields: "(global $has_run (mut i32) (i32.const 0))", onN1 }));
  for (let run = 0; run < 5; run++) assert.deepEqual((await played(plan)).errors, []);
});

test("a trap at the file's own maximum does not blame the lab's", async () => {
  const [error] = await errorsOf({ pages: "1 2", onN1: expect("(memory.grow (i32.const 2))", 1) });
  assert.equal(error.kind, "memory");
  assert.match(error.text, /the file's own maximum\.$/);
});

test("`_initialize` runs once for each server, after the start function and before any other export", async () => {
  const fields = `(global $stage (mut i32) (i32.const 0))
    (func $begin (global.set $stage (i32.const 1)))
    (start $begin)
    (func (export "_initialize")
      ${expect("(global.get $stage)", 1)}
      ${expect("(global.get $length)", 0)}
      (global.set $stage (i32.const 2)))`;
  assert.deepEqual(await errorsOf({ fields, onN1: expect("(global.get $stage)", 2) }), []);
});

test("large answers halt a server long before they fill the lab's memory", async () => {
  for (const [start, length, end] of [
    ['{"log":[{"text":"', 5e6, '"}],"persist":[{}]}'],
    ['{"persist":[{"record":"', 1e5, '"}]}'],
    ['{"persist":[{"supersedes":true,"record":"', 1e5, '"}]}'],
  ]) {
    const { errors } = await played(await loadProgram("node.wasm", talkative(start, length, end)), 3e6);
    assert.deepEqual(
      errors.map(({ nodes, kind }) => [nodes.length, kind]),
      [[3, "bytes"]],
      start,
    );
  }
});

test("large answers below that rate halt a server at its share of 512 MiB", async () => {
  const plan = await loadProgram("node.wasm", talkative('{"persist":[{"record":"', 5e6, '"}]}'));
  const slowDisk = { ...plan.disk, fsync_us_min: 1e6, fsync_us_max: 1e6 };
  const idle = { ...plan, disk: slowDisk, cluster: { servers: 9, clients: 0 }, workload: { operations: [], generator: null } };
  const faults = [1, 2, 3, 4, 5, 6, 7, 8].map((crash) => ({ at_us: 1, action: { crash } }));
  assert.deepEqual((await played({ ...idle, faults }, 10.5e6)).errors, []);
  assert.equal((await played({ ...idle, faults }, 11.5e6)).errors[0].kind, "recording");
});

test("a NaN has the same bits on every processor", async () => {
  const bits = "(i32.reinterpret_f32 (f32.div (f32.load (i32.const 900)) (f32.load (i32.const 904))))";
  assert.deepEqual(await errorsOf({ onN1: `(if (i32.ne ${bits} (i32.const 0x7fc00000)) (then (unreachable)))` }), []);
});

test("a panic in Rust has its message and its line", async () => {
  const plan = await loadProgram(EXAMPLE, await example());
  // The example asserts that it has two servers.
  const { errors } = await played({ ...plan, cluster: { servers: 1, clients: 3 } });
  assert.match(errors[0].text, /needs exactly two servers.*\(examples\/primary-backup\/src\/lib\.rs:\d+\)$/s);
});

test("a file that cannot run is refused with the reason", async () => {
  const cases = [
    [Buffer.from("not wasm"), /is not WebAssembly that the lab can run/],
    [program().subarray(0, 120), /is not WebAssembly that the lab can run/],
    [program({ fields: '(import "env" "now" (func))' }), /imports env\.now, .*getrandom/],
    [assemble('(module (memory (export "memory") 1))'), /does not export netsplit_input, netsplit_answer, netsplit_output/],
    [assemble("(module (memory 3000))"), /more than 128 MiB/],
    [program({ fields: "(table 1000000 funcref)" }), /too much code or data/],
    [program({ onN1: "(drop (i32.atomic.load (i32.const 0)))" }), /threads/],
    [program({ onN1: "(drop (i32x4.splat (i32.const 0)))" }), /is not WebAssembly that the lab can run/],
    // These would change a state that is neither in the memory nor in a global.
    [program({ fields: "(table 1 funcref)", onN1: "(drop (table.grow (ref.null func) (i32.const 1)))" }), /reference types/],
    [program({ onN1: "(data.drop 0)" }), /bulk memory/],
    [program({ fields: "(func $forever (loop $again (br $again))) (start $forever)" }), /halted .* fuel/],
    [program({ fields: '(func (export "_initialize") (param i32))' }), /does not export _initialize/],
    [program({ fields: '(data (i32.const 65536) "x")' }), /is not WebAssembly that the lab can run/],
    [new Uint8Array(200e6 + 1), /larger than 200 MB/],
  ];
  for (const [bytes, reason] of cases) await assert.rejects(loadProgram("bad.wasm", bytes), reason);
});

test("a wrong description is refused with its file, its key and what is allowed", async () => {
  for (const [key, value, hint] of [
    ["workload", "chess", /lin-kv/],
    ["servers", 12, /1 to 9/],
  ]) {
    const message = `bad.wasm cannot run: the program answers \`describe\` with \`"${key}": ${JSON.stringify(value)}\`, which is not valid`;
    await assert.rejects(loadProgram("bad.wasm", program({ [key]: value })), { message, hint });
  }
});

test("a file with keys of its own runs, and the log names those of its answers", async () => {
  const plan = await loadProgram("node.wasm", program({ name: "mine", answer: { sends: [] } }));
  const lab = unwrap(Lab.open({ plan }));
  await lab.seekTime(1e6);
  assert.deepEqual(lab.programErrors(), []);
  assert.match(JSON.stringify(lab.programLog()), /ignores the unknown key \\"sends/);
  lab.free();
});

test("150 servers can take turns on a few memories, and each run stays as it is alone", async () => {
  const plan = await loadProgram(EXAMPLE, await example());
  const alone = await played(plan, 9e5);
  assert.deepEqual(alone.errors, []);
  const labs = Array.from({ length: 75 }, () => unwrap(Lab.open({ plan })));
  for (const until_us of [3e5, 6e5, 9e5]) for (const lab of labs) await lab.seekTime(until_us);
  assert.deepEqual(new Set(labs.map((lab) => lab.fingerprint())), new Set([alone.fingerprint]));
  for (const lab of labs) lab.free();
});

test("a link whose file has changed is not called damaged", async () => {
  const lab = unwrap(Lab.open({ plan: await loadProgram(EXAMPLE, await example()) }));
  await lab.seekTime(1e6);
  const link = unwrap(lab.link());
  await loadProgram(EXAMPLE, program());
  const again = unwrap(Lab.open({ link }));
  await again.arrive();
  assert.match(again.provenance().text, /differs from the shared run.* The program file has changed since the link was made\.$/);
});

test("the manual's script runs a file, and its test finds the example's bug", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "program-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const installed = join(folder, "node_modules/netsplit");
  mkdirSync(installed, { recursive: true });
  await writeModule(DIST, installed, { labFolder: wasmFolderFor(DIST) });
  for (const name of ["testing.js", "invariants.js"]) cpSync(join(ROOT, "npm", name), join(installed, name));
  const exports = { ".": "./netsplit.js", "./testing": "./testing.js" };
  writeFileSync(join(installed, "package.json"), JSON.stringify({ type: "module", exports }));
  const [, script] = /```js\n(.*?)```/s.exec(readFileSync(join(ROOT, "docs/reference/program-files.md"), "utf8"));
  writeFileSync(join(folder, "script.mjs"), script);
  writeFileSync(join(folder, "node.wasm"), await example());
  const { stdout, stderr } = spawnSync(process.execPath, ["script.mjs"], { cwd: folder, encoding: "utf8" });
  assert.match(stdout, /status: 'holds'/);
  assert.match(stderr, /lineariz/i);
});
