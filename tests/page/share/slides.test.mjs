// Share > Save as slides. The native tests check which moments become slides, and what they say.
import assert from "node:assert/strict";
import { posix } from "node:path";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { cursor, settled } from "../support/reading.mjs";
import { openSlides, savedParts } from "../support/slides.mjs";

const lab = laboratory();

const MARKUP = `<b>"A" & 'B'</b> ]]> $& {n} 😀`;
const WRITER = /\/lab\/pptx-/;

const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
const boxes = (page) => page.locator(".slides-list input");
const slideCount = (parts) => Object.keys(parts).filter((path) => path.startsWith("ppt/slides/slide")).length;

/** The texts of the matching elements in a part, or one of their attributes. */
function select(page, xml, selector, attribute) {
  return page.evaluate(
    ([xml, selector, attribute]) => {
      const found = new DOMParser().parseFromString(xml, "text/xml").querySelectorAll(selector);
      return [...found].map((element) => (attribute ? element.getAttribute(attribute) : element.textContent));
    },
    [xml, selector, attribute],
  );
}

const linksOf = (page, parts, number) =>
  select(page, parts[`ppt/slides/_rels/slide${number}.xml.rels`], "[TargetMode]", "Target");

/** Fails on the known causes of PowerPoint's offer to repair a file. */
async function assertSound(page, parts) {
  for (const [path, xml] of Object.entries(parts)) {
    assert.doesNotMatch(path, /\/$|notes/);
    if (path.endsWith(".png")) continue;
    assert.deepEqual(await select(page, xml, "parsererror, pPr ~ pPr, ln:empty, notesMasterId, txBody:not(:has(p))"), [], path);
    const targets = await select(page, xml, "Relationship:not([TargetMode])", "Target");
    for (const target of targets) assert.ok(posix.join(path, "../..", target) in parts, `${path} names ${target}`);
  }
  for (const name of await select(page, parts["[Content_Types].xml"], "Override", "PartName"))
    assert.ok(name.slice(1) in parts, name);
}

async function printed(page) {
  const pdf = (await page.pdf({ preferCSSPageSize: true })).toString("latin1");
  const all = (pattern) => [...pdf.matchAll(pattern)].map(([, found]) => found);
  return { sizes: all(/\/MediaBox \[0 0 (.*?)\]/g), links: all(/\/URI \((.*?)\)/g), hasBitmap: pdf.includes("/Subtype /Image") };
}

test("the checked slides of a walkthrough are saved and printed, and a link opens its stop", async (t) => {
  const visit = await lab.visit(t, { path: "?lang=de&theme=dark#raft/how-it-works", calm: true });
  const { page } = visit;
  await page.evaluate(() => document.querySelector("netsplit-lab").app.walk.goTo(4));
  await settled(page);
  const stop = await cursor(page);
  await openSlides(page);
  await page.getByLabel("Alle Folien").uncheck();
  for (const index of [0, 1, 5]) await boxes(page).nth(index).check();
  await visit.assertAccessible();
  assert.ok(!visit.requests.some((url) => WRITER.test(url)), "the writer loads only on Save");

  const parts = await savedParts(page);
  await assertSound(page, parts);
  assert.equal(slideCount(parts), 3);
  const slide = parts["ppt/slides/slide3.xml"];
  const preview = page.locator(".slide").nth(5);
  assert.deepEqual(
    await select(page, slide, "sp:has(ph[type=title]:not([idx])) t"),
    await preview.locator(".slide-title div").allTextContents(),
  );
  assert.deepEqual(
    await select(page, slide, "sp:has(ph[type=body]) t"),
    await preview.locator(".slide-body div").allTextContents(),
  );
  assert.deepEqual(await select(page, slide, "fld[type=slidenum]"), ["3"]);
  assert.deepEqual(new Set(await select(page, slide, "r > rPr", "lang")), new Set(["de-DE"]));

  const links = [...(await linksOf(page, parts, 2)), ...(await linksOf(page, parts, 3))];
  assert.deepEqual(await printed(page), { sizes: ["960 540", "960 540", "960 540"], links, hasBitmap: false });
  await page.keyboard.press("Escape");
  await page.locator("[data-key=share]:focus").waitFor();
  assert.notEqual((await printed(page)).sizes[0], "960 540", "the usual printout is back");

  assert.match(links[1], /\/\?lang=de&view=[\w-]+#v/);
  await page.goto(links[1]);
  await visit.started();
  await settled(page);
  assert.equal((await cursor(page)).event, stop.event);
});

/** Lets the lab's deck have this text in every field. Its second slide also has too much text, and too long a link. */
function fillDeck(text) {
  const { wasm } = document.querySelector("netsplit-lab").app;
  const withTools = wasm.withTools.bind(wasm);
  wasm.withTools = async (open) => {
    const full = await withTools(open);
    const { value: deck } = await full.lab.slides({});
    const [first] = deck.slides;
    const short = { ...first, title: text, text, choices: [text, "No"], picture: { ...first.picture, description: text } };
    const link = crypto.getRandomValues(new Uint8Array(1600));
    const long = { ...short, title: "W".repeat(200), text: "Many more words. ".repeat(120), link };
    const value = { ...deck, title: text, about: text, slides: [short, long] };
    full.lab.slides = async () => ({ ok: true, value });
    return full;
  };
}

test("any text stays text and fits, and a link that PowerPoint would reject is only printed", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.evaluate(fillDeck, `${MARKUP}\0\v\x1b\uffff`);
  await openSlides(page);
  await page.getByText("Some links are too long for PowerPoint.").waitFor();
  await page.getByLabel("Address of the published lab").fill("https://course.example/a&b/");
  const parts = await savedParts(page);
  await assertSound(page, parts);
  const slide = parts["ppt/slides/slide2.xml"];
  const fields = [
    await select(page, parts["docProps/core.xml"], "title"),
    await select(page, parts["ppt/slides/slide1.xml"], "t"),
    await select(page, slide, "pic cNvPr", "descr"),
    await select(page, slide, "sp:has(ph) p:has(buNone) t"),
    await select(page, slide, "p:has(buAutoNum) t"),
  ];
  assert.deepEqual(
    fields.flat().map((text) => text.trim()),
    [...Array(7).fill(MARKUP), "No"],
  );
  assert.match((await linksOf(page, parts, 2))[0], /^https:\/\/course\.example\/a&b\/\?lang=en&view=/);
  assert.deepEqual(await linksOf(page, parts, 3), []);
  assert.equal((await printed(page)).links.length, 2);

  assert.equal(await page.locator(".slides b").count(), 0);
  for (const block of await page.locator(".slide-title, .slide-body").all()) {
    const box = await block.boundingBox();
    const last = await block.locator("> :last-child").boundingBox();
    assert.ok(last.y >= box.y - 1 && last.y + last.height <= box.y + box.height + 1, await block.textContent());
  }
});

