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

const edited =
  (name) =>
  (...edits) =>
    solution(name, ...edits);
const [echo, uniqueIds, broadcast, counter, register, election, lock, log] = [
  "echo",
  "unique-ids",
  "broadcast",
  "counter",
  "register",
  "election",
  "lock",
  "replicated-log",
].map(edited);

const ids = (id) => `const start = Date.now(); let n = 0; node.on("generate", () => ({ id: [node.id, ${id}] }));`;
const EPOCHS = `
  const epoch = (node.saved ?? 0) + 1;
  let n = 0;
  await node.save(epoch);
  node.on("generate", () => ({ id: [node.id, epoch, n++] }));`;
const gossip = (ms) => `
  const seen = new Set();
  node.on("broadcast", ({ message }) => { seen.add(message); });
  node.on("all", (body) => body.seen.forEach((value) => seen.add(value)));
  node.on("read", () => ({ messages: seen }));
  setInterval(() => node.peers.forEach((peer) => node.send(peer, { type: "all", seen })), ${ms});`;
const BATCHES = `
  const seen = new Set();
  const owed = new Map(node.peers.map((peer) => [peer, new Set()]));
  node.on("broadcast", ({ message }) => { seen.add(message); owed.forEach((values) => values.add(message)); });
  node.on("batch", ({ batch }) => batch.forEach((value) => seen.add(value)));
  node.on("read", () => ({ messages: seen }));
  setInterval(() => owed.forEach(async (values, peer) => {
    const batch = [...values];
    if (batch.length > 0 && (await node.call(peer, { type: "batch", batch })).type !== "error") batch.forEach((value) => values.delete(value));
  }), 300);`;
const SUMS = `
  const sums = Object.fromEntries(node.ids.map((id) => [id, 0]));
  node.on("add", ({ delta }) => { sums[node.id] += delta; });
  node.on("sums", (body) => node.ids.forEach((id) => { sums[id] = Math.max(sums[id], body.sums[id]); }));
  node.on("read", () => ({ value: Object.values(sums).reduce((a, b) => a + b) }));
  setInterval(() => node.peers.forEach((peer) => node.send(peer, { type: "sums", sums })), 700);`;
