// The base class of the page's elements, and the kind of run by which they decide.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { headless } from "../support/headless.mjs";
import { settled } from "../support/reading.mjs";

const lab = laboratory();

test("an element follows the run after it is moved or put back, but not while it is out of the page", async (t) => {
  const { page } = await lab.visit(t, { calm: true, path: "#raft/leader-crash" });
  await settled(page);
  const caption = await page.locator("netsplit-caption").elementHandle();
  const parent = await caption.evaluateHandle((element) => element.parentElement);
  const shows = async (text) => {
    await page.evaluate((text) => document.querySelector("netsplit-lab").app.caption.say(text), text);
    await settled(page);
    return (await caption.evaluate((element) => element.textContent)).includes(text);
  };
  await parent.evaluate((element, child) => element.append(child), caption);
  assert.ok(await shows("Moved."));
  await caption.evaluate((element) => element.remove());
  assert.ok(!(await shows("Removed.")));
  await parent.evaluate((element, child) => element.append(child), caption);
  assert.ok(await shows("Returned."));
});

test("each run has one kind, which its link keeps", async () => {
  const { Lab, unwrap } = await headless();
  for (const [source, name] of [
    [{ scenario: "raft/acknowledged-write" }, "lesson"],
    [{ scenario: "clock/how-it-works" }, "walkthrough"],
    [{ scenario: "clock/challenge-vector" }, "challenge"],
    [{ scenario: "own/echo" }, "exercise"],
    [{ scenario: "raft/play" }, "playground"],
    [{ system: "raft", free_play: true }, "playground"],
    [{ system: "raft" }, "custom"],
  ]) {
    const opened = unwrap(Lab.open(source));
    assert.equal(opened.kind().name, name);
    assert.deepEqual(unwrap(Lab.open({ link: unwrap(opened.link()) })).kind(), opened.kind());
  }
});
