// Opens the exercise that the command names.

import { existsSync, readFileSync } from "node:fs";
import { Lab, loadEngine, readScenario } from "../netsplit.js";
import { decoded } from "../text.js";
import { causeOf } from "./files.js";

/** The value of a Lab call. Its error is thrown. */
export function need({ ok, value, error }) {
  if (!ok) throw new Error([error.message, error.hint].filter(Boolean).join(" "));
  return value;
}

/**
 * The exercise's title, tests and starting code, and the source that opens it.
 * @param {string} name a built-in id or a scenario file
 */
export async function openExercise(name) {
  await loadEngine();
  const builtIn = Lab.open({ scenario: name });
  const isFile = !builtIn.ok && (/\.toml$/i.test(name) || existsSync(name));
  const source = isFile ? { plan: readPlan(name) } : { scenario: name };
  const lab = need(isFile ? Lab.open(source) : builtIn);
  const tests = lab.exercise()?.tests ?? [];
  if (tests.length === 0) throw new Error(`${name} is not an exercise with tests`);
  return { source, tests, code: lab.exercise().code, title: lab.scenario()?.title || name };
}

function readPlan(file) {
  let text;
  try {
    text = decoded(readFileSync(file));
  } catch (error) {
    throw new Error(`cannot read ${file}: ${causeOf(error)}`);
  }
  const { plan, diagnostics } = need(readScenario(file, text));
  if (!plan) throw new Error(diagnostics.map(({ place, message }) => `${file}:${place.line}: ${message}`).join("\n"));
  return plan;
}
