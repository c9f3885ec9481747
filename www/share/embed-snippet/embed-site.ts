/** The address of the published lab, which an embed's snippet and a slide's link need if this one runs on the author's machine. */

import { h } from "../../base/dom.ts";
import { pageUrl } from "../../base/download/files.ts";
import { Draft } from "../../base/draft.ts";
import { t } from "../../base/language.ts";
import { field } from "../../ui/fields.ts";

const EXAMPLE = "https://course.example/netsplit/";
const IS_LOCAL = /^(127(\.\d+){3}|0\.0\.0\.0|\[::1\]|(.+\.)?localhost)$/.test(location.hostname);

/** @param warning says what happens while the field is empty */
export function siteField(warning: string, isLocal = IS_LOCAL) {
  const draft = new Draft("published-site");
  const input = h("input", { type: "url", name: "site", value: draft.texts.site, placeholder: EXAMPLE, spellcheck: "false" });
  input.addEventListener("input", () => draft.set("site", input.value));
  const said = h("p", { role: "status", class: "muted" });
  const part = h("div", { hidden: !isLocal }, field(t("Address of the published lab"), input), said);
  return {
    part,
    /** Reads the field, and returns a function that moves a URL of this site to the published one. */
    read(isNeeded: boolean) {
      part.hidden = !isLocal || !isNeeded;
      const written = input.value.trim();
      const site = folderOf(written);
      const problem = written ? t("Enter a whole address, such as {example}.", { example: EXAMPLE }) : warning;
      const status = site ? "" : problem;
      // A screen reader would repeat a text that is set again.
      if (said.textContent !== status) said.textContent = status;
      const [here = ""] = pageUrl("").href.split("?");
      return (href: string) => (site && !part.hidden ? site + href.slice(here.length) : href);
    },
  };
}

/** Accepts the address of a page of the lab, too. For the offline copy, the result is that file. */
function folderOf(text: string) {
  if (!URL.canParse(text) || !/^https?:\/\//i.test(text)) return null;
  const { origin, pathname } = new URL(text);
  const folder = origin + pathname.replace(/(\/(index|embed|netsplit)\.html|\/)?$/, "/");
  return pageUrl("").pathname.endsWith("/") ? folder : `${folder}netsplit.html`;
}
