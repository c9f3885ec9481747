// The History view of runs and files.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { laboratory } from "../../support/harness.mjs";

const lab = laboratory();
const calm = { calm: true };

const line = (process, type, f, value) => `${JSON.stringify({ process, type, f, value })}\n`;
const done = (process, f, value) => line(process, "invoke", f, f === "read" ? null : value) + line(process, "ok", f, value);
const many = (length, make) => Array.from({ length }, (_, n) => make(n)).join("");

const drop = (page, content) =>
  page.evaluate((content) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], "results.txt"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, content);

const verdict = (page, hasText) => page.locator(".history-verdict", { hasText }).waitFor();
const operations = (page) => page.locator("netsplit-lanes").getByRole("option");
const shows = (page, hasText) => operations(page).filter({ hasText }).first().waitFor();

test("the evidence of a stale read leads to the History view, which Share saves with the chosen model", async (t) => {
  const visit = await lab.visit(t, { ...calm, path: "#raft/local-leader-read" });
  const { page } = visit;
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(4_000_000));
  await page.locator("netsplit-views .chip.violated").click();
  await page.locator("netsplit-properties").getByRole("button", { name: "Show evidence" }).click();
  await verdict(page, /^Not linearizable\. Client\s\d read .*, although/);
  await shows(page, /read .*part of the contradiction/);
  await visit.assertAccessible();
  await page.getByRole("button", { name: "Monotonic writes" }).click();
  await verdict(page, "Monotonic writes: passes.");

  await page.getByRole("button", { name: "Share" }).click();
  assert.match((await savePicture(page)).svg, />Monotonic writes: passes/);
});

test("a file is judged again with another initial value or model", async (t) => {
  const { page } = await lab.visit(t, calm);
  await page.getByRole("button", { name: "Course" }).click();
  const buffer = Buffer.from(done(1, "write", 1) + done(2, "read", 0));
  await page.locator(".open-file input[type=file]").setInputFiles({ name: "a.json", mimeType: "text/plain", buffer });
  await verdict(page, "Not linearizable.");
  assert.equal(await page.getByLabel("Data type").inputValue(), "register");
  const initial = page.getByLabel("Initial value");
  await initial.fill("5");
  await initial.press("Enter");
  await verdict(page, "no client had written that value");
  await initial.fill("0");
  await initial.press("Enter");
  await verdict(page, "although client 1's “write 1” was acknowledged");
  await page.getByLabel("Consistency model").selectOption("sequential");
  await verdict(page, /^Sequentially consistent/);
  await shows(page, "client 2: read 0, lines 3 and 4, number 1 in the order");
});

test("a late read fails linearizability with its likely cause, and passes eventual consistency", async (t) => {
  const visit = await lab.visit(t, calm);
  const { page } = visit;
  await drop(page, done(1, "write", 1) + done(2, "read", null) + done(2, "read", 1));
  await verdict(page, /^Not linearizable\..*does pass the model eventual/);
  const cause = page.getByRole("dialog").getByText(/Knossos/);
  await cause.waitFor();
  await visit.assertAccessible();
  await page.getByLabel("Consistency model").selectOption("eventual");
  await verdict(page, "Eventually consistent. The only final read holds every acknowledged update.");
  await cause.waitFor({ state: "detached" });
});

test("a long history opens at its evidence, and keys move through it", async (t) => {
  const { page } = await lab.visit(t, calm);
  await drop(page, many(20_000, (n) => done(n % 5, "write", n)) + done(7, "read", 0));
  await shows(page, "client 7: read 0, lines 40001 and 40002");
  await shows(page, "client 0: write 0, lines 1 and 2");
  const list = page.locator("netsplit-lanes").getByRole("listbox");
  await list.press("Home");
  for (let n = 0; n < 30; n += 1) await list.press("ArrowDown");
  assert.match(await list.getByRole("option", { selected: true }).textContent(), /write 30,/);
  await page.getByRole("button", { name: "Later operations" }).click();
  assert.match(await operations(page).first().textContent(), /write 31,/);
  await page.getByLabel("Position in the history").fill("9000");
  await shows(page, "write 9000,");
  await page.getByRole("button", { name: "Evidence", exact: true }).click();
  await shows(page, "client 7: read 0");
});

