/**
 * Finds the line that lacks an `await`. Promises are recognized by the names of functions, so the result is a guess, which only
 * explains a halt.
 */

import type { AnyNode } from "acorn";
import type { Failure, Halt, Hints } from "./limits.ts";
import { childrenOf, treeOf } from "./syntax.ts";

/** A node of the syntax tree with its ancestors, innermost first. */
type Place = { node: AnyNode; above: AnyNode[] };

const isFunction = ({ type }: AnyNode) => type.includes("Function");
const isLoop = ({ type }: AnyNode) => /^(While|DoWhile|For)/.test(type);
const lineOf = ({ loc }: AnyNode) => loc?.start.line;
const spans = ({ loc }: AnyNode, line: number) => Boolean(loc && loc.start.line <= line && line <= loc.end.line);

/** The last name in `name` or `object.name`. */
function nameOf(node: AnyNode | null | undefined): string | undefined {
  if (node?.type === "MemberExpression") return node.computed ? undefined : nameOf(node.property);
  return node && "name" in node ? node.name : undefined;
}

/** The same, or the name of the list in `list[n]`. */
const variableOf = (node: AnyNode | null | undefined) =>
  nameOf(node?.type === "MemberExpression" && node.computed ? node.object : node);

const isFlag = (node: AnyNode) => node.type === "Literal" && typeof node.value === "boolean";

/** The expression that is a function's whole body, without its `return` or `await`. */
function soleExpression(owner: AnyNode | undefined): AnyNode | undefined {
  let node = owner && "params" in owner ? (owner.body as AnyNode) : undefined;
  if (node?.type === "BlockStatement" && node.body.length === 1) node = node.body[0];
  if (node?.type === "ExpressionStatement") node = node.expression;
  if (node?.type === "ReturnStatement") node = node.argument ?? undefined;
  return node?.type === "AwaitExpression" ? node.argument : node;
}

/** Whether a promise's executor only sets a timer that resolves it. */
function onlyResolvesLater(executor: AnyNode | undefined) {
  const timer = soleExpression(executor);
  if (!executor || !("params" in executor) || timer?.type !== "CallExpression") return false;
  const call = soleExpression(timer.arguments[0]);
  const callback = call?.type === "CallExpression" ? call.callee : timer.arguments[0];
  return nameOf(timer.callee) === "setTimeout" && nameOf(callback) === (nameOf(executor.params[0]) ?? "");
}

/** Whether a node waits. `node.send` and the timers' functions return no promise to wait for. */
function waits(node: AnyNode) {
  if (node.type !== "AwaitExpression") return node.type === "YieldExpression" || (node.type === "ForOfStatement" && node.await);
  const { argument } = node;
  if (argument.type !== "CallExpression") return true;
  return (
    !isOfNode(argument.callee, "send") &&
    !(argument.callee.type === "Identifier" && /^set(Timeout|Interval)$/.test(argument.callee.name))
  );
}

const isOfNode = (callee: AnyNode, ...names: string[]) =>
  callee.type === "MemberExpression" && nameOf(callee.object) === "node" && names.includes(nameOf(callee) ?? "");

/** The variable, field or method that a node defines as this child. */
function targetOf(parent: AnyNode | undefined, child: AnyNode) {
  if (parent?.type === "VariableDeclarator") return parent.init === child ? parent.id : undefined;
  if (parent?.type === "AssignmentExpression") return parent.right === child ? parent.left : undefined;
  return parent && "key" in parent && parent.value === child ? parent.key : undefined;
}

/** A loop that ends by a condition, and not by counting or at the end of a list. */
const isOpenEnded = (node: AnyNode) => (node.type === "ForStatement" ? !node.test || !node.update : node.type.includes("While"));

export class Awaits {
  readonly #places: Place[] = [];
  /** The code's functions that return a promise, and those of them that only wait for a time. */
  readonly #promising = new Set<string | undefined>();
  readonly #sleeping = new Set<string | undefined>();

  constructor(code: string) {
    const visit = (node: AnyNode, above: AnyNode[]) => {
      this.#places.push({ node, above });
      const inner = [node, ...above];
      for (const child of childrenOf(node)) visit(child, inner);
    };
    visit(treeOf(code), []);
    // The second round finds the callers of later functions.
    for (const _ of [1, 2]) for (const place of this.#places) this.#learn(place);
  }

  hints(): Omit<Hints, "quoted"> {
    const runaways = this.#places.filter(
      (place) => this.#isEndless(place.node) || (this.#isIgnored(place) && this.#isSleep(place.node)),
    );
    return {
      ownFields: this.#ownFields(),
      runaways: runaways.map(({ node: { loc } }) => [loc?.start.line ?? 0, loc?.end.line ?? 0]),
    };
  }

