// Challenges and incidents in the page.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { header } from "../../support/course.mjs";
import { BINARY, laboratory, sizes } from "../../support/harness.mjs";
import { misplaced } from "../../support/layout.mjs";
import { caption, settled, until } from "../../support/reading.mjs";

const lab = laboratory();

const ONE_CRASH = `
system = "raft"
question = "Take <b>S2</b> down."
goal = "S2.status = crashed"
happened = "It is down."
plan = { cluster = { servers = 3 }, end = "400 ms" }
challenge = { may = ["crash"], actions = 1, hints = ["Use the Crash menu."] }
`;

const story = (page) => page.locator("netsplit-story");
const filled = (page) => page.locator(".primary").filter({ visible: true });
const result = (page, text) => story(page).locator(".steps").getByText(text).waitFor();
const isSolved = (page, id) => page.evaluate((id) => localStorage.getItem(`netsplit.finished.${id}`) !== null, id);

const button = (within, name) => within.getByRole("button", { name, exact: true });

async function pick(page, menu, name) {
  await button(page, menu).click();
  await page.getByRole("menuitem", { name, exact: true }).click();
}

const crash = (page, server) => pick(page, "Crash…", new RegExp(`^${server}`));

/** Lets simulated time pass, without the wait of playing it. */
async function skip(page, ms) {
  await page.evaluate((ms) => {
    const { lab, time } = document.querySelector("netsplit-lab").app;
    return time.seekTime(lab.cursor().at_us + ms * 1000);
  }, ms);
  await settled(page);
}

async function openChallenge(t, id) {
  const { page } = await lab.visit(t, { path: `#${id}`, calm: true });
  await result(page, "Not solved yet.");
  return page;
}

async function runAndCheck(page) {
  await page.getByLabel("Speed").selectOption({ label: "full speed" });
  await button(page, "Run and check").click();
  await result(page, /^Solved at/);
}

async function openOwn(t, file = ONE_CRASH) {
  const visit = await lab.visit(t, { calm: true });
  await visit.page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "task.toml"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, file);
  await visit.page.getByRole("heading", { name: "Take <b>S2</b> down." }).waitFor();
  await result(visit.page, "Not solved yet.");
  return visit;
}

test("waiting misses a challenge, and the right switches solve it and mark it as solved", async (t) => {
  const id = "store/challenge-quorums";
  const visit = await lab.visit(t, { path: `#${id}` });
  const { page } = visit;
  await result(page, "Not solved yet.");
  await visit.assertAccessible();
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.setSpeed(20_000));
  await filled(page).click();
  await result(page, "1 of 2 parts met");
  await until(
    page,
    () => caption(page),
    (text) => text.startsWith("Not solved"),
  );
  assert.equal(await story(page).locator(".takeaway").count(), 0);
  assert.equal(await isSolved(page, id), false);

  const choose = (group, name) => page.getByRole("radiogroup", { name: group }).getByRole("radio", { name }).click();
  await choose("(W)", "2");
  await story(page).locator(".met", { hasText: "reached 2 replicas and needed 2" }).waitFor();
  await choose("(R)", "4");
  await result(page, /^Solved at/);
  assert.match(await story(page).locator("h2").innerText(), /^Choose W and R/);
  await story(page).locator(".takeaway").waitFor();
  await until(page, () => isSolved(page, id), Boolean);
  assert.equal(await filled(page).count(), 1);
  await visit.assertAccessible();
});

test("a miss marks each part of the goal, and stays while the reader rewinds", async (t) => {
  const visit = await lab.visit(t, { path: "#store/challenge-quorums", size: { width: 1366, height: 650 }, calm: true });
  const { page } = visit;
  const parts = page.getByRole("list", { name: "Parts of the goal" });
  await parts.getByText("1 of 2 writes acknowledged").waitFor();
  await skip(page, 1000);
  await parts.getByText("2 of 2 writes acknowledged").waitFor();
  assert.equal(await parts.getByRole("img").count(), 0);
  await skip(page, 3000);
  await result(page, "1 of 2 parts met");
  const unmet = parts.getByRole("listitem").filter({ has: page.getByRole("img", { name: "Not met" }) });
  assert.match(await unmet.innerText(), /1\sis the value that it read\s+Only R1 had/);
  assert.deepEqual(await misplaced(page), []);
  await visit.assertAccessible();
  const decided = await story(page).innerText();
  await skip(page, -3900);
  assert.equal(await story(page).innerText(), decided);
  await button(page, "Try again").press("Enter");
  await story(page).locator(":focus", { hasText: "Run and check" }).waitFor();
  assert.equal(await parts.getByRole("img").count(), 0);
});

