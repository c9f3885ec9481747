// @ts-check
/**
 * An embed for other sites: a poster with a Play button, then a compact lab. Only the poster loads before Play. Out of view,
 * the embed pauses and does not start. A shared run has no poster, so the lab shows it, paused, as soon as it is in view.
 *
 * @typedef {import("./app.js").App} App
 */
import { t } from "./language.js";
import { readOptions } from "./embed-options.js";
import { drawPoster } from "./embed-poster.js";
import { isOutdated, reload } from "./version.js";

export class Embed {
  options = readOptions(location.search, location.hash);
  /** Once it is loaded. @type {App | null} */
  app = null;
  /** @type {Promise<App> | null} */
  #loading = null;
  /** @type {(app: App) => void} */
  #isLoaded = () => {};
  /** Ends when the lab is there. @type {Promise<App>} */
  loaded = new Promise((loaded) => (this.#isLoaded = loaded));
  #inView = false;
  #outdated = false;
  /** @type {Promise<void>} since when it is known whether it is in view */
  #looked;

  constructor() {
    const { theme } = this.options;
    if (theme) document.documentElement.dataset.theme = theme;
    this.poster = drawPoster(this.options, () => void this.play());
    this.#looked = new Promise((looked) => {
      new IntersectionObserver((entries) => {
        this.#inView = entries.at(-1)?.isIntersecting ?? false;
        if (!this.#inView && this.app?.playing) this.app.pause();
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

  /** The lab behind the picture, paused; loads it, if it is not there yet. Fails if it cannot be loaded; the next call tries again. */
  load() {
    this.#loading ??= this.#load().catch(async (error) => {
      this.#loading = null;
      // Publishing a new version removes the old version's modules.
      this.#outdated = await isOutdated();
      this.poster.fail(this.#outdated ? t("A new version of the lab is available. Press Play to load it.") : t("The lab could not be loaded. Check your connection."));
      throw error;
    });
    return this.#loading;
  }

  async #load() {
    this.poster.wait(t("Loading the lab"));
    const { openLab } = await import("./embed-lab.js");
    const app = await openLab(this.options);
    this.app = app;
    this.poster.leave(app.failure !== null);
    // Behind its picture the lab may be tried again, and be there.
    if (app.failure) {
      const stop = app.on(["open"], () => {
        if (!app.lab) return;
        stop();
        this.poster.leave(false);
      });
    }
    this.#isLoaded(this.app);
    return this.app;
  }

  async play() {
    if (this.#outdated) return reload();
    // Why not stands on the picture.
    const app = await this.load().catch(() => null);
    if (app?.lab && !app.playing) app.play();
  }
}

const embed = new Embed();
if (embed.options.parent) void import("./embed-messages.js").then(({ listen }) => listen(embed));
