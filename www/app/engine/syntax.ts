/** Parses the user's code, and explains its syntax errors. */

import { type AnyNode, getLineInfo, parse, tokenizer } from "acorn";
import type { Failure } from "./limits.ts";

const OPTIONS = { ecmaVersion: 2025, sourceType: "module", preserveParens: true, locations: true } as const;
/** The characters that an error quotes of a token. */
const TOKEN_MAX = 30;

export const treeOf = (code: string) => parse(code, OPTIONS);

export const childrenOf = (node: AnyNode): AnyNode[] =>
  Object.values(node)
    .flat()
    .filter((child) => child?.type);

/** @param error of the parser, with the offset in `pos` */
export function syntaxFailure(code: string, { message, pos }: Error & { pos?: number }): Failure {
  // The place at which the stack overflows depends on the browser.
  if (pos === undefined || message.startsWith("Not enough stack"))
    return { kind: "syntax", message: "SyntaxError: stack overflow" };
  const { line, column } = getLineInfo(code, Math.min(pos, code.trimEnd().length));
  const failure = (reason: string): Failure => ({ kind: "syntax", message: `SyntaxError: ${reason}`, line });
  if (pos === code.length) return failure("The code ends too early. Is a } or ) missing?");
  const reason = message.replace(/ \(\d+:\d+\)$/, "");
  if (reason.endsWith(".")) return failure(reason);
  return failure(`${reason}${reason === "Unexpected token" ? ` '${tokenAt(code, pos)}'` : ""} in column ${column + 1}`);
}

function tokenAt(code: string, offset: number) {
  const rest = code.slice(offset, offset + TOKEN_MAX);
  try {
    return rest.slice(0, tokenizer(rest, OPTIONS).getToken().end);
  } catch {
    // Out of its context, a slash begins a regular expression. A long string is cut.
    return /^["'].*|./su.exec(rest.split("\n")[0] ?? "")?.[0];
  }
}
