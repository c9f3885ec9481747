// The controls that a challenge offers, and a partition on top of an earlier one.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { cardLink, pinLineOf } from "../../support/algorithm.mjs";
import { BINARY, laboratory, sizes } from "../../support/harness.mjs";
import { misplaced } from "../../support/layout.mjs";
import { caption, drawn, go, opens, placeOf, pressAction, settled } from "../../support/reading.mjs";

const lab = laboratory();

const button = (within, name) => within.getByRole("button", { name, exact: true });
const toolbar = (page) => page.locator("netsplit-actions button:not([data-key=more][hidden])").allTextContents();
const read = (page, member) => page.evaluate((member) => document.querySelector("netsplit-lab").app.lab[member](), member);
const taken = async (page) => (await read(page, "plan")).interventions.map(({ action }) => Object.keys(action)[0]);
/** Side A of each active partition. */
/** The first side of each partition since the last heal. */
async function cutOff(page) {
  const actions = (await read(page, "plan")).interventions.map(({ action }) => action);
  const active = actions.slice(actions.findLastIndex((action) => action.heal) + 1);
  return active.filter((action) => action.cut).map(({ cut }) => cut.islands[0]);
}

async function open(t, path, options) {
  const visit = await lab.visit(t, { path, calm: true, started: false, ...options });
  if (path.startsWith("embed")) await visit.page.locator(".poster-play").click();
  await visit.started();
  await settled(visit.page);
  return visit;
}

async function press(page, name) {
  await button(page, name).click();
  await settled(page);
}

async function undo(page) {
  await page.keyboard.press("ControlOrMeta+z");
  await settled(page);
}

/** Applies a partition with these nodes on side A. */
async function partition(page, ...nodes) {
  await pressAction(page, "Partition…");
  await page.locator("netsplit-cut-bar [data-key=apply]").waitFor();
  for (const node of await page.locator("netsplit-cut-bar [data-key^=side]").all()) {
    const n = Number((await node.getAttribute("data-key"))?.slice("side".length));
    if (((await node.getAttribute("data-side")) === "0") !== nodes.includes(n)) await node.click();
    await drawn(page);
  }
  await press(page, "Apply");
}

async function linkOf(page) {
  await press(page, "Share");
  return page.getByRole("textbox", { name: "Link", exact: true }).inputValue();
}

test("a second partition replaces the first as one action, also in its link and for the command line", async (t) => {
  const id = "raft/challenge-lost-entry";
  const { page } = await open(t, `#${id}`);
  await partition(page, 2);
  await partition(page, 0);
  assert.deepEqual(await cutOff(page), [[0]]);
  assert.equal((await read(page, "challenge")).actions, 2);
  const link = await linkOf(page);
  const { stdout } = spawnSync(BINARY, ["run", "--link", link, "--challenge", id, "--json"], { encoding: "utf8" });
  assert.match(stdout, /"actions": ?2,/);

  const { page: other } = await open(t, new URL(link).hash);
  await undo(other);
  assert.deepEqual(await cutOff(other), [[2]]);
  assert.doesNotMatch(await caption(other), /heal/i);
});

test("the link of a pair also undoes a replaced partition in one step", async (t) => {
  const { page } = await open(t, "#store/one-partition");
  await partition(page, 2);
  await partition(page, 0);
  const { page: other } = await open(t, new URL(await linkOf(page)).hash);
  await undo(other);
  assert.deepEqual(await taken(other), ["cut"]);
});

test("an embed that allows only cuts replaces a partition, and heals only for that", async (t) => {
  const { page } = await open(t, "embed.html?actions=cut#raft/challenge-lost-entry");
  await partition(page, 2);
  await partition(page);
  assert.deepEqual(await taken(page), ["cut"]);
  await partition(page, 0);
  assert.deepEqual(await cutOff(page), [[0]]);
  assert.deepEqual(await toolbar(page), ["Partition…"]);
  await undo(page);
  assert.deepEqual(await taken(page), ["cut"]);
});

test("a replaced partition keeps delivery by hand", async (t) => {
  const { page } = await open(t, "#paxos");
  await press(page, "Deliver by hand");
  await partition(page, 2);
  await partition(page, 0);
  assert.deepEqual(await cutOff(page), [[0]]);
  assert.equal(await read(page, "byHand"), true);
});

test("each challenge offers only its own actions, and a lesson offers all again", async (t) => {
  const { page } = await open(t, "#raft");
  for (const [id, buttons] of Object.entries({
    "raft/challenge-lost-entry": ["Crash…", "Partition…"],
    "lock/challenge-two-holders": ["Make a clock jump…", "Partition…"],
    "paxos/challenge-four-votes": ["Show waiting messages"],
    "pbft/challenge-split-seven": ["Choose a traitor…"],
    "clock/challenge-vector": ["S1", "S2", "S3", "S4", "Other…"],
    "store/challenge-quorums": [],
    "rpc/challenge-loss-and-stall": [],
    "router/challenge-fail-over": [],
    "region/challenge-booking": [],
    "bus/challenge-billing": [],
    "raft/minority-partition": ["Partition…", "Send a request…", "Servers…", "More"],
  })) {
    await go(page, `#${id}`);
    await opens(page, id);
    await settled(page);
    assert.deepEqual(await toolbar(page), buttons, id);
    const listed = await page.locator("netsplit-panel .panel-body button").filter({ visible: true }).allInnerTexts();
    assert.deepEqual(listed, id.startsWith("paxos") ? Array(5).fill("Deliver") : [], id);
  }
});

