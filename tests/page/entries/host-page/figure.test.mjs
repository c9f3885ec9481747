// Figures in an author's site, beside a copy of the lab with the four main systems.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { cursorIn, frameOf, hurry, loaded, plays, press, statusesIn } from "../../support/figure-frames.mjs";
import { crashLeaderByButton, LESSON, MAIN_SYSTEMS, pageWith, siteWith } from "../../support/figures.mjs";
import { laboratory, serve, sizes } from "../../support/harness.mjs";

const lab = laboratory();
const RAFT = '<netsplit-figure src="raft/play"></netsplit-figure>';
const LISTENER = '<script>addEventListener("netsplit-completed", () => (window.hasCompleted = true))</script>';
const GAP = '<p style="height: 200vh">Text</p>';
const button = (words, more = "") => `<button data-netsplit="${words}" ${more}>${words}</button>`;

/** Opens a page with this content. `options` are those of a visit, and `files` stand beside the page. */
async function notes(t, body, { files = {}, systems = MAIN_SYSTEMS, ...options } = {}) {
  const { folder, labBytes, remove } = siteWith({ "index.html": pageWith(LISTENER + body), ...files }, systems);
  const site = await serve(folder, "/notes/", "max-age=3600", { compresses: false });
  t.after(async () => {
    await site.stop();
    remove();
  });
  const visit = await lab.visit(t, {
    path: site.url,
    sites: [new URL(site.url).origin],
    started: false,
    size: sizes.laptop,
    ...options,
  });
  return { visit, page: visit.page, site, folder, labBytes };
}

const completes = (page) => page.waitForFunction(() => window.hasCompleted);

test("a figure is the picture alone, keeps its room, and a button in the text crashes its leader", async (t) => {
  const prepare = (page) =>
    page.addInitScript(() => addEventListener("DOMContentLoaded", () => (window.firstHeight = document.body.offsetHeight)));
  const { page, visit } = await notes(t, `<main><h1>Notes</h1>${button("crash leader")}${RAFT}</main>`, {
    prepare,
    size: sizes.phone,
  });
  assert.deepEqual(await page.evaluate(crashLeaderByButton), { wasDisabled: true, hasNewLeader: true });
  const frame = await loaded(page);
  assert.equal(await page.evaluate(() => document.body.offsetHeight - window.firstHeight), 0);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), sizes.phone.width);
  assert.deepEqual(await frame.getByRole("button").evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel)), [
    "Pause",
    "Start over",
  ]);
  const corner = await frame.evaluate(() => document.querySelector("canvas").getContext("2d").getImageData(0, 0, 1, 1).data[3]);
  assert.equal(corner, 0, "the background is transparent");
  assert.equal(await frame.locator("[id^=stage-entry]").count(), 0, "a playground has no logs");
  await visit.assertAccessible();

  await frame.getByRole("button", { name: "Pause" }).click();
  await plays(frame, false);
  await frame.getByRole("button", { name: "Start over" }).click();
  await plays(frame, true);
  assert.ok(!(await statusesIn(frame)).includes("crashed"));
});

test("a figure shows its poster out of view, plays in view, and asks for no frame once it has left", async (t) => {
  const { page, site } = await notes(t, `${GAP}${RAFT}`);
  const frame = await frameOf(page);
  await frame.waitForFunction(() => document.querySelector(".poster img")?.naturalWidth > 0, null, { polling: 50 });
  assert.ok(!site.sent.some((path) => path.endsWith(".wasm")));
  await loaded(page);
  await plays(frame, true);
  await page.evaluate(() => scrollTo(0, 0));
  await plays(frame, false);
  await frame.waitForFunction(() => document.documentElement.hasAttribute("data-settled"), null, { polling: 50 });
  const { at_us } = await cursorIn(frame);
  await loaded(page);
  await frame.waitForFunction((at_us) => document.querySelector("netsplit-lab").app.lab.cursor().at_us > at_us, at_us);

  await frame.getByRole("button", { name: "Pause" }).click();
  await page.evaluate(() => scrollTo(0, 0));
  await loaded(page);
  assert.equal((await cursorIn(frame)).playing, false, "the reader's pause lasts");
});

