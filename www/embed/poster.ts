/** The poster an embed shows before Play: the opening picture, the question and the controls. */

import { fetchFile } from "../app/files.ts";
import { pictureOf } from "../catalogue/pictures.ts";
import { h } from "../ui/dom.ts";
import { icon } from "../ui/icons.ts";
import { language, t } from "../ui/language.ts";
import { type EmbedOptions, fullLab } from "./options.ts";

/** A scenario's poster texts. */
type Words = { title: string; question: string; picture: string };

export function drawPoster(options: EmbedOptions, play: () => void) {
  const place = document.querySelector(".poster") as HTMLElement;
  const title = h("h1", null, "Netsplit");
  const question = h("p", { class: "poster-question" });
  const button = h("button", { type: "button", class: "poster-play", onclick: play }, icon("play"), h("span", null, t("Play")));
  const picture = h("div", { class: "poster-picture" });
  place.append(
    h("div", { class: "poster-head" }, title, h("a", fullLab(location.hash), t("Open in the full lab"))),
    picture,
    h("div", { class: "poster-foot" }, button, question),
  );
  if (options.picture) void fill(options.picture);

  async function fill(scenario: string) {
    const words = await wordsOf(scenario);
    // Without a picture, show only the button.
    if (!words) return;
    title.textContent = words.title;
    // Keep a loading or error message that is already there.
    if (question.textContent === "") question.textContent = words.question;
    document.title = `${words.title} - Netsplit`;
    const source = (theme: string) => pictureOf(scenario, theme, "opening");
    const img = h("img", { alt: words.picture, src: await source(options.theme ?? "light") });
    const dark = options.theme === null && h("source", { media: "(prefers-color-scheme: dark)", srcset: await source("dark") });
    picture.append(h("picture", null, dark, img));
  }

  return {
    /** Shows a loading message. */
    wait(text: string) {
      button.setAttribute("aria-disabled", "true");
      question.setAttribute("role", "status");
      question.textContent = text;
    },

    /** Shows a load error. The button then retries. */
    fail(text: string) {
      button.removeAttribute("aria-disabled");
      question.textContent = text;
    },

    /**
     * Hands over to the lab.
     * @param failed keeps the picture behind the error message
     */
    leave(failed: boolean) {
      if (failed) {
        place.inert = true;
        return;
      }
      const focused = place.contains(document.activeElement);
      place.remove();
      if (focused) (document.querySelector("netsplit-time .play") as HTMLElement | null)?.focus();
    },
  };
}

async function wordsOf(scenario: string): Promise<Words | null> {
  try {
    const response = await fetchFile(`data/pictures/${scenario.replaceAll("/", "-")}.json`);
    if (!response.ok) return null;
    const words: Record<string, Words> = await response.json();
    return words[language()] ?? words.en ?? null;
  } catch {
    return null;
  }
}
