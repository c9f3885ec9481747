"""A node whose ids contain the number of its start. With --no-disk it does not count its starts, so ids repeat after a kill."""

import json
import os
import sys

start = 1
if "--no-disk" not in sys.argv:
    with open(os.path.join(os.environ["NETSPLIT_DATA"], "starts"), "ab") as file:
        file.write(b".")
        start = file.tell()
print(f"start {start}", file=sys.stderr, flush=True)

for counter, line in enumerate(sys.stdin):
    request = json.loads(line)
    body = {"type": request["body"]["type"] + "_ok", "in_reply_to": request["body"]["msg_id"]}
    if body["type"] == "generate_ok":
        body["id"] = f"{request['dest']}-{start}-{counter}"
    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": body}), flush=True)
