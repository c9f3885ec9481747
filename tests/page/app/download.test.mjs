// The download of the wasm, in the page and in an embed: its progress, stalls, failures and retries.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { ask, frame, hostPage } from "../support/host-page.mjs";
import { hostByHand } from "../support/network.mjs";

const lab = laboratory();

const STALL_MS = 10_000;
const NETWORK_ERRORS = /request failed|Failed to load/;
/** A page that loads no module. */
const ELSEWHERE = "docs/publishing.html";
const EMBED = { path: "embed.html", size: { width: 640, height: 420 } };

/** Opens a page whose wasm the test sends. */
async function open(t, { path = "", ...options } = {}) {
  const host = await hostByHand(t, lab.url);
  const visit = await lab.visit(t, { calm: true, started: false, path: host.url + path, sites: [host.origin], ...options });
  visit.expectComplaint(NETWORK_ERRORS);
  return { host, visit, page: visit.page };
}

const button = (page, name) => page.getByRole("button", { name, exact: true });
const problem = (page, text) => page.getByRole("alert").filter({ hasText: text });
/** Waits until both the bar and the visible figure have this value. */
async function arrived(page, percent) {
  await page
    .getByRole("progressbar")
    .and(page.locator(`[aria-valuenow="${percent}"]`))
    .waitFor();
  await page.getByText(`${percent} %`, { exact: true }).filter({ visible: true }).waitFor();
}
const boxes = (page, selector) =>
  page.locator(selector).evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON()));
const stopClock = async (page) => page.clock.pauseAt((await page.evaluate(() => Date.now())) + 1000);

for (const [how, headers] of [
  ["compressed and without a length", { gzip: true }],
  ["with the wrong MIME type", { type: "application/octet-stream" }],
]) {
  test(`the page shows how much has arrived of a wasm that is sent ${how}`, async (t) => {
    const { host, visit, page } = await open(t);
    const reply = (await host.next()).begin(headers);
    for (const percent of [25, 70]) {
      reply.sendTo(percent);
      await arrived(page, percent);
    }
    const spoken = await page.locator("[role=status], [role=alert], [aria-live=polite]").allTextContents();
    assert.doesNotMatch(spoken.join(), /%/, "screen readers are not told each step");
    reply.finish();
    await visit.started();
    assert.equal(await page.getByRole("progressbar").count(), 0);
    assert.equal(visit.requests.filter((url) => url.endsWith(reply.path)).length, 1, "the preload is used");
  });
}

for (const [where, options, parts] of [
  ["the page", { size: { width: 1366, height: 650 } }, "netsplit-stage, netsplit-caption, netsplit-time"],
  ["a phone", { size: { width: 360, height: 740 }, touch: true }, "netsplit-stage, netsplit-caption, netsplit-time"],
  ["an embed", EMBED, ".poster-picture"],
]) {
  test(`in ${where}, a stalled download says so, moves nothing, and goes on by itself`, async (t) => {
    const { host, visit, page } = await open(t, { ...options, clock: true });
    await page
      .locator(options === EMBED ? ".poster img" : "netsplit-actions [data-key=more]")
      .first()
      .waitFor();
    const before = await boxes(page, parts);
    if (options === EMBED) await button(page, "Play").click();
    const reply = (await host.next()).begin().sendTo(20);
    await arrived(page, 20);
    await stopClock(page);
    for (const percent of [30, 40]) {
      reply.sendTo(percent);
      await arrived(page, percent);
      await page.clock.runFor(STALL_MS - 1);
      assert.equal(await button(page, "Try again").count(), 0, "a slow download has not stalled");
    }
    assert.deepEqual(await boxes(page, parts), before);
    await page.clock.resume();
    await page.clock.fastForward(STALL_MS);
    await problem(page, "The download has stalled at 40 %.").waitFor();
    await button(page, "Try again").waitFor();
    assert.deepEqual(await boxes(page, parts), before);
    await visit.assertAccessible();
    reply.sendTo(60);
    await arrived(page, 60);
    assert.equal(await button(page, "Try again").count(), 0);
    reply.finish();
    await visit.started();
  });
}

for (const [when, send] of [
  ["before its headers", () => {}],
  ["in the middle", (reply, page) => arrived(page, reply.begin().sendTo(40) && 40)],
]) {
  test(`trying again replaces a request that stalled ${when}, and keeps the early press`, async (t) => {
    const { host, page } = await open(t, { clock: true });
    const stalled = await host.next();
    await arrived(page, 0);
    await page.getByRole("button", { name: "Crash the leader" }).click();
    await send(stalled, page);
    await page.clock.fastForward(STALL_MS);
    await button(page, "Try again").click();
    const reply = (await host.next()).begin().sendTo(10);
    await arrived(page, 10);
    await page.locator(".caption-text", { hasText: "Up next: Crash the leader" }).waitFor();
    await stalled.dropped();
    reply.finish();
    await button(page, "Repair everything").waitFor();
  });
}

/** Ways in which a download fails, and what the reader is told. */
const FAULTS = [
  [({ response }) => response.writeHead(503).end(), "The server did not send the lab (error 503)."],
  [
    async (reply, page) => {
      reply.begin().sendTo(30);
      await arrived(page, 30);
      reply.response.destroy();
    },
    "The lab could not be loaded. Check your connection.",
  ],
  // The browser caches this one.
  [(reply) => reply.begin({ length: false }).sendTo(50).response.end(), "The lab arrived incomplete or damaged."],
];

