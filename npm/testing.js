// The entry `netsplit/testing`, which testing.d.ts documents. The logic is in src/app/lab/testing/. This file checks the types of
// arguments, and turns failures into exceptions.
import { Invariants } from "./invariants.js";
import init, { loadEngine, Simulation } from "./netsplit.js";

/** Each member's arguments, as examples. Only their number and their types count. */
const EXAMPLES = {
  run: ["2 s"],
  within: ["2 s", "service = up"],
  throughout: ["2 s", "service = up"],
  one: ["leader"],
  ask: ["put x 7", { client: "client 2" }],
  crash: ["S1"],
  restart: ["S1"],
  pause: ["S1"],
  resume: ["S1"],
  heal: [],
  event: ["S1"],
  send: ["S1", "S2"],
  all: ["follower"],
  field: ["S1", "term"],
  service: [],
  order: [12, 13],
  link: [],
};

// biome-ignore lint/suspicious/noControlCharactersInRegex: Test runners color their messages with escape sequences.
const TERMINAL_COLORS = /\x1b\[[\d;]*m/g;

/** A test's fake timers must not stop the time budget. */
const nowMs = performance.now.bind(performance);

/** @type {typeof import("./testing.js").simulate} */
export async function simulate(scenario, ...rest) {
  const [options, test] = rest.length === 1 ? [{}, rest[0]] : rest;
  if (typeof test !== "function" || rest.length > 2)
    throw new TypeError('Call it as simulate("raft/play", { seeds: 10 }, async (cluster) => { … }).');
  // An import that went wrong would otherwise test the exercise's starting code.
  if (Object.hasOwn(options ?? {}, "code") && typeof options.code !== "string")
    throw new TypeError(`The option \`code\` must be the text of a program, but its type is ${typeof options.code}.`);
  const invariants = options?.invariants === undefined ? undefined : new Invariants(options.invariants);
  await init();
  if (options?.code !== undefined) await loadEngine();
  const random = Math.floor(Math.random() * Number.MAX_SAFE_INTEGER);
  const simulation = valueOrThrow(
    Simulation.prepare(scenario, invariants ? { ...options, invariants } : options, globalThis.process?.env, random),
  );
  const beganMs = nowMs();
  try {
    print(simulation.announcement());
    for (;;) {
      const lab = valueOrThrow(simulation.nextLab(nowMs() - beganMs));
      if (!lab) break;
      await new Run(simulation, lab).perform(test);
    }
    invariants?.conclude();
    print(valueOrThrow(simulation.conclude(nowMs() - beganMs)));
  } finally {
    simulation.free();
  }
}

/** @param {string | undefined} text */
function print(text) {
  if (text) console.info(text);
}

/** The test of one seed. */
class Run {
  #simulation;
  #lab;
  #hasEnded = false;
  #isRecorded = false;
  /** @type {WeakSet<Error>} the errors that have their report already */
  #reported = new WeakSet();
  /** @type {Outcome[]} those that fail the test unless it awaits them */
  #needed = [];
  /** @type {Error | undefined} the first wrong call, which fails the test even if it is caught */
  #mistake;

  /** @param {Simulation} simulation @param {import("./netsplit.js").Lab} lab */
  constructor(simulation, lab) {
    this.#simulation = simulation;
    this.#lab = lab;
  }

  /** @param {(cluster: import("./testing.js").Cluster) => unknown} test */
  async perform(test) {
    try {
      this.#call("start");
      await test(this.#cluster());
      const ignored = this.#ignoredError();
      if (ignored) throw ignored;
      this.#call("finish");
    } catch (thrown) {
      const error = this.#withReport(this.#ignoredError() ?? thrown);
      await this.#writeFile(error);
      throw error;
    } finally {
      this.#hasEnded = true;
      this.#lab.free();
    }
  }

  /** @returns {import("./testing.js").Cluster} */
  #cluster() {
    const cluster = {
      seed: Number(this.#lab.seed()),
      nemesis: (...args) => this.#promise(() => this.#nemesis(args)),
      command: (...args) => this.#promise(() => this.#command(args)),
      act: (...args) => void this.#member("act", args, [typeof args[0] === "string" ? "reset-channels" : { crash: "S1" }]),
      partition: (...nodes) => this.#partition(nodes),
    };
    Object.defineProperty(cluster, "lab", { get: () => this.#recordedLab(), enumerable: true });
    for (const name of Object.keys(EXAMPLES)) cluster[name] = (...args) => this.#member(name, args);
    for (const name of ["run", "within", "throughout"])
      cluster[name] = (...args) => this.#promise(() => this.#member(name, args));
    cluster.one = (...args) => this.#promise(() => this.#member("one", args), { needsAwait: true });
    for (const name of ["crash", "restart", "pause", "resume", "heal"])
      cluster[name] = (...args) => void this.#member(name, args);
    cluster.ask = (request, asker = {}, ...rest) =>
      this.#promise(() => withLatency(this.#member("ask", [request, asker, ...rest])));
    return cluster;
  }

  /** The run of a program file records nothing until it is needed, and is then played again. */
  #recordedLab() {
    if (!this.#isRecorded && !this.#hasEnded) this.#call("record");
    this.#isRecorded = true;
    return this.#lab;
  }

  /** @param {unknown[]} args a time, and perhaps a list of kinds */
  #nemesis(args) {
    const [time, kinds] = args;
    const areNames = kinds === undefined || (Array.isArray(kinds) && kinds.every((kind) => typeof kind === "string"));
    if (typeof time !== "string" || !areNames || args.length > 2)
      throw this.#wrong(misuse("nemesis", args, ["10 s", ["crash", "partition"]]));
    return this.#call({ nemesis: [time, kinds ?? null] });
  }

  /** @param {unknown[]} args a server, and any value that has a JSON form */
  #command(args) {
    const [server, command] = args;
    const json = JSON.stringify(command);
    if (typeof server !== "string" || json === undefined || args.length !== 2 || hasPromise(args))
      throw this.#wrong(misuse("command", args, ["n0", { Add: "n3" }]));
    return JSON.parse(this.#call({ command: [server, json] })).answer;
  }

  /** @param {unknown[]} args names, or one list of names as in Rust */
  #partition(args) {
    const nodes = args.length === 1 && Array.isArray(args[0]) ? args[0] : args;
    if (nodes.some((node) => typeof node !== "string")) throw this.#wrong(misuse("partition", nodes, ["S1", "S2"]));
    this.#call({ partition: nodes });
  }

  /** @param {string} name @param {unknown[]} args @param {unknown[]} examples */
  #member(name, args, examples = EXAMPLES[name]) {
    const fits = args.length === examples.length && args.every((value, n) => typeof value === typeof examples[n]);
    if (!fits || hasPromise(args)) throw this.#wrong(misuse(name, args, examples));
    if (args.length === 0) return this.#call(name);
    return this.#call({ [name]: args.length === 1 ? args[0] : args });
  }

  /** @param {string | object} call a `Call` of src/browser/web/testing.rs */
  #call(call) {
    if (this.#hasEnded) throw new Error("This cluster's test has ended. Is an await missing?");
    const result = this.#simulation.call(this.#lab, call);
    if (result.ok) return result.value;
    const error = errorOf(result.error);
    throw result.error.code === "test-failed" ? error : this.#wrong(error);
  }

  /** @param {Error} error of a call that is wrong in itself */
  #wrong(error) {
    this.#mistake ??= error;
    return error;
  }

  /**
   * Does the work at once, so that a missing `await` cannot change the order of calls.
   * @template T
   * @param {() => T} work
   * @param options `needsAwait` is for a result that is only compared or passed on, which no getter notices
   * @returns {Promise<T>}
   */
  #promise(work, { needsAwait = false } = {}) {
    try {
      const outcome = this.#guarded(work());
      if (needsAwait) this.#needed.push(Object.assign(outcome, { error: missingAwait() }));
      return outcome;
    } catch (error) {
      if (this.#hasEnded) throw error;
      const rejection = Outcome.failed(this.#withReport(error));
      this.#needed.push(rejection);
      return rejection;
    }
  }

  /**
   * A promise that fails the test if it is read like its value. Otherwise `ask("put z 1").outcome` would be undefined.
   * @param {unknown} value
   */
  #guarded(value) {
    const outcome = Outcome.resolve(value);
    const fail = () => {
      throw this.#wrong(missingAwait());
    };
    const keys = typeof value === "object" && value !== null ? Object.keys(value) : [];
    for (const key of keys) Object.defineProperty(outcome, key, { get: fail, enumerable: true });
    return Object.defineProperty(outcome, Symbol.toPrimitive, { value: fail });
  }

  /** The test's first wrong call, or else the error of the first call that it had to await and did not. */
  #ignoredError() {
    return this.#mistake ?? this.#needed.find((outcome) => !outcome.isAwaited)?.error;
  }

  /**
   * Adds the report to the error itself, so that a test runner still shows its line and its diff.
   * @param {unknown} thrown
   */
  #withReport(thrown) {
    if (this.#reported.has(thrown)) return thrown;
    const isError = typeof thrown?.message === "string" && Object.isExtensible(thrown);
    const error = isError ? thrown : new Error(String(thrown), { cause: thrown });
    const report = this.#simulation.call(this.#lab, { report: error.message.replace(TERMINAL_COLORS, "") });
    if (report.ok) append(error, `\n\n${report.value}\n`);
    this.#reported.add(error);
    return error;
  }

  /**
   * Writes the failure as a page if the test has a folder for it, and names that file in the error.
   * @param {Error} error
   */
  async #writeFile(error) {
    const file = this.#simulation.call(this.#lab, { page: error.message.replace(TERMINAL_COLORS, "") });
    const [folder, name, page] = file.ok ? file.value : [];
    if (!page) return;
    try {
      const { mkdir, realpath, writeFile } = await importFromNode("fs/promises");
      await mkdir(folder, { recursive: true });
      const path = `${await realpath(folder)}/${name}`;
      await writeFile(path, page);
      append(error, `\nThis report and its pictures are in ${path}\n`);
    } catch (why) {
      append(error, `\nThis report cannot be written to ${folder}: ${why.message}\n`);
    }
  }
}

