/** The imports of a Go program (WASI, preview 1). They move data between its memory and its {@link Process}, and reach nothing else. */

import { Exited, Halted, type Process, STDIN } from "./process.ts";

/** Thrown through the program once all its goroutines wait. */
export const SUSPENDED = Symbol("suspended");

/** What the imports need of their machine. */
export type Host = {
  process: Process;
  /** The answer to the next `poll_oneoff`: sleep if nothing is ready, return at once after a sleep, or fail. */
  poll: "sleep" | "return" | "fail";
  view(): DataView;
  bytes(address: number, length: number): Uint8Array;
};

const ERRNO = { none: 0, again: 6, badFile: 8, invalid: 28, noEntry: 44, notImplemented: 52 };
const ROOT = 3;
const FILE_TYPE = { device: 2, folder: 3, file: 4 };
const CREATE = 1;
const WALL_CLOCK = 0;
const EVENT = { clock: 0, read: 1 };
const SUBSCRIPTION_BYTES = 48;
const EVENT_BYTES = 32;
/** Go's runtime spins a few times for its own purposes, but for a signal it never stops. */
const YIELDS_MAX = 10_000;
/** No step reads the clock this often unless it spins. That reading fails, so that Go prints where each goroutine is. */
const CLOCK_READINGS_MAX = 300_000;
/** The bytes that cost as much to fill as a call. */
const BYTES_PER_CALL = 16;
const ARGUMENT = new TextEncoder().encode("node\0");

// biome-ignore lint/suspicious/noExplicitAny: Each import has parameters of its own, some of which are BigInts.
type Import = (...parameters: any[]) => number;

/** The imports of a module. Those that are not listed fail, so a program has no sockets and cannot list or read files. */
export function importsOf(module: WebAssembly.Module, host: Host): WebAssembly.Imports {
  const known = new Map(Object.entries(answers(host)));
  const imports: Record<string, Import> = Object.create(null);
  for (const { name } of WebAssembly.Module.imports(module)) {
    const answer = known.get(name) ?? (() => ERRNO.notImplemented);
    imports[name] = (...parameters) => {
      host.process.count();
      return answer(...parameters);
    };
  }
  return { wasi_snapshot_preview1: imports };
}

function answers(host: Host): Record<string, Import> {
  const succeed = () => ERRNO.none;
  const store = (address: number, value: number) => {
    host.view().setUint32(address, value, true);
    return ERRNO.none;
  };
  return {
    args_sizes_get: (count, bytes) => store(count, 1) || store(bytes, ARGUMENT.length),
    args_get(pointers, texts) {
      host.bytes(texts, ARGUMENT.length).set(ARGUMENT);
      return store(pointers, texts);
    },
    environ_sizes_get: (count, bytes) => store(count, 0) || store(bytes, 0),
    environ_get: succeed,
    clock_time_get(clock, _precision, result) {
      const { process } = host;
      if (++process.clockReadings === CLOCK_READINGS_MAX) return ERRNO.invalid;
      host.view().setBigUint64(result, clock === WALL_CLOCK ? process.readWallClock() : process.monotonicNs, true);
      return ERRNO.none;
    },
    random_get(address, length) {
      const bytes = host.bytes(address, length);
      host.process.count(bytes.length / BYTES_PER_CALL);
      for (let n = 0; n < bytes.length; n++) bytes[n] = host.process.random();
      return ERRNO.none;
    },
    poll_oneoff: (subscriptions, events, count, result) => poll(host, subscriptions, events, count, result),
    sched_yield() {
      if (++host.process.yields > YIELDS_MAX) throw new Halted({ kind: "signal" });
      return ERRNO.none;
    },
    proc_exit(code) {
      throw new Exited(code);
    },
    fd_read(descriptor, buffers, _count, result) {
      if (descriptor !== STDIN) return store(result, 0);
      return host.process.hasInput ? store(result, host.process.read(firstBuffer(host, buffers))) : ERRNO.again;
    },
    fd_write(descriptor, buffers, _count, result) {
      const bytes = firstBuffer(host, buffers);
      host.process.write(descriptor, bytes);
      return store(result, bytes.length);
    },
    // Go waits for its input in `poll_oneoff` only if it finds the flag "non-blocking", which it has set itself.
    fd_fdstat_set_flags(descriptor, flags) {
      if (descriptor < ROOT) host.process.flags.set(descriptor, flags);
      return ERRNO.none;
    },
    fd_fdstat_get(descriptor, result) {
      host.bytes(result, 24).fill(0);
      host.view().setUint8(result, typeOf(descriptor));
      host.view().setUint16(result + 2, host.process.flags.get(descriptor) ?? 0, true);
      return ERRNO.none;
    },
    fd_filestat_get(descriptor, result) {
      host.bytes(result, 64).fill(0);
      host.view().setUint8(result + 16, typeOf(descriptor));
      return ERRNO.none;
    },
    fd_prestat_get: (descriptor, result) => (descriptor === ROOT ? store(result, 0) || store(result + 4, 1) : ERRNO.badFile),
    fd_prestat_dir_name(_descriptor, name) {
      host.view().setUint8(name, "/".charCodeAt(0));
      return ERRNO.none;
    },
    // Many programs open a log file, and stop if they cannot.
    path_open: (_folder, _lookup, _path, _length, how, _rights, _inherited, _flags, result) =>
      how & CREATE ? store(result, host.process.nextFile++) : ERRNO.noEntry,
    path_filestat_get: () => ERRNO.noEntry,
    path_create_directory: succeed,
    path_unlink_file: () => ERRNO.noEntry,
    path_remove_directory: () => ERRNO.noEntry,
    fd_close: succeed,
    fd_sync: succeed,
  };
}

function typeOf(descriptor: number) {
  if (descriptor === ROOT) return FILE_TYPE.folder;
  return descriptor < ROOT ? FILE_TYPE.device : FILE_TYPE.file;
}

/** Go always passes a single buffer. */
function firstBuffer(host: Host, buffers: number) {
  return host.bytes(host.view().getUint32(buffers, true), host.view().getUint32(buffers + 4, true));
}

/** Reports the files that are ready. If none is, the scheduler sleeps, and that ends the step. */
function poll(host: Host, subscriptions: number, events: number, count: number, result: number) {
  const mode = host.poll;
  host.poll = "sleep";
  if (mode === "fail") return ERRNO.invalid;
  const { process } = host;
  const view = host.view();
  let timeoutNs: number | null = null;
  let ready = 0;
  process.count(count >>> 0);
  for (let n = 0; n < count; n++) {
    const subscription = subscriptions + n * SUBSCRIPTION_BYTES;
    const type = view.getUint8(subscription + 8);
    if (type === EVENT.clock) {
      timeoutNs = Number(view.getBigUint64(subscription + 24, true));
    } else if (type !== EVENT.read || process.hasInput) {
      const event = events + ready++ * EVENT_BYTES;
      host.bytes(event, EVENT_BYTES).fill(0);
      view.setBigUint64(event, view.getBigUint64(subscription, true), true);
      view.setUint8(event + 10, type);
    }
  }
  // Before it prints a panic, the runtime pauses for threads that it does not have. Only that call has its subscription on the stack.
  const isPause = Math.abs(subscriptions - result) < 256;
  if (ready === 0 && timeoutNs !== 0 && mode === "sleep" && !isPause) {
    process.timeoutUs = timeoutNs === null ? null : Math.ceil(timeoutNs / 1000);
    throw SUSPENDED;
  }
  view.setUint32(result, ready, true);
  return ERRNO.none;
}
