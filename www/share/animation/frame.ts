/**
 * Draws a shot as one SVG: the title and the clock, the cards, the picture and the caption. Each part has the room that its longest
 * text in the animation needs, so nothing moves. All lengths are in pixels.
 */

import { COLORS, type Theme } from "./colors.ts";
import type { Card, Shot } from "./shots.ts";

export type Size = { width: number; height: number };
export type Font = { size: number; isBold: boolean };

/** The width of a text in the font that paints it. */
export type Ruler = (text: string, font: Font) => number;

/** The same fonts as in the lab's SVG files. */
export const FONT_FAMILY = "Arial, Helvetica, sans-serif";

const TITLE: Font = { size: 16, isBold: true };
const CLOCK: Font = { size: 14, isBold: false };
const HEADLINE: Font = { size: 18, isBold: true };
const REASON: Font = { size: 15, isBold: false };
const CAPTION: Font = { size: 17, isBold: false };
const LINE_HEIGHT = 1.3;
const MARGIN = 12;
const GAP = 8;
const CLOCK_WIDTH = 90;
/** A longer text ends with an ellipsis. */
const LINES_MAX = 8;

/** Lines of text in one font. */
type Block = { lines: string[]; font: Font };

export class Frame {
  readonly #colors;
  readonly #title: Block;
  readonly #widths: Map<string, number> = new Map();
  #cardsHeight = 0;
  #captionHeight = 0;

  constructor(
    title: string,
    private readonly picture: Size,
    theme: Theme,
    private readonly ruler: Ruler,
  ) {
    this.#colors = COLORS[theme];
    this.#title = this.#wrap(title, TITLE, this.#innerWidth - CLOCK_WIDTH);
  }

  /** It is final once every shot has its room. */
  get size(): Size {
    return { width: this.picture.width, height: this.#captionTop + this.#captionHeight + MARGIN };
  }

  makeRoomFor({ cards, caption }: Shot) {
    for (const card of cards) {
      const [headline, reason] = this.#blocksOf(card, this.#cardWidth(cards.length));
      this.#cardsHeight = Math.max(this.#cardsHeight, heightOf(headline) + heightOf(reason) + 2 * GAP);
    }
    this.#captionHeight = Math.max(this.#captionHeight, heightOf(this.#wrap(caption, CAPTION, this.#innerWidth)));
  }

  svgOf(shot: Shot): string {
    const { width, height } = this.size;
    const { paper, ink, muted } = this.#colors;
    return [
      `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" font-family="${FONT_FAMILY}">`,
      `<rect width="${width}" height="${height}" fill="${paper}"/>`,
      this.#placed(shot.picture()),
      // A map or a zoomed view draws beyond its stage.
      `<rect width="${width}" height="${this.#pictureTop}" fill="${paper}"/>`,
      `<rect y="${this.#captionTop - GAP}" width="${width}" height="${height}" fill="${paper}"/>`,
      textOf(this.#title, MARGIN, MARGIN, ink),
      textOf({ lines: [shot.clock], font: CLOCK }, width - MARGIN, MARGIN + 2, muted, "end"),
      ...shot.cards.map((card, index) => this.#card(card, index, shot.cards.length)),
      textOf(this.#wrap(shot.caption, CAPTION, this.#innerWidth), MARGIN, this.#captionTop, ink),
      "</svg>",
    ].join("\n");
  }

  get #innerWidth() {
    return this.picture.width - 2 * MARGIN;
  }

  get #cardsTop() {
    return MARGIN + heightOf(this.#title) + GAP;
  }

  get #pictureTop() {
    return this.#cardsTop + (this.#cardsHeight > 0 ? this.#cardsHeight + GAP : 0);
  }

  get #captionTop() {
    return this.#pictureTop + this.picture.height + GAP;
  }

  /** The picture's shapes in their place. The algorithm may make a picture larger than the first, which then shrinks. */
  #placed(svg: string): string {
    const { width, height } = sizeOf(svg);
    const scale = Math.min(1, this.picture.width / width, this.picture.height / height);
    const shapes = svg.slice(svg.indexOf(">") + 1, svg.lastIndexOf("</svg>")).replace(/<title>.*?<\/title>/gs, "");
    return `<g transform="translate(0 ${this.#pictureTop}) scale(${scale})">${shapes}</g>`;
  }

