// Two branches beside each other: one cursor, interventions in both, the first difference named.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { laboratory, sizes } from "../../support/harness.mjs";
import { caption, cursor, cursorWhere, flipSwitch, go, twin, until } from "../../support/reading.mjs";
import { openComparisons } from "../../support/states.mjs";

const lab = laboratory();

/** @param page a branch in which S1 is down, some events before the end; it has the cursor */
async function branch(page) {
  const { event } = await cursor(page);
  for (let n = 0; n < 5; n++) await page.keyboard.press("ArrowLeft");
  await cursorWhere(page, (at) => at.event === event - 5);
  await flipSwitch(page, "S1: Crashed");
  await page.locator(".branch").nth(1).waitFor({ state: "attached" });
}

async function compare(page) {
  await branch(page);
  await openComparisons(page);
  await page.getByRole("menuitem", { name: "Compare with original" }).click();
  await page.locator("netsplit-compare").waitFor();
  await page.waitForFunction(() => /^#v1\.[\w-]+\*v1\.[\w-]+\*$/.test(location.hash));
}

/** @param pattern something on the stage of the branch that is compared with */
const thereIs = (page, pattern) =>
  page.locator("[data-there] [role=option]", { hasText: pattern }).first().waitFor({ state: "attached" });

const hereIs = (page, pattern) =>
  page.locator("#stage > .twin [role=option]", { hasText: pattern }).first().waitFor({ state: "attached" });

test("the stage splits, one cursor moves both, and the first difference is named and one click away", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await compare(page);
  await thereIs(page, /^S1.*(leader|follower)/);
  assert.match(await caption(page), /^The first difference is at .+ s, in B: You crash S1/);
  assert.doesNotMatch(
    (await page.locator("netsplit-compare").textContent()) ?? "",
    /The first difference is/,
    "the sentence is said once",
  );
  await hereIs(page, /^S1.*(crashed|down)/i);
  const [a, b] = await Promise.all(
    ["#stage > canvas", "[data-there] > canvas"].map((canvas) => page.locator(canvas).boundingBox()),
  );
  assert.ok(a && b && Math.abs(a.width - b.width) < 2 && a.x >= b.x + b.width - 2, "two halves, the original at the left");
  assert.match((await page.locator(".compare-side").first().textContent()).trim(), /^A/);
  for (let n = 0; n < 12; n++) await page.getByRole("button", { name: "One event forward" }).click();
  const { event } = await cursor(page);
  await page.getByRole("button", { name: "Go to the first difference" }).click();
  await cursorWhere(page, (at) => at.event < event);
  await hereIs(page, /^S1.*(crashed|down)/i);
  await page.keyboard.press("ArrowLeft");
  // Before it both are the same world.
  await hereIs(page, /^S1.*(leader|follower)/);
  // The other half follows, some frames later.
  await until(
    page,
    () => twin(page),
    (halves) => isDeepStrictEqual(halves.slice(halves.length / 2), halves.slice(0, halves.length / 2)),
  );
  await page.keyboard.press("Escape");
  await page.locator(".caption-text", { hasText: /^The comparison has ended\.$/ }).waitFor();
  assert.equal(await page.locator("netsplit-compare").count(), 0);
  assert.equal(await page.locator("netsplit-stage").count(), 1);
  await page.waitForFunction(() => !location.hash.includes("*"));
});

test("what is done by hand is done in both, and where it cannot be, that is said", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await compare(page);
  await thereIs(page, /^S1.*(leader|follower)/);
  await flipSwitch(page, "S2: Crashed");
  await hereIs(page, /^S2.*(crashed|down)/i);
  await thereIs(page, /^S2.*(crashed|down)/i);
  await flipSwitch(page, "S1: Crashed");
  await hereIs(page, /^S1.*follower/);
  await page.waitForFunction(() =>
    /Not applied in ".+": The node is running/.test(document.querySelector(".caption-text")?.textContent ?? ""),
  );
});

