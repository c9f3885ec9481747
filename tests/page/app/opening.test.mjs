import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../support/harness.mjs";
import { misplaced } from "../support/layout.mjs";
import { cursor, cursorWhere, go, opens, placeOf, settled, twin } from "../support/reading.mjs";

const lab = laboratory();

test("the page opens playing, and what it shows moves", async (t) => {
  const { page } = await lab.visit(t, { path: "" });
  await page.getByRole("button", { name: "Pause", exact: true }).waitFor();
  const { event } = await cursor(page);
  await cursorWhere(page, (at) => at.event > event);
  assert.match((await twin(page)).join("\n"), /S1.*\n.*S2/);
});

test("with reduced motion it opens paused, and paused means still", async (t) => {
  let fullModule;
  const prepare = (page) => void (fullModule = page.waitForRequest(/\/netsplit_bg\.wasm/));
  const { page } = await lab.visit(t, { path: "", calm: true, clock: true, prepare });
  await page.getByRole("button", { name: "Play", exact: true }).waitFor();
  // Once nothing more comes: the address is looked at when the run has stood still for a while, and the full module loads last.
  await page.clock.runFor(2000);
  await fullModule;
  await page.clock.runFor(1000);
  await page.evaluate(() => {
    const ask = window.requestAnimationFrame;
    Reflect.set(window, "asked", 0);
    window.requestAnimationFrame = (callback) => {
      Reflect.set(window, "asked", Reflect.get(window, "asked") + 1);
      return ask.call(window, callback);
    };
  });
  await page.clock.runFor(1000);
  assert.equal(await page.evaluate(() => Reflect.get(window, "asked")), 0, "no frame is asked for while nothing changes");
});

test("the first load is bare: at most 20 Tab stops, one filled button, three regions, 60 words of prose", async (t) => {
  const { page } = await lab.visit(t, { path: "", calm: true });
  // Terms are Tab stops too, once the glossary has loaded.
  await page.evaluate(async () => void (await customElements.whenDefined("netsplit-source")));
  const found = await page.evaluate(() => {
    const visible = (element) => element.checkVisibility({ visibilityProperty: true });
    const controls = [...document.querySelectorAll("button, a[href], input, select, summary, [tabindex]")];
    const stops = controls.filter((each) => visible(each) && each.tabIndex >= 0);
    // Radio buttons of one group are one stop.
    const groups = new Set(stops.map((each) => (each instanceof HTMLInputElement && each.type === "radio" ? each.name : each)));
    const prose = [...document.querySelectorAll("h2, p, legend")].filter((each) => visible(each) && !each.matches(".hidden"));
    const text = prose.map((each) => each.innerText).join(" ");
    return {
      stops: groups.size,
      words: text.split(/\s+/).filter(Boolean).length,
      filled: [...document.querySelectorAll("button.primary")].filter(visible).length,
      regions: ["netsplit-story", "netsplit-playground", "main", "netsplit-time", "netsplit-panel"].filter((name) => {
        const region = document.querySelector(name);
        return region !== null && visible(region);
      }),
      dialogs: document.querySelectorAll("dialog").length,
    };
  });
  assert.ok(found.stops <= 20, `${found.stops} Tab stops`);
  assert.ok(found.words <= 60, `${found.words} words`);
  assert.equal(found.filled, 1);
  assert.deepEqual(found.regions, ["netsplit-playground", "main", "netsplit-time"]);
  assert.equal(found.dialogs, 0);
});

/** The texts of the playground's column and the toolbar's buttons, each with its place. */
function column(page, region) {
  return page
    .locator(`${region} :is(p:not(.hidden), .famous-failure), netsplit-actions button`)
    .filter({ visible: true })
    .evaluateAll((all) => all.map((each) => [each.innerText, each.getBoundingClientRect().x, each.getBoundingClientRect().y]));
}

test("before the lab is there, its opening moment is; the canvas takes its place without a jump", async (t) => {
  const visit = await lab.visit(t, { path: "", calm: true });
  const { page } = visit;
  let deliver = () => {};
  const delivered = new Promise((done) => (deliver = () => done(undefined)));
  await page.route("**/*.wasm", async (route) => {
    await delivered;
    await route.continue();
  });
  // The typeface comes after the lab, and changes the width of every text.
  await page.route("**/inter.woff2", (route) => route.fulfill({ body: "" }));
  await page.reload();
  const picture = page.locator(".opening.wide svg");
  await picture.waitFor();
  await page.locator(".caption-text", { hasText: "Loading the lab" }).waitFor();
  const before = await page.locator("netsplit-stage").boundingBox();
  const name = await picture.locator("text", { hasText: /^S1$/ }).first().boundingBox();
  const fill = await picture
    .locator(".f-ink")
    .first()
    .evaluate((text) => getComputedStyle(text).fill);
  assert.equal(fill, "rgb(27, 31, 36)", "its colours are the page's");
  const prerendered = await column(page, "netsplit-story");
  deliver();
  await visit.started();
  await picture.waitFor({ state: "detached" });
  await page.getByText("All faults").waitFor();
  await settled(page);
  assert.deepEqual(await column(page, "netsplit-playground"), prerendered, "the texts and buttons are there, too");
  assert.deepEqual(await page.locator("netsplit-stage").boundingBox(), before);
  const node = await placeOf(page, /^S1/);
  assert.ok(Math.abs(node.x - ((name?.x ?? 0) + (name?.width ?? 0) / 2)) < 2, "the node stands where it stood");
  assert.ok(Math.abs(node.y - ((name?.y ?? 0) + (name?.height ?? 0) / 2)) < 12, "the node stands where it stood");
  const other = await lab.visit(t, { path: "#raft/split-vote", calm: true, started: false });
  await other.page.locator("netsplit-stage canvas").waitFor({ state: "attached" });
  assert.equal(await other.page.locator(".opening").count(), 0, "another run has another opening");
});

