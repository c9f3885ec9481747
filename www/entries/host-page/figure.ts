/** `figure.js`, a classic script for other sites: it defines `<netsplit-figure>`, and lets buttons act on it. `fence.js` includes it. */

import { keepNotesInPlace } from "./control-notes.ts";
import { listenToButtons } from "./figure-buttons.ts";
import { FigureElement } from "./figure-element.ts";
import { listenToOutputs, OUTPUT_STYLE } from "./figure-outputs.ts";
import { listenToPoints, POINT_STYLE } from "./figure-points.ts";
import { listenToSettings, SETTING_STYLE } from "./figure-settings.ts";
import { addStyle } from "./page-style.ts";

/** A page's own rules override these if they are more specific, as `button[data-netsplit]` is. */
const STYLE = `
netsplit-figure:not([hidden]) { display: block; min-width: 0; max-width: 100%; margin: 1em 0 }
[data-netsplit] { padding: 0.1em 0.5em; border: 1px solid #888a; border-radius: 6px; background: none; color: inherit; font: inherit;
  line-height: 1.4; cursor: pointer }
[data-netsplit]:hover { background: #8882 }
[data-netsplit][aria-disabled=true] { border-style: dashed; background: none; opacity: 0.65; cursor: default }`;

// A page may load both scripts.
if (!customElements.get("netsplit-figure")) {
  addStyle(STYLE + POINT_STYLE + SETTING_STYLE + OUTPUT_STYLE);
  keepNotesInPlace();
  customElements.define("netsplit-figure", FigureElement);
  listenToButtons();
  listenToPoints();
  listenToSettings();
  listenToOutputs();
}
