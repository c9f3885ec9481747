// The signal that the other tests wait for: `<html data-settled>`.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ENDLESS, start } from "../support/explorer.mjs";
import { laboratory } from "../support/harness.mjs";
import { drawn, settled } from "../support/reading.mjs";

const lab = laboratory();

const isSettled = (page) => page.evaluate(() => document.documentElement.hasAttribute("data-settled"));

/**
 * Starts work on a settled page, and checks that the signal goes in the same task.
 * @param act runs in the page, with the App
 * @param read runs in the page, with the App, at the moment when the signal returns
 */
async function whenSettled(page, act, read) {
  await settled(page);
  const { stayed, value } = await page.evaluate(`(async () => {
    const root = document.documentElement;
    const { app } = document.querySelector("netsplit-lab");
    while (!root.hasAttribute("data-settled")) await new Promise(requestAnimationFrame);
    (${act})(app);
    if (root.hasAttribute("data-settled")) return { stayed: true };
    await new Promise((done) => new MutationObserver(done).observe(root, { attributeFilter: ["data-settled"] }));
    return { stayed: false, value: (${read})(app) };
  })()`);
  assert.equal(stayed, false, "the signal goes at once");
  return value;
}

test("the signal goes with a click, a key, a seek or an address, and returns when the result is drawn", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const step = await whenSettled(
    page,
    () => document.querySelector("button.primary").click(),
    ({ run }) => [run.playing, document.querySelectorAll(".steps li.done").length],
  );
  assert.deepEqual(step, [false, 1]);

  const isPanelShown = await whenSettled(
    page,
    () => document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "d", bubbles: true })),
    () => document.querySelector("netsplit-panel").checkVisibility(),
  );
  assert.equal(isPanelShown, true);

  // This seek takes many slices, and nothing is drawn between them.
  const sought = await whenSettled(
    page,
    ({ time }) => void time.seekTime(120e6),
    ({ lab }) => lab.cursor().at_us,
  );
  assert.equal(sought, 120e6);

  const opened = await whenSettled(
    page,
    () => void (location.hash = "#store/one-partition"),
    ({ run }) => [run.scenario.id, run.busy, document.querySelectorAll("netsplit-stage").length],
  );
  assert.deepEqual(opened, ["store/one-partition", false, 2]);
});

test("the signal stays away while the run plays or workers search", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft", calm: true });
  const staysAway = async (during) => {
    for (let looks = 0; looks < 5; looks++) {
      assert.equal(await isSettled(page), false, during);
      await drawn(page);
    }
  };
  await settled(page);
  await page.keyboard.press("k");
  await staysAway("playback");
  await page.keyboard.press("k");
  await settled(page);

  await start(page, ENDLESS);
  await staysAway("a search");
  await page.evaluate(() => document.querySelector("netsplit-lab").app.explorer.search.stop());
  await settled(page);
});

test("the signal does not come before the wasm", async (t) => {
  let release;
  const held = new Promise((resolve) => (release = resolve));
  const prepare = (page) => page.route("**/*.wasm", (route) => held.then(() => route.continue()));
  const { page } = await lab.visit(t, { calm: true, started: false, prepare });
  await page.waitForFunction(() => document.querySelector("netsplit-lab").app);
  for (let looks = 0; looks < 3; looks++) await drawn(page);
  assert.equal(await isSettled(page), false);
  release();
  await settled(page);
  assert.equal(await page.locator(":root").getAttribute("data-lab"), "ready");
});
