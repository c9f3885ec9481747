/** The system's Firefox, driven over WebDriver BiDi. Playwright needs its own patched build, so this uses Puppeteer. */
import puppeteer from "puppeteer-core";
import { findBrowser } from "../../../scripts/testing/browsers.mjs";

/** Switches off Firefox's own traffic. The tests' server has an IP address, so nothing needs a name lookup. */
const OFFLINE = {
  "network.dns.disabled": true,
  "network.trr.mode": 5,
  "network.proxy.type": 0,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
  "dom.push.connection.enabled": false,
  "browser.region.update.enabled": false,
  "browser.region.network.url": "",
  "extensions.systemAddon.update.enabled": false,
};

/** Starts a headless Firefox: this system's, or the one that FIREFOX names. */
export const launchFirefox = () =>
  puppeteer.launch({
    browser: "firefox",
    executablePath: findBrowser("FIREFOX"),
    extraPrefsFirefox: OFFLINE,
    timeout: 120_000,
  });
