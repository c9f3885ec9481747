// A page of another site around an embed.
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { serve } from "./harness.mjs";

/** What Share puts into its snippet. */
export const SANDBOX = "allow-scripts allow-same-origin allow-forms allow-downloads allow-popups allow-popups-to-escape-sandbox";

/**
 * A page of another site with embeds in it, which keeps what they send.
 * @param lab from `laboratory()`
 * @param body its HTML
 * @param [files] that stand beside it
 */
export async function hostPage(lab, t, body, files = {}) {
  const folder = await mkdtemp(join(tmpdir(), "course-"));
  const site = await serve(folder, "/");
  t.after(async () => {
    await site.stop();
    await rm(folder, { recursive: true });
  });
  // Another site for the browser, not only another port.
  const host = site.url.replace("127.0.0.1", "localhost");
  const origins = { lab: lab.url, host: new URL(host).origin };
  for (const [name, content] of Object.entries(files)) await writeFile(join(folder, name), content);
  await writeFile(
    join(folder, "keep.js"),
    "window.got = []; addEventListener('message', ({ data, origin }) => got.push({ ...data, origin }));",
  );
  await writeFile(
    join(folder, "index.html"),
    `<!doctype html><html lang="en"><title>Course</title><script src="keep.js"></script><link rel="icon" href="data:,"><body>${body(origins)}`,
  );
  const visit = await lab.visit(t, { started: false, path: host, sites: [new URL(host).origin] });
  return { ...origins, visit, page: visit.page };
}

export const frame = (src, more = 'width="640" height="420"') =>
  `<iframe src="${src}" title="Lab" sandbox="${SANDBOX}" ${more}></iframe>`;

/** @param message sends it and waits for the answer */
export async function ask(page, message) {
  const id = Math.floor(Math.random() * 1e9);
  await page.evaluate(([message, id]) => frames[0]?.postMessage({ netsplit: 1, id, ...message }, "*"), [message, id]);
  const answer = await page.waitForFunction((id) => Reflect.get(window, "got").find((each) => each.id === id), id);
  return await answer.jsonValue();
}

/** @returns all that came from embeds */
export const got = (page) => page.evaluate(() => Reflect.get(window, "got"));