/** A promise that notices whether anything awaits it. */
class Outcome extends Promise {
  static [Symbol.species] = Promise;
  isAwaited = false;
  /** @type {Error | undefined} what the test fails with if nothing does */
  error;

  /** @param {Error} error */
  static failed(error) {
    const rejection = Outcome.reject(error);
    // `Run` reports it, so the runtime must not.
    rejection.catch(() => {});
    return Object.assign(rejection, { error, isAwaited: false });
  }

  // biome-ignore lint/suspicious/noThenProperty: This is a promise.
  then(...handlers) {
    this.isAwaited = true;
    return super.then(...handlers);
  }
}

/**
 * Test runners print an error's message, or else its stack, which has a copy of the message.
 * @param {Error} error
 * @param {string} text
 */
function append(error, text) {
  const stack = String(error.stack ?? "");
  const message = error.message.trimEnd() + text;
  const hasCopy = error.message !== "" && stack.includes(error.message);
  const changed = { message, stack: hasCopy ? stack.replace(error.message, () => message) : `${message}\n${stack}` };
  for (const [key, value] of Object.entries(changed))
    Object.defineProperty(error, key, { value, writable: true, configurable: true });
}

/**
 * A bundler for browsers must not look for the module.
 * @param {string} name
 */
async function importFromNode(name) {
  if (!globalThis.process?.versions?.node) throw new Error("a browser has no files");
  return import(/* @vite-ignore */ /* webpackIgnore: true */ `node:${name}`);
}

