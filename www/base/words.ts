/** Formats numbers and units. Sentences about the run come from the lab. */

import { language, t } from "./language.ts";

const LADDER_US_PER_MS = [1, 2, 5, 10, 20, 33, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 60_000];
/** The maximum speed: as many events as fit in a frame. */
const FASTEST = 100_000_000;

/** Virtual time, cut off and not rounded: `1.204 s` as the command line writes it, and from one hour on `23:36:47.812`. */
export function time(us: number) {
  const ms = Math.floor(us / 1e3);
  if (ms < 3_600_000) return `${figure(ms / 1e3, 3, 3)} s`;
  const minutes = String(Math.floor(ms / 60_000) % 60).padStart(2, "0");
  return `${Math.floor(ms / 3_600_000)}:${minutes}:${figure((ms % 60_000) / 1e3, 3, 3).padStart(6, "0")}`;
}

/** A length of time, with the same digits as in the lab's sentences: `850 µs`, `3.2 ms`, `214 ms`, `1.2 s`. */
export function duration(us: number) {
  if (us <= 0) return "0 ms";
  if (us < 1e3) return `${Math.floor(us)} µs`;
  const [unit, name] = us < 1e6 ? [1e3, "ms"] : [1e6, "s"];
  const [whole, tenths] = [Math.floor(us / unit), Math.floor(((us % unit) * 10) / unit)];
  return `${figure(whole >= 100 ? whole : whole + tenths / 10, 0, 1)} ${name}`;
}

/** A time with all its digits, in the unit that suits it: `170 µs`, `1.25 ms`, `3.000004 s`. */
export function exactTime(us: number) {
  const [unit, name] = Math.abs(us) < 1e3 ? [1, "µs"] : Math.abs(us) < 1e6 ? [1e3, "ms"] : [1e6, "s"];
  return `${figure(us / unit, 0, 6)} ${name}`;
}

const trimmed = (value: number) => figure(value, 0, value < 10 ? 2 : 1);

/** A number with thousands separators. */
export const count = (n: number) => figure(n, 0, 0, true);

/** Cached by language and options, because formatters are slow to create. */
const formats: Map<string, Intl.NumberFormat> = new Map();

/** `least` and `most` bound the number of decimals. */
function figure(value: number, least: number, most: number, grouped = false) {
  const name = `${language()} ${least} ${most} ${grouped}`;
  let format = formats.get(name);
  if (!format) {
    format = new Intl.NumberFormat(language(), {
      minimumFractionDigits: least,
      maximumFractionDigits: most,
      useGrouping: grouped,
    });
    formats.set(name, format);
  }
  return format.format(value);
}

/** @param usPerMs playback speed: virtual microseconds per real millisecond */
export function speed(usPerMs: number) {
  if (usPerMs === FASTEST) return t("full speed");
  if (usPerMs === 60_000) return t("1 min per second");
  if (usPerMs > 1000) return t("{n}× speed", { n: trimmed(usPerMs / 1000) });
  if (usPerMs === 1000) return t("real time");
  const n = Math.round(1000 / usPerMs);
  return n > 1 ? t("1/{n} speed", { n }) : t("{n}× speed", { n: trimmed(usPerMs / 1000) });
}

/** A speed as a bare ratio: `1/13`, `10×`. */
export function briefSpeed(usPerMs: number) {
  const n = Math.round(1000 / usPerMs);
  return n > 1 ? `1/${n}` : `${trimmed(usPerMs / 1000)}×`;
}

/**
 * The speeds that the keys step through, slowest first.
 * @param usPerMs speeds that must be among them
 */
export function speeds(...usPerMs: number[]): number[] {
  return [...new Set([...LADDER_US_PER_MS, ...usPerMs, FASTEST])].sort((a, b) => a - b);
}

/**
 * The speeds of the menu: the scenario's own, a clearly slower and a clearly faster one, real time, full speed, and the present one.
 * @param pace the scenario's own speed
 */
export function offeredSpeeds(usPerMs: number, pace: number): number[] {
  const slower = LADDER_US_PER_MS.findLast((each) => each <= pace / 2) ?? pace;
  const faster = LADDER_US_PER_MS.find((each) => each >= pace * 2) ?? pace;
  return speeds(usPerMs, pace).filter((each) => [usPerMs, pace, slower, faster, 1000, FASTEST].includes(each));
}

/**
 * The next faster or slower speed, or the same at the end.
 * @param pace the scenario's own speed
 */
export function nextSpeed(usPerMs: number, pace: number, way: 1 | -1): number {
  const all = speeds(usPerMs, pace);
  return all[Math.min(all.length - 1, Math.max(0, all.indexOf(usPerMs) + way))] ?? usPerMs;
}

/** `a`, `a and b`, `a, b and c`. */
export function list(parts: string[]) {
  if (parts.length < 2) return parts.join("");
  return t("{list} and {last}", { list: parts.slice(0, -1).join(", "), last: parts.at(-1) ?? "" });
}

/** The English and German words that form a name with the number after them. */
const NUMBERED =
  `client node server storage owner term entry token ballot slot view block phase order item message call rule x y z
  knoten besitzer eintrag runde bestellung artikel nachricht aufruf regel`.split(/\s+/);
const UNBROKEN = new RegExp(String.raw`\d (?=[mµ]?s\b|min\b|%)|\b(?:${NUMBERED.join("|")}) (?=\d)| [=≠<>≤≥×] `, "gi");

/** Keeps "8 s", "client 1" and "x = 2" on one line each. */
export const unbroken = (text: string) => text.replace(UNBROKEN, (part) => part.replaceAll(" ", "\u00a0"));

export const capitalized = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

/** Adds a period if there is none. */
export const sentence = (text: string) => (/[.?]$/.test(text) ? text : `${text}.`);

/** Formats an error and its hint as one line. */
export const refusal = ({ message, hint }: { message: string; hint?: string }) =>
  hint ? `${sentence(message)} ${hint}` : sentence(message);

/** Consequences of broken rules that no property checks, keyed by the id in `falls`. */
export const unchecked: () => Record<string, string> = () => ({
  liveness: t("No check has failed, but the cluster may stop making progress."),
});

/** A moment of real time, given in ms since 1970. */
export const dateTime = (ms: number) => new Date(ms).toLocaleString(language(), { dateStyle: "medium", timeStyle: "short" });

/** The language with its usual region, as spell checkers need it: `de-DE`. */
export const languageTag = () => `${language()}-${new Intl.Locale(language()).maximize().region}`;
