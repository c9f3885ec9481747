/** Timers on the node's monotonic clock. */

import { LIMITS } from "../limits.ts";
import { watch } from "./promises.ts";
import { currentLine, flood, type Line, placeOf, step } from "./step.ts";

type Timer = { id: number; atUs: number; delayUs: number; repeats: boolean; run: () => void; line: Line };

const DELAY_MS_MAX = 2 ** 31;
/** The pending timers beyond which a new one gets no line of its own. Stack traces would make a runaway loop slow to halt. */
const TRACED_MAX = 500;
/** The timers of one moment whose stacks are searched for a runaway. */
const BURST = { from: 500, to: 520 };

/** The pending timers, ordered by time and then by id. */
const queue: Timer[] = [];
const byId: Map<unknown, Timer> = new Map();
let lastId = 0;
/** The number of timers that were started at one moment. */
let burst = { atUs: 0, timers: 0 };

/** Starts a timer and returns its id. It takes at least 1 ms, so that time advances. */
export function addTimer(
  run: () => void,
  ms: unknown,
  line = queue.length < TRACED_MAX ? currentLine() : step.line,
  repeats = false,
) {
  if (queue.length >= LIMITS.timers || isRunaway()) flood("memory");
  const delayUs = Math.round(Math.min(Math.max(Number(ms) || 0, 1), DELAY_MS_MAX) * 1000);
  schedule({ id: ++lastId, atUs: 0, delayUs, repeats, run, line });
  return lastId;
}

/** Whether a flood of timers comes from a line that cannot be right. Reaching the limit would take seconds for a whole cluster. */
function isRunaway() {
  if (burst.atUs !== step.nowUs) burst = { atUs: step.nowUs, timers: 0 };
  if (++burst.timers < BURST.from || burst.timers > BURST.to) return false;
  const { lines } = placeOf(new Error());
  return watch.hints.runaways.some(([first, last]) => lines.some((line) => first <= line && line <= last));
}

function schedule(timer: Timer) {
  timer.atUs = step.nowUs + timer.delayUs;
  // Most timers begin and end as the last one, and QuickJS's `splice` is slow.
  if (timer.atUs > (queue[queue.length - 1]?.atUs ?? 0)) queue.push(timer);
  else queue.splice(indexOf(timer), 0, timer);
  byId.set(timer.id, timer);
}

function indexOf({ atUs, id }: Timer) {
  let low = 0;
  for (let high = queue.length; low < high; ) {
    const middle = (low + high) >> 1;
    const other = queue[middle] as Timer;
    if ((other.atUs - atUs || other.id - id) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

export function clearTimer(id: unknown) {
  const timer = byId.get(id);
  if (!timer) return;
  if (timer === queue[queue.length - 1]) queue.pop();
  else queue.splice(indexOf(timer), 1);
  byId.delete(id);
}

export const nextWakeUs = () => queue[0]?.atUs;

/** Runs the first timer if it is due, and returns whether it was. */
export function runDueTimer() {
  const timer = queue[0];
  if (!timer || timer.atUs > step.nowUs) return false;
  queue.shift();
  if (timer.repeats) schedule(timer);
  else byId.delete(timer.id);
  step.line = timer.line;
  timer.run();
  return true;
}

const starter =
  (name: string, repeats: boolean) =>
  (callback: unknown, ms: unknown, ...args: unknown[]) => {
    if (typeof callback !== "function") throw new TypeError(`${name} needs a function, as in ${name}(() => work(), 100).`);
    return addTimer(() => callback(...args), ms, undefined, repeats);
  };

export const TIMER_FUNCTIONS = {
  setTimeout: starter("setTimeout", false),
  setInterval: starter("setInterval", true),
  clearTimeout: clearTimer,
  clearInterval: clearTimer,
};
