import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { branches, caption, cursor, cursorWhere, drawn, go, selected, settled, twin } from "../support/reading.mjs";

const lab = laboratory();

/** @param selector presses Tab until it has the focus */
async function tabTo(page, selector) {
  for (let n = 0; n < 40; n++) {
    await page.keyboard.press("Tab");
    if (await page.evaluate((wanted) => document.activeElement?.matches(wanted) ?? false, selector)) return;
  }
  throw new Error(`Tab never reaches ${selector}`);
}

test("a whole path without a pointer: open, crash the leader, step back, fork", async (t) => {
  const { page } = await lab.visit(t);
  await page.keyboard.press("k");
  await page.getByRole("button", { name: "Play", exact: true }).waitFor();
  const leader = /S\d/.exec((await twin(page)).find((text) => /leader/i.test(text)) ?? "")?.[0];
  assert(leader, "somebody leads");

  await tabTo(page, "[role=listbox]");
  for (let n = 0; n < 6 && !(await selected(page).innerText()).startsWith(leader); n++) {
    await page.keyboard.press("ArrowDown");
    await drawn(page);
  }
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: "Crash", exact: true }).waitFor();
  const before = await cursor(page);
  await page.keyboard.press("Enter");
  const crashed = await cursorWhere(page, (at) => at.event > before.event);
  assert.match(await caption(page), new RegExp(leader));
  assert.ok(await page.evaluate(() => document.activeElement?.matches("[role=listbox]")), "the focus is back on the cluster");

  await page.keyboard.press("ArrowLeft");
  await cursorWhere(page, (at) => at.event === crashed.event - 1);
  await page.keyboard.press("f");
  await page.locator(".branches .branch").nth(1).waitFor();
  assert.equal((await branches(page)).length, 2);
});

test("cutting the network without a pointer", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await tabTo(page, "netsplit-actions button");
  assert.ok(await page.evaluate(() => document.activeElement?.matches("[data-key=cut]") ?? false));
  await page.keyboard.press("Enter");
  await tabTo(page, "[data-key=isolate]");
  await page.keyboard.press("Space");
  await tabTo(page, "[data-key=apply]");
  await page.keyboard.press("Enter");
  await page.locator("netsplit-actions").getByRole("button", { name: "Heal the network" }).waitFor();
});

test("the actions are one stop for Tab: arrows walk them, round and round, and Tab comes back to the last", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const at = () => page.evaluate(() => document.activeElement?.getAttribute("data-key"));
  await tabTo(page, "netsplit-actions button");
  const walk = [
    ["ArrowLeft", "more"],
    ["ArrowRight", "cut"],
    ["End", "more"],
    ["Home", "cut"],
    ["ArrowRight", "more"],
  ];
  for (const [key, to] of walk) {
    await page.keyboard.press(key);
    assert.equal(await at(), to, key);
  }
  const { event } = await cursor(page);
  await page.keyboard.press("Tab");
  assert.equal(await page.evaluate(() => document.activeElement?.closest("netsplit-actions")), null);
  await page.keyboard.press("Shift+Tab");
  assert.equal(await at(), "more");
  assert.equal((await cursor(page)).event, event, "no arrow was the lab's");
  // What comes and goes leaves the toolbar a stop.
  await page.evaluate(() => document.querySelector("netsplit-lab").app.actions.act({ cut: { isolate: 0 } }));
  await page.locator("[data-key=heal]").waitFor();
  assert.equal(await page.locator("netsplit-actions button[tabindex='0']").count(), 1);
  // What was mended last has no button any more; whoever pressed it is still in the toolbar.
  await page.evaluate(() => document.querySelector("netsplit-lab").app.actions.act({ cut: { isolate: 1 } }));
  const heal = page.locator("netsplit-actions [data-key=heal]");
  await heal.focus();
  await page.keyboard.press("Enter");
  await heal.waitFor({ state: "detached" });
  assert.ok(await page.evaluate(() => document.activeElement?.closest("netsplit-actions")));
});

test("Esc leaves menu, mode, panel and selection, in turn", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await tabTo(page, "[role=listbox]");
  await page.keyboard.press("ArrowDown");
  await selected(page).waitFor();
  await page.keyboard.press("d");
  await page.locator("netsplit-panel").waitFor();
  await page.locator("[data-key=cut]").focus();
  await page.keyboard.press("Enter");
  await page.locator("netsplit-cut-bar").waitFor();
  await page.locator("netsplit-stage [role=listbox]").focus();
  await page.keyboard.press("Enter");
  await page.getByRole("menu").waitFor();

  await page.keyboard.press("Escape");
  await page.getByRole("menu").waitFor({ state: "hidden" });
  assert.ok(await page.locator("netsplit-cut-bar").isVisible());
  await page.keyboard.press("Escape");
  await page.locator("netsplit-cut-bar").waitFor({ state: "hidden" });
  assert.ok(await page.locator("netsplit-panel").isVisible());
  await page.keyboard.press("Escape");
  await page.locator("netsplit-panel").waitFor({ state: "hidden" });
  assert.equal(await selected(page).count(), 1);
  await page.keyboard.press("Escape");
  await page.waitForFunction(() => !document.querySelector("netsplit-stage [role=option][aria-selected=true]"));
});

