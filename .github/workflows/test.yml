# Runs both suites as the README describes them, with the official Electron and as an ordinary user.
name: Test
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - uses: actions/setup-node@v7
        with: { node-version: 24, cache: npm }
      - uses: actions/setup-go@v6 # builds etcd on macOS, and the validators of exported files
        with: { go-version: stable, cache-dependency-path: "**/go.sum" }
      - run: npm install
      - name: Download the official Electron # a failure ends the job, so the substitute is never tested in its place
        run: npx install-electron

      - name: Install the window's libraries and a virtual display
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo apt-get install --yes --no-install-recommends \
            xvfb xauth libgtk-3-0t64 libnss3 libasound2t64 libgbm1 libatk-bridge2.0-0t64
      - name: Allow Chromium's sandbox with the command that Faultline gives its users
        if: runner.os == 'Linux'
        shell: bash
        run: |
          remedy() { npm run -s faultline -- doctor --json | jq -r '.checks[] | select(.name == "sandbox") | .remedy // empty'; }
          remedy | tail -n 1 | sh -ex
          left=$(remedy)
          test -z "$left"

      - run: npm test
      - run: npm run test:long
        if: ${{ !cancelled() }}
        env: # GitHub's Macs can't run the virtual machine that containers need
          FAULTLINE_TEST_ENGINE: ${{ runner.os == 'macOS' && 'optional' || 'required' }}
      - name: Write a bug report
        if: failure()
        run: npm run -s faultline -- doctor --report
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results-${{ matrix.os }}
          path: |
            test-results
            faultline-bug-report.md
