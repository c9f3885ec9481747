/** Turns a still picture into a running embed of its scenario when the reader presses it. Nothing of the lab loads before that. */

import { h } from "../../base/dom.ts";
import { ASK_MS, connect } from "../host-page/frame.ts";

export function offerLivePictures(embedPage: URL) {
  // An embed does not load from a disk.
  if (location.protocol === "file:") return;
  for (const figure of document.querySelectorAll<HTMLElement>("figure[data-scenario]")) offer(figure, embedPage);
}

function offer(figure: HTMLElement, embedPage: URL) {
  const { scenario, view } = figure.dataset;
  const url = new URL(`?actions=1#${scenario}`, embedPage);
  if (view) url.searchParams.set("view", view);
  const picture = figure.querySelector("img") as HTMLImageElement;
  const run = () => {
    const frame = playingEmbed(url, `Netsplit: ${scenario}`);
    picture.replaceWith(frame);
    button.remove();
    frame.scrollIntoView({ block: "nearest" });
    frame.focus();
  };
  const button = h("button", { type: "button", "aria-label": `Run it here: ${scenario}`, onclick: run }, "Run it here");
  picture.addEventListener("click", run);
  figure.querySelector("figcaption")?.prepend(button);
}

function playingEmbed(url: URL, title: string) {
  const play = () => send({ type: "play" });
  const { frame, send } = connect(url, title, ({ type, code }) => {
    if (type === "ready") play();
    if (type === "error" && code === "out-of-view") setTimeout(play, ASK_MS);
  });
  return frame;
}
