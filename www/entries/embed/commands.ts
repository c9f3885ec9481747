/** Validates untrusted commands from the host page. Each is `{ netsplit: 1, type, id?, ... }`, and the reply echoes `id`. */

import { isLink, isOverlay, parseAddress } from "../../app/address/address.ts";
import type { Theme } from "../../app/address/embed-options.ts";
import type { Action, Intent } from "../../netsplit.js";

export type MessageId = string | number | null;

export type Command =
  | { type: "play" }
  | { type: "pause" }
  | { type: "state" }
  | { type: "verdicts" }
  | { type: "challenge" }
  | { type: "tests" }
  | { type: "prediction" }
  | { type: "link" }
  | { type: "act"; action: Action }
  | { type: "press"; intent: Intent }
  | { type: "seek"; time_us: number }
  | { type: "seek"; event: number }
  | { type: "step"; kind: "event" | "story"; way: 1 | -1 }
  | { type: "open"; address: string }
  | { type: "lesson"; text: string }
  | { type: "offer"; text: string; title: string; question: string }
  | { type: "program"; name: string; file: Blob }
  | { type: "assign"; work: string }
  | { type: "watch"; intents: string[] }
  | { type: "watch-points" | "point"; words: string[] }
  | { type: "watch-settings" | "watch-outputs" | "preset" | "set"; words: string[] }
  | { type: "conceal"; concealed: boolean }
  | { type: "keep" }
  | { type: "resume"; kept: string }
  | { type: "theme"; theme: Theme };

type Wrong = "malformed" | "version" | "unknown-type" | "too-long";

type Read = { ok: true; id: MessageId; command: Command } | { ok: false; id: MessageId; code: Wrong; place: string };

/** The message protocol's version. */
export const VERSION = 1;
/** Maximum address length in characters, far above any link that the lab creates. */
const ADDRESS_MAX = 1 << 18;
/** Maximum length of a lesson file in characters. A link could not hold a longer one. */
const LESSON_MAX = 1 << 18;
/** Maximum length of saved work in characters. It has room for the largest file that the editor opens. */
const WORK_MAX = 1 << 22;
/** The most characters in the name of a program file. The loader limits its size. */
const NAME_MAX = 255;
const ID_MAX = 64;
const KEYS_MAX = 8;
/** An action's greatest size, counting its values and the characters of its names and texts. */
const ACTION_MAX = 1 << 15;

/** Each command's allowed fields besides `netsplit`, `type` and `id`. */
const FIELDS: Record<Command["type"], string[]> = {
  play: [],
  pause: [],
  state: [],
  verdicts: [],
  challenge: [],
  tests: [],
  prediction: [],
  link: [],
  act: ["action"],
  press: ["intent"],
  seek: ["time_us", "event"],
  step: ["kind", "way"],
  open: ["address"],
  lesson: ["text"],
  offer: ["text", "title", "question"],
  program: ["name", "file"],
  assign: ["work"],
  watch: ["intents"],
  "watch-points": ["words"],
  point: ["words"],
  "watch-settings": ["words"],
  "watch-outputs": ["words"],
  preset: ["words"],
  set: ["words"],
  conceal: ["concealed"],
  keep: [],
  resume: ["kept"],
  theme: ["theme"],
};

/** @param data the raw message */
export function readCommand(data: unknown): Read {
  if (typeof data !== "object" || data === null || Array.isArray(data)) return refuse(null, "malformed", "");
  const message = data as Record<string, unknown>;
  const keys = Object.keys(message);
  if (keys.length > KEYS_MAX) return refuse(null, "too-long", "");
  const { id = null, netsplit, type } = message;
  if (!isId(id)) return refuse(null, "malformed", "id");
  if (netsplit !== VERSION) return refuse(id, "version", "netsplit");
  if (typeof type !== "string" || !Object.hasOwn(FIELDS, type)) return refuse(id, "unknown-type", "type");
  const fields = FIELDS[type as Command["type"]];
  const strange = keys.find((key) => !["netsplit", "type", "id", ...fields].includes(key));
  if (strange !== undefined) return refuse(id, "malformed", strange.slice(0, ID_MAX));
  return fieldsOf(type as Command["type"], message, id);
}

