/** The built-in exercises with right and wrong solutions. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

/** The exercise's solution from tests/solutions/, after these replacements. */
export function solution(name, ...edits) {
  let code = readFileSync(new URL(`../../solutions/${name}.js`, import.meta.url), "utf8");
  for (const [from, to] of edits) {
    assert.notEqual(code.replace(from, to), code, `${name}.js lacks ${from}`);
    code = code.replace(from, to);
  }
  return code;
}

const NO_WAIT = [/await node.save/g, "node.save"];
const ids = (id) => `const start = Date.now(); let n = 0; node.on("generate", () => ({ id: [node.id, ${id}] }));`;
const gossip = (ms) => `
  const seen = new Set();
  node.on("broadcast", ({ message }) => { seen.add(message); });
  node.on("all", (body) => body.seen.forEach((value) => seen.add(value)));
  node.on("read", () => ({ messages: seen }));
  setInterval(() => node.peers.forEach((peer) => node.send(peer, { type: "all", seen })), ${ms});`;
const ONE_COPY = `
  let value = null;
  const serve = (body) => (node.id === "n0" ? { value: (value = body.value ?? value) } : node.call("n0", body));
  node.on("read", serve);
  node.on("write", serve);`;

/**
 * For each exercise: the text in the picture of its own run (`drawn`), the first failure of its starting code (`start`), `wrong`
 * solutions with their first failures, and correct `others`. A failure is the test's name with the property or the reason.
 */
export const EXERCISES = {
  echo: {
    drawn: /echoes the wrong value/,
    start: /^No faults: echoed/,
    wrong: [[solution("echo", ["body.echo", "body"]), /^No faults: echoed/]],
  },
  "unique-ids": {
    drawn: /n1 issues a duplicate id/,
    start: /^Crashes: distinct-ids/,
    wrong: [
      [solution("unique-ids", NO_WAIT), /^Crashes: distinct-ids/],
      [ids("Date.now()"), /^Clock jumps too: distinct-ids/],
      [ids("start, n++"), /^Clock jumps too: distinct-ids/],
    ],
    others: [ids("Math.random()")],
  },
  broadcast: {
    drawn: /Value \d+ is missing on .*never sent again|never sent again.*Value \d+ is missing on/,
    start: /^Lost messages: values-spread/,
    wrong: [
      [solution("broadcast", ["while (true)", "for (let n = 0; n < 8; n++)"]), /^A partition: values-spread/],
      [gossip(500), /^Messages per operation/],
    ],
    others: [gossip(1500)],
  },
  counter: {
    drawn: /n2 (counts too much|ends with a total)/,
    start: /^Duplicates: counter-total/,
    wrong: [[solution("counter", [/Math.max.*/, "sum;"]), /^Lost messages: counter-total/]],
    others: [
      solution(
        "counter",
        ["sum: sums[node.id]", "delta, id: Math.random()"],
        [/\(\{ sum \}.*\n.*/, "({ id, delta }) => { sums[id] = delta;"],
      ),
    ],
  },
  register: {
    drawn: /reads x = \d+ after client \d wrote/,
    start: /^Partitions: linearizable/,
    wrong: [
      [solution("register", [/await quorum.*\s+return/, "return"]), /^An unfinished write: linearizable/],
      [ONE_COPY, /^One server down: .*succe/],
    ],
    others: [solution("replicated-log")],
  },
  election: {
    drawn: /Term 1 has two leaders/,
    start: /^A voter restarts: one-leader/,
    empty: /^No faults: .*leader/,
    wrong: [
      [solution("election", [/\{ term, vote \}/g, "{ term }"]), /^A voter restarts: one-leader/],
      [solution("election", [/await node.save.*\s+let votes/, "let votes"]), /^A voter restarts: one-leader/],
      [solution("election", NO_WAIT), /^All restart: one-leader/],
      ['node.show(() => ({ role: node.id === "n0" ? "leader" : "follower", term: 1 }));', /^A partition: leader-elected/],
    ],
    others: [
      solution("replicated-log"),
      solution("election", ["500 + Math.random() * 500", "150 + Math.random() * 150"], ["}, 200", "}, 75"]),
    ],
  },
  lock: {
    drawn: /Two clients hold the lock/,
    start: /^Crashes: (one-holder|rising-tokens)/,
    wrong: [
      [solution("lock", [/\{ holder, token \}/g, "{ token }"]), /^Crashes: one-holder/],
      [solution("lock", NO_WAIT), /^Crashes: (one-holder|rising-tokens)/],
      [solution("lock", ["token += 1", "token = Date.now()"]), /^Clock jumps too: rising-tokens/],
      [solution("lock", ["holder = null;", ""]), /^No faults: .*succe/],
    ],
    others: [solution("lock", ["if (holder)", "if (holder && holder !== client)"])],
  },
  "replicated-log": {
    drawn: /reads x = \d+ after client \d wrote/,
    start: /^Partitions: linearizable/,
    wrong: [
      [solution("replicated-log", [" || body.length - log.length", ""]), /^Partitions: linearizable/],
      [solution("replicated-log", ["body.lastTerm - lastTerm() || ", ""]), /^An old leader returns: linearizable/],
    ],
  },
};