test("the comparison is in the address: reload, back and forward", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await compare(page);
  await thereIs(page, /^S1.*(leader|follower)/);
  const [before, { event }] = [await twin(page), await cursor(page)];
  const letters = () => page.locator(".compare-name").allTextContents();
  const named = await letters();
  assert.match(named.join(", "), /A original/);
  await page.goBack();
  await page.locator("netsplit-compare").waitFor({ state: "detached" });
  assert.equal(await page.locator(".branch").count(), 2, "going back leaves the run as it is");
  await page.goForward();
  await page.locator("netsplit-compare").waitFor();
  await thereIs(page, /^S1.*(leader|follower)/);
  await page.reload();
  await page.locator("netsplit-compare").waitFor();
  await cursorWhere(page, (at) => at.event === event);
  await thereIs(page, /^S1.*(leader|follower)/);
  await hereIs(page, /^S1.*(crashed|down)/i);
  await until(
    page,
    () => twin(page),
    (now) => isDeepStrictEqual(now, before),
  );
  assert.deepEqual(await letters(), named, "each has the letter and the name it had");
  await page.waitForFunction(() =>
    /^The first difference is at /.test(document.querySelector(".caption-text")?.textContent ?? ""),
  );
});

test("a comparison stands where no server sees it; an address that has it in the query still opens it", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await compare(page);
  assert.equal(new URL(page.url()).search, "");
  const { hash } = new URL(page.url());
  const { event } = await cursor(page);
  const [original = "", here = ""] = hash.slice(1).split("*");
  const { page: reader } = await lab.visit(t, { calm: true });
  // The page once wrote first what one looks from.
  for (const path of [hash, `?theme=dark&compare=${here}*${original}#${here}`]) {
    await reader.goto("about:blank");
    await reader.goto(new URL(path, lab.url).href);
    await reader.locator("netsplit-compare").waitFor();
    await cursorWhere(reader, (at) => at.event === event);
    await thereIs(reader, /^S1.*(leader|follower)/);
    await hereIs(reader, /^S1.*(crashed|down)/i);
    assert.match(new URL(reader.url()).hash, /^#v1\.[\w-]+\*v1\.[\w-]+\*?$/);
    assert.doesNotMatch(new URL(reader.url()).search, /compare/);
  }
  // One of them is damaged: the other opens.
  await reader.goto("about:blank");
  await reader.goto(`${lab.url}#${here}*v1.BB`);
  await reader.waitForFunction(() => /link/i.test(document.querySelector(".caption-text")?.textContent ?? ""));
  await reader.waitForFunction((link) => location.hash === `#${link}`, here);
  await cursorWhere(reader, (at) => at.event === event);
});

test("playing takes both along; another scenario ends the comparison", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await compare(page);
  await thereIs(page, /^S1.*(leader|follower)/);
  const { event } = await cursor(page);
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await cursorWhere(page, (at) => at.event > event + 40);
  // On a slow machine the run may have reached its end and stopped by itself.
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.pause());
  // The leader of the original goes on leading; here somebody else does.
  await thereIs(page, /^S\d.*leader/);
  await go(page, "#raft/minority-partition");
  await page.locator("netsplit-compare").waitFor({ state: "detached" });
  await page.waitForFunction(() => !location.hash.includes("*"));
});

test("a comparison survives the space-time diagram, which draws both, and another language", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await compare(page);
  await page.getByRole("tab", { name: "Space-time" }).click();
  await page.locator("netsplit-space-time canvas").first().waitFor();
  await page.waitForFunction(() => {
    const [stage, main] = ["#stage", "main"].map((selector) => document.querySelector(selector)?.clientWidth ?? 0);
    return (stage ?? 0) > (main ?? 0) * 0.9;
  });
  await page.waitForFunction(() => {
    const { app } = document.querySelector("netsplit-lab");
    return app.lab.spaceTimeDiff()?.only_there > 0;
  });
  await page.getByRole("tab", { name: "Cluster" }).click();
  await thereIs(page, /^S1.*(leader|follower)/);
  await page.getByRole("tab", { name: "Log" }).click();
  await page.locator("[data-there] > canvas").waitFor();

  await page.evaluate(async () => {
    const root = document.querySelector("netsplit-lab");
    await root.app.speak("de");
    root.rebuild();
  });
  await page.locator("netsplit-compare").getByRole("button", { name: "Vergleich beenden" }).waitFor();
  assert.equal(await page.locator("netsplit-compare").count(), 1);
  await page.locator("[data-there] > canvas").waitFor();
  await page.locator("netsplit-compare").getByRole("button", { name: "Vergleich beenden" }).click();
  await page.locator("netsplit-compare").waitFor({ state: "detached" });
  assert.equal(await page.locator("#stage").getAttribute("data-split"), null);
});

