/**
 * Turns the user's code into the script that QuickJS runs. Every line keeps its number.
 *
 * This build of QuickJS does not report unhandled rejections, so an error in an async function that nobody awaits would vanish.
 * The script therefore passes each such promise to the prelude's `watch`:
 * `async (x) => BODY` becomes `(x) => watch((async (x) => BODY)(x))`.
 */

import type { AnyNode, Function as FunctionNode } from "acorn";
import { NO_MODULES } from "./advice.ts";
import { Awaits } from "./awaits.ts";
import type { Failure, Hints } from "./limits.ts";
import { childrenOf, syntaxFailure, treeOf } from "./syntax.ts";

const WATCH = "__watch";

/** A text to insert at an offset, in place of `removes` characters. */
type Edit = { at: number; text: string; removes?: number };

/** The source of an async function that takes `watch` and runs the code, or the code's syntax error. */
export function scriptOf(code: string): string | Failure {
  const edits: Edit[] = code.startsWith("#!") ? [{ at: 0, text: "//" }] : [];
  try {
    collectEdits(treeOf(code), null, code, edits);
    const hints = JSON.stringify({ ...new Awaits(code).hints(), quoted: quotedWords(code) });
    return `(async function (${WATCH}) { "use strict"; ${WATCH}.hints = ${hints}; ${edited(code, edits)}\n})`;
  } catch (error) {
    return syntaxFailure(code, error as Error);
  }
}

function quotedWords(code: string): Hints["quoted"] {
  const lines: Hints["quoted"] = {};
  for (const [n, text] of code.split("\n").entries())
    for (const [, , word] of text.matchAll(/(["'`])([\w.:-]+)\1/g)) (lines[`"${word}`] ??= []).push(n + 1);
  return lines;
}

function collectEdits(node: AnyNode, parent: AnyNode | null, code: string, edits: Edit[]) {
  if (/^(Import|Export)/.test(node.type)) throw Object.assign(new SyntaxError(NO_MODULES), { pos: node.start });
  if (needsLine(node, parent)) edits.push({ at: node.start, text: `${WATCH};` });
  const [closing, ...opening] = editsOf(node, parent, code).reverse();
  edits.push(...opening);
  for (const child of childrenOf(node)) collectEdits(child, node, code, edits);
  if (closing) edits.push(closing);
}

/** QuickJS records no line for a loop's jump or for destructuring. They get the line of a statement that precedes them. */
function needsLine(node: AnyNode, parent: AnyNode | null) {
  if (!/^(Program|BlockStatement|SwitchCase)$/.test(parent?.type ?? "")) return false;
  if (node.type === "VariableDeclaration") return node.declarations.some(({ id }) => id.type !== "Identifier");
  return /^(While|DoWhile|For)/.test(node.type);
}

/** The edits for one node, in the order of the text. */
function editsOf(node: AnyNode, parent: AnyNode | null, code: string): Edit[] {
  if (node.type === "NewExpression" && node.callee.type === "Identifier" && node.callee.name === "Promise")
    return around(node.start, `${WATCH}(`, node.end, ")");
  if (!("async" in node) || !node.async || node.generator) return [];
  const isMethod = parent?.type === "MethodDefinition" || (parent?.type === "Property" && parent.method);
  const keyword = code.indexOf("async", isMethod ? parent.start : node.start);
  return [{ at: keyword, text: "", removes: "async".length }, ...watchedBody(node)];
}

function watchedBody({ body, params }: FunctionNode) {
  // A `var` with a parameter's name must keep that parameter's value.
  const names = params.flatMap((param) => (param.type === "Identifier" ? param.name : [])).join();
  return body.type === "BlockStatement"
    ? around(body.start, `{ return ${WATCH}((async (${names}) => `, body.end, `)(${names})) }`)
    : around(body.start, `${WATCH}((async (${names}) => `, body.end, `)(${names}))`);
}

const around = (start: number, before: string, end: number, after: string): Edit[] => [
  { at: start, text: before },
  { at: end, text: after },
];

function edited(code: string, edits: Edit[]) {
  let [result, copied] = ["", 0];
  for (const { at, text, removes = 0 } of edits.sort((a, b) => a.at - b.at)) {
    result += code.slice(copied, at) + text;
    copied = at + removes;
  }
  return result + code.slice(copied);
}
