// Export and import of progress and code. Only the last test needs a browser.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { finished } from "../../support/course.mjs";
import { laboratory } from "../../support/harness.mjs";
import { importFromPage } from "../../support/in-node.mjs";
import { settled } from "../../support/reading.mjs";

const lab = laboratory();

// Node has no storage, so these modules work as in a browser that refuses it.
const { mergeProgress, progressText, readProgress, texts } = await importFromPage([
  "app/progress/progress-file.ts",
  "app/code/drafts.ts",
]);

const fileOf = (content) => JSON.stringify({ "netsplit-progress": 1, ...content });

test("an import keeps both sides' texts, a second one adds nothing, and refused storage is reported", () => {
  texts.set("mine own/echo", "here");
  texts.set("copy own/echo", "copied");
  const code = { "own/echo": ["there", "here", "there"], "A title 12": ["new", "older"], ["__proto__"]: [""] };
  const file = readProgress("a.json", fileOf({ finished: ["from/a-later-version"], code }));
  assert.deepEqual(mergeProgress(file), { further: ["own/echo", "A title 12"], isStored: false });
  assert.deepEqual(mergeProgress(file).further, []);
  assert.deepEqual(readProgress("b.json", progressText()), {
    ...file,
    code: { ...code, "own/echo": ["here", "copied", "there"] },
  });
});

test("a bad file is refused with its cause", () => {
  for (const [text, cause] of [
    [fileOf({}).slice(0, -1), /^a\.json is not JSON: /],
    ["null", /lacks the key netsplit-progress/],
    [fileOf({ "netsplit-progress": 2 }), /has format version 2,/],
    [fileOf({ finished: [1] }), /finished must be a list/],
    [fileOf({ finished: Array(10_001).fill("a") }), /at most 10,000/],
    [fileOf({ code: null }), /code must be an object/],
    [fileOf({ code: { echo: "text" } }), /code\["echo"\] must be a list/],
  ])
    assert.match(readProgress("a.json", text), cause);
});

test("released drafts are exported, and come back by Import and by a drop after the storage was deleted", async (t) => {
  const stored = JSON.parse(await readFile(new URL("../../../released/1b2b049/drafts.json", import.meta.url), "utf8"));
  const visit = await lab.visit(t, { path: "#own/broadcast", calm: true });
  const { page } = visit;
  const button = (name) => page.getByRole("button", { name, exact: true });
  const code = () => page.evaluate(() => document.querySelector("netsplit-lab").app.code.text);
  await page.evaluate((stored) => void Object.assign(localStorage, stored, { "netsplit.finished.own/echo": "1" }), stored);
  await button("Course").click();
  const [download] = await Promise.all([page.waitForEvent("download"), button("Export").click()]);
  const exported = await readFile(await download.path(), "utf8");
  for (const text of Object.values(stored)) assert.ok(exported.includes(JSON.stringify(text)), text);

  await page.evaluate(() => localStorage.clear());
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button("Import…").press("Enter")]);
  await chooser.setFiles(await download.path());
  await page.getByText("The file has 1 finished scenario and code for").waitFor();
  await visit.assertAccessible();
  const mine = stored["netsplit.code.mine own/broadcast"];
  assert.deepEqual([await finished(page), await code()], [["own/echo"], mine]);

  await page.evaluate(
    (text) => {
      localStorage.removeItem("netsplit.imported-code.own/broadcast");
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], "other.json"));
      dispatchEvent(new DragEvent("drop", { dataTransfer }));
    },
    fileOf({ code: { "own/broadcast": ["// dropped"] } }),
  );
  await page.getByText("The file has 0 finished scenarios").waitFor();
  await settled(page);
  await page.keyboard.press("Escape");
  for (const text of ["// dropped", mine]) {
    await button("File").click();
    await page.getByRole("menuitem", { name: "Swap with other version 1" }).click();
    assert.equal(await code(), text);
  }
});
