/** WebKitGTK, which shares Safari's engine, driven over WebDriver. It has no headless mode, so it gets a virtual display. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { findBrowser } from "../../../scripts/testing/browsers.mjs";

const WAIT_MS = Number(process.env.NETSPLIT_WAIT_MS ?? 60_000);

/** WebDriver's codes of the keys that are no characters. */
export const KEYS = { PageUp: "\ue00e", PageDown: "\ue00f" };

/** Calls `attempt` until it returns something truthy. An error counts as not yet, because a page may be loading. */
async function poll(attempt, what) {
  let last;
  for (const end = Date.now() + WAIT_MS; Date.now() < end; await sleep(50)) {
    last = await attempt().catch((error) => error);
    if (last && !(last instanceof Error)) return last;
  }
  throw new Error(`WebKit waited in vain for ${what}: ${last}`);
}

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

/** Starts the system's WebKitWebDriver, or the one that WEBKITDRIVER names, with one window of a laptop's size. */
export async function launchWebKit() {
  const port = await freePort();
  const command = [findBrowser("WEBKITDRIVER"), "--host=127.0.0.1", `--port=${port}`];
  // A process group of its own, so that the display, the driver and the browser end together.
  const driver = spawn("xvfb-run", ["-a", "-s", "-screen 0 1600x1000x24", ...command], { detached: true, stdio: "ignore" });
  await once(driver, "spawn");
  driver.unref();
  process.once("exit", () => driver.exitCode === null && process.kill(-driver.pid));
  process.once("SIGINT", () => process.exit(130)).once("SIGTERM", () => process.exit(143));

  let base = `http://127.0.0.1:${port}`;
  const send = async (path, body, method = body ? "POST" : "GET") => {
    const response = await fetch(base + path, { method, body: body && JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
    return value;
  };
  await poll(() => send("/status"), "its driver");
  const { sessionId } = await send("/session", { capabilities: { alwaysMatch: { timeouts: { script: 5 * WAIT_MS } } } });
  base += `/session/${sessionId}`;
  // The window's toolbar takes 38 pixels.
  await send("/window/rect", { width: 1366, height: 688 });

  const evaluate = (run, ...args) => send("/execute/sync", { script: `return (${run})(...arguments)`, args });
  const until = (run, ...args) => poll(() => evaluate(run, ...args), `${run.name || run} ${args.join(", ")}`);
  const shown = (selector, text = "") => until(visibleElement, selector, text);
  const act = (source) => send("/actions", { actions: [source] });
  const moveTo = ({ x, y }) => ({ type: "pointerMove", x: Math.round(x), y: Math.round(y), duration: 50 });
  return {
    evaluate,
    /** Waits until a function returns something truthy in the page, and returns that. */
    until,
    /** Waits for a visible element that matches the selector and contains the text. */
    shown,
    click: async (selector, text) => send(`/element/${Object.values(await shown(selector, text))[0]}/click`, {}),
    /** Presses the mouse at the first point, and releases it at the last. */
    drag(first, ...others) {
      const actions = [
        moveTo(first),
        { type: "pointerDown", button: 0 },
        ...others.map(moveTo),
        { type: "pointerUp", button: 0 },
      ];
      return act({ type: "pointer", id: "mouse", actions });
    },
    type(text) {
      const actions = [...text].flatMap((value) => ["keyDown", "keyUp"].map((type) => ({ type, value })));
      return act({ type: "key", id: "keyboard", actions });
    },
    /** Loads a page anew, also if only its hash differs. */
    async goto(url) {
      await send("/url", { url: "about:blank" });
      await send("/url", { url });
    },
    reload: () => send("/refresh", {}),
    /** Directs further commands to a frame of the page by its index, or with null to the page. */
    frame: (id) => send("/frame", { id }),
    screenshot: async () => Buffer.from(await send("/screenshot"), "base64"),
    close: () => send("", undefined, "DELETE"),
  };
}

/** Runs in the page. `getComputedStyle` would repair the stale styles that these tests look for. */
function visibleElement(selector, text) {
  const isVisible = (element) => element.checkVisibility({ visibilityProperty: true });
  return [...document.querySelectorAll(selector)].find((each) => isVisible(each) && each.textContent.includes(text));
}
