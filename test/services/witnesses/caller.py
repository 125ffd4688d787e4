"""Calls the store once for each request, with a timeout of 300 ms."""
import json
import os
import time
import urllib.request

direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def call():
    began, ending = time.time(), "answer"
    try:
        direct.open(os.environ["STORE"] + "/item", timeout=0.3).read()
    except OSError as error:
        ending = "timeout" if "timed out" in str(error) else "error"
    note = {"atMs": began * 1000, "tookMs": (time.time() - began) * 1000, "attempt": 1, "ending": ending}
    with open("python.jsonl", "a") as notes:
        notes.write(json.dumps(note) + "\n")
    return ending == "answer"


def app(environ, start_response):
    is_good = environ["PATH_INFO"] == "/health" or call()
    start_response("200 OK" if is_good else "504 Gateway Timeout", [("Content-Length", "0")])
    return []
