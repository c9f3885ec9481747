// The event bus: orders, commands, the rule editor, settings, and sharing a run with a design.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { laboratory, sizes } from "../support/harness.mjs";
import { drawn, flipSwitch, pressAction, until } from "../support/reading.mjs";

const lab = laboratory();

const SHOP = `system = "bus"
[plan]
cluster = { clients = 1 }
end = "26 h"
settings = { first_order = 42 }
`;
const DESIGN = `${SHOP}
[plan.design]
events = [{ detail-type = "Refund" }]
rules = [{ name = "<b>All</b>", pattern = '{"source": ["orders"]}', targets = ["Mail queue"] }]
queues = ["Mail queue"]
consumers = [{ name = "Mail", queue = "Mail queue" }]
`;

const button = (within, name) => within.getByRole("button", { name, exact: true });
const item = (page, name) => page.getByRole("menuitem", { name });
const says = (page, text) => page.locator(".caption-text", { hasText: text }).waitFor();
const planOf = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.plan());
const nodesOf = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.nodes());
const toolbar = (page) => page.locator("netsplit-actions button:visible").allInnerTexts();

async function seek(page, seconds) {
  await page.evaluate((us) => document.querySelector("netsplit-lab").app.time.seekTime(us), seconds * 1e6);
  await drawn(page);
}

async function valueAt(page, node, label) {
  const { fields } = (await nodesOf(page)).find(({ name }) => name === node);
  return fields.find((field) => field.label === label).value;
}

/** Drops a scenario file on the page, and waits until its run has replaced the open one. */
async function open(page, text, name = "shop.toml") {
  const run = () => page.evaluate(() => document.querySelector("netsplit-lab").app.run.n);
  const before = await run();
  await page.evaluate(
    ([name, text]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], name));
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
    },
    [name, text],
  );
  await until(page, run, (n) => n !== before);
  await drawn(page);
}

async function visitShop(t, text = SHOP, options = {}) {
  const visit = await lab.visit(t, { calm: true, ...options });
  await open(visit.page, text);
  await seek(visit.page, 1);
  return visit;
}

async function order(page, fill = async () => {}) {
  await pressAction(page, "Place an order…");
  await fill(page.getByRole("dialog"));
  await button(page, "Send").click();
  await page.locator("dialog").waitFor({ state: "detached" });
}

async function more(page, ...path) {
  await button(page, "More").click();
  for (const name of path) await item(page, name).click();
}

async function editRule(page, pattern) {
  await button(page, "Edit a rule…").click();
  await page.getByLabel("Pattern", { exact: true }).fill(pattern);
  await button(page, "Apply").click();
  await says(page, "You change the pattern of rule 1.");
}

test("free play takes an order, and has the same toolbar in its views", async (t) => {
  const { page } = await lab.visit(t, { path: "#bus", calm: true });
  await button(page, "Order").waitFor();
  for (const view of ["Cluster", "Ledger", "Lanes", "Flow"]) {
    await page.getByRole("tab", { name: view, exact: true }).click();
    await page.getByRole("tab", { name: view, selected: true }).waitFor();
    assert.deepEqual(await toolbar(page), [
      "Crash a consumer",
      "Split the network",
      "Order",
      "Edit a rule…",
      "Send a poison message",
      "More",
    ]);
  }
  await seek(page, 1);
  assert.equal(await valueAt(page, "Shipping", "effects"), "1");
  await order(page);
  await says(page, "You order a parcel: book for $80.");
  await seek(page, 2);
  assert.equal(await valueAt(page, "Shipping", "effects"), "2");
});

test("the order form speaks of the shop, and a cancellation starts with the newest order", async (t) => {
  const { page } = await visitShop(t);
  await order(page, async (form) => {
    const kinds = await form.getByLabel("Kind of request").locator("option").allTextContents();
    assert.deepEqual(kinds, ["Order a parcel", "Order a download", "Poison message", "Cancel an order"]);
    assert(await form.locator("[name=target]").isHidden());
    await form.getByLabel("Item").fill("a lamp");
    await button(form, "Send").click();
    await form.getByRole("alert").getByText("up to 12 letters or digits").waitFor();
    await form.getByLabel("Item").fill("lamp");
    await form.getByLabel("Total in dollars").fill("600");
  });
  await says(page, "You order a parcel: lamp for $600.");
  await order(page);
  await seek(page, 2);
  assert.equal(await valueAt(page, "Fraud check", "effects"), "1");
  await order(page, async (form) => {
    await form.getByLabel("Kind of request").selectOption("cancel");
    assert(await form.getByLabel("Item").isHidden());
    assert.equal(await form.getByLabel("Order number").inputValue(), "43");
  });
  await says(page, "You ask to cancel order 43.");
  await seek(page, 3);
  assert.equal(await valueAt(page, "Bus", "archived events"), "3");
});