test("the list of messages stays closed where it would hide the task", async (t) => {
  for (const [file, size] of [
    ["", sizes.phone],
    ["embed.html", sizes.tablet],
  ]) {
    const { page } = await open(t, `${file}#paxos/challenge-four-votes`, { size });
    assert.equal(await button(page, "Deliver").count(), 0);
    await press(page, "Show waiting messages");
    assert.equal(await button(page, "Deliver").count(), 5);
  }
});

test("menus, keys and tabs follow the rules, and Undo brings back an action that is allowed once", async (t) => {
  const visit = await open(t, "#lock/challenge-two-holders");
  const { page } = visit;
  await page.keyboard.press("c");
  assert.equal(await page.getByRole("dialog").count(), 0);
  await page.getByRole("tab", { name: "Cluster" }).click();
  await settled(page);
  const { x, y } = await placeOf(page, /^S3/);
  await page.mouse.click(x, y, { button: "right" });
  const items = await page.getByRole("menuitem").allInnerTexts();
  assert.deepEqual(items, ["Cut off", "Isolate", "Make a clock jump…", "Only events on S3", "Select more", "Inspect"]);
  await page.getByRole("menuitem", { name: "Make a clock jump…" }).click();
  await visit.assertAccessible();
  await press(page, "Jump");
  assert.deepEqual((await read(page, "plan")).interventions[0].action, { clock: { node: 2, act: { jump: 10e6 } } });
  assert.deepEqual(await toolbar(page), ["Partition…"]);
  await undo(page);
  assert.deepEqual(await toolbar(page), ["Make a clock jump…", "Partition…"]);

  await press(page, "Details");
  await page.getByRole("tab", { name: "Faults" }).click();
  await page.locator("summary", { hasText: "Clocks" }).click();
  await page.locator("netsplit-faults").getByRole("combobox").selectOption("servers");
  await press(page, "Jump");
  assert.equal(await caption(page), "The rules of this challenge do not allow that.");
  await page.getByRole("tab", { name: "Settings" }).click();
  await settled(page);
  await page.locator(".panel-body input:disabled").first().waitFor();
  assert.equal(await page.locator(".panel-body input:enabled").count(), 0);

  await page.getByRole("tab", { name: "Algorithm" }).click();
  await pinLineOf(page, await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.rules().mutants[0].id));
  await cardLink(page, "Break this line").click();
  await page.getByRole("menuitem", { name: "In a challenge, only its own switches", disabled: true }).first().waitFor();
  assert.equal(await page.getByRole("menuitem", { disabled: false }).count(), 0);
});

test("the traitor dialog starts with the allowed behavior and the next honest server", async (t) => {
  const { page } = await open(t, "#pbft/challenge-split-seven");
  for (let n = 0; n < 3; n += 1) {
    await press(page, "Choose a traitor…");
    assert.equal(await page.getByRole("dialog").getByRole("radio").count(), 1);
    await press(page, "Make it a traitor");
  }
  assert.equal((await read(page, "traitors")).length, 3);
  assert.equal((await read(page, "challenge")).status, "open");
  assert.deepEqual(await toolbar(page), []);
});

test("on a phone, two taps send a message, and the run stops when it arrives", async (t) => {
  const visit = await open(t, "#clock/challenge-vector", { size: sizes.phone, touch: true });
  const { page } = visit;
  assert.deepEqual(await misplaced(page), []);
  await visit.assertAccessible();
  for (const pair of ["S2 S3", "S3 S2", "S2 S4", "S3 S4", "S4 S1"]) {
    for (const name of pair.split(" ")) {
      const { x, y } = await placeOf(page, new RegExp(`^${name}[,:]`));
      await page.touchscreen.tap(x, y);
      await settled(page);
    }
    if (pair === "S2 S3") assert.match(await caption(page), /^S3 receives/);
  }
  assert.equal((await read(page, "challenge")).status, "solved");
});

test("the keyboard picks sender and receiver, and Escape cancels", async (t) => {
  const { page } = await open(t, "#clock/challenge-vector");
  await page.getByLabel("Speed").selectOption({ label: "full speed" });
  const type = async (...keys) => {
    for (const key of keys) {
      await page.keyboard.press(key);
      await settled(page);
    }
  };
  await button(page, "S1").focus();
  await type("Enter", "Escape", "ArrowRight", "Enter", "ArrowRight", "Enter");
  assert.equal(Math.floor((await read(page, "cursor")).at_us / 1e4), 10, "10 ms at the start, 10 ms to S2, and 80 ms to S3");
  await page.getByRole("listbox").focus();
  await type("Enter", "ArrowDown", "Enter");
  const sent = (await read(page, "plan")).interventions.map(({ action }) => action.request.operation);
  assert.deepEqual(
    sent.map(({ target, key }) => `S${target + 1} ${key}`),
    ["S2 S3", "S1 S2"],
  );
});
