// A chat program may take the punctuation after a link for a part of it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { importFromPage } from "../support/in-node.mjs";
import { go, opens } from "../support/reading.mjs";

const lab = laboratory();

test("only punctuation at the end of a hash is dropped, also if it is repeated or percent-encoded", async () => {
  const { withoutPunctuation } = await importFromPage(["base/link-punctuation.ts"]);
  for (const hash of ["#raft/play", "#raft/play?seed=7", "#v1.AA-_", "#v1.AA*v1.BB*", "#track1.AA", "#scenarios", "#v1."]) {
    for (const added of ["", ".", ",", ")", ").", "...", "!", "?", "?!", "%21", "%3F", "%29", "%2c", "%29%2E,"])
      assert.equal(withoutPunctuation(hash + added), hash, hash + added);
  }
});

test("a shared run and a playground open after punctuation, in a new tab, in the same one and in an embed", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play.", calm: true });
  await opens(page, "raft/play");
  assert.match(page.url(), /#raft\/play$/);
  await go(page, "#raft/split-vote%29,");
  await opens(page, "raft/split-vote");
  await page.getByRole("button", { name: "Share" }).click();
  const { hash } = new URL(await page.getByRole("textbox", { name: "Link", exact: true }).inputValue());

  for (const path of [`${hash}).`, `embed.html${hash},`]) {
    const reader = await lab.visit(t, { path, calm: true });
    await opens(reader.page, "raft/split-vote");
    assert.equal(await reader.page.locator("netsplit-notice").count(), 0);
  }
});

test("an embed shows its scenario's poster after punctuation", async (t) => {
  const { page } = await lab.visit(t, { path: "embed.html#raft/split-vote.", started: false });
  await page.locator(".poster").getByRole("heading", { name: "A split vote" }).waitFor();
});

test("a track's link opens after punctuation", async (t) => {
  const { linkOfTrack } = await importFromPage(["app/progress/own-track-link.ts"]);
  const hash = await linkOfTrack({ title: "Week 3", items: ["raft/split-vote"] });
  const { page } = await lab.visit(t, { path: `${hash}).`, calm: true });
  await page.getByRole("dialog").getByText("Week 3").waitFor();
});
