// A figure far out of view gives its memory back, and keeps its run.
import assert from "node:assert/strict";
import { test } from "node:test";
import { authorPage } from "../../support/author-site.mjs";
import { hurry, loaded, plays, press, statusesIn } from "../../support/figure-frames.mjs";
import { LESSON } from "../../support/figures.mjs";
import { laboratory } from "../../support/harness.mjs";
import { textOfPdf } from "../../support/pdf.mjs";

const lab = laboratory();
const COUNTER = '<script>window.completions = 0; addEventListener("netsplit-completed", () => completions++)</script>';

async function figurePage(t, attributes, options) {
  const body = `${COUNTER}<netsplit-figure ${attributes}></netsplit-figure><p style="height: 900vh">Text</p>`;
  const { page } = await authorPage(lab, t, body, { files: { "lesson.toml": LESSON }, ...options });
  return { page, frame: await loaded(page) };
}

/** Scrolls away, and waits until the frame with the lab has gone. */
async function leave(page, frame) {
  const gone = page.waitForEvent("framedetached", (each) => each === frame);
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  await gone;
}

const runIn = (frame) =>
  frame.evaluate(() => {
    const { lab, look, caption } = document.querySelector("netsplit-lab").app;
    const { at_us, event, speed, playing } = lab.cursor();
    return {
      at_us,
      event,
      speed,
      playing,
      plan: lab.plan(),
      fingerprint: lab.fingerprint(),
      view: look.view,
      caption: caption.text,
    };
  });

async function comeBack(page) {
  const frame = await loaded(page);
  await frame.locator(".poster").waitFor({ state: "detached" });
  return frame;
}

test("a playground prints while it is unloaded, and returns with its size, actions, moment and pause", async (t) => {
  const { page, frame } = await figurePage(t, 'src="raft/play" servers="3"');
  await press(page, "crash S2");
  await press(page, "pause");
  const before = await runIn(frame);
  await leave(page, frame);
  assert.match(await textOfPdf(page), /S2 Crashed/);
  assert.equal(await page.frameLocator("iframe").locator("netsplit-lab").count(), 0);

  // While the lab loads again, one picture shows, in the page's theme.
  let release;
  const held = new Promise((resolve) => (release = resolve));
  await page.route("**/*.wasm", (route) => held.then(() => route.continue()));
  await page.evaluate(() => scrollTo(0, 0));
  await page.frameLocator("iframe").locator("netsplit-lab").waitFor({ state: "attached" });
  const pictures = page.frameLocator("iframe").locator(".poster img:visible");
  assert.deepEqual(await pictures.evaluateAll((all) => all.map(({ dataset }) => dataset.kept)), ["light"]);
  release();

  const next = await comeBack(page);
  assert.deepEqual(await runIn(next), before);
  assert.deepEqual(await press(page, "undo"), { ok: true });
  assert.ok(!(await statusesIn(next)).includes("crashed"));
});

test("a press reaches an unloaded figure, which then plays on and can start over", async (t) => {
  const { page, frame } = await figurePage(t, 'src="raft/play"');
  await press(page, "crash S2");
  await leave(page, frame);
  assert.deepEqual(await press(page, "crash S3"), { ok: true });
  const next = await comeBack(page);
  await plays(next, true);
  assert.deepEqual((await statusesIn(next)).slice(0, 3), ["running", "crashed", "crashed"]);
  await press(page, "start over");
  assert.ok(!(await statusesIn(next)).includes("crashed"));
});

test("a lesson file performs its remaining steps after its return, and completes once", async (t) => {
  const { page, frame } = await figurePage(t, 'src="lesson.toml"');
  await frame.waitForFunction(() => document.querySelector("netsplit-lab").app.lab.nodes()[1].status === "crashed");
  await leave(page, frame);
  assert.equal(await page.evaluate(() => completions), 0);
  const next = await comeBack(page);
  await page.waitForFunction(() => completions === 1);
  await plays(next, false);
  await leave(page, next);
  await comeBack(page);
  await press(page, "play");
  await page.evaluate(() => new Promise((told) => addEventListener("netsplit-state", told)));
  assert.equal(await page.evaluate(() => completions), 1);
});

test("a famous failure that was left on its way reaches its ending, and keeps that", async (t) => {
  const { page, frame } = await figurePage(t, 'src="lock/play?show=paused-holder"');
  await plays(frame, true);
  await leave(page, frame);
  const next = await comeBack(page);
  await hurry(next);
  await next.waitForFunction(() => document.querySelector("netsplit-lab").app.caption.ending !== null);
  await next.locator(":root[data-settled]").waitFor({ state: "attached" });
  const ending = await runIn(next);
  await leave(page, next);
  const last = await comeBack(page);
  await last.locator(":root[data-settled]").waitFor({ state: "attached" });
  assert.deepEqual(await runIn(last), ending);
});
