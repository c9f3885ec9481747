/** The editor's code as one file that runs under Node as a Maelstrom program. */

import { save } from "../share/run-file.ts";
import { manualLink, openDialog } from "../ui/dialog.ts";
import { h } from "../ui/dom.ts";
import { copyable } from "../ui/fields.ts";
import { t } from "../ui/language.ts";

/** From `scripts/engine.mjs`: the bundle of `engine/standalone/main.mts`. */
declare const ENGINE_STANDALONE: string;

const BEGIN = "async function program() { // Your code begins here.\n\n";
const END = "\n} // Your code ends here.";

/** The check of an election reads `node.show`, which a program's messages do not have. */
export const runsStandalone = (workload: string) => workload !== "election";

export function downloadStandalone(code: string, workload: string) {
  const name = `${workload}.mjs`;
  const commands = [
    `chmod +x ${name}`,
    `netsplit test -w ${workload} --bin ./${name} --time-limit 20 --rate 10 --nemesis partition --save out`,
  ];
  save(name, "text/javascript", fileOf(code, workload, commands));
  openDialog(t("Run it as a program"), () => [
    h("p", null, t("{file} has your code and needs only Node 20 or later. Run these commands in its folder.", { file: name })),
    copyable(t("Commands"), h("textarea", { readonly: true, rows: 5 }, commands.join("\n"))),
    h("p", null, t("Then drop out/run.json on this page to rewind the run.")),
    h("p", null, manualLink("maelstrom", t("Testing a Maelstrom program"))),
  ]);
}

/** The code is not indented, since that would change its template strings. */
const fileOf = (code: string, workload: string, commands: string[]) => `#!/usr/bin/env node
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
