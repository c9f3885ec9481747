/** Share > Save as slides, in either language. */
import { readFileSync } from "node:fs";
import { strFromU8, unzipSync } from "fflate";

/** Opens the dialog, and waits until it has made the slides or refused to. */
export async function openSlides(page) {
  await page.locator("[data-key=share]").first().click();
  await page.getByRole("button", { name: /^(Save as slides|Als Folien speichern)$/ }).click();
  await page.locator(".slides-bar:not(:has(progress))").waitFor();
}

/** Saves the PPTX, and returns its parts as texts, by path. */
export async function savedParts(page) {
  const [saved] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: "PPTX" }).click()]);
  const parts = Object.entries(unzipSync(readFileSync(await saved.path())));
  return Object.fromEntries(parts.map(([path, bytes]) => [path, strFromU8(bytes)]));
}
