/** The lab needs scripts, its own origin (to load modules from a static host), forms, downloads, and popups for the full lab. */
export const SANDBOX = "allow-scripts allow-same-origin allow-forms allow-downloads allow-popups allow-popups-to-escape-sandbox";

/** Whether the page is in a frame whose sandbox denies it an origin. Only then does reading cookies throw. */
export function isSandboxed() {
  try {
    return typeof document.cookie !== "string";
  } catch {
    return true;
  }
}
