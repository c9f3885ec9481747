import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { breakRule, cardLink } from "../support/algorithm.mjs";
import { BINARY, laboratory } from "../support/harness.mjs";
import { caption, cursor, cursorWhere, drawn, go, until } from "../support/reading.mjs";

const lab = laboratory();
/** Links of scenarios as they were released: scenario, fingerprint at the cursor, events, link. */
const RELEASED = (await readFile(new URL("../../tools/links/released.txt", import.meta.url), "utf8"))
  .split("\n")
  .filter((line) => line && !line.startsWith("#"))
  .map((line) => line.split(" "));

/** What stands before the fingerprint: see `src/app/share/link/phrases.rs`. */
const FINGERPRINT = 22;

/** @param page opens Share and reads a field of it */
async function shared(page, label = "Link") {
  await page.getByRole("button", { name: "Share" }).click();
  const value = await page.getByRole("textbox", { name: label, exact: true }).inputValue();
  await page.keyboard.press("Escape");
  return value;
}

/** @param url the part of an address that is the link */
const hashOf = (url) => new URL(url).hash;

/** @param page a run in which the leader was crashed */
async function crashed(page) {
  await page.locator("button.primary").click();
  await page.locator(".steps li.done").first().waitFor();
}

/**
 * Makes a link whose packed form was changed.
 * @param change after: the digit after this byte becomes another one
 */
const changed = (page, hash, change) =>
  page.evaluate(
    async ({ hash, change }) => {
      const { packedOf, textOf } = await import(new URL("lab/link.js", location.href).href);
      const { value } = await packedOf(hash);
      if ("at" in change) value[change.at] = change.to;
      else value[value.indexOf(change.after) + 1] ^= 1;
      return textOf(value);
    },
    { hash, change },
  );

/** @param what waits for the caption to say it */
const says = (page, what) =>
  until(
    page,
    () => caption(page),
    (text) => what.test(text),
  );

test("a link opens the run that was sent, in the page and on the command line", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await crashed(page);
  for (let n = 0; n < 3; n++) await page.keyboard.press("ArrowRight");
  const url = await shared(page);
  // Read behind the dialog: by now the last step is shown too.
  const at = await cursor(page);
  assert.match(url, /#v1\.[\w-]+$/);

  const { page: reader } = await lab.visit(t, { path: hashOf(url), calm: true });
  const there = await cursorWhere(reader, (there) => there.event === at.event);
  assert.equal(there.text.split(" of ")[0], at.text.split(" of ")[0]);
  await reader.locator(".steps li.done").first().waitFor();
  assert.doesNotMatch(await caption(reader), /differs from the shared run/i);
  assert.equal(hashOf(await shared(reader)), hashOf(url), "the same run has the same link");

  const { event } = await cursor(page);
  const command = await shared(page, "Command");
  const [, link = ""] = /^netsplit run --link '(#v1\.[\w-]+)'$/.exec(command) ?? [];
  assert.ok(link, command);
  const told = execFileSync(BINARY, ["run", "--json", "--link", link], { encoding: "utf8" }).trim().split("\n");
  assert.equal(JSON.parse(told.at(-1) ?? "").events, event, "and it did not end with a complaint");
});

test("an unlike run says so on the stage, and why", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await crashed(page);
  const hash = hashOf(await shared(page));
  await go(page, await changed(page, hash, { after: FINGERPRINT }));
  await says(
    page,
    /^This run differs from the shared run, starting (between events \d+ and|before event) \d+\. The link is damaged/,
  );
  const broken = page.locator("netsplit-views [role=status]").first();
  assert.match((await broken.textContent()) ?? "", /This run differs from the shared run/);
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByRole("button", { name: "Save a picture (SVG)" }).waitFor();
  await page.keyboard.press("Escape");
  await go(page, hash);
  await page.waitForFunction(
    () => !document.querySelector("netsplit-views [role=status]")?.textContent?.includes("differs from the shared run"),
  );
});

