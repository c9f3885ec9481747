// One whole scenario with the screen switched off: nothing is used but keys, what is announced, and what the browser tells a
// screen reader about the thing that has the focus.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { drawn } from "../support/reading.mjs";

const lab = laboratory();

/** Somebody who hears the page. */
async function listener(page) {
  await page.evaluate(() => {
    const heard = [];
    Object.assign(window, { heard });
    new MutationObserver((changes) => {
      const regions = new Set(
        changes.map(({ target }) =>
          (target instanceof Element ? target : target.parentElement)?.closest("[role=status], [role=alert]"),
        ),
      );
      for (const region of regions) {
        const text = region?.textContent?.trim();
        if (region && text) heard.push({ text, urgent: region.getAttribute("role") === "alert", at: performance.now() });
      }
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
  });
  const session = await page.context().newCDPSession(page);
  await session.send("Accessibility.enable");
  return {
    /** @returns everything announced so far */
    heard: () => page.evaluate(() => Reflect.get(window, "heard")),

    /** @param what waits until it is announced */
    async hears(what) {
      const found = await page.waitForFunction(
        ({ source, flags }) => Reflect.get(window, "heard").find((each) => new RegExp(source, flags).test(each.text)),
        { source: what.source, flags: what.flags },
      );
      return (await found.jsonValue()).text;
    },

    /** What a screen reader says of the thing that has the focus: of a list, of its active option. */
    async focus() {
      const { result } = await session.send("Runtime.evaluate", {
        expression: `(() => {
          const focused = document.activeElement;
          const active = focused.getAttribute("aria-activedescendant");
          return active ? document.getElementById(active) : focused;
        })()`,
      });
      const { nodes } = await session.send("Accessibility.getPartialAXTree", {
        objectId: result.objectId ?? "",
        fetchRelatives: false,
      });
      const node = nodes[0];
      // Nothing has the focus, or something that is not told.
      if (!node || node.ignored) return "nothing";
      return `${node.role?.value}: ${node.name?.value ?? ""} ${node.description?.value ?? ""}`.trim();
    },

    /** @param what presses Tab until the focus is on it */
    async tabTo(what) {
      const passed = [];
      for (let n = 0; n < 40; n += 1) {
        await page.keyboard.press("Tab");
        const now = await this.focus();
        passed.push(now);
        if (what.test(now)) return now;
      }
      throw new Error(`Tab never comes to ${what}: ${passed.join("; ")}`);
    },

    /** @param what walks with a key until the focus is on it */
    async walkTo(what, key = "ArrowDown") {
      for (let n = 0; n < 40; n += 1) {
        await drawn(page);
        const now = await this.focus();
        if (what.test(now)) return now;
        await page.keyboard.press(key);
      }
      throw new Error(`${key} never comes to ${what}: ${await this.focus()}`);
    },
  };
}

test("by ear alone: crash the leader, hear who takes over and that the writes are there, and learn why", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const ear = await listener(page);

  // Who leads? The cluster is one list.
  await ear.tabTo(/^(listbox|option): /);
  const leader = /S\d/.exec(await ear.walkTo(/S\d.*leader/))?.[0];
  assert.ok(leader);

  // The story's one step, and what it did.
  await ear.tabTo(/^button: Crash the leader/);
  await page.keyboard.press("Enter");
  assert.match(await ear.hears(new RegExp(`You crash ${leader}`)), /leader of term 1/);

  // The button is now the next step; the focus is still on it.
  await ear.walkTo(/^button: Play to the next step See which server becomes leader/, "Shift");
  await page.keyboard.press("Enter");
  const elected = await ear.hears(/becomes leader of term 2/);
  const next = /S\d/.exec(elected)?.[0] ?? "";
  assert.notEqual(next, leader);
  await ear.hears(/The scenario is complete/);

  // The focus is on what happened; it says why.
  assert.match(await ear.focus(), /^heading: What happened/);
  const told = await page.evaluate(() => document.activeElement?.parentElement?.textContent ?? "");
  assert.match(told, /acknowledges a write only when a majority/);

  // The list tells the same: one is crashed, another leads.
  await ear.tabTo(/^(listbox|option): /);
  assert.match(await ear.walkTo(new RegExp(`: ${leader}\\b`)), /crashed/);
  assert.match(await ear.walkTo(new RegExp(`: ${next}\\b.*leader`), next > leader ? "ArrowDown" : "ArrowUp"), /term 2/);

  // Why could it become leader? The event that made it one has its reasons behind a button.
  await ear.tabTo(/^slider: /);
  await page.keyboard.press("PageUp");
  await drawn(page);
  for (let n = 0; n < 60 && !/becomes leader/.test((await ear.heard()).at(-1)?.text ?? ""); n += 1) {
    await page.keyboard.press("PageUp");
    await drawn(page);
  }
  assert.match((await ear.heard()).at(-1)?.text ?? "", /becomes leader of term 2/);
  assert.match(await ear.focus(), /^slider: /);
  await ear.tabTo(/^button: Why/);
  await page.keyboard.press("Enter");
  await ear.hears(/Line: with votes from a majority, become the leader\. S\d: is 3\sof\s5 a majority\? Yes/);
  await page.keyboard.press("Escape");
  await drawn(page);
  assert.match(await ear.focus(), /^button: Why/);
});

test("whoever opens the page can listen to its story: what plays by itself is announced once they have pressed something", async (t) => {
  const { page } = await lab.visit(t, {
    started: false,
    prepare: async (page) => {
      await page.addInitScript(() => {
        const heard = [];
        Object.assign(window, { heard });
        let told = 0;
        new MutationObserver((changes) => {
          for (const { target } of changes) {
            if (!(target instanceof Element)) continue;
            if (target.matches("netsplit-caption [role=status]")) heard.push(target.textContent ?? "");
            if (target.matches(".caption-text") && (told += 1) === 4) console.info("the story is told");
          }
        }).observe(document, { subtree: true, childList: true });
      });
    },
  });
  // A look at the page would count as somebody's doing.
  await page.waitForEvent("console");
  assert.deepEqual(await page.evaluate(() => Reflect.get(window, "heard").filter(Boolean)), []);
  await page.locator("button.primary").click();
  await page.waitForFunction(() => Reflect.get(window, "heard").some((text) => text.startsWith("You crash S1")));
});

test("while it plays, a sentence that comes within two seconds is spoken later, and the last one in the end", async (t) => {
  const { page } = await lab.visit(t, { calm: true, clock: true });
  const ear = await listener(page);
  const say = (text) => page.evaluate((text) => document.querySelector("netsplit-lab").app.caption.say(text), text);
  const heard = async () => (await ear.heard()).map(({ text }) => text).filter((text) => /^(one|two|three|four)$/.test(text));
  // What the run tells keeps out of the way, and time passes when it is let.
  await page.evaluate(() => {
    const { app } = document.querySelector("netsplit-lab");
    const follow = app.caption.follow.bind(app.caption);
    app.caption.follow = (cued) => /^(one|two|three|four)$/.test(cued.caption?.text) && follow(cued);
    app.time.play();
  });
  await page.clock.pauseAt(new Date(Date.now() + 3_600_000));
  await say("one");
  await page.clock.runFor(100);
  assert.deepEqual(await heard(), ["one"]);
  await say("two");
  await page.clock.runFor(1000);
  await say("three");
  await page.clock.runFor(800);
  assert.deepEqual(await heard(), ["one"], "too soon");
  await page.clock.runFor(200);
  assert.deepEqual(await heard(), ["one", "three"]);
  await say("four");
  await page.clock.runFor(100);
  assert.deepEqual(await heard(), ["one", "three"], "too soon");
  await page.keyboard.press("k");
  await page.clock.runFor(100);
  assert.deepEqual(await heard(), ["one", "three", "four"]);
});

test("the same violation, met again, is announced again", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/even-majority", calm: true });
  const ear = await listener(page);
  await page.keyboard.press("k");
  await ear.hears(/^Time waits here/);
  await page.keyboard.press("k");
  const violation = await ear.hears(/violated/);
  await page.locator("[role=alert]", { hasText: violation }).waitFor({ state: "attached" });
  await page.keyboard.press("ArrowLeft");
  await page.waitForFunction(() => document.querySelector("netsplit-caption [role=alert]")?.textContent === "");
  await page.keyboard.press("k");
  await page.waitForFunction(
    (text) => Reflect.get(window, "heard").filter((each) => each.urgent && each.text === text).length === 2,
    violation,
  );
});
