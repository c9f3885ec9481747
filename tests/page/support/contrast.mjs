/**
 * Measures the contrast of controls. axe does not do for this: it leaves text in its background's very color undecided, and knows
 * neither icons nor hover.
 */

const CONTROLS = "button, a[href], select, summary, label, textarea, input:not([type=radio], [type=checkbox], [type=range])";
const STATES = { "at rest": [], hovered: ["hover"], focused: ["focus", "focus-visible"] };

/** Runs in the page. Returns one line for each text, icon or focus ring of an enabled control that misses WCAG's level AA. */
function faintParts(selector) {
  const pixel = new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true });
  const probe = document.body.appendChild(document.createElement("i"));
  probe.style.color = "var(--paper)";
  const paper = getComputedStyle(probe).color;
  probe.remove();

  const chainOf = (element) => (element ? [...chainOf(element.parentElement), element] : []);
  const isVisible = (element) => element.checkVisibility({ visibilityProperty: true, opacityProperty: true });

  /** Paints over the pixel, and returns its luminance. */
  function paint(color, opacity) {
    Object.assign(pixel, { fillStyle: color, globalAlpha: opacity });
    pixel.fillRect(0, 0, 1, 1);
    const linear = (byte) => (byte <= 10 ? byte / 255 / 12.92 : ((byte / 255 + 0.055) / 1.055) ** 2.4);
    const [red, green, blue] = [...pixel.getImageData(0, 0, 1, 1).data].map(linear);
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
  }

  function contrastOn(element, color) {
    let ground = paint(paper, 1);
    let opacity = 1;
    for (const style of chainOf(element).map((each) => getComputedStyle(each))) {
      opacity *= style.opacity;
      ground = paint(style.backgroundColor, opacity);
    }
    const ink = paint(color, opacity);
    return (Math.max(ink, ground) + 0.05) / (Math.min(ink, ground) + 0.05);
  }

  /** One clear fill or outline is enough. */
  function contrastOfIcon(svg) {
    const styles = [...svg.querySelectorAll("*")].map((shape) => getComputedStyle(shape));
    const paints = styles.flatMap(({ fill, stroke }) => [fill, stroke]).filter((each) => each !== "none");
    return Math.max(...paints.map((each) => contrastOn(svg, each)));
  }

  const faint = [];
  for (const control of document.querySelectorAll(selector)) {
    if (!isVisible(control) || control.closest(":disabled, [aria-disabled=true], [inert], .hidden")) continue;
    const demand = (part, least, contrast) => {
      const name = (control.ariaLabel ?? control.textContent).trim().replace(/\s+/g, " ").slice(0, 40);
      if (contrast < least) faint.push(`${part} of ${control.localName} "${name}" has ${contrast.toFixed(1)}:1`);
    };
    for (const part of [control, ...control.querySelectorAll(":not(svg *, option, .hidden)")].filter(isVisible)) {
      const { color } = getComputedStyle(part);
      const hasText = [...part.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.data.trim());
      if (hasText || part.matches("select, textarea, input")) demand("text", 4.5, contrastOn(part, color));
      if (part.matches("svg")) demand("icon", 3, contrastOfIcon(part));
    }
    const { outlineStyle, outlineColor, outlineOffset } = getComputedStyle(control);
    const belowRing = Number.parseFloat(outlineOffset) < 0 ? control : control.parentElement;
    if (outlineStyle !== "none") demand("focus ring", 3, contrastOn(belowRing, outlineColor));
  }
  return faint;
}

/** The faint parts of all visible controls: at rest, under the pointer, and with the keyboard's focus. */
export async function faintControls(page) {
  const session = await page.context().newCDPSession(page);
  const { root } = await session.send("DOM.getDocument", { depth: 0 });
  await session.send("CSS.enable");
  const { nodeIds } = await session.send("DOM.querySelectorAll", { nodeId: root.nodeId, selector: CONTROLS });
  const faint = [];
  for (const [state, forcedPseudoClasses] of Object.entries(STATES)) {
    // The page may have replaced a control meanwhile.
    await Promise.allSettled(nodeIds.map((nodeId) => session.send("CSS.forcePseudoState", { nodeId, forcedPseudoClasses })));
    faint.push(...(await page.evaluate(faintParts, CONTROLS)).map((line) => `${state}, ${line}`));
  }
  await session.detach();
  return faint;
}
