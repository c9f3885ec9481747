// "Hide the answers": what stays on the page, and where the choice travels.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { laboratory } from "../../support/harness.mjs";
import { pressAction, settled } from "../../support/reading.mjs";

const lab = laboratory();
const STALE_READ = "#raft/local-leader-read";
const QUESTION = "Is this history linearizable?";
const ANSWER = /not linearizable|contradiction|in the order\b(?! of)|violat|although|evidence|\d.stale|What happened/i;

const open = (t, path, options) => lab.visit(t, { calm: true, path, ...options });
const box = (page) => page.getByRole("checkbox", { name: "Hide the answers" });
const verdict = (page, hasText) => page.locator(".history-verdict", { hasText }).first().waitFor();
const seek = (page, us) => page.evaluate((us) => document.querySelector("netsplit-lab").app.time.seekTime(us), us);

/** Everything that can be seen or heard. */
async function everything(page, selector = "netsplit-lab") {
  await settled(page);
  const root = page.locator(selector);
  return `${await root.ariaSnapshot()} ${await root.innerText()}`;
}

async function savedPicture(page) {
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save a picture (SVG)" }).click();
  return readFile(await (await download).path(), "utf8");
}

function assertOnlyAsks(text, question = QUESTION) {
  assert.ok(text.includes(question), text);
  assert.doesNotMatch(text, ANSWER);
}

/** Runs in the page, and collects every text that it ever shows. */
function recordTexts() {
  window.seen = new Set();
  const record = () => window.seen.add(document.body?.innerText);
  new MutationObserver(record).observe(document, { subtree: true, childList: true, characterData: true });
}

test("a history only asks on the page, on paper, in a picture, in a link and in an embed", async (t) => {
  const visit = await open(t, `?view=history&tab=properties${STALE_READ}`);
  const { page } = visit;
  await seek(page, 4_000_000);
  await verdict(page, "Not linearizable");
  await box(page).check();
  assertOnlyAsks(await everything(page));
  assert.deepEqual(await page.getByRole("tab").allInnerTexts(), ["History"]);
  await visit.assertAccessible();
  await page.getByRole("button", { name: "Details" }).click();
  assertOnlyAsks(await everything(page));

  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  assertOnlyAsks(await page.locator(".sheet").textContent());
  await page.evaluate(() => dispatchEvent(new Event("afterprint")));

  await page.getByRole("button", { name: "Share" }).click();
  assertOnlyAsks(await savedPicture(page));
  const link = await page.getByRole("textbox", { name: "Link", exact: true }).inputValue();
  await page.getByText("Embed", { exact: true }).click();
  const embed = await page.locator(".embed-preview iframe").getAttribute("src");
  for (const address of [link, embed]) {
    const { page: reader } = await open(t, address, { prepare: (page) => page.addInitScript(recordTexts) });
    await verdict(reader, QUESTION);
    assertOnlyAsks(await everything(reader));
    assertOnlyAsks(await reader.evaluate(() => [...window.seen].join()));
    await box(reader).uncheck();
    await verdict(reader, "Not linearizable");
    await reader.locator(".chip.violated").waitFor();
  }
});

test("a reload, a restart and Back keep the answers hidden, and another scenario shows them", async (t) => {
  const visit = await open(t, "?answers=0#clock/play");
  const { page } = visit;
  const isHidden = async () => (await everything(page)).includes("The answers are hidden.");
  await page.reload();
  await visit.started();
  assert.ok(await isHidden());
  await pressAction(page, "Start over");
  await seek(page, 2_000_000);
  assert.ok(await isHidden());
  assert.doesNotMatch(await everything(page), /[[(]\d+,\s?\d+/);
  await page.evaluate((hash) => location.assign(hash), STALE_READ);
  await page.waitForURL((url) => !url.searchParams.has("answers"));
  assert.ok(!(await isHidden()));
  await page.goBack();
  await box(page).waitFor();
  assert.ok(await isHidden());
});

test("both runs of a pair hide their verdicts and their counts", async (t) => {
  const { page } = await open(t, "?answers=0#store/one-partition");
  await seek(page, 4_000_000);
  assertOnlyAsks(await everything(page, "main"));
  assert.equal(await page.getByText(QUESTION).count(), 2);
  await page.getByRole("button", { name: "Share" }).click();
  assertOnlyAsks(await savedPicture(page));
});

test("the address keeps the model that the question is about", async (t) => {
  const { page } = await open(t, "?answers=0#store/not-causal");
  await page.getByRole("button", { name: "Causal", exact: true }).click();
  await page.waitForURL(/model=causal/);
  await page.reload();
  await verdict(page, "Is this history causally consistent?");
});

test("a run that cannot hide its answers says so", async (t) => {
  const { page } = await open(t, "?answers=0#raft/how-it-works");
  await page.getByText("This run cannot hide its answers.").first().waitFor();
});

test("a history file asks about the chosen model", async (t) => {
  const { page } = await open(t, STALE_READ);
  await page.getByRole("button", { name: "Course" }).click();
  await page.getByRole("button", { name: "Check an example history" }).click();
  await verdict(page, "Not linearizable");
  await box(page).check();
  assertOnlyAsks(await everything(page, "netsplit-history-file"));
  await page.getByLabel("Consistency model").selectOption("sequential");
  const question = "Is this history sequentially consistent?";
  await verdict(page, question);
  assertOnlyAsks(await savedPicture(page), question);
  await box(page).uncheck();
  await verdict(page, /^Sequentially consistent\./);
});
