/**
 * Runs a metered program file for the lab, in the page, in the explorer's workers and in the npm package.
 *
 * Each program starts from one image of the file, and has no imports. So its answers depend only on its inputs, even at a limit.
 */

import type { Program, ProgramFile } from "../../../netsplit.js";
import type { GoFile } from "../go/file.ts";
import type { Failure } from "../limits.ts";
import { type Image, Machine, OUT_OF_MEMORY } from "./machine.ts";
import { acquire, type Guest, release } from "./machines.ts";

/** A file of either kind. Only that of a Go program has `go`. */
export type LoadedFile = CompiledFile | GoFile;

export class CompiledFile implements ProgramFile {
  declare readonly go?: undefined;
  readonly #image: Image;

  /**
   * Runs none of the file's code. Throws if the module cannot be instantiated.
   * @param module the result of `src/browser/fuel/`
   */
  constructor(
    readonly name: string,
    readonly module: WebAssembly.Module,
  ) {
    this.#image = new Machine(module).image();
  }

  start(): Program {
    const guest = { module: this.module, image: this.#image, newMachine: () => new Machine(this.module) };
    let isFirst = true;
    let halted: string | null = null;
    return {
      answer(input) {
        if (halted) return halted;
        const answer = step(guest, input, isFirst);
        isFirst = false;
        if (typeof answer === "string") return answer;
        release(guest);
        return (halted = JSON.stringify({ error: answer }));
      },
      free: () => release(guest),
    };
  }
}

function step(guest: Guest<Machine>, input: string, isFirst: boolean): string | Failure {
  try {
    return acquire(guest).step(input, isFirst);
  } catch {
    return OUT_OF_MEMORY;
  }
}
