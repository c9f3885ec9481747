/**
 * UI states for axe checks and screenshots, each with steps to enter and leave it. They are visited in order, in one window.
 * @typedef {import("playwright-core").Page} Page
 * @typedef {{ name: string, enter: (page: Page) => Promise<void>, leave?: (page: Page) => Promise<void> }} State
 */

import { playToEnding } from "./drag.mjs";
import {
  chooseView,
  flipSwitch,
  go,
  holdAtStep,
  opens,
  pressAction,
  pressInHeader,
  pressInTimeBar,
  pressUnderMore,
  settled,
} from "./reading.mjs";

const pressEscape = (page) => page.keyboard.press("Escape");

/** Waits until all dialogs are removed. A hidden one still captures keys. */
const gone = (page) => page.waitForFunction(() => !document.querySelector("dialog"));

async function closeDialog(page, name) {
  await pressEscape(page);
  await page.getByRole("dialog", { name, exact: true }).waitFor({ state: "detached" });
  await gone(page);
}

/** @returns one of the header's dialogs */
const dialog = (button, ready = async () => {}) => ({
  name: `dialog ${button.toLowerCase()}`,
  enter: async (page) => {
    if (button.endsWith("…")) await pressAction(page, button);
    else await pressInHeader(page, button);
    await page.getByRole("dialog").waitFor();
    await ready(page);
  },
  leave: async (page) => {
    await pressEscape(page);
    await gone(page);
  },
});

/** @returns a state of the catalog other than its first screen */
const catalog = (name, ready) => ({
  ...dialog("Course", ready),
  name: `catalog ${name}`,
  leave: async (page) => {
    await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
    await gone(page);
    await page.waitForFunction(() => !location.hash.startsWith("#scenarios"));
  },
});

const tab = (name, ready = async () => {}) => ({
  name: `tab ${name.toLowerCase()}`,
  enter: async (page) => {
    if (await page.locator("netsplit-panel").isHidden()) await page.getByRole("button", { name: "Details", exact: true }).click();
    await page.getByRole("tab", { name, exact: true }).click();
    await page
      .locator(`netsplit-${name === "Checks" ? "properties" : name.toLowerCase()} *`)
      .first()
      .waitFor({ state: "attached" });
    await ready(page);
  },
  leave: async (page) => {
    await pressEscape(page);
    await page.locator("netsplit-panel").waitFor({ state: "hidden" });
  },
});

/** Performs the story's next step. */
async function nextStep(page) {
  // Presentation mode has no story, so use the clicker.
  if (await page.locator("button.primary").isVisible()) await page.locator("button.primary").click();
  else await page.keyboard.press("PageDown");
  await page.locator(".steps li.done").first().waitFor({ state: "attached" });
}

/** On small screens, the Compare button is in the sheet that lists all branches. */
export async function openComparisons(page) {
  const button = page.locator("netsplit-branches [data-key=compare]");
  await button.waitFor({ state: "attached" });
  if (!(await button.isVisible())) await pressInTimeBar(page, "Branches");
  await button.click();
}

