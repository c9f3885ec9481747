// The traitor on the page: choosing one, writing its messages, and the proof against it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../support/harness.mjs";
import { misplaced } from "../support/layout.mjs";
import { branches, caption, drawn, openFaultsTab, pressAction, settled, twin, until } from "../support/reading.mjs";

const lab = laboratory();

const button = (within, name) => within.getByRole("button", { name, exact: true });
const form = (page) => page.getByRole("form", { name: /^Your turn/ });
const choice = (page, receiver, name) =>
  page.getByRole("radiogroup", { name: receiver, exact: true }).getByRole("radio", { name });
const read = (page, call, ...args) =>
  page.evaluate(([call, args]) => document.querySelector("netsplit-lab").app.lab[call](...args), [call, args]);
const says = (page, pattern) =>
  until(
    page,
    () => caption(page),
    (text) => pattern.test(text),
  );
const told = async (page) =>
  (await read(page, "plan")).interventions.flatMap(({ action }) => (action.traitor?.act.tell ? [action.traitor.act.tell] : []));
const isFocused = (locator) => locator.evaluate((element) => element === document.activeElement);

/** Opens PBFT with one client, which is about to send a request to the primary. */
async function cluster(t, { servers = 4, ...options } = {}) {
  const visit = await lab.visit(t, { path: "#pbft", calm: true, ...options });
  await openCluster(visit.page, servers);
  return visit;
}

async function openCluster(page, servers) {
  await page.evaluate((servers) => {
    const { app } = document.querySelector("netsplit-lab");
    const put = { at_us: 1000, client: servers, operation: { verb: "put", key: "x", args: [1] } };
    app.runs.openBeside({ plan: { ...app.lab.planFor(servers, 1), workload: { generator: null, operations: [put] } } });
  }, servers);
}

async function chooseTraitor(page, behavior) {
  await pressAction(page, "Choose a traitor…");
  await page.getByRole("radio", { name: behavior }).check();
  await page.getByRole("button", { name: /^(Make it a|Change the) traitor$/ }).click();
  await page.locator("dialog").waitFor({ state: "detached" });
}

/** Plays to the primary's first turn. */
async function firstTurn(t, options) {
  const visit = await cluster(t, options);
  await chooseTraitor(visit.page, /^Write/);
  await button(visit.page, "Play").click();
  await settled(visit.page);
  await form(visit.page).waitFor();
  return visit;
}

/** Sends the form as it is, and waits for a turn with this subject. */
async function sendUntil(page, subject) {
  await button(page, "Send and continue").click();
  await settled(page);
  await form(page).getByText(subject).waitFor();
}

test("the primary tells two stories, a link opens at that turn, and its two signed messages convict it", async (t) => {
  const visit = await firstTurn(t);
  const { page } = visit;
  assert.match(await caption(page), /^The run waits for you\./);
  assert.match(await form(page).innerText(), /From R0: PRE-PREPARE for sequence number 1, view 0/);
  assert.equal((await read(page, "faults"))[0].spoken, "R0 is a traitor whose messages you write.");
  assert.equal(await page.getByRole("button", { name: /^Proof/ }).count(), 0);
  await visit.assertAccessible();

  await choice(page, "R3", /^Another request/).check();
  await sendUntil(page, "COMMIT");
  assert.deepEqual((await told(page)).flat(2), [1, "truth", 2, "truth", 3, "equivocate"]);
  assert.ok(await choice(page, "R3", /^The truth/).isChecked(), "each turn starts with the truth");

  await button(page, "Share").click();
  const field = page.getByRole("dialog").getByRole("textbox").first();
  const link = await until(
    page,
    () => field.inputValue(),
    (text) => text.includes("#v1."),
  );

  const other = (await lab.visit(t, { path: link, calm: true })).page;
  await form(other).getByText("COMMIT").waitFor();
  assert.equal(await read(other, "fingerprint"), await read(page, "fingerprint"));
  await button(other, "Proof that R0 lied").waitFor();
  await page.keyboard.press("Escape");

  await button(page, "Proof that R0 lied").click();
  const cards = page.locator("netsplit-inspect .signed-messages button");
  await cards.first().waitFor();
  assert.deepEqual((await cards.locator("b").allInnerTexts()).sort(), ["A", "no-op"]);
  const [left, right] = [await cards.first().boundingBox(), await cards.last().boundingBox()];
  assert.ok(left.y === right.y && left.x < right.x, "side by side");
  await visit.assertAccessible();
  await cards.filter({ hasText: "R3" }).click();
  await page.getByRole("button", { name: /^Back to \d/ }).waitFor();
  const [event] = await read(page, "recentEvents", "everything", 1);
  assert.deepEqual([event.kind, event.node], ["delivered", 3]);
});