test("on a telephone one branch is seen at a time", async (t) => {
  const { page } = await lab.visit(t, { calm: true, size: sizes.phone, touch: true });
  await compare(page);
  await page.locator("#stage > canvas").waitFor();
  assert.ok(!(await page.locator("[data-there] > canvas").isVisible()));
  await page.locator(".compare-side[data-side=there] button").tap();
  await page.locator("[data-there] > canvas").waitFor();
  await thereIs(page, /^S1.*(leader|follower)/);
  assert.ok(!(await page.locator("#stage > canvas").isVisible()));
  await page.getByRole("tab", { name: "Space-time" }).tap();
  await page.locator("netsplit-space-time canvas").first().waitFor();
  await page.getByRole("tab", { name: "Cluster" }).tap();
  await page.locator("[data-there] > canvas").waitFor();
  await page.getByRole("button", { name: "End the comparison" }).first().click();
  await page.locator("netsplit-compare").waitFor({ state: "detached" });
  await page.locator("#stage > canvas").waitFor();
});

test("with the keyboard alone: from the tree to the comparison, to the first difference, and out", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await branch(page);
  await page.locator(".branch[aria-selected=true]").focus();
  await page.keyboard.press("Tab");
  assert.equal(await page.evaluate(() => document.activeElement?.textContent), "Compare…");
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: "Compare with original" }).waitFor();
  await page.keyboard.press("Enter");
  await page.locator("netsplit-compare").waitFor();
  await thereIs(page, /^S1.*(leader|follower)/);
  assert.equal(
    await page.evaluate(() => document.activeElement?.textContent),
    "End the comparison",
    "the focus stays where it was",
  );
  const acted = await cursor(page);
  await page.keyboard.press("ArrowRight");
  const { event } = await cursorWhere(page, (at) => at.event === acted.event + 1);
  const go = page.getByRole("button", { name: "Go to the first difference" });
  for (let tabs = 0; tabs < 60 && !(await go.evaluate((button) => button === document.activeElement)); tabs++)
    await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Enter");
  await cursorWhere(page, (at) => at.event !== event);
  // Both halves are stops of their own, each with its own branch's nodes.
  for (const half of ["#stage > .twin", "[data-there] > .twin"]) {
    await page.keyboard.press("Tab");
    for (let tabs = 0; tabs < 10 && !(await page.locator(half).evaluate((twin) => twin === document.activeElement)); tabs++)
      await page.keyboard.press("Tab");
    assert.ok(await page.locator(half).evaluate((twin) => twin === document.activeElement), half);
  }
  await page.keyboard.press("Escape");
  await page.keyboard.press("Escape");
  await page.locator("netsplit-compare").waitFor({ state: "detached" });
});

test("acting while the other branch is far behind waits until it has come, says how far it is, and can be called off", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await compare(page);
  /** @param at_us what is to be seen right after S2 is crashed there, before a frame has passed */
  const crashAt = (at_us) =>
    page.evaluate(async (at_us) => {
      const { app } = document.querySelector("netsplit-lab");
      await app.time.seekTime(at_us);
      app.actions.act({ crash: 1 });
      const { hidden } = document.querySelector("netsplit-compare progress");
      return { hidden, said: app.caption.current.text, down: app.lab.nodeCounts().down };
    }, at_us);
  const waiting = await crashAt(150_000_000);
  assert.deepEqual([waiting.hidden, waiting.down], [false, 1], "only S1 is down, and has been");
  assert.match(waiting.said, /^Your action will apply to both branches once "original" catches up/);
  await thereIs(page, /^S2.*(crashed|down)/i);
  await hereIs(page, /^S2.*(crashed|down)/i);
  await page.locator("netsplit-compare progress").waitFor({ state: "hidden" });

  // The other branch stands still while something else is asked for.
  await page.evaluate(() => {
    const { lab } = document.querySelector("netsplit-lab").app;
    lab.tick = () => ({ moved: false, events: 0, paused_by: null, paused_there: false, behind: true, story: null });
  });
  const { hidden } = await crashAt(900_000_000);
  assert.equal(hidden, false);
  await page.evaluate(() => void document.querySelector("netsplit-lab").app.actions.act({ crash: 2 }));
  await page.locator(".caption-text", { hasText: 'another action is already waiting for "original"' }).waitFor();
  const bar = page.locator("netsplit-compare");
  await bar.getByRole("button", { name: "Cancel" }).focus();
  await page.keyboard.press("Enter");
  await page.locator(".caption-text", { hasText: "Action canceled." }).waitFor();
  await bar.locator("progress").waitFor({ state: "hidden" });
  assert.equal(
    await page.evaluate(() => document.activeElement?.textContent),
    "End the comparison",
    "the focus stays in the bar",
  );
  await page.evaluate(() => delete document.querySelector("netsplit-lab").app.lab.tick);
});
