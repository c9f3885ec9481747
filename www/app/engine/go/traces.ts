/** Reads the stack traces that Go prints, to find the line of a panic or a deadlock. */

import type { Failure } from "../limits.ts";

/** A goroutine that runs the user's code. */
export type Goroutine = {
  /** What it waits for, such as `chan receive`. */
  state: string;
  /** The innermost line of that code, such as `main.go:42`. */
  place: string;
};

const HEADER = /^goroutine \d+ .*?\[([^\],]+).*\]:$/;
const LOCATION = /^\t.*?([^/\\\t]+\.go:\d+)/;
/** The packages of the standard library in which a goroutine can wait or panic. */
const PACKAGES = `panic bufio bytes container context crypto encoding fmt internal io log maps
  math os reflect regexp runtime slices sort strconv strings sync syscall time`;
const STANDARD = new RegExp(`^(${PACKAGES.split(/\s+/).join("|")})[./(]`);
/** The folder of a downloaded module has its version. */
const DEPENDENCY = /@v\d|\/vendor\//;
const FATAL = /^(panic|fatal error): /;

export function goroutinesIn(lines: string[]): Goroutine[] {
  const goroutines: Goroutine[] = [];
  let state: string | undefined;
  for (const [n, line] of lines.entries()) {
    state = HEADER.exec(line)?.[1] ?? state;
    const place = LOCATION.exec(line)?.[1];
    const name = lines[n - 1] ?? "";
    if (!state || !place || STANDARD.test(name) || name.startsWith("created by ") || DEPENDENCY.test(line)) continue;
    goroutines.push({ state, place });
    state = undefined;
  }
  return goroutines;
}

/** Where these goroutines wait, the place with the most first. */
export function describeWaits(goroutines: Goroutine[]) {
  const counts: Map<string, number> = new Map();
  for (const { state, place } of goroutines) counts.set(`${place} [${state}]`, (counts.get(`${place} [${state}]`) ?? 0) + 1);
  const places = [...counts].sort(([, a], [, b]) => b - a).slice(0, 3);
  return places.map(([place, count]) => (count > 1 ? `${count} × ${place}` : place)).join(", ");
}

/** The reason why a program has ended, from the lines of its last step. */
export function explainExit(code: number, printed: string[]): Failure {
  const at = printed.findIndex((line) => FATAL.test(line));
  const headline = printed[at];
  if (headline === undefined) {
    const how =
      code === 0 ? "The program has ended, but a node must keep reading its input." : `The program exited with status ${code}.`;
    const last = printed.findLast((line) => line.trim() !== "");
    return { kind: "thrown", message: last && code !== 0 ? `${how} It last printed: ${last}` : how };
  }
  const goroutines = goroutinesIn(printed.slice(at));
  const spins = headline.includes("clock_time_get failed");
  const running = goroutines.find(({ state }) => state.startsWith("run"));
  if (spins && running) return { kind: "busy", message: running.place };
  // If all goroutines wait, the scheduler of Go 1.21 spins instead of reporting that.
  if (spins || headline.includes("all goroutines are asleep")) return { kind: "deadlock", message: describeWaits(goroutines) };
  const place = goroutines[0]?.place;
  return { kind: "thrown", message: place ? `${headline.slice(0, 800)} (${place})` : headline };
}
