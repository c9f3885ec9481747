// Code in links, files, embeds and storage: it waits for Run, and nothing is lost.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../../support/harness.mjs";
import { ask, frame, hostPage } from "../../support/host-page.mjs";
import { pressInEditor, showCode } from "../../support/programs.mjs";
import { caption, go, settled } from "../../support/reading.mjs";

const lab = laboratory();

const MARKUP = "<img src=x>{n}";
const CODE = `const seen = new Set();
node.on("broadcast", async ({ message }) => {
  seen.add(message);
  node.send(node.peers[0], { type: "gossip", note: "${MARKUP}" });
  console.log("log ${MARKUP}");
  await node.save("disk ${MARKUP}");
});
node.on("gossip", () => {});
node.on("read", () => ({ messages: [...seen] }));
node.show(() => ({ note: "shown ${MARKUP}" }));`;

/** Calls `use` with the App, and waits for its effects. */
async function withApp(page, use, argument) {
  const app = await page.evaluateHandle(() => document.querySelector("netsplit-lab").app);
  const value = await app.evaluate(use, argument);
  await settled(page);
  return value;
}

async function press(page, name) {
  await page.getByRole("button", { name, exact: true }).click();
  await settled(page);
}

async function open(t, path, options) {
  const visit = await lab.visit(t, { path, calm: true, ...options });
  await settled(visit.page);
  return visit;
}

async function reload(visit) {
  await visit.page.reload();
  await visit.started();
  await settled(visit.page);
}

async function type(page, text) {
  await showCode(page);
  await pressInEditor(page, "ControlOrMeta+a");
  await page.keyboard.insertText(text);
  await settled(page);
}

const assertHas = (found, wanted) => assert.deepEqual(found, { ...found, ...wanted });

const text = (page) => withApp(page, ({ code }) => code.text);

const state = (page) =>
  withApp(page, ({ lab }) => ({
    event: lab.cursor().event,
    fingerprint: lab.fingerprint(),
    plan: lab.plan(),
    branches: lab
      .branches()
      .map(({ name }) => name)
      .sort(),
  }));

async function linkOf(page) {
  await press(page, "Share");
  const { hash } = new URL(await page.getByRole("textbox", { name: "Link" }).inputValue());
  await page.keyboard.press("Escape");
  return hash;
}

async function assertWaits(page) {
  const found = await withApp(page, ({ lab }) => ({
    waits: lab.program().waits,
    at_us: lab.cursor().at_us,
    verdicts: [...new Set(lab.verdicts().map(({ status }) => status))],
    mismatch: lab.provenance()?.text ?? null,
  }));
  assert.deepEqual(found, { waits: true, at_us: 0, verdicts: ["unknown"], mismatch: null });
  assert.match(await caption(page), /wait until you press Run/);
}

/** Runs `CODE`, and drops one of its messages and crashes a server on a second branch. */
async function makeRun(t) {
  const visit = await open(t, "#own/broadcast");
  await assertWaits(visit.page);
  await type(visit.page, CODE);
  await press(visit.page, "Run");
  await withApp(visit.page, async ({ lab, time, actions }) => {
    await time.seekTime(1e6);
    const gossip = () => lab.messages().find(({ id }) => lab.programMessage(`message:${id}`)?.type === "gossip");
    while (!gossip()) lab.step();
    actions.act({ message: { message: gossip().id, act: "drop" } });
    actions.act({ crash: 1 });
    await time.seekTime(3e6);
    actions.act({ restart: { node: 1, empty: false } });
  });
  return visit;
}

let shared;
/** The link and state of `makeRun`. */
const sharedRun = (t) => (shared ??= makeRun(t).then(async ({ page }) => ({ link: await linkOf(page), ...(await state(page)) })));

