// @ts-check
/** User actions on the run, and its branches. */
import { Time } from "./app-time.js";
import { currentBranchOf, forgetBranches } from "./branches.js";
import { t } from "./language.js";
import { sentence } from "./words.js";

/**
 * @typedef {import("./app.js").Action} Action
 * @typedef {import("./app.js").Change} Change
 */

export class Acting extends Time {
  /** Where branches part from the current one, while there are several. @type {{ here(): string, jump(way: 1 | -1): void } | null} */
  forks = null;

  /** @override @param {...Change} changes */
  changed(...changes) {
    if (this.lab && /open|moment|branches/.test(`${changes}`)) forgetBranches(this.lab);
    super.changed(...changes);
  }

  /** Does what a step of the scenario offers, once, and plays until it is done; what played before goes on. @param {number} n */
  async doStep(n) {
    const lab = this.need();
    const action = lab.steps()[n]?.action;
    if (action && !this.hasDone(action)) {
      const { playing } = this;
      await this.act(action);
      if (lab !== this.lab || playing || lab.steps()[n]?.done || !this.hasDone(action)) return;
    }
    this.playUntilStep(n);
  }

  /** Whether the user took this action at or before the cursor. @param {Action} action */
  hasDone(action) {
    const same = JSON.stringify(action);
    return this.doneUntil(this.need().cursor().at_us).some((each) => JSON.stringify(each.action) === same);
  }

  /** The user's actions on this branch up to a time. @param {number} us */
  doneUntil(us) {
    return (this.lab && currentBranchOf(this.lab)?.interventions.filter(({ at_us }) => at_us <= us)) ?? [];
  }

  /** @param {Action} action as the plan writes it */
  act(action) {
    const lab = this.need();
    const parent = currentBranchOf(lab)?.name;
    const acted = this.accept(lab.act(action), () => this.act(action));
    if (acted) this.#acted(acted.value, parent);
  }

  /** Does several things as one: Undo takes them back together. @param {Action[]} actions @param {string} [told] is said, too, if all were done */
  actAll(actions, told) {
    const lab = this.need();
    const parent = currentBranchOf(lab)?.name;
    const acted = this.accept(lab.actAll(actions), () => this.actAll(actions, told));
    if (!acted) return;
    this.#acted(acted.value, parent);
    const { done } = acted.value;
    if (done < actions.length) this.#add(t("Applied {done} of {n} actions. The rest were rejected.", { done, n: actions.length }));
    else if (told) this.#add(told);
  }

  /** Says one more sentence. @param {string} text */
  #add(text) {
    const { caption } = this;
    this.caption = { ...caption, text: `${caption.text} ${text}` };
    this.changed("caption");
  }

  /** @param {number} client @param {import("../netsplit.js").Operation} operation */
  request(client, operation) {
    const lab = this.need();
    const parent = currentBranchOf(lab)?.name;
    const asked = this.accept(lab.request(client, operation), () => this.request(client, operation));
    if (asked) this.#acted(asked.value, parent);
  }

  /** @param {import("../netsplit.js").Acted} acted @param {string} [parent] the branch on which it was done */
  #acted(acted, parent) {
    if (acted.event) this.tellAction(acted.event);
    if (acted.branched && parent !== undefined) this.#add(t("The original timeline is saved as \"{branch}\".", { branch: parent }));
    const refusals = this.comparing?.refusals(acted);
    if (refusals && acted.event) this.#add(refusals);
    else if (refusals) this.say(refusals);
    this.moved();
    this.changed("branches");
    this.keepPlan();
  }

  fork() {
    const lab = this.need();
    const parent = currentBranchOf(lab)?.name;
    if (!this.accept(lab.fork())) return;
    this.moved();
    this.changed("branches");
    this.keepPlan();
    this.say(`${t("A new branch starts here: {branch}.", { branch: currentBranchOf(lab)?.name ?? "" })} ${t("The original timeline is saved as \"{branch}\".", { branch: parent ?? "" })}`);
  }

  undo() {
    const lab = this.need();
    const before = currentBranchOf(lab);
    if (!this.accept(lab.undo(), () => this.undo())) return;
    this.tellLatest();
    this.moved();
    this.changed("branches");
    this.keepPlan();
    const after = currentBranchOf(lab);
    const left = new Set(after?.interventions.map((each) => each.n));
    const undone = before?.interventions.find((each) => !left.has(each.n));
    if (before && after && undone) {
      this.say(t("Undone: {what} That timeline is saved as \"{branch}\".", { what: sentence(undone.text), branch: before.name }));
    }
  }

  /** @param {number} id */
  switchBranch(id) {
    if (!this.accept(this.need().switchBranch(id))) return;
    this.tellLatest();
    this.moved();
    this.changed("branches");
    this.keepPlan();
  }

  /** @param {number} id @param {string} name */
  renameBranch(id, name) {
    if (!this.accept(this.need().renameBranch(id, name))) return;
    const kept = this.kept?.branches.get(id);
    if (kept) kept.name = name;
    this.changed("branches");
  }
}
