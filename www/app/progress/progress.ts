/** The scenarios that the reader has finished. Each has its own key in the storage, so tabs never overwrite each other. */

import { isEmbed, Store } from "../../base/storage.ts";
import type { Wasm } from "../wasm/wasm.ts";

const store = new Store("localStorage", "netsplit.finished.");
const listeners = new Set<() => void>();

const { firstLesson = "", formerHome } = document.documentElement.dataset;
const isStored = (id: string) => store.get(id) === "1";

/** For each scenario of an earlier release, the one that it counts for today. */
const successors = new Map<string, string>(formerHome?.split(" ").map((former) => [former, firstLesson]));

/** Lets each replaced walkthrough count for its successor. */
export function carryProgressOver({ catalogue, course }: Wasm) {
  for (const { id, parent } of catalogue) {
    if (parent && course.replaced.includes(id)) successors.set(id, parent);
  }
}

export const isFinished = (id: string) =>
  isStored(id) || [...successors].some(([former, successor]) => successor === id && isStored(former));

export const finishedIds = () => store.keys().filter(isStored);

/** Does nothing in an embed. */
export function finish(...ids: string[]) {
  if (isEmbed() || ids.every(isStored)) return;
  for (const id of ids) store.set(id, "1");
  notify();
}

/** Whether the browser has refused to store that a scenario is finished. */
export const isUnsaved = (id: string) => store.isUnsaved(id);

export function clearProgress() {
  for (const id of store.keys()) store.set(id, null);
  notify();
}

/** Calls `listener` when the progress changes, in this tab or another. Returns the function that unsubscribes it. */
export function onProgress(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

function notify() {
  for (const listener of [...listeners]) listener();
}

// The key is null when the whole storage was cleared.
addEventListener("storage", ({ key }) => (key === null || key.startsWith(store.prefix)) && notify());
