// The CSV, for spreadsheets: a row for each solution and each skipped file or folder.

import { pointsOf } from "../../www/app/code/points.ts";
import { printable, reasonOf } from "./report.js";

/** The characters that fit into a cell of Excel. */
const CELL_MAX = 32_767;
/** Texts that begin with a letter, and that a spreadsheet in English or German still converts. */
const CONVERTED =
  /^((true|false|wahr|falsch)\s*$|(jan|feb|m[aä]r|mrz|apr|ma[iy]|ju[nl]|aug|sep|o[ck]t|nov|de[cz])\p{L}*[\s.,:/-]*\d[\s\d.,:/-]*$)/iu;

export function csvOf(exercise, entries, { separator, firstSeed }) {
  const heading = ["Student", "File", "Result", "Points", "Out of", "Reason"];
  for (const { name, seeds } of exercise.tests)
    heading.push(`${name}: runs passed of ${seeds}`, `${name}: reason`, `${name}: link`);
  const lineOf = (row, last) => [...heading.map((_, n) => row[n]), last].map((cell) => cellOf(cell)).join(separator);
  const lines = [lineOf(heading, "First seed")];
  for (const entry of entries) lines.push(lineOf(rowOf(entry, exercise.baseline), firstSeed));
  // Without the byte order mark, Excel does not read UTF-8.
  return `\ufeff${lines.join("\r\n")}\r\n`;
}

function rowOf({ student, file, result, reason, tests }, baseline) {
  if (!tests) return [student, file, result, "", "", reason];
  const reasons = tests.map(({ failure }) => (failure ? `Seed ${failure.seed}: ${reasonOf(failure)}` : ""));
  const cells = tests.flatMap(({ passed, failure }, n) => [passed, reasons[n], linkIn(failure)]);
  const { points, outOf } = pointsOf(tests, baseline.passed);
  return [student, file, result, points, outOf, reasons.find(Boolean), ...cells];
}

const linkIn = (failure) =>
  failure?.link?.length > CELL_MAX ? "Too long for a cell. The printed report has it." : failure?.link;

/** An apostrophe keeps a text from becoming a formula, a number or a date. */
function cellOf(value = "") {
  if (typeof value === "number" || value === "") return value;
  // A spreadsheet that expects the other separator begins a cell there.
  const text = printable(value).replace(/([,;])(?="*[=+@-])/g, "$1'");
  return `"${/^\p{L}/u.test(text) && !CONVERTED.test(text) ? "" : "'"}${text.replaceAll('"', '""')}"`;
}