/** A counter that sends each addition with an id. */
const additions = (id, receive = "sums[id] = delta;") =>
  counter(["sum: sums[node.id]", `delta, id: ${id}`], [/\(\{ sum \}.*\n.*/, `({ id, delta, msg_id }, src) => { ${receive}`]);
const ONE_COPY = `
  let value = null;
  const serve = (body) => (node.id === "n0" ? { value: (value = body.value ?? value) } : node.call("n0", body));
  node.on("read", serve);
  node.on("write", serve);`;
/** The edits for election timeouts from `ms` to twice as long, and for this time between heartbeats. */
const timeouts = (ms, heartbeat) => [
  ["500 + Math.random() * 500", `${ms} + Math.random() * ${ms}`],
  ["}, 200", `}, ${heartbeat}`],
];
const [SHORT, LONG] = [timeouts(150, 50), timeouts(1000, 300)];
/** A candidate first asks whether a majority would vote for it. */
const PRE_VOTE = [
  "async function campaign() {",
  `let heard = -1000;
  node.on("poll", (body) => ({ ok: body.term >= term && role !== "leader" && performance.now() - heard > 400, term }));
  async function campaign() {
    resetTimer();
    const [polled, since] = [term, heard];
    const isWanted = await new Promise((done) => node.peers.forEach(async (peer) => {
      const reply = await node.call(peer, { type: "poll", term }, 400);
      if (reply.type !== "error") observe(reply.term);
      if (reply.ok) done(term === polled && heard === since);
    }));
    if (!isWanted) return;`,
];
const HEARD = ['  role = "follower";\n  resetTimer();', '  [role, heard] = ["follower", performance.now()];\n  resetTimer();'];
const TRIES = ["while (true)", "for (let n = 0; n < 30; n++)"];
const BACKOFF = [/while \(true\) \{([^;]*), 500\)/, "for (let ms = 500; ; ms *= 2) {$1, ms)"];
const LATE_REPLY = [[/\(\{ (message|delta) \}\) =>/, "async ({ $1 }) =>"], [/(peers\) \{?\s*)tell/, "$1await tell"]];
const LEAD = "body.lastTerm - lastTerm() || body.length - log.length";

/**
 * For each exercise: the text in the picture of its own run (`drawn`), the first failure of its starting code (`start`), `wrong`
 * solutions with their first failures, correct `others`, and its solution's `harmless` mutants. A failure is the test's name with
 * the property.
 */
export const EXERCISES = {
  echo: {
    drawn: /echoes the wrong value/,
    start: /^No faults: echoed/,
    wrong: [
      [echo(["body.echo", "body"]), /@/],
      [echo(["body.echo", "body.echo || 1"]), /@/],
      [echo(["body.echo", "body.msg_id"]), /@/],
      [echo([/\(body\).*/, "async (body) => { globalThis.last = body.echo; await node.sleep(200); return { echo: last }; });"]), /@/],
      [echo([/\(body\).*/, "async (body) => { await node.sleep(900); return body; });"]), /@/],
    ],
    others: [echo([/\(body\).*/, "async ({ echo }) => { await node.sleep(300); return { echo }; });"])],
  },
  "unique-ids": {
    drawn: /n1 issues a duplicate id/,
    start: /^Crashes: distinct-ids/,
    wrong: [
      [uniqueIds(["{ id }", "{ id: [node.id, count] }"]), /@/],
      [uniqueIds(["++count", "count + 1"], ["save(count);", "save(count + 1); count++;"]), /@/],
      [uniqueIds(["save(count)", "save(count - 1)"]), /@/],
      [uniqueIds([/\$\{node.id\}-/, ""]), /@/],
      [uniqueIds(["await node.save", "if (count % 10 === 0) await node.save"]), /@/],
      [EPOCHS.replace("await ", ""), /@/],
      [ids("Date.now()"), /@/],
      [ids("start, n++"), /@/],
      [ids("Math.floor(Math.random() * 10000)"), /@/],
    ],
    others: [ids("Math.random()"), ids("crypto.randomUUID()"), EPOCHS],
  },
  broadcast: {
    drawn: /Value \d+ is missing on .*never sent again|never sent again.*Value \d+ is missing on/,
    start: /^Lost messages: values-spread/,
    wrong: [
      [broadcast(TRIES), /@/],
      [broadcast(BACKOFF), /@/],
      [broadcast(...LATE_REPLY), /@/],
      [broadcast(["node.peers", "node.neighbors"]), /@/],
      [broadcast(['reply.type !== "error"', "reply"]), /@/],
      [BATCHES.replace("batch.forEach((value) => values.delete(value))", "values.clear()"), /@/],
      [gossip(500), /@/],
    ],
    others: [gossip(1000), gossip(2000), BATCHES, broadcast(["500", "250"]), broadcast([", 500", ""])],
  },
  counter: {
    drawn: /n2 (counts too much|ends with a total)/,
    start: /^Duplicates: counter-total/,
    wrong: [
      [counter([/Math.max.*/, "sum;"]), /@/],
      [counter(TRIES), /@/],
      [counter(BACKOFF), /@/],
      [counter(...LATE_REPLY), /@/],
      [additions("0", "sums[src + msg_id] = delta;"), /@/],
      [additions("sums[node.id]"), /@/],
      [additions("sums[node.id]", "if (id > (this[src] ?? 0)) [this[src], sums[src + id]] = [id, delta];").replaceAll("this", "globalThis"), /@/],
      [SUMS.replace(/Math.max.*?\]\)/, "id === node.id ? sums[id] : body.sums[id]"), /@/],
    ],
    others: [additions("Math.random()"), SUMS, counter(["500", "200"]), counter(["500", "2000"])],
  },
  register: {
    drawn: /reads x = \d+ after client \d wrote/,
    start: /^Partitions: linearizable/,
    wrong: [
      [register([/await quorum.*\s+return/, "return"]), /@/],
      [register(["value } = copies.reduce(newer)", "value } = copies.reduce((a, b) => (a.value > b.value ? a : b))"]), /@/],
      [register(["value } = copies.reduce(newer)", "value } = copies[0]"]), /@/],
      [register([/await quorum.*\s+return/, "copy = newer(copy, { version, value }); return"]), /@/],
      [register([/version, value \}\);\s+return/, "version: version + 1, value }); return"]), /@/],
      [register(["newer(copy, { version, value })", "{ version, value }"]), /@/],
      [register([/copy = newer.*\n.*/, "const next = newer(copy, { version, value }); await node.save(next); copy = next;"]), /@/],
      [register(["copies.reduce(newer).version", "copy.version"]), /@/],
      [register([" || a.value - b.value", ""]), /@/],
      [register(["node.saved ?? ", ""]), /@/],
      [register(["> node.ids.length / 2", "=== node.ids.length"]), /@/],
      [register(['if (reply.type !== "error") got.push(reply)', 'got.push(reply.type === "error" ? copy : reply)'], ["id, body", "id, body, 200"]), /@/],
      [ONE_COPY, /@/],
    ],
    others: [
      register(["const reply = await node.call(id, body);", 'let reply; for (let n = 0; n < 4 && (reply?.type ?? "error") === "error"; n++) reply = await node.call(id, body, 200);']),
      log(),
    ],
  },
  election: {
    drawn: /Term 1 has two leaders/,
    start: /^A voter restarts: one-leader/,
    empty: /^No faults: leader-elected/,
    wrong: [
      [election([/\{ term, vote \}/g, "{ term }"]), /@/],
      [election([/\{ term, vote \}/g, "{ vote }"]), /@/],
      [election(["node.saved ?? ", ""]), /@/],
      [election([/vote = src;([^}]*\}\);)/, "$1 vote = src;"], ["save({ term, vote })", "save({ term, vote: src })"]), /@/],
      [election([/vote = src;([^}]*\}\);)/, "$1 vote = src;"]), /@/],
      [election([" || term !== body.term", ""]), /@/],
      [election([" || term !== body.term", ' || role !== "candidate"']), /@/],
      [election(['  role = "follower";\n', '  [role, vote] = ["follower", null];\n']), /@/],
      [election(["seen <= term", "seen < term"]), /@/],
      [election([/node.send.*/, ""]), /@/],
      [election([/return;\s+resetTimer\(\);\s+for/, "return; for"]), /@/],
      [election(["}, 200", "}, 700"]), /@/],
      [election([" + Math.random() * 500", ""]), /@/],
      [election([/resetTimer\(\);(\s+await node.save.*\s+let votes)/, "$1"]), /@/],
      [election([/\[term, vote, role\] = \[seen.*/, "[term, vote] = [seen, null];"]), /@/],
      ['node.show(() => ({ role: node.id === "n0" ? "leader" : "follower", term: 1 }));', /@/],
    ],
    others: [log(), election(...SHORT), election(...LONG), election(PRE_VOTE, HEARD)],
  },
  lock: {
    drawn: /Two clients hold the lock/,
    start: /^Crashes: (one-holder|rising-tokens)/,
    wrong: [
      [lock([/\{ holder, token \}/g, "{ token }"]), /@/],
      [lock([/null;\s+await.*/, "null; await node.save({ holder });"]), /@/],
      [lock([/holder = client;([^]*?)await.*/, "$1await node.save({ holder: client, token }); holder = client;"]), /@/],
      [lock([/holder = null;\s+(await.*)/, "$1 holder = null;"]), /@/],
      [lock(["token += 1", "token = Date.now()"]), /@/],
      [lock(["holder = null;", ""]), /@/],
      [lock(["holder !== client", "!holder"]), /@/],
      [lock(["holder = client;", "holder = client; const mine = token + 1; setTimeout(() => { if (token === mine) holder = null; }, 30000);"]), /@/],
    ],
    others: [
      lock(["if (holder)", "if (holder && holder !== client)"]),
      lock(["token += 1", "token += 10"], ["if (holder !== client) return;\n  holder = null;", "if (holder === client) holder = null;"]),
    ],
  },
  "replicated-log": {
    drawn: /reads x = \d+ after client \d wrote/,
    start: /^Partitions: linearizable/,
    wrong: [
      [log([LEAD, "body.lastTerm - lastTerm()"]), /@/],
      [log([LEAD, "body.length - log.length"]), /@/],
      [log([LEAD, "Math.min(body.lastTerm - lastTerm(), body.length - log.length)"]), /@/],
      [log([LEAD, "Math.max(body.lastTerm - lastTerm(), body.length - log.length)"]), /@/],
      [log([LEAD, "body.length - log.length || body.lastTerm - lastTerm()"]), /@/],
      [log(["lastTerm: lastTerm()", "lastTerm: term"]), /@/],
      [log(["lead < 0", "lead <= 0"]), /@/],
      [log(["{ term, vote, log }", "{ term, log }"]), /@/],
      [log(["{ term, vote, log }", "{ term, vote }"]), /@/],
      [log([/if \(lastTerm\(\) < term.*/, "{"]), /@/],
      [log(["// A read appends the last value again.", 'if (body.type === "read") return { value: log.at(-1)?.value ?? null };']), /@/],
      [log([/node.send.*/, ""]), /@/],
      [log(["if (term === body.term) role", "role"]), /@/],
      [log([/vote = src;([^]*?save\(\);)/, "$1 vote = src; await save();"]), /@/],
    ],
    others: [log(...SHORT), log(...LONG), register()],
  },
};
