/** What the tests and the benchmark of dragging share: an action along the time axis, and a line through the picture. */
import { hurry, main } from "./course.mjs";
import { isComplete } from "./lesson-layout.mjs";
import { boxOf, settled } from "./reading.mjs";

export const flags = (page) => page.locator("netsplit-flags").getByRole("slider");

/** Takes the open lesson's steps until its ending. */
export async function playToEnding(page) {
  await settled(page);
  for (let presses = 0; !(await isComplete(page)); presses++) {
    if (presses > 30) throw new Error("the lesson does not end");
    if (await main(page).isVisible()) await main(page).click();
    else await page.keyboard.press("PageDown");
    await hurry(page);
    await settled(page);
  }
}

/** The place of a time in the window: on the picture's axis if it has one, and otherwise on the time bar. */
export const xOf = (page, at_us) =>
  page.locator(".scrubber input").evaluate((input, at_us) => {
    const stage = /** @type {any} */ (document.querySelector("#stage"));
    const targets = stage.app.lab.targets(stage.view, { ...stage.options(), focus: "time-axis" });
    const marks = targets.filter(({ id }) => id.startsWith("axis-time:"));
    const knots = marks.map(({ id, x, width }) => ({ us: Number(id.split(":")[1]), x: x + width / 2 }));
    const [a, b] = [knots.findLast(({ us }) => us <= at_us), knots.find(({ us }) => us > at_us)];
    if (a && b) return stage.getBoundingClientRect().left + a.x + ((at_us - a.us) / (b.us - a.us)) * (b.x - a.x);
    const { left, width } = input.getBoundingClientRect();
    return left + 8 + ((at_us - input.min) / (input.max - input.min)) * (width - 16);
  }, at_us);

/** Whether the picture has a time axis. */
export const hasAxis = (page) =>
  page.locator("#stage").evaluate((stage) => {
    const targets = stage.app.lab.targets(stage.view, { ...stage.options(), focus: "time-axis" });
    return targets.some(({ id }) => id.startsWith("axis-time:"));
  });

/** Presses the mouse on a flag. Returns a function that moves it to a time. */
export async function grasp(page, flag) {
  const box = await boxOf(flag);
  const [x, y] = [box.x + Math.min(12, box.width / 2), box.y + box.height / 2];
  const offset = x - (await xOf(page, Number(await flag.getAttribute("aria-valuenow"))));
  await page.mouse.move(x, y);
  await page.mouse.down();
  return async (at_us) => page.mouse.move((await xOf(page, at_us)) + offset, y, { steps: 2 });
}

/**
 * A short line that parts two nodes of the main stage, on the page: along the first gap between lanes, or else across the way from
 * the first node to the farthest one.
 */
export const partingLine = (page) =>
  page.locator("#stage").evaluate((stage) => {
    const { lab } = stage.app;
    const all = stage.view === "cluster" ? lab.targets(stage.view, stage.options()) : lab.stands(stage.view, stage.options());
    const places = all
      .filter(({ id }) => /^(node|stand):/.test(id))
      .map(({ id, x, y, width, height }) => ({ node: Number(id.split(":")[1]), x: x + width / 2, y: y + height / 2 }));
    if (places.length < 2) throw new Error(`the view ${stage.view} has no places`);
    const [first] = places;
    const distance = ({ x, y }) => Math.hypot(x - first.x, y - first.y);
    const others = places.filter((place) => distance(place) > 0).sort((a, b) => distance(a) - distance(b));
    const hasLanes = stage.view !== "cluster" && all.some(({ width }) => width > 0);
    const other = hasLanes ? others[0] : others.at(-1);
    const box = stage.getBoundingClientRect();
    const end = (reach) => ({
      x: box.x + (first.x + other.x) / 2 + (reach * (other.y - first.y)) / distance(other),
      y: box.y + (first.y + other.y) / 2 - (reach * (other.x - first.x)) / distance(other),
    });
    return { from: end(-50), to: end(50), nodes: [first.node, other.node] };
  });

/** Presses the mouse at one point, and moves it to another. */
export async function holdDrag(page, { from, to }) {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 4 });
}
