// The reader's code survives a revised exercise and a second tab, and goes on to the next stage.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { laboratory } from "../../support/harness.mjs";
import { pressInEditor, showCode } from "../../support/programs.mjs";
import { go, opens, settled } from "../../support/reading.mjs";

const lab = laboratory();

const EXERCISE = readFileSync(new URL("../../../released/1b2b049/exercise-own.toml", import.meta.url), "utf8");

const shows = (page, text) => page.locator(".cm-content").getByText(text).first().waitFor();
const notice = (page, text) => page.locator(".code-notice", { hasText: text }).waitFor();
const code = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.code.text);

async function press(page, name) {
  await page.getByRole("button", { name }).click();
  await settled(page);
}

async function choose(page, ...names) {
  await page.getByRole("button", { name: "File", exact: true }).click();
  for (const name of names) await page.getByRole("menuitem", { name }).first().click();
  await settled(page);
}

async function type(page, text) {
  await showCode(page);
  await pressInEditor(page, "ControlOrMeta+a");
  await page.keyboard.insertText(text);
  await settled(page);
}

const dropText = (page, text) =>
  page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "exercise.toml"));
    dispatchEvent(new DragEvent("drop", { dataTransfer }));
  }, text);

/** Opens the exercise's file with another title and another first line of code. */
async function drop(page, title, line) {
  const text = EXERCISE.replace("A set that survives a crash", title).replace("const elements", `${line}\nconst elements`);
  await dropText(page, text);
  await page.waitForFunction(
    ([title, line]) => {
      const { lab } = document.querySelector("netsplit-lab").app;
      return lab?.scenario()?.title === title && lab.exercise().code.includes(line);
    },
    [title, line],
  );
  await showCode(page);
  await shows(page, line);
}

test("a revised file offers the latest code for its other versions, and File reaches all", async (t) => {
  const { page } = await lab.visit(t, { path: "#own/blank", calm: true });
  await drop(page, "Week 1", "// first");
  await type(page, "// my old work");
  await drop(page, "Week 1", "// second");
  await notice(page, "You wrote code for another version");
  await press(page, "Open my earlier code");
  await shows(page, "// my old work");
  await type(page, "// my new work");

  await drop(page, "Week 1", "// third");
  await type(page, "// a slip");
  await choose(page, "Open my earlier code");
  await shows(page, "// my new work");

  await drop(page, "Sets", "// fourth");
  assert.equal(await page.locator(".code-notice").count(), 0);
  await choose(page, "Copy from another exercise", "Week 1");
  await shows(page, "// my new work");
});

test("every replaced text can be restored after a reload, and a full storage gets a warning", async (t) => {
  const { page } = await lab.visit(t, { path: "#own/echo", calm: true });
  for (const text of ["// first", "// second"]) {
    await type(page, text);
    await choose(page, "Back to the starting code");
  }
  await page.reload();
  await showCode(page);
  await choose(page, "Restore older code", "// first");
  await shows(page, "// first");

  await page.evaluate(() => {
    const { setItem } = Storage.prototype;
    Storage.prototype.setItem = function (key, value) {
      if (key.includes("older-code")) throw new DOMException("full", "QuotaExceededError");
      setItem.call(this, key, value);
    };
  });
  await type(page, "// third");
  await choose(page, "Back to the starting code");
  await notice(page, "The code that was replaced is not stored");
  await press(page, "Copy the code");
  assert.equal(await page.getByRole("dialog").locator("textarea").inputValue(), "// third");
  assert.ok(await page.evaluate(() => Object.values(localStorage).includes("// second")));
});

test("a swap with an imported version loses no text to a full storage without a warning", async (t) => {
  const { page } = await lab.visit(t, { path: "#own/echo", calm: true });
  await type(page, "// mine");
  await page.evaluate(() => {
    localStorage.setItem("netsplit.imported-code.own/echo", '["// imported"]');
    const { setItem } = Storage.prototype;
    Storage.prototype.setItem = function (key, value) {
      if (value.includes(window.tooLong)) throw new DOMException("full", "QuotaExceededError");
      setItem.call(this, key, value);
    };
    window.tooLong = "// mine";
  });
  await choose(page, "Swap with other version 1");
  await notice(page, "The code that was replaced is not stored");
  await page.evaluate(() => (window.tooLong = "// imported"));
  await choose(page, "Swap with other version 1");
  await choose(page, "Swap with other version 1");
  await notice(page, "Your code is not stored");
  const stored = await page.evaluate(() => Object.values(localStorage).join());
  assert.ok(stored.includes("// mine") && stored.includes("// imported"), stored);
});

test("a tab follows the edits of another one, but not a cleared storage", async (t) => {
  const { page } = await lab.visit(t, { path: "#own/broadcast", calm: true });
  await type(page, "// older");
  const other = await page.context().newPage();
  await other.goto(page.url());
  await shows(other, "// older");
  await type(other, "// newer");
  await shows(page, "// newer");
  await notice(page, "changed in another tab");

  await page.evaluate(() => addEventListener("storage", ({ key }) => (window.isCleared ||= key === null)));
  await other.evaluate(() => localStorage.clear());
  await page.waitForFunction(() => window.isCleared);
  assert.equal(await code(page), "// newer");
});

test("a stage begins with the previous one's code, and the way to its starting code and back loses nothing", async (t) => {
  const { page } = await lab.visit(t, { path: "#own/echo", calm: true });
  await type(page, "// my echo");
  await dropText(page, EXERCISE.replace("[exercise]\n", '[exercise]\ncontinues = "own/echo"\n'));
  await notice(page, 'This is your code from "Echo"');
  await showCode(page);
  await shows(page, "// my echo");

  // Code that was only run is stored too, for the next stage.
  await page.locator("[data-key=run]").click();
  await page.waitForFunction(() => document.querySelector("netsplit-lab").app.code.drafts.textOf("mine") === "// my echo");
  await settled(page);

  await type(page, "// my set");
  await choose(page, "Continue my code from");
  await press(page, "Use the starting code");
  await shows(page, "const elements");
  await press(page, "Continue my code from");
  await shows(page, "// my echo");
  await choose(page, "Restore the replaced code");
  await shows(page, "// my set");
  await go(page, "#own/echo");
  await showCode(page);
  await shows(page, "// my echo");
});

test("a stage has an undo history of its own, and offers the previous stage's newer code", async (t) => {
  const { page } = await lab.visit(t, { path: "#own/raft-election", calm: true });
  const stage = async (name) => {
    await go(page, `#own/raft-${name}`);
    await opens(page, `own/raft-${name}`);
    await showCode(page);
  };
  await type(page, "// unfinished");
  await stage("log");
  await notice(page, "This is your code from");
  await pressInEditor(page, "ControlOrMeta+z");
  assert.equal(await code(page), "// unfinished");
  await press(page, /^Run$/);
  await stage("election");
  await type(page, "// finished");
  await stage("log");
  await notice(page, "previous stage is newer");
  await press(page, "Continue my code");
  await shows(page, "// finished");
});

test("an exercise from a file stays open in the run of a failed test", async (t) => {
  const { page } = await lab.visit(t, { path: "#own/echo", calm: true });
  await settled(page);
  await dropText(page, EXERCISE);
  await page.waitForFunction(() => document.querySelector("netsplit-lab").app.lab.plan().lesson);
  await showCode(page);
  await press(page, "Run the tests");
  await page.locator(".code-tests .failed button").last().click();
  await settled(page);
  const plan = await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.plan());
  assert.ok(JSON.parse(plan.design).test, "the test's run is open");
  assert.match(plan.lesson, /Pass both tests/);
});
