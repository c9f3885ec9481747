/**
 * The options of every bundle: minified, for the supported browsers.
 * @type {import("esbuild").BuildOptions}
 */
export const SHORT = {
  bundle: true,
  minify: true,
  target: ["es2022", "chrome125", "firefox127", "safari17"],
  logLevel: "warning",
};
