// A program file's own terms in `netsplit/testing` and in the page. tests/protocols/programs/own_terms.rs covers the shared logic.
import assert from "node:assert/strict";
import { join } from "node:path";
import { before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { laboratory } from "../support/harness.mjs";
import { installedPackage } from "../support/package.mjs";
import { EXAMPLE, example, program } from "../support/program-files.mjs";
import { settled } from "../support/reading.mjs";

const lab = laboratory();
let simulate, loadProgram;

before(async () => {
  const project = await installedPackage();
  const entry = (file) => import(pathToFileURL(join(project, "node_modules/netsplit", file)));
  ({ simulate } = await entry("testing.js"));
  ({ loadProgram } = await entry("netsplit.js"));
  await loadProgram(EXAMPLE, await example());
});

/** The message with which a test fails. */
const failure = (options, body = () => {}, scenario = "own/play") =>
  simulate(scenario, options, body).then(
    () => assert.fail("the test passed"),
    (error) => error.message,
  );

function fewVersions(servers) {
  const ahead = servers.find(({ version }) => version > 24);
  return ahead ? `${ahead.id} has <b>version</b> ${ahead.version}.` : true;
}

test("a file without a workload gets a configuration and a command, and labels its messages", async () => {
  const send = [
    { dest: "c0", body: { type: "command_ok", in_reply_to: 1, answer: { added: true } } },
    { dest: "n1", body: { type: "packet" }, label: "AcceptSync round 3" },
  ];
  // Every input gets this answer, so n1 would send to itself forever.
  const bytes = program({ workload: "none", servers: 3, answer: { send, show: { members: 5 } }, onN1: "(unreachable)" });
  await loadProgram("fixed.wasm", bytes);
  const message = await failure({ file: "fixed.wasm", config: { batch: null }, allow: ["code-runs"] }, async (cluster) => {
    const { cluster: nodes, design } = cluster.lab.plan();
    assert.deepEqual([nodes.clients, JSON.parse(design).config], [0, '{"batch":null}']);
    assert.deepEqual(await cluster.command("n0", { Add: "n3" }), { added: true });
    await cluster.throughout("1 s", "n0.members = 5 and all n0, n2 agree on members");
    await cluster.within("1 s", "n0.members = 6");
  });
  assert.match(message, /^Not within 1 s: n0.members = 6/);
  assert.match(message, /Give n0 the command \{"Add":"n3"\}/);
  assert.match(message, /n0 -> n1 .*AcceptSync round 3/);
});

test("an invariant passes only by returning true, and only for fields that exist", async () => {
  const failureOf = (judge) => failure({ file: EXAMPLE, invariants: { mine: judge } });
  await simulate("own/play", { file: EXAMPLE, invariants: { mine: (all) => all.every(({ term }) => term < 2) } }, () => {});
  assert.match(await failureOf(fewVersions), /^The invariant "mine" is false. n0 has <b>version<\/b> 25.\n/);
  assert.match(await failureOf(() => assert.fail("no")), /is false. It has thrown: no/);
  assert.match(await failureOf(async () => true), /It must return true, false or a reason/);
  assert.match(await failureOf((all) => !all.some(({ trem }) => trem > 1)), /reads the field `trem`.*They show: id, role, term/);
  assert.match(await failure({ invariants: { mine: () => true } }, () => {}, "raft/play"), /fields of your own node/);
  assert.match(await failure({ file: EXAMPLE, invariants: [() => true] }), /Write the option `invariants` as/);
});

test("an invariant also judges code, and no other test that runs meanwhile", async () => {
  const code = 'let n = 0; node.show(() => ({ n })); node.on("echo", ({ echo }) => (n++, { echo }));';
  const judged = failure({ code, seeds: 2, invariants: { idle: (all) => all.every(({ n }) => n === 0) } }, () => {}, "own/echo");
  await simulate("own/echo", { code, seeds: 2 }, () => {});
  assert.match(await judged, /^The invariant "idle" is false.\n/);
});

test("the report of a failed wait has a shrunk run", async () => {
  const message = await failure({ file: EXAMPLE }, async (cluster) => {
    await cluster.nemesis("5 s", ["delay"]);
    await cluster.within("1 s", "all servers: version = 0");
  });
  assert.match(message, /This run was shrunk from \d+ actions to 0\./);
});

test("a test can add drift and retries to the default faults, and its seeds vary the keys", async () => {
  const counts = [];
  const designs = [];
  await simulate("own/play", { file: EXAMPLE, seeds: 4, allow: ["linearizable", "requests-succeed"] }, async (cluster) => {
    counts.push(await cluster.nemesis("5 s", ["default", "drift 5 %", "retry"]));
    designs.push(JSON.parse(cluster.lab.plan().design));
  });
  for (const kind of ["partition", "drift", "retry"]) assert.ok(counts.filter((faults) => faults[kind] > 0).length > 0, kind);
  assert.equal(counts[0].full_disk, 0);
  assert.equal(designs[0].operations_per_key, undefined);
  assert.ok(designs.some((design) => design.operations_per_key > 0));
});

test("the link of an invariant opens at a failed check, and Inspect leads to each change of a field", async (t) => {
  const message = await failure({ file: EXAMPLE, invariants: { "few versions": fewVersions } });
  const visit = await lab.visit(t, { path: /#v1\S+/.exec(message)[0], calm: true });
  const { page } = visit;
  const file = { name: EXAMPLE, buffer: await example(), mimeType: "application/wasm" };
  await page.locator("netsplit-program input").setInputFiles(file);
  await page.locator("netsplit-program").getByRole("button", { name: "Run", exact: true }).click();
  await page.locator("netsplit-program").waitFor({ state: "detached" });
  await settled(page);
  const state = () =>
    page.evaluate(() => {
      const { lab } = document.querySelector("netsplit-lab").app;
      const { status, text } = lab.verdicts().find(({ property }) => property === "invariants");
      return { status, text, version: lab.programNode("n0").shown.find(({ name }) => name === "version").value };
    });
  assert.equal((await state()).status, "violated");
  assert.match((await state()).text, /“few versions”: n0 has <b>version<\/b> 25\.$/);
  assert.doesNotMatch(await page.locator("body").innerText(), /No check failed|Test failed/);

  await page.evaluate(() => {
    const { look } = document.querySelector("netsplit-lab").app;
    look.select("node:0");
    look.openPanel("inspect");
  });
  const changes = page.locator(".field-changes");
  await changes.getByLabel("Changes of").selectOption("version");
  await changes.getByText("21 to 26 of 26").waitFor();
  await changes.getByRole("button", { name: "Earlier" }).press("Enter");
  await changes.locator("li button").nth(2).press("Enter");
  await settled(page);
  assert.deepEqual([(await state()).version, (await state()).status], ["12", "unknown"]);
  assert.match(await changes.locator("[aria-current]:focus").innerText(), /\s12$/);
  await changes.getByText("11 to 20 of 26").waitFor();
  await visit.assertAccessible();
});
