// Each way to hand out a typed question keeps its answers hidden. `views/stage/hidden-answers` has the page itself.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { unzipSync } from "fflate";
import { laboratory } from "../support/harness.mjs";
import { headless } from "../support/headless.mjs";
import { textOfPdf } from "../support/pdf.mjs";
import { openPlatform } from "../support/platform.mjs";
import { settled } from "../support/reading.mjs";
import { openSlides, savedParts } from "../support/slides.mjs";

const lab = laboratory();

/** `asked` is in the description of the picture. */
const QUESTIONS = [
  {
    name: "given logs",
    system: "raft",
    text: "S1: 2 3 3\nS2: 2 4\nS3: 2 4",
    asked: /Terms of its entries|Each entry shows its term/,
    answer: /S3 can win|\d of 3|vote for|safe where|becomes leader|The others can be lost/i,
  },
  {
    name: "a given diagram",
    system: "clock",
    text: "P: a b f\nQ: c d e\nb -> d",
    asked: /P performs a local event|Give the timestamps/,
    answer: /Lamport \d|Lamport time in bold|pairs (of events )?are|max\(\d|\(\d, \d\)/,
  },
];

const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
const textIn = (page, name) => page.getByRole("textbox", { name, exact: true }).last().inputValue();

async function saved(page, button) {
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, button)]);
  return { name: download.suggestedFilename(), mimeType: "text/plain", buffer: readFileSync(await download.path()) };
}

/** The link to a question. With `isPlayed`, its run has gone on to the answer. */
async function linkTo({ system, text }, isPlayed) {
  const { Lab, linkOf } = await headless();
  const { value: run } = Lab.open({ plan: Lab.open({ system }).value.givenPlan(text).value });
  await run.seekTime(run.given().start_us);
  const { trial } = run.givenAnswer("node:2");
  if (isPlayed && trial) run.act(trial[1]);
  if (isPlayed) await run.seekTime(1_000_000);
  return (await linkOf(run)).value;
}

/** Opens a question as its author, and hides the answers. */
async function author(t, question, { isPlayed = false } = {}) {
  const { page } = await lab.visit(t, { path: await linkTo(question, isPlayed), calm: true });
  await settled(page);
  if (!isPlayed) assert.match(await perceived(page), question.answer, "the pattern finds the answers while they show");
  await page.getByRole("checkbox", { name: "Hide the answers" }).check();
  await settled(page);
  return page;
}

/** Everything that can be seen or heard in a page or a frame. */
async function perceived(reader) {
  await reader.locator(":root[data-lab=ready][data-settled] netsplit-stage [role=option]").first().waitFor({ state: "attached" });
  const body = reader.locator("body");
  return `${await body.ariaSnapshot()} ${await body.innerText()}`;
}

function assertOnlyAsks(text, { asked, answer }) {
  assert.match(text, asked);
  assert.doesNotMatch(text, answer);
}

async function read(t, path) {
  const { page } = await lab.visit(t, { path });
  return perceived(page);
}

/** Opens a page beside the lab, with this HTML and these files. */
async function notes(t, html, files = []) {
  const body = `<!doctype html><html lang="en"><title>Notes</title><link rel="icon" href="data:,"><body>${html}`;
  const prepare = async (page) => {
    await page.route("**/notes.html", (route) => route.fulfill({ contentType: "text/html", body }));
    for (const { name, buffer } of files) await page.route(`**/${name}`, (route) => route.fulfill({ body: buffer }));
  };
  const { page } = await lab.visit(t, { path: "notes.html", started: false, prepare });
  return page;
}

async function readFile(t, file) {
  const { page } = await lab.visit(t, { calm: true });
  await press(page, "Course");
  await page.locator("input[type=file]").first().setInputFiles(file);
  await page.waitForFunction((name) => document.querySelector("netsplit-lab").app.run.file === name, file.name);
  // A saved run opens at its last action or at its start, where a diagram is still empty.
  await page.evaluate(() => {
    const { run, time } = document.querySelector("netsplit-lab").app;
    return time.seekTime(run.given.start_us);
  });
  return perceived(page);
}

async function readPackage(t, { buffer }) {
  const { launch, embed } = await openPlatform(lab, t, unzipSync(buffer));
  await launch({});
  return embed;
}