test("the keys that ask for a menu anywhere ask for it in the cluster, too, of what is selected there", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await tabTo(page, "[role=listbox]");
  await page.keyboard.press("ArrowDown");
  for (const key of ["Shift+F10", "ContextMenu"]) {
    await page.keyboard.press(key);
    await page.getByRole("menu", { name: "S2" }).waitFor();
    await page.keyboard.press("Escape");
  }
});

test("single keys are ignored in fields", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.keyboard.press("c");
  await page.getByLabel("Key", { exact: true }).fill("d");
  await page.keyboard.press("f");
  await page.keyboard.press("Escape");
  assert.deepEqual(await branches(page), []);
  assert.equal(await page.locator("netsplit-panel").isVisible(), false);
});

test("whoever follows a story's next one by keyboard is at its question", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.getByLabel("Speed").selectOption({ label: "full speed" });
  await page.locator(".steps").getByRole("button", { name: "Crash the leader" }).click();
  await page.getByRole("button", { name: "Play to the next step" }).click();
  const next = page.locator(".story-end .next");
  await next.waitFor();
  const before = await page.locator("netsplit-story h2").innerText();
  await next.focus();
  await page.keyboard.press("Enter");
  await page.locator("netsplit-story h2", { hasNotText: before }).waitFor();
  assert.ok(await page.evaluate(() => document.activeElement?.matches("netsplit-story h2")));
  await page.keyboard.press("Tab");
  assert.ok(
    await page.evaluate(() => document.activeElement?.matches("netsplit-story :is([data-term], button, [type=radio])")),
    "a term of its setup, its prediction or its first step is next",
  );
});

test("a button that gives way to another hands it the focus; a dialog returns it also to a page made anew", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const focused = () => page.evaluate(() => document.activeElement?.textContent);
  await page.evaluate(() => {
    const { app } = document.querySelector("netsplit-lab");
    app.look.select("node:1");
    app.look.openPanel("inspect");
  });
  const inspect = page.locator("netsplit-inspect");
  await inspect.getByRole("button", { name: "Crash", exact: true }).press("Enter");
  await inspect.getByRole("button", { name: "Restart", exact: true }).waitFor();
  assert.equal(await focused(), "Restart");

  await page.getByRole("button", { name: "Display" }).press("Enter");
  // The dialog closes before the rebuilt panel is drawn, as it can on a slow device.
  await page.getByRole("checkbox", { name: "Single-key shortcuts" }).evaluate((box) => {
    box.click();
    box.closest("dialog").close();
  });
  await page.locator("dialog").waitFor({ state: "detached" });
  await drawn(page);
  assert.equal(await focused(), "Display");
});

test("a dialog is there once, however often it is asked for, and goes with the run that it is about", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.evaluate(() => {
    const share = [...document.querySelectorAll("netsplit-header button")].find((button) => button.textContent === "Share");
    for (let n = 0; n < 3; n++) share.click();
  });
  const dialogs = page.locator("dialog");
  await dialogs.first().waitFor();
  await drawn(page);
  assert.equal(await dialogs.count(), 1);
  await go(page, "#raft/minority-partition");
  await dialogs.waitFor({ state: "detached" });
});

test("what is gone once it was pressed leaves the focus where one goes on", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  /**
   * @param name of a button
   * @param then where the focus is to be
   */
  const press = async (name, then, within = "netsplit-lab") => {
    await page.locator(within).getByRole("button", { name, exact: true }).focus();
    await page.keyboard.press("Enter");
    await page.waitForFunction((selector) => document.activeElement?.matches(selector), then);
  };
  for (const out of ["Cancel", "Apply"]) {
    await press("Partition…", "netsplit-cut-bar [data-key=islands]");
    await press(out, "netsplit-actions [data-key=cut]");
  }
  await press("Partition…", "netsplit-cut-bar [data-key=islands]");
  await page.keyboard.press("Escape");
  await page.waitForFunction(() => document.activeElement?.matches("netsplit-actions [data-key=cut]"));

  // Nothing more can be undone.
  await press("Undo", "netsplit-time .play");
  await page.keyboard.press("Home");
  await page.keyboard.press("f");

  await press("Compare…", "[role=menuitem]");
  await page.keyboard.press("Enter");
  await page.locator("netsplit-compare").waitFor();
  await press("End the comparison", "netsplit-branches [data-key=compare]", "netsplit-compare");
});

test("the stage has a focus ring over its canvas, and an active option after the selected message has arrived", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    while (app.lab.messages().length === 0) await app.time.step("event");
    app.look.select(`message:${app.lab.messages()[0].id}`);
    await app.time.seekTime(app.lab.cursor().at_us + 200_000);
  });
  await settled(page);
  const { x, y } = await page.locator("#stage").boundingBox();
  const edge = () => page.screenshot({ clip: { x, y: y + 100, width: 6, height: 6 } });
  const before = await edge();
  await tabTo(page, "netsplit-stage [role=listbox]");
  await page.locator("netsplit-stage [aria-activedescendant]").waitFor();
  assert.notDeepEqual(await edge(), before);
});
