"""An echo node with the flaw that its first argument names."""

import json
import os
import signal
import subprocess
import sys
import time

flaw = sys.argv[1]
print("starting", file=sys.stderr, flush=True)


def write(text):
    sys.stdout.write(text)
    sys.stdout.flush()


if flaw == "parent":
    # The kernel sends this signal to a paused group that loses its parent, which would hide a leak.
    signal.signal(signal.SIGHUP, signal.SIG_IGN)
    child = subprocess.Popen(["sleep", "120"], start_new_session="detached" in sys.argv)
    print("owns", os.getpid(), child.pid, os.environ["NETSPLIT_DATA"], file=sys.stderr, flush=True)
if flaw == "chatty":
    sys.stderr.write(("x" * 9999 + "\n") * 4000 + "the end\n")
    sys.stderr.flush()

for line in sys.stdin:
    request = json.loads(line)
    kind = request["body"]["type"]
    body = {"type": kind + "_ok", "msg_id": None, "in_reply_to": request["body"]["msg_id"], "echo": request["body"].get("echo")}
    reply = {"src": request["dest"], "dest": request["src"], "body": body}
    if kind == "echo":
        if flaw == "debug":
            write("got \x1b[2J" + "x" * 1000 + "\n")
        if flaw == "exit":
            sys.exit("out of cheese")
        if flaw == "destination":
            reply["dest"] = "n7"
        if flaw == "shape":
            body["type"] = "echoed"
        if flaw == "unlinked":
            del body["in_reply_to"]
        if flaw == "refusal":
            body.update(type="error", code=11)
        while flaw == "flood":
            write("\n" * 10000)
        while flaw == "endless":
            write("x" * 10000)
    write("\r\n" + json.dumps(reply) + "\r\n")
    if flaw == "stuck":
        time.sleep(120)
