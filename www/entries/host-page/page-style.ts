/** Adds styles to the host's page. Unlike a style element, a constructed sheet needs no exception in its security policy. */
export function addStyle(rules: string) {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(rules);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
}
