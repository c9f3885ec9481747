/** The dialog that makes one node's wall clock jump. */

import type { Parts } from "../../app/app.ts";
import { openDialog } from "../../app/elements/dialog.ts";
import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { field, select } from "../../ui/fields.ts";

type App = Parts<"run" | "actions" | "look">;

export function openJump(app: App, chosen = app.look.selectedNode) {
  const nodes = app.run.system?.nodes.map(({ id, name }): [string, string] => [String(id), name]) ?? [];
  const node = select("node", nodes, String(chosen));
  const seconds = h("input", { type: "number", min: -1e6, max: 1e6, step: "any", required: true, value: "10" });
  openDialog(t("Make a clock jump"), (close) => {
    const onsubmit = (event: SubmitEvent) => {
      event.preventDefault();
      close();
      app.actions.act({ clock: { node: Number(node.value), act: { jump: Math.round(seconds.valueAsNumber * 1e6) } } });
    };
    return [
      h(
        "form",
        { onsubmit },
        h("div", { class: "fields" }, field(t("Node"), node), field(t("Seconds ahead"), seconds)),
        h("div", { class: "row" }, h("button", { type: "submit", class: "strong" }, t("Jump"))),
      ),
    ];
  });
  node.focus();
}
