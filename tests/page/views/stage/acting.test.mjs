import assert from "node:assert/strict";
import { test } from "node:test";
import { breakRule } from "../../support/algorithm.mjs";
import { openCrowd } from "../../support/crowd.mjs";
import { laboratory } from "../../support/harness.mjs";
import {
  branches,
  caption,
  cursor,
  cursorWhere,
  drawn,
  go,
  inspectFromBar,
  openFaultsTab,
  opens,
  placeOf,
  pressAction,
  selected,
  twin,
} from "../../support/reading.mjs";

const lab = laboratory();
const calm = { calm: true };

test("the network is cut by a line over the stage, by hand or in one of the usual ways; Cancel changes nothing, and Heal mends", async (t) => {
  const { page } = await lab.visit(t, calm);
  const { event } = await cursor(page);
  const start = page.getByRole("button", { name: "Partition…" });
  const apply = page.getByRole("button", { name: "Apply" });
  const heal = page.locator("netsplit-actions").getByRole("button", { name: "Heal the network" });
  const said = page.locator("netsplit-cut-bar p");
  await start.click();
  const before = await said.innerText();
  await page.locator("netsplit-cut-bar [role=status]", { hasText: "No client can reach S1 and S2." }).waitFor();
  await drawn(page);
  // A click on a node moves it to the other side.
  const { x, y } = await placeOf(page, /^S1\b/);
  await page.mouse.click(x, y);
  await page.waitForFunction((text) => document.querySelector("netsplit-cut-bar p")?.textContent !== text, before);
  await page.getByRole("button", { name: "Cancel" }).click();
  assert.equal((await cursor(page)).event, event);
  assert.deepEqual(await branches(page), []);

  for (const [preset, says] of [
    ["Split in half", /Side A: .+ Side B: /],
    ["Isolate", /Side A: S\d\. /],
    ["Bridge", /reaches both/],
    ["Ring", /two neighbors/],
    ["One-way", /in one direction only\. From: .+ To: .+/],
  ]) {
    await start.click();
    await page.locator("netsplit-cut-bar").getByRole("button", { name: preset, exact: true }).click();
    await page.locator("netsplit-cut-bar p", { hasText: says }).waitFor();
    await apply.click();
    await heal.click();
    await heal.waitFor({ state: "detached" });
  }
});

/** @param page steps until a message is in flight, and selects it */
async function selectMessage(page) {
  for (let n = 0; n < 60; n++) {
    const messages = (await twin(page)).filter((text) => / to (S\d|client)/.test(text));
    if (messages.length > 0) break;
    await page.getByRole("button", { name: "One event forward" }).click();
    await drawn(page);
  }
  await page.locator("[role=listbox]").focus();
  for (let n = 0; n < 30; n++) {
    await page.keyboard.press("ArrowDown");
    await drawn(page);
    if (/ to (S\d|client)/.test(await selected(page).innerText())) return;
  }
  throw new Error("there is no message");
}

test("a message in flight is delivered, dropped, duplicated or delayed", async (t) => {
  const { page } = await lab.visit(t, calm);
  for (const [act, done] of [
    ["Deliver now", /^You deliver a message from .* now\./],
    ["Drop", /^You drop a message from /],
    ["Duplicate", /^You duplicate a message from /],
    ["Delay by 100 ms", /^You delay a message from .* by 100 ms\./],
  ]) {
    await selectMessage(page);
    const { event } = await cursor(page);
    await page.keyboard.press("Shift+F10");
    await page.getByRole("menuitem", { name: act, exact: true }).click();
    await cursorWhere(page, (at) => at.event > event);
    // The lab words the caption from the action that the run recorded.
    assert.match(await caption(page), done);
  }
});

