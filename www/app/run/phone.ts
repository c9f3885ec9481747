/** Whether a playground has the layout of `entries/lab/phone.css` in this window, held either way. */
export const isPhoneWindow = () =>
  matchMedia("(width < 560px), (height < 500px)").matches && !document.documentElement.hasAttribute("data-embed");
