/** Shows where the reader is, in the sidebar and in the page's outline. */

/** A section is being read once its heading is this close to the top. That is just below where a link to it lands. */
const READING_LINE_PX = 100;

export function followOutline() {
  const contents = document.getElementById("manual-contents") as HTMLElement;
  const outline = document.getElementById("manual-outline") as HTMLElement;
  for (const list of [contents, outline]) list.addEventListener("toggle", () => revealCurrent(list));
  for (const link of outline.querySelectorAll("a")) link.addEventListener("click", () => outline.togglePopover(false));
  addEventListener("scroll", () => markSection(outline), { passive: true });
  revealCurrent(contents);
  markSection(outline);
}

function markSection(outline: HTMLElement) {
  const links = [...outline.querySelectorAll("a")];
  const current = links.findLast(isReached) ?? links[0];
  if (!current || current.ariaCurrent) return;
  for (const link of links) link.ariaCurrent = link === current ? "location" : null;
  revealCurrent(outline);
}

function isReached(link: HTMLAnchorElement) {
  const heading = document.getElementById(link.hash.slice(1));
  if (!heading) return false;
  // A link to one of the last sections cannot bring its heading to the top.
  const isAtEnd = scrollY + innerHeight >= document.documentElement.scrollHeight - 1;
  return heading.getBoundingClientRect().top <= READING_LINE_PX || (isAtEnd && link.hash === location.hash);
}

/** Scrolls a list to its current link. `scrollIntoView` would also move the place from which Tab starts. */
function revealCurrent(list: HTMLElement) {
  const link = list.querySelector<HTMLElement>("[aria-current]");
  if (!link) return;
  const top = link.offsetTop - list.scrollTop;
  if (top < 0 || top + link.offsetHeight > list.clientHeight) list.scrollTop = link.offsetTop - list.clientHeight / 2;
}
