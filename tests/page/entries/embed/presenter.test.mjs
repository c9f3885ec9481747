// With the steps hidden, Play and a clicker perform them: in presentation mode, in an embed, and on a slide.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { BINARY, laboratory } from "../../support/harness.mjs";
import { misplaced } from "../../support/layout.mjs";
import { oneLessonPerView } from "../../support/lesson-sample.mjs";
import { drawn, go, opens, settled } from "../../support/reading.mjs";

const lab = laboratory();

const ROOT = fileURLToPath(new URL("../../../../", import.meta.url));
const netsplit = async (...args) => (await promisify(execFile)(BINARY, args, { maxBuffer: 1 << 26 })).stdout;
const HALL = { width: 1024, height: 768 };

const line = async (page) => (await page.locator("netsplit-step > p").innerText()).replaceAll("\u00a0", " ");

/** Waits until the run is paused and drawn, and returns its state. */
async function paused(page) {
  await settled(page);
  return page.evaluate(() => {
    const { lab } = document.querySelector("netsplit-lab").app;
    const { at_us, event } = lab.cursor();
    return { at_us, event, goal: lab.goal(), actions: lab.plan().interventions.length, branches: lab.branches().length };
  });
}

async function press(page, key = "PageDown") {
  await page.keyboard.press(key);
  return paused(page);
}

const hurry = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.time.setSpeed(1e6));

/** Runs in the page: a clicker to the end, back to the start, and then Play. It does the frames' work itself, which is faster. */
async function sweep() {
  const { lab, run, presenter, time } = document.querySelector("netsplit-lab").app;
  const settle = async () => {
    do {
      for (let n = 0; n < 20; n++) await null;
      if (run.playing || run.busy) presenter.advance(100);
      for (let n = 0; n < 20; n++) await null;
    } while (run.playing || run.busy);
  };
  const state = () => ({ goal: lab.goal() && !lab.missed(), event: lab.cursor().event, fingerprint: lab.fingerprint() });
  await settle();
  time.setSpeed(1e6);
  const opening = lab.cursor().event;
  const presses = { forward: 0, back: 0 };
  for (const way of ["forward", "back"]) {
    for (; presses[way] < 20 && presenter[way](); presses[way]++) await settle();
    if (way === "forward") presses.clicked = state();
  }
  const isBack = lab.cursor().event === opening;
  presenter.play();
  await settle();
  const played = state();
  const branches = lab.branches().length;
  return { ...presses, isBack, played, branches, steps: lab.steps().length };
}

test("in every view, a clicker performs the steps as verify does, goes back, and Play repeats the same run", async (t) => {
  const { page } = await lab.visit(t, { path: "?present=1#raft/acknowledged-write", size: HALL, calm: true });
  for (const { id, takeaway } of await oneLessonPerView("pbft/you-are-the-traitor")) {
    await go(page, `#${id}`);
    await opens(page, id);
    const { forward, back, clicked, isBack, played, branches, steps } = await page.evaluate(sweep);
    assert.ok(clicked.goal && forward <= steps + 1, `${id}: ${forward} presses for ${steps} steps`);
    assert.deepEqual({ id, back, isBack, played, branches }, { id, back: forward, isBack: true, played: clicked, branches: 1 });
    await drawn(page);
    assert.equal(await line(page), takeaway.replaceAll("\u00a0", " "));
    // The command line cannot stop between two events of one microsecond.
    const { at_us, fingerprint } = await page.evaluate(async () => {
      const { lab } = document.querySelector("netsplit-lab").app;
      const { at_us } = lab.cursor();
      await lab.seekTime(at_us);
      return { at_us, fingerprint: lab.fingerprint() };
    });
    const told = await netsplit("run", id, "--steps", "--json", "--level", "story", "--until", `${at_us}us`);
    const verified = JSON.parse(told.trim().split("\n").at(-1));
    assert.equal(fingerprint, verified.fingerprint, id);
  }
});