test("a link waits, leads to Run, and then gives the sender's run", async (t) => {
  const { link, plan, event, fingerprint } = await sharedRun(t);
  assert.equal(plan.interventions.length, 3);
  const { page } = await open(t, link);
  assert.equal(await text(page), CODE);
  await press(page, "Play");
  await page.locator("[data-key=run]:focus").waitFor();
  await withApp(page, ({ actions, time }) => [
    actions.act({ crash: 0 }),
    actions.press("undo"),
    time.seekTime(1e6),
    time.step("story"),
  ]);
  await assertWaits(page);
  assert.equal(await linkOf(page), link);
  await press(page, "Run");
  assertHas(await state(page), { plan, event, fingerprint });

  await type(page, `${CODE}\n// edited`);
  await press(page, "Run");
  assert.deepEqual({ ...(await state(page)).plan, design: plan.design }, plan);
  await page.locator("netsplit-caption.violated").waitFor();
  assert.ok(await withApp(page, ({ lab }) => lab.exercise() && lab.program().code.endsWith("// edited")));
});

test("after reloads or a trap the code waits, and Run restores the branches and the cursor", async (t) => {
  const visit = await makeRun(t);
  const { page } = visit;
  const before = await state(page);
  assert.equal(before.branches.length, 2);
  await reload(visit);
  await reload(visit);
  await assertWaits(page);
  await press(page, "Run");
  assert.deepEqual(await state(page), before);

  await withApp(page, ({ recovery }) => recovery.fail(new Error("a trap")));
  await press(page, "Reopen just before the error");
  await assertWaits(page);
  await press(page, "Run");
  assertHas(await state(page), { event: before.event - 1, branches: before.branches });

  await type(page, "// not run yet");
  await reload(visit);
  assert.equal(await text(page), "// not run yet");
});

test("opening, running and editing a link's code leave the reader's own alone", async (t) => {
  const { link } = await sharedRun(t);
  const visit = await open(t, "#own/broadcast");
  const { page } = visit;
  await type(page, "// mine");
  const editedAt = () => page.evaluate(() => Number(localStorage.getItem("netsplit.code-edited.own/broadcast") ?? Number.NaN));
  const before = await editedAt();
  await go(page, link);
  await page.getByText("This code came with a link or file.").waitFor();
  await press(page, "Run");
  await type(page, "// a copy");
  assert.ok((await editedAt()) === before, "the next stage must not call the reader's code newer");
  await reload(visit);
  assert.equal(await text(page), "// a copy");
  await press(page, "Back to my code");
  await pressInEditor(page, "ControlOrMeta+z");
  assert.equal(await text(page), "// mine");
  await press(page, "Show the shared code");
  assert.equal(await text(page), CODE);
});

test("code that another tab has stored unnoticed can be restored after an edit in this one", async (t) => {
  const { page } = await open(t, "#own/broadcast");
  await showCode(page);
  await page.evaluate(() => localStorage.setItem("netsplit.code.mine own/broadcast", "// another tab"));
  await type(page, "// this tab");
  await type(page, "// this tab again");
  await page.getByText("This code has replaced other code of yours.").waitFor();
  await press(page, "Restore the replaced code");
  await page.locator(".cm-content").getByText("// another tab").waitFor();
});

test("code that is too long is refused and kept, also without storage", async (t) => {
  const prepare = (page) =>
    page.addInitScript(() => {
      Storage.prototype.setItem = () => {
        throw new DOMException("full", "QuotaExceededError");
      };
    });
  const { page } = await open(t, "#own/broadcast", { prepare });
  const long = `// ${"ä".repeat(33_000)}`;
  await withApp(page, ({ code }, long) => code.edit(long), long);
  await press(page, "Run");
  await page.getByText("the limit is 65,000").waitFor();
  await page.getByText("Your code is not stored here").waitFor();
  assert.equal(await text(page), long);
  await assertWaits(page);
});

