/** `node.save`. */

import { watch } from "./promises.ts";
import { addSave } from "./step.ts";

/** A failed write. It is a fault of the disk, so it does not halt a node that leaves it uncaught. */
export class DiskError extends Error {
  override name = "DiskError";
}

/** The open saves, oldest first. */
const open: { resolve: () => void; reject: (error: DiskError) => void }[] = [];

export function save(value: unknown) {
  if (value === undefined || typeof value === "function")
    throw new TypeError("node.save needs a value, as in node.save({ count }).");
  addSave(value);
  return watch(new Promise<void>((resolve, reject) => open.push({ resolve, reject })));
}

export function settleSave(isOnDisk: boolean) {
  if (isOnDisk) open.shift()?.resolve();
  else open.shift()?.reject(new DiskError("The write failed."));
}
