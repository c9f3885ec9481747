/**
 * One instance of QuickJS's wasm, whose whole state can be copied out and in.
 *
 * It runs without its package's glue, which would give it the real clock, the time zone and the browser's language. The imports
 * below are its only way out. Their names and those of the exports are minified: `scripts/site/engine.mjs` says how to update them.
 */

import { LIMITS, type Limit } from "./limits.ts";

const EXPORTS = {
  construct: "u",
  malloc: "v",
  free: "M",
  setStackPointer: "Ma",
  stackPointer: "Oa",
  QTS_NewRuntime: "K",
  QTS_RuntimeSetMaxStackSize: "D",
  QTS_RuntimeEnableInterruptHandler: "Fa",
  QTS_NewContext: "N",
  QTS_Eval: "pa",
  QTS_Call: "ma",
  QTS_ResolveException: "na",
  QTS_IsJobPending: "fa",
  QTS_ExecutePendingJob: "ga",
  QTS_GetPropNumber: "ia",
  QTS_NewString: "_",
  QTS_GetString: "$",
  QTS_FreeCString: "S",
  QTS_FreeValuePointer: "P",
};
type Exports = Record<keyof typeof EXPORTS, (...args: number[]) => number>;

/** The memory holds static data, then a stack of this size, then the heap. */
const STACK_BYTES = 5 << 20;
const PAGE_BYTES = 1 << 16;
/** The offset of `tm_gmtoff` in C's `struct tm`, the only field that QuickJS reads. */
const UTC_OFFSET = 36;
/** Heap that is held back until memory runs out, so that the error can still get its line. */
const RESERVE_BYTES = 32 << 10;
/** Polls in which interrupted code must unwind. An async function can swallow the interrupt. */
const GRACE_POLLS = 20;

const [encoder, decoder] = [new TextEncoder(), new TextDecoder()];

/** Addresses in the memory. `cell` is one word for arguments that C takes by reference. */
type Pointers = { runtime: number; context: number; cell: number; reserve: number };

/** The state of a machine between two calls. */
export type Image = { statics: Uint8Array; heap: Uint8Array; pointers: Pointers };

/** Ends a call whose code ignores the interrupt. */
export class Abandoned extends Error {}

export class Machine {
  /** The first limit that the current step has exceeded. */
  exceeded: Limit | null = null;
  #polls = 0;
  #jobs = 0;
  #wallMs = () => 0;
  #pointers: Pointers = { runtime: 0, context: 0, cell: 0, reserve: 0 };
  readonly #c: Exports;
  readonly #bytes: Uint8Array;
  readonly #words: Uint32Array;
  readonly #heapStart: number;
  /** The index of the word in which the allocator keeps the end of the heap. */
  readonly #heapEndAt: number;

