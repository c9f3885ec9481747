// Share > Make a lesson. The native tests compare the lesson's run with the author's.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { go, pressAction, settled } from "../support/reading.mjs";

const lab = laboratory();

const TITLE = `A "cut" <b>{n}</b> & \\ more`;
const CAPTION = "Cut <u>two</u> off: {S1, S2}.";
const LABEL = "The others <i>notice</i>";
const EXPLANATION = "The larger side elects its own.";
const TAKEAWAY = "<i>Three</i> of {five} are enough.";

const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
const field = (page, name) => page.getByRole("textbox", { name });

async function playPartition(page) {
  await page.evaluate(async () => {
    const { actions, time } = document.querySelector("netsplit-lab").app;
    await actions.act({ cut: { islands: [[0, 1]] } });
    time.pause();
    await time.seekTime(2_000_000);
  });
  await page.waitForURL(/#v1\./);
}

async function openForm(page) {
  await press(page, "Share");
  await press(page, "Make a lesson");
  await field(page, "Title").waitFor();
}

async function savedFile(page) {
  const [saved] = await Promise.all([page.waitForEvent("download"), press(page, "Save the lesson (TOML)")]);
  assert.equal(saved.suggestedFilename(), "a-cut-b-n-b-more.toml");
  return readFileSync(await saved.path(), "utf8");
}

test("a played partition becomes a lesson, and trying, reloading or reopening it loses nothing", async (t) => {
  const { page } = await lab.visit(t, { path: "?view=log#raft/play", calm: true });
  await playPartition(page);
  await openForm(page);
  await field(page, "Title").fill(TITLE);
  await field(page, "Before step 1,").fill(CAPTION);
  await field(page, /^Label of step 2$/).fill(LABEL);
  await field(page, "Explanation").fill(EXPLANATION);
  await field(page, "Takeaway").fill(TAKEAWAY);
  await page.getByText("Prediction (optional)").click();
  await field(page, "What should students predict?").fill("Who goes on?");
  await field(page, "Answer 1").fill("Nobody");
  await field(page, "Answer 3").fill("The majority");
  await press(page, "Try it");
  await page.getByText("Mark the correct answer.").waitFor();
  await page.getByLabel("Answer 3 is correct").check();
  const file = await savedFile(page);
  assert.match(file, /^view = "log"$/m);
  assert.match(file, /^answers = \["Nobody", "The majority"\]\nright = 2$/m);

  await press(page, "Try it");
  await page.locator(".crumb").getByText(TITLE).waitFor();
  await page.getByRole("radio", { name: "The majority" }).click();
  await page.locator(".caption-text", { hasText: CAPTION }).waitFor();
  const step = page.locator("[data-key=step]");
  assert.equal(await step.innerText(), "Cut off S1 and S2");
  const later = page.locator("netsplit-story li", { hasText: LABEL });
  assert.equal(await later.count(), 0, "a later step's label would answer the prediction");
  let stopsInOutage = 0;
  while (await step.isVisible()) {
    stopsInOutage += await page.locator(".service-card[data-harm]:visible").count();
    await step.click();
    await settled(page);
  }
  assert.ok(stopsInOutage > 0);
  assert.equal(await later.count(), 1);
  await page.locator(".marks .outage").first().waitFor();
  assert.match(await page.locator(".story-end").innerText(), /elects its own\.\s+.* for\s\d+\sms/);
  await page.getByText(TAKEAWAY).filter({ visible: true }).first().waitFor();
  await press(page, "Back to the form");
  assert.equal(await savedFile(page), file);

  await press(page, "Try it");
  await page.getByRole("radio", { name: "The majority" }).waitFor();
  await settled(page);
  await page.reload();
  await page.locator(".crumb").getByText(TITLE).waitFor();
  await press(page, "Back to the form");
  assert.equal(await savedFile(page), file);

  await press(page, "Get the link");
  const link = await field(page, "Link").inputValue();
  const { page: other } = await lab.visit(t, { path: new URL(link).hash, calm: true });
  await openForm(other);
  assert.equal(await field(other, "Before step 1,").inputValue(), CAPTION);
  assert.equal(await savedFile(other), file);
  await field(other, "Explanation").fill("Revised.");
  await press(other, "Try it");
  await press(other, "Back to the form");
  assert.equal(await savedFile(other), file.replace(EXPLANATION, "Revised."));

  await other.keyboard.press("Escape");
  await other.evaluate(async () => {
    const { actions, time } = document.querySelector("netsplit-lab").app;
    actions.act({ crash: 4 });
    await time.seekTime(4_000_000);
  });
  await openForm(other);
  await press(other, "Edit only the lesson's texts");
  assert.equal(await savedFile(other), file.replace(EXPLANATION, "Revised."));
});

test("on a phone, the caption of a lesson that is being tried ends above the time bar", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", calm: true, touch: true });
  await playPartition(page);
  await openForm(page);
  await field(page, "Title").fill(TITLE);
  await field(page, "Before step 1,").fill(`${EXPLANATION} `.repeat(5));
  await press(page, "Try it");
  await page.locator(".lesson-trial").waitFor();
  await page.setViewportSize({ width: 360, height: 740 });
  await settled(page);
  const caption = await page.locator(".caption-text", { hasText: EXPLANATION }).boundingBox();
  const timeBar = await page.locator("netsplit-time").boundingBox();
  assert.ok(caption.y + caption.height <= timeBar.y, JSON.stringify({ caption, timeBar }));
});

