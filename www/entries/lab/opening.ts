/**
 * `<html data-opening>`: the page shows the playground of its bare address, with a welcome. Faults and famous failures do
 * not end that.
 */

import { HOME, isLink } from "../../app/address/address.ts";
import type { Parts } from "../../app/app.ts";
import { playground } from "../../panels/on-demand.ts";

export function followOpening(app: Parts<"run" | "address">) {
  const root = document.documentElement;
  root.toggleAttribute("data-opening", location.hash === "");
  // Its code loads beside the wasm, so that it can replace the prerendered column at once.
  if (location.hash === "") void playground.load();
  app.on(["open"], () => {
    if (!app.lab) return;
    const { opened } = app.address;
    const goesOn = root.hasAttribute("data-opening") && isLink(opened);
    root.toggleAttribute("data-opening", app.run.scenario?.id === HOME && (opened === "" || goesOn));
  });
}