test("on a low laptop screen, the opening picture fits the stage", async (t) => {
  const prepare = (page) => page.route("**/*.wasm", () => {});
  const visit = await lab.visit(t, { path: "", size: { width: 1366, height: 650 }, started: false, prepare });
  visit.expectComplaint(/request failed/);
  const picture = visit.page.locator(".opening.low svg");
  await picture.waitFor();
  const [inner, outer] = [await picture.boundingBox(), await visit.page.locator("netsplit-stage").boundingBox()];
  assert.ok(inner.y + inner.height <= outer.y + outer.height + 1);
});

test("the opening says what it is, and after the first fault offers the walkthrough and the first lesson", async (t) => {
  for (const window of [{ size: sizes.laptop }, { size: sizes.phone, touch: true }]) {
    const visit = await lab.visit(t, { ...window, path: "", calm: true });
    const { page } = visit;
    const welcome = page.locator("netsplit-welcome");
    await welcome.getByText("Real Raft servers run in this tab.").waitFor();
    const mainSystems = page.getByRole("toolbar", { name: "Systems" }).getByRole("link");
    assert.deepEqual(await mainSystems.allInnerTexts(), ["Raft", "Locks", "Clocks", "Routing"]);
    assert.deepEqual(await misplaced(page, window), []);
    const before = await welcome.boundingBox();
    await page.getByRole("button", { name: "Split the network" }).click();
    await page.waitForURL(/#v\d/);
    await settled(page);
    assert.deepEqual(await welcome.getByRole("link").allInnerTexts(), ["How Raft works", "First lesson"]);
    assert.equal((await welcome.boundingBox()).height, before.height);
    assert.deepEqual(await page.locator(".primary:visible").allInnerTexts(), ["Repair everything"]);
    await visit.assertAccessible();
    await welcome.getByRole("link", { name: "First lesson" }).click();
    await opens(page, "raft/acknowledged-write");
    await go(page, "raft/play");
    await page.locator(".service-card").waitFor();
    assert.ok(await welcome.isHidden(), "only the bare address welcomes");
  }
});

test("a returning student is offered the next lesson, and a former opening counts as the first one", async (t) => {
  const prepare = (page) =>
    page.addInitScript(() => {
      for (const id of ["raft/step-by-step", "raft/write-at-risk"]) localStorage.setItem(`netsplit.finished.${id}`, "1");
    });
  const { page } = await lab.visit(t, { path: "", calm: true, prepare });
  const lessons = await page.evaluate(() => document.querySelector("netsplit-lab").app.wasm.course.tracks[0].lessons);
  assert.deepEqual(lessons.slice(0, 2), ["raft/step-by-step", "raft/acknowledged-write"]);
  await page
    .locator("netsplit-welcome")
    .getByRole("link", { name: /^Next: / })
    .click();
  await opens(page, lessons[2]);
});

test("an address with only a seed still opens the first lesson", async (t) => {
  const { page } = await lab.visit(t, { path: "#?seed=7", calm: true });
  await opens(page, "raft/acknowledged-write");
});

test("the first lesson's step crashes the leader and loses its copies, but cuts no link", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/acknowledged-write", calm: true });
  await page.getByRole("button", { name: "Crash the leader" }).click();
  await page.locator(".caption-text", { hasText: "S1 has crashed, and its copies for S3 and S4 are lost." }).waitFor();
  assert.equal(await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.nodeCounts().cut), false);
});

test("the playing first lesson keeps the caption of the crash, and stops at the refused vote", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/acknowledged-write", calm: true });
  await page.getByRole("button", { name: "Crash the leader" }).waitFor();
  const captions = await page.evaluate(async () => {
    const { time, actions, run, caption } = document.querySelector("netsplit-lab").app;
    time.setSpeed(100);
    time.play();
    actions.press({ step: 0 });
    const seen = new Set([caption.text]);
    while (run.playing) {
      await new Promise(requestAnimationFrame);
      seen.add(caption.text);
    }
    return [...seen];
  });
  assert.deepEqual(captions, [
    "S1 has crashed, and its copies for S3 and S4 are lost.",
    "A server that has the last write refuses to vote for a server that lacks it.",
  ]);
});
