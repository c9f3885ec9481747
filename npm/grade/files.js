// Finds and reads the solutions in a folder. Every other file, and every folder without a solution, gets an entry with the reason.

import { isUtf8 } from "node:buffer";
import { readdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import { isAbsolute, relative, sep } from "node:path";
import { getSystemErrorMap } from "node:util";
import { partsOf } from "../../www/app/engine/program-file.ts";
import { decoded, NotText } from "../text.js";

/** The editor's limit, in bytes of JSON. */
const CODE_MAX = 65_000;
/** Far more than that, even in UTF-16 and with the API of a downloaded program. */
const FILE_MAX = 1 << 20;

const ARCHIVE = /\.(zip|tar|tar\.gz|t?gz|7z|rar)$/i;
/** A script that an editor or a mail program has renamed, such as `ids.js.txt`. */
const MISNAMED = /(?<=.)\.[mc]?js\.\w+$/i;
/** The part of a name in Moodle's export that follows the student's name and number. */
const SUBMISSION = /_assignsubmission_.*/s;

const LEADS_OUT = "It is a symbolic link that leads out of the submission.";

const UNSEARCHED = new Map([
  ["node_modules", "Installed packages are not searched."],
  [".git", "Git's data is not searched."],
  ["__MACOSX", "The metadata of macOS is not searched."],
]);

/** The reason of a failed system call, without its code and path. */
export const causeOf = ({ errno, message }) => getSystemErrorMap().get(errno)?.[1] ?? message;

/** A name from an archive may not be UTF-8. Replacing its bytes would give two students the same name. */
const nameOf = (bytes) => bytes.toString(isUtf8(bytes) ? "utf8" : "latin1");

/**
 * The entries in the order of their paths. Each has its `file`, from the folder on, and its `student`. It also has either its `code`,
 * or the `result` "skipped" or "not graded" with a `reason`.
 */
export function entriesOf(folder) {
  try {
    const entries = withStudents(entriesIn(Buffer.from(folder), "", realPathOf(folder)));
    return withMissingWork(entries.map(withoutForeignLink));
  } catch (error) {
    throw new Error(`cannot read the folder ${folder}: ${causeOf(error)}`);
  }
}

/**
 * A student's `submission` is the path up to its first part after the folders that an archive has put around all solutions. That
 * part is the student's name.
 */
function withStudents(entries) {
  const files = entries.flatMap(({ file, result }) => (result === "skipped" ? [] : file));
  let common = files.length > 1 ? files[0].replace(/[^/]*$/, "") : "";
  while (!files.every((file) => file.startsWith(common))) common = common.replace(/[^/]*\/$/, "");
  return entries.map((entry) => {
    const around = entry.file.startsWith(common) ? common : "";
    const [first, ...others] = entry.file.slice(around.length).split("/");
    const student = others.length > 0 ? first : first.replace(/(?<=.)(\.[mc]?js)?\.\w+$/i, "");
    return { ...entry, student, submission: around + first };
  });
}

/** A symbolic link could earn points for the model solution, or for another student's. */
function withoutForeignLink(entry) {
  const { file, student, submission, target } = entry;
  if (target === undefined || `${target}/`.startsWith(`${submission}/`)) return entry;
  return { ...notGraded(file, LEADS_OUT), student };
}

/** Among others with solutions, a student with only a folder, an archive or a file of the wrong type counts as not graded. */
function withMissingWork(entries) {
  const solutions = entries.filter(({ result }) => result !== "skipped");
  if (solutions.length === 0) return entries;
  const listed = new Set(solutions.map(ownerOf));
  const isUnpacked = (archive) => solutions.some(({ file }) => file.startsWith(archive.replace(ARCHIVE, "/")));
  return entries.map((entry) => {
    if (!entry.mayBeWork || listed.has(ownerOf(entry)) || isUnpacked(entry.file)) return entry;
    listed.add(ownerOf(entry));
    return { ...entry, result: "not graded" };
  });
}

/** In a flat export, one student may have several files. */
const ownerOf = ({ student }) => student.replace(SUBMISSION, "");

const skipped = (file, reason) => ({ file, result: "skipped", reason });
const notGraded = (file, reason) => ({ file, result: "not graded", reason });

/** Paths are bytes, because the names from an archive may not be UTF-8. */
function entriesIn(path, prefix, root) {
  const children = readdirSync(path, { encoding: "buffer", withFileTypes: true }).map((child) => ({
    path: Buffer.concat([path, Buffer.from(sep), child.name]),
    name: nameOf(child.name),
    isLink: child.isSymbolicLink(),
    isFolder: child.isDirectory(),
  }));
  children.sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
  return children.flatMap((child) => {
    const file = prefix + child.name;
    try {
      if (child.isFolder) return entriesOfFolder(child, `${file}/`, root);
      return child.isLink ? entryOfLink(child, file, root) : entryOfFile(child, file);
    } catch (error) {
      if (error instanceof NotText) return notGraded(file, error.message);
      const mayHaveCode = child.isFolder || isScript(child.name);
      return (mayHaveCode ? notGraded : skipped)(child.isFolder ? `${file}/` : file, `It cannot be read: ${causeOf(error)}.`);
    }
  });
}

function entriesOfFolder({ path, name }, file, root) {
  if (UNSEARCHED.has(name)) return skipped(file, UNSEARCHED.get(name));
  const entries = entriesIn(path, file, root);
  if (entries.some(({ result }) => result !== "skipped")) return entries;
  const reason = entries.length === 0 ? "The folder is empty." : "The folder has no solution.";
  return [{ ...skipped(file, reason), mayBeWork: !isHidden(file) }, ...entries];
}

const isHidden = (file) => /(^|\/)\./.test(file);
const isScript = (name) => /\.[mc]?js$/i.test(name);

/** One character for each byte, so that no name is damaged. */
const realPathOf = (path) => realpathSync.native(path, "latin1");

/** A link that may stand for a solution gets its `target`, as a path like `file`. Nothing outside the folder is read. */
function entryOfLink(link, file, root) {
  if (UNSEARCHED.has(link.name)) return skipped(file, UNSEARCHED.get(link.name));
  const isFolder = statSync(link.path).isDirectory();
  if (!isFolder && !isScript(link.name)) return entryOfFile(link, file);
  const path = relative(root, realPathOf(link.path));
  const parts = path.split(sep).map((part) => nameOf(Buffer.from(part, "latin1")));
  if (parts[0] === ".." || isAbsolute(path)) return notGraded(file, LEADS_OUT);
  const entry = isFolder ? skipped(file, "It links to a folder that is searched anyway.") : entryOfFile(link, file);
  return { ...entry, target: parts.join("/") };
}

function entryOfFile({ path, name }, file) {
  const stats = statSync(path);
  if (name.startsWith("._")) return skipped(file, "It holds metadata of macOS.");
  if (ARCHIVE.test(name)) return { ...skipped(file, "It is an archive. Unpack it, and grade again."), mayBeWork: true };
  if (!isScript(name)) {
    const mayBeWork = !isHidden(file) && (MISNAMED.test(name) || SUBMISSION.test(name));
    return { ...skipped(file, "Its name does not end in .js, .mjs or .cjs."), mayBeWork };
  }
  if (!stats.isFile()) return notGraded(file, "It is not a regular file.");
  if (stats.size > FILE_MAX) return tooLarge(file, stats.size);
  const code = codeOf(decoded(readFileSync(path)));
  const bytes = Buffer.byteLength(JSON.stringify(code));
  if (bytes > CODE_MAX) return tooLarge(file, bytes);
  return code.trim() === "" ? notGraded(file, "It is empty.") : { file, code };
}

const tooLarge = (file, bytes) =>
  notGraded(file, `It is too large: ${bytes.toLocaleString("en")} bytes, and the limit is ${CODE_MAX.toLocaleString("en")}.`);

/** The code of a downloaded program keeps the line numbers that it has in the file. */
function codeOf(text) {
  const { before, code } = partsOf(text);
  return before.replace(/[^\n]/g, "") + code;
}
