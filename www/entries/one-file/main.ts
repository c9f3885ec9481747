/** Entry point of `netsplit.html`. The query decides which page of the site it becomes: the lab, an embed, or the manual. */

import { h } from "../../base/dom.ts";
import { isTooOld } from "../../base/too-old.ts";
import { loadTypeface } from "../../base/typeface.ts";
import { followMovedAddress } from "../manual/moved.ts";
import { followOutline } from "../manual/outline.ts";
import { offerSearch } from "../manual/search.ts";
import { read } from "./archive.ts";
import { fetchFile, loadStyles, pageUrl } from "./files.ts";
import { adaptToSandbox } from "./sandbox.ts";

adaptToSandbox();
void start(new URLSearchParams(location.search));

async function start(query: URLSearchParams) {
  const manual = query.get("manual");
  if (manual !== null) return showManual(`docs/${manual}`, query.get("links") !== "0");
  // `inline.ts` has said so.
  if (isTooOld()) return;
  const isEmbed = query.get("embed") === "1";
  const release = holdMessages();
  show(await parse(isEmbed ? "embed.html" : "index.html"));
  // Modules read the document and the language when they are imported.
  const { speakPreferred } = await import("../../base/language.ts");
  await speakPreferred();
  await (isEmbed ? import("../embed/embed.ts").then(({ listening }) => listening) : import("../lab/main.ts"));
  release();
}

/** A deck announces its slide as soon as the frame has loaded, which is before the embed is unpacked. */
function holdMessages() {
  const held: MessageEvent[] = [];
  const hold = (event: MessageEvent) => {
    event.stopImmediatePropagation();
    held.push(event);
  };
  addEventListener("message", hold);
  return () => {
    removeEventListener("message", hold);
    for (const { data, origin, source } of held) dispatchEvent(new MessageEvent("message", { data, origin, source }));
  };
}

/** A page of the site. An unknown path gives the manual's overview. */
async function parse(path: string) {
  const file = (path.endsWith(".html") && (await read(path))) || (await read("docs/index.html"));
  return new DOMParser().parseFromString((await file?.text()) ?? "", "text/html");
}

function show(page: Document) {
  Object.assign(document.documentElement.dataset, page.documentElement.dataset);
  document.title = page.title;
  document.head.append(...page.head.querySelectorAll("style"));
  for (const fallback of page.querySelectorAll("noscript")) fallback.remove();
  document.body.replaceWith(page.body);
}

/** Shows a page of the manual, with its links and images pointing into this file. */
async function showManual(path: string, leadsToLab: boolean) {
  const page = await parse(path);
  replaceFigures(page);
  const resolve = (relative: string | null) => new URL(relative ?? "", `site:/${path}`);
  for (const link of page.querySelectorAll<HTMLAnchorElement>("a[href]:not([href^='#'])")) {
    const { protocol, pathname, hash } = resolve(link.getAttribute("href"));
    if (protocol !== "site:") continue;
    const target = pathname.slice(1);
    // Without the lab, a scenario's id stays as text.
    if (target === "index.html" && !leadsToLab) link.replaceWith(hash ? link.text : "");
    else if (target.endsWith(".html")) link.href = pageUrl(target).href + hash;
    else Object.assign(link, { href: await blobUrl(target), download: target.split("/").at(-1) });
  }
  for (const image of page.querySelectorAll("img"))
    image.src = await blobUrl(resolve(image.getAttribute("src")).pathname.slice(1));
  void loadTypeface(fetchFile);
  await loadStyles("styles/manual.css");
  show(page);
  document.getElementById(location.hash.slice(1))?.scrollIntoView();
  followMovedAddress();
  followOutline();
  offerSearch({ fetchFile, pageUrl }, leadsToLab);
}

/** This file loads no frames. So a figure becomes its image and a link to its run, and the buttons for it become text. */
function replaceFigures(page: Document) {
  for (const button of page.querySelectorAll("[data-netsplit]")) button.replaceWith(button.textContent ?? "");
  for (const figure of page.querySelectorAll("netsplit-figure")) {
    const source = figure.getAttribute("src");
    const link = h("a", { href: `/index.html#${source}` }, source);
    figure.replaceWith(...figure.children, h("p", null, h("code", null, link)));
  }
}

/** The URL of a file in the archive. A missing image is empty, so its element reports an error as it does on the site. */
async function blobUrl(path: string) {
  return URL.createObjectURL((await read(path)) ?? new Blob());
}
