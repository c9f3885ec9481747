/** The bar, percentage and problem of the lab's download, for the page and for an embed's poster. */

import { h, setText } from "../base/dom.ts";
import type { Progress } from "../base/download/download.ts";
import { t } from "../base/language.ts";
import { ONLY } from "../base/published.ts";

/**
 * Screen readers are told only of a problem. They can ask the bar for the percentage.
 * @returns a function that shows the progress at the start of `place`, or hides `place`
 */
export function progressIn(place: HTMLElement) {
  const bar = h("div", { class: "download-bar", role: "progressbar", "aria-label": t("Loading the lab") });
  const figure = h("span", { class: "download-figure", "aria-hidden": "true", "aria-live": "off" });
  const alert = h("p", { role: "alert" });
  place.classList.add("download");
  place.hidden = true;
  return (progress: Progress | null) => {
    const problem = progress && problemOf(progress);
    place.hidden = progress === null;
    place.toggleAttribute("data-problem", problem !== null);
    place.classList.toggle("left-out", progress?.problem === "left-out");
    if (problem === null) alert.remove();
    if (progress === null) return;
    if (!place.contains(bar)) place.prepend(bar, figure);
    bar.setAttribute("aria-valuenow", String(progress.percent));
    bar.style.setProperty("--arrived", `${progress.percent}%`);
    setText(figure, `${progress.percent}\u00a0%`);
    if (problem === null) return;
    setText(alert, problem);
    if (!place.contains(alert)) figure.after(alert);
  };
}

export const leftOut = () =>
  t("This copy of the lab was made with --only {systems}. It lacks the other systems, and the tools that need them all.", {
    systems: ONLY ?? "",
  });

function problemOf({ percent, problem }: Progress) {
  switch (problem) {
    case null:
      return null;
    case "stalled":
      // Before the wasm begins, a slow download cannot be told from a stalled one.
      if (percent === 0) return t("The download is slow or has stalled.");
      return t("The download has stalled at {percent}.", { percent: `${percent}\u00a0%` });
    case "network":
      return t("The lab could not be loaded. Check your connection.");
    case "damaged":
      return t("The lab arrived incomplete or damaged.");
    case "left-out":
      return leftOut();
    default:
      return t("The server did not send the lab (error {status}).", { status: String(problem) });
  }
}
