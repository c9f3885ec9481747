/** On a phone the panel is a sheet over the lower half of the screen. */

/** Scrolls the stage into the space above the sheet. */
export function showStageAbove(panel: Element) {
  if (!matchMedia("(width < 768px)").matches) return;
  document.getElementById("stage")?.scrollIntoView({ block: "start" });
  // Avoid showing half of the action bar.
  const caption = document.querySelector("netsplit-caption");
  if (caption) scrollBy(0, Math.min(0, caption.getBoundingClientRect().bottom - panel.getBoundingClientRect().top));
}
