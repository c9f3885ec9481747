#!/usr/bin/env node
// Pictures of the built page in every size, theme and state, for people to look at, in target/screenshots/look/: one PNG
// for each, and one contact sheet for each size and theme.
//
//   scripts/pictures/screenshots.mjs                     all of them: some minutes
//   scripts/pictures/screenshots.mjs 360 dark            only this size and theme
import { mkdir } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { launch, serve } from "../../tests/page/support/harness.mjs";
import { states, violate } from "../../tests/page/support/states.mjs";
import { contactSheet } from "./contact-sheet.mjs";

const OUT = fileURLToPath(new URL("../../target/screenshots/look/", import.meta.url));
const SIZES = {
  360: { size: { width: 360, height: 740 }, touch: true },
  320: { size: { width: 320, height: 640 }, touch: true },
  sideways: { size: { width: 740, height: 360 }, touch: true },
  768: { size: { width: 768, height: 1024 } },
  zoom200: { size: { width: 720, height: 450 }, dpr: 2 },
  text200: { size: { width: 1440, height: 900 }, text: "200%" },
  1280: { size: { width: 1280, height: 800 } },
  laptop: { size: { width: 1366, height: 650 } },
  1440: { size: { width: 1440, height: 900 } },
  1920: { size: { width: 1920, height: 1080 } },
  lecture: { size: { width: 1280, height: 720 }, query: "?present=1" },
};
const THEMES = {
  light: { colorScheme: "light" },
  dark: { colorScheme: "dark" },
  forced: { colorScheme: "light", forcedColors: "active" },
  grey: { colorScheme: "light", grey: true },
};

const wanted = process.argv.slice(2);
const chosen = (name) => wanted.includes(name);
const some = (all) =>
  Object.keys(all).some(chosen) ? Object.entries(all).filter(([name]) => chosen(name)) : Object.entries(all);

await mkdir(OUT, { recursive: true });
const site = await serve();
const browser = await launch();
for (const [sizeName, { size, touch = false, dpr = 1, text, query = "" }] of some(SIZES)) {
  for (const [themeName, { grey = false, ...media }] of some(THEMES)) {
    const context = await browser.newContext({
      serviceWorkers: "block",
      viewport: size,
      hasTouch: touch,
      deviceScaleFactor: dpr,
      reducedMotion: "reduce",
      ...media,
    });
    const page = await context.newPage();
    page.setDefaultTimeout(10_000);
    const pictures = [];
    const shoot = async (name) => {
      const path = `${OUT}${sizeName}-${themeName}-${name.replaceAll(" ", "-")}.png`;
      await page.screenshot({ path, animations: "disabled" });
      pictures.push(path);
    };
    const prepare = async () => {
      await page.waitForSelector(":root[data-lab=ready]", { state: "attached" });
      await page.evaluate(
        ({ grey, text }) => {
          if (grey) document.documentElement.style.filter = "grayscale(1)";
          if (text) document.documentElement.style.fontSize = text;
        },
        { grey, text },
      );
      await page.waitForTimeout(150);
    };
    await page.goto(`${site.url}${query}`);
    await prepare();
    for (const state of states) {
      try {
        await state.enter(page);
        await page.waitForTimeout(150);
        await shoot(state.name);
        await state.leave?.(page);
      } catch (error) {
        console.error(`${sizeName} ${themeName}: ${state.name}: ${String(error).split("\n", 1)[0]}`);
        await page.goto("about:blank");
        await page.goto(`${site.url}${query}`);
        await prepare();
      }
    }
    await violate(page).then(
      () => shoot("violation"),
      (error) => console.error(`${sizeName} ${themeName}: violation: ${String(error).split("\n", 1)[0]}`),
    );
    // The embed in a host page, before and after Play.
    await page.goto(`${site.url}embed.html?actions=1&story=1#raft/leader-crash`);
    await page
      .locator(".poster img")
      .waitFor()
      .then(() => shoot("embed before play"));
    await page.locator(".poster-play").click();
    await page.waitForSelector(":root[data-lab=ready]", { state: "attached" });
    await page.locator("netsplit-time .play").click();
    await shoot("embed");
    await context.close();
    const narrow = size.width < 500;
    await contactSheet(browser, `${OUT}sheet-${sizeName}-${themeName}.png`, pictures, {
      width: 2000,
      scale: (narrow ? 1 : Math.min(1, 640 / size.width)) / dpr,
    });
    console.log(`${sizeName} ${themeName}: ${pictures.length} pictures`);
  }
}
await browser.close();
await site.stop();
