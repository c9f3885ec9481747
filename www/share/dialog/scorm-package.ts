/** Packs a SCORM 1.2 package around the one-file copy. `entries/host-page/scorm.ts` is the script of its page. */

import { strToU8, zipSync } from "fflate";
import { nameFromTitle } from "../../base/run-file.ts";

/** `address` opens its start, and `scenario` is its id, which is empty for a lesson file. `query` has view settings. */
export type Assignment = { title: string; address: string; scenario: string; query?: string; language: string };

/** The site's files that a package needs, at the same paths. */
export const PACKED = ["netsplit.html", "lab/scorm.js", "styles/scorm.css"];
/** The limit of the manifest's schema. */
const TITLE_MAX = 200;

export function scormPackage(assignment: Assignment, files: Record<string, Uint8Array>) {
  const own = { "imsmanifest.xml": strToU8(manifestOf(assignment)), "index.html": strToU8(pageOf(assignment)) };
  // The one-file copy is base64, from which higher levels gain nothing.
  return zipSync({ ...own, ...files }, { level: 1 });
}

/** The file name, from the scenario's id or else its title. */
export function packageName({ scenario, title }: Assignment) {
  return `${nameFromTitle(scenario || title)}-scorm.zip`;
}

function manifestOf({ title }: Assignment) {
  const heading = `<title>${escaped([...title].slice(0, TITLE_MAX).join(""))}</title>`;
  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="netsplit" version="1"
  xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata><schema>ADL SCORM</schema><schemaversion>1.2</schemaversion></metadata>
  <organizations default="course">
    <organization identifier="course">
      ${heading}
      <item identifier="assignment" identifierref="lab">${heading}</item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="lab" type="webcontent" adlcp:scormtype="sco" href="index.html">
      ${["index.html", ...PACKED].map((path) => `<file href="${path}"/>`).join("")}
    </resource>
  </resources>
</manifest>
`;
}

const pageOf = ({ title, address, scenario, query = "", language }: Assignment) => `<!doctype html>
<html lang="${language}">
<meta charset="utf-8" />
<meta http-equiv="Content-Security-Policy" content="default-src 'self'; img-src data:; base-uri 'none'; form-action 'none'" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<title>${escaped(title)}</title>
<link rel="icon" href="data:," />
<link rel="stylesheet" href="styles/scorm.css" />
<script defer src="lab/scorm.js"></script>
<body data-address="${escaped(address)}" data-scenario="${escaped(scenario)}" data-query="${escaped(query)}"></body>
</html>
`;

/** XML has no way to write most control characters. */
const escaped = (text: string) =>
  text.replace(/[\p{Cc}\p{Cs}\ufffe\uffff]/gu, " ").replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