test("a turn takes the focus, works by keyboard, and gives the focus back", async (t) => {
  const { page } = await firstTurn(t);
  assert.ok(await isFocused(choice(page, "R1", /^The truth/)));
  const { event } = await read(page, "cursor");

  // Play does not run past a turn.
  await button(page, "Play").focus();
  await page.keyboard.press("Space");
  await until(page, () => isFocused(choice(page, "R1", /^The truth/)), Boolean);
  for (const key of ["Tab", "ArrowRight", "Tab", "ArrowLeft"]) await page.keyboard.press(key);
  assert.equal((await read(page, "cursor")).event, event);
  await page.keyboard.press("Enter");
  await until(page, () => isFocused(page.locator("button.play")), Boolean);
  assert.deepEqual((await told(page)).flat(2), [1, "truth", 2, "equivocate", 3, "silent"]);
});

test("playback stops at the same event at any speed, and undo returns to it", async (t) => {
  const { page } = await firstTurn(t);
  const first = await read(page, "cursor");
  await sendUntil(page, "COMMIT");
  const second = await read(page, "cursor");

  await page.keyboard.press("ControlOrMeta+z");
  await form(page).getByText("PRE-PREPARE").waitFor();
  const undone = await read(page, "cursor");
  assert.deepEqual([undone.event, undone.at_us], [first.event, first.at_us]);

  await page.getByRole("combobox", { name: "Speed" }).selectOption({ label: "full speed" });
  await sendUntil(page, "COMMIT");
  assert.equal((await read(page, "cursor")).event, second.event);
});

test("a replay passes answered turns, and another answer starts a branch", async (t) => {
  const { page } = await firstTurn(t);
  const first = await read(page, "cursor");
  await sendUntil(page, "COMMIT");
  const second = await read(page, "cursor");

  await button(page, "Play").press("Home");
  await form(page).waitFor({ state: "detached" });
  await button(page, "Play").click();
  await form(page).waitFor();
  assert.equal((await read(page, "cursor")).event, second.event);

  await page.evaluate((n) => document.querySelector("netsplit-lab").app.time.seekEvent(n), first.event);
  await form(page).getByText("starts a new branch").waitFor();
  assert.doesNotMatch(await caption(page), /waits for you/);
  await choice(page, "R3", "Nothing").check();
  await sendUntil(page, "COMMIT");
  assert.equal((await branches(page)).length, 2);
});

