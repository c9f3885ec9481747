// The key sheet and the keys that there are: one as long as the other.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { chooseView, go, opens } from "../support/reading.mjs";

const lab = laboratory();

/** What the sheet calls keys. */
const NAMES = {
  Space: " ",
  Left: "ArrowLeft",
  Right: "ArrowRight",
  Up: "ArrowUp",
  Down: "ArrowDown",
  "Page up": "PageUp",
  "Page down": "PageDown",
  Esc: "Escape",
};

/** Every key of a usual keyboard, alone, with Shift, with Ctrl and with Alt. */
const KEYS = [..."abcdefghijklmnopqrstuvwxyz0123456789+-=?.,;:!\"#$%&/()[]{}<>|\\'`~^*_@ "].concat(
  [
    "ArrowLeft",
    "ArrowRight",
    "ArrowUp",
    "ArrowDown",
    "Home",
    "End",
    "PageUp",
    "PageDown",
    "Enter",
    "Escape",
    "Tab",
    "Delete",
    "Backspace",
    "Insert",
  ],
  Array.from({ length: 12 }, (_, n) => `F${n + 1}`),
);

/** @param text as the sheet writes it: `Shift + Left` */
function keyOf(text) {
  const parts = text.split(" + ");
  const name = parts.at(-1) ?? "";
  return [...parts.slice(0, -1), NAMES[name] ?? (name.length === 1 ? name.toLowerCase() : name)].join("+");
}

/**
 * The keys that the page takes for itself while the focus is on something: those whose default it prevents.
 * @param [keys] that are tried
 */
const takenOn = (page, selector, keys = KEYS) =>
  page.evaluate(
    async ({ selector, keys }) => {
      const taken = [];
      for (const modifier of ["", "Shift", "Ctrl", "Alt"]) {
        for (const key of keys) {
          const target = document.querySelector(selector);
          target.focus();
          const event = new KeyboardEvent("keydown", {
            key,
            bubbles: true,
            cancelable: true,
            shiftKey: modifier === "Shift",
            ctrlKey: modifier === "Ctrl",
            altKey: modifier === "Alt",
          });
          if (target.dispatchEvent(event)) continue;
          taken.push(modifier ? `${modifier}+${key}` : key);
          // What a key opens is loaded and drawn before it is closed again.
          await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
          for (const dialog of document.querySelectorAll("dialog")) dialog.close();
          for (const menu of document.querySelectorAll("[popover]:popover-open")) menu.hidePopover();
        }
      }
      return taken;
    },
    { selector, keys },
  );

/**
 * Written with Shift on some keyboards, and the same without: `+` and `=` share a key; letters mean the same as capitals. The
 * cluster's list and Escape do not ask for modifiers.
 */
const same = (key) =>
  key
    .replace(/^(Ctrl|Alt)\+(?=Enter|Escape|Home|End|Page)/, "")
    .replace(/^(Ctrl|Alt)\+Arrow\w+$/, "$1+arrows")
    .replace(/^Shift\+(?!Arrow)/, "")
    .replace(/^=$/, "+");

test("the sheet names every key that the page takes, and no other", async (t) => {
  const { page } = await lab.visit(t, { calm: true, path: "?present=1#raft/acknowledged-write" });
  await page.keyboard.press("?");
  const keys = page.getByRole("dialog", { name: "Help" }).locator("kbd");
  await keys.first().waitFor();
  const sheet = (await keys.allInnerTexts()).map(keyOf);
  await page.keyboard.press("Escape");
  // Hidden is not yet gone: until then keys are the dialog's.
  await page.waitForFunction(() => !document.querySelector("dialog"));
  // Something for Esc to leave.
  await page.keyboard.press("d");
  await page.locator("netsplit-panel").waitFor();
  const taken = [...(await takenOn(page, "main")), ...(await takenOn(page, "[role=listbox]"))];
  await chooseView(page, "Space-time");
  await page.locator("netsplit-space-time[data-ready]").waitFor();
  taken.push(...(await takenOn(page, "netsplit-space-time [role=listbox]")));
  // Trying all keys has forked the run.
  taken.push(...(await takenOn(page, "netsplit-branches .branch", ["F2"])));
  const real = new Set(taken.map(same));
  for (const key of sheet) assert.ok(real.has(same(key)), `the sheet names ${key}, which does nothing`);
  for (const key of real) assert.ok(sheet.map(same).includes(key), `${key} does something, which the sheet does not say`);
});