test("with reduced motion a figure waits for a press, and with data saving it loads nothing before", async (t) => {
  const calm = await notes(t, `${button("split")}${RAFT}`, { calm: true });
  const frame = await loaded(calm.page);
  assert.equal((await cursorIn(frame)).playing, false);
  await calm.page.getByRole("button", { name: "split" }).click();
  await plays(frame, true);
  await calm.visit.close();

  const prepare = (page) =>
    page.addInitScript(() => Object.defineProperty(navigator, "connection", { value: { saveData: true } }));
  const saving = await notes(t, RAFT, { prepare });
  const poster = await frameOf(saving.page);
  await poster.locator(".poster img").waitFor();
  await saving.page.waitForLoadState("networkidle");
  assert.ok(!saving.site.sent.some((path) => path.endsWith(".wasm")));
  await poster.getByRole("button", { name: "Play" }).click();
  await plays(await loaded(saving.page), true);
});

test("buttons reach the next, the named or the last figure, and are disabled while they cannot act", async (t) => {
  const first = '<netsplit-figure id="first" src="raft/play" servers="3" logs height="280"></netsplit-figure>';
  const body = `${button("repair")}${first}${button("crash S2", 'data-netsplit-for="first"')}${RAFT}${button("crash S4")}`;
  const { page } = await notes(t, body);
  const [one, other] = [await loaded(page, 0), await loaded(page, 1)];
  await page.locator("button:disabled", { hasText: "repair" }).waitFor();
  await page.getByRole("button", { name: "crash S4" }).click();
  await page.getByRole("button", { name: "crash S2" }).press("Enter");
  await page.locator("button:focus[aria-disabled=true]", { hasText: "crash S2" }).waitFor();
  assert.deepEqual(await statusesIn(one), ["running", "crashed", "running", "running", "running"]);
  assert.equal((await statusesIn(other)).indexOf("crashed"), 3);
  assert.ok((await one.locator("[id^=stage-entry]").count()) > 0);
  assert.deepEqual(await press(page, "heal"), { ok: false, message: "The network has no partition." });
  assert.deepEqual(await press(page, "Repair"), { ok: true });
  await page.locator("button:enabled", { hasText: "crash S2" }).waitFor();
});

test("a famous failure loops, its remedy plays, and a failed check keeps its chip on paper", async (t) => {
  const { page } = await notes(t, '<netsplit-figure src="lock/play?show=paused-holder" loop></netsplit-figure>');
  const frame = await loaded(page);
  await hurry(frame);
  await frame.waitForFunction(() => document.querySelector("netsplit-lab").app.caption.ending !== null);
  const printed = await frame.evaluate(() => {
    dispatchEvent(new Event("beforeprint"));
    const { textContent } = document.querySelector(".sheet svg");
    dispatchEvent(new Event("afterprint"));
    return textContent;
  });
  assert.match(printed, /Violated/);
  const end = await cursorIn(frame);
  await frame.waitForFunction((end_us) => {
    const { at_us, playing } = document.querySelector("netsplit-lab").app.lab.cursor();
    return playing && at_us < end_us;
  }, end.at_us);
  assert.deepEqual(await press(page, "remedy paused-holder"), { ok: true });
  assert.deepEqual(await frame.evaluate(() => document.querySelector("netsplit-lab").app.run.playground.famous_failure), [
    "paused-holder",
    true,
  ]);
});

