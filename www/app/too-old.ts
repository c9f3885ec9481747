/** Whether the browser lacks one of the newest features that the page needs. docs/reference/compatibility.md names the versions. */
export const isTooOld = () =>
  !(
    CSS.supports("color", "light-dark(red, red)") &&
    "showPopover" in HTMLElement.prototype &&
    "checkVisibility" in Element.prototype
  );
