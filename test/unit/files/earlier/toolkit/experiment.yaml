# Tiny, exported by Faultline
# not exported: load: The Chaos Toolkit sends no load and judges nothing
# not exported: expect: The Chaos Toolkit sends no load and judges nothing
# Run it in this folder: chaos run --rollback-strategy always experiment.yaml. To undo all faults by hand: python3 faults.py end
version: 1.0.0
title: Tiny
description: "Observed with Faultline: The hypothesis held in the only run. lost_writes: expected == 0, met in 1 of 1 runs, median 0, worst 0."
tags:
  - faultline
steady-state-hypothesis:
  title: There is a leader, and Toxiproxy answers
  probes:
    - type: probe
      name: steady
      tolerance: 0
      provider:
        type: process
        path: python3
        arguments:
          - faults.py
          - steady
        timeout: 120
method:
  - type: action
    name: slow begins
    provider:
      type: process
      path: python3
      arguments:
        - faults.py
        - begin
        - slow
        - "0"
      timeout: 120
    pauses:
      before: 1
  - type: action
    name: slow ends
    provider:
      type: process
      path: python3
      arguments:
        - faults.py
        - end
        - slow
      timeout: 120
    pauses:
      before: 1
      after: 7
rollbacks:
  - type: action
    name: undo all faults
    provider:
      type: process
      path: python3
      arguments:
        - faults.py
        - end
      timeout: 120
