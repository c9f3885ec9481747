/** Keeps the lab usable in a frame with `sandbox="allow-scripts"`, which blocks forms and new tabs and may refuse history calls. */

import { isSandboxed } from "../../base/sandboxed.ts";

export function adaptToSandbox() {
  if (!isSandboxed()) return;
  addEventListener("click", submitForm);
  addEventListener("click", openTab);
  for (const method of ["pushState", "replaceState"] as const) tolerateRefusal(method);
}

/** The lab's forms send nothing, but the browser withholds even their `submit` event. Enter in a field also arrives as a click. */
function submitForm(event: MouseEvent) {
  const submitter = (event.target as Element).closest("button");
  const form = submitter?.type === "submit" && submitter.form;
  if (!form || event.defaultPrevented) return;
  event.preventDefault();
  if (form.noValidate || form.reportValidity())
    form.dispatchEvent(new SubmitEvent("submit", { submitter, bubbles: true, cancelable: true }));
}

/** A blocked link would do nothing, so show its address instead. */
async function openTab(event: MouseEvent) {
  const link = (event.target as Element).closest<HTMLAnchorElement>("a[target=_blank]");
  if (!link || event.defaultPrevented) return;
  event.preventDefault();
  const { openTab } = await import("../../ui/new-tab.ts");
  openTab(link.href);
}

/** A browser that refuses a new query may still accept a new hash. If not, the address stays as it is. */
function tolerateRefusal(method: "pushState" | "replaceState") {
  const change = history[method].bind(history);
  history[method] = (state, unused, url) => {
    const text = String(url ?? location.href);
    const hash = text.includes("#") ? text.slice(text.indexOf("#")) : "";
    for (const address of [text, location.href.split("#", 1)[0] + hash]) {
      try {
        return change(state, unused, address);
      } catch {
        // Try the next address.
      }
    }
  };
}
