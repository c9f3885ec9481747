// Sets the members of Lab that the manual promises apart from the page's own.

import { readFileSync } from "node:fs";

const MANUAL = new URL("../../docs/reference/javascript.md", import.meta.url);
const MARK = "@internal This member serves the page, and may change in any release.";
/** A member's comment, if it has one, and the start of its signature. */
const MEMBER = /^(?: {4}\/\*\*\n((?: {5}\*.*\n)*?) {5}\*\/\n)?( {4}(?:static )?(\w+)\()/gm;

/** The names in the manual's table of members. */
function promisedNames() {
  const [, table] = /^## Members by task\n(.*?)^## /ms.exec(readFileSync(MANUAL, "utf8")) ?? [];
  return new Set(table.match(/(?<=`)\w+(?=`)/g));
}

/**
 * The declarations with a mark on each member of Lab that the manual does not list.
 * @param {string} declarations
 */
export function withInternalMarks(declarations) {
  const promised = promisedNames();
  /** @type {(whole: string, comment: string | undefined, start: string, name: string) => string} */
  const marked = (whole, comment, start, name) =>
    promised.has(name) ? whole : `    /**\n${comment ?? ""}     * ${MARK}\n     */\n${start}`;
  return declarations.replace(/^export class Lab \{.*?^\}/ms, (lab) => lab.replace(MEMBER, marked));
}
