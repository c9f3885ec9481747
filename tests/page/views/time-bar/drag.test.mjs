// Moving an action along the time bar: its flag, the strip of outcomes, and their list.
import assert from "node:assert/strict";
import { test } from "node:test";
import { hurry, main } from "../../support/course.mjs";
import { flags, grasp, hasAxis, playToEnding, xOf } from "../../support/drag.mjs";
import { laboratory, sizes } from "../../support/harness.mjs";
import { importFromPage } from "../../support/in-node.mjs";
import { misplaced } from "../../support/layout.mjs";
import { caption, drawn, settled } from "../../support/reading.mjs";
import { openComparisons } from "../../support/states.mjs";

const lab = laboratory();

const LESSON = "#lock/pause-unfenced";

const read = (page, member) => page.evaluate((member) => document.querySelector("netsplit-lab").app.lab[member](), member);
const times = async (page) => (await read(page, "plan")).interventions.map(({ at }) => at.at_us);
const branchCount = async (page) => (await read(page, "branches")).length;
const resume = (page) => page.getByRole("slider", { name: "Resume client 1" });
const timeOf = async (flag) => Number(await flag.getAttribute("aria-valuenow"));
const outcomes = (page) =>
  page
    .locator(".stretches li span")
    .allInnerTexts()
    .then((all) => all.map(withoutSign));
const present = (page) => page.locator(".stretches [aria-current=true] span").innerText().then(withoutSign);
const withoutSign = (text) => text.replace("!", "").trim();

async function open(t, path, options) {
  const visit = await lab.visit(t, { path, calm: true, started: false, size: sizes.laptop, ...options });
  // An embed without a poster starts by itself.
  if (path.startsWith("embed")) {
    await visit.page.locator(".poster-play, netsplit-lab").first().waitFor({ state: "attached" });
    await visit.page.evaluate(() => document.querySelector(".poster-play")?.click());
  }
  await visit.started();
  await settled(visit.page);
  return visit;
}

async function ending(t, path = LESSON, options = {}) {
  const visit = await open(t, path, options);
  await playToEnding(visit.page);
  return visit;
}

async function press(page, ...keys) {
  for (const key of keys) await page.keyboard.press(key);
  await settled(page);
}

/** Takes actions, each after a time in microseconds, and plays 1 s more. */
async function act(page, ...actions) {
  await page.evaluate(async (actions) => {
    const { app } = document.querySelector("netsplit-lab");
    for (const [after_us, action] of [...actions, [1e6, null]]) {
      await app.time.seekTime(app.lab.cursor().at_us + after_us);
      if (action) app.actions.act(action);
    }
  }, actions);
  await settled(page);
}

test("a dragged flag changes the ending while the axis holds still, and letting go makes one branch", async (t) => {
  const { page } = await ending(t);
  const still = async () => [
    await xOf(page, 11e6),
    await page.locator(".scrubber").boundingBox(),
    await page.locator("#stage").boundingBox(),
  ];
  const [before, planned] = [await still(), await times(page)];
  const moveTo = await grasp(page, resume(page));
  await moveTo(10_600_000);
  await settled(page);
  assert.deepEqual(await outcomes(page), ["One holder at a time", "Two holders", "Newer write lost"]);
  assert.match(await resume(page).getAttribute("aria-valuetext"), /^10\.\d+ s, Two holders$/);
  await moveTo(9_500_000);
  await settled(page);
  assert.equal(await present(page), "One holder at a time");
  assert.ok((await read(page, "verdicts")).every(({ status }) => status !== "violated"));
  assert.match(await page.locator(".marks text.was").textContent(), /^was 12\.\d+ s$/);
  assert.match(await page.locator(".stretches .sample").innerText(), /^Sampled at \d+ moments/);
  assert.deepEqual(await still(), before);

  const link = await page.evaluate(() => location.hash);
  await page.mouse.up();
  await settled(page);
  assert.equal(await branchCount(page), 2);
  assert.deepEqual(await still(), before);
  const moved = await times(page);
  assert.deepEqual(moved, [planned[0], await timeOf(resume(page))]);

  await page.waitForFunction((link) => location.hash !== link, link);
  const { page: other } = await open(t, await page.evaluate(() => location.hash));
  assert.deepEqual(await times(other), moved);
  for (const each of [page, other]) assert.match(await each.locator(".chip").innerText(), /One holder at a time/);
  assert.equal(await caption(other), await caption(page));
  await other.locator(".outcome-strip:not([hidden], .sampling)").waitFor();
  assert.equal(await present(other), "One holder at a time");
  await page.getByRole("button", { name: "Undo", exact: true }).click();
  await settled(page);
  assert.deepEqual([await times(page), await timeOf(resume(page))], [planned, planned[1]]);
  assert.match(await caption(page), /^Undone: "Resume client 1" is back at 12/);
});

