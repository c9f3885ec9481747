// A restless visitor presses random controls, Back, Forward and Reload. The page must neither throw nor show its failure screen.
// The controls are found by their roles alone. NETSPLIT_SEED chooses other steps. A playing run makes a repetition inexact.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../support/harness.mjs";
import { drawn, historyAtRest } from "../support/reading.mjs";

const lab = laboratory();

const SEED = Number(process.env.NETSPLIT_SEED ?? 1);
const STEPS = 50;
const STARTS = ["", "#raft/play", "#lock/step-by-step", "#clock/play", "#router/play"];
const TEXTS = ["", "0", "3", "-1", "S1", "leader crash", "<b>"];

/** A linear congruential generator of numbers from 0 to below 1. */
function randomNumbers(seed) {
  let state = Math.imul(seed, 0x9e3779b1);
  return () => {
    state = Math.imul(state, 1664525) + 1013904223;
    return (state >>> 0) / 2 ** 32;
  };
}

/**
 * Runs in the page. It scrolls to a random control that a pointer can reach, and marks it in `window.chosen`.
 * @returns its description and its center, or null if there is none
 */
function chooseControl({ random, takesOptions }) {
  const roles = ["button", "tab", "menuitem", "radio", "checkbox", "switch", "slider", "link", "textbox"];
  if (takesOptions) roles.push("option");
  const selector = ["button, a[href], input, select, textarea, summary", ...roles.map((role) => `[role=${role}]`)].join();
  const leavesLab = (each) => each.matches("a") && (each.target !== "" || each.pathname !== location.pathname);
  const isUsable = (each) => each.checkVisibility({ visibilityProperty: true }) && !each.disabled && !leavesLab(each);
  const scope = document.querySelector("[role=menu]:popover-open") ?? [...document.querySelectorAll(":modal")].at(-1) ?? document;
  const controls = [...scope.querySelectorAll(selector)].filter(isUsable);
  while (controls.length > 0) {
    const [control] = controls.splice(Math.floor(random * controls.length), 1);
    control.scrollIntoView({ block: "nearest", inline: "nearest" });
    const { left, top, width, height } = control.getBoundingClientRect();
    const [x, y] = [left + width / 2, top + height / 2];
    const seen = document.elementFromPoint(x, y);
    // An option of the stage stands where the canvas draws its node or message.
    if (!control.contains(seen) && !(control.role === "option" && seen?.matches("canvas"))) continue;
    window.chosen = control;
    const label = control.ariaLabel ?? (control.labels?.[0] ?? control).textContent;
    const name = `${control.role ?? control.localName} "${label.trim().replaceAll(/\s+/g, " ").slice(0, 50)}"`;
    return { name, x, y, options: control.options?.length ?? 0, takesText: control.matches(":read-write") };
  }
  return null;
}

/** Runs in the page. A select's list is no part of the page, so a pointer cannot reach it. */
function selectOption(index) {
  window.chosen.selectedIndex = index;
  for (const type of ["input", "change"]) window.chosen.dispatchEvent(new Event(type, { bubbles: true }));
}

async function pressControl(page, random, steps) {
  // The many nodes, messages and events of a picture would crowd out the other controls.
  const control = await page.evaluate(chooseControl, { random: random(), takesOptions: random() < 0.2 });
  if (!control) return;
  const choice = random();
  if (control.options > 0) {
    const index = Math.floor(choice * control.options);
    steps.push(`${control.name}: option ${index}`);
    return page.evaluate(selectOption, index);
  }
  const text = TEXTS[Math.floor(choice * TEXTS.length)];
  steps.push(control.takesText ? `${control.name}: type "${text}"` : control.name);
  await page.mouse.click(control.x, control.y);
  if (control.takesText) await page.keyboard.insertText(text);
}

/** Presses Back or Forward, unless that would leave the lab. */
async function travel(page, direction, steps) {
  await historyAtRest(page);
  if (!(await page.evaluate((direction) => navigation[`canGo${direction}`], direction))) return;
  steps.push(direction);
  await page[`go${direction}`]();
}

async function takeStep(visit, random, steps) {
  const { page } = visit;
  const kind = random();
  if (kind < 0.82) return pressControl(page, random, steps);
  if (kind < 0.91) return travel(page, "Back", steps);
  if (kind < 0.95) return travel(page, "Forward", steps);
  steps.push(kind < 0.98 ? "Escape" : "Reload");
  if (kind < 0.98) return page.keyboard.press("Escape");
  await page.reload();
  await visit.started();
}

async function assertUnharmed({ page, complaints }) {
  await drawn(page);
  assert.deepEqual(complaints, []);
  const failure = await page.evaluate(() => document.querySelector("netsplit-failure:not([hidden])")?.innerText ?? null);
  assert.equal(failure, null);
}

const cases = ["laptop", "phone"].flatMap((size) => STARTS.map((path) => ({ size, path })));

for (const [n, { size, path }] of cases.entries()) {
  test(`${STEPS} random steps from "${path}" on a ${size} cause no error`, async (t) => {
    const visit = await lab.visit(t, { path, size: sizes[size], calm: n % 2 === 0 });
    // With a listener, the browser opens no window to choose a file.
    visit.page.on("filechooser", () => {});
    const random = randomNumbers(SEED * cases.length + n);
    const steps = [];
    try {
      while (steps.length < STEPS) {
        await takeStep(visit, random, steps);
        await assertUnharmed(visit);
      }
    } catch (cause) {
      throw new Error([`NETSPLIT_SEED=${SEED} failed after these steps:`, ...steps].join("\n  "), { cause });
    }
  });
}