  /** A wrong halt is worse than a missed one, so a flag or a function counts whichever object it is stored in. */
  #ownFields() {
    const variables = new Set<string | undefined>();
    for (const { node, above } of this.#places) {
      if (this.#isPromise(node)) variables.add(variableOf(targetOf(above[0], node)));
      if (node.type === "MemberExpression" && /^(then|catch|finally)$/.test(nameOf(node) ?? ""))
        variables.add(variableOf(node.object));
    }
    variables.delete(undefined);
    const holdsPromise = (node?: AnyNode) => node && (this.#isPromise(node) || variables.has(variableOf(node)));
    const fieldsOf = (node: AnyNode): AnyNode[] => {
      if (node.type === "AssignmentExpression" && node.left.type === "MemberExpression")
        return holdsPromise(node.left.object) || isFlag(node.right) || isFunction(node.right) ? [node.left] : [];
      if (node.type !== "CallExpression") return [];
      if (node.optional) return [node.callee];
      const [target, ...sources] = node.arguments;
      if (nameOf(node.callee) !== "assign" || !holdsPromise(target)) return [];
      return sources.flatMap(childrenOf).flatMap((member) => (member.type === "Property" ? member.key : []));
    };
    return this.#places.flatMap(({ node }) => fieldsOf(node)).flatMap((field) => nameOf(field) ?? []);
  }

  /** The failure of code that has read a field of a promise, moved to the call that made the promise. */
  atCall(failure: Failure, field: string): Failure {
    const read = this.#places
      .map(({ node }) => node)
      .find((node) => node.type === "MemberExpression" && nameOf(node) === field && spans(node, failure.line ?? 0));
    const variable = read?.type === "MemberExpression" && nameOf(read.object);
    const source = this.#places.findLast(
      ({ node, above }) => read && variable && node.start < read.start && nameOf(targetOf(above[0], node)) === variable,
    );
    if (source?.node.type !== "CallExpression" || lineOf(source.node) === failure.line) return failure;
    const message = `TypeError: ${variable} is a promise, but line ${failure.line} reads its "${field}". Is an await missing?`;
    return { ...failure, message, line: lineOf(source.node) };
  }

  /** The line at which code should have waited instead of exceeding a limit, if there seems to be one. */
  missingLine({ lines = [], isFlood, kind }: Halt) {
    const isRunning = (node: AnyNode) => lines.some((each) => spans(node, each));
    const ignored = this.#places.filter((place) => this.#isIgnored(place));
    const sleep = ignored.find(({ node, above }) => {
      const around = above.find((each) => isLoop(each) || isFunction(each));
      return this.#isSleep(node) && around && isRunning(around) && (isLoop(around) || isFlood || kind === "stack");
    });
    if (sleep) return lineOf(sleep.node);

    const loop = this.#places.findLast(({ node }) => isOpenEnded(node) && isRunning(node) && !this.#waitsIn(node))?.node;
    if (!loop || kind === "stack") return undefined;
    const calls = ignored.filter((place) => isDirectlyIn(place, loop));
    // A call in an inner loop, such as one for each peer, is often meant to run in the background.
    const call = calls.findLast(({ above }) => above.find(isLoop) === loop) ?? calls[0];
    return call ? lineOf(call.node) : isFlood ? lines.find((each) => spans(loop, each)) : undefined;
  }

  /** Whether this is a loop without a condition, an exit or a wait. */
  #isEndless(node: AnyNode) {
    if (!isLoop(node) || !("test" in node) || (node.test && !(node.test.type === "Literal" && node.test.value))) return false;
    const exits = (place: Place) => /^(Break|Continue|Return|Throw)/.test(place.node.type) && isDirectlyIn(place, node);
    return !this.#waitsIn(node) && !this.#places.some(exits);
  }

  #waitsIn(loop: AnyNode) {
    return this.#places.some((place) => waits(place.node) && isDirectlyIn(place, loop));
  }

  /** Records an async function, or the function that returns or awaits this node. */
  #learn({ node, above }: Place) {
    const path = [node, ...above];
    const at = path.findIndex(isFunction);
    const [owner, parent] = [path[at], above[0]];
    if (!owner || !("async" in owner)) return;
    const name = nameOf(owner.id ?? targetOf(path[at + 1], owner));
    if (name === undefined) return;
    const isReturned = parent?.type === "ReturnStatement" || owner.body === node;
    if ((owner.async && !owner.generator) || (isReturned && this.#isPromise(node))) this.#promising.add(name);
    const isResult = isReturned || parent?.type === "AwaitExpression";
    if (isResult && soleExpression(owner) === node && this.#isSleep(node)) this.#sleeping.add(name);
  }

  #isPromise(node: AnyNode) {
    if (node.type === "NewExpression") return nameOf(node.callee) === "Promise";
    if (node.type !== "CallExpression") return false;
    const [name, owner] = [nameOf(node.callee), node.callee.type === "MemberExpression" && nameOf(node.callee.object)];
    if (isOfNode(node.callee, "sleep", "call", "save", "send")) return name !== "send";
    return owner === "Promise" || /^(then|catch|finally)$/.test(name ?? "") || this.#promising.has(name);
  }

  #isSleep(node: AnyNode): boolean {
    if (!this.#isPromise(node)) return false;
    if (node.type === "CallExpression") return nameOf(node.callee) === "sleep" || this.#sleeping.has(nameOf(node.callee));
    return node.type === "NewExpression" && onlyResolvesLater(node.arguments[0]);
  }

  /** Whether this is a promise that is a statement by itself, or is only put into a variable. A stored sleep is a timeout. */
  #isIgnored({ node, above: [parent] }: Place) {
    if (parent?.type === "ExpressionStatement") return this.#isPromise(node);
    return targetOf(parent, node) !== undefined && this.#isPromise(node) && !this.#isSleep(node);
  }
}

/** Whether a place is in a loop, and not in a function within it. */
const isDirectlyIn = ({ above }: Place, loop: AnyNode) => above.find((each) => each === loop || isFunction(each)) === loop;
