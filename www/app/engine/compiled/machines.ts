/** Shares a few machines among all programs of all files on this thread. Browsers allow only about a hundred wasm memories. */

import type { Image } from "./machine.ts";

/** One machine for each server of the largest run, and one to spare. */
const MACHINES_MAX = 10;

/** An instance of a module, which can take the state of any program of that module. */
type Machine = {
  readonly module: WebAssembly.Module;
  canRestore(image: Image): boolean;
  image(): Image;
  restore(image: Image): void;
};

/** A program's state. While the program has a machine, the image is out of date. */
export type Guest<Kind extends Machine = Machine> = { module: WebAssembly.Module; image: Image; newMachine(): Kind };

/** The machines without a program, the oldest first. */
const idle: Machine[] = [];
/** The machines in use, the least recently used first. */
const busy: Map<Guest, Machine> = new Map();

/** A machine in the guest's state. Throws if the browser refuses the memory. */
export function acquire<Kind extends Machine>(guest: Guest<Kind>) {
  const machine = busy.get(guest) ?? restored(guest);
  busy.delete(guest);
  busy.set(guest, machine);
  return machine as Kind;
}

export function release(guest: Guest) {
  const machine = busy.get(guest);
  busy.delete(guest);
  if (machine) idle.push(machine);
}

function restored(guest: Guest) {
  if (busy.size >= MACHINES_MAX) evictOldest();
  const machine = takeIdle(guest) ?? guest.newMachine();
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
