// Raft's operator commands: adding, removing and replacing servers, transfers and snapshots, by click, by link and by the Lab.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../support/harness.mjs";
import { drawn, pressAction, twin, until } from "../support/reading.mjs";

const lab = laboratory();

const button = (page, name) => page.getByRole("button", { name, exact: true });
const item = (page, name) => page.getByRole("menuitem", { name });
const says = (page, text) => page.locator(".caption-text", { hasText: text }).waitFor();
const nodesOf = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.nodes());
const leaderOf = async (page) =>
  (await nodesOf(page)).find(({ role, status }) => role.key === "raft.role.leader" && status === "running");
const followerOf = async (page) => (await nodesOf(page)).find(({ role }) => role.key === "raft.role.follower");
const field = (node, name) => node.fields.find(({ key }) => key === `raft.field.${name}`)?.value;
const voters = async (page) => field(await leaderOf(page), "voters").match(/S\d+/g);

async function advance(page, seconds) {
  await page.evaluate((us) => {
    const { lab, time } = document.querySelector("netsplit-lab").app;
    return time.seekTime(lab.cursor().at_us + us);
  }, seconds * 1e6);
  await drawn(page);
}

/** Opens the plain cluster, paused, after its first election. */
async function visitCluster(t, options = {}) {
  const visit = await lab.visit(t, { path: "#raft", calm: true, ...options });
  await advance(visit.page, 1);
  return visit;
}

async function servers(page, ...path) {
  await pressAction(page, "Servers…");
  for (const name of path) await item(page, name).click();
}

async function openMenuOf(page, { id }) {
  await page.locator("netsplit-stage [role=listbox]").focus();
  await page.evaluate((id) => document.querySelector("netsplit-lab").app.look.select(`node:${id}`), id);
  await drawn(page);
  await page.keyboard.press("Shift+F10");
}

test("two clicks add a server to a cluster without a spare, and a link reopens the run", async (t) => {
  const { page } = await visitCluster(t);
  await servers(page, "Add a new server");
  await says(page, "to add S6 as a voter");
  await button(page, "Back to previous run").waitFor();
  await advance(page, 1);
  assert.deepEqual(await voters(page), ["S1", "S2", "S3", "S4", "S5", "S6"]);

  await button(page, "Share").click();
  const link = await page.getByRole("textbox", { name: "Link", exact: true }).inputValue();
  const other = (await lab.visit(t, { path: link, calm: true })).page;
  const reopened = await until(
    other,
    () => leaderOf(other),
    (leader) => leader && field(leader, "changing") === "no" && field(leader, "configuration-index") !== "0",
  );
  assert.deepEqual(reopened.fields, (await leaderOf(page)).fields);
});

test("the menu of a crashed server replaces it, also on a phone", async (t) => {
  const { page } = await visitCluster(t, { size: sizes.phone });
  const dead = await followerOf(page);
  await openMenuOf(page, dead);
  await item(page, /^Crash$/).click();
  await says(page, `You crash ${dead.name}`);
  await openMenuOf(page, dead);
  await item(page, `Replace ${dead.name} with a new server`).click();
  await says(page, `to replace ${dead.name} with S6`);
  await advance(page, 1);
  const expected = ["S1", "S2", "S3", "S4", "S5", "S6"].filter((name) => name !== dead.name);
  assert.deepEqual(await voters(page), expected);
});

test("a follower's menu makes it the leader, and a second change is refused with the reason", async (t) => {
  const { page } = await visitCluster(t);
  const [old, next] = [await leaderOf(page), await followerOf(page)];
  await openMenuOf(page, next);
  await item(page, `Transfer leadership to ${next.name}`).click();
  await advance(page, 0.5);
  assert.equal((await leaderOf(page)).name, next.name);

  await servers(page, "Remove a server…", `Remove ${old.name}`);
  await says(page, `to remove ${old.name}`);
  await openMenuOf(page, next);
  const refused = item(page, `Remove ${next.name} An earlier membership change is still in progress.`);
  assert.equal(await refused.getAttribute("aria-disabled"), "true");
  await page.keyboard.press("Escape");
  await advance(page, 1);
  assert((await twin(page)).some((text) => text.startsWith(`${old.name}: removed`)));
});

test("a snapshot replaces entries in the picture, and shrinks the disk", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/far-behind", calm: true });
  const [before] = await nodesOf(page);
  await servers(page, "Take a snapshot…", "Take a snapshot on S1");
  await page
    .locator("netsplit-stage [role=option]", { hasText: `S1: a snapshot replaces the entries up to ${before.log.applied}` })
    .waitFor({ state: "attached" });
  assert(!(await twin(page)).some((text) => text.startsWith("S1, entry 1,")));
  await advance(page, 0.02);
  const [after] = await nodesOf(page);
  assert(Number(field(after, "disk-records")) < Number(field(before, "disk-records")));
});

test("All settings turns on spares and leases", async (t) => {
  const { page } = await visitCluster(t);
  await page.locator("netsplit-setup > details").evaluate((setup) => (setup.open = true));
  await page.getByText("All settings").click();
  await page.locator("#setting-spare_servers").fill("5");
  await page.keyboard.press("Enter");
  await page.locator(".setting-refused[role=alert]").waitFor();
  await page.locator("#setting-spare_servers").fill("2");
  await page.keyboard.press("Enter");
  await says(page, "A new run starts.");
  await page.locator("#setting-reads").selectOption("2");
  await advance(page, 1);
  assert.deepEqual(await voters(page), ["S1", "S2", "S3"]);
  assert((await twin(page)).some((text) => /leader.*lease: \d+\sms left/.test(text)));
  await servers(page, "Add a learner…", "Add S5 as a learner");
  await advance(page, 0.5);
  const roles = (await nodesOf(page)).map(({ role }) => role.name);
  assert.deepEqual(roles.slice(3, 5), ["spare", "learner"]);
});

test("an embed offers only the verbs that it names, and no new server", async (t) => {
  const { page } = await lab.visit(t, { path: "embed.html?actions=remove-server,add-server#raft", calm: true, started: false });
  await page.getByRole("button", { name: /^Play/ }).first().click();
  await pressAction(page, "Servers…");
  assert.deepEqual(await page.getByRole("menuitem").allInnerTexts(), ["Remove a server…"]);
});