test("presentation mode names each step, ends with the takeaway and then the explanation, and survives a reload", async (t) => {
  const visit = await lab.visit(t, { path: "?present=1#raft/leader-crash", size: HALL });
  const { page } = visit;
  assert.match(await page.locator("netsplit-question").innerText(), /^The leader crashes\./);
  assert.equal((await paused(page)).at_us, 800_000, "it waits for the lecturer");
  assert.equal(await line(page), "Page Down: Crash the leader");
  await page.getByLabel("Speed").focus();
  assert.equal((await press(page)).actions, 1);
  assert.equal(await line(page), "Step 1 of 2: Crash the leader");

  await page.waitForFunction(() => location.hash.startsWith("#v"));
  await page.reload();
  await visit.started();
  await paused(page);
  await page.keyboard.press("PageDown");
  await page.locator("netsplit-step", { hasText: "Step 2 of 2: See which server becomes leader" }).waitFor();
  const end = await press(page);
  assert.equal(await line(page), "An acknowledged write survives its leader.");
  assert.deepEqual(await misplaced(page), []);
  const explanation = page.getByRole("region", { name: "What happened" });
  assert.ok(await explanation.isHidden());
  for (let n = 0; n < 2; n++) assert.deepEqual(await press(page), end);
  assert.match(await explanation.innerText(), /A follower timed out/);
  await visit.assertAccessible();
  assert.deepEqual(await press(page, "PageUp"), end);
  assert.ok(await explanation.isHidden());
  for (let n = 0; n < 2; n++) await press(page, "PageUp");
  assert.equal(await line(page), "Page Down: Crash the leader");

  await hurry(page);
  await page.getByRole("button", { name: "Play", exact: true }).press("Enter");
  await page.getByRole("button", { name: "Run again with only two servers" }).click();
  await hurry(page);
  await page.locator("netsplit-step", { hasText: "Three servers survive one crash" }).waitFor();
});

test("Page Up returns to each stop's own caption, also where stops share a time, and Page Down repeats them", async (t) => {
  const { page } = await lab.visit(t, { path: "?present=1#raft/acknowledged-write", size: HALL, calm: true });
  const caption = () => page.evaluate(() => document.querySelector("netsplit-lab").app.caption.current.text);
  const opening = await paused(page);
  await hurry(page);
  const captions = [await caption()];
  assert.equal((await press(page)).at_us, opening.at_us);
  captions.push(await caption());
  await press(page);
  captions.push(await caption());
  await press(page);
  assert.equal(new Set(captions).size, 3);
  for (const expected of captions.toReversed()) {
    await press(page, "PageUp");
    assert.equal(await caption(), expected);
  }
  for (const expected of captions.slice(1)) {
    await press(page);
    assert.equal(await caption(), expected);
  }
});

test("presentation mode shows its controls for the pointer, a touch and the keyboard, over a picture that stays", async (t) => {
  const { page } = await lab.visit(t, {
    path: "?present=1#raft/acknowledged-write",
    size: { width: 1280, height: 720 },
    touch: true,
    calm: true,
  });
  const share = page.getByRole("button", { name: "Share" });
  const look = async () => [
    await share.evaluate((button) => button.checkVisibility({ opacityProperty: true })),
    (await page.locator("#stage").boundingBox()).height,
  ];
  for (const wake of [() => page.mouse.move(300, 300), () => share.tap(), () => share.press("Tab")]) {
    assert.deepEqual(await look(), [false, 528]);
    await wake();
    assert.deepEqual(await look(), [true, 528]);
    assert.equal(await page.getByRole("dialog").count(), 0);
    await press(page, "PageUp");
  }
});

test("an embed's Play performs the lesson, with the question in view; perform=0 and story=1 leave it to the reader", async (t) => {
  const visit = await lab.visit(t, { path: "embed.html#store/one-partition", size: { width: 320, height: 280 }, started: false });
  const { page } = visit;
  await page.locator(".poster-play").click();
  await page.locator("netsplit-step", { hasText: "Step 1 of" }).waitFor();
  await hurry(page);
  await page.locator("netsplit-step[data-state=over]").waitFor();
  assert.ok((await paused(page)).goal);
  assert.ok(await page.locator("netsplit-question").isVisible());
  assert.deepEqual(await misplaced(page), []);
  await visit.assertAccessible();

  for (const option of ["perform=0", "story=1"]) {
    await page.goto(`${lab.url}embed.html?${option}#raft/leader-crash`);
    await page.locator(".poster-play").click();
    await page.waitForFunction(() => document.querySelector("netsplit-lab")?.app.lab?.cursor().at_us > 820_000);
    assert.equal((await press(page, "k")).actions, 0, option);
  }
});

