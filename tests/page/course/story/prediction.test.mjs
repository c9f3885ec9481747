// A prediction that names its step is asked there.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../../support/harness.mjs";
import { answerNumbered, settled } from "../../support/reading.mjs";

const lab = laboratory();

const ANSWERS = ["Two", "Three", "Four", "Five"];
const LESSON = `
system = "raft"
question = "Does the cluster recover?"
start_at = "1 s"
goal = "time >= 0 s"
happened = "It does."
steps = [
    { text = "Crash the leader", do = { crash = "leader" }, until = "event world.crashed" },
    { text = "Wait", until = "after 20 ms" },
    { text = "Wait again", until = "after 20 ms" },
    { text = "Watch the election", until = "1 server with role = leader, status = running" },
]
prediction = { question = "How many votes win?", answers = ${JSON.stringify(ANSWERS)}, right = 2, step = 4, shuffle = true }
story = { leaves_out = "Disks never fail here." }
plan = { cluster = { servers = 5 }, end = "4 s" }
`;

async function openLesson(t, path) {
  const { page } = await lab.visit(t, { calm: true, path });
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "lesson.toml"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, LESSON);
  await page.getByText("Does the cluster recover?").first().waitFor({ state: "attached" });
  await settled(page);
  return page;
}

async function press(page, selector) {
  await page.locator(selector).click();
  await settled(page);
}

const play = (page) => press(page, "netsplit-time .play");
const now = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.cursor().at_us);

test("Play waits at the prediction, whose answer keeps its number over a reload and an undo", async (t) => {
  const page = await openLesson(t);
  const labels = page.locator(".story-guess label");
  await press(page, "[data-key=step]");
  assert.equal(await labels.count(), 0);
  await play(page);
  assert.equal(await now(page), 1_040_000);
  assert.match(await page.locator("netsplit-story > [role=status]").textContent(), /How many votes win/);
  assert.notDeepEqual(await labels.allInnerTexts(), ANSWERS);
  await page.getByRole("radio", { name: "Three" }).check();

  await page.waitForFunction(() => location.hash.startsWith("#v"));
  await page.reload();
  assert.ok(await answerNumbered(page, 1).isChecked());
  await page.keyboard.press("ControlOrMeta+z");
  await settled(page);
  assert.equal(await labels.count(), 0);

  await press(page, "[data-key=step]");
  await play(page);
  assert.match(await page.locator(".story-end").innerText(), /You predicted correctly[\s\S]*Disks never fail here/);
});

test("a presentation stops at the prediction, and shows it to the class", async (t) => {
  const page = await openLesson(t, "?present=1#raft/leader-crash");
  const header = page.locator("netsplit-question");
  await play(page);
  assert.equal(await now(page), 1_040_000);
  assert.match(await header.innerText(), /^How many votes win/);
  assert.equal(await header.locator("li").count(), ANSWERS.length);
  await page.keyboard.press("PageDown");
  await settled(page);
  assert.equal(await header.innerText(), "Does the cluster recover?");
});

test("a presentation opens on a prediction that comes before the first step", async (t) => {
  const { page } = await lab.visit(t, { path: "?present=1#raft/acknowledged-write", calm: true });
  const answers = page.locator("netsplit-question li");
  await answers.first().waitFor();
  await page.keyboard.press("PageDown");
  await settled(page);
  assert.equal(await answers.count(), 0);
});