/** Chooses options under Share > Embed, and returns the snippet once it matches `wanted`. */
async function snippet(page, choose, wanted) {
  await press(page, "Share");
  await page.getByText("Embed", { exact: true }).click();
  await choose();
  await page.waitForFunction((wanted) => document.querySelector(".embed-options textarea").value.includes(wanted), wanted);
  return textIn(page, "Snippet");
}

/** Takes all steps of a made lesson, and returns what was perceived on the way. */
async function followLesson(reader) {
  const step = reader.locator("netsplit-story [data-key=step]");
  let text = await perceived(reader);
  while (await step.isVisible()) {
    await step.click();
    await reader.locator(":root").evaluate(() => document.querySelector("netsplit-lab").app.time.setSpeed(100_000));
    text += await perceived(reader);
  }
  return text;
}

/** Each way returns what its reader perceives. */
const WAYS = {
  async link(t, page) {
    await press(page, "Share");
    return read(t, await textIn(page, "Link"));
  },

  address: (t, page) => read(t, page.url()),

  async "embed, its picture and its links to the full lab"(t, page) {
    const html = await snippet(page, () => page.getByLabel("Add a picture and a link").check(), "<figure");
    const host = await notes(t, html);
    const embed = host.frameLocator("iframe");
    const texts = [await perceived(embed), decodeURIComponent(await host.locator("img").getAttribute("src"))];
    for (const link of [host.getByRole("link"), embed.getByRole("link", { name: "Open in the full lab" })])
      texts.push(await read(t, await link.getAttribute("href")));
    return texts.join();
  },

  async "figure and its preview"(t, page) {
    const html = await snippet(page, () => page.getByLabel("Shows").selectOption("figure"), "<netsplit-figure");
    await page.locator(".embed-preview").scrollIntoViewIfNeeded();
    const preview = await perceived(page.frameLocator(".embed-preview iframe"));
    const figure = (await notes(t, html)).frameLocator("iframe");
    await figure.getByRole("button", { name: "Start over" }).waitFor();
    const text = await perceived(figure);
    assert.ok(await figure.getByRole("button", { name: "Play" }).isVisible(), "it does not play by itself");
    return preview + text;
  },

  async "figure of the link"(t, page) {
    await press(page, "Share");
    const html = `<script src="figure.js"></script><netsplit-figure src="${await textIn(page, "Link")}"></netsplit-figure>`;
    return perceived((await notes(t, html)).frameLocator("iframe"));
  },

  async "picture with its description"(_, page) {
    await press(page, "Share");
    return String((await saved(page, "Save a picture (SVG)")).buffer);
  },

  async "slides and their links"(t, page) {
    await openSlides(page);
    const parts = Object.entries(await savedParts(page)).filter(([path]) => path.startsWith("ppt/slides/"));
    const xml = parts.map(([, text]) => text).join();
    const [, link] = /Target="(http[^"]*#v1[^"]*)"/.exec(xml);
    return xml + (await textOfPdf(page)) + (await read(t, link.replaceAll("&amp;", "&")));
  },

  async printout(_, page) {
    const text = await textOfPdf(page);
    assert.match(text, /fingerprint/);
    return text + (await perceived(page));
  },

  async "saved run"(t, page) {
    await press(page, "Share");
    return readFile(t, await saved(page, "Save the run (JSON)"));
  },

  async "scenario file without steps"(t, page) {
    await press(page, "Share");
    await press(page, "Make a lesson");
    return readFile(t, await saved(page, "Save without new steps (TOML)"));
  },
};

const WAYS_OF_LESSONS = {
  async trial(_, page) {
    await press(page, "Try it");
    await page.getByRole("button", { name: "Back to the form" }).waitFor();
    return followLesson(page);
  },

  async link(t, page) {
    await press(page, "Get the link");
    await page.getByText("The link holds the whole lesson.").waitFor();
    const { page: reader } = await lab.visit(t, { path: await textIn(page, "Link") });
    return followLesson(reader);
  },

  file: async (t, page) => readFile(t, await saved(page, "Save the lesson (TOML)")),

  async "block in Markdown"(t, page) {
    const file = await saved(page, "Save the lesson (TOML)");
    const [, block] = /^```netsplit\n(.*)\n```$/s.exec(await textIn(page, "Block in Markdown"));
    const host = await notes(t, `<script src="fence.js"></script><pre class="netsplit">${block}</pre>`, [file]);
    const embed = host.frameLocator("iframe");
    await embed.locator(".poster-picture h1").waitFor();
    await embed.locator(".poster-play").click();
    return followLesson(embed);
  },

  async "SCORM package"(t, page) {
    return followLesson(await readPackage(t, await saved(page, "Save a SCORM package (ZIP)")));
  },
};