const missingAwait = () => new TypeError("This result is still a promise. Is an await missing?");

/** @param {{ invoked_us: number, returned_us: number }} operation */
function withLatency(operation) {
  return { ...operation, latency: (operation.returned_us - operation.invoked_us) / 1e6 };
}

/** @param {string} name @param {unknown[]} args @param {unknown[]} examples */
function misuse(name, args, examples) {
  if (hasPromise(args)) return new TypeError(`\`${name}\` got a promise. Is an await missing?`);
  const types = args.map((value) => (Array.isArray(value) ? "array" : typeof value));
  const usage = examples.map((example) => JSON.stringify(example));
  return new TypeError(`\`${name}\` does not take (${types.join(", ")}). Call it as in ${name}(${usage.join(", ")}).`);
}

/** @param {unknown} value @param {number} depth the levels to search, which a cycle would never exhaust */
function hasPromise(value, depth = 6) {
  if (typeof value !== "object" || value === null || depth === 0) return false;
  return typeof value.then === "function" || Object.values(value).some((inner) => hasPromise(inner, depth - 1));
}

/**
 * @template T
 * @param {import("./netsplit.js").Result<T>} result
 */
function valueOrThrow(result) {
  if (result.ok) return result.value;
  throw errorOf(result.error);
}

/** @param {{ code: string, place: string, message: string, hint: string }} problem */
function errorOf({ code, place, message, hint: ownHint }) {
  const hint = code === "bad-data" ? "The manual's page Testing has the format." : ownHint;
  return new Error([place && `${place}:`, message, hint].filter(Boolean).join(" "));
}
