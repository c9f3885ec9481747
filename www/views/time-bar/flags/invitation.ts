/** `<netsplit-invitation>`: the place in a lesson's ending that invites the reader to move an action. The flags fill it. */

import { h, redraw } from "../../../base/dom.ts";
import { t } from "../../../base/language.ts";
import { unbroken } from "../../../base/words.ts";
import type { Movable } from "../../../netsplit.js";

export function drawInvitation(place: Element, invited: Movable | null, accept: (invited: Movable) => void) {
  redraw(place, invited, () => [
    invited &&
      h(
        "button",
        { type: "button", key: "move", onclick: () => accept(invited) },
        h("small", null, t("What if it had happened at another moment?")),
        " ",
        unbroken(t('Move "{action}"', { action: invited.name })),
      ),
  ]);
}

/** A new ending asks the flags to draw. */
class Invitation extends HTMLElement {
  connectedCallback() {
    queueMicrotask(() =>
      document
        .querySelector("netsplit-time:not([data-moving]) netsplit-flags")
        ?.dispatchEvent(new Event("flags", { bubbles: true })),
    );
  }
}
customElements.define("netsplit-invitation", Invitation);
