/**
 * Runs the user's JavaScript for the lab, in the page, in the explorer's workers and in the npm package.
 *
 * Each program has a wasm memory to itself, which starts as a copy of one image. So a start is cheap, nothing can leak, and a
 * program's answers depend only on its code and its inputs, even when it runs out of memory.
 *
 * `prelude/` has the API `node`, timers and clocks. It runs beside the user's code, so it is no security boundary. `standalone/` gives
 * the downloaded program the same API under Node. Raise `REVISION` in `scripts/site/engine.mjs` when runs change.
 */

import type { Engine, Program } from "../../netsplit.js";
import { explained } from "./explain.ts";
import { CODE_FILE, type Failure, LIMITS } from "./limits.ts";
import { Abandoned, type Image, Machine } from "./machine.ts";
import { Machines } from "./machines.ts";
import { scriptOf } from "./script.ts";

/** From `scripts/site/engine.mjs`: the bundle of `prelude/main.ts`, and the engine's version. */
declare const ENGINE_PRELUDE: string;
declare const ENGINE_VERSION: string;

/** The prelude keeps an answer below this length, unless the code has replaced the built-in functions that it uses. */
const ANSWER_LENGTH_MAX = 3 * LIMITS.stepLength;

/** Handles of the functions that `prelude/main.ts` exports. */
type Prelude = { load: number; begin: number; fail: number; finish: number };
/** Code that is ready to start. */
type Compiled = { code: string; script: string; image: Image };

export class QuickJsEngine implements Engine {
  readonly version = ENGINE_VERSION;
  readonly #machines: Machines;
  readonly #prelude: Prelude;
  /** A machine with only the prelude. */
  readonly #blank: Image;
  #latest: { code: string; compiled: Compiled | Failure } | null = null;

  /** @param module QuickJS's wasm */
  constructor(
    readonly module: WebAssembly.Module,
    readonly accepts: (code: string) => boolean,
  ) {
    const machine = new Machine(module);
    machine.boot();
    const exported = machine.evaluate(ENGINE_PRELUDE, "prelude");
    const at = (index: number) => machine.element(exported, index);
    this.#prelude = { load: at(0), begin: at(1), fail: at(2), finish: at(3) };
    this.#blank = machine.image();
    this.#machines = new Machines(module, machine);
  }

  start(code: string): Program {
    if (this.#latest?.code !== code) this.#latest = { code, compiled: this.#compile(code) };
    const { compiled } = this.#latest;
    if ("kind" in compiled) return { answer: () => JSON.stringify({ error: compiled }), free() {} };
    const guest = { image: compiled.image };
    let halted: string | null = null;
    return {
      answer: (input) => {
        if (halted) return halted;
        const answer = this.#answer(this.#machines.acquire(guest), input, compiled);
        if (typeof answer === "string") return answer;
        this.#machines.release(guest);
        return (halted = JSON.stringify(answer));
      },
      free: () => this.#machines.release(guest),
    };
  }

  #compile(code: string): Compiled | Failure {
    const script = scriptOf(code);
    if (typeof script !== "string") return script;
    const guest = { image: this.#blank };
    const machine = this.#machines.acquire(guest);
    try {
      machine.beginStep(() => 0);
      machine.call(this.#prelude.load, machine.evaluate(script, CODE_FILE));
      return machine.exceeded ? failureOf(machine, null) : { code, script, image: machine.image() };
    } catch (error) {
      return failureOf(machine, error);
    } finally {
      this.#machines.release(guest);
    }
  }

  /** The answer as text, or as an object if the program halts. */
  #answer(machine: Machine, input: string, { code, script }: Compiled): string | { error: Failure } {
    try {
      const answer = this.#step(machine, input);
      if (answer.length > ANSWER_LENGTH_MAX) return { error: { kind: "size" } };
      if (!answer.startsWith('{"error"')) return machine.exceeded ? { error: failureOf(machine, null) } : answer;
      const last = JSON.parse(answer);
      return { ...last, error: explained(last.error, code, script) };
    } catch (error) {
      return { error: failureOf(machine, error) };
    }
  }

  #step(machine: Machine, input: string) {
    const { begin, fail, finish } = this.#prelude;
    machine.beginStep(wallClockOf(input));
    try {
      let result = machine.call(begin, input);
      do {
        if (typeof result === "number") machine.call(fail, result);
        machine.runJobs();
        result = machine.call(finish, machine.exceeded ?? "");
      } while (typeof result === "number" || result === "");
      return result;
    } catch (error) {
      // The abandoned calls are still on QuickJS's stack, so the prelude can name their lines.
      const result = error instanceof Abandoned ? machine.call(finish, machine.exceeded ?? "time") : null;
      if (typeof result === "string") return result;
      throw error;
    }
  }
}

/** Parses the input only if the code reads the clock. */
function wallClockOf(input: string) {
  let ms: number | undefined;
  return () => (ms ??= Math.floor(JSON.parse(input).wall_us / 1000));
}

/** The failure of a machine that could not report one. Firefox calls an overflow of its own stack an InternalError. */
function failureOf({ exceeded }: Machine, error: unknown): Failure {
  const overflowed = error instanceof Error && ["RangeError", "InternalError"].includes(error.name);
  const kind = exceeded ?? (overflowed ? "stack" : null);
  return kind ? { kind } : { kind: "thrown", message: "InternalError: the engine stopped" };
}
