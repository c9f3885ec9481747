import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../support/harness.mjs";
import { caption, drawn, pause, pressAction, settled, twin, until } from "../support/reading.mjs";

const lab = laboratory();

test("take a region down by keyboard on a small screen, and read when its last user left", async (t) => {
  const { page } = await lab.visit(t, { path: "#router/region-down", size: sizes.phone, calm: true });
  await pause(page);
  const list = page.locator("netsplit-stage [role=listbox]");
  const active = () =>
    list.evaluate((list) => document.getElementById(list.getAttribute("aria-activedescendant") ?? "")?.textContent ?? "");
  await list.focus();
  for (let presses = 0; !(await active()).includes("us-east-1"); presses++) {
    assert(presses < 60, "the arrow key reaches Virginia");
    await page.keyboard.press("ArrowDown");
    await drawn(page);
  }
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: "Crash", exact: true }).press("Enter");
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(900e6));
  const said = await until(
    page,
    async () => (await twin(page)).find((text) => text.includes("us-east-1"))?.replaceAll("\u00a0", " ") ?? "",
    (text) => text.includes("gets 0 requests"),
  );
  assert.match(said, /The last user left after 1\d\d s: \d+ s for health checks and \d+ s for DNS caches\. .* 162 s\./);
});

test("the lesson stops when no request fails any more, and says so in German without English names", async (t) => {
  const { page } = await lab.visit(t, { path: "?lang=de#router/fast-checks", calm: true });
  assert.match(await page.locator("netsplit-story h2").first().innerText(), /30\u00a0s/, "a number stays with its unit");
  for (let done = 1; done <= 3; done++) {
    await page.locator("[data-key=step]").click();
    await settled(page);
    assert.ok((await page.locator(".steps li.done").count()) >= done, `step ${done} is done`);
  }
  assert.match(await caption(page), /Alle Anfragen von Nutzern in .* keine mehr an Virginia/);
  const said = (await twin(page)).join(" ");
  assert.match(said, /us-east-1\) bekommt 0 Anfragen/);
  assert.doesNotMatch(said, /pro Sekunde fehl|Ireland|users/);
});

test("the answer is in view on a phone, and a board does not cover it", async (t) => {
  const { page } = await lab.visit(t, { path: "?lang=de#router/region-down", size: sizes.phone, calm: true });
  const box = async (selector) => await page.locator(selector).first().boundingBox();
  const [tab, details] = [await box("#view-map"), await page.getByRole("button", { name: "Details" }).boundingBox()];
  assert(details.y < tab.y + tab.height, "tabs and checks share a row");
  await page.locator("[data-key='router.board.regions']").click();
  const [stage, sheet] = [await box("netsplit-stage canvas"), await box("dialog[open]")];
  assert(sheet.y >= stage.y + 0.8 * stage.height, `the sheet begins at ${sheet.y}`);
});

test("the time bar shows an outage's phases with one row of labels inside the track, and hours as h:min:s", async (t) => {
  const { page } = await lab.visit(t, { path: "#router/always-passes", calm: true });
  const seek = (us) => page.evaluate((us) => document.querySelector("netsplit-lab").app.time.seekTime(us), us);
  await page.locator("[data-key=step]").click();
  await pause(page);
  await seek(100e6);
  await page.locator(".marks .phase", { hasText: /DNS has not noticed: \d+\ss/ }).waitFor();
  assert.equal(await page.locator(".scrubber .marks text:not(.inside)").count(), 0);
  await seek(3_665.5e6);
  await page.locator(".now", { hasText: "1:01:05.500" }).waitFor();
});

test("each fault is listed by name, and the time bar names a failing region", async (t) => {
  const { page } = await lab.visit(t, { path: "#router/region-down", calm: true });
  await pause(page);
  for (const [board, group, name] of [
    ["Fail a region…", "Ireland", "Failing"],
    ["Fail a region…", "Oregon", "Crashed"],
    ["Break a link…", "Virginia", "Tokyo"],
  ]) {
    await pressAction(page, board);
    await page.getByRole("group", { name: group, exact: true }).getByRole("button", { name }).click();
    await page.keyboard.press("Escape");
  }
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(80e6));
  await page.getByRole("button", { name: "Details" }).click();
  await page.getByRole("tab", { name: "Faults" }).click();
  await page.locator("netsplit-faults").getByText("Ireland is failing").waitFor();
  assert.deepEqual(await page.locator("netsplit-faults li > span").allInnerTexts(), [
    "Oregon has crashed.",
    "Ireland is failing 100 % of its requests.",
    "The link between Virginia and Tokyo is broken.",
  ]);
  const bar = await page.evaluate(() => JSON.stringify(document.querySelector("netsplit-lab").app.lab.timeBar()));
  assert.match(bar, /Ireland starts failing/);
});

test("the German request form shows translated regions and sends their names", async (t) => {
  const { page } = await lab.visit(t, { path: "?lang=de#router/canary", calm: true });
  await page.keyboard.press("c");
  await page.locator("[name=verb]").selectOption("drain");
  await page.locator("[name=server]").selectOption({ label: "Irland" });
  await page.locator("dialog[open] form").evaluate((form) => form.requestSubmit());
  await until(
    page,
    () => caption(page),
    (text) => text.includes("Irland"),
  );
});
