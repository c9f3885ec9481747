/** Leads a released address to the place that has its subject now. `scripts/manual/moved.mjs` says which place that is. */

export function followMovedAddress() {
  addEventListener("hashchange", follow);
  follow();
}

function follow() {
  const anchor = location.hash.slice(1);
  const successor = document.querySelector<HTMLAnchorElement>("#manual-successor");
  if (successor?.hasAttribute("data-whole")) return location.replace(successor.href + location.hash);
  if (anchor === "") return;
  // A row's anchor begins with that of its section, which stands in for a row that is gone.
  const place = document.getElementById(anchor) ?? document.getElementById(anchor.replace(/--.*/, ""));
  if (place?.hasAttribute("data-redirect")) location.replace((place as HTMLAnchorElement).href);
  else if (place && place.id !== anchor) place.scrollIntoView();
  else if (!place && successor) location.replace(successor.href + location.hash);
}
