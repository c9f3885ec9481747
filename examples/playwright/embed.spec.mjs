// After `make build`, run `npm install`, `npx playwright install chromium` and `npm test` in this folder.
import { fileURLToPath } from "node:url";
import { expect, test } from "@playwright/test";

test("the embedded lesson plays to its takeaway", async ({ page }) => {
  // The server has only the lab, so Playwright supplies the course page.
  await page.route("/course.html", (route) => route.fulfill({ path: fileURLToPath(new URL("course.html", import.meta.url)) }));
  await page.goto("/course.html");
  const embed = page.getByTitle("Crash the leader").contentFrame();
  await expect(embed.getByText("Are its acknowledged writes lost?")).toBeVisible();

  // Play loads the lab, and performs the lesson's steps.
  await embed.getByRole("button", { name: "Play", exact: true }).click();
  await expect(embed.getByRole("option", { name: /crashed/ })).toHaveCount(1);

  await expect(embed.getByText("An acknowledged write survives its leader.").first()).toBeVisible();
  await expect(embed.getByRole("option", { name: /^S\d: leader/ })).toHaveCount(1);
  await expect(embed.getByRole("button", { name: /No write lost/ })).toBeVisible();
});
