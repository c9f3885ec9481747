// Two runs with one set of controls.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { misplaced } from "../../support/layout.mjs";
import { holdAtStep, pressAction, settled } from "../../support/reading.mjs";

const lab = laboratory();
const pair = { calm: true, path: "#store/one-partition" };
/** A pair without switches, which therefore offers the conflict rule. */
const counter = { calm: true, path: "#store/counter" };

const button = (within, name) => within.getByRole("button", { name, exact: true });
const results = (page, run) => page.getByRole("group", { name: `Results of ${run}` });
const figure = (page, run, id) => results(page, run).locator(`[data-figure=${id}] dd`);
const counts = (page, run, id, n) =>
  figure(page, run, id)
    .filter({ hasText: new RegExp(`^${n}$`) })
    .waitFor();
const brief = (page) =>
  page
    .locator(".run-figures > :not(small)")
    .allInnerTexts()
    .then((all) => all.map((text) => text.replace(/\s/g, " ").trim()));
const canvasHeight = async (page) => (await page.locator("#stage > canvas").boundingBox()).height;
const stage = (page, run) => page.getByRole("listbox", { name: `${run}. Cluster` });
const shows = (page, run, name) => stage(page, run).getByRole("option", { name }).first().waitFor();
const says = (page, hasText) => page.locator(".caption-text", { hasText }).waitFor();
const seek = (page, us) => page.evaluate((us) => document.querySelector("netsplit-lab").app.time.seekTime(us), us);
const plan = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.plan());

/** Does the story's steps until `last` of them are done. */
async function steps(page, last) {
  const done = page.locator(".steps li.done");
  for (let n = await done.count(); n < last; n += 1) {
    await page.locator(".steps button.primary").click();
    await settled(page);
    await done.nth(n).waitFor({ state: "attached" });
  }
}

test("a newcomer answers 'CP or AP?' from the opening page", async (t) => {
  const visit = await lab.visit(t, { calm: true });
  const { page } = visit;
  await button(page, "Course").click();
  await page.getByRole("button", { name: "CAP and replication" }).click();
  await page
    .getByRole("link", { name: /CP or AP\?/ })
    .first()
    .click();
  await results(page, "AP").waitFor();
  await steps(page, 2);
  await page.locator(".caption-text", { hasText: /CP refuse.*AP/ }).waitFor();
  await steps(page, 3);
  for (const [run, refused, stale] of [
    ["CP", 1, 0],
    ["AP", 0, 1],
  ]) {
    await counts(page, run, "refused", refused);
    await counts(page, run, "stale-reads", stale);
  }
  await results(page, "CP")
    .getByText(/^Linearizable/)
    .waitFor();
  await results(page, "AP")
    .getByText(/^Not linearizable.*not promise/)
    .waitFor();
  await shows(page, "AP", /^R1.*x = 2/);
  await page.locator("netsplit-views .chip", { hasText: "CP refused, AP answered" }).waitFor();
  await page.getByText("What happened, in full").click();
  await page.locator("netsplit-story").getByText("This is the CAP theorem").waitFor();
  await visit.assertAccessible();

  await button(page, "One event forward").click();
  await page.locator("netsplit-views .chip", { hasText: "Each keeps its own promise" }).waitFor();

  await page.getByText("Setup, steps, variants and sources").click();
  assert.match(await page.locator(".story-end .place").textContent(), /^CAP and replication, lesson 2 of/);
  await page.getByRole("link", { name: /^Next: What consistency costs/ }).click();
  await page.getByRole("heading", { name: /^Nothing fails/ }).waitFor();
  await steps(page, 3);
  await button(page, "All results").click();
  const [cp, ap] = await Promise.all(
    ["CP", "AP"].map(async (run) => parseFloat(await figure(page, run, "median").textContent())),
  );
  assert.ok(cp > 60 && ap < 10, `${cp} ms and ${ap} ms`);
});

test("an action on the second stage reaches both runs, and Details follow that stage", async (t) => {
  const { page } = await lab.visit(t, pair);
  await stage(page, "AP").focus();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: "Crash", exact: true }).click();
  for (const run of ["CP", "AP"]) await shows(page, run, /^R\d.*crashed/);
  await button(page, "Details").click();
  await page.getByRole("tab", { name: "Checks" }).click();
  await page.locator("netsplit-properties", { hasText: "Copies converge" }).waitFor();
  await button(page.locator("netsplit-panel"), "CP").click();
  await page.locator("netsplit-properties", { hasText: /linearizab/i, hasNotText: "Copies converge" }).waitFor();
});

