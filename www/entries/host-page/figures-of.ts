/** Which figures a control in the page's text acts on. */

import type { FigureElement } from "./figure-element.ts";

const figuresIn = (place: ParentNode) => Array.from(place.querySelectorAll<FigureElement>("netsplit-figure"));

/** The figures that a control names in `data-netsplit-for`, or else the nearest one. */
export function figuresOf(control: HTMLElement): FigureElement[] {
  const ids = control.dataset.netsplitFor?.trim().split(/\s+/);
  if (ids) return figuresIn(document).filter((figure) => ids.includes(figure.id));
  const nearest = nearestFigure(control);
  return nearest ? [nearest] : [];
}

/** The elements that match a selector and act on a figure. */
export function controlsOf<Control extends HTMLElement = HTMLElement>(figure: Element, selector: string): Control[] {
  const controls = Array.from(document.querySelectorAll<Control>(selector));
  return controls.filter((control) => figuresOf(control).some((each) => each === figure));
}

/** Within the smallest element that holds the control and a figure, such as a tab or a slide: the next figure, or else the last. */
function nearestFigure(control: HTMLElement) {
  const follows = (figure: Element) => control.compareDocumentPosition(figure) & Node.DOCUMENT_POSITION_FOLLOWING;
  for (let around = control.parentElement; around; around = around.parentElement) {
    const figures = figuresIn(around);
    if (figures.length > 0) return figures.find(follows) ?? figures.at(-1);
  }
  return undefined;
}
