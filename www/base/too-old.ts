/** Whether the browser lacks a feature without which the page cannot run. docs/reference/compatibility.md names the versions. */
export const isTooOld = () =>
  // Chrome has round() from 125, Safari has light-dark() from 17.5, and Firefox has union() from 127.
  !(CSS.supports("outline", "round(1px,1px) light-dark(red,red)") && "union" in Set.prototype) ||
  // Safari 17.5 accepts `safe center` but ignores it in flex layouts, so only its version tells. On iOS, all browsers use its engine.
  /Version\/17\.5|OS 17_5/.test(navigator.userAgent);
