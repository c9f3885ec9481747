/** A dialog that ends above the time bar and leaves it usable. The run plays on. Using any other control closes the drawer. */

import type { TemplateResult } from "lit-html";
import type { Parts } from "../app.ts";
import { appendDialog } from "./dialog.ts";

type App = Parts<"run">;

/** @param draw updates the content, now and whenever the run moves */
export function openDrawer(app: App, title: string, content: TemplateResult, draw: () => void) {
  const { lab } = app;
  const bar = document.querySelector("netsplit-time");
  const listening = new AbortController();
  const close = () => {
    listening.abort();
    stop();
    drawer.close();
    drawer.remove();
  };
  const stop = app.on(["open", "moment", "failed"], () => (app.lab === lab && !app.run.failure ? draw() : close()), {
    slow: true,
  });
  const drawer = appendDialog(title, content, close);
  drawer.classList.add("drawer");
  drawer.addEventListener("close", close);
  const place = () => drawer.style.setProperty("--above", `${bar?.getBoundingClientRect().top || innerHeight}px`);
  const closeIfOutside = ({ target }: Event) => {
    if (![drawer, bar].some((part) => part?.contains(target as Node))) close();
  };
  const closeOnEscape = (event: KeyboardEvent) => {
    if (event.key !== "Escape") return;
    event.preventDefault();
    close();
  };
  draw();
  place();
  drawer.show();
  const options = { capture: true, signal: listening.signal };
  addEventListener("resize", place, options);
  addEventListener("pointerdown", closeIfOutside, options);
  addEventListener("focusin", closeIfOutside, options);
  addEventListener("keydown", closeOnEscape, options);
  return drawer;
}
