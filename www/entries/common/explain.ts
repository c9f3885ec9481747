/** The words of the inline scripts, which can load no language. It may call only what old browsers have. */

import { h } from "../../base/dom.ts";

/** The script's texts by language. The build fills them in. */
declare const TEXTS: Record<string, Record<string, string>>;

const asked = [new URLSearchParams(location.search).get("lang"), ...navigator.languages].map((each) => each?.split("-")[0] ?? "");
export const lang = asked.find((each) => each === "en" || Object.keys(TEXTS).includes(each)) ?? "en";
export const t = (english: string) => TEXTS[lang]?.[english] ?? english;

/** Replaces the page with a sentence. */
export function explain(...sentence: (Node | string)[]) {
  document.body.textContent = "";
  document.body.append(h("main", { class: "blocked", lang }, h("h1", null, "Netsplit"), h("p", null, sentence)));
}

export const sayTooOld = () => explain(t("This browser is too old. The lab needs Safari 17.6, Chrome 125 or Firefox 127."));
