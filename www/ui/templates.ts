/**
 * Shared lit-html templates. The security policy forbids `style` attributes. lit-html prints `false`, so leave content out
 * with `null`.
 */

import { html, nothing, render } from "lit-html";

/** Renders a template once, for `append` or `redraw`. */
export function fragment(template: unknown): DocumentFragment {
  const nodes = document.createDocumentFragment();
  render(template, nodes);
  return nodes;
}

/** @param options `key` lets `redraw` keep the focus */
export const button = (label: string, run: () => unknown, options: { class?: string; key?: string; hidden?: boolean } = {}) =>
  html`<button type="button" class=${options.class ?? nothing} data-key=${options.key ?? nothing} ?hidden=${options.hidden} @click=${() => run()}>${label}</button>`;

/** @param fields pairs of a label and a value */
export const fieldList = (fields: unknown[][]) =>
  html`<dl class="fields-list">${fields.map(([label, value]) => html`<dt>${label}</dt><dd>${value}</dd>`)}</dl>`;

export const table = (head: string[], rows: unknown[][]) => html`
  <table>
    <thead><tr>${head.map((text) => html`<th scope="col">${text}</th>`)}</tr></thead>
    <tbody>${rows.map((row) => html`<tr>${row.map((cell) => html`<td>${cell}</td>`)}</tr>`)}</tbody>
  </table>`;