test("on a phone, a poison message becomes a dead letter, and takes effect after a fix and a redrive", async (t) => {
  const visit = await visitShop(t, SHOP, { size: sizes.phone });
  const { page } = visit;
  assert.deepEqual(await toolbar(page), ["Place an order…", "Edit a rule…", "Send a poison message", "More"]);
  await more(page, "Redrive…");
  await item(page, "Redrive Fraud queue It has no dead letters.").and(page.locator("[aria-disabled=true]")).press("Enter");
  await visit.assertAccessible();
  assert.deepEqual((await planOf(page)).interventions, []);
  await page.keyboard.press("Escape");
  await page.locator("[data-key=more]:focus").waitFor();

  await pressAction(page, "Send a poison message");
  await says(page, "poison message");
  await seek(page, 200);
  await more(page, "Fix the bug in Fraud check");
  await more(page, "Redrive…", "Redrive Fraud queue 1 dead letter");
  await says(page, "Fraud queue");
  assert.equal(await valueAt(page, "Fraud check", "effects"), "0");
  await seek(page, 230);
  assert.equal(await valueAt(page, "Fraud check", "effects"), "1");
  assert.equal(await valueAt(page, "Fraud queue", "dead letters"), "0");
});

test("a replay to one rule reaches only its queue, and a crashed bus takes no commands", async (t) => {
  const { page } = await visitShop(t);
  await order(page);
  await seek(page, 2);
  await more(page, "Replay…", "Replay to rule 2, “Parcels” 1 archived event");
  await seek(page, 3);
  assert.deepEqual(
    [await valueAt(page, "Billing", "copies skipped"), await valueAt(page, "Shipping", "copies skipped")],
    ["0", "1"],
  );

  await flipSwitch(page, /\bBus: Crashed/);
  await more(page, "Replay…");
  await item(page, /^Replay to all rules Bus is/)
    .and(page.locator("[aria-disabled=true]"))
    .waitFor();
  await page.keyboard.press("Escape");
  await button(page, "Edit a rule…").click();
  await says(page, /^Bus is/);
});

test("the rule editor tests a pattern as it is typed, keeps a refused one, and applies an accepted one", async (t) => {
  const visit = await visitShop(t);
  const { page } = visit;
  await order(page, (form) => form.getByLabel("Item").fill("lamp"));
  await seek(page, 2);
  const dialog = page.getByRole("dialog", { name: "Edit a rule" });
  const [pattern, event] = [dialog.getByLabel("Pattern", { exact: true }), dialog.getByLabel("Sample event")];
  const result = (text) => dialog.getByRole("status").filter({ hasText: text }).waitFor();
  const edit = async () => {
    await button(page, "Edit a rule…").press("Enter");
    await dialog.getByRole("combobox").selectOption("3. Over $500");
  };
  await edit();
  assert.equal(JSON.parse(await event.inputValue()).detail.item, "lamp");
  await result(/^The event does not match.*detail\.total/);

  const broken = '{"detail": {"total": []}}';
  await pattern.fill(broken);
  await result(/^The pattern is refused\..*detail\.total/);
  assert(await button(dialog, "Apply").isDisabled());
  await visit.assertAccessible();
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });
  await edit();
  assert.equal(await pattern.inputValue(), broken);

  const cheap = '{"detail": {"total": [{"numeric": [">", 50]}]}}';
  await pattern.fill(cheap);
  await result(/^The event matches.*detail\.total/);
  await event.fill("{");
  await result("the sample event is not");
  await button(dialog, "Apply").press("Enter");
  await says(page, "You change the pattern of rule 3.");
  await order(page);
  await seek(page, 3);
  assert.equal(await valueAt(page, "Fraud check", "effects"), "1");

  await seek(page, 1.5);
  await edit();
  assert.match(await pattern.inputValue(), /500/, "the pattern is that at the cursor");
});