test("a file that is cut off is refused with line and column", async (t) => {
  const { page } = await lab.visit(t, calm);
  await drop(page, "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f");
  await verdict(page, "This history cannot be checked.");
  assert.match(await page.locator(".findings").innerText(), /Line 2, column \d+:/);
  assert.equal(await page.getByRole("button", { name: "Save a picture (SVG)" }).count(), 0);
});

async function open(page, name, buffer) {
  await page.getByRole("button", { name: "Course" }).click();
  await page.locator(".open-file input[type=file]").setInputFiles({ name, mimeType: "application/octet-stream", buffer });
}

test("a file in gzip is read, and its faults are in the verdict, the lanes and the picture", async (t) => {
  const visit = await lab.visit(t, calm);
  const { page } = visit;
  await open(page, "history.edn.gz", gzipSync(await readFile("examples/histories/partition.edn")));
  await verdict(page, /^Not linearizable\..*overlaps 2\sfaults: partition and pause/);
  assert.match(await page.locator(".history-evidence").innerText(), /fault: partition \(majority\), 1\.500\ss to 4\.200\ss/);
  assert.match(await page.locator(".lanes-faults").textContent(), /fault: pause \(n3\)/);
  await visit.assertAccessible();
  const { name, svg } = await savePicture(page);
  assert.equal(name, "history.svg");
  assert.match(svg, />majority: 1\.500 s to 4\.200 s</);
});

test("damaged gzip and other archives are named", async (t) => {
  for (const [buffer, says] of [
    [gzipSync(done(1, "write", 1)).subarray(0, 30), /gzip, but it is cut off/],
    [Buffer.from("\xfd7zXZ\0\0\x04", "latin1"), /packed with xz/],
  ]) {
    const { page } = await lab.visit(t, calm);
    await open(page, "history", buffer);
    await page.getByText(says).waitFor();
  }
});

test("joined logs are unknown until they are ordered by time", async (t) => {
  const { page } = await lab.visit(t, calm);
  const times = [30, 40, 10, 20];
  await drop(
    page,
    (done(1, "read", null) + done(2, "write", 1)).replaceAll("}", () => `,"time":${times.shift()}}`),
  );
  await verdict(page, /^Linearizability: unknown\. The lines are out of order/);
  await page.getByLabel("Order by time").check();
  await verdict(page, "Not linearizable.");
});

test("a hard history is unknown at first, and a longer search decides it", async (t) => {
  const { page } = await lab.visit(t, calm);
  // No subset of even additions gives an odd sum.
  const additions = (type) => many(14, (n) => line(n, type, "add", 2 << n));
  await drop(page, additions("invoke") + done(99, "read", (2 << 14) - 3) + additions("ok"));
  await verdict(page, "Linearizability: unknown.");
  await page.getByText("The page does not respond during this search").waitFor();
  await page.getByRole("button", { name: "Search longer" }).click();
  await verdict(page, "Not linearizable.");
});

async function savePicture(page) {
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save a picture (SVG)" }).click();
  const file = await download;
  return { name: file.suggestedFilename(), svg: await readFile(await file.path(), "utf8") };
}

const writesIn = (text) => [...new Set(text.match(/write \d+/g))];

test("the picture of a file has the verdict and the operations on screen", async (t) => {
  const { page } = await lab.visit(t, calm);
  await drop(
    page,
    many(200, (n) => done(n % 40, "write", n)),
  );
  await page.getByLabel("Consistency model").selectOption("sequential");
  await verdict(page, /^Sequentially consistent/);
  await page.getByLabel("Position in the history").fill("100");
  await shows(page, "write 100,");
  const { name, svg } = await savePicture(page);
  assert.equal(name, "results.svg");
  assert.match(svg, />Sequentially consistent/);
  assert.deepEqual(writesIn(svg), writesIn((await operations(page).allTextContents()).join()));
  await page.evaluate(() => document.querySelector("netsplit-lab").app.settings.set("theme", "dark"));
  assert.equal((await savePicture(page)).svg, svg, "a saved picture is always on white");
});
