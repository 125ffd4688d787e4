/** What the checks of this computer find, and what to do about it. */

export const doctor = {
  nodeTooOld: (oldestNode: string) => `Node ${oldestNode} or newer is required: run \`npm rebuild node\``,
  etcdOptional: (remedy: string) =>
    `only plans with \`system: etcd\` need it: the first of them installs it, or: ${remedy}`,
  freePorts: 'end other programs that listen on 127.0.0.1',
  noOtherRuns: 'none',
  otherRun: (pids: string) => `another run is measuring (process ${pids})`,
  waitForOther: 'wait until it ends: two runs at once would distort both results',
  deleteOldRuns:
    'delete old runs (`faultline runs --delete --older-than 30d`; --keep-results keeps their verdicts and reports), or set FAULTLINE_DATA to a folder on another disk',
  busy: 'the computer is busy: end other programs before you run an experiment',
  ports: (count: number, highest: number) => `${count} on 127.0.0.1 below ${highest}`,
  raiseFileLimit: (nodes: number, ratePerS: number, needed: number, limit: number) =>
    `${nodes} nodes at ${ratePerS} requests/s need up to ${needed} open files: raise the hard limit (\`ulimit -Hn ${limit}\` as root, or nofile in /etc/security/limits.conf), or lower the request rate`,
  openFiles: (limit: string) => `${limit} per process`,
  slowDisk: (limitMs: number) =>
    `a slow disk delays every write (recommended: below ${limitMs} ms); set FAULTLINE_DATA to a folder on a faster disk`,
  fsync: (ms: string, folder: string) => `${ms} ms in ${folder}`,
  timers: (ms: string) => `timers are up to ${ms} ms late (p99)`,
  capacity: (ratePerS: number) =>
    `about ${ratePerS} requests/s with 3 nodes (estimate for the current speed of this computer); above that, results may be invalid`,

  names: {
    node: 'Node',
    toxiproxy: 'Toxiproxy',
    etcd: 'etcd',
    electron: 'Electron',
    sandbox: 'sandbox',
    ports: 'free ports',
    openFiles: 'open files',
    otherRuns: 'other runs',
    space: 'disk space',
    fsync: 'fsync p99',
    clock: 'clock',
    load: 'load',
  },
  /** what it means if a check fails */
  problems: {
    node: 'Node is too old',
    toxiproxy: 'No usable Toxiproxy was found: runs can’t start',
    etcd: 'No usable etcd was found',
    electron: 'No usable Electron was found for the command line',
    sandbox: 'Chromium’s sandbox is blocked',
    ports: 'Too few ports are free: runs can’t start',
    openFiles: 'The limit on open files is low',
    otherRuns: 'This computer is in use: new runs will wait in a queue',
    space: 'Disk space is low',
    fsync: 'The disk is slow: results may be inaccurate',
    clock: 'Timers fire late: results may be inaccurate',
    load: 'This computer can generate little load',
  },
  refused: (check: string) => `The operating system refused a check: ${check}`,
  standIn: (version: string) => `${version} (substitute for development and tests)`,
  sandboxAvailable: 'nothing blocks it',
  sandboxOff: 'off (you are root, or ELECTRON_DISABLE_SANDBOX is set)',
  space: (free: string, used: string, folder: string) => `${free} free, ${used} used by ${folder}`,
  withCopies: (space: string, size: string, paths: readonly string[]) =>
    `${space}, of which ${size} for copies from before an update: ${paths.join(', ')}`,
}
