// The change from the opening's small module to the full one. Here the other systems have no modules of their own.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { DIST, laboratory } from "../support/harness.mjs";
import { headless } from "../support/headless.mjs";
import { ask, frame, hostPage } from "../support/host-page.mjs";
import { hostByHand } from "../support/network.mjs";
import { caption, go, opens, settled } from "../support/reading.mjs";

const lab = laboratory();

const button = (page, name) => page.getByRole("button", { name, exact: true });
const waiting = (page) => page.getByRole("dialog", { name: "Loading the lab" });

/** Opens the first lesson. The test answers the requests for the full module. */
async function open(t, path = "#raft/acknowledged-write") {
  const host = await hostByHand(t, lab.url, { only: "raft" });
  const visit = await lab.visit(t, { calm: true, started: false, path: host.url + path, sites: [host.origin] });
  visit.expectComplaint(/request failed|Failed to load/);
  (await host.next()).begin().finish();
  await visit.started();
  return { host, visit, page: visit.page };
}

/** All that a reader could lose. */
const stateOf = (page) =>
  page.evaluate(() => {
    const { lab, look } = document.querySelector("netsplit-lab").app;
    const prediction = document.querySelector("netsplit-story input:checked")?.value;
    return { branches: lab.branches(), cursor: lab.cursor(), steps: lab.steps(), selected: look.selection, prediction };
  });

test("a tool waits for the full module, and leaves the run, its branches, the selection and the focus as they are", async (t) => {
  const { host, page } = await open(t);
  await page.evaluate(async () => {
    const { actions, time, look } = document.querySelector("netsplit-lab").app;
    await time.seekTime(900_000);
    actions.act({ crash: 3 });
    await time.seekTime(500_000);
    actions.act({ crash: 1 });
    await time.seekTime(700_123);
    look.select("node:2");
  });
  await settled(page);
  const before = await stateOf(page);
  const reply = (await host.next()).begin().sendTo(40);
  assert.equal(await page.getByRole("progressbar").count(), 0, "the background download is silent");
  await button(page, "Share").click();
  await button(page, "Make a lesson").click();
  await waiting(page).getByText("40 %").waitFor();
  const saved = page.waitForEvent("download");
  reply.finish();
  await button(page, "Save without new steps (TOML)").click();
  const text = await readFile(await (await saved).path(), "utf8");
  assert.deepEqual(await stateOf(page), before);

  const { Lab, readScenario } = await headless();
  const { value: replay } = Lab.open({ plan: readScenario("saved", text).value.plan });
  await replay.seekTime(before.cursor.at_us);
  assert.deepEqual(
    replay.nodes().flatMap(({ id, status }) => (status === "crashed" ? id : [])),
    [1],
  );
});

test("if the full module fails, the lesson goes on, and another system opens after trying again", async (t) => {
  const { host, visit, page } = await open(t);
  (await host.next()).response.writeHead(503).end();
  await page.waitForFunction(() => document.querySelector("netsplit-lab").app.wasm.download.hasFailed);
  assert.equal(await page.getByRole("alert").filter({ hasText: /\w/ }).count(), 0, "nobody has asked for it yet");

  await go(page, "#lock/pause-unfenced");
  (await host.next()).response.writeHead(404).end();
  await waiting(page).getByText("error 404").waitFor();
  await visit.assertAccessible();
  await button(page, "Cancel").click();
  await page.waitForFunction(() => !location.hash.includes("lock"));
  await button(page, "Crash the leader").click();
  await page.locator(".steps li.done", { hasText: "Crash the leader" }).waitFor();
  assert.doesNotMatch(await caption(page), /error/);

  await go(page, "#lock/pause-unfenced");
  (await host.next()).response.writeHead(503).end();
  await button(page, "Try again").click();
  (await host.next()).begin().finish();
  await opens(page, "lock/pause-unfenced");
  await page.goBack();
  await opens(page, "raft/acknowledged-write");
  await page.locator(".steps li.done", { hasText: "Crash the leader" }).waitFor();
});

test("Back ends the wait for a module, and a reload opens the run's link with its system's module", async (t) => {
  const { host, visit, page } = await open(t);
  await host.next();
  await button(page, "Crash the leader").click();
  await page.waitForURL(/#v1\./);
  await go(page, "#lock/pause-unfenced");
  await waiting(page).waitFor();
  await page.goBack();
  await waiting(page).waitFor({ state: "detached" });

  // The full module never comes.
  await page.route("**/raft_bg.wasm", (route) => route.fulfill({ path: join(DIST, "modules/raft_bg.wasm") }));
  await page.reload();
  await visit.started();
  await page.locator(".steps li.done", { hasText: "Crash the leader" }).waitFor({ state: "attached" });
  assert.match(page.url(), /#v1\./);
});

test("a full module of another version is refused", async (t) => {
  const { host, page } = await open(t);
  // A custom section without a name leaves the module valid.
  (await host.next()).begin({ length: false }).finish(Buffer.from([0, 1, 0]));
  await page.waitForFunction(() => document.querySelector("netsplit-lab").app.wasm.download.hasFailed);
});

test("without the full module, the catalog shows the course and opens the system's other lessons", async (t) => {
  const { host, visit, page } = await open(t, "?lang=de");
  await page.getByRole("link", { name: "Sperren", exact: true }).waitFor();
  const first = visit.requests.find((url) => /(words\/de\.json|netsplit_bg\.wasm)$/.test(url));
  assert.doesNotMatch(first ?? "", /de\.json/, "the other systems' texts come only with the full module");
  await button(page, "Kurs").click();
  await page.locator(".track").nth(9).waitFor();
  await page.keyboard.press("Escape");
  await page.waitForFunction(() => location.hash === "");
  await go(page, "#raft/split-vote");
  await opens(page, "raft/split-vote");

  (await host.next()).begin().finish();
  await go(page, "#lock/pause-unfenced");
  await opens(page, "lock/pause-unfenced");
  const title = await page.evaluate(() => {
    const { run, wasm } = document.querySelector("netsplit-lab").app;
    return [run.scenario.title, wasm.catalogue.find(({ id }) => id === run.scenario.id).title];
  });
  assert.equal(title[0], title[1], "the other systems are in German too");
});

test("an embed fetches the full module only for a host that opens another system, and changes nothing if that fails", async (t) => {
  const host = await hostByHand(t, lab.url, { only: "raft" });
  const site = { url: host.url, visit: (t, o) => lab.visit(t, { ...o, sites: [...o.sites, host.origin] }) };
  const { page, visit } = await hostPage(site, t, (at) => frame(`${at.lab}embed.html?parent=${at.host}`));
  visit.expectComplaint(/request failed|Failed to load/);
  await page.waitForFunction(() => window.got.length > 0);
  const sought = ask(page, { type: "seek", event: 12 });
  (await host.next()).begin().finish();
  await sought;
  const open = () => ask(page, { type: "open", address: "#lock/pause-unfenced" });
  const refused = open();
  (await host.next()).response.writeHead(503).end();
  assert.equal((await refused).code, "refused");
  const { state } = await ask(page, { type: "state" });
  assert.deepEqual([state.scenario, state.event], ["raft/leader-crash", 12]);
  const opened = open();
  (await host.next()).begin().finish();
  assert.equal((await opened).state.scenario, "lock/pause-unfenced");
});

test("an unknown scenario of another system falls back to the opening", async (t) => {
  const { page } = await lab.visit(t, { calm: true, path: "#lock/nothing" });
  await opens(page, "raft/play");
});