test("with single keys switched off, those that are no letters are left, and no button says that another presses it", async (t) => {
  const visit = await lab.visit(t, { calm: true });
  const { page } = visit;
  const keys = () =>
    page.locator("[aria-keyshortcuts]").evaluateAll((all) => all.map((each) => each.getAttribute("aria-keyshortcuts")));
  const all = await keys();
  for (const key of ["k", "d", "?", "c"])
    assert.ok(
      all.some((said) => said?.split(" ").includes(key)),
      key,
    );
  await page.getByRole("button", { name: "Display" }).click();
  await page.getByLabel("Single-key shortcuts").uncheck();
  await page.keyboard.press("Escape");
  await page.waitForFunction(() => document.querySelectorAll("[aria-keyshortcuts]").length === 1);
  assert.deepEqual(await keys(), ["Control+Z"]);
  await page.reload();
  await visit.started();
  assert.deepEqual(await keys(), ["Control+Z"]);
  const taken = await takenOn(page, "main");
  assert.deepEqual(
    taken.filter((key) => /^(Shift\+)?.$/.test(key)),
    [],
    "keys that write something",
  );
  assert.ok(taken.includes("ArrowLeft") && taken.includes("Ctrl+z"));
});

test("Help explains letters, ring, values and messages first, as the open run has them", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const legend = async () => {
    await page.getByRole("button", { name: "Help", exact: true }).click();
    const marks = page.getByRole("dialog", { name: "Help" }).locator(".legend li > span");
    await marks.first().waitFor();
    return marks.allInnerTexts();
  };
  const raft = await legend();
  for (const said of [
    "L: leader",
    "F: follower",
    "Number and color: its term",
    "Ring: time left on its timer",
    "Filled: a request or one-way message",
    "Crashed",
  ])
    assert.ok(raft.includes(said), `${said}: ${raft.join(", ")}`);
  assert.ok(raft.includes("Pale and dashed: pending"));
  await go(page, "#lock/pause-unfenced");
  await opens(page, "lock/pause-unfenced");
  const locks = await legend();
  assert.ok(locks.includes("The time that a lease has left at this node") && !locks.includes("L: leader"), locks.join(", "));
  assert.ok(!locks.some((text) => text.startsWith("A committed entry")), "no node has a log");
});

test("Help has a legend for every view, the open one first, and a glossary for every system", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const cards = await page.evaluate(() => document.querySelector("netsplit-lab").app.wasm.catalogue);
  for (const id of new Map(cards.map(({ system, id }) => [system, id])).values()) {
    await go(page, `#${id}`);
    await opens(page, id);
    const tabs = page.locator("netsplit-views [role=tab]");
    const views = (await tabs.allInnerTexts()).filter((name) => name !== "Cluster");
    await tabs.filter({ hasText: views.at(-1) }).click();
    await page.keyboard.press("?");
    await page.locator(".glossary dd").first().waitFor();
    const parts = await page.locator("dialog section:has(li) > h4").allInnerTexts();
    assert.equal(parts[0], views.at(-1));
    for (const view of views) assert.ok(parts.includes(view), `${id}: ${view}`);
    assert.deepEqual(await page.locator(".legend li:has(svg:empty)").allInnerTexts(), [], "unknown symbols");
  }
});

test("in the cluster, M selects a message and Space plays", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.getByRole("listbox").press("m");
  await page.locator("[aria-activedescendant^=stage-message]").waitFor();
  await page.keyboard.press("Space");
  await page.getByRole("button", { name: "Pause", exact: true }).waitFor();
});
