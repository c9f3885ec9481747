// What `netsplit/testing` adds to the logic that tests/course/sessions/headless.rs covers, and the Lab calls that share that logic.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { ROOT } from "../support/harness.mjs";
import { installedPackage } from "../support/package.mjs";
import { dissenting, program } from "../support/program-files.mjs";

let project, simulate, Lab, loadProgram, openLink, unwrap;

before(async () => {
  project = await installedPackage();
  const entry = (file) => import(pathToFileURL(join(project, "node_modules/netsplit", file)));
  ({ simulate } = await entry("testing.js"));
  const netsplit = await entry("netsplit.js");
  await netsplit.default();
  ({ Lab, loadProgram, openLink, unwrap } = netsplit);
});

const read = (path) => readFile(join(ROOT, path), "utf8");

/** The error with which a test of Raft fails. */
async function failure(body, options = {}) {
  try {
    await simulate("raft/play", options, body);
  } catch (error) {
    return error;
  }
  assert.fail(`it passed: ${body}`);
}

test("the README's example is that of the manual, and the one for Node passes", async () => {
  const readme = await read("README.md");
  const manual = await read("docs/testing.md");
  const [, script] = /```js\n(import .*?)```/s.exec(manual);
  assert.ok(manual.includes(/```rust\n.*?```/s.exec(readme)[0]));
  await writeFile(join(project, "readme.mjs"), script);
  const options = { cwd: project, env: { PATH: process.env.PATH } };
  const { stdout } = await promisify(execFile)("node", ["--test-reporter=tap", "readme.mjs"], options);
  assert.match(stdout, /^# pass 1$/m);
});

test("the README's report is that of its test with the rule that it breaks", async () => {
  const [, rule, shown] = /`\.broken\("(\w+)"\)`.*?```text\n(.*?)\n```/s.exec(await read("README.md"));
  const aWriteSurvivesItsLeader = async (cluster) => {
    await cluster.ask("put z 7");
    cluster.crash(await cluster.one("leader"));
    assert.equal((await cluster.ask("get z")).response, "7");
  };
  const { message } = await failure(aWriteSurvivesItsLeader, { seeds: 10, broken: [rule] });
  const inOneLine = (text) => text.replaceAll("\n", " ");
  for (const part of shown.split("…")) assert.ok(inOneLine(message).includes(inOneLine(part)), `${part} is not in:\n${message}`);
});

test("the manual's report is a real one", async () => {
  const [, shown] = /```text\n(.*?#v1)/s.exec(await read("docs/testing.md"));
  const loseMajority = (cluster) => {
    cluster.crash("leader");
    cluster.crash("follower");
    return cluster.within("1 s", "1 server with role = leader");
  };
  const { message } = await failure(loseMajority, { size: 3 });
  for (const part of shown.split("…")) assert.ok(message.includes(part), `${part} is not in:\n${message}`);
});

test("a failed assertion stays that error, and gains a link to its moment", async () => {
  let fingerprint;
  const failsWithSeed2 = async (cluster) => {
    await cluster.ask("put z 7", { client: "client 2", of: "S3" });
    fingerprint = cluster.lab.fingerprint();
    assert.equal(cluster.lab.seed(), "1");
  };
  const error = await failure(failsWithSeed2, { seeds: 3 });
  assert.equal(error.actual, "2");
  for (const text of [error.message, error.stack]) assert.equal(text.match(/Seed 2 of raft\/play/g).length, 1);
  assert.equal(unwrap(await openLink(error.message.trim().split("\n").at(-1))).fingerprint(), fingerprint);
  assert.equal((await failure(failsWithSeed2, { seeds: 3, seed: 2n })).message, error.message);
});

test("a wrong argument, a missing await and a thrown text all fail with a report", async () => {
  for (const [body, cause] of [
    [(cluster) => cluster.crash("S1", "S2"), /does not take \(string, string\)/],
    [(cluster) => cluster.run(2000), /as in run\("2 s"\)/],
    [(cluster) => cluster.ask("get x", { from: "client 2" }), /`from`.*client, of/],
    [(cluster) => cluster.crash(cluster.one("leader")), /await missing/],
    [(cluster) => cluster.partition(cluster.one("leader")), /await missing/],
    [(cluster) => cluster.act({ cut: { isolate: cluster.one("leader") } }), /await missing/],
    [(cluster) => void cluster.within("1 s", "service = down"), /Not within 1 s/],
    [(cluster) => assert.notEqual(cluster.ask("put z 1").outcome, "unknown"), /await missing/],
    [(cluster) => assert.ok(!(cluster.within("1 s", "service = up") > 1)), /await missing/],
    [(cluster) => assert.notEqual({ ...cluster.ask("put z 1") }.outcome, "unknown"), /await missing/],
    [(cluster) => assert.notEqual(cluster.one("leader"), "S1"), /await missing/],
    [(cluster) => assert.rejects(cluster.within("1 s", "S1.trem = 1")), /Did you mean `term`/],
    [(cluster) => assert.throws(() => cluster.crash("S9")), /No node is named `S9`/],
    [(cluster) => cluster.throughout("1 s", "all servers: stored.balanse = missing"), /the key `balanse`/],
    [(cluster) => cluster.nemesis("1 s", "crash"), /as in nemesis\("10 s", \["crash","partition"\]\)/],
    [(cluster) => cluster.nemesis("1 s", ["crsh"]), /Did you mean `crash`/],
    [(cluster) => assert.notEqual(cluster.nemesis("1 s").crash, 0), /await missing/],
    [() => Promise.reject("my text"), /^my text/],
  ]) {
    const { message } = await failure(body);
    assert.match(message, cause);
    assert.match(message, /#v1\./);
  }
  await simulate("raft/play", (cluster) => assert.rejects(cluster.within("1 s", "service = down")));
});

test("a key that `field` reads must occur in the run", async () => {
  assert.match((await failure((cluster) => cluster.field("S1", "stored.balanse"))).message, /the key `balanse`/);
});

test("wrong options fail, and so does a violation behind the cluster's back", async () => {
  for (const [options, cause] of [
    [{ setings: {} }, /Did you mean `settings`/],
    [{ seeds: 1.5 }, /options\.seeds/],
    [{ seeds: Number.NaN }, /options\.seeds/],
    [{ broken: "fig8" }, /options\.broken/],
    [{ settings: { pre_vote: null } }, /cannot be `null`/],
    [{ code: "" }, /run no code/],
    [{ code: undefined }, /`code` must be the text of a program/],
    [10, /not an object/],
  ])
    assert.match((await failure(() => {}, options)).message, cause);
  await assert.rejects(simulate("raft/play", {}), TypeError);
  const options = { broken: ["receive_without_merge"], traffic: false };
  const sendAndSeek = (cluster) => cluster.send("S1", "S2") && cluster.lab.seekTime(2e6);
  await assert.rejects(simulate("clock/play", options, sendAndSeek), /The check `exact-order` failed/);
});

test("results are plain values, with times in seconds", () =>
  simulate("lock/play", { traffic: false, size: 3, settings: { ttl_us: 4e6 } }, async (cluster) => {
    const { outcome, latency } = await cluster.ask("acquire x");
    assert.equal(outcome, "ok");
    assert.ok(Math.abs(latency + cluster.field("S1", "left") - 4.2) < 0.06);
    assert.equal(cluster.field("S1", "holder"), "client 1");
    assert.equal(cluster.field("holder", "believes"), true);
    assert.deepEqual(cluster.all("locked"), ["S1", "S2", "S3"]);
    cluster.partition(cluster.all("locked"));
    await cluster.throughout("1 s", "S1.keys = 1");
    cluster.heal();
    assert.equal(cluster.service().state, "up");
    cluster.act({ crash: "S1" });
    cluster.act('{ pause = "S2" }');
    assert.deepEqual(cluster.all("locked"), ["S3"]);
  }));

test("random faults find a broken rule, whose link is a test until the rule is fixed", async () => {
  const counts = [];
  const underFaults = async (cluster) => void counts.push(await cluster.nemesis("10 s", ["crash", "partition"]));
  const { message } = await failure(underFaults, { seeds: 100, broken: ["stale_vote_resp", "no_up_to_date_check"] });
  const link = message.trim().split("\n").at(-1);
  await assert.rejects(
    simulate(link, () => {}),
    (error) => error.message.startsWith(message.split("\n")[0]),
  );
  await simulate(link, { fixed: ["stale_vote_resp", "no_up_to_date_check"] }, underFaults);
  assert.ok(counts.at(-1).crash + counts.at(-1).partition > 0);
  assert.equal(counts.at(-1).pause, 0);
});

test("the user's code runs under random faults, and its failure's link tests the next version", async () => {
  const code = await read("tests/support/solutions/unique-ids.js");
  // The scenario itself crashes only n1.
  const forgetful = code.replace("await node.save", 'if (node.id === "n1") await node.save');
  await simulate("own/unique-ids", { code: forgetful }, (cluster) => cluster.run("10 s"));
  const underFaults = (cluster) => cluster.nemesis("3 s");
  const error = await simulate("own/unique-ids", { code: forgetful, seeds: 20 }, underFaults).catch((thrown) => thrown);
  assert.match(error.message, /^The check `distinct-ids` failed/);
  const link = error.message.trim().split("\n").at(-1);
  assert.equal(unwrap(await openLink(link)).program().code, forgetful);
  await simulate(link, { code }, (cluster) => cluster.run("1 s"));
});

test("a test of code plays on until its checks are decided", async () => {
  const briefly = (cluster) => cluster.run("1 ms");
  const keepsToItself = `const seen = [];
    node.on("broadcast", ({ message }) => { seen.push(message); });
    node.on("read", () => ({ messages: seen }));`;
  await assert.rejects(simulate("own/broadcast", { code: keepsToItself }, briefly), /The check `values-spread` failed/);
  await simulate("own/broadcast", { code: keepsToItself, allow: ["values-spread"] }, briefly);
  const silent = 'node.on("generate", () => new Promise(() => {}));';
  await assert.rejects(simulate("own/unique-ids", { code: silent }, briefly), /The check `requests-succeed` is undecided/);
  await simulate("own/broadcast", { code: await read("tests/support/solutions/broadcast.js") }, (cluster) =>
    cluster.partition("n0"),
  );
});

test("a file has traffic until its test ends, and the link of a failed recovery takes the next version", async () => {
  await loadProgram("mute.wasm", program({ workload: "g-counter" }));
  const options = { file: "mute.wasm", allow: ["counter-total"], recovery: "2 s", replyTimeout: "500 ms" };
  const error = await simulate("own/play", options, async (cluster) => {
    await cluster.run("30 s");
    await cluster.within("600 ms", "3 new operations unknown");
  }).catch((thrown) => thrown);
  assert.match(error.message, /^The check `requests-succeed` failed\. The service has not recovered.*\n.*`recovery`/);
  const link = error.message.trim().split("\n").at(-1);
  const verdicts = unwrap(await openLink(link)).verdicts();
  assert.equal(verdicts.find(({ property }) => property === "requests-succeed").status, "violated");

  await loadProgram("mute.wasm", program({ workload: "g-counter", onN1: "unreachable" }));
  await assert.rejects(
    simulate(link, () => {}),
    /The check `code-runs` failed/,
  );
  await loadProgram("renamed.wasm", program({ workload: "g-counter" }));
  await simulate(link, { file: "renamed.wasm", allow: ["counter-total", "requests-succeed"] }, () => {});
});

test("the solutions of the exercises survive random faults, with the exercises' optional checks", async () => {
  for (const name of ["unique-ids", "broadcast", "counter", "register", "lock", "election", "replicated-log"]) {
    const code = await read(`tests/support/solutions/${name}.js`);
    await simulate(`own/${name}`, { code, seeds: 10 }, async (cluster) => {
      await cluster.nemesis("3 s");
      await cluster.run("10 s");
    });
  }
});

test("a scenario's text runs, and a bad one gets its diagnostic", async () => {
  const text = 'system = "raft"\n[plan]\nseed = 4\ncluster = { servers = 3, clients = 1 }\nend = "5 s"\n';
  await simulate(text, async (cluster) => {
    assert.equal(cluster.seed, 4);
    await cluster.one("leader");
    assert.equal(unwrap(await openLink(cluster.link())).fingerprint(), cluster.lab.fingerprint());
  });
  await assert.rejects(
    simulate(text.replace("seed", "sede"), () => {}),
    /scenario:3:1.*`sede`.*`seed`/s,
  );
});

test("the environment overrides the seeds", async (t) => {
  t.after(() => delete process.env.NETSPLIT_SEEDS && delete process.env.NETSPLIT_SEED);
  const seeds = [];
  const record = () => simulate("clock/play", { seeds: 10 }, (cluster) => void seeds.push(cluster.seed));
  process.env.NETSPLIT_SEEDS = "2";
  await record();
  process.env.NETSPLIT_SEED = "7";
  await record();
  assert.deepEqual(seeds, [1, 2, 7]);
});

test("a file whose servers commit different entries fails with both of them", async () => {
  await loadProgram("node.wasm", dissenting({ show: { commit: 1 }, entries: { from: 1, list: [{ value: 7 }] } }));
  const report = /The check `logs-agree` failed.*\{"value": 7\}.*\{"value": 8\}/s;
  await assert.rejects(
    simulate("own/play", { file: "node.wasm" }, (cluster) => cluster.run("1 s")),
    report,
  );
});

test("a commit index may have another name, and a test without one says so", async (t) => {
  const info = t.mock.method(console, "info", () => {});
  const entries = { from: 1, list: [{ value: 7 }] };
  const play = () => simulate("own/play", { file: "node.wasm", allow: ["requests-succeed"] }, (cluster) => cluster.run("1 s"));
  await loadProgram("node.wasm", dissenting({ show: { commitIndex: 1 }, entries }));
  await assert.rejects(play(), /The check `logs-agree` failed/);
  await loadProgram("node.wasm", dissenting({ show: { done: 1 }, entries }));
  await play();
  assert.equal(info.mock.callCount(), 1);
  assert.match(info.mock.calls[0].arguments[0], /^The node shows a log but no commit index.* the field `commit`\.$/);
});

test("`lab.act` reads every action of the manual as a scenario file does", async () => {
  const [table] = /### `do`.*?###/s.exec(await read("docs/reference/action-keys.md"));
  const forms = [...table.matchAll(/^\| `(.*?)` \|/gm)].map(([, toml]) => toml);
  assert.ok(forms.length >= 29);
  const outcome = (action) => {
    const lab = unwrap(Lab.open({ scenario: "raft/play" }));
    const result = lab.act(action);
    assert.notEqual(result.error?.code, "bad-data", `${JSON.stringify(action)}: ${result.error?.message}`);
    return result.ok ? lab.plan().interventions : result.error;
  };
  for (const toml of forms) {
    const json = toml.replace(/([\w-]+) = /g, '"$1": ');
    assert.deepEqual(outcome(JSON.parse(json)), outcome(toml));
    assert.deepEqual(outcome(JSON.parse(json.replaceAll('"S1"', "0"))), outcome(toml));
  }
  assert.deepEqual(outcome({ crash: "leader" }), outcome({ crash: 0 }));
});

test("`Lab.open` changes the plan, and refuses a key that it does not know", () => {
  const source = { scenario: "raft/play", servers: 3, mutants: ["fig8"], settings: { heartbeat_us: "20 ms" } };
  const plan = unwrap(Lab.open(source)).plan();
  assert.deepEqual([plan.cluster.servers, plan.mutants, plan.settings.at(-1).value], [3, ["fig8"], 20_000]);
  assert.equal(Lab.open({ ...source, settings: { heartbeat: 1 } }).error.place, "source.settings");
  const { error } = Lab.open({ scenario: "raft/play", sed: 1 });
  assert.deepEqual([error.place, error.hint], ["source.sed", "did you mean `seed`?"]);
  assert.equal(Lab.open(plan).ok, false, "a plan is no source");
});

test("`runUntil` can wait from the cursor and fail, and it warns of misleading roles", async () => {
  const raft = unwrap(Lab.open({ scenario: "raft/play" }));
  unwrap(raft.request(5, "put z 7"));
  unwrap(raft.actAll([{ crash: "leader" }]));
  assert.match(unwrap(await raft.runUntil("1 node with role = leader")).hint, /is crashed.*status = running/);
  assert.deepEqual(unwrap(await raft.runUntil("service = up", { within_us: 800_000 })), { reached: true });

  const lock = unwrap(Lab.open({ scenario: "lock/play" }));
  const { error } = await lock.runUntil("1 node with role = holder", { within_us: 1e6 });
  assert.equal(error.code, "not-reached");
  assert.match(error.hint, /Write `client`/);
  assert.equal(lock.cursor().at_us, 3e6);
});

test("`spaceTimeBetween` needs no earlier read, and refuses events that do not exist", () =>
  simulate("clock/play", async (cluster) => {
    const sent = cluster.send("S1", "S2");
    await cluster.run("1 s");
    assert.equal(unwrap(cluster.lab.spaceTimeBetween(sent, cluster.event("S2"))).relation, "before");
    assert.equal(cluster.lab.spaceTimeBetween(sent, 1e6).error.code, "not-in-diagram");
  }));
