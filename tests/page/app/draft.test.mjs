// Typed texts in the browser's storage. Two objects with one name stand for two tabs. These tests need no browser.
import assert from "node:assert/strict";
import { test } from "node:test";
import { importFromPage } from "../support/in-node.mjs";

const { Draft, withoutFolders } = await importFromPage(["base/draft.ts", "base/shared-url.ts"]);

test("every text that was replaced can be restored, also one that was typed afterward", () => {
  const draft = new Draft("replaced");
  draft.replace();
  assert.equal(draft.canRestore, false);
  for (const text of ["first", "second"]) {
    draft.set("text", text);
    draft.replace();
    draft.replace();
  }
  draft.set("text", "third");
  const visited = [1, 2, 3].map(() => {
    draft.restore();
    return new Draft("replaced").texts.text;
  });
  assert.deepEqual(visited, ["second", "first", "third"]);
});

test("two tabs keep each other's fields, and the loser of one field can be restored", () => {
  const [left, right] = [new Draft("tabs"), new Draft("tabs")];
  left.set("title", "Left");
  right.set("question", "Why?");
  assert.deepEqual([new Draft("tabs").texts, right.canRestore], [{ title: "Left", question: "Why?" }, false]);
  right.set("title", "R");
  right.set("title", "Right");
  right.restore();
  assert.equal(right.texts.title, "Left");
});

test("clearing in one tab keeps what another has typed", () => {
  const [left, right] = [new Draft("cleared"), new Draft("cleared")];
  left.set("title", "Left");
  right.replace();
  right.restore();
  assert.equal(right.texts.title, "Left");
});

test("a stack trace from a disk loses its folders", () => {
  const stack =
    "at f (file:///home/jane%20doe/Kurs%20(2)/netsplit.html?lang=de#raft/play:3:7)\ng@file:///C:/Users/jane/lab.html:1:2";
  assert.equal(withoutFolders(stack), "at f (netsplit.html?lang=de#raft/play:3:7)\ng@lab.html:1:2");
});
