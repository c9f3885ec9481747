// The set-up on other people's machines, which stand-ins for their programs imitate.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { findBrowser } from "../../../scripts/testing/browsers.mjs";
import { folderWith } from "./stand-ins.mjs";

const SETUP = fileURLToPath(new URL("../../../scripts/setup", import.meta.url));

/** Sets up a part for a user of Debian who is not root, and whose `sudo` only prints its arguments. */
function setUp(t, part, programs, variables = {}) {
  const debian = { id: "echo 1000", sudo: 'echo "SUDO $*"', "apt-get": "exit 1", cat: "echo ID=debian" };
  const PATH = `${folderWith(t, { ...debian, ...programs })}:${process.env.PATH}`;
  const env = { ...process.env, PATH, CHROMIUM: "", CHROMEDRIVER: "", FIREFOX: "", ...variables };
  return spawnSync(SETUP, [part], { env, encoding: "utf8" });
}

const NODE_WITHOUT_BROWSERS = '[ "$1" = --version ] && echo v22.0.0';

test("browsers are found among the applications of macOS", (t) => {
  const CHROMIUM = "Applications/Chromium.app/Contents/MacOS/Chromium";
  const FIREFOX = "Applications/Firefox.app/Contents/MacOS/firefox";
  const HOME = folderWith(t, { [CHROMIUM]: "", [FIREFOX]: "" });
  for (const [variable, path] of Object.entries({ CHROMIUM, FIREFOX }))
    assert.equal(findBrowser(variable, { HOME, PATH: HOME }), join(HOME, path));
});

test("a variable's path or command comes before the usual browser", (t) => {
  const PATH = folderWith(t, { chromium: "", "my browser": "" });
  assert.equal(findBrowser("CHROMIUM", { PATH }), join(PATH, "chromium"));
  for (const CHROMIUM of ["my browser", join(PATH, "my browser")])
    assert.equal(findBrowser("CHROMIUM", { PATH, CHROMIUM }), join(PATH, "my browser"));
});

test("the set-up installs nothing for a browser that a variable names, and reports a wrong name", (t) => {
  const [right, wrong] = ["my-fox", "no-fox"].map((name) => setUp(t, "firefox", { "my-fox": "" }, { FIREFOX: name }));
  assert.deepEqual([right.status, right.stdout, wrong.status, wrong.stdout], [0, "", 1, ""]);
  assert.match(wrong.stderr, /FIREFOX is set to "no-fox"/);
});

test("on macOS, the set-up says that WebKit is not tested", (t) => {
  const PATH = `${folderWith(t, { uname: "echo Darwin" })}:${process.env.PATH}`;
  const { status, stdout } = spawnSync(SETUP, ["webkit"], { env: { ...process.env, PATH, WEBKITDRIVER: "" }, encoding: "utf8" });
  assert.deepEqual([status, stdout], [0, "setup: WebKitGTK needs Linux, so the tests in WebKit are skipped here\n"]);
});

test("the set-up names the missing program and the command before it calls sudo", (t) => {
  const { stdout } = setUp(t, "firefox", { node: NODE_WITHOUT_BROWSERS });
  assert.match(stdout, /^setup: Firefox is missing.*sudo apt-get install .*firefox-esr\n.*\nSUDO apt-get update/);
});

test("on Ubuntu, the set-up neither installs nor takes a browser that is a snap, and says what to use", (t) => {
  const stub = 'exec /snap/bin/browser "$@"';
  for (const programs of [
    { node: NODE_WITHOUT_BROWSERS },
    { "chromium-headless-shell": stub, chromedriver: stub, "firefox-esr": stub },
  ]) {
    for (const part of ["chromium", "chromedriver", "firefox"]) {
      const { status, stdout, stderr } = setUp(t, part, { cat: "echo ID=ubuntu", ...programs });
      assert.deepEqual([status, stdout], [1, ""]);
      assert.match(stderr, part === "firefox" ? /snap.*set FIREFOX/s : /snap.*Chrome.*set CHROMIUM and CHROMEDRIVER/s);
    }
  }
});

test("Trunk is compiled without the code that GCC 16 refuses", (t) => {
  const programs = { trunk: "", micromamba: "exit 1", cargo: 'echo "$CFLAGS"' };
  const { stdout } = setUp(t, "trunk", programs, { NETSPLIT_TOOLS: folderWith(t, {}), CFLAGS: "-O1" });
  assert.match(stdout, /^-O1 -D\w+_AVX512VNNI -D\w+_VPCLMULQDQ$/m);
});

test("without a recent Node.js, the set-up installs nothing and says where to get one", (t) => {
  for (const [node, cause] of [
    ["exit 127", /Node\.js is missing/],
    ["echo v18.19.0", /Node\.js v18\.19\.0 is too old/],
  ]) {
    const { status, stdout, stderr } = setUp(t, "firefox", { node });
    assert.deepEqual([status, stdout], [1, ""]);
    assert.match(stderr, cause);
    assert.match(stderr, /20\.12 or later.*nodejs\.org/);
  }
});
