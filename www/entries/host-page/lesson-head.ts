/** Reads a lesson file's title, question and systems without the lab's wasm. Only the lab judges whether the file is valid. */

/** TOML's four kinds of string. */
const STRING = /"""(?:\\[\s\S]|[^\\])*?"{3,5}|'''[\s\S]*?'{3,5}|"(?:\\.|[^"\\\n])*"|'[^'\n]*'/.source;
/** A table's header, a key with a string, or a string or comment that could contain something like either. */
const TOKEN = new RegExp(`^[ \\t]*(?:(\\[)|["']?(\\w+)["']?[ \\t]*=[ \\t]*(${STRING}))|${STRING}|#.*`, "gm");
const ESCAPE = /\\(x[\da-fA-F]{2}|u[\da-fA-F]{4}|U00(?:0[\da-fA-F]|10)[\da-fA-F]{4}|\s+|.)/g;

/** A missing text is empty. */
export function headOf(toml: string) {
  const head = { title: "", question: "" };
  for (const [, table, key, value = ""] of toml.matchAll(TOKEN)) {
    if (table) break;
    if (key === "title" || key === "question") head[key] = unquoted(value).trim();
  }
  return head;
}

/** Whether the file names a system, and only such as are in the list. A second run may have its own. */
export function isLessonOf(systems: string[], toml: string) {
  const named = [...toml.matchAll(/\bsystem["']?[ \t]*=[ \t]*["']+([\w-]+)/g)];
  return named.length > 0 && named.every(([, system = ""]) => systems.includes(system));
}

function unquoted(string: string) {
  const quotes = /^("""|''')/.test(string) ? 3 : 1;
  const text = string.slice(quotes, -quotes);
  return string.startsWith("'") ? text : text.replace(ESCAPE, (_, code: string) => unescaped(code));
}

function unescaped(code: string) {
  // A backslash at the end of a line joins it to the next.
  if (code.trim() === "") return "";
  if (code.length > 1) return String.fromCodePoint(Number.parseInt(code.slice(1), 16));
  return /[a-z]/.test(code) ? " " : code;
}
