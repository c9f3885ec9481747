/** Leads a released address to the page that has its subject now. `scripts/manual/moved.mjs` says which page that is. */

export function followMovedAddress() {
  addEventListener("hashchange", follow);
  follow();
}

function follow() {
  const anchor = location.hash.slice(1);
  const successor = document.querySelector<HTMLAnchorElement>("#manual-successor");
  const hasPageMoved = successor?.hasAttribute("data-whole");
  if (!hasPageMoved && (anchor === "" || document.getElementById(anchor))) return;
  // A row's anchor begins with that of its section, which stands in for a row that is gone.
  const section = document.getElementById(anchor.replace(/--.*/, ""));
  if (section && !hasPageMoved) section.scrollIntoView();
  else if (successor) location.replace(successor.href + location.hash);
}