  constructor(module: WebAssembly.Module) {
    const pages = LIMITS.memoryBytes / PAGE_BYTES;
    const memory = new WebAssembly.Memory({ initial: pages, maximum: pages });
    this.#bytes = new Uint8Array(memory.buffer);
    this.#words = new Uint32Array(memory.buffer);
    const { exports } = new WebAssembly.Instance(module, { a: this.#imports(module, memory) });
    this.#c = Object.fromEntries(Object.entries(EXPORTS).map(([name, short]) => [name, exports[short]])) as Exports;
    this.#heapStart = this.#c.stackPointer();
    this.#heapEndAt = this.#words.indexOf(this.#heapStart);
  }

  #imports(module: WebAssembly.Module, memory: WebAssembly.Memory) {
    const abort = () => {
      throw new Error("QuickJS aborted");
    };
    return {
      ...Object.fromEntries(WebAssembly.Module.imports(module).map(({ name }) => [name, abort])),
      a: memory,
      /** `environ_sizes_get`: an error, which leaves the environment empty. */
      f: () => 1,
      /** The interrupt handler. */
      i: () => this.#poll(),
      /** `emscripten_resize_heap`. */
      k: () => this.#refuseMemory(),
      /** `localtime`. */
      m: (_time: bigint, tm: number) => (this.#words[(tm + UTC_OFFSET) >> 2] = 0),
      /** `tzset`. */
      n: () => {},
      /** `emscripten_date_now`. */
      p: () => this.#wallMs(),
    };
  }

  #poll() {
    if (++this.#polls <= LIMITS.polls) return false;
    this.exceeded ??= "time";
    if (this.#polls <= LIMITS.polls + GRACE_POLLS) return true;
    this.#polls = LIMITS.polls;
    throw new Abandoned();
  }

  #refuseMemory() {
    if (this.exceeded) return false;
    this.exceeded = "memory";
    this.#polls = LIMITS.polls;
    this.#c.free(this.#pointers.reserve);
    return false;
  }

  /** Creates an empty JavaScript context in a new machine. */
  boot() {
    const c = this.#c;
    c.construct();
    const reserve = c.malloc(RESERVE_BYTES);
    const runtime = c.QTS_NewRuntime();
    c.QTS_RuntimeSetMaxStackSize(runtime, LIMITS.stackBytes);
    c.QTS_RuntimeEnableInterruptHandler(runtime);
    this.#pointers = { runtime, context: c.QTS_NewContext(runtime, 0), cell: c.malloc(4), reserve };
  }

  image(): Image {
    const statics = this.#bytes.slice(0, this.#heapStart - STACK_BYTES);
    return { statics, heap: this.#bytes.slice(this.#heapStart, this.#words[this.#heapEndAt]), pointers: this.#pointers };
  }

  /** Replaces the whole state, even after a call that threw. */
  restore({ statics, heap, pointers }: Image) {
    this.#bytes.set(statics);
    this.#bytes.set(heap, this.#heapStart);
    this.#pointers = pointers;
    this.#c.setStackPointer(this.#heapStart);
  }

  /** Renews the budgets, and sets the clock that `Date` reads. */
  beginStep(wallMs: () => number) {
    this.exceeded = null;
    this.#polls = this.#jobs = 0;
    this.#wallMs = wallMs;
  }

  /** Evaluates a script, and returns a handle of its value or its exception. */
  evaluate(script: string, file: string) {
    const { context } = this.#pointers;
    const [source, name] = [this.#write(script), this.#write(file)];
    const value = this.#c.QTS_Eval(context, source, encoder.encode(script).length, name, 0, 0);
    this.#c.free(source);
    return this.#c.QTS_ResolveException(context, value) || value;
  }

  /** A handle of an array's element. */
  element(array: number, index: number) {
    return this.#c.QTS_GetPropNumber(this.#pointers.context, array, index);
  }

  /** Calls a function with a text or a handle, which it frees. Returns the result as text, or a handle of the exception. */
  call(callee: number, argument: string | number): string | number {
    const { context, cell } = this.#pointers;
    const handle = typeof argument === "string" ? this.#newString(argument) : argument;
    this.#words[cell >> 2] = handle;
    const value = allocated(this.#c.QTS_Call(context, callee, callee, 1, cell));
    const result = this.#c.QTS_ResolveException(context, value) || this.#read(value);
    this.#c.QTS_FreeValuePointer(context, handle);
    this.#c.QTS_FreeValuePointer(context, value);
    return result;
  }

  /** Runs promise jobs until none is left or their budget is spent. */
  runJobs() {
    const { runtime, context, cell } = this.#pointers;
    while (this.#c.QTS_IsJobPending(runtime) && ++this.#jobs <= LIMITS.jobs)
      this.#c.QTS_FreeValuePointer(context, allocated(this.#c.QTS_ExecutePendingJob(runtime, 1, cell)));
    if (this.#jobs > LIMITS.jobs) this.exceeded ??= "time";
  }

  #newString(text: string) {
    const chars = this.#write(text);
    const handle = allocated(this.#c.QTS_NewString(this.#pointers.context, chars));
    this.#c.free(chars);
    return handle;
  }

  #write(text: string) {
    // UTF-8 needs at most three bytes for each unit of UTF-16.
    const room = text.length * 3;
    const start = allocated(this.#c.malloc(room + 1));
    this.#bytes[start + encoder.encodeInto(text, this.#bytes.subarray(start, start + room)).written] = 0;
    return start;
  }

  #read(handle: number) {
    const start = allocated(this.#c.QTS_GetString(this.#pointers.context, handle));
    const text = decoder.decode(this.#bytes.subarray(start, this.#bytes.indexOf(0, start)));
    this.#c.QTS_FreeCString(this.#pointers.context, start);
    return text;
  }
}

function allocated(pointer: number) {
  if (pointer === 0) throw new Error("QuickJS is out of memory");
  return pointer;
}
