// The code that 1b2b049 left with its users still opens: a link, an exercise's file, and stored drafts.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { headless } from "../support/headless.mjs";
import { go, settled } from "../support/reading.mjs";

const lab = laboratory();

const read = (name) => readFileSync(new URL(`../../released/1b2b049/${name}`, import.meta.url), "utf8");
const { link, ...sent } = JSON.parse(read("code-link.json"));
const EXERCISE = read("exercise-own.toml");

const press = (page, name) => page.getByRole("button", { name, exact: true }).click();

test("a link with code gives the sender's run after Run", async (t) => {
  const { page } = await lab.visit(t, { path: link, calm: true });
  await press(page, "Run");
  await settled(page);
  const opened = await page.evaluate(() => {
    const { lab, code } = document.querySelector("netsplit-lab").app;
    return { code: code.text, fingerprint: lab.fingerprint(), event: lab.cursor().event };
  });
  assert.deepEqual(opened, sent);
});

test("an exercise's file fails its starting code in a crash, and passes code that saves", async (t) => {
  const { Lab, readScenario } = await headless();
  const { value: run } = Lab.open({ plan: readScenario("exercise.toml", EXERCISE).value.plan });
  t.after(() => run.free());
  const failed = async (code) => (await run.testCode(code)).value.tests.filter(({ failure }) => failure).map(({ name }) => name);
  assert.deepEqual(await failed(run.exercise().code), ["Crashes"]);
  const saving = `const all = new Set(node.saved);
    node.on("add", async ({ element }) => void (await node.save([...all.add(element)])));
    node.on("read", () => ({ value: [...all] }));`;
  assert.deepEqual(await failed(saving), []);
});

test("every stored draft can be reached: the reader's own, a replaced one, an edited copy, and that of a file", async (t) => {
  const prepare = (page) =>
    page.addInitScript((stored) => void Object.assign(localStorage, stored), JSON.parse(read("drafts.json")));
  const { page } = await lab.visit(t, { path: "#own/broadcast", calm: true, prepare });
  const shows = (text) => page.locator(".cm-content").getByText(text).waitFor();
  await shows("// My broadcast: Grüße.");

  await press(page, "File");
  await page.getByRole("menuitem", { name: "Restore the replaced code" }).click();
  await shows("// My first attempt.");

  await go(page, link);
  await press(page, "Show my edited copy");
  await shows("// My edit of shared code.");

  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "exercise.toml"));
    dispatchEvent(new DragEvent("drop", { dataTransfer }));
  }, EXERCISE);
  await shows("// My set.");
});
