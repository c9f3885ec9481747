/** The editor's completion after `node.`. Nothing else is completed, so that Enter stays a line break. */

import { autocompletion, type Completion, type CompletionContext } from "@codemirror/autocomplete";
import { syntaxTree } from "@codemirror/language";
import { h } from "../../base/dom.ts";
import { type Member, members, usageOf } from "./api.ts";
import { formatted } from "./formatted.ts";

const optionOf = (member: Member): Completion => ({
  label: member.name,
  detail: member.parameters ?? "",
  info: () => h("div", null, member.isAsync && h("div", null, h("code", null, usageOf(member))), formatted(member.help)),
});

function membersOfNode(context: CompletionContext) {
  const typed = context.matchBefore(/(?:[\w$]\.|[\w$])*node\.\w*/);
  const isText = /Comment|String/.test(syntaxTree(context.state).resolveInner(context.pos, -1).name);
  if (!typed || isText || !/^node\.\w*$/.test(typed.text)) return null;
  return { from: typed.from + "node.".length, options: members().map(optionOf), validFor: /^\w*$/ };
}

export const completion = autocompletion({ override: [membersOfNode], icons: false });
