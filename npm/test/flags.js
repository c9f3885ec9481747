// The flags of `netsplit-page test`. They are those of `netsplit test`, as far as a simulated run has a use for them.

import { parseArgs } from "node:util";

export const USAGE = `Usage: npx --no -- netsplit-page test FILE.wasm [FLAGS]

Tests the program file of a Rust node or a Go node with many seeds, in simulated time.

  -w, --workload NAME       the requests of a Go node (default: the one whose replies the file names)
  --services NAMES          its services, such as seq-kv,lin-kv, or none (default: those that the file names)
  --node-count N            1 to 9 servers (default: the file's own number, or 5)
  --time-limit SECONDS      how long clients send requests (default: 20)
  --rate N                  requests per second, of all clients together (default: 15)
  --concurrency N           the number of clients; 2n means two for each server (default: 3)
  --latency MILLISECONDS    the mean delay of a message (default: 25, or 2 with services; less at a high rate)
  --latency-dist NAME       constant, uniform or exponential
  --nemesis FAULTS          partition, kill, pause, loss, delay, duplicate, disk, skew; or all that it should survive, or none
                            (default: none for a Go node without a disk, and otherwise all)
  --recovery-time SECONDS   the time that the servers get after the last fault
  --topology, --availability, --consistency-models, --key-count, --max-txn-length, --max-writes-per-key
                            as in netsplit test
  --test-count N            the number of seeds (default: 20, or 1 with --seed)
  --seed N                  the first seed, or fresh for a random one (default: 1)
  --time-budget TIME        start further seeds for this much real time, such as "10 min"
  --save FOLDER             write a failure as an HTML file, with its pictures
  --log-stderr              print the lines that the servers printed before a failure
  --json                    print the result as a line of JSON
  --base URL                the address of the lab that the link opens

Exit status: 0 passes, 1 violated, 2 cannot run, 3 unknown.`;

/** The flags that change the run of the file's playground. */
const RUN_FLAGS = [
  "rate",
  "concurrency",
  "latency",
  "latency-dist",
  "topology",
  "availability",
  "consistency-models",
  "key-count",
  "max-txn-length",
  "max-writes-per-key",
];
const TEST_FLAGS = [
  "services",
  "node-count",
  "time-limit",
  "recovery-time",
  "test-count",
  "seed",
  "time-budget",
  "save",
  "base",
  "bin",
];
/** The flags of `netsplit test` that have no meaning here, each with what to do instead. */
const REFUSED = {
  nodes: "Use --node-count.",
  "nemesis-interval": "The seed decides the times of the faults.",
  "init-timeout": "A node has 10 simulated seconds.",
  "log-net-send": "The link of a failure shows all messages.",
  "log-net-recv": "The link of a failure shows all messages.",
};

const OPTIONS = {
  ...Object.fromEntries([...RUN_FLAGS, ...TEST_FLAGS].map((name) => [name, { type: "string" }])),
  workload: { type: "string", short: "w" },
  nemesis: { type: "string", multiple: true },
  "log-stderr": { type: "boolean" },
  json: { type: "boolean" },
  help: { type: "boolean", short: "h" },
};

export class Flags {
  /** @type {Record<string, any>} */
  #values;
  /** @type {string[]} */
  #files;

  /** Throws for an unknown flag. @param {string[]} words */
  constructor(words) {
    for (const [name, advice] of Object.entries(REFUSED))
      if (words.some((word) => word.split("=")[0] === `--${name}`))
        throw new Error(`--${name} is only for netsplit test. ${advice}`);
    const { values, positionals } = parseArgs({ args: words, options: OPTIONS, allowPositionals: true });
    this.#values = values;
    this.#files = values.bin === undefined ? positionals : [values.bin, ...positionals];
  }

  get file() {
    if (this.#files.length !== 1) throw new Error(`name one program file, which takes no arguments.\n${USAGE}`);
    return this.#files[0];
  }

  get changesRun() {
    return RUN_FLAGS.some((name) => this.has(name));
  }

  /** @param {string} name */
  has(name) {
    return name in this.#values;
  }

  /** @param {string} name @returns {string | undefined} */
  text(name) {
    return this.#values[name];
  }

  /** @param {string} name @returns {string[] | undefined} the names between its commas */
  list(name) {
    if (!this.has(name)) return undefined;
    const names = [this.#values[name]].flat().flatMap((text) => text.split(","));
    return names.map((each) => each.trim()).filter((each) => each !== "none");
  }

  /** @param {string} name @param {number} least @param {number} most @returns {number | undefined} */
  number(name, least, most) {
    if (!this.has(name)) return undefined;
    const text = this.#values[name];
    const number = text.trim() === "" ? Number.NaN : Number(text);
    if (!(number >= least && number <= most))
      throw new Error(`--${name} takes a number from ${least} to ${most}, not "${text}".`);
    return number;
  }

  /** A whole number from 1. @param {string} name @param {number} most */
  count(name, most) {
    const number = this.number(name, 1, most);
    if (number !== undefined && !Number.isInteger(number)) throw new Error(`--${name} takes a whole number, not ${number}.`);
    return number;
  }
}
