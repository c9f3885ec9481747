/**
 * Changes the browser's history. A held key can reach a browser's limit for some seconds. Safari then throws, and Chromium
 * silently ignores each change and each step.
 *
 * While a menu or dialog is open, the page stands on an *extra entry*: a copy of the current one, which Back can use up. The rest
 * of the page does not know of it. Whatever it writes there is written again when the extra entry is left.
 */

import { withoutPunctuation } from "./link-punctuation.ts";
import { tracked } from "./settled.ts";

type State = object | null;
type Entry = { state: State; url: string };

/** How the page came to an entry: by Back from the extra entry, by any other navigation, or by a step of its own. */
type Arrival = "back" | "navigation" | "itself";

const RETRY_MS = 1000;

/** The changes that the browser has refused, by their subject, with the oldest first. Each returns whether it is done. */
const overdue = new Map<string, () => boolean>();
let retry: ReturnType<typeof setTimeout> | undefined;
/** The extra entry, while the page is on it. `entries` has the page's own entry, and those that it has pushed since. */
let extra: { id: number; entries: Entry[] } | null = null;
/** The id of the extra entry that was left last. A page cannot delete an entry, so Forward still leads there. */
let abandonedId: number | null = null;
/** The extra entry that Back has just left, or to which the page is returning because a lower layer is still open. */
let returnable: { id: number; entries: Entry[] } | null = null;
/** What waits until the page's own step back has ended. Null while there is none. */
let waiting: (() => void)[] | null = null;

/** An embed shares the history of its host page, so it never adds an entry. */
export const isEmbed = () => "embed" in document.documentElement.dataset;

const currentEntry = (): Entry => ({ state: { ...history.state, extraId: undefined }, url: location.href });

function change(method: "pushState" | "replaceState", state: State, url: string | URL = location.href) {
  const before = history.state;
  try {
    const { href } = new URL(url, location.href);
    history[method](state, "", url);
    // An accepted state is a new copy.
    return location.href === href && (state === null ? history.state === null : history.state !== before);
  } catch {
    return false;
  }
}

/** Calls `write` now, and again every second until it returns true or another one has the same subject. */
export function keepTrying(subject: string, write: () => boolean) {
  overdue.delete(subject);
  overdue.set(subject, write);
  catchUp();
}

function catchUp() {
  for (const [subject, write] of overdue) if (write()) overdue.delete(subject);
  clearTimeout(retry);
  if (overdue.size > 0) retry = setTimeout(catchUp, RETRY_MS);
}

/** Returns false if the browser refuses. */
export function pushEntry(state: State, url = location.href): boolean {
  if (!extra && !isEmbed()) return change("pushState", state, url);
  extra?.entries.push(currentEntry());
  return replaceEntry(state, url);
}

/** Returns false if the browser refuses. */
export function replaceEntry(state: State, url: string | URL): boolean {
  if (!extra) return change("replaceState", state, url);
  const isChanged = change("replaceState", { ...state, extraId: extra.id }, url);
  extra.entries.splice(-1, 1, currentEntry());
  return isChanged;
}

/** For an address that follows what the page already shows. A refused change is repeated while the address stays the same. */
export function updateEntry(state: State, url: string | URL) {
  const { href } = location;
  keepTrying("entry", () => location.href !== href || replaceEntry(state, url));
}

/** Changes only the query. `queryNow` starts from the address of the moment, because other changes may be overdue too. */
export function updateQuery(subject: string, queryNow: () => string) {
  keepTrying(subject, () => replaceEntry(history.state, location.pathname + queryNow() + location.hash));
}

/** Navigates to a hash, as a link does. */
export function visitHash(hash: string) {
  if (waiting) waiting.push(() => visitHash(hash));
  else if (extra || isEmbed()) location.replace(new URL(hash, location.href));
  else location.hash = hash;
}

/** Loads another page in place of the extra entry, which would otherwise stand between the two pages and block Forward. */
export function loadPage(url: string) {
  if (extra) location.replace(url);
  else location.assign(url);
}

/** Goes back by some of the page's own entries. */
export function goBack(steps = 1) {
  if (!extra && !waiting) return stepBack(steps);
  keepExtraEntry(false);
  waiting?.push(() => goBack(steps));
}

function stepBack(steps: number) {
  void tracked(new Promise<void>((arrived) => (waiting = [arrived])));
  keepTrying("step", () => {
    // Only a change reveals whether the browser would ignore the step.
    const isAccepted = change("replaceState", history.state);
    if (isAccepted) history.go(-steps);
    return isAccepted;
  });
}

/** Removes the punctuation that a chat program has added to the address. */
function tidyAddress() {
  const hash = withoutPunctuation(location.hash);
  if (hash !== location.hash) replaceEntry(history.state, new URL(hash, location.href));
}

/** Adds or leaves the extra entry. It does nothing during a step back, so call it again after each arrival. */
export function keepExtraEntry(isWanted: boolean) {
  // In a frame, a step back could move the host page.
  if (waiting || isEmbed() || window !== top) return;
  if (isWanted && !extra && returnable) returnToExtraEntry(returnable.id);
  else if (isWanted && !extra) addExtraEntry();
  else if (!isWanted && extra) stepBack(1);
}

/** After the browser's Back, a new entry would make Chrome's next Back skip all entries of this page. */
function returnToExtraEntry(id: number) {
  change("replaceState", { ...history.state, belowExtraId: id });
  stepBack(-1);
}

function addExtraEntry() {
  const id = Math.random();
  const entry = currentEntry();
  // Otherwise, leaving the extra entry would undo the scrolling that a menu's item has caused.
  history.scrollRestoration = "manual";
  const isMarked = change("replaceState", { ...entry.state, belowExtraId: id });
  if (isMarked) change("pushState", { ...entry.state, extraId: id });
  if (history.state?.extraId === id) extra = { id, entries: [entry] };
}

/** Call this before anything else listens to `popstate`, because it hides the steps to and from the extra entry. */
export function followArrivals(onArrival: (arrival: Arrival) => void) {
  // The page may have been reloaded on the extra entry.
  if (history.state?.extraId) extra = { id: history.state.extraId, entries: [currentEntry()] };
  tidyAddress();
  addEventListener("popstate", (event) => {
    const jobs = waiting;
    waiting = null;
    overdue.delete("step");
    const arrival = arrive(event);
    // After a step of the page's own, a new entry does no harm.
    if (jobs) returnable = null;
    for (const job of jobs ?? []) job();
    onArrival(jobs ? "itself" : arrival);
    if (!waiting) returnable = null;
  });
}

function arrive(event: PopStateEvent): Arrival {
  const { extraId, belowExtraId } = event.state ?? {};
  const left = extra;
  extra = null;
  if (left && belowExtraId === left.id) {
    event.stopImmediatePropagation();
    abandonedId = left.id;
    writeAgain(left.entries);
    returnable = left.entries.length === 1 ? left : null;
    return "back";
  }
  if (returnable && extraId === returnable.id) {
    event.stopImmediatePropagation();
    [extra, returnable] = [returnable, null];
    return "itself";
  }
  if (extraId === abandonedId) {
    event.stopImmediatePropagation();
    stepBack(1);
    return "itself";
  }
  // The reader has typed an address while a dialog was open. The extra entry is then an ordinary one.
  if (extraId) replaceEntry(currentEntry().state, location.href);
  tidyAddress();
  return "navigation";
}

function writeAgain([own, ...pushed]: Entry[]) {
  if (own) updateEntry(own.state, own.url);
  for (const { state, url } of pushed) pushEntry(state, url);
}
