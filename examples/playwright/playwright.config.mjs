import { defineConfig } from "@playwright/test";

/** The built site, relative to this file. */
const SITE = "../../dist";

export default defineConfig({
  // Any static server works. This one picks a free port, and Playwright reads it from the output.
  webServer: {
    command: `npx esbuild --servedir="${SITE}" --serve=127.0.0.1:0`,
    wait: { stderr: /127\.0\.0\.1:(?<course_port>\d+)/ },
    stderr: "ignore",
  },
  use: {
    baseURL: `http://127.0.0.1:${process.env.COURSE_PORT}`,
    // Without CHROMIUM, Playwright uses the browser from `npx playwright install`.
    launchOptions: { executablePath: process.env.CHROMIUM },
  },
  // A lesson plays at a reader's pace.
  timeout: 180_000,
  expect: { timeout: 60_000 },
});