test("the form asks for what each system understands, and Enter sends it", async (t) => {
  const { page } = await lab.visit(t, calm);
  const form = page.getByRole("dialog", { name: "Send a request" });
  for (const [scenario, offered] of [
    ["rpc/reply-lost", ["charge", "read", "poison", "faulty", "redrive", "reuse", "update"]],
    ["lock/pause-unfenced", ["acquire", "release", "extend", "write", "use"]],
    ["clock/vectors-tell", ["event", "send"]],
    ["clock/siblings", ["get", "put"]],
  ]) {
    await go(page, `#${scenario}`);
    await opens(page, scenario);
    for (const verb of offered) {
      await pressAction(page, "Send a request…");
      const verbs = form.getByLabel("Operation");
      await verbs.waitFor();
      assert.deepEqual(await verbs.locator("option").allInnerTexts(), offered);
      await verbs.selectOption(verb);
      const { event } = await cursor(page);
      await form.getByRole("button", { name: "Send" }).press("Enter");
      await form.waitFor({ state: "detached" });
      await cursorWhere(page, (at) => at.event > event);
    }
  }
});

test("a request to the minority goes at once from that side, and its result names the server that answered", async (t) => {
  const { page } = await lab.visit(t, calm);
  const form = page.getByRole("dialog", { name: "Send a request" });
  const move = form.getByRole("checkbox");
  const choose = async (server) => {
    await pressAction(page, "Send a request…");
    await form.locator("[name=target]").selectOption({ label: server });
  };
  await page.getByRole("button", { name: "Partition…" }).click();
  await page.getByRole("button", { name: "Apply" }).click();

  await choose("S4");
  assert.equal(await form.getByRole("status").textContent(), "");
  assert.equal(await move.count(), 0);
  await form.locator("[name=target]").selectOption({ label: "S1" });
  await form.getByText("The partition leaves no client on the side of S1.").waitFor();
  await form.getByLabel("Move client 1 to the side of S1 first").uncheck();
  await form.getByText("Client 1 cannot reach S1 because of the partition. After a timeout the client tries the other").waitFor();
  await form.getByRole("button", { name: "Send" }).click();
  await page.locator(".caption-text", { hasText: "It will not reach S1 because of the partition." }).waitFor();
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await page.locator(".caption-text", { hasText: "has no result from S1 and sends your request to S2 next" }).waitFor();
  await page.locator(".caption-text", { hasText: /"put x\s1001: done at S[345], not S1"/ }).waitFor({ timeout: 60_000 });

  await choose("S1");
  await form.getByRole("button", { name: "Send" }).click();
  const sent = /You sent "put x\s1002" from client\s1 to S1\. (It displaces .*)?You have moved client\s1 to the side of S1\./;
  await page.locator(".caption-text", { hasText: sent }).waitFor();
});

test("across a partition, the form's leader is the real one, and the request reaches it", async (t) => {
  const { page } = await lab.visit(t, { ...calm, path: "#raft/play" });
  const leader = await page.locator("netsplit-lab").evaluate(async ({ app }) => {
    const leads = ({ role }) => role.key.endsWith(".leader");
    const old = app.lab.nodes().find(leads).id;
    const clients = app.lab.nodes().filter(({ client }) => client);
    app.actions.act({ cut: { islands: [[old, (old + 1) % 5, ...clients.map(({ id }) => id)]] } });
    await app.time.seekTime(app.lab.cursor().at_us + 3_000_000);
    return app.lab.nodes().find((node) => leads(node) && node.id !== old).name;
  });
  await page.keyboard.press("Shift+C");
  const form = page.getByRole("dialog", { name: "Send a request" });
  assert.equal(await form.locator("[name=target] option:checked").innerText(), `The leader (${leader})`);
  await form.getByRole("button", { name: "Send" }).click();
  await page.locator(".caption-text", { hasText: new RegExp(`to ${leader}\\..*to the side of ${leader}\\.`) }).waitFor();
});