test("a missed challenge without parts says so in one sentence", async (t) => {
  const { page } = await openOwn(t, ONE_CRASH.replace("S2.status = crashed", "S2.term = 9"));
  await skip(page, 500);
  await result(page, /^Not solved: the goal was not reached by 400/);
  assert.doesNotMatch(await story(page).innerText(), /term/);
});

test("an action over the limit is not offered, and starting over keeps the hints", async (t) => {
  const { page } = await openOwn(t);
  assert.match(await header(page), /^Challenge \//);
  assert.equal(await page.getByText("Use the Crash menu.").isVisible(), false);
  await page.getByText("Hint 1 of 1").press("Enter");
  await crash(page, "S1");
  await story(page).getByText("1 of 1", { exact: true }).waitFor();
  await page.getByRole("toolbar").getByText("You have used all your actions.").waitFor();
  assert.equal(await button(page, "Crash…").count(), 0);
  assert.equal(await page.getByText("It is down.").count(), 0);

  await page.getByRole("button", { name: "Start over" }).click();
  await story(page).getByText("0 of 1").waitFor();
  await page.getByText("Use the Crash menu.").waitFor();
  await crash(page, "S2");
  await result(page, /^Solved at/);
  await page.getByText("It is down.").waitFor();
});

test("a challenge under way can be started over", async (t) => {
  const page = await openChallenge(t, "raft/challenge-lost-entry");
  assert.equal(await button(page, "Start over").count(), 0);
  await crash(page, "S2");
  await story(page).getByText("1 of 5").waitFor();
  await skip(page, 300);
  assert.deepEqual(await filled(page).allInnerTexts(), ["Run and check"]);
  await button(page, "Start over").press("Enter");
  await story(page).getByText("0 of 5").waitFor();
  await page.locator("netsplit-time .now", { hasText: "0.500" }).waitFor();
  await button(page, "Restart…").waitFor({ state: "detached" });
  assert.equal(await button(page, "Start over").count(), 0);
  await story(page).locator(":focus", { hasText: "Run and check" }).waitFor();
});

test("a challenge of an old version starts over in today's", async (t) => {
  const id = "bus/challenge-billing";
  const page = await openChallenge(t, id);
  const isOld = () =>
    page.evaluate(() => {
      const { settings } = document.querySelector("netsplit-lab").app.lab.plan();
      return settings.some(({ name }) => name === "behaviour");
    });
  await page.evaluate((scenario) => {
    const { lab, runs } = document.querySelector("netsplit-lab").app;
    const settings = [...lab.plan().settings, { name: "behaviour", value: 1 }];
    runs.openBeside({ scenario, plan: { ...lab.plan(), settings } });
  }, id);
  await skip(page, 10_000);
  await result(page, /^Not solved$/);
  assert.equal(await isOld(), true);
  await button(page, "Try again").click();
  await result(page, "Not solved yet.");
  assert.equal(await isOld(), false);
});

test("the Raft challenge is solved with the menus, and the command line accepts only the solution's link", async (t) => {
  const id = "raft/challenge-lost-entry";
  const page = await openChallenge(t, id);
  const grade = async () => {
    await button(page, "Share").click();
    const link = await page.getByRole("textbox", { name: "Link", exact: true }).inputValue();
    await page.keyboard.press("Escape");
    await page.getByRole("dialog").waitFor({ state: "detached" });
    return spawnSync(BINARY, ["run", "--link", link, "--challenge", id], { encoding: "utf8" });
  };
  await crash(page, "S3");
  await skip(page, 800);
  const early = await grade();
  assert.match(early.stdout, /Not solved/);
  assert.notEqual(early.status, 0);
  await crash(page, "S1");
  await crash(page, "S2");
  await pick(page, "Restart…", "S2 with an empty disk");
  await pick(page, "Restart…", "S3");
  await runAndCheck(page);
  const { status, stdout, stderr } = await grade();
  assert.equal(status, 0, stdout + stderr);
});

test("a solution is a link that opens solved, and does not count as the visitor's own", async (t) => {
  const id = "store/challenge-quorums";
  const { page } = await lab.visit(t, { path: `#${id}` });
  await page.getByRole("radiogroup", { name: "(W)" }).getByRole("radio", { name: "2" }).check();
  await page.waitForFunction(() => document.querySelector("netsplit-lab").app.lab.challenge().changes === 1);
  await page.getByRole("radiogroup", { name: "(R)" }).getByRole("radio", { name: "4" }).check();
  await page.waitForFunction(() => document.querySelector("netsplit-lab").app.lab.challenge().changes === 2);
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(4_500_000));
  await page.getByRole("button", { name: "Share your solution as a link" }).click();
  const link = await page.getByRole("textbox", { name: "Link", exact: true }).inputValue();

  const other = await lab.visit(t, { path: new URL(link).hash });
  await result(other.page, /^Solved at/);
  assert.equal(await isSolved(other.page, id), false);
});

