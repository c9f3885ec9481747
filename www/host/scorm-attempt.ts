/** A learner's attempt, as a SCORM 1.2 platform records it. */

type Api = Record<"LMSInitialize" | "LMSGetValue" | "LMSSetValue" | "LMSCommit" | "LMSFinish", (...args: string[]) => unknown>;

/** The length of `cmi.suspend_data`. Some platforms cut a longer text without an error. */
export const WORK_MAX = 4096;

export class Attempt {
  /** The link that the platform has saved, from its `#`. Empty if there is none. */
  work: string;
  /** Whether the platform has saved a pass. */
  hasPassed: boolean;

  /** Null if no platform answers. */
  static begin() {
    const api = apiAbove(window) ?? apiAbove(window.top?.opener);
    return api && String(api.LMSInitialize("")) === "true" ? new Attempt(api) : null;
  }

  private constructor(private readonly api: Api) {
    const work = String(api.LMSGetValue("cmi.suspend_data"));
    this.work = /^#v\d+\./.test(work) ? work : "";
    this.hasPassed = String(api.LMSGetValue("cmi.core.lesson_status")) === "passed";
    // Without a status, a platform counts the visit itself as completion.
    this.#store({ "cmi.core.exit": "suspend", ...(!this.hasPassed && { "cmi.core.lesson_status": "incomplete" }) });
  }

  /** A short name for the learner, which does not reveal the platform's id. */
  get reader() {
    const id = String(this.api.LMSGetValue("cmi.core.student_id"));
    return [...id].reduce((hash, letter) => Math.imul(hash ^ letter.charCodeAt(0), 0x01000193) >>> 0, 0x811c9dc5).toString(36);
  }

  pass() {
    this.hasPassed ||= this.#store({
      "cmi.core.score.min": "0",
      "cmi.core.score.max": "100",
      "cmi.core.score.raw": "100",
      "cmi.core.lesson_status": "passed",
    });
  }

  /** Work that is too long leaves the earlier work in place. */
  save(work: string): "saved" | "too-long" | "refused" {
    if (work.length > WORK_MAX) return "too-long";
    if (work !== this.work && !this.#store({ "cmi.suspend_data": work })) return "refused";
    this.work = work;
    return "saved";
  }

  finish() {
    this.api.LMSFinish("");
  }

  #store(values: Record<string, string>) {
    const answers = Object.entries(values).map(([name, value]) => this.api.LMSSetValue(name, value));
    return [...answers, this.api.LMSCommit("")].every((answer) => String(answer) === "true");
  }
}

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
