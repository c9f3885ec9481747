/** A slide as HTML, for the preview and the printout. It scales with its width. */

import { html, type TemplateResult } from "lit-html";
import { guard } from "lit-html/directives/guard.js";
import {
  type Box,
  CHOICE_INDENT,
  FONT,
  FOOT_SIZE,
  LINE_HEIGHT,
  LINK_BOX,
  NUMBER_BOX,
  PAGE,
  type Page,
  type Picture,
  type TextBlock,
} from "./layout.ts";

/** @param number null for a slide that is left out */
export function pageTemplate({ title, picture, body, link }: Page, number: number | null): TemplateResult {
  // The security policy allows the property `style`, but not the attribute.
  return html`
    <div class="slide" .style=${`font-family: ${FONT}, sans-serif; line-height: ${LINE_HEIGHT}`}>
      <div class="slide-title" .style=${textStyle(title.box, title.size)}>${paragraphsTemplate(title)}</div>
      ${picture && pictureTemplate(picture)}
      <div class="slide-body" .style=${textStyle(body.box, body.size)}>${paragraphsTemplate(body)}</div>
      ${link && html`<div .style=${textStyle(LINK_BOX, FOOT_SIZE)}><a href=${link.url}>${link.text}</a></div>`}
      ${picture && html`<div class="slide-number" .style=${textStyle(NUMBER_BOX, FOOT_SIZE)}>${number}</div>`}
    </div>`;
}

function paragraphsTemplate({ paragraphs }: TextBlock): TemplateResult {
  const prose = paragraphs.filter(({ isChoice }) => !isChoice).map(({ text }) => html`<div>${text}</div>`);
  const choices = paragraphs.filter(({ isChoice }) => isChoice).map(({ text }) => html`<li>${text}</li>`);
  return html`${prose}${choices.length > 0 ? html`<ol .style=${`padding-left: ${CHOICE_INDENT}em`}>${choices}</ol>` : null}`;
}

/** The SVG is inline, because printing does not wait for an image to load. */
function pictureTemplate({ box, still }: Picture): TemplateResult {
  const parse = () => new DOMParser().parseFromString(still.svg, "image/svg+xml").documentElement;
  return html`<div role="img" aria-label=${still.description} .style=${boxStyle(box)}>${guard([still], parse)}</div>`;
}

const scaled = (points: number) => `${(100 * points) / PAGE.width}cqw`;

const boxStyle = ({ x, y, width, height }: Box) =>
  `left: ${scaled(x)}; top: ${scaled(y)}; width: ${scaled(width)}; height: ${scaled(height)}`;

const textStyle = (box: Box, size: number) => `${boxStyle(box)}; font-size: ${scaled(size)}`;
