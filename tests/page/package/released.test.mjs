// What the npm package of f137bcb offered besides the Lab: the entry `netsplit/testing`, and the options and files of its slides.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFileSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { ROOT } from "../support/harness.mjs";
import { installedPackage } from "../support/package.mjs";

test("a program that uses all of netsplit/testing passes, and its types are still declared", async () => {
  const cwd = await installedPackage();
  copyFileSync(join(ROOT, "tests/released/f137bcb/testing.mjs"), join(cwd, "released.mjs"));
  execFileSync(process.execPath, ["released.mjs"], { cwd, encoding: "utf8" });
  const options = ["--ignoreConfig", "--noEmit", "--strict", "--checkJs", "--module", "nodenext", "--target", "es2022"];
  execFileSync(join(ROOT, "node_modules/.bin/tsc"), [...options, "released.mjs"], { cwd, encoding: "utf8" });
});

test("netsplit-page slides takes its options, and writes its files", async () => {
  const cwd = await installedPackage();
  const options = "--base https://course.example/lab --from 0 --to 200ms --view clocks --lang de --hide-answers".split(" ");
  execFileSync(process.execPath, ["node_modules/.bin/netsplit-page", "slides", "clock/play", "released", ...options], { cwd });
  const files = readdirSync(join(cwd, "released"));
  for (const file of ["01.svg", "slides.md", "slides.tex"]) assert.ok(files.includes(file), file);
  const deck = JSON.parse(readFileSync(join(cwd, "released/slides.json"), "utf8"));
  for (const key of ["title", "about", "lang", "hashes"]) assert.ok(key in deck, key);
  for (const key of ["file", "title", "text", "choices", "description"]) assert.ok(key in deck.slides[0], key);
  assert.match(deck.slides[0].link, /^https:\/\/course\.example\/lab\/\?lang=de&view=clocks&answers=0#v1\./);
});