test("a setting changes one run, and an impossible one is refused with the reason", async (t) => {
  const { page } = await lab.visit(t, pair);
  const before = await plan(page);
  await button(page, "AP store").click();
  await button(page, "Details").click();
  await page.getByRole("tab", { name: "Settings" }).click();
  const setR = async (value) => {
    await page.locator("#setting-r").fill(value);
    await page.keyboard.press("Enter");
  };
  await setR("4");
  await page.locator(".setting-refused", { hasText: "R must not exceed N" }).waitFor();
  await setR("3");
  await page.locator("netsplit-titles [data-focus]", { hasText: "Reads need 3 of 3" }).waitFor();
  assert.deepEqual((await plan(page)).settings, before.settings);
});

test("a request chooses its own quorum, and an unknown outcome is not counted as refused", async (t) => {
  const { page } = await lab.visit(t, pair);
  await steps(page, 1);
  await pressAction(page, "Send a request…");
  await page
    .getByRole("dialog")
    .getByLabel(/quorum/)
    .fill("3");
  await button(page, "Send").click();
  await seek(page, 4_000_000);
  await counts(page, "AP", "unknown", 1);
  await counts(page, "AP", "refused", 0);
});

test("a phone shows the figures of both runs, and the stage that the answer or the fix is about", async (t) => {
  const { page } = await lab.visit(t, { ...pair, size: sizes.phone, touch: true });
  await steps(page, 2);
  await shows(page, "CP", /^R1.*x = 1/);
  await steps(page, 3);
  assert.deepEqual(await brief(page), ["1 refused", "1 stale read"]);
  await shows(page, "AP", /^R1.*x = 2/);
  await button(page, "CP store").tap();
  await settled(page);
  await shows(page, "CP", /^R1.*x = 1/);
  await button(page, "What happened").tap();
  await button(page, "Run again with AP waiting for two").tap();
  await settled(page);
  await shows(page, "AP", /^R1.*x = 2/);
  assert.equal(await page.locator("netsplit-stage").count(), 1);
  assert.deepEqual(await misplaced(page, { touch: true }), []);
});

test("a wide embed has two stages of the same size", async (t) => {
  const { page } = await lab.visit(t, { path: `embed.html${pair.path}`, size: { width: 820, height: 500 }, started: false });
  await button(page, "Play").click();
  await shows(page, "AP", /^R1/);
  const [first, second] = await page
    .locator("netsplit-stage")
    .evaluateAll((all) => all.map((each) => [each.clientWidth, each.clientHeight]));
  assert.deepEqual(first, second);
});

test("a saved picture has both runs, a single store keeps its table, and other systems have none", async (t) => {
  const { page } = await lab.visit(t, pair);
  const svg = await page.evaluate(() =>
    document.querySelector("netsplit-lab").app.lab.svg("cluster", { width: 960, height: 600, both: true }),
  );
  assert.match(svg.value, />CP store<.*>Served<.*>AP store<.*>Served</s);
  await page.evaluate(() => void (location.hash = "#store/minority-refuses"));
  await stage(page, "AP").waitFor({ state: "detached" });
  await figure(page, "CP", "served").waitFor();
  await page.evaluate(() => void (location.hash = "#raft/leader-crash"));
  await page.locator("netsplit-results").waitFor({ state: "hidden" });
});

test("the caption gives both results of each request", async (t) => {
  const { page } = await lab.visit(t, pair);
  await steps(page, 2);
  await says(page, 'Client 1 sent "put x 2": CP refuses it, but AP acknowledges it.');
  await steps(page, 3);
  await says(page, "CP refused 1 request, and AP answered 1 read with an old value.");
  await pressAction(page, "Send a request…");
  await page.getByRole("dialog").locator("select[name=client]").selectOption({ index: 1 });
  await page.getByRole("dialog").locator("select[name=verb]").selectOption("get");
  await button(page, "Send").click();
  await button(page, "Play").click();
  await says(page, 'Client 2 sent "get x": CP answers "1", and AP answers "1" (stale).');
});

test("a counter is not refused by CP, and is not an empty register in AP", async (t) => {
  const { page } = await lab.visit(t, pair);
  const send = async (verb) => {
    await pressAction(page, "Send a request…");
    await page.getByRole("dialog").locator("select[name=verb]").selectOption(verb);
    await button(page, "Send").click();
  };
  await holdAtStep(page);
  await button(page, "Play").click();
  await send("add");
  await says(page, "CP does not support that data type, but AP acknowledges it.");
  await shows(page, "CP", /not supported/);
  await counts(page, "CP", "refused", 0);
  await send("get");
  await says(page, 'CP answers "1", but AP finds another data type under that key.');
});

test("an extra write is told without a quorum, and does not tick the step that reads", async (t) => {
  const { page } = await lab.visit(t, pair);
  await pressAction(page, "Send a request…");
  await button(page, "Send").click();
  await says(page, 'You sent "put x 1001" from');
  await seek(page, 2_000_000);
  await steps(page, 2);
  assert.equal(await page.locator(".steps li.done").count(), 2);
});

