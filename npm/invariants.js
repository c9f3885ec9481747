// The option `invariants` of `netsplit/testing`. The lab calls `check` after each step that changes the shown fields.

/** Properties that JavaScript itself looks for in any object. */
const PROBED = ["then", "toJSON"];

/** The invariants of one test, over all its seeds. */
export class Invariants {
  /** @type {[string, import("./testing.js").Invariant][]} */
  #all;
  /** @type {Set<string>} the fields that any server has shown */
  #shown = new Set();
  /** @type {Map<string, string>} the fields that were read from a server without them, each with its invariant */
  #missed = new Map();

  /** @param {unknown} option */
  constructor(option) {
    this.#all = Object.entries(option ?? {});
    if (Array.isArray(option) || this.#all.length === 0 || this.#all.some(([, judge]) => typeof judge !== "function"))
      throw new TypeError('Write the option `invariants` as { "its name": (servers) => true }.');
  }

  /**
   * @param {string} json a list of pairs, each with a server's name and its shown fields
   * @returns {string} the JSON of a false invariant's name and reason; empty if all are true
   */
  check(json) {
    for (const [name, judge] of this.#all) {
      // Each invariant gets a copy of its own, which it may sort or change.
      const servers = JSON.parse(json).map(([id, fields]) => this.#watched({ id, ...fields }, name));
      const reason = reasonOf(judge, servers);
      if (reason !== null) return JSON.stringify([name, reason.toWellFormed()]);
    }
    return "";
  }

  /** Fails for a field that an invariant has read in vain in all seeds. It is probably misspelled. */
  conclude() {
    for (const [field, name] of this.#missed) {
      if (this.#shown.has(field)) continue;
      const cause = `the invariant "${name}" reads the field \`${field}\`, which no server has shown`;
      throw new Error(`This test could not have failed: ${cause}. They show: ${[...this.#shown].join(", ")}.`);
    }
  }

  /** @param {Record<string, unknown>} server @param {string} invariant */
  #watched(server, invariant) {
    for (const field of Object.keys(server)) this.#shown.add(field);
    return new Proxy(server, {
      get: (fields, key) => {
        if (typeof key === "string" && !(key in fields) && !PROBED.includes(key)) this.#missed.set(key, invariant);
        return Reflect.get(fields, key);
      },
    });
  }
}

/**
 * @param {import("./testing.js").Invariant} judge
 * @param {any[]} servers
 * @returns {string | null} null if the invariant is true
 */
function reasonOf(judge, servers) {
  try {
    const result = judge(servers);
    if (typeof result === "boolean") return result ? null : "";
    if (typeof result === "string") return result;
    return `It must return true, false or a reason, but the type of its result is ${typeof result}.`;
  } catch (thrown) {
    return `It has thrown: ${thrown?.message ?? String(thrown)}`;
  }
}