test("the moves of a pointer within one frame draw the track once", async (t) => {
  const { page } = await ending(t);
  await page.evaluate(() => addEventListener("pointerdown", (down) => Object.assign(window, { down }), { capture: true }));
  await grasp(page, resume(page));
  await settled(page);
  const before = await timeOf(resume(page));
  const drawings = await page.evaluate(async () => {
    const flags = document.querySelector("netsplit-flags");
    const draw = flags.draw.bind(flags);
    let drawings = 0;
    flags.draw = (track) => {
      drawings += 1;
      draw(track);
    };
    const { pointerId, clientX } = window.down;
    for (const pixels of [20, 40, 60]) dispatchEvent(new PointerEvent("pointermove", { pointerId, clientX: clientX - pixels }));
    await new Promise(requestAnimationFrame);
    return drawings;
  });
  assert.equal(drawings, 1);
  assert.ok((await timeOf(resume(page))) < before);
});

test("the end of a pause is grasped in the picture, right above its flag, and a fault pushes its repair", async (t) => {
  const { page } = await ending(t);
  await page.locator(".repair-grip").hover();
  await page.mouse.down();
  const x = await xOf(page, 10_600_000);
  await page.mouse.move(x, 200, { steps: 2 });
  await page.mouse.up();
  await settled(page);
  assert.equal(await present(page), "Two holders");
  for (const part of [page.locator(".repair-grip"), resume(page)]) {
    const box = await part.boundingBox();
    assert.ok(Math.abs(box.x + box.width / 2 - x) < 3);
  }
  await flags(page).first().focus();
  await press(page, "End", "Enter");
  const [pause, repair] = await times(page);
  assert.ok(pause > 12e6 && repair > pause);
});

test("a quantity has a bar for each run, and the list begins with the run in hand", async (t) => {
  const { page } = await ending(t, "#lock/holder-crash");
  await flags(page).focus();
  await press(page, "PageUp");
  assert.ok((await page.locator(".chip").innerText()).includes(await present(page)));
  const heights = await page.locator(".outcome-strip > .run").evaluateAll((all) => all.map((bar) => bar.offsetHeight));
  assert.ok(heights[0] > heights[15] && (await outcomes(page)).length <= 5);
});

test("keys move a flag, Esc cancels and Enter keeps; a preview is not saved", async (t) => {
  const { page } = await ending(t);
  const planned = await times(page);
  const saved = () =>
    page.evaluate(() => {
      const { run } = document.querySelector("netsplit-lab").app;
      run.keepPlan();
      return run.kept.plan;
    });
  const [plan, said] = [await saved(), await caption(page)];
  await resume(page).focus();
  await press(page, "ArrowLeft");
  assert.ok((await times(page))[1] < planned[1]);
  await press(page, "PageDown");
  assert.equal(await present(page), "Two holders");
  await press(page, "Home");
  assert.ok((await timeOf(resume(page))) >= planned[0], "a repair does not pass its fault");
  assert.deepEqual(await saved(), plan);
  await press(page, "Escape");
  assert.deepEqual([await times(page), await branchCount(page), await caption(page)], [planned, 1, said]);
  await press(page, "ArrowLeft", "ArrowLeft", "ArrowLeft", "Enter");
  assert.equal(await branchCount(page), 2);
  await press(page, "Escape");
  assert.equal(await page.locator(".stretches").count(), 0);
  assert.ok(await page.locator(".story-end .folds").isVisible());
});

