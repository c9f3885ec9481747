// Share > Save as animation. animation-frames.test.mjs checks what the frames say.
import assert from "node:assert/strict";
import { test } from "node:test";
import { countOf, openAnimation, savedGif } from "../support/animation.mjs";
import { laboratory } from "../support/harness.mjs";
import { cursor, settled } from "../support/reading.mjs";

const lab = laboratory();

const MAKER = /\/lab\/make-\w+\.js/;
const DARK = { paper: "#14171B", violated: "#F36356" };

const press = (page, name) => page.getByRole("button", { name, exact: true }).click();

test("a famous failure becomes a GIF with its Markdown, and the reader's run stays as it is", async (t) => {
  const { page } = await lab.visit(t, { path: "#lock/play?show=paused-holder", calm: true });
  const requests = [];
  page.on("request", (request) => requests.push(request.url()));
  await settled(page);
  const before = await cursor(page);
  await openAnimation(page);
  assert.ok(!requests.some((url) => MAKER.test(url)));
  await page.getByLabel("Theme").selectOption("dark");
  const gif = await savedGif(page);
  assert.ok(requests.some((url) => MAKER.test(url)));
  assert.deepEqual([gif.name, gif.width, gif.loops], ["a-paused-holder.gif", 800, true]);
  assert.ok(gif.delays_ms.length > 50 && gif.delays_ms.at(-1) >= 4000);
  assert.ok(countOf(gif.last, DARK.paper) > (gif.width * gif.height) / 2);
  assert.ok(countOf(gif.last, DARK.violated) > countOf(gif.first, DARK.violated) + 200);

  await page.getByLabel("Address of the published lab").fill("https://course.example/lab");
  const markdown = await page.getByRole("textbox", { name: "Markdown" }).inputValue();
  assert.match(markdown, /^\[!\[A paused holder\. .{40,}\]\(a-paused-holder\.gif\)\]\(https:\/\/course\.example\/lab\/\?lang=en/);
  assert.ok(markdown.endsWith("#lock/play?show=paused-holder)"));
  await page.getByText("Show the animation").click();
  await page.waitForFunction(() => document.querySelector(".animation img").naturalWidth === 800);
  await page.keyboard.press("Escape");
  await page.locator("[data-key=share]:focus").waitFor();
  assert.deepEqual(await cursor(page), before);
});

test("a long range is shortened, and a canceled animation saves nothing", async (t) => {
  const { page } = await lab.visit(t, { path: "?lang=de#raft/play", calm: true });
  const downloads = [];
  page.on("download", (download) => downloads.push(download));
  await openAnimation(page);
  const latest = page.getByLabel("Späteste Zeit");
  await latest.fill("0");
  await press(page, "Speichern (GIF)");
  await page.getByText("Die späteste Zeit muss nach der frühesten liegen.").waitFor();

  await latest.fill("600");
  await press(page, "Speichern (GIF)");
  await page.getByText("Eine Animation dauert höchstens 120 Sekunden").waitFor();
  assert.ok(Number(await latest.inputValue()) < 600);
  await press(page, "Speichern (GIF)");
  await page.locator(".animation progress[value]").waitFor();
  await press(page, "Abbrechen");
  await page.locator(".animation .primary:focus").waitFor();
  await settled(page);
  assert.equal(downloads.length, 0);

  await page.getByLabel("Früheste Zeit").fill("1");
  await latest.fill("1.02");
  await page.getByRole("checkbox", { name: "Algorithmus" }).check();
  assert.ok((await savedGif(page)).width > 1000);
  assert.equal(downloads.length, 1);
});

test("there is no animation while the answers are hidden", async (t) => {
  const { page } = await lab.visit(t, { path: "?answers=0#clock/play", calm: true });
  await page.locator("[data-key=share]").first().click();
  await page.getByRole("button", { name: "Save as slides" }).waitFor();
  assert.equal(await page.getByRole("button", { name: "Save as animation" }).count(), 0);
});
