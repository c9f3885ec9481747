/** All that a Go program has outside its memory: its clocks, its random numbers and its open files. Nothing here is real. */

import { LIMITS } from "../compiled/limits.ts";
import type { Failure } from "../limits.ts";

/** Ends a step early. */
export class Halted {
  constructor(readonly failure: Failure) {}
}

/** The end of the program. */
export class Exited {
  constructor(readonly code: number) {}
}

export const STDIN = 0;
export const STDOUT = 1;

/** Go refuses a monotonic clock of zero. */
const MONOTONIC_START_US = 1_000_000;
/** The wall clock starts in 2030, because schemes for ids count from a recent date. */
const WALL_START_US = 1_893_456_000_000_000n;
/** The most calls of imports in one step. They take no fuel. */
const CALLS_MAX = 2_000_000;
/** The most lines of each kind in one step. The lab allows no more in a whole second. */
const LINES_MAX = 5_000;

const encoder = new TextEncoder();

/** A file that is being written. A line may be cut anywhere, even within a letter. */
type Stream = { decoder: TextDecoder; partial: string };

export class Process {
  /** The lines of the current step on standard output. */
  messages: string[] = [];
  /** Its lines on standard error and in all other files. */
  printed: string[] = [];
  /** The time for which the scheduler wants to sleep, or null if it has no timer. */
  timeoutUs: number | null = null;
  /** The number of times in this step that Go's runtime has spun while it waited for an event. */
  yields = 0;
  /** The number of times in this step that it has read a clock. */
  clockReadings = 0;
  monotonicNs = 0n;
  readonly flags: Map<number, number> = new Map();
  /** The next descriptor. Number 3 is the root folder. */
  nextFile = 4;

  readonly #input: Uint8Array[] = [];
  readonly #streams: Map<number, Stream> = new Map();
  readonly #random: Uint32Array;
  /** Programs take their seeds and ids from the wall clock, so no two servers have the same. */
  readonly #wallOffsetNs: bigint;
  #wallUs: number | null = null;
  #wallNs = 0n;
  #calls = 0;
  #bytes = 0;

  constructor(seed: number) {
    this.#random = Uint32Array.of(0x9e3779b9, 0x243f6a88, seed, 1);
    for (let n = 0; n < 16; n++) this.random();
    this.#wallOffsetNs = BigInt(this.random() % 1_000_000);
  }

  beginStep(nowUs: number, wallUs: number) {
    this.messages = [];
    this.printed = [];
    this.yields = 0;
    this.clockReadings = 0;
    this.#calls = 0;
    this.#bytes = 0;
    this.monotonicNs = BigInt(nowUs + MONOTONIC_START_US) * 1000n;
    if (wallUs !== this.#wallUs) this.#wallNs = (WALL_START_US + BigInt(wallUs)) * 1000n + this.#wallOffsetNs;
    this.#wallUs = wallUs;
  }

  /** Counts a call of an import, or the same amount of other work. */
  count(calls = 1) {
    this.#calls += calls;
    if (this.#calls > CALLS_MAX) throw new Halted({ kind: "busy" });
  }

  /** Each reading is a nanosecond later, because on a real computer two are never equal. */
  readWallClock() {
    return this.#wallNs++;
  }

  /** 32 bits from the generator SFC32. */
  random() {
    const state = this.#random;
    const [a = 0, b = 0, c = 0, counter = 0] = state;
    const result = (a + b + counter) >>> 0;
    state[0] = b ^ (b >>> 9);
    state[1] = c + (c << 3);
    state[2] = ((c << 21) | (c >>> 11)) + result;
    state[3] = counter + 1;
    return result;
  }

  get hasInput() {
    return this.#input.length > 0;
  }

  addInput(line: string) {
    this.#input.push(encoder.encode(`${line}\n`));
  }

  /** Moves input into a buffer, at most to the end of a line. Returns the number of bytes. */
  read(buffer: Uint8Array) {
    const line = this.#input[0] ?? new Uint8Array();
    const length = Math.min(line.length, buffer.length);
    buffer.set(line.subarray(0, length));
    if (length < line.length) this.#input[0] = line.subarray(length);
    else this.#input.shift();
    return length;
  }

  write(descriptor: number, bytes: Uint8Array) {
    this.#bytes += bytes.length;
    if (this.#bytes > LIMITS.answerBytes) throw new Halted({ kind: "size" });
    // All files but standard output are printed, so they share a stream.
    const isMessage = descriptor === STDOUT;
    const stream = this.#streamOf(isMessage ? STDOUT : 2);
    const pieces = stream.decoder.decode(bytes, { stream: true }).split("\n");
    const lines = isMessage ? this.messages : this.printed;
    const rest = pieces.pop() ?? "";
    for (const piece of pieces) {
      if (lines.length >= LINES_MAX) throw new Halted({ kind: isMessage ? "messages" : "log" });
      lines.push(stream.partial + piece);
      stream.partial = "";
    }
    stream.partial += rest;
    if (stream.partial.length > LIMITS.answerBytes) throw new Halted({ kind: "size" });
  }

  /** Prints a last line that has no end. */
  flush() {
    const stream = this.#streamOf(2);
    if (stream.partial) this.printed.push(stream.partial);
    stream.partial = "";
  }

  /** What has been written to standard output since the last end of a line. */
  get unfinishedMessage() {
    return this.#streamOf(STDOUT).partial;
  }

  #streamOf(descriptor: number) {
    const stream = this.#streams.get(descriptor) ?? { decoder: new TextDecoder(), partial: "" };
    this.#streams.set(descriptor, stream);
    return stream;
  }
}
