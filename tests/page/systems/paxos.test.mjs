// Paxos on the page: its two modes, proposing values, and delivering every message by hand.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { caption, drawn, pressAction, settled, twin, until } from "../support/reading.mjs";

const lab = laboratory();

const button = (within, name) => within.getByRole("button", { name, exact: true });
const views = (page) => page.locator("netsplit-views [role=tab]").allInnerTexts();
const says = (page, pattern) =>
  until(
    page,
    () => caption(page),
    (text) => pattern.test(text),
  );
const waiting = (page) => drawn(page).then(() => page.locator(".undelivered b").allInnerTexts());
const read = (page, call, ...args) =>
  page.evaluate(([call, args]) => document.querySelector("netsplit-lab").app.lab[call](...args), [call, args]);

/** Opens three acceptors and three proposers, whose timers run, and switches to delivery by hand. */
async function byHand(t, { fsync_us = 2_000 } = {}) {
  const visit = await lab.visit(t, { path: "#paxos/one-value", calm: true });
  await visit.page.evaluate((us) => {
    const { app } = document.querySelector("netsplit-lab");
    const plan = app.lab.planFor(3, 3);
    app.runs.openBeside({ plan: { ...plan, disk: { ...plan.disk, fsync_us_min: us, fsync_us_max: us } } });
  }, fsync_us);
  await pressAction(visit.page, "Deliver by hand");
  return visit;
}

async function propose(page, proposer) {
  await button(page.locator("netsplit-messages"), "Propose a value…").click();
  await page.getByRole("combobox", { name: "Proposer" }).selectOption({ label: proposer });
  await button(page, "Propose").click();
  await page.locator("dialog").waitFor({ state: "detached" });
}

const press = (page, name, message) => button(page.getByRole("group", { name: message, exact: true }).first(), name).click();

/** Delivers a proposer's request to some acceptors, and each reply. */
async function roundTrip(page, [request, reply], proposer, acceptors) {
  for (const acceptor of acceptors) {
    await press(page, "Deliver", `${request} from ${proposer} to ${acceptor}`);
    await press(page, "Deliver", `${reply} from ${acceptor} to ${proposer}`);
  }
}

/** Oslo is chosen in ballot 2, a late Accept of ballot 1 reaches A3, and ballot 3 asks A1 and A3. */
async function lateAccept(page) {
  await propose(page, "P1");
  await roundTrip(page, ["Prepare(1)", "Promise(1)"], "P1", ["A1", "A2"]);
  await propose(page, "P2");
  await roundTrip(page, ["Prepare(2)", "Promise(2)"], "P2", ["A1", "A2"]);
  await roundTrip(page, ["Accept(2)", "Accepted(2)"], "P2", ["A2", "A3"]);
  await press(page, "Deliver", "Accept(1) from P1 to A3");
  await propose(page, "P3");
  await roundTrip(page, ["Prepare(3)", "Promise(3)"], "P3", ["A1", "A3"]);
  await roundTrip(page, ["Accept(3)", "Accepted(3)"], "P3", ["A1", "A3"]);
  const learned = (await read(page, "nodes")).map(({ fields }) => fields.find(({ label }) => label === "learned")?.value);
  const agreement = (await read(page, "verdicts")).find(({ property }) => property === "agreement");
  return [...learned.slice(-2), agreement.status];
}

test("a late Accept leaves Oslo chosen even if disks are slower than the timeout, and a link keeps the waiting messages", async (t) => {
  const { page } = await byHand(t, { fsync_us: 900_000 });
  assert.deepEqual(await lateAccept(page), ["Oslo", "Oslo", "holds"]);

  // A write that was completed early is undone together with its delivery.
  const before = await waiting(page);
  await press(page, "Deliver", "Accept(3) from P3 to A2");
  assert.equal((await waiting(page)).at(-1), "Accepted(3) from A2 to P3");
  await page.keyboard.press("ControlOrMeta+z");
  assert.deepEqual(await waiting(page), before);

  const [left, fingerprint] = [await waiting(page), await read(page, "fingerprint")];
  await button(page, "Share").click();
  const link = await until(page, () => page.locator("dialog :is(input, textarea)").first().inputValue(), Boolean);
  const other = (await lab.visit(t, { path: link, calm: true })).page;
  await until(
    other,
    () => read(other, "fingerprint"),
    (replayed) => replayed === fingerprint,
  );
  await other.locator("[data-key=by-hand][aria-pressed=true]").waitFor();
  if (await other.locator("netsplit-panel").isHidden()) await button(other, "Details").click();
  await other.getByRole("tab", { name: "Messages" }).click();
  assert.deepEqual(await waiting(other), left);
});

test("messages are dropped, duplicated and delivered with the keyboard, and undo and rewinding bring them back", async (t) => {
  const visit = await byHand(t);
  const { page } = visit;
  await propose(page, "P2");
  const [first, second, third] = ["A1", "A2", "A3"].map((acceptor) => `Prepare(2) from P2 to ${acceptor}`);
  assert.deepEqual(await waiting(page), [first, second, third]);
  await visit.assertAccessible();

  await button(page, "Deliver").first().focus();
  for (const key of ["ArrowDown", "Tab", "Enter"]) await page.keyboard.press(key);
  assert.deepEqual(await waiting(page), [first, third]);
  for (const key of ["Tab", "Enter"]) await page.keyboard.press(key);
  assert.deepEqual(await waiting(page), [first, third, third]);
  await page.keyboard.press("ControlOrMeta+z");
  assert.deepEqual(await waiting(page), [first, third]);

  await press(page, "Deliver", first);
  await says(page, /^A1 promises/);
  assert.deepEqual(await waiting(page), [third, "Promise(2) from A1 to P2"]);
  await until(
    page,
    () => page.keyboard.press("ArrowLeft").then(() => waiting(page)),
    (list) => list.includes(first),
  );
  await press(page, "Deliver", third);
  assert.deepEqual(await waiting(page), [first, "Promise(2) from A3 to P2"]);

  await button(page, "Trigger P2's ballot timer").click();
  await button(page, "Trigger P2's backoff timer").click();
  assert.ok((await waiting(page)).includes("Prepare(5) from P2 to A2"));

  await button(page.getByRole("toolbar"), "Deliver by hand").click();
  await button(page, "Play").click();
  await until(
    page,
    () => read(page, "operations", 1),
    ([{ response }]) => response === "Oslo",
  );
});

