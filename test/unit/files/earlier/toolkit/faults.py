#!/usr/bin/env python3
"""Applies the faults of `faults.json`, which `faultline export` wrote. The Chaos Toolkit calls it; it also works by hand.

  faults.py steady          check that there is a leader and that Toxiproxy answers
  faults.py begin ID [N]    perform step N of a fault (from 0). Step 0 first decides which nodes have its roles
  faults.py end ID          undo the fault
  faults.py end             undo every fault that has begun and has not ended
"""
import json
