/** The link that leads a newcomer to a system's walkthrough. */

import { linkTo } from "../app/address.ts";
import { h } from "../ui/dom.ts";

export const walkthroughOf = (system: string) => `${system}/how-it-works`;

export const walkthroughLink = (system: string, text: string) =>
  h("a", { class: "to-walkthrough", href: linkTo(walkthroughOf(system)) }, text);
