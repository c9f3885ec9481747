/**
 * The host of Go programs. It runs an unchanged node for Maelstrom as a program file.
 *
 * A step ends when all goroutines wait, and the clocks stand still during it. So the answers depend only on the inputs.
 */

import type { Program, ProgramFile } from "../../../netsplit.js";
import { type Image, OUT_OF_MEMORY } from "../compiled/machine.ts";
import { acquire, release } from "../compiled/machines.ts";
import type { Choice, Facts } from "./facts.ts";
import { GoMachine } from "./machine.ts";
import { GoServer, type Input } from "./server.ts";

export { completeChoice, factsOf } from "./facts.ts";

export class GoFile implements ProgramFile {
  readonly speaksMaelstrom = true;
  readonly isDiskless: boolean;
  /** What a new playground gets, unless the file describes itself. Without either, the file takes the workload of its run. */
  choice: Choice | null = null;
  readonly #image: Image;

  /**
   * Runs none of the file's code. Throws if the module cannot be instantiated.
   * @param module the result of `src/browser/fuel/`
   */
  constructor(
    readonly name: string,
    readonly module: WebAssembly.Module,
    readonly go: Facts,
  ) {
    this.isDiskless = go.described?.disk !== true;
    this.#image = new GoMachine(module).image();
  }

  start(): Program {
    const guest = { module: this.module, image: this.#image, newMachine: () => new GoMachine(this.module) };
    let server: GoServer | undefined;
    let halted: string | null = null;
    const answer = (json: string) => {
      if (halted) return halted;
      const input: Input = JSON.parse(json);
      if (input.start) server = new GoServer(input.start);
      if (!server) return JSON.stringify({ version: 1, ...(this.go.described ?? this.choice) });
      let machine: GoMachine;
      try {
        machine = acquire(guest);
      } catch {
        return (halted = JSON.stringify({ error: OUT_OF_MEMORY }));
      }
      const result = server.step(machine, input, json);
      if (result.failure) {
        halted = JSON.stringify({ error: result.failure });
        release(guest);
      }
      return String(result);
    };
    return { answer, free: () => release(guest) };
  }
}
