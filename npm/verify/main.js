// The command `netsplit-page verify`.

import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { loadEngine, unwrap, verifyScenario } from "../netsplit.js";
import { decoded } from "../text.js";

/** The exit statuses of `netsplit verify`. */
const PASSED = 0;
const FAILED = 1;
const UNUSABLE = 2;
const UNPACKED_MAX = 64 << 20;

/** Prints the result of each file, and returns the exit status. */
export async function verify(files) {
  await loadEngine();
  let status = PASSED;
  for (const file of files) {
    try {
      status = Math.max(status, verifyFile(file));
    } catch (error) {
      console.error(`${file}: ${error.code === "ENOENT" ? "there is no such file" : error.message}`);
      status = UNUSABLE;
    }
  }
  return status;
}

function verifyFile(file) {
  const { passed, checks, skipped, errors, failures, notices } = unwrap(verifyScenario(file, textIn(file), { run_code: true }));
  for (const diagnostic of [...errors, ...notices]) console.error(located(diagnostic));
  if (errors.length > 0) return UNUSABLE;
  const counted = `${checks} ${checks === 1 ? "check" : "checks"}`;
  const extent = skipped ? "checked the form of this exercise; netsplit-grade runs its tests" : counted;
  console.log(`${passed ? "ok    " : "FAILED"} ${file}: ${extent}`);
  for (const failure of failures) console.log(`       ${located(failure)}`);
  return passed ? PASSED : FAILED;
}

export const located = ({ place, message, hint }) =>
  `${place.file}:${place.line}:${place.column}: ${message}${hint && `\n  hint: ${hint}`}`;

export function textIn(file) {
  const bytes = readFileSync(file);
  return decoded(/\.gz$/i.test(file) ? gunzipSync(bytes, { maxOutputLength: UNPACKED_MAX }) : bytes);
}