function fieldsOf(type: Command["type"], message: Record<string, unknown>, id: MessageId): Read {
  switch (type) {
    case "seek": {
      const { time_us, event } = message;
      if (event === undefined && isCount(time_us)) return { ok: true, id, command: { type, time_us } };
      if (time_us === undefined && isCount(event)) return { ok: true, id, command: { type, event } };
      return refuse(id, "malformed", event === undefined ? "time_us" : "event");
    }
    case "step": {
      const { kind = "event", way = 1 } = message;
      if (kind !== "event" && kind !== "story") return refuse(id, "malformed", "kind");
      if (way !== 1 && way !== -1) return refuse(id, "malformed", "way");
      return { ok: true, id, command: { type, kind, way } };
    }
    case "open": {
      const { address } = message;
      if (typeof address !== "string" || address === "") return refuse(id, "malformed", "address");
      if (address.length > ADDRESS_MAX) return refuse(id, "too-long", "address");
      const hash = address.startsWith("#") ? address : `#${address}`;
      return namesRun(hash) ? { ok: true, id, command: { type, address: hash } } : refuse(id, "malformed", "address");
    }
    case "lesson": {
      const { text } = message;
      if (typeof text !== "string") return refuse(id, "malformed", "text");
      return text.length > LESSON_MAX ? refuse(id, "too-long", "text") : { ok: true, id, command: { type, text } };
    }
    case "offer": {
      const { text, title, question = "" } = message;
      if (typeof text !== "string") return refuse(id, "malformed", "text");
      if (typeof title !== "string") return refuse(id, "malformed", "title");
      if (typeof question !== "string") return refuse(id, "malformed", "question");
      for (const [name, value] of Object.entries({ text, title, question }))
        if (value.length > LESSON_MAX) return refuse(id, "too-long", name);
      return { ok: true, id, command: { type, text, title, question } };
    }
    case "program": {
      const { name, file } = message;
      if (typeof name !== "string" || name === "") return refuse(id, "malformed", "name");
      if (name.length > NAME_MAX) return refuse(id, "too-long", "name");
      return file instanceof Blob ? { ok: true, id, command: { type, name, file } } : refuse(id, "malformed", "file");
    }
    case "assign": {
      const { work = "" } = message;
      if (typeof work !== "string") return refuse(id, "malformed", "work");
      return work.length > WORK_MAX ? refuse(id, "too-long", "work") : { ok: true, id, command: { type, work } };
    }
    case "conceal": {
      const { concealed } = message;
      return typeof concealed === "boolean"
        ? { ok: true, id, command: { type, concealed } }
        : refuse(id, "malformed", "concealed");
    }
    case "resume": {
      const { kept } = message;
      return typeof kept === "string" ? { ok: true, id, command: { type, kept } } : refuse(id, "malformed", "kept");
    }
    case "theme": {
      const { theme } = message;
      if (theme !== "light" && theme !== "dark" && theme !== "system") return refuse(id, "malformed", "theme");
      return { ok: true, id, command: { type, theme } };
    }
    case "watch":
    case "watch-settings":
    case "watch-outputs":
    case "preset":
    case "set":
    case "watch-points":
    case "point": {
      const [field = ""] = FIELDS[type];
      const all = message[field];
      if (!Array.isArray(all) || !all.every((words) => typeof words === "string")) return refuse(id, "malformed", field);
      return whyNotPlain(all) ? refuse(id, "too-long", field) : { ok: true, id, command: { type, [field]: all } as Command };
    }
    case "act":
    case "press": {
      const [field = ""] = FIELDS[type];
      const value = message[field];
      if (typeof value !== "string" && (typeof value !== "object" || value === null)) return refuse(id, "malformed", field);
      const wrong = whyNotPlain(value);
      return wrong ? refuse(id, wrong, field) : { ok: true, id, command: { type, [field]: value } as Command };
    }
    default:
      return { ok: true, id, command: { type } };
  }
}

/** Checks that a value is small and consists of what JSON has. A message can also carry cycles, maps and buffers. */
function whyNotPlain(value: unknown): Wrong | null {
  const open = [value];
  for (let size = 0; open.length > 0; ) {
    const next = open.pop();
    size += typeof next === "string" || Array.isArray(next) ? next.length + 1 : 1;
    if (size > ACTION_MAX) return "too-long";
    if (next === null || typeof next === "string" || typeof next === "boolean" || Number.isFinite(next)) continue;
    if (!Array.isArray(next) && (next === undefined || Object.getPrototypeOf(next) !== Object.prototype)) return "malformed";
    for (const entry of Object.entries(next as object)) open.push(...entry);
  }
  return null;
}

/** False for the catalog and for an empty hash. */
const namesRun = (hash: string) => isLink(hash) || (!isOverlay(hash) && parseAddress(hash).scenario !== null);

const refuse = (id: MessageId, code: Wrong, place: string): Read => ({ ok: false, id, code, place });

const isId = (value: unknown): value is MessageId =>
  value === null || Number.isSafeInteger(value) || (typeof value === "string" && value.length <= ID_MAX);

const isCount = (value: unknown): value is number => typeof value === "number" && Number.isSafeInteger(value) && value >= 0;
