/** Whether the page is in a frame whose sandbox denies it an origin. Only then does reading cookies throw. */
export function isSandboxed() {
  try {
    return typeof document.cookie !== "string";
  } catch {
    return true;
  }
}