test("the rule editor opens envelopes, shows notices, and applies the bare pattern", async (t) => {
  const visit = await visitShop(t);
  const { page } = visit;
  const dialog = page.getByRole("dialog", { name: "Edit a rule" });
  const pattern = dialog.getByLabel("Pattern", { exact: true });
  const result = (text) => dialog.getByRole("status").filter({ hasText: text }).waitFor();
  await button(page, "Edit a rule…").press("Enter");
  await dialog.getByLabel("Sample event").fill(JSON.stringify({ Messages: [{ Body: '{"source": "shop"}' }] }));
  const rule = { Name: "sold", EventPattern: '{"source":["till"],"source":["shop"]}' };
  await pattern.fill(JSON.stringify({ Rules: [rule, { EventPattern: '{"source":["Shop"]}' }] }));
  await result(/^Matches: 1 of 2.*Messages\[0\]\.Body.*letter case.*no effect.*Only a single pattern/s);
  assert(await button(dialog, "Apply").isDisabled());
  await visit.assertAccessible();

  await pattern.fill(JSON.stringify(rule));
  await result(/^Pattern from EventPattern \(sold\).*The event matches/);
  await button(dialog, "Apply").press("Enter");
  await says(page, "You change the pattern of rule 1.");
  await seek(page, 2);
  await button(page, "Edit a rule…").press("Enter");
  assert.equal(await pattern.inputValue(), rule.EventPattern);
});

test("a node offers its own commands and settings, and another saga starts a run with its nodes", async (t) => {
  const { page } = await visitShop(t, `${SHOP}\n[[steps]]\ntext = "Wait"\nuntil = "Billing.effects = 9"\n`);
  await button(page, "Use it anyway").click();
  await page.locator("netsplit-stage [role=listbox]").focus();
  await page.evaluate(() => document.querySelector("netsplit-lab").app.look.select("node:6"));
  await page.keyboard.press("Shift+F10");
  await item(page, "Make Billing fail once").click();
  await says(page, "You make Billing fail once");
  await page.keyboard.press("Shift+F10");
  await item(page, "Inspect").click();
  await button(page, "Change the settings of Billing").click();
  await page.getByLabel("Inbox").selectOption("off");
  await says(page, "Inbox: off.");
  assert.deepEqual((await planOf(page)).nodes, [{ node: 6, name: null, settings: [{ name: "inbox", value: 0 }] }]);

  await page.getByLabel("Applies to").selectOption("All nodes");
  await page.getByLabel("Clients").waitFor();
  assert.equal(await page.getByLabel("Servers").count(), 0);
  await page.getByLabel("Saga", { exact: true }).selectOption("Orchestrated");
  await says(page, "That takes other nodes");
  await page.locator(".steps li").waitFor({ state: "hidden" });
  await seek(page, 1);
  await more(page, "Refuse a saga step…", "Make Shipping refuse its next step");
  await order(page);
  await order(page);
  await seek(page, 9);
  assert.equal(await valueAt(page, "Payment", "dollars charged"), "80", "one of the two orders is refunded");
});

test("a design and an edited rule survive a link and a scenario file", async (t) => {
  const { page } = await visitShop(t, DESIGN);
  await editRule(page, `{"detail-type": ["Refund"],\n "x": [{"exists": false}, "'''\\"ü"]}`);
  await order(page);
  await order(page, (form) => form.getByLabel("Kind of request").selectOption("Publish an event"));
  const { design, interventions } = await planOf(page);
  const assertSame = async (page) => {
    const plan = await planOf(page);
    // A scenario file has the actions, and not which press each came from.
    const actionsOf = (all) => all.map(({ at, n, action }) => ({ at, n, action }));
    assert.deepEqual([JSON.parse(plan.design), actionsOf(plan.interventions)], [JSON.parse(design), actionsOf(interventions)]);
    await seek(page, 3);
    assert.equal(await valueAt(page, "Mail", "effects"), "1");
  };

  await button(page, "Share").click();
  const link = await page.getByRole("textbox", { name: "Link", exact: true }).inputValue();
  await button(page, "Make a lesson").click();
  const [saved] = await Promise.all([page.waitForEvent("download"), button(page, "Save without new steps (TOML)").click()]);
  await open(page, await readFile(await saved.path(), "utf8"));
  await assertSame(page);
  const other = (await lab.visit(t, { path: link, calm: true })).page;
  await assertSame(other);

  await button(other, "Details").click();
  await other.getByRole("tab", { name: "Settings" }).click();
  await other.getByLabel("Saga", { exact: true }).selectOption("Orchestrated");
  await other.getByText("An effect needs a scenario without a design of its own.").waitFor();
});
