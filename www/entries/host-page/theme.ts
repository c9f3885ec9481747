/** The theme of another site. Each has its own way to switch, but in all of them light text means a dark theme. */

export function themeAround(place: Element) {
  // A canvas converts any notation of a color.
  const pixel = document.createElement("canvas").getContext("2d");
  if (!pixel) return "light";
  pixel.fillStyle = getComputedStyle(place).color;
  pixel.fillRect(0, 0, 1, 1);
  const [red = 0, green = 0, blue = 0] = pixel.getImageData(0, 0, 1, 1).data;
  return 0.3 * red + 0.59 * green + 0.11 * blue > 140 ? "dark" : "light";
}

/** Calls `changed` when the theme around `place` changes, until `signal` ends that. */
export function followTheme(place: Element, changed: () => void, signal: AbortSignal) {
  let theme = themeAround(place);
  const observer = new MutationObserver(look);
  function look() {
    if (theme !== (theme = themeAround(place))) changed();
  }
  signal.addEventListener("abort", () => observer.disconnect());
  for (const element of [document.documentElement, document.body]) observer.observe(element, { attributes: true });
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", look, { signal });
  // The new color may fade in, or come with a style sheet.
  for (const type of ["transitionend", "load"]) document.addEventListener(type, look, { capture: true, signal });
}
