/** A sample of the course, for the tests that do not walk all of it. */
import assert from "node:assert/strict";
import { headless } from "./headless.mjs";

/**
 * The cards of the first lesson that opens in each view. A pair of runs counts as a view of its own, and walkthroughs are left out.
 * @param {...string} others the ids of further scenarios
 * @returns {Promise<{ id: string, takeaway: string }[]>}
 */
export async function oneLessonPerView(...others) {
  const { Lab, scenarios, course } = await headless();
  const cards = scenarios();
  const walkthroughs = course().playgrounds.map(({ walkthrough }) => walkthrough);
  const firstByView = new Map();
  for (const { id } of cards.filter(({ id, kind }) => kind === "lesson" && !walkthroughs.includes(id))) {
    const { value: lab } = Lab.open({ scenario: id });
    const view = lab.plan().second ? "pair" : lab.scenario().view;
    lab.free();
    if (!firstByView.has(view)) firstByView.set(view, id);
  }
  assert.ok(firstByView.size >= 10, `${firstByView.size} views`);
  const ids = new Set([...firstByView.values(), ...others]);
  return [...ids].map((id) => cards.find((card) => card.id === id));
}