test("a bad link says where it is wrong; the lab stays as it was", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await crashed(page);
  const at = async () => ((cursor) => [cursor.event, cursor.events])(await cursor(page));
  const before = await at();
  const hash = hashOf(await shared(page));
  const stays = async () => assert.deepEqual(await at(), before);

  await go(page, hash.slice(0, -20));
  await says(
    page,
    new RegExp(`This link ends after ${hash.length - 20} of ${hash.length} characters. Ask for the link again, or open`),
  );
  await stays();
  await go(page, `${hash.slice(0, 30)}!${hash.slice(31)}`);
  await says(page, /Character 31 of this link, "!", is not valid/);
  await stays();
  await go(page, `${hash}AAAA`);
  await says(page, /but has 4 extra/);
  await stays();
  await go(page, `${hash.slice(0, 40)}${"A".repeat(hash.length - 40)}`);
  await says(page, /damaged|ends too early|extra bytes at the end/);
  await stays();
  await go(page, await changed(page, hash, { at: 0, to: 9 }));
  await says(page, /format version 9/);
  await stays();
  const [, , , old = ""] = RELEASED.find(([scenario]) => scenario === "raft/leader-crash") ?? [];
  await go(page, await changed(page, old, { at: 11, to: 109 }));
  await says(page, /does not have/);
  await stays();
  await go(page, "#v7.AAAA");
  await says(page, /format version 7/);
  await stays();
  const huge = await page.evaluate(async () => {
    const { textOf } = await import(new URL("lab/link.js", location.href).href);
    return textOf(new Uint8Array(50_000_000).fill(1));
  });
  await go(page, huge);
  await says(page, /more than 256 kB/);
  await stays();
});

test("a link that cannot be opened gives way to the address of the run, which a reload finds again", async (t) => {
  const visit = await lab.visit(t, { calm: true });
  const { page } = visit;
  await crashed(page);
  await page.waitForFunction(() => location.hash.startsWith("#v1."));
  const hash = hashOf(await shared(page));
  await go(page, `${hash}${"A".repeat(1 << 20)}`);
  await says(page, /but has [\d,]+ extra/);
  await page.waitForFunction(() => location.hash.length < 1000);
  await page.reload();
  await visit.started();
  await page.locator(".steps li.done").first().waitFor();
});

test("a link that is cut off leads to its scenario, as far as it tells which; the next address takes its notice away", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/minority-partition", calm: true });
  await crashed(page);
  const hash = hashOf(await shared(page));
  const cutOff = await lab.visit(t, { path: hash.slice(0, -8), calm: true });
  const notice = cutOff.page.locator("netsplit-notice");
  await notice
    .getByText(/This link ends after .* Ask for the link again, or open the scenario without the sender's actions\./)
    .waitFor();
  await go(cutOff.page, "#raft/nonsense");
  await says(cutOff.page, /There is no scenario raft\/nonsense/);
  await notice.waitFor({ state: "detached" });
  // Also where a run is open already, of which the caption goes on to tell.
  await go(cutOff.page, hash.slice(0, -8));
  await notice.getByRole("link", { name: 'Open "Cut off the minority"' }).click();
  await cutOff.page.getByRole("heading", { name: /Which side can still write/ }).waitFor();
  await notice.waitFor({ state: "detached" });

  await go(cutOff.page, hash.slice(0, 23));
  await says(cutOff.page, /^This link ends after 23 of \d+ characters\. Ask for the link again\.$/);
});

test("how a run is looked at stands in the query, and is found there again", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.getByRole("tab", { name: "Log" }).click();
  await page.getByRole("button", { name: "Details" }).click();
  await page.getByRole("tab", { name: "Events" }).click();
  await page.getByRole("button", { name: "Protocol", exact: true }).click();
  await page.waitForFunction(() => location.search === "?view=log&tab=events&level=protocol");
  await page.reload();
  await page.getByRole("tab", { name: "Log", selected: true }).waitFor();
  await page.getByRole("tab", { name: "Events", selected: true }).waitFor();
  await page.getByRole("button", { name: "Protocol", exact: true, pressed: true }).waitFor();
});

test("opening another run does not load the page again, whatever the query says by now", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.evaluate(() => Object.assign(window, { before: true }));
  await page.getByRole("button", { name: "Details" }).click();
  await breakRule(page, "no_self_vote");
  await page.getByRole("tab", { name: "Log" }).click();
  await cardLink(page, "Show what goes wrong").click();
  await page.waitForFunction(() => document.querySelector("netsplit-lab").app.run.scenario.id === "raft/no-self-vote");
  assert.equal(await page.evaluate(() => Reflect.get(window, "before")), true);
});

test("what a link names is text, never markup", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const hash = await page.evaluate(async () => {
    const { Lab } = await import(new URL(document.querySelector("netsplit-lab").app.wasm.instance.path, location.href).href);
    const { textOf } = await import(new URL("lab/link.js", location.href).href);
    const evil = "<img src=x onerror=\"document.documentElement.dataset.evil='yes'\">";
    const { plan } = { plan: Lab.open({ scenario: "raft/leader-crash" }).value.plan() };
    const put = { verb: "put", key: evil, args: [7], target: null };
    plan.workload.operations.push({ at_us: 200_000, client: plan.cluster.servers, operation: put });
    const opened = Lab.open({ plan });
    const run = opened.ok ? opened.value : Lab.open({ scenario: "raft/leader-crash" }).value;
    await run.seekTime(1_500_000);
    run.fork(evil);
    run.renameBranch(0, evil);
    return textOf(run.link().value);
  });
  await go(page, hash);
  await cursorWhere(page, ({ text }) => text.includes("1.5"));
  for (const tab of ["Inspect", "Events", "Checks", "Faults", "Algorithm"]) {
    if (tab === "Inspect") await page.getByRole("button", { name: "Details" }).click();
    await page.getByRole("tab", { name: tab }).click();
  }
  await page.getByRole("tab", { name: "Log" }).click();
  await go(page, `#<img src=x onerror="document.documentElement.dataset.evil='yes'">?<b>=1`);
  await says(page, /<img src=x|<b>/);
  await drawn(page);
  assert.equal(await page.locator("img").count(), 0);
  assert.equal(await page.getAttribute(":root", "data-evil"), null);
});

