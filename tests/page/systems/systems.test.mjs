// What each system shows of itself: drawn, told to those who do not see it, and with room on a telephone.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../support/harness.mjs";
import { misplaced } from "../support/layout.mjs";
import { drawn, go, opens, twin } from "../support/reading.mjs";

const lab = laboratory();

const SHOWN = [
  ["clock/vectors-tell", "clocks", [/S3 at .*: receives \(1, 2, 1\)/]],
  ["clock/siblings", "clocks", [/running/, /x = 2, x = 3/]],
  [
    "lock/clock-jump-unfenced",
    "leases",
    [/Client 1, token 1: Relies on the lock/, /Client 2, token 2: .*holds the lock/, /Lock service.*: Held by client 2/],
  ],
  ["rpc/id-per-attempt", "requests", [/1 took effect more than once/]],
  ["rpc/metastable", "plot", [/In second (9|1\d),/]],
  ["router/region-down", "map", [/Virginia \(us-east-1\) gets \d+ requests/, /Checker \w+ finds every region healthy/]],
  ["region/writer-fails", "lanes", [/^Virginia since .*\d+ writes/, /^Writes lost: 0/]],
];

const isTold = (texts, patterns) => patterns.every((says) => texts.some((text) => says.test(text)));

/** Lets a fifth of a second pass in the run, and waits until that is drawn. */
async function advance(page) {
  const at_us = await page.evaluate(async () => {
    const { lab, time } = document.querySelector("netsplit-lab").app;
    await time.seekTime(lab.cursor().at_us + 200_000);
    return lab.cursor().at_us;
  });
  await drawn(page);
  assert.ok(at_us < 100e6, "the stage tells it within 100 s");
}

test("what a system shows is told, too, and fits a telephone", async (t) => {
  const visit = await lab.visit(t, { size: sizes.phone, theme: "dark", touch: true, calm: true });
  const { page } = visit;
  for (const [scenario, view, told] of SHOWN) {
    await go(page, `#${scenario}`);
    await opens(page, scenario);
    await page.locator(`#view-${view}[aria-selected=true]`).waitFor();
    while (!isTold(await twin(page), told)) await advance(page);
    assert.deepEqual(await misplaced(page, { touch: true }), [], scenario);
    await visit.assertAccessible();
  }
});