test("a lesson in a link is performed; a link with actions and a challenge get no action", async (t) => {
  const own = (await netsplit("link", `${ROOT}src/systems/raft/scenarios/leader-crash.toml`)).match(/#\S+/)[0];
  const visit = await lab.visit(t, { path: `?present=1${own}`, size: HALL, calm: true });
  const { page } = visit;
  await paused(page);
  assert.equal((await press(page)).actions, 1);

  await go(page, "#raft/leader-crash");
  await page.locator("netsplit-step", { hasText: "Page Down: Crash the leader" }).waitFor();
  await page.evaluate(() => document.querySelector("netsplit-lab").app.actions.act({ crash: 3 }));
  await page.waitForFunction(() => location.hash.startsWith("#v"));
  for (const [hash, actions] of [
    [new URL(page.url()).hash, 1],
    ["#raft/challenge-lost-entry", 0],
  ]) {
    await page.goto("about:blank");
    await page.goto(`${lab.url}?present=1${hash}`);
    await visit.started();
    const before = await paused(page);
    const stepped = await press(page);
    assert.ok(stepped.event > before.event);
    await page.keyboard.press("k");
    await page.waitForFunction((at) => document.querySelector("netsplit-lab").app.lab.cursor().at_us > at, stepped.at_us);
    assert.equal((await press(page, "k")).actions, actions);
    assert.ok(await page.locator("netsplit-step").isHidden(), hash);
  }
});

test("in a link with actions, Page Down stops at the scenario's end", async (t) => {
  const { page } = await lab.visit(t, { path: "?present=1#raft/leader-crash", size: HALL, calm: true });
  await paused(page);
  await page.evaluate(() => document.querySelector("netsplit-lab").app.actions.act({ crash: 3 }));
  await page.waitForFunction(() => location.hash.startsWith("#v"));
  const link = page.url();
  await page.goto("about:blank");
  await page.goto(link);
  await paused(page);
  const end_us = await page.evaluate(async () => {
    const { run, time } = document.querySelector("netsplit-lab").app;
    await time.seekTime(run.scenario.end_us);
    return run.scenario.end_us;
  });
  for (let n = 0; n < 3; n++) await press(page);
  assert.equal((await paused(page)).at_us, end_us);
});

test("a closed dialog resumes only the playback that it held", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/leader-crash", size: HALL });
  const isPlaying = () => document.querySelector("netsplit-lab").app.run.playing;
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.play());
  await page.getByRole("button", { name: "Display" }).click();
  await page.getByLabel("Presentation mode").check();
  await page.keyboard.press("Escape");
  await page.waitForFunction(isPlaying);
  await drawn(page);
  assert.equal(await line(page), "Page Down: Crash the leader");
  assert.equal((await press(page, "k")).actions, 0);

  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.playByEvent());
  await page.keyboard.press("PageDown");
  await page.keyboard.press("?");
  await page.getByRole("dialog").waitFor();
  await hurry(page);
  await page.keyboard.press("Escape");
  await page.locator("netsplit-step[data-state=done]").waitFor();
  assert.equal((await paused(page)).goal, false);
});

test("a clicker goes through an embed's time range, back to its opening, and out at both ends", async (t) => {
  const { page } = await lab.visit(t, { path: "embed.html", size: HALL, started: false });
  const isTaken = (way) => page.evaluate((way) => document.querySelector("netsplit-lab").app.presenter[way](), way);
  const clickThrough = async (way) => {
    for (let n = 0; await isTaken(way); n++) {
      assert.ok(n < 4, `the clicker is stuck going ${way}`);
      await paused(page);
    }
    return paused(page);
  };
  for (const [range, opening_us, crash_us, goal] of [
    ["from=1s", 1e6, 1e6, true],
    ["from=0.1s", 1e5, 8e5, true],
    ["to=0.85s", 8e5, 8e5, false],
  ]) {
    await page.goto(`${lab.url}embed.html?${range}#raft/leader-crash`);
    await page.locator(".poster").waitFor({ state: "detached" });
    const { event } = await paused(page);
    await hurry(page);
    for (let round = 0; round < 2; round++) {
      const end = await clickThrough("forward");
      assert.deepEqual([range, end.goal, end.actions, end.branches], [range, goal, 1, 1]);
      assert.equal(
        await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.branches()[0].interventions[0].at_us),
        crash_us,
      );
      const back = await clickThrough("back");
      assert.ok(back.event === event && opening_us - back.at_us <= 1, range);
      assert.equal(await line(page), "Next: Crash the leader");
    }
  }
});

