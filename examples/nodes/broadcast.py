#!/usr/bin/env python3
"""A broadcast node that sends each value to its peers until they acknowledge it.

    netsplit test -w broadcast --bin examples/nodes/broadcast.py --time-limit 20 --rate 10 --nemesis partition

Add `-- --no-retry` for a bug: the node sends each value once, so a partition loses it.
"""

import json
import sys
import threading
import time

RETRY = "--no-retry" not in sys.argv

lock = threading.Lock()
me = None
seen = set()
unacknowledged = {}  # The values that each peer may lack.


def send(dest, body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


def gossip():
    while True:
        time.sleep(0.2)
        with lock:
            for peer, values in unacknowledged.items():
                if values:
                    send(peer, {"type": "gossip", "values": sorted(values)})
                if not RETRY:
                    values.clear()


def handle(src, body):
    """Returns the fields of the reply, or None if there is no reply."""
    global me
    kind = body["type"]
    if kind == "init":
        me = body["node_id"]
        unacknowledged.update({peer: set() for peer in body["node_ids"] if peer != me})
    elif kind == "broadcast":
        print(me, "accepts", body["message"], file=sys.stderr, flush=True)
        seen.add(body["message"])
        for values in unacknowledged.values():
            values.add(body["message"])
    elif kind == "read":
        return {"messages": sorted(seen)}
    elif kind == "gossip":
        seen.update(body["values"])
        return {"values": body["values"]}
    elif kind == "gossip_ok":
        unacknowledged[src].difference_update(body["values"])
        return None
    return {}


threading.Thread(target=gossip, daemon=True).start()
for line in sys.stdin:
    message = json.loads(line)
    src, body = message["src"], message["body"]
    with lock:
        reply = handle(src, body)
        if reply is not None:
            send(src, {"type": body["type"] + "_ok", "in_reply_to": body.get("msg_id"), **reply})
