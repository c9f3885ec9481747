import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { caption, cursor, cursorWhere, holdAtStep, placeOf } from "../../support/reading.mjs";

const lab = laboratory();
const calm = { calm: true };

async function openTab(page, tab) {
  await page.getByRole("button", { name: "Details" }).click();
  await page.getByRole("tab", { name: tab, exact: true }).click();
}

/** @param sentence goes on by story events until the caption says it */
async function stepTo(page, sentence) {
  for (let n = 0; n < 40; n++) {
    if (sentence.test(await caption(page))) return;
    const { event } = await cursor(page);
    await page.keyboard.press("Shift+ArrowRight");
    await cursorWhere(page, (at) => at.event > event);
  }
  assert.fail(`nothing says ${sentence}`);
}

/** Opens the first lesson and steps to its election. Time waits once for the lesson's first step. */
async function visitElection(t) {
  const { page } = await lab.visit(t, { path: "#raft/first-election", ...calm });
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.step("event"));
  await stepTo(page, /becomes leader/);
  return page;
}

test("Why? opens from Events, Inspect and the caption, tells the rule with its source and code, and leads to the cause", async (t) => {
  const page = await visitElection(t);
  await openTab(page, "Events");
  await page.locator("netsplit-events").getByRole("button", { name: "Why?" }).click();
  await page.getByRole("dialog", { name: "Why?" }).getByText("rules.rs, line").first().waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("tab", { name: "Inspect", exact: true }).click();
  const { x, y } = await placeOf(page, /leader/);
  await page.mouse.click(x, y);
  await page.locator("netsplit-inspect .latest").getByRole("button", { name: "Why?" }).click();
  await page.getByRole("dialog", { name: "Why?" }).getByRole("heading", { name: "The rule" }).first().waitFor();
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });

  const sentence = await caption(page);
  assert.match(sentence, /becomes leader/);
  await page.locator("netsplit-caption").getByRole("button", { name: "Why?" }).click();
  const card = page.getByRole("dialog", { name: "Why?" });
  const code = card.getByRole("region", { name: "Code of majority", exact: true });
  assert.match(await code.innerText(), /^pub fn majority\(self, voters: usize\) -> usize \{\n {4}voters \/ 2 \+ 1\n\}/);
  const text = await card.innerText();
  assert.ok(text.includes(sentence));
  assert.match(text, /any two majorities overlap/);
  assert.match(text, /Ongaro and Ousterhout 2014, section 5\.2/);
  assert.match(text, /raft\/.*rules\.rs, line \d+/);
  assert.equal(await code.getAttribute("tabindex"), "0", "the keyboard can scroll it");

  const { event } = await cursor(page);
  await card.getByRole("button", { name: "Go there" }).click();
  await cursorWhere(page, (at) => at.event < event);
});

test("Why? shows the wrong lines of a broken rule, marked, and the right ones after them", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/even-majority", ...calm });
  await holdAtStep(page, "Shift+ArrowRight");
  await stepTo(page, /becomes leader/);
  await page.locator("netsplit-caption").getByRole("button", { name: "Why?" }).click();
  const card = page.getByRole("dialog", { name: "Why?" });
  const broken = card.getByRole("region", { name: "Code of majority, broken version" });
  await broken.locator("mark").first().waitFor();
  assert.equal((await broken.locator("mark").allInnerTexts()).join("").trim(), "return (voters - 1) / 2 + 1;");
  assert.match(await card.innerText(), /This rule is broken in this run\./);
  assert.match(await card.getByRole("region", { name: "Code of majority", exact: true }).innerText(), /voters \/ 2 \+ 1/);
});

test("Why? shows HotStuff's own rule for a sentence that it shares with PBFT", async (t) => {
  const { page } = await lab.visit(t, { path: "#hotstuff/play", ...calm });
  await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    await app.time.seekTime(3e6);
    await app.time.lookUp(app.lab.events(0, 1000).find(({ key }) => key === "pbft.client-accepts").n + 1);
  });
  await openTab(page, "Events");
  await page.locator("netsplit-events").getByRole("button", { name: "Why?" }).click();
  const card = page.getByRole("dialog", { name: "Why?" });
  await card.getByRole("heading", { name: "The rule replies_needed" }).waitFor();
  assert.match(await card.innerText(), /hotstuff\/.*rules\.rs, line/);
});

test("Rules shows every rule with its source, right and wrong lines beside each other, on a telephone, too", async (t) => {
  const { page } = await lab.visit(t, { size: sizes.phone, touch: true, ...calm });
  await openTab(page, "Rules");
  const rules = page.locator("netsplit-rules");
  await rules.getByRole("heading", { name: "grant_vote" }).waitFor();
  const broken = rules.locator(".variant", { has: page.getByRole("switch", { name: "fig8" }) });
  assert.match(await broken.locator("figure", { hasText: "Correct" }).innerText(), /entry_term == current_term/);
  assert.match(
    await broken
      .locator("figure", { hasText: /^Broken/ })
      .locator("mark")
      .innerText(),
    /return true;/,
  );
  assert.match(await broken.innerText(), /can violate Leader Completeness\. A committed entry is overwritten/);
  assert.equal(await rules.locator(".variant").count(), await rules.getByRole("switch").count());
  assert.equal(await rules.locator(".variant").count(), await rules.locator(".sides").count());
  const apart = await rules.locator(".sides").evaluateAll(
    (all) =>
      all.filter((sides) => {
        const [right, wrong] = [...sides.querySelectorAll("figure")].map((side) => side.getBoundingClientRect());
        return !right || !wrong || right.right > wrong.left || right.top !== wrong.top;
      }).length,
  );
  assert.equal(apart, 0, "right and wrong lines stand beside each other");
  const wider = await page.locator(".panel-body").evaluate((body) => body.scrollWidth - body.clientWidth);
  assert.equal(wider, 0, "nothing scrolls sideways");
});

test("whichever tab is open, the stage keeps its size", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.getByRole("button", { name: "Details" }).click();
  const stage = () => page.locator("netsplit-stage").boundingBox();
  await page.locator("netsplit-events").waitFor();
  const before = await stage();
  for (const tab of ["Rules", "Faults", "Checks", "Inspect"]) {
    await page.getByRole("tab", { name: tab, exact: true }).click();
    await page
      .locator(`netsplit-${tab === "Checks" ? "properties" : tab.toLowerCase()} *`)
      .first()
      .waitFor({ state: "attached" });
    assert.deepEqual(await stage(), before, tab);
  }
});
