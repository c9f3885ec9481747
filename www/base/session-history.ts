/** Changes the browser's history. Safari throws after 100 changes within some seconds, which a held key can reach. */

const RETRY_MS = 1000;

let retry: ReturnType<typeof setTimeout> | undefined;

function change(method: "pushState" | "replaceState", state: unknown, url?: string | URL) {
  clearTimeout(retry);
  try {
    history[method](state, "", url);
    return true;
  } catch {
    return false;
  }
}

/** Returns false if the browser refuses. */
export const pushEntry = (state: unknown, url?: string) => change("pushState", state, url);

/** Returns false if the browser refuses. */
export const replaceEntry = (state: unknown, url: string | URL) => change("replaceState", state, url);

/** For an address that follows what the page already shows. A refused change is repeated until another one replaces it. */
export function updateEntry(state: unknown, url: string | URL) {
  const { href } = location;
  if (!replaceEntry(state, url)) retry = setTimeout(() => location.href === href && updateEntry(state, url), RETRY_MS);
}
