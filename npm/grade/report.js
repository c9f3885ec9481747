// The report for the terminal. Links are long, so the table comes last.

import { pointsOf } from "../../www/app/code/points.ts";

/** The widest name that other rows are aligned with. */
const NAME_MAX = 60;

/** A text with escapes for the characters that could steer a terminal, forge a line or reverse the text's direction. */
export const printable = (text) =>
  text.replace(/[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu, (letter) =>
    letter === "\n" ? "\\n" : `\\u${letter.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );

/** The reason of a test's failure, with the error's text and the line. */
export function reasonOf({ reason, error, line, problem }) {
  const detail = [line && `Line ${line}`, error && !reason.includes(error) && error].filter(Boolean).join(": ");
  const sentences = [reason, detail.replace(/[^.?]$/, "$&."), problem && `The search for a link failed: ${problem}`];
  return sentences.filter(Boolean).join(" ");
}

export function reportOf(exercise, entries, { firstSeed }) {
  const having = (...results) => entries.filter(({ result }) => results.includes(result));
  const [solutions, skipped] = [having("passed", "failed", "not graded"), having("skipped")];
  const counts = ["passed", "failed", "not graded", "skipped"].map((result) => `${having(result).length} ${result}`);
  const sections = [
    ...having("failed", "not graded").map(details),
    skipped.map(({ file, reason }) => `Skipped ${file}: ${reason}`),
    solutions.length > 0 ? [`${exercise.title}, with seeds from ${firstSeed}`, ...table(exercise, solutions)] : [],
    solutions.length > 0 ? baselineLines(exercise) : [],
    having("passed").length > 0 ? ["Passing is no proof, because the tests try only some of the possible runs."] : [],
    [`${counts.join(", ")}.`],
  ];
  return sections.flatMap((lines) => lines.map(printable).join("\n") || []).join("\n\n");
}

function baselineLines({ tests, baseline: { passed, problem } }) {
  if (problem) return [`The starting code could not be tested, so every passed test gives a point. ${problem}`];
  if (passed === 0) return [];
  if (passed === tests.length) return ["The starting code passes every test, so it gets the point too."];
  return [`The starting code passes ${passed} of ${tests.length} tests. Only the gain over it gives points.`];
}

function details({ file, result, reason, tests = [] }) {
  return [`${file}: ${result}`, ...[reason, ...failureLines(tests)].filter(Boolean).map((line) => `  ${line}`)];
}

function failureLines(tests) {
  if (hasOneError(tests)) return [`All ${tests.length} tests fail. ${reasonOf(tests[0].failure)}`, tests[0].failure.link];
  return tests.flatMap(({ name, passed, seeds, failure }) =>
    failure ? [`${name}: ${passed} of ${seeds} runs passed. Seed ${failure.seed}: ${reasonOf(failure)}`, failure.link] : [],
  );
}

/** Whether one error in the code, such as a syntax error, is the reason of every test. */
function hasOneError(tests) {
  const first = tests[0]?.failure;
  if (tests.length < 2 || !first?.error) return false;
  return tests.every(({ failure }) => failure?.error === first.error && failure.line === first.line);
}

/** The tests have numbers in the heading, so that a row fits into a terminal. */
function table({ tests: all, baseline }, solutions) {
  const heading = ["Solution", "Result", "Points", ...all.map((_, n) => `T${n + 1}`)];
  const rows = [heading, ...solutions.map((solution) => rowOf(solution, baseline))];
  const widths = heading.map((_, n) => Math.min(Math.max(...rows.map((row) => widthOf(row[n] ?? ""))), NAME_MAX));
  const padded = (cell, n) => cell + " ".repeat(Math.max(widths[n] - widthOf(cell), 0));
  return [...all.map(({ name }, n) => `  T${n + 1}: ${name}`), "", ...rows.map((row) => row.map(padded).join("  ").trimEnd())];
}

function rowOf({ file, result, tests }, baseline) {
  if (!tests) return [printable(file), result];
  const { points, outOf } = pointsOf(tests, baseline.passed);
  return [printable(file), result, `${points}/${outOf}`, ...tests.map(({ passed, seeds }) => `${passed}/${seeds}`)];
}

/** The columns of a text in a terminal. Accents take none, and East Asian letters two. */
const widthOf = (text) => [...text.replace(/\p{M}/gu, "").replace(/[\u3040-\u9fff\uac00-\ud7a3]/g, "..")].length;
