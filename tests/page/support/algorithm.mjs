// Reads and uses the tab Algorithm as a reader does.
import { settled } from "./reading.mjs";

export const lineOf = (page, id) => page.locator(`netsplit-algorithm [data-line="${id}"]`);

export const cardOf = (page) => page.locator(".algorithm-card");

export const cardText = async (page) => (await page.locator(".algorithm-text").innerText()).replaceAll("\u00a0", " ");

export const cardLink = (page, name) => cardOf(page).getByRole("button", { name, exact: true });

/** The ids of the lit lines. */
export const litLines = (page) =>
  page.locator(".algorithm-line[aria-current]").evaluateAll((lines) => lines.map(({ dataset }) => dataset.line));

/** Pins the line that a broken rule replaces, and returns the rule's own line. The algorithm must be open. */
export async function pinLineOf(page, rule) {
  await page.locator(".algorithm-line").first().waitFor();
  const { id, text } = await page.evaluate((rule) => {
    const { handlers, folded } = document.querySelector("netsplit-lab").app.lab.algorithm();
    const lines = [...handlers, ...folded].flatMap(({ lines }) => lines);
    const versions = lines.flatMap(({ id, broken }) => broken.map((version) => ({ ...version, id })));
    return versions.find(({ mutant }) => mutant === rule);
  }, rule);
  if (await lineOf(page, id).isHidden()) await page.locator(".algorithm-fold").click();
  if ((await lineOf(page, id).getAttribute("aria-selected")) === "false") await lineOf(page, id).click();
  await lineOf(page, id).and(page.locator("[aria-selected=true]")).waitFor();
  return text;
}

export async function breakRule(page, rule) {
  const text = await pinLineOf(page, rule);
  await cardLink(page, "Break this line").click();
  await page.getByRole("menuitem", { name: text }).click();
  await page.locator(".algorithm-line ins", { hasText: text }).first().waitFor();
  await settled(page);
}

export async function restoreRule(page, rule) {
  await pinLineOf(page, rule);
  await cardLink(page, "Restore").click();
  await page.locator(".algorithm-line ins").first().waitFor({ state: "detached" });
  await settled(page);
}

/** Chooses an item under the card's More. */
export async function pressUnderCard(page, name) {
  await cardLink(page, "More about this line").click();
  await page.getByRole("menuitem", { name }).click();
}
