/**
 * The HTML that embeds the lab in another page: a frame, and on request a picture behind it and a link below. A running embed covers
 * the picture. A frame that cannot run is transparent, and one that the page removes is gone, so the picture shows without any script.
 */

import { t } from "../../base/language.ts";
import { SANDBOX } from "../../base/sandboxed.ts";

type Snippet = {
  src: string;
  title: string;
  width: number;
  height: number;
  /** `picture` is a data URL, or null if the run cannot be drawn. `link` opens the run in the full lab. */
  fallback: { picture: string | null; link: string } | null;
};

/** It has no empty line, which would end the HTML in Markdown. The picture floats, because HTML filters often remove grids. */
export function snippetOf({ src, title, width, height, fallback }: Snippet): string {
  const frame = { src, title, width, height, sandbox: SANDBOX, allow: "clipboard-write", style: "border: 0; max-width: 100%" };
  if (!fallback) return `<iframe ${attributes(frame)}></iframe>`;
  const { picture, link } = fallback;
  // Browsers make a frame opaque if its color scheme differs from that of its document.
  const style = `position: relative; display: block; ${frame.style}; color-scheme: light dark`;
  const image = picture && {
    alt: t("The run at the moment when the embed opens"),
    style: "float: left; width: 100%; margin: 0 -100% 0 0",
    src: picture,
  };
  return [
    `<figure style="width: ${width}px; max-width: 100%; margin: 1em auto">`,
    ...(image ? [`<img ${attributes(image)}>`] : []),
    `<iframe ${attributes({ ...frame, style })}></iframe>`,
    `<figcaption style="clear: both"><a href="${escaped(link)}">${escaped(title)}</a></figcaption>`,
    "</figure>",
  ].join("\n");
}

/** The HTML of a figure. `script` is the address of `figure.js`. */
export function figureSnippet(script: string, options: Record<string, string>): string {
  return `${emptyElement("script", { src: script })}\n${emptyElement("netsplit-figure", options)}`;
}

/** An element on one line, without the attributes that are empty. */
function emptyElement(name: string, values: Record<string, string>) {
  const written = Object.entries(values).filter(([, value]) => value !== "");
  return `<${name} ${written.map(([key, value]) => `${key}="${escaped(value)}"`).join(" ")}></${name}>`;
}

const attributes = (values: Record<string, string | number>) =>
  Object.entries(values)
    .map(([name, value]) => `${name}="${escaped(String(value))}"`)
    .join("\n  ");

/** mdBook would expand `{{`, and notebooks would read `$` as mathematics. */
const escaped = (text: string) =>
  text
    .replaceAll("&", "&amp;")
    .replaceAll('"', "&quot;")
    .replaceAll("<", "&lt;")
    .replaceAll("{", "&#123;")
    .replaceAll("$", "&#36;")
    .replace(/\s+/g, " ");