test("the form picks the client on the side of the chosen server", async (t) => {
  const { page } = await lab.visit(t, calm);
  await go(page, "#raft/minority-partition");
  await opens(page, "raft/minority-partition");
  await page.getByRole("button", { name: "Cut off S1, S2 and client 1" }).click();
  await pressAction(page, "Send a request…");
  const form = page.getByRole("dialog", { name: "Send a request" });
  await form.locator("[name=target]").selectOption({ label: "S4" });
  assert.equal(await form.locator("[name=client] option:checked").innerText(), "client 2");
  await form.locator("[name=client]").selectOption({ label: "client 1" });
  await form.getByText("Client 1 cannot reach S4 because of the partition.").waitFor();
});

/** @param title opens a group of faults */
async function openFaults(page, title) {
  const details = page.locator("netsplit-faults details", { has: page.locator("summary", { hasText: title }) });
  await details.locator("summary").click();
  await details.locator("button").first().waitFor();
  return details;
}

test("every fault of the panel is taken by the lab", async (t) => {
  const { page } = await lab.visit(t, calm);
  await openFaultsTab(page);
  for (const group of ["Links", "Slow nodes", "Clocks", "Disks"]) {
    const details = await openFaults(page, group);
    if (group === "Links") await details.getByLabel("Lost (%)").fill("30");
    for (const name of await details.locator("button").allInnerTexts()) {
      const { event } = await cursor(page);
      await details.getByRole("button", { name, exact: true }).click();
      await cursorWhere(page, (at) => at.event > event);
    }
    await details.locator("summary").click();
  }
});

test("faults and cuts are of the nodes of the open run, and it is said if some were refused", async (t) => {
  const { page } = await lab.visit(t, { ...calm, path: "#raft/leader-crash" });
  await page.evaluate(() =>
    document.querySelector("netsplit-lab").app.actions.actAll([{ crash: 1 }, { crash: 1 }, { crash: 2 }]),
  );
  await page.locator(".caption-text", { hasText: /S3\b.* Applied 2 of 3 actions\. The rest were rejected\.$/ }).waitFor();
  const names = () => page.evaluate(() => document.querySelector("netsplit-lab").app.run.system.nodes.map(({ name }) => name));
  await openFaultsTab(page);
  const choice = (await openFaults(page, "Slow nodes")).locator("select").first();
  const offered = async () => (await choice.locator("option").allInnerTexts()).filter((text) => !text.startsWith("All"));
  assert.deepEqual(await offered(), await names());
  const cut = async () => {
    await page.getByRole("button", { name: "Partition…" }).first().click();
    await page.locator("netsplit-cut-bar .switch").first().waitFor();
    const shown = await page.locator("netsplit-cut-bar .switch > span").allInnerTexts();
    await page.locator("netsplit-cut-bar").getByRole("button", { name: "Cancel" }).click();
    return shown.sort();
  };
  // Both have four nodes, but not as many clients.
  for (const scenario of ["lock/pause-unfenced", "clock/causal-broadcast", "clock/siblings"]) {
    await go(page, `#${scenario}`);
    await opens(page, scenario);
    await page.waitForFunction(
      (count) =>
        document.querySelectorAll("netsplit-faults details[open] select option:not([value=all],[value=servers],[value=clients])")
          .length === count,
      (await names()).length,
    );
    assert.deepEqual(await offered(), await names());
    assert.deepEqual(await cut(), (await names()).sort());
  }
});

/** @param page what was done by hand so far, as the plan writes it */
const done = (page) =>
  page.evaluate(() =>
    document
      .querySelector("netsplit-lab")
      .app.lab.plan()
      .interventions.map(({ action }) => action),
  );

