/** Turns the prelude's report of a halt into the failure that the reader sees. */

import { adviceFor } from "./advice.ts";
import { Awaits } from "./awaits.ts";
import type { Failure, Halt } from "./limits.ts";

/** @param script the code as `script.ts` has changed it */
export function explained(halt: Halt, code: string, script: string): Failure {
  const { kind, line, field } = halt;
  if (kind === "syntax") return { kind, message: halt.message, line };
  if (kind !== "thrown") {
    const missing = kind === "size" && !halt.isFlood ? undefined : new Awaits(code).missingLine(halt);
    return missing ? { kind: "await", line: missing } : { kind, line };
  }
  const message = withCallee(halt, script);
  if (field) return new Awaits(code).atCall({ kind, message, line }, field);
  const advice = adviceFor(message, code);
  return { kind, message: advice ? `${message.replace(/\.$/, "")}. ${advice}` : message, line };
}

/** Adds the callee's name to QuickJS's bare "not a function". */
function withCallee({ message = "", line, column }: Halt, script: string) {
  if (message !== "TypeError: not a function" || !line || !column) return message;
  const before = script.split("\n")[line - 1]?.slice(0, column) ?? "";
  const [, callee] = /([\w$][\w$.]{0,80})\($/.exec(before) ?? [];
  return callee ? `TypeError: ${callee} is not a function` : message;
}
