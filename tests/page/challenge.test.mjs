// Challenges and incidents in the page.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "./harness.mjs";
import { misplaced } from "./layout.mjs";
import { caption, until } from "./reading.mjs";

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

async function crash(page, server) {
  await page.getByRole("button", { name: "Crash…", exact: true }).click();
  await page.getByRole("menuitem", { name: new RegExp(`^${server}`) }).click();
}

async function openOwn(t) {
  const visit = await lab.visit(t, { calm: true });
  await visit.page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "task.toml"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, ONE_CRASH);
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
  await result(page, /^Not solved: the goal was not reached by 4\.5/);
  await until(
    page,
    () => caption(page),
    (text) => text.startsWith("Not solved"),
  );
  assert.equal(await story(page).locator(".takeaway").count(), 0);
  assert.equal(await isSolved(page, id), false);

  const choose = (group, name) => page.getByRole("radiogroup", { name: group }).getByRole("radio", { name }).check();
  await choose("(W)", "2");
  await result(page, /^Not solved: /);
  await choose("(R)", "4");
  await result(page, /^Solved at/);
  assert.match(await story(page).locator("h2").innerText(), /^Choose W and R/);
  await story(page).locator(".takeaway").waitFor();
  assert.equal(await isSolved(page, id), true);
  assert.equal(await filled(page).count(), 1);
  await visit.assertAccessible();
});

test("an action over the limit is not allowed, and starting over keeps the hints", async (t) => {
  const { page } = await openOwn(t);
  assert.equal(await page.getByText("Use the Crash menu.").count(), 0);
  await page.getByRole("button", { name: "Show hint 1 of 1" }).press("Enter");
  await page.locator(".hints li:focus").waitFor();
  await crash(page, "S1");
  await story(page).getByText("1 of 1").waitFor();
  await crash(page, "S2");
  await result(page, "Not allowed: this run has 2 actions, and the limit is 1.");
  assert.equal(await page.getByText("It is down.").count(), 0);

  await page.getByRole("button", { name: "Start over" }).click();
  await story(page).getByText("0 of 1").waitFor();
  await page.getByText("Use the Crash menu.").waitFor();
  await crash(page, "S2");
  await result(page, /^Solved at/);
  await page.getByText("It is down.").waitFor();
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
  assert.equal(await page.getByRole("radiogroup").filter({ visible: true }).count(), 2);
  assert.deepEqual(await misplaced(page), []);
  await page.getByRole("button", { name: "Regeln und Tipps" }).tap();
  await page.getByRole("button", { name: "Tipp 1 von 3 zeigen" }).tap();
  await page.locator(".hints li").waitFor();
  await visit.assertAccessible();
});

test("an incident tells its report with the source first, and the model's limits with the explanation", async (t) => {
  const visit = await lab.visit(t, { path: "#lock/jepsen-etcd" });
  const { page } = visit;
  assert.match(await story(page).locator(".incident").innerText(), /test/);
  assert.match(await story(page).locator(".incident a").getAttribute("href"), /^https:\/\/jepsen\.io\//);
  await visit.assertAccessible();
  await filled(page).click();
  await page.getByRole("button", { name: "Show the explanation" }).click();
  await page.getByText("What the model leaves out.").waitFor();
  await story(page).locator(".fix").waitFor();
});

test("an incident waits for its first step while the reader reads the report", async (t) => {
  const { page } = await lab.visit(t, { path: "#lock/jepsen-etcd" });
  assert.equal(await page.evaluate(() => document.querySelector("netsplit-lab").app.run.playing), false);
});