test("a failed or canceled save keeps the selection, and the next one works", async (t) => {
  const visit = await lab.visit(t, { calm: true });
  const { page } = visit;
  const downloads = [];
  page.on("download", (download) => downloads.push(download));
  await openSlides(page);
  await page.getByLabel("All slides").uncheck();
  await boxes(page).nth(1).check();
  visit.expectComplaint(WRITER);
  await page.route(WRITER, (route) => route.abort(), { times: 1 });
  await press(page, "Save (PPTX)");
  await page.getByText("The slides could not be saved.").waitFor();

  const stalled = new Promise((arrived) => page.route(WRITER, arrived));
  await press(page, "Save (PPTX)");
  await page.getByRole("progressbar", { name: "Saving the slides" }).waitFor();
  await press(page, "Cancel");
  await page.locator(".slides-bar .primary:focus").waitFor();
  await (await stalled).continue();
  await settled(page);
  assert.equal(slideCount(await savedParts(page)), 1);
  assert.equal(downloads.length, 1);
});

test("a long run gets a shorter range that fits, even after rewinding", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", calm: true });
  await page.evaluate(async () => {
    const { actions, time } = document.querySelector("netsplit-lab").app;
    for (let n = 0; n < 128; n++) {
      await actions.act(n % 2 === 0 ? { crash: 0 } : { restart: { node: 0, empty: false } });
      time.pause();
      await time.seekTime(2_000_000 + n * 100_000);
    }
    await time.seekTime(3_000_000);
  });
  await openSlides(page);
  await page.getByText(/That would be \d+ slides, and the limit is 60/).waitFor();
  await press(page, "Show the slides");
  await page.getByLabel(/All slides \((5\d|60|61) of/).waitFor();

  await page.getByLabel("Earliest time (s)").fill("100");
  await press(page, "Show the slides");
  await settled(page);
  assert.equal(await boxes(page).count(), 0);
  await page.getByLabel("Earliest time (s)").fill("0");
  await page.keyboard.press("Enter");
  // Closing the dialog during the work must leave no error behind.
  await page.keyboard.press("Escape");
  await settled(page);
});

test("the links hide the answers if the page does", async (t) => {
  const { page } = await lab.visit(t, { path: "?answers=0#clock/play", calm: true });
  await openSlides(page);
  assert.match(await page.locator(".slide a").first().getAttribute("href"), /&answers=0#v/);
});

test("the slides have the algorithm on request", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/step-by-step", calm: true });
  await press(page, "Share");
  await page.getByLabel("Show the algorithm on the slides").check();
  await press(page, "Save as slides");
  await page.locator(".slides-bar:not(:has(progress))").waitFor();
  const parts = await savedParts(page);
  assert.match(parts["ppt/slides/slide4.xml"], /The deciding line is/);
});
