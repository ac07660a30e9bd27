"""A key-value store that speaks version 1 of the labs' protocol, without a library. Keep this file as it is.

It only recognizes a copy of a client's last request, so an older copy takes effect again.
"""

import json
import sys

print(json.dumps({"quorum": 1, "language": "python"}), flush=True)
for line in sys.stdin:
    call = json.loads(line)
    effects = []
    if call["handler"] == "request":
        client, op = call["from"], call["body"]
        store = call["disk"].get("store", {"values": {}, "last": {}})
        values = store["values"]
        if op["kind"] != "get" and op["id"] != store["last"].get(client):
            values[op["key"]] = (values.get(op["key"], "") if op["kind"] == "append" else "") + op["value"]
            store["last"][client] = op["id"]
        effects = [{"write": "store", "value": store}, {"reply": client, "body": {"value": values.get(op["key"])}}]
    print(json.dumps({"memory": {}, "effects": effects}), flush=True)