test("faults are for one kind of message, for all servers, and for what comes next", async (t) => {
  const { page } = await lab.visit(t, calm);
  await openFaultsTab(page);
  const links = await openFaults(page, "Links");
  await links.locator("select").first().selectOption({ label: "All servers" });
  await links.getByLabel("Applies to").selectOption({ label: "AppendEntriesResponse" });
  await links.getByLabel("Lost (%)").fill("30");
  await links.getByRole("button", { name: "Change these links" }).click();
  await page.waitForFunction(() => document.querySelector("netsplit-lab").app.lab.plan().interventions.length === 1);
  const kind = await page.evaluate(() =>
    document.querySelector("netsplit-lab").app.run.system.messages.findIndex(({ name }) => name === "AppendEntriesResponse"),
  );
  const [{ channel }] = await done(page);
  assert.deepEqual(
    [channel.select.from, channel.select.to, channel.select.kind, channel.set.loss_ppm],
    [[0, 1, 2, 3, 4], [], kind, 300_000],
  );

  const clocks = await openFaults(page, "Clocks");
  await clocks.getByLabel("Node").selectOption({ label: "All servers" });
  await clocks.getByRole("button", { name: "Skew clocks" }).click();
  await clocks.getByText("S1: 400 ms behind. S2: 200 ms behind. S4: 200 ms ahead. S5: 400 ms ahead.").waitFor();
  await clocks.getByRole("button", { name: "Reset clocks" }).click();
  await clocks.getByText("The clocks are accurate.").waitFor();

  const before = (await done(page)).length;
  const order = await openFaults(page, "Pending events");
  await order.getByRole("button", { name: "Trigger now" }).click();
  await page.waitForFunction(
    (before) => document.querySelector("netsplit-lab").app.lab.plan().interventions.length > before,
    before,
  );
  assert.ok((await done(page)).at(-1).choose);
});

test("what is left blank about links stays as it is, and the fields show what is the case", async (t) => {
  const { page } = await lab.visit(t, calm);
  await openFaultsTab(page);
  const links = await openFaults(page, "Links");
  const [from, to, loss] = [links.getByLabel("Min delay (ms)"), links.getByLabel("Max delay (ms)"), links.getByLabel("Lost (%)")];
  const delays = [await from.getAttribute("placeholder"), await to.getAttribute("placeholder")];
  assert.ok(Number(delays[0]) > 0 && Number(delays[1]) >= Number(delays[0]), `${delays}`);
  const { event } = await cursor(page);
  await links.getByRole("button", { name: "Change these links" }).click();
  await page.locator(".caption-text", { hasText: "Fill in at least one field" }).waitFor();
  assert.equal((await cursor(page)).event, event);
  await loss.fill("25");
  await links.getByRole("button", { name: "Change these links" }).click();
  await cursorWhere(page, (at) => at.event > event);
  await loss.fill("");
  await page.waitForFunction(() =>
    [...document.querySelectorAll("netsplit-faults input")].some((each) => each.placeholder === "25"),
  );
  assert.deepEqual([await from.getAttribute("placeholder"), await to.getAttribute("placeholder")], delays);
});

test("figures that cannot be used are said at their field, and nothing is done", async (t) => {
  const visit = await lab.visit(t, calm);
  const { page } = visit;
  await openFaultsTab(page);
  const links = await openFaults(page, "Links");
  const change = links.getByRole("button", { name: "Change these links" });
  const loss = links.getByLabel("Lost (%)", { exact: true });
  const refused = async (field, why) => {
    await change.click();
    assert.equal(await field.getAttribute("aria-invalid"), "true");
    const id = await field.getAttribute("aria-describedby");
    assert.match(await page.locator(`#${id}`).innerText(), why);
    assert.ok(await field.evaluate((input) => input === document.activeElement));
    assert.deepEqual(await done(page), []);
  };
  for (const figure of ["500", "-3"]) {
    await loss.fill(figure);
    await refused(loss, /^Enter a number from 0 to 100/);
  }
  await visit.assertAccessible();
  await loss.fill("");
  assert.equal(await loss.getAttribute("aria-invalid"), null, "said until it is changed");
  const to = links.getByLabel("Max delay (ms)", { exact: true });
  await links.getByLabel("Min delay (ms)").fill("100");
  await to.fill("5");
  await refused(to, /at least 100/);
  await to.fill("150");
  await change.click();
  await page.waitForFunction(() => document.querySelector("netsplit-lab").app.lab.plan().interventions.length === 1);
  assert.deepEqual((await done(page))[0].channel.set.delay_us, [100_000, 150_000]);

  const disks = await openFaults(page, "Disks");
  await disks.getByLabel("Min write time (ms)").fill("30");
  await disks.getByRole("button", { name: "Set write time" }).click();
  assert.equal(await disks.getByLabel("Max write time (ms)", { exact: true }).getAttribute("aria-invalid"), "true");
  assert.equal((await done(page)).length, 1);
});

