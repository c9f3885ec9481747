/** An icon of the catalog. The dialog needs one before its cards have loaded. */

import { html } from "lit-html";

/** @param path in a square of 24 */
export const lineIcon = (path: string) =>
  html`<svg class="line-icon" viewBox="0 0 24 24" aria-hidden="true"><path d=${path} /></svg>`;