test("forgeries are hidden at first, and the caption reports the refusal", async (t) => {
  const { page } = await firstTurn(t);
  assert.equal(await choice(page, "R3", /^Forged/).count(), 0);
  await button(page, "Forge…").click();
  await choice(page, "R3", /^Forged/).check();
  await button(page, "Forge…").click();
  await until(page, () => choice(page, "R3", /^The truth/).isChecked(), Boolean);

  await button(page, "Forge…").click();
  await choice(page, "R3", /^Forged/).check();
  await sendUntil(page, "COMMIT");
  await says(page, /R3 refuses R0's proposal/);
});

test("a traitor that stops lying sends its draft, and the request completes", async (t) => {
  const { page } = await firstTurn(t);
  await button(page, "Stop lying").click();
  await until(
    page,
    () => read(page, "operations", 1),
    ([operation]) => operation.returned_us !== null,
  );
  assert.equal(await form(page).count(), 0);
  assert.ok(
    (await read(page, "nodes")).every(({ client, epoch }) => client || epoch === 0),
    "no view change was needed",
  );
  await openFaultsTab(page);
  await page.getByText("R0 is a traitor that lies low").last().waitFor();
  await page.evaluate(() => document.querySelector("netsplit-lab").app.look.select("node:0"));
  await page.getByRole("tab", { name: "Inspect" }).click();
  await page.getByText("There is no proof against R0").waitFor();
});

test("with many receivers, one row chooses for everyone", async (t) => {
  const { page } = await firstTurn(t, { servers: 31 });
  assert.deepEqual(await misplaced(page), []);
  await choice(page, "Everyone", "Nothing").check();
  await choice(page, "R30", /^The truth/).check();
  await until(page, async () => !(await choice(page, "Everyone", "Nothing").isChecked()), Boolean);
  await button(page, "Send and continue").click();
  const [lies] = await told(page);
  assert.deepEqual([lies.length, lies.filter(([, lie]) => lie !== "silent")], [30, [[30, "truth"]]]);
});

test("on a phone, the whole form and the stage are in view", async (t) => {
  const visit = await firstTurn(t, { size: sizes.phone, touch: true });
  const { page } = visit;
  await drawn(page);
  const [stage, box, time] = await Promise.all(
    [page.locator("#stage"), form(page), page.locator("netsplit-time")].map((each) => each.boundingBox()),
  );
  assert.ok(stage.y + stage.height >= 200 && stage.y + stage.height <= box.y, "the stage is above the form");
  assert.ok(box.y + box.height <= time.y, "the time bar does not cover the form");
  assert.deepEqual(await misplaced(page, { touch: true }), []);
  await choice(page, "R3", "Nothing").tap();
  await button(page, "Send and continue").tap();
  assert.deepEqual((await told(page))[0].at(-1), [3, "silent"]);
});

for (const [name, path, width, height, share] of [
  ["a laptop", "", 1366, 650, 1],
  ["a projector", "?present=1", 1280, 720, 0.6],
  ["an embed", "embed.html?actions=1", 640, 420, 0.6],
]) {
  test(`on ${name}, a German form for seven replicas takes no height and shows its button`, async (t) => {
    const { page } = await lab.visit(t, {
      path: `${path}#pbft`,
      size: { width, height },
      locale: "de-DE",
      calm: true,
    });
    await page.locator("#stage:not([data-loading]) > canvas").waitFor();
    await openCluster(page, 7);
    await settled(page);
    const before = await page.locator("#stage").boundingBox();
    await page.evaluate(() => {
      const { actions, time } = document.querySelector("netsplit-lab").app;
      actions.act({ traitor: { node: 0, act: "write" } });
      time.play();
    });
    await settled(page);
    const parts = ["#stage", "netsplit-turn form", "netsplit-turn .primary"];
    const [stage, box, send] = await Promise.all(parts.map((part) => page.locator(part).boundingBox()));
    assert.equal(stage.height, before.height);
    assert.ok(stage.width >= Math.floor(share * before.width), `${stage.width} of ${before.width}`);
    assert.ok(send.y + send.height <= Math.min(box.y + box.height, stage.y + stage.height));
  });
}

test("a behavior is picked by name, and Raft's leader gets two faces in the tab Faults", async (t) => {
  const pbft = (await cluster(t)).page;
  await chooseTraitor(pbft, /^Equivocate/);
  assert.deepEqual(
    (await read(pbft, "traitors")).map(({ node, lie }) => [node, lie]),
    [[0, "equivocate"]],
  );

  const { page } = await lab.visit(t, { path: "#raft/leader-crash", calm: true });
  assert.equal(await button(page, "Choose a traitor…").count(), 0);
  await openFaultsTab(page);
  await button(page, "Choose a traitor…").click();
  await page.getByRole("radio", { name: /^Show two faces/ }).check();
  await page.getByRole("checkbox", { name: "S4" }).uncheck();
  await page.getByRole("checkbox", { name: "client 1" }).check();
  await button(page, "Make it a traitor").click();
  await page.locator("netsplit-faults li", { hasText: "The second talks to S5 and client 1" }).waitFor();
  const nodes = await until(
    page,
    () => twin(page),
    (labels) => labels.some((label) => label.includes("hears face")),
  );
  assert.deepEqual(
    nodes.slice(1, 6).map((label) => /hears face (\d) of S1/.exec(label)?.[1]),
    ["1", "1", "1", "2", "2"],
  );
  await page.evaluate(() => document.querySelector("netsplit-lab").app.look.select("node:0"));
  await page.getByRole("tab", { name: "Inspect" }).click();
  await page.getByRole("heading", { name: "Second face" }).waitFor();
  await page.getByText("Raft does not sign its messages").waitFor();
});

test("the Lab stops for a draft unless the plan sends it, and refuses a bad answer", async (t) => {
  const { page } = await cluster(t);
  const seen = await page.evaluate(async () => {
    await document.querySelector("netsplit-lab").app.wasm.useFull();
    const { Lab } = await import(new URL(document.querySelector("netsplit-lab").app.wasm.instance.path, location.href).href);
    const plan = document.querySelector("netsplit-lab").app.lab.plan();
    const traitor = (act) => ({ traitor: { node: 0, act } });
    const play = (faults) => {
      const lab = Lab.open({ plan: { ...plan, faults: [{ at_us: 0, action: traitor("write") }, ...faults] } }).value;
      lab.setSpeed(1000);
      lab.play();
      let paused = null;
      for (let frame = 0; frame < 1000 && !paused; frame += 1) paused = lab.tick(16).paused_by;
      return { lab, paused, about: lab.turn()?.about };
    };
    const own = play([]);
    const planned = play([{ at_us: own.lab.cursor().at_us + 5000, action: traitor({ tell: [] }) }]);
    return {
      own: [own.paused, own.about],
      planned: [planned.paused, planned.about],
      isRefused: !own.lab.act(traitor({ tell: [[1, "wrong-reply"]] })).ok,
      drafts: own.lab.turn().drafts,
      lies: own.lab.lies().map(({ id }) => id),
      none: Lab.open({ system: "lock" }).value.lies(),
    };
  });
  assert.deepEqual(seen.own, ["turn", "From R0: PRE-PREPARE for sequence number 1, view 0"]);
  assert.deepEqual(seen.planned, ["turn", "From R0: COMMIT for sequence number 1, view 0"]);
  assert.deepEqual([seen.isRefused, seen.drafts, seen.none], [true, 1, null]);
  assert.deepEqual([seen.lies[0], seen.lies[1], seen.lies.at(-1)], ["truth", "equivocate", "silent"]);
});

test("the lesson is played through the form, which lies on the picture's own place for it", async (t) => {
  const { page } = await lab.visit(t, { path: "#pbft/you-are-the-traitor" });
  await form(page).waitFor();
  await drawn(page);
  assert.ok(!(await isFocused(choice(page, "R1", /^The truth/))), "the reader starts with the story");
  const [place, box] = [await page.locator("#stage-turn").boundingBox(), await form(page).boundingBox()];
  for (const side of ["x", "y", "width", "height"]) assert.ok(Math.abs(place[side] - box[side]) <= 1, side);

  const picture = () => page.locator("#stage > canvas").evaluate((canvas) => canvas.toDataURL());
  const before = await picture();
  await choice(page, "R3", /^The truth/).check();
  await until(page, picture, (now) => now !== before);
  await choice(page, "R3", /^Another request/).check();
  await sendUntil(page, "COMMIT");
  assert.equal(await page.locator(".steps li.done").count(), 1);
  await button(page, "Send and continue").click();
  await settled(page);
  assert.ok(await read(page, "goal"));
  await page.getByText("What happened, in full").click();
  await page.locator(".story-end .signed-messages").waitFor();
  assert.equal(await form(page).count(), 0);
});

test("an empty cluster asks for a request, and the picture follows the number of the turn", async (t) => {
  const { page } = await lab.visit(t, { path: "#pbft", calm: true });
  await page.evaluate(() => document.querySelector("netsplit-lab").app.runs.open({ system: "pbft" }));
  await settled(page);
  await chooseTraitor(page, /^Write/);
  await says(page, /Send a request to see what it does\./);

  await page.evaluate(() => {
    const { actions } = document.querySelector("netsplit-lab").app;
    for (const client of [4, 5]) actions.request(client, { verb: "put", key: "x", args: [client] });
  });
  await button(page, "Play").click();
  await form(page).waitFor();
  await sendUntil(page, "PRE-PREPARE for sequence number 2");
  await until(
    page,
    () => twin(page),
    (shapes) => JSON.stringify(shapes).includes("Sequence number 2: "),
  );
});
