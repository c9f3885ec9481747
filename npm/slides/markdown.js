// A deck as Markdown, for a README or for notes.

import { LINK_TEXTS } from "./options.js";

/** @param {import("./main.js").WrittenDeck} deck */
export function markdown({ title, about, lang, slides }) {
  const blocks = title ? heading({ title, about }) : [];
  for (const slide of slides) {
    if (slide.section) blocks.push(...heading(slide.section));
    blocks.push(`## ${escaped(slide.title)}`, `![${escaped(slide.description)}](${slide.file})`);
    blocks.push(...slide.text.split("\n").map(escaped));
    blocks.push(slide.choices.map((choice) => `- ${escaped(choice)}`).join("\n"));
    if (slide.link) blocks.push(`[${LINK_TEXTS[lang]}](<${slide.link}>)`);
  }
  return `${blocks.filter(Boolean).join("\n\n")}\n`;
}

/** @param {import("./main.js").Heading} heading */
function heading({ title, about }) {
  return [`# ${escaped(title)}`, escaped(about)];
}

/** One line without markup. Dialects differ in what a backslash escapes, and all read numbered characters. @param {string} text */
function escaped(text) {
  return text
    .replace(/[\s\p{Cc}]+/gu, " ")
    .trim()
    .replace(/[\\`*_[\]#]|^[-+]|(?<=^\d+)[.)](?= |$)/g, "\\$&")
    .replace(/[&<>|~${}]/g, (character) => `&#${character.charCodeAt(0)};`);
}