for (const question of QUESTIONS) {
  for (const [way, handOut] of Object.entries(WAYS))
    test(`the answers of ${question.name} stay hidden: ${way}`, async (t) => {
      assertOnlyAsks(await handOut(t, await author(t, question)), question);
    });

  for (const [way, handOut] of Object.entries(WAYS_OF_LESSONS))
    test(`the answers of ${question.name} stay hidden in a made lesson: ${way}`, async (t) => {
      const page = await author(t, question, { isPlayed: true });
      await press(page, "Share");
      await press(page, "Make a lesson");
      assertOnlyAsks(await handOut(t, page), question);
    });

  test(`with hidden answers of ${question.name}, the command draws the question, and no trace is offered`, async (t) => {
    const page = await author(t, question);
    await press(page, "Share");
    assert.match(await textIn(page, "Command"), /^netsplit svg --hide-answers --view \w+ --link '#v1\.[\w-]+' > question\.svg$/);
    assert.equal(await page.getByRole("button", { name: "Save the trace" }).count(), 0);
  });
}

test("the SCORM package of a built-in lesson keeps its answers hidden", async (t) => {
  const { page } = await lab.visit(t, { path: "?answers=0&model=causal#store/not-causal", calm: true });
  await press(page, "Share");
  const embed = await readPackage(t, await saved(page, "Save a SCORM package (ZIP)"));
  await embed.getByText("Is this history causally consistent?").first().waitFor();
});

test("a reader can show the answers of a lesson that hides them, also beyond a reload", async (t) => {
  const [question] = QUESTIONS;
  const page = await author(t, question, { isPlayed: true });
  await press(page, "Share");
  await press(page, "Make a lesson");
  await press(page, "Try it");
  await page.getByRole("button", { name: "Back to the form" }).waitFor();
  await page.getByRole("checkbox", { name: "Hide the answers" }).uncheck();
  await page.waitForURL(/answers=1#v1/);
  await page.reload();
  assert.match(await perceived(page), question.answer);
});

const FAMOUS_FAILURE_RESULT = /S3 acted last/;

/** Takes a page or a frame to the last frame of its famous failure. */
async function endFamousFailure(reader) {
  await perceived(reader);
  await reader.locator(":root").evaluate(async () => {
    const { lab, run, time } = document.querySelector("netsplit-lab").app;
    await time.seekTime(lab.rehearse(...run.playground.famous_failure).value.end_us);
    for (let n = 0; n < 5; n++) await new Promise(requestAnimationFrame);
  });
  const caption = await reader.locator(":root").evaluate(() => document.querySelector("netsplit-lab").app.caption.text);
  return `${caption} ${await perceived(reader)}`;
}

test("a famous failure has no result while the answers are hidden", async (t) => {
  const { page } = await lab.visit(t, { path: "?answers=0#clock/play?show=order" });
  await page.waitForFunction(() => document.querySelector("netsplit-lab").app.run.playground?.famous_failure);
  assert.doesNotMatch(await endFamousFailure(page), FAMOUS_FAILURE_RESULT);
  const hide = (on) => page.evaluate((on) => document.querySelector("netsplit-lab").app.look.hideAnswers(on), on);
  await hide(false);
  await page.locator(".famous-failure-text", { hasText: FAMOUS_FAILURE_RESULT }).waitFor();
  await hide(true);
  await settled(page);
  assert.doesNotMatch(await perceived(page), FAMOUS_FAILURE_RESULT);
});

test("a figure of a famous failure has no result while the answers are hidden", async (t) => {
  const html = `<script src="figure.js"></script><netsplit-figure src="clock/play?show=order" answers="0" caption></netsplit-figure>`;
  assert.doesNotMatch(await endFamousFailure((await notes(t, html)).frameLocator("iframe")), FAMOUS_FAILURE_RESULT);
});