  #cardWidth(count: number) {
    return Math.floor((this.#innerWidth + GAP) / count - GAP);
  }

  #blocksOf({ headline, reason }: Card, cardWidth: number): [Block, Block] {
    const width = cardWidth - 2 * MARGIN;
    return [this.#wrap(headline, HEADLINE, width), this.#wrap(reason, headline ? REASON : CAPTION, width)];
  }

  #card(card: Card, index: number, count: number): string {
    const { raised, ink, violated } = this.#colors;
    const width = this.#cardWidth(count);
    const left = MARGIN + index * (width + GAP);
    const [headline, reason] = this.#blocksOf(card, width);
    // A headline above a reason stays in its place while the reason changes. A single text stands in the middle.
    const spare = this.#cardsHeight - heightOf(headline) - heightOf(reason);
    const top = this.#cardsTop + (card.headline && card.reason ? GAP : Math.round(spare / 2));
    const paint = card.isRed
      ? `fill="${violated}" fill-opacity="0.1" stroke="${violated}" stroke-width="1.5"`
      : `fill="${raised}"`;
    return [
      `<rect x="${left}" y="${this.#cardsTop}" width="${width}" height="${this.#cardsHeight}" rx="6" ${paint}/>`,
      textOf(headline, left + MARGIN, top, card.isRed ? violated : ink),
      textOf(reason, left + MARGIN, top + heightOf(headline), ink),
    ].join("");
  }

  #wrap(text: string, font: Font, width: number): Block {
    const space = this.#widthOf("x x", font) - this.#widthOf("xx", font);
    const lines: string[] = [];
    let used = Infinity;
    for (const word of this.#wordsOf(text, font, width)) {
      const length = this.#widthOf(word, font);
      const fits = used + space + length <= width;
      lines.push(fits ? `${lines.pop()} ${word}` : word);
      used = fits ? used + space + length : length;
    }
    if (lines.length > LINES_MAX) lines.splice(LINES_MAX - 1, Infinity, "…");
    return { lines, font };
  }

  /** A number stays with its unit. A word that is longer than a line is broken. */
  #wordsOf(text: string, font: Font, width: number): string[] {
    const words = text.replace(/[\p{Cc}\uFFFE\uFFFF]/gu, " ").match(/\S*\d (?:m?s|%)(?!\p{L})\S*|\S+/gu) ?? [];
    const piece = new RegExp(`.{1,${Math.max(1, Math.floor(width / font.size))}}`, "gu");
    return words.flatMap((word) => (this.#widthOf(word, font) > width ? (word.match(piece) ?? []) : word));
  }

  #widthOf(text: string, font: Font): number {
    const key = `${font.size} ${font.isBold} ${text}`;
    const width = this.#widths.get(key) ?? this.ruler(text, font);
    this.#widths.set(key, width);
    return width;
  }
}

/** The size of one of the lab's pictures, in whole pixels. */
export function sizeOf(svg: string): Size {
  const [, width = "", height = ""] = / width="([\d.]+)" height="([\d.]+)"/.exec(svg) ?? [];
  return { width: Math.ceil(Number(width)), height: Math.ceil(Number(height)) };
}

const lineHeightOf = (font: Font) => Math.round(font.size * LINE_HEIGHT);

const heightOf = ({ lines, font }: Block) => lines.length * lineHeightOf(font);

/** SVG elements for lines of text, from their upper edge. */
export function textOf({ lines, font }: Block, x: number, top: number, color: string, anchor = "start"): string {
  const style = `font-size="${font.size}" font-weight="${font.isBold ? 700 : 400}" fill="${color}" text-anchor="${anchor}"`;
  const baseline = (index: number) => top + index * lineHeightOf(font) + font.size;
  return lines.map((line, index) => `<text x="${x}" y="${baseline(index)}" ${style}>${escaped(line)}</text>`).join("");
}

const escaped = (text: string) => text.replace(/[&<>]/g, (character) => `&#${character.charCodeAt(0)};`);