test("an ending invites the move, a stretch can be pressed, and the second run loses no write", async (t) => {
  const visit = await open(t, LESSON);
  const { page } = visit;
  // The flags load before the first action, so that a tab has them after a new version or offline.
  await visit.loaded();
  await playToEnding(page);
  const invite = () => page.getByRole("button", { name: /^What if it had happened/ }).click();
  await invite();
  await settled(page);
  await page
    .locator(".stretches")
    .getByRole("button", { name: /Two holders$/ })
    .click();
  await settled(page);
  assert.deepEqual([await present(page), await branchCount(page)], ["Two holders", 2]);
  await press(page, "ControlOrMeta+z", "Escape");
  await main(page).click();
  await hurry(page);
  await playToEnding(page);
  await invite();
  await settled(page);
  assert.ok((await outcomes(page)).length > 0);
  assert.equal(await page.locator(".outcome-strip > .harm").count(), 0);
});

test("flags at one place can each be grasped, the track still seeks, and an action that no longer applies is named", async (t) => {
  const { page } = await open(t, "#raft/leader-crash");
  await act(page, [1e5, { pause: 1 }], [1e3, { crash: 2 }], [1e3, { crash: 1 }]);
  assert.equal(await flags(page).count(), 3);
  for (const flag of await flags(page).all()) await flag.hover({ trial: true });
  const [pause, , crash] = await times(page);
  const track = await page.locator(".scrubber input").boundingBox();
  await page.mouse.click(await xOf(page, crash), track.y + track.height / 2);
  await settled(page);
  assert.ok(Math.abs((await read(page, "cursor")).at_us - crash) < 10_000);
  assert.equal(await branchCount(page), 1);
  await press(page, "End");
  const moveTo = await grasp(page, flags(page).last());
  await moveTo(pause - 50_000);
  await settled(page);
  assert.match(await page.locator(".no-longer").innerText(), /Pause S2.*no longer applies/);
});

test("a finger drags a flag on a phone, where the outcomes stand above the time bar", async (t) => {
  const visit = await ending(t, LESSON, { size: sizes.phone, touch: true, theme: "dark" });
  const { page } = visit;
  const { x, y, width, height } = await resume(page).boundingBox();
  const session = await page.context().newCDPSession(page);
  const touch = (type, by) =>
    session.send("Input.dispatchTouchEvent", {
      type,
      touchPoints: by === null ? [] : [{ x: x + width / 2 + by, y: y + height / 2 }],
    });
  await touch("touchStart", 0);
  for (const by of [-40, -80, -140]) await touch("touchMove", by);
  await touch("touchEnd", null);
  await page.waitForFunction(() =>
    document
      .querySelector("netsplit-lab")
      .app.lab.movable()
      .some(({ was_us }) => was_us),
  );
  await settled(page);
  assert.deepEqual([await present(page), await branchCount(page)], ["One holder at a time", 2]);
  assert.ok(await page.locator(".stretches:popover-open").isVisible());
  assert.deepEqual(await misplaced(page, { touch: true }), []);
});

test("an embed offers only the flags of its actions, and keeps a move within its range", async (t) => {
  const size = { width: 640, height: 420 };
  const { page } = await ending(t, `embed.html?story=1&actions=resume&to=13500ms${LESSON}`, { size });
  assert.deepEqual(await flags(page).evaluateAll((all) => all.map((flag) => flag.ariaLabel)), ["Resume client 1"]);
  const planned = await times(page);
  await page.evaluate(async () => {
    const { lab, actions } = document.querySelector("netsplit-lab").app;
    const [pause, resume] = lab.movable();
    await actions.keepMove(pause, 5e6);
    await actions.keepMove(resume, 13.7e6);
  });
  await drawn(page);
  assert.deepEqual([await times(page), await caption(page)], [planned, "This embed does not allow that action."]);
  await resume(page).focus();
  await press(page, "End", "Enter");
  assert.deepEqual(await times(page), [planned[0], 13.5e6]);
  assert.equal((await read(page, "cursor")).at_us, 13.5e6);
  assert.match(await page.locator(".outcome-strip > small").textContent(), /^Outcome at 13\.5/);
  assert.match(await resume(page).getAttribute("aria-valuetext"), /Two holders$/, "the stale write is still on its way");
});

/** Asserts that a flag's pole stands below its time in the picture. */
async function assertAligned(page, flag) {
  assert.ok(await hasAxis(page));
  const pole = await flag.evaluate(
    (it) => it.getBoundingClientRect().left + Number.parseFloat(it.style.getPropertyValue("--pole")),
  );
  const x = await xOf(page, await timeOf(flag));
  assert.ok(Math.abs(pole - x) < 2, `the flag is at ${pole}, and its time at ${x}`);
}

