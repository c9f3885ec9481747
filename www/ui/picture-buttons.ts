/** The buttons that copy and save a picture. It is drawn only when one of them is pressed. */

import { h } from "../base/dom.ts";
import { t } from "../base/language.ts";
import { save } from "../base/run-file.ts";
import { tracked } from "../base/settled.ts";
import type { Result, Still } from "../netsplit.js";
import { pngOf } from "./png.ts";

/** A PNG's pixels per unit of the picture. A full-width picture is then sharp on a projector and on paper. */
const PNG_SCALE = 2.5;

/** Returns the sentence that reports the result. */
type Delivery = (still: Still, name: string) => Promise<string>;

export type DrawStill = () => Result<Still> | undefined;

/** @param name gives the file's name without an extension */
export function pictureButtons(name: () => string, draw: DrawStill): HTMLElement {
  const said = h("span", { role: "status" });

  async function press(deliver: Delivery): Promise<void> {
    const failure = t("The picture could not be drawn.");
    const still = draw();
    said.textContent = still?.ok ? await deliver(still.value, name()).catch(() => failure) : failure;
  }

  function button(label: string, deliver: Delivery): HTMLElement {
    return h("button", { type: "button", onclick: () => tracked(press(deliver)) }, label);
  }

  return h(
    "div",
    { class: "row" },
    button(t("Copy the picture"), copyPng),
    button(t("Save a picture (PNG)"), savePng),
    button(t("Save a picture (SVG)"), saveSvg),
    said,
  );
}

async function copyPng(still: Still): Promise<string> {
  const png = sharpPng(still);
  try {
    // Safari allows this call only during the press, so it gets the promise.
    await navigator.clipboard.write([new ClipboardItem({ "image/png": png })]);
    return t("Copied.");
  } catch {
    // This throws if the drawing was at fault.
    await png;
    return t("This browser blocks copying. Save a file instead.");
  }
}

async function savePng(still: Still, name: string): Promise<string> {
  save(`${name}.png`, "image/png", await sharpPng(still));
  return "";
}

async function saveSvg(still: Still, name: string): Promise<string> {
  save(`${name}.svg`, "image/svg+xml", still.svg);
  return "";
}

const sharpPng = (still: Still): Promise<Blob> => pngOf(still, still.width * PNG_SCALE);
