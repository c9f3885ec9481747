/** The parts of a story that tell a published incident: the report before the run, and the model's limits after it. */

import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { Incident } from "../../netsplit.js";

/** What happened in reality, with a link to the original. */
export function incidentReport({ report, source, url }: Incident) {
  return h(
    "blockquote",
    { class: "incident" },
    h("div", { "data-terms": true }, unbroken(report)),
    h(
      "cite",
      null,
      t("Source:"),
      " ",
      url ? h("a", { href: url, target: "_blank", rel: "noopener noreferrer" }, source) : source,
    ),
  );
}

export function leftOut({ leaves_out }: { leaves_out: string }) {
  return (
    leaves_out !== "" &&
    h("p", { class: "left-out", "data-terms": true }, h("b", null, t("What the model leaves out.")), " ", unbroken(leaves_out))
  );
}
