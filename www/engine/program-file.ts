/** The file that runs the user's code under Node as a Maelstrom program. */

/** From `scripts/engine.mjs`: the bundle of `engine/standalone/main.mts`. */
declare const ENGINE_STANDALONE: string;

export const BEGIN = "async function program() { // Your code begins here.\n\n";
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

/** The user's code in such a file, or the whole text of any other. */
export function codeIn(text: string) {
  const [begin, end] = [text.indexOf(BEGIN), text.lastIndexOf(END)];
  return begin >= 0 && end > begin ? text.slice(begin + BEGIN.length, end) : text;
}
