// Where the lab is looked at: in a lecture hall, on a telephone on its side, on paper.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { cursor, cursorWhere } from "../support/reading.mjs";

const lab = laboratory();

const box = (page, selector) =>
  page
    .locator(selector)
    .first()
    .evaluate((element) => element.getBoundingClientRect().toJSON());

test("in a lecture hall there is the stage, large, and what is said; a clicker goes from step to step", async (t) => {
  const { page } = await lab.visit(t, {
    path: "?present=1#raft/acknowledged-write",
    size: { width: 1280, height: 720 },
    calm: true,
  });
  for (const gone of ["netsplit-story", ".branches"]) assert.ok(!(await page.locator(gone).isVisible()), gone);
  const [stage, caption, time] = await Promise.all(
    ["netsplit-stage", ".caption-text", "netsplit-time"].map((selector) => box(page, selector)),
  );
  assert.ok(stage && caption && time);
  assert.ok(stage.width >= 1278 && stage.height >= 380, `the stage is ${stage.width} x ${stage.height}`);
  assert.ok(time.height <= 100, `no empty row below the time: ${time.height}`);
  assert.ok(parseFloat(await page.locator(".caption-text").evaluate((text) => getComputedStyle(text).fontSize)) >= 20);

  const { event } = await cursor(page);
  await page.keyboard.press("PageDown");
  const next = await cursorWhere(page, (at) => at.event > event);
  await page.keyboard.press("PageUp");
  await cursorWhere(page, (at) => at.event < next.event);
  // Once there are branches, a button lists them.
  await page.evaluate(() => document.querySelector("netsplit-lab").app.actions.act({ crash: 0 }));
  await page.mouse.move(300, 300);
  await page.locator("netsplit-branches [data-key=unfold]").click();
  await page.locator(".branches .branch").nth(1).waitFor();
});

test("on a telephone on its side all regions are in view at once, also with branches, cut and panel", async (t) => {
  const [width, height] = [640, 360];
  const { page } = await lab.visit(t, { size: { width, height }, touch: true, calm: true });
  const all = [
    "netsplit-story",
    "netsplit-views",
    "netsplit-stage",
    "netsplit-actions",
    "netsplit-caption",
    "netsplit-time",
    ".scrubber",
  ];
  const inView = async (regions) => {
    for (const region of regions) {
      const { left, right, top, bottom } = await box(page, region);
      assert.ok(
        left >= 0 && top >= 0 && right <= width + 0.5 && bottom <= height + 0.5,
        `${region}: ${left}, ${top}, ${right}, ${bottom}`,
      );
    }
    assert.deepEqual(await page.evaluate(() => [document.documentElement.scrollWidth, document.documentElement.scrollHeight]), [
      width,
      height,
    ]);
    const { height: high } = await box(page, "netsplit-stage");
    assert.ok(high >= 120, `the stage is ${high} high`);
  };
  await inView(all);
  await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    await app.time.stepBack("story");
    app.actions.act({ cut: { isolate: 0 } });
  });
  await page.locator("[data-key=heal]").waitFor();
  await page.locator(".branches .branch").first().waitFor({ state: "attached" });
  await inView(all);
  await page.getByRole("button", { name: "Details" }).tap();
  await page.locator("netsplit-panel").waitFor();
  await inView(["netsplit-stage", "netsplit-panel", "netsplit-time"]);
});

test("on paper: light, the question, the picture, where it comes from, and the events that led there; afterwards all is as it was", async (t) => {
  const { page } = await lab.visit(t, { theme: "dark", calm: true });
  await page.keyboard.press("Shift+ArrowRight");
  await page.waitForFunction(() => {
    dispatchEvent(new Event("afterprint"));
    dispatchEvent(new Event("beforeprint"));
    return document.querySelector(".sheet") !== null;
  });
  await page.emulateMedia({ media: "print" });
  const sheet = page.locator(".sheet");
  await sheet.waitFor();
  assert.ok(!(await page.locator("netsplit-lab").isVisible()));
  assert.match(await sheet.locator("h2").innerText(), /leader crashes/);
  assert.match(await sheet.locator("p").innerText(), /^Seed .+, .+ s, fingerprint [0-9a-f]+$/);
  assert.ok((await sheet.locator("svg").boundingBox())?.height);
  const rows = await sheet.locator("tr").allInnerTexts();
  assert.ok(rows.length > 3 && rows.every((row) => /^[\d.]+ s\s+\S/.test(row)), rows.join("; "));
  const ink = await sheet.locator("h2").evaluate((heading) => getComputedStyle(heading).color);
  assert.equal(ink, "rgb(27, 31, 36)", "dark ink, whatever the screen is");
  await page.emulateMedia({ media: "screen" });
  await page.evaluate(() => dispatchEvent(new Event("afterprint")));
  await sheet.waitFor({ state: "detached" });
  assert.ok(await page.locator("netsplit-lab").isVisible());
});
