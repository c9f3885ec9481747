/** Display units for settings. Plans use microseconds and thousandths of a token, and the form uses larger units. */
import { numbers, t } from "../../base/language.ts";

export interface Unit {
  /** The unit's label. Empty for plain counts. */
  name: string;
  /** Plan units per display unit. */
  size: number;
}

/** Units by the suffix of a setting's name. */
const ENDINGS: [string, () => Unit][] = [
  ["_ppm", () => ({ name: t("millionths"), size: 1 })],
  ["_percent", () => ({ name: "%", size: 1 })],
  ["_mtok", () => ({ name: t("tokens"), size: 1_000 })],
];

/** The most readable unit for a duration. */
const timeUnit = (us: number): Unit =>
  us >= 10_000_000
    ? { name: "s", size: 1_000_000 }
    : us >= 1_000 || us === 0
      ? { name: "ms", size: 1_000 }
      : { name: "µs", size: 1 };

/** The unit of a setting, by its name and a typical value. */
export function unitOf(name: string, typical: number): Unit {
  if (/_us($|_)/.test(name)) return timeUnit(Math.abs(typical));
  const ending = ENDINGS.find(([end]) => name.endsWith(end));
  return ending?.[1]() ?? { name: "", size: 1 };
}

/** Formats a range bound in the largest whole unit: `1 h`. */
export function span(us: number): string {
  const [name, size] = SPANS.find(([, size]) => us >= size) ?? SPANS[SPANS.length - 1] ?? ["µs", 1];
  return `${numbers(us / size)} ${name}`;
}
const SPANS: [string, number][] = [
  ["h", 3_600e6],
  ["min", 60e6],
  ["s", 1e6],
  ["ms", 1e3],
  ["µs", 1],
];
