#!/usr/bin/env python3
"""Applies the faults of `faults.json`, which `faultline export` wrote. The Chaos Toolkit calls it; it also works by hand.

  faults.py steady          check that Toxiproxy answers, that no fault is left, and that there is a leader
  faults.py begin ID [N]    perform step N of a fault (from 0). Step 0 first decides which nodes have its roles
  faults.py end ID          undo the fault
  faults.py end             undo every fault that has begun and has not ended
"""
import http.client
import json
import os
import re
import subprocess
import sys
import time
import urllib.error
import urllib.request

HERE = os.path.dirname(os.path.abspath(__file__))
with open(os.path.join(HERE, "faults.json"), encoding="utf-8") as file:
    PLAN = json.load(file)
TARGET, FAULTS = PLAN["target"], PLAN["faults"]
STATE_FILE = os.path.join(HERE, ".begun.json")
ANSWER_WITHIN_S = 5
CHANGE_WITHIN_S = 30


class Failure(Exception):
    """An expected failure, whose message is enough."""


def load_state():
    """What earlier calls have done to this cluster.

    begun: the roles of each fault that has not ended. paused: the pid of each stopped process, which can't tell it any
    more. ended: the pid of each process that was ended; its node has to answer again after its start.
    """
    try:
        with open(STATE_FILE, encoding="utf-8") as file:
            state = json.load(file)
        if state["cluster"] == [TARGET["toxiproxy"], TARGET["status"]]:
            return state
    except FileNotFoundError:
        pass
    return {"cluster": [TARGET["toxiproxy"], TARGET["status"]], "begun": {}, "paused": {}, "ended": {}}


STATE = load_state()


def save_state():
    """Called before each change, so that it can be undone wherever this script is interrupted."""
    with open(STATE_FILE + ".part", "w", encoding="utf-8") as file:
        json.dump(STATE, file)
    os.replace(STATE_FILE + ".part", STATE_FILE)


def status(node, timeout=ANSWER_WITHIN_S):
    """What a node says about itself; {} without a status address or an answer."""
    try:
        with urllib.request.urlopen(TARGET["status"][node], timeout=timeout) as answer:
            said = json.load(answer)
            return said if isinstance(said, dict) else {}
    except (KeyError, OSError, ValueError, http.client.HTTPException):
        return {}


def wait_for(is_true, seconds):
    until = time.monotonic() + seconds
    while not is_true():
        if time.monotonic() > until:
            return False
        time.sleep(0.05)
    return True


def leader():
    if "leader" in TARGET["commands"]:
        return shell("leader").strip()
    answers = {node: status(node) for node in PLAN["nodes"] if node not in STATE["paused"]}
    leading = [node for node, answer in answers.items() if answer.get("role") == "leader"]
    return max(leading, key=lambda node: answers[node].get("term", 0), default="")


def shell(name, node="", pid=None):
    """Runs a command of target.yaml, and returns its output."""
    env = {**os.environ, "NODE": node, "PID": str(pid or "")}
    ended = subprocess.run(["sh", "-c", TARGET["commands"][name]], env=env, capture_output=True, text=True, timeout=60)
    if ended.returncode != 0:
        raise Failure(f"{name} {node} ended with exit code {ended.returncode}: {' '.join(ended.stderr.split())}")
    return ended.stdout


def needs_pid(name):
    return re.search(r"\$\{?PID\b", TARGET["commands"][name]) is not None


def on_node(name, node):
    """Runs the command for a signal or a call. If the node has a status, that shows whether the command has worked."""
    was_paused = node in STATE["paused"]
    pid = STATE["paused"][node] if was_paused else status(node).get("pid")
    if name == "START":
        return start(node, pid)
    if name == "SIGCONT" and not was_paused:
        return
    if not pid and needs_pid(name):
        if name == "STOP" and node in STATE["ended"]:
            return
        raise Failure(f"{node} doesn't report its pid, which {name} needs")
    if name == "SIGSTOP":
        STATE["paused"][node] = pid
    elif name in ("SIGKILL", "STOP") and pid:
        STATE["ended"][node] = pid
    save_state()
    try:
        shell(name, node, pid)
    except Failure:
        if name != "SIGCONT" or not status(node):  # a node that answers has a new process
            raise
    if name == "STOP" and was_paused and pid:
        shell("SIGCONT", node, pid)
    if name in ("SIGKILL", "STOP", "SIGCONT"):
        STATE["paused"].pop(node, None)
        save_state()
    if pid and name in ("SIGKILL", "STOP", "SIGSTOP"):
        # A stopped process accepts connections, and never answers.
        within = 0.2 if name == "SIGSTOP" else ANSWER_WITHIN_S
        if not wait_for(lambda: status(node, within).get("pid") != pid, CHANGE_WITHIN_S if name == "STOP" else 2):
            raise Failure(f"{node} still answers after {name}")


