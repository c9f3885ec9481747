/** Leads a released address to the place that has its subject now. `scripts/manual/moved.mjs` says which place that is. */

export function followMovedAddress() {
  addEventListener("hashchange", follow);
  follow();
}

function follow() {
  const anchor = location.hash.slice(1);
  const successor = document.querySelector<HTMLAnchorElement>("#manual-successor");
  const hasMoved = successor?.hasAttribute("data-whole");
  if (anchor === "" && !hasMoved) return;
  // A row's anchor begins with that of its section, which stands in for a row that is gone.
  const place = document.getElementById(anchor) ?? document.getElementById(anchor.replace(/--.*/, ""));
  if (place?.hasAttribute("data-redirect")) location.replace((place as HTMLAnchorElement).href);
  else if (successor && (hasMoved || !place)) location.replace(placeIn(successor, anchor));
  else if (place && place.id !== anchor) place.scrollIntoView();
}

/** If the page has become a section of its successor, its top is that section. */
function placeIn(successor: HTMLAnchorElement, anchor: string) {
  const isTop = anchor === "" || anchor === "top";
  return isTop && successor.hash ? successor.href : successor.href.replace(/#.*/, "") + location.hash;
}
