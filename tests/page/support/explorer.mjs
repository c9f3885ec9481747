/** Starts and reads the explorer's search. The functions take a page or frame of Playwright, or a page of Puppeteer. */

/** A systematic search of Raft that ends after a few thousand states. */
export const SMALL = { method: "systematic", servers: 3, terms: 1, crashes: 1, depth: 7 };
/** A systematic search of Raft that only its memory limit ends. */
export const ENDLESS = { method: "systematic", servers: 5, terms: null, crashes: 3, depth: null };

/** Starts a search with these choices of the panel. */
export const start = (page, choices) =>
  page.evaluate(async (choices) => {
    const { explorer } = document.querySelector("netsplit-lab").app;
    explorer.choose(choices);
    await explorer.start();
    if (explorer.error) throw new Error(explorer.error);
  }, choices);

/** Waits until the search no longer runs. `covered` is the part of its progress that is the same on every machine. */
export const outcome = (page) =>
  page.evaluate(async () => {
    const { search } = document.querySelector("netsplit-lab").app.explorer;
    while (search.state === "running") await new Promise((resolve) => setTimeout(resolve, 20));
    const { workers, rate, elapsedMs, ...covered } = search.progress;
    return { state: search.state, failure: search.failure, finding: search.finding, workers, covered };
  });

/** Runs a search to its end. */
export async function search(page, choices) {
  await start(page, choices);
  return outcome(page);
}
