/** Where everything stands on a slide, for the preview, the printout and the PPTX alike. All lengths are in points. */

import type { Deck, Slide, Still } from "../../netsplit.js";

export type Box = { x: number; y: number; width: number; height: number };
export type Paragraph = { text: string; isChoice: boolean };
export type TextBlock = { box: Box; paragraphs: Paragraph[]; size: number; isBold: boolean };
export type Picture = { box: Box; still: Still };
export type Link = { text: string; url: string };

/** A slide with its layout. The title slide has no picture. */
export type Page = { title: TextBlock; body: TextBlock; picture: Picture | null; link: Link | null };

export const PAGE = { width: 960, height: 540 };
/** Every system has this font, or one with the same widths. So the text wraps where it was measured to. */
export const FONT = "Arial";
/** PowerPoint's single spacing, as a multiple of the font size. */
export const LINE_HEIGHT = 1.2;
/** The room for a choice's letter, as a multiple of the font size. */
export const CHOICE_INDENT = 1.6;
export const FOOT_SIZE = 12;
export const LINK_BOX: Box = { x: 36, y: 510, width: 400, height: 18 };
export const NUMBER_BOX: Box = { x: 864, y: 510, width: 60, height: 18 };

const COVER_TITLE_BOX: Box = { x: 84, y: 110, width: 792, height: 150 };
const COVER_BODY_BOX: Box = { x: 84, y: 280, width: 792, height: 200 };
const TITLE_BOX: Box = { x: 36, y: 12, width: 888, height: 48 };
/** The picture and the text below it share this box. */
const CONTENT_BOX: Box = { x: 36, y: 68, width: 888, height: 436 };
const GAP = 10;
/** A longer text takes room from the picture before it gets smaller than `BODY_SIZE_LEGIBLE`. */
const BODY_HEIGHTS = [74, 98, 122, 154];
const BODY_HEIGHT_MAX = 200;
const BODY_SIZE = 20;
const BODY_SIZE_LEGIBLE = 18;
/** Points per pixel. Beyond this, a small picture's labels would be larger than the slide's text. */
const SCALE_MAX = 1.3;
/** Programs differ slightly in kerning and rounding. */
const USABLE_WIDTH = 0.98;

export function titlePage(deck: Deck): Page {
  return {
    title: fitted({ box: COVER_TITLE_BOX, paragraphs: paragraphsOf(deck.title), size: 40, isBold: true }),
    body: fitted({ box: COVER_BODY_BOX, paragraphs: paragraphsOf(deck.about), size: 22, isBold: false }),
    picture: null,
    link: null,
  };
}

export function slidePage(slide: Slide): Page {
  const choices = slide.choices.map((text) => ({ text: oneLine(text), isChoice: true }));
  const body = bodyOf([...paragraphsOf(slide.text), ...choices]);
  const room = { ...CONTENT_BOX, height: CONTENT_BOX.height - body.box.height - GAP };
  return {
    title: fitted({ box: TITLE_BOX, paragraphs: paragraphsOf(slide.title), size: 28, isBold: true }),
    body,
    picture: { box: centered(slide.picture, room), still: slide.picture },
    link: null,
  };
}

const oneLine = (text: string) => text.replace(/[ \p{Cc}]+/gu, " ").trim();

function paragraphsOf(text: string): Paragraph[] {
  const lines = text.split("\n").map(oneLine).filter(Boolean);
  return lines.map((line) => ({ text: line, isChoice: false }));
}

function bodyOf(paragraphs: Paragraph[]): TextBlock {
  const needed = heightOf({ box: CONTENT_BOX, paragraphs, size: BODY_SIZE_LEGIBLE, isBold: false });
  const height = BODY_HEIGHTS.find((each) => each >= needed) ?? BODY_HEIGHT_MAX;
  const box = { ...CONTENT_BOX, y: CONTENT_BOX.y + CONTENT_BOX.height - height, height };
  return fitted({ box, paragraphs, size: BODY_SIZE, isBold: false });
}

function centered(still: Still, room: Box): Box {
  const scale = Math.min(room.width / still.width, room.height / still.height, SCALE_MAX);
  const width = still.width * scale;
  const height = still.height * scale;
  return { x: room.x + (room.width - width) / 2, y: room.y + (room.height - height) / 2, width, height };
}

/** Shrinks the text until it fits. PowerPoint would do that only after an edit. */
function fitted(block: TextBlock): TextBlock {
  let { size } = block;
  while (size > 1 && heightOf({ ...block, size }) > block.box.height) size -= 1;
  return { ...block, size };
}

function heightOf({ box, paragraphs, size, isBold }: TextBlock): number {
  const ruler = new OffscreenCanvas(1, 1).getContext("2d") as OffscreenCanvasRenderingContext2D;
  ruler.font = `${isBold ? "bold" : "normal"} ${size}px ${FONT}, sans-serif`;
  let lines = 0;
  for (const { text, isChoice } of paragraphs) {
    const indent = isChoice ? CHOICE_INDENT * size : 0;
    lines += countLines(text, box.width * USABLE_WIDTH - indent, ruler);
  }
  return lines * size * LINE_HEIGHT;
}

function countLines(text: string, width: number, ruler: CanvasText): number {
  const space = ruler.measureText(" ").width;
  let lines = 1;
  let used = 0;
  for (const word of text.split(" ")) {
    const length = ruler.measureText(word).width;
    if (used > 0 && used + length > width) {
      lines += 1;
      used = 0;
    }
    // A word that is longer than a line is broken.
    lines += Math.floor(length / width);
    used += (length % width) + space;
  }
  return lines;
}
