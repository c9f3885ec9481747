/** Replaces the prelude's `step.ts` and `timers.ts` under Node, where effects are real and have no limits. */

import { adviceFor } from "../advice.ts";
import { settleSave } from "../prelude/disk.ts";

declare global {
  /** The user's code, which the file defines above the bundle. */
  function program(): Promise<void>;
}

const DELAY_MS_MAX = 2 ** 31 - 1;
const FILE = process.env.NETSPLIT_DATA && `${process.env.NETSPLIT_DATA}/saved.json`;

/** The ids of calls count from this time, so they differ after a restart. */
export const step = { nowUs: Date.now() * 1000 };

let fs: typeof import("node:fs");
let src: string;
/** The values of the open saves, as JSON. */
const unsaved: string[] = [];

/** Names this server, and returns its saved value. */
export async function openServer(id: string): Promise<unknown> {
  src = id;
  // Only a dynamic import works both in CommonJS and in an ES module.
  fs = await import("node:fs");
  return FILE && fs.existsSync(FILE) ? JSON.parse(fs.readFileSync(FILE, "utf8")) : undefined;
}

export const jsonOf = (value: unknown) => JSON.stringify(value) ?? "null";

export function addSend(dest: string, body: object) {
  process.stdout.write(`${jsonOf({ src, dest, body })}\n`);
}

export function addSave(value: unknown) {
  if (unsaved.push(jsonOf(value)) === 1) setImmediate(writeSaves);
}

/** Writes only the newest value. The rename keeps a kill from leaving half of it. */
function writeSaves() {
  let isOnDisk = true;
  try {
    if (FILE) {
      fs.writeFileSync(`${FILE}.new`, unsaved.at(-1) ?? "");
      fs.renameSync(`${FILE}.new`, FILE);
    }
  } catch (error) {
    console.error(String(error));
    isOnDisk = false;
  }
  while (unsaved.pop()) settleSave(isOnDisk);
}

/** Node's own function, since `guards.mts` wraps the global one. */
const { setTimeout } = globalThis;

export const addTimer = (run: () => void, ms: unknown) => setTimeout(run, Math.min(Math.max(Number(ms) || 0, 1), DELAY_MS_MAX));
export const clearTimer = clearTimeout;

/** Node's stack traces have the lines. */
export const currentLine = () => undefined;

export function fail(error: unknown) {
  console.error(error);
  const advice = error instanceof Error && adviceFor(error.message, String(program));
  if (advice) console.error(advice);
  process.exit(1);
}
