/** One instance of a metered file. `src/browser/fuel/lib.rs` describes its exports. */

import type { Failure } from "../limits.ts";
import { LIMITS } from "./limits.ts";

type Exports = {
  memory: WebAssembly.Memory;
  fuel: WebAssembly.Global;
  stack: WebAssembly.Global;
  growth: WebAssembly.Global;
  start?: () => void;
  _initialize?: () => void;
  netsplit_input(length: number): number;
  netsplit_answer(): void;
  netsplit_output(): number;
};

/** The whole state of a program. */
export type Image = { memory: Uint8Array; globals: (number | bigint)[] };

export const PAGE_BYTES = 1 << 16;
/** A function that calls no other may use this much of the stack in memory without moving the stack pointer. */
const RED_ZONE_BYTES = 128;

const OUT_OF_FUEL: Failure = { kind: "time", message: "The step used up its fuel." };
export const OUT_OF_STACK: Failure = { kind: "stack", message: "The stack is full." };
export const OUT_OF_MEMORY: Failure = { kind: "memory", message: "A server can have 128 MiB." };
/** Each browser has its own words for a trap, so none of them is shown. */
export const TRAPPED: Failure = { kind: "thrown", message: "The program aborted, or accessed memory out of bounds." };
const TRAPPED_AT_MAXIMUM: Failure = { kind: "memory", message: "It aborted after it had reached the file's own maximum." };
const NOT_TEXT: Failure = { kind: "answer", message: "It is not valid UTF-8." };

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { fatal: true });

/** A huge frame, or the half-sized stack of Chromium's workers, can overflow before the counter notices. */
export const isOverflow = (error: unknown) => error instanceof Error && ["RangeError", "InternalError"].includes(error.name);

export class Machine {
  readonly #exports: Exports;
  readonly #globals: WebAssembly.Global[];
  /** LLVM keeps a second stack in memory, and its pointer in the first global. That stack grows toward address 0. */
  readonly #stackPointer: WebAssembly.Global | undefined;

  constructor(readonly module: WebAssembly.Module) {
    const { exports } = new WebAssembly.Instance(module);
    this.#exports = exports as Exports;
    this.#globals = Object.values(exports).filter((each) => each instanceof WebAssembly.Global);
    const first = exports.global0 as WebAssembly.Global | undefined;
    this.#stackPointer = first?.value >= PAGE_BYTES ? first : undefined;
  }

  get #bytes() {
    return new Uint8Array(this.#exports.memory.buffer);
  }

  /** A memory cannot shrink, and a program must not find more than it has asked for. */
  canRestore({ memory }: Image) {
    return this.#bytes.length <= memory.length;
  }

  image(): Image {
    return { memory: this.#bytes.slice(), globals: this.#globals.map(({ value }) => value) };
  }

  restore({ memory, globals }: Image) {
    const missingPages = (memory.length - this.#bytes.length) / PAGE_BYTES;
    if (missingPages > 0) this.#exports.memory.grow(missingPages);
    this.#bytes.set(memory);
    for (const [n, global] of this.#globals.entries()) global.value = globals[n];
  }

  /**
   * Handles one input, and returns the answer or the reason to halt.
   * @param isFirst whether the file has yet to initialize itself
   */
  step(input: string, isFirst: boolean): string | Failure {
    const { fuel, growth, start, _initialize, netsplit_input, netsplit_answer } = this.#exports;
    const bytes = encoder.encode(input);
    fuel.value = BigInt(LIMITS.stepFuel + LIMITS.byteFuel * bytes.length);
    growth.value = 0;
    try {
      if (isFirst && start) this.#call(start);
      if (isFirst && _initialize) this.#call(_initialize);
      const address = this.#call(() => netsplit_input(bytes.length)) >>> 0;
      if (address + bytes.length > this.#bytes.length) return TRAPPED;
      this.#bytes.set(bytes, address);
      this.#call(netsplit_answer);
      return this.#output();
    } catch (error) {
      return this.#exceededLimit(error) ?? this.#panic() ?? (growth.value > 0 ? TRAPPED_AT_MAXIMUM : TRAPPED);
    }
  }

  #call<T>(exported: () => T): T {
    this.#exports.stack.value = LIMITS.stackBytes;
    return exported();
  }

  #output(): string | Failure {
    const address = this.#call(this.#exports.netsplit_output) >>> 0;
    const rest = this.#bytes.subarray(address);
    const length = rest.indexOf(0);
    if (length < 0) return TRAPPED;
    if (length > LIMITS.answerBytes) return { kind: "size" };
    try {
      return decoder.decode(rest.subarray(0, length));
    } catch {
      return NOT_TEXT;
    }
  }

  #exceededLimit(error: unknown): Failure | null {
    const { fuel, stack, growth } = this.#exports;
    if (fuel.value < 0) return OUT_OF_FUEL;
    if (growth.value < 0) return OUT_OF_MEMORY;
    return stack.value < 0 || this.#stackPointer?.value < RED_ZONE_BYTES || isOverflow(error) ? OUT_OF_STACK : null;
  }

  /** The error that the program has left in its output before a trap, if any. */
  #panic(): Failure | null {
    try {
      const output = this.#output();
      const { message } = typeof output === "string" ? JSON.parse(output).error : {};
      return typeof message === "string" ? { kind: "thrown", message } : null;
    } catch {
      return null;
    }
  }
}