test("a run that no link carries says so, and is handed on and kept as a file", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    const plan = app.lab.plan();
    plan.interventions = Array.from({ length: 25_000 }, (_, n) => ({
      at: { at_us: 9e9 + n * 1000, executed: 0 },
      n: n + 1e6,
      action: { pause: 0 },
    }));
    const wrong = await app.runs.openPlan(plan, "long.json");
    if (wrong) throw new Error(wrong);
  });
  await page.getByRole("button", { name: "Share" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByText("too large for a link because it has 25,000 actions").waitFor();
  assert.equal(await dialog.getByText("netsplit run --link").count(), 0);
  const saving = page.waitForEvent("download");
  await dialog.getByRole("button", { name: "Save the run (JSON)" }).click();
  const file = await (await saving).path();
  await page.keyboard.press("Escape");
  await dialog.waitFor({ state: "hidden" });

  // What was saved can be opened again.
  await page.getByRole("button", { name: "Course" }).click();
  const [chooser] = await Promise.all([
    page.waitForEvent("filechooser"),
    page.getByRole("button", { name: "Open a file…" }).click(),
  ]);
  await chooser.setFiles({ name: "again.json", mimeType: "application/json", buffer: await readFile(file) });
  await says(page, /^Opened again\.json/);

  // And the screen of a lab that stopped keeps it.
  await page.evaluate(async () => {
    const { panicForTest } = await import(
      new URL(document.querySelector("netsplit-lab").app.wasm.instance.path, location.href).href
    );
    try {
      panicForTest();
    } catch {
      // The trap.
    }
  });
  const kept = page.waitForEvent("download");
  await page.locator("netsplit-failure").getByRole("button", { name: "Save the run (JSON)" }).click();
  const { interventions } = JSON.parse(await readFile(await (await kept).path(), "utf8"));
  assert.equal(interventions.length, 25_000);
});

test("the picture that Share offers is drawn when it is asked for", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.evaluate(() => {
    const { lab } = document.querySelector("netsplit-lab").app;
    const { still } = lab;
    Reflect.set(window, "drawn", 0);
    lab.still = (...args) => {
      Reflect.set(window, "drawn", Reflect.get(window, "drawn") + 1);
      return still(...args);
    };
  });
  const drawn = () => page.evaluate(() => Reflect.get(window, "drawn"));
  await page.getByRole("button", { name: "Share" }).click();
  const save = page.getByRole("button", { name: "Save a picture (SVG)" });
  await save.waitFor();
  assert.equal(await drawn(), 0);
  const [file] = await Promise.all([page.waitForEvent("download"), save.click()]);
  assert.equal(await drawn(), 1);
  assert.match(await readFile(await file.path(), "utf8"), /^<svg/);
});

test("the link of a failed test shows what the test expected", async (t) => {
  const path =
    "#v1.AAQA-_8DegEATZBZT8MwDIDF8c4kJG5wKDdMIu7B1kr8BZ54Q6jKGo9WdE1J0iEe-t9pWibmBx-fbfkApsXcPtal-IHzVzKWzUVRkkzYi7Lsu7B5UTFkJnGK9JJ0D5lWJbFnVpKQpMHDmDuBSw4XfI-kpGgqZr7vB1LIMMQ4i7JIcowF93G2fxAeurFHeByc-Kc7WU7ZZ_rVKN0sRny3EgvyEi8rlSGZlkrVI1xBt-iHVk0l15imdKks_beaStQmVzalyuqCzFqmFl31cEmHW7iC6wDd6jfBxJlbuIN7eAAeDBfh9CnkKwH_jwZh1NsQIaob640RJmcwHb6wybch5htDsIVdgG37PvYqJcl4yVvn1qLQvdv-Ag";
  const { page } = await lab.visit(t, { path, calm: true });
  await page.locator("netsplit-notice").getByText("Test failed: Not within 1 s: 1 server with role = leader").waitFor();
});
