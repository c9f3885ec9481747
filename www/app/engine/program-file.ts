/** The file that runs the user's code under Node as a Maelstrom program. */

/** From `scripts/site/engine.mjs`: the bundle of `app/engine/standalone/main.mts`. */
declare const ENGINE_STANDALONE: string;

const BEGIN = "async function program() { // Your code begins here.\n\n";
const END = "\n} // Your code ends here.";

/** The code is not indented, since that would change its template strings. */
export const programOf = (code: string, workload: string, commands: string[]) => `#!/usr/bin/env node
// A Maelstrom program for Node 20 or later:
${commands.map((command) => `//   ${command}`).join("\n")}
"use strict";

${BEGIN}${code.replace(/^#!/, "//#!")}${END}

// Only a broadcast gets a topology. The code then starts once node.neighbors is known.
const WAITS_FOR_TOPOLOGY = ${workload === "broadcast"};

// The rest is Netsplit's \`node\` API.
${ENGINE_STANDALONE}`;

/** The user's code in such a file, or the whole text of any other, and the text before it. A formatter may have moved the marks. */
export function partsOf(text: string) {
  const begin = /async function program\(\) \{\s*\/\/ Your code begins here\.\n\n?/.exec(text);
  const start = begin ? begin.index + begin[0].length : text.length;
  const end = [...text.matchAll(/\n\}\s*\/\/ Your code ends here\./g)].at(-1)?.index ?? -1;
  return end >= start ? { before: text.slice(0, start), code: text.slice(start, end) } : { before: "", code: text };
}

export const codeIn = (text: string) => partsOf(text).code;
