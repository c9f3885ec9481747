/** Shares a few machines among any number of programs. Browsers allow only about a hundred wasm memories. */

import { type Image, Machine } from "./machine.ts";

/** One machine for each server of the largest run, or of two runs of five: a test goes on while another is shortened. */
const MACHINES_MAX = 10;

/** A program's state. While the program has a machine, the image is out of date. */
export type Guest = { image: Image };

export class Machines {
  readonly #idle: Machine[];
  /** The machines in use, the least recently used first. */
  readonly #busy: Map<Guest, Machine> = new Map();
  #max = MACHINES_MAX;

  constructor(
    private readonly module: WebAssembly.Module,
    first: Machine,
  ) {
    this.#idle = [first];
  }

  /** A machine in the guest's state. */
  acquire(guest: Guest) {
    let machine = this.#busy.get(guest);
    if (!machine) {
      machine = this.#idle.pop() ?? this.#create() ?? this.#evict();
      machine.restore(guest.image);
    }
    this.#busy.delete(guest);
    this.#busy.set(guest, machine);
    return machine;
  }

  release(guest: Guest) {
    const machine = this.#busy.get(guest);
    if (machine) this.#idle.push(machine);
    this.#busy.delete(guest);
  }

  #create() {
    try {
      return this.#busy.size < this.#max ? new Machine(this.module) : null;
    } catch {
      // The browser refuses more memory. Fewer machines are only slower.
      this.#max = this.#busy.size;
      return null;
    }
  }

  #evict() {
    const [guest, machine] = this.#busy.entries().next().value as [Guest, Machine];
    guest.image = machine.image();
    this.#busy.delete(guest);
    return machine;
  }
}
