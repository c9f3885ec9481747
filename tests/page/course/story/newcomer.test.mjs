// Somebody who has never been here: one thing to press, and a minute later they know why the cluster survived.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";

const lab = laboratory();

const WINDOWS = [
  ["a desktop", { size: sizes.desktop }],
  ["a telephone", { size: sizes.phone, touch: true }],
];

for (const [name, window] of WINDOWS) {
  test(`on ${name}: press what is filled until nothing is, and read in view that the writes survived, and why`, async (t) => {
    const { page } = await lab.visit(t, { ...window, path: "#raft/acknowledged-write" });
    const filled = page.locator("button.primary").filter({ visible: true });
    const pressed = [];
    for (;;) {
      await page.waitForFunction(
        () =>
          [...document.querySelectorAll("button.primary")].some((each) => each.checkVisibility()) ||
          document.querySelector(".story-end h3")?.checkVisibility(),
      );
      if (await page.locator(".story-end h3").isVisible()) break;
      assert.equal(await filled.count(), 1, "one thing to press");
      const label = await filled.innerText();
      pressed.push(label);
      assert.ok(pressed.length <= 6, pressed.join(", "));
      assert.ok(await inView(page, "button.primary"), `${label} is in view`);
      const done = await page.locator(".steps li.done").count();
      if (window.touch) await filled.tap();
      else await filled.click();
      if (label !== "What happened") {
        await page.waitForFunction((done) => document.querySelectorAll(".steps li.done").length > done, done);
      }
    }
    assert.equal(pressed[0], "Crash the leader");
    assert.match(await page.locator(".predicted").innerText(), /All are kept/);
    assert.ok(await inView(page, ".predicted"), "the answer is in view");
    assert.match(await page.locator(".answer + p").innerText(), /it rejects any candidate that lacks the write/);
    assert.ok(await inView(page, ".answer + p"), "the reason is in view");
    const next = page.locator(".primary").filter({ visible: true });
    assert.match((await next.allInnerTexts()).join("|"), /^Run again [^|]+$/, "one thing to press, still");
    await next.click();
    await page.getByLabel("Speed").selectOption({ label: "real time" });
    await page.waitForFunction(() => {
      const { lab } = document.querySelector("netsplit-lab").app;
      return lab.lessonParts().is_fix && lab.goal();
    });
    await page.locator(".next.primary").waitFor({ state: "attached" });
    if (window.touch) await page.getByRole("button", { name: "What happened" }).tap();
    assert.deepEqual(await next.allInnerTexts(), ["Next: How Raft works"]);
    assert.equal(await page.getByText("Make a prediction").count(), 0, "nothing is left to guess");
  });
}

/** Whether the beginning of something can be seen, and nothing lies over it. */
const inView = (page, selector) =>
  page.evaluate((selector) => {
    const element = [...document.querySelectorAll(selector)].find((each) => each.checkVisibility());
    const { left = -1, top = -1 } = element?.getBoundingClientRect() ?? {};
    const there = document.elementFromPoint(left + 8, top + 8);
    return there !== null && Boolean(element?.contains(there) || there.contains(element ?? null));
  }, selector);
