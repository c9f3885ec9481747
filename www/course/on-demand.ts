import { OnDemand } from "../app/elements/on-demand.ts";

/** The catalog's content, and a system's list of lessons. */
export const courseParts = new OnDemand(() => import("./on-demand-parts.ts"));

/** The links to the glossary and the bibliography. Without them, terms and sources stay plain text. */
export const glossaryLinks = new OnDemand(() => import("./glossary/links.ts"), "styles/glossary.css");

/** The controls of a walkthrough. */
export const walkthrough = new OnDemand(() => import("./walkthrough/walkthrough.ts"), "styles/walkthrough.css");

export const codeEditor = new OnDemand(() => import("./code-editor/workbench.ts"), "styles/code.css");
