// www/app/engine/ by itself, in Node: the handler API, errors and containment.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { ENGINE_DEFINE, ENGINE_WASM } from "../../../../scripts/site/engine.mjs";
import { FAMILIAR, RUNAWAYS } from "../../support/programs.mjs";

const entryPoints = [fileURLToPath(new URL("../../../../www/app/engine/engine.ts", import.meta.url))];
const { outputFiles } = await build({ entryPoints, bundle: true, globalName: "bundle", define: ENGINE_DEFINE, write: false });
const { QuickJsEngine } = new Function(`${outputFiles[0].text}; return bundle`)();
const engine = new QuickJsEngine(await WebAssembly.compile(readFileSync(ENGINE_WASM)), () => true);

/** Starts n0, whose wall clock is 5 s ahead. `first` is its first answer. */
function start(code, fields = {}, startUs = 0) {
  const program = engine.start(code);
  const give = (input, now_us = startUs) =>
    JSON.parse(program.answer(JSON.stringify({ now_us, wall_us: now_us + 5e6, ...input })));
  const first = give({ start: { id: "n0", ids: ["n0", "n1", "n2"], neighbors: ["n1"], seed: 1, ...fields } });
  return { first, give, free: program.free, receive: (body, src = "c1") => give({ message: { src, dest: "n0", body } }) };
}
const printed = ({ log = [], error }) => (error ? assert.fail(error.message) : log.map(({ text }) => text));
const GO = { type: "go", msg_id: 7 };

test("sends and replies carry their lines, and shown fields come only when they change", () => {
  const node = start(
    `const seen = new Set(node.saved);
    node.on("go", (body, src) => {
      node.send(node.neighbors[0], body);
      return { seen, src, peers: node.peers };
    });
    node.show(() => ({ seen }));`,
    { saved: ["ü😀"] },
  );
  assert.deepEqual(node.first, { show: { seen: ["ü😀"] } });
  const forwarded = { dest: "n1", body: { type: "go" }, line: 3 };
  const body = { type: "go_ok", seen: ["ü😀"], src: "c1", peers: ["n1", "n2"], in_reply_to: 7 };
  assert.deepEqual(node.receive(GO), { send: [forwarded, { dest: "c1", body, line: 2 }] });
  assert.deepEqual(node.receive({ type: "go" }), { send: [forwarded] });
});

test("a wrapper's caller gets the line if it names the message's type", () => {
  const node = start(
    `const tell = (type) => node.send("n1", { type });
    const ask = (type) => node.call("n1", { type });
    const handle = (type, handler) => node.on(type, handler);
    const direct = () => node.send("n1", { type: "a" });
    handle("go", () => {
      tell("a");
      ask('b');
      direct("a");
      tell("constructor");
      tell(["c", "d"].join(""));
      return {};
    });`,
  );
  const lines = node.receive(GO).send.map(({ line }) => line);
  assert.deepEqual(lines, [6, 7, 4, 9, 1, 5]);
});

test("a shown log is read again only when it or another field changes, and a change carries its handler's line", () => {
  const node = start(
    `let [reads, commit] = [0, 0];
    const log = [{ term: 1, get value() { return ++reads; } }];
    node.on("idle", () => {});
    node.on("append", () => void log.push({ term: 1 }));
    node.on("replace", () => void (log[1] = { term: 2 }));
    node.on("commit", () => void commit++);
    node.show(() => ({ role: "leader", commit, log }));`,
  );
  const after = (type) => node.receive({ type });
  const shown = (commit, value, term, line) => ({ show: { role: "leader", commit, log: [{ term: 1, value }, { term }] }, line });
  assert.deepEqual(after("idle"), {});
  assert.deepEqual(after("append"), shown(0, 2, 1, 4));
  assert.deepEqual(after("replace"), shown(0, 3, 2, 5));
  assert.deepEqual(after("commit"), shown(1, 4, 2, 6));
});

test("outside Raft's state, a change inside an entry of a shown log appears at once", () => {
  const node = start('const log = [{ term: 1 }]; node.on("go", () => void (log[0].acks = 2)); node.show(() => ({ log }));');
  assert.deepEqual(node.receive(GO).show, { log: [{ term: 1, acks: 2 }] });
  assert.match(start("node.show(async () => ({}))").first.error.message, /A promise cannot be sent, saved or shown/);
});

test("a change carries the line of the call whose reply caused it, although the step also answers a client", () => {
  const node = start(
    `let done = false;
    node.on("go", async () => {
      await node.call("n1", { type: "get" });
      done = true;
    });
    node.show(() => ({ done }));`,
  );
  assert.equal(node.receive({ type: "get_ok", in_reply_to: node.receive(GO).send[0].body.msg_id }, "n1").line, 3);
});

