// @ts-check
/** Labels of the timeline's marks, shown below it if there is room, and in Help. */
import { t } from "./language.js";

/** In the order in which they are met. @type {() => [import("../netsplit.js").Mark["shape"], string][]} */
export const timeMarks = () => [
  ["epoch", t("new leader")],
  ["commit", t("commit")],
  ["fault", t("fault")],
  ["violation", t("violation")],
  ["intervention", t("your action")],
];
