/** Whether the browser lacks a feature without which the page cannot run. docs/reference/browsers.md names the versions. */
export const isTooOld = () =>
  // Safari has light-dark() from 17.5, Chrome has round() from 125, and Firefox has zoom from 126.
  !(
    CSS.supports("color", "light-dark(red, red)") &&
    CSS.supports("width", "round(1px, 1px)") &&
    CSS.supports("zoom", "1") &&
    "showPopover" in HTMLElement.prototype
  );
