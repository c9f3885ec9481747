/** One instance of a metered Go file. `src/browser/fuel/go.rs` explains how it is suspended and resumed. */

import { LIMITS } from "../compiled/limits.ts";
import { type Image, isOverflow, OUT_OF_MEMORY, OUT_OF_STACK, PAGE_BYTES, TRAPPED } from "../compiled/machine.ts";
import type { Failure } from "../limits.ts";
import { Exited, Halted, Process } from "./process.ts";
import { type Host, importsOf, SUSPENDED } from "./wasi.ts";

type Exports = Record<"fuel" | "stack" | "growth" | "pages", WebAssembly.Global> & {
  memory: WebAssembly.Memory;
  _start(): void;
  go_poll(resumePoint: number): number;
  go_loop(): void;
};

export class GoMachine implements Host {
  process = new Process(0);
  poll: Host["poll"] = "sleep";
  readonly #exports: Exports;
  readonly #globals: WebAssembly.Global[];
  #all = new Uint8Array();
  #view: DataView = new DataView(this.#all.buffer);

  constructor(readonly module: WebAssembly.Module) {
    const { exports } = new WebAssembly.Instance(module, importsOf(module, this));
    this.#exports = exports as Exports;
    this.#globals = Object.values(exports).filter((each) => each instanceof WebAssembly.Global);
  }

  view() {
    this.#followGrowth();
    return this.#view;
  }

  bytes(address: number, length: number) {
    this.#followGrowth();
    return this.#all.subarray(address >>> 0, (address >>> 0) + (length >>> 0));
  }

  /** A memory that grows empties its earlier views. */
  #followGrowth() {
    if (this.#all.length > 0) return;
    this.#all = new Uint8Array(this.#exports.memory.buffer);
    this.#view = new DataView(this.#exports.memory.buffer);
  }

  /** The program sees only the size in `pages`, so a memory that has grown still fits. */
  canRestore() {
    return true;
  }

  image(): Image {
    const { memory, pages } = this.#exports;
    const used = new Uint8Array(memory.buffer).slice(0, (pages.value >>> 0) * PAGE_BYTES);
    return { memory: used, globals: this.#globals.map(({ value }) => value) };
  }

  restore(image: Image) {
    const { memory } = this.#exports;
    new Uint8Array(memory.buffer).fill(0, image.memory.length);
    const missingPages = (image.memory.length - memory.buffer.byteLength) / PAGE_BYTES;
    if (missingPages > 0) memory.grow(missingPages);
    new Uint8Array(memory.buffer).set(image.memory);
    for (const [n, global] of this.#globals.entries()) global.value = image.globals[n];
  }

  /**
   * Runs the program until all its goroutines wait. Returns null then, and otherwise the reason why it has ended.
   * @param how `dump` makes Go's runtime fail, so that it prints the stacks of all goroutines
   */
  run(process: Process, how: "start" | "resume" | "dump", inputBytes: number): Failure | Exited | null {
    const { fuel, stack, growth, _start, go_poll, go_loop } = this.#exports;
    this.process = process;
    this.poll = ({ start: "sleep", resume: "return", dump: "fail" } as const)[how];
    fuel.value = BigInt(LIMITS.goStepFuel + LIMITS.byteFuel * inputBytes);
    growth.value = 0;
    stack.value = LIMITS.stackBytes;
    try {
      if (how === "start") {
        _start();
      } else {
        go_poll(0);
        stack.value = LIMITS.stackBytes;
        go_loop();
      }
      return TRAPPED;
    } catch (thrown) {
      if (thrown === SUSPENDED) return null;
      if (thrown instanceof Exited) return thrown;
      if (thrown instanceof Halted) return thrown.failure;
      if (fuel.value < 0) return { kind: "busy" };
      if (growth.value < 0) return OUT_OF_MEMORY;
      return stack.value < 0 || isOverflow(thrown) ? OUT_OF_STACK : TRAPPED;
    }
  }

  /** The stack traces of all goroutines. The program notices nothing, because its state is put back. */
  traces(): string[] {
    const image = this.image();
    const scratch = new Process(0);
    scratch.beginStep(0, 0);
    scratch.monotonicNs = this.process.monotonicNs;
    this.run(scratch, "dump", 0);
    this.restore(image);
    return scratch.printed;
  }
}