test("a playground's flag stands below its time in the lanes, at rest, in the past and in hand", async (t) => {
  const { page } = await open(t, "?view=lanes#region/play");
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.pause());
  await act(page, [8e6, { crash: 0 }]);
  await assertAligned(page, flags(page));
  const at_us = await timeOf(flags(page));
  const before = await xOf(page, at_us);
  await page.evaluate((us) => document.querySelector("netsplit-lab").app.time.seekTime(us), at_us - 1e6);
  await settled(page);
  await assertAligned(page, flags(page));
  const moveTo = await grasp(page, flags(page));
  await moveTo(at_us - 5e5);
  await settled(page);
  await assertAligned(page, flags(page));
  assert.ok(Math.abs((await timeOf(flags(page))) - (at_us - 5e5)) < 5e4);
  assert.equal(await xOf(page, at_us), before);
});

test("a flag stands below its event in the Clocks view", async (t) => {
  const { page } = await ending(t, "#clock/lamport-concurrent");
  await assertAligned(page, flags(page).first());
  await flags(page).first().focus();
  await press(page, "ArrowLeft");
  await assertAligned(page, flags(page).first());
  const targets = await page
    .locator("#stage")
    .evaluate((stage) => stage.app.lab.targets("clocks", { ...stage.options(), focus: "time-axis", span: [123, 456] }));
  assert.ok(
    targets.some(({ id }) => id === "axis-time:456"),
    "the view takes a span",
  );
});

test("in free play a flag moves into the time that was played after it appeared", async (t) => {
  const { page } = await open(t, "#raft");
  await act(page, [1e5, { crash: 0 }]);
  await flags(page).waitFor();
  const { end_us } = await read(page, "cursor");
  await page.evaluate((us) => document.querySelector("netsplit-lab").app.time.seekTime(us), end_us + 5e6);
  await settled(page);
  await flags(page).focus();
  await press(page, "End", "Enter");
  assert.ok((await times(page))[0] > end_us + 4e6);
  assert.match(await page.locator(".outcome-strip > small").textContent(), /^Outcome at \d/);
});

test("a run is saved again after an interrupted move", async (t) => {
  // This lesson's replay takes several slices.
  const { page } = await ending(t, "#rpc/metastable");
  const [kept, saved, shown] = await page.evaluate(async () => {
    const { lab, actions, run } = document.querySelector("netsplit-lab").app;
    const last = lab.movable().at(-1);
    const keeping = actions.keepMove(last, last.at_us - 1e5);
    actions.press("undo");
    return [await keeping, run.kept.plan, lab.plan()];
  });
  assert.deepEqual([kept, saved], [null, shown]);
});

test("a clicker leaves a focused flag in place, and a comparison has no invitation", async (t) => {
  const { page } = await ending(t);
  await resume(page).focus();
  await press(page, "ArrowLeft", "Enter", "Escape");
  const moved = await times(page);
  const invitation = page.getByRole("button", { name: /^What if it had happened/ });
  await invitation.waitFor();
  await openComparisons(page);
  await page.getByRole("menuitem", { name: "Compare with original" }).click();
  await invitation.waitFor({ state: "detached" });
  await press(page, "Escape");
  await page.evaluate(() => document.querySelector("netsplit-lab").app.settings.set("present", true));
  await resume(page).focus();
  await press(page, "PageDown");
  assert.deepEqual(await times(page), moved);
});

test("near an end of the track, a wide handle keeps its place in the order of the flags", async () => {
  const { spread } = await importFromPage(["views/time-bar/flags/spread.ts"]);
  const placed = (x, other) =>
    spread(
      [
        { x, width: 200 },
        { x: other, width: null },
      ],
      800,
      24,
      true,
    );
  const [[pause, resume], [restart, crash]] = [placed(700, 701), placed(60, 50)];
  assert.ok(pause.right <= resume.left && crash.right <= restart.left);
});

test("just before a border, the list marks the stretch that the run ends like", async () => {
  const { stretchOf } = await importFromPage(["views/time-bar/flags/sampler.ts"]);
  const stretches = ["kept", "lost", "kept"].map((name, n) => ({ name, to_us: 100 * (n + 1) }));
  const index = (at_us, name) => stretchOf({ at_us, name }, stretches);
  assert.deepEqual([index(99, "kept"), index(99, "lost"), index(199, "kept")], [0, 1, 2]);
});
