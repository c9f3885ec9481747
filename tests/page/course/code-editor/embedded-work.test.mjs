// An exercise in another site's frame keeps the reader's code, or offers to copy it.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { BINARY, laboratory, ROOT } from "../../support/harness.mjs";
import { hostPage } from "../../support/host-page.mjs";
import { pressInEditor, showCode } from "../../support/programs.mjs";

const lab = laboratory();

test("an author's exercise in a link keeps code across a reload; without downloads or storage it can be copied", async (t) => {
  const link = String(execFileSync(BINARY, ["link", "src/systems/own/scenarios/echo.toml"], { cwd: ROOT })).trim();
  const attributes = 'title="Lab" width="640" height="420" sandbox="allow-scripts allow-same-origin"';
  const { page, visit } = await hostPage(lab, t, ({ lab }) => `<iframe src="${lab}embed.html${link}" ${attributes}></iframe>`);
  const embed = page.frameLocator("iframe");
  const press = (name) => embed.getByRole("button", { name, exact: true }).click();
  const editor = embed.getByRole("textbox", { name: "The code of every server" });
  const write = (text) =>
    pressInEditor(embed, "ControlOrMeta+a")
      .then(() => editor.press("Delete"))
      .then(() => page.keyboard.insertText(text));
  const toCopy = () => embed.getByRole("dialog", { name: "Keep your code" }).getByRole("textbox").inputValue();
  await showCode(embed);
  await write("// mine");
  await page.goto(page.url());
  await editor.getByText("// mine").waitFor();

  visit.expectComplaint(/allow-downloads/);
  await press("File");
  await embed.getByRole("menuitem", { name: "Save as a file" }).click();
  assert.equal(await toCopy(), "// mine");
  await press("Close");

  await editor.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await write("// unstored");
  await press("Copy the code…");
  assert.equal(await toCopy(), "// unstored");
});