test("another seed is not allowed, and starting over returns to the challenge's plan", async (t) => {
  const { page } = await lab.visit(t, { path: "#store/challenge-quorums?seed=5" });
  await result(page, /^Not allowed: this run has a setting, rule, seed or version/);
  await filled(page).click();
  await result(page, "Not solved yet.");
});

test("on a phone, in German, the task, the main button and the switches are in reach", async (t) => {
  const visit = await lab.visit(t, { path: "#store/challenge-quorums", size: sizes.phone, locale: "de-DE", touch: true });
  const { page } = visit;
  await page.getByRole("button", { name: "Abspielen und prüfen" }).waitFor();
  assert.equal(await page.locator("netsplit-switches").getByRole("combobox").count(), 2);
  assert.deepEqual(await misplaced(page), []);
  await page.getByRole("button", { name: "Regeln und Tipps" }).tap();
  await page.getByText("Tipp 1 von 3").tap();
  await page.getByText("Tipp 2 von 3").waitFor();
  assert.equal(await page.getByText("Tipp 3 von 3").isVisible(), false);
  await visit.assertAccessible();
  await page.locator(".unfold").tap();
  await skip(page, 4000);
  await result(page, "stürzte vor dem Lesen ab");
  assert.deepEqual(await filled(page).allInnerTexts(), ["Ergebnis und Tipps"]);
  await button(page, "Erneut versuchen").waitFor();
  assert.deepEqual(await misplaced(page), []);
  await visit.assertAccessible();
});

test("an incident tells its report with the source first, and the model's limits with the explanation", async (t) => {
  const visit = await lab.visit(t, { path: "#lock/jepsen-etcd" });
  const { page } = visit;
  assert.equal(
    await page.evaluate(() => document.querySelector("netsplit-lab").app.run.playing),
    false,
    "it waits for its reader",
  );
  assert.match(await story(page).locator(".incident").innerText(), /test/);
  assert.match(await story(page).locator(".incident a").getAttribute("href"), /^https:\/\/jepsen\.io\//);
  await visit.assertAccessible();
  const step = story(page).locator("[data-key=step]");
  for (let n = 0; n < 10 && (await step.count()) > 0; n++) {
    await step.click();
    await settled(page);
  }
  await page.getByText("What happened, in full").click();
  await page.getByText("What the model leaves out.").waitFor();
  await story(page).locator(".fix").waitFor();
});

test("on a phone, an incident shows its report until the first step", async (t) => {
  const visit = await lab.visit(t, { path: "#lock/jepsen-etcd", size: sizes.phone, touch: true });
  const report = story(visit.page).locator(".incident");
  await report.waitFor();
  await visit.assertAccessible();
  await filled(visit.page).tap();
  await report.waitFor({ state: "hidden" });
});
