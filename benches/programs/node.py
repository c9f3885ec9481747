#!/usr/bin/env python3
"""Solves challenges 2 and 3d, and logs every message."""

import json
import sys

HUB = "n0"

values = []


def send(dest, body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


for number, line in enumerate(sys.stdin, 1):
    sys.stderr.write(line)
    message = json.loads(line)
    src, me, body = message["src"], message["dest"], message["body"]
    if "in_reply_to" in body:
        continue
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "init":
        neighbors = body["node_ids"] if me == HUB else [HUB]
    elif body["type"] == "generate":
        reply["id"] = f"{me}-{number}"
    elif body["type"] == "read":
        reply["messages"] = values
    elif body["type"] == "broadcast":
        values.append(body["message"])
        for neighbor in neighbors:
            if neighbor not in (me, src):
                send(neighbor, {**body, "msg_id": number})
    send(src, reply)
