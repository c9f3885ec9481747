// Chromium ignores history calls beyond 200 in ten seconds. Playwright turns that limit off, so these tests have their own browser.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, launch, sizes } from "../support/harness.mjs";
import { opens, settled } from "../support/reading.mjs";

const lab = laboratory();

const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
const addressMatches = (page, pattern) => page.waitForFunction((pattern) => pattern.test(location.href), pattern);

async function openThrottled(t, address) {
  const browser = await launch([], { without: ["--disable-ipc-flooding-protection"] });
  t.after(() => browser.close());
  const page = await browser.newPage({ viewport: sizes.desktop, reducedMotion: "reduce", serviceWorkers: "block" });
  page.setDefaultTimeout(60_000);
  await page.goto(lab.url + address);
  await ready(page);
  return page;
}

async function ready(page) {
  await page.locator(":root[data-lab=ready]").waitFor({ state: "attached" });
  await settled(page);
}

/** Makes the browser ignore history calls for ten seconds from now. */
async function useUpQuota(page) {
  const changeMany = () => {
    let accepted = 0;
    for (let n = 0; n < 250; n++) {
      const before = history.state;
      history.replaceState({ ...before }, "");
      if (history.state !== before) accepted++;
    }
    return accepted;
  };
  assert.ok((await page.evaluate(changeMany)) < 250, "the browser has a limit");
  // The ten seconds count from the first accepted call.
  await page.waitForFunction(changeMany);
}

function act(page, words) {
  return page.evaluate((words) => {
    const { actions, time } = document.querySelector("netsplit-lab").app;
    actions.press(words);
    time.pause();
  }, words);
}

const actionCount = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.plan().interventions.length);

test("the address catches up by itself with actions and settings, and saving goes on", async (t) => {
  const page = await openThrottled(t, "#clock/play");
  await useUpQuota(page);
  await act(page, "crash S2");
  await page.evaluate(() => document.querySelector("netsplit-lab").app.look.hideAnswers(true));
  await settled(page);
  assert.match(page.url(), /\/#clock\/play$/, "the browser ignores the changes");
  await press(page, "Share");
  assert.match(await page.getByRole("textbox", { name: "Link", exact: true }).inputValue(), /answers=0#v1\./);
  await page.keyboard.press("Escape");
  await addressMatches(page, /answers=0#v1\./);

  await act(page, "crash S3");
  await settled(page);
  await page.reload();
  await ready(page);
  assert.equal(await actionCount(page), 2);
});

test("a reload keeps a run whose address is still refused", async (t) => {
  const page = await openThrottled(t, "#raft/play");
  await useUpQuota(page);
  await act(page, "crash S2");
  await settled(page);
  assert.match(page.url(), /#raft\/play$/);
  await page.reload();
  await ready(page);
  assert.equal(await actionCount(page), 1);
});

test("links work again after a dialog has closed while the browser ignored steps", async (t) => {
  const page = await openThrottled(t, "#raft/play");
  await press(page, "Help");
  await page.waitForFunction(() => history.state?.extraId);
  await useUpQuota(page);
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });
  await page.evaluate(() => document.querySelector("netsplit-lab").app.navigation.visit("raft/split-vote"));
  await opens(page, "raft/split-vote");
});