/** The states of one run of the default scenario. */
export const states = [
  { name: "opening", enter: async () => {} },
  {
    name: "story unfolded",
    enter: async (page) => {
      if (await page.locator(".unfold").isVisible()) await page.locator(".unfold").click();
      if (await page.locator(".story-guess summary").isVisible()) await page.locator(".story-guess summary").click();
    },
    leave: async (page) => {
      if (await page.locator(".story-guess summary").isVisible()) await page.locator(".story-guess summary").click();
      if (await page.locator(".unfold").isVisible()) await page.locator(".unfold").click();
    },
  },
  {
    name: "menu",
    enter: async (page) => {
      await pressUnderMore(page);
      await page.getByRole("menu").waitFor();
    },
    leave: async (page) => {
      await pressEscape(page);
      await page.getByRole("menu").waitFor({ state: "hidden" });
    },
  },
  {
    name: "cutting",
    enter: async (page) => {
      await pressAction(page, "Partition…");
      await page.locator(".cut-sheet").waitFor();
    },
    leave: async (page) => {
      await pressEscape(page);
      await page.locator(".cut-sheet").waitFor({ state: "hidden" });
    },
  },
  {
    name: "dialog request",
    enter: async (page) => {
      await pressAction(page, "Send a request…");
      await page.getByRole("dialog").waitFor();
    },
    leave: (page) => closeDialog(page, "Send a request"),
  },
  {
    name: "dialog history",
    enter: async (page) => {
      await pressInHeader(page, "Course");
      await page.getByRole("button", { name: "Check an example history" }).click();
      await page.locator("netsplit-lanes li").first().waitFor();
    },
    leave: (page) => closeDialog(page, "History: a stale read"),
  },
  {
    name: "history",
    enter: async (page) => {
      await chooseView(page, "History");
      await page.locator("netsplit-lanes li").first().waitFor();
    },
    leave: async (page) => {
      await chooseView(page, "Cluster");
      await page.locator("netsplit-history").waitFor({ state: "detached" });
    },
  },
  { name: "crashed", enter: nextStep },
  {
    name: "why",
    enter: async (page) => {
      // A user action has no explanation, so step to the next event. Blur the toolbar first, because it captures arrow keys.
      await page.evaluate(() => document.activeElement.blur());
      await page.keyboard.press("Shift+ArrowRight");
      await page.locator("netsplit-caption").getByRole("button", { name: "Why?" }).click();
      await page.locator(".card-outcome, .lit-open").waitFor();
    },
    leave: async (page) => {
      const name = (await page.locator(".lit-open").isVisible()) ? "Show the caption" : "Close the details";
      await page.getByRole("button", { name }).click();
    },
  },
  {
    name: "cut and branches",
    enter: async (page) => {
      await page.keyboard.press("Shift+ArrowLeft");
      await page.keyboard.press("Shift+ArrowLeft");
      await pressAction(page, "Partition…");
      await page.getByRole("button", { name: "Apply" }).click();
      await page.locator("netsplit-actions").getByRole("button", { name: "Heal the network" }).waitFor();
      await flipSwitch(page, "S3: Crashed");
      await page.locator(".branches .branch").first().waitFor({ state: "attached" });
    },
  },
  {
    name: "all branches",
    enter: async (page) => {
      await pressInTimeBar(page, "Branches");
      await page.locator(".branch-sheet .branch").nth(1).waitFor();
    },
    leave: async (page) => {
      await pressEscape(page);
      await page.locator(".branch-sheet").waitFor({ state: "hidden" });
      await page.locator("netsplit-branches > .branch-tree").waitFor({ state: "attached" });
    },
  },
  {
    name: "two branches compared",
    enter: async (page) => {
      await openComparisons(page);
      await page
        .getByRole("menuitem", { name: /^Compare with / })
        .first()
        .click();
      await page.locator("netsplit-compare .compare-text").waitFor({ state: "attached" });
      await page.waitForFunction(() => location.hash.includes("*"));
    },
    leave: async (page) => {
      await pressEscape(page);
      await page.locator("netsplit-compare").waitFor({ state: "detached" });
    },
  },
  {
    name: "node menu",
    enter: async (page) => {
      await page.getByRole("listbox", { name: /^Cluster/ }).focus();
      await page.keyboard.press("ArrowDown");
      await page.keyboard.press("Enter");
      await page.getByRole("menu").waitFor();
    },
    leave: async (page) => {
      await pressEscape(page);
      await page.getByRole("menu").waitFor({ state: "hidden" });
    },
  },
  tab("Inspect", (page) => page.locator("netsplit-inspect dl").first().waitFor()),
  tab("Events", (page) => page.locator("netsplit-events").getByRole("button", { name: "Filter" }).click()),
  tab("Checks"),
  tab("Faults", async (page) => {
    for (const summary of await page.locator("netsplit-faults summary").all()) await summary.click();
    await page.locator("netsplit-faults details[open] select").first().waitFor();
  }),
  tab("Algorithm", async (page) => {
    await page.locator(".algorithm-line").first().click();
    await page.getByRole("button", { name: "In Rust" }).click();
    await page.locator(".rust-code").first().waitFor();
  }),
  {
    name: "space-time",
    enter: async (page) => {
      await chooseView(page, "Space-time");
      await page.locator("netsplit-space-time[data-ready]").waitFor();
    },
    leave: async (page) => {
      await chooseView(page, "Cluster");
    },
  },
  {
    name: "log",
    enter: async (page) => {
      await chooseView(page, "Log");
    },
    leave: async (page) => {
      await chooseView(page, "Cluster");
    },
  },
  {
    name: "lessons",
    enter: async (page) => {
      await page.getByRole("link", { name: "Lessons", exact: true }).click();
      await page.locator("#lessons .card").first().waitFor();
    },
    leave: async (page) => {
      await page.goBack();
      await page.locator("#lessons").waitFor({ state: "detached" });
    },
  },
  dialog("Course", (page) => page.locator(".card img").first().waitFor({ state: "attached" })),
  catalog("variants", async (page) => {
    await page.locator(".card-foot button").first().click();
    await page.locator(".variant-list").waitFor();
  }),
  catalog("search", async (page) => {
    await page.getByRole("searchbox", { name: "Search" }).fill("fencing token");
    await page.getByRole("heading", { name: "Search results" }).waitFor();
  }),
  catalog("interview", async (page) => {
    await page.getByRole("link", { name: "Interview questions" }).click();
    // The question stays unfolded from an earlier visit.
    const question = page.locator(".interview-question").first();
    if ((await question.getAttribute("open")) === null) await question.locator("summary").first().click();
    await page.getByRole("link", { name: "Run the experiment" }).waitFor();
  }),
  catalog("incidents", async (page) => {
    await page.getByRole("link", { name: "Real incidents" }).click();
    await page.getByRole("heading", { name: "Real incidents" }).waitFor();
  }),
  catalog("own track", async (page) => {
    await page.getByRole("link", { name: "Your own track" }).click();
    await page.getByRole("button", { name: "Add", exact: true }).click();
    await page.getByRole("button", { name: "Copy link" }).waitFor();
  }),
  catalog("all", async (page) => {
    await page.getByRole("link", { name: "All scenarios" }).click();
    await page.getByRole("heading", { name: "All scenarios" }).waitFor();
  }),
  dialog("Share", async (page) => {
    await page.getByText("Embed", { exact: true }).click();
    await page.locator("select[name=start]").selectOption("here");
    // The embed of a run loads only when visible.
    await page.locator('.embed-preview iframe[src*="#v1."]').scrollIntoViewIfNeeded();
    await page.frameLocator(".embed-preview iframe").locator("netsplit-stage canvas").waitFor();
  }),
  {
    ...dialog("Share", async (page) => {
      await page.getByRole("button", { name: "Make a lesson" }).click();
      await page.getByText("Prediction (optional)").click();
    }),
    name: "dialog make a lesson",
  },
  {
    ...dialog("Share", async (page) => {
      await page.getByRole("button", { name: "Save as slides" }).click();
      await page.locator(".slides-list").waitFor();
    }),
    name: "dialog slides",
  },
  {
    ...dialog("Share", async (page) => {
      await page.getByRole("button", { name: "Save as animation" }).click();
      await page.locator("div.animation").waitFor();
    }),
    name: "dialog animation",
  },
  dialog("Display"),
  dialog("Help"),
  {
    name: "stopped",
    enter: async (page) => {
      await page.evaluate(() => {
        const calls = Object.getPrototypeOf(document.querySelector("netsplit-lab").app.lab);
        const { step } = calls;
        calls.step = () => {
          calls.step = step;
          throw new WebAssembly.RuntimeError("unreachable executed");
        };
      });
      await page.keyboard.press("ArrowRight");
      await page.locator("netsplit-failure").waitFor();
    },
    leave: async (page) => {
      await page.getByRole("button", { name: "Start over" }).click();
      await page.locator("netsplit-failure").waitFor({ state: "hidden" });
    },
  },
  {
    name: "notice",
    enter: async (page) => {
      await go(page, "#raft/split-vote?speed=fast&color=blue");
      await page.locator("netsplit-notice").waitFor();
    },
    leave: async (page) => {
      await page.getByRole("button", { name: "Dismiss" }).click();
      await page.locator("netsplit-notice").waitFor({ state: "detached" });
    },
  },
  {
    name: "two runs",
    enter: async (page) => {
      await go(page, "#store/one-partition");
      await page.getByRole("button", { name: "AP store", exact: true }).click();
      await page.locator("netsplit-titles [data-focus]", { hasText: "AP store" }).waitFor();
    },
  },
  {
    name: "invitation to drag",
    enter: async (page) => {
      await go(page, "#lock/pause-unfenced");
      await opens(page, "lock/pause-unfenced");
      await playToEnding(page);
      await page.locator("netsplit-flags > .handle").waitFor();
    },
  },
  {
    name: "dragging",
    enter: async (page) => {
      // In presentation mode the page keys belong to the clicker.
      const key = page.url().includes("present=1") ? "ArrowLeft" : "PageDown";
      await page.getByRole("slider", { name: "Resume client 1" }).press(key);
      await settled(page);
      await page.locator(".stretches [aria-current=true]").waitFor();
    },
    leave: async (page) => {
      await pressEscape(page);
      await pressEscape(page);
      await page.locator(".stretches").waitFor({ state: "detached" });
    },
  },
  {
    name: "regions",
    enter: async (page) => {
      await go(page, "#region");
      await page.getByRole("button", { name: "Skew a clock…", exact: true, includeHidden: true }).waitFor({ state: "attached" });
    },
  },
  dialog("Skew a clock…"),
  {
    name: "paxos",
    enter: async (page) => {
      await go(page, "#paxos/proposer-crashes");
      await page
        .getByRole("button", { name: "Propose a value…", exact: true, includeHidden: true })
        .waitFor({ state: "attached" });
    },
  },
  dialog("Propose a value…"),
  {
    name: "delivery by hand",
    enter: async (page) => {
      await pressAction(page, "Deliver by hand");
      await page.locator("netsplit-messages").getByRole("button", { name: "Propose a value…" }).click();
      await page.getByRole("button", { name: "Propose", exact: true }).click();
      await gone(page);
      await page.getByRole("button", { name: "Deliver", exact: true }).first().click();
      await page.getByRole("group", { name: /^Promise/ }).waitFor();
    },
    leave: async (page) => {
      await pressEscape(page);
      await page.locator("netsplit-panel").waitFor({ state: "hidden" });
    },
  },
  { name: "waiting messages", enter: async () => {} },
  {
    name: "slots",
    enter: async (page) => {
      await go(page, "#paxos/fill-a-hole");
      await page.locator("#view-slots[aria-selected=true]").waitFor();
    },
  },
  {
    name: "menu of servers",
    enter: async (page) => {
      await go(page, "#raft/replace-a-server");
      await page.locator("netsplit-stage [role=option]", { hasText: "S4: spare" }).waitFor({ state: "attached" });
      await pressAction(page, "Servers…");
      await page.getByRole("menu", { name: "Servers" }).waitFor();
    },
    leave: async (page) => {
      await page.getByRole("menuitem", { name: "Add S4 as a voter" }).click();
    },
  },
  {
    name: "log with a configuration",
    enter: async (page) => {
      await chooseView(page, "Log");
      await page.locator("netsplit-stage [role=option]", { hasText: "configuration" }).first().waitFor({ state: "attached" });
    },
  },
  {
    name: "search result",
    enter: async (page) => {
      await go(page, "#raft/search-for-two-leaders");
      await page.locator(".steps", { hasText: "Search every order of events" }).waitFor({ state: "attached" });
      await page.evaluate(() => document.querySelector("netsplit-lab").app.searchLesson.press());
      await page.locator(".search-result li button").nth(4).click();
      await page.locator("netsplit-found-steps", { hasText: "step 5 of 8" }).waitFor();
    },
    leave: async (page) => {
      await pressEscape(page);
      await page.locator("netsplit-panel").waitFor({ state: "hidden" });
    },
  },
  { name: "steps of a counterexample", enter: async () => {} },
  {
    ...tab("Checks", async (page) => {
      await page.getByLabel("Look for").selectOption("?");
      await page.getByRole("textbox", { name: "Condition" }).fill("S9.role = leader");
      await page.getByRole("button", { name: "Start the search" }).click();
      await page.locator("#search-error:not(:empty)").waitFor();
    }),
    name: "search with a wrong condition",
  },
  {
    ...tab("Checks", async (page) => {
      await page.getByLabel("Method").selectOption("guided");
      await page.getByLabel("Look for").selectOption("?");
      await page.getByRole("textbox", { name: "Condition" }).fill("time >= 1 s and not time >= 1 s");
      await page.getByRole("button", { name: "Start the search" }).click();
      await page.getByRole("button", { name: "Stop the search" }).click();
      await page.locator(".search-conclusion").waitFor();
    }),
    name: "stopped search",
  },
  {
    name: "flow",
    enter: async (page) => {
      await go(page, "#bus");
      await page.locator("#stage[aria-labelledby=view-flow]").waitFor();
      await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(1e6));
    },
  },
  {
    name: "menu of commands",
    enter: async (page) => {
      await page.locator("netsplit-actions [data-key=more]").click();
      await page.getByRole("menuitem", { name: "Redrive…" }).click();
      await page.getByRole("menu", { name: "Redrive" }).waitFor();
    },
    leave: pressEscape,
  },
  {
    name: "dialog edit a rule",
    enter: async (page) => {
      await pressAction(page, "Edit a rule…");
      await page.getByLabel("Pattern", { exact: true }).fill('{"source": "orders"}');
      await page.getByText("The pattern is refused.").waitFor();
    },
    leave: (page) => closeDialog(page, "Edit a rule"),
  },
  {
    name: "dialog choose a traitor",
    enter: async (page) => {
      await go(page, "#pbft");
      await pressAction(page, "Choose a traitor…");
      await page.getByRole("radio", { name: /^Show two faces/ }).check();
    },
    leave: async (page) => {
      await page.getByRole("radio", { name: /^Write/ }).check();
      await page.getByRole("button", { name: "Make it a traitor", exact: true }).click();
      await gone(page);
    },
  },
  {
    name: "turn",
    enter: async (page) => {
      await pressAction(page, "Send a request…");
      await page.getByRole("button", { name: "Send", exact: true }).click();
      await gone(page);
      await page.getByRole("button", { name: "Play", exact: true }).click();
      await page.getByRole("button", { name: "Forge…", exact: true }).click();
      await page
        .getByRole("radio", { name: /^Another request/ })
        .last()
        .check();
    },
  },
  {
    name: "conviction",
    enter: async (page) => {
      await page.getByRole("button", { name: "Send and continue", exact: true }).click();
      await page.locator("#turn-about", { hasText: "COMMIT" }).waitFor();
      // In landscape, the form has taken the toolbar's place.
      await page.locator("[data-key=proof]").dispatchEvent("click");
      await page.locator("netsplit-inspect .signed-messages").waitFor();
    },
    leave: async (page) => {
      await pressEscape(page);
      await page.locator("netsplit-panel").waitFor({ state: "hidden" });
    },
  },
  {
    name: "exercise task",
    enter: async (page) => {
      await go(page, "#own/echo");
      await page.locator(".exercise-goal").waitFor();
    },
  },
  {
    name: "exercise task with the code",
    enter: async (page) => {
      await page.getByRole("button", { name: "Show with the code" }).click();
      await settled(page);
    },
    leave: (page) => page.getByRole("button", { name: "Close the task" }).click(),
  },
  {
    name: "exercise",
    enter: async (page) => {
      await page.getByRole("button", { name: "Run the tests" }).click();
      await settled(page);
      await page.locator(".code-tests .failed button").first().click();
      await page.locator("netsplit-caption.violated").waitFor({ state: "attached" });
      await settled(page);
    },
  },
  {
    name: "exercise API",
    enter: (page) =>
      page
        .getByRole("tab", { name: "API" })
        .click()
        .then(() => settled(page)),
  },
];

/** Plays another scenario up to its violation. */
export async function violate(page) {
  await page.goto(new URL("#raft/even-majority", page.url()).href);
  await page.locator("netsplit-views [role=status]", { hasText: "Half is a majority" }).waitFor({ state: "attached" });
  await page.evaluate(() => {
    const speed = document.querySelector("netsplit-time select");
    speed.value = "1000";
    speed.dispatchEvent(new Event("change"));
  });
  // In presentation mode, Play performs the steps, and waits at the prediction.
  if (await page.locator("netsplit-story").isVisible()) await holdAtStep(page);
  else if (await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.lessonParts().asks_after > 0)) {
    await page.keyboard.press("k");
    await page.locator("netsplit-question ol").waitFor({ state: "attached" });
  }
  await page.keyboard.press("k");
  await page.locator(".caption-text", { hasText: "violated" }).waitFor();
  await page.getByRole("button", { name: "Play", exact: true }).waitFor();
}