test("a call ends once, with its reply or a timeout, and never with a reply from before a crash", () => {
  const code = 'node.on("go", (body) => node.call("n1", body, 50));';
  const node = start(code);
  const reply = { type: "go_ok", value: 3, in_reply_to: node.receive(GO).send[0].body.msg_id };
  assert.deepEqual(node.receive(reply, "n1"), { send: [{ dest: "c1", body: { ...reply, in_reply_to: 7 }, line: 1 }] });
  assert.deepEqual(node.receive(reply, "n1"), {});
  const restarted = start(code, {}, 1000);
  restarted.receive(GO);
  assert.deepEqual(restarted.receive(reply, "n1"), { wake_us: 51_000 });
  assert.equal(restarted.give({ wake: true }, 51_000).send[0].body.code, 0);
});

test("a message that is built from a reply is no reply itself", () => {
  const node = start('node.send("n2", { ...(await node.call("n1", { type: "get" })), type: "put" });');
  const { send } = node.receive({ type: "get_ok", value: 3, in_reply_to: node.first.send[0].body.msg_id }, "n1");
  assert.deepEqual(send[0].body, { type: "put", value: 3 });
});

test("messages wait for a top-level await, a reply waits for its save, and a failed write is error 13", () => {
  const node = start('await node.save(1); node.on("go", async () => { await node.save(2); });');
  assert.deepEqual([node.first, node.receive(GO), node.give({ persisted: true })], [{ save: [1] }, {}, { save: [2] }]);
  assert.equal(node.give({ persisted: true }).send[0].body.type, "go_ok");
  node.receive(GO);
  assert.equal(node.give({ persisted: false }).send[0].body.code, 13);
});

test("timers run in order with promise jobs between them, and an interval does not catch up", () => {
  const node = start(`setInterval(console.log, 10, "c"); node.sleep(5).then(() => console.log("a"));
    setTimeout(() => console.log("b", performance.now()), 5); clearTimeout(setTimeout(console.log));`);
  assert.equal(node.first.wake_us, 5000);
  const late = node.give({ wake: true }, 100_000);
  assert.deepEqual([printed(late), late.wake_us], [["a", "b 100", "c"], 110_000]);
});

test("the code sees the node's clock in UTC, seeded randomness, and nothing of its host", (t) => {
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  t.after(() => (process.env.TZ = timeZone));
  process.env.TZ = "Asia/Tokyo";
  const print = (values, fields) => printed(start(`console.log(${values})`, fields).first)[0];
  assert.equal(print("Date.now(), Date(), +new Date(1970, 0)"), "5000 Thu Jan 01 1970 00:00:05 GMT+0000 0");
  assert.equal(print("Math.random()"), print("Math.random()"));
  assert.notEqual(print("Math.random()"), print("Math.random()", { seed: 2 }));
  for (const name of "window document fetch localStorage process require WebAssembly WeakRef Intl std os prelude".split(" "))
    assert.equal(print(`node.on.constructor("return typeof ${name}")()`), "undefined", name);
  assert.equal(print('structuredClone({ a: new Map([[1, new Set("x")]]) })'), '{a: Map {1 => Set {"x"}}}');
  assert.equal(print("Array(1e5).fill(globalThis)").length, 1001);
});

test("async functions of every form keep their meaning, and handled rejections halt nothing", () => {
  const { first } = start(`class A { async f() { return 1 } }
    class B extends A { x = 2; static async g() { return arguments[0] } async f() { return await super.f() + this.x } }
    const o = { async async(n) { var n = n || 0; return n }, p: async x => async y => ({ x, y }), async *g() { yield 6 } };
    console.log(await new B().f(), await B.g(4), await o.async(5), await (await o.p(1))(2), (await o.g().next()).value);
    try { await bad() } catch {}
    bad().finally(() => {}).catch(() => {});
    await Promise.allSettled([bad(), new Promise((_, reject) => reject())]);
    await Promise.any([bad(), 1]);
    async function bad() { throw new Error("async") }async function other() {} // the end`);
  assert.deepEqual(printed(first), ["3 4 5 {x: 1, y: 2} 6"]);
});

/** The error of a handler whose second line is this one. */
function errorOf(line, prefix = "") {
  const node = start(`node.on("go", ${prefix}() => {\n${line}\n});`);
  return node.receive(GO).error ?? node.give({ wake: true }, 1e6).error;
}