test("the explanation offers the conflict rules, and a phone shows the run that changes", async (t) => {
  const visit = await lab.visit(t, { ...counter, size: sizes.phone, touch: true });
  const { page } = visit;
  await steps(page, 4);
  assert.ok((await brief(page)).includes("1 lost write"));
  await button(page, "Run 2").tap();
  await button(page, "What happened").tap();
  await visit.assertAccessible();
  await button(page.getByRole("group", { name: "Run 1: Conflict rule" }), "siblings").tap();
  await page.locator("netsplit-titles [data-focus]", { hasText: /^Run 1.*Conflict rule: siblings/ }).waitFor();
  await settled(page);
  await button(page, "All results").tap();
  await counts(page, "Run 1", "lost", 0);
});

test("trying a conflict rule leaves no copy of the run behind", async (t) => {
  const { page } = await lab.visit(t, counter);
  await steps(page, 1);
  await page.getByRole("combobox", { name: "Run 1: Conflict rule" }).selectOption({ label: "siblings" });
  await says(page, "Conflict rule: siblings.");
  assert.equal(await page.getByText(/^Back to/).count(), 0);
});

test("the full results leave the stages at least a laptop's height", async (t) => {
  for (const path of [pair.path, "#hotstuff/beside-pbft"]) {
    const { page } = await lab.visit(t, { calm: true, path });
    for (const height of [650, 780, 900, 960]) {
      await page.setViewportSize({ width: 1440, height });
      await page.locator("netsplit-results").waitFor({ state: height < 900 ? "hidden" : "visible" });
      await settled(page);
      assert.ok((await canvasHeight(page)) >= 402, `${path} at ${height}: ${await canvasHeight(page)}`);
    }
  }
});

test("a high window has the lanes of one run above those of the other, each below its name", async (t) => {
  const { page } = await lab.visit(t, { calm: true, path: "#store/latency" });
  await settled(page);
  const parts = ["netsplit-titles [data-key=first]", "#stage > canvas", "netsplit-titles [data-key=second]", "#stage-second"];
  const boxes = await Promise.all(parts.map((part) => page.locator(part).boundingBox()));
  assert.ok(
    boxes.slice(1).every(({ y }, n) => Math.abs(y - boxes[n].y - boxes[n].height) < 2),
    JSON.stringify(boxes),
  );
  assert.deepEqual([boxes[3].x, boxes[3].width], [boxes[1].x, boxes[1].width]);
  assert.deepEqual(await misplaced(page), []);
});

test("a laptop opens the full results over the stages, and keeps the next step in view", async (t) => {
  const visit = await lab.visit(t, { ...pair, size: { width: 1366, height: 650 } });
  const { page } = visit;
  await settled(page);
  const height = await canvasHeight(page);
  assert.deepEqual(await brief(page), []);
  await steps(page, 2);
  assert.deepEqual(await brief(page), ["1 refused"]);
  await button(page, "All results").press("Enter");
  await results(page, "AP").locator("canvas").waitFor();
  await counts(page, "AP", "refused", 0);
  assert.equal(await canvasHeight(page), height);
  await visit.assertAccessible();
  await page.keyboard.press("Escape");
  await results(page, "AP").waitFor({ state: "hidden" });
  const step = await button(page, "Read x on side B").boundingBox();
  const story = await page.locator("netsplit-story").boundingBox();
  assert.ok(step.y + step.height <= story.y + story.height);
});

test("beside Details, the chip turns to the harmed run, and the names form a switch above its stage", async (t) => {
  const { page } = await lab.visit(t, { ...pair, size: sizes.laptop });
  await steps(page, 3);
  await page.locator("netsplit-views .chip", { hasText: "CP refused, AP answered" }).click();
  await settled(page);
  assert.equal(await stage(page, "CP").count(), 0);
  await stage(page, "AP").waitFor();
  assert.match(await page.locator(".verdicts > li").first().innerText(), /Stale reads: 1 .*not promise.*read\sx\s=\s1/s);
  const [cp, ap] = await Promise.all(["CP store", "AP store"].map((name) => button(page, name).boundingBox()));
  assert.ok(ap.x - (cp.x + cp.width) < 16, "no name heads a half of the picture");
  const figures = () => page.locator(".run-figures:visible > b").allInnerTexts();
  assert.match((await figures()).join(), /^1\sstale read\s*$/);
  await button(page, "CP store").click();
  await settled(page);
  assert.match((await figures()).join(), /^1\srefused\s*$/);
});

test("a German verdict keeps the client's number apart from the time", async (t) => {
  const { page } = await lab.visit(t, { ...pair, locale: "de-DE" });
  await steps(page, 3);
  await page.locator(".run-verdict", { hasText: /Client\s1 schon \d/ }).waitFor();
});
