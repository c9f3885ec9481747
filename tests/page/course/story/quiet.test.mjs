// The few controls of a lesson, and the way to the others.
import assert from "node:assert/strict";
import { test } from "node:test";
import { follow, hurry, main } from "../../support/course.mjs";
import { laboratory, sizes } from "../../support/harness.mjs";
import { isComplete } from "../../support/lesson-layout.mjs";
import { flipSwitch, go, opens, pressAction, pressUnderMore, settled, switchUnderMore } from "../../support/reading.mjs";

const lab = laboratory();

const open = async (t, path, size = sizes.laptop) => (await lab.visit(t, { path, size, calm: true })).page;
const shown = (page, selector) => page.locator(selector).filter({ visible: true }).allInnerTexts();
const toolbar = (page) => shown(page, "netsplit-actions button");
const surplus = (page) => shown(page, ".chip, .kept button, netsplit-switches");

async function finish(page) {
  while (!(await isComplete(page))) {
    await main(page).click();
    await hurry(page);
    await settled(page);
  }
}

test("switches and passing checks come with the first ending, stay after Undo, and do not follow to the next lesson", async (t) => {
  const page = await open(t, "#rpc/reply-lost");
  await settled(page);
  const picture = await page.locator("#stage").boundingBox();
  assert.deepEqual([await toolbar(page), await surplus(page)], [["Partition…", "More"], []]);
  await finish(page);
  for (const part of [".chip", "netsplit-switches"]) assert.ok(await page.locator(part).isVisible(), part);
  assert.deepEqual(await page.locator("#stage").boundingBox(), picture);
  await page.getByRole("button", { name: "Undo" }).first().click();
  await settled(page);
  assert.ok(await page.locator("netsplit-switches").isVisible());

  await follow(page, null, () => go(page, "#raft/leader-crash"));
  assert.deepEqual(await surplus(page), []);
  await pressUnderMore(page, "Back to…", /./);
  await opens(page, "rpc/reply-lost");
});

test("a challenge has the way back to a lesson's run under More", async (t) => {
  const page = await open(t, "#rpc/reply-lost");
  await settled(page);
  await finish(page);
  const { id } = await page.evaluate(() =>
    document.querySelector("netsplit-lab").app.wasm.catalogue.find(({ kind }) => kind === "challenge"),
  );
  await go(page, `#${id}`);
  await opens(page, id);
  await pressUnderMore(page, "Back to…", /./);
  await opens(page, "rpc/reply-lost");
});

test("More has the switches and the request, and a moved switch stays in view", async (t) => {
  const page = await open(t, "#rpc/metastable");
  await page.keyboard.press("Home");
  await settled(page);
  await pressUnderMore(page);
  const items = await page.getByRole("menuitem").allInnerTexts();
  assert.match(items[0], /^Retry budget…\s+off$/);
  assert.deepEqual(items.at(-1), "Send a request…");
  await page.keyboard.press("Escape");
  await switchUnderMore(page, "Retry budget", "on");
  await page.locator("netsplit-switches").waitFor();
});

test("a repair and a violation show before the ending, and free play shows everything", async (t) => {
  const page = await open(t, "#raft/leader-crash");
  await flipSwitch(page, "S2: Cut off");
  await page.locator("netsplit-actions").getByRole("button", { name: "Heal the network" }).waitFor();

  await follow(page, null, () => go(page, "#raft/even-majority"));
  await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    app.actions.press({ step: 0 });
    app.time.pause();
    const isViolated = () => app.run.verdicts().some(({ status }) => status === "violated");
    while (!isViolated()) await app.time.step("event");
  });
  await page.locator(".chip.violated").waitFor();

  await follow(page, null, () => go(page, "#raft"));
  assert.deepEqual((await toolbar(page)).slice(0, 4), ["Crash the leader", "Split the network", "Write", "More"]);
  assert.ok(await page.locator(".chip").isVisible());
});

test("a request after the ending plays on, and a paused one says how to go on", async (t) => {
  const page = await open(t, "#raft/leader-crash");
  const send = async () => {
    await pressAction(page, "Send a request…");
    await page.getByRole("button", { name: "Send", exact: true }).click();
  };
  await finish(page);
  await send();
  await page.locator(".caption-text", { hasText: "Press Play to see the answer." }).waitFor();
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.evaluate(() => {
    const { app } = document.querySelector("netsplit-lab");
    return app.time.seekTime(app.lab.cursor().at_us + 1_000_000);
  });
  await send();
  await page.getByRole("button", { name: "Pause", exact: true }).click();
});
