/** Takes valid JSON apart without parsing its values, because JavaScript would round a 64-bit number. */

/** The texts of a list's items, or of an object's keys and values in turn. */
export function partsOf(json: string): string[] {
  const parts: string[] = [];
  let depth = 0;
  let start = 0;
  for (let at = 0; at < json.length; at++) {
    const letter = json[at] as string;
    if (letter === '"') {
      at = closingQuote(json, at);
    } else if (letter === "{" || letter === "[") {
      if (depth++ === 0) start = at + 1;
    } else if (letter === "," || letter === ":" || letter === "}" || letter === "]") {
      if (depth === 1) {
        const part = json.slice(start, at).trim();
        if (part) parts.push(part);
        start = at + 1;
      }
      if (letter === "}" || letter === "]") depth--;
    }
  }
  return parts;
}

function closingQuote(json: string, opening: number) {
  let at = opening + 1;
  while (at < json.length && json[at] !== '"') at += json[at] === "\\" ? 2 : 1;
  return at;
}

/** The text of an object's member, or undefined if it is absent or null. */
export function memberOf(json: string, key: string) {
  const parts = partsOf(json);
  for (let n = 0; n < parts.length; n += 2) if (parts[n] === `"${key}"` && parts[n + 1] !== "null") return parts[n + 1];
  return undefined;
}
