/** The icons of buttons. Always used with a label or an accessible name. */

import { s } from "../base/dom.ts";

const PATHS = {
  play: "M5 3 13 8 5 13Z",
  pause: "M4 3h3v10H4ZM9 3h3v10H9Z",
  forward: "M4 3 10 8 4 13ZM11 3h2v10h-2Z",
  back: "M12 3 6 8 12 13ZM3 3h2v10H3Z",
  up: "M8 4 13 11H3Z",
  down: "M8 12 13 5H3Z",
  close: "M3.3 2.3 8 7l4.7-4.7 1 1L9 8l4.7 4.7-1 1L8 9l-4.7 4.7-1-1L7 8 2.3 3.3Z",
  undo: "M6 1.5V5h4a4.5 4.5 0 0 1 0 9H5v-1.6h5a2.9 2.9 0 0 0 0-5.8H6V10L1.5 5.8Z",
  more: "M1 6.5h3v3H1ZM6.5 6.5h3v3h-3ZM12 6.5h3v3h-3Z",
  menu: "M1 2.5h14v1.8H1ZM1 7.1h14v1.8H1ZM1 11.7h14v1.8H1Z",
  crash: "M3.4 2 8 6.6 12.6 2 14 3.4 9.4 8l4.6 4.6-1.4 1.4L8 9.4 3.4 14 2 12.6 6.6 8 2 3.4Z",
  bolt: "M10 0 3 9h4l-1 7 7-9H9Z",
  copy: "M2 2h9v2H4v7H2ZM5.5 5.5H14V14H5.5Z",
  tick: "M6.2 12.5 2.3 8.6l1.2-1.2 2.7 2.7 6.3-6.3 1.2 1.2Z",
};

export type IconName = keyof typeof PATHS;

export function icon(name: IconName) {
  return s("svg", { class: "icon", viewBox: "0 0 16 16", "aria-hidden": "true" }, s("path", { d: PATHS[name] }));
}