/** Another tab of the same browser. */
async function newTab(t, page, url) {
  const tab = await page.context().newPage();
  t.after(() => tab.close());
  await tab.goto(url);
  await tab.locator(":root[data-lab=ready][data-settled]").waitFor({ state: "attached" });
  return tab;
}

const act = (page, action, until_us) =>
  page.locator("netsplit-lab").evaluate(
    async ({ app }, { action, until_us }) => {
      app.actions.act(action);
      app.time.pause();
      await app.time.seekTime(until_us);
    },
    { action, until_us },
  );

const typed = (page) => page.locator(".lesson-fields :is(input:not([type=radio]), textarea)").evaluateAll(valuesOf);
const valuesOf = (fields) => fields.map(({ value }) => value).filter(Boolean);

test("a draft belongs to its run: in another tab, in German and after more actions, but not after starting over", async (t) => {
  const visit = await lab.visit(t, { path: "#raft/play", calm: true });
  const { page } = visit;
  await playPartition(page);
  await openForm(page);
  await field(page, "Title").fill(TITLE);
  await field(page, "Before step 1,").fill(CAPTION);
  await field(page, /^Label of step 1$/).fill(LABEL);
  await page.keyboard.press("Escape");

  const german = await newTab(t, page, page.url().replace("#", "?lang=de#"));
  await act(german, { crash: 4 }, 3_000_000);
  await press(german, "Teilen");
  await german.getByRole("button", { name: /^Lektion / }).click();
  await field(german, "Titel").waitFor();
  assert.deepEqual(await typed(german), [TITLE, CAPTION, LABEL]);
  await field(german, "Titel").fill("Mit Absturz");
  await german.close();

  await openForm(page);
  assert.deepEqual(await typed(page), [TITLE, CAPTION, LABEL]);
  await page.keyboard.press("Escape");
  await pressAction(page, "Start over");
  await settled(page);
  await act(page, { crash: 3 }, 2_000_000);
  await openForm(page);
  assert.deepEqual(await typed(page), []);
  await page.getByText("Your other drafts (2)").click();
  await visit.assertAccessible();
  await page.locator("li", { hasText: "Mit Absturz" }).getByRole("link", { name: "Open its run" }).click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await settled(page);
  await openForm(page);
  assert.deepEqual(await typed(page), ["Mit Absturz", CAPTION, LABEL]);
});

test("the last release's draft opens, and clearing it can be undone by key and after a reload", async (t) => {
  const released = {
    "raft.title": TITLE,
    "raft.step.0.Cut off S1 and S2": CAPTION,
    "raft.label.step.0.Cut off S1 and S2": LABEL,
  };
  const { page } = await lab.visit(t, { path: "#raft/play", calm: true });
  await page.evaluate((texts) => {
    for (const [key, text] of Object.entries(texts)) sessionStorage.setItem(`netsplit.lesson-draft.${key}`, text);
  }, released);
  await playPartition(page);
  await openForm(page);
  assert.deepEqual(await typed(page), [TITLE, CAPTION, LABEL]);
  await press(page, "Clear the texts");
  assert.deepEqual(await typed(page), []);
  await page.keyboard.press("ControlOrMeta+z");
  assert.deepEqual(await typed(page), [TITLE, CAPTION, LABEL]);

  await press(page, "Clear the texts");
  await page.reload();
  await settled(page);
  await openForm(page);
  await press(page, "Restore the replaced text");
  assert.deepEqual(await typed(page), [TITLE, CAPTION, LABEL]);
});

test("revising a second lesson leaves the draft of the first alone", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", calm: true });
  await playPartition(page);
  await openForm(page);
  const links = [];
  for (const title of ["One", "Two"]) {
    await field(page, "Title").fill(title);
    await press(page, "Get the link");
    links.push(new URL(await field(page, "Link").inputValue()).hash);
  }
  for (const [link, before] of [
    [links[0], "One"],
    [links[1], "Two"],
    [links[0], "One, revised"],
  ]) {
    await page.keyboard.press("Escape");
    await go(page, link);
    await settled(page);
    await openForm(page);
    assert.equal(await field(page, "Title").inputValue(), before);
    await field(page, "Title").fill(`${before}, revised`);
  }
});
