// A change of system before the full module has arrived. Only the published site has a small module for every system.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { ask, frame, hostPage } from "../support/host-page.mjs";
import { hostByHand } from "../support/network.mjs";
import { go, opens } from "../support/reading.mjs";

const lab = laboratory();

const FULL = "netsplit_bg.wasm";
const LOCK = "modules/lock_bg.wasm";

/** Opens the first lesson, and sends a part of the full module. */
async function open(t, percent, path = "#raft/acknowledged-write") {
  const host = await hostByHand(t, lab.url);
  const visit = await lab.visit(t, { calm: true, started: false, path: host.url + path, sites: [host.origin] });
  (await host.next()).begin().finish();
  await visit.started();
  const { page } = visit;
  const full = (await host.next()).begin().sendTo(percent);
  await page.waitForFunction((n) => document.querySelector("netsplit-lab").app.wasm.download.progress?.percent === n, percent);
  return { host, visit, page, full };
}

async function requestFor(host, path) {
  const reply = await host.next();
  assert.equal(reply.path, path);
  return reply;
}

test("another system's module goes first and speaks German, and a saved run reopens in its own", async (t) => {
  const { host, page, full } = await open(t, 10, "?lang=de#raft/acknowledged-write");
  await page.locator("button.primary").click();
  await page.waitForFunction(() => location.hash.startsWith("#v1."));
  await page.getByRole("link", { name: "Sperren" }).click();
  await full.dropped();
  (await requestFor(host, LOCK)).begin().finish();
  await opens(page, "lock/play");
  await requestFor(host, FULL);

  await go(page, "#lock/pause-unfenced");
  await opens(page, "lock/pause-unfenced");
  const [title, german] = await page.evaluate(() => {
    const { run, runs, wasm } = document.querySelector("netsplit-lab").app;
    // An older saved run has no Lab, and is rebuilt.
    runs.saved[0].lab = null;
    return [run.scenario.title, wasm.catalogue.find(({ id }) => id === run.scenario.id).title];
  });
  assert.equal(title, german);
  await page.evaluate(() => history.go(-2));
  await opens(page, "raft/acknowledged-write");
  await page.locator(".steps li.done").first().waitFor({ state: "attached" });
  assert.equal(await page.evaluate(() => document.querySelector("netsplit-lab").app.wasm.instance.module), "raft");
});

test("a full module that has nearly arrived is awaited", async (t) => {
  const { page, full } = await open(t, 90);
  await page.getByRole("link", { name: "Locks", exact: true }).click();
  await page.getByRole("dialog").getByText("90 %").waitFor();
  full.finish();
  await opens(page, "lock/play");
});

test("a small module of another version is refused, and Back ends the next attempt", async (t) => {
  const { host, page } = await open(t, 10);
  await page.getByRole("link", { name: "Locks", exact: true }).click();
  // A custom section without a name leaves the module valid.
  (await requestFor(host, LOCK)).begin({ length: false }).finish(Buffer.from([0, 1, 0]));
  await page.getByRole("button", { name: "Try again" }).click();
  const again = (await requestFor(host, LOCK)).begin().sendTo(30);
  await page.getByRole("dialog").getByText("30 %").waitFor();
  await page.goBack();
  await again.dropped();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await requestFor(host, FULL);
});

test("an embed whose host opens another system fetches only that system's module", async (t) => {
  const { page, visit } = await hostPage(lab, t, (at) => frame(`${at.lab}embed.html?parent=${at.host}`));
  await page.waitForFunction(() => window.got.length > 0);
  await ask(page, { type: "seek", event: 12 });
  const { state } = await ask(page, { type: "open", address: "#lock/play" });
  assert.deepEqual([state.scenario, state.playing], ["lock/play", false]);
  const modules = visit.requests.filter((url) => url.endsWith(".wasm")).map((url) => url.slice(lab.url.length));
  assert.deepEqual(modules, ["modules/raft_bg.wasm", LOCK]);
});
