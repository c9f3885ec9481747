/** The poster an embed shows before Play: the opening picture, the question and the controls. */

import { type EmbedOptions, fullLab, type Theme } from "../../app/address/embed-options.ts";
import { h, s, setText } from "../../base/dom.ts";
import type { Progress } from "../../base/download/download.ts";
import { fetchFile } from "../../base/download/files.ts";
import { language, t } from "../../base/language.ts";
import { progressIn } from "../../ui/download-bar.ts";

/**
 * A scenario's poster in one language, from `scripts/site/posters.mjs`. `picture` describes the SVG, which has the light theme. `dark`
 * has the counterpart of each of its colors. A famous failure also has its last frame, for paper.
 */
type Poster = { title: string; question: string; picture: string; light: string; dark: Record<string, string>; ending?: string };

/** A poster does without the download of the lab's other icons. */
const playIcon = () =>
  s("svg", { class: "icon", viewBox: "0 0 16 16", "aria-hidden": "true" }, s("path", { d: "M5 3 13 8 5 13Z" }));

const urlOf = (svg: string) => `data:image/svg+xml,${encodeURIComponent(svg)}`;

export function drawPoster(options: EmbedOptions, { play, retry }: { play(): void; retry(): void }) {
  const place = document.querySelector(".poster") as HTMLElement;
  const title = h("h1", null, "Netsplit");
  const question = h("p", { class: "poster-question" });
  const status = h("p", { role: "status" });
  const download = h("div");
  const showProgress = progressIn(download);
  const label = h("span", null, t("Play"));
  const press = () => (download.hasAttribute("data-problem") ? retry() : play());
  const button = h("button", { type: "button", class: "poster-play", onclick: press }, playIcon(), label);
  const beside = h("div", { class: "poster-words" }, question);
  const waiting = h("div", { class: "poster-waiting" }, status, download);
  const picture = h("div", { class: "poster-picture" });
  place.append(
    h("div", { class: "poster-head" }, title, options.links && h("a", fullLab(location.hash), t("Open in the full lab"))),
    picture,
    h("div", { class: "poster-foot" }, button, beside),
  );
  let theme: Theme = options.theme ?? "system";
  let poster: Poster | null = null;
  if (options.picture && options.picture !== "none") void fill(options.picture);

  async function fill(scenario: string) {
    poster = await posterOf(scenario);
    // Without a picture, show only the button.
    if (!poster) return;
    title.textContent = poster.title;
    question.textContent = poster.question;
    document.title = `${poster.title} - Netsplit`;
    paint();
  }

  function paint() {
    if (!poster) return;
    const { light, dark } = sourcesOf(poster);
    const media = theme === "dark" ? "screen" : "screen and (prefers-color-scheme: dark)";
    const darkSource = theme !== "light" && h("source", { media, srcset: dark });
    picture.replaceChildren(h("picture", null, darkSource, h("img", { alt: poster.picture, src: light })));
    // A source for print would load too late for the printout.
    if (poster.ending) picture.append(h("img", { class: "poster-ending", alt: "", src: urlOf(poster.ending) }));
  }

  /** Covers the question, which keeps its room so that the picture does not move. */
  function say(text: string, progress: Progress | null) {
    if (!waiting.isConnected) beside.append(waiting);
    setText(status, text);
    showProgress(progress);
    setText(label, progress?.problem ? t("Try again") : t("Play"));
  }

  return {
    /** Shows that the lab is loading. While there is a problem, the button tries again. */
    show(progress: Progress | null) {
      say(progress?.problem ? "" : t("Loading the lab"), progress);
      button.ariaDisabled = progress?.problem ? null : "true";
    },

    setTheme(next: Theme) {
      theme = next;
      paint();
    },

    offerNewVersion() {
      say(t("A new version of the lab is available. Press Play to load it."), null);
      button.ariaDisabled = null;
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
      if (focused) (document.querySelector(".figure-buttons > button, netsplit-time .play") as HTMLElement | null)?.focus();
    },
  };
}

/** The picture in both themes, as data URLs. A figure's has no background. */
function sourcesOf({ light, dark }: Poster) {
  const svg = "figure" in document.documentElement.dataset ? light.replace(/<rect width=.*?>/, "") : light;
  const darkSvg = svg.replace(/(?<=(?:fill|stroke)=")#\w+/g, (color) => dark[color] ?? color);
  return { light: urlOf(svg), dark: urlOf(darkSvg) };
}

async function posterOf(scenario: string): Promise<Poster | null> {
  try {
    const response = await fetchFile(`data/pictures/${scenario.replaceAll("/", "-")}.json`);
    if (!response.ok) return null;
    const { posters, lines } = await response.json();
    const { light, ending, ...rest } = posters[language()] ?? posters.en;
    const svgOf = (indexes?: number[]) => indexes?.map((index) => lines[index]).join("\n");
    return { ...rest, light: svgOf(light), ending: svgOf(ending) };
  } catch {
    return null;
  }
}
