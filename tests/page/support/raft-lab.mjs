/** Folders in the layouts of MIT's 6.5840. They have nothing of the course, and the protocol in them is no Raft. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

const PROTOCOL = readFileSync(new URL("go/fixed-leader.go", import.meta.url), "utf8");

const LABGOB = `package labgob
import "encoding/gob"
var NewEncoder, NewDecoder, Register = gob.NewEncoder, gob.NewDecoder, gob.Register
`;
const APPLY_MSG = `type ApplyMsg struct {
  CommandValid, SnapshotValid bool
  Command interface{}
  CommandIndex, SnapshotIndex, SnapshotTerm int
  Snapshot []byte
}
`;
/** A file of the course that the build must not see. @param {string} name its package @param {string} declaration */
const replaced = (name, declaration) => `package ${name}\n${declaration}\nvar _ = mustBeReplaced\n`;

/** The files of the layout since 2025, by path. */
export const PRESENT = {
  "src/go.mod": "module 6.5840\n\ngo 1.21\n",
  "src/labgob/labgob.go": LABGOB,
  "src/labrpc/labrpc.go": replaced("labrpc", ""),
  "src/tester1/persister.go": replaced("tester", ""),
  "src/raftapi/raftapi.go": `package raftapi\n${APPLY_MSG}`,
  "src/raft1/raft.go": PROTOCOL.replace("200 * time.Millisecond", "interval"),
  "src/raft1/server.go": replaced("raft", "type rfsrv struct{}"),
  "src/raft1/test.go": replaced("raft", "func makeTest() {}"),
  // A student's own file may have the name of one that the course once had.
  "src/raft1/config.go": 'package raft\nimport "time"\nconst interval = 200 * time.Millisecond\n',
  // A logger in a package of its own takes standard output early.
  "src/debug/debug.go": 'package debug\nimport ("log"; "os")\nvar Logger = log.New(os.Stdout, "", 0)\n',
  "src/raft1/util.go": 'package raft\nimport "6.5840/debug"\nfunc init() { debug.Logger.Print("A line of a logger.") }\n',
};

/** Those of the layout of 2021. As that year allowed, each command is followed by an old one. */
export const OLDER = {
  "src/go.mod": "module 6.824\n\ngo 1.15\n",
  "src/labgob/labgob.go": LABGOB,
  "src/labrpc/labrpc.go": replaced("labrpc", ""),
  "src/raft/raft.go": `${PROTOCOL.replace(/.*"6\.5840\/(raftapi|tester1)"\n/g, "")
    .replace(/raftapi\.|tester\./g, "")
    .replaceAll("6.5840/", "6.824/")
    .replace("CommandIndex: applied}", "$&\napplyCh <- ApplyMsg{CommandValid: true, CommandIndex: 1}")
    .replace("persister.Save(", "persister.SaveStateAndSnapshot(")}${APPLY_MSG}
func (rf *Raft) CondInstallSnapshot(int, int, []byte) bool { return true }
`,
  "src/raft/config.go": replaced("raft", "func make_config() {}"),
  "src/raft/persister.go": replaced("raft", "type Persister struct{}"),
};

/** @param {string} folder @param {Record<string, string>} files */
export function writeLab(folder, files) {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}
