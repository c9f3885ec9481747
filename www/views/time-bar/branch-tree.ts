/**
 * `<netsplit-branches>`: the branch tree below the time bar. The row shows the current branch and a few others. Hover or focus
 * shows a thumbnail of a branch's final state. *Branches* lists all of them with thumbnails, which also works by touch.
 *
 * Up and Down move between branches, Left to the parent, Right to the first child, Home and End to the first and last. Enter
 * switches, F2 renames, and the menu key opens more actions.
 */

import { Part } from "../../app/elements/part.ts";
import { branchesOf, currentBranchOf, letterOf } from "../../app/run/branches.ts";
import { h, redraw, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { sentence, time } from "../../base/words.ts";
import type { Branch } from "../../netsplit.js";
import { type Item as MenuItem, openMenu } from "../../ui/menu.ts";
import { compareWith } from "../two-branches/compare.ts";
import "./forks.ts";

/** size, position: among its siblings. */
type Item = { branch: Branch; level: number; size: number; position: number };

/** Maximum branches in the row. */
const ROW_MAX = 4;
/** Maximum branches in the Compare menu. The rest can be compared from their own menus. */
const COMPARISONS_MAX = 8;
/** Maximum indentation level. */
const LEVEL_MAX = 8;
/** A thumbnail's display size. It is drawn `scale` times larger so that a whole cluster fits. */
const MINIATURE = { width: 208, height: 136, scale: 1.6 };
const SMALL = { width: 104, height: 68, scale: 3 };
/** As in branch-tree.css. */
const LITTLE_ROOM = "(width < 600px), (height < 500px)";
/** Hover delay. Ignores a passing pointer and leaves time to reach the thumbnail. */
const HOVER_MS = 200;

class Branches extends Part<"run" | "caption" | "time" | "actions" | "look" | "address"> {
  #tree = h("div", {
    role: "tree",
    class: "branch-tree",
    "aria-label": t("Branches"),
    onkeydown: (event: KeyboardEvent) => this.#key(event),
  });
  #unfold = h(
    "button",
    { type: "button", class: "quiet", key: "unfold", "aria-expanded": "false", onclick: () => this.#sheet.showPopover() },
    t("Branches"),
  );
  #more = h("button", { type: "button", class: "quiet", key: "more", onclick: () => this.#sheet.showPopover() });
  #rename = h("button", { type: "button", class: "quiet", key: "rename", onclick: () => this.#renameCurrent() }, t("Rename"));
  #versus = h("button", { type: "button", class: "quiet", key: "compare", onclick: () => this.#compare() });
  #sheet = h("div", {
    popover: "auto",
    class: "branch-sheet",
    role: "dialog",
    "aria-label": t("All branches"),
    ontoggle: () => this.#folded(),
  });
  #canvas = h("canvas", { "aria-hidden": "true" });
  #told = h("p", { id: "branch-told" });
  #card = h("div", { popover: "manual", class: "branch-card" }, this.#canvas, this.#told);
  #forks = document.createElement("netsplit-forks");
  #timer = 0;
  /** The branch whose picture is shown. */
  #shown: number | null = null;
  /** Visible thumbnails waiting to be painted, one per frame. */
  #unpainted: Element[] = [];
  #painting = false;
  #seen = new IntersectionObserver((entries) => {
    for (const { isIntersecting, target } of entries) {
      if (!isIntersecting) continue;
      this.#seen.unobserve(target);
      this.#unpainted.push(target);
    }
    void this.#paintAll();
  });

  setUp() {
    this.append(this.#unfold, this.#tree, this.#more, this.#versus, this.#rename, this.#sheet, this.#card);
    this.on(["open", "branches"], () => this.#draw());
    this.on(["open", "branches", "look"], () =>
      setText(this.#versus, this.app.run.comparing ? t("End the comparison") : t("Compare…")),
    );
    setText(this.#versus, t("Compare…"));
    this.on(["settings"], () => this.#repaint());
    this.on(["open", "branches", "failed"], () => this.#hide());
    for (const type of ["pointerover", "pointerout"])
      this.#tree.addEventListener(type, (event) => this.#pointed(event as PointerEvent));
    this.#tree.addEventListener("focusin", (event) => this.#focused(event));
    this.#tree.addEventListener("focusout", () => this.#hide());
    this.#tree.addEventListener("contextmenu", (event) => this.#menu(event));
    this.#card.addEventListener("pointerenter", () => clearTimeout(this.#timer));
    this.#card.addEventListener("pointerleave", () => this.#hideSoon());
    this.closest("netsplit-time")?.querySelector(".scrubber")?.append(this.#forks);
    this.#draw();
  }

  tearDown() {
    this.#seen.disconnect();
    this.#forks.remove();
  }

  get #unfolded() {
    return this.#sheet.matches(":popover-open");
  }

  // ---- the tree

  #draw() {
    const { lab } = this.app;
    if (!lab) return;
    const items = itemsOf(branchesOf(lab));
    const few = this.#unfolded ? items : rowOf(items, ROW_MAX);
    const hidden = items.length - few.length;
    this.#more.hidden = hidden === 0;
    setText(this.#more, t("{n} more", { n: hidden }));
    const state = few.map(({ branch: { id, name, current, from_us, end_us }, level, size, position }) => [
      id,
      name,
      current,
      level,
      size,
      position,
      this.#unfolded && [from_us, end_us],
    ]);
    const drawn = redraw(this.#tree, [this.app.run.n, state, this.#unfolded], () => few.map((item) => this.#item(item, items)));
    if (!drawn) return;
    this.#tree.querySelector("[aria-selected=true]")?.scrollIntoView({ block: "nearest", inline: "nearest" });
    this.#repaint();
  }

  #item({ branch, level, size, position }: Item, items: Item[]) {
    const { id, name, current } = branch;
    const [canvas, told] = this.#unfolded ? [h("canvas", { "aria-hidden": "true" }), h("small", null, about(branch, items))] : [];
    const button = h(
      "button",
      {
        type: "button",
        role: "treeitem",
        class: "branch",
        key: `branch${id}`,
        tabindex: current ? 0 : -1,
        "aria-level": level,
        "aria-setsize": size,
        "aria-posinset": position,
        "aria-selected": String(current),
        onclick: () => this.#choose(id),
      },
      canvas,
      h("span", { "data-letter": letterOf(id) }, name, told),
    );
    button.style.setProperty("--level", String(Math.min(level, LEVEL_MAX) - 1));
    return button;
  }

  #choose(id: number) {
    this.#hide();
    if (this.#branch(id)?.current) return;
    this.app.actions.switchBranch(id);
  }

  get #branches() {
    const { lab } = this.app;
    return lab ? branchesOf(lab) : [];
  }

  #branch(id: number) {
    return this.#branches.find((branch) => branch.id === id);
  }

  get #buttons() {
    return [...this.#tree.querySelectorAll("button")] as HTMLButtonElement[];
  }

  #button(id: number) {
    return this.#buttons.find((button) => idOf(button) === id);
  }

  #key(event: KeyboardEvent) {
    const buttons = this.#buttons;
    const at = buttons.findIndex((button) => button === document.activeElement);
    const button = buttons[at];
    if (!button || event.altKey || event.ctrlKey || event.metaKey) return;
    const level = levelOf(button);
    let to: HTMLButtonElement | undefined;
    switch (event.key) {
      case "ArrowDown":
        to = buttons[at + 1];
        break;
      case "ArrowUp":
        to = buttons[at - 1];
        break;
      case "ArrowLeft":
        to = buttons.slice(0, at).findLast((each) => levelOf(each) < level);
        break;
      case "ArrowRight":
        to = levelOf(buttons[at + 1]) > level ? buttons[at + 1] : undefined;
        break;
      case "Home":
        to = buttons[0];
        break;
      case "End":
        to = buttons.at(-1);
        break;
      case "F2":
        this.#startRename(idOf(button));
        break;
      case "Escape":
        if (this.#shown === null) return;
        this.#hide();
        break;
      default:
        return;
    }
    for (const each of to ? buttons : []) each.tabIndex = each === to ? 0 : -1;
    to?.focus();
    event.preventDefault();
    event.stopPropagation();
  }

  // ---- the full list

  #folded() {
    const focused = document.activeElement as HTMLElement | null;
    const within = this.#tree.contains(focused) || focused === document.body || focused === this.#sheet;
    this.#unfold.setAttribute("aria-expanded", String(this.#unfolded));
    this.#hide();
    if (this.#unfolded) this.#sheet.append(this.#tree, this.#versus, this.#rename);
    else this.#unfold.after(this.#tree, this.#more, this.#versus, this.#rename);
    this.#draw();
    if (this.#unfolded) (this.#buttons.find((button) => button.tabIndex === 0) ?? this.#buttons[0])?.focus();
    else if (within && this.#unfold.checkVisibility()) this.#unfold.focus();
    else if (within) document.querySelector<HTMLElement>(".time-more")?.focus();
  }

  // ---- thumbnails

  #repaint() {
    this.#unpainted = [];
    this.#seen.disconnect();
    if (!this.#unfolded) return;
    for (const button of this.#buttons) this.#seen.observe(button);
  }

  async #paintAll() {
    if (this.#painting) return;
    this.#painting = true;
    try {
      for (let button = this.#unpainted.shift(); button && this.app.lab; button = this.#unpainted.shift()) {
        const canvas = button.querySelector("canvas");
        const id = idOf(button);
        if (canvas) this.#paint(canvas, id, SMALL);
        await new Promise(requestAnimationFrame);
      }
    } finally {
      this.#painting = false;
    }
  }

  #paint(canvas: HTMLCanvasElement, id: number, { width, height, scale }: typeof SMALL) {
    const { lab } = this.app;
    const { theme, layout } = this.app.look;
    canvas.style.aspectRatio = `${width} / ${height}`;
    const seen = lab?.glance(id, canvas, {
      width: width * scale,
      height: height * scale,
      dpr: devicePixelRatio / scale,
      theme,
      layout,
      reduced_motion: true,
    });
    return seen?.ok ? seen.value : null;
  }

  #pointed({ type, target, pointerType }: PointerEvent) {
    const button = target instanceof Element ? target.closest("button") : null;
    if (!button || pointerType === "touch" || this.#unfolded) return;
    if (type === "pointerout") return this.#hideSoon();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#show(button), this.#shown === null ? HOVER_MS : 0);
  }

  #focused({ target }: FocusEvent) {
    if (target instanceof HTMLButtonElement && target.matches(":focus-visible") && !this.#unfolded) this.#show(target);
  }

  #show(button: HTMLButtonElement) {
    clearTimeout(this.#timer);
    const id = idOf(button);
    const branch = this.#branch(id);
    if (!branch || !button.isConnected || id === this.#shown) return;
    this.#hide();
    // On small screens, the text goes beside the thumbnail so that it covers less.
    const glance = this.#paint(this.#canvas, id, matchMedia(LITTLE_ROOM).matches ? SMALL : MINIATURE);
    if (!glance) return;
    this.#shown = id;
    const latest = glance.latest ? sentence(glance.latest.text) : "";
    setText(this.#told, [`${about(branch, itemsOf(this.#branches))}.`, latest].filter(Boolean).join(" "));
    button.setAttribute("aria-describedby", this.#told.id);
    this.#card.showPopover();
    const [at, { width, height }] = [button.getBoundingClientRect(), this.#card.getBoundingClientRect()];
    this.#card.style.left = `${Math.max(8, Math.min(at.left, innerWidth - width - 8))}px`;
    this.#card.style.top = `${Math.max(8, at.top - height - 6)}px`;
  }

  #hideSoon() {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#hide(), HOVER_MS);
  }

  #hide() {
    clearTimeout(this.#timer);
    this.#shown = null;
    if (this.#card.matches(":popover-open")) this.#card.hidePopover();
    for (const button of this.#tree.querySelectorAll("[aria-describedby]")) button.removeAttribute("aria-describedby");
  }

  // ---- actions

  #menu(event: Event) {
    const button = event.target instanceof Element ? event.target.closest("button") : null;
    const branch = button && this.#branch(idOf(button));
    if (!button || !branch) return;
    event.preventDefault();
    this.#hide();
    const place = button.getBoundingClientRect();
    const unfolded = this.#unfolded;
    if (unfolded) this.#sheet.hidePopover();
    openMenu(
      branch.name,
      [
        ...(branch.current ? [] : [{ label: t("Go to this branch"), run: () => this.app.actions.switchBranch(branch.id) }]),
        { label: t("Rename"), run: () => (unfolded ? this.#renameUnfolded(branch.id) : this.#startRename(branch.id)) },
        ...(branch.current ? this.#comparisons() : [this.#comparison(branch)]),
      ],
      place,
    );
  }

  #compare() {
    const at = this.#versus.getBoundingClientRect();
    if (this.#unfolded) this.#sheet.hidePopover();
    if (this.app.run.comparing) this.app.run.comparing.end();
    else openMenu(t("Compare"), this.#comparisons(), at);
  }

  /** The other branches to compare with, the newest first. */
  #comparisons() {
    const others = this.#branches.filter((branch) => !branch.current);
    return others
      .reverse()
      .slice(0, COMPARISONS_MAX)
      .map((branch) => this.#comparison(branch));
  }

  #comparison({ id, name }: Branch): MenuItem {
    return { label: t("Compare with {branch}", { branch: name }), run: () => void compareWith(this.app, id) };
  }

  #renameCurrent() {
    const { lab } = this.app;
    const current = lab && currentBranchOf(lab);
    if (current) this.#startRename(current.id);
  }

  /** Renames in the full list, because the row may not show this branch. */
  #renameUnfolded(id: number) {
    this.#sheet.addEventListener("toggle", () => this.#startRename(id), { once: true });
    this.#sheet.showPopover();
  }

  /** Replaces a branch's name with an input. */
  #startRename(id: number) {
    const branch = this.#branch(id);
    const button = this.#button(id);
    if (!branch || !button) return;
    this.#hide();
    const input = h("input", { value: branch.name, maxlength: 60, "aria-label": t("Name of this branch") });
    const field = h(
      "span",
      { role: "treeitem", class: "branch-name", "aria-level": levelOf(button), "aria-selected": "false" },
      input,
    );
    let done = false;
    const end = (keep: boolean) => {
      if (done) return;
      done = true;
      const name = input.value.trim();
      field.replaceWith(button);
      button.focus();
      if (keep && name && name !== branch.name) this.app.actions.renameBranch(id, name);
    };
    input.addEventListener("blur", () => end(true));
    input.addEventListener("keydown", (event) => {
      event.stopPropagation();
      if (event.key !== "Enter" && event.key !== "Escape") return;
      end(event.key === "Enter");
      event.preventDefault();
    });
    button.replaceWith(field);
    input.focus();
    input.select();
  }
}

/** Flattens the tree in preorder. */
function itemsOf(branches: Branch[]): Item[] {
  const below = (parent: number | null, level: number): Item[] => {
    const children = branches.filter((branch) => branch.parent === parent);
    return children.flatMap((branch, n) => [
      { branch, level, size: children.length, position: n + 1 },
      ...below(branch.id, level + 1),
    ]);
  };
  return below(null, 1);
}

/** The current branch, its parent and the newest branches, in tree order. */
function rowOf(items: Item[], most: number): Item[] {
  const current = items.find(({ branch }) => branch.current)?.branch;
  const wanted = [current?.id, current?.parent, ...items.map(({ branch }) => branch.id).sort((a, b) => b - a)];
  const ids = new Set([...new Set(wanted.filter((id) => id !== undefined && id !== null))].slice(0, most));
  return items.filter(({ branch }) => ids.has(branch.id));
}

/** Describes a branch's origin and end. */
function about({ parent, from_us, end_us }: Branch, items: Item[]) {
  const from = items.find(({ branch }) => branch.id === parent)?.branch.name;
  const end = time(end_us);
  return from === undefined
    ? t("Played up to {end}", { end })
    : t("Forks from {branch} at {from}, played up to {end}", { branch: from, from: time(from_us), end });
}

const idOf = (button: Element) => Number(button.getAttribute("data-key")?.slice("branch".length));

const levelOf = (button: Element | undefined) => Number(button?.getAttribute("aria-level") ?? 0);

// Last, because an element that is already in the page uses the helpers at once.
customElements.define("netsplit-branches", Branches);
