/** The editor's code as one file that runs under Node as a Maelstrom program. */

import { manualLink, openDialog } from "../../app/elements/dialog.ts";
import { programOf } from "../../app/engine/program-file.ts";
import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { save } from "../../base/run-file.ts";
import { copyable } from "../../ui/fields.ts";

/** Without requests, the lab can only read `node.show`, which a program's messages do not have. */
export const runsStandalone = (workload: string) => workload !== "election" && workload !== "none";

export function downloadStandalone(code: string, workload: string) {
  const name = `${workload}.mjs`;
  const commands = [
    `chmod +x ${name}`,
    `netsplit test -w ${workload} --bin ./${name} --time-limit 20 --rate 10 --nemesis partition --save out`,
  ];
  save(name, "text/javascript", programOf(code, workload, commands));
  openDialog(t("Run it as a Maelstrom program"), () => [
    h("p", null, t("{file} has your code and needs only Node 20 or later. Run these commands in its folder.", { file: name })),
    copyable(t("Commands"), h("textarea", { readonly: true, rows: 5 }, commands.join("\n"))),
    h("p", null, t("Then drop out/run.json on this page to rewind the run.")),
    h("p", null, manualLink("maelstrom", t("Testing a Maelstrom program"))),
  ]);
}
