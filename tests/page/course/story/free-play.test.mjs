// Free play: it starts by itself, suggests things to try, and plays after an action.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { caption, placeOf, pressAction, settled } from "../../support/reading.mjs";

const lab = laboratory();

const button = (within, name) => within.getByRole("button", { name, exact: true });
const read = (page, member) => page.evaluate((member) => document.querySelector("netsplit-lab").app.lab[member](), member);

async function propose(page) {
  await pressAction(page, "Propose a value…");
  await button(page.getByRole("dialog"), "Propose").click();
  await settled(page);
}

test("free play starts by itself, plays after an action, and keeps its famous failures in a link", async (t) => {
  const visit = await lab.visit(t, { path: "#paxos" });
  const { page } = visit;
  await settled(page);
  assert.match(await caption(page), /^P1 .* Paris is chosen\. The run waits for your next action\.$/);
  await propose(page);
  assert.match(await caption(page), /^P2 .* Paris is chosen\./);
  await page.waitForURL(/#v\d/);
  await page.reload();
  await page.locator("netsplit-famous-failures").waitFor();
  await visit.assertAccessible();
});

test("an action starts no playback with reduced motion or during delivery by hand", async (t) => {
  for (const calm of [true, false]) {
    const { page } = await lab.visit(t, { path: "#paxos", calm });
    await settled(page);
    if (!calm) await pressAction(page, "Deliver by hand");
    await propose(page);
    assert.match(await caption(page), /^You /);
  }
});

test("an embed opens the empty cluster, and plays after an action up to its limit", async (t) => {
  const { page } = await lab.visit(t, { path: "embed.html?actions=1&to=50ms#paxos" });
  await settled(page);
  assert.equal((await read(page, "kind")).introduction, null);
  await propose(page);
  assert.equal((await read(page, "cursor")).at_us, 50_000);
});

test("Play works beside a drawer, which follows the run", async (t) => {
  for (const size of [sizes.laptop, sizes.phone]) {
    const { page } = await lab.visit(t, { path: "#router", calm: true, size });
    await pressAction(page, "Blind a checker…");
    const checker = page.getByRole("dialog").getByRole("group").first();
    await button(checker, "Blind").click();
    const vote = await checker.locator("p").innerText();
    await button(page, "Play").click();
    await checker.locator("p", { hasNotText: vote }).waitFor();
    await button(page, "Pause").click();
    await page.keyboard.press("Escape");
    await checker.waitFor({ state: "detached" });
  }
});

test("the time bar of a long run keeps the reader's action in view", async (t) => {
  const { page } = await lab.visit(t, { path: "#bus", calm: true });
  await pressAction(page, "Send a poison message");
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(40e6));
  await settled(page);
  assert.equal(await page.locator(".scrubber input").getAttribute("min"), "0");
});

test("a setting that rules out the opening requests drops them", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=settings#clock", calm: true });
  await page.getByRole("spinbutton", { name: "Servers" }).fill("2");
  await page.keyboard.press("Enter");
  await settled(page);
  assert.equal((await read(page, "playground")).controls[0].value, "2");
});

test("the clocks' free play takes events and messages without a client, also on a server that is cut off", async (t) => {
  const { page } = await lab.visit(t, { path: "#clock" });
  await settled(page);
  const choose = async (name, item) => {
    const { x, y } = await placeOf(page, new RegExp(`^${name}[,:]`));
    await page.mouse.click(x, y, { button: "right" });
    await page.getByRole("menuitem", { name: item, exact: true }).click();
    await settled(page);
  };
  await pressAction(page, "Partition…");
  await button(page, "Apply").click();
  await settled(page);
  await placeOf(page, /^S1 cut off/);
  await choose("S1", "Add a local event");
  await placeOf(page, /S1 at .*: performs a local event \(3, 2, 3\)/);
  const [from, to] = [await placeOf(page, /^S1[,:]/), await placeOf(page, /^S2[,:]/)];
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 4 });
  await page.mouse.up();
  await settled(page);
  await placeOf(page, /^A message from S1 to S2 is lost/);
  const [, ...taps] = (await read(page, "plan")).interventions.map(({ action }) => action.system);
  assert.deepEqual(taps, [
    { verb: "event", node: 0, args: [] },
    { verb: "send", node: 0, args: [2] },
  ]);
  assert.equal((await read(page, "plan")).cluster.clients, 0);
  await choose("S2", "Crash");
  assert.equal((await read(page, "nodes"))[1].status, "crashed");
});

test("in the clocks' free play, touch and the keyboard also reach a server's faults", async (t) => {
  const { page } = await lab.visit(t, { path: "#clock", calm: true, touch: true });
  await settled(page);
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(1_000_000));
  await settled(page);
  const { x, y } = await placeOf(page, /^S3[,:]/);
  await page.touchscreen.tap(x, y);
  await page.getByRole("menuitem", { name: "Cut off" }).tap();
  await placeOf(page, /^S3 cut off/);
  await page.locator("#stage > .twin").focus();
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: "Crash", exact: true }).press("Enter");
  await settled(page);
  assert.equal((await read(page, "nodes"))[2].status, "crashed");
});