def start(node, pid):
    """A process that is still ending can make a start fail or do nothing, so it is tried again."""
    is_ending = pid and pid == STATE["ended"].get(node) and wait_for(lambda: not status(node), ANSWER_WITHIN_S)
    tries = 0 if pid and not is_ending else 5 if node in STATE["ended"] else 1
    for left in reversed(range(tries)):
        failure = None
        try:
            shell("START", node)
        except Failure as error:
            failure = error
        within = CHANGE_WITHIN_S if left == 0 and not failure else 1
        if wait_for(lambda: status(node), within) if node in STATE["ended"] else not failure:
            break
        if left == 0:
            raise failure or Failure(f"{node} doesn't answer after START")
    STATE["ended"].pop(node, None)
    save_state()


def toxiproxy(method, path, body=None):
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(TARGET["toxiproxy"] + path, data, {"Content-Type": "application/json"}, method=method)
    try:
        with urllib.request.urlopen(request, timeout=10) as answer:
            return answer.read()
    except urllib.error.HTTPError as error:
        if method != "DELETE" or error.code != 404:  # what is gone already needs no undo
            raise


def perform(call, roles):
    if call["path"].startswith("/"):
        parts = call["path"].split("/")  # /proxies/FROM-TO/toxics/…
        parts[2] = "-".join(roles.get(name, name) for name in parts[2].split("-"))
        toxiproxy(call["method"], "/".join(parts), call["body"])
    else:
        on_node(call["body"] if call["method"] == "SIGNAL" else call["method"], roles.get(call["path"], call["path"]))


def begin(fault, step="0"):
    if step == "0":
        if fault in STATE["begun"]:
            raise Failure(f"{fault} has begun already")
        first = leader() if FAULTS[fault]["needsLeader"] else ""
        if FAULTS[fault]["needsLeader"] and first not in PLAN["nodes"]:
            raise Failure(f"the leader {first} is not a node of the plan" if first else "there is no leader")
        # As in a run, numbers count the running followers first.
        others = [node for node in PLAN["nodes"] if node != first]
        others.sort(key=lambda node: node in STATE["paused"] or node in STATE["ended"])
        roles = {"leader": first, **{f"follower#{number}": node for number, node in enumerate(others, 1)}}
        STATE["begun"][fault] = roles if first else {}
        save_state()
        print(json.dumps(STATE["begun"][fault]))
    if fault not in STATE["begun"]:
        raise Failure(f"{fault} has not begun")
    for call in FAULTS[fault]["steps"][int(step)]["calls"]:
        perform(call, STATE["begun"][fault])


def end(*faults):
    """Undoes the last fault first. A call that fails doesn't keep the others from being made."""
    failures = []
    for fault in reversed(list(STATE["begun"])):
        if fault not in FAULTS or (faults and fault not in faults):
            continue
        before = len(failures)
        for call in FAULTS[fault]["undo"]:
            try:
                perform(call, STATE["begun"][fault])
            except EXPECTED as error:
                failures.append(f"{fault} is not undone: {error}")
        if len(failures) == before:
            del STATE["begun"][fault]
            save_state()
    if failures:
        raise Failure("\n".join(failures))


def steady():
    toxiproxy("GET", "/version")
    left = [fault for fault in STATE["begun"] if fault in FAULTS]
    if left:
        raise Failure(f"not undone: {', '.join(left)}. Run: python3 faults.py end")
    has_leader = TARGET["status"] or any(fault["needsLeader"] for fault in FAULTS.values())
    if has_leader and not wait_for(leader, 10):
        raise Failure("there is no leader")


EXPECTED = (Failure, OSError, http.client.HTTPException, subprocess.TimeoutExpired)

if __name__ == "__main__":
    if len(sys.argv) < 2 or sys.argv[1] not in ("begin", "end", "steady"):
        sys.exit(__doc__)
    try:
        globals()[sys.argv[1]](*sys.argv[2:])
    except EXPECTED as error:
        sys.exit(str(error))
