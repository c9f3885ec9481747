/**
 * The calls to a SCORM 1.2 platform. Its answer to a commit proves little, because Moodle has three habits:
 *
 * - It sends only changed values, and counts them as sent even if the request fails. Repeating a value sends nothing.
 * - Without a connection, it answers "true".
 * - In a hidden tab, it sends a beacon, and answers "true" whatever the server replies.
 */

export type Api = Record<
  "LMSInitialize" | "LMSGetValue" | "LMSSetValue" | "LMSCommit" | "LMSFinish",
  (...args: string[]) => unknown
>;

/** A value of the data model. Its `detour` is a harmless other value, after which the platform sees the real one as a change. */
export type Field = { name: string; value: string; detour: string };

/** The platform's object outlives a reload of this frame, with the values that it failed to send. So it also holds their names. */
const UNCONFIRMED = Symbol.for("netsplit.unconfirmed");
const PROBE_MS_MAX = 10_000;
/** The HTTP statuses of a server that is down or overloaded. */
const OUTAGES = [429, 502, 503, 504];

export class Platform {
  #fields = new Map<string, Field>();
  /** The names of the values that may not have reached the server. */
  #unconfirmed: Set<string>;

  /** Null if the platform refuses to start. */
  static connect(api: Api) {
    const platform = new Platform(api);
    return platform.#call("LMSInitialize", "") === "true" ? platform : null;
  }

  private constructor(private readonly api: Api) {
    this.#unconfirmed = new Set(Reflect.get(api, UNCONFIRMED) ?? []);
  }

  get(name: string) {
    return this.#call("LMSGetValue", name);
  }

  /** Like `get`, for a value that will be written. Writing the same value is then no change. */
  load(name: string) {
    const value = this.get(name);
    this.#fields.set(name, { name, value, detour: value });
    return value;
  }

  /** Returns false if the platform refuses the value. */
  set(field: Field) {
    if (this.#call("LMSSetValue", field.name, field.value) !== "true") return false;
    if (this.#fields.get(field.name)?.value !== field.value) this.#setUnconfirmed([...this.#unconfirmed, field.name]);
    this.#fields.set(field.name, field);
    return true;
  }

  commit() {
    return this.#call("LMSCommit", "") === "true";
  }

  /** Makes the next commit send the unconfirmed values again. A confirmed value is never touched. */
  commitDetours() {
    const fields = [...this.#fields.values()].filter(({ name }) => this.#unconfirmed.has(name));
    for (const { name, detour } of fields) this.#call("LMSSetValue", name, detour);
    this.commit();
    for (const { name, value } of fields) this.#call("LMSSetValue", name, value);
  }

  get sendsBeacons() {
    return globalThis.document?.hidden === true;
  }

  get unconfirmed(): ReadonlySet<string> {
    return this.#unconfirmed;
  }

  /** Notes that the server has all values. */
  confirm() {
    this.#setUnconfirmed([]);
  }

  finish() {
    this.#call("LMSFinish", "");
  }

  #setUnconfirmed(names: string[]) {
    this.#unconfirmed = new Set(names);
    Reflect.set(this.api, UNCONFIRMED, [...this.#unconfirmed]);
  }

  #call(method: keyof Api, ...args: string[]) {
    try {
      return String(this.api[method](...args) ?? "");
    } catch {
      // A platform may let the error of its blocking request through.
      return "";
    }
  }
}

let hasServerAnswered = false;

/** Whether the package's server is up. A browser also counts as online in a network that leads nowhere. */
export async function isReachable() {
  if (!navigator.onLine) return false;
  try {
    const { status } = await fetch(location.href, {
      method: "HEAD",
      cache: "no-store",
      redirect: "manual",
      signal: AbortSignal.timeout(PROBE_MS_MAX),
    });
    if (OUTAGES.includes(status)) return false;
    // A server may fail every request of this kind.
    if (status >= 500) return !hasServerAnswered;
    hasServerAnswered = true;
    return true;
  } catch {
    // The first request follows the page's own download. If none has succeeded, the platform blocks them, and its word must do.
    return !hasServerAnswered;
  }
}

export const findApi = () => apiAbove(window) ?? apiAbove(window.top?.opener);

/** The platform's object in this window or one around it. */
function apiAbove(start: Window | null | undefined): Api | null {
  for (let place = start; place; place = place.parent === place ? null : place.parent) {
    try {
      const api = Reflect.get(place, "API");
      if (api) return api;
    } catch {
      // This window has another origin.
    }
  }
  return null;
}
