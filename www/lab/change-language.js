// @ts-check
/** Speaks another language. */
import { toldOf } from "./untold.js";
import { keepInAddress, speak, t } from "./language.js";

/** @param {import("./app.js").App} app @param {import("./language.js").Lang} code elements that show text must be rebuilt */
export async function changeLanguage(app, code) {
  const { core } = app;
  if (!(await speak(code))) return app.say(t("The language could not be loaded."));
  core?.learn();
  app.settings.set("lang", code);
  keepInAddress();
  if (!core || core !== app.core || !app.lab) return;
  app.lab.setLanguage(code);
  app.cards = null;
  app.scenario = toldOf(app.lab);
  app.system = app.lab.system();
  app.title();
  const { event, verdict } = app.caption;
  const told = event && app.lab.events(event.n, event.n + 1).find((row) => row.n === event.n);
  if (told) app.tell(told);
  else if (!verdict) app.tellLatest();
  else app.tellViolation();
}
