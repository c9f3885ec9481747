/**
 * `<netsplit-actions>`: the toolbar for injecting and repairing faults. Buttons that do not fit its box go under More. In a lesson,
 * so do all but the basic faults and the repairs. A playground has its main fault, the split and its request in view. At
 * its right end is the repair while there is a fault, and otherwise a hint.
 */

import { showsOpening } from "../../app/address/address-bar.ts";
import type { Parts } from "../../app/app.ts";
import { Part } from "../../app/elements/part.ts";
import { isFirstLesson, isLesson, isQuiet } from "../../app/lesson/quiet.ts";
import { BETRAYALS } from "../../app/run/limits.ts";
import { h, redraw, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { singleKey } from "../../base/preferences.ts";
import type { Board } from "../../netsplit.js";
import { itemFor, overflows } from "../../ui/fit.ts";
import { icon } from "../../ui/icons.ts";
import { type Item, isOffered, openMenu } from "../../ui/menu.ts";
import { viewParts } from "../on-demand.ts";
import { proofLabel, showProof } from "../stage/traitor-facts.ts";
import { otherRunsItem } from "../time-bar/saved-runs.ts";
import { heal, toggleByHand } from "./by-hand.ts";
import { commandItems, featuresCommands, groupLabel, groupsAt, runGroup } from "./commands.ts";
import { openCrash, openRestart } from "./crash-menu.ts";
import { startCut } from "./cutting.ts";
import { boardsOf } from "./declared-switches.ts";
import { needsFaultsTab } from "./fault-offers.ts";
import { switchMenus } from "./lesson-switches.ts";
import { askForJump, featuresJump, openActions } from "./node-actions.ts";
import { type QuickButton, quickButtons } from "./quick.ts";
import { openRequest, requestLabel } from "./request.ts";
import { nextPick, openSend, pickToSend, sendingServers } from "./sending.ts";
import { openBoard } from "./switches-drawer.ts";

/** The greatest number of command groups that get a button. */
const FEATURED_MAX = 2;
/** The buttons that go under More last, because they answer the state of the run. */
const URGENT = "[data-key=heal], [data-key=restart], [data-key=proof], [data-key=by-hand]:not([aria-pressed=false])";
/** The buttons that a lesson keeps in view. A view with boards has its basic faults on the first one. */
const BASIC = `[data-key=crash], [data-key=cut], .first-board, ${URGENT}`;
/** The buttons that a playground has in view. All others are under More at any width. */
const PLAYED =
  "[data-key^=quick-]:not([data-key=quick-over], [data-key=quick-demonstration]), [data-key=split], .featured, [data-key=send], [data-key=jump], [data-key=traitor], [data-key=proof], [data-key=by-hand]";
/** An embed has no list of famous failures, so it also has a button for one. */
const PLAYED_IN_EMBED = `${PLAYED}, [data-key=quick-demonstration]`;
/** The quick buttons, in the order in which they go under More. */
const QUICK_ORDER = ["quick-demonstration", "quick-over", "quick-request", "quick-fault", "quick-trial", "quick-repair"];
/** The same, with the split. */
const ORDER = QUICK_ORDER.flatMap((key) => (key === "quick-request" ? [key, "split"] : key));
/** More senders than this are picked only in the picture. */
const SENDERS_MAX = 6;

/** Buttons of a lower rank go under More earlier. More faults goes first, so that it never stands beside More. */
function rank(button: HTMLElement) {
  const key = button.dataset.key ?? "";
  if (key === "faults") return -1;
  if (ORDER.includes(key)) return 2 + ORDER.indexOf(key);
  return Number(button.matches(URGENT));
}

function foldedItem(button: HTMLButtonElement): Item {
  const note = button.getAttribute("aria-description") ?? "";
  if (!QUICK_ORDER.includes(button.dataset.key ?? "")) return { ...itemFor(button), note };
  const disabled = button.ariaDisabled === "true";
  const offered = !isIdleRepair(button);
  return { label: button.textContent ?? "", disabled, offered, note: disabled ? button.title : "", run: () => button.click() };
}

const isIdleRepair = (button: Element) => button.matches("[data-key=quick-repair][aria-disabled=true]");

class Actions extends Part<
  "settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "explorer" | "searchLesson"
> {
  /** The key of the button that had the focus last, which is the toolbar's single tab stop. Arrow keys reach the other buttons. */
  #stop = "";
  #more = h(
    "button",
    { type: "button", key: "more", "aria-haspopup": "menu", onclick: () => this.#openMore() },
    t("More"),
    icon("down"),
  );
  #hint = h("p", { class: "action-hint" });
  /** The items that are under More at any width. */
  #extras: () => Item[] = () => [];

  setUp() {
    this.addEventListener("focusin", ({ target }) => {
      this.#stop = (target as HTMLElement).dataset.key ?? "";
      this.#stopAt(target as HTMLElement);
    });
    this.addEventListener("keydown", (event) => this.#key(event));
    this.on(["open", "moment", "mode", "look", "search", "settings"], () => this.#draw(), { slow: true });
    this.on(["panel", "settings"], () => this.#fit(this.contains(document.activeElement)));
    this.onResize(() => this.#fit(this.contains(document.activeElement)));
    this.#draw();
  }

  #draw() {
    const { lab } = this.app;
    const { cut } = this.app.look;
    // The opening's buttons are in `index.html`.
    if (!lab && this.querySelector(".opening-actions") && showsOpening()) return;
    this.hidden = !this.app.run.traits.allowsActions;
    this.classList.toggle("away", cut !== null);
    // Until the lab loads, show the buttons for a healthy cluster; see `entries/lab/early.ts`.
    const counts = lab?.nodeCounts() ?? { cut: false, down: 0 };
    const { hasQuickButtons } = this.app.run.traits;
    // The board and Repair everything do this in a playground.
    const hurt = counts.cut && (!hasQuickButtons || this.#isLimited);
    const down = counts.down > 0 && this.#isLimited;
    const quick = quickButtons(this.app);
    const focused = this.contains(document.activeElement);
    this.title = this.app.run.isPair ? t("Each action reaches both runs") : "";
    // Outside a playground, the cluster view has the same buttons in every system. Its nodes' menus have the switches.
    const isCluster = this.app.look.view === "cluster";
    const boards = isCluster && !hasQuickButtons ? [] : boardsOf(this.app);
    this.classList.toggle("with-boards", boards.length > 0);
    const byHand = lab?.byHand() ?? null;
    const { challenge, left } = this.app.run.limits;
    const isChallenge = byHand === true && challenge !== null;
    const isSpent = left === 0 && challenge?.status === "open";
    const offers = [
      this.app.run.limits.actions,
      challenge?.offers,
      isSpent,
      sendingServers(this.app),
      this.app.look.viewport.sender,
    ];
    const hint = this.#hintText(isCluster);
    setText(this.#hint, hint);
    const proof = proofLabel(this.app);
    const groups = groupsAt(this.app);
    const featured = groups.filter((group) => group.featured).slice(0, FEATURED_MAX);
    const isFeatured = groups.length > 0 && featuresCommands(this.app);
    const hasMenu = groups.length > 0 && !isFeatured;
    const commands = isFeatured && featured.map((group) => ({ id: group.id, label: groupLabel(group) }));
    this.#extras = () => [...(commands && boards.length === 0 ? this.#otherCommands(commands) : []), otherRunsItem(this.app)];
    const lesson = [this.#isBasic, isQuiet(this.app), isFirstLesson(this.app), this.app.run.n];
    const isNew = redraw(
      this,
      [
        hurt,
        down,
        boards,
        commands,
        hasMenu,
        byHand,
        isChallenge,
        requestLabel(this.app),
        hasOwnLies(this.app),
        proof,
        offers,
        lesson,
        isCluster,
        hint,
        quick.map(({ label, shortcut }) => [label, singleKey(shortcut)]),
      ],
      () => [
        isSpent && h("p", { class: "muted" }, t("You have used all your actions. Undo takes one back.")),
        quick.filter(({ id }) => id === "fault").map((each) => this.#quick(each)),
        hasQuickButtons && this.#split(),
        quick.filter(({ id }) => id !== "fault" && id !== "repair").map((each) => this.#quick(each)),
        hasQuickButtons ? this.#send() : this.#senders(),
        featuresJump(this.app) && this.#button("jump", `${t("Make a clock jump")}…`, () => askForJump(this.app)),
        boards.length > 0 ? this.#own(boards) : commands ? this.#commands(commands) : this.#common(hasMenu),
        byHand !== null && (isChallenge ? this.#waiting() : this.#offers(byHand ? "release" : "hold") && this.#byHand(byHand)),
        hurt && this.#offers("heal") && this.#button("heal", t("Heal the network"), () => heal(this.app)),
        down &&
          (isCluster || boards.length === 0) &&
          this.#offers("restart", "restart-empty") &&
          this.#button("restart", t("Restart…"), (at) => openRestart(this.app, at)),
        proof !== "" && this.#button("proof", proof, () => showProof(this.app)),
        this.#more,
        hasQuickButtons && hint !== "" && this.app.run.limits.offersAll && this.#hint,
        quick.filter(({ id }) => id === "repair").map((each) => this.#quick(each)),
      ],
    );
    (this.#more.firstChild as Text).data = isFirstLesson(this.app) ? t("More actions") : t("More");
    const repairBefore = this.#byKey("quick-repair")?.ariaDisabled;
    for (const each of quick) this.#showObstacle(each);
    if (isNew || repairBefore !== this.#byKey("quick-repair")?.ariaDisabled) this.#fit(focused);
  }

  #byKey(key: string) {
    return this.querySelector<HTMLButtonElement>(`[data-key=${key}]`);
  }

  #quick({ id, label, icon: name, run, shortcut }: QuickButton) {
    const button = this.#button(`quick-${id}`, label, run, shortcut);
    if (name) button.prepend(icon(name));
    return button;
  }

  #split() {
    if (!this.#offers("cut")) return null;
    const button = this.#button("split", t("Split the network"), () => this.app.actions.press("split"));
    button.prepend(icon("bolt"));
    return button;
  }

  /** One button is filled: the repair while there is a fault, and otherwise the main fault. */
  #fill() {
    const repair = this.#byKey("quick-repair");
    const hasFault = repair !== null && !isIdleRepair(repair);
    repair?.classList.toggle("primary", hasFault);
    this.#byKey("quick-fault")?.classList.toggle("primary", !hasFault);
    this.#hint.hidden = hasFault;
  }

  /** A quick button that cannot be used keeps its place and the focus. Its tooltip has the reason, or else its key. */
  #showObstacle({ id, obstacle, shortcut }: QuickButton) {
    const button = this.#byKey(`quick-${id}`);
    if (!button) return;
    button.ariaDisabled = String(obstacle !== null);
    button.title = obstacle ?? (singleKey(shortcut) ? t("Key: {key}", { key: shortcut.toUpperCase() }) : "");
  }

  /** Whether only the basic buttons are in view. An embed that names its actions shows them all. */
  get #isBasic() {
    return isLesson(this.app) && this.app.run.limits.offersAll;
  }

  /** Whether an embed or a challenge sets the actions. Only then do those of a node's menu and of the Faults tab have buttons, too. */
  get #isLimited() {
    return !this.app.run.limits.offersAll || this.closest("[data-embed]") !== null;
  }

  #isAlwaysFolded(button: HTMLButtonElement) {
    const played = this.closest("[data-embed]") ? PLAYED_IN_EMBED : PLAYED;
    if (this.app.run.traits.hasQuickButtons) return !button.matches(played) || isIdleRepair(button);
    return this.#isBasic && !button.matches(isFirstLesson(this.app) ? URGENT : BASIC);
  }

  /** Hides buttons, from the end, until the rest fit. */
  #fit(focused: boolean) {
    if (!this.#more.isConnected) return;
    const buttons = this.#foldable.reverse().sort((a, b) => rank(a) - rank(b));
    for (const button of buttons) button.hidden = this.#isAlwaysFolded(button);
    this.#more.hidden = !this.#underMore().some(isOffered);
    this.#fill();
    if (overflows(this)) this.#hint.hidden = true;
    for (const button of buttons) {
      if (!overflows(this)) break;
      button.hidden = true;
      this.#more.hidden = false;
    }
    this.#stopAt(this.#buttons.find((button) => button.dataset.key === this.#stop) ?? this.#buttons[0]);
    // Repairing the last fault removes its button, so keep the focus in the toolbar.
    if (focused) this.#buttons.find((button) => button.tabIndex === 0)?.focus({ preventScroll: true });
  }

  #underMore(): Item[] {
    const folded = this.#foldable.filter((button) => button.hidden);
    return [...switchMenus(this.app), ...folded.map(foldedItem), ...this.#extras()];
  }

  #openMore() {
    openMenu(t("More actions"), this.#underMore(), this.#more);
  }

  /**
   * The buttons of a view that has no switches of its own.
   * @param hasMenu whether the system has commands, none of which is featured
   */
  #common(hasMenu: boolean) {
    const title = this.app.run.term("commands") ?? t("More actions");
    return [
      this.#crash(),
      this.#cut(),
      this.#request(),
      hasOwnLies(this.app) &&
        this.#offers(...BETRAYALS) &&
        this.#button("traitor", t("Choose a traitor…"), () => viewParts.use(({ openTraitor }) => openTraitor(this.app))),
      this.#moreFaults(),
      hasMenu && this.#button("commands", `${title}…`, (at) => openMenu(title, commandItems(this.app), at)),
    ];
  }

  /** The buttons of a system with featured commands. */
  #commands(featured: { id: string; label: string }[]) {
    const own = featured.map(({ id, label }) => this.#button(id, label, (at) => runGroup(this.app, id, at)));
    for (const button of own) button.classList.add("featured");
    return [this.#request(), this.#crash(), this.#isBasic && this.#cut(), ...own];
  }

  /** The commands and faults that have no button beside the featured commands. */
  #otherCommands(featured: { id: string }[]): Item[] {
    const { app } = this;
    return [
      ...commandItems(app).filter((item) => !featured.some(({ id }) => id === item.group)),
      { label: t("Partition…"), offered: !this.#isBasic && this.#offers("cut"), run: () => startCut(app) },
      { label: t("More faults"), offered: this.#isLimited && needsFaultsTab(app), run: () => app.look.openPanel("faults") },
    ];
  }

  /** A view's own switches. A system that keeps a history is also explored by single requests. */
  #own(boards: Board[]) {
    const own = boards.map((board) => (this.app.run.omits(board.id) ? null : this.#board(board)));
    own[0]?.classList.add("first-board");
    const crash = this.app.look.view === "cluster" && this.#crash();
    if (this.app.run.traits.hasQuickButtons) return [this.#request(), ...own, crash, this.#cut(), this.#moreFaults()];
    return this.app.run.system?.views.includes("history") ? [this.#request(), ...own] : own;
  }

  #board(board: Board) {
    const button = this.#button(board.id, `${board.title}…`, () => openBoard(this.app, board));
    button.setAttribute("aria-description", board.about);
    return button;
  }

  #offers(...names: string[]) {
    return this.app.run.limits.offers(...names);
  }

  #moreFaults() {
    return (
      this.#isLimited &&
      needsFaultsTab(this.app) &&
      this.#button("faults", t("More faults"), () => this.app.look.openPanel("faults"))
    );
  }

  #crash() {
    return this.#isLimited && this.#offers("crash") && this.#button("crash", t("Crash…"), (at) => openCrash(this.app, at));
  }

  #cut() {
    return this.#offers("cut") && this.#button("cut", t("Partition…"), () => startCut(this.app));
  }

  /** Names the gestures of the open view, if it has any. */
  #hintText(isCluster: boolean) {
    if (isCluster) return t("Click a server, or drag a line through the network.");
    const isOwnView = this.app.look.view === this.app.run.views[0];
    return isOwnView && sendingServers(this.app).length > 0 ? t("Drag between processes to send a message.") : "";
  }

  #send() {
    return sendingServers(this.app).length > 0 && this.#button("send", t("Send from…"), (at) => openSend(this.app, at));
  }

  /** A button for each server, which acts like a tap on it in the picture. */
  #senders() {
    const { app } = this;
    const servers = sendingServers(app);
    if (servers.length === 0 || servers.length > SENDERS_MAX) return null;
    const buttons = servers.map(({ id, name }) =>
      Object.assign(
        this.#button(
          `send ${id}`,
          name,
          (at) => pickToSend(app, id) || openActions(app, `node:${id}`, at.getBoundingClientRect()),
        ),
        { ariaPressed: String(id === app.look.viewport.sender) },
      ),
    );
    const label = nextPick(app);
    return h("div", { class: "senders", role: "group", "aria-label": label }, h("b", null, label), buttons);
  }

  #request() {
    const isPicked = sendingServers(this.app).length > 0;
    if (isPicked && !this.app.run.system?.nodes.some(({ client }) => client)) return false;
    const label = isPicked ? t("Other…#request") : requestLabel(this.app);
    const shortcut = this.app.run.traits.hasQuickButtons ? "Shift+C" : "c";
    return this.#offers("request") && this.#button("request", label, () => openRequest(this.app), shortcut);
  }

  #byHand(isOn: boolean) {
    const button = this.#button("by-hand", t("Deliver by hand"), () => toggleByHand(this.app));
    button.setAttribute("aria-pressed", String(isOn));
    if (isOn) button.title = t("Stop delivering by hand");
    return button;
  }

  /** Replaces the toggle in a challenge, where releasing all messages would forfeit the run. */
  #waiting() {
    return this.#button("by-hand", t("Show waiting messages"), () => this.app.look.openPanel("messages"));
  }

  get #buttons() {
    return [...this.querySelectorAll("button")].filter((button) => !button.hidden);
  }

  get #foldable() {
    return [...this.querySelectorAll<HTMLButtonElement>(":scope > button")].filter((button) => button !== this.#more);
  }

  #stopAt(button: HTMLElement | undefined) {
    for (const each of this.querySelectorAll("button")) each.tabIndex = each === button ? 0 : -1;
  }

  #key(event: KeyboardEvent) {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const buttons = this.#buttons;
    const at = buttons.findIndex((button) => button === event.target);
    const to = { ArrowRight: (at + 1) % buttons.length, ArrowLeft: at - 1, Home: 0, End: -1 }[event.key];
    if (to === undefined) return;
    buttons.at(to)?.focus();
    event.preventDefault();
  }

  #button(key: string, label: string, run: (at: HTMLElement) => void, shortcut?: string) {
    const button: HTMLButtonElement = h(
      "button",
      {
        type: "button",
        key,
        "aria-keyshortcuts": shortcut && singleKey(shortcut),
        onclick: () => run(button.hidden ? this.#more : button),
      },
      label,
    );
    return button;
  }
}
customElements.define("netsplit-actions", Actions);

/** Whether the system has more lies than the truth and silence. Its toolbar then offers the dialog of traitors. */
function hasOwnLies({ lab }: Parts) {
  return (lab?.lies()?.length ?? 0) > 2;
}