test("a lesson file plays to its end, and a link opens at its run, both without the full module", async (t) => {
  const body = '<netsplit-figure src="my lesson.toml" caption></netsplit-figure>';
  const { page } = await notes(t, body, { files: { "my lesson.toml": LESSON } });
  const frame = await loaded(page);
  await completes(page);
  assert.deepEqual((await statusesIn(frame)).slice(0, 3), ["running", "crashed", "crashed"]);
  const link = await frame.evaluate(async () => {
    const { textOf } = await import("./lab/link.js");
    return textOf(document.querySelector("netsplit-lab").app.lab.link().value);
  });
  await page
    .locator("netsplit-figure")
    .evaluate((figure, link) => figure.setAttribute("src", `https://example.org/${link}`), link);
  assert.deepEqual((await statusesIn(await loaded(page))).slice(0, 3), ["running", "crashed", "crashed"]);
});

test("a lesson that does not perform its steps waits for their buttons", async (t) => {
  const body = `${button("step 1")}${button("step 2")}<netsplit-figure src="lesson.toml" perform="0"></netsplit-figure>`;
  const { page } = await notes(t, body, { files: { "lesson.toml": LESSON } });
  const frame = await loaded(page);
  await page.locator("button:disabled", { hasText: "step 2" }).waitFor();
  assert.ok(!(await statusesIn(frame)).includes("crashed"));
  await page.getByRole("button", { name: "step 1" }).click();
  await page.getByRole("button", { name: "step 2" }).click();
  await completes(page);
});

test("a copy without Raft opens a lesson file, and a figure taller than the window plays", async (t) => {
  const lesson = 'system = "clock"\ntitle = "Two clocks"\n[plan]\ncluster = { servers = 2, clients = 0 }\nend = "60 s"';
  const body = '<netsplit-figure src="clocks.toml" height="1600"></netsplit-figure>';
  const { page } = await notes(t, body, { files: { "clocks.toml": lesson }, systems: ["lock", "clock"] });
  const frame = await loaded(page);
  assert.equal((await statusesIn(frame)).length, 2);
  await frame.waitForFunction(() => document.querySelector("netsplit-lab").app.lab.cursor().at_us > 0);
});

