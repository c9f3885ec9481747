/** Writes pages as a PPTX. This is a bundle of its own, so it must not import the page's state or texts. */

import Pptx from "pptxgenjs";
import { type Box, CHOICE_INDENT, FONT, FOOT_SIZE, LINK_BOX, NUMBER_BOX, type Page, type TextBlock } from "./layout.ts";
import { corrected } from "./pptx-corrections.ts";

const POINTS_PER_INCH = 72;

export class PptxWriter {
  readonly #pptx = new Pptx();
  /** The names of the slide layouts, by the top of their text. The library cannot move a placeholder on a single slide. */
  readonly #layouts: Map<number, string> = new Map();
  readonly #lang: string;

  constructor(title: string, lang: string) {
    this.#lang = lang;
    this.#pptx.layout = "LAYOUT_WIDE";
    this.#pptx.theme = { headFontFace: FONT, bodyFontFace: FONT };
    this.#pptx.title = title;
    this.#pptx.author = "Netsplit";
    this.#pptx.subject = "";
    // The library escapes neither this nor the name of a layout.
    this.#pptx.company = "";
  }

  /** @param png the page's picture as a data URL */
  add(page: Page, png: string | null) {
    const { title, picture, body, link } = page;
    const lang = this.#lang;
    const slide = this.#pptx.addSlide({ masterName: this.#layoutFor(page) });
    slide.addText(runsOf(title), { placeholder: "title", lang });
    if (picture && png) slide.addImage({ ...inInches(picture.box), data: png, altText: picture.still.description });
    slide.addText(runsOf(body), { placeholder: "body", lang });
    if (!link) return;
    const run = { text: link.text, options: { hyperlink: { url: link.url } } };
    slide.addText([run], { ...footOptions(LINK_BOX), objectName: link.text, isTextBox: true, lang });
  }

  async finish(): Promise<Uint8Array<ArrayBuffer>> {
    const file = await this.#pptx.write({ outputType: "uint8array" });
    return corrected(file as Uint8Array);
  }

  #layoutFor({ title, body, picture }: Page): string {
    const known = this.#layouts.get(body.box.y);
    if (known) return known;
    const name = `Netsplit ${this.#layouts.size + 1}`;
    this.#layouts.set(body.box.y, name);
    this.#pptx.defineSlideMaster({
      title: name,
      objects: [placeholderOf("title", title), placeholderOf("body", body)],
      slideNumber: picture ? { ...footOptions(NUMBER_BOX), align: "right" } : undefined,
    });
    return name;
  }
}

function placeholderOf(type: "title" | "body", { box, size, isBold }: TextBlock) {
  const options: Pptx.PlaceholderProps & Pptx.ObjectNameProps = {
    ...inInches(box),
    type,
    name: type,
    objectName: type,
    align: "left",
    valign: type === "title" ? "bottom" : "top",
    margin: 0,
    fontSize: size,
    bold: isBold,
  };
  return { placeholder: { options, text: "" } };
}

/** Each paragraph is one run. For a second run, the library would repeat the paragraph's properties, which is invalid. */
function runsOf({ paragraphs, size }: TextBlock): Pptx.TextProps[] {
  const letter = { type: "number", style: "alphaUcPeriod", indent: CHOICE_INDENT * size } as const;
  return paragraphs.map(({ text, isChoice }) => ({
    text,
    options: { fontSize: size, color: "tx1", breakLine: true, bullet: isChoice && letter },
  }));
}

const footOptions = (box: Box) => ({ ...inInches(box), fontSize: FOOT_SIZE, margin: 0, valign: "top" as const });

function inInches({ x, y, width, height }: Box): Pptx.PositionProps {
  return { x: x / POINTS_PER_INCH, y: y / POINTS_PER_INCH, w: width / POINTS_PER_INCH, h: height / POINTS_PER_INCH };
}