/** Lets the download fail in each way, tries again by keyboard, and then sends the wasm. */
async function failInEachWay(host, page) {
  for (const [fail, text] of FAULTS) {
    await fail(await host.next(), page);
    await problem(page, text).waitFor();
    assert.equal(await page.getByText("This browser cannot").count(), 0);
    for (let n = 0; n < 30 && (await button(page, "Try again").and(page.locator(":focus")).count()) === 0; n++)
      await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
  }
  (await host.next()).begin().finish();
}

test("the page names each failure, and after trying again opens what the address names", async (t) => {
  const { host, visit, page } = await open(t, { path: "?tab=events&filter=S3#raft/split-vote" });
  await failInEachWay(host, page);
  await visit.started();
  assert.equal(await page.evaluate(() => document.querySelector("netsplit-lab").app.run.scenario.id), "raft/split-vote");
  assert.equal(await page.locator("netsplit-events").getByRole("searchbox").inputValue(), "S3");
});

test("an embed names each failure, and plays after trying again", async (t) => {
  const { host, page } = await open(t, EMBED);
  await button(page, "Play").click();
  await failInEachWay(host, page);
  await button(page, "Pause").and(page.locator(":focus")).waitFor();
});

test("an embed tells its host page of a failed download, and the next command tries again", async (t) => {
  const host = await hostByHand(t, lab.url);
  const course = await hostPage(
    { url: host.url, visit: (t, o) => lab.visit(t, { ...o, sites: [...o.sites, host.origin] }) },
    t,
    (at) => frame(`${at.lab}embed.html?parent=${at.host}`),
  );
  course.visit.expectComplaint(NETWORK_ERRORS);
  await course.page.waitForFunction(() => window.got.length > 0);
  const refused = ask(course.page, { type: "play" });
  (await host.next()).response.writeHead(404).end();
  assert.equal((await refused).code, "stopped");
  const done = ask(course.page, { type: "play" });
  (await host.next()).begin().finish();
  assert.equal((await done).state.playing, true);
});

test("the catalog shows the download too, in German", async (t) => {
  const { host, page } = await open(t, { path: "?lang=de" });
  await button(page, "Kurs").click();
  const catalog = page.getByRole("dialog");
  const reply = (await host.next()).begin().sendTo(30);
  await catalog.locator('[role=progressbar][aria-valuenow="30"]').waitFor();
  reply.response.destroy();
  await problem(catalog, "Prüfen Sie Ihre Verbindung.").waitFor();
  await button(catalog, "Erneut versuchen").click();
  (await host.next()).begin().finish();
  await catalog.locator(".track").first().waitFor();
});

for (const [file, path, pattern, ready] of [
  ["the wasm's glue", "", /modules\/raft\.js/, ":root[data-lab=ready]"],
  ["the page's modules", "", /lab\/main-/, ":root[data-lab=ready]"],
  ["the poster's modules", "embed.html", /lab\/embed-/, ".poster-play"],
]) {
  test(`a failed download of ${file} offers to try again`, async (t) => {
    const visit = await lab.visit(t, { started: false, path: ELSEWHERE });
    const { page } = visit;
    visit.expectComplaint(NETWORK_ERRORS);
    await page.route(pattern, (route) => route.abort());
    await page.goto(lab.url + path);
    await problem(page, "Check your connection.").waitFor();
    await page.unroute(pattern);
    await button(page, "Try again").click();
    await page.locator(ready).waitFor();
  });
}

for (const [what, options, pattern, ready] of [
  ["the page", {}, /lab\/main-/, ":root[data-lab=ready]"],
  ["the poster", EMBED, /lab\/embed-/, ".poster-play"],
]) {
  test(`stalled modules of ${what} offer to try again until they arrive`, async (t) => {
    const { page } = await lab.visit(t, { started: false, clock: true, path: ELSEWHERE });
    const held = new Promise((hold) => page.route(pattern, hold));
    await page.goto(lab.url + (options.path ?? ""), { waitUntil: "commit" });
    await page.locator("noscript").waitFor({ state: "attached" });
    await page.clock.fastForward(STALL_MS);
    await problem(page, "The download is slow or has stalled.").waitFor();
    await button(page, "Try again").waitFor();
    await (await held).continue();
    await page.locator(ready).waitFor();
    assert.equal(await button(page, "Try again").count(), 0);
  });
}

test("an embed whose modules stall offers to load the frame again", async (t) => {
  const prepare = (page) => page.route(/lab\/lab-/, () => {});
  const { page } = await lab.visit(t, { ...EMBED, started: false, clock: true, prepare });
  await button(page, "Play").click();
  await page.clock.fastForward(STALL_MS);
  await Promise.all([page.waitForEvent("load"), button(page, "Try again").click()]);
  await button(page, "Play").waitFor();
});

test("the page starts in English if its language stalls", async (t) => {
  let hold;
  const asked = new Promise((resolve) => (hold = resolve));
  const prepare = (page) => page.route(/de\.json$/, hold);
  const visit = await lab.visit(t, { calm: true, started: false, clock: true, path: "?lang=de", prepare });
  visit.expectComplaint(NETWORK_ERRORS);
  await asked;
  await visit.page.clock.fastForward(STALL_MS);
  await visit.started();
  await button(visit.page, "Crash the leader").waitFor();
});