test("each mistake is explained in its place, as text", async (t) => {
  const figures = [
    ['src="<b>raft</b>"', /src <b>raft<\/b>\nWrite a scenario's id/],
    ['src="raft/ply"', /There is no scenario raft\/ply/],
    ['src="lock/play?show=pause"', /options are: paused-holder/],
    ['src="raft/play" view="logs"', /no view "logs". This run has: cluster, .*log/],
    ['src="raft/play" loop="yes"', /loop yes\n.*loop="1"/],
    ['src="raft/play" servers="400"', /numbers of servers: /],
    ['src="wrong.toml"', /Line 11 of wrong\.toml: end = "<b>soon<\/b>"/],
    ['src="paxos/play"', /src paxos\/play\n.*--only raft,lock,clock,router/],
  ];
  const wrongButtons = `${button("crash <i>laeder</i>")}${button("explode")}${button("put x")}${button("remedy leader")}${button("split", 'data-netsplit-for="none"')}`;
  const others = figures.map(([written]) => `<netsplit-figure ${written}></netsplit-figure>`);
  const files = { "wrong.toml": LESSON.replace('end = "450 ms"', 'end = "<b>soon</b>"') };
  const prepare = (page) =>
    page.route("**/pictures/{raft-ply,lock-play.pause,paxos-play.figure}.json", (route) => route.fulfill({ json: {} }));
  const { page } = await notes(t, `<p>${wrongButtons}</p>${RAFT}${others.join("")}`, { files, prepare });
  await page.getByText('"crash <i>laeder</i>": No node has the name').waitFor();
  await page.getByText('"explode": These words name no action.').waitFor();
  await page.getByRole("alert").filter({ hasText: '"remedy leader":' }).waitFor();
  await page.getByRole("alert").filter({ hasText: '"put x":' }).waitFor();
  await page.getByText('No figure has the id "none".').waitFor();
  for (const [n, [, pattern]] of figures.entries()) {
    const figure = page.locator("netsplit-figure").nth(n + 1);
    await figure.scrollIntoViewIfNeeded();
    assert.match(await figure.getByRole("alert").innerText(), pattern);
  }
});

test("a fence makes a figure, which follows the page's theme and language", async (t) => {
  const fence = '<pre><code class="language-netsplit">raft/play\nfigure: 1\ntime: 1</code></pre>';
  const german = pageWith(`<script src="netsplit/fence.js"></script>${fence}`).replace('lang="en"', 'lang="de"');
  const { page } = await notes(t, "", { files: { "index.html": german } });
  const frame = await loaded(page);
  await frame.getByRole("button", { name: "Von vorn beginnen" }).waitFor();
  await frame.locator("netsplit-time .scrubber").waitFor();
  await page.evaluate(() => (document.body.style = "color: white; background: black"));
  await frame.locator("[data-theme=dark]").waitFor();
  assert.equal(await page.locator("iframe").evaluate((frame) => frame.style.colorScheme), "dark");
});

test("a page with the four main systems loads one module, nothing in German and no tool, within its budgets", async (t) => {
  const body = MAIN_SYSTEMS.map((system) => `<netsplit-figure src="${system}/play"></netsplit-figure>`).join(GAP);
  const { page, site, folder, labBytes } = await notes(t, body);
  for (const n of MAIN_SYSTEMS.keys()) await plays(await loaded(page, n), true);
  const paths = [...new Set(site.sent)].map((path) => path.replace("/notes/", "") || "index.html");
  assert.deepEqual(
    paths.filter((path) => /\.wasm$|\bde\.json$|pptx|workbench/.test(path)),
    ["netsplit/modules/main_bg.wasm"],
  );
  const bytes = paths.reduce((sum, path) => sum + gzipSync(readFileSync(join(folder, path))).length, 0);
  t.diagnostic(`download: ${bytes} bytes, upload: ${labBytes} bytes`);
  assert.ok(bytes <= 2_400_000, `${bytes} bytes`);
  assert.ok(labBytes <= 15_000_000, `${labBytes} bytes`);
});

test("Share offers a figure of the open famous failure", async (t) => {
  const { page } = await lab.visit(t, { path: "#lock/play?show=paused-holder", calm: true });
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByText("Embed", { exact: true }).click();
  await page.getByLabel("Shows").selectOption("figure");
  await page.getByLabel("Opens with").selectOption("start");
  const expected = `<script src="${lab.url}figure.js"></script>\n<netsplit-figure src="lock/play?show=paused-holder"></netsplit-figure>`;
  await page.waitForFunction((text) => document.querySelector(".embed-options textarea").value === text, expected);
  await page.frameLocator(".embed-preview iframe").locator("[data-figure]").waitFor();
});

for (const [name, size] of Object.entries({ laptop: sizes.laptop, phone: sizes.phone })) {
  test(`on a ${name}, a figure shows the algorithm apart from its picture, and its events name their lines`, async (t) => {
    const listener =
      '<script>window.lines = []; addEventListener("netsplit-event", ({ detail }) => lines.push(detail.line))</script>';
    const figure = '<netsplit-figure src="raft/play?show=stale" algorithm></netsplit-figure>';
    const { page } = await notes(t, `${listener}<main>${figure}</main>`, { size });
    const frame = await loaded(page);
    await plays(frame, true);
    await hurry(frame);
    await frame.locator(".card-outcome", { hasText: "behind" }).waitFor();
    await page.waitForFunction(() => window.lines.includes("campaign"));
    const picture = await frame.locator("netsplit-stage").boundingBox();
    const lines = await frame.locator("netsplit-algorithm").boundingBox();
    assert.ok(picture.x + picture.width <= lines.x + 1 || picture.y + picture.height <= lines.y + 1);
    assert.ok(picture.width >= 300 && picture.height >= 300, JSON.stringify(picture));
  });
}
