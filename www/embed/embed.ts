/**
 * An embed for other sites: a poster with a Play button, then a compact lab. Only the poster loads before Play. Out of view,
 * the embed pauses and does not start. A shared run has no poster, so the lab shows it, paused, as soon as it is in view.
 */

import type { App } from "../app/app.ts";
import { followWorker, keepOffline } from "../app/offline.ts";
import { isOutdated, reload } from "../app/version.ts";
import { t } from "../ui/language.ts";
import { readOptions } from "./options.ts";
import { drawPoster } from "./poster.ts";
import { followSlides } from "./slides.ts";

export class Embed {
  readonly poster;
  options = readOptions(location.search, location.hash);
  /** Null until loaded. */
  app: App | null = null;
  #loading: Promise<App> | null = null;
  #isLoaded: (app: App) => void = () => {};
  /** Resolves when the lab has loaded. */
  loaded: Promise<App> = new Promise((loaded) => (this.#isLoaded = loaded));
  #inView = false;
  #outdated = false;
  /** Resolves once the embed's visibility is known. */
  #looked: Promise<void>;

  constructor() {
    const { theme } = this.options;
    if (theme) document.documentElement.dataset.theme = theme;
    this.poster = drawPoster(this.options, () => void this.play());
    this.#looked = new Promise((looked) => {
      new IntersectionObserver((entries) => {
        this.#inView = entries.at(-1)?.isIntersecting ?? false;
        if (!this.#inView && this.app?.run.playing) this.app.time.pause();
        if (this.#inView && this.options.picture === null) void this.load().catch(() => {});
        looked();
      }).observe(document.documentElement);
    });
  }

  /** Whether the embed is in view. It loads and plays only then. */
  async visible() {
    if (document.hidden) return false;
    await this.#looked;
    return this.#inView;
  }

  /** Loads the lab, paused, behind the poster. After a failure, the next call retries. */
  load() {
    this.#loading ??= this.#load().catch(async (error) => {
      this.#loading = null;
      // Publishing a new version removes the old version's modules.
      this.#outdated = await isOutdated();
      this.poster.fail(
        this.#outdated
          ? t("A new version of the lab is available. Press Play to load it.")
          : t("The lab could not be loaded. Check your connection."),
      );
      throw error;
    });
    return this.#loading;
  }

  async #load() {
    this.poster.wait(t("Loading the lab"));
    const { openLab } = await import("./lab.ts");
    const app = await openLab(this.options);
    this.app = app;
    this.poster.leave(app.run.failure !== null);
    // A retry may still succeed behind the poster.
    if (app.run.failure) {
      const stop = app.on(["open"], () => {
        if (!app.lab) return;
        stop();
        this.poster.leave(false);
      });
    }
    this.#isLoaded(this.app);
    return this.app;
  }

  /** Replaces the run in the loaded lab. Returns false if the address is refused. */
  async open(app: App, address: string) {
    const { toOpening } = await import("./lab.ts");
    const isOpen = await app.navigation.replace(address);
    if (isOpen) await toOpening(app, this.options);
    return isOpen;
  }

  async play() {
    if (this.#outdated) return reload();
    // The poster shows the error.
    const app = await this.load().catch(() => null);
    // A challenge's clock must not run before its task has been read.
    if (app?.lab && !app.lab.challenge()) await app.presenter.play();
  }
}

const embed = new Embed();
followWorker();
void embed.loaded.then(keepOffline);
followSlides(embed);
/** Resolves once the embed handles the host page's messages. */
export const listening = embed.options.parent ? import("./messages.ts").then(({ listen }) => listen(embed)) : null;

// A page key that the embed has no use for returns the keyboard to the surrounding page.
addEventListener("keydown", (event) => {
  if (!/^Page(Up|Down)$/.test(event.key) || (event.target as Element).closest("dialog, [popover], select, netsplit-panel"))
    return;
  // The lab's own listener comes later.
  setTimeout(() => event.defaultPrevented || parent.focus());
});