for (const [code, message, line = 2] of [
  ["let = 1 1", /^SyntaxError/],
  ["  console.log(a b)", /Unexpected token 'b' in column 17$/],
  ["if (a) else {}", /Unexpected token 'else' in column 8$/],
  ['const a = "b', /Unterminated string constant in column 11$/],
  ["if (true) {", /^SyntaxError/, 3],
  ["await node.save(1)", /outside an async function/],
  ['import("fs")', /without import/],
  ["console.log();\nwhile (true) {}", /^time$/, 3],
  ["let done;\nwhile (!done) {}", /^time$/, 3],
  ["cuont++", /'cuont' is not defined/],
  ["const a = 1;\n\nconst b = cuont;", /'cuont' is not defined/, 4],
  ["const a = 1;\n\na = 2;", /read-only/, 4],
  ["const a = 1;\nfor (const b of a) {}", /not iterable/, 3],
  ["const a = 1;\nconst { b } = node.saved;", /TypeError/, 3],
  ["const seen = new Set(); seen.push(1)", /seen\.push is not a function/],
  ["node.peers.forEach(async () => { await 0; node.reply() })", /node\.reply is not a function/],
  ['node.call("n1", { type: "a" }).then((reply) => reply.a.b)', /'b' of undefined/],
  ["Promise.all([(async () => null.a)()])", /of null/],
  ["new Promise(() => null.a)", /of null/],
  ["setTimeout(async () => null.a)", /of null/],
  ["setTimeout(console.log(), 1)", /needs a function/],
  ['node.send(node.peers, { type: "a" })', /one node's id/],
  ['node.send("n1", "a")', /a body with a type/],
  ['node.on("go", () => {})', /already has a handler, in line 1/],
  ["node.show(() => { a: 1 })", /returns an object/],
  ["return { value: node.sleep(1) }", /await missing/, 1],
  ['const reply = node.call("n1", { type: "a" });\nif (reply.type) return;', /line 3 reads its "type". Is an await missing/],
  ['const { value } = node.call("n1", { type: "a" });', /reads "value" of a promise. Is an await missing/],
  ["const ask = async () => ({});\ntry { ask().granted } catch {}", /"granted" of a promise/, 3],
  ["for (const reply of Promise.all([]));", /iterates over a promise/],
  ["crypto.getRandomValues(16)", /needs a typed array/],
  ["return [1]", /must return an object/, 1],
  ['throw "up"', /Uncaught up/, 1],
  ["throw { get a() { throw 1 } }", /Error/, 1],
])
  test(`the mistake ${JSON.stringify(code)} is explained at its line`, () => {
    const error = errorOf(code);
    assert.match(error.message ?? error.kind, message);
    assert.equal(error.line, line);
  });

const CALL = 'node.call("n1", { type: "a" })';
const SEND = 'node.send("n1", { type: "a" })';

// The arrow marks the line to blame.
for (const code of [
  "while (true) {\nnode.sleep(9); // <-\n}",
  `while (true) {\nfor (const peer of node.peers) ${SEND};\nnode.sleep(9); // <-\n}`,
  "while (true) {\nconsole.log(1);\ntry { node.sleep(9) } catch {} // <-\n}",
  "while (Date.now() < 9e9)\nnode.sleep(9); // <-",
  `for (;;) {\ntry { ${CALL} } catch {} // <-\n}`,
  `let reply;\ndo {\nreply = ${CALL}; // <-\n} while (reply);`,
  "while (true) {\nnode.save(1); // <-\n}",
  `while (true) {\n${SEND}; // <-\n}`,
  `while (true) {\nawait ${SEND}; // <-\n}`,
  "while (true) {\nsetTimeout(() => {}, 9); // <-\n}",
  "const wait = (ms) => new Promise((done) => setTimeout(done, ms));\nwhile (true) {\nwait(9); // <-\ntick();\n}\nasync function tick() {}",
  "async function tick() { await node.sleep(9) }\nwhile (node.id) {\ntick(); // <-\n}",
  "async function pause() {\nnode.sleep(9); // <-\n}\nwhile (true) await pause();",
  "async function again() {\nnode.sleep(9); // <-\nagain();\n}\nagain();",
])
  test(`the missing await in ${JSON.stringify(code)} is found`, () => {
    const line = code.split("\n").findIndex((text) => text.includes("// <-")) + 1;
    assert.deepEqual(start(code).first.error, { kind: "await", line });
  });

test("a loop without its await halts long before the limit of timers, even if it catches the error", () => {
  const { log, error } = start("for (let n = 1; ; n++) try { node.sleep(9); if (n % 100 === 0) console.log(n) } catch {}").first;
  assert.equal(error.kind, "await");
  assert.ok(Number(log.at(-1).text) < 1000);
});

test("no await is blamed where the code waits, or where one value is too large", () => {
  const kindOf = (code) => start(code).first.error.kind;
  const tell = `async function tell() { await ${CALL} }`;
  assert.equal(kindOf(`${tell} while (true) { for (let n = 0; n < 2000; n++) tell(); await node.sleep(9); }`), "messages");
  assert.equal(kindOf(`${tell} node.peers.forEach(tell); node.save(1);\nwhile (node.id) {}`), "time");
  assert.equal(kindOf('while (true) node.save("x".repeat(1e5));'), "size");
});

test("thousands of timers, calls in the background and a promise's own fields are no mistakes", () => {
  const { first } = start(`Promise.all(Array.from({ length: 3000 }, () => node.sleep(9)));
    for (let n = 0; ; n++) { if (n === 3000) break; setTimeout(() => {}, n); }
    node.save(1); ${CALL};
    const track = (promise) => (promise.then(() => (promise.isDone = true)), promise);
    const tasks = [track(node.sleep(9))];
    console.log(tasks[0].isDone, typeof tasks[0].then, String(tasks[0]), tasks[0] instanceof Object);`);
  assert.deepEqual(printed(first), ["undefined function [object Promise] true"]);
});

for (const tell of [
  `async function tell() { try { await ${CALL} } catch { await node.sleep(9); tell() } }`,
  `async function tell() { if (node.id) { await node.sleep(9); ${SEND} } }`,
  `const tell = () => new Promise((done) => { const again = () => { ${SEND}; setTimeout(again, 9) }; again() })`,
])
  test(`${tell} is no sleep, and may run in the background hundreds of times`, () =>
    assert.equal(start(`${tell}\nfor (let n = 0; n < 600; n++) tell();`).first.error, undefined));

for (const code of [
  `const calls = [1].map(() => ${CALL}); calls[0].then((reply) => (calls[0].own = reply)); calls.map((call) => call.own)`,
  `const call = ${CALL}; call.then(() => Object.assign(call, { own: 1 })); call.own`,
  `const mark = (task) => (task.own = true); const call = ${CALL}; call.finally(() => mark(call)); call.own`,
  "node.sleep(9).cancel?.()",
])
  test(`${code} reads a promise's own field`, () => assert.equal(start(code).first.error, undefined));

test("crypto gives UUIDs and bytes that depend only on the seed", () => {
  const print = (seed) =>
    printed(
      start(
        "for (const _ of [1, 2]) console.log(crypto.randomUUID()); console.log(...crypto.getRandomValues(new Uint32Array(2)))",
        {
          seed,
        },
      ).first,
    );
  assert.deepEqual(print(1), print(1));
  assert.equal(new Set([...print(1), ...print(2)]).size, 6);
  assert.match(print(1)[0], /^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
});

for (const [code, advice] of FAMILIAR)
  test(`${code} names its replacement`, () =>
    assert.match(start(`node.on("go", (req) => { ${code} });`).receive(GO).error.message, advice));

test("other errors get no advice", () => {
  for (const code of ["req.entry.term", "const body = undefined; body.term", "node.log.length"])
    assert.match(start(`node.on("go", (req) => { ${code} });`).receive(GO).error.message, /of undefined$/);
});

test("a message without a handler halts the node with advice", () => {
  assert.match(start("").receive(GO).error.message, /Add node\.on\("go"/);
});

const COUNTER = 'let count = 0; node.on("go", () => ({ count: ++count }));';
const count = (node) => node.receive(GO).send[0].body.count;

for (const [kind, code] of RUNAWAYS)
  test(`only its own node halts, for ${kind}: ${code}`, () => {
    const bystander = start(COUNTER);
    const error = errorOf(code, "async ");
    assert.equal(error.kind, kind, error.message);
    assert.deepEqual([count(bystander), count(start(COUNTER))], [1, 1]);
  });

test("memory runs out at the same step, whatever else the engine has run", () => {
  const steps = (between) => {
    const node = start('const kept = []; node.on("go", () => { kept.push(new Uint8Array(3e6)) });');
    let n = 0;
    for (; !node.receive(GO).error; n++) between();
    return n;
  };
  assert.deepEqual([steps(() => {}), steps(() => Array.from({ length: 10 }, () => start(COUNTER)))], [9, 9]);
});

test("programs keep their state when there are more than machines", () => {
  const nodes = Array.from({ length: 30 }, () => start(COUNTER));
  for (const round of [1, 2, 3]) for (const node of nodes) assert.equal(count(node), round);
});

test("neither starts nor steps leak", () => {
  const before = process.memoryUsage().external;
  for (let n = 0; n < 3000; n++) start(COUNTER).free();
  assert.ok(process.memoryUsage().external - before < 20e6);
  const node = start('node.on("go", async ({ text }) => ({ size: text.length }))');
  for (let n = 0; n < 1000; n++) assert.ok(node.receive({ ...GO, text: "x".repeat(30_000) }).send);
});
