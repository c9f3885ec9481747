/** Program files: the example's, as a user builds it, and small ones in the text format. */
import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import binaryen from "binaryen";
import { ROOT } from "./harness.mjs";

const WASM = "wasm32-unknown-unknown";
export const EXAMPLE = "primary_backup.wasm";

let built;

/** The debug build of `examples/primary-backup`. */
export const example = () => (built ??= buildExample("dev"));

/** @param {"dev" | "release"} profile */
export async function buildExample(profile) {
  const options = ["--locked", "--package", "primary-backup", "--target", WASM, "--profile", profile];
  await promisify(execFile)("cargo", ["build", ...options], { cwd: ROOT });
  const folder = profile === "dev" ? "debug" : profile;
  return readFile(join(process.env.CARGO_TARGET_DIR ?? join(ROOT, "target"), WASM, folder, EXAMPLE));
}

/** @param {string} text a module */
export function assemble(text) {
  const module = binaryen.parseText(text);
  module.setFeatures(binaryen.Features.All);
  const bytes = Buffer.from(module.emitBinary());
  module.dispose();
  return bytes;
}

const quoted = (json) => JSON.stringify(JSON.stringify(json));

/**
 * A program that answers every input with `answer`, and never a request.
 * @param {object} parts
 * @param {string} [parts.onN1] the instructions that only the server n1 runs, at each input
 * @param {string} [parts.fields] further fields of the module
 * @param {string} [parts.pages] the initial size of the memory, and its maximum
 */
export function program({ onN1 = "", fields = "", pages = "1", answer = {}, workload = "lin-kv", ...described } = {}) {
  return assemble(`(module
    ${fields}
    (memory (export "memory") ${pages})
    (global $length (mut i32) (i32.const 0))
    (data (i32.const 0) ${quoted({ version: 1, workload, servers: 3, ...described })})
    (data (i32.const 256) ${quoted(answer)})
    (func (export "netsplit_input") (param i32) (result i32) (global.set $length (local.get 0)) (i32.const 1024))
    ;; Only the inputs of n1 have the bytes :"n1
    (func $is_n1 (result i32)
      (loop $next
        (if (i32.eq (i32.load offset=1020 (global.get $length)) (i32.const 0x316e223a)) (then (return (i32.const 1))))
        (global.set $length (i32.sub (global.get $length) (i32.const 1)))
        (br_if $next (global.get $length)))
      (i32.const 0))
    (func (export "netsplit_answer") (if (call $is_n1) (then ${onN1} (nop))))
    ;; Only the key "describe" begins with a d.
    (func (export "netsplit_output") (result i32)
      (select (i32.const 0) (i32.const 256) (i32.eq (i32.load8_u (i32.const 1026)) (i32.const 100)))))`);
}

/**
 * A program that answers every input with `answer`, but with an 8 in place of its first 7 on the server n1.
 * @param {object} answer
 * @param {object} [described] further parts of the program
 */
export function dissenting(answer, described = {}) {
  const address = 256 + JSON.stringify(answer).indexOf("7");
  return program({ answer, onN1: `(i32.store8 (i32.const ${address}) (i32.const ${"8".charCodeAt(0)}))`, ...described });
}

/**
 * A program that answers every input with `start`, then so many times the letter x, and then `end`.
 * @param {string} start
 * @param {number} length
 * @param {string} end
 */
export function talkative(start, length, end) {
  const PAGE = 1 << 16;
  return assemble(`(module
    (memory (export "memory") ${Math.ceil(length / PAGE) + 2})
    (data (i32.const 0) ${quoted({ version: 1, workload: "lin-kv", servers: 3 })})
    (data (i32.const ${PAGE}) ${JSON.stringify(start)})
    (data (i32.const ${PAGE + start.length + length}) ${JSON.stringify(end)})
    (func $fill (memory.fill (i32.const ${PAGE + start.length}) (i32.const 120) (i32.const ${length})))
    (start $fill)
    (func (export "netsplit_input") (param i32) (result i32) (i32.const 1024))
    (func (export "netsplit_answer"))
    (func (export "netsplit_output") (result i32)
      (select (i32.const 0) (i32.const ${PAGE}) (i32.eq (i32.load8_u (i32.const 1026)) (i32.const 100)))))`);
}

/** For each way to exceed a limit: its program, and the kind of the error. */
export const HARMFUL = {
  "an endless loop": [{ onN1: "(loop $again (br $again))" }, "time"],
  "an endless loop of large fills": [
    {
      onN1: "(drop (memory.grow (i32.const 1000))) (loop $again (memory.fill (i32.const 65536) (i32.const 7) (i32.const 60000000)) (br $again))",
    },
    "time",
  ],
  "calls that double without a loop": [
    {
      fields: `(func $twice (param i32) (if (local.get 0) (then
        (call $twice (i32.sub (local.get 0) (i32.const 1))) (call $twice (i32.sub (local.get 0) (i32.const 1))))))`,
      onN1: "(call $twice (i32.const 60))",
    },
    "time",
  ],
  "an endless loop that grows by nothing": [{ onN1: "(loop $again (drop (memory.grow (i32.const 0))) (br $again))" }, "time"],
  "endless allocation": [{ onN1: "(loop $again (drop (memory.grow (i32.const 100))) (br $again))" }, "memory"],
  "endless recursion": [{ fields: "(func $deeper (call $deeper))", onN1: "(call $deeper)" }, "stack"],
  "a trap": [{ onN1: "(drop (i32.load (i32.const -8)))" }, "thrown"],
};
