/** Shares a few machines among all programs of all files on this thread. Browsers allow only about a hundred wasm memories. */

import { type Image, Machine } from "./machine.ts";

/** One machine for each server of the largest run, and one to spare. */
const MACHINES_MAX = 10;

/** A program's state. While the program has a machine, the image is out of date. */
export type Guest = { module: WebAssembly.Module; image: Image };

/** The machines without a program, the oldest first. */
const idle: Machine[] = [];
/** The machines in use, the least recently used first. */
const busy: Map<Guest, Machine> = new Map();

/** A machine in the guest's state. Throws if the browser refuses the memory. */
export function acquire(guest: Guest) {
  const machine = busy.get(guest) ?? restored(guest);
  busy.delete(guest);
  busy.set(guest, machine);
  return machine;
}

export function release(guest: Guest) {
  const machine = busy.get(guest);
  busy.delete(guest);
  if (machine) idle.push(machine);
}

function restored(guest: Guest) {
  if (busy.size >= MACHINES_MAX) evictOldest();
  const machine = takeIdle(guest) ?? new Machine(guest.module);
  machine.restore(guest.image);
  return machine;
}

function evictOldest() {
  const [guest, machine] = busy.entries().next().value as [Guest, Machine];
  guest.image = machine.image();
  release(guest);
}

/** If no idle machine fits, this makes room for a new one. */
function takeIdle({ module, image }: Guest) {
  const index = idle.findIndex((machine) => machine.module === module && machine.canRestore(image));
  if (index >= 0) return idle.splice(index, 1)[0];
  if (idle.length + busy.size >= MACHINES_MAX) idle.shift();
  return undefined;
}
