/** Opens a pasted link in this copy of the lab, whichever copy it came from. */

import { openDialog } from "../../app/elements/dialog.ts";
import { h, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { withoutPunctuation } from "../../base/link-punctuation.ts";
import { loadPage, visitHash } from "../../base/session-history.ts";
import { field } from "../../ui/fields.ts";

export function askForLink() {
  const input = h("input", { required: true, placeholder: "#v1.…", autocomplete: "off", spellcheck: "false" });
  const said = h("p", { role: "status" });
  openDialog(t("Open a link"), (close) => {
    const onsubmit = (event: SubmitEvent) => {
      event.preventDefault();
      // A mail program may have wrapped the link.
      const [, search = "", hash] = /(\?[^#]+)?(#.+)$/.exec(input.value.replace(/\s/g, "")) ?? [];
      if (!hash) return setText(said, t("This is not a link of the lab, because it has no part after #."));
      open(search, withoutPunctuation(hash), close);
    };
    return [h("form", { onsubmit }, field(t("Link"), input), said, h("button", { type: "submit" }, t("Open")))];
  });
  input.focus();
}

/** Only a page that loads applies all settings of a query, such as hidden answers. */
function open(search: string, hash: string, closeDialog: () => void) {
  if (search === "" || search === location.search) {
    closeDialog();
    visitHash(hash);
  } else {
    // The dialog stays, because closing it steps back in the browser's history, which would cancel the loading.
    loadPage(search + hash);
  }
}
