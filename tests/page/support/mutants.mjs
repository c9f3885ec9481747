/** Judges code through the npm package, and tries it with each `await` and each save removed. */
import assert from "node:assert/strict";
import { parse } from "acorn";

/**
 * Tests code up to its first failure.
 * @returns the failure with its test's `index`. Its `text` is the test's name with the property, or "passed".
 */
export async function judge(lab, code, firstSeed = 1) {
  const stop = new AbortController();
  let first;
  const onProgress = ({ tests }) => {
    const index = tests.findIndex(({ failure }) => failure);
    if (index < 0) return;
    const { name, failure } = tests[index];
    first = { ...failure, index, text: `${name}: ${failure.property}` };
    stop.abort();
  };
  const { value, error } = await lab.testCode(code, { firstSeed, signal: stop.signal, onProgress });
  assert.ok(first || value?.passed, error?.message);
  return first ?? { text: "passed" };
}

/**
 * The code without one `await`, or without one call of `node.save` or of a function named `save` or `persist`.
 * A name quotes the changed line, as in `no save: await node.save(count);`. Equal names get numbers: `no save 2: …`.
 * @returns {{ name: string, code: string }[]}
 */
function mutantsOf(code) {
  const tree = parse(code, { ecmaVersion: "latest", allowAwaitOutsideFunction: true, locations: true });
  const [lines, counts] = [code.split("\n"), new Map()];
  const mutant = (kind, { start, loc }, end, replacement) => {
    const line = lines[loc.start.line - 1].trim();
    const n = (counts.get(kind + line) ?? 0) + 1;
    counts.set(kind + line, n);
    return { name: `no ${kind}${n > 1 ? ` ${n}` : ""}: ${line}`, code: code.slice(0, start) + replacement + code.slice(end) };
  };
  const isSave = ({ callee }) => /^(node\.save|(this\.)?(save|persist))$/.test(code.slice(callee.start, callee.end));
  return nodesOf(tree).flatMap((node) => {
    if (node.type === "AwaitExpression") return mutant("await", node, node.start + "await".length, "");
    return node.type === "CallExpression" && isSave(node) ? mutant("save", node, node.end, "Promise.resolve()") : [];
  });
}

/** A syntax tree's nodes, parents first. */
function nodesOf(node) {
  const children = Object.values(node).flat();
  return [node, ...children.filter((child) => child?.type).flatMap(nodesOf)];
}

/**
 * Asserts that exactly the harmless mutants pass the lab's exercise.
 * @param {Record<string, string>} harmless for each such mutant's name, the reason
 */
export async function assertMutantsFail(lab, code, harmless = {}) {
  const passing = [];
  for (const mutant of mutantsOf(code)) if ((await judge(lab, mutant.code)).text === "passed") passing.push(mutant.name);
  assert.deepEqual(passing.sort(), Object.keys(harmless).sort(), "the mutants that pass must be those listed as harmless");
}