test("undo says what it took back and where the future with it is kept; nothing moves on the stage", async (t) => {
  const { page } = await lab.visit(t, calm);
  const stage = () => page.locator("netsplit-stage").boundingBox();
  const before = await stage();
  // There is nothing yet to take back.
  const [{ event }, told] = [await cursor(page), await caption(page)];
  await page.keyboard.press("ControlOrMeta+z");
  await page.locator(".caption-text", { hasNotText: told }).waitFor();
  assert.equal((await cursor(page)).event, event);
  await page.locator("button.primary").click();
  await page.locator(".steps li.done").first().waitFor();
  assert.deepEqual(await stage(), before, "after an intervention");
  await page.keyboard.press("ControlOrMeta+z");
  await page.locator(".caption-text", { hasText: /^Undone: .*crash.* is saved as "original/i }).waitFor();
  await page.waitForFunction(() => document.querySelectorAll(".branches .branch").length === 2);
  assert.deepEqual(await stage(), before, "with branches");
  await page.getByRole("button", { name: "Partition…" }).click();
  await page.getByRole("button", { name: "Apply" }).waitFor();
  assert.deepEqual(await stage(), before, "while cutting");
  await page.getByRole("button", { name: "Apply" }).click();
  await page.locator("netsplit-actions").getByRole("button", { name: "Heal the network" }).waitFor();
  assert.deepEqual(await stage(), before, "with a cut");
});

test("a rule switched on keeps the run before, with its branches", async (t) => {
  const { page } = await lab.visit(t, calm);
  await page.locator("button.primary").click();
  await page.locator(".steps li.done").first().waitFor();
  await page.keyboard.press("ControlOrMeta+z");
  await page.waitForFunction(() => document.querySelectorAll(".branches .branch").length === 2);
  const kept = await branches(page);
  await page.getByRole("button", { name: "Details" }).click();
  await breakRule(page, "no_persist_vote");
  await page.locator(".caption-text", { hasText: "The run is repeated" }).waitFor();
  await page.getByRole("button", { name: /^Back to Crash the leader/ }).click();
  await page.waitForFunction(() => document.querySelectorAll(".branches .branch").length === 2);
  assert.deepEqual(await branches(page), kept);
  assert.equal(await page.locator(".algorithm-line[data-broken]").count(), 0);
  await page.getByRole("button", { name: /^Back to the run with "Vote not saved to disk"/ }).click();
  await page.locator("netsplit-views [role=status]", { hasText: "Vote not saved to disk" }).waitFor();
});

test("a saved run opens again from its file; a bad file is refused with line and column", async (t) => {
  const { page } = await lab.visit(t, calm);
  await page.locator("button.primary").click();
  await page.locator(".steps li.done").first().waitFor();
  const plan = await page.evaluate(() => JSON.stringify(document.querySelector("netsplit-lab").app.lab.plan(), null, 2));
  await page.getByRole("button", { name: "Course" }).click();
  const dialog = page.getByRole("dialog");
  const choose = (name, text) =>
    dialog.locator("input[type=file]").setInputFiles({ name, mimeType: "application/json", buffer: Buffer.from(text) });
  await choose("bad.json", '{\n  "seed": 7,\n  oops\n}');
  await dialog.getByText(/bad\.json is not JSON: line 3, column 3/).waitFor();
  await choose("other.json", '{"seed": "many"}');
  await dialog.getByText(/^other\.json: /).waitFor();
  await choose("run.json", plan);
  await dialog.waitFor({ state: "detached" });
  await page.locator(".caption-text", { hasText: "Opened run.json" }).waitFor();
  await page.getByLabel("Speed").selectOption({ label: "real time" });
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await page
    .locator("netsplit-stage [role=option]", { hasText: /crashed|down/i })
    .first()
    .waitFor({ state: "attached" });
  await page.getByRole("button", { name: /^Back to Crash the leader/ }).click();
  await page.locator(".steps li.done").first().waitFor();
});

test("tabs change with something selected while the run plays", async (t) => {
  const { page } = await lab.visit(t);
  await page.evaluate(() => document.querySelector("netsplit-lab").app.look.select("node:0"));
  await page.getByRole("button", { name: "Details" }).click();
  for (const name of ["Inspect", "Events", "Inspect", "Checks", "Faults", "Inspect", "Algorithm", "Events"]) {
    await page.getByRole("tab", { name, exact: true }).click();
    await page.locator(`netsplit-${name === "Checks" ? "properties" : name.toLowerCase()}`).waitFor();
  }
});

test("a selected message becomes its delivery, and leads to it", async (t) => {
  const { page } = await lab.visit(t, calm);
  const { x, y } = await placeOf(page, /^\w+ from S\d to S\d/);
  await page.mouse.click(x, y);
  await inspectFromBar(page);
  await selected(page).waitFor();
  const inspect = page.locator("netsplit-inspect");
  const kind = await inspect.locator("h3").innerText();
  const forward = page.getByRole("button", { name: "One event forward" });
  for (let steps = 0; steps < 60 && !/delivered to|lost at/.test(await inspect.innerText()); steps++) {
    await forward.click();
    await drawn(page);
  }
  assert.match(await inspect.innerText(), new RegExp(`${kind} from S\\d.*(delivered to S\\d at|lost at) [\\d.]+ s`));
  const { event } = await cursor(page);
  for (let steps = 0; steps < 5; steps++) await forward.click();
  await cursorWhere(page, (at) => at.event === event + 5);
  await inspect.getByRole("button", { name: "Go to that event" }).click();
  await cursorWhere(page, (at) => at.event <= event);
  await page.getByRole("button", { name: "One event back" }).click();
  await inspect.locator("h3", { hasText: kind }).waitFor();
});

test("what links do is shown without listing all pairs of nodes", async (t) => {
  const { page } = await lab.visit(t, calm);
  await openCrowd(page, 200);
  await openFaultsTab(page);
  const links = await openFaults(page, "Links");
  await links.getByLabel("Min delay (ms)").and(page.locator("[placeholder='1']")).waitFor();
  const added = await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    const { add } = Set.prototype;
    let added = 0;
    Set.prototype.add = function (value) {
      added += 1;
      return add.call(this, value);
    };
    app.changed("moment");
    await new Promise((resolve) => requestAnimationFrame(resolve));
    await new Promise((resolve) => requestAnimationFrame(resolve));
    Set.prototype.add = add;
    return added;
  });
  assert.ok(added > 400 && added < 5000, `${added} for 40,000 links`);
});

test("the panel tells a cut once, whatever links it takes; a link that has other faults is told by itself", async (t) => {
  const { page } = await lab.visit(t, calm);
  await page.evaluate(() => {
    const { app } = document.querySelector("netsplit-lab");
    app.actions.act({
      cut: {
        islands: [
          [0, 1],
          [2, 3, 4, 5],
        ],
      },
    });
    app.look.openPanel("faults");
  });
  const now = page.locator("netsplit-faults li > span");
  await now.first().waitFor();
  assert.deepEqual(await now.allInnerTexts(), ["The network is partitioned: S1 and S2 versus S3, S4, S5 and client 1."]);
  const links = await openFaults(page, "Links");
  await links.locator("select").first().selectOption({ label: "S1" });
  await links.locator("select").nth(1).selectOption({ label: "S3" });
  await links.getByLabel("Lost (%)").fill("30");
  await links.getByRole("button", { name: "Change these links" }).click();
  await now.nth(1).waitFor();
  assert.match((await now.allInnerTexts())[1] ?? "", /30 %.*S1 to S3/);
  assert.equal(await now.count(), 2);
});