test("healing a partition does not end delivery by hand, and a crashed node receives nothing", async (t) => {
  const { page } = await byHand(t);
  await propose(page, "P1");
  await page.evaluate(() => document.querySelector("netsplit-lab").app.actions.act({ crash: 2 }));
  await page.locator(".undelivered li", { hasText: "A3 is not running" }).locator("button:disabled").waitFor();
  await button(page, "Partition…").click();
  await button(page, "Apply").click();
  await button(page.locator("netsplit-actions"), "Heal the network").click();
  await says(page, /still wait/);
  assert.equal((await waiting(page)).length, 3);
});

test("each proposer has its own city, Enter proposes it, and a bad word is refused", async (t) => {
  const { page } = await lab.visit(t, { path: "#paxos/proposer-crashes", calm: true });
  await pressAction(page, "Propose a value…");
  const value = page.getByRole("textbox", { name: "Value" });
  assert.equal(await value.inputValue(), "Paris");
  await page.keyboard.press("Enter");
  await says(page, /^You asked P1 to propose Paris\./);
  await page.locator("dialog").waitFor({ state: "detached" });

  await pressAction(page, "Propose a value…");
  assert.equal(await value.inputValue(), "Oslo");
  for (const word of ["Gelsenkirchen", "New York"]) {
    await value.fill(word);
    await value.press("Enter");
    assert.match(await page.getByRole("dialog").getByRole("alert").innerText(), /one word of up to 12/);
  }
  await value.fill("Bern");
  await value.press("Enter");
  await says(page, /^You asked P2 to propose Bern\./);
  await page.locator("dialog").waitFor({ state: "detached" });

  await page.getByRole("tab", { name: "Cluster" }).click();
  await page.getByRole("listbox", { name: /^Cluster/ }).focus();
  await page.evaluate(() => document.querySelector("netsplit-lab").app.look.select("node:6"));
  await page.keyboard.press("Shift+F10");
  await page.getByRole("menuitem", { name: "Propose a value…" }).click();
  assert.equal(await value.inputValue(), "Oslo");
});

test("changing the mode changes the views, the form and the words", async (t) => {
  const { page } = await lab.visit(t, { path: "#paxos/dueling-proposers", calm: true });
  const single = ["Ballots", "Lanes", "Cluster", "Space-time"];
  assert.deepEqual(await views(page), single);
  await button(page, "Details").click();
  await page.getByRole("tab", { name: "Settings" }).click();
  await page.getByLabel("Proposers", { exact: true }).waitFor();

  await page.getByLabel("Mode", { exact: true }).selectOption({ label: "Multi-Paxos" });
  await page.getByLabel("Clients", { exact: true }).waitFor();
  assert.deepEqual(await views(page), ["Cluster", "Log", "Slots", "Space-time", "History"]);
  await page.getByRole("tab", { name: "Log", exact: true }).click();
  await pressAction(page, "Send a request…");
  await button(page, "Send").click();
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(3_000_000));
  await until(
    page,
    () => twin(page),
    (texts) => texts.some((text) => /^S1, slot \d, ballot \d+: x=1001, executed/.test(text)),
  );

  await page.getByLabel("Mode", { exact: true }).selectOption({ label: "Single-decree Paxos" });
  await button(page, "Propose a value…").waitFor();
  await page.locator("#view-ballots[aria-selected=true]").waitFor();
  assert.deepEqual(await views(page), single);
});

test("the log shows a hole and a slot that is chosen out of order, in the words of Paxos", async (t) => {
  const { page } = await lab.visit(t, { path: "#paxos/fill-a-hole", calm: true });
  for (const done of [0, 1]) {
    await page.locator("button.primary").click();
    await settled(page);
    await page.locator(".steps li.done").nth(done).waitFor();
  }
  const shows = (pattern) =>
    until(
      page,
      () => twin(page),
      (texts) => texts.some((text) => pattern.test(text)),
    );
  await shows(/^slot 2: Hole, nothing chosen/);
  await shows(/^S2, slot 2: no vote/);
  await page.getByRole("tab", { name: "Log", exact: true }).click();
  await shows(/^S2, slot 2: hole/);
  await shows(/^S1, slot 3, ballot 1: z=3, chosen, waits for an earlier slot/);

  await button(page, "Details").click();
  await page.getByRole("tab", { name: "Inspect" }).click();
  for (const [id, words] of [
    ["entry:1:2", /Slot 2 of S2.*has not voted/s],
    ["entry:0:2", /Slot 2 of S1.*accepted/s],
    ["node:0", /executed up to slot 1/],
  ]) {
    await page.evaluate((id) => document.querySelector("netsplit-lab").app.look.select(id), id);
    const text = await until(
      page,
      () => page.locator("netsplit-inspect").innerText(),
      (text) => words.test(text),
    );
    assert.doesNotMatch(text, /\b(term|entry|entries|committed|appended)\b/i);
  }
});
