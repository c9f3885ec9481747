/** The built-in exercises with right and wrong solutions. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

/** The exercise's solution from tests/support/solutions/, after these replacements. */
export function solution(name, ...edits) {
  let code = readFileSync(new URL(`../../support/solutions/${name}.js`, import.meta.url), "utf8");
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
const LATE_REPLY = [
  [/\(\{ (message|delta) \}\) =>/, "async ({ $1 }) =>"],
  [/(peers\) \{?\s*)tell/, "$1await tell"],
];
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
      [echo(["body.echo", "body"]), "No faults: echoed"],
      [echo(["body.echo", "body.echo || 1"]), "No faults: echoed"],
      [echo(["body.echo", "body.msg_id"]), "No faults: echoed"],
      [
        echo([/\(body\).*/, "async (body) => { globalThis.last = body.echo; await node.sleep(200); return { echo: last }; });"]),
        "No faults: echoed",
      ],
      [echo([/\(body\).*/, "async (body) => { await node.sleep(900); return body; });"]), "No faults: enough-succeed"],
    ],
    others: [echo([/\(body\).*/, "async ({ echo }) => { await node.sleep(300); return { echo }; });"])],
  },
  "unique-ids": {
    drawn: /n1 issues a duplicate id/,
    start: /^Crashes: distinct-ids/,
    wrong: [
      [uniqueIds(["{ id }", "{ id: [node.id, count] }"]), "No faults: distinct-ids"],
      [uniqueIds(["++count", "count + 1"], ["save(count);", "save(count + 1); count++;"]), "No faults: distinct-ids"],
      [uniqueIds(["save(count)", "save(count - 1)"]), "Crashes: distinct-ids"],
      [uniqueIds([/\$\{node.id\}-/, ""]), "No faults: distinct-ids"],
      [uniqueIds(["await node.save", "if (count % 10 === 0) await node.save"]), "Crashes: distinct-ids"],
      [EPOCHS.replace("await ", ""), "Slow disks: distinct-ids"],
      [ids("Date.now()"), "Clock jumps too: distinct-ids"],
      [ids("start, n++"), "Clock jumps too: distinct-ids"],
      [ids("Math.floor(Math.random() * 10000)"), "Many at once: distinct-ids"],
    ],
    others: [ids("Math.random()"), ids("crypto.randomUUID()"), EPOCHS],
  },
  broadcast: {
    drawn: /Value \d+ is missing on .*never sent again|never sent again.*Value \d+ is missing on/,
    start: /^Lost messages: values-spread/,
    wrong: [
      [broadcast(TRIES), "A long partition: values-spread"],
      [broadcast(BACKOFF), "A partition: values-spread"],
      [broadcast(...LATE_REPLY), "Lost messages: enough-succeed"],
      [broadcast(["node.peers", "node.neighbors"]), "No faults: values-spread"],
      [broadcast(['reply.type !== "error"', "reply"]), "Lost messages: values-spread"],
      [BATCHES.replace("batch.forEach((value) => values.delete(value))", "values.clear()"), "No faults: values-spread"],
      [gossip(500), "No faults: few-messages"],
    ],
    others: [gossip(1000), gossip(2000), BATCHES, broadcast(["500", "250"]), broadcast([", 500", ""])],
  },
  counter: {
    drawn: /n2 (counts too much|ends with a total)/,
    start: /^Duplicates: counter-total/,
    wrong: [
      [counter([/Math.max.*/, "sum;"]), "Lost messages: counter-total"],
      [counter(TRIES), "A long partition: counter-total"],
      [counter(BACKOFF), "A long partition: counter-total"],
      [counter(...LATE_REPLY), "Lost messages: enough-succeed"],
      [additions("0", "sums[src + msg_id] = delta;"), "Lost messages: counter-total"],
      [additions("sums[node.id]"), "No faults: counter-total"],
      [
        additions("sums[node.id]", "if (id > (this[src] ?? 0)) [this[src], sums[src + id]] = [id, delta];").replaceAll(
          "this",
          "globalThis",
        ),
        "Lost messages: counter-total",
      ],
      [SUMS.replace(/Math.max.*?\]\)/, "id === node.id ? sums[id] : body.sums[id]"), "Lost messages: counter-total"],
    ],
    others: [additions("Math.random()"), SUMS, counter(["500", "200"]), counter(["500", "2000"])],
  },
  register: {
    drawn: /reads x = \d+ after client \d wrote/,
    start: /^Partitions: linearizable/,
    wrong: [
      [register([/await quorum.*\s+return/, "return"]), "Late messages: linearizable"],
      [
        register(["value } = copies.reduce(newer)", "value } = copies.reduce((a, b) => (a.value > b.value ? a : b))"]),
        "A lower value: linearizable",
      ],
      [register(["value } = copies.reduce(newer)", "value } = copies[0]"]), "Partitions: linearizable"],
      [
        register([/await quorum.*\s+return/, "copy = newer(copy, { version, value }); return"]),
        "An unfinished write: linearizable",
      ],
      [register([/version, value \}\);\s+return/, "version: version + 1, value }); return"]), "Partitions: linearizable"],
      [register(["newer(copy, { version, value })", "{ version, value }"]), "No faults: linearizable"],
      [
        register([/copy = newer.*\n.*/, "const next = newer(copy, { version, value }); await node.save(next); copy = next;"]),
        "Concurrent writes: linearizable",
      ],
      [register(["copies.reduce(newer).version", "copy.version"]), "A lower value: linearizable"],
      [register([" || a.value - b.value", ""]), "Concurrent writes: linearizable"],
      [register(["node.saved ?? ", ""]), "All restart: linearizable"],
      [register(["> node.ids.length / 2", "=== node.ids.length"]), "One server down: requests-resume"],
      [
        register(
          ['if (reply.type !== "error") got.push(reply)', 'got.push(reply.type === "error" ? copy : reply)'],
          ["id, body", "id, body, 200"],
        ),
        "Partitions: linearizable",
      ],
      [ONE_COPY, "One server down: requests-resume"],
    ],
    others: [
      register([
        "const reply = await node.call(id, body);",
        'let reply; for (let n = 0; n < 4 && (reply?.type ?? "error") === "error"; n++) reply = await node.call(id, body, 200);',
      ]),
      log(),
    ],
  },
  election: {
    drawn: /Term 1 has two leaders/,
    start: /^A voter restarts: one-leader/,
    empty: /^No faults: leader-elected/,
    wrong: [
      [election([/\{ term, vote \}/g, "{ term }"]), "A voter restarts: one-leader"],
      [election([/\{ term, vote \}/g, "{ vote }"]), "A voter restarts: one-leader"],
      [election(["node.saved ?? ", ""]), "A voter restarts: one-leader"],
      [
        election([/vote = src;([^}]*\}\);)/, "$1 vote = src;"], ["save({ term, vote })", "save({ term, vote: src })"]),
        "Two candidates: one-leader",
      ],
      [election([/vote = src;([^}]*\}\);)/, "$1 vote = src;"]), "A voter restarts: one-leader"],
      [election([" || term !== body.term", ""]), "Late votes: one-leader"],
      [election([" || term !== body.term", ' || role !== "candidate"']), "Late votes: one-leader"],
      [election(['  role = "follower";\n', '  [role, vote] = ["follower", null];\n']), "A latecomer: one-leader"],
      [election(["seen <= term", "seen < term"]), "A partition: one-leader"],
      [election([/node.send.*/, ""]), "No faults: leader-stays"],
      [election([/return;\s+resetTimer\(\);\s+for/, "return; for"]), "No faults: leader-stays"],
      [election(["}, 200", "}, 700"]), "No faults: leader-stays"],
      [election([" + Math.random() * 500", ""]), "No faults: leader-elected"],
      [election([/resetTimer\(\);(\s+await node.save.*\s+let votes)/, "$1"]), "A partition: leader-elected"],
      [election([/\[term, vote, role\] = \[seen.*/, "[term, vote] = [seen, null];"]), "A follower returns: one-leader"],
      ['node.show(() => ({ role: node.id === "n0" ? "leader" : "follower", term: 1 }));', "A partition: leader-elected"],
    ],
    others: [log(), election(...SHORT), election(...LONG), election(PRE_VOTE, HEARD)],
  },
  lock: {
    drawn: /Two clients hold the lock/,
    start: /^Crashes: (one-holder|rising-tokens)/,
    wrong: [
      [lock([/\{ holder, token \}/g, "{ token }"]), "Crashes: one-holder"],
      [lock([/null;\s+await.*/, "null; await node.save({ holder });"]), "Crashes: rising-tokens"],
      [
        lock([/holder = client;(.*?)await[^\n]*/s, "$1await node.save({ holder: client, token }); holder = client;"]),
        "No faults: one-holder",
      ],
      [lock([/holder = null;\s+(await.*)/, "$1 holder = null;"]), "Crashes: free-lock-granted"],
      [lock(["token += 1", "token = Date.now()"]), "Clock jumps too: rising-tokens"],
      [lock(["holder = null;", ""]), "No faults: free-lock-granted"],
      [lock(["holder !== client", "!holder"]), "No faults: one-holder"],
      [
        lock([
          "holder = client;",
          "holder = client; const mine = token + 1; setTimeout(() => { if (token === mine) holder = null; }, 30000);",
        ]),
        "A long wait: one-holder",
      ],
    ],
    others: [
      lock(["if (holder)", "if (holder && holder !== client)"]),
      lock(
        ["token += 1", "token += 10"],
        ["if (holder !== client) return;\n  holder = null;", "if (holder === client) holder = null;"],
      ),
    ],
  },
  "replicated-log": {
    drawn: /reads x = \d+ after client \d wrote/,
    start: /^Partitions: linearizable/,
    wrong: [
      [log([LEAD, "body.lastTerm - lastTerm()"]), "Partitions: linearizable"],
      [log([LEAD, "body.length - log.length"]), "An old leader returns: linearizable"],
      [log([LEAD, "Math.min(body.lastTerm - lastTerm(), body.length - log.length)"]), "An old leader returns: requests-resume"],
      [log([LEAD, "Math.max(body.lastTerm - lastTerm(), body.length - log.length)"]), "Partitions: linearizable"],
      [log([LEAD, "body.length - log.length || body.lastTerm - lastTerm()"]), "An old leader returns: linearizable"],
      [log(["lastTerm: lastTerm()", "lastTerm: term"]), "Partitions: linearizable"],
      [log(["lead < 0", "lead <= 0"]), "No faults: requests-resume"],
      [log(["{ term, vote, log }", "{ term, log }"]), "A voter restarts: one-leader"],
      [log(["{ term, vote, log }", "{ term, vote }"]), "A short log: linearizable"],
      [log([/if \(lastTerm\(\) < term.*/, "{"]), "A short log: linearizable"],
      [
        log([
          "// A read appends the last value again.",
          'if (body.type === "read") return { value: log.at(-1)?.value ?? null };',
        ]),
        "Partitions: linearizable",
      ],
      [log([/node.send.*/, ""]), "No faults: requests-resume"],
      [log(["if (term === body.term) role", "role"]), "Late votes: one-leader"],
      [log([/vote = src;(.*?save\(\);)/s, "$1 vote = src; await save();"]), "Two candidates: one-leader"],
    ],
    others: [log(...SHORT), log(...LONG), register()],
  },
};