test("a saved run of another engine waits and says so, as does its link; Inspect shows its output as text", async (t) => {
  const { plan } = await sharedRun(t);
  assert.match(plan.engine, /^quickjs/);
  const { page } = await open(t, "#own/broadcast");
  await withApp(page, ({ runs }, plan) => runs.openPlan({ ...plan, engine: "quickjs-0.1" }, "old.json"), plan);
  await assertWaits(page);
  await withApp(page, ({ navigation }, link) => navigation.replace(link), await linkOf(page));
  await press(page, "Run");
  await page.locator(".code-notice", { hasText: /engine has changed.* from quickjs-0\.1 to quickjs/ }).waitFor();
  assert.equal(await withApp(page, ({ lab }) => lab.provenance().matches), true);

  const inspect = page.locator("netsplit-inspect");
  await withApp(page, ({ look, lab }) => [
    look.select(`node:${lab.nodes().find(({ name }) => lab.programNode(name)?.disk).id}`),
    look.openPanel("inspect"),
  ]);
  for (const part of ["shown", "disk", "log"])
    await inspect
      .locator("code", { hasText: `${part} ${MARKUP}` })
      .first()
      .waitFor();
  await withApp(page, ({ look }, id) => look.select(`message:${id}`), plan.interventions[0].action.message.message);
  await inspect.locator("code", { hasText: `"note":"${MARKUP}"` }).waitFor();
  await press(page, "Show line 4, which sent it");
  await page.locator(".cm-line.sent").waitFor();

  await withApp(page, ({ lab, time }) => time.seekEvent(lab.events(0, 99).find(({ kind }) => kind === "delivered").n + 1));
  await press(page, "Why?");
  await page
    .locator("netsplit-algorithm[data-card-alone]")
    .getByText(/^Cause, at/)
    .waitFor();
});

test("in an embed, only the reader can start code", async (t) => {
  const { link, fingerprint } = await sharedRun(t);
  const { page } = await hostPage(lab, t, ({ lab, host }) => frame(`${lab}embed.html?parent=${host}#own/broadcast`));
  await page.waitForFunction(() => got.some(({ type }) => type === "ready"));
  assert.equal((await ask(page, { type: "open", address: link })).state.waits, true);
  for (const command of [{ type: "play" }, { type: "step" }, { type: "seek", event: 9 }, { type: "act", action: { crash: 0 } }])
    assert.equal((await ask(page, command)).code, "refused");
  const embed = page.frames()[1];
  // In a small frame the workbench covers the picture and its caption.
  await press(embed, "Picture");
  await assertWaits(embed);
  await press(embed, "Play");
  await press(embed, "Run");
  assertHas((await ask(page, { type: "state" })).state, { waits: false, fingerprint });
});

test("a comparison, a scenario file, an embed's snippet and another setting keep the code", async (t) => {
  const visit = await makeRun(t);
  const { page } = visit;
  const { event, fingerprint } = await state(page);
  await page.locator("netsplit-time [data-key=compare]").click();
  await page.getByRole("menuitem", { name: "Compare with original" }).click();
  await page.waitForFunction(() => location.hash.includes("*"));
  await reload(visit);
  await assertWaits(page);
  await press(page, "Run");
  await page.locator("netsplit-compare").waitFor();

  // The reload used the small module, so the file comes from a copy in the full one, as it does for Share.
  await withApp(page, async ({ lab, wasm, runs }) => {
    const full = await wasm.withTools(lab);
    const { plan } = full.tools.readScenario("a", full.lab.scenarioFile().value).value;
    full.release();
    await runs.openPlan(plan, "a");
  });
  await withApp(page, ({ time }, event) => time.seekEvent(event), event);
  assertHas(await state(page), { fingerprint });

  await press(page, "Details");
  await page.getByRole("tab", { name: "Settings" }).click();
  await page.locator("#setting-servers").fill("6");
  await page.keyboard.press("Enter");
  await settled(page);
  assertHas(await withApp(page, ({ lab }) => ({ ...lab.program(), ...lab.plan().cluster })), {
    code: CODE,
    waits: false,
    servers: 6,
  });

  await press(page, "Share");
  await page.locator("summary", { hasText: "Embed" }).click();
  await page.getByLabel("Add a picture and a link").check();
  await page.waitForFunction(() => /<img.*embed.html#v1/s.test(document.querySelector(".embed-options textarea")?.value));
});

test("Run takes every workload", async (t) => {
  const { page } = await open(t, "#own/blank");
  // An election has no requests, and the workload after it must get them back.
  for (const workload of [...(await withApp(page, ({ code }) => code.program.workloads)), "election", "echo"]) {
    const run = ({ code }, workload) => code.run("", workload).then(() => code.refusal ?? code.program.workload);
    assert.equal(await withApp(page, run, workload), workload);
  }
  assert.ok(await withApp(page, ({ lab }) => lab.plan().workload.generator));
});
