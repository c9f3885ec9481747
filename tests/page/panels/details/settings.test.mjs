import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../../support/harness.mjs";

const lab = laboratory();

const plan = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.plan());

test("a setting runs the scenario again with the actions taken so far, and a bad value is refused", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.getByRole("button", { name: /^Details/ }).click();
  await page.getByRole("tab", { name: "Settings" }).click();
  const heartbeat = page.getByLabel("Heartbeat interval");
  assert.equal(await heartbeat.inputValue(), "50", "in milliseconds");
  await page.evaluate(() => document.querySelector("netsplit-lab").app.actions.act({ crash: 0 }));
  await page.getByRole("button", { name: "Undo", disabled: false }).waitFor();
  await heartbeat.fill("80");
  await heartbeat.press("Enter");
  await page.waitForFunction(() =>
    document
      .querySelector("netsplit-lab")
      .app.lab.plan()
      .settings.some((each) => each.name === "heartbeat_us"),
  );
  assert.equal((await plan(page)).settings.find((each) => each.name === "heartbeat_us")?.value, 80_000);
  assert.deepEqual(
    (await plan(page)).interventions.map(({ action }) => action),
    [{ crash: 0 }],
  );

  // Clients stay clients when there are fewer servers.
  await page.getByLabel("Servers", { exact: true }).fill("3");
  await page.getByLabel("Servers", { exact: true }).press("Enter");
  await page.waitForFunction(() => document.querySelector("netsplit-lab").app.lab.plan().cluster.servers === 3);

  // What cannot be is refused with its range, and the field shows what is the case.
  await heartbeat.fill("0");
  await heartbeat.press("Enter");
  await page.getByText("Heartbeat interval must be").first().waitFor();
  assert.equal(await heartbeat.inputValue(), "80");
});
