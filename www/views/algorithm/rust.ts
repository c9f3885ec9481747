/** The functions that run a line, and its source in the literature. */

import { html, nothing } from "lit-html";
import type { Parts } from "../../app/app.ts";
import { language, t } from "../../base/language.ts";
import { tracked } from "../../base/settled.ts";
import type { LineRow } from "../../netsplit.js";
import { type Code, fetchCode, fetchTexts, type RustFunction, type Texts } from "./files.ts";

type App = Parts<"run">;

export class RustSource {
  /** The system and language that the files are for. */
  #key = "";
  /** Undefined while they load. */
  #files: [Code | null, Texts | null] | undefined;

  /** @param draw called when the files have arrived */
  constructor(private readonly draw: () => void) {}

  of({ run }: App, line: LineRow) {
    void this.#load(run.system?.id ?? "");
    const [code, texts] = this.#files ?? [];
    const broken = run.system?.broken.map(({ id }) => id) ?? [];
    const functions = code?.lines[line.id]?.flatMap((key) => code.functions[key] ?? []);
    const isChanged = ({ wrong }: RustFunction) => broken.some((id) => id in wrong);
    functions?.sort((a, b) => Number(isChanged(b)) - Number(isChanged(a)));
    const waiting = this.#files ? t("This part of the page could not be loaded.") : t("Loading…");
    return html`
      <section class="algorithm-rust" tabindex="0" aria-label=${t("In Rust")}>
        <p class="rust-paper">${texts?.papers[line.id] ?? nothing}</p>
        ${functions?.map((each) => listing(each, broken)) ?? html`<p>${waiting}</p>`}
      </section>`;
  }

  /** Makes the next call download the files again, if that has failed. */
  forgetFailure() {
    if (this.#files?.includes(null)) this.#key = "";
  }

  async #load(system: string) {
    const key = `${system} ${language()}`;
    if (key === this.#key) return;
    this.#key = key;
    this.#files = undefined;
    const files = await tracked(Promise.all([fetchCode(system), fetchTexts(system)]));
    if (key !== this.#key) return;
    this.#files = files;
    this.draw();
  }
}

/** A whole function. While a broken rule replaces it, the lines that no longer run are struck, and the rule's own lines follow. */
function listing({ file, line, head, right, wrong }: RustFunction, broken: string[]) {
  const running = Object.entries(wrong).find(([id]) => broken.includes(id))?.[1] ?? right;
  const differsAt = right.findIndex((text, n) => text !== running[n]);
  const shared = differsAt < 0 ? right.length : differsAt;
  return html`
    <p class="muted">${t("{file}, line {n}", { file, n: line })}</p>
    <div class="rust-code" lang="en" translate="no">
      ${[...head, ...right.slice(0, shared)].map(codeLine)}
      ${right.slice(shared).map((text) => html`<del>${codeLine(text)}</del>`)}
      ${running.slice(shared).map((text) => html`<ins>${codeLine(text)}</ins>`)}
      ${codeLine("}")}
    </div>`;
}

/** The indentation is an element of its own, so that a wrapped line keeps it. */
function codeLine(text: string) {
  const code = text.trimStart();
  const indentation = " ".repeat((text.length - code.length) / 2);
  return html`<code class=${code.startsWith("//") ? "comment" : nothing}><span>${indentation}</span><span>${code || " "}</span></code>`;
}
