/**
 * Corrects the output of PptxGenJS 4.0.1. Its users report that PowerPoint offers to repair files because of entries for folders,
 * uncompressed XML, content types of missing parts, empty outlines, and the notes master. Our slides have no notes.
 */

import { strFromU8, strToU8, type Unzipped, unzipSync, type Zippable, zipSync } from "fflate";

const UNWANTED_PATH = /\/$|^ppt\/notes/;
/** The library escapes markup, but keeps the characters that XML forbids. */
const NOT_XML = /[^\t\n\r -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;

/** No pattern with a `<` can match a user's text, which is escaped. */
const REPLACEMENTS: [RegExp, string][] = [
  [NOT_XML, " "],
  [/<Relationship [^>]*Type="[^"]*\/notes(Master|Slide)"[^>]*>/g, ""],
  [/<p:notesMasterIdLst>.*?<\/p:notesMasterIdLst>/g, ""],
  [/<Notes>\d+/g, "<Notes>0"],
  [/<Default Extension="(?!xml"|rels"|png")[^>]*>/g, ""],
  [/<a:ln><\/a:ln>/g, ""],
  // Other programs recognize a title by its lack of an index.
  [/<p:ph\s+idx="\d+"\s+type="title"/g, '<p:ph type="title"'],
  // Our layout leaves no room for the master's space between paragraphs.
  [/<a:spcBef><a:spcPct val="\d+"/g, '<a:spcBef><a:spcPct val="0"'],
];

export function corrected(pptx: Uint8Array): Uint8Array<ArrayBuffer> {
  const parts = unzipSync(pptx, { filter: ({ name }) => !UNWANTED_PATH.test(name) });
  const result: Zippable = {};
  for (const [path, bytes] of Object.entries(parts)) {
    if (path.endsWith(".png")) result[path] = [bytes, { level: 0 }];
    else result[path] = strToU8(correctedXml(strFromU8(bytes), parts));
  }
  return zipSync(result);
}

function correctedXml(original: string, parts: Unzipped): string {
  let xml = original;
  for (const [pattern, replacement] of REPLACEMENTS) xml = xml.replace(pattern, replacement);
  return xml.replace(/<Override PartName="\/([^"]+)"[^>]*>/g, (entry, path) => (path in parts ? entry : ""));
}
