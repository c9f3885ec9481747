/** Values as `console.log` prints them. */

import { LIMITS } from "../limits.ts";

const DEPTH_MAX = 4;

/** One log line, cut at the limit. */
export function textOf(values: unknown[]) {
  const text = listOf(values, " ", (value) => (typeof value === "string" ? value : describe(value, 0)));
  const cut = text.length > LIMITS.textLength ? `${text.slice(0, LIMITS.textLength)}…` : text;
  return (cut as string & { toWellFormed(): string }).toWellFormed();
}

function describe(value: unknown, depth: number): string {
  if (typeof value === "string") return JSON.stringify(value.slice(0, LIMITS.textLength));
  if (typeof value === "function") return "[Function]";
  if (typeof value !== "object" || value === null || value instanceof Error || value instanceof RegExp) return String(value);
  if (value instanceof Promise) return "[Promise]";
  if (value instanceof Date) return String(value.toJSON());
  if (depth === DEPTH_MAX) return "…";
  const inner = (each: unknown) => describe(each, depth + 1);
  if (Array.isArray(value)) return `[${listOf(value, ", ", inner)}]`;
  if (value instanceof Set) return `Set {${listOf(value, ", ", inner)}}`;
  if (value instanceof Map) return `Map {${listOf(value, ", ", ([key, each]) => `${inner(key)} => ${inner(each)}`)}}`;
  return `{${listOf(Object.entries(value), ", ", ([key, each]) => `${key}: ${inner(each)}`)}}`;
}

/** Joins the items' texts, and skips those beyond the end of a log line. */
function listOf<T>(items: Iterable<T>, separator: string, textOfItem: (item: T) => string) {
  let text = "";
  for (const item of items) {
    text += separator + textOfItem(item);
    if (text.length > LIMITS.textLength + separator.length) break;
  }
  return text.slice(separator.length);
}