test("after a lesson was tried, Share embeds its start", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/leader-crash" });
  await page.getByRole("button", { name: "Crash the leader" }).click();
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByText("Embed", { exact: true }).click();
  await page.waitForFunction(() => document.querySelector("dialog textarea")?.value);
  assert.match(await page.getByRole("textbox", { name: "Snippet" }).inputValue(), /embed\.html#raft\/leader-crash/);
});

test("with story=1, an embed leaves the keyboard to the deck", async (t) => {
  const { page } = await lab.visit(t, { path: "docs/embedding.html", started: false });
  for (const [query, takes] of [
    ["?story=1", false],
    ["", true],
  ]) {
    const url = `${lab.url}deck.html`;
    const body = `<!doctype html><link rel="icon" href="data:,"><iframe src="embed.html${query}#raft/leader-crash"></iframe>`;
    await page.route(url, (route) => route.fulfill({ contentType: "text/html", body }));
    await page.goto(url);
    const frame = page.frames()[1];
    await frame.locator(".poster-play").waitFor();
    await frame.evaluate(() => addEventListener("message", () => (window.heard = true)));
    await page.evaluate(() => frames[0].postMessage("slide:start", "*"));
    await frame.waitForFunction(() => window.heard);
    assert.equal(await page.evaluate(() => document.activeElement.localName === "iframe"), takes, query);
  }
});

/** Presents the example deck with Page Down to its last slide, and with Page Up to its first. */
async function presentDeck(page) {
  await page.waitForFunction(() => window.Reveal?.isReady());
  const slide = () => page.evaluate(() => Reveal.getIndices().h);
  const visited = [];
  for (const [key, last] of [
    ["PageDown", 4],
    ["PageUp", 0],
  ]) {
    for (let now = await slide(); now !== last; now = await slide()) {
      const frame = await (await page.$("section.present iframe"))?.contentFrame();
      if (frame) {
        await frame.waitForFunction(() => document.hasFocus() && !document.querySelector(".poster"));
        await paused(frame);
        await hurry(frame);
        const isThere = async () => (key === "PageDown" ? (await paused(frame)).goal : !(await frame.evaluate(anyStepDone)));
        for (let n = 0; !(await isThere()); n++) {
          assert.ok(n < 10, "the clicker is stuck");
          const before = await line(frame);
          await page.keyboard.press(key);
          await frame.waitForFunction(lineDiffers, before);
          await paused(frame);
        }
        assert.equal(await slide(), now);
        visited.push(await line(frame));
      } else await page.waitForFunction(() => document.activeElement === document.body);
      await page.keyboard.press(key);
      await page.waitForFunction((now) => Reveal.getIndices().h !== now, now);
    }
  }
  assert.equal(visited[0], "An acknowledged write survives its leader.");
  assert.equal(visited.length, 4);
  assert.equal(visited[3], "Next: Crash the leader");
}

const anyStepDone = () => document.querySelector("netsplit-lab").app.presenter.progress.step > 0;
const lineDiffers = (before) => document.querySelector("netsplit-step > p").innerText.replaceAll("\u00a0", " ") !== before;

test("the example deck, from a disk without a network: one clicker goes through slides and steps, and back", async (t) => {
  const deck = new URL("../../../../examples/slides/index.html", import.meta.url).href;
  const { page, requests } = await lab.visit(t, { path: deck, started: false, sites: ["null"] });
  await presentDeck(page);

  await page.goto("about:blank");
  await page.goto(`${deck}#/3`);
  const frame = await (await page.waitForSelector("section.present iframe")).contentFrame();
  await frame.waitForFunction(() => document.hasFocus() && document.querySelector("netsplit-step:not([hidden])"));
  assert.deepEqual(
    requests.filter((url) => !url.startsWith("file:")),
    [],
  );
});
