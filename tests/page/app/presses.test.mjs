// A press stays one thing after a reload, Back finds the previous run, and a famous failure has an address.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../support/harness.mjs";
import { ask, frame, hostPage } from "../support/host-page.mjs";
import { caption, pressAction, settled, until, watchFailure } from "../support/reading.mjs";

const lab = laboratory();

const press = (page, intent) => page.evaluate((it) => void document.querySelector("netsplit-lab").app.actions.press(it), intent);

/** Calls a member of the open Lab. */
const read = (page, name, ...args) =>
  page.evaluate(([name, args]) => document.querySelector("netsplit-lab").app.lab?.[name](...args), [name, args]);

const hasBranches = (page, count) =>
  until(
    page,
    () => read(page, "branches"),
    (all) => all?.length === count,
  );

async function reload(visit) {
  const { page } = visit;
  await settled(page);
  await page.waitForFunction(() => location.hash.startsWith("#v1."));
  await page.reload();
  await visit.started();
  await settled(page);
}

async function skipToEnd(page) {
  await page.evaluate(() => {
    const { lab, time } = document.querySelector("netsplit-lab").app;
    return time.seekTime(lab.rehearse(...lab.playground().famous_failure).value.end_us);
  });
  await settled(page);
}

/** Notes the Lab's calls from the start of the next click until it has reached the window again. */
const countCallsOfClick = (page) =>
  page.evaluate(() => {
    const { run } = document.querySelector("netsplit-lab").app;
    const calls = Object.assign(window, { calls: [] }).calls;
    let isClicking = false;
    const counted = (target, name) => {
      if (isClicking) calls.push(name);
      return target[name];
    };
    run.lab = new Proxy(run.lab, { get: counted });
    addEventListener("click", () => (isClicking = true), { capture: true, once: true });
    addEventListener("click", () => (isClicking = false), { once: true });
  });

for (const path of ["#raft/play", "#raft/leader-crash"])
  for (const calm of [true, false])
    test(`Crash the leader crosses into wasm once in ${path}${calm ? " with reduced motion" : ""}`, async (t) => {
      const { page } = await lab.visit(t, { path, calm });
      await countCallsOfClick(page);
      await page.getByRole("button", { name: "Crash the leader" }).first().click();
      assert.deepEqual(await page.evaluate(() => Reflect.get(window, "calls")), ["press"]);
      assert.equal((await read(page, "nodeCounts")).down, 1);
    });

test("after a reload, Undo takes back a whole repair", async (t) => {
  const visit = await lab.visit(t, { path: "#raft/play", calm: true });
  const { page } = visit;
  for (const node of ["S2", "S3", "S4"]) await press(page, `crash ${node}`);
  await pressAction(page, "Repair everything");
  await reload(visit);
  assert.equal((await read(page, "movable")).length, 4);
  await page.keyboard.press("Control+z");
  await settled(page);
  assert.equal((await read(page, "nodeCounts")).down, 3);
});

for (const reloads of [false, true])
  test(`Back returns from a famous failure to both futures${reloads ? " after a reload" : ""}`, async (t) => {
    const visit = await lab.visit(t, { path: "#raft/play", calm: true });
    const { page } = visit;
    for (const intent of ["crash S2", "undo", "crash S3"]) await press(page, intent);
    await hasBranches(page, 2);
    await settled(page);
    await watchFailure(page);
    await hasBranches(page, 1);
    if (reloads) await reload(visit);
    await page.goBack();
    await hasBranches(page, 2);
    const crashed = (await read(page, "branches")).map(({ interventions }) => interventions.map(({ action }) => action.crash));
    assert.deepEqual(crashed, [[1], [2]]);
  });

test("a famous failure's address plays it, its remedy survives a reload, and Start over brings the traffic back", async (t) => {
  const visit = await lab.visit(t, { path: "#lock/play?show=paused-holder", size: sizes.laptop });
  const { page } = visit;
  await until(
    page,
    () => read(page, "cursor"),
    (cursor) => cursor.playing,
  );
  assert.equal((await read(page, "plan")).workload.generator, null);
  await skipToEnd(page);
  assert.equal(new URL(page.url()).hash, "#lock/play?show=paused-holder");
  await page
    .locator("netsplit-famous-failures")
    .getByRole("button", { name: /fencing/ })
    .click();
  await skipToEnd(page);
  await page.getByText(/^Before:/).waitFor();
  await reload(visit);
  await page.getByText(/^Before:/).waitFor();
  await pressAction(page, "Start over");
  const { mutants, workload, origin } = await read(page, "plan");
  assert.deepEqual([mutants, Boolean(workload.generator), origin], [[], true, undefined]);
});

test("an unknown famous failure gets the list of famous failures", async (t) => {
  const { page } = await lab.visit(t, { path: "#lock/play?show=nothing", calm: true });
  await page
    .getByText(/the options are: paused-holder, crash/)
    .first()
    .waitFor();
});

test("a change of setup keeps the loss", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", calm: true, size: sizes.wide });
  const loss = async () => (await read(page, "faultBoard", null)).sliders.at(-1);
  await press(page, (await loss()).stops[4].press);
  await page.getByText("Setup", { exact: true }).click();
  await page.locator("netsplit-setup").getByRole("button", { name: "Increase" }).first().click();
  await until(
    page,
    () => caption(page),
    (text) => text.startsWith("A new run starts"),
  );
  await settled(page);
  assert.equal((await loss()).chosen, 4);
});

test("Back closes a phone's sheet", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", calm: true, size: sizes.phone });
  await page.locator("netsplit-playground").getByRole("button", { name: "Faults" }).click();
  await page.locator("netsplit-playground[data-open]").waitFor();
  await page.goBack();
  await page.locator("netsplit-playground:not([data-open])").waitFor();
  assert.equal(new URL(page.url()).hash, "#raft/play");
});

test("an embed's messages take names and intents", async (t) => {
  const { page } = await hostPage(lab, t, (origins) => frame(`${origins.lab}embed.html?parent=${origins.host}#raft/play`));
  await page.waitForFunction(() => Reflect.get(window, "got").length > 0);
  for (const message of [
    { type: "act", action: { crash: "leader" } },
    { type: "press", intent: "split" },
    { type: "press", intent: "repair" },
    { type: "act", action: { cut: { isolate: "S2" } } },
  ])
    assert.notEqual((await ask(page, message)).type, "error", JSON.stringify(message));
  assert.match((await ask(page, { type: "press", intent: "crash S9" })).message, /No node has the name or role "S9"/);
});
