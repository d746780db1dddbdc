"""Writes to a cluster and records its history, and compares a restored cluster with that. Called by run.sh."""

import base64
import datetime
import json
import pathlib
import random
import sys
import threading
import time
import urllib.request

OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))
ALL_KEYS = {"key": "AA==", "range_end": "AA=="}
KEYS = 200
WRITERS = 4


def post(endpoint, path, body):
    return OPENER.open(f"http://{endpoint}/v3/{path}", json.dumps(body).encode(), timeout=5)


def encoded(text):
    return base64.b64encode(text.encode()).decode()


def write(endpoints, log):
    while True:
        time.sleep(0.02)
        key = encoded(f"key/{random.randrange(KEYS)}")
        value = encoded(random.randbytes(random.randrange(1, 500)).hex())
        path, body = ("kv/deleterange", {"key": key}) if random.random() < 0.1 else ("kv/put", {"key": key, "value": value})
        sent = time.time()
        try:
            response = json.load(post(random.choice(endpoints), path, body))
        except Exception:  # The member is down, or has no leader.
            continue
        if path == "kv/put" or "deleted" in response:
            log.write(json.dumps([sent, time.time(), int(response["header"]["revision"])]) + "\n")


def watch(endpoints, log):
    revision = 2
    while True:
        try:
            for line in post(random.choice(endpoints), "watch", {"create_request": ALL_KEYS | {"start_revision": revision}}):
                for event in json.loads(line)["result"].get("events", []):
                    log.write(json.dumps(event) + "\n")
                    revision = int(event["kv"]["mod_revision"]) + 1
        except Exception:  # The same.
            time.sleep(0.02)


def record(directory, *endpoints):
    writes = open(directory / "writes.json", "w", buffering=1)
    for _ in range(WRITERS):
        threading.Thread(target=write, args=(endpoints, writes), daemon=True).start()
    watch(endpoints, open(directory / "events.json", "w", buffering=1))


def read(file):
    return [json.loads(line) for line in file.read_text().splitlines()]


def moments(directory, count):
    for _, acknowledged, _ in sorted(random.sample(read(directory / "writes.json"), int(count))):
        print(datetime.datetime.fromtimestamp(acknowledged, datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%S.%fZ"))


def compare(directory, endpoint, revision, moment, seconds_max):
    revision = int(revision)
    moment = datetime.datetime.fromisoformat(moment.replace("Z", "+00:00")).timestamp()
    writes = read(directory / "writes.json")
    expected = {}
    for event in read(directory / "events.json"):
        if int(event["kv"]["mod_revision"]) <= revision:
            expected[event["kv"]["key"]] = None if event.get("type") == "DELETE" else event["kv"]
    response = json.load(post(endpoint, "kv/range", ALL_KEYS))
    found = {each["key"]: each for each in response.get("kvs", [])}
    behind = max([moment - acknowledged for _, acknowledged, later in writes if later > revision] + [0])

    if found != {key: value for key, value in expected.items() if value}:
        sys.exit(f"its keys differ from those of revision {revision}")
    if any(sent > moment and earlier <= revision for sent, _, earlier in writes):
        sys.exit(f"revision {revision} has a later write")
    if behind > float(seconds_max):
        sys.exit(f"revision {revision} lacks a write that was acknowledged {behind:.1f} s before")
    if int(response["header"]["revision"]) <= max(each[2] for each in writes):
        sys.exit("its revision has gone back")
    print(f"revision {revision}, {len(found)} keys, {behind:.2f} s behind")


if __name__ == "__main__":
    {"record": record, "moments": moments, "compare": compare}[sys.argv[1]](pathlib.Path(sys.argv[2]), *sys.argv[3:])
