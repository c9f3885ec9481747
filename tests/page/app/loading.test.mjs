// What the page is while the lab is on its way, and once another version was published.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { cursorWhere } from "../support/reading.mjs";

const lab = laboratory();

/**
 * @param page holds the wasm back
 * @returns hands it over
 */
async function late(page) {
  let deliver = () => {};
  const delivered = new Promise((done) => (deliver = () => done(undefined)));
  await page.route("**/*.wasm", async (route) => {
    await delivered;
    await route.continue();
  });
  return deliver;
}

test("Play that is pressed before the lab is there does not pause a run that plays by itself", async (t) => {
  let deliver = () => {};
  const { page } = await lab.visit(t, { path: "", started: false, prepare: async (page) => void (deliver = await late(page)) });
  await page.getByRole("button", { name: "Play", exact: true }).click();
  deliver();
  const { event } = await cursorWhere(page, (at) => at.event > 0);
  await cursorWhere(page, (at) => at.event > event);
});

for (const name of ["Split the network", "A stale candidate"]) {
  test(`${name}, pressed before the lab is there, acts once it is`, async (t) => {
    let deliver = () => {};
    const { page } = await lab.visit(t, { path: "", started: false, prepare: async (page) => void (deliver = await late(page)) });
    await page.getByRole("button", { name: "Course" }).waitFor();
    await page.getByRole("button", { name }).click();
    deliver();
    await page.locator("[data-key=quick-repair].primary, .famous-failure[aria-current]").first().waitFor();
  });
}

for (const when of ["before the lab is there", "while the run plays"]) {
  test(`what is typed right after the click on Course is searched for, ${when}`, async (t) => {
    const early = when === "before the lab is there";
    let deliver = () => {};
    const visit = await lab.visit(t, {
      path: "",
      started: !early,
      prepare: async (page) => void (early && (deliver = await late(page))),
    });
    const { page } = visit;
    await page.getByRole("button", { name: "Course" }).click();
    await page.keyboard.type("fence crash");
    deliver();
    const search = page.getByRole("searchbox", { name: "Search" });
    await page
      .getByRole("dialog", { name: "Course" })
      .getByText(/^(\d+ results?|No scenario matches .*)$/)
      .first()
      .waitFor();
    assert.equal(await search.inputValue(), "fence crash");
    assert.equal(await page.getByRole("dialog").count(), 1);
    await page.keyboard.press("Escape");
    await visit.started();
    assert.equal(
      await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.branches().length),
      1,
      "no key was taken for a shortcut",
    );
  });
}

test("a tab that was open before a new version was published says so, goes on, and loads it on request", async (t) => {
  const visit = await lab.visit(t, { path: "", calm: true });
  const { page } = visit;
  await visit.loaded();
  assert.deepEqual(
    visit.requests.filter((url) => url.endsWith(".wasm")),
    [`${lab.url}modules/raft_bg.wasm`, `${lab.url}netsplit_bg.wasm`],
    "each module is loaded once",
  );
  const comeBack = () => page.evaluate(() => void document.dispatchEvent(new Event("visibilitychange")));
  const version = () => page.locator("meta[name=version]").getAttribute("content");
  const offer = page.getByRole("button", { name: "Reload" });
  const looked = page.waitForResponse(lab.url);
  await comeBack();
  await looked;
  assert.match((await version()) ?? "", /^\w{16}$/);

  // What belongs to the old version is gone.
  await page.route(/\/lab\//, (route) => route.fulfill({ status: 404, body: "" }));
  await page.route(lab.url, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replace(/(name="version" content=")\w+/, "$1next") });
  });
  assert.equal(await offer.count(), 0);
  await comeBack();
  await offer.waitFor();
  await page.getByText("A new version of this page is available.").waitFor();
  for (const name of ["Share", "Help", "Course"]) {
    await page.getByRole("button", { name, exact: true }).click();
    await page.getByRole("dialog", { name }).waitFor();
    await page.keyboard.press("Escape");
  }
  await page.unroute(/\/lab\//);
  await offer.click();
  await page.waitForFunction(() => document.querySelector("meta[name=version]")?.getAttribute("content") === "next");
  await visit.started();
  assert.equal(await offer.count(), 0);
});
