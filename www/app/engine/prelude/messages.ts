/** `node.on`, `node.send` and `node.call`. */

import { CODE_FILE } from "../limits.ts";
import { DiskError } from "./disk.ts";
import { then, watch } from "./promises.ts";
import { addSend, currentLine, fail, type Line, step } from "./step.ts";
import { textOf } from "./text.ts";
import { addTimer, clearTimer } from "./timers.ts";

type Body = { type: string; msg_id?: unknown; in_reply_to?: unknown; [field: string]: unknown };
export type Message = { src: string; body: Body };
type Handler = (body: Body, src: string) => unknown;
/** The parts of a message that its reply needs, since a handler may change the body. `line` is that of the handler. */
type Request = { src: string; type: string; id: unknown; line: Line };

const TIMEOUT_MS = 1000;
/** Maelstrom's error codes that leave the outcome unknown. */
const [TIMEOUT, CRASH] = [0, 13];

const handlers: Map<string, { handler: Handler; line: Line }> = new Map();
const calls: Map<unknown, { resolve: (reply: Body) => void; timer: number; line: Line }> = new Map();
/** Messages that wait for their handler during a top-level `await`. Null once the code has run to its end. */
let early: Message[] | null = [];
let servers: string[] = [];
let lastId = 0;

export function connect(ids: string[]) {
  servers = ids;
  // A reply to a call from before a crash must not match a new call.
  lastId = step.nowUs;
}

/** The line that names a message's type says more than that of a wrapper, which all types share. */
const lineOf = (type: string) => currentLine(watch.hints.quoted[`"${type}`]);

/** The line at which a named function of the code begins. One without a name stands at its `node.on`, or is a wrapper. */
function definitionOf({ name, fileName, lineNumber }: { name: string; fileName?: string; lineNumber?: number }): Line {
  return name && fileName === CODE_FILE ? lineNumber : undefined;
}

export function on(type: unknown, handler: unknown) {
  if (typeof type !== "string" || typeof handler !== "function")
    throw new TypeError('node.on needs a type and a function, as in node.on("read", () => ({ value })).');
  const known = handlers.get(type);
  if (known) throw new Error(`"${type}" already has a handler${known.line ? `, in line ${known.line}` : ""}.`);
  handlers.set(type, { handler: handler as Handler, line: definitionOf(handler) ?? lineOf(type) });
  if (early?.length) queueMicrotask(() => early?.splice(0).forEach(receive));
}

/** Delivers the early messages. From now on a missing handler is an error. */
export function endStartup() {
  const waiting = early;
  early = null;
  waiting?.forEach(receive);
}

export function send(dest: string, body: Body) {
  check("send", dest, body);
  addSend(dest, body.msg_id === undefined ? body : { ...body, msg_id: undefined }, lineOf(body.type));
}

export function call(dest: string, body: Body, ms: unknown = TIMEOUT_MS) {
  check("call", dest, body);
  if (typeof ms !== "number")
    throw new TypeError("The third argument of node.call is a timeout in ms. Use await to get the reply.");
  const id = ++lastId;
  const line = lineOf(body.type);
  addSend(dest, { ...body, msg_id: id, in_reply_to: undefined }, line);
  const timer = addTimer(() => endCall(id, { type: "error", code: TIMEOUT, text: "timeout" }), ms, line);
  return new Promise<Body>((resolve) => calls.set(id, { resolve, timer, line }));
}

/** Checks the form of the arguments. The lab knows which clients and services exist. */
function check(name: string, dest: string, body: Body | undefined) {
  if (!servers.includes(dest) && (typeof dest !== "string" || !/^[\w-]{1,32}$/.test(dest)))
    throw new TypeError(`node.${name} needs one node's id first, such as "n0", but got ${textOf([dest])}.`);
  if (typeof body?.type !== "string") throw new TypeError(`node.${name} needs a body with a type, such as { type: "hello" }.`);
}

function endCall(id: unknown, reply: Body) {
  const open = calls.get(id);
  if (!open) return;
  calls.delete(id);
  clearTimer(open.timer);
  step.line = open.line;
  // A message that is built from this reply would otherwise count as a reply, and reach no handler.
  delete reply.in_reply_to;
  open.resolve(reply);
}

export function receive(message: Message) {
  const { src, body } = message;
  if (body.in_reply_to !== undefined) return endCall(body.in_reply_to, body);
  const entry = handlers.get(body.type);
  if (!entry) return keepOrRefuse(message);
  const request = { src, type: body.type, id: body.msg_id, line: entry.line };
  step.line = entry.line;
  const result = entry.handler(body, src);
  if (!(result instanceof Promise)) return reply(request, result);
  then.call(
    result,
    (value) => reply(request, value),
    (error) => (error instanceof DiskError ? reply(request, { type: "error", code: CRASH, text: error.message }) : fail(error)),
  );
}

function keepOrRefuse(message: Message) {
  const { type } = message.body;
  if (early) early.push(message);
  else if (message.src !== LAB)
    throw new Error(`${message.src} sent "${type}", which has no handler. Add node.on("${type}", ...).`);
}

/** The sender of `init` and `topology`, which need no handler. */
export const LAB = "lab";

function reply({ src, type, id, line }: Request, result: unknown) {
  if (id === undefined) return;
  step.line = line;
  try {
    if (result !== undefined && (typeof result !== "object" || Array.isArray(result)))
      throw new TypeError(
        `The handler of "${type}" must return an object, such as { value: 1 }, or nothing. It returned ${textOf([result])}.`,
      );
    const body: Body = { type: "", ...result, msg_id: undefined, in_reply_to: id };
    if (body.type !== "error") body.type = `${type}_ok`;
    addSend(src, body, line);
  } catch (error) {
    fail(error);
  }
}
