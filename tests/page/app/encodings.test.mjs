// The page and the package read UTF-16 as the command does in `tests/tools/foreign/encodings.rs`. These tests need no browser.
import assert from "node:assert/strict";
import { test } from "node:test";
import { importFromPage } from "../support/in-node.mjs";

const { decode } = await importFromPage(["base/text.ts"]);
const little = (text) => Buffer.from(text, "utf16le");
const big = (text) => little(text).swap16();

test("a file with a byte order mark is read in any script", () => {
  for (const text of [
    "a\nb\rc\nñ😀\ufffd\n",
    "ਪੰਜਾਬੀ ਭਾਸ਼ਾ\n上",
    "请上传上一张照片\n上传失败，请删除后重新上传",
    "以上のことから……《リーダー》がいないとわかります",
    "리더가선출되었습니다\n서버가 응답하지 않습니다",
    "नेतानिर्वाचनप्रक्रिया\nनेतानिर्वाचनप्रक्रिया",
    "ผู้นำล้มเหลวช่วงเลือกตั้ง\nผู้นำล้มเหลวช่วงเลือกตั้ง",
    "РАСПРЕДЕЛЕНИЕ\nсообщение",
    "≡≡≡≡≡≡≡≡≡≡≡≡\n……………………\n────────────",
  ]) {
    for (const encoded of [Buffer.from, little, big]) assert.equal(decode(encoded(`\ufeff${text}`)), text);
  }
});

test("text in another encoding is refused where it was appended to UTF-16", () => {
  const claim = '\n[[expect]]\nthat = "S1.term = 99"\n';
  for (const [own, other, encoding, swapped] of [
    [little, big, "UTF-16LE", "UTF-16BE"],
    [big, little, "UTF-16BE", "UTF-16LE"],
  ]) {
    for (const [appended, likely] of [
      [Buffer.from(claim), "UTF-8"],
      [Buffer.from(`${claim}\n`), "UTF-8"],
      [Buffer.from("S3 T1 成为领导者\n"), "UTF-8"],
      [Buffer.from('{"host":"a","event":"pays","sum":50}'), "UTF-8"],
      [Buffer.from(`${claim}# Köln\n\n`, "latin1"), "Windows-1252"],
      [other(`\ufeff${claim}`), swapped],
      [other(claim), swapped],
      [other("S3 T1 becomes leader"), swapped],
    ]) {
      const bytes = Buffer.concat([own("\ufeffone\r\n# two"), appended]);
      assert.deepEqual(decode(bytes), { line: 2, column: 6, encoding, likely }, `${appended}`);
    }
  }
});

test("a zero, half a surrogate pair and half a unit are refused", () => {
  for (const bad of [[0, 0], [0, 0xd8], [0x41]]) {
    assert.equal(decode(Buffer.concat([little("\ufeffone\n"), Buffer.from(bad)])).line, 2);
  }
});
